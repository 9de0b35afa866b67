//! A cursor over the tokens of a file, for finding the code that a comment applies to.
//!
//! It caches the results of its searches, so that the time stays linear however many suppressions
//! there are.
//!
//! *Code* is any token but a comment or a line break. An *element* is an entry in brackets, such as `f(1, 2)` in
//! `[f(1, 2), 3]`. Tokens are identified by their indexes.

use crate::syntax::token::{Token, TokenKind};

/// A cursor that moves forward through the tokens of a file.
pub(super) struct TokenCursor<'a> {
    tokens: &'a [Token],
    /// Index of the last passed token that is not a block comment.
    previous: Option<usize>,
    /// The kind of the last passed token that is neither a comment nor a line break.
    previous_code: Option<TokenKind>,
    brackets: BracketStack,
    cache: SearchCache,
}

/// The brackets around the current token, and how the current line has changed them.
///
/// ```hcl
/// rules = [{
///   port = 80
/// }, { # `[` is from an earlier line, the first `{` is closed on this line, and the second is opened on it
/// ```
#[derive(Default)]
struct BracketStack {
    /// The open brackets, from the outside to the inside.
    open: Vec<OpenBracket>,
    /// The number of `open` brackets that were opened on earlier lines.
    from_earlier_lines: usize,
    /// The index of the outermost bracket that was opened on an earlier line, and closed on this line.
    closed_on_line: Option<usize>,
}

impl BracketStack {
    /// Moves past the token at `index`.
    fn advance(&mut self, index: usize, kind: TokenKind) {
        if kind.opens() {
            self.open.push(OpenBracket { index, element_end: 0 });
        } else if kind.closes() {
            let closed = self.open.pop();
            if self.open.len() < self.from_earlier_lines {
                self.from_earlier_lines = self.open.len();
                self.closed_on_line = closed.map(|bracket| bracket.index);
            }
        } else if kind.ends_line() {
            self.from_earlier_lines = self.open.len();
            self.closed_on_line = None;
        }
    }

    /// Returns the index of the outermost bracket that the current line has left open.
    fn opened_on_line(&self) -> Option<usize> {
        Some(self.open.get(self.from_earlier_lines)?.index)
    }
}

/// The results of earlier searches of a [`TokenCursor`].
#[derive(Default)]
struct SearchCache {
    /// The result of [`match_brackets`], which is computed on demand.
    closing_brackets: Option<Vec<usize>>,
    /// The token at which [`TokenCursor::next_code`] stopped last.
    next_code: usize,
    /// The last call of [`TokenCursor::end_with_comments`].
    end: Option<CachedCall<u32>>,
    /// The last call of [`TokenCursor::end_of_line_with_brackets`].
    line_end: Option<CachedCall<usize>>,
}

/// The result of a search that has started at a token.
struct CachedCall<T> {
    token: usize,
    result: T,
}

/// A bracket that is not closed at the current token.
struct OpenBracket {
    /// The index of its token.
    index: usize,
    /// The last result of [`TokenCursor::end_of_element`] in this bracket.
    element_end: usize,
}

impl<'a> TokenCursor<'a> {
    /// Creates a cursor at the first token.
    pub(super) fn new(tokens: &'a [Token]) -> Self {
        Self {
            tokens,
            previous: None,
            previous_code: None,
            brackets: BracketStack::default(),
            cache: SearchCache::default(),
        }
    }

    /// Moves past the token at `index`, which must be the current one.
    pub(super) fn advance(&mut self, index: usize) {
        let kind = self.tokens[index].kind;
        if kind != TokenKind::BlockComment {
            self.previous = Some(index);
        }
        if !kind.is_comment() && kind != TokenKind::Newline {
            self.previous_code = Some(kind);
        }
        self.brackets.advance(index, kind);
    }

    /// Returns the index of the first bracket on an earlier line that the current line has closed.
    pub(super) const fn start_of_brackets_closed_on_line(&self) -> Option<usize> {
        self.brackets.closed_on_line
    }

    /// Returns the index of the token that closes all brackets which the current line has left open.
    pub(super) fn end_of_brackets_opened_on_line(&mut self) -> Option<usize> {
        let outermost = self.brackets.opened_on_line()?;
        let closing = self.closing_bracket(outermost);
        let is_closed = closing < self.tokens.len();
        if is_closed { Some(closing) } else { None }
    }

