//! Constant strings: any constant expression in native syntax, plain strings in JSON.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::eval::{self, NotConstant, StaticFault, Value};
use crate::messages::invalid_value::{self, not_constant};
use crate::span::Span;
use crate::syntax::json;
use crate::syntax::literal::{quoted, trimmed};
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;
use std::fmt::Arguments;

/// Notation of a constant string.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Written {
    /// Quoted string.
    Quoted,
    /// Heredoc.
    Heredoc,
    /// Another expression that evaluates to the string.
    Computed,
}

/// Constant string and its source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Static<'t> {
    /// Span of the expression, including quotes.
    pub span: Span,
    /// Value of the string.
    pub value: Cow<'t, str>,
    /// Notation in the source.
    pub written: Written,
}

impl Static<'_> {
    /// Returns the span of the content, without quotes.
    pub fn inner(&self) -> Span {
        if self.written == Written::Quoted && self.span.len() >= 2 {
            return Span { start: self.span.start + 1, end: self.span.end - 1 };
        }
        self.span
    }
}

/// Returns the value of the constant string in `tokens` of a native file, or reports why it is not
/// one. `what` is the name of the attribute or item in messages.
pub fn static_native<'t>(
    text: &'t str,
    tokens: &[Token],
    what: Arguments<'_>,
    report: &mut Report,
) -> Option<Static<'t>> {
    let tokens = trimmed(tokens);
    let span = tokens.first()?.span.to(tokens.last()?.span);
    if let Some(value) = quoted(text, tokens) {
        return Some(Static { span, value, written: Written::Quoted });
    }

    let source = text.get(span.range())?;
    let heredoc = tokens.first()?.kind == TokenKind::OpenHeredoc
        && tokens.iter().position(|t| t.kind == TokenKind::CloseHeredoc) == Some(tokens.len() - 1);
    match eval::source_string(source) {
        Ok(value) => {
            let written = if heredoc { Written::Heredoc } else { Written::Computed };
            Some(Static { span, value: value.into(), written })
        }
        Err(fault) => {
            report.push(not_static(&fault, source, span, what));
            None
        }
    }
}

fn not_static(fault: &StaticFault, source: &str, whole: Span, what: Arguments<'_>) -> Diagnostic {
    let is_word = source.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
    let add_quotes = |diagnostic: Diagnostic| {
        diagnostic
            .help("add quotes")
            .fix_from_help(is_word.then(|| Edit::around(whole, "\"", "\"")))
    };

    let span = fault.span().map_or(whole, |within| within.shifted(whole.start));
    let span = if span.is_empty() { whole } else { span };
    match fault {
        StaticFault::SeveralParts { .. } => not_constant(span, what, "a template"),
        StaticFault::NotString { value, .. } => {
            let diagnostic = not_constant(span, what, value.noun());
            let is_literal = matches!(value, Value::Bool(_) | Value::Number(_));
            if is_literal { add_quotes(diagnostic) } else { diagnostic }
        }
        StaticFault::NotConstant(NotConstant { is_function: true, .. }) => {
            not_constant(span, what, "a function call")
        }
        StaticFault::NotConstant(NotConstant { name, .. }) => {
            let diagnostic = not_constant(span, what, &format!("variable `{name}`"));
            if span == whole { add_quotes(diagnostic) } else { diagnostic }
        }
        StaticFault::Error(error) => invalid_value::cannot_evaluate(span, what, &error.reason),
    }
}

/// Returns the constant string in a value of the JSON file `text`, or reports why it is not one.
pub fn static_json<'t>(
    text: &'t str,
    value: &json::Value,
    what: Arguments<'_>,
    report: &mut Report,
) -> Option<Static<'t>> {
    if let Some(string) = value.as_string() {
        let value = string.value(text);
        return Some(Static { span: string.span, value, written: Written::Quoted });
    }
    report.push(not_constant(value.span, what, value.noun()));
    None
}
