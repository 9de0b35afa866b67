//! Converts the value of an attribute to a type, and finds the place of each part that does not fit.

use super::Checked;
use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::misspellings::dropped_key;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{
    Certainty, Key, Marks, Mismatch, Problem, Type, convert, misspelled_attributes,
};
use std::borrow::Cow;

/// The place where a value is written.
pub(crate) struct Written<'a> {
    /// The name of the variable or the argument that gets the value.
    pub(crate) name: Cow<'a, str>,
    pub(crate) span: Span,
    /// The text of the file and the syntax of the value, in which its parts can be found.
    pub(crate) syntax: Option<(&'a str, ValueRef<'a>)>,
}

impl<'a> Written<'a> {
    pub(crate) fn of(attribute: Node<'a>) -> Self {
        let syntax = attribute.value().map(|value| (attribute.document().text(), value));
        Self { name: attribute.name(), span: attribute.value_span(), syntax }
    }

    /// Converts the value to `target`. The problems are the parts that do not fit, and the misspelled
    /// attributes that the conversion drops.
    pub(crate) fn convert(&self, value: &Type, target: &Type) -> Checked {
        // Messages must not show the keys of a secret.
        let is_secret = value.all_marks().has(Marks::SECRET);
        let name_of = |path: &[Key]| {
            format!("{}{}", self.name, Key::written(if is_secret { &[] } else { path }))
        };

        let mut checked = Checked::default();
        let misspelled = if is_secret { Vec::new() } else { misspelled_attributes(value, target) };
        for (path, suggestion) in misspelled {
            let diagnostic = match self.syntax {
                Some((text, whole)) => dropped_key(&self.name, text, whole, &path, &suggestion),
                None => unknown_attribute::dropped(self.span, &name_of(&path), &suggestion, false),
            };
            checked.problems.push(Problem::mistake(diagnostic));
        }

        match convert(value, target) {
            Ok(converted) => checked.value = Some(converted),
            Err(mismatches) => {
                for Mismatch { path, reason, is_certain, .. } in &mismatches {
                    let diagnostic =
                        wrong_type::mismatch(self.span_of(path), &name_of(path), reason, None);
                    let certainty =
                        if *is_certain { Certainty::Always } else { Certainty::Possible };
                    checked.problems.push(Problem::failure(certainty, diagnostic));
                }
            }
        }

        for problem in &mut checked.problems {
            if is_secret {
                problem.diagnostic.text_mut().mark_as_quoting_no_secret();
            }
        }
        checked
    }

    /// Returns the span of a part of the value.
    fn span_of(&self, path: &[Key]) -> Span {
        self.syntax.map_or(self.span, |(text, whole)| place(text, whole, &Step::path(path)))
    }
}

impl Evaluator<'_> {
    /// Converts the value of an attribute to `target`, and reports the parts that do not fit.
    pub(in crate::terraform::typing) fn convert_or_report(
        &mut self,
        attribute: Node<'_>,
        value: &Type,
        target: &Type,
    ) -> Option<Type> {
        let Checked { value, problems, .. } = Written::of(attribute).convert(value, target);
        for problem in problems {
            self.report_problem(problem);
        }
        value
    }
}
