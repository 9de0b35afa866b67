//! Constant strings: any constant expression in native syntax, plain strings in JSON.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::invalid_value::{self, not_constant};
use crate::semantic::condition::has_more_than_its_value;
use crate::semantic::eval::{self, Constant, NotConstant, StaticFault, Value};
use crate::span::Span;
use crate::syntax::escape::in_quotes;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{quoted, trimmed};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::{json, parse};
use std::borrow::Cow;
use std::fmt::Arguments;

/// Notation of a constant string.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Written {
    /// Quoted string.
    Quoted,
    /// Heredoc.
    Heredoc,
    /// Another expression that evaluates to the string.
    Computed,
}

/// Constant string and its source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Static<'t> {
    /// Span of the expression, including quotes.
    pub(crate) span: Span,
    /// Value of the string.
    pub(crate) value: Cow<'t, str>,
    /// Notation in the source.
    pub(crate) written: Written,
}

impl Static<'_> {
    /// Returns the span of the content, without quotes.
    pub(crate) fn inner(&self) -> Span {
        if self.written == Written::Quoted && self.span.len() >= 2 {
            return Span { start: self.span.start + 1, end: self.span.end - 1 };
        }
        self.span
    }
}

/// Returns the value of the constant string in `tokens` of a native file, or reports why it is not
/// one. `what` is the name of the attribute or item in messages.
pub(crate) fn static_native<'t>(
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
    match eval::source_string(source) {
        Ok(value) => {
            let written = if is_heredoc(tokens) { Written::Heredoc } else { Written::Computed };
            Some(Static { span, value: value.into(), written })
        }
        Err(fault) => {
            report.push(not_static(&fault, source, span, what));
            None
        }
    }
}

/// Checks whether `tokens` are a single heredoc.
fn is_heredoc(tokens: &[Token]) -> bool {
    let [first, inside @ .., last] = tokens else { return false };

    first.kind == TokenKind::OpenHeredoc
        && last.kind == TokenKind::CloseHeredoc
        && inside.iter().all(|token| token.kind != TokenKind::CloseHeredoc)
}

/// Returns the diagnostic for the expression `source` at `whole`, which is not a constant string.
fn not_static(fault: &StaticFault, source: &str, whole: Span, what: Arguments<'_>) -> Diagnostic {
    let add_quotes = |diagnostic: Diagnostic| {
        let diagnostic = diagnostic.help("add quotes");

        // version = 1.0
        let is_word = source.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
        if is_word {
            diagnostic.fix_from_help(Some(Edit::around(whole, "\"", "\"")))
        } else {
            diagnostic
        }
    };

    let span = match fault.span() {
        Some(part) if !part.is_empty() => part.shifted(whole.start),
        _ => whole,
    };

    match fault {
        StaticFault::SeveralParts { .. } => {
            let fix = constant_template(source).map(|literal| {
                Fix::safe("write the value as a plain string", [Edit::replace(whole, literal)])
            });
            not_constant(span, what, "a template").fix_if_any(fix)
        }
        StaticFault::NotString { value, .. } => {
            let diagnostic = not_constant(span, what, value.noun());
            match value {
                Value::Number(_) => add_quotes(diagnostic),
                // `prefix = false` is meant to turn the prefix off, and not to be the text `false`.
                Value::Bool(_) => diagnostic.help("write a string"),
                _ => diagnostic,
            }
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

/// Checks whether the `source` of a value refers to a name, as `"in ${zone}"` does.
pub(crate) fn refers_to_name(source: &str) -> bool {
    parse::expression(source)
        .is_some_and(|value| matches!(eval::evaluate(&value, source), Constant::NotConstant(_)))
}

/// Returns the literal for a template such as `"A ${"big"} net"`, if all of its parts are constant and it has
/// neither comments nor the sign of a mistake.
pub(super) fn constant_template(source: &str) -> Option<String> {
    let template = parse::expression(source)?;

    // `"v${1.10}"` was probably not meant to be `"v1.1"`.
    let loses_zero = |number: &str| number.contains('.') && number.ends_with('0');
    let mut numbers = lex(source).into_iter().filter(|token| token.kind == TokenKind::Number);
    if numbers.any(|number| loses_zero(number.text(source)))
        || has_more_than_its_value(&template, source)
    {
        return None;
    }

    match eval::evaluate(&template, source) {
        Constant::Known(Value::String(value)) => Some(in_quotes(&value)),
        _ => None,
    }
}

/// Returns the constant string in a value of the JSON file `text`, or reports why it is not one.
pub(crate) fn static_json<'t>(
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
