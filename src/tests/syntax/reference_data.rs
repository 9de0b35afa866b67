//! Comparison with the reference implementation of HCL.
//!
//! The inputs in `tests/reference` were generated for this project, and that implementation gave the results.
//! They are unformatted documents and their
//! layouts (`layout.jsonl`), valid and invalid documents (`syntax.jsonl`), expressions that
//! may be constant strings (`static_strings.jsonl`), and Terraform files with the output of
//! `terraform fmt` (`terraform.jsonl`).

use crate::fmt::canonical::Options;
use crate::fmt::layout::{Scratch, layout};
use crate::fmt::{Formatted, Formatter};
use crate::source::file_types::FileType;
use crate::syntax::native::Reader;
use crate::tests::helpers::memory::{canonical, lint_text};
use indoc::formatdoc;
use serde_json::Value;
use std::path::Path;

/// Returns the records of the file `name`.
fn records(name: &str) -> Vec<Value> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/reference");
    let text = std::fs::read_to_string(folder.join(name)).expect("the folder holds the file");
    let records: Vec<Value> =
        text.lines().map(|line| serde_json::from_str(line).expect("a line is an object")).collect();
    assert!(!records.is_empty(), "{name} is empty");
    records
}

fn string<'a>(record: &'a Value, field: &str) -> &'a str {
    record[field].as_str().expect("the field is a string")
}

/// Formats `text` as plain HCL, or returns the reason why that failed.
fn formatted(text: &str) -> Result<String, String> {
    formatted_as(FileType::HCL, text)
}

fn formatted_as(file_type: FileType, text: &str) -> Result<String, String> {
    match Formatter::default().format(text, file_type, Options::default()) {
        Formatted::Unchanged => Ok(text.to_owned()),
        Formatted::Changed(out) => Ok(out),
        Formatted::Invalid(errors) => {
            let messages: Vec<_> = errors.into_iter().map(|error| error.message).collect();
            Err(messages.join("\n"))
        }
        Formatted::Rejected(failure) => Err(failure.to_string()),
    }
}

/// Checks that `wrong` is empty. The panic message shows its first item and the number of items.
fn assert_none(wrong: &[String], of: usize) {
    assert!(wrong.is_empty(), "{} of {of} are wrong, as this:\n{}", wrong.len(), wrong[0]);
}

#[test]
fn layout_matches_the_reference_and_is_stable() {
    let records = records("layout.jsonl");
    let mut wrong = Vec::new();
    for record in &records {
        let (text, out) = (string(record, "in"), string(record, "out"));
        for (from, what) in [(text, "laid out"), (out, "laid out again")] {
            let got = formatted(from);
            if got.as_deref() != Ok(out) {
                wrong.push(formatdoc! {"
                    {text}
                    --- should be {what} as
                    {out}
                    --- and is
                    {got:?}"});
            }
        }
    }
    assert_none(&wrong, 2 * records.len());
}

#[test]
fn terraform_files_are_formatted_like_terraform_fmt() {
    let records = records("terraform.jsonl");
    let mut wrong = Vec::new();
    for record in &records {
        let (name, out) = (string(record, "name"), string(record, "out"));
        let file_type = FileType::of(Path::new(name));
        for text in [string(record, "in"), out] {
            let got = formatted_as(file_type, text);
            if got.as_deref() != Ok(out) {
                wrong.push(formatdoc! {"
                    {name}:
                    {text}
                    --- should be
                    {out}
                    --- and is
                    {got:?}"});
            }
        }
    }
    assert_none(&wrong, 2 * records.len());
}

#[test]
fn syntax_check_agrees_with_the_reference() {
    let records = records("syntax.jsonl");
    let mut wrong = Vec::new();
    for record in &records {
        let valid = record["valid"].as_bool().expect("`valid` is true or false");
        let got = formatted(string(record, "src"));
        if got.is_ok() != valid {
            wrong.push(format!("{record}\n--- is {got:?}"));
        }
    }
    assert_none(&wrong, records.len());
}

fn definition(value: &str) -> String {
    formatdoc! {r#"
        concept "c" {{
          description = {value}
        }}
    "#}
}

/// Returns the value of the description in a formatted [`definition`].
fn description(text: &str) -> &str {
    let start = text.find("= ").expect("the description") + 2;
    text[start..].trim_end().strip_suffix('}').expect("the end").trim_end()
}

#[test]
fn accepted_constants_are_replaced_with_their_literals() {
    let mut kept_mistakes = 0;
    for case in records("static_strings.jsonl") {
        let expr = string(&case, "expr");
        let text = definition(expr);
        let mut reader = Reader::default();
        let mut scratch = Scratch::default();
        assert_eq!(reader.read(&text), [], "{expr}");
        let plain =
            layout(&text, &reader.tokens, &mut scratch).unwrap().unwrap_or_else(|| text.clone());
        let out = canonical(&text, Options::default()).expect("a proof");
        let out = out.unwrap_or_else(|| text.clone());
        let value = case["value"].as_str().filter(|value| !value.contains('\n'));
        let literal = expr.starts_with('"') && !expr[1..expr.len() - 1].contains('"');
        match value {
            _ if literal && !expr.contains("${") => assert_eq!(out, plain),
            Some(value) if case["accept"] == true && !expr.contains('\n') => {
                let spelled = hcl_edit::parser::parse_expr(description(&out)).expect("a value");
                if spelled.is_str() {
                    assert_eq!(spelled.as_str(), Some(value), "{expr}: {out}");
                } else {
                    // A comparison that looks like a mistake stays, so that a lint can show it.
                    let found = lint_text(&out, FileType::ROOTFORM);
                    assert!(
                        found.iter().any(|found| found.lint == "constant-conditional"),
                        "{out}"
                    );
                    kept_mistakes += 1;
                }
            }
            _ => assert_eq!(out, plain, "{expr}"),
        }
    }
    assert_eq!(kept_mistakes, 14);
}

#[test]
fn constant_strings_are_accepted_like_in_the_reference() {
    let records = records("static_strings.jsonl");
    let mut wrong = Vec::new();
    for case in &records {
        let expr = string(case, "expr");
        let found = lint_text(&definition(expr), FileType::ROOTFORM);
        let refused =
            found.iter().any(|f| matches!(f.lint, "invalid-value" | "invalid-definition"));
        if refused == (case["accept"] == true) {
            wrong.push(format!("{expr}: {found:#?}"));
        }
    }
    assert_none(&wrong, records.len());
}
