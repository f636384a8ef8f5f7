//! Times and numbers as the page writes them.

use rollscope_cluster::time::SimTime;
use rollscope_words::Language;
use std::time::Duration;

/// Formats a time as `1:53`, or as `1:02:03` after the first hour. A cluster from a dump has real dates, and shows the time of day in UTC.
pub fn clock(at: SimTime) -> String {
    let seconds = at.seconds();
    let (hours, minutes, seconds) = (seconds / 3600, seconds / 60 % 60, seconds % 60);
    if hours >= 366 * 24 {
        return format!("{:02}:{minutes:02}:{seconds:02}", hours % 24);
    }
    if hours == 0 { format!("{minutes}:{seconds:02}") } else { format!("{hours}:{minutes:02}:{seconds:02}") }
}

/// Formats a duration as `45 s`, `2 min 15 s` or `1 h 5 min`. Rounds to seconds, and to minutes from one hour on.
pub fn duration(duration: Duration, language: Language) -> String {
    let seconds = (duration.as_millis() + 500) / 1_000;
    let rounded = if seconds < 3_600 { seconds } else { (seconds + 30) / 60 * 60 };
    match (rounded / 3_600, rounded / 60 % 60, rounded % 60) {
        (0, 0, seconds) => language.say("{} s", &[&seconds]),
        (0, minutes, 0) => language.say("{} min", &[&minutes]),
        (0, minutes, seconds) => language.say("{} min {} s", &[&minutes, &seconds]),
        (hours, 0, _) => language.say("{} h", &[&hours]),
        (hours, minutes, _) => language.say("{} h {} min", &[&hours, &minutes]),
    }
}

/// Formats a number with commas: `1,250`.
pub fn thousands(number: u32) -> String {
    with_commas(&number.to_string())
}

pub(crate) fn with_commas(digits: &str) -> String {
    let with_comma = |(index, digit): (usize, char)| {
        let remaining = digits.len() - index;
        (index > 0 && remaining.is_multiple_of(3)).then_some(',').into_iter().chain([digit])
    };
    digits.chars().enumerate().flat_map(with_comma).collect()
}

/// Returns `1 Pod`, `4 Pods` and so on.
pub fn pod_count(count: impl Into<i64>, language: Language) -> String {
    match count.into() {
        1 => language.word("1 Pod").to_string(),
        count => language.say("{} Pods", &[&count]),
    }
}

/// Writes a number with at most one decimal, and separators of thousands: `10.5`, `1,200`.
pub fn decimal(number: f64) -> String {
    let tenths = (number * 10.0).round() as u64;
    let whole = with_commas(&(tenths / 10).to_string());
    if tenths.is_multiple_of(10) { whole } else { format!("{whole}.{}", tenths % 10) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_separated_by_commas() {
        let cases = [(0, "0"), (999, "999"), (1_000, "1,000"), (1_234_567, "1,234,567")];
        for (number, text) in cases {
            assert_eq!(thousands(number), text);
        }
    }

    #[test]
    fn durations_have_one_or_two_units() {
        let cases = [
            (400, "0 s", "0 秒"),
            (45_005, "45 s", "45 秒"),
            (59_600, "1 min", "1 分钟"),
            (135_000, "2 min 15 s", "2 分 15 秒"),
            (3_599_000, "59 min 59 s", "59 分 59 秒"),
            (3_600_000, "1 h", "1 小时"),
            (3_890_000, "1 h 5 min", "1 小时 5 分钟"),
        ];
        for (millis, english, chinese) in cases {
            let text = |language| duration(Duration::from_millis(millis), language);
            assert_eq!((text(Language::En), text(Language::ZhCn)), (english.to_string(), chinese.to_string()));
        }
    }
}
