//! Runs the Terraform examples on the pages of the lints.

use crate::helpers::catalog::lints;
use crate::helpers::program::TestDir;
use indoc::indoc;
use std::fs;

/// Returns the files in the section of a page with this `heading`. A block is `main.tf`, unless its first line is a
/// comment with a path. On a page for several languages, only the block after "In Terraform:" counts.
fn terraform_files<'p>(page: &'p str, heading: &str) -> Vec<(&'p str, &'p str)> {
    let (_, rest) = page.split_once(&format!("\n## {heading}\n")).expect("pages have all sections");
    let section = rest.split("\n## ").next().unwrap();
    let (section, limit) = match section.split_once("In Terraform:\n") {
        Some((_, rest)) => (rest, 1),
        None => (section, usize::MAX),
    };

    let mut files = Vec::new();
    for block in section.split("```").skip(1).step_by(2).take(limit) {
        let (syntax, code) = block.split_once('\n').unwrap();
        let comment = code.lines().next().and_then(|line| line.strip_prefix("# "));
        let path = match (syntax, comment) {
            (_, Some(path)) if path.contains('.') && !path.contains(' ') => path,
            ("json", _) => "main.tf.json",
            ("toml", _) => "rf-lint.toml",
            _ => "main.tf",
        };
        files.push((path, code));
    }
    files
}

#[test]
fn the_terraform_example_of_a_page_is_reported_and_its_replacement_is_not() {
    // The rules of a provider only apply in full to a known release.
    let versions = indoc! {r#"
        terraform {
          required_providers {
            aws = "6.46.0"
            google = "7.33.0"
          }
        }
    "#};

    for lint in lints() {
        let page = lint.page();
        let has_example = page.contains("In Terraform:\n");
        if page.contains("With the schema") && page.contains("Terraform") {
            assert!(has_example, "{} has no example for Terraform", lint.name);
        }
        if !has_example && lint.languages != ["Terraform"] {
            continue;
        }

        let dir = TestDir::new(&[]);
        if !terraform_files(&page, "Example")
            .iter()
            .any(|(_, code)| code.contains("required_providers"))
        {
            dir.write("versions.tf", versions);
        }
        let flags = fs::read_to_string(lint.folder().join("flags")).unwrap_or_default();
        let mut args = vec!["lint", "--format", "concise", "--select", &lint.name];
        if !has_example {
            args.extend(flags.split_whitespace());
        }

        for (heading, is_reported) in [("Example", true), ("What to write instead", false)] {
            for (path, code) in terraform_files(&page, heading) {
                dir.write(path, code);
            }

            let out = dir.rf(&args).out;
            assert_eq!(
                out.contains(&format!("[{}]", lint.name)),
                is_reported,
                "{}: {heading}\n{out}",
                lint.name
            );
            assert!(!out.contains("[syntax-error]"), "{}: {heading}\n{out}", lint.name);
        }
    }
}
