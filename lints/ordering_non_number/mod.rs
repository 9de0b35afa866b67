//! `ordering-non-number`: an ordering comparison with a string or boolean.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::lint::declare_lint;
use crate::rootform::expression::Kind;
use crate::rootform::passes::{ConditionKind, Source, SourcePass};

declare_lint! {
    name: "ordering-non-number",
    group: Suspicious,
    summary: "`<`, `<=`, `>` or `>=` with a string or boolean",
    languages: [Rootform],
    fix: Unsafe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    // The types in an assertion are checked when it is parsed.
    let predicates = source.conditions().iter().filter(|c| c.kind == ConditionKind::Where);
    for condition in predicates {
        condition.comparisons(|expr, binary| {
            if !binary.operator.is_ordering() {
                return;
            }
            let unordered = |kind: &Kind| match kind {
                Kind::String(_) => Some(("a string", "write numbers without quotes")),
                Kind::Bool(_) => Some(("a boolean", "use `==` or `!=`")),
                _ => None,
            };
            let sides = [&binary.right, &binary.left];
            let Some((side, (noun, help))) =
                sides.into_iter().find_map(|side| Some((side, unordered(&side.kind)?)))
            else {
                return;
            };
            let operator = binary.operator.as_str();
            let message = format!("expected a number for `{operator}`, found {noun}");
            let number = match &side.kind {
                Kind::String(text) => text.parse::<u32>().ok(),
                _ => None,
            };
            let edits = number.map(|number| [Edit::replace(side.span, number.to_string())]);
            out.push(
                Diagnostic::new(NAME, side.span, message)
                    .about(expr.span)
                    .help(help)
                    .fix_from_help(edits),
            );
        });
    }
}
