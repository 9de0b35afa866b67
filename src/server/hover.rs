//! Hover: types, definitions of symbols, what a schema says about an item, and pages of lints.

use super::place::Place;
use super::session::{Opened, Session};
use super::syntax::Syntax;
use crate::diagnostic::HIDDEN;
use crate::eval;
use crate::lint::{Declaration, Group};
use crate::schema::docs::{description, sentences};
use crate::schema::evaluate::value_of;
use crate::schema::{Attribute, Block, Item, Value};
use crate::span::Span;
use crate::symbol::Symbol;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::span_of;
use crate::types::{Marks, Type};
use gen_lsp_types::{Contents, Hover, HoverParams, MarkupContent, MarkupKind};

pub(super) fn hover(session: &mut Session, params: &HoverParams) -> Option<Hover> {
    let params = &params.text_document_position_params;
    let opened = session.checked(&params.text_document)?;
    let offset = opened.positions.offset(params.position);
    let syntax = Syntax::of(&opened);
    let place = Place::new(&opened, &syntax, offset);

    let typed = place.editor.type_at(&place.cursor).filter(|(_, of)| !of.is_unknown());
    let typed = typed.map(|(span, of)| (type_name(&of), span));
    let found = symbol(&opened, offset, typed.as_ref().map(|(of, _)| &**of))
        .or_else(|| lint_page(&opened, &syntax, offset))
        .or_else(|| declared(&place))
        .or_else(|| function(&place))
        .or_else(|| typed.map(|(of, span)| (code(&of), span)));
    let parts = found.into_iter().chain(place.editor.hover(&place.cursor));
    let (text, span) =
        parts.reduce(|(text, span), (more, _)| (format!("{text}\n\n{more}"), span))?;

    let contents =
        Contents::MarkupContent(MarkupContent { kind: MarkupKind::Markdown, value: text });
    Some(Hover { contents, range: Some(opened.positions.range(span)) })
}

/// Maximum number of characters of a type or a default that are shown.
const MAX_LENGTH: usize = 1000;

