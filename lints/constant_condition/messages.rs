//! Messages of `constant-condition` that need the dialects of a policy.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// What it means for a policy that a count has a limit.
#[derive(Clone, Copy)]
pub(crate) enum CountOutcome {
    NeverPasses,
    NeverFails,
}

/// Reports a test that is about more than the `max_count` facts that the links of the `rules` can establish.
/// `indexed_path` is the `via` of such a link after `source.`, if it has an index.
pub(crate) fn unreachable_count(
    span: Span,
    rules: &[String],
    max_count: i64,
    indexed_path: Option<&str>,
    outcome: CountOutcome,
) -> Diagnostic {
    let (consequence, remedy) = match outcome {
        CountOutcome::NeverPasses => ("", "lower the number"),
        CountOutcome::NeverFails => {
            (", so the policy cannot fail", "use `exists` to require the link")
        }
    };
    let help = match indexed_path {
        Some(path) => indexed_path_help(path),
        None => format!("{remedy}, or target a rule whose link reads a list"),
    };

    let rules = listed(rules, "and");
    Diagnostic::new(
        NAME,
        span,
        format!("this count is at most {max_count} for {rules}{consequence}"),
    )
    .label("a link finds one target at most, unless its `via` is a list")
    .help(help)
}

fn indexed_path_help(path: &str) -> String {
    let remedy = match path.rsplit_once('[') {
        // subnet_ids[0]
        Some((list, _)) if path.ends_with(']') => {
            format!("write `source.{list}` to link to all of them")
        }
        // subnet_mapping[0].subnet_id
        _ => "if there can be more, add a link for each index".to_owned(),
    };
    format!("`via = source.{path}` only reads one item of a list; {remedy}")
}
