//! Types and functions for editors.

use super::checker::UnitAnalysis;
use super::units::tool_of;
use super::{NameMention, NameTable, ReferenceForm, TableAnalyzer, named_step};
use crate::db::parent;
use crate::languages::interface::editor::{EditorCursor, LanguageEditor};
use crate::schema::Item;
use crate::semantic::types::{
    FunctionTable, InferenceScope, READING_FUNCTIONS, ResolvedSymbol, Type, TypeProblem,
    ValueReference, infer_tree,
};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use std::path::PathBuf;

impl LanguageEditor for TableAnalyzer {
    /// Returns the items that depend on a label, and those in the `content` of a `dynamic` block. The grammar
    /// has all other items.
    fn items(&self, cursor: &EditorCursor<'_>) -> Vec<Item> {
        let tool = tool_of(&cursor.path, cursor.files);

        // provisioner "shell" { … }
        if let Some(block) = cursor.blocks.last()
            && let Some(label) = block.labels.first()
            && let Some(body) = tool.rules.body_by_label(&block.block_type, label)
        {
            return body.items.clone();
        }

        let block_types = cursor.generated_block_types();
        let is_in_dynamic_block = block_types.len() != cursor.blocks.len();
        if !is_in_dynamic_block {
            return Vec::new();
        }

        let (schema, root) = tool.schema.root();
        match schema.nested_block(root, block_types) {
            Some(block) => schema.body(block.body).items.clone(),
            None => Vec::new(),
        }
    }

    fn files_at(&self, cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
        let file = cursor.file_of_call(&READING_FUNCTIONS, &mut |tree, call| {
            let text = cursor.files.text(&cursor.path)?;
            let argument = &text[tree.span_of(call.as_func_call()?.args.get(0)?).range()];

            // In Packer, this is the directory of the file.
            let path = self.type_of(cursor, &argument.replace("${path.root}", "."))?;
            cursor.files.file(parent(&cursor.path), path.as_str()?)
        });
        Vec::from_iter(file)
    }

    fn functions(&self, cursor: &EditorCursor<'_>) -> Option<&'static FunctionTable> {
        Some(tool_of(&cursor.path, cursor.files).functions)
    }

    fn type_at(&self, cursor: &EditorCursor<'_>) -> Option<(Span, Type)> {
        let (analysis, file) = UnitAnalysis::containing(&cursor.path, cursor.files);
        let names = &analysis.names;

        let mention = names
            .mentions()
            .find(|mention| mention.file == file && mention.span.contains(cursor.offset))?;
        let [only] = names.find(mention.kind, &mention.name) else { return None };
        Some((mention.span, names.definitions[*only].value_type.clone()))
    }

    fn type_of(&self, cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
        let (analysis, _) = UnitAnalysis::containing(&cursor.path, cursor.files);
        let mut scope = DefinedNames { names: &analysis.names };
        let result = infer_tree(&mut scope, &ValueTree::of_text(source)?).value;
        if result.is_unknown() { None } else { Some(result) }
    }
}

/// A scope with the values that a unit defines.
struct DefinedNames<'a> {
    names: &'a NameTable,
}

impl InferenceScope for DefinedNames<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        for definition in &self.names.definitions {
            if let Some(steps) = steps_to_name(reference, &definition.mention) {
                return ResolvedSymbol::new(definition.value_type.clone(), steps);
            }
        }
        ResolvedSymbol::UNKNOWN
    }
}

/// Returns the number of steps that a reference takes to reach a name, or `None` if it refers to another name.
fn steps_to_name(reference: &ValueReference<'_>, mention: &NameMention) -> Option<usize> {
    match mention.kind.reference {
        ReferenceForm::Bare if reference.root == mention.name => Some(0),
        ReferenceForm::Root(root)
            if reference.root == root && named_step(reference, 0)?.name == mention.name =>
        {
            Some(1)
        }
        _ => None,
    }
}
