//! Decoding of the top level of a file, including recovery from syntax errors.

use super::bodies::Parent;
use super::decoder::Decoder;
use super::{Broken, Definition, EmissionKeywords, EmissionKind, File};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_definition, nesting_too_deep, syntax_error};
use crate::rootform::typing::SymbolKind;
use crate::rootform::value::MAX_TEXT;
use crate::schema;
use crate::schema::match_body::{Fault, names};
use crate::sort;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document, Item, is_bodies};
use crate::syntax::validator::MAX_ERRORS;
use std::ops::Range;

/// Decodes `document` and reports all errors that can be found without other files.
///
/// `errors` are the diagnostics of the syntax check. Top-level blocks that contain one of them are
/// skipped and listed in [`File::broken`].
pub fn decode<'t>(
    document: Document<'t>,
    errors: &[Diagnostic],
    diagnostics: &mut Vec<Diagnostic>,
) -> File<'t> {
    decode_with_keywords(document, errors, diagnostics).0
}

/// Like [`decode`], and also returns what the model does not contain of the emissions.
pub(crate) fn decode_with_keywords<'t>(
    document: Document<'t>,
    errors: &[Diagnostic],
    diagnostics: &mut Vec<Diagnostic>,
) -> (File<'t>, EmissionKeywords<'t>) {
    let mut decoder = Decoder::new(document, diagnostics);
    let start = decoder.diagnostics.len();
    let mut file = File::default();
    let broken = decoder.broken(errors, &mut file);
    if let BodyRef::Json(value) = document.root()
        && !is_bodies(value)
    {
        decoder.push(syntax_error::not_a_body(value.span, value.noun()));
        file.incomplete = true;
        return (file, decoder.keywords);
    }

    let root = document.root();
    let id = decoder.structure.file;
    let end = document.text().len();
    let parent =
        Parent { block_type: None, header: Span::new(0, end.min(1)), extent: Span::new(0, end) };
    let is_broken = |span: Span| broken.iter().any(|b: &Span| touches(*b, span));
    let found = decoder.check_body(root, id, parent, |fault, diagnostic| match fault {
        // The number of manifests is checked for the whole root.
        Fault::TooManyBlocks { .. } => None,
        _ if is_broken(diagnostic.span) => None,
        _ => Some(diagnostic),
    });
    if !found.faults.is_empty() {
        let declared = decoder.structure.schema.body(id);
        decoder.record_misread(&found, &names(declared, true));
    }

    file.rules.reserve_exact(found.blocks("rule").count());
    for (declared, block) in &found.blocks {
        if !is_broken(block.span) {
            decoder.top_level(declared, block, &mut file);
        }
    }

    file.broken.append(&mut decoder.misread);
    file.unread_reference = decoder.unread_reference;
    file.refused = decoder.report_excess_blocks(start);
    sort::by_key(&mut decoder.diagnostics[start..], |diagnostic| diagnostic.span);
    (file, decoder.keywords)
}

fn span_of(item: &Item) -> Span {
    match item {
        Item::Attribute(attribute) => attribute.span,
        Item::Block(block) => block.span,
    }
}

fn touches(a: Span, b: Span) -> bool {
    a.start <= b.end && b.start <= a.end
}

