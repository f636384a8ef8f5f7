//! Resolves scalars to the types of YAML 1.1: `yes` is a boolean and `010` is 8.
//!
//! Models resolve.go of go.yaml.in/yaml/v2. Leaves out a type for timestamps, because kubectl keeps their text. They
//! are only recognized to check their tags.

use crate::value::Data;
use base64::engine::{Engine, GeneralPurpose, general_purpose::PAD};

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Scalar {
    Null,
    Bool(bool),
    Int(i64),
    /// An integer from 2^63 on.
    Uint(u64),
    Float(f64),
    String(String),
}

impl From<Scalar> for Data {
    fn from(scalar: Scalar) -> Data {
        match scalar {
            Scalar::Null => Data::Null,
            Scalar::Bool(flag) => Data::Bool(flag),
            Scalar::Int(number) => Data::Int(number),
            Scalar::Uint(number) => Data::Float(number as f64),
            Scalar::Float(number) => Data::Float(number),
            Scalar::String(text) => Data::String(text),
        }
    }
}

const LONG_TAG_PREFIX: &str = "tag:yaml.org,2002:";

/// Returns whether a key is the merge key `<<`. Models `isMerge`.
pub(super) fn is_merge(tag: &str, value: &str, implicit: bool) -> bool {
    value == "<<" && (implicit || tag == "tag:yaml.org,2002:merge")
}

/// Resolves a scalar, or returns an error if the value does not match its tag. Models `resolve` and its caller
/// `decoder.scalar`.
pub(super) fn resolve(tag: &str, value: &str, implicit: bool) -> Result<Scalar, String> {
    if tag.is_empty() {
        return Ok(if implicit { resolve_plain(value) } else { Scalar::String(value.to_string()) });
    }
    let text = || Ok(Scalar::String(value.to_string()));
    let Some(expected) = tag.strip_prefix(LONG_TAG_PREFIX) else { return text() };
    match expected {
        "binary" => return decode_base64(value).map(Scalar::String).ok_or("!!binary value contains invalid base64 data".to_string()),
        "bool" | "int" | "float" | "null" | "timestamp" => {}
        _ => return text(),
    }
    let resolved = resolve_plain(value);
    match (&resolved, expected) {
        (Scalar::Bool(_), "bool") | (Scalar::Int(_) | Scalar::Uint(_), "int") | (Scalar::Float(_), "float") | (Scalar::Null, "null") => {
            Ok(resolved)
        }
        (Scalar::Int(number), "float") => Ok(Scalar::Float(*number as f64)),
        (Scalar::String(text), "timestamp") if is_timestamp(text) => Ok(resolved),
        _ => Err(format!("cannot decode {} `{value}` as a !!{expected}", resolved_tag(&resolved))),
    }
}

fn resolved_tag(scalar: &Scalar) -> &'static str {
    match scalar {
        Scalar::Null => "!!null",
        Scalar::Bool(_) => "!!bool",
        Scalar::Int(_) | Scalar::Uint(_) => "!!int",
        Scalar::Float(_) => "!!float",
        Scalar::String(text) if text == "<<" => "!!merge",
        Scalar::String(text) if is_timestamp(text) => "!!timestamp",
        Scalar::String(_) => "!!str",
    }
}

fn resolve_plain(text: &str) -> Scalar {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => return Scalar::Null,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => return Scalar::Bool(true),
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => return Scalar::Bool(false),
        ".nan" | ".NaN" | ".NAN" => return Scalar::Float(f64::NAN),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => return Scalar::Float(f64::INFINITY),
        "-.inf" | "-.Inf" | "-.INF" => return Scalar::Float(f64::NEG_INFINITY),
        _ => {}
    }
    let number = match text.as_bytes()[0] {
        b'.' => parse_float(text).map(Scalar::Float),
        b'0'..=b'9' | b'+' | b'-' => parse_number(&text.replace('_', "")),
        _ => None,
    };
    number.unwrap_or_else(|| Scalar::String(text.to_string()))
}

fn parse_number(text: &str) -> Option<Scalar> {
    parse_int(text).or_else(|| parse_float(text).map(Scalar::Float))
}

/// Parses an integer in any base. From 2^63 on, it must not have a sign.
fn parse_int(text: &str) -> Option<Scalar> {
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text).to_ascii_lowercase();
    let bases = [("0x", 16), ("0b", 2), ("0o", 8), ("0", 8), ("", 10)];
    let (digits, radix) =
        bases.into_iter().find_map(|(prefix, radix)| Some((unsigned.strip_prefix(prefix).filter(|rest| !rest.is_empty())?, radix)))?;
    let magnitude = u64::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'))?;
    let signed = if text.starts_with('-') { 0_i64.checked_sub_unsigned(magnitude) } else { magnitude.try_into().ok() };
    signed.map(Scalar::Int).or((unsigned.len() == text.len()).then_some(Scalar::Uint(magnitude)))
}

/// Parses a finite decimal number, for which YAML and Rust have the same syntax.
fn parse_float(text: &str) -> Option<f64> {
    text.parse::<f64>().ok().filter(|number| number.is_finite())
}

/// Returns whether a text stays a string when printed without quotes. Models the check in `encoder.stringv`.
pub fn is_plain_string(text: &str) -> bool {
    matches!(resolve_plain(text), Scalar::String(_)) && !is_timestamp(text) && !is_base_60(text)
}

