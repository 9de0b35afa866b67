//! Applies the fix of every row in the remedy tables that has one.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use regex::Regex;
use serde_json::Value;

const OPERATIONS: &str = include_str!("../../../src/semantic/types/remedies.txt");
const NAMES: &str = include_str!("../../../src/diagnostic/name_remedies.txt");

const LINT: [&str; 5] = ["lint", "--select", "correctness,schema", "--format", "json"];

/// The names that the examples in `remedies.txt` can use.
const VARIABLES: &str = indoc! {r#"
    variable "text" { type = string }
    variable "number" { type = number }
    variable "bool" { type = bool }
    variable "texts" { type = list(string) }
    variable "numbers" { type = list(number) }
    variable "set" { type = set(string) }
    variable "map" { type = map(string) }
    variable "object" { type = object({ a = string }) }
    variable "any" {}
    module "child" { source = "./child" }
"#};

const CHILD: &str = indoc! {r#"
    variable "texts" {
      type    = list(string)
      default = []
    }
    variable "map" {
      type    = map(string)
      default = {}
    }
    variable "objects" {
      type    = list(map(string))
      default = []
    }
    variable "number" {
      type    = number
      default = 1
    }
    output "text" { value = "a" }
"#};

fn diagnostics(dir: &TestDir, flags: &[&str]) -> Vec<Value> {
    let report: Value = serde_json::from_str(&dir.rf(&[&LINT, flags].concat()).out).unwrap();
    report["diagnostics"].as_array().unwrap().clone()
}

/// Checks that an unsafe fix removes the mistake in an `example`, and returns its title.
fn apply_fix(files: &[(&str, &str)], example: &str) -> String {
    let dir = TestDir::new(files);
    let before = diagnostics(&dir, &["--fix"]);
    let title = before.iter().find_map(|diagnostic| diagnostic["fix"]["message"].as_str());
    let title = title.unwrap_or_else(|| panic!("no unsafe fix for {example}: {before:?}"));

    let after = diagnostics(&dir, &["--fix", "--unsafe-fixes"]);
    assert!(after.is_empty(), "{example}: {after:?}");
    title.to_owned()
}

/// Returns a block that contains an expression, or an argument like `count = 1`.
fn block_around(example: &str) -> String {
    match example.split_once(" = ") {
        Some(("instances", value)) => {
            format!("resource \"terraform_data\" \"a\" {{\n  for_each = {value}\n}}\n")
        }
        Some(("default", _)) => {
            format!("variable \"a\" {{\n  type = list(string)\n  {example}\n}}\n")
        }
        Some(("count" | "texts" | "map" | "objects" | "number", _)) => {
            format!("module \"a\" {{\n  source = \"./child\"\n  {example}\n}}\n")
        }
        Some(("inline", _)) => formatdoc! {r#"
            source "null" "a" {{ communicator = "none" }}
            build {{
              sources = ["source.null.a"]
              provisioner "shell-local" {{ {example} }}
            }}
        "#},
        Some(("for_each", _)) => formatdoc! {r#"
            resource "ledger_account" "a" {{
              dynamic "rule" {{
                {example}
                content {{}}
              }}
            }}
        "#},
        _ => format!("output \"a\" {{\n  value = {example}\n}}\n"),
    }
}

#[test]
fn each_fix_for_an_operation_removes_the_error_in_its_example() {
    let lines: Vec<&str> = OPERATIONS.lines().collect();
    let rows: Vec<_> = lines
        .array_windows()
        .filter_map(|&[row, next]| Some((row, next.strip_prefix("  fixes")?.split_once(": ")?.1)))
        .collect();
    assert!(rows.len() > 50);

    for (row, example) in rows {
        let path = if example.starts_with("inline = ") { "a.pkr.hcl" } else { "main.tf" };
        let files = [
            (path, &*block_around(example)),
            ("variables.tf", VARIABLES),
            ("child/main.tf", CHILD),
        ];
        let title = apply_fix(&files, example);

        // The text between the placeholders shows that the fix comes from this row.
        let (_, help) = row.split_once(") => ").unwrap();
        let mut texts =
            help.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
        assert!(texts.all(|text| title.contains(text)), "{row}: {title}");
    }
}

#[test]
fn each_help_with_one_complete_replacement_is_a_fix_or_has_a_reason() {
    let replaced_code = Regex::new("instead of `[^`]*`").unwrap();
    let one_replacement = Regex::new("^[^`]*(write|use|:) `([^`]*)`[^`]*$").unwrap();
    // An example, a choice, or a gap for the user to fill.
    let incomplete = Regex::new("as in|such as|, or |…|[A-Z]{3}").unwrap();

    for table in [OPERATIONS, NAMES] {
        let lines: Vec<&str> = table.lines().chain([""]).collect();
        for [row, next] in lines.array_windows() {
            let Some((_, help)) = row.split_once(" => ") else { continue };
            let help = replaced_code.replace(help, "");
            if one_replacement.is_match(&help) && !incomplete.is_match(&help) {
                assert!(next.starts_with("  "), "add `fixes` or `no fix:` below: {row}");
            }
        }
    }
}

#[test]
fn each_fix_for_a_name_removes_the_error_in_its_example() {
    let examples: Vec<&str> =
        NAMES.lines().filter_map(|line| line.strip_prefix("  fixes: ")).collect();
    assert!(examples.len() > 5);

    for example in examples {
        let (path, text) = match example.split_once(": ") {
            Some(("Terragrunt", value)) => {
                ("terragrunt.hcl", format!("inputs = {{ a = {value} }}\n"))
            }
            Some(("Rootform", assertion)) => (
                "pack.rf.hcl",
                formatdoc! {r#"
                policy_pack "a" {{ version = "0.1.0" }}
                policy "a" {{
                  target {{ rules = [own.rule.a] }}
                  assert  = {assertion}
                  message = "A."
                }}
            "#},
            ),
            _ => (
                "main.tf",
                format!(
                    "resource \"terraform_data\" \"a\" {{\n  count = 2\n  input = {example}\n}}\n"
                ),
            ),
        };
        apply_fix(&[(path, &text)], example);
    }
}

#[test]
fn each_renamed_item_is_valid_under_its_new_name() {
    // `punctuation.md` and `slips.md` in `cases/rootform` cover Rootform's rows.
    let is_for_rootform =
        |line: &str| ["concept ", "match+", "policy+"].iter().any(|start| line.starts_with(start));
    let rows = NAMES.lines().filter(|line| !is_for_rootform(line));
    let rows: Vec<_> = rows.filter_map(|line| line.split_once(" -> ")).collect();
    assert!(rows.len() > 5);

    for (head, new_name) in rows {
        let (contexts, names) = head.split_once(": ").unwrap();
        let name = names.split(' ').next().unwrap();
        let item = match new_name {
            "env" | "required_providers" => format!("{name} {{}}"),
            "sensitive" => format!("{name} = true"),
            "count" | "memory" => format!("{name} = 100"),
            _ => format!("{name} = \">= 1.0\""),
        };

        for context in contexts.split(' ') {
            let (path, text) = file_with(&item, context);
            assert_eq!(apply_fix(&[(path, &text)], &item), format!("write `{new_name}` instead"));
        }
    }
}

/// Returns the name and the contents of a file that has an `item` in a context of `name_remedies.txt`.
fn file_with(item: &str, context: &str) -> (&'static str, String) {
    let job = |in_group: &str, in_task: &str| {
        let task = format!(
            "task \"a\" {{\ndriver = \"exec\"\nconfig {{ command = \"a\" }}\n{in_task}\n}}"
        );
        ("a.nomad.hcl", format!("job \"a\" {{\ngroup \"a\" {{\n{in_group}\n{task}\n}}\n}}\n"))
    };

    match context {
        "variable" => ("main.tf", format!("variable \"a\" {{\n{item}\n}}\n")),
        "output" => ("main.tf", format!("output \"a\" {{\nvalue = 1\n{item}\n}}\n")),
        "terraform+required_providers" => ("main.tf", format!("terraform {{\n{item}\n}}\n")),
        "group" => job(item, ""),
        "task" => job("", item),
        "resources" => job("", &format!("resources {{\n{item}\n}}")),
        "template+destination" => job("", &format!("template {{\ndestination = \"a\"\n{item}\n}}")),
        _ => panic!("add an example for the context `{context}`"),
    }
}
