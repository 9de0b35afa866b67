//! Converts the value of an attribute to a type, and finds the place of each part that does not fit.

use super::CheckedValue;
use crate::diagnostic::{Diagnostic, QuotedCode};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::conversion_helps::FailedConversion;
use crate::schema::evaluate::place;
use crate::schema::misspellings::dropped_key;
use crate::schema::types::fit::Step;
use crate::semantic::types::{
    Certainty, FunctionTable, Marks, PathKey, STANDARD_FUNCTIONS, Type, TypeMismatch, TypeProblem,
    convert, misspelled_attributes,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use std::borrow::Cow;

/// The place where a value is written.
pub(crate) struct ValueSite<'a> {
    /// The name of the variable or the argument that gets the value.
    pub(crate) name: Cow<'a, str>,
    pub(crate) span: Span,
    /// The text of the file and the syntax of the value, which give the spans of its parts. Without them, each
    /// diagnostic points at the whole value.
    pub(crate) syntax: Option<(&'a str, ValueRef<'a>)>,
}

impl<'a> ValueSite<'a> {
    pub(crate) fn of(attribute: Node<'a>) -> Self {
        let syntax = attribute.value().map(|value| (attribute.document().text(), value));
        Self { name: attribute.name(), span: attribute.value_span(), syntax }
    }

    /// Converts the value to `target`. The problems are the parts that do not fit, and the misspelled
    /// attributes that the conversion drops.
    pub(crate) fn convert(&self, value: &Type, target: &Type) -> CheckedValue {
        // A default or a variable file cannot call functions, but code with a reference is neither.
        let has_reference = matches!(self.syntax, Some((_, ValueRef::Native(tokens)))
            if tokens.iter().any(|token| token.kind == TokenKind::Dot));
        self.convert_with(value, target, has_reference.then(|| &*STANDARD_FUNCTIONS))
    }

    /// Like [`Self::convert`], with the `functions` that a help can suggest.
    pub(crate) fn convert_with(
        &self,
        value: &Type,
        target: &Type,
        functions: Option<&'static FunctionTable>,
    ) -> CheckedValue {
        let is_secret = value.all_marks().intersects(Marks::SECRET);

        let mut problems = Vec::new();
        for (path, suggestion) in misspelled_attributes(value, target) {
            if !PathKey::has_secret_key(&path, value) {
                problems
                    .push(TypeProblem::mistake(self.diagnose_misspelled_key(&path, &suggestion)));
            }
        }

        let mismatches = match convert(value, target) {
            Ok(converted) => {
                return CheckedValue { value: Some(converted), problems, rejection: None };
            }
            Err(mismatches) => mismatches,
        };

        let conversion =
            FailedConversion { name: &self.name, syntax: self.syntax, value, target, functions };
        for TypeMismatch { path, reason, is_certain, missing } in &mismatches {
            let shown_path: &[PathKey] =
                if PathKey::has_secret_key(path, value) { &[] } else { path };
            let name = self.name_of_part(shown_path);
            let example = missing.as_ref().map(|name| format!("{name} = …"));
            let diagnostic =
                wrong_type::mismatch(self.span_of_part(path), &name, reason, example.as_deref());
            let subject = PathKey::subject(shown_path, missing.as_deref());
            let diagnostic = conversion.explain(diagnostic, path).with_subjects(subject);
            let certainty = if *is_certain { Certainty::Always } else { Certainty::Possible };

            let mut problem = TypeProblem::failure(certainty, diagnostic);
            if is_secret {
                problem.diagnostic.quoted_code = QuotedCode::NoSecret;
            }
            problems.push(problem);
        }
        CheckedValue { value: None, problems, rejection: None }
    }

    /// Returns the diagnostic for an attribute that the conversion drops, and that was probably meant as `suggestion`.
    fn diagnose_misspelled_key(&self, path: &[PathKey], suggestion: &str) -> Diagnostic {
        match self.syntax {
            Some((text, syntax)) => dropped_key(&self.name, text, syntax, path, suggestion),
            None => {
                unknown_attribute::dropped_in_value(self.span, &self.name_of_part(path), suggestion)
                    .with_subjects(PathKey::subject(path, None))
            }
        }
    }

    /// Returns the name of a part of the value, such as `tags.owner`.
    fn name_of_part(&self, path: &[PathKey]) -> String {
        format!("{}{}", self.name, PathKey::format_path(path))
    }

    /// Returns the span of a part of the value.
    fn span_of_part(&self, path: &[PathKey]) -> Span {
        match self.syntax {
            Some((text, syntax)) => place(text, syntax, &Step::path(path)),
            None => self.span,
        }
    }
}

impl BlockEvaluator<'_> {
    /// Converts the value of an attribute to `target`, and reports the parts that do not fit.
    pub(in crate::languages::terraform::typing) fn convert_or_report(
        &mut self,
        attribute: Node<'_>,
        value: &Type,
        target: &Type,
    ) -> Option<Type> {
        let CheckedValue { value, problems, .. } = ValueSite::of(attribute).convert(value, target);
        for problem in problems {
            self.report_problem(problem);
        }
        value
    }
}
