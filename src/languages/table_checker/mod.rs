//! A table-driven checker for the languages of tools such as Nomad and Packer.
//!
//! A [`ToolLanguage`] describes a language with a schema, a table of functions and its kinds of names. The [`TableChecker`]
//! checks a unit against these tables, and calls the [`ToolRules`] of the language for everything else.

mod analyzer;
mod checker;
mod definitions;
mod dependencies;
mod deprecations;
mod editor;
mod functions;
mod inference;
mod items;
mod kinds;
mod names;
mod placeholders;
mod reads;
mod references;
mod rename;
mod scope;
mod secrets;
mod structure;
mod symbols;
mod units;
mod values;
mod variables;

pub(crate) use analyzer::TableAnalyzer;
pub(crate) use checker::TableChecker;
pub(crate) use definitions::DuplicateScope;
pub(crate) use functions::{COMMON_FUNCTIONS, functions};
pub(crate) use items::{TableItem, UnitItems};
pub(crate) use kinds::{LOCAL, NameDefiner, ReferenceForm, RepeatPolicy, ToolNameKind, VARIABLE};
pub(crate) use names::{NameMention, NamePattern, NameTable, last_part};
pub(crate) use placeholders::has_placeholder;
pub(crate) use references::{NamedStep, fits_step, named_step, unknown_name, unknown_name_in};
pub(crate) use rename::{check_unit, find_word};
pub(crate) use scope::{AttributeCall, failure, uniform_object};
pub(crate) use units::ToolRegistry;
pub(crate) use values::{WrittenString, final_text, mismatches};
pub(crate) use variables::is_default;

use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::Omission;
use crate::schema::built_in::BuiltIn;
use crate::schema::tool_deprecation::ToolDeprecation;
use crate::schema::{Body, BodyId};
use crate::semantic::types::{FunctionTable, ResolvedSymbol, TypeProblem, ValueReference};
use crate::source::file_types::{Family, Language};
use crate::version::VersionConstraint;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// Description of a language.
pub(crate) struct ToolLanguage {
    /// The name of its grammar, as in `rf schema show nomad`. A language can have several.
    pub(crate) name: &'static str,
    pub(crate) language: Language,
    pub(crate) family: Family,
    pub(crate) schema: BuiltIn,
    pub(crate) functions: &'static LazyLock<FunctionTable>,
    pub(crate) kinds: &'static [&'static ToolNameKind],
    /// Attributes of the schema whose strings are durations.
    pub(crate) durations: &'static [&'static str],
    /// Attributes of the schema whose strings are regular expressions, which a leading `!` negates.
    pub(crate) patterns: &'static [&'static str],
    /// Whether the files of a directory are read together.
    pub(crate) reads_directory: bool,
    pub(crate) rules: &'static dyn ToolRules,
}

impl ToolLanguage {
    /// Returns a body of the schema.
    pub(crate) fn body(&'static self, id: BodyId) -> &'static Body {
        let (schema, _) = self.schema.root();
        schema.body(id)
    }

    /// Returns the body of a whole file.
    pub(crate) fn top_level(&'static self) -> &'static Body {
        self.schema.top_level()
    }

    /// Returns the kind of the names whose references start with `root`, such as `var`.
    fn kind_with_root(&self, root: &str) -> Option<&'static ToolNameKind> {
        self.kinds.iter().copied().find(|kind| kind.root() == Some(root))
    }

    /// Returns the kind of the names whose references have no root, if the language has such names.
    fn bare_kind(&self) -> Option<&'static ToolNameKind> {
        self.kinds.iter().copied().find(|kind| kind.reference == ReferenceForm::Bare)
    }
}

/// Adjusts a diagnostic, given the innermost item around it. Returns `None` if the tool accepts the code.
pub(crate) type DiagnosticFilter<'a> =
    Box<dyn Fn(Option<TableItem<'a>>, Diagnostic) -> Option<Diagnostic> + 'a>;

/// Hooks for the rules that the tables of a language cannot express.
pub(crate) trait ToolRules: Sync {
    /// Checks whether the schema describes a file of the language.
    fn describes(&self, _path: &Path, _file: &ParsedFile) -> bool {
        true
    }

    /// Returns how to list a file that the schema doesn't [describe](Self::describes), if it might need checking.
    fn omission_if_undescribed(&self, _path: &Path, _file: &ParsedFile) -> Option<Omission> {
        None
    }

    /// Checks whether the tool loads a file of a unit without being given its name.
    fn loads_automatically(&self, _path: &Path) -> bool {
        true
    }

    /// Checks whether a file of the language is never used with the `unit` that it is outside of.
    fn is_separate(&self, _unit: &Path, path: &Path, file: &ParsedFile) -> bool {
        self.describes(path, file)
    }

    /// Returns what a block can have in addition to its body in the schema, given its first label.
    fn body_by_label(&self, _block_type: &str, _label: &str) -> Option<&'static Body> {
        None
    }

    /// Resolves a reference in an attribute like [`crate::semantic::types::InferenceScope::resolve`]. Returns `None` to leave the
    /// reference to the kinds of names.
    fn resolve<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        attribute: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> Option<ResolvedSymbol>;

    /// Checks a call of a function. Returns `true` if the call must not be checked against the table of functions.
    fn check_function_call<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        call: AttributeCall<'_, 'a>,
        problems: &mut Vec<TypeProblem>,
    ) -> bool;

    /// Checks whether `&&` and `||` ignore a failure in their right operand if the left one decides the result.
    fn short_circuits(&self) -> bool {
        true
    }

    /// Returns the directory at which the relative paths in calls of `file` start, if it is known.
    fn file_base_directory<'a>(&self, _attribute: TableItem<'a>) -> Option<&'a Path> {
        None
    }

    /// Checks whether a file outside of the unit may define a name that `item` uses.
    fn is_defined_elsewhere(
        &self,
        _item: TableItem<'_>,
        _kind: &ToolNameKind,
        _name: &str,
        _: Files<'_>,
    ) -> bool {
        false
    }

    /// Checks whether a file outside of the unit may use a name that `item` defines.
    fn is_used_elsewhere(&self, _item: TableItem<'_>, _name: &str, _: Files<'_>) -> bool {
        false
    }

    /// Returns the versions of the tool that the unit with these files allows.
    fn allowed_versions(&self, _paths: &[PathBuf], _: Files<'_>) -> VersionConstraint {
        VersionConstraint::default()
    }

    /// Checks whether all `allowed` releases have removed a deprecated attribute.
    fn has_removed(&self, _: &ToolDeprecation, _allowed: &VersionConstraint) -> bool {
        false
    }

    /// Checks whether the unit with these files only works with releases that are newer than the tables.
    fn needs_newer_tool(&self, _paths: &[PathBuf], _: Files<'_>) -> bool {
        false
    }

    /// Runs further checks, after all values are inferred.
    fn check(&self, checker: &mut TableChecker<'_>);

    /// Returns the filter for the diagnostics of all checks. The tables say what is wrong, but each tool
    /// overlooks some mistakes.
    fn diagnostic_filter<'a>(&self, _checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
        Box::new(|_, diagnostic| Some(diagnostic))
    }
}
