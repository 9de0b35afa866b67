//! Number of diagnostics in a run, and the summary line.

use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, Level};
use crate::text::{counted, grouped};
use std::fmt;
use std::ops::AddAssign;

/// Numbers of diagnostics. `Display` formats the summary line.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Counts {
    /// Diagnostics at deny level.
    pub(crate) errors: usize,
    /// Diagnostics at warn level.
    pub(crate) warnings: usize,
    /// Diagnostics with a safe fix.
    pub(crate) fixable: usize,
    /// Diagnostics with an unsafe fix.
    pub(crate) unsafely_fixable: usize,
}

impl Counts {
    /// Counts one diagnostic.
    pub(crate) fn for_diagnostic(level: Level, diagnostic: &Diagnostic) -> Self {
        let safety = diagnostic.fix.as_ref().map(|fix| fix.safety);
        let is_fixable = safety == Some(Safety::Safe) || diagnostic.is_formatted_by_fix();
        Self {
            errors: usize::from(level == Level::Deny),
            warnings: usize::from(level == Level::Warn),
            fixable: usize::from(is_fixable),
            unsafely_fixable: usize::from(safety == Some(Safety::Unsafe)),
        }
    }

    /// Returns the summary line. `unformatted_files` of the errors are counted apart from the others.
    pub(crate) fn summary(self, unformatted_files: usize) -> String {
        let counts = [
            (self.errors - unformatted_files, "error"),
            (self.warnings, "warning"),
            (unformatted_files, "unformatted file"),
        ];
        let found = counts.into_iter().filter(|(count, _)| *count > 0);
        let parts: Vec<String> = found.map(|(count, noun)| counted(count, noun)).collect();
        if parts.is_empty() {
            return "no problems found".to_owned();
        }

        let fixes = match (self.fixable, self.unsafely_fixable) {
            (0, 0) => String::new(),
            (0, count) => format!("; --fix --unsafe-fixes would fix {}", self.share(count)),
            (count, 0) => format!("; --fix would fix {}", self.share(count)),
            (count, more) => {
                let (safe, more) = (self.share(count), grouped(more));
                format!("; --fix would fix {safe}, and --unsafe-fixes {more} more")
            }
        };
        parts.join(", ") + &fixes
    }

    /// Refers to `count` of the diagnostics.
    pub(crate) fn share(self, count: usize) -> String {
        match self.errors + self.warnings {
            1 => "it".to_owned(),
            total if total == count => "all of them".to_owned(),
            _ => format!("{} of these", grouped(count)),
        }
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
    /// Formats the summary line, such as `2 errors, 5 warnings; --fix would fix 3 of these`. Numbers that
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
        assert_eq!(counts(2, 5, 3, 0), "2 errors, 5 warnings; --fix would fix 3 of these");
        assert_eq!(
            counts(2, 5, 3, 1),
            "2 errors, 5 warnings; --fix would fix 3 of these, and --unsafe-fixes 1 more"
        );
        assert_eq!(counts(1, 1, 1, 0), "1 error, 1 warning; --fix would fix 1 of these");
        assert_eq!(counts(0, 1, 0, 0), "1 warning");
        assert_eq!(counts(0, 1, 1, 0), "1 warning; --fix would fix it");
        assert_eq!(counts(2, 0, 2, 0), "2 errors; --fix would fix all of them");
        assert_eq!(counts(21, 0, 0, 2), "21 errors; --fix --unsafe-fixes would fix 2 of these");
        assert_eq!(counts(0, 0, 0, 0), "no problems found");
    }
}
