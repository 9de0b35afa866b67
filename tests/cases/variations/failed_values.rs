//! Compares `rf eval` with `rf lint`: a value that fails in `rf eval` is a mistake for `rf lint`.

use super::repository::{Report, Repository};
use super::used_files::{entries, roots};
use regex::Regex;
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// Returns each expression for which `rf eval` shows an error, with a fault if `rf lint` has no mistake in its `report`.
pub(super) fn check(repository: &Repository, report: &Report) -> Vec<Option<String>> {
    if hides_diagnostics(repository) {
        return Vec::new();
    }

    let dir = repository.write();
    let has_mistake = report.mistakes().next().is_some();

    let mut results = Vec::new();
    for root in roots(&dir, &[]) {
        for expression in expressions(repository, &root) {
            let output = dir.rf(&["eval", "--format", "json", "--", &expression, &root]).out;
            let answers = entries(&output, "results");
            let mut certain_answers =
                answers.iter().filter(|answer| !rests_on_assumption(&expression, answer));
            let Some(error) = certain_answers.find_map(|answer| answer["errors"][0].as_str())
            else {
                continue;
            };
            results
                .push((!has_mistake).then(|| format!("`{expression}` fails in `{root}`: {error}")));
        }
    }
    results
}

fn hides_diagnostics(repository: &Repository) -> bool {
    repository
        .files
        .iter()
        .any(|(path, text)| path.ends_with("rf-baseline.jsonl") || text.contains("rf-lint: allow"))
}

/// Checks whether an answer needs an assumption that lints do not make: that CI does not replace an empty default, or
/// that no build adds files. `docs/terraform.md` lists these assumptions.
fn rests_on_assumption(expression: &str, answer: &Value) -> bool {
    let uses_empty_default = answer["notes"].to_string().contains("uses its empty default");
    let lacks_built_file = answer["errors"].to_string().contains(".pub` does not exist");
    uses_empty_default || lacks_built_file || expression.contains("fileset(")
}

/// Returns the variables, the local values and the values of the outputs that a root may have.
fn expressions(repository: &Repository, root: &str) -> BTreeSet<String> {
    static VARIABLE: LazyLock<Regex> = LazyLock::new(|| Regex::new(r#"variable "(\w+)""#).unwrap());
    static LOCALS: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"(?ms)^locals \{$(.*?)^\}").unwrap());
    static NAME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"(?m)^  (\w+) +=").unwrap());
    static OUTPUT: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r#"output "\w+" \{\s+value += (.*)\n\}"#).unwrap());

    // A unit can run any module.
    let is_unit = repository.files.contains_key(&format!("{root}/terragrunt.hcl"));
    let directory_of =
        |path: &str| path.rsplit_once('/').map_or(".", |(directory, _)| directory).to_owned();

    let mut expressions = BTreeSet::new();
    for (path, text) in &repository.files {
        if !is_unit && directory_of(path) != root {
            continue;
        }

        expressions.extend(VARIABLE.captures_iter(text).map(|name| format!("var.{}", &name[1])));
        for block in LOCALS.captures_iter(text) {
            expressions
                .extend(NAME.captures_iter(&block[1]).map(|name| format!("local.{}", &name[1])));
        }
        if !is_unit {
            expressions.extend(OUTPUT.captures_iter(text).map(|value| value[1].to_owned()));
        }
    }
    expressions
}
