//! Finds the `module` blocks that a document such as a README shows.
//!
//! Such examples have `...` and placeholders, and are often not valid HCL. So they are read line by line.

use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;

/// A `module` block in a README or in a similar text.
pub(crate) struct ShownCall {
    /// The lines of the block in the text.
    pub(crate) span: Span,
    /// The label of the block.
    pub(crate) name: String,
    pub(super) arguments: Vec<ShownAssignment>,
}

impl ShownCall {
    /// Returns the `module` blocks in a text.
    pub(crate) fn find_all(text: &str) -> Vec<Self> {
        // Fast path: most READMEs have no call.
        if !text.contains("module ") {
            return Vec::new();
        }

        let mut calls: Vec<Self> = Vec::new();
        let mut offset = 0;

        // The number of open braces in the last call. It is zero outside of a call.
        let mut depth = 0;

        for full_line in text.split_inclusive('\n') {
            let span = Span::new(offset, offset + full_line.len());
            offset += full_line.len();

            // In a Markdown quotation, each line starts with `>`.
            let line = full_line.trim_start_matches([' ', '\t', '>']);

            if depth == 0 {
                let Some(name) = parse_header(line) else { continue };
                calls.push(Self { span, name: name.to_owned(), arguments: Vec::new() });
            } else if line.starts_with("```") {
                // The end of a code block also ends a call that lacks its closing brace.
                depth = 0;
                continue;
            } else if let Some(call) = calls.last_mut() {
                call.span.end = span.end;

                // Deeper lines belong to the values of arguments.
                if depth == 1 {
                    call.arguments.extend(ShownAssignment::parse_line(line));
                }
            }
            depth = depth_after(line, depth);
        }
        calls
    }

    /// Returns the text between the quotes of its `source`, or an empty string.
    pub(super) fn source(&self) -> &str {
        let source = self.arguments.iter().find(|argument| argument.name == "source");
        source.and_then(|source| source.value.split('"').nth(1)).unwrap_or_default()
    }
}

/// Returns `vpc` for the line `module "vpc" {`, but not for `module = {`.
fn parse_header(line: &str) -> Option<&str> {
    let (label, _) = line.strip_prefix("module ")?.split_once('{')?;
    if label.contains('=') {
        return None;
    }
    Some(label.trim_matches([' ', '"']))
}

/// Returns the number of open braces after a line, if `depth` braces are open before it.
fn depth_after(line: &str, depth: usize) -> usize {
    let tokens = lex(line);
    let count = |kind| tokens.iter().filter(|token| token.kind == kind).count();
    (depth + count(TokenKind::OpenBrace)).saturating_sub(count(TokenKind::CloseBrace))
}

/// A line of an example that gives a value to a name.
#[derive(PartialEq, Eq)]
pub(super) struct ShownAssignment {
    pub(super) name: String,
    /// The rest of the line after the `=`.
    value: String,
}

impl ShownAssignment {
    /// Reads `name = value` or `"name": value`. It can be commented out, as optional inputs often are.
    pub(super) fn parse_line(line: &str) -> Option<Self> {
        let (name, value) =
            line.trim_start_matches([' ', '\t', '#', '/']).split_once(['=', ':'])?;
        Some(Self {
            name: name.trim().trim_matches('"').to_owned(),
            value: value.trim().to_owned(),
        })
    }

    /// Returns the type that the start of the value shows, or `None` for a reference, a call, `null` or a placeholder.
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
