//! Tests of a [`Project`] whose texts change after it was opened, as in an editor.

use crate::project::{Overrides, Project};
use crate::tests::helpers::disk::tree;
use indoc::{formatdoc, indoc};
use tempfile::TempDir;

/// Returns the lints that are reported, in the order of the files.
fn lints(project: &mut Project) -> Vec<&'static str> {
    project.check();
    project.diagnostics().flat_map(|file| file.diagnostics).map(|(_, found)| found.lint).collect()
}

fn open(dir: &TempDir, overrides: Overrides) -> Project {
    let Ok(project) = Project::open(&[dir.path().to_owned()], overrides) else {
        panic!("no configuration")
    };
    project
}

#[test]
fn open_text_replaces_the_file_until_it_is_closed() {
    let dir = tree(&[
        (".git/HEAD", ""),
        (
            "dialect.rf.hcl",
            indoc! {r#"
                dialect "a" {
                  version = "0.1.0"
                }
            "#},
        ),
        (
            "concepts.rf.hcl",
            indoc! {r#"
                concept "b" {
                  description = "B."
                }
            "#},
        ),
        (
            "rules.rf.hcl",
            indoc! {r#"
                rule "c" {
                  match {
                    type = "d"
                  }

                  as = concept.b
                }
            "#},
        ),
    ]);
    let mut project = open(&dir, Overrides::default());
    let saved = lints(&mut project);
    assert!(!saved.contains(&"unknown-symbol"), "{saved:?}");
    let concepts = dir.path().join("concepts.rf.hcl");
    project.set_text(
        &concepts,
        Some(indoc! {r#"
            concept "e" {
              description = "E."
            }
        "#}),
    );
    assert!(lints(&mut project).contains(&"unknown-symbol"));
    project.set_text(&concepts, None);
    assert_eq!(lints(&mut project), saved);
}

#[test]
fn changed_schema_applies_to_the_files_that_use_it() {
    let schema = |name| {
        formatdoc! {r#"
            body {{
              attribute "{name}" {{
                type = number
              }}
            }}
        "#}
    };
    let dir = tree(&[(".git/HEAD", ""), ("a.hcl", "a = 1\n"), ("s.schema.hcl", &schema("a"))]);
    let path = dir.path().join("s.schema.hcl");
    let overrides = Overrides { schema: Some(path.clone()), ..Overrides::default() };
    let mut project = open(&dir, overrides);
    assert_eq!(lints(&mut project), [""; 0]);
    project.set_text(&path, Some(&schema("b")));
    assert_eq!(lints(&mut project), ["unknown-attribute"]);
    project.set_text(&path, None);
    assert_eq!(lints(&mut project), [""; 0]);
}

#[test]
fn unused_suppression_of_a_module_lint_is_reported_in_memory() {
    let text = indoc! {r#"
        # rf-lint: allow(unknown-symbol)
        output "a" {
          value = 1
        }
    "#};
    let files = [("main.tf".into(), text.to_owned())];
    let mut project = Project::in_memory(files, Overrides::default()).unwrap();
    project.check();
    let found = project.diagnostics().flat_map(|file| file.diagnostics);
    assert_eq!(found.map(|(_, found)| found.lint).collect::<Vec<_>>(), ["unused-allow"]);
}
