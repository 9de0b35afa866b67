//! Finds the *place* of a diagnostic within its item, which tells it from the same mistake in a neighboring key or block.
//!
//! ```hcl
//! provider "aws" {
//!   alias = "west"
//!   default_tags {
//!     tags = { owner = [] } # The place of `[]` is `west` and `owner`.
//!   }
//! }
//! ```
//!
//! A place only has names from the code around the diagnostic, so it survives formatting and changes to other blocks.

use crate::semantic::eval::static_string;
use crate::span::{Span, overlapping};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::json;
use crate::syntax::parse::{key_name, unwrapped};
use crate::syntax::reach::visit_parts;
use foldhash::HashMap;
use hcl_edit::expr::{Expression, Object, ObjectKey};
use std::borrow::Cow;
use std::ops::Range;

/// The attribute that tells blocks with equal labels apart.
const ALIAS: &str = "alias";

/// The attributes that identify an unlabeled block or an object in a list. The first one that is set applies.
pub(super) const IDENTIFYING_ATTRIBUTES: [&str; 8] =
    [ALIAS, "name", "sid", "from", "via", "to", "key", "destination"];

/// The unlabeled blocks in which users choose the names, so that a `name` there doesn't identify anything.
const BLOCKS_OF_VALUES: [&str; 2] = ["locals", "variables"];

/// Returns the place of each of the `offsets`. It omits the names that overlap one of the `secrets`. The attributes in
/// `renames` are read as if they had the other name.
pub(super) fn find_places(
    document: Document<'_>,
    offsets: &[u32],
    secrets: &[Span],
    renames: &HashMap<&str, &str>,
) -> Vec<String> {
    let mut sorted: Vec<(u32, usize)> = offsets.iter().copied().zip(0..).collect();
    sorted.sort_unstable();

    let places = vec![String::new(); offsets.len()];
    let mut finder =
        PlaceFinder { text: document.text(), secrets, renames, offsets: sorted, places };
    match document {
        Document::Native { .. } => {
            document.top_level().iter().for_each(|item| finder.visit_item(item));
        }
        Document::Json { value, .. } => finder.visit_json(value, &[ALIAS]),
    }
    finder.places
}

struct PlaceFinder<'a> {
    text: &'a str,
    secrets: &'a [Span],
    renames: &'a HashMap<&'a str, &'a str>,
    /// The offsets in order, each with its index in `places`.
    offsets: Vec<(u32, usize)>,
    places: Vec<String>,
}

impl PlaceFinder<'_> {
    fn visit_item(&mut self, item: Node<'_>) {
        if self.offsets_in(item.extent()).is_empty() {
            return;
        }
        if let Some(tree) = item.tree() {
            return visit_parts(tree.expression(), &mut |part, _| self.visit_part(part, &tree));
        }

        let has_identity = item.labels().is_empty() && !BLOCKS_OF_VALUES.contains(&&*item.name());
        let names = if has_identity { &IDENTIFYING_ATTRIBUTES[..] } else { &[ALIAS] };
        let attribute = |name: &str| {
            item.items().iter().find(|it| !it.is_block() && self.is_read_as(&it.name(), name))
        };
        if let Some(tree) = names.iter().find_map(|name| attribute(name)?.tree()) {
            self.add_value(item.extent(), tree.expression(), &tree);
        }
        item.items().iter().for_each(|nested| self.visit_item(nested));
    }

    fn visit_part(&mut self, part: &Expression, tree: &ValueTree<'_>) {
        for element in part.as_array().into_iter().flatten() {
            if let Some(identity) = unwrapped(element).as_object().and_then(identity_of) {
                self.add_value(tree.span_of(element), identity, tree);
            }
        }

        for (key, value) in part.as_object().into_iter().flatten() {
            let item = tree.span_of(key).to(tree.span_of(value.expr()));
            match key {
                ObjectKey::Ident(name) => self.add_name(item, tree.span_of(key), name),
                ObjectKey::Expression(key) => self.add_value(item, key, tree),
            }
        }
    }

    /// Visits a JSON value, whose keys are a part of the item already. One of these `names` may identify it.
    fn visit_json(&mut self, value: &json::Value, names: &[&str]) {
        if self.offsets_in(value.span).is_empty() {
            return;
        }

        let properties = value.as_object().unwrap_or_default();
        let property = |name: &&str| {
            properties.iter().find(|it| self.is_read_as(&it.name.value(self.text), name))
        };
        if let Some(json::Property { value: identity, .. }) = names.iter().find_map(property) {
            self.add_name(value.span, identity.span, identity.spelling(self.text));
        }

        for property in properties {
            self.visit_json(&property.value, &[ALIAS]);
        }
        for element in value.as_array().unwrap_or_default() {
            self.visit_json(element, &IDENTIFYING_ATTRIBUTES);
        }
    }

    /// Adds a `value` to the places in a `region`. The formatter can turn a constant into a literal.
    fn add_value(&mut self, region: Span, value: &Expression, tree: &ValueTree<'_>) {
        if self.offsets_in(region).is_empty() {
            return;
        }

        let span = tree.span_of(value);
        let name = static_string(value, tree.source())
            .map_or(Cow::Borrowed(&self.text[span.range()]), Cow::from);
        self.add_name(region, span, &name);
    }

    /// Adds a `name`, which is written at `span`, to the places in a `region`.
    fn add_name(&mut self, region: Span, span: Span, name: &str) {
        if !overlapping(self.secrets, span).is_empty() {
            return;
        }

        for &(_, index) in &self.offsets[self.offsets_in(region)] {
            // The hash ignores the space, but a search for renamed words needs it.
            self.places[index].extend([name, " "]);
        }
    }

    fn is_read_as(&self, written: &str, name: &str) -> bool {
        self.renames.get(written).copied().unwrap_or(written) == name
    }

    fn offsets_in(&self, span: Span) -> Range<usize> {
        let count_before = |limit| self.offsets.partition_point(|(offset, _)| *offset < limit);
        count_before(span.start)..count_before(span.end)
    }
}

/// Returns the value that identifies an object in a list.
fn identity_of(object: &Object) -> Option<&Expression> {
    IDENTIFYING_ATTRIBUTES.iter().find_map(|name| {
        let (_, value) = object.iter().find(|(key, _)| key_name(key) == Some(name))?;
        Some(value.expr())
    })
}
