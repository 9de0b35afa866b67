//! Validation of a document against a schema: the structure of each body (with
//! [`super::match_body`]), values, labels, counts and variants.
//!
//! Diagnostics refer to the schema rule that is violated. They do not contain sensitive values; the
//! spans of these are returned too, so that they can be hidden in excerpts.
//!
//! A *variant* is one of the forms that a `one_of` block allows for a body, such as a `source` block with
//! either `path` or `url`. The body is checked against each variant. The results for its nested blocks are
//! cached meanwhile, since nested variants would otherwise take exponential time.
//!
//! A *built-in* schema is the grammar of a language that `rf` knows; see [`super::built_in`].

mod attribute;
mod block;
mod copies;
mod deprecated;
mod faults;
mod limits;
mod missing_attributes;
mod near_caps;
mod neighbors;
mod notes;
mod pure_renames;
mod secrets;
mod siblings;
pub(super) mod successors;
mod trials;
mod variants;

pub(super) use limits::broken_rule;

use super::built_in::{BodyCallback, VisitedBody};
use super::match_body::{self, BodyContents};
use super::{Block as BlockSchema, BodyId, Schema};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::messages::near_limit::Threshold;
use crate::messages::nesting_too_deep;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document};
use foldhash::{HashMap, HashSet};
use neighbors::Neighbors;
use notes::{ValidationNotes, distinct};
use smallvec::SmallVec;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Maximum nesting depth of blocks that are checked, because the check is recursive.
const MAX_DEPTH: usize = 200;

/// Top-level attributes with information about schemas. They are allowed in every file.
pub(crate) const OWN_ATTRIBUTES: [&str; 3] = ["__schema", "__id", "__schema_sha256"];

/// The result of checking a document.
#[derive(Default, Debug)]
pub(crate) struct Checked {
    /// The diagnostics, in the order in which bodies are checked.
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// The spans of sensitive values, in order.
    pub(crate) sensitive: Vec<Span>,
    /// Whether a schema is set for the document.
    pub(crate) has_schema: bool,
}

/// Checks a schema document against the body `root` of the schema `language`.
pub(super) fn check_schema_document(
    document: Document<'_>,
    language: &Schema,
    root: BodyId,
) -> Checked {
    check_in_role(document, language, root, SchemaRole::SchemaLanguage, &mut Omissions::default())
}

/// Checks `document` against the body `root` of `schema`, and records the attributes whose rules could not be applied.
pub(crate) fn check_document(
    document: Document<'_>,
    schema: &Schema,
    root: BodyId,
    threshold: Threshold,
    omissions: &mut Omissions,
) -> Checked {
    check_in_role(document, schema, root, SchemaRole::User(threshold), omissions)
}

fn check_in_role<'t, 's>(
    document: Document<'t>,
    schema: &'s Schema,
    root: BodyId,
    role: SchemaRole<'t, 's>,
    omissions: &mut Omissions,
) -> Checked {
    let mut validator = SchemaValidator::new(document, schema, role);
    let diagnostics =
        validator.check_body(document.root(), root, BodyPosition::top_level(document));

    for name in BTreeSet::from_iter(validator.notes.unchecked) {
        omissions.add(OmissionKind::Values, UncheckedValues::UnknownToSchema, [name]);
    }

    let diagnostics = Rc::unwrap_or_clone(diagnostics);
    let sensitive = distinct(&validator.notes.sensitive);
    Checked { diagnostics, sensitive, has_schema: true }
}

/// Checks a whole document against the body `root` of a built-in schema, and calls `callback` for
/// each of its bodies.
pub(super) fn check_built_in_file<'t>(
    document: Document<'t>,
    schema: &Schema,
    root: BodyId,
    callback: BodyCallback<'_, 't>,
) -> Vec<Diagnostic> {
    let visitor = BodyVisitor { callback, block_types: Vec::new(), blocks: Vec::new() };
    let mut validator = SchemaValidator::new(document, schema, SchemaRole::BuiltInFile(visitor));

    let position = BodyPosition::top_level(document);
    Rc::unwrap_or_clone(validator.check_body(document.root(), root, position))
}

/// Checks the contents of `block` against the body `id` of a built-in schema.
pub(super) fn check_built_in_block<'t>(
    document: Document<'t>,
    block: &Block<'t>,
    schema: &Schema,
    id: BodyId,
) -> Vec<Diagnostic> {
    let mut validator = SchemaValidator::new(document, schema, SchemaRole::BuiltInBlock);

    let position =
        BodyPosition { block_type: Some(&block.block_type.text), header: block.header, depth: 1 };
    Rc::unwrap_or_clone(validator.check_body(block.body, id, position))
}

