//! Number of diagnostics in a run, and the summary line.

use crate::diagnostic::Level;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::full::FullDiagnostic;
use std::fmt;
use std::ops::AddAssign;

/// Numbers of diagnostics. `Display` formats the summary line.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Counts {
    /// Diagnostics at deny level.
    pub errors: usize,
    /// Diagnostics at warn level.
    pub warnings: usize,
    /// Diagnostics with a safe fix.
    pub fixable: usize,
    /// Diagnostics with an unsafe fix.
    pub unsafely_fixable: usize,
}

impl Counts {
    /// Counts one diagnostic.
    pub(crate) fn for_diagnostic(level: Level, diagnostic: &FullDiagnostic) -> Self {
        let safety = diagnostic.fix.as_ref().map(|fix| fix.safety);
        let is_fixable = safety == Some(Safety::Safe) || diagnostic.is_fixed_by_formatting();
        Self {
            errors: usize::from(level == Level::Deny),
            warnings: usize::from(level == Level::Warn),
            fixable: usize::from(is_fixable),
            unsafely_fixable: usize::from(safety == Some(Safety::Unsafe)),
        }
    }

    /// Returns the summary line. `unformatted_files` of the errors are counted apart from the others.
    pub(crate) fn summary(self, unformatted_files: usize) -> String {
        let mut parts = Vec::new();
        for (count, noun) in
            [(self.errors - unformatted_files, "error"), (self.warnings, "warning")]
        {
            match count {
                0 => {}
                1 => parts.push(format!("1 {noun}")),
                _ => parts.push(format!("{count} {noun}s")),
            }
        }
        if unformatted_files > 0 {
            parts.push(format!("{unformatted_files} not formatted"));
        }
        if parts.is_empty() {
            return "no problems found".to_owned();
        }

        match (self.fixable, self.unsafely_fixable) {
            (0, 0) => {}
            (0, count) => parts.push(format!("{count} fixable with --fix --unsafe-fixes")),
            (count, 0) => parts.push(format!("{count} fixable with --fix")),
            (count, more) => {
                parts.push(format!("{count} fixable with --fix, {more} more with --unsafe-fixes"));
            }
        }
        parts.join(", ")
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.errors += other.errors;
        self.warnings += other.warnings;
        self.fixable += other.fixable;
        self.unsafely_fixable += other.unsafely_fixable;
    }
}

impl fmt::Display for Counts {
    /// Formats the summary line, such as `2 errors, 5 warnings, 3 fixable with --fix`. Numbers that
    /// are 0 are omitted; if all are, it is `no problems found`. There is no line break.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.summary(0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(errors: usize, warnings: usize, fixable: usize, unsafely_fixable: usize) -> String {
        Counts { errors, warnings, fixable, unsafely_fixable }.to_string()
    }

    #[test]
    fn summary_contains_only_existing_counts() {
        assert_eq!(counts(2, 5, 3, 0), "2 errors, 5 warnings, 3 fixable with --fix");
        assert_eq!(
            counts(2, 5, 3, 1),
            "2 errors, 5 warnings, 3 fixable with --fix, 1 more with --unsafe-fixes"
        );
        assert_eq!(counts(1, 1, 1, 0), "1 error, 1 warning, 1 fixable with --fix");
        assert_eq!(counts(0, 1, 0, 0), "1 warning");
        assert_eq!(counts(21, 0, 0, 2), "21 errors, 2 fixable with --fix --unsafe-fixes");
        assert_eq!(counts(0, 0, 0, 0), "no problems found");
    }
}
