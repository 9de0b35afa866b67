//! In a subdirectory, the paths in a terminal start at the current directory.

use crate::helpers::program::{TestDir, run_in};

const MODULE: &str = r#"variable "tier" {
  type = string
}

output "size" {
  value = { bronze = 10 }[var.tier]
}
"#;

const CALLER: &str = r#"module "disk" {
  source = "../disk"
  tier   = "gold"
}
"#;

#[test]
fn a_module_outside_the_current_directory_has_a_relative_path() {
    let dir =
        TestDir::new(&[(".git/HEAD", ""), ("disk/main.tf", MODULE), ("live/main.tf", CALLER)]);
    let lint = |flags: &[&str]| {
        let args = [&["lint", "-A", "style", "--format", "concise"], flags].concat();
        run_in(&dir.path("live"), &args, b"")
    };

    lint(&["--show-all"]).err_contains(&["the inputs to 1 module outside this run (`../disk`)"]);
    lint(&["--affected", "main.tf"]).out(
        "../disk/main.tf:6:26: warning[invalid-index] unknown key `gold` (when called from `.`)\n",
    );
}

#[test]
fn only_the_concise_format_names_an_environment_from_the_current_directory() {
    let dir = TestDir::new(&[
        (".git/HEAD", ""),
        ("disk/main.tf", MODULE),
        ("disk/prod.tfvars", "tier = \"gold\"\n"),
    ]);
    let lint = |format| run_in(&dir.path("disk"), &["lint", "--format", format], b"").out;

    assert!(lint("concise").contains("(fails with `prod.tfvars`)"));
    assert!(lint("github").contains("(fails with `disk/prod.tfvars`)"));
    assert!(lint("json").contains(r#""disk/prod.tfvars""#));
}

#[test]
fn a_changed_path_from_the_repository_root_does_not_pass_silently() {
    let dir = TestDir::new(&[(".git/HEAD", ""), ("main.tf", ""), ("disk/outputs.tf", "")]);
    let lint = |path| run_in(&dir.path("disk"), &["lint", "--affected", path], b"");

    lint("disk/outputs.tf").err_contains(&["`disk/outputs.tf` does not exist here", "--relative"]);
    // This one may really have been deleted from `disk`.
    assert!(!lint("main.tf").err.contains("does not exist here"));
}

#[test]
fn the_baseline_has_a_relative_path() {
    let dir = TestDir::new(&[(".git/HEAD", ""), ("disk/main.tf", MODULE)]);
    run_in(&dir.path("disk"), &["lint", "--write-baseline"], b"")
        .err_contains(&["wrote `../rf-baseline.jsonl`"]);
}
