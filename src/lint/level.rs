//! The level of each lint in a run. Settings are applied in order, so a later setting takes precedence.
//!
//! With `warnings = "deny"` and then `style = "warn"`, all lints that were warnings become errors, except for the
//! lints of the group `style`. The lints with a *fixed level*, such as `syntax-error`, stay errors whatever the settings say.
//!
//! Denying many lints at once is meant to make a run stricter, so it never lowers one from forbid.

use super::{Group, LintDeclaration, MISTAKES};
use crate::diagnostic::{Diagnostic, Level, Severity, lint_aliases};
use crate::languages::lint_files::custom::CustomLint;
use crate::lints;
use std::fmt;

/// The name that refers to every lint.
pub(super) const ALL_LINTS: &str = "all";

/// The name that refers to the lints whose level is warn so far.
pub(super) const WARNINGS: &str = "warnings";

/// Names that refer to many lints, but are not a [`Group`].
const SPECIAL_GROUPS: [&str; 3] = [MISTAKES, WARNINGS, ALL_LINTS];

/// Returns every name that can be given a level: lints, groups, `mistakes`, `warnings` and `all`.
pub(crate) fn known_names() -> impl Iterator<Item = &'static str> {
    let lints = lints::CATALOG.iter().map(|lint| lint.name);
    lints.chain(Group::ALL.map(Group::name)).chain(SPECIAL_GROUPS)
}

/// Checks whether `name` is taken by a built-in lint or group. `mistakes` is not, because custom lints could have
/// that name before it got its meaning.
pub(super) fn is_reserved(name: &str) -> bool {
    name != MISTAKES && known_names().any(|built_in| built_in == name)
}

/// Checks whether `name` refers to a group of lints, including `all`, `warnings`, and `mistakes`.
pub(crate) fn is_group(name: &str) -> bool {
    Group::from_name(name).is_some() || SPECIAL_GROUPS.contains(&name) || name == CustomLint::GROUP
}

/// Checks whether an entry called `setting` in the configuration applies to the lint or group `name`. Entries for
/// `warnings` and `mistakes` do not count, since they only apply to some diagnostics.
pub(super) fn refers_to(setting: &str, name: &str) -> bool {
    if setting == ALL_LINTS || setting == name {
        return true;
    }

    match LintDeclaration::named(name) {
        Some(lint) => lint_aliases::refers_to(setting, lint.name) || setting == lint.group.name(),
        // A name that is not built in belongs to a custom lint.
        None => setting == CustomLint::GROUP && !is_reserved(name),
    }
}

/// Reason why a level cannot be set.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LevelError {
    /// There is no lint or group with this name.
    Unknown(String),
    /// The level of this lint is always deny.
    Fixed(&'static str),
}

impl fmt::Display for LevelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(name) => write!(f, "unknown lint or group `{name}`"),
            Self::Fixed(name) => write!(f, "`{name}` is always reported as an error"),
        }
    }
}

impl std::error::Error for LevelError {}

/// The level of every lint.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Levels {
    /// The levels of the built-in lints, in the order of [`lints::CATALOG`].
    built_in: Vec<BuiltInLevels>,
    custom: Vec<CustomLevel>,
    /// Whether `mistakes` was given a level.
    has_level_for_mistakes: bool,
}

/// The levels of the diagnostics of a built-in lint.
///
/// By default, a lint at deny reports its uncertain diagnostics as warnings. A level that is set for the lint or
/// its group applies to all of its diagnostics.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct BuiltInLevels {
    errors: Level,
    /// The level of its cautions and its advice.
    warnings: Level,
    /// The level of its likely mistakes. It is `None` if it has none.
    mistakes: Option<Level>,
}

impl BuiltInLevels {
    fn default_for(lint: &LintDeclaration) -> Self {
        let level = lint.group.default_level();
        let has_mistakes = lint.severity >= Severity::LikelyMistake && !lint.fixed_level;
        Self {
            errors: level,
            warnings: level.min(Level::Warn),
            mistakes: has_mistakes.then_some(Level::Warn),
        }
    }

    /// Returns the level of the diagnostics with this `severity`.
    fn at(self, severity: Severity) -> Level {
        match severity {
            // With `wrong-type = "warn"` and `-D mistakes`, a definite error must not pass while a likely one fails.
            Severity::Error => self.errors.max(self.mistakes.unwrap_or(Level::Allow)),
            Severity::LikelyMistake => self.mistakes.unwrap_or(self.warnings),
            Severity::Caution | Severity::Advice => self.warnings,
        }
    }

    /// Sets the level of its likely mistakes, unless they are off because the lint was allowed.
    fn set_mistakes(&mut self, level: Level) {
        if let Some(current) = &mut self.mistakes
            && (*current != Level::Allow || self.warnings != Level::Allow)
        {
            *current = level_in_group(*current, level);
        }
    }
}