    /// Returns the index of the bracket that closes the bracket at `opening`, or else the number of tokens.
    fn closing_bracket(&mut self, opening: usize) -> usize {
        self.cache.closing_brackets.get_or_insert_with(|| match_brackets(self.tokens))[opening]
    }

    /// Returns the index of the previous token on the same line that is not a comment.
    pub(super) fn previous_code_on_line(&self) -> Option<usize> {
        let previous = self.previous?;
        if self.tokens[previous].kind.ends_line() { None } else { Some(previous) }
    }

    /// Returns the index of the first token after `index` that is neither a comment nor a line
    /// break. `index` must not decrease between calls.
    pub(super) fn next_code(&mut self, index: usize) -> Option<usize> {
        self.cache.next_code = self.cache.next_code.max(index + 1);
        while let Some(token) = self.tokens.get(self.cache.next_code) {
            if !token.kind.is_comment() && token.kind != TokenKind::Newline {
                return Some(self.cache.next_code);
            }
            self.cache.next_code += 1;
        }
        None
    }

    /// Returns the end offset of the code before the token `end`, including comments after it on
    /// its line.
    pub(super) fn end_with_comments(&mut self, end: usize, text: &str) -> u32 {
        if let Some(cached) = &self.cache.end
            && cached.token == end
        {
            return cached.result;
        }

        let mut last = end.saturating_sub(1);
        while let Some(next) = self.tokens.get(last + 1)
            && next.kind.is_comment()
            && !self.tokens[last].kind.ends_line()
        {
            last += 1;
        }

        let offset = self.tokens.get(last).map_or(text.len() as u32, |token| token.span.end);
        self.cache.end = Some(CachedCall { token: end, result: offset });
        offset
    }

    /// Checks whether the next code starts an element of the innermost open bracket.
    pub(super) fn is_at_start_of_element(&self) -> bool {
        let follows_separator =
            self.previous_code.is_some_and(|kind| kind.opens() || kind == TokenKind::Comma);
        follows_separator || self.is_in_object()
    }

    fn is_in_object(&self) -> bool {
        let innermost = self.brackets.open.last();
        innermost.is_some_and(|bracket| self.tokens[bracket.index].kind == TokenKind::OpenBrace)
    }

    /// Returns the index of the last token in the line of `start`, where all brackets count as one line.
    pub(super) fn end_of_line_with_brackets(&mut self, start: usize) -> usize {
        if let Some(cached) = &self.cache.line_end
            && cached.token == start
        {
            return cached.result;
        }

        let mut index = start;
        while let Some(token) = self.tokens.get(index)
            && !token.kind.ends_line()
        {
            if token.kind.opens() {
                index = self.closing_bracket(index);
            }
            index += 1;
        }

        let end = index.min(self.tokens.len() - 1);
        self.cache.line_end = Some(CachedCall { token: start, result: end });
        end
    }

    /// Returns the index after the element that begins with the token `start`, and after its comma.
    pub(super) fn end_of_element(&mut self, start: usize) -> usize {
        if let Some(bracket) = self.brackets.open.last()
            && start < bracket.element_end
        {
            return bracket.element_end;
        }

        let end = self.find_end_of_element(start);
        if let Some(bracket) = self.brackets.open.last_mut() {
            bracket.element_end = end;
        }
        end
    }

    fn find_end_of_element(&mut self, start: usize) -> usize {
        let is_in_object = self.is_in_object();

        let mut index = start;
        while let Some(token) = self.tokens.get(index) {
            match token.kind {
                kind if kind.closes() => return index,
                kind if kind.opens() => index = self.closing_bracket(index),
                TokenKind::Comma => return index + 1,
                // In an object, a line break also ends an element.
                kind if is_in_object && kind.ends_line() => return index,
                _ => {}
            }
            index += 1;
        }
        self.tokens.len()
    }
}

/// Returns, for each opening bracket, the index of its closing bracket, or the number of tokens if it
/// is not closed.
fn match_brackets(tokens: &[Token]) -> Vec<usize> {
    let mut closing = vec![tokens.len(); tokens.len()];
    let mut open = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        if token.kind.opens() {
            open.push(index);
        } else if token.kind.closes()
            && let Some(opening) = open.pop()
        {
            closing[opening] = index;
        }
    }
    closing
}