/// Returns the span for diagnostics about a whole file, which is its first character.
pub(super) fn start_of_file(document: Document<'_>) -> Span {
    Span::new(0, document.text().chars().next().map_or(0, char::len_utf8))
}

/// State of the check of one document against one schema.
struct SchemaValidator<'t, 's> {
    document: Document<'t>,
    schema: &'s Schema,
    role: SchemaRole<'t, 's>,
    notes: ValidationNotes,
    /// Number of enclosing bodies with variants that are being checked.
    variant_depth: usize,
    /// Number of enclosing blocks that are being [tried](trials) under another name.
    trial_depth: usize,
    /// Results for the bodies inside variants and trials, which can be checked several times.
    checked_bodies: HashMap<BodyCheckKey, BodyCheckResult>,
    /// The attribute whose default would change, if a body had another schema.
    changed_defaults: HashMap<(BodyCheckKey, BodyId), Option<String>>,
    lines: OnceCell<LineIndex<'t>>,
}

/// What the schema of a check describes.
enum SchemaRole<'t, 's> {
    /// A file of a user. Sizes are reported from this share of their caps on.
    User(Threshold),
    /// A schema document. It's checked like a user's file, but some wrong names have a known remedy.
    SchemaLanguage,
    /// A whole file in a built-in language.
    BuiltInFile(BodyVisitor<'t, 's>),
    /// A single block in a built-in language, such as `backend "s3"`.
    BuiltInBlock,
}

/// The callback of a built-in language, and the path to the current body.
struct BodyVisitor<'t, 's> {
    callback: BodyCallback<'s, 't>,
    /// The types of `blocks`. They have their own list, because the callback takes them as a slice.
    block_types: Vec<&'s str>,
    /// The blocks around the current body.
    blocks: Vec<Block<'t>>,
}

impl<'t, 's> BodyVisitor<'t, 's> {
    #[inline]
    fn enter(&mut self, declared: &'s BlockSchema, block: &Block<'t>) {
        self.block_types.push(&declared.block_type);
        self.blocks.push(block.clone());
    }

    #[inline]
    fn leave(&mut self) {
        self.block_types.pop();
        self.blocks.pop();
    }

    /// Calls the callback for the body of the block that was entered last, or for the top level.
    #[inline]
    fn visit(&self, contents: &BodyContents<'t, 's>, diagnostics: &mut Vec<Diagnostic>) {
        let visited = VisitedBody { path: &self.block_types, block: self.blocks.last(), contents };
        (self.callback)(&visited, diagnostics);
    }
}

/// Position of a body in the document.
#[derive(Clone, Copy)]
struct BodyPosition<'a> {
    /// Type of the enclosing block, or `None` for the top level of a file.
    block_type: Option<&'a str>,
    /// Span for diagnostics about the whole body.
    header: Span,
    /// Number of enclosing blocks.
    depth: usize,
}

impl BodyPosition<'_> {
    fn top_level(document: Document<'_>) -> Self {
        Self { block_type: None, header: start_of_file(document), depth: 0 }
    }

    /// Returns the position of the body of a `block` in this body, which is checked as `declared`.
    fn nested<'s>(self, declared: &'s BlockSchema, block: &Block) -> BodyPosition<'s> {
        BodyPosition {
            block_type: Some(&declared.block_type),
            header: block.header,
            depth: self.depth + 1,
        }
    }
}

/// A body of the document, and the schema that it is checked against.
#[derive(PartialEq, Eq, Hash)]
struct BodyCheckKey {
    /// A number that no other body in the document has.
    body: usize,
    declared: BodyId,
    /// Some checks and notes depend on this.
    is_in_variant: bool,
    is_in_trial: bool,
}

/// The cached result of a check. Its notes are added again each time that it is used.
struct BodyCheckResult {
    diagnostics: Rc<Vec<Diagnostic>>,
    notes: ValidationNotes,
}

impl<'t, 's> SchemaValidator<'t, 's> {
    fn new(document: Document<'t>, schema: &'s Schema, role: SchemaRole<'t, 's>) -> Self {
        Self {
            document,
            schema,
            role,
            notes: ValidationNotes::default(),
            variant_depth: 0,
            trial_depth: 0,
            checked_bodies: HashMap::default(),
            changed_defaults: HashMap::default(),
            lines: OnceCell::new(),
        }
    }

