//! Checks for the languages of tools such as Nomad and Packer. A [`Tool`] describes a language with a
//! schema, a table of functions and its kinds of names; one [`Checker`] reads that description.

pub(crate) mod analyzer;
mod checker;
pub(crate) mod functions;
pub(crate) mod names;
mod scope;
mod tree;
pub(crate) mod values;
mod variables;

pub(crate) use checker::{Checker, has_placeholder};
pub(crate) use functions::functions;
pub(crate) use names::{Definer, Kind, LOCAL, Mention, Names, Repeats};
pub(crate) use scope::{failure, object, step, unknown_name};
pub(crate) use tree::{Node, Tree};
pub(crate) use values::mismatches;

use crate::db::{Files, ParsedFile};
use crate::diagnostic::FileDiagnostic;
use crate::omission::{OmissionKind, Omissions};
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::types::{Functions, Problem, Reference, StepBudget, Type};
use hcl_edit::expr::FuncCall;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::{Arc, LazyLock};

/// The tools that need no analyzer of their own.
pub(crate) static ALL: &[&Tool] =
    &[&crate::nomad::NOMAD, &crate::packer::PACKER, &crate::bake::BAKE];

/// Description of a language.
pub(crate) struct Tool {
    /// The name in [`crate::languages`].
    pub(crate) language: &'static str,
    pub(crate) schema: BuiltIn,
    pub(crate) functions: LazyLock<Functions>,
    pub(crate) kinds: &'static [&'static Kind],
    /// Attributes of the schema whose strings are durations.
    pub(crate) durations: &'static [&'static str],
    /// Whether the files of a directory are read together.
    pub(crate) reads_directory: bool,
    pub(crate) rules: &'static dyn Rules,
}

/// What the tables of a language cannot express.
pub(crate) trait Rules: Sync {
    /// Checks whether the schema describes a file of the language.
    fn describes(&self, _path: &Path, _file: &ParsedFile) -> bool {
        true
    }

    /// Checks whether a file of the language is never used with the `unit` that it is outside of.
    fn is_separate(&self, _unit: &Path, path: &Path, file: &ParsedFile) -> bool {
        self.describes(path, file)
    }

    /// Resolves a reference in the attribute `at`, or leaves it to the kinds of names.
    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)>;

    /// Looks at a call in the attribute `at`. Returns whether the table of functions does not apply.
    fn call<'a>(
        &self,
        _checker: &mut Checker<'a>,
        _at: Node<'a>,
        _call: (&FuncCall, Span),
        _problems: &mut Vec<Problem>,
    ) -> bool {
        false
    }

    /// Returns the directory at which the relative paths in calls of `file` start, if it is known.
    fn base<'a>(&self, _at: Node<'a>) -> Option<&'a Path> {
        None
    }

    /// Checks whether a file outside of the unit may define a name that `at` uses.
    fn is_defined_elsewhere(&self, _at: Node<'_>, _kind: &Kind, _name: &str, _: Files<'_>) -> bool {
        false
    }

    /// Checks whether a file outside of the unit may use a name that `at` defines.
    fn is_used_elsewhere(&self, _at: Node<'_>, _name: &str, _: Files<'_>) -> bool {
        false
    }

    /// Runs further checks, after all values are inferred.
    fn check(&self, checker: &mut Checker<'_>);
}

/// The names and the mistakes in files that a tool reads together.
#[derive(Default)]
pub(crate) struct Analysis {
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) names: Names,
    pub(crate) diagnostics: Vec<FileDiagnostic>,
    pub(crate) omissions: Omissions,
}

impl Tool {
    /// Returns the tool of the language with this name.
    pub(crate) fn named(language: &str) -> Option<&'static Self> {
        ALL.iter().copied().find(|tool| tool.language == language)
    }

    pub(crate) fn analyze(&'static self, paths: Vec<PathBuf>, files: Files<'_>) -> Analysis {
        let parsed: Vec<Arc<ParsedFile>> = paths.iter().map(|path| files.get(path)).collect();
        let tree = Tree::new(self, &paths, &parsed);
        let checker = Checker::new(self, &tree, files);
        let steps = Rc::clone(&checker.steps);
        let (names, diagnostics) = checker.run();
        let mut omissions = Omissions::default();
        if steps.is_exhausted() {
            omissions.add(OmissionKind::Values, StepBudget::REASON, None);
        }
        if !tree.is_complete {
            omissions.add(OmissionKind::Names, "one of its files cannot be read as HCL", None);
        }
        Analysis { paths, names, diagnostics, omissions }
    }
}
