//! Converts the value of an attribute to a type, and finds the place of each part that does not fit.

use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::typing::checker::Checker;
use crate::types::{Certainty, Key, Marks, Problem, Type, convert, misspelled_attributes};

/// The result of converting the value of an attribute.
pub(in crate::terraform::typing) struct Conversion {
    /// The converted value, unless it does not fit.
    value: Option<Type>,
    pub(in crate::terraform::typing) problems: Vec<Problem>,
}

/// Converts the `value` of an attribute to `target`. The problems are the parts that do not fit, and the
/// misspelled attributes that the conversion drops.
pub(in crate::terraform::typing) fn convert_attribute(
    attribute: Node<'_>,
    value: &Type,
    target: &Type,
) -> Conversion {
    let text = attribute.document().text();
    let is_secret = value.all_marks().has(Marks::SECRET);
    let span_of = |path: &[Key]| match attribute.value() {
        Some(whole) => place(text, whole, &Step::path(path)),
        None => attribute.name_span(),
    };
    // Messages must not show the keys of a secret.
    let name_of = |path: &[Key]| {
        format!("{}{}", attribute.name(), Key::written(if is_secret { &[] } else { path }))
    };

    let mut problems = Vec::new();
    let misspelled = if is_secret { Vec::new() } else { misspelled_attributes(value, target) };
    for (path, suggestion) in misspelled {
        let value_span = span_of(&path);
        let key_span = path.last().and_then(|key| key_before(attribute, value_span, key));
        let diagnostic = unknown_attribute::dropped(
            key_span.unwrap_or(value_span),
            &name_of(&path),
            &suggestion,
            key_span.is_some(),
        );
        problems.push(Problem {
            diagnostic,
            certainty: Certainty::Always,
            is_reported_in_try: true,
        });
    }

    let mismatches = match convert(value, target) {
        Ok(converted) => return Conversion { value: Some(converted), problems },
        Err(mismatches) => mismatches,
    };
    for mismatch in &mismatches {
        let path = &mismatch.path;
        let diagnostic =
            wrong_type::mismatch(span_of(path), &name_of(path), &mismatch.reason, None);
        let certainty = if mismatch.is_certain { Certainty::Always } else { Certainty::Possible };
        problems.push(Problem { diagnostic, certainty, is_reported_in_try: false });
    }
    Conversion { value: None, problems }
}

/// Returns the span of `key`, without quotes, if it is written right before the part of `attribute` at `span`.
fn key_before(attribute: Node<'_>, span: Span, key: &Key) -> Option<Span> {
    let Key::Name(name) = key else { return None };
    let start = attribute.value_span().start;
    let source = attribute.text(Span { start, end: span.start });

    // Both syntaxes have the same tokens here.
    let is_word = |token: &Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, TokenKind::CloseQuote | TokenKind::CloseParen)
    };
    let mut before = lex(source).into_iter().rev().filter(is_word);
    let (separator, written) = (before.next()?, before.next()?);

    let is_key = matches!(separator.kind, TokenKind::Equal | TokenKind::Colon)
        && written.text(source) == &**name;
    is_key.then(|| written.span.shifted(start))
}

impl Checker<'_> {
    /// Converts the value of an attribute to `target`, and reports the parts that do not fit.
    pub(in crate::terraform::typing) fn convert_or_report(
        &mut self,
        attribute: Node<'_>,
        value: &Type,
        target: &Type,
    ) -> Option<Type> {
        let Conversion { value, problems } = convert_attribute(attribute, value, target);
        for problem in problems {
            self.report_problem(problem);
        }
        value
    }
}