    fn check_key(&self, body: BodyRef<'_>, declared: BodyId) -> BodyCheckKey {
        let body = match body {
            BodyRef::Native(None) => 0,
            BodyRef::Native(Some(index)) => index + 1,
            BodyRef::Json(value) => std::ptr::from_ref(value).addr(),
        };
        BodyCheckKey {
            body,
            declared,
            is_in_variant: self.variant_depth > 0,
            is_in_trial: self.trial_depth > 0,
        }
    }

    /// Checks a body and all nested blocks against the body `id` of the schema, and adds to the notes.
    fn check_body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        position: BodyPosition<'_>,
    ) -> Rc<Vec<Diagnostic>> {
        let key = self.check_key(body, id);
        if let Some(result) = self.checked_bodies.get(&key) {
            self.notes.extend(&result.notes);
            return Rc::clone(&result.diagnostics);
        }

        let checkpoint = self.notes.checkpoint();
        let mut diagnostics = self.check_uncached_body(body, id, position);

        // A trial only needs one error. Each level would copy the other diagnostics from the cache.
        if self.trial_depth > 0 {
            diagnostics = Vec::from_iter(diagnostics.into_iter().find(trials::is_error));
        }
        let diagnostics = Rc::new(diagnostics);

        let may_be_checked_again = position.depth > 0 && self.variant_depth + self.trial_depth > 0;
        if may_be_checked_again {
            let notes = self.notes.since(checkpoint);
            self.checked_bodies
                .insert(key, BodyCheckResult { diagnostics: Rc::clone(&diagnostics), notes });
        }
        diagnostics
    }

    #[inline]
    fn check_uncached_body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        if position.depth > MAX_DEPTH {
            self.hide_unchecked_body(body);
            return vec![nesting_too_deep::too_deep(position.header, MAX_DEPTH)];
        }

        let declared = self.schema.body(id);
        if declared.variants.is_empty() {
            self.check_items(body, id, position)
        } else {
            self.check_variants(body, declared, position)
        }
    }

    /// Checks a body whose schema has no variants.
    fn check_items(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let contents = match_body::check(self.document, body, self.schema, id);
        self.hide_secrets(&contents);
        let neighbors = Neighbors::new(&contents);

        let mut diagnostics = self.report_faults(body, &contents, position);
        for (declared, attribute) in &contents.attributes {
            self.check_attribute(
                declared,
                attribute,
                contents.declared.tolerances,
                &mut diagnostics,
            );
            self.check_deprecated_attribute(declared, attribute, &neighbors, &mut diagnostics);
        }
        self.check_siblings(&contents, position, &mut diagnostics);
        self.check_unique_labels(&contents, &mut diagnostics);
        self.check_near_max_items(&contents, position, &mut diagnostics);

        if let SchemaRole::BuiltInFile(visitor) = &self.role {
            visitor.visit(&contents, &mut diagnostics);
        }

        self.check_blocks(&neighbors, position, &mut diagnostics);
        diagnostics
    }

    /// Checks the labels and the bodies of the declared blocks in a body.
    fn check_blocks(
        &mut self,
        neighbors: &Neighbors<'_, 't, 's>,
        position: BodyPosition<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        // Several JSON blocks can share a label.
        let mut reported_labels: HashSet<Span> = HashSet::default();

        // The blocks in a JSON property share their type too, so they can only be renamed together.
        let blocks = &neighbors.contents.blocks;
        for blocks in blocks.chunk_by(|(_, a), (_, b)| a.block_type.span == b.block_type.span) {
            let mut results = SmallVec::<[_; 1]>::new();
            for (declared, block) in blocks {
                results.push(self.check_block_body(declared, block, position));
            }
            let rename = self.rename_blocks(blocks, &results, neighbors, position);

            for ((declared, block), nested) in blocks.iter().zip(results) {
                for diagnostic in self.check_labels(declared, block) {
                    if reported_labels.insert(diagnostic.span) {
                        diagnostics.push(diagnostic);
                    }
                }

                let parent = neighbors.contents.declared;
                self.check_deprecated_block(declared, block, parent, rename.as_ref(), diagnostics);
                diagnostics.append(&mut Rc::unwrap_or_clone(nested));
            }
        }
    }

    #[inline]
    fn check_block_body(
        &mut self,
        declared: &'s BlockSchema,
        block: &Block<'t>,
        position: BodyPosition<'_>,
    ) -> Rc<Vec<Diagnostic>> {
        if let SchemaRole::BuiltInFile(visitor) = &mut self.role {
            visitor.enter(declared, block);
        }

        let nested = self.check_body(block.body, declared.body, position.nested(declared, block));

        if let SchemaRole::BuiltInFile(visitor) = &mut self.role {
            visitor.leave();
        }
        nested
    }
}
