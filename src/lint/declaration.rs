//! The declaration of a lint, and finding lints by name or code.

use super::Group;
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
        $(reports_unused_code: $reports_unused_code:literal,)?
        $(codes: $codes:expr,)?
        $(fix: $fix:ident,)?
        $(no_fix: $no_fix:expr,)?
        $(rewrites_expressions: $rewrites_expressions:literal,)?
        $(fixed_level: $fixed_level:literal,)?
        $(options: $options:expr,)?
        $(reported_for: $reported_for:ident,)?
        $(is_self_contained: $is_self_contained:literal,)?
        $(reads_only_names: $reads_only_names:literal,)?
        $(reports_unknown_names: $reports_unknown_names:literal,)?
        $(checks_module_interface: $checks_module_interface:literal,)?
        $(blocks_fixes: $blocks_fixes:literal,)?
        $(quotes_code_in_help: $quotes_code_in_help:literal,)?
        $(is_explained_by_tags: $is_explained_by_tags:literal,)?
        $(is_refined_by_languages: $is_refined_by_languages:literal,)?
        $(passes: [$($pass:ident($check:path)),+ $(,)?],)?
    ) => {
        pub(crate) const NAME: &str = $name;

        pub(crate) static DECLARATION: $crate::lint::LintDeclaration = $crate::lint::LintDeclaration {
            name: NAME,
            $(severity: $crate::diagnostic::Severity::$severity,)?
            summary: $summary,
            page: include_str!("page.md"),
            languages: &[$($crate::source::file_types::Family::$language),+],
            $(reports_unused_code: $reports_unused_code,)?
            $(codes: &$codes,)?
            $(fix: $crate::lint::FixKind::$fix,)?
            $(no_fix: Some($no_fix),)?
            $(rewrites_expressions: $rewrites_expressions,)?
            $(fixed_level: $fixed_level,)?
            $(options: &$options,)?
            $(reported_for: Some($crate::lint::ReportedFor::$reported_for),)?
            $(is_self_contained: $is_self_contained,)?
            $(reads_only_names: $reads_only_names,)?
            $(reports_unknown_names: $reports_unknown_names,)?
            $(checks_module_interface: $checks_module_interface,)?
            $(blocks_fixes: $blocks_fixes,)?
            $(quotes_code_in_help: $quotes_code_in_help,)?
            $(is_explained_by_tags: $is_explained_by_tags,)?
            $(is_refined_by_languages: $is_refined_by_languages,)?
            $(passes: &[$(&$pass($check)),+],)?
            ..$crate::lint::LintDeclaration::default_in($crate::lint::Group::$group)
        };
    };
}

pub(crate) use declare_lint;

/// The description of a lint, with its passes.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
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
    /// Whether it reports code that has no effect. Editors fade such code.
    pub(crate) reports_unused_code: bool,
    /// The codes with which Rootform's compiler reports the same errors.
    pub(crate) codes: &'static [&'static str],
    pub(crate) fix: FixKind,
    /// The reason for a diagnostic that has neither a fix nor a reason of its own. It follows "no automatic fix:".
    pub(crate) no_fix: Option<&'static str>,
    /// Whether its fixes replace an expression, and so have to pass the [parenthesis check](super::parentheses).
    pub(crate) rewrites_expressions: bool,
    /// Whether its level is always deny, because a file with such an error cannot be read further.
    pub(crate) fixed_level: bool,
    /// The options that can be set in addition to the level.
    pub(crate) options: &'static [OptionEntry],
    /// Whether the engine finds its diagnostics in the check of a single file or of a whole unit, with the
    /// functions in its `messages.rs`. It is `None` if the engine does not report the lint.
    pub(crate) reported_for: Option<ReportedFor>,
    /// Whether the diagnostics of its passes do not depend on any file outside of the unit. The repository
    /// is then not searched for files that could refute them.
    pub(crate) is_self_contained: bool,
    /// Whether it needs no values, schemas or called modules, and so finds everything without them.
    pub(crate) reads_only_names: bool,
    /// Whether it reports names that a newer release of the tool may have added.
    pub(crate) reports_unknown_names: bool,
    /// Whether it can report code that doesn't fit the variables or outputs of a module.
    pub(crate) checks_module_interface: bool,
    /// Whether the code that it warns about fails to run, so that a fix must not write such code.
    pub(crate) blocks_fixes: bool,
    /// Whether its help can repeat the code around the underlined span, which its message never quotes.
    pub(crate) quotes_code_in_help: bool,
    /// Whether any template tag, like `{{ name }}`, can explain its errors.
    pub(crate) is_explained_by_tags: bool,
    /// Whether the built-in checks of a language can report it too, although it applies to all languages.
    pub(crate) is_refined_by_languages: bool,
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
            reports_unused_code: false,
            codes: &[],
            fix: FixKind::None,
            no_fix: None,
            rewrites_expressions: false,
            fixed_level: false,
            options: &[],
            reported_for: None,
            is_self_contained: false,
            reads_only_names: false,
            reports_unknown_names: false,
            checks_module_interface: false,
            blocks_fixes: false,
            quotes_code_in_help: false,
            is_explained_by_tags: false,
            is_refined_by_languages: false,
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
            && !self.reads_only_names
            && !self.is_self_contained
    }

    /// Checks whether its diagnostics mean that a file is invalid.
    pub(crate) fn finds_errors(&self) -> bool {
        self.severity == Severity::Error
    }

    /// Checks whether a fix is reverted if it causes one of its diagnostics.
    pub(crate) fn is_guarded(&self) -> bool {
        self.finds_errors() || self.blocks_fixes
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
