//! A stable sort for orders that may have cycles, on which Rust's own sort may panic.

/// Lists up to this length are sorted by insertion, as in Kubernetes. For longer ones, a cycle may be resolved differently there.
const SHORT: usize = 12;

/// Returns the first `count` items in order. They are the same as after a full sort, even if the order has cycles.
pub(crate) fn first<T: Clone>(items: &[T], count: usize, is_before: &impl Fn(&T, &T) -> bool) -> Vec<T> {
    let mut sorted: Vec<T> = Vec::new();
    if items.len() <= SHORT {
        for item in items {
            let place = sorted.iter().rposition(|other| !is_before(item, other)).map_or(0, |index| index + 1);
            sorted.insert(place, item.clone());
        }
        sorted.truncate(count);
        return sorted;
    }
    let (left, right) = items.split_at(items.len() / 2);
    let [mut left, mut right] = [left, right].map(|half| first(half, count, is_before).into_iter().peekable());
    let merged =
        std::iter::from_fn(|| right.next_if(|item| left.peek().is_none_or(|other| is_before(item, other))).or_else(|| left.next()));
    sorted.extend(merged.take(count));
    sorted
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::Random;

    #[test]
    fn the_sort_is_stable_and_a_partial_one_agrees_with_it_even_on_cycles() {
        let random = &mut Random::new(1);
        for length in 0..100 {
            let items: Vec<(u64, usize)> = (0..length).map(|place| (random.below(3), place)).collect();
            let mut expected = items.clone();
            expected.sort_unstable();
            assert_eq!(first(&items, usize::MAX, &|a, b| a.0 < b.0), expected);
            let beats = |a: &(u64, usize), b: &(u64, usize)| (a.0 + 1) % 3 == b.0;
            assert_eq!(first(&items, length / 3, &beats), first(&items, usize::MAX, &beats)[..length / 3]);
        }
    }
}
