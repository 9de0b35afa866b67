//! Tries the examples and the tables of the manual.

use crate::helpers::program::TestDir;
use regex::Regex;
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
    let page = include_str!("../../../docs/settings.md");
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

/// For each language in the table of rewrites: the name of a file, and the header of a block in it.
const LANGUAGES: [(&str, &str, &str); 8] = [
    ("Terraform", "main.tf", r#"resource "a" "b""#),
    ("`*.tfvars`", "a.tfvars", ""),
    ("Terragrunt", "terragrunt.hcl", "locals"),
    ("Packer", "a.pkr.hcl", r#"source "a" "b""#),
    ("Nomad", "a.nomad.hcl", r#"job "a""#),
    ("Bake", "docker-bake.hcl", r#"target "a""#),
    ("Plain HCL", "a.hcl", r#"server "a""#),
    ("Rootform", "a.rf.hcl", r#"concept "a""#),
];

/// Returns the items that a cell in the first two columns of that table stands for.
fn items_of(cell: &str) -> String {
    match cell.strip_circumfix('`', '`') {
        Some(block) if block.ends_with("{}") => block.to_owned(),
        Some(list) if list.starts_with('[') => format!("rules = {list}"),
        Some(value) => format!("description = {value}"),
        None if cell.contains("block above") => "check {}\nport = 80".to_owned(),
        None => "port = 80\n\ncheck {}".to_owned(),
    }
}

fn in_block(header: &str, items: &str) -> String {
    match header {
        "" => format!("{items}\n"),
        // Rootform only rewrites a list where it expects one.
        r#"concept "a""# if items.starts_with("rules") => {
            in_block(r#"policy "a""#, in_block("target", items).trim_end())
        }
        _ => format!("{header} {{\n  {}\n}}\n", items.replace('\n', "\n  ").replace("  \n", "\n")),
    }
}

#[test]
fn the_table_of_rewrites_is_true() {
    let page = include_str!("../../../docs/canonical-form.md");
    let lines = page.lines().skip_while(|line| !line.starts_with("| Before |"));
    let table: Vec<Vec<&str>> = lines
        .take_while(|line| !line.is_empty())
        .map(|line| line.trim_matches(['|', ' ']).split(" | ").collect())
        .collect();
    assert_eq!(table[0][2..], LANGUAGES.map(|(language, ..)| language));

    let dir = TestDir::new(&[]);
    for row in &table[2..] {
        for (cell, (language, file, header)) in row[2..].iter().zip(LANGUAGES) {
            let [before, after] = [row[0], row[1]].map(|code| in_block(header, &items_of(code)));
            let expected = match cell.trim_end_matches(['¹', '²']) {
                "always" => [&after, &after],
                "yes" => [&before, &after],
                "no" => [&before, &before],
                "n/a" | "its own order" => continue,
                other => panic!("unknown answer `{other}`"),
            };

            let found = [&["--config", "fmt.canonical=false"][..], &["--canonical"]].map(|flags| {
                dir.pipe(&[&["fmt", "--stdin-filename", file], flags].concat(), &before).out
            });
            assert_eq!(found.each_ref(), expected, "{} in {language}", row[0]);
        }
    }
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
