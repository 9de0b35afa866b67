//! Which files have which language, and which are checked together.

use super::{borrowed, files, reported};
use crate::helpers::program::TestDir;

fn dir(line: &str) -> TestDir {
    TestDir::new(&borrowed(&files(line)))
}

#[test]
fn usual_names_and_contents_select_a_language() {
    for line in [
        "web.job | job a {; regoin = 1; group g {}; }",
        "web.hcl | job a {; regoin = 1; group g {}; }",
        "bake.hcl | target a { tag = [] }",
        "bake-ci.hcl | target a { tag = [] }",
        "docker-bake.ci.hcl | target a { tag = [] }",
        "images.hcl | target a {; tag = []; platforms = []; } | docker-bake.hcl | A = 1",
        r#"a.pkr.json | {"packer": {"required_versoin": "1"}}"#,
        "terragrunt.stack.hcl | unit a {; source = 1; path = 1; value = {}; }",
    ] {
        assert!(reported(&dir(line), &[]).concat().ends_with(" unknown-attribute"), "{line}");
    }
}

#[test]
fn files_for_other_uses_are_not_reported() {
    for line in [
        "a.job | #!/bin/sh; srun ./a | a.hcl | a = 1",
        r#"root.hcl | path "*" { capabilities = ["sudo"] }"#,
        "env.hcl | locals { a = local.b }",
        "bake.hcl | oven { degrees = 200 }",
        "tasks.hcl | job a { run = 1 }",
        "agent.nomad.hcl | client { enabled = true }",
        r#"a.nomad | job a { priority = "[[ .priority ]]" }"#,
        r#"a.pkr.hcl | source x a {}; build { sources = ["x.a"] } | b.pkr.hcl | source x a {}; build { sources = ["x.a"] }"#,
        r#"a/docker-bake.hcl | target a { tags = [TAG] } | shared/tags.hcl | TAG = "a""#,
        r#"a/terragrunt.hcl | include r { path = find_in_parent_folders("root.hcl") }; inputs = values.inputs"#,
        r#"a/terragrunt.hcl | inputs = read_terragrunt_config("secret.hcl") | .gitignore | secret.hcl"#,
        r#"terragrunt.hcl | inputs = read_terragrunt_config("b.hcl") | a/terragrunt.hcl | include r { path = find_in_parent_folders() } | a/b.hcl | locals {}"#,
    ] {
        assert_eq!(reported(&dir(line), &[]), [""; 0], "{line}");
    }
    dir("a.job | srun ./a").rf(&["fmt", "--force-exclude", "a.job"]).status(0);
}

#[test]
fn a_schema_of_the_user_replaces_the_built_in_one() {
    let dir = dir(
        "a.nomad | job a {; regoin = 1; datacenters = 1; id = var.a; } | own.schema.hcl | body { open = true }",
    );
    assert_eq!(
        reported(&dir, &["a.nomad", "--schema", "own.schema.hcl"]),
        ["error unknown-symbol"]
    );
}

#[test]
fn built_in_schemas_are_valid_and_formatted() {
    let dir = TestDir::new(&[]);
    for language in [
        "terraform",
        "nomad",
        "packer",
        "bake", // Its top level is open.
        "terragrunt",
        "terragrunt-stack",
    ] {
        dir.write("a.schema.hcl", dir.rf(&["schema", "show", language]).status(0).out);
        dir.rf(&["schema", "check", "a.schema.hcl"]).status(0).out("");
        dir.rf(&["fmt", "--check"]).status(0);
    }
    dir.rf(&["schema", "show", "vault"]).status(2).err_holds(&["`nomad`"]);
}
