//! Finds the files that the values of a root depend on, by emptying one at a time.

use super::repository::Repository;
use crate::helpers::program::TestDir;
use regex::Regex;
use serde_json::Value;
use std::sync::LazyLock;

/// Returns each file whose content a root uses, with a fault if `--affected` does not list that root.
pub(super) fn check(repository: &Repository) -> Vec<Option<String>> {
    let dir = repository.write();
    let mut results = Vec::new();
    for root in roots(&dir, &[]) {
        let expression = all_declarations(repository, &root);
        let evaluate = || dir.rf(&["eval", "--format", "json", &expression, &root]).out;
        let before = evaluate();

        for (path, text) in repository.files.iter().filter(|(path, _)| !is_evidence(path)) {
            dir.write(path, "");
            // The runs of its callers are not those of the root.
            let is_used = own_results(&evaluate()) != own_results(&before);
            dir.write(path, text);

            if is_used {
                let is_listed = roots(&dir, &["--affected", path]).contains(&root);
                results.push((!is_listed).then(|| format!("`{path}` does not affect `{root}`")));
            }
        }
    }
    results
}

/// Checks for a file that changes what `rf` assumes or shows, but that no plan reads or no commit has.
fn is_evidence(path: &str) -> bool {
    [".git", ".mine", ".terraform/", ".sh", "Makefile"].iter().any(|sign| path.contains(sign))
}

pub(super) fn entries(output: &str, key: &str) -> Vec<Value> {
    serde_json::from_str::<Value>(output)
        .ok()
        .and_then(|all| all[key].as_array().cloned())
        .unwrap_or_default()
}

fn own_results(output: &str) -> Vec<Value> {
    entries(output, "results").into_iter().filter(|result| result["caller"].is_null()).collect()
}

pub(super) fn roots(dir: &TestDir, flags: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["environments", "--format", "json"], flags].concat());
    entries(&run.out, "roots")
        .iter()
        .map(|root| root["path"].as_str().unwrap().to_owned())
        .collect()
}

/// Returns a list of what the root declares, and of the local values that it uses. A unit can run any module.
fn all_declarations(repository: &Repository, root: &str) -> String {
    static DECLARATION: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r#"(var)iable "(\w+)"|(module) "(\w+)"|resource "(\w+)" "(\w+)"|(local)(?:s \{\s+|\.)(\w+)"#).unwrap()
    });

    let is_unit = repository.files.contains_key(&format!("{root}/terragrunt.hcl"));
    let is_own = |path: &str| {
        path.contains(".tf")
            && (is_unit || path.rsplit_once('/').map_or(".", |(directory, _)| directory) == root)
    };
    let texts = repository.files.iter().filter(|(path, _)| is_own(path));
    let found = texts.flat_map(|(_, text)| DECLARATION.captures_iter(text));
    let addresses: Vec<_> = found.map(|names| names.extract::<2>().1.join(".")).collect();
    format!("[{}]", addresses.join(", "))
}
