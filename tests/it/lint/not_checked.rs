//! A check that cannot run is listed, and what can still be checked is.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::Value;

fn report(dir: &TestDir, args: &[&str]) -> Value {
    let select = ["lint", "--format", "json", "-A", "style", "-A", "unused-definition"];
    serde_json::from_str(&dir.rf(&[&select[..], args].concat()).out).unwrap()
}

/// Returns the values of `keys` in each entry of a list, separated by spaces.
fn lines(list: &Value, keys: &[&str]) -> Vec<String> {
    let text = |value: &Value| value.as_str().map_or(value.to_string(), str::to_owned);
    let line =
        |entry: &Value| keys.iter().map(|key| text(&entry[key])).collect::<Vec<_>>().join(" ");
    list.as_array().unwrap().iter().map(line).collect()
}

fn diagnostics(files: &[(&str, &str)], args: &[&str]) -> Vec<String> {
    lines(&report(&TestDir::new(files), args)["diagnostics"], &["path", "level", "message"])
}

fn not_checked(files: &[(&str, &str)]) -> Vec<String> {
    lines(&report(&TestDir::new(files), &[])["not_checked"], &["kind", "path", "names", "reason"])
}

fn module(references: &str) -> String {
    formatdoc! {r#"
        locals {{
          prefix = 1
          zone_1 = 2
        }}
        output "a" {{
          value = [{references}]
        }}
    "#}
}

const GENERATE: &str = indoc! {r#"
    generate "a" {
      path = "a.tf"
      if_exists = "skip"
      contents = run_cmd("a")
    }
"#};

#[test]
fn a_module_with_a_gap_gets_a_warning_for_a_typo_and_is_listed() {
    let main = module("local.team, local.prefx, local.zone_2");
    let advice = "if nothing generates code here, add `generated-files = []` to `[terraform]` in `rf-lint.toml`";
    let ignored = "which might be a generated part of the module";
    for (other, reason) in [
        (
            ("m/a.tf.j2", "{% include 'b' %}"),
            &*format!("`a.tf.j2` might add code to the module; {advice}"),
        ),
        (("m/a.tf.enc", "?"), "`a.tf.enc` is encrypted"),
        (
            (".gitignore", "m/_made.tf\n"),
            &format!("`.gitignore` lists `_made.tf`, {ignored}; {advice}"),
        ),
        (
            ("m/.gitignore", "*.gen.tf\n"),
            &format!("`.gitignore` lists `*.gen.tf`, {ignored}; {advice}"),
        ),
        (
            ("m/terragrunt.hcl", GENERATE),
            "a `generate` block in `terragrunt.hcl` cannot be evaluated",
        ),
    ] {
        let files = [("m/main.tf", &*main), other];
        assert_eq!(
            diagnostics(&files, &[]),
            ["m/main.tf warning unknown local value `prefx`"],
            "{reason}"
        );
        let listed = format!(r#"names m ["local.prefx","local.team","local.zone_2"] {reason}"#);
        assert_eq!(not_checked(&files)[0], listed);
        let dir = TestDir::new(&files);
        dir.rf(&["lint", "--fix", "--unsafe-fixes"]).status(0);
        assert_eq!(dir.read("m/main.tf"), main);
    }
}

#[test]
fn files_that_cannot_define_a_name_leave_it_an_error() {
    let main = module("local.team");
    for others in [
        &[(
            "m/backend.tf.tpl",
            indoc! {r#"
                terraform {
                  backend "s3" {
                    key = "${key}"
                  }
                }
            "#},
        )][..],
        &[(
            "m/a.tf.bak",
            indoc! {"
                locals {
                  team = 1
                }
            "},
        )],
        &[("m/a.tf.j2", "{% include 'b' %}"), ("m/a.tf", "")],
        &[(
            ".gitignore",
            indoc! {"
                override.tf
                *_override.tf
                *.local.tf
                agent*.tf
                backend.tf
                n/a.tf
                !b.tf
                *.tfvars
            "},
        )],
        &[(".gitignore", "made.tf\n"), ("m/made.tf", "")],
    ] {
        let files = [&[("m/main.tf", &*main)], others].concat();
        assert_eq!(
            diagnostics(&files, &[]),
            ["m/main.tf error unknown local value `team`"],
            "{others:?}"
        );
        assert!(not_checked(&files).iter().all(|omission| !omission.contains("local.team")));
    }
    let template = (
        "m/a.tf.j2",
        indoc! {r#"
            locals {
              team = "{{ team }}"
            }
        "#},
    );
    assert_eq!(diagnostics(&[("m/main.tf", &main), template], &[]), [""; 0]);
}

#[test]
fn a_name_that_is_ignored_everywhere_only_makes_errors_warnings() {
    let files = [
        ("m/main.tf", &*module("local.team, local.prefx")),
        (".gitignore", "personal.tf\ngenerated-*.tf\n"),
    ];
    assert_eq!(
        diagnostics(&files, &[]),
        [
            "m/main.tf warning unknown local value `team`",
            "m/main.tf warning unknown local value `prefx`"
        ]
    );
}

#[test]
fn parts_of_modules_are_listed() {
    let fragment = [("m/main.tf", &*module("var.team, local.prefx"))];
    assert_eq!(diagnostics(&fragment, &[])[1], "m/main.tf warning unknown local value `prefx`");
    assert!(not_checked(&fragment)[0].contains("the directory uses variables but declares none"));

    let unit = GENERATE.replace("run_cmd(\"a\")", "file(\"../shared/a.tf\")");
    let shared = indoc! {r#"
        provider "a" {
          b = var.c
        }
        locals {
          d = var.c
        }
    "#};
    let files = [("shared/a.tf", shared), ("u/terragrunt.hcl", &unit), ("u/main.tf", "")];
    assert_eq!(
        not_checked(&files),
        [
            r#"names shared ["var.c"] Terragrunt copies these files into other modules, which may define these names"#,
            "values u/terragrunt.hcl [] values in `generate` blocks are not evaluated; \
             run `terragrunt plan` to check them"
        ]
    );
}

#[test]
fn files_without_their_unit_are_listed() {
    assert!(
        not_checked(&[("env/a.tfvars", "a = 1\n")])[0].starts_with(r#"values env ["a.tfvars"]"#)
    );
    let dir = TestDir::new(&[("a.rf.hcl", "concept \"a\" {}\n")]);
    assert_eq!(
        lines(&report(&dir, &["a.rf.hcl"])["not_checked"], &["kind", "path"]),
        ["names a.rf.hcl"]
    );

    let dir = TestDir::new(&[(
        "a.tf",
        indoc! {r#"
            output "a" {
              value = templatefile("b", {})
            }
        "#},
    )]);
    dir.write("b", "a".repeat(2 << 20));
    assert_eq!(lines(&report(&dir, &[])["not_checked"], &["kind", "path"]), ["values ."]);
}

#[test]
fn a_definition_in_a_template_is_not_a_duplicate() {
    let template = indoc! {r#"
        {% if a %}
        variable "a" {}
        {% endif %}
    "#};
    let found = diagnostics(&[("a.tf", template), ("b.tf", "variable \"a\" {}\n")], &[]);
    assert_eq!(found, ["a.tf warning the file looks like a template"]);
}

#[test]
fn terraspace_adds_its_shared_files_to_stacks() {
    let files = [
        ("app/stacks/a/main.tf", &*module("local.team, local.other")),
        ("config/app.rb", ""),
        (
            "config/terraform/locals.tf",
            indoc! {r#"
                locals {
                  team = "<%= Terraspace.env %>"
                }
            "#},
        ),
    ];
    assert_eq!(
        diagnostics(&files, &[]),
        ["app/stacks/a/main.tf error unknown local value `other`"]
    );
}

#[test]
fn calls_are_checked_although_one_side_has_a_gap() {
    let called = (
        "m/main.tf",
        indoc! {r#"
            variable "region" {}
            output "address" {
              value = 1
            }
        "#},
    );
    let app = indoc! {r#"
        module "m" {
          source = "../m"
          regoin = 1
          other = 2
        }
        output "a" {
          value = [module.m.adress, module.m.further]
        }
    "#};
    let found =
        |ignored| diagnostics(&[called, ("app/main.tf", app), (".gitignore", ignored)], &[]);
    assert_eq!(found("app/made.tf"), found(""));
    assert_eq!(
        found("m/_made.tf"),
        [
            "app/main.tf error missing required argument `region`",
            "app/main.tf warning module `../m` has no variable `regoin`",
            "app/main.tf warning module `m` has no output `adress`",
        ]
    );
}

#[test]
fn the_summary_counts_what_the_json_output_lists() {
    let main = indoc! {r#"
        module "a" {
          source = "a/b/c"
          version = "1.0.0"
        }
        resource "acme_a" "a" {}
        resource "acme_a" "b" {}
        resource "random_pet" "a" {
          colour = 1
        }
    "#};
    let dialect = indoc! {r#"
        dialect "a" {
          version = "1.0.0"
          provider "acme/acme" {
            version = ">= 1.0.0"
          }
        }
        rule "a" {
          match {
            type = "acme_a"
          }
          as = rf.concept.subnet
        }
    "#};
    let unit = indoc! {r#"
        terraform {
          source = "tfr:///a/b/c?version=1.0.0"
        }
    "#};
    let files = [
        ("main.tf", main),
        ("a.hcl", "\"a.b\" = 1\n"),
        ("d/a.rf.hcl", dialect),
        ("u/terragrunt.hcl", unit),
    ];
    let listed = not_checked(&files);
    let starts = [
        r#"module-call . ["module.a"] the module is not installed; run `terraform get`"#,
        r#"resources . ["acme_a.a","acme_a.b"] no schema for `hashicorp/acme`"#,
        r#"arguments . ["random_pet.a.colour"] not found in hashicorp/random"#,
        "file a.hcl [] the file looks like HCL 1",
        r#"rules d ["acme_a"] no schema for `acme/acme`"#,
        "module-call u/terragrunt.hcl [] this module version is not in `.terragrunt-cache`",
    ];
    assert_eq!(listed.len(), starts.len(), "{listed:#?}");
    assert!(listed.iter().zip(starts).all(|(line, start)| line.starts_with(start)), "{listed:#?}");

    let stderr = |files| {
        String::from_utf8(TestDir::new(files).command(&["lint"]).output().unwrap().stderr).unwrap()
    };
    let summary = "not checked: 1 rule: no schema for `acme/acme`; add it with `terraform providers schema -json | rf providers --save -`\n\
                   not checked: 2 resources; run `rf providers` to see which schemas to add\n\
                   not checked: 1 module call; run `terraform get` in each root module\n\
                   not checked: 1 skipped file and 2 other items; pass `--show-all` for details\n\
                   checked 3 files: ";
    assert!(stderr(&files).contains(summary), "{}", stderr(&files));
    assert_eq!(stderr(&[("main.tf", "locals {}\n")]), "checked 1 file: no problems found\n");
}

#[test]
fn costly_values_are_unknown_and_listed() {
    let keys: Vec<String> = (0..2000).map(|at| format!("k{at} = 1")).collect();
    let copies: Vec<String> =
        (0..1200).map(|at| format!("c{at} = merge(local.big, {{ a = 1 }})\n")).collect();
    let main = formatdoc!(
        r#"
            locals {{
            big = {{ {} }}
            {}}}
            output "a" {{
              value = [can(1) ? 1 : file("a"), local.gone]
            }}
        "#,
        keys.join(", "),
        copies.concat()
    );
    let report = report(&TestDir::new(&[("main.tf", &main)]), &[]);
    assert_eq!(lines(&report["diagnostics"], &["message"]), ["unknown local value `gone`"]);
    assert_eq!(lines(&report["not_checked"], &["kind", "path"]), ["values ."]);
}

#[test]
fn long_cycles_of_units_are_found() {
    let unit = |at: usize, next: usize| {
        (
            format!("u{at}/terragrunt.hcl"),
            formatdoc! {r#"
                dependencies {{
                  paths = ["../u{next}"]
                }}
            "#},
        )
    };
    // The last unit depends on the cycle, and is not a part of it.
    let units: Vec<_> = (0..40).map(|at| unit(at, (at + 1) % 40)).chain([unit(40, 0)]).collect();
    let files: Vec<(&str, &str)> = units.iter().map(|(path, text)| (&**path, &**text)).collect();
    let found = diagnostics(&files, &[]);
    assert_eq!(found.len(), 40);
    assert_eq!(found[0], "u0/terragrunt.hcl error reference cycle: `u0` -> `u1` -> … -> `u0`");
}

#[test]
fn a_stack_only_excuses_the_paths_of_unknown_copies() {
    let unit = (
        "parts/db/terragrunt.hcl",
        indoc! {r#"
            dependencies {
              paths = ["../network"]
            }
        "#},
    );
    for (block, errors) in [
        (
            indoc! {r#"
                source = "../parts/dbproxy/main"
                path = "db""#},
            1,
        ),
        (
            indoc! {r#"
                source = "../other/db"
                path = "network""#},
            1,
        ),
        (
            indoc! {r#"
                source = "../parts/db"
                path = "a""#},
            1,
        ),
        (
            indoc! {r#"
                source = "git::https://example.com/a.git//parts/db?ref=v1"
                path = "a""#},
            0,
        ),
        (
            indoc! {r#"
                source = "${values.catalog}/parts/db"
                path = "a""#},
            0,
        ),
        (
            indoc! {r#"
                source = "../a"
                path = "../parts/network"
                no_dot_terragrunt_stack = true"#},
            1,
        ),
    ] {
        let stack = formatdoc! {r#"
            unit "a" {{
            {block}
            }}
        "#};
        assert_eq!(
            diagnostics(&[unit, ("live/terragrunt.stack.hcl", &stack)], &[])
                .iter()
                .filter(|found| found.starts_with(unit.0))
                .count(),
            errors,
            "{block}"
        );
    }
}

fn lock_file(version: &str) -> String {
    formatdoc! {r#"
        provider "registry.terraform.io/hashicorp/aws" {{
        {version}
        }}
    "#}
}

#[test]
fn a_broken_lock_file_is_an_error() {
    for (version, message) in [
        (
            indoc! {"
                <<<<<<< a
                =======
                >>>>>>> b"},
            "unresolved merge conflict",
        ),
        ("version = \"~> 6.0\"", "expected an exact version, such as `\"1.2.3\"`"),
        ("", "missing required attribute `version` in `provider`"),
    ] {
        for unit in ["a/main.tf", "a/terragrunt.hcl"] {
            let files = [(unit, ""), ("a/.terraform.lock.hcl", &lock_file(version))];
            for args in [&[][..], &["--affected", unit], &["a/.terraform.lock.hcl"]] {
                assert_eq!(
                    diagnostics(&files, args),
                    [format!("a/.terraform.lock.hcl error {message}")],
                    "{args:?}"
                );
            }
        }
    }
}

#[test]
fn a_change_of_data_affects_the_units_that_read_it() {
    let caller = indoc! {r#"
        module "m" {
          source = "../m"
        }
    "#};
    let renders = |path| {
        formatdoc! {r#"
            output "a" {{
              value = templatefile("${{path.module}}/{path}", {{}})
            }}
        "#}
    };
    let files = [
        ("app/main.tf", caller),
        ("app/.terraform.lock.hcl", &lock_file("version = \"6.46.0\"")),
        (
            "m/main.tf",
            indoc! {r#"
                resource "aws_eip" "a" {
                  vpc = true
                }
            "#},
        ),
        ("web/main.tf", &renders("../shared/start.sh")),
        ("shared/start.sh", "echo ${port}\n"),
        ("db/main.tf", &renders("files/${\"a\"}.yaml")),
        ("db/files/a.yaml", "a: ${port}\n"),
        ("db/README.md", ""),
        ("old/main.tf", &caller.replace("../m", "../removed")),
        ("old/rf-lint.toml", ""),
        (
            "image/a.pkr.hcl",
            indoc! {r#"
                build {
                  sources = ["source.null.a"]
                }
            "#},
        ),
    ];
    for (changed, broken) in [
        ("app/.terraform.lock.hcl", &["m/main.tf"][..]),
        ("shared/start.sh", &["web/main.tf"]),
        ("db/files/a.yaml", &["db/main.tf"]),
        ("removed/main.tf", &["old/main.tf"]),
        ("old/rf-lint.toml", &["old/main.tf"]),
        ("image/removed.pkr.hcl", &["image/a.pkr.hcl"]),
        ("db/README.md", &[]),
    ] {
        let report = report(&TestDir::new(&files), &["--affected", "--force-exclude", changed]);
        assert_eq!(lines(&report["diagnostics"], &["path"]), broken, "{changed}");
    }
}

#[test]
fn values_of_a_stack_are_checked_when_its_unit_changes_or_listed_as_not_checked() {
    let stack = |source: &str| {
        formatdoc! {r#"
            unit "a" {{
              source = "{source}"
              path = "a"
            }}
        "#}
    };
    let dir = TestDir::new(&[
        ("unit/terragrunt.hcl", "inputs = { a = values.size }\n"),
        ("live/terragrunt.stack.hcl", &stack("../unit")),
        ("remote/terragrunt.stack.hcl", &stack("git::https://example.com/a.git")),
    ]);
    assert!(
        dir.rf(&["lint", "--affected", "unit/terragrunt.hcl"]).status(1).out.contains("`size`")
    );
    for (path, is_listed) in [("live", false), ("remote", true)] {
        let out = dir.rf(&["lint", "--format", "json", path]).out;
        assert_eq!(out.contains("the stack uses a remote `source`"), is_listed, "{out}");
    }
}

#[test]
fn what_a_scenario_leaves_out_is_listed() {
    let repeated = indoc! {r#"
        resource "terraform_data" "a" {
          count = 2049
        }
    "#};
    let decoded = indoc! {r#"
        output "a" {
          value = yamldecode(file("a.yaml"))
        }
    "#};
    let unit = indoc! {r#"
        terraform {
          extra_arguments "a" {
            commands = []
            arguments = ["-var-file=a"]
          }
        }
    "#};
    let matrix = indoc! {r#"
        target "a" {
          name = "a-${x}-${y}"
          matrix = { x = range(17), y = range(16) }
        }
    "#};

    for (files, reason) in [
        (&[("main.tf", repeated)][..], "only the first 2048 instances"),
        (&[("main.tf", decoded), ("a.yaml", &"#".repeat(3 << 20))], "`a.yaml` is larger than"),
        (&[("main.tf", decoded), ("a.yaml", "a: !!int 1\n")], "cannot decode"),
        (&[("main.tf", "variable \"a\" {}\n"), ("terragrunt.hcl", unit)], "`extra_arguments`"),
        (&[("docker-bake.hcl", matrix)], "more than 256 combinations"),
    ] {
        let listed = not_checked(files);
        assert!(listed.len() == 1 && listed[0].contains(reason), "{reason}: {listed:?}");
    }
}

#[test]
fn a_misspelled_input_in_a_file_that_a_unit_reads_is_reported_there() {
    let unit = "inputs = read_terragrunt_config(\"../app.hcl\").locals\n";
    let found = |locals: &str| {
        let settings = formatdoc! {"
            locals {{
            {locals}
            }}
        "};
        let files = [
            ("a/main.tf", "variable \"subnet\" {}\n"),
            ("a/terragrunt.hcl", unit),
            ("app.hcl", &settings),
        ];
        diagnostics(&files, &[])
    };
    assert_eq!(found("subent = 1"), ["app.hcl warning unknown variable `subent`"]);
    assert_eq!(found("subnet = 1\nsubnets = 2"), [""; 0]);
    assert!(found("owner = 1")[0].contains("missing"));
}

#[test]
fn a_template_with_a_lone_carriage_return_is_listed_and_not_reported() {
    let main = indoc! {r#"
        output "a" {
          value = templatefile("${path.module}/t", { a = 1 })
        }
    "#};

    // Terraform accepts all of these.
    for template in ["a\rb\r", "a\r\r\n${a}\r\r\n", "${a}\r${b"] {
        let files = [("main.tf", main), ("t", template)];
        assert_eq!(diagnostics(&files, &[]), [""; 0], "{template:?}");

        let listed = not_checked(&files);
        assert!(
            listed.len() == 1 && listed[0].contains("`t` has template syntax"),
            "{template:?}: {listed:?}"
        );
    }
}