/// Returns the new level of a lint at the `current` level, when one of its groups gets the `group_level`.
pub(super) fn level_in_group(current: Level, group_level: Level) -> Level {
    if group_level == Level::Deny { current.max(group_level) } else { group_level }
}

/// The level of a custom lint.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct CustomLevel {
    lint: &'static str,
    level: Level,
}

impl Default for Levels {
    fn default() -> Self {
        let built_in = lints::CATALOG.iter().map(|lint| BuiltInLevels::default_for(lint));
        Self { built_in: built_in.collect(), custom: Vec::new(), has_level_for_mistakes: false }
    }
}

impl Levels {
    /// Returns the default levels, including the levels that the `custom` lints declare.
    pub(super) fn with_custom(custom: Vec<(&'static str, Level)>) -> Self {
        let custom = custom.into_iter().map(|(lint, level)| CustomLevel { lint, level }).collect();
        Self { custom, ..Self::default() }
    }

    /// Applies `settings` in order to the defaults.
    pub(crate) fn resolve<'a>(
        settings: impl IntoIterator<Item = (&'a str, Level)>,
    ) -> Result<Self, LevelError> {
        let mut levels = Self::default();
        for (name, level) in settings {
            levels.set(name, level)?;
        }
        Ok(levels)
    }

    /// Sets the level of a lint, of the lints of a group, of the likely `mistakes`, of all lints at warn level
    /// (`warnings`), or of `all`.
    ///
    /// Lints with a fixed level are skipped, but it is an error to lower such a lint by its own name.
    pub(crate) fn set(&mut self, name: &str, level: Level) -> Result<(), LevelError> {
        if let Some(lint) = LintDeclaration::named(name)
            && lint.fixed_level
        {
            return if level >= Level::Deny { Ok(()) } else { Err(LevelError::Fixed(lint.name)) };
        }

        if !self.is_known(name) {
            return Err(LevelError::Unknown(name.to_owned()));
        }

        if name == MISTAKES && self.name_refers_to_mistakes() {
            self.set_mistakes(level);
        } else {
            self.set_built_in(name, level);
            self.set_custom(name, level);
        }
        Ok(())
    }

    /// Checks whether the name `mistakes` has its usual meaning. A custom lint with that name keeps it.
    pub(super) fn name_refers_to_mistakes(&self) -> bool {
        self.custom_level(MISTAKES).is_none()
    }

    /// Checks whether the user has yet to choose a level for likely mistakes, and can do so.
    pub(crate) fn lacks_level_for_mistakes(&self) -> bool {
        !self.has_level_for_mistakes && self.name_refers_to_mistakes()
    }

    fn set_mistakes(&mut self, level: Level) {
        self.has_level_for_mistakes = true;
        for levels in &mut self.built_in {
            levels.set_mistakes(level);
        }
    }

    /// Checks whether `name` is a lint, or refers to several lints.
    fn is_known(&self, name: &str) -> bool {
        LintDeclaration::named(name).is_some()
            || self.custom_level(name).is_some()
            || is_group(name)
    }

    /// Sets the level of the built-in lints that `name` refers to.
    fn set_built_in(&mut self, name: &str, level: Level) {
        let (group, names_group) = (Group::from_name(name), is_group(name));
        let includes = |lint: &LintDeclaration| {
            lint_aliases::refers_to(name, lint.name) || Some(lint.group) == group
        };

        for (lint, levels) in lints::CATALOG.iter().zip(&mut self.built_in) {
            let BuiltInLevels { errors, warnings, mistakes } = levels;
            for current in [errors, warnings].into_iter().chain(mistakes) {
                let is_named = match name {
                    ALL_LINTS => true,
                    WARNINGS => *current == Level::Warn,
                    _ if level == Level::Allow => lints::split::with_origin(lint).any(includes),
                    _ => includes(lint),
                };
                if is_named && !lint.fixed_level {
                    *current = if names_group { level_in_group(*current, level) } else { level };
                }
            }
        }
    }

    /// Sets the level of the custom lints that `name` refers to.
    fn set_custom(&mut self, name: &str, level: Level) {
        for CustomLevel { lint, level: current } in &mut self.custom {
            let is_in_group = [CustomLint::GROUP, ALL_LINTS].contains(&name)
                || (name == WARNINGS && *current == Level::Warn);
            if name == *lint {
                *current = level;
            } else if is_in_group {
                *current = level_in_group(*current, level);
            }
        }
    }

    fn custom_level(&self, name: &str) -> Option<Level> {
        self.custom.iter().find(|custom| custom.lint == name).map(|custom| custom.level)
    }

    /// Returns the level of the lint `name`. An unknown lint has the level deny, so that no
    /// diagnostic is lost.
    pub(crate) fn level(&self, name: &str) -> Level {
        match LintDeclaration::position(name) {
            Some(position) => self.built_in[position].at(lints::CATALOG[position].severity),
            None => self.custom_level(name).unwrap_or(Level::Deny),
        }
    }

    /// Checks whether the level of the lint `name` is above allow.
    pub(super) fn is_enabled(&self, name: &str) -> bool {
        self.level(name) != Level::Allow
    }

    /// Checks whether all diagnostics of the lint `name` are at forbid. `mistakes` and `warnings` only forbid some.
    pub(super) fn forbids_lint(&self, name: &str) -> bool {
        self.level(name) == Level::Forbid
            && LintDeclaration::position(name)
                .is_none_or(|position| self.built_in[position].warnings == Level::Forbid)
    }

    /// Checks whether any diagnostic of any lint is at forbid.
    pub(super) fn forbids_any(&self) -> bool {
        let is_forbidden = |levels: &BuiltInLevels| {
            [Some(levels.errors), Some(levels.warnings), levels.mistakes]
                .contains(&Some(Level::Forbid))
        };
        self.built_in.iter().any(is_forbidden)
            || self.custom.iter().any(|custom| custom.level == Level::Forbid)
    }

    /// Checks whether no comment can suppress a diagnostic.
    pub(crate) fn forbids(&self, diagnostic: &Diagnostic) -> bool {
        self.configured_for(diagnostic) == Level::Forbid
    }

    /// Returns the level at which a diagnostic is reported.
    pub(crate) fn of(&self, diagnostic: &Diagnostic) -> Level {
        self.configured_for(diagnostic).as_reported()
    }

    /// Returns the level of a diagnostic, which is usually the level of its lint. For a
    /// [likely mistake](Diagnostic::likely_mistake) it is at most warn, unless the level of the lint or of `mistakes` was set.
    fn configured_for(&self, diagnostic: &Diagnostic) -> Level {
        let Some(position) = LintDeclaration::position(diagnostic.lint) else {
            return self.level(diagnostic.lint);
        };
        self.built_in[position].at(diagnostic.severity.min(lints::CATALOG[position].severity))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Level::{Allow, Deny, Warn};

    fn level_after(settings: &[(&str, Level)], name: &str) -> Level {
        Levels::resolve(settings.iter().copied()).unwrap().level(name)
    }

    #[test]
    fn default_level_depends_on_the_group() {
        for lint in lints::CATALOG {
            assert_eq!(level_after(&[], lint.name), lint.group.default_level(), "{}", lint.name);
        }
    }

    #[test]
    fn later_settings_override_earlier_ones() {
        let lint_last = [("style", Deny), ("byte-order-mark", Allow)];
        assert_eq!(level_after(&lint_last, "byte-order-mark"), Allow);
        assert_eq!(level_after(&lint_last, "mixed-line-endings"), Deny);
        let group_last = [("byte-order-mark", Allow), ("style", Deny)];
        assert_eq!(level_after(&group_last, "byte-order-mark"), Deny);
    }

    #[test]
    fn warnings_are_the_lints_at_level_warn() {
        let settings = [("byte-order-mark", Allow), ("warnings", Deny)];
        assert_eq!(level_after(&settings, "byte-order-mark"), Allow);
        assert_eq!(level_after(&settings, "mixed-line-endings"), Deny);
        let settings = [("warnings", Deny), ("style", Warn)];
        assert_eq!(level_after(&settings, "byte-order-mark"), Warn);
    }

    #[test]
    fn syntax_errors_cannot_be_allowed() {
        for name in ["syntax-error", "nesting-too-deep"] {
            for many in ["all", "correctness"] {
                assert_eq!(level_after(&[(many, Allow)], name), Deny);
            }
            for level in [Allow, Warn] {
                let error = Levels::resolve([(name, level)]).unwrap_err();
                assert_eq!(error, LevelError::Fixed(name));
            }
            assert_eq!(level_after(&[(name, Deny)], name), Deny);
        }
        assert_eq!(level_after(&[("all", Allow)], "duplicate-attribute"), Allow);
    }

    #[test]
    fn unknown_name_is_an_error_without_effect() {
        let mut levels = Levels::default();
        let error = levels.set("byte-order-marks", Deny).unwrap_err();
        assert_eq!(error.to_string(), "unknown lint or group `byte-order-marks`");
        assert_eq!(levels, Levels::default());
    }

    #[test]
    fn names_of_lints_and_groups_are_unique() {
        let mut names: Vec<_> = known_names().collect();
        names.sort_unstable();
        assert!(names.array_windows().all(|[a, b]| a != b), "{names:?}");
    }
}
