//! The grammar of HCL 1, which Vault, Consul and the agent of Nomad still read.
//!
//! It has no expressions. Unlike HCL 2, it allows quoted names, commas after items, several items in
//! a line, and blocks in objects:
//!
//! ```hcl
//! "listener" "tcp" { address = "127.0.0.1:8200", tls_disable = 1 }
//! ```

mod signatures;
mod strings;

use super::lexer::lex;
use super::literal::is_trivia;
use super::token::{Token, TokenKind};
use super::validator::MAX_ERRORS;
use crate::span::Span;
use foldhash::HashSet;
use signatures::{has_consul_signature, has_signature};
use strings::with_plain_strings;

/// Maximum nesting depth of a text that is recognized.
const MAX_DEPTH: usize = 64;

/// An attribute or a block. HCL 1 makes no difference between `a { … }` and `a = { … }`.
pub(crate) struct Item<'a> {
    /// The name without quotes.
    name: &'a str,
    name_span: Span,
    /// Its first label, without quotes.
    label: Option<&'a str>,
    /// Whether its value is in braces.
    is_object: bool,
    /// The content of its value, if that is a quoted string.
    string: Option<&'a str>,
    /// The items in its braces. For a list, these are the items of all its objects.
    children: Vec<Self>,
}

/// Returns the top-level items if `text` is valid HCL 1, and that explains the `errors` that it has as HCL 2.
pub(crate) fn parse<'a>(text: &'a str, hcl2_errors: &[Span]) -> Option<Vec<Item<'a>>> {
    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));

    let mut error_starts: Vec<u32> = hcl2_errors.iter().map(|error| error.start).collect();
    error_starts.sort_unstable();

    let mut parser = Hcl1Parser { text, error_starts, rest: &tokens, depth: 0 };
    let items = parser.parse_items().ok()?;
    parser.rest.is_empty().then_some(items)
}

/// Checks whether `text` has `errors` as HCL 2, and HCL 1 explains them.
pub(crate) fn explains(text: &str, errors: &[Span]) -> bool {
    !errors.is_empty() && parse(text, errors).is_some()
}

/// Checks whether `text` is valid HCL 1.
pub(crate) fn is_valid(text: &str) -> bool {
    parse(text, &[]).is_some()
}

/// Checks whether `text` is valid HCL 1 and has a signature. Its strings may have anything that HCL 1 accepts.
pub(crate) fn is_for_known_program(text: &str) -> bool {
    let Some(text) = with_plain_strings(text) else { return false };
    parse(&text, &[]).is_some_and(|items| has_signature(&items))
}

/// Returns the sorted name spans of the top-level objects that may be repeated, as in `services = { … }`. Only Consul
/// reads all of them: Vault and Nomad reject a repeated attribute.
pub(crate) fn repeatable_objects(text: &str) -> Vec<Span> {
    let Some(text) = with_plain_strings(text) else { return Vec::new() };
    let items = parse(&text, &[]).filter(|items| has_consul_signature(items)).unwrap_or_default();
    let other_names: HashSet<&str> =
        items.iter().filter(|item| !item.is_object).map(|item| item.name).collect();
    items
        .iter()
        .filter(|item| !other_names.contains(item.name))
        .map(|item| item.name_span)
        .collect()
}

/// Checks whether all `errors` in HCL 2 are slips that HCL 1 happens to accept: a stray comma, two attributes on a
/// line, needless quotes around a name, or a `{` or a value on the line below its name. Several items in a one-line
/// block are usual in HCL 1.
pub(crate) fn are_typical_slips(text: &str, errors: &[Span]) -> bool {
    let mut tokens = lex(text);
    tokens.retain(|token| token.kind != TokenKind::BlockComment);
    let is_in_one_line_block = mark_one_line_blocks(&tokens);

    // An error beyond the limit only says that there are too many.
    let positions: Vec<usize> = errors
        .iter()
        .take(MAX_ERRORS)
        .map(|error| tokens.partition_point(|token| token.span.end <= error.start))
        .collect();

    // With a comment between a block's header and its `{`, the end of the header is a second error.
    let precedes_rejected_brace = |position: usize| {
        let next_code = (position..tokens.len()).find(|index| !tokens[*index].kind.ends_line());
        next_code.is_some_and(|next| {
            next > position
                && tokens[next].kind == TokenKind::OpenBrace
                && positions.contains(&next)
        })
    };

    positions.iter().all(|&position| {
        precedes_rejected_brace(position)
            || (is_slip_at(text, &tokens, position) && !is_in_one_line_block[position])
    })
}

