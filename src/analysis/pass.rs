//! Passes: the functions with which lints find something, and which only run if the lint is enabled.

use super::{LintOptions, Options};
use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::languages::{Family, Language};
use crate::span::Span;
use crate::syntax::document::Document;
use std::any::Any;

/// A function of a lint. Its type says what it gets, and so which part of the engine runs it.
pub(crate) trait Pass: Any + Sync {
    /// Checks whether it gets all files of a unit, and not one at a time.
    fn reads_unit(&self) -> bool {
        false
    }
}

/// Checks a text. The spans are those that are part of a value, such as the text of heredocs, in order.
pub(crate) struct TextPass(pub(crate) fn(&str, &[Span], &mut Vec<Diagnostic>));

/// Checks a document of any language that has no syntax errors.
pub(crate) struct DocumentPass(pub(crate) fn(Document<'_>, &Language, &mut Vec<Diagnostic>));

/// Like [`DocumentPass`], for the languages that do not have a model of single files.
pub(crate) struct FallbackPass(pub(crate) fn(Document<'_>, &Language, &mut Vec<Diagnostic>));

impl Pass for TextPass {}
impl Pass for DocumentPass {}
impl Pass for FallbackPass {}

/// A pass with its lint.
#[derive(Clone, Copy)]
pub(crate) struct EnabledPass {
    pub(crate) lint: &'static str,
    pub(crate) languages: &'static [Family],
    pub(crate) option_entries: &'static [OptionEntry],
    pub(crate) pass: &'static dyn Pass,
}

/// What has to run for a file or a unit.
pub(crate) struct Passes {
    pub(crate) enabled: Vec<EnabledPass>,
    pub(crate) options: Options,
    /// The languages whose analyzers report one of the enabled lints themselves.
    pub(crate) analyzed: Vec<Family>,
    /// Checks whether the lint with a name is for files of any language.
    pub(crate) is_for_all_languages: fn(&str) -> bool,
}

impl Passes {
    /// Returns the passes of one type.
    pub(crate) fn of_type<P: Pass>(&self) -> impl Iterator<Item = (&EnabledPass, &'static P)> {
        self.enabled.iter().filter_map(|enabled| {
            let pass: &'static dyn Any = enabled.pass;
            Some((enabled, pass.downcast_ref()?))
        })
    }

    /// Checks whether an enabled lint needs the checks that the analyzer of a language has built in:
    /// grammar, types and the like.
    pub(crate) fn need_analysis_of(&self, language: Family) -> bool {
        self.analyzed.contains(&language)
    }

    /// Returns the options of the lint of a pass.
    pub(crate) fn options_of(&self, pass: &EnabledPass) -> LintOptions<'_> {
        self.options.of_lint(pass.lint, pass.option_entries)
    }
}
