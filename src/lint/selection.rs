//! The lints that `--select` and `--ignore` choose.
//!
//! `--select style --ignore byte-order-mark` runs the lints of the group `style`, except for that lint. The lints
//! with a *fixed level*, such as `syntax-error`, always run. All other lints are *optional*.

use super::level::ALL_LINTS;
use super::{Group, LevelError, Levels, LintDeclaration, LintSet};
use crate::diagnostic::{Level, lint_aliases};
use crate::languages::lint_files::custom::CustomLint;
use crate::lints;

/// The lints to run. The default is all.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Selection {
    /// The built-in lints that run.
    lints: LintSet,
    /// Whether `--select` was given.
    is_explicit: bool,
    /// Whether custom lints run only when `--select` names them.
    excludes_custom: bool,
}

impl Selection {
    /// Selects the lints in `select`, or all if it is empty, except for those in `ignore`. A name
    /// refers to a lint, a group, or `all`. Unknown names have no effect.
    ///
    /// Lints with a fixed level are always run. Without them, a file with syntax errors would seem
    /// to have no problems.
    pub(super) fn new(select: &[String], ignore: &[String]) -> Result<Self, LevelError> {
        let is_explicit = !select.is_empty();
        let mut selection = Self { is_explicit, excludes_custom: is_explicit, ..Self::default() };
        if is_explicit {
            selection.lints = LintSet::matching(|lint| lint.fixed_level);
        }

        for name in select {
            selection.select(name);
        }

        for name in ignore {
            if let Some(lint) = LintDeclaration::named(name)
                && lint.fixed_level
            {
                return Err(LevelError::Fixed(lint.name));
            }
            selection.ignore(name);
        }
        Ok(selection)
    }

    fn select(&mut self, name: &str) {
        self.lints = self.lints.or(optional_lints_named(name));
        if refers_to_custom_lints(name) {
            self.excludes_custom = false;
        }
    }

    fn ignore(&mut self, name: &str) {
        self.lints = self.lints.without(optional_lints_named(name));
        if refers_to_custom_lints(name) {
            self.excludes_custom = true;
        }
    }

    /// Checks whether a name refers to a built-in lint, a group, or `all`.
    pub(crate) fn is_known(name: &str) -> bool {
        refers_to_custom_lints(name)
            || Group::from_name(name).is_some()
            || LintDeclaration::named(name).is_some()
    }

    /// Returns the lints that are run.
    pub(crate) const fn lints(&self) -> LintSet {
        self.lints
    }

    /// Checks whether custom lints run even if `--select` does not have their names.
    pub(super) const fn includes_custom(&self) -> bool {
        !self.excludes_custom
    }

    /// Checks whether `--select` was given.
    pub(super) const fn is_explicit(&self) -> bool {
        self.is_explicit
    }

    /// Raises the selected lints from allow to warn, if `--select` was given. Otherwise their
    /// diagnostics would not be reported.
    pub(crate) fn raise(&self, levels: &mut Levels) {
        if !self.is_explicit {
            return;
        }

        for lint in lints::CATALOG {
            if self.lints.has(lint.name) && !levels.is_enabled(lint.name) {
                // This cannot fail: the lint exists, and lints with a fixed level are never at
                // allow.
                let _ = levels.set(lint.name, Level::Warn);
            }
        }
    }
}

/// Returns the built-in lints that `name` refers to, except for the lints with a fixed level.
fn optional_lints_named(name: &str) -> LintSet {
    let group = Group::from_name(name);
    LintSet::matching(|lint| {
        let is_named = name == ALL_LINTS
            || lint_aliases::refers_to(name, lint.name)
            || Some(lint.group) == group;
        is_named && !lint.fixed_level
    })
}

/// Checks whether `name` includes all custom lints.
fn refers_to_custom_lints(name: &str) -> bool {
    name == ALL_LINTS || name == CustomLint::GROUP
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(select: &[&str], ignore: &[&str]) -> Result<Vec<&'static str>, LevelError> {
        let owned =
            |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let selection = Selection::new(&owned(select), &owned(ignore))?;
        let lints = lints::CATALOG.iter().filter(|lint| selection.lints().has(lint.name));
        Ok(lints.map(|lint| lint.name).collect())
    }

    #[test]
    fn empty_selection_selects_all_lints() {
        assert_eq!(run(&[], &[]).unwrap().len(), lints::CATALOG.len());
        assert_eq!(run(&["all"], &[]).unwrap().len(), lints::CATALOG.len());
    }

    #[test]
    fn syntax_checks_are_always_selected() {
        let only = ["syntax-error", "nesting-too-deep", "byte-order-mark"];
        assert_eq!(run(&["byte-order-mark"], &[]).unwrap(), only);
        assert_eq!(run(&[], &["all"]).unwrap(), only[..2]);
        assert_eq!(run(&[], &["syntax-error"]).unwrap_err(), LevelError::Fixed("syntax-error"));
    }

    #[test]
    fn groups_can_be_selected_and_ignored() {
        let without = run(&["style"], &["byte-order-mark"]).unwrap();
        assert!(without.contains(&"mixed-line-endings") && !without.contains(&"byte-order-mark"));
    }

    #[test]
    fn selected_lints_are_reported() {
        let mut levels = Levels::default();
        levels.set("style", Level::Allow).unwrap();
        Selection::default().raise(&mut levels);
        assert_eq!(levels.level("byte-order-mark"), Level::Allow);
        Selection::new(&["byte-order-mark".to_owned()], &[]).unwrap().raise(&mut levels);
        assert_eq!(levels.level("byte-order-mark"), Level::Warn);
        assert_eq!(levels.level("mixed-line-endings"), Level::Allow);
    }
}
