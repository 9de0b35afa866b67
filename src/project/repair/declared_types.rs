//! The types that a repair can rely on. A syntax error stops the check of its unit, so they only come from literals,
//! functions, and the declarations of variables and local values.

use crate::db::{Files, ParsedFile};
use crate::project::analyzers;
use crate::semantic::types::{
    FunctionTable, InferenceScope, ResolvedSymbol, STANDARD_FUNCTIONS, Type, TypeProblem,
    TypeShape, ValueReference, declared_type, infer_tree,
};
use crate::source::file_types::has_variable_file_name;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::validator::repair::{RepairContext, ValueKind};
use std::cell::OnceCell;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of names that are looked up for one expression. Local values can form a cycle.
const MAX_LOOKUPS: usize = 32;

pub(super) struct DeclaredTypes<'a> {
    path: &'a Path,
    files: Files<'a>,
    /// The files of the unit. Most repairs need no type.
    members: OnceCell<Vec<Arc<ParsedFile>>>,
}

impl<'a> DeclaredTypes<'a> {
    pub(super) const fn new(path: &'a Path, files: Files<'a>) -> Self {
        Self { path, files, members: OnceCell::new() }
    }

    fn documents(&self) -> impl Iterator<Item = Document<'_>> {
        let Self { path, files, .. } = *self;
        let members = self.members.get_or_init(|| {
            let paths = analyzers::analyzer_for(path, files).and_then(|analyzer| {
                Some(analyzer.members(&analyzer.unit_of(path, files)?, files))
            });
            let paths = paths.unwrap_or_else(|| vec![path.to_owned()]);
            paths.iter().map(|member| files.get::<ParsedFile>(member)).collect()
        });
        members.iter().filter_map(|member| member.document())
    }

    /// Returns the value of the attribute `name` in a top-level block with this type and `label`.
    fn attribute(
        &self,
        block_type: &str,
        label: Option<&str>,
        name: &str,
    ) -> Option<ValueTree<'_>> {
        self.documents()
            .flat_map(|document| document.top_level().blocks(block_type, 0))
            .filter(|block| block.label().as_ref().map(|label| &*label.text) == label)
            .find_map(|block| block.attribute(name)?.tree())
    }
}

impl RepairContext for DeclaredTypes<'_> {
    fn kind_of(&self, code: &str) -> ValueKind {
        let Some(tree) = ValueTree::of_text(code) else { return ValueKind::Unknown };
        let value = infer_tree(&mut DeclaredScope { types: self, lookups: 0 }, &tree).value;

        match value.shape() {
            TypeShape::Bool(_) => ValueKind::Bool,
            _ if value.is_sequence() => ValueKind::Sequence,
            _ if value.is_unknown() => ValueKind::Unknown,
            _ => ValueKind::Other,
        }
    }

    fn has_functions(&self) -> bool {
        !has_variable_file_name(self.path)
    }

    fn required_arguments(&self, function: &str) -> usize {
        STANDARD_FUNCTIONS.get(function).map_or(0, |signature| signature.min_arguments)
    }
}

struct DeclaredScope<'a> {
    types: &'a DeclaredTypes<'a>,
    lookups: usize,
}

impl DeclaredScope<'_> {
    fn type_of(&mut self, root: &str, name: &str) -> Option<Type> {
        self.lookups += 1;
        if self.lookups > MAX_LOOKUPS {
            return None;
        }

        let value = match root {
            "var" => match self.types.attribute("variable", Some(name), "type") {
                Some(constraint) => return Some(declared_type(&constraint, &mut Vec::new())),
                None => self.types.attribute("variable", Some(name), "default")?,
            },
            "local" => self.types.attribute("locals", None, name)?,
            _ => return None,
        };
        Some(infer_tree(self, &value).value)
    }
}

impl InferenceScope for DeclaredScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let value = reference.name(0).and_then(|name| self.type_of(reference.root, name));
        value.map_or(ResolvedSymbol::UNKNOWN, |value| ResolvedSymbol::new(value, 1))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&STANDARD_FUNCTIONS)
    }
}
