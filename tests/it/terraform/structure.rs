//! Rules for the structure of modules. `real_tools` checks the verdicts of the same cases.

use crate::helpers::program::TestDir;
use serde_json::Value;

/// Files that are part of every case.
const COMMON: &str = concat!(
    r#"@base.tf variable "v" { default = true }; module "kid" { source = "./kid" }; "#,
    r#"resource "terraform_data" "a" {}; resource "terraform_data" "n" { count = 1 } "#,
    r#"@kid/main.tf output "o" { value = { p = 1 } }"#,
);

/// Returns the verdict and the text of each case.
pub(crate) fn cases() -> Vec<(&'static str, String)> {
    cases_in(include_str!("structure.txt"))
}

pub(crate) fn cases_in(table: &str) -> Vec<(&str, String)> {
    let (mut cases, mut around) = (Vec::new(), "");
    for (word, text) in table.lines().filter_map(|line| line.split_once(' ')) {
        match word {
            "#" => {}
            "in" => around = text,
            _ => cases.push((word, around.replace('…', text.trim_start()))),
        }
    }
    cases
}

/// Writes the files of a case to `directory`.
pub(crate) fn write(dir: &TestDir, directory: &str, case: &str) {
    write_files(dir, directory, &format!("{case} {COMMON}"));
}

pub(super) fn write_files(dir: &TestDir, directory: &str, case: &str) {
    for (name, text) in files_of(case) {
        dir.write(&format!("{directory}{name}"), text);
    }
}

/// Returns the names and the texts of the files of a case.
pub(crate) fn files_of(case: &str) -> Vec<(String, String)> {
    let file = |file: &str| {
        let (name, text) = file.split_once(' ').unwrap();
        let text = text.replace("; ", "\n").replace("{ ", "{\n").replace(" }", "\n}");
        (name.to_owned(), text + "\n")
    };
    format!("main.tf {case}").split('@').map(file).collect()
}

/// Returns the level of the first diagnostic that is more than advice, errors first.
fn verdict<'a>(report: &'a Value, directory: &str) -> &'a str {
    let found = report["diagnostics"].as_array().unwrap().iter().filter(|found| {
        found["path"].as_str().unwrap().starts_with(directory)
            && matches!(found["group"].as_str(), Some("correctness" | "schema" | "deprecated"))
            && found["lint"] != "legacy-index"
    });
    found.filter_map(|found| found["level"].as_str()).min().unwrap_or("valid")
}

fn lint(dir: &TestDir) -> Value {
    serde_json::from_str(&dir.rf(&["lint", "--format", "json"]).out).unwrap()
}

#[test]
fn cases_have_their_verdicts() {
    let (dir, cases) = (TestDir::new(&[]), cases());
    for (at, (_, case)) in cases.iter().enumerate() {
        write(&dir, &format!("{at:04}/"), case);
    }
    let report = lint(&dir);
    let wrong = cases.iter().enumerate().filter_map(|(at, (expected, case))| {
        let found = verdict(&report, &format!("{at:04}"));
        (found != *expected).then(|| format!("expected {expected}, found {found}: {case}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_module_directory_that_a_build_may_create_is_not_reported() {
    let dir = TestDir::new(&[(".gitignore", "vendor/\n")]);
    write(&dir, "", r#"module "m" { source = "./vendor/m" }"#);
    assert_eq!(verdict(&lint(&dir), ""), "valid");
}

#[test]
fn a_schema_of_the_user_replaces_the_grammar() {
    let dir = TestDir::new(&[("s.schema.hcl", "body {\n  attribute \"zone\" {}\n}\n")]);
    write(&dir, "", "# rf-lint: schema(s.schema.hcl); zone = 1");
    assert_eq!(verdict(&lint(&dir), ""), "valid");
}
