//! Checks that the value at the end of a path fits the way in which a rule uses it.

use super::check::EvidenceContext;
use super::steps::{ValueAtPath, follow};
use super::{PathRead, PathUsage, ScalarType};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::{sensitive_path, wrong_path_type};
use crate::providers::SchemaMember;
use crate::span::Span;
use crate::syntax::literal::number_as_text;

/// Reports a value that is sensitive or has the wrong type. `start` is the schema in which the path starts.
pub(super) fn check_usage(
    context: &EvidenceContext<'_>,
    read: &PathRead,
    start: &SchemaMember,
    value: ValueAtPath<'_>,
) -> Option<Diagnostic> {
    let path = context.evidence.text(read.path);
    let span = read.path.span;

    match read.usage {
        PathUsage::Reference => None,
        PathUsage::Via | PathUsage::ProviderVia => {
            // A `via` can also be a list of keys.
            if can_be_key(value.element().unwrap_or(value)) {
                return None;
            }
            Some(wrong_path_type::mismatch(span, path, wrong_path_type::VIA, &value.noun()))
        }
        PathUsage::Identity => {
            if let Some(diagnostic) = check_secrecy(span, path, value, "identity") {
                return Some(sensitive_path::with_links(diagnostic, context.comparisons_of(read)));
            }
            if can_be_key(value) {
                return None;
            }
            Some(wrong_path_type::mismatch(span, path, wrong_path_type::IDENTITY, &value.noun()))
        }
        PathUsage::Operand(expected) => check_operand(context, read, value, expected),
        PathUsage::ComparedWithLiteral(expected, _) => {
            check_operand(context, read, value, Some(expected))
        }
        PathUsage::ComparedWithPath(other_path) => {
            let other_value = follow(start, &context.evidence.buffer[other_path.range()]);
            let expected = other_value.ok().and_then(ValueAtPath::scalar_type);
            check_operand(context, read, value, expected)
        }
    }
}

/// Reports a sensitive value in `where` or `identity`, which is its `reader`.
fn check_secrecy(
    span: Span,
    path: &str,
    value: ValueAtPath<'_>,
    reader: &str,
) -> Option<Diagnostic> {
    if value.is_sensitive {
        return Some(sensitive_path::sensitive(span, path, reader));
    }
    value.is_guessed_secret().then(|| sensitive_path::named_like_secret(span, path, reader))
}

/// Checks whether a value can identify a resource.
fn can_be_key(value: ValueAtPath<'_>) -> bool {
    value.is_dynamic()
        || matches!(value.scalar_type(), Some(ScalarType::String | ScalarType::Number))
}

/// Checks an operand in `where`. Without an `expected` type, it can be any scalar.
fn check_operand(
    context: &EvidenceContext<'_>,
    read: &PathRead,
    value: ValueAtPath<'_>,
    expected: Option<ScalarType>,
) -> Option<Diagnostic> {
    let path = context.evidence.text(read.path);
    if let Some(diagnostic) = check_secrecy(read.path.span, path, value, "where") {
        return Some(diagnostic);
    }
    if value.is_dynamic() {
        return None;
    }

    let actual = value.scalar_type();
    if actual.is_some() && (expected.is_none() || expected == actual) {
        return None;
    }

    let edit = if let PathUsage::ComparedWithLiteral(_, literal) = read.usage
        && let Some(actual) = actual
    {
        convert_literal(context, literal, actual)
    } else {
        None
    };

    let expected_noun = expected.map_or(wrong_path_type::OPERAND, ScalarType::noun);
    let diagnostic = wrong_path_type::mismatch(read.path.span, path, expected_noun, &value.noun());
    Some(wrong_path_type::comparison(diagnostic, edit))
}

/// Returns the edit that gives the literal at `span` another type, as in `"443"` to `443`.
fn convert_literal(
    context: &EvidenceContext<'_>,
    span: Span,
    new_type: ScalarType,
) -> Option<Edit> {
    let source = context.source();

    // In JSON, the quotes of a string in an expression are escaped: `\"443\"`.
    let is_json = source.path.extension().is_some_and(|extension| extension == "json");
    let quote = if is_json { "\\\"" } else { "\"" };
    let unquoted = source.text.get(span.range())?.trim_matches(['"', '\\']);

    let literal = match new_type {
        ScalarType::String => {
            [quote, number_as_text(unquoted).as_deref().unwrap_or(unquoted), quote].concat()
        }
        ScalarType::Number => unquoted.parse::<u32>().ok()?.to_string(),
        ScalarType::Bool => unquoted.parse::<bool>().ok()?.to_string(),
    };
    Some(Edit::replace(span, literal))
}
