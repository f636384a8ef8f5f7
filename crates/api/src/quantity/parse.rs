//! Parses quantities, with the results and errors of `ParseQuantity` (k8s.io/apimachinery/pkg/api/resource).
//!
//! Rejects numbers with more than `MAX_DIGITS` digits, for which upstream can run for minutes.

use super::natural::Natural;
use super::{Amount, Decimal, Format, Quantity};

const FORMAT_ERROR: &str = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const NUMERIC_ERROR: &str = "unable to parse numeric part of quantity";
const SUFFIX_ERROR: &str = "unable to parse quantity's suffix";

/// The smallest power of ten that is stored.
const NANO: i32 = -9;

/// Maximum number of digits, both as written and after applying the exponent.
const MAX_DIGITS: usize = 20_000;

/// A quantity as it is written: ± `whole`.`fraction` × 10^`tens` × 2^`twos`.
struct Written<'a> {
    text: &'a str,
    whole: &'a str,
    fraction: &'a str,
    tens: i32,
    twos: i32,
    format: Format,
}

pub(super) fn parse(text: &str) -> Result<Quantity, String> {
    let (whole, rest) = leading_digits(without_sign(text));
    let (fraction, suffix) = rest.strip_prefix('.').map_or(("", rest), leading_digits);
    let after_letters = suffix.trim_start_matches(|c| "eEinumkKMGTP".contains(c));
    if text.is_empty() || !leading_digits(without_sign(after_letters)).1.is_empty() {
        return Err(FORMAT_ERROR.to_string());
    }
    let power = |suffixes: &[(&str, i32)]| suffixes.iter().find(|(name, _)| *name == suffix).map(|(_, power)| *power);
    let exponent = suffix.strip_prefix(['e', 'E']).and_then(|digits| digits.parse::<i64>().ok());
    let (format, tens, twos) = match (power(&Format::DECIMAL_SUFFIXES), power(&Format::BINARY_SUFFIXES), exponent) {
        (Some(tens), ..) => (Format::DecimalSI, tens, 0),
        (_, Some(twos), _) => (Format::BinarySI, 0, twos),
        // The server keeps only the low 32 bits of an exponent.
        (.., Some(tens)) => (Format::DecimalExponent, tens as i32, 0),
        _ => return Err(SUFFIX_ERROR.to_string()),
    };
    let written = Written { text, whole, fraction, tens, twos, format };
    written.as_integer().or_else(|| written.as_decimal()).ok_or_else(|| NUMERIC_ERROR.to_string())
}

fn without_sign(text: &str) -> &str {
    text.strip_prefix(['+', '-']).unwrap_or(text)
}

fn leading_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

impl Written<'_> {
    /// Returns the power of ten of the last digit: -1 for `1.5`, and 2 for `1.5k`.
    fn scale(&self) -> i32 {
        self.tens.wrapping_sub(self.fraction.len() as i32)
    }

    /// Returns `None` unless the server stores the number in 64 bits. That depends on the number of digits, not the value.
    fn as_integer(&self) -> Option<Quantity> {
        let whole = Some(self.whole.trim_start_matches('0')).filter(|digits| !digits.is_empty()).unwrap_or("0");
        let max_digits = match (self.twos, self.fraction) {
            (0, _) => 18,
            (10, "") => 11,
            (20, "") => 8,
            (30, "") => 5,
            (40, "") => 2,
            _ => 0,
        };
        let digits = Some([whole, self.fraction].concat()).filter(|digits| digits.len() <= max_digits && self.scale() >= NANO)?;
        let number: i64 = digits.parse().ok()?;
        // The server keeps a text that looks canonical to it, even `+1` or `01`. The template hash depends on that.
        let is_kept = match self.format {
            Format::BinarySI => number % 8 != 0,
            _ => self.text == "0" || self.scale() % 3 == 0 && number % 1000 != 0 && whole != "0",
        };
        let value = (number << self.twos) * if self.text.starts_with('-') { -1 } else { 1 };
        let text = if is_kept { self.text } else { "" };
        Some(Quantity { amount: Amount::Int { value, scale: self.scale() }, text: text.to_string(), format: self.format })
    }

    /// Rounds away from zero to nano. A binary quantity is capped at 2^63 - 1, and below 1 it gets a decimal suffix.
    fn as_decimal(&self) -> Option<Quantity> {
        let digits = Some([self.whole, self.fraction].concat()).filter(|digits| (1..=MAX_DIGITS).contains(&digits.len()))?;
        let mut size = Decimal { negative: false, unscaled: Natural::from_digits(&digits), scale: self.scale().wrapping_neg() };
        size.unscaled.multiply(1 << self.twos);
        let quantity = |size: Decimal, format| {
            let negative = self.text.starts_with('-') && size.sign() != 0;
            Some(Quantity { amount: Amount::Dec(Decimal { negative, ..size }), text: String::new(), format })
        };
        if size.sign() == 0 {
            return quantity(size, self.format);
        }
        let (size, max) = (size.round_up(-NANO, MAX_DIGITS)?, Decimal::from_int64(i64::MAX, 0));
        match self.format {
            Format::BinarySI if size.compare(&max).is_gt() => quantity(max, Format::BinarySI),
            Format::BinarySI if size.compare(&Decimal::from_int64(1, 0)).is_lt() => quantity(size, Format::DecimalSI),
            format => quantity(size, format),
        }
    }
}
