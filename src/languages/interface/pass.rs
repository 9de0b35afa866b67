//! Passes: the check functions of lints. A pass only runs if its lint is enabled.

use super::{LintOptions, Options};
use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::languages::lint_files::custom::CustomLint;
use crate::languages::lint_files::migrations::Migration;
use crate::source::file_types::Family;
use crate::span::Span;
use std::any::{Any, TypeId};
use std::sync::Arc;

/// A check function of a lint. Its type determines its arguments, and which part of the engine runs it.
pub(crate) trait Pass: Any + Sync {
    /// Checks whether it gets all files of a unit, and not one at a time.
    fn reads_unit(&self) -> bool {
        false
    }

    /// Checks whether it gets the provider schemas of a Rootform dialect.
    fn reads_dialect_schemas(&self) -> bool {
        false
    }
}

/// Checks the text of a file. It also gets the spans of the contents of heredocs, in order, where whitespace
/// and line endings are part of a value.
pub(crate) struct TextPass(pub(crate) fn(&str, &[Span], &mut Vec<Diagnostic>));

impl Pass for TextPass {}

/// A pass with its lint.
#[derive(Clone, Copy)]
pub(crate) struct EnabledPass {
    pub(crate) lint: &'static str,
    pub(crate) languages: &'static [Family],
    pub(crate) option_entries: &'static [OptionEntry],
    /// Whether the diagnostics of the lint do not depend on any file outside of the unit.
    pub(crate) is_self_contained: bool,
    pub(crate) pass: &'static dyn Pass,
    /// The type of `pass`. It is compared for each file, and asking `pass` for it is slow.
    pub(crate) pass_type: TypeId,
}

/// The enabled passes and custom lints for a file or a unit, with their options.
pub(crate) struct EnabledPasses {
    pub(crate) enabled: Vec<EnabledPass>,
    pub(crate) options: Options,
    /// Whether `options` only apply to the first file of a unit, since other files have different options.
    pub(crate) has_mixed_options: bool,
    /// The custom lints that may be enabled for any file with the same configuration.
    pub(crate) custom: Vec<Arc<CustomLint>>,
    /// The migrations that the configuration defines.
    pub(crate) migrations: Vec<Arc<Migration>>,
    /// The names of all custom lints of the configuration.
    pub(crate) custom_names: Vec<&'static str>,
    /// The languages of each enabled lint that is reported by the built-in checks of analyzers, such as
    /// `wrong-type`.
    pub(crate) built_in: Vec<&'static [Family]>,
    /// Checks whether the lint with a name is for files of any language.
    pub(crate) is_for_all_languages: fn(&str) -> bool,
}

/// The option of a workspace that runs the lints which find errors, even if they are not reported. It is set
/// before fixes are applied, since a fix must not cause an error.
pub(crate) struct CountsErrors;

impl EnabledPasses {
    /// Returns the passes of one type.
    pub(crate) fn of_type<P: Pass>(&self) -> impl Iterator<Item = (&EnabledPass, &'static P)> {
        self.enabled.iter().filter(|enabled| enabled.pass_type == TypeId::of::<P>()).filter_map(
            |enabled| {
                let pass: &'static dyn Any = enabled.pass;
                Some((enabled, pass.downcast_ref()?))
            },
        )
    }

    /// Checks whether an enabled lint needs the checks that the analyzer of a language has built in:
    /// grammar, types and the like.
    pub(crate) fn need_analysis_of(&self, language: Family) -> bool {
        self.built_in
            .iter()
            .any(|languages| languages.contains(&language) || languages.contains(&Family::All))
    }

    /// Returns the names of the lints whose diagnostics do not depend on any file outside of the unit.
    pub(crate) fn self_contained(&self) -> Vec<&'static str> {
        self.enabled
            .iter()
            .filter(|enabled| enabled.is_self_contained)
            .map(|enabled| enabled.lint)
            .collect()
    }

    /// Returns the options of the lint of a pass.
    pub(crate) fn options_of(&self, pass: &EnabledPass) -> LintOptions<'_> {
        self.options.of_lint(pass.lint, pass.option_entries)
    }
}
