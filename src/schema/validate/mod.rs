//! Validation of a document against a schema: the structure of each body (with
//! [`super::match_body`]), values, labels, counts and variants.
//!
//! Diagnostics refer to the schema rule that is violated. They do not contain sensitive values; the
//! spans of these are returned too, so that they can be hidden in excerpts.

mod attribute;
mod block;
mod deprecated;
mod edits;
mod secrets;
mod siblings;
mod variants;

pub(super) use attribute::broken_rule;

use super::built_in::{Rules, Visited, may_be_new};
use super::match_body::{self, BodyContents, Fault, FaultContext};
use super::{BodyId, Schema};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::nesting_too_deep;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document};
use foldhash::HashSet;
use std::rc::Rc;

/// Maximum nesting depth of blocks that are checked, because the check is recursive.
const MAX_DEPTH: usize = 200;

/// Top-level attributes with information about schemas. They are allowed in every file.
pub const OWN_ATTRIBUTES: [&str; 3] = ["__schema", "__id", "__schema_sha256"];

/// Result of checking a document.
#[derive(Default, Debug)]
pub struct Checked {
    /// Diagnostics, in the order in which bodies are checked.
    pub diagnostics: Vec<Diagnostic>,
    /// Spans of sensitive values, in order.
    pub sensitive: Vec<Span>,
    /// Whether a schema is set for the document.
    pub has_schema: bool,
}

/// Checks `document` against the body `root` of `schema`.
pub fn check_document(document: Document<'_>, schema: &Schema, root: BodyId) -> Checked {
    let mut walk = Walk::new(document, schema);
    let diagnostics = walk.body(document.root(), root, BodyPosition::top_level(document));
    let mut sensitive = walk.notes.sensitive;
    sensitive.sort_unstable();
    sensitive.dedup();
    Checked { diagnostics: Rc::unwrap_or_clone(diagnostics), sensitive, has_schema: true }
}

/// Checks `block`, or else the whole document, against a body of a built-in schema.
pub(super) fn check_built_in<'t>(
    document: Document<'t>,
    block: Option<&Block<'t>>,
    (schema, id): (&Schema, BodyId),
    rules: Rules<'_, 't>,
) -> Vec<Diagnostic> {
    let language = Language {
        rules,
        grammar: block.is_none().then_some(schema),
        path: Vec::new(),
        blocks: Vec::new(),
    };
    let mut walk = Walk { language: Some(language), ..Walk::new(document, schema) };

    Rc::unwrap_or_clone(match block {
        Some(block) => {
            walk.body(block.body, id, BodyPosition::in_block(&block.block_type.text, block, 1))
        }
        None => walk.body(document.root(), id, BodyPosition::top_level(document)),
    })
}

/// State of a check against a built-in schema.
struct Language<'t, 's> {
    rules: Rules<'s, 't>,
    /// The schema, if it describes the whole file.
    grammar: Option<&'s Schema>,
    /// The types of the blocks around the current body.
    path: Vec<&'s str>,
    /// The blocks around the current body.
    blocks: Vec<Block<'t>>,
}

/// Position of a body in the document.
#[derive(Clone, Copy)]
struct BodyPosition<'a> {
    /// Type of the enclosing block, or `None` for the top level of a file.
    block_type: Option<&'a str>,
    header: Span,
    depth: usize,
}

impl<'a> BodyPosition<'a> {
    fn top_level(document: Document<'_>) -> Self {
        let header = Span::new(0, document.text().chars().next().map_or(0, char::len_utf8));
        Self { block_type: None, header, depth: 0 }
    }

    fn in_block(block_type: &'a str, block: &Block, depth: usize) -> Self {
        Self { block_type: Some(block_type), header: block.header, depth }
    }
}

/// Body of the document, and the schema that it is checked against.
type Key = (usize, BodyId);

