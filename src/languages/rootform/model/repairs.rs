//! The unsafe fixes for a valid value in the wrong place or shape.
//!
//! ```hcl
//! rule "dock" {
//!   type     = "harbor_dock" # match { type = "harbor_dock" }
//!   identity = ["id"]        # identity { attributes = ["id"] }
//! }
//! ```
//!
//! Each fix checks the value first, so that it does not trade one error for another.

use super::decoder::{CheckedBody, FileDecoder};
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::typing::{Expected, Position};
use crate::schema::match_body::Fault;
use crate::schema::{self, Value};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, Node, ValueRef};
use crate::syntax::edit::{self, Comments};
use crate::text::is_name_part;

impl<'t> FileDecoder<'_, 't> {
    /// Returns the fix for a `fault` of `body` that has a valid value.
    pub(super) fn repair_item(
        &self,
        fault: &Fault<'t, 'static>,
        body: &CheckedBody<'t>,
    ) -> Option<Fix> {
        match fault {
            Fault::UnknownAttribute(attribute)
                if self.belongs_in_match(attribute, body.declared) =>
            {
                let edits = match body.blocks("match").collect::<Vec<_>>()[..] {
                    // A `where` follows when the block exists.
                    [] if attribute.name.text == "type" && !body.mentions("match") => {
                        self.wrap_in_match(attribute)
                    }
                    [block] => self.move_into(block, attribute),
                    _ => None,
                };
                Some(Fix::unsafe_edits("move it into the `match` block", edits?))
            }
            // rule = aws.rule.subnet
            Fault::UnknownAttribute(attribute)
                if attribute.name.text == "rule"
                    && body.declared.declares("rules")
                    && body.attribute("rules").is_none() =>
            {
                self.convert_to_rules(attribute)
            }
            Fault::NotAnAttribute(attribute, declared)
                if matches!(&*declared.block_type, "identity" | "endpoint")
                    && self.is_list_of_strings(attribute.value)
                    && body.is_only_item_with_its_name(fault) =>
            {
                let title = format!("write `{} {{ attributes = […] }}`", declared.block_type);
                Some(Fix::unsafe_edits(title, [self.convert_to_block(attribute, "attributes")?]))
            }
            _ => None,
        }
    }

    /// Checks for a valid `type` or `where` in the `parent` of a `match` block that takes it.
    pub(super) fn belongs_in_match(
        &self,
        attribute: &Attribute<'t>,
        parent: &schema::Body,
    ) -> bool {
        let name = &*attribute.name.text;
        let Some(block) = parent.block("match") else { return false };

        self.structure.schema.body(block.body).declares(name)
            && match name {
                "type" => self.is_plain_string(attribute.value),
                "where" => Expected::Where.accepts(&self.parse(attribute.value), self.text()),
                _ => false,
            }
    }

    /// Returns the edit that puts a new `match` block around an attribute.
    fn wrap_in_match(&self, attribute: &Attribute<'t>) -> Option<Vec<Edit>> {
        // An attribute that cannot be removed has a comment or a duplicate.
        let attribute = self.document.edit(attribute.span);
        attribute.remove(Comments::Refuse)?;
        Some(vec![attribute.replace(self.document.block_code("match", &attribute.code()))?])
    }

    /// Returns the edits that move an attribute into a `block`, unless that has one with its name or a typo of it.
    fn move_into(&self, block: &Block<'t>, attribute: &Attribute<'t>) -> Option<Vec<Edit>> {
        if self.may_have_item(block, &attribute.name.text) {
            return None;
        }

        let attribute = self.document.edit(attribute.span);
        let mut edits =
            self.document.edit(block.span).insert(attribute.code(), edit::Position::Last)?;
        edits.push(attribute.remove(Comments::Refuse)?);
        Some(edits)
    }

    /// Checks whether a label of a block may be its resource type, as in `match "harbor_dock" {`, and nothing else has it.
    pub(super) fn has_type_as_label(&self, block: &Block<'_>, declared: &schema::Block) -> bool {
        if !self.structure.schema.body(declared.body).declares("type") {
            return false;
        }

        let attribute = self.document.items_in(block.body).attribute("type");
        let Some(value) = attribute.and_then(Node::value) else { return true };

        // Next to a `type`, a label without an underscore is only a name.
        let written_type = value.string(self.text()).map(|string| string.text);
        block
            .labels
            .iter()
            .any(|label| label.text.contains('_') && written_type.as_deref() != Some(&*label.text))
    }

    /// Returns the fix that turns `match "harbor_dock" {}` into `match { type = "harbor_dock" }`.
    pub(super) fn move_label_to_type(&self, block: &Block<'_>) -> Option<Fix> {
        let [label] = block.labels.as_slice() else { return None };
        if label.text.is_empty() || !label.text.chars().all(is_name_part) {
            return None;
        }
        if self.may_have_item(block, "type") {
            return None;
        }

        let code = format!("type = \"{}\"", label.text);
        let mut edits = Vec::from(self.remove_labels(block)?);
        edits.extend(self.document.edit(block.span).insert(&code, edit::Position::First)?);
        Some(Fix::unsafe_edits(format!("replace the label with `{code}`"), edits))
    }

    /// Checks whether a block has an item with this `name`, or with a typo of it.
    fn may_have_item(&self, block: &Block<'_>, name: &str) -> bool {
        let is_same = |other: &str| other == name || similar_name(other, &[name]).is_some();
        self.document.items_in(block.body).iter().any(|item| is_same(&item.name()))
    }

    /// Returns the fix for `type = ["one"]`, a list whose only item is valid for the `declared` attribute.
    pub(super) fn unwrap_string(
        &self,
        list: ValueRef<'t>,
        declared: &schema::Attribute,
    ) -> Option<Fix> {
        let text = self.text();
        let [item] = list.elements(text)?[..] else { return None };

        let is_valid = match declared.value {
            Value::Enum(keywords) => {
                item.string(text).is_some_and(|word| keywords.contains(&&*word.text))
            }
            _ => self.is_plain_string(item),
        };
        let edit = Edit::replace(list.span(), &text[item.span().range()]);
        is_valid.then(|| Fix::unsafe_edits("remove the brackets", [edit]))
    }

    /// Returns the fix for a link whose `as` and `to` have each other's values. `name` is the position of its `as`.
    pub(super) fn swap_references(&self, body: &CheckedBody<'t>, name: Position) -> Option<Fix> {
        let (first, second) = (body.attribute("as")?.value, body.attribute("to")?.value);
        if !self.is_reference(first, Position::To) || !self.is_reference(second, name) {
            return None;
        }

        let edits = [(first, second), (second, first)]
            .map(|(old, new)| Edit::replace(old.span(), &self.text()[new.span().range()]));
        Some(Fix::unsafe_edits("swap the values of `as` and `to`", edits))
    }

    /// Returns the fix for `concept = aws.rule.subnet` in the `body` of a target.
    pub(super) fn select_rule(&self, body: &CheckedBody<'t>) -> Option<Fix> {
        let attribute = body.attribute("concept")?;
        if self.may_have_attribute(body, "rules") {
            return None;
        }
        self.convert_to_rules(attribute)
    }

    /// Returns the fix that turns an attribute with one rule into `rules`.
    fn convert_to_rules(&self, attribute: &Attribute<'t>) -> Option<Fix> {
        if !self.is_reference(attribute.value, Position::TargetRule) {
            return None;
        }

        let rename = Edit::replace(self.document.without_quotes(attribute.name.span), "rules");
        let [open, close] = Edit::around(attribute.value.span(), "[", "]");
        Some(Fix::unsafe_edits("select a rule with `rules = […]`", [rename, open, close]))
    }

    /// Gives a `fix` to the diagnostic at this `index`, unless it would delete a comment.
    pub(super) fn add_fix(&mut self, index: usize, fix: Fix) {
        if index < self.diagnostics.len() {
            let diagnostic = self.diagnostics.remove(index);
            self.report().push(diagnostic.fix(fix));
        }
    }

    pub(super) fn is_reference(&self, value: ValueRef<'t>, position: Position) -> bool {
        Expected::Reference(position).accepts(&self.parse(value), self.text())
    }

    /// Checks for a string without interpolations that is not empty.
    fn is_plain_string(&self, value: ValueRef<'t>) -> bool {
        value.string(self.text()).is_some_and(|string| !string.text.is_empty())
    }

    fn is_list_of_strings(&self, value: ValueRef<'t>) -> bool {
        value.elements(self.text()).is_some_and(|items| {
            !items.is_empty() && items.into_iter().all(|item| self.is_plain_string(item))
        })
    }
}
