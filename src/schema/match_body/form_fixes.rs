//! The fixes for an attribute that's written as a block, for the reverse, and for a label that's written as an attribute.
//!
//! ```hcl
//! tags {         # `tags = {`
//! lifecycle = {  # `lifecycle {`
//! listener {     # `listener "https" {`, if it has `protocol = "https"`
//! ```

use super::{BodyContents, Fault};
use crate::diagnostic::edit::{Edit, apply_within};
use crate::schema::{Block as BlockSchema, Schema};
use crate::span::Span;
use crate::syntax::document::{Attribute, Block, Document, Node, ValueRef};
use crate::syntax::edit::{Comments, indent_at, line_break};
use crate::syntax::escape::in_quotes;
use crate::syntax::native::Reader;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::Vocabulary;

/// Returns the edit that turns a `block` into an attribute whose value is an object.
pub(crate) fn block_to_attribute(block: &Block<'_>, document: Document<'_>) -> Option<Vec<Edit>> {
    let Span { start, end } = block.block_type.span;

    // The label of a `dynamic` block is checked like a block type, but doesn't start its block.
    let is_plain = !document.is_json() && block.labels.is_empty() && start == block.span.start;
    let has_only_attributes = || !document.items_in(block.body).iter().any(Node::is_block);
    (is_plain && has_only_attributes()).then(|| vec![Edit::insert(end as usize, " =")])
}

/// Returns the edits that turn an `attribute` into a block, if its value is a valid body whose names `declares` accepts.
pub(crate) fn attribute_to_block(
    attribute: &Attribute<'_>,
    text: &str,
    declares: &dyn Fn(&str) -> bool,
) -> Option<Vec<Edit>> {
    let ValueRef::Native(value @ [brace, ..]) = attribute.value else { return None };
    let separator = Span { start: attribute.name.span.end, end: brace.span.start };
    if brace.kind != TokenKind::OpenBrace || text[separator.range()].trim() != "=" {
        return None;
    }

    // A one-line block can only contain an attribute.
    let before = text[..attribute.name.span.start as usize].trim_end_matches([' ', '\t']);
    if !before.is_empty() && !before.ends_with('\n') {
        return None;
    }

    let mut edits = vec![Edit::replace(separator, " ")];
    edits.extend(without_commas(value, text));

    // An object can also have colons and quoted keys, which a block can't.
    let code = apply_within(&text[attribute.span.range()], attribute.span, &edits)? + "\n";
    let mut reader = Reader::default();
    if !reader.lint(&code, Vocabulary::Full).is_empty() {
        return None;
    }

    let Reader { tokens, outline } = &reader;
    let mut names = outline.body(Some(0)).map(|index| tokens[outline.item(index).name].text(&code));
    names.all(declares).then_some(edits)
}

/// Returns the edits that put each item of an `object` on its own line, if commas separate them.
fn without_commas(object: &[Token], text: &str) -> Vec<Edit> {
    let outer = format!("{}{}", line_break(text), indent_at(text, object[0].span.start));
    let inner = format!("{outer}  ");

    let mut edits = Vec::new();
    let mut depth = 0;
    let mut has_comma = false;
    for (position, &[token, next]) in object.array_windows().enumerate() {
        depth += token.kind.nesting();
        if depth != 1 {
            continue;
        }

        let is_comma = token.kind == TokenKind::Comma;
        has_comma |= is_comma;
        let gap = Span {
            start: if is_comma { token.span.start } else { token.span.end },
            end: next.span.start,
        };
        if token.kind.ends_line() || next.kind.ends_line() {
            edits.extend(is_comma.then(|| Edit::delete(token.span)));
        } else if next.kind == TokenKind::CloseBrace {
            edits.push(Edit::replace(gap, &outer));
        } else if is_comma || position == 0 {
            edits.push(Edit::replace(gap, &inner));
        }
    }
    if has_comma { edits } else { Vec::new() }
}

/// Returns the span and the string of the attribute in a native `block` that has the `name` of a label.
pub(super) fn label_attribute(
    block: &Block<'_>,
    name: &str,
    document: Document<'_>,
) -> Option<(Span, String)> {
    let attribute = document.native_item_at(block.header)?.attribute(name)?;
    Some((attribute.extent(), attribute.literal()?.text.into_owned()))
}

/// Returns the edits that turn attributes into the labels that a `block` lacks, if there's one for each.
fn attributes_to_labels(
    block: &Block<'_>,
    declared: &BlockSchema,
    schema: &Schema,
    document: Document<'_>,
) -> Option<Vec<Edit>> {
    let mut edits = Vec::new();
    let mut attributes = Vec::new();
    let mut labels = String::new();
    for name in declared.label_names().into_iter().skip(block.labels.len()) {
        let (attribute, value) = label_attribute(block, name, document)?;
        labels.extend([" ", &in_quotes(&value)]);

        // The `name` of a Terraform resource is an argument of its own.
        let body = schema.body(declared.body);
        if !body.open && body.attribute(name).is_none() {
            attributes.push(attribute);
        }
    }

    attributes.sort_unstable();
    attributes.dedup();
    edits.push(Edit::insert(block.header.end as usize, &labels));
    edits.extend(document.remove_all(attributes, Comments::Keep)?);
    (!labels.is_empty()).then_some(edits)
}

impl<'t> BodyContents<'t, '_> {
    /// Returns the edit that gives the item of a `fault` the form that the `schema` expects.
    pub(crate) fn form_fix(
        &self,
        fault: &Fault<'t, '_>,
        schema: &Schema,
        document: Document<'_>,
    ) -> Option<Vec<Edit>> {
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
            Fault::WrongLabels(block, declared) => {
                attributes_to_labels(block, declared, schema, document)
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
