//! Completion, hover, definitions and renames.

use super::{borrowed, files};
use crate::server::client::Client;
use crate::server::rename::rename;
use serde_json::json;

#[test]
fn requests_are_answered() {
    let others = files(
        r#"m/main.tf | variable "size" {}; output "url" { value = 1 } | m/terragrunt.hcl | inputs = {} | env.hcl | locals { zone = 1 } | v.pkr.hcl | variable "disk" { type = object({ gb = number }) }"#,
    );
    let mut client = Client::new(&borrowed(&others));
    let unit = r#"terraform { source = "../m" }; dependency d { config_path = "../m" }; locals { e = read_terragrunt_config("../env.hcl") }; "#;
    for (request, name, text, expected) in [
        ("completion", "a.nomad", "job a {; ^; }", "datacenters"),
        ("completion", "a.nomad", "job a {; type = ^; }", "sysbatch"),
        (
            "completion",
            "a.nomad",
            "job a {; dynamic group {; content {; ^; }; }; }",
            "ephemeral_disk",
        ),
        ("hover", "a.nomad", "job a {; reg^ion = 1; }", "Region that runs"),
        ("hover", "a.nomad", "job a {; id = uu^idv4(); }", "uuidv4() -> string"),
        ("completion", "a.pkr.hcl", "locals {; a = var.^; }", "var.disk"),
        ("completion", "a.pkr.hcl", "locals {; a = var.disk.^; }", "\"gb\""),
        ("hover", "a.pkr.hcl", "locals {; ^a = var.disk.gb; }", "type: number"),
        ("definition", "a.pkr.hcl", "locals {; a = var.d^isk; }", "v.pkr.hcl"),
        ("completion", "bake.hcl", "TAG = 1; target a {; tags = [^]; }", "TAG"),
        ("definition", "bake.hcl", "target a {}; target b { inherits = [\"^a\"] }", "bake.hcl"),
        ("completion", "u/terragrunt.hcl", "@inputs = {; ^; }", "size = "),
        ("completion", "u/terragrunt.hcl", "@inputs = dependency.d.outputs.^", "\"url\""),
        ("completion", "u/terragrunt.hcl", "@inputs = local.e.locals.^", "zone"),
        ("definition", "u/terragrunt.hcl", "@inputs = local.e.locals.z^one", "env.hcl"),
    ] {
        let text = text.replace('@', unit).replace("; ", "\n") + "\n";
        let (at, text) = (text.find('^').unwrap(), text.replace('^', ""));
        client.open(name, &text);
        let params =
            json!({"textDocument": client.document(name), "position": client.position(&text, at)});
        let answer = client.request(&format!("textDocument/{request}"), params).to_string();
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

/// Each `OLD` is renamed, and each `old` stays.
#[test]
fn renames_reach_all_uses() {
    for line in [
        r#"a.nomad | variable "OLD" {}; job old { id = "${var.OLD}${var["OLD"]}${old}" } | b.nomad | variable "old" {}"#,
        r#"a.pkr.hcl | variable "OLD" {}; build {} | b.pkr.json | {"locals": {"a": "${var.OLD}"}} | a.pkrvars.hcl | OLD = 1"#,
        r#"a.pkr.hcl | data "x" "OLD" {}; data "y" "old" {}; build { name = data.x.OLD.old }"#,
        r"docker-bake.hcl | variable OLD { default = 1 }; function f {; params = [old]; result = old; } | docker-bake.override.hcl | A = [for old in OLD : old]",
        r#"docker-bake.hcl | target "OLD" { target = "old" }; target b {; inherits = ["OLD"]; contexts = { old = "target:OLD" }; tags = target.OLD.tags; }"#,
        r"docker-bake.hcl | function OLD {; params = []; result = 1; }; A = OLD()",
        r#"a/terragrunt.hcl | dependency "OLD" {}; inputs = { old = dependency.OLD.outputs.old }"#,
        r#"env.hcl | locals { OLD = 1 } | a/terragrunt.hcl | locals {; e = read_terragrunt_config("../env.hcl"); old = local.e.locals.OLD; }"#,
        r#"root.hcl | locals { OLD = 1 } | a/terragrunt.hcl | include "r" {; path = "../root.hcl"; expose = true; }; inputs = include.r.locals.OLD"#,
    ] {
        let files = files(line);
        let client = rename(&borrowed(&files), "new", |_| {}).expect(line);
        for (path, text) in files {
            assert_eq!(client.dir.read(path), text.replace("OLD", "new"));
        }
    }
}

#[test]
fn renames_are_refused_if_a_use_cannot_be_resolved() {
    for line in [
        r"a.nomad | locals { OLD = 1 }; job a { meta = local }",
        r"a.nomad | locals { OLD = 1 }; job a { id = try(local.new, 1) }",
        r"a.nomad | variable OLD {} | prod.vars | old = 1",
        r"a.pkr.hcl | variable OLD {}; build {} | run.sh | export PKR_VAR_old=1",
        r"a.pkr.hcl | variable OLD {}; build {} | other/a.pkrvars.hcl | old = 1",
        r"a.pkr.hcl | source x OLD {}; build {}",
        r"docker-bake.hcl | variable OLD {}",
        r"docker-bake.hcl | variable OLD { default = 1 } | .github/workflows/a.yml | env: { old: 2 }",
        r"docker-bake.hcl | OLD = 1; A = [for new in [] : old]",
        r"docker-bake.hcl | target OLD { pull = true }; variable L {}; group g { targets = L }",
        r#"docker-bake.hcl | target OLD { pull = true }; group g { targets = [lower("Old")] }"#,
        r"docker-bake.hcl | target OLD { pull = true } | Makefile | docker buildx bake old",
        r#"root.hcl | locals { OLD = 1 } | a/terragrunt.hcl | locals { e = read_terragrunt_config(find_in_parent_folders("root.hcl")) }; inputs = local.e.locals.old | a/b/terragrunt.hcl | include "r" { path = "../terragrunt.hcl" }"#,
        r"terragrunt.hcl | feature OLD {}",
        r#"a/terragrunt.hcl | dependency OLD {}; include r { path = "../root.hcl" } | root.hcl | inputs = dependency.old.outputs"#,
        r#"env.hcl | locals { OLD = 1 } | a/terragrunt.hcl | locals { e = read_terragrunt_config("../env.hcl") }; inputs = local.e.locals"#,
        r#"root.hcl | locals { OLD = 1 } | a/terragrunt.hcl | locals { e = read_terragrunt_config(get_env("F")) }; inputs = local.e.locals.old"#,
    ] {
        let refusal = rename(&borrowed(&files(line)), "new", |_| {}).err().expect(line);
        assert!(refusal.contains("cannot rename `old`"), "{line}: {refusal}");
    }
}