struct Walk<'t, 's> {
    document: Document<'t>,
    schema: &'s Schema,
    language: Option<Language<'t, 's>>,
    notes: Notes,
    /// Results for bodies that have been checked, since several variants can check the same body.
    done: foldhash::HashMap<Key, (Rc<Vec<Diagnostic>>, Notes)>,
    /// Number of enclosing bodies with variants that are being checked.
    variant_depth: usize,
    /// Whether the name of a JSON property, given by its span, can be changed to another block
    /// type.
    renames: foldhash::HashMap<(Span, usize), bool>,
}

/// Additional results of a check.
#[derive(Default)]
struct Notes {
    /// Spans of sensitive values.
    sensitive: Vec<Span>,
    /// Rules that could not be checked in variants, because a value is unknown.
    undecided: Vec<UndecidedRules>,
}

/// The rules for an attribute that could not be checked.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct UndecidedRules {
    attribute: Span,
    /// Variants with the same rules have the same text.
    text: String,
}

/// The numbers of results in [`Notes`] at some time.
#[derive(Clone, Copy)]
struct Checkpoint {
    sensitive: usize,
    undecided: usize,
}

impl Notes {
    fn checkpoint(&self) -> Checkpoint {
        Checkpoint { sensitive: self.sensitive.len(), undecided: self.undecided.len() }
    }

    /// Returns the results that were added after `checkpoint`.
    fn since(&self, checkpoint: Checkpoint) -> Self {
        Self {
            sensitive: self.sensitive[checkpoint.sensitive..].to_vec(),
            undecided: self.undecided[checkpoint.undecided..].to_vec(),
        }
    }

    fn extend(&mut self, other: &Self) {
        self.sensitive.extend_from_slice(&other.sensitive);
        self.undecided.extend_from_slice(&other.undecided);
    }
}

impl<'t, 's> Walk<'t, 's> {
    fn new(document: Document<'t>, schema: &'s Schema) -> Self {
        let (notes, done, renames) = Default::default();
        Self { document, schema, language: None, notes, done, variant_depth: 0, renames }
    }

