//! Recognizes an `||` that was probably meant to bind more tightly than the `&&` next to it.
//!
//! ```hcl
//! where = source.public == true && source.tier == "web" || source.tier == "api"
//! where = source.public == true && (source.tier == "web" || source.tier == "api") # probably meant
//! ```
//!
//! An *alternative* is an operand of `||`, and its *terms* are the operands of `&&` in it. A *subject* is a path or a
//! query that a term tests.

use super::operands;
use crate::languages::rootform::passes::Source;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::same;

/// Returns a help with both groupings of a `chain` of `||`, if its author may have meant the other one.
pub(super) fn suggest_groupings(chain: &Expr<'_>, source: &Source<'_, '_>) -> Option<String> {
    let alternatives: Vec<Vec<&Expr<'_>>> = operands(chain, Operator::Or)
        .into_iter()
        .map(|alternative| operands(alternative, Operator::And))
        .collect();
    let (index, subject) = alternatives
        .array_windows()
        .enumerate()
        .find_map(|(index, [left, right])| Some((index, subject_of_likely_group(left, right)?)))?;

    let term = |expr: &&Expr<'_>| ShownTerm {
        code: source.quote(expr),
        is_in_group: is_test_of(expr, subject),
    };
    let alternatives: Vec<Vec<ShownTerm>> =
        alternatives.iter().map(|terms| terms.iter().map(term).collect()).collect();

    let current = join_alternatives(&alternatives);
    let regrouped = join_alternatives(&regroup(alternatives, index));
    Some(format!("write `{regrouped}`, or `{current}` to keep the current meaning"))
}

/// Returns the subject that the terms on both sides of an `||` test, if another term of the two alternatives doesn't.
fn subject_of_likely_group<'e, 't>(
    left: &[&'e Expr<'t>],
    right: &[&'e Expr<'t>],
) -> Option<&'e Expr<'t>> {
    let (before, after) = (left.last()?, right.first()?);
    subjects(before).into_iter().find(|subject| {
        is_test_of(after, subject)
            && !left.iter().chain(right).all(|term| is_test_of(term, subject))
    })
}

fn is_test_of(term: &Expr<'_>, subject: &Expr<'_>) -> bool {
    subjects(term).into_iter().any(|tested| same(tested, subject))
}

fn subjects<'e, 't>(term: &'e Expr<'t>) -> Vec<&'e Expr<'t>> {
    let term = term.bare();
    match &term.kind {
        Kind::Not(inner) => subjects(inner),
        Kind::Binary(binary) => [subjects(&binary.left), subjects(&binary.right)].concat(),
        // exists(contexts(rf.context.network))
        Kind::Call(call) if matches!(&*call.name.text, "exists" | "length") => {
            call.arguments.iter().flat_map(subjects).collect()
        }
        Kind::Traversal(_) | Kind::Call(_) => vec![term],
        _ => Vec::new(),
    }
}

/// A term as the help shows it.
struct ShownTerm {
    code: String,
    /// Whether it tests the subject of the likely group.
    is_in_group: bool,
}

/// Merges the alternatives around the `||` after `index` into one, with the tests of the subject in parentheses.
fn regroup(mut alternatives: Vec<Vec<ShownTerm>>, index: usize) -> Vec<Vec<ShownTerm>> {
    let is_whole = |terms: &[ShownTerm]| terms.iter().all(|term| term.is_in_group);
    let continues_group = |pair: &[Vec<ShownTerm>]| {
        pair[0].last().into_iter().chain(pair[1].first()).all(|term| term.is_in_group)
    };

    // In `a && p == 1 || p == 2 || p == 3`, the group has three alternatives.
    let earlier = alternatives[..=index].windows(2).rev();
    let later = alternatives[index + 1..].windows(2);
    let first =
        index - earlier.take_while(|pair| is_whole(&pair[1]) && continues_group(pair)).count();
    let last =
        index + 1 + later.take_while(|pair| is_whole(&pair[0]) && continues_group(pair)).count();

    let start = alternatives[first].iter().rposition(|term| !term.is_in_group);
    let mut merged: Vec<ShownTerm> =
        alternatives[first].drain(..start.map_or(0, |at| at + 1)).collect();
    let length = alternatives[last].iter().take_while(|term| term.is_in_group).count();
    let trailing = alternatives[last].split_off(length);

    let code = format!("({})", join_alternatives(&alternatives[first..=last]));
    merged.push(ShownTerm { code, is_in_group: true });
    merged.extend(trailing);

    alternatives.splice(first..=last, [merged]);
    alternatives
}

/// Writes a condition, with parentheses around each `&&` that is next to an `||`.
fn join_alternatives(alternatives: &[Vec<ShownTerm>]) -> String {
    let join_terms = |terms: &Vec<ShownTerm>| {
        let code = terms.iter().map(|term| &*term.code).collect::<Vec<_>>().join(" && ");
        if terms.len() > 1 && alternatives.len() > 1 { format!("({code})") } else { code }
    };
    alternatives.iter().map(join_terms).collect::<Vec<_>>().join(" || ")
}
