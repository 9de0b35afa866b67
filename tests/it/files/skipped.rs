//! Files that are not HCL 2 are left alone and reported once. Typos stay errors.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::Value;

/// Returns `PATH LEVEL[LINT] MESSAGE` for each diagnostic of a run.
fn diagnostics(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["lint", "--format", "json"], args].concat());
    let report: Value = serde_json::from_str(&run.out).unwrap();
    let line = |found: &Value| {
        let [path, level, lint, message] =
            ["path", "level", "lint", "message"].map(|key| found[key].as_str().unwrap());
        format!("{path} {level}[{lint}] {message}")
    };
    report["diagnostics"].as_array().unwrap().iter().map(line).collect()
}

/// Checks that the first of `files` is skipped for `cause`, and that nothing changes it.
fn assert_skipped(files: &[(&str, &str)], cause: &str) {
    let (path, text) = files[0];
    let dir = TestDir::new(files);
    for args in [&["."][..], &["--force-exclude", path], &["--affected", path]] {
        let mut found = diagnostics(&dir, args);
        found.retain(|line| line.starts_with(path));
        assert_eq!(found, [format!("{path} warning[skipped-file] the file {cause}")], "{text}");
    }
    dir.rf(&["fmt"]).status(0);
    dir.rf(&["lint", "--fix", "--unsafe-fixes"]).status(0);
    assert_eq!(dir.read(path), text);
}

fn assert_syntax_error(files: &[(&str, &str)]) {
    let (path, text) = files[0];
    let found = diagnostics(&TestDir::new(files), &[]);
    let error = format!("{path} error[syntax-error]");
    assert!(found.iter().any(|line| line.starts_with(&error)), "{text}: {found:?}");
}

fn job(line: &str) -> String {
    formatdoc! {r#"
        job "a" {{
          group "a" {{
            {line}
          }}
        }}
    "#}
}

#[test]
fn tags_that_cause_errors_make_a_template() {
    for (path, text) in [
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "<%= env("A") %>"
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {"
                <% zones.each do |zone|
                %>
                locals {}
                <% end %>
            "},
        ),
        (
            "main.tf",
            indoc! {r#"
                terraform {
                  required_version = "<%= version %>"
                }
            "#},
        ),
        ("dev.tfvars", "size = <%= output('db.size') %>\n"),
        (
            "main.tf",
            indoc! {"
                locals {
                  {{- if .Large }}
                  a = 1
                  {{- end }}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {{ toJson .Zones }}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {{ zones | tojson }}
                }
            "},
        ),
        ("main.tf", "{{/* a comment */}}\n"),
        ("main.tf", "resource \"terraform_data\" \"{{ name }}\" {}\n"),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "${{ values.name }}"
                }
            "#},
        ),
        ("a.nomad", &job("count = [[ .count ]]")),
        ("a.nomad", &job("count = [[ var \"count\" . ]]")),
        (
            "a.nomad",
            &job(indoc! {"
                [[ range $port := .ports ]]
                [[ end ]]"}),
        ),
        ("agent.hcl", "address = ${address}\r\n"),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = tonumber("<NODE_COUNT>")
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {
                    b_<CLUSTER_NAME> = 1
                  }
                }
            "},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "{{get . "b"}}"
                }
                {{.c}}
            "#},
        ),
    ] {
        assert_skipped(&[(path, text)], "looks like a template");
    }
}