pub(super) fn abridged(text: &str) -> String {
    match text.char_indices().nth(MAX_LENGTH) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Returns a type without the keys of a secret value.
fn type_name(of: &Type) -> String {
    let is_secret = of.all_marks().has(Marks::HIDDEN);
    match of {
        _ if is_secret && of.is_keyed() => "object".to_owned(),
        _ if is_secret && of.is_sequence() => "list".to_owned(),
        _ => abridged(&of.to_string()),
    }
}

fn code(text: &str) -> String {
    format!("```hcl\n{text}\n```")
}

/// Returns the signature of the function whose name is at a position.
fn function(place: &Place<'_>) -> Option<(String, Span)> {
    let name = place.syntax.token_at(place.cursor.offset)?.span;
    Some((code(place.function(place.syntax.before(name.end as usize).len())?.label), name))
}

/// Returns the definition of the symbol at `offset`, with its type, default and description.
fn symbol(opened: &Opened<'_>, offset: usize, inferred: Option<&str>) -> Option<(String, Span)> {
    let here = opened.project.symbol_at(&opened.path, opened.text, offset)?;
    let files = opened.project.definitions_of(&opened.path, &here.symbol)?;
    let definitions = files.iter().flat_map(|file| {
        let spans = file.occurrences.iter().filter_map(|found| found.role.definition());
        spans.map(move |span| (file, span))
    });
    // The definition itself, and not an emission that only names the symbol.
    let (file, extent) =
        definitions.min_by_key(|(file, span)| !file.text[span.range()].contains("description"))?;
    let definition = Syntax::new(&file.text[extent.range()]);

    let secrets = opened.project.secrets_seen_from(&opened.path, &file.path, &file.text);
    let is_secret =
        |span: Span| secrets.iter().any(|secret| secret.overlaps(span.shifted(extent.start)));
    Some((describe(&here.symbol, &definition, inferred, is_secret)?, here.name))
}

/// Returns the Markdown for the `definition` of a symbol. The `inferred` type replaces the written one.
fn describe(
    symbol: &Symbol,
    definition: &Syntax<'_>,
    inferred: Option<&str>,
    is_secret: impl Fn(Span) -> bool,
) -> Option<String> {
    let first = definition.items(None).next()?;
    let item = definition.item(first);
    // An attribute is shown with its value.
    let shown = if item.is_block() { definition.header(item) } else { definition.span(item) };

    let value = |name| item.is_block().then(|| definition.value(Some(first), name)).flatten();
    let written = |name| value(name).map(|value| &definition.text[span_of(value).range()]);
    // In a block with a type label or a source, these names are ordinary arguments.
    let property =
        |name| written(name).filter(|_| symbol.type_name.is_none() && written("source").is_none());
    let has_secret_default = written("sensitive").is_some_and(|value| value != "false")
        || value("default").is_some_and(|default| is_secret(span_of(default)));
    let default =
        property("default").map(|default| if has_secret_default { HIDDEN } else { default });

    let mut lines = vec![if !item.is_block() && is_secret(shown) {
        format!("{} = {HIDDEN}", definition.name(item))
    } else {
        definition.text[shown.range()].to_owned()
    }];
    for (name, text) in [("type", inferred.or(property("type"))), ("default", default)] {
        lines.extend(text.map(|text| format!("{name}: {}", abridged(text))));
    }

    let mut text = code(&lines.join("\n"));
    if let Some(eval::Value::String(description)) =
        value("description").and_then(|tokens| value_of(definition.text, ValueRef::Native(tokens)))
    {
        text.extend(["\n\n", &description]);
    }
    Some(text)
}

/// Returns the page of the lint or group whose name is at `offset` in a suppression.
fn lint_page(opened: &Opened<'_>, syntax: &Syntax<'_>, offset: usize) -> Option<(String, Span)> {
    let token = syntax.token_at(offset).filter(|token| token.kind.is_comment())?;
    let comment = token.text(syntax.text);
    if !comment.contains("rf-lint:") {
        return None;
    }

    let at = offset - token.span.start as usize;
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let start = comment.get(..at)?.trim_end_matches(is_name).len();
    let end = comment[at..].find(|c| !is_name(c)).map_or(comment.len(), |end| at + end);
    let name = &comment[start..end];

    let page = if let Some(lint) = Declaration::named(name) {
        lint.page.to_owned()
    } else if let Some(group) = Group::from_name(name) {
        group.about().to_owned()
    } else {
        opened.project.custom_lints_of(&opened.path).iter().find(|lint| lint.name == name)?.page()
    };
    let from = token.span.start as usize;
    Some((page, Span::new(from + start, from + end)))
}

/// Returns what the schema says about the attribute or block whose name is at a position.
fn declared(place: &Place<'_>) -> Option<(String, Span)> {
    let syntax = place.syntax;
    let offset = place.cursor.offset;
    let item = syntax.item(*syntax.items_at(offset).last()?);
    let name = Some(syntax.tokens()[item.name].span).filter(|name| offset <= name.end as usize)?;

    let is_this = |declared: &Item| {
        declared.key().0 == item.is_block() && declared.key().1 == syntax.name(item)
    };
    let text = match place.declared().into_iter().find(is_this)? {
        Item::Attribute(declared) => attribute(&declared),
        Item::Block(declared) => block(&declared),
    };
    Some((text, name))
}

/// Returns the documentation of an attribute in Markdown.
pub(super) fn attribute(declared: &Attribute) -> String {
    let of = match (&declared.rules, &declared.value) {
        (Some(rules), _) => format!(": {}", rules.of),
        (None, Value::Enum(values)) => format!(": {}", values.join(" | ")),
        _ => String::new(),
    };
    let required = if declared.required { " (required)" } else { "" };
    let description = declared.rules.as_deref().map(description).unwrap_or_default();
    format!("```hcl\n{}{of}{required}\n```\n\n{description}", declared.name)
}

/// Returns the documentation of a block in Markdown.
pub(super) fn block(declared: &Block) -> String {
    format!("```hcl\n{}\n```\n\n{}", declared.written(false), sentences(declared).join(" "))
}
