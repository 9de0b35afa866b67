//! The fixes for an attribute that's written as a block, and the reverse. They only add or remove the `=`.
//!
//! ```hcl
//! tags {         # `tags = {`
//! lifecycle = {  # `lifecycle {`
//! ```

use super::{BodyContents, Fault};
use crate::diagnostic::edit::Edit;
use crate::schema::Schema;
use crate::span::Span;
use crate::syntax::document::{Attribute, Block, Document, Item, ValueRef};
use crate::syntax::native::Reader;
use crate::syntax::token::TokenKind;
use crate::syntax::validator::Vocabulary;

/// Returns the edit that turns a `block` into an attribute whose value is an object.
pub(crate) fn block_to_attribute(block: &Block<'_>, document: Document<'_>) -> Option<[Edit; 1]> {
    let Span { start, end } = block.block_type.span;

    // The label of a `dynamic` block is checked like a block type, but doesn't start its block.
    let is_plain = !document.is_json() && block.labels.is_empty() && start == block.span.start;
    let has_only_attributes =
        || document.plain_items(block.body).iter().all(|item| matches!(item, Item::Attribute(_)));
    (is_plain && has_only_attributes()).then(|| [Edit::insert(end as usize, " =")])
}

/// Returns the edit that turns an `attribute` into a block, if its value is a valid body whose names `declares` accepts.
pub(crate) fn attribute_to_block(
    attribute: &Attribute<'_>,
    text: &str,
    declares: &dyn Fn(&str) -> bool,
) -> Option<[Edit; 1]> {
    let ValueRef::Native([brace, ..]) = attribute.value else { return None };
    let separator = Span { start: attribute.name.span.end, end: brace.span.start };
    if brace.kind != TokenKind::OpenBrace || text[separator.range()].trim() != "=" {
        return None;
    }

    // A one-line block can only contain an attribute.
    let before = text[..attribute.name.span.start as usize].trim_end_matches([' ', '\t']);
    if !before.is_empty() && !before.ends_with('\n') {
        return None;
    }

    // An object can have commas, colons, and quoted keys, which a block can't.
    let code = format!("block {}\n", &text[attribute.value.span().range()]);
    let mut reader = Reader::default();
    if !reader.lint(&code, Vocabulary::Full).is_empty() {
        return None;
    }

    let Reader { tokens, outline } = &reader;
    let mut names = outline.body(Some(0)).map(|index| tokens[outline.item(index).name].text(&code));
    names.all(declares).then(|| [Edit::replace(separator, " ")])
}

impl<'t> BodyContents<'t, '_> {
    /// Returns the edit that gives the item of a `fault` the form that the `schema` expects.
    pub(crate) fn form_fix(
        &self,
        fault: &Fault<'t, '_>,
        schema: &Schema,
        document: Document<'_>,
    ) -> Option<[Edit; 1]> {
        match fault {
            Fault::NotABlock(block, declared) if self.is_only_item_with_its_name(fault) => {
                let target = declared.rules.as_ref()?.of.constraint();
                block_to_attribute(block, document).filter(|_| target.is_keyed())
            }
            Fault::NotAnAttribute(attribute, declared)
                if declared.labels.accepts(0) && self.is_only_item_with_its_name(fault) =>
            {
                attribute_to_block(attribute, document.text(), &|name| {
                    schema.body(declared.body).block(name).is_none()
                })
            }
            _ => None,
        }
    }

    /// Checks whether no other item has the name of a misplaced one. The two would have to be merged.
    pub(crate) fn is_only_item_with_its_name(&self, fault: &Fault<'t, '_>) -> bool {
        let Some(name) = fault.misplaced_name() else { return false };
        let mut others = self
            .faults
            .iter()
            .filter_map(Fault::misplaced_name)
            .filter(|other| other.span != name.span);

        others.all(|other| other.text != name.text)
            && self.attributes.iter().all(|(declared, _)| *declared.name != *name.text)
            && self.blocks(&name.text).next().is_none()
    }
}
