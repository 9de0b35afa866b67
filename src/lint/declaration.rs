//! The declaration of a lint, and finding lints by name or code.

use super::{Group, LintTrait};
use crate::config::OptionEntry;
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Diagnostic, Severity, lint_aliases};
use crate::languages::interface::{LintOptions, Options, Pass};
use crate::lints::CATALOG;
use crate::source::file_types::Family;
use foldhash::HashMap;
use std::sync::LazyLock;

/// Declares the lint of a folder, as the constant `NAME` and the static `DECLARATION`.
///
/// It takes the fields of [`LintDeclaration`], in their order. Only `name`, `group`, `summary`, and `languages` are
/// required.
macro_rules! declare_lint {
    (
        name: $name:literal,
        group: $group:ident,
        $(severity: $severity:ident,)?
        summary: $summary:expr,
        languages: [$($language:ident),+],
        $(codes: $codes:expr,)?
        $(fix: $fix:ident,)?
        $(no_fix: $no_fix:expr,)?
        $(fixed_level: $fixed_level:literal,)?
        $(options: $options:expr,)?
        $(reported_for: $reported_for:ident,)?
        $(traits: [$($lint_trait:ident),+],)?
        $(passes: [$($pass:ident($check:path)),+ $(,)?],)?
    ) => {
        pub(crate) const NAME: &str = $name;

        pub(crate) static DECLARATION: $crate::lint::LintDeclaration = $crate::lint::LintDeclaration {
            name: NAME,
            $(severity: $crate::diagnostic::Severity::$severity,)?
            summary: $summary,
            page: include_str!("page.md"),
            languages: &[$($crate::source::file_types::Family::$language),+],
            $(codes: &$codes,)?
            $(fix: $crate::lint::FixKind::$fix,)?
            $(no_fix: Some($no_fix),)?
            $(fixed_level: $fixed_level,)?
            $(options: &$options,)?
            $(reported_for: Some($crate::lint::ReportedFor::$reported_for),)?
            $(traits: &[$($crate::lint::LintTrait::$lint_trait),+],)?
            $(passes: &[$(&$pass($check)),+],)?
            ..$crate::lint::LintDeclaration::default_in($crate::lint::Group::$group)
        };
    };
}

pub(crate) use declare_lint;

/// The description of a lint, with its passes.
pub(crate) struct LintDeclaration {
    /// The name in kebab-case, as in `allow(NAME)`.
    pub(crate) name: &'static str,
    /// The group, which determines the default level.
    pub(crate) group: Group,
    /// The severity of its most serious diagnostics. By default, it's that of its group.
    pub(crate) severity: Severity,
    /// The description in one line, for lists of lints.
    pub(crate) summary: &'static str,
    /// The documentation in Markdown, as `rf explain` prints it, with at most 80 columns.
    pub(crate) page: &'static str,
    /// The languages whose files it checks.
    pub(crate) languages: &'static [Family],
    /// The codes with which Rootform's compiler reports the same errors.
    pub(crate) codes: &'static [&'static str],
    pub(crate) fix: FixKind,
    /// The reason for a diagnostic that has neither a fix nor a reason of its own. It follows "no automatic fix:".
    pub(crate) no_fix: Option<&'static str>,
    /// Whether its level is always deny, because a file with such an error cannot be read further.
    pub(crate) fixed_level: bool,
    /// The options that can be set in addition to the level.
    pub(crate) options: &'static [OptionEntry],
    /// Whether the engine finds its diagnostics in the check of a single file or of a whole unit, with the
    /// functions in its `messages.rs`. It is `None` if the engine does not report the lint.
    pub(crate) reported_for: Option<ReportedFor>,
    pub(crate) traits: &'static [LintTrait],
    /// The checks that the lint runs itself, if it is enabled.
    pub(crate) passes: &'static [&'static dyn Pass],
}

/// The scope of the engine's check that reports a lint.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReportedFor {
    File,
    Unit,
}

/// Kinds of fixes that the diagnostics of a lint can have. Not every diagnostic has one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FixKind {
    /// No fixes.
    None,
    /// Safe fixes.
    Safe,
    /// Unsafe fixes.
    Unsafe,
    /// Safe and unsafe fixes.
    Either,
}

impl FixKind {
    /// Returns the name that is shown in tables; empty for none.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Safe => "safe",
            Self::Unsafe => "unsafe",
            Self::Either => "safe or unsafe",
        }
    }
}

impl LintDeclaration {
    /// Returns the values of the fields that [`declare_lint`] can leave out.
    pub(crate) const fn default_in(group: Group) -> Self {
        Self {
            name: "",
            group,
            severity: group.severity(),
            summary: "",
            page: "",
            languages: &[],
            codes: &[],
            fix: FixKind::None,
            no_fix: None,
            fixed_level: false,
            options: &[],
            reported_for: None,
            traits: &[],
            passes: &[],
        }
    }

