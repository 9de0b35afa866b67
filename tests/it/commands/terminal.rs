//! Tests of what a terminal shows.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Code that is not formatted, and that gets advice.
const UNTIDY: &str = "port=ports.0\n";

/// Returns a directory with `count` files that get advice.
fn with_advice(count: usize) -> TestDir {
    let dir = TestDir::new(&[]);
    for number in 0..count {
        dir.write(&format!("untidy{number}.hcl"), UNTIDY);
    }
    dir
}

fn assert_in_order(shown: &str, parts: &[&str]) {
    let positions =
        parts.iter().map(|part| shown.find(part).unwrap_or_else(|| panic!("{part}: {shown}")));
    assert!(positions.is_sorted(), "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn mistakes_come_after_a_table_of_advice_and_unformatted_files() {
    let dir = with_advice(30);
    dir.write("a.hcl", "port = 1\nport = 2\n");
    dir.write("b.hcl", "port = true ? 1 : 2\n");

    assert_in_order(
        &dir.on_terminal("check"),
        &[
            "not shown in full (count, lint, first location):",
            "    30  warning[legacy-index]    untidy0.hcl:1",
            "    30  error[unformatted-file]  untidy0.hcl:1",
            "run `rf lint --write-baseline`",
            "warning[constant-conditional]",
            "error[duplicate-attribute]",
            "note: 60 diagnostics were collapsed; pass `--show-all` to see them",
            "checked 32 files: 1 error, 31 warnings, 30 unformatted files; ",
        ],
    );
}

#[test]
#[ignore = "needs script of util-linux"]
fn advice_is_only_counted_in_a_run_with_more_than_ten_diagnostics() {
    let count_excerpts = |text: &str| text.matches("warning[legacy-index]: ").count();
    assert_eq!(count_excerpts(&with_advice(10).on_terminal("lint")), 10);

    let dir = with_advice(11);
    assert_eq!(count_excerpts(&dir.on_terminal("lint")), 0);
    assert_eq!(count_excerpts(&dir.rf(&["lint"]).out), 11);
    for args in ["lint --show-all", "lint --select legacy-index"] {
        assert_eq!(count_excerpts(&dir.on_terminal(args)), 11, "{args}");
    }
    assert_eq!(dir.on_terminal("lint --format concise").matches("[legacy-index]").count(), 11);
    assert_eq!(dir.on_terminal("lint -D warnings").matches("error[legacy-index]: ").count(), 11);
}

#[test]
#[ignore = "needs script of util-linux"]
fn every_mistake_is_shown_with_all_of_its_places() {
    let mut module = indoc! {r#"
        variable "tier" {}

        output "size" {
          value = { bronze = 10 }[var.tier]
        }
    "#}
    .to_owned();
    for number in 0..30 {
        module += &formatdoc! {r#"
            output "o{number}" {{
              value = [local.a, true ? {number} : 0]
            }}
        "#};
    }
    let dir = TestDir::new(&[("main.tf", &module)]);
    for number in 0..8 {
        dir.write(&format!("stage{number}.tfvars"), format!("tier = \"gold{number}\"\n"));
    }

    let shown = dir.on_terminal("lint");
    assert_eq!(shown.matches("error[unknown-symbol]").count(), 30, "{shown}");
    assert_eq!(shown.matches("warning[constant-conditional]").count(), 30, "{shown}");
    assert!(shown.contains("stage7.tfvars"), "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn harmless_warnings_are_counted_like_advice() {
    let module = "variable \"region\" {\n  type    = string\n  default = \"a\"\n}\n";
    let unit = "terraform {\n  source = \"../app\"\n}\n\ninputs = {\n  owner = \"a\"\n  regoin = \"b\"\n}\n";
    let dir = with_advice(11);
    dir.write("app/main.tf", module);
    dir.write("app/terraform.tfvars", "budget = 1\nregiom = \"b\"\n");
    dir.write("live/terragrunt.hcl", unit);
    dir.write("snippets/outputs.tf", "output \"zone\" {\n  value = var.zone\n}\n");

    let shown = dir.on_terminal("lint");
    assert_in_order(
        &shown,
        &["2  warning[unknown-argument]", "1  warning[unknown-symbol]", "`regiom`", "`regoin`"],
    );
    for message in ["variable `budget`", "variable `owner`", "this directory declares no variables"]
    {
        assert!(!shown.contains(message), "{message}: {shown}");
    }

    let shown = dir.on_terminal("lint -D correctness");
    for message in ["variable `budget`", "variable `owner`", "this directory declares no variables"]
    {
        assert!(shown.contains(message), "{message}: {shown}");
    }
}

#[test]
#[ignore = "needs script of util-linux"]
fn the_first_command_of_the_readme_is_shown_in_full() {
    let sample = concat!(env!("CARGO_MANIFEST_DIR"), "/samples/untidy/app");
    let shown = TestDir::new(&[]).on_terminal(&format!("lint '{sample}'"));

    assert_eq!(shown.matches("--> ").count(), 3, "{shown}");
    assert!(!shown.contains("sensitive value"), "{shown}");
    let mut source_lines = shown.lines().filter(|line| line.contains(" | "));
    assert!(source_lines.all(|line| !line.contains('…')), "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn the_summary_wraps_between_words() {
    let dir = with_advice(100);
    dir.write("a.hcl", "port = 1\nport = 2\n");
    dir.write("b.hcl", "ports = { web = 1, web = 2 }\nopen  = a && a\n");

    let shown = dir.on_terminal("check");
    let (_, summary) = shown.split_once("checked 102 files").unwrap();
    assert!(
        summary.ends_with(" --unsafe-fixes 1 more\r\n") && summary.contains("\r\n  "),
        "{shown}"
    );
    assert!(shown.lines().all(|line| line.chars().count() <= 100), "{shown}");

    let logged = dir.rf(&["check"]).err;
    assert!(logged.ends_with(" --unsafe-fixes 1 more\n") && !logged.contains("\n  "), "{logged}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn tables_fit_a_terminal() {
    let dir = TestDir::new(&[("main.tf", "resource \"aws_vpc\" \"a\" {}\n")]);
    for args in ["lints", "providers", "lint --statistics"] {
        let shown = dir.on_terminal(args);
        assert!(shown.lines().all(|line| line.chars().count() <= 100), "{shown}");
    }
}

#[test]
#[ignore = "needs script of util-linux"]
fn all_skipped_files_are_named() {
    let dir = TestDir::new(&[]);
    for number in 0..30 {
        dir.write(&format!("template{number}.hcl"), "name = {{ project }}\n");
    }

    let shown = dir.on_terminal("lint");
    assert_eq!(shown.matches("warning: skipped").count(), 30, "{shown}");
    assert!(shown.contains("30 skipped files"), "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn init_names_the_settings_to_consider() {
    let shown = with_advice(1).on_terminal("init");
    assert_in_order(
        &shown,
        &["created `rf-lint.toml`", "`canonical = true`", "`mistakes = \"deny\"`"],
    );

    let piped = with_advice(1).rf(&["init"]).status(0);
    assert_eq!((&*piped.out, &*piped.err), ("rf-lint.toml\n", ""));
}
