//! Evaluates a template. Each step of a path maps a selection of values, borrowed from the object, to the next selection.

use super::{Part, Step};
use crate::fields::NULL;
use rollscope_api::value::{Data, Value};

/// The maximum number of values that a template may visit. Nested ranges would otherwise take too long.
const MAX_VISITS: usize = 200_000;

type Selection<'a> = Vec<&'a Value>;

/// Counts the values that a template visits.
#[derive(Default)]
pub(super) struct Evaluation {
    visits: usize,
}

impl Evaluation {
    /// Returns one selection for each time that a part is printed.
    pub(super) fn expand<'a>(&mut self, mut parts: &'a [Part], object: &'a Value) -> Result<Vec<Selection<'a>>, String> {
        let mut printed = Vec::new();
        while let Some(part) = parts.split_off_first() {
            match part {
                Part::Print(path) => printed.push(self.select(path, vec![object])?),
                Part::Range { over, length } => {
                    let (body, after) = length.map_or((parts, parts), |length| parts.split_at(length));
                    let items = self.select(over, vec![object])?;
                    if items.is_empty() {
                        // Mistakes in the body are errors even if it is never printed.
                        self.expand(body, &NULL)?;
                    }
                    for item in items {
                        printed.extend(self.expand(body, item)?);
                    }
                    parts = after;
                }
            }
        }
        Ok(printed)
    }

    fn select<'a>(&mut self, path: &'a [Step], start: Selection<'a>) -> Result<Selection<'a>, String> {
        self.count(1)?;
        path.iter().try_fold(start, |selection, step| match step {
            Step::Text(text) => Ok(vec![text]),
            Step::Word(word) if word == "end" => Err("not in range, nothing to end".into()),
            Step::Word(word) => Err(format!("unrecognized identifier {word}")),
            Step::Union(paths) => paths.iter().try_fold(Vec::new(), |all, path| Ok([all, self.select(path, selection.clone())?].concat())),
            _ => {
                let mut next = Vec::new();
                for value in selection {
                    let found = self.follow(step, value)?;
                    self.count(found.len().max(1))?;
                    // kubectl ignores all lists after the first one whose slice is empty.
                    if found.is_empty() && matches!(step, Step::Slice { .. }) && !value.is_null() {
                        break;
                    }
                    next.extend(found);
                }
                Ok(next)
            }
        })
    }

    /// Returns the values to which a step leads from one value.
    fn follow<'a>(&mut self, step: &'a Step, value: &'a Value) -> Result<Selection<'a>, String> {
        match (step, &value.data) {
            (Step::Constant(constant), _) => Ok(vec![constant]),
            (Step::Member(name), _) => Ok(value.get(name).into_iter().collect()),
            (Step::Children, _) => Ok(children(value).collect()),
            (Step::Descendants, _) => Ok(containers(value)),
            (&Step::Slice { start, end, stride }, Data::List(items)) => slice(items, start, end, stride),
            (Step::Slice { .. }, Data::Map(_)) => Err("map[string]interface {} is not array or slice".into()),
            (Step::Slice { .. }, _) if !value.is_null() => Err("string is not array or slice".into()),
            (Step::Filter(path, comparison), Data::List(items)) => {
                let mut passes = |item| match comparison {
                    None => Ok(self.select(path, vec![item]).is_ok_and(|found| !found.is_empty())),
                    Some((operator, other)) => holds(&self.select(path, vec![item])?, operator, &self.select(other, vec![item])?),
                };
                items.iter().filter_map(|item| passes(item).map(|passes| passes.then_some(item)).transpose()).collect()
            }
            (Step::Filter(..), _) => Err(format!("{} is not array or slice and cannot be filtered", super::text(value))),
            _ => Ok(Vec::new()),
        }
    }

    fn count(&mut self, visits: usize) -> Result<(), String> {
        self.visits = self.visits.saturating_add(visits);
        if self.visits > MAX_VISITS { Err("the template leads to too many values".into()) } else { Ok(()) }
    }
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value.items().iter().chain(value.as_map().into_iter().flat_map(|map| map.values()))
}

/// Returns the lists and maps that are not empty, at any depth and parents first.
fn containers(value: &Value) -> Selection<'_> {
    children(value).next().map(|_| value).into_iter().chain(children(value).flat_map(containers)).collect()
}

fn slice(items: &[Value], start: i64, end: Option<i64>, stride: i64) -> Result<Selection<'_>, String> {
    let length = items.len() as i64;
    let [start, end] = [start, end.unwrap_or(length)].map(|index| if index < 0 { index + length } else { index });
    let outside = [(start, 0), (end.saturating_sub(1), -1)].into_iter().find(|(index, lowest)| !(*lowest..length).contains(index));
    match outside {
        _ if start == end => Ok(Vec::new()),
        Some((index, _)) => Err(format!("array index out of bounds: index {index}, length {length}")),
        None if start > end => Err(format!("starting index {start} is greater than ending index {end}")),
        None if stride < 1 => Err("step must be > 0".into()),
        None => Ok(items[start as usize..end as usize].iter().step_by(stride.min(length) as usize).collect()),
    }
}

/// Evaluates a comparison. It is false if either side selects nothing.
fn holds(left: &[&Value], operator: &str, right: &[&Value]) -> Result<bool, String> {
    let ordering = match (left, right) {
        ([], _) | (_, []) => return Ok(false),
        ([left], [right]) => match (&left.data, &right.data) {
            (Data::Int(a), Data::Int(b)) => a.partial_cmp(b),
            (Data::Int(a), Data::Float(b)) => (*a as f64).partial_cmp(b),
            (Data::Float(a), Data::Int(b)) => a.partial_cmp(&(*b as f64)),
            (Data::Float(a), Data::Float(b)) => a.partial_cmp(b),
            (Data::String(a), Data::String(b)) => a.partial_cmp(b),
            (Data::Bool(a), Data::Bool(b)) if matches!(operator, "==" | "!=") => a.partial_cmp(b),
            _ => None,
        },
        _ => return Err("can only compare one element at a time".into()),
    };
    let ordering = ordering.ok_or("incompatible types for comparison")?;
    match operator {
        "==" | "!=" => Ok(ordering.is_eq() == (operator == "==")),
        "<" | ">=" => Ok(ordering.is_lt() == (operator == "<")),
        ">" | "<=" => Ok(ordering.is_gt() == (operator == ">")),
        _ => Err(format!("unrecognized filter operator {operator}")),
    }
}