fn is_slip_at(text: &str, tokens: &[Token], position: usize) -> bool {
    use TokenKind::{CloseQuote, Comma, Equal, Identifier, OpenBrace, OpenQuote};

    let previous = tokens[..position].last().map(|token| token.kind);
    match &tokens[position..] {
        [Token { kind: Comma, .. }, ..]
        | [Token { kind: Identifier, .. }, Token { kind: Equal, .. }, ..] => true,
        // A name like `"driver.allowlist"` needs its quotes. After another name, this is a label inside an object.
        [Token { kind: OpenQuote, .. }, name, Token { kind: CloseQuote, .. }, next, ..] => {
            let starts_item = next.kind == Equal || previous.is_none_or(TokenKind::ends_line);
            starts_item && is_identifier(name.text(text))
        }
        // On the line of its name, a rejected `{` starts a block inside an object.
        [Token { kind: OpenBrace, .. }, ..] => previous.is_some_and(TokenKind::ends_line),
        [next, ..] => next.kind.ends_line() && previous == Some(Equal),
        [] => false,
    }
}

fn is_identifier(name: &str) -> bool {
    matches!(lex(name)[..], [token] if token.kind == TokenKind::Identifier && token.text(name) == name)
}

/// Returns for each token whether the innermost bracket around it has code after it on the same line.
fn mark_one_line_blocks(tokens: &[Token]) -> Vec<bool> {
    let mut open_brackets = Vec::new();
    let mut marks = Vec::with_capacity(tokens.len());
    for (index, token) in tokens.iter().enumerate() {
        marks.push(open_brackets.last() == Some(&true));

        if token.kind.opens() {
            open_brackets.push(tokens.get(index + 1).is_some_and(|next| !next.kind.ends_line()));
        } else if token.kind.closes() {
            open_brackets.pop();
        }
    }
    marks
}

/// The error for a text that is not recognized as HCL 1.
struct NotHcl1;

/// A recursive descent parser that only keeps the names of items, and their strings.
struct Hcl1Parser<'a, 't> {
    text: &'a str,
    /// The sorted offsets of the syntax errors that the text has as HCL 2.
    error_starts: Vec<u32>,
    /// The tokens that have not been read yet, without comments and line breaks.
    rest: &'t [Token],
    /// The number of open braces and brackets.
    depth: usize,
}

