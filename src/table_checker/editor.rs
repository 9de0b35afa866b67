//! Types and functions for editors.

use super::analyzer::{analysis, tool_of};
use super::names::Definition;
use super::{Names, TableAnalyzer, named_step};
use crate::analysis::editor::{Cursor, Editor, Header};
use crate::schema::Item;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::types::{Functions, Problem, Reference, Scope, Type, infer_tree};

/// A scope with the values that a unit defines.
struct DefinedNames<'a> {
    names: &'a Names,
}

impl Scope for DefinedNames<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let resolve = |Definition { mention, of, .. }: &Definition| match mention.kind.root? {
            "" => (mention.name == reference.root).then(|| (of.clone(), 0)),
            root if root == reference.root => {
                (mention.name == named_step(reference, 0)?.name).then(|| (of.clone(), 1))
            }
            _ => None,
        };
        self.names.definitions.iter().find_map(resolve).unwrap_or((Type::UNKNOWN, 0))
    }
}

impl Editor for TableAnalyzer {
    /// Returns the items that depend on a label, and those in the `content` of a `dynamic` block. The grammar
    /// has all others.
    fn items(&self, cursor: &Cursor<'_>) -> Vec<Item> {
        let tool = tool_of(&cursor.path, cursor.files);
        let by_label =
            |block: &Header| tool.rules.body_by_label(&block.block_type, block.labels.first()?);
        if let Some(body) = cursor.blocks.last().and_then(by_label) {
            return body.items.clone();
        }

        let (schema, root) = tool.schema.root();
        let block_types = cursor.generated_block_types();
        if block_types.len() == cursor.blocks.len() {
            return Vec::new();
        }
        let block = schema.nested_block(root, block_types);
        block.map(|block| schema.body(block.body).items.clone()).unwrap_or_default()
    }

    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        Some(&tool_of(&cursor.path, cursor.files).functions)
    }

    fn type_at(&self, cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        let (analysis, file) = analysis(&cursor.path, cursor.files);
        let names = &analysis.names;
        let mention = names
            .mentions()
            .find(|mention| mention.file == file && mention.span.contains(cursor.offset))?;
        let [only] = names.find(mention.kind, &mention.name) else { return None };
        Some((mention.span, names.definitions[*only].of.clone()))
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let (analysis, _) = analysis(&cursor.path, cursor.files);
        let mut scope = DefinedNames { names: &analysis.names };
        let of = infer_tree(&mut scope, &ValueTree::of_text(source)?).of;
        (!of.is_unknown()).then_some(of)
    }
}
