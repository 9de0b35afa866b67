//! Tests that the files of a project share their schemas.

use crate::project::{Overrides, Project};
use crate::tests::helpers::disk::tree;
use indoc::indoc;

const MAIN: &str = indoc! {r#"
    __schema = "https://hcl-schema.example/draft/2026-09/schema"
    import "n" {
      source = "n.schema.hcl"
    }
    body {
      block_header "b" {
        ref = n.block_header.b
      }
    }
"#};

const IMPORTED: &str = indoc! {r#"
    __schema = "https://hcl-schema.example/draft/2026-09/schema"
    body {
      block_header "b" {
        id = "b"
        body {
          attribute "a" {
            type = number
          }
        }
      }
    }
"#};

const INVALID: &str = indoc! {r#"
    __schema = "s.schema.hcl"
    b {
      a = []
    }
"#};

#[test]
fn schema_is_read_once_for_all_files() {
    let dir = tree(&[
        (".git/HEAD", ""),
        ("s.schema.hcl", MAIN),
        ("n.schema.hcl", IMPORTED),
        ("a.hcl", INVALID),
        ("b.hcl", ""),
    ]);
    let paths = ["a.hcl", "b.hcl"].map(|name| dir.path().join(name));
    let mut project = Project::open(&paths, Overrides::default()).unwrap();
    let lints = |project: &mut Project| -> Vec<_> {
        project.check();
        project
            .diagnostics()
            .flat_map(|file| file.diagnostics)
            .map(|(_, found)| found.lint)
            .collect()
    };
    assert_eq!(lints(&mut project), ["wrong-type"]);

    // The schemas are cached, so the check of another file does not need their files.
    for name in ["s.schema.hcl", "n.schema.hcl"] {
        std::fs::remove_file(dir.path().join(name)).unwrap();
    }
    project.set_text(&paths[1], Some(INVALID));
    assert_eq!(lints(&mut project), ["wrong-type"; 2]);
}