impl<'a> Hcl1Parser<'a, '_> {
    /// Parses the items of the document, of a block or of an object.
    fn parse_items(&mut self) -> Result<Vec<Item<'a>>, NotHcl1> {
        let mut items = Vec::new();
        while !matches!(self.peek(), None | Some(TokenKind::CloseBrace)) {
            items.push(self.parse_item()?);
            self.eat(TokenKind::Comma);
        }
        Ok(items)
    }

    /// Parses `name = value` or `name "label" { … }`.
    fn parse_item(&mut self) -> Result<Item<'a>, NotHcl1> {
        let name = self.check_name()?;

        let mut header = name;
        let mut first_label = None;
        if !self.eat(TokenKind::Equal) {
            while self.peek() != Some(TokenKind::OpenBrace) {
                let label = self.check_name()?;
                first_label.get_or_insert(label);
                header = header.to(label);
            }
        }

        // An attribute without its `=` would otherwise count as a part of the next block.
        if self.spans_lines(header) {
            return Err(NotHcl1);
        }

        let mut item = Item {
            name: self.unquoted(name),
            name_span: name,
            label: first_label.map(|label| self.unquoted(label)),
            is_object: self.peek() == Some(TokenKind::OpenBrace),
            string: None,
            children: Vec::new(),
        };
        self.parse_value(&mut item)?;
        Ok(item)
    }

    /// Checks `"name"`, `dotted.name`, or `version_1.9`, and returns its span.
    fn check_name(&mut self) -> Result<Span, NotHcl1> {
        use TokenKind::{Dot, Identifier, Minus, Number};

        if self.peek() == Some(TokenKind::OpenQuote) {
            return self.check_quoted_string();
        }

        let mut name = self.expect(Identifier)?.span;
        while let Some(next) = self.rest.first()
            && next.span.start == name.end
            && matches!(next.kind, Dot | Identifier | Minus | Number)
        {
            name = name.to(self.bump()?.span);
        }

        // HCL 1 accepts a trailing dot, but that is always a typo.
        if self.text[name.range()].ends_with('.') { Err(NotHcl1) } else { Ok(name) }
    }

    /// Parses the value of an `item`, or an element of that value.
    fn parse_value(&mut self, item: &mut Item<'a>) -> Result<(), NotHcl1> {
        match self.peek().ok_or(NotHcl1)? {
            TokenKind::OpenQuote => {
                let string = self.check_quoted_string()?;
                item.string = Some(self.unquoted(string));
            }
            TokenKind::OpenHeredoc => {
                self.check_template(TokenKind::OpenHeredoc, TokenKind::CloseHeredoc)?;
            }
            TokenKind::OpenBrace => {
                self.open_bracket()?;
                item.children.extend(self.parse_items()?);
                self.close_bracket(TokenKind::CloseBrace)?;
            }
            TokenKind::OpenBracket => {
                self.open_bracket()?;
                self.parse_elements(item)?;
                self.close_bracket(TokenKind::CloseBracket)?;
            }
            TokenKind::Identifier => {
                let word = self.bump()?.text(self.text);
                if !matches!(word, "true" | "false") {
                    return Err(NotHcl1);
                }
            }
            _ => self.check_number()?,
        }
        Ok(())
    }

    fn parse_elements(&mut self, item: &mut Item<'a>) -> Result<(), NotHcl1> {
        while self.peek() != Some(TokenKind::CloseBracket) {
            self.parse_value(item)?;
            if !self.eat(TokenKind::Comma) {
                break;
            }
        }
        item.string = None;
        Ok(())
    }

    /// Checks a number. HCL 2 lacks `.25` and `0x1F`, so each of these has two tokens.
    fn check_number(&mut self) -> Result<(), NotHcl1> {
        if let [first, second, rest @ ..] = self.rest
            && matches!(first.kind, TokenKind::Dot | TokenKind::Number)
            && is_number_of_hcl1(&self.text[first.span.to(second.span).range()])
        {
            self.rest = rest;
            return Ok(());
        }

        self.eat(TokenKind::Minus);
        self.expect(TokenKind::Number).map(drop)
    }

    fn check_quoted_string(&mut self) -> Result<Span, NotHcl1> {
        let span = self.check_template(TokenKind::OpenQuote, TokenKind::CloseQuote)?;
        if self.spans_lines(span) { Err(NotHcl1) } else { Ok(span) }
    }

    /// Checks a string or a heredoc with the strings in its interpolations, and returns its span.
    fn check_template(&mut self, open: TokenKind, close: TokenKind) -> Result<Span, NotHcl1> {
        let mut span = self.expect(open)?.span;
        let mut open_templates = 1_usize;
        while open_templates > 0 {
            let token = self.bump()?;
            if token.kind == open {
                open_templates += 1;
            } else if token.kind == close {
                open_templates -= 1;
            }
            span = span.to(token.span);
        }

        // HCL 1 does not read interpolations, so it would accept any typo in them.
        let next_error = self.error_starts.partition_point(|start| *start <= span.start);
        let has_error = self.error_starts.get(next_error).is_some_and(|start| *start < span.end);
        if has_error { Err(NotHcl1) } else { Ok(span) }
    }

    fn open_bracket(&mut self) -> Result<(), NotHcl1> {
        self.bump()?;
        self.depth += 1;
        if self.depth > MAX_DEPTH { Err(NotHcl1) } else { Ok(()) }
    }

    fn close_bracket(&mut self, close: TokenKind) -> Result<(), NotHcl1> {
        self.expect(close)?;
        self.depth -= 1;
        Ok(())
    }

    fn unquoted(&self, span: Span) -> &'a str {
        self.text[span.range()].trim_matches('"')
    }

    fn spans_lines(&self, span: Span) -> bool {
        self.text[span.range()].contains('\n')
    }

    fn peek(&self) -> Option<TokenKind> {
        self.rest.first().map(|token| token.kind)
    }

    /// Consumes the next token, and fails at the end of the text.
    fn bump(&mut self) -> Result<Token, NotHcl1> {
        let (token, rest) = self.rest.split_first().ok_or(NotHcl1)?;
        self.rest = rest;
        Ok(*token)
    }

    /// Consumes the next token if it is of this kind, and fails otherwise.
    fn expect(&mut self, kind: TokenKind) -> Result<Token, NotHcl1> {
        if self.peek() == Some(kind) { self.bump() } else { Err(NotHcl1) }
    }

    /// Consumes the next token if it is of this kind.
    fn eat(&mut self, kind: TokenKind) -> bool {
        self.expect(kind).is_ok()
    }
}

/// Checks for a number like `.25` or `0x1F`.
fn is_number_of_hcl1(word: &str) -> bool {
    if let Some(digits) = word.strip_prefix("0x").or_else(|| word.strip_prefix("0X")) {
        return !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    }
    word.starts_with('.') && word.parse::<f64>().is_ok()
}
