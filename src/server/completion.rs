//! Completion: attributes and blocks that a schema allows, labels, values, and lint names.

mod values;

use super::hover;
use super::place::{Place, header};
use super::session::Session;
use super::syntax::Syntax;
use crate::lint::known_names;
use crate::schema::types::Type;
use crate::schema::{Attribute, Block, Item, Labels, Value};
use crate::sort;
use crate::span::Span;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    CompletionItem, CompletionItemKind, CompletionItemTag, CompletionItemTextEdit,
    CompletionParams, CompletionResponse, Documentation, InsertTextFormat, MarkupContent,
    MarkupKind, Range, TextEdit,
};

pub(super) fn complete(
    session: &mut Session,
    params: &CompletionParams,
) -> Option<CompletionResponse> {
    let has_snippets = session.client.has_snippets;
    let params = &params.text_document_position_params;
    let opened = session.checked(&params.text_document)?;
    let syntax = Syntax::if_native(&opened)?;
    let offset = opened.positions.offset(params.position);

    let place = Place::new(&opened, &syntax, offset);
    let (start, mut choices) = choices(&place, has_snippets);
    let foreign = place.editor.foreign_names(&place.cursor);
    choices.retain(|choice| match choice.kind {
        CompletionItemKind::Function => !foreign.functions.contains(&&*choice.label),
        CompletionItemKind::Property | CompletionItemKind::Class => {
            !foreign.items.contains(&&*choice.label)
        }
        _ => true,
    });
    sort::by_key(&mut choices, |choice| choice.is_deprecated);

    let range = opened.positions.range(Span::new(start, offset));
    let items = choices.into_iter().enumerate().map(|(rank, choice)| choice.into_item(rank, range));
    Some(CompletionResponse::CompletionItemList(items.collect()))
}

/// Something to insert.
struct Choice {
    label: String,
    text: String,
    is_snippet: bool,
    kind: CompletionItemKind,
    docs: Option<String>,
    /// The type or the signature.
    detail: Option<String>,
    is_deprecated: bool,
}

impl Choice {
    fn plain(text: impl Into<String>, kind: CompletionItemKind) -> Self {
        let text = text.into();
        Self {
            label: text.clone(),
            text,
            is_snippet: false,
            kind,
            docs: None,
            detail: None,
            is_deprecated: false,
        }
    }

    /// Converts it to an item that replaces `range`. `rank` is its position in the list.
    fn into_item(self, rank: usize, range: Range) -> CompletionItem {
        let edit = TextEdit { range, new_text: self.text };
        CompletionItem {
            label: self.label.clone(),
            kind: Some(self.kind),
            detail: self.detail,
            tags: self.is_deprecated.then(|| vec![CompletionItemTag::Deprecated]),
            // Clients sort by this text.
            sort_text: Some(format!("{rank:05}")),
            filter_text: Some(self.label),
            documentation: self.docs.map(|value| {
                Documentation::MarkupContent(MarkupContent { kind: MarkupKind::Markdown, value })
            }),
            insert_text_format: self.is_snippet.then_some(InsertTextFormat::Snippet),
            text_edit: Some(CompletionItemTextEdit::TextEdit(edit)),
            ..CompletionItem::default()
        }
    }
}

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '_')
}

