//! The quick fix that adds the required arguments of a block. Their values are placeholders, so it is
//! not a fix of the diagnostic, which `rf lint --fix` would apply.

use super::place::Place;
use super::session::Opened;
use super::syntax::Syntax;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::{missing_attribute, too_few_blocks};
use crate::schema::types::Type;
use crate::schema::{Item, Labels};
use crate::sort;
use crate::span::Span;

/// Returns the fix for a diagnostic about something that is missing in a block.
pub(super) fn fix(opened: &Opened<'_>, diagnostic: &Diagnostic) -> Option<Fix> {
    let lints = [missing_attribute::NAME, too_few_blocks::NAME];
    if !lints.contains(&diagnostic.lint) || diagnostic.fix.is_some() {
        return None;
    }

    let text = opened.text;
    let syntax = Syntax::if_native(opened)?;
    let index = *syntax.items_at(diagnostic.span.start as usize).last()?;
    let block = syntax.item(index);
    let open = syntax.tokens()[block.brace?].span.end as usize;
    let whole = syntax.span(block);
    let inside = text.get(open..whole.end as usize)?.strip_suffix('}')?;

    let mut declared = Place::new(opened, &syntax, open).declared();
    // Attributes come before blocks.
    sort::by_key(&mut declared, |item| item.key().0);
    declared.retain(|item| !has_item(&syntax, index, item.key().1));

    let line = text[..whole.start as usize].rsplit('\n').next()?;
    let indentation = &line[..line.len() - line.trim_start().len()];
    let line_break = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let start = [line_break, indentation].concat();
    let added: String = declared
        .iter()
        .filter_map(placeholder)
        .map(|item| [&start, "  ", &item].concat())
        .collect();

    let end = Span::new(open + inside.trim_end().len(), open + inside.len());
    let mut edits = vec![Edit::replace(end, [&*added, &start].concat())];
    // An attribute can only be on the line of the brace if it is alone.
    let first = syntax.items(Some(index)).next().map(|first| syntax.span(syntax.item(first)).start);
    if first.is_some_and(|first| !text[open..first as usize].contains('\n')) {
        edits.insert(0, Edit::insert(open, start + " "));
    }
    (!added.is_empty()).then(|| Fix::risky("add the required arguments", edits))
}

/// Checks whether a block contains an attribute or a block with this name.
fn has_item(syntax: &Syntax<'_>, block: usize, name: &str) -> bool {
    syntax.items(Some(block)).map(|index| syntax.item(index)).any(|item| {
        // A block that generates others has their type as its label.
        syntax.name(item) == name
            || (item.is_block()
                && syntax.text[syntax.header(item).range()].ends_with(&format!("\"{name}\"")))
    })
}

fn placeholder(item: &Item) -> Option<String> {
    match item {
        Item::Attribute(attribute) if attribute.required => {
            let value = match attribute.rules.as_ref()?.of {
                Type::Any => "null",
                Type::String => "\"\"",
                Type::Number => "0",
                Type::Bool => "false",
                Type::List(_) | Type::Set(_) | Type::Tuple(_) => "[]",
                Type::Map(_) | Type::Object(_) => "{}",
            };
            Some(format!("{} = {value}", attribute.name))
        }
        Item::Block(block) if block.min > 0 && block.labels == Labels::Exactly(0) => {
            Some(format!("{} {{}}", block.block_type))
        }
        _ => None,
    }
}
