//! Types and functions for editors.

use crate::analysis::editor::{Cursor, Editor};
use crate::schema::Item;
use crate::span::Span;
use crate::syntax::parse::expression;
use crate::table_checker::analyzer::{Tools, analysis, tool_of};
use crate::table_checker::{Names, step};
use crate::types::{Functions, Problem, Reference, Scope, Type, infer};

/// Scope with the values of a unit.
struct Defined<'a>(&'a Names);

impl Scope for Defined<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let found = self.0.definitions.iter().find_map(|it| match it.at.kind.root? {
            "" => (it.at.name == reference.root).then(|| (it.of.clone(), 0)),
            root => (root == reference.root && it.at.name == step(reference, 0)?.0)
                .then(|| (it.of.clone(), 1)),
        });
        found.unwrap_or((Type::UNKNOWN, 0))
    }
}

impl Editor for Tools {
    /// Returns the items in the `content` of a `dynamic` block.
    fn items(&self, cursor: &Cursor<'_>) -> Vec<Item> {
        let (schema, root) = tool_of(&cursor.path, cursor.files).schema.root();
        let mut path = cursor.block_types();
        for at in (1..path.len()).rev() {
            if let (Some(["dynamic", "content"]), [label]) =
                (path.get(at - 1..=at), &cursor.blocks[at - 1].labels[..])
            {
                path.splice(at - 1..=at, [label.as_str()]);
            }
        }
        let block =
            (path.len() < cursor.blocks.len()).then(|| schema.nested_block(root, path)).flatten();
        block.map(|block| schema.body(block.body).items.clone()).unwrap_or_default()
    }

    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        Some(&tool_of(&cursor.path, cursor.files).functions)
    }

    fn type_at(&self, cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        let (analysis, file) = analysis(&cursor.path, cursor.files);
        let names = &analysis.names;
        let mut all = names.uses.iter().chain(names.definitions.iter().map(|it| &it.at));
        let here = all.find(|it| it.file == file && it.span.range().contains(&cursor.offset))?;
        let [only] = names.find(here.kind.noun, &here.name) else { return None };
        Some((here.span, names.definitions[*only].of.clone()))
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let names = &analysis(&cursor.path, cursor.files).0.names;
        Some(infer(&mut Defined(names), &expression(source)?, source, &|span| span).of)
            .filter(|of| !of.is_unknown())
    }
}