    /// Returns the lint with this current or former name.
    pub(crate) fn named(name: &str) -> Option<&'static Self> {
        Some(CATALOG[Self::position(name)?])
    }

    /// Returns the index in [`CATALOG`] of the lint with this current or former name.
    pub(crate) fn position(name: &str) -> Option<usize> {
        static BY_NAME: LazyLock<HashMap<&str, usize>> = LazyLock::new(|| {
            CATALOG.iter().enumerate().map(|(position, lint)| (lint.name, position)).collect()
        });

        BY_NAME.get(lint_aliases::current_lint_name(name)).copied()
    }

    /// Returns tflint's rules, each with a lint that reports the same problems.
    pub(crate) fn by_tflint_rule() -> impl Iterator<Item = (&'static str, &'static Self)> {
        lint_aliases::TFLINT_RULES
            .iter()
            .map(|&(rule, lint)| (rule, Self::named(lint).expect(lint)))
    }

    /// Returns the lints that report Rootform's diagnostic `code`, which is in upper case.
    pub(crate) fn with_code(code: &str) -> impl Iterator<Item = &'static Self> {
        CATALOG.iter().copied().filter(move |lint| lint.codes.contains(&code))
    }

    pub(crate) fn has(&self, lint_trait: LintTrait) -> bool {
        self.traits.contains(&lint_trait)
    }

    /// Checks whether some of its diagnostics are only found in the check of a whole unit.
    pub(crate) fn needs_unit(&self) -> bool {
        self.reported_for == Some(ReportedFor::Unit)
            || self.passes.iter().any(|pass| pass.reads_unit())
    }

    /// Checks whether the values of variables may cause its diagnostics.
    pub(crate) fn may_read_values(&self) -> bool {
        // The lints of the other groups are about the code alone.
        let finds_mistakes =
            self.finds_errors() || matches!(self.group, Group::Suspicious | Group::Limits);
        let is_inferred = self.finds_errors() && self.reported_for.is_some();

        finds_mistakes
            && (self.needs_unit() || is_inferred)
            && !self.has(LintTrait::ReadsOnlyNames)
            && !self.has(LintTrait::SelfContained)
    }

    /// Checks whether its diagnostics mean that a file is invalid.
    pub(crate) fn finds_errors(&self) -> bool {
        self.severity == Severity::Error
    }

    /// Checks whether a fix is reverted if it causes one of its diagnostics.
    pub(crate) fn is_guarded(&self) -> bool {
        self.finds_errors() || self.has(LintTrait::BlocksFixes)
    }

    /// Records why a diagnostic has no fix, unless it has a reason already. An `obstacle` prevents all fixes in
    /// its file.
    pub(crate) fn explain_missing_fix(
        &self,
        diagnostic: &mut Diagnostic,
        obstacle: Option<Refusal>,
    ) {
        if self.fix == FixKind::None || diagnostic.refusal().is_some() {
            return;
        }

        let reason = obstacle.or(self.no_fix.map(Refusal::UsualForLint));

        // People expect a fix for housekeeping. A mistake usually needs a person, so no note says each time that
        // there is no fix.
        let is_housekeeping =
            matches!(self.group, Group::Style | Group::Pedantic | Group::Deprecated);
        match reason {
            Some(reason) if is_housekeeping => diagnostic.refuse_fix(reason),
            _ => diagnostic.refuse_fix_quietly(reason.unwrap_or(Refusal::NoKnownEdit)),
        }
    }

    /// Returns the options of this lint among the `options` of all lints.
    pub(crate) fn options_in<'a>(&self, options: &'a Options) -> LintOptions<'a> {
        options.of_lint(self.name, self.options)
    }
}

impl std::fmt::Debug for LintDeclaration {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name)
    }
}

impl Diagnostic {
    /// Returns the declaration of its lint, unless that is a custom lint.
    pub(crate) fn declaration(&self) -> Option<&'static LintDeclaration> {
        LintDeclaration::named(self.lint)
    }

    /// Checks whether its lint has a trait. Custom lints have none.
    pub(crate) fn lint_has(&self, lint_trait: LintTrait) -> bool {
        self.declaration().is_some_and(|lint| lint.has(lint_trait))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_can_belong_to_several_lints() {
        let names: Vec<_> = LintDeclaration::with_code("HCL_PARSE").map(|lint| lint.name).collect();
        assert_eq!(names, ["syntax-error", "duplicate-attribute"]);
        assert_eq!(LintDeclaration::with_code("hcl_parse").count(), 0);
    }

    #[test]
    fn only_complete_names_are_found() {
        assert_eq!(LintDeclaration::named("byte-order-mark").unwrap().group, Group::Style);
        assert!(LintDeclaration::named("byte-order").is_none());
    }
}
