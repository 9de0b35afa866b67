//! Tries the examples and the tables of the manual.

use crate::helpers::program::TestDir;
use regex::{Captures, Regex};
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The pages with examples whose first line names their file, as in `# main.tf`.
///
/// The examples of a section are one repository. A comment such as `# error[wrong-type]` marks each report.
const PAGES: [&str; 5] = ["from-tflint", "linter", "other-tools", "providers", "terraform"];

#[test]
fn examples_have_the_reports_in_their_comments() {
    let heading = Regex::new("\n##+ ").unwrap();
    let example = Regex::new(r"(?s)```\w+\n(# (\S+\.\w+)\n.*?)```").unwrap();
    let marker = Regex::new(r"# ((?:error|warning)\[[a-z-]+\])").unwrap();
    let report = Regex::new(r"(?m)^(\S+:\d+):\d+: (\S+)").unwrap();

    for name in PAGES {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("docs/{name}.md"));
        let page = fs::read_to_string(path).unwrap();
        assert!(example.is_match(&page), "{name}.md has no example");

        for section in heading.split(&page).filter(|section| example.is_match(section)) {
            let files: Vec<_> = example
                .captures_iter(section)
                .map(|found| found.extract().1)
                .map(|[text, path]| (path, text))
                .collect();

            let mut expected = BTreeSet::new();
            for (path, text) in &files {
                for (number, line) in (1..).zip(text.lines()) {
                    expected.extend(
                        marker.captures(line).map(|found| format!("{path}:{number} {}", &found[1])),
                    );
                }
            }

            // Short examples leave out versions, and do not use all of their variables.
            let args = ["lint", "--format", "concise", "-A", "style", "-A", "unused-definition"];
            let out = TestDir::new(&files).rf(&args).out.replace('\\', "/");
            let found =
                report.captures_iter(&out).map(|found| format!("{} {}", &found[1], &found[2]));
            assert_eq!(found.collect::<BTreeSet<_>>(), expected, "in {name}.md:\n{out}");
        }
    }
}

#[test]
fn each_common_task_has_a_valid_line() {
    let row = Regex::new(r"(?m)\| (?:`(\[.+\])`|No table) \| `(.+)` \|$").unwrap();
    let rows: Vec<_> = row.captures_iter(include_str!("../../../docs/configuration.md")).collect();
    assert_eq!(rows.len(), 6);

    let mut tables: BTreeMap<&str, String> = BTreeMap::new();
    for row in &rows {
        let header = row.get(1).map_or("", |header| header.as_str());
        let table = tables.entry(header).or_insert_with(|| header.to_owned());
        table.extend(["\n", &row[2].replace("` and `", "\n"), "\n"]);
    }

    let dir = TestDir::new(&[
        ("rf-lint.toml", &tables.into_values().collect::<String>()),
        ("legacy/main.tf", "variable \"a\" {}\n\noutput \"a\" {\n  value = var.a\n}\n"),
        ("vendor/broken.hcl", "a ="),
    ]);
    assert_eq!(
        dir.rf(&["check", "--no-config"]).status(1).out.matches("untyped-variable]").count(),
        1
    );
    assert_eq!(dir.rf(&["check"]).status(0).out, "");
}

