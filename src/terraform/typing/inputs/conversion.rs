//! Converts the value of an attribute to a type, and finds the place of each part that does not fit.

use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::Node;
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
        let key_span = path.last().and_then(|key| key_before(text, value_span, key));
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

/// Returns the span of `key` if it is written right before the value at `span`.
fn key_before(text: &str, span: Span, key: &Key) -> Option<Span> {
    let Key::Name(name) = key else { return None };
    let before = text[..span.start as usize].trim_end().strip_suffix(['=', ':'])?;
    let before_key = before.trim_end().trim_end_matches('"').strip_suffix(&**name)?;

    // The name can be the end of a longer key.
    if before_key.ends_with(|c: char| c.is_alphanumeric() || c == '_' || c == '-') {
        return None;
    }
    Some(Span::new(before_key.len(), before_key.len() + name.len()))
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
