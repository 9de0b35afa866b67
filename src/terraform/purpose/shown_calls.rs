//! Finds the `module` blocks in a text for people. Such examples have `...` and placeholders, so they are read line by line.

use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::types::Type;

pub(crate) struct ShownCall {
    /// Its lines in the text.
    pub(crate) span: Span,
    pub(crate) name: String,
    pub(super) arguments: Vec<Assignment>,
}

#[derive(PartialEq, Eq)]
pub(super) struct Assignment {
    pub(super) name: String,
    /// The rest of the line after the `=`.
    value: String,
}

impl ShownCall {
    pub(crate) fn all(text: &str) -> Vec<Self> {
        let mut calls = Vec::new();
        let (mut depth, mut end) = (0, 0);
        for whole in text.split_inclusive('\n') {
            let span = Span::new(end, end + whole.len());
            end += whole.len();

            // A block can be in a quotation.
            let line = whole.trim_start_matches([' ', '\t', '>']);
            let header = line.strip_prefix("module ").and_then(|rest| rest.split_once('{'));
            if let Some((label, _)) = header.filter(|(label, _)| depth == 0 && !label.contains('='))
            {
                let name = label.trim_matches([' ', '"']).to_owned();
                calls.push(Self { span, name, arguments: Vec::new() });
            } else if depth > 0
                && !line.starts_with("```")
                && let Some(call) = calls.last_mut()
            {
                call.span.end = span.end;
                call.arguments.extend(Assignment::in_line(line).filter(|_| depth == 1));
            } else {
                depth = 0;
                continue;
            }

            let tokens = lex(line);
            let count = |kind| tokens.iter().filter(|token| token.kind == kind).count();
            depth =
                (depth + count(TokenKind::OpenBrace)).saturating_sub(count(TokenKind::CloseBrace));
        }
        calls
    }

    pub(super) fn source(&self) -> &str {
        let source = self.arguments.iter().find(|argument| argument.name == "source");
        source.and_then(|source| source.value.split('"').nth(1)).unwrap_or_default()
    }
}

impl Assignment {
    /// Reads `name = value` or `"name": value`. It can be commented out, as optional inputs often are.
    pub(super) fn in_line(line: &str) -> Option<Self> {
        let (name, value) =
            line.trim_start_matches([' ', '\t', '#', '/']).split_once(['=', ':'])?;
        Some(Self {
            name: name.trim().trim_matches('"').to_owned(),
            value: value.trim().to_owned(),
        })
    }

    /// Returns `None` for a reference, a call, `null` or a placeholder.
    pub(super) fn literal_type(&self) -> Option<Type> {
        let first_word = self.value.split(|c: char| !c.is_alphanumeric() && c != '_').next()?;

        Some(match self.value.chars().next()? {
            '"' => Type::STRING,
            '[' => Type::tuple([]),
            '{' => Type::object([]),
            '-' | '0'..='9' => Type::NUMBER,
            _ if self.value.starts_with("<<") => Type::STRING,
            _ if matches!(first_word, "true" | "false") => Type::BOOL,
            _ => return None,
        })
    }
}
