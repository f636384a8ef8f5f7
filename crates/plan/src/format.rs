//! Times and amounts as plans write them.

use rollscope_cluster::time::SimTime;
use rollscope_playground::view::clock;

pub(crate) const MEBIBYTE: i64 = 1 << 20;
pub(crate) const GIBIBYTE: i64 = 1 << 30;

/// Formats milliseconds as `11:34`, rounded down as on the clock of the page.
pub fn span(milliseconds: u64) -> String {
    clock(SimTime::from_millis(milliseconds))
}

pub(crate) fn whole_seconds(milliseconds: u64) -> u64 {
    milliseconds / 1_000
}

/// Formats milliseconds as seconds without a unit: `47.5`.
pub(crate) fn seconds_text(milliseconds: u64) -> String {
    thousandths(milliseconds as i64)
}

/// Formats thousandths of a core as cores: `0.9`.
pub fn cpu_text(millicores: i64) -> String {
    thousandths(millicores)
}

/// Formats bytes as `512Mi` or `1.5Gi`, rounded down to hundredths.
pub fn memory_text(bytes: i64) -> String {
    let (unit, name) = if bytes >= GIBIBYTE { (GIBIBYTE, "Gi") } else { (MEBIBYTE, "Mi") };
    format!("{}{name}", thousandths(bytes / unit * 1_000 + bytes % unit * 100 / unit * 10))
}

fn thousandths(number: i64) -> String {
    let fraction = format!(".{:03}", number % 1_000);
    format!("{}{}", number / 1_000, fraction.trim_end_matches('0').trim_end_matches('.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_no_needless_digits() {
        assert_eq!([900, 4_000, 10_000, 1, 0].map(cpu_text), ["0.9", "4", "10", "0.001", "0"]);
        assert_eq!([512 * MEBIBYTE, 1_536 * MEBIBYTE, 20 * GIBIBYTE, 0].map(memory_text), ["512Mi", "1.5Gi", "20Gi", "0Mi"]);
        assert_eq!([999, 694_500, 3_600_000].map(span), ["0:00", "11:34", "1:00:00"]);
    }
}
