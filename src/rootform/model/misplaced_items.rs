//! Detection of items that seem to be missing but are misplaced or have an unknown name.
//!
//! An item can be in an enclosing body or in a nested block instead. Only the misplaced or unknown
//! item is reported then, not the missing one.

use super::decoder::Decoder;
use crate::rootform::expression::{Kind, StepKind};
use crate::rootform::typing::SymbolKind;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::{Body, Value};
use crate::span::Span;
use crate::syntax::document::{BodyRef, Item, ValueRef};

/// Enclosing body that contains misplaced items.
pub(super) struct Enclosing {
    span: Span,
    /// Names of attributes and blocks that are not allowed in the body, or exceed their maximum
    /// number.
    misplaced: Vec<String>,
}

impl<'t> Decoder<'_, 't> {
    /// Removes faults from `found` for missing items that are probably misplaced or have an unknown
    /// name. Records misplaced items of this body, which has the given `span`, for the bodies
    /// inside it.
    ///
    /// Returns the spans of unknown names, each with the missing name that was probably meant.
    pub(super) fn match_missing_items(
        &mut self,
        found: &mut BodyContents<'t, 'static>,
        span: Span,
    ) -> Vec<(Span, &'static str)> {
        while self.enclosing.last().is_some_and(|outer| !outer.span.covers(span)) {
            self.enclosing.pop();
        }

        let mut intended: Vec<(Span, &'static str)> = Vec::new();
        if found.faults.is_empty() {
            return intended;
        }

        let mut explained = Vec::new();
        for (name, is_block) in found.faults.iter().filter_map(missing_item) {
            let misplaced = self.is_misplaced(found, name);
            let free = |place: &Span| !intended.iter().any(|(known, _)| known == place);
            let candidate = self.candidates_for(found, name, is_block).find(free);
            if let Some(candidate) = candidate.filter(|_| !misplaced) {
                intended.push((candidate, name));
            }
            if misplaced || candidate.is_some() {
                explained.push(name);
            }
        }
        found
            .faults
            .retain(|fault| missing_item(fault).is_none_or(|(name, _)| !explained.contains(&name)));

        let misplaced: Vec<String> = found.faults.iter().filter_map(belongs_elsewhere).collect();
        if !misplaced.is_empty() {
            self.enclosing.push(Enclosing { span, misplaced });
        }
        intended
    }

    /// Checks whether a body may contain this attribute, even if it is misspelled or misplaced.
    pub(super) fn may_have_attribute(&self, found: &BodyContents<'t, 'static>, name: &str) -> bool {
        self.may_have(found, name, false)
    }

    /// Like [`Self::may_have_attribute`], for a block.
    pub(super) fn may_have_block(&self, found: &BodyContents<'t, 'static>, name: &str) -> bool {
        self.may_have(found, name, true)
    }

    fn may_have(&self, found: &BodyContents<'t, 'static>, name: &str, is_block: bool) -> bool {
        found.mentions(name)
            || self.candidates_for(found, name, is_block).next().is_some()
            || self.is_misplaced(found, name)
    }

    /// Checks whether an item of this name is misplaced in an enclosing body or in a nested block.
    pub(super) fn is_misplaced(&self, found: &BodyContents<'t, 'static>, name: &str) -> bool {
        let around = |outer: &Enclosing| outer.misplaced.iter().any(|misplaced| misplaced == name);
        self.enclosing.iter().any(around)
            || found.blocks.iter().any(|(declared, block)| {
                let of = self.structure.schema.body(declared.body);
                let known = of.attribute(name).is_some() || of.block(name).is_some();
                self.count_items(block.body, of, name) > usize::from(known)
            })
    }

    /// Returns the number of items with this name in a body.
    fn count_items(&self, body: BodyRef<'t>, of: &Body, name: &str) -> usize {
        let items = self.document.items(body, &self.structure.schema, of);
        items.iter().filter(|item| item.name().text == name).count()
    }

    /// Returns the spans of unknown names that may be meant as `name`: they are not similar to a
    /// known name, and their value or body fits.
    fn candidates_for(
        &self,
        found: &BodyContents<'t, 'static>,
        name: &str,
        is_block: bool,
    ) -> impl Iterator<Item = Span> {
        let strangers: Vec<Span> = found.foreign_names(is_block).map(|name| name.span).collect();
        let fits = |fault: &Fault<'t, 'static>| {
            let place = fault.unknown_name()?.0.span;
            let fits = match fault {
                Fault::UnknownAttribute(attribute) => {
                    let declared = found.declared.attribute(name);
                    declared.is_some_and(|known| self.has_type(&known.value, attribute.value))
                }
                Fault::UnknownBlock(block) => found.declared.block(name).is_some_and(|known| {
                    self.has_declared_item(block.body, self.structure.schema.body(known.body))
                }),
                _ => false,
            };
            (fits && strangers.contains(&place)).then_some(place)
        };
        let fitting: Vec<Span> = found.faults.iter().filter_map(fits).collect();
        fitting.into_iter()
    }

    /// Checks whether a body contains an item that is declared in the schema.
    fn has_declared_item(&self, body: BodyRef<'t>, declared: &Body) -> bool {
        let items = self.document.items(body, &self.structure.schema, declared);
        items.iter().any(|item| match item {
            Item::Attribute(attribute) => declared.attribute(&attribute.name.text).is_some(),
            Item::Block(block) => declared.block(&block.block_type.text).is_some(),
        })
    }

    /// Checks whether a value has the expected type, judging by its syntax.
    pub(super) fn has_type(&self, expected: &Value, value: ValueRef<'t>) -> bool {
        if let Value::List(item) | Value::OneOrList(item) = expected {
            return match value.elements(self.text()) {
                Some(items) => items.iter().all(|one| self.has_type(item, *one)),
                None => matches!(expected, Value::OneOrList(_)) && self.has_type(item, value),
            };
        }

        match (expected, self.form(value)) {
            (Value::Static, Kind::String(_)) => true,
            (Value::Enum(values), Kind::String(text)) => values.contains(&&*text),
            (Value::Reference, Kind::Traversal(path)) => {
                let steps = path.steps.iter().filter_map(|step| match &step.kind {
                    StepKind::Attribute(name) => Some(&name.text),
                    _ => None,
                });
                let mut names = std::iter::once(&path.root.text).chain(steps).take(2);
                names.any(|name| SymbolKind::from_word(name).is_some())
            }
            (Value::Traversal, Kind::Traversal(path)) => {
                ["source", "provider", "target", "member"].contains(&&*path.root.text)
            }
            (Value::Predicate | Value::Assertion, form) => {
                matches!(form, Kind::Bool(_) | Kind::Not(_) | Kind::Binary(_) | Kind::Call(_))
            }
            _ => false,
        }
    }

    /// Returns the kind of an expression. JSON strings that do not start with `${` are plain
    /// strings.
    fn form(&self, value: ValueRef<'t>) -> Kind<'t> {
        if let ValueRef::Json(json) = value
            && let Some(string) = json.as_string()
        {
            let text = string.value(self.text());
            if !text.starts_with("${") {
                return Kind::String(text);
            }
        }
        self.parse(value).expr.bare().kind.clone()
    }
}

/// Returns the name of the missing item, and whether it is a block.
pub(super) fn missing_item(fault: &Fault<'_, 'static>) -> Option<(&'static str, bool)> {
    match fault {
        Fault::MissingAttribute(declared) => Some((&declared.name, false)),
        Fault::TooFewBlocks(declared) => Some((&declared.block_type, true)),
        _ => None,
    }
}

/// Returns the name of an item that is not allowed in its body, or exceeds its maximum number.
fn belongs_elsewhere(fault: &Fault) -> Option<String> {
    Some(match fault {
        Fault::UnknownAttribute(attribute)
        | Fault::NotAnAttribute(attribute, _)
        | Fault::DuplicateAttribute { again: attribute, .. } => attribute.name.text.to_string(),
        Fault::UnknownBlock(block) | Fault::TooManyBlocks { again: block, .. } => {
            block.block_type.text.to_string()
        }
        _ => return None,
    })
}
