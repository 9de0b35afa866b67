//! Generated expressions have the same value, type and sensitivity after safe fixes and formatting,
//! and fail if they failed before.

use super::{TERRAFORM, TOFU, Tool};
use crate::helpers::fixable::{combinations, evaluating, fixed, nested, rewritten, single_fixes};

/// Returns what the console prints for each expression: its value with types and sensitive parts,
/// or `FAILED`.
fn results(tool: Tool, expressions: &[String]) -> Vec<String> {
    // The console hides what is sensitive, so values are also printed without their marks.
    let query = "[for r in local.all : [\"NEXT\", r.v, nonsensitive(sensitive(r.v)), \
                 nonsensitive(sensitive(try(jsonencode(r.v), \"\")))]]\n";
    let run = tool.run(&evaluating(expressions), &["console", "-no-color"], query).status(0);
    let results: Vec<String> = run
        .out
        .split("NEXT")
        .skip(1)
        .map(|result| result.lines().map(str::trim).collect::<String>())
        // The last result is followed by the end of the list, and the others by the start of the next one.
        .map(|result| result.trim_end_matches(['[', ']', '"']).to_owned())
        .collect();
    assert_eq!(results.len(), expressions.len(), "{}", run.err);
    results
}

#[test]
#[ignore = "needs terraform and tofu"]
fn safe_fixes_and_formatting_keep_results() {
    let original = [nested(3000), combinations()].concat();
    let count = original.len();
    assert!(count >= 5000, "{count}");

    // Each version pairs its expressions with the indexes of their originals.
    let fixed = fixed(&original);
    let whole_runs = [rewritten(&original, &["fmt"]), rewritten(&fixed, &["fmt"]), fixed];
    let mut versions =
        Vec::from(whole_runs.map(|run| run.into_iter().enumerate().collect::<Vec<_>>()));
    versions.push(single_fixes(&original));

    for tool in [TERRAFORM, TOFU] {
        let expected = results(tool, &original);
        for word in ["FAILED", "(sensitive value)"] {
            let matches = expected.iter().filter(|result| result.contains(word)).count();
            assert!(
                (count / 100..count * 2 / 3).contains(&matches),
                "{matches} results with {word}"
            );
        }

        let mut differences = Vec::new();
        for version in &versions {
            let (indexes, changed): (Vec<usize>, Vec<String>) =
                version.iter().filter(|(at, new)| *new != original[*at]).cloned().unzip();
            assert!(changed.len() > count / 3, "only {} expressions were changed", changed.len());

            for ((at, new), found) in indexes.into_iter().zip(&changed).zip(results(tool, &changed))
            {
                if found != expected[at] {
                    differences
                        .push(format!("{:?}: {}\n{new:?}: {found}\n", original[at], expected[at]));
                }
            }
        }
        assert!(differences.is_empty(), "{tool:?}:\n{}", differences.join("\n"));
    }
}
