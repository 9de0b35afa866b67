//! Messages of `empty-collection-comparison`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix};
use crate::span::Span;

/// Reports a comparison of `operand`, which is `noun`, with the literal `empty`.
pub(crate) fn never_equal(operand: Span, noun: &str, literal: Span, empty: &str) -> Diagnostic {
    let edits = [
        Edit::insert(operand.start as usize, "length("),
        Edit::insert(operand.end as usize, ")"),
        Edit::replace(literal, "0"),
    ];
    Diagnostic::new(NAME, literal, format!("{noun} is never equal to `{empty}`"))
        .about(operand.to(literal))
        .fix(Fix::risky("compare the length with 0", edits))
}

/// Removes the fix from a diagnostic of [`never_equal`], because `length` fails for `null`.
pub(crate) fn may_be_null(diagnostic: &mut Diagnostic) {
    diagnostic.fix = None;
    diagnostic.help = Some("compare the length with 0, after a test for `null`".to_owned());
}

/// Reports a comparison of a tuple literal with `[]`.
pub(crate) fn constant(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "this comparison with `[]` always has the same result")
        .help("the length of `[…]` is fixed; to test a collection, write `length(…) == 0`")
}
