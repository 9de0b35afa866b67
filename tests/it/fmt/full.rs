//! The full style, and the settings that select it.

use crate::helpers::mdtest::variants_of;
use crate::helpers::program::TestDir;

const FULL: (&str, &str) = ("rf-lint.toml", "[fmt]\nstyle = \"full\"\nline-width = 40\n");

const LONG: &str = "names = [var.first, var.second, var.third]\n";
const SPLIT: &str = "names = [\n  var.first,\n  var.second,\n  var.third,\n]\n";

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
fn the_standard_style_is_the_default_even_with_a_width() {
    let dir = TestDir::new(&[("rf-lint.toml", "[fmt]\nline-width = 20\n"), ("a.hcl", LONG)]);
    dir.rf(&["fmt", "--check"]).status(0);
}

#[test]
fn overrides_set_the_style_of_some_files_also_through_extend() {
    let base = "[fmt]\nline-width = 40\n\n\
        [[overrides]]\nfiles = [\"team/new/**\"]\nfmt = { style = \"full\" }\n\n\
        [[overrides]]\nfiles = [\"**/wide.hcl\"]\nfmt = { line-width = 120 }\n";
    let files = ["team/old/a.hcl", "team/new/a.hcl", "team/new/wide.hcl"];
    let dir = TestDir::new(&[
        ("rf-lint.toml", base),
        ("team/rf-lint.toml", "extend = \"../rf-lint.toml\"\n"),
    ]);
    for file in files {
        dir.write(file, LONG);
    }

    let checked = dir.rf(&["check", "--format", "concise"]).status(1).out;
    assert!(checked.starts_with("team/new/a.hcl:1:") && checked.lines().count() == 1, "{checked}");

    dir.rf(&["fmt"]).status(0);
    assert_eq!(files.map(|file| dir.read(file)), [LONG, SPLIT, LONG]);
}

#[test]
fn wrong_settings_are_errors() {
    for (setting, message) in [
        ("line-width = 0", "`line-width` must be between 10 and 1000, found 0"),
        ("line-width = -80", "found -80"),
        ("line-width = 100_000_000_000_000_000_000", "`line-width` must be between"),
        ("line-width = \"80\"", "expected an integer, found a string"),
        ("style = \"ful\"", "did you mean `full`?"),
    ] {
        let dir =
            TestDir::new(&[("rf-lint.toml", &format!("[fmt]\n{setting}\n")), ("a.hcl", LONG)]);
        dir.rf(&["fmt"]).status(2).err_holds(&[message]);
    }
}

#[test]
fn rootform_files_are_not_split() {
    let policy =
        "policy \"a\" {\n  assert = exists(contexts(rf.context.network, rf.concept.subnet))\n}\n";
    TestDir::new(&[FULL, ("a.rf.hcl", policy)]).rf(&["fmt", "--check"]).status(0);
}

#[test]
fn the_style_works_together_with_the_order_of_terraform() {
    let config = format!("{}terraform-order = true\n", FULL.1);
    let resource = format!("resource \"a\" \"b\" {{\n\n{LONG}count = 1\n\n}}\n");
    let dir = TestDir::new(&[("rf-lint.toml", &config), ("main.tf", &resource)]);

    dir.rf(&["fmt"]).status(0);
    let names = "  names = [\n    var.first,\n    var.second,\n    var.third,\n  ]\n";
    assert_eq!(dir.read("main.tf"), format!("resource \"a\" \"b\" {{\n  count = 1\n\n{names}}}\n"));
}

#[test]
fn suppressions_and_the_baseline_keep_their_effect() {
    let main = "output \"a\" {\n  # rf-lint: allow(unknown-symbol)\n  value = [var.first, var.second, var.third]\n}\n\
        output \"b\" {\n  value = true ? lookup(var.settings, \"size\") : [var.first, var.second]\n}\n";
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
fn a_fix_leaves_a_formatted_file_in_the_full_style() {
    let config = format!("{}\n[lints]\nlegacy-index = \"warn\"\n", FULL.1);
    let main = "output \"a\" {\n  value = [var.names.0, var.names.1, 12]\n}\n";
    let dir = TestDir::new(&[
        ("rf-lint.toml", &config),
        ("main.tf", main),
        ("in.tf", "variable \"names\" {}\n"),
    ]);
    dir.rf(&["fmt", "--check"]).status(0);

    dir.rf(&["lint", "--fix"]);
    assert!(dir.read("main.tf").contains("    var.names[0],\n"), "{}", dir.read("main.tf"));
}

#[test]
fn an_object_with_thousands_of_keys_is_split() {
    let items: Vec<_> = (1000..4000).map(|number| format!("k{number} = [{number}]")).collect();
    let dir = TestDir::new(&[FULL, ("a.hcl", &format!("a = {{ {} }}\n", items.join(", ")))]);

    dir.rf(&["fmt"]).status(0);
    assert_eq!(dir.read("a.hcl"), format!("a = {{\n  {}\n}}\n", items.join("\n  ")));
}
