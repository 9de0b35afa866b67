//! The patterns that `rf` compiles, but the `regexp` package of Go does not.

use regex_syntax::ast::parse::Parser;
use regex_syntax::ast::{Ast, GroupKind, RepetitionKind, RepetitionRange};

/// Maximum product of the counts of nested repetitions.
const MAX_REPETITIONS: u32 = 1000;

/// The starts of the names of Unicode properties, such as `Alphabetic`.
/// In `\p{…}`, Go only accepts categories such as `Lu`, and the full names of scripts.
const PROPERTY_PREFIXES: [&str; 9] =
    ["ASCII_", "Alpha", "Emoji", "Hex", "ID_", "Is", "Lower", "Upper", "White"];

pub(super) fn is_rejected_by_go(pattern: &str) -> bool {
    if unicode_class_names(pattern).any(is_property) {
        return true;
    }
    Parser::new().parse(pattern).is_ok_and(|tree| has_rejected_part(&tree, MAX_REPETITIONS))
}

/// Returns the names in `\p{Greek}`, `\p{^Greek}` and `\P{Greek}`.
fn unicode_class_names(pattern: &str) -> impl Iterator<Item = &str> {
    let after_openings = pattern.split("\\p{").skip(1).chain(pattern.split("\\P{").skip(1));
    after_openings.map(|rest| rest.split('}').next().unwrap_or_default().trim_start_matches('^'))
}

/// Checks whether a Unicode class is a property, as in `\p{Alphabetic}` and `\p{Script=Greek}`.
fn is_property(name: &str) -> bool {
    name.contains(['=', ':']) || PROPERTY_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Checks whether a pattern repeats a part too often, as `(a{100}){11}` does, or has an invalid name of a group.
/// `repetitions_left` is what the repetitions around `tree` leave of the maximum.
fn has_rejected_part(tree: &Ast, repetitions_left: u32) -> bool {
    let any_rejected =
        |parts: &[Ast]| parts.iter().any(|part| has_rejected_part(part, repetitions_left));

    match tree {
        Ast::Repetition(repetition) => {
            let count = repetition_count(&repetition.op.kind);
            count > repetitions_left || has_rejected_part(&repetition.ast, repetitions_left / count)
        }
        Ast::Group(group) => {
            has_invalid_name(&group.kind) || has_rejected_part(&group.ast, repetitions_left)
        }
        Ast::Alternation(alternation) => any_rejected(&alternation.asts),
        Ast::Concat(concatenation) => any_rejected(&concatenation.asts),
        _ => false,
    }
}

/// Returns the largest number in `{n}`, `{n,}` or `{n,m}`, but at least 1. `*`, `+` and `?` count as 1.
fn repetition_count(kind: &RepetitionKind) -> u32 {
    match *kind {
        RepetitionKind::Range(
            RepetitionRange::Exactly(count)
            | RepetitionRange::AtLeast(count)
            | RepetitionRange::Bounded(_, count),
        ) => count.max(1),
        _ => 1,
    }
}

/// Checks whether the name of a group is not a plain word, as in `(?P<a.b>…)`.
fn has_invalid_name(group: &GroupKind) -> bool {
    let GroupKind::CaptureName { name: capture, .. } = group else { return false };
    capture.name.contains(|c: char| !c.is_ascii_alphanumeric() && c != '_')
}