#[test]
fn the_example_of_each_setting_loads() {
    let section = Regex::new(r"(?s)### `(?:[a-z.-]+\.)?([a-z-]+)`\n.*?```toml\n(.*?)```").unwrap();
    let (page, _) =
        include_str!("../../../docs/settings.md").split_once("<!-- /settings -->").unwrap();
    assert_eq!(section.find_iter(page).count(), page.matches("\n### ").count());

    for (_, [key, example]) in section.captures_iter(page).map(|found| found.extract()) {
        assert!(example.contains(key), "the example of `{key}` doesn't set it");

        let dir = TestDir::new(&[
            ("rf-lint.toml", ""),
            ("project/rf-lint.toml", example),
            ("project/a.hcl", ""),
            // The examples refer to these.
            ("project/policy/team.lint.hcl", ""),
            ("project/dialects/aws/dialect.rf.hcl", ""),
            ("project/schemas/providers.json", r#"{"format_version": "1.0"}"#),
        ]);
        let run = dir.rf(&["fmt", "--check", "project/a.hcl"]);
        assert_eq!(run.status, Some(0), "{example}{}", run.err);
        assert!(!run.err.contains("no effect"), "{example}{}", run.err);
    }
}

const FORMATTER: &str = include_str!("../../../docs/formatter.md");
const EXCEPTIONS: &str = include_str!("../../../docs/canonical-form.md");

/// For each language: its name in the table of rewrites, the name of a file, and the header of a block in it.
const LANGUAGES: [(&str, &str, &str); 8] = [
    ("Terraform", "main.tf", r#"resource "a" "b""#),
    ("variable files", "a.tfvars", ""),
    ("Terragrunt", "terragrunt.hcl", "locals"),
    ("Packer", "a.pkr.hcl", r#"source "a" "b""#),
    ("Nomad", "a.nomad.hcl", r#"job "a""#),
    ("Bake", "docker-bake.hcl", r#"target "a""#),
    ("plain HCL", "a.hcl", r#"server "a""#),
    ("Rootform", "a.rf.hcl", r#"concept "a""#),
];

/// Returns the item that a cell in the first two columns of that table stands for.
fn item_of(cell: &str) -> String {
    match cell.trim_matches('`') {
        block if block.ends_with("{}") => block.to_owned(),
        list if list.starts_with('[') => format!("rules = {list}"),
        value => format!("description = {value}"),
    }
}

fn in_block(header: &str, items: &str) -> String {
    match header {
        "" => format!("{items}\n"),
        // Rootform only rewrites a list where it expects one.
        r#"concept "a""# if items.starts_with("rules") => {
            in_block(r#"policy "a""#, in_block("target", items).trim_end())
        }
        _ => format!("{header} {{\n  {}\n}}\n", items.replace('\n', "\n  ")),
    }
}

#[test]
fn the_table_of_rewrites_is_true() {
    let row = Regex::new(r"(?m)^\| (`.+`) \| (`.+`) \| (.+) \|$").unwrap();
    let (_, table) = FORMATTER.split_once("| You write |").unwrap();
    let (table, _) = table.split_once("\n\n").unwrap();
    let rows: Vec<_> = row.captures_iter(table).map(|found| found.extract().1).collect();
    assert_eq!(rows.len(), table.matches("\n| `").count());

    let dir = TestDir::new(&[]);
    for [written, rewritten, scope] in rows {
        for (language, file, header) in LANGUAGES {
            let applies = match scope.split_once(" in ") {
                Some(("Only", languages)) => languages.contains(language),
                Some(("Not", languages)) => !languages.contains(language),
                None if scope == "Everywhere" => true,
                _ => panic!("unknown scope `{scope}`"),
            };

            let [before, after] = [written, rewritten].map(|code| in_block(header, &item_of(code)));
            let found = dir.pipe(&["fmt", "--canonical", "--stdin-filename", file], &before).out;
            assert_eq!(found, if applies { after } else { before }, "{written} in {language}");
        }
    }
}

#[test]
fn the_values_that_the_canonical_form_keeps_are_kept() {
    let example = Regex::new(r"(?s)stay as they are:\n\n```hcl\n(.*?)\n```").unwrap();
    let values = &example.captures(FORMATTER).unwrap()[1];

    let dir = TestDir::new(&[]);
    for (language, file, header) in LANGUAGES.iter().filter(|(name, ..)| *name != "Rootform") {
        let text = in_block(header, values);
        let found = dir.pipe(&["fmt", "--canonical", "--stdin-filename", file], &text).out;
        assert_eq!(found, text, "in {language}");
    }
}

#[test]
fn the_examples_of_the_canonical_form_are_formatted_as_shown() {
    let example =
        Regex::new(r"```(\w+)\n([^`]*)```\n\n`rf (.+)` turns that into:\n\n```\w+\n([^`]*)```")
            .unwrap();
    let examples: Vec<_> =
        [FORMATTER, EXCEPTIONS].iter().flat_map(|page| example.captures_iter(page)).collect();
    assert_eq!(examples.len(), 3);

    let files = BTreeMap::from([("hcl", "a.hcl"), ("terraform", "main.tf"), ("rf", "a.rf.hcl")]);
    for (_, [language, before, command, after]) in examples.iter().map(Captures::extract) {
        let dir = TestDir::new(&[(files[language], before)]);
        dir.rf(&command.split(' ').collect::<Vec<_>>()).status(0);
        assert_eq!(dir.read(files[language]), after);
    }
}

#[test]
fn the_readme_counts_the_lints() {
    let lints = TestDir::new(&[]).rf(&["lints", "--format", "json"]).out;
    let count = serde_json::from_str::<Vec<serde_json::Value>>(&lints).unwrap().len();
    assert!(include_str!("../../../README.md").contains(&format!("[{count} lints]")), "{count}");
}

#[test]
fn the_extension_has_the_version_of_the_crate_and_documented_settings() {
    let read = |text| serde_json::from_str::<serde_json::Value>(text).unwrap();
    let manifest = read(include_str!("../../../editors/vscode/package.json"));
    let lock = read(include_str!("../../../editors/vscode/package-lock.json"));
    for version in [&manifest["version"], &lock["version"], &lock["packages"][""]["version"]] {
        assert_eq!(version, env!("CARGO_PKG_VERSION"), "run `npm version` in editors/vscode");
    }

    let page = include_str!("../../../docs/editors.md");
    let settings = manifest["contributes"]["configuration"]["properties"].as_object().unwrap();
    for name in settings.keys() {
        assert!(page.contains(&format!("`{name}`")), "add `{name}` to docs/editors.md");
    }
}
