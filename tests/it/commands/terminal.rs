//! Tests of what the last screen of a terminal shows.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Code that is not formatted, and that gets advice.
const UNTIDY: &str = "port=ports.0\n";

#[test]
#[ignore = "needs script of util-linux"]
fn mistakes_come_after_advice_and_unformatted_files() {
    let dir =
        TestDir::new(&[("a.hcl", "port = 1\nport = 2\n"), ("b.hcl", "port = true ? 1 : 2\n")]);
    for number in 0..30 {
        dir.write(&format!("untidy{number}.hcl"), UNTIDY);
    }

    let shown = dir.on_terminal("check");
    let parts = [
        "legacy-index     30",
        "error: 30 files are not formatted; run `rf fmt`",
        "and 20 more",
        "warning[constant-conditional]",
        "error[duplicate-attribute]",
    ];
    assert!(parts.map(|part| shown.find(part).expect(part)).is_sorted(), "{shown}");
    assert_eq!(shown.matches("untidy").count(), 10, "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn advice_is_counted_if_it_does_not_fit_on_the_screen() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY), ("b.hcl", UNTIDY)]);
    assert_eq!(dir.on_terminal("lint").matches("warning[legacy-index]").count(), 2);

    dir.write("c.hcl", UNTIDY);
    let shown = dir.on_terminal("lint");
    assert!(shown.contains("legacy-index      3") && !shown.contains("warning["), "{shown}");
}

#[test]
#[ignore = "needs script of util-linux"]
fn many_environments_do_not_push_a_mistake_off_the_screen() {
    let module = r#"
variable "tier" {}

output "size" {
  value = { bronze = 10 }[var.tier]
}
"#;
    let dir = TestDir::new(&[("main.tf", module)]);
    for number in 0..8 {
        dir.write(&format!("stage{number}.tfvars"), format!("tier = \"gold{number}\"\n"));
    }

    let shown = dir.on_terminal("lint");
    let (_, rest) = shown.split_once("warning[invalid-index]").unwrap();
    assert!(rest.lines().count() < 40 && rest.contains("6 more related places"), "{shown}");
    assert!(dir.on_terminal("lint --show-all").contains("stage7.tfvars"));
}

#[test]
#[ignore = "needs script of util-linux"]
fn only_a_terminal_leaves_out_warnings() {
    let dir = TestDir::new(&[("a.hcl", &format!("a = [\n{}]\n", "  b.0,\n".repeat(60)))]);
    let count = |text: &str| text.matches("[legacy-index]").count();
    let piped = dir.rf(&["lint"]).err_contains(&["--statistics", "--write-baseline"]);
    assert_eq!(count(&piped.out), 60);
    let shown = dir.on_terminal("lint");
    assert_eq!(count(&shown), 0);
    assert!(shown.contains("legacy-index     60       60"), "{shown}");
    assert!(shown.contains("60 more reports not shown; --show-all"), "{shown}");
    for args in ["lint --show-all", "lint --format concise", "lint -D warnings"] {
        assert_eq!(count(&dir.on_terminal(args)), 60, "{args}");
    }
    assert_eq!(count(&dir.on_terminal("lint --select legacy-index")), 10);
}

#[test]
#[ignore = "needs script of util-linux"]
fn a_terminal_shows_equal_messages_once_and_the_share_that_is_not_checked() {
    let outputs = (0..30).map(|number| {
        formatdoc! {r#"
            output "o{number}" {{
              value = local.a
            }}
        "#}
    });
    let resources = indoc! {r#"
        resource "acme_user" "a" {}
        resource "terraform_data" "b" {}
    "#};
    let text: String = outputs.chain([resources.to_owned()]).collect();

    let shown = TestDir::new(&[("main.tf", &text)]).on_terminal("lint");
    assert_eq!(shown.matches("[unknown-symbol]").count(), 1, "{shown}");
    for part in ["(and in 29 more places)", "1 of 2 resources", "(hashicorp/acme)", "30 errors"] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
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
fn only_the_first_skipped_files_are_named() {
    let dir = TestDir::new(&[]);
    for number in 0..30 {
        dir.write(&format!("template{number}.hcl"), "name = {{ project }}\n");
    }

    let shown = dir.on_terminal("lint");
    assert_eq!(shown.matches("warning: skipped").count(), 10, "{shown}");
    assert!(shown.contains("30 skipped files"), "{shown}");
    assert_eq!(dir.on_terminal("lint --show-all").matches("warning: skipped").count(), 30);
}
