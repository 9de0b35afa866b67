//! Completion: attributes and blocks that a schema allows, labels, values, and lint names.

mod fields;
mod items;
mod values;

use super::cursor_context::CursorContext;
use super::markup::DocsFormat;
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::languages::interface::editor::ForeignNames;
use crate::lint::{MISTAKES, known_names};
use crate::span::Span;
use crate::syntax::directives::MARK;
use crate::text::is_name_part;
use gen_lsp_types::{
    CompletionItem, CompletionItemKind, CompletionItemTag, CompletionItemTextEdit,
    CompletionParams, CompletionResponse, Documentation, InsertTextFormat, Range, TextEdit,
};

/// Returns what can be written at a position.
pub(super) fn complete(
    session: &mut Session,
    params: &CompletionParams,
) -> Option<CompletionResponse> {
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let syntax = DocumentSyntax::if_native(&document)?;
    let offset = document.positions.offset(params.position);
    let context = CursorContext::new(&document, &syntax, offset);

    let Completions { start, mut candidates } = find_completions(&context);
    let foreign_names = context.editor.foreign_names(&context.cursor);
    candidates.retain(|candidate| !candidate.is_foreign(&foreign_names));
    candidates.sort_by_key(|candidate| candidate.is_deprecated);

    let range = document.positions.range(Span::new(start, offset));
    let items = candidates
        .into_iter()
        .enumerate()
        .map(|(rank, candidate)| {
            candidate.into_item(rank, range, document.view.client.completion_format)
        })
        .collect();
    Some(CompletionResponse::CompletionItemList(items))
}

fn find_completions(context: &CursorContext<'_>) -> Completions {
    let before_cursor = &context.syntax.text[..context.cursor.offset];
    let word_start = before_cursor.trim_end_matches(is_name_part).len();
    let line_prefix = before_cursor[..word_start].rsplit('\n').next().unwrap_or_default();

    let candidates = match CompletionSite::of(context, line_prefix) {
        CompletionSite::Comment => lint_names(context, line_prefix),
        CompletionSite::ItemName => items::complete(context, word_start),
        CompletionSite::BlockHeader => labels(context, word_start - line_prefix.len()),
        // In a value, a completion can replace more than the last word, as in `var.na`.
        CompletionSite::Value { attribute } => {
            return values::complete(context, attribute, word_start);
        }
    };
    Completions { start: word_start, candidates }
}

/// The kind of code that is being written. In the examples, `|` is the cursor.
enum CompletionSite<'a> {
    /// `# rf-lint: allow(dep|`
    Comment,
    /// `region = var.|`
    Value { attribute: &'a str },
    /// `lifecycle { prev|`
    ItemName,
    /// `resource "aws_|`
    BlockHeader,
}

impl<'a> CompletionSite<'a> {
    /// Classifies the cursor. `line_prefix` is the text of its line before the word that is being written.
    fn of(context: &CursorContext<'a>, line_prefix: &str) -> Self {
        // At the start of a line, the token before the cursor can be the comment of the previous line.
        let token = context.syntax.token_at(context.cursor.offset);
        if !line_prefix.is_empty() && token.is_some_and(|token| token.kind.is_comment()) {
            return Self::Comment;
        }
        if let Some(attribute) = context.attribute() {
            return Self::Value { attribute };
        }

        let code_before = line_prefix.trim_end();
        if code_before.is_empty() || code_before.ends_with('{') {
            Self::ItemName
        } else {
            Self::BlockHeader
        }
    }
}

/// Returns the names of lints and groups, if the line starts like `# rf-lint: allow(`.
fn lint_names(context: &CursorContext<'_>, line_prefix: &str) -> Vec<Completion> {
    let Some((_, directive)) = line_prefix.rsplit_once(MARK) else { return Vec::new() };
    let is_in_list =
        directive.contains("allow") && directive.contains('(') && !directive.contains(')');
    if !is_in_list {
        return Vec::new();
    }

    let custom_lints = context.document.project.custom_lints_of(&context.document.path);
    known_names()
        .filter(|name| *name != MISTAKES)
        .chain(custom_lints.iter().map(|lint| lint.name))
        .map(|name| Completion::plain(name, CompletionItemKind::Constant))
        .collect()
}

/// Returns the labels that can follow a header such as `resource "`, which begins at the offset `line_start`.
fn labels(context: &CursorContext<'_>, line_start: usize) -> Vec<Completion> {
    let CursorContext { syntax, editor, cursor, .. } = context;
    let Some(quote) = context.open_quote() else { return Vec::new() };

    let first_token = syntax.tokens_before(line_start).len();
    let header = syntax.read_header(syntax.tokens().get(first_token..quote).unwrap_or_default());

    let labels = editor.labels(cursor, &header);
    labels.into_iter().map(|label| Completion::plain(label, CompletionItemKind::Constant)).collect()
}

/// The texts that can replace the code from the offset `start` to the cursor.
struct Completions {
    start: usize,
    candidates: Vec<Completion>,
}

/// An entry of the list that the user chooses from.
struct Completion {
    label: String,
    /// The text to insert.
    text: String,
    format: TextFormat,
    kind: CompletionItemKind,
    /// The documentation in Markdown.
    docs: Option<String>,
    /// The type or the signature.
    detail: Option<String>,
    is_deprecated: bool,
}

impl Completion {
    /// Creates a completion that inserts its label.
    fn plain(text: impl Into<String>, kind: CompletionItemKind) -> Self {
        let text = text.into();
        Self {
            label: text.clone(),
            text,
            format: TextFormat::Plain,
            kind,
            docs: None,
            detail: None,
            is_deprecated: false,
        }
    }

    /// Checks whether the tool in use rejects the name, although its language has it.
    fn is_foreign(&self, foreign_names: &ForeignNames) -> bool {
        let name = self.label.as_str();
        match self.kind {
            CompletionItemKind::Function => foreign_names.functions.contains(&name),
            CompletionItemKind::Property | CompletionItemKind::Class => {
                foreign_names.items.contains(&name)
            }
            CompletionItemKind::EnumMember | CompletionItemKind::Keyword => {
                foreign_names.values.contains(&name.trim_matches('"'))
            }
            _ => false,
        }
    }

    /// Converts the completion to an item that replaces `range`. `rank` is its position in the list.
    fn into_item(self, rank: usize, range: Range, docs_format: DocsFormat) -> CompletionItem {
        let edit = TextEdit { range, new_text: self.text };
        let docs = self.docs.map(|markdown| docs_format.convert(markdown));

        CompletionItem {
            label: self.label,
            kind: Some(self.kind),
            detail: self.detail,
            tags: self.is_deprecated.then(|| vec![CompletionItemTag::Deprecated]),
            // Clients sort by this text.
            sort_text: Some(format!("{rank:05}")),
            // `filter_text` is left out, since older versions of Neovim would then ignore the range of the edit.
            documentation: docs.map(Documentation::MarkupContent),
            insert_text_format: match self.format {
                TextFormat::Plain => None,
                TextFormat::Snippet => Some(InsertTextFormat::Snippet),
            },
            text_edit: Some(CompletionItemTextEdit::TextEdit(edit)),
            ..CompletionItem::default()
        }
    }
}

/// The syntax of the text that a completion inserts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TextFormat {
    Plain,
    /// The text has places for the cursor, such as `$0`.
    Snippet,
}

impl TextFormat {
    /// Returns the best format that the client supports.
    fn of_client(context: &CursorContext<'_>) -> Self {
        if context.document.view.client.has_snippets { Self::Snippet } else { Self::Plain }
    }
}
