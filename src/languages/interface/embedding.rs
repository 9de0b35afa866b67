//! Collects the paths of the files whose contents become part of a plan or a build.
//!
//! ```hcl
//! policy   = file("${path.module}/policies/${var.team}.hcl")
//! for_each = fileset(path.module, "jobs/*.nomad")
//! ```
//!
//! An unknown part of a path is a [gap](crate::semantic::types::partial). Relative paths stay relative, because they
//! start in the directory of whichever root runs the code.

use super::path_collector::with_directories;
use crate::semantic::types::partial::UNKNOWN_TEXT;
use crate::semantic::types::{
    FunctionTable, InferenceScope, Marks, READING_FUNCTIONS, ResolvedSymbol, STANDARD_FUNCTIONS,
    Type, TypeProblem, ValueReference, infer_attribute,
};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::builtin_name;
use hcl_edit::expr::FuncCall;
use std::collections::BTreeSet;
use std::path::Path;

/// The items whose strings are prose or the addresses of modules, and so never reach a function like `file`.
const ITEMS_WITHOUT_FILES: [&str; 5] =
    ["config_path", "description", "error_message", "paths", "source"];

/// What the code in a directory says about the files that it embeds.
#[derive(Default)]
pub(crate) struct Embeddings {
    /// The paths that are passed to `file`, `templatefile`, and the functions that encode or hash a file.
    pub(crate) files: BTreeSet<String>,
    /// The directories and patterns that are passed to `fileset`.
    pub(crate) sets: BTreeSet<(String, String)>,
    /// The strings in the code. Through a variable or a loop, any of them may be the unknown part of a path.
    pub(crate) strings: BTreeSet<String>,
}

impl Embeddings {
    /// Adds the paths in an attribute, or in all attributes of a block. `directory` is the value of `path.module`.
    pub(crate) fn add_item(
        &mut self,
        item: Node<'_>,
        directory: &Path,
        scope: &mut dyn InferenceScope,
    ) {
        if item.is_block() {
            for inner in item.items().iter() {
                self.add_item(inner, directory, scope);
            }
            return;
        }

        let keeps_strings = !ITEMS_WITHOUT_FILES.contains(&&*item.name());
        infer_attribute(&mut Collector { found: self, directory, scope, keeps_strings }, item);
    }
}

/// Checks whether a function makes the contents of files a part of its result.
pub(crate) fn embeds_files(function: &str) -> bool {
    function == "fileset" || READING_FUNCTIONS.contains(&function)
}

/// A scope that records calls and strings. It leaves names and functions to another scope.
struct Collector<'a> {
    found: &'a mut Embeddings,
    directory: &'a Path,
    scope: &'a mut dyn InferenceScope,
    keeps_strings: bool,
}

impl Collector<'_> {
    fn path(&self, value: &Type) -> String {
        with_directories(value.text().unwrap_or(UNKNOWN_TEXT), self.directory)
    }
}

impl InferenceScope for Collector<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        self.scope.resolve(reference, problems)
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        self.scope.functions().or(Some(&STANDARD_FUNCTIONS))
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        match (builtin_name(call), arguments) {
            (Some("fileset"), [directory, pattern]) => {
                self.found.sets.insert((self.path(directory), self.path(pattern)));
            }
            (Some(function), [path, ..]) if embeds_files(function) => {
                self.found.files.insert(self.path(path));
            }
            _ => {}
        }
        self.scope.evaluate_call(call, arguments)
    }

    fn is_after_apply(&self) -> bool {
        true
    }

    fn observe(&mut self, _: Span, value: &Type) {
        let is_one_line = value.text().is_some_and(|text| !text.contains('\n'));
        if self.keeps_strings && is_one_line && !value.marks().has(Marks::FROM_FILE) {
            self.found.strings.insert(self.path(value));
        }
    }
}
