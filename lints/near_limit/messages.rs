//! Messages of `near-limit`, and the threshold from which it reports a size.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::grouped;

/// The share of a limit from which a size is reported.
#[derive(Clone, Copy)]
pub(crate) struct Threshold {
    pub(super) percent: usize,
}

impl Threshold {
    /// Returns the smallest size that is reported for a `limit`.
    pub(crate) const fn first_near(self, limit: usize) -> usize {
        // A schema's cap can be too large to multiply.
        limit / 100 * self.percent + (limit % 100 * self.percent).div_ceil(100)
    }

    /// Checks whether `count` is close to `limit` but does not exceed it.
    pub(crate) const fn is_near(self, count: usize, limit: usize) -> bool {
        count <= limit && count >= self.first_near(limit)
    }
}

/// Returns a diagnostic such as "this message has 1,000 of at most 1,024 bytes".
pub(crate) fn near_limit(
    span: Span,
    subject: &str,
    count: usize,
    limit: usize,
    unit: &str,
) -> Diagnostic {
    let message = format!("{subject} has {} of at most {} {unit}", grouped(count), grouped(limit));

    // The schema validator reads the severity before the lint's group lowers it. An error would fail a variant or
    // hold back a rename.
    Diagnostic::new(NAME, span, message).caution()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_reported_from_the_percentage_on() {
        let reported = [51, 52, 64, 65].map(|count| Threshold { percent: 80 }.is_near(count, 64));
        assert_eq!(reported, [false, true, true, false]);

        let lowest = Threshold { percent: 1 };
        assert!(lowest.is_near(1, 64) && !lowest.is_near(0, 64));
        assert_eq!(Threshold { percent: 100 }.first_near(usize::MAX), usize::MAX);
    }
}