#[test]
fn typos_that_resemble_other_formats_stay_errors() {
    for (path, text) in [
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {{ b = 1 }}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {{ for b in c : b => b }}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = {{ var.b }}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "${{ var.b }}"
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = <<EOT
                ${{ secrets.TOKEN }}
                EOT
                }
            "},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = ${var.b}
                }
            "},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "<CLUSTER_NAME>" b
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = [[1 2]]
                }
            "},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "{{ .Values.b }}" c
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  a = "{{ .Values.b }}
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {r#"
                locals {
                  "a" = 1
                }
            "#},
        ),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = <<EOT
                b: ENC[AES256_GCM,data:]
                sops:
                EOT
                  c =
                }
            "},
        ),
        (
            "a.nomad",
            &job(indoc! {r#"
                meta {
                 a = "{{ key "b" }}"
                }"#}),
        ),
        (
            "a.nomad",
            &job(indoc! {r#"
                meta {
                 a = "if [[ -z "b" ]]"
                }"#}),
        ),
        (
            "a.nomad",
            &job(indoc! {r#"
                meta {
                 a = "if [[ $b == "c" ]]"
                }"#}),
        ),
        ("a.nomad", &job("count = 1,")),
        (
            "main.tf",
            indoc! {"
                locals {
                  a = <EOT
                {{ .Release.Name }}
                {% if b %}
                EOT
                }
            "},
        ),
        (
            "a.pkr.hcl",
            indoc! {r#"
                locals {
                  a = "{{ .Vars }} sh "{{ .Path }}""
                }
            "#},
        ),
        (
            "prod.hcl",
            indoc! {"
                locals {
                  a = 1,
                }
            "},
        ),
        (
            "agent.hcl",
            indoc! {r#"
                name "a"
                ports {
                }
            "#},
        ),
        ("agent.hcl", "tags = [\"a\" \"b\"]\n"),
        ("agent.hcl", "name = \"a\nport = \"b\"\n"),
        ("agent.hcl", "name = \"${a +}\"\n"),
        ("agent.hcl", "ports {\n  http = 1\n"),
        ("agent.hcl", "a = upper(\"b\"),\n"),
    ] {
        assert_syntax_error(&[(path, text)]);
    }
}

#[test]
fn hcl_1_is_only_assumed_without_a_reader_of_hcl_2() {
    let texts = [
        indoc! {r#"
            a = {
              b "c" {
                d = 1
              }
            }
        "#},
        "a { b { c = -1 } }\n",
        indoc! {"
            a = 1,
            b.c = [true, { d = <<EOT
            e
            EOT
            }]
        "},
        indoc! {r#"
            path "a"
            {
              policy = "${c("d")}"
            }
        "#},
    ];
    for (text, line) in texts.into_iter().zip([2, 1, 1, 2]) {
        let cause = format!("looks like HCL 1, because line {line} is not valid HCL 2");
        assert_skipped(&[("agent.hcl", text)], &cause);
    }
    let file = (
        "env.hcl",
        indoc! {"
            inputs = {
              a = 1
            },
        "},
    );
    let reader = "inputs = read_terragrunt_config(\"env.hcl\").locals\n";
    assert_syntax_error(&[file, ("terragrunt.hcl", reader)]);
    let config = indoc! {r#"
        [[schema]]
        files = ["env.hcl"]
        path = "a.schema.hcl"
    "#};
    assert_syntax_error(&[file, ("rf-lint.toml", config), ("a.schema.hcl", "body {}\n")]);

    let file = (
        "main.tf",
        indoc! {r#"
            resource "a_b" "c" {
              tags {
                "Name" = "d"
              }
            }
        "#},
    );
    let versions = |allowed| {
        formatdoc! {r#"
            terraform {{
              required_version = "{allowed}"
            }}
        "#}
    };
    let cause =
        "is in a module whose `required_version` or pinned version is Terraform 0.11 or older";
    assert_skipped(&[file, ("versions.tf", &versions("~> 0.11.14"))], cause);
    // This is valid in both, but only HCL 2 has the result of the fix.
    let wrapped = (
        "main.tf",
        indoc! {r#"
            output "a" {
              value = "${path.module}"
            }
        "#},
    );
    assert_skipped(&[wrapped, (".terraform-version", "0.11.15\n")], cause);
    // The quotes that the label would gain are as many as the quotes that the value would lose.
    let unquoted = (
        "main.tf",
        indoc! {r#"
            output a {
              value = "${path.module}"
            }
        "#},
    );
    assert_skipped(&[unquoted, (".terraform-version", "0.11.15\n")], cause);
    assert_syntax_error(&[("main.tf", "locals {\n"), (".terraform-version", "0.11.15\n")]);
    assert_syntax_error(&[file, ("versions.tf", &versions(">= 0.11"))]);
}

#[test]
fn generators_are_recognized_by_their_settings() {
    let quoted = indoc! {r#"
        locals {
          a = "{{ printf "%s" .A }}"
        }
    "#};
    assert_syntax_error(&[("app/sub/main.tf", quoted)]);
    for (text, settings, name) in [
        (quoted, ("app/boilerplate.yml", ""), "Boilerplate"),
        ("{# a comment #}\n", ("cookiecutter.json", "{}"), "Cookiecutter"),
        (
            "a = ${{ b }}\n",
            ("template.yaml", "apiVersion: scaffolder.backstage.io/v1beta3"),
            "Backstage",
        ),
        ("output \"<%= a %>\" {}\n", ("config/app.rb", ""), "Terraspace"),
    ] {
        let cause = format!("is a template that {name} renders");
        assert_skipped(&[("app/sub/main.tf", text), settings], &cause);
        assert_syntax_error(&[("app/sub/main.tf", "locals {\n"), settings]);
    }
    let file = (
        "{{cookiecutter.name}}/main.tf",
        indoc! {"
            locals {
              a=var.b
            }
        "},
    );
    assert_skipped(&[file], "is a template that Cookiecutter renders");
}

#[test]
fn files_that_templatefile_renders_are_skipped() {
    let cause = "is a template that `templatefile` renders";
    let caller = |value: &str| {
        formatdoc! {r#"
            output "a" {{
              value = {value}
            }}
        "#}
    };
    let template = job("count = ${count}");
    for path in ["${path.module}/../jobs/a.nomad", "../jobs/${terraform.workspace}.nomad"] {
        let caller = caller(&format!("templatefile(\"{path}\", local.values)"));
        let locals = indoc! {"
            locals {
              values = yamldecode(timestamp())
            }
        "};
        assert_skipped(
            &[("jobs/a.nomad", &template), ("app/a.tf", &caller), ("app/b.tf", locals)],
            cause,
        );
    }
    for value in ["file(\"jobs/a.nomad\")", "templatefile(\"jobs/b.nomad\", {})"] {
        assert_syntax_error(&[("jobs/a.nomad", &template), ("main.tf", &caller(value))]);
    }
    let reader = caller("templatestring(local.a, {})")
        + indoc! {r#"
            locals {
              a = file("jobs/a.nomad")
            }
        "#};
    assert_skipped(&[("jobs/a.nomad", &template), ("main.tf", &reader)], cause);
    // The canonical form would remove the placeholder.
    let caller = caller("templatefile(\"parts/a.tf\", { b = 1 })");
    assert_skipped(
        &[
            (
                "parts/a.tf",
                indoc! {r#"
                    locals {
                      a = "${b}"
                    }
                "#},
            ),
            ("main.tf", &caller),
        ],
        cause,
    );
}

#[test]
fn encrypted_files_and_pointers_are_skipped_even_if_named() {
    let sops = "{\"data\": \"ENC[AES256_GCM,data:AA]\", \"sops\": {}}";
    for (path, text, cause) in [
        ("a.tfvars", sops, "is encrypted with SOPS"),
        ("a.tfvars.json", sops, "is encrypted with SOPS"),
        (
            "a.tfvars",
            indoc! {"
                a=ENC[AES256_GCM,data:AA]
                sops_mac=ENC[]
            "},
            "is encrypted with SOPS",
        ),
        (
            "a.tf",
            indoc! {"
                $ANSIBLE_VAULT;1.1;AES256
                6162
            "},
            "is encrypted with Ansible Vault",
        ),
        ("a.tf", "\0GITCRYPT\0abc", "is encrypted with git-crypt"),
        (
            "a.tfvars",
            indoc! {"
                version https://git-lfs.github.com/spec/v1
                oid sha256:ab
                size 1
            "},
            "is a Git LFS pointer; run `git lfs pull`",
        ),
    ] {
        let files = [
            (path, text),
            (
                "main.tf",
                indoc! {r#"
                    terraform {
                      required_version = ">= 1"
                    }
                "#},
            ),
        ];
        assert_skipped(&files, cause);
        TestDir::new(&files).rf(&["lint", path]).status(0).err_contains(&[cause]);
        TestDir::new(&files).rf(&["lint", "main.tf"]).status(0).err("");
    }
}

#[test]
fn skipped_file_is_a_lint_that_max_warnings_does_not_count() {
    let template = "a = {{ .B }}\n";
    let dir = TestDir::new(&[("a.hcl", template)]);
    dir.rf(&["lint", "--max-warnings", "0"]).status(0);
    dir.rf(&["lint", "-D", "warnings"]).status(1).err_contains(&["error: skipped `a.hcl`"]);
    let junit = dir.rf(&["lint", "-D", "skipped-file", "--format", "junit"]).status(1);
    assert!(junit.out.contains("<failure"), "{}", junit.out);
    assert_eq!(diagnostics(&dir, &["-A", "skipped-file"]), [""; 0]);

    dir.rf(&["lint", "--write-baseline"]).status(0);
    dir.rf(&["lint", "-D", "warnings"]).status(0);

    let allowed = formatdoc! {"
        # rf-lint: allow-file(skipped-file) for Helm
        {template}"};
    TestDir::new(&[("a.hcl", &allowed)]).rf(&["lint", "-D", "warnings"]).status(0);
}

#[test]
fn a_merge_conflict_is_one_error() {
    let conflict = |ours: &str, theirs: &str| {
        formatdoc! {"
            <<<<<<< HEAD
            {ours}
            ||||||| base
            =======
            {theirs}
            >>>>>>> topic
        "}
    };
    for (path, text) in [
        ("main.tf", format!("locals {{\n{}}}\n", conflict("a = 1", "a = {{ b }}"))),
        ("main.tf", conflict("variable \"a\" {}", "variable \"a\" {}").replace('\n', "\r\n")),
        ("main.tf.json", format!("{{\n{}}}\n", conflict("\"a\": 1", "\"a\": 2"))),
        ("a.rf.hcl", conflict("concept \"a\" {}", "concept \"a\" {}")),
        ("a.nomad", job(&format!("\n{}", conflict("count = 1", "count = 2")))),
    ] {
        let found = diagnostics(&TestDir::new(&[(path, &text)]), &[path]);
        assert_eq!(found, [format!("{path} error[syntax-error] unresolved merge conflict")]);
    }

    // In a heredoc, the markers are valid text.
    let text = format!("a = <<EOT\n{}EOT\n", conflict("b", "c"));
    assert_eq!(
        diagnostics(&TestDir::new(&[("a.hcl", &text)]), &[]),
        ["a.hcl warning[invalid-template] unresolved merge conflict in a heredoc"]
    );
}

#[test]
fn named_files_of_other_formats_are_not_changed() {
    let (untidy, tidy) = ("a=\"b\"\n", "a = \"b\"\n");
    let script = "#!/bin/sh\nA=\"b\"\n";
    let others = [
        "a.sh",
        "a.toml",
        "a.ini",
        ".env",
        "prod.env",
        "Makefile",
        "a.tf.j2",
        "A.SH",
        "a.sh.in",
        "env.example",
    ];
    let files = others.map(|name| (name, untidy));
    for (name, text) in files.into_iter().chain([("deploy", script), ("package.json", "{\"a\":1}")])
    {
        let dir = TestDir::new(&[(name, text)]);
        dir.rf(&["fmt", name]).status(0).err_contains(&["is not an HCL file"]);
        dir.rf(&["lint", "--fix", name]).status(0).err_contains(&["is not an HCL file"]);
        dir.rf(&["lint", "-D", "warnings", "--force-exclude", name]).status(0);
        dir.pipe(&["fmt", "--force-exclude", "--stdin-filename", name], text).status(0).out(text);
        assert_eq!(dir.read(name), text);
    }

    // Without the space, it would look like shell settings.
    let untidy = "a =\"b\"\n";
    for name in [
        "a.conf",
        "a.cfg",
        "a.config",
        "Settings",
        "README.hcl",
        "env.hcl",
        "a.tfvars.example",
        ".terraformrc",
        "a.txt",
    ] {
        let dir =
            TestDir::new(&[(name, untidy), ("rf-lint.toml", "[files]\ninclude = [\"*.txt\"]\n")]);

        // A hook needs more evidence than an attribute, unless the name or the configuration shows HCL.
        dir.rf(&["fmt", "--force-exclude", name]).status(0);
        let is_known = [".hcl", ".tfvars", ".txt"].iter().any(|extension| name.contains(extension));
        assert_eq!(dir.read(name), if is_known { tidy } else { untidy }, "{name}");

        dir.rf(&["fmt", name]).status(0);
        assert_eq!(dir.read(name), tidy, "{name}");
    }
}

#[test]
fn a_list_of_changes_can_contain_anything() {
    let files = [("README.md", "# a\n\n* b\n"), ("OWNERSHIP", "* @team\n"), ("a.tf", "")];
    let dir = TestDir::new(&files);
    dir.write("logo.unknown", b"\x89\xff\0");
    dir.write("setup.cfg", "[a]\nb=c\n");
    dir.write(
        "nginx.conf",
        indoc! {"
            server {
              listen 80;
              root /a;
            }
        "},
    );
    let paths = [
        "setup.cfg",
        "nginx.conf",
        "README.md",
        "OWNERSHIP",
        "logo.unknown",
        "gone.tf",
        "gone/a.md",
    ];
    dir.rf(&[&["lint", "--affected", "-D", "warnings"][..], &paths].concat()).status(0).out("");
    dir.write("Settings", "# a\nb = [\n");
    dir.rf(&["lint", "--affected", "Settings"]).status(1);
}

#[test]
fn changed_paths_in_one_argument_are_rejected() {
    let dir = TestDir::new(&[("README.md", ""), ("shop/main.tf", "")]);
    for command in ["check", "lint", "environments"] {
        for joined in [
            "removed.tf\nshop/main.tf",
            "README.md shop/main.tf",
            "shop/main.tf\r",
            "gone.tf\tshop/main.tf",
            "gone.tf;shop/main.tf",
            r#"["shop/main.tf","README.md"]"#,
            "shop/main.tf old notes/plan.md",
        ] {
            dir.rf(&[command, "--affected", "README.md", joined])
                .status(2)
                .out("")
                .err_contains(&["error: expected one path per argument", "`shop/main.tf`"]);
        }
        dir.rf(&[command, "--affected", "shop/gone.tf docs/gone.md"]).status(2);

        for deleted in ["copy of README.md", "docs/old notes.md", "shop copy/main.tf", "v1.2 a.tf"]
        {
            let run = dir.rf(&[command, "--affected", deleted]).status(0);
            assert!(!run.err.contains("warning"), "{run:#?}");
        }
    }
}

#[test]
fn hooks_skip_piped_json_of_another_program() {
    let dir = TestDir::new(&[]);
    let args = ["lint", "--force-exclude", "--stdin-filename", "forest.rf.json"];
    dir.pipe(&args, r#"{"depth": 12}"#).status(0).out("").err_contains(&["skipped"]);
}

#[test]
fn any_number_of_slips_fails_the_formatter() {
    let text: String =
        (0..2000).flat_map(|index| ["a".to_owned(), format!("{index} = 1,\n")]).collect();
    let dir = TestDir::new(&[("app.hcl", &text)]);
    dir.rf(&["fmt", "--check"]).status(1).err_contains(&["too many errors", "valid HCL 1"]);
}
