//! The patterns that `rf` compiles, but the `regexp` package of Go does not.

use regex_syntax::ast::parse::Parser;
use regex_syntax::ast::{Ast, GroupKind, RepetitionKind, RepetitionRange};

/// Maximum product of the counts of nested repetitions.
const MAX_REPETITIONS: u32 = 1000;

pub(super) fn is_rejected_by_go(pattern: &str) -> bool {
    // Go only has categories such as `Lu`, and the full names of scripts.
    const PROPERTIES: [&str; 9] =
        ["ASCII_", "Alpha", "Emoji", "Hex", "ID_", "Is", "Lower", "Upper", "White"];
    let mut classes = pattern.split("\\p{").skip(1).chain(pattern.split("\\P{").skip(1));
    let is_property = |rest: &str| {
        let name = rest.split('}').next().unwrap_or_default().trim_start_matches('^');
        name.contains(['=', ':']) || PROPERTIES.iter().any(|start| name.starts_with(start))
    };

    classes.any(is_property)
        || Parser::new().parse(pattern).is_ok_and(|tree| exceeds_go(&tree, MAX_REPETITIONS))
}

/// Checks for more repetitions than are `left`, and for the name of a group that is not a plain word.
fn exceeds_go(tree: &Ast, left: u32) -> bool {
    match tree {
        Ast::Repetition(repetition) => {
            let count = match repetition.op.kind {
                RepetitionKind::Range(
                    RepetitionRange::Exactly(count)
                    | RepetitionRange::AtLeast(count)
                    | RepetitionRange::Bounded(_, count),
                ) => count.max(1),
                _ => 1,
            };
            count > left || exceeds_go(&repetition.ast, left / count)
        }
        Ast::Group(group) => {
            let is_odd =
                |name: &str| name.contains(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            matches!(&group.kind, GroupKind::CaptureName { name, .. } if is_odd(&name.name))
                || exceeds_go(&group.ast, left)
        }
        Ast::Alternation(parts) => parts.asts.iter().any(|part| exceeds_go(part, left)),
        Ast::Concat(parts) => parts.asts.iter().any(|part| exceeds_go(part, left)),
        _ => false,
    }
}
