//! Completion, hover, definitions and renames.

use crate::server::client::Client;
use crate::server::rename::rename;
use indoc::indoc;
use serde_json::json;

#[test]
fn requests_are_answered() {
    let mut client = Client::new(&[
        (
            "m/main.tf",
            indoc! {r#"
                variable "size" {}
                output "url" { value = 1 }
            "#},
        ),
        ("m/terragrunt.hcl", "inputs = {}\n"),
        ("env.hcl", "locals { zone = 1 }\n"),
        ("v.pkr.hcl", "variable \"disk\" { type = object({ gb = number }) }\n"),
    ]);
    let unit = indoc! {r#"
        terraform { source = "../m" }
        dependency d { config_path = "../m" }
        locals { e = read_terragrunt_config("../env.hcl") }
    "#};
    for (request, name, text, expected) in [
        (
            "completion",
            "a.nomad",
            indoc! {"
                job a {
                ^
                }"},
            "datacenters",
        ),
        (
            "completion",
            "a.nomad",
            indoc! {"
                job a {
                type = ^
                }"},
            "sysbatch",
        ),
        (
            "completion",
            "a.nomad",
            indoc! {"
                job a {
                dynamic group {
                content {
                ^
                }
                }
                }"},
            "ephemeral_disk",
        ),
        (
            "hover",
            "a.nomad",
            indoc! {"
                job a {
                reg^ion = 1
                }"},
            "Region that runs",
        ),
        (
            "hover",
            "a.nomad",
            indoc! {"
                job a {
                id = uu^idv4()
                }"},
            "uuidv4() -> string",
        ),
        (
            "completion",
            "a.pkr.hcl",
            indoc! {"
                locals {
                a = var.^
                }"},
            "var.disk",
        ),
        (
            "completion",
            "a.pkr.hcl",
            indoc! {"
                locals {
                a = var.disk.^
                }"},
            "\"gb\"",
        ),
        (
            "hover",
            "a.pkr.hcl",
            indoc! {"
                locals {
                ^a = var.disk.gb
                }"},
            "type: number",
        ),
        (
            "definition",
            "a.pkr.hcl",
            indoc! {"
                locals {
                a = var.d^isk
                }"},
            "v.pkr.hcl",
        ),
        (
            "completion",
            "bake.hcl",
            indoc! {"
                TAG = 1
                target a {
                tags = [^]
                }"},
            "TAG",
        ),
        (
            "definition",
            "bake.hcl",
            indoc! {r#"
                target a {}
                target b { inherits = ["^a"] }"#},
            "bake.hcl",
        ),
        (
            "completion",
            "u/terragrunt.hcl",
            indoc! {"
                @inputs = {
                ^
                }"},
            "size = ",
        ),
        ("completion", "u/terragrunt.hcl", "@inputs = dependency.d.outputs.^", "\"url\""),
        ("completion", "u/terragrunt.hcl", "@inputs = local.e.locals.^", "zone"),
        ("definition", "u/terragrunt.hcl", "@inputs = local.e.locals.z^one", "env.hcl"),
    ] {
        let text = text.replace('@', unit) + "\n";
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
    let repositories: &[&[(&str, &str)]] = &[
        &[
            (
                "a.nomad",
                indoc! {r#"
                    variable "OLD" {}
                    job old { id = "${var.OLD}${var["OLD"]}${old}" }
                "#},
            ),
            ("b.nomad", "variable \"old\" {}\n"),
        ],
        &[
            ("a.pkr.hcl", "variable \"OLD\" {}\nbuild {}\n"),
            ("b.pkr.json", "{\"locals\": {\"a\": \"${var.OLD}\"}}\n"),
            ("a.pkrvars.hcl", "OLD = 1\n"),
        ],
        &[(
            "a.pkr.hcl",
            indoc! {r#"
                data "x" "OLD" {}
                data "y" "old" {}
                build { name = data.x.OLD.old }
            "#},
        )],
        &[
            (
                "docker-bake.hcl",
                indoc! {"
                    variable OLD { default = 1 }
                    function f {
                    params = [old]
                    result = old
                    }
                "},
            ),
            ("docker-bake.override.hcl", "A = [for old in OLD : old]\n"),
        ],
        &[(
            "docker-bake.hcl",
            indoc! {r#"
                target "OLD" { target = "old" }
                target b {
                inherits = ["OLD"]
                contexts = { old = "target:OLD" }
                tags = target.OLD.tags
                }
            "#},
        )],
        &[(
            "docker-bake.hcl",
            indoc! {"
                function OLD {
                params = []
                result = 1
                }
                A = OLD()
            "},
        )],
        &[(
            "a/terragrunt.hcl",
            indoc! {r#"
                dependency "OLD" {}
                inputs = { old = dependency.OLD.outputs.old }
            "#},
        )],
        &[
            ("env.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    locals {
                    e = read_terragrunt_config("../env.hcl")
                    old = local.e.locals.OLD
                    }
                "#},
            ),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    include "r" {
                    path = "../root.hcl"
                    expose = true
                    }
                    inputs = include.r.locals.OLD
                "#},
            ),
        ],
    ];
    for &files in repositories {
        let client = rename(files, "new", |_| {}).expect(files[0].1);
        for (path, text) in files {
            assert_eq!(client.dir.read(path), text.replace("OLD", "new"));
        }
    }
}

#[test]
fn renames_are_refused_if_a_use_cannot_be_resolved() {
    let repositories: &[&[(&str, &str)]] = &[
        &[(
            "a.nomad",
            indoc! {"
                locals { OLD = 1 }
                job a { meta = local }
            "},
        )],
        &[(
            "a.nomad",
            indoc! {"
                locals { OLD = 1 }
                job a { id = try(local.new, 1) }
            "},
        )],
        &[("a.nomad", "variable OLD {}\n"), ("prod.vars", "old = 1\n")],
        &[("a.pkr.hcl", "variable OLD {}\nbuild {}\n"), ("run.sh", "export PKR_VAR_old=1\n")],
        &[("a.pkr.hcl", "variable OLD {}\nbuild {}\n"), ("other/a.pkrvars.hcl", "old = 1\n")],
        &[("a.pkr.hcl", "source x OLD {}\nbuild {}\n")],
        &[("docker-bake.hcl", "variable OLD {}\n")],
        &[
            ("docker-bake.hcl", "variable OLD { default = 1 }\n"),
            (".github/workflows/a.yml", "env: { old: 2 }\n"),
        ],
        &[(
            "docker-bake.hcl",
            indoc! {"
                OLD = 1
                A = [for new in [] : old]
            "},
        )],
        &[(
            "docker-bake.hcl",
            indoc! {"
                target OLD { pull = true }
                variable L {}
                group g { targets = L }
            "},
        )],
        &[(
            "docker-bake.hcl",
            indoc! {r#"
                target OLD { pull = true }
                group g { targets = [lower("Old")] }
            "#},
        )],
        &[
            ("docker-bake.hcl", "target OLD { pull = true }\n"),
            ("Makefile", "docker buildx bake old\n"),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    locals { e = read_terragrunt_config(find_in_parent_folders("root.hcl")) }
                    inputs = local.e.locals.old
                "#},
            ),
            ("a/b/terragrunt.hcl", "include \"r\" { path = \"../terragrunt.hcl\" }\n"),
        ],
        &[("terragrunt.hcl", "feature OLD {}\n")],
        &[
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    dependency OLD {}
                    include r { path = "../root.hcl" }
                "#},
            ),
            ("root.hcl", "inputs = dependency.old.outputs\n"),
        ],
        &[
            ("env.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    locals { e = read_terragrunt_config("../env.hcl") }
                    inputs = local.e.locals
                "#},
            ),
        ],
        &[
            ("root.hcl", "locals { OLD = 1 }\n"),
            (
                "a/terragrunt.hcl",
                indoc! {r#"
                    locals { e = read_terragrunt_config(get_env("F")) }
                    inputs = local.e.locals.old
                "#},
            ),
        ],
    ];
    for &files in repositories {
        let refusal = rename(files, "new", |_| {}).err().expect(files[0].1);
        assert!(refusal.contains("cannot rename `old`"), "{files:?}: {refusal}");
    }
}
