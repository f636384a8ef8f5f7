//! Formats ages as kubectl does, and parses durations as Go does.

use rollscope_api::go_text::quote;
use std::time::Duration;

/// The units of ages: the letter, the length in seconds, the count from which the unit is used, and the count from which the next smaller
/// unit is left out. Minutes start at `2m`, and seconds are shown up to `9m59s`.
const AGE_UNITS: [(char, i64, i64, i64); 5] =
    [('y', 365 * 86_400, 2, 8), ('d', 86_400, 2, 8), ('h', 3600, 3, 8), ('m', 60, 2, 10), ('s', 1, 0, 0)];

/// Formats nanoseconds in one or two units: `9s`, `2m5s`, `3h10m`, `4d`. Gives the results of `duration.HumanDuration`.
pub fn human_duration(nanoseconds: i64) -> String {
    let seconds = nanoseconds / 1_000_000_000;
    let mut units = AGE_UNITS.iter().skip_while(|(_, length, from, _)| seconds < from * length);
    let Some((letter, length, _, alone_from)) = units.next() else { return if seconds == -1 { "0s" } else { "<invalid>" }.into() };
    let (count, rest) = (seconds / length, seconds % length);
    let smaller = units.next().filter(|(_, length, ..)| count < *alone_from && rest >= *length);
    format!("{count}{letter}{}", smaller.map(|(letter, length, ..)| format!("{}{letter}", rest / length)).unwrap_or_default())
}

/// Parses a duration such as `1s`, `1m30s`, `500ms`, `1.5h` or `-2s`. Errors have the text of Go's `time.ParseDuration`.
///
/// Returns the sign separately, because a `Duration` has none: `true` means negative.
pub(crate) fn parse_duration(text: &str) -> Result<(Duration, bool), String> {
    let is_numeric = |c: char| c == '.' || c.is_ascii_digit();
    let terms = text.strip_prefix(['+', '-']).unwrap_or(text);
    let numbers = terms.split(|c| !is_numeric(c)).filter(|number| !number.is_empty());
    let units = terms.split(is_numeric).filter(|unit| !unit.is_empty()).chain([""]);
    let total = match terms {
        "0" => return Ok((Duration::ZERO, false)),
        _ if !terms.starts_with(is_numeric) => Err(INVALID.to_string()),
        _ => numbers.zip(units).try_fold(0_i64, |sum, term| sum.checked_add(term_nanoseconds(term)?).ok_or_else(|| INVALID.to_string())),
    };
    let total = total.map_err(|problem| format!("time: {problem} duration {}", quote(text)))?;
    Ok((Duration::from_nanos(total.unsigned_abs()), text.starts_with('-')))
}

const INVALID: &str = "invalid";

/// Converts one number with its unit: 1.25 s are 125 * 1,000,000,000 / 100 ns.
fn term_nanoseconds((number, unit): (&str, &str)) -> Result<i64, String> {
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    match unit_nanoseconds(unit) {
        _ if number == "." || number.starts_with("..") => Err(INVALID.into()),
        _ if unit.is_empty() || decimals.contains('.') => Err("missing unit in".into()),
        None => Err(format!("unknown unit {} in", quote(unit))),
        Some(scale) => {
            let decimals = &decimals[..decimals.len().min(18)];
            let scaled = [whole, decimals].concat().parse().ok().and_then(|digits| scale.checked_mul(digits));
            scaled.and_then(|scaled| (scaled / 10_u128.pow(decimals.len() as u32)).try_into().ok()).ok_or_else(|| INVALID.into())
        }
    }
}

fn unit_nanoseconds(unit: &str) -> Option<u128> {
    Some(match unit {
        "ns" => 1,
        "us" | "µs" | "μs" => 1_000,
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        "m" => 60_000_000_000,
        "h" => 3_600_000_000_000,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_ages_in_at_most_two_units() {
        let (m, h, d) = (60, 3600, 86_400);
        let cases = [
            (0, "0s"),
            (119, "119s"),
            (120, "2m"),
            (125, "2m5s"),
            (9 * m + 59, "9m59s"),
            (10 * m + 5, "10m"),
            (179 * m, "179m"),
            (3 * h, "3h"),
            (3 * h + 10 * m, "3h10m"),
            (8 * h + 10 * m, "8h"),
            (47 * h, "47h"),
            (2 * d, "2d"),
            (2 * d + h, "2d1h"),
            (8 * d + h, "8d"),
            (729 * d, "729d"),
            (730 * d, "2y"),
            (2 * 365 * d + 3 * d, "2y3d"),
            (8 * 365 * d + 3 * d, "8y"),
            (-1, "0s"),
            (-2, "<invalid>"),
        ];
        for (seconds, text) in cases {
            assert_eq!(human_duration(seconds * 1_000_000_000), text, "{seconds}");
        }
        assert_eq!(human_duration(1_999_999_999), "1s");
        assert_eq!(human_duration(-1_500_000_000), "0s");
    }

    #[test]
    fn parses_durations_like_go() {
        for (text, milliseconds) in
            [("1s", 1_000), ("1m30s", 90_000), ("500ms", 500), ("1.5h", 5_400_000), (".5s", 500), ("0", 0), ("1h0m0s", 3_600_000)]
        {
            assert_eq!(parse_duration(text), Ok((Duration::from_millis(milliseconds), false)), "{text}");
        }
        assert_eq!(parse_duration("-2s"), Ok((Duration::from_secs(2), true)));
        assert_eq!(parse_duration("5"), Err("time: missing unit in duration \"5\"".into()));
        assert_eq!(parse_duration("5x"), Err("time: unknown unit \"x\" in duration \"5x\"".into()));
        for bad in ["", "s", "1s2", "9999999999999999999999h", "."] {
            assert!(parse_duration(bad).is_err(), "{bad}");
        }
    }
}