impl<'t> Decoder<'_, 't> {
    /// Returns the spans of the top-level items that contain a syntax error, and adds the blocks
    /// among them to `file.broken`.
    fn broken(&self, errors: &[Diagnostic], file: &mut File<'t>) -> Vec<Span> {
        if errors.is_empty() {
            return Vec::new();
        }

        let id = self.structure.file;
        let schema = &self.structure.schema;
        let items = self.document.items(self.document.root(), schema, schema.body(id));
        let cut_off = self.cut_off(&items, errors);

        let mut places = Vec::new();
        let mut is_in_block = vec![false; errors.len()];
        for (at, item) in items.into_iter().enumerate() {
            let span = span_of(&item);
            let mut is_broken = cut_off.iter().any(|run| run.contains(&at));
            for (error, is_in_block) in errors.iter().zip(&mut is_in_block) {
                let inside = touches(error.span, span);
                *is_in_block |= inside && matches!(item, Item::Block(_));
                is_broken |= inside;
            }

            if is_broken {
                places.push(span);
                if let Item::Block(mut block) = item {
                    // An unclosed label does not contain a valid name.
                    block
                        .labels
                        .retain(|label| !errors.iter().any(|e| e.span.overlaps(label.span)));
                    self.broken_blocks(block, &mut file.broken);
                }
            }
        }

        // The syntax check stops at these errors.
        let cut = |error: &Diagnostic| error.lint == nesting_too_deep::NAME;
        file.incomplete =
            is_in_block.contains(&false) || errors.len() >= MAX_ERRORS || errors.iter().any(cut);
        places
    }

    /// Finds items that are at the top level only because of an extra closing brace.
    ///
    /// Returns ranges of indexes into `items`. Each range starts with the block that was closed too
    /// early and ends before the unmatched `}`.
    fn cut_off(&self, items: &[Item<'t>], errors: &[Diagnostic]) -> Vec<Range<usize>> {
        let closes_nothing = |error: &&Diagnostic| self.text().get(error.span.range()) == Some("}");
        let strays = errors.iter().filter(closes_nothing);
        let run = |stray: &Diagnostic| {
            let end = items.partition_point(|item| span_of(item).end <= stray.span.start);
            let foreign = items[..end].iter().rev().take_while(|item| self.is_foreign(item));
            let start = end - foreign.count();
            (start < end).then(|| start.saturating_sub(1)..end)
        };
        strays.filter_map(run).collect()
    }

    /// Checks whether an item does not belong at the top level of a file.
    fn is_foreign(&self, item: &Item<'t>) -> bool {
        let schema = &self.structure.schema;
        let Item::Block(block) = item else { return true };
        let Some(declared) = schema.body(self.structure.file).block(&block.block_type.text) else {
            return true;
        };

        let body = schema.body(declared.body);
        // Emissions have the same block types as definitions.
        let is_emission = || {
            self.document.items(block.body, schema, body).iter().any(
                |item| matches!(item, Item::Attribute(a) if body.attribute(&a.name.text).is_none()),
            )
        };
        block.labels.len() != 1
            || (EmissionKind::from_word(&declared.block_type).is_some() && is_emission())
    }

    /// Adds a broken block to `broken`, with every block inside it that could be a top-level block
    /// if a closing brace is missing.
    fn broken_blocks(&self, block: Block<'t>, broken: &mut Vec<Broken<'t>>) {
        let schema = &self.structure.schema;
        let file = schema.body(self.structure.file);
        let mut left = vec![block];
        while let Some(block) = left.pop() {
            for item in self.document.items(block.body, schema, file) {
                if let Item::Block(inner) = item {
                    left.push(inner);
                }
            }
            if broken.is_empty() || file.block(&block.block_type.text).is_some() {
                let label = block.labels.first().cloned();
                broken.push(Broken { block_type: block.block_type, label, span: block.span });
            }
        }
    }

    fn top_level(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        file: &mut File<'t>,
    ) {
        match declared.block_type.as_ref() {
            "dialect" => file.dialects.push(self.dialect(declared, block)),
            "policy_pack" => file.packs.push(self.pack(declared, block)),
            "rule" => file.rules.push(self.rule(declared, block)),
            "policy" => file.policies.push(self.policy(declared, block)),
            word => {
                if let Some(kind) = SymbolKind::from_word(word) {
                    file.definitions.push(self.definition(declared, block, kind));
                }
            }
        }
    }

    fn definition(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        kind: SymbolKind,
    ) -> Definition<'t> {
        let name = self.label(block);
        let mut legacy = Vec::new();
        let found = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::UnknownAttribute(attribute)
                if kind == SymbolKind::Concept && attribute.name.text == "kind" =>
            {
                legacy.push(attribute.clone());
                None
            }
            _ => Some(diagnostic),
        });
        for attribute in &legacy {
            self.push(self.legacy_kind(attribute));
        }

        let description = self.static_field(&found, "description");
        if let Some(field) = &description
            && field.value.value.len() > MAX_TEXT
        {
            let code = match kind {
                SymbolKind::Context => "CONTEXT_INVALID",
                SymbolKind::Relation => "RELATION_INVALID",
                SymbolKind::Concept | SymbolKind::Rule => "CONCEPT_INVALID",
            };
            let span = field.value.span;
            let found = field.value.value.len();
            self.push(invalid_definition::long_description(span, code, found, MAX_TEXT));
        }
        Definition { kind, header: block.header, span: block.span, name, description }
    }
}