/// Returns the offset from which the text is replaced, and what can replace it.
fn choices(place: &Place<'_>, has_snippets: bool) -> (usize, Vec<Choice>) {
    let syntax = place.syntax;
    let offset = place.cursor.offset;
    let start = syntax.text[..offset].trim_end_matches(is_word).len();
    let line = syntax.text[..start].rsplit('\n').next().unwrap_or_default();
    let constant = |name: String| Choice::plain(name, CompletionItemKind::Constant);

    let choices = if !line.is_empty()
        && syntax.token_at(offset).is_some_and(|token| token.kind.is_comment())
    {
        let is_allow = line.rsplit_once("rf-lint:").is_some_and(|(_, rest)| {
            rest.contains("allow") && rest.contains('(') && !rest.contains(')')
        });
        let custom = place.opened.project.custom_lints_of(&place.opened.path);
        let names = known_names().chain(custom.iter().map(|lint| lint.name));
        names.filter(|_| is_allow).map(|name| constant(name.to_owned())).collect()
    } else if let Some(attribute) = place.attribute() {
        return values::choices(place, attribute, start, has_snippets);
    } else if line.trim().is_empty() || line.trim_end().ends_with('{') {
        items(place, start, has_snippets)
    } else if let Some(quote) =
        place.levels.last().filter(|level| level.kind == TokenKind::OpenQuote)
    {
        let tokens = syntax.tokens().get(syntax.before(start - line.len()).len()..quote.start);
        let header = header(syntax.text, tokens.unwrap_or_default());
        place.editor.labels(&place.cursor, &header).into_iter().map(constant).collect()
    } else {
        Vec::new()
    };
    (start, choices)
}

/// Returns the attributes and blocks that can be added at `start`, required ones first.
fn items(place: &Place<'_>, start: usize, has_snippets: bool) -> Vec<Choice> {
    let syntax = place.syntax;
    let here = |name: &str, is_block: bool| {
        let same = syntax.items(place.block).map(|index| syntax.item(index)).filter(|item| {
            // The word that is being written is not an item yet.
            let is_this = syntax.tokens()[item.name].span.start as usize == start;
            !is_this && item.is_block() == is_block && syntax.name(item) == name
        });
        same.count()
    };

    let mut required = Vec::new();
    let mut optional = Vec::new();
    for item in &place.declared() {
        let (is_block, name) = item.key();
        let count = here(name, is_block);
        let (choice, is_required) = match item {
            Item::Attribute(declared) if count == 0 => {
                (attribute(declared, has_snippets), declared.required)
            }
            Item::Block(declared) if declared.max.is_none_or(|max| count < max) => {
                (block(declared, has_snippets), count < declared.min)
            }
            _ => continue,
        };
        if is_required { required.push(choice) } else { optional.push(choice) }
    }
    required.append(&mut optional);
    required
}

fn attribute(declared: &Attribute, has_snippets: bool) -> Choice {
    let quoted = matches!(declared.value, Value::Static | Value::Enum(_))
        || declared.rules.as_ref().is_some_and(|rules| rules.of == Type::String);
    let value = match (has_snippets, quoted) {
        (false, _) => "",
        (true, false) => "$0",
        (true, true) => "\"$0\"",
    };
    Choice {
        label: declared.name.to_string(),
        text: format!("{} = {value}", declared.name),
        is_snippet: has_snippets,
        kind: CompletionItemKind::Property,
        docs: Some(hover::attribute(declared)),
        is_deprecated: declared.rules.as_ref().is_some_and(|rules| rules.deprecated.is_some()),
        detail: None,
    }
}

fn block(declared: &Block, has_snippets: bool) -> Choice {
    let names = declared.rules.iter().flat_map(|rules| &rules.labels);
    let mut labels: Vec<&str> = names.map(|label| label.name.as_str()).collect();
    if let Labels::Exactly(count) = declared.labels {
        labels.resize(count, "name");
    }
    let label = |(at, name): (usize, &&str)| {
        if has_snippets { format!(" \"${{{}:{name}}}\"", at + 1) } else { format!(" \"{name}\"") }
    };
    let labels: String = labels.iter().enumerate().map(label).collect();

    // Some clients without snippets cannot insert several lines.
    let inside = if has_snippets { "\n  $0\n" } else { "" };
    Choice {
        label: declared.block_type.to_string(),
        text: format!("{}{labels} {{{inside}}}", declared.block_type),
        is_snippet: has_snippets,
        kind: CompletionItemKind::Class,
        docs: Some(hover::block(declared)),
        is_deprecated: declared.rules.as_ref().is_some_and(|rules| rules.deprecated.is_some()),
        detail: None,
    }
}
