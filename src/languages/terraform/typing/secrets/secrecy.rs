//! How much of a secret variable or local value is hidden.
//!
//! ```hcl
//! # Only `var.database.password` reaches a sensitive argument, so a diagnostic can name `prot`.
//! database = { password = "hunter2", prot = 5432 }
//! #                       ^^^^^^^^^         ^^^^
//! ```

use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::parse::{expression, key_name};
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::ops::Range;

/// The reason why a value is secret, which decides whether its keys are too.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Secrecy {
    Whole,
    /// Only the attributes with these names reach a sensitive argument. The other values are hidden as a precaution, but
    /// their names are visible.
    Attributes(BTreeSet<String>),
}

impl Secrecy {
    pub(super) fn of_attribute(name: &str) -> Self {
        Self::Attributes(BTreeSet::from([name.to_owned()]))
    }

    /// Adds the reason that another use of the value gives.
    pub(crate) fn add(&mut self, other: &Self) {
        match (&mut *self, other) {
            (Self::Attributes(names), Self::Attributes(others)) => {
                names.extend(others.iter().cloned());
            }
            _ => *self = Self::Whole,
        }
    }

    /// Returns the value with its secret parts marked.
    pub(crate) fn hide(&self, value: &Type) -> Type {
        match self {
            Self::Whole => value.hidden(),
            Self::Attributes(names) => value.hidden_except_names(names),
        }
    }

    /// Returns the parts to hide of the `value` in a `text`, in native syntax or JSON.
    pub(crate) fn spans_in(&self, text: &str, value: Span) -> Vec<Span> {
        let code = &text[value.range()];
        let Self::Attributes(names) = self else { return vec![value] };
        let Some(tree) = expression(code) else { return vec![value] };

        let mut ranges = Vec::new();
        add_values(&tree, names, &mut ranges);
        let Some(ranges) = ranges.into_iter().collect::<Option<Vec<_>>>() else {
            return vec![value];
        };

        let comments = lex(code).into_iter().filter(|token| token.kind.is_comment());
        let parts = ranges.into_iter().map(Span::from).chain(comments.map(|token| token.span));
        parts.map(|part| part.shifted(value.start)).collect()
    }
}

/// Adds the ranges of everything in `value` but the brackets and the plain keys outside the `secret_names`.
fn add_values(
    value: &Expression,
    secret_names: &BTreeSet<String>,
    ranges: &mut Vec<Option<Range<usize>>>,
) {
    match value {
        Expression::Array(elements) => {
            for element in elements {
                add_values(element, secret_names, ranges);
            }
        }
        Expression::Object(items) => {
            for (key, item) in items {
                match key_name(key) {
                    Some(name) if secret_names.contains(name) => ranges.push(item.expr().span()),
                    Some(_) => add_values(item.expr(), secret_names, ranges),
                    None => ranges.extend([key.span(), item.expr().span()]),
                }
            }
        }
        _ => ranges.push(value.span()),
    }
}
