//! `redundant-parentheses`: parentheses that do not change the meaning of an expression.
//!
//! ```hcl
//! where = (source.enabled == true) # in a condition
//! as    = (concept.queue)          # around another value
//! ```

mod expressions;
pub(crate) mod messages;
mod values;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::signs::without_parentheses;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;

declare_lint! {
    name: "redundant-parentheses",
    group: Style,
    summary: "unnecessary parentheses",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    // Fast path: a file without any parenthesis has nothing to report.
    if !source.document.may_hold("(") {
        return;
    }

    let text = source.document.text();
    for condition in source.conditions() {
        expressions::check(condition.parsed, text, out);
    }

    if !may_have_other_parentheses(source) {
        return;
    }
    for body in source.bodies() {
        for (attribute, expected) in body.attributes() {
            values::check(attribute.value, expected, text, out);
        }
    }
}

/// Checks quickly whether a value that is not a condition may contain parentheses. This only saves work.
fn may_have_other_parentheses(source: &Source<'_, '_>) -> bool {
    let Document::Native { text, tokens, outline } = source.document else { return true };

    let conditions = source.conditions().iter().map(|condition| &text[condition.attribute.range()]);
    let count_in_conditions: usize = conditions.map(count_opening_parentheses).sum();
    if count_opening_parentheses(text) == count_in_conditions {
        return false;
    }

    // The remaining parentheses can also be in strings, in comments or in invalid conditions.
    (0..outline.len()).map(|index| outline.item(index)).any(|item| {
        !item.is_block()
            && tokens[item.tokens()].iter().any(|token| token.kind == TokenKind::OpenParen)
            && !matches!(tokens[item.name].text(text), "where" | "assert")
    })
}

fn count_opening_parentheses(text: &str) -> usize {
    memchr::memchr_iter(b'(', text.as_bytes()).count()
}

/// The role of the outermost of several pairs of parentheses.
#[derive(Clone, Copy)]
enum OuterPair {
    Needed,
    Redundant,
}

/// Returns the diagnostic for pairs of parentheses that directly contain each other, as in `((a))`. `pairs` are their
/// spans, starting with the outermost pair. The inner pairs are always redundant.
fn check_nested_pairs(pairs: &[Span], outer_pair: OuterPair, text: &str) -> Option<Diagnostic> {
    let (&outermost, inner_pairs) = pairs.split_first()?;
    let (redundant_pairs, noun) = match outer_pair {
        OuterPair::Redundant => (pairs, "parentheses"),
        OuterPair::Needed if inner_pairs.is_empty() => return None,
        OuterPair::Needed => (inner_pairs, "inner parentheses"),
    };

    let edits: Vec<Edit> =
        redundant_pairs.iter().flat_map(|&pair| without_parentheses(text, pair)).collect();
    let fix = Fix::safe(format!("remove the {noun}"), edits);
    Some(Diagnostic::new(NAME, outermost, format!("redundant {noun}")).fix(fix))
}
