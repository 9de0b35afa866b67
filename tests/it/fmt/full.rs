//! The full style, and the settings that select it.

use crate::helpers::mdtest::variants_of;
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const FULL: (&str, &str) = (
    "rf-lint.toml",
    indoc! {r#"
        [fmt]
        style = "full"
        line-width = 40
    "#},
);

#[test]
fn cases_have_the_same_results_with_the_line_breaks_of_windows() {
    for mut variant in variants_of("fmt/full_style").into_iter().cloned() {
        for file in variant.files.values_mut().chain(variant.afterwards.values_mut()) {
            file.text = file.text.replace('\n', "\r\n");
        }

        let failures = variant.run();
        assert!(failures.is_empty(), "{failures:#?}");
    }
}

#[test]
fn a_file_has_no_blank_lines_at_its_edges_and_ends_with_a_line_break() {
    let dir = TestDir::new(&[
        FULL,
        ("a.hcl", "\n\na = 1\n\n\n"),
        ("b.hcl", "b = 1 # c"),
        ("c.hcl", "\n \n"),
    ]);
    dir.rf(&["fmt"]).status(0);
    assert_eq!(
        ["a.hcl", "b.hcl", "c.hcl"].map(|name| dir.read(name)),
        ["a = 1\n", "b = 1 # c\n", ""]
    );
}

#[test]
fn rootform_files_are_not_split() {
    let policy = indoc! {r#"
        policy "a" {
          assert = exists(contexts(rf.context.network, rf.concept.subnet))
        }
    "#};
    TestDir::new(&[FULL, ("a.rf.hcl", policy)]).rf(&["fmt", "--check"]).status(0);
}

#[test]
fn suppressions_and_the_baseline_keep_their_effect() {
    let main = indoc! {r#"
        output "a" {
          # rf-lint: allow(unknown-symbol)
          value = [var.first, var.second, var.third]
        }
        output "b" {
          value = true ? lookup(var.settings, "size") : [var.first, var.second]
        }
    "#};
    let dir = TestDir::new(&[FULL, ("main.tf", main)]);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    let baseline = dir.read("rf-baseline.jsonl");
    assert!(
        baseline.contains("output.b.value") && !baseline.contains("output.a.value"),
        "{baseline}"
    );

    dir.rf(&["fmt"]).status(0).out("main.tf\n");
    dir.rf(&["check"]).status(0).out("");
}

#[test]
fn an_object_with_thousands_of_keys_is_split() {
    let items: Vec<_> = (1000..4000).map(|number| format!("k{number} = [{number}]")).collect();
    let dir = TestDir::new(&[FULL, ("a.hcl", &format!("a = {{ {} }}\n", items.join(", ")))]);

    dir.rf(&["fmt"]).status(0);
    assert_eq!(
        dir.read("a.hcl"),
        formatdoc!(
            "
                a = {{
                  {}
                }}
            ",
            items.join("\n  ")
        )
    );
}
