//! Finds the attributes and blocks that are commented out in a gap.
//!
//! Such code is only *related* to the item below it if it sets the same name:
//!
//! ```hcl
//! # monitoring = true
//! # tags = {
//! #   count = "unrelated, like the lines around it"
//! # }
//! # count = 2
//! count = 1
//! ```

use crate::fmt::document::TokenDocument;
use crate::fmt::gap::ItemGap;
use crate::syntax::comments::comment_text;
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// The commented-out code in some lines.
#[derive(Default)]
pub(super) struct DisabledCode {
    /// The end of the last attribute or block that isn't related.
    unrelated_end: Option<usize>,
    /// The lines of the first one that is.
    related: Option<Range<usize>>,
    /// The lines that open or close something outside the gap, like a commented-out block around real items.
    pub(super) fragments: Option<Range<usize>>,
}

/// An attribute or block that continues in the next comment.
struct OpenItem<'a> {
    name: &'a str,
    /// The first token of its first line.
    start: usize,
    open_brackets: i32,
    /// The marker that ends the heredoc in which the last line is.
    heredoc: Option<&'a str>,
}

impl DisabledCode {
    /// Searches the `lines` above an item with this name, if there is one.
    pub(super) fn find(doc: &TokenDocument, lines: Range<usize>, item_name: Option<&str>) -> Self {
        let mut code = Self::default();
        let mut open_item = None;
        let mut last_line_end = lines.start;

        for line in doc.comment_lines(lines) {
            let texts = doc.comments(line.clone()).map(|comment| doc.token_text(comment));
            for text in texts.flat_map(|comment| comment_text(comment).lines()).map(str::trim) {
                let Some(mut item) = open_item.take().or_else(|| OpenItem::at(text, line.start))
                else {
                    if only_closes_brackets(text) {
                        code.add_fragment(line.clone());
                    }
                    continue;
                };

                item.read_line(text);
                if item.is_open() {
                    open_item = Some(item);
                } else if Some(item.name) == item_name {
                    code.related.get_or_insert(item.start..line.end);
                } else {
                    code.unrelated_end = Some(line.end);
                }
            }
            last_line_end = line.end;
        }

        if let Some(item) = open_item {
            code.add_fragment(item.start..last_line_end);
        }
        code
    }

    fn add_fragment(&mut self, lines: Range<usize>) {
        self.fragments.get_or_insert(lines.clone()).end = lines.end;
    }

    pub(super) const fn last_unrelated_end(&self) -> Option<usize> {
        self.unrelated_end
    }

    /// Returns the end of the unrelated code in `gap`, including the rest of a paragraph that touches no item below.
    pub(super) fn unrelated_end(&self, doc: &TokenDocument, gap: &ItemGap) -> Option<usize> {
        let end = self.unrelated_end?;
        Some(gap.blank_lines(doc).find(|&blank_line| blank_line >= end).unwrap_or(end))
    }

    /// Checks whether the related code can't move with its item without taking unrelated code along.
    pub(super) fn has_related_above_unrelated(&self) -> bool {
        let related_end = self.related.as_ref().map(|lines| lines.end);
        related_end.zip(self.unrelated_end).is_some_and(|(related, other)| related <= other)
    }

    pub(super) fn has_related_before(&self, token: usize) -> bool {
        self.related.as_ref().is_some_and(|lines| lines.start < token)
    }
}

impl<'a> OpenItem<'a> {
    /// Returns the item that starts in a `line` of a comment. Prose like `0 = unlimited` starts none.
    fn at(line: &'a str, start: usize) -> Option<Self> {
        // Fast path: most comments are prose, and don't have to be lexed.
        if !line.contains(['=', '{']) {
            return None;
        }

        let tokens = lex(line);
        let (first, rest) = tokens.split_first()?;
        let name = first.text(line);
        let is_name =
            first.kind == TokenKind::Identifier && !matches!(name, "true" | "false" | "null");
        let is_attribute = rest.first().is_some_and(|next| next.kind == TokenKind::Equal)
            && !ends_in_prose(rest, line);

        (is_name && (is_attribute || continues_block_header(rest))).then_some(Self {
            name,
            start,
            open_brackets: 0,
            heredoc: None,
        })
    }

    fn read_line(&mut self, line: &'a str) {
        if let Some(marker) = self.heredoc {
            self.heredoc = (line != marker).then_some(marker);
            return;
        }

        self.open_brackets += lex(line).iter().map(|token| token.kind.nesting()).sum::<i32>();
        self.heredoc =
            line.rsplit_once("<<").map(|(_, marker)| marker.trim_start_matches('-')).filter(
                |marker| matches!(lex(marker)[..], [Token { kind: TokenKind::Identifier, .. }]),
            );
    }

    const fn is_open(&self) -> bool {
        self.open_brackets > 0 || self.heredoc.is_some()
    }
}

/// Checks the `tokens` of a `line` for what no value has: two words in a row, or the end of a bracket that isn't open.
///
/// ```hcl
/// # size = 0 would stop the service
/// # workers = 4 (the default on big hosts)
/// # workers = 4) and a pool for each
/// ```
fn ends_in_prose(tokens: &[Token], line: &str) -> bool {
    use TokenKind::{Identifier, OpenBrace, OpenBracket, OpenDirective};

    // `[for s in var.subnets : s.id]` and `"%{ if on }…"` do have such words.
    let has_keywords = tokens.array_windows().any(|[open, word]| match open.kind {
        OpenBrace | OpenBracket => word.text(line) == "for",
        kind => kind == OpenDirective,
    });

    let mut depth = 0;
    tokens.array_windows().any(|[token, next]| {
        depth += next.kind.nesting();
        let are_words = token.kind == Identifier && next.kind == Identifier;
        depth < 0 || (are_words && (depth == 0 || !has_keywords))
    })
}

/// Checks whether the tokens after a name are labels and the start of a body, unlike in `use the {default} size`.
fn continues_block_header(tokens: &[Token]) -> bool {
    use TokenKind::{CloseBrace, CloseQuote, Equal, Identifier, OpenBrace, OpenQuote, QuotedText};

    let is_label =
        |kind: &TokenKind| matches!(kind, Identifier | OpenQuote | QuotedText | CloseQuote);
    let kinds = tokens.iter().map(|token| token.kind).filter(|kind| !kind.is_comment());
    let rest: Vec<TokenKind> = kinds.skip_while(is_label).take(3).collect();
    matches!(rest[..], [OpenBrace] | [OpenBrace, CloseBrace] | [OpenBrace, Identifier, Equal])
}

/// Checks for a line like `}` or `]),`.
fn only_closes_brackets(line: &str) -> bool {
    line.starts_with(['}', ']', ')']) && line.chars().all(|c| "}]), ".contains(c))
}