/// Recognizes numbers such as `1:30`, which other YAML 1.1 parsers read as base 60. Models `isBase60Float`.
fn is_base_60(text: &str) -> bool {
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit() || b == b'_');
    let mut parts = whole.split(':');
    let first = parts.next().unwrap_or_default();
    let mut base_60_digits = 0;
    let all_base_60 = parts.all(|part| {
        base_60_digits += 1;
        matches!(part.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9'])
    });
    first.starts_with(|c: char| c.is_ascii_digit()) && digits(first) && digits(fraction) && all_base_60 && base_60_digits > 0
}

/// Parses one or two digits at the start of a text. Returns the number and the rest of the text.
fn short_number(text: &str) -> Option<(u32, &str)> {
    let digits = text.bytes().take(2).take_while(u8::is_ascii_digit).count();
    let number = text[..digits].parse().ok()?;
    Some((number, &text[digits..]))
}

/// Returns whether a text is a date, with or without a time. Models `parseTimestamp`.
fn is_timestamp(text: &str) -> bool {
    let bytes = text.as_bytes();
    let has_year = bytes.len() > 4 && bytes[..4].iter().all(u8::is_ascii_digit) && bytes[4] == b'-';
    has_year && date_and_time(&text[..4], &text[5..]).is_some()
}

fn date_and_time(year: &str, text: &str) -> Option<()> {
    let year: u32 = year.parse().ok()?;
    let (month, rest) = short_number(text)?;
    let (day, rest) = short_number(rest.strip_prefix('-')?)?;
    let leap = year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    let days = match month {
        2 if leap => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        1..=12 => 31,
        _ => return None,
    };
    if !(1..=days).contains(&day) {
        return None;
    }
    let Some(separator) = rest.chars().next() else { return Some(()) };
    let has_zone = match separator {
        'T' | 't' => true,
        ' ' => false,
        _ => return None,
    };
    let (hour, rest) = short_number(&rest[1..])?;
    let (minute, rest) = short_number(rest.strip_prefix(':')?)?;
    let (second, rest) = short_number(rest.strip_prefix(':')?)?;
    let fraction = rest.strip_prefix(['.', ',']).map(|rest| rest.bytes().take_while(u8::is_ascii_digit).count());
    let rest = match fraction {
        Some(digits @ 1..) => &rest[digits + 1..],
        _ => rest,
    };
    let zone_is_valid = if has_zone { is_zone(rest) } else { rest.is_empty() };
    (hour < 24 && minute < 60 && second < 60 && zone_is_valid).then_some(())
}

/// Returns whether a text is `Z` or an offset such as `+02:00`.
fn is_zone(text: &str) -> bool {
    let digits = |from: usize| text.get(from..from + 2).filter(|part| part.bytes().all(|b| b.is_ascii_digit()));
    let number = |from: usize| digits(from).and_then(|part| part.parse::<u32>().ok());
    let is_offset = text.len() == 6 && text.starts_with(['+', '-']) && text.get(3..4) == Some(":");
    text == "Z" || (is_offset && number(1).is_some_and(|hour| hour <= 24) && number(4).is_some_and(|minute| minute <= 60))
}

fn decode_base64(text: &str) -> Option<String> {
    const BASE64: GeneralPurpose = GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));
    let bytes = BASE64.decode(text.replace(['\r', '\n'], "")).ok()?;
    // JSON encoding replaces each invalid byte with U+FFFD.
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        chunk.invalid().iter().for_each(|_| text.push('\u{fffd}'));
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_scalars_are_resolved_as_yaml_1_1() {
        let string = |text: &str| Scalar::String(text.to_string());
        for (text, expected) in [
            ("yes", Scalar::Bool(true)),
            ("off", Scalar::Bool(false)),
            ("~", Scalar::Null),
            ("010", Scalar::Int(8)),
            ("08", Scalar::Float(8.0)),
            ("0o17", Scalar::Int(15)),
            ("0x1F", Scalar::Int(31)),
            ("-0b11", Scalar::Int(-3)),
            ("1_000", Scalar::Int(1000)),
            ("+5", Scalar::Int(5)),
            ("-9223372036854775808", Scalar::Int(i64::MIN)),
            ("9223372036854775808", Scalar::Uint(1 << 63)),
            ("99999999999999999999", Scalar::Float(1e20)),
            ("1e2", Scalar::Float(100.0)),
            (".5", Scalar::Float(0.5)),
            ("5.", Scalar::Float(5.0)),
            ("1e999", string("1e999")),
            ("1:30", string("1:30")),
            ("2001-12-14", string("2001-12-14")),
            ("0x", string("0x")),
            ("-", string("-")),
            (".", string(".")),
        ] {
            assert_eq!(resolve("", text, true), Ok(expected), "{text}");
        }
    }

    #[test]
    fn tags_convert_or_reject_values() {
        assert_eq!(resolve("tag:yaml.org,2002:str", "5", false), Ok(Scalar::String("5".to_string())));
        assert_eq!(resolve("tag:yaml.org,2002:float", "5", false), Ok(Scalar::Float(5.0)));
        assert_eq!(resolve("tag:yaml.org,2002:binary", "d2Vi", false), Ok(Scalar::String("web".to_string())));
        assert_eq!(resolve("tag:yaml.org,2002:int", "x", false), Err("cannot decode !!str `x` as a !!int".to_string()));
    }
}