    /// Checks a body and all nested blocks.
    fn body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        position: BodyPosition<'_>,
    ) -> Rc<Vec<Diagnostic>> {
        let key = match body {
            BodyRef::Native(index) => (index.map_or(0, |index| index + 1), id),
            BodyRef::Json(value) => (std::ptr::from_ref(value).addr(), id),
        };
        if let Some((known, notes)) = self.done.get(&key) {
            self.notes.extend(notes);
            return Rc::clone(known);
        }

        let from = self.notes.checkpoint();
        let declared = self.schema.body(id);
        let found = if position.depth > MAX_DEPTH {
            self.hide_body(body);
            vec![nesting_too_deep::too_deep(position.header, MAX_DEPTH)]
        } else if declared.variants.is_empty() {
            self.plain_body(body, id, position)
        } else {
            self.variants(body, declared, position)
        };

        let found = Rc::new(found);
        if position.depth > 0 && self.variant_depth > 0 {
            self.done.insert(key, (Rc::clone(&found), self.notes.since(from)));
        }
        found
    }

    fn plain_body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let found = match_body::check(self.document, body, self.schema, id);
        let mut out = Vec::new();
        self.hide(&found);

        let unknown = |f: &Fault| matches!(f, Fault::UnknownAttribute(_) | Fault::UnknownBlock(_));
        let full = if found.faults.iter().any(unknown) { found.taken_names() } else { Vec::new() };
        for fault in &found.faults {
            out.extend(self.fault(fault, body, (&found, &full), position));
        }

        for (declared, attribute) in &found.attributes {
            self.attribute(declared, attribute, &mut out);
            self.deprecated_attribute(declared, attribute, &found, &mut out);
        }
        self.siblings(&found, position, &mut out);
        self.duplicates(&found, &mut out);
        if let Some(Language { rules, path, blocks, .. }) = &self.language {
            rules(&Visited { path, block: blocks.last(), contents: &found }, &mut out);
        }

        // Several JSON blocks can share a label.
        let mut reported: HashSet<Span> = HashSet::default();
        for (declared, block) in &found.blocks {
            let mut labels = Vec::new();
            self.labels(declared, block, &mut labels);
            out.extend(labels.into_iter().filter(|diagnostic| reported.insert(diagnostic.span)));
            self.deprecated_block(declared, block, &found, position, &mut out);

            let inside = BodyPosition::in_block(&declared.block_type, block, position.depth + 1);
            if let Some(language) = &mut self.language {
                language.path.push(&declared.block_type);
                language.blocks.push(block.clone());
            }
            out.extend(self.body(block.body, declared.body, inside).iter().cloned());
            if let Some(language) = &mut self.language {
                language.path.pop();
                language.blocks.pop();
            }
        }
        out
    }

    /// Returns the diagnostic for a fault in a body, unless it is reported elsewhere.
    fn fault(
        &self,
        fault: &Fault<'t, 's>,
        body: BodyRef<'t>,
        (found, full): (&BodyContents<'t, 's>, &[&'s str]),
        position: BodyPosition<'_>,
    ) -> Option<Diagnostic> {
        let BodyPosition { block_type, header, depth } = position;
        let quoted = self.document.is_json();
        let body_schema = found.declared;
        let schema = self.schema;
        let place = FaultContext { block_type, header, body: body_schema, schema, full, quoted };

        let (diagnostic, rule, label) = match fault {
            Fault::UnknownAttribute(attribute)
                if depth == 0 && OWN_ATTRIBUTES.contains(&&*attribute.name.text) =>
            {
                return None;
            }
            // Duplicate attributes in native syntax are reported by the syntax check. In JSON, the
            // schema is needed to distinguish them from blocks.
            Fault::DuplicateAttribute { .. } if !quoted => return None,
            Fault::DuplicateAttribute { .. } => return Some(fault.diagnostic(place)),
            Fault::TooManyBlocks { declared, first, again } => {
                return self.too_many(declared, *first, again, found, position);
            }
            Fault::TooFewBlocks(declared) => {
                let rule = declared.rules.as_ref().and_then(|rules| rules.min_origin);
                (self.too_few(declared, found, position), rule, "required here")
            }
            Fault::MissingAttribute(declared) => {
                let rule = declared.rules.as_ref().and_then(|rules| rules.origin);
                let mut diagnostic = fault.diagnostic(place);
                if let Some(fix) = self.insertion(declared, body, depth) {
                    diagnostic = diagnostic.fix(fix);
                }
                (diagnostic, rule, "attribute defined here")
            }
            // Values that are not objects are reported as such, not as missing labels.
            Fault::WrongLabels(Block { body: BodyRef::Json(value), .. }, _)
                if value.is_scalar() =>
            {
                return None;
            }
            Fault::WrongLabels(_, declared) | Fault::NotAnAttribute(_, declared) => {
                let rule = declared.rules.as_ref().and_then(|rules| rules.origin);
                (fault.diagnostic(place), rule, "block defined here")
            }
            Fault::NotABlock(_, declared) => {
                let rule = declared.rules.as_ref().and_then(|rules| rules.origin);
                (fault.diagnostic(place), rule, "attribute defined here")
            }
            Fault::UnknownAttribute(_) | Fault::UnknownBlock(_) | Fault::NotABody(_) => {
                let label = block_type.map_or("body defined here", |_| "block defined here");
                (fault.diagnostic(place), found.declared.origin, label)
            }
        };

        let mut diagnostic = self.schema.pointed(diagnostic, rule, label);
        diagnostic.code = None;
        let is_excused = self
            .language
            .as_ref()
            .is_some_and(|language| may_be_new(fault, body_schema, language.grammar));
        Some(diagnostic.at_most(Severity::warning_if(is_excused)))
    }
}
