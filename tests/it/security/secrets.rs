//! No output shows a secret. A marker is planted in every kind of source, and searched in every output.

use crate::helpers::program::{TestDir, run_with_summary};
use crate::server::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::Value;

const MARKER: &str = "zqxsecret";

const FORMATS: [&str; 8] =
    ["text", "concise", "json", "sarif", "github", "gitlab", "junit", "checkstyle"];

const SENSITIVE: &str = indoc! {r#"
    variable "pin" {
      type      = number
      sensitive = true
    }
"#};
const PLAIN: &str = "variable \"pin\" {}\n";
const UNIT: &str = indoc! {r#"
    terraform {
      source = "../m"
    }
"#};
const CALL: &str = indoc! {r#"
    module "m" {
      source = "../m"
      pin    = "zqxsecret"
    }
"#};
const VALUE: &str = "pin = \"zqxsecret\"\n";
const DATABASE: &str = indoc! {r#"
    resource "aws_db_instance" "a" {
      instance_class = "a"
      password = PASSWORD
    }
"#};

/// Uses of `var.pin` that fail, and whose messages would quote it.
const USES: &str = r#"output "a" {
  value = tonumber(var.pin)
}
output "b" {
  value = { a = 1 }[lower(var.pin)]
}
output "c" {
  value = file("${path.module}/${var.pin}.txt")
}
output "d" {
  value = { for x in [1, 2] : var.pin => x }
}
output "e" {
  value = { (var.pin) = 1 }.zqxsecre
}
resource "aws_sqs_queue" "a" {
  deduplication_scope = var.pin
}
"#;

type Files = Vec<(&'static str, String)>;

/// Returns repositories with a mistake next to a secret. Paths that start with `../` are outside of them.
fn sources() -> Vec<Files> {
    let module = |variable: &str| ("m/main.tf", format!("{variable}{USES}"));
    let file = |name, text: &str| (name, text.to_owned());
    let database = |password: &str| file("m/main.tf", &DATABASE.replace("PASSWORD", password));
    let ignored = |name: &str| file(".gitignore", name);
    let config = |text: &str| file("rf-lint.toml", text);
    let unit = |rest: &str| ("u/terragrunt.hcl", format!("{UNIT}{rest}"));
    let outside = || {
        file(
            "../outside",
            indoc! {r#"
                [a]
                zqxsecret zqxsecret = "zqxsecret"
            "#},
        )
    };

    vec![
        // Files that Git ignores, or that are excluded.
        vec![module(PLAIN), file("m/a.auto.tfvars", VALUE), ignored("*.tfvars")],
        vec![module(PLAIN), file("m/.a.auto.tfvars", VALUE), ignored("*.tfvars")],
        vec![
            module(PLAIN),
            file("m/env/a.tfvars.json", r#"{"pin": "zqxsecret"}"#),
            ignored("env/"),
        ],
        vec![module(PLAIN), file("m/a.tfvars", VALUE), file(".git/info/exclude", "a.tfvars")],
        vec![
            module(PLAIN),
            file("m/a.tfvars", VALUE),
            config(indoc! {r#"
                [files]
                exclude = ["**/*.tfvars"]
            "#}),
        ],
        vec![module(PLAIN), file("private/main.tf", CALL), ignored("private")],
        vec![
            module(""),
            file("m/own.tf", "variable \"pin\" { default = \"zqxsecret\" }\n"),
            ignored("own.tf"),
        ],
        vec![
            file("m/main.tf", &USES.replace("var.", "local.")),
            file("m/own.tf", "locals { pin = \"zqxsecret\" }\n"),
            ignored("own.tf"),
        ],
        vec![
            module(PLAIN),
            unit(indoc! {r#"
                include "a" {
                  path = "../own.hcl"
                }
            "#}),
            file("own.hcl", "inputs = { pin = \"zqxsecret\" }\n"),
            ignored("own.hcl"),
        ],
        vec![
            file(
                "u/terragrunt.hcl",
                indoc! {r#"
                    terraform {
                      source = "../${read_terragrunt_config("../own.hcl").locals.a}"
                    }
                "#},
            ),
            file("own.hcl", "locals { a = \"zqxsecret\" }\n"),
            ignored("own.hcl"),
        ],
        // Sensitive variables.
        vec![module(SENSITIVE), file("m/terraform.tfvars", "pin   = \"zqxsecret\"\n")],
        vec![
            module(SENSITIVE),
            file(
                "m/a.tfvars",
                indoc! {r#"
                    pin = "zqxsecret"
                    pin = "zqxsecret"
                "#},
            ),
        ],
        vec![module(SENSITIVE), file("m/a.tfvars", "pin = zqxsecret zqxsecret\n")],
        vec![module(SENSITIVE), file("m/a.tfvars", "pin \"zqxsecret\n")],
        vec![module(SENSITIVE), file("m/a.tfvars", "pinn = \"zqxsecret\"\n")],
        vec![module(SENSITIVE), file("m/a.tfvars.json", r#"{"pin": "zqxsecret", "other": 1}"#)],
        vec![module(SENSITIVE), file("values/a.tfvars", "pin   = \"zqxsecret\"\n")],
        vec![module(SENSITIVE), file("root/main.tf", CALL)],
        vec![module(&SENSITIVE.replace('}', "  default = \"zqxsecret\"\n}"))],
        vec![module(SENSITIVE), unit("inputs = { pin = \"zqxsecret\", other = 1 }\n")],
        vec![
            module(SENSITIVE),
            unit(indoc! {r#"
                locals {
                  a   = "zqxsecret"
                }
                inputs = { pin = local.a }
            "#}),
        ],
        vec![
            module(SENSITIVE),
            unit(indoc! {r#"
                locals {
                  a   = ("zqxsecret")
                }
                inputs = { pin = local["a"] }
            "#}),
        ],
        vec![file("a.pkr.hcl", SENSITIVE), file("a.auto.pkrvars.hcl", &VALUE.repeat(2))],
        // Arguments that a provider marks as sensitive.
        vec![database("true ? \"zqxsecret\" : \"zqxsecret\"")],
        vec![database("\"${\"zqxsecret\"}\"")],
        vec![database("tonumber(\"zqxsecret\")")],
        vec![database("\"zqxsecret\" \"")],
        vec![
            database("local.pin"),
            file(
                "m/a.tf",
                indoc! {r#"
                    locals {
                      pin   = "zqxsecret"
                    }
                "#},
            ),
        ],
        vec![
            database("var.pin"),
            ("m/a.tf", format!("{PLAIN}{USES}")),
            file("m/a.tfvars", "pin   = \"zqxsecret\"\n"),
        ],
        vec![
            database("\"zqxsecret\""),
            config("custom-lints = [\"a.lint.hcl\"]\n"),
            file(
                "a.lint.hcl",
                indoc! {r#"
                    lint "a" {
                      blocks = ["resource"]
                      condition = self.password > 1
                      message = "no"
                    }
                "#},
            ),
        ],
        // The text of a file.
        vec![
            file(
                "m/main.tf",
                &formatdoc!(
                    r#"
                        locals {{
                          pin = jsondecode(file("a.json"))
                        }}
                        {}"#,
                    USES.replace("var.", "local.")
                ),
            ),
            file("m/a.json", "\"zqxsecret\""),
        ],
        vec![
            file(
                "u/terragrunt.hcl",
                indoc! {r#"
                    terraform {
                      source = "../${file("a.txt")}"
                    }
                "#},
            ),
            file("u/a.txt", MARKER),
        ],
        vec![
            file("u/terragrunt.hcl", "inputs = { a = find_in_parent_folders(file(\"a.txt\")) }\n"),
            file("u/a.txt", MARKER),
        ],
        // Files outside of the repository, and in `.git`.
        vec![config("extend = \"../outside\"\n"), outside()],
        vec![
            config("extend = \"../outside\"\n"),
            file("../outside", "[lints]\nzqxsecret = \"warn\"\n"),
        ],
        vec![
            config("custom-lints = [\".git/config\"]\n"),
            file(".git/config", "[a]\nzqxsecret = 1\n"),
        ],
        vec![
            config(indoc! {r#"
                [terraform]
                provider-schemas = ["../outside"]
            "#}),
            file("../outside", "\"zqxsecret\""),
            module(PLAIN),
        ],
        vec![
            config(indoc! {r#"
                [[schema]]
                files = ["*.hcl"]
                path = "../outside"
            "#}),
            file("a.hcl", "a = 1\n"),
            outside(),
        ],
        vec![file("a.hcl", "__schema = \"../outside\"\n"), outside()],
        vec![
            file(
                "a.schema.hcl",
                indoc! {r#"
                    import "a" {
                      source = "../outside"
                    }
                    body {}
                "#},
            ),
            outside(),
        ],
    ]
}

/// Creates a repository in the directory `repository`.
fn repository(files: &Files) -> TestDir {
    let dir = TestDir::new(&[("repository/.git/HEAD", "")]);
    for (name, text) in files {
        dir.write(&format!("repository/{name}"), text);
    }
    dir
}

/// Runs `rf` in the repository, checks that it shows no secret, and returns all that it prints.
#[track_caller]
fn output(dir: &TestDir, args: &[&str]) -> String {
    let run = run_with_summary(&dir.path("repository"), args);
    let all = run.out + &run.err;
    assert!(!all.to_lowercase().contains(MARKER), "rf {args:?}\n{all}");
    all
}

#[test]
fn no_output_shows_a_secret() {
    for files in sources() {
        let dir = repository(&files);
        let reports = FORMATS.map(|format| format!("--report={format}=../{format}"));
        for format in FORMATS {
            // A run with an invalid configuration writes no reports.
            dir.write(format, "");
        }
        output(&dir, &[&["check"], &reports.each_ref().map(String::as_str)[..]].concat());
        for report in FORMATS.map(|format| dir.read(format)) {
            assert!(!report.to_lowercase().contains(MARKER), "{report}");
        }

        output(&dir, &["fmt", "--check"]);
        output(&dir, &["check", "--fix", "--unsafe-fixes", "--diff"]);
        output(&dir, &["schema", "show", "a.schema.hcl"]);
        output(&dir, &["explain", "a"]);

        // Without the rule, the marker would be shown: the mistake is not hidden with it.
        let reported = output(&dir, &["check", "--select", "correctness,schema,suspicious,custom"]);
        let is_mistake = |line: &str| line.starts_with("error") || line.starts_with("warning");
        assert!(
            reported.lines().any(is_mistake) && !reported.contains("unknown lint or"),
            "{files:?}{reported}"
        );
    }
}

#[test]
fn an_ignored_file_of_values_is_hidden_even_if_it_is_checked() {
    let main = indoc! {r#"
        variable "pin" {
          type = number
        }
    "#}
    .to_owned();
    let dir = repository(&vec![
        ("main.tf", main),
        ("a.tfvars", VALUE.to_owned()),
        (".gitignore", "*.tfvars".to_owned()),
    ]);
    for args in [["check", "a.tfvars"], ["check", "--no-ignore"]] {
        assert!(output(&dir, &args).contains("`pin`: expected a number"));
    }
}

#[cfg(unix)]
#[test]
fn a_link_does_not_show_its_target() {
    for (link, args) in
        [("rf-lint.toml", &["check"][..]), ("a.tf", &["check", "a.tf"]), ("a.tf", &["fmt", "a.tf"])]
    {
        let dir = repository(&vec![
            ("main.tf", String::new()),
            ("../outside", "zqxsecret zqxsecret\n".to_owned()),
        ]);
        dir.link(&format!("repository/{link}"), "outside");
        assert!(output(&dir, args).contains("error"));
    }
}

#[test]
fn a_valid_configuration_outside_of_the_repository_applies() {
    let lint = indoc! {r#"
        # zqxsecret
        lint "team" {
          blocks = ["variable"]
          condition = labels[0] == "zqxsecret"
          message = "no"
        }
    "#};
    let dir = repository(&vec![
        ("rf-lint.toml", "extend = \"../base.toml\"\n".to_owned()),
        ("../base.toml", "custom-lints = [\"a.lint.hcl\"]\n".to_owned()),
        ("../a.lint.hcl", lint.to_owned()),
        ("main.tf", PLAIN.to_owned()),
    ]);
    assert!(output(&dir, &["lint"]).contains("warning[team]"));
    assert!(output(&dir, &["explain", "team"]).contains("custom lint"));
}

#[test]
fn hover_shows_no_secret() {
    let main = formatdoc! {r#"
        {PLAIN}output "o" {{
          value = [var.pin, local.own, var.other, local.passed]
        }}
    "#};
    let passed = formatdoc!(
        r#"
            locals {{
              passed = "{MARKER}"
            }}
            {}"#,
        DATABASE.replace("PASSWORD", "local.passed")
    );
    let mut client = Client::new(&[
        ("main.tf", &*main),
        ("database.tf", &passed),
        (
            "own.tf",
            indoc! {r#"
                locals {
                  own = { zqxsecret = "zqxsecret" }
                }
                variable "other" {
                  default = "zqxsecret"
                }
            "#},
        ),
        ("terraform.tfvars", VALUE),
        (".gitignore", "own.tf\n*.tfvars\n"),
    ]);
    client.open_file("main.tf");
    for (before, after) in
        [("[var.p", "in"), ("local.o", "wn"), ("var.o", "ther"), ("local.p", "assed")]
    {
        let position = client.at("main.tf", before, after);
        let hover = client.request("textDocument/hover", position).to_string();
        assert!(hover.contains("sensitive value") && !hover.contains(MARKER), "{hover}");
    }
}

#[test]
fn the_path_of_a_secret_file_is_shown() {
    let dir = TestDir::new(&[("main.tf", &DATABASE.replace("PASSWORD", "file(\"pin.txt\")"))]);
    assert!(dir.rf(&["lint"]).out.contains("file `pin.txt` does not exist"));
}

#[test]
fn a_mistake_in_a_policy_file_has_its_position_there() {
    let main = indoc! {r#"
        resource "aws_iam_policy" "a" {
          policy = file("${path.module}/a.json")
        }
    "#};
    let policy = indoc! {r#"
        {"Statement": [{"Effect": "Allow", "Resource": "zqxsecret",
          "Action": ["s3:GetObjekt",
        "s3:PutObjekt"]}]}"#};
    let dir = repository(&vec![("main.tf", main.to_owned()), ("a.json", policy.to_owned())]);

    let text = output(&dir, &["lint", "--select", "ineffective-iam-action"]);
    assert!(
        text.contains("main.tf:2:12") && text.contains("a.json:2:15") && !text.contains("Objekt"),
        "{text}"
    );

    let json = output(&dir, &["lint", "--select", "ineffective-iam-action", "--format", "json"]);
    let report: Value =
        serde_json::Deserializer::from_str(&json).into_iter().next().unwrap().unwrap();
    assert_eq!(report["diagnostics"].as_array().unwrap().len(), 1);
    assert_eq!(report["diagnostics"][0]["related"].as_array().unwrap().len(), 2);
}

#[test]
fn an_entry_of_a_baseline_outlasts_the_hiding_of_its_value() {
    let unit = format!("{UNIT}inputs = {{ pin = \"{MARKER}\" }}\n");
    let dir = TestDir::new(&[
        ("m/main.tf", &SENSITIVE.replace("true", "false")),
        ("u/terragrunt.hcl", &unit),
    ]);
    dir.rf(&["lint", "--select", "wrong-type"]).status(1);
    dir.rf(&["lint", "--select", "wrong-type", "--write-baseline"]).status(0);

    dir.write("m/main.tf", SENSITIVE);
    dir.rf(&["lint", "--select", "wrong-type"]).status(0).out("");
}

#[test]
fn a_file_outside_of_the_repository_is_hidden_on_top_of_an_environment() {
    let dir = TestDir::new(&[
        ("repository/.git/HEAD", ""),
        ("repository/main.tf", "variable \"a\" {}\n"),
        ("repository/dev.tfvars", "a = \"public\"\n"),
        ("outside.tfvars", &format!("a = \"{MARKER}\"\n")),
    ]);
    let args = ["eval", "--environment", "dev", "--var-file", "../outside.tfvars", "var.a"];
    let run = run_with_summary(&dir.path("repository"), &args);
    assert_eq!(run.out, "(sensitive value)\n");
}

#[test]
fn a_misspelled_secret_is_hidden_after_many_unknown_names() {
    let others: Vec<String> = (0..120).map(|number| format!("other_{number} = 1\n")).collect();
    let dir = TestDir::new(&[
        ("main.tf", r#"variable "zone" {}"#),
        ("app/main.tf", r#"variable "license" { sensitive = true }"#),
        ("terraform.tfvars", &(others.concat() + r#"licnese = "marker77""#)),
    ]);

    let out = dir.rf(&["lint"]).out;
    assert!(out.contains("licnese = (sensitive value)") && !out.contains("marker77"), "{out}");
}

#[test]
fn a_block_that_is_too_deep_is_shown_if_the_schema_has_no_secrets() {
    let schema = indoc! {r#"
        body {
          block_header "a" {
            id = "a"
            body {
              block_header "a" { ref = block_header.a }
            }
          }
        }
    "#};
    let text = "a {\n".repeat(200) + "a { port = 80 }\n" + &"}\n".repeat(200);
    let dir = TestDir::new(&[("a.schema.hcl", schema), ("a.hcl", &text)]);

    let run = dir.rf(&["lint", "--schema", "a.schema.hcl"]).status(1);
    assert!(run.out.contains("a { port = 80 }"), "{}", run.out);
}

#[test]
fn many_keys_hide_no_harmless_value_and_show_no_misspelled_secret() {
    let labels: Vec<_> = (0..300).map(|number| format!("team_{number} = \"blue\"")).collect();
    let unit = formatdoc! {r#"
        {UNIT}
        locals {{
          labels = {{ {labels} }}
        }}

        inputs = {{
          db_logn = "{MARKER}"
        }}
    "#, labels = labels.join(", ")};
    let module = "variable \"db_login\" {\n  sensitive = true\n}\n";
    let dir = TestDir::new(&[("m/main.tf", module), ("live/terragrunt.hcl", &unit)]);

    let label = dir.rf(&["eval", "local.labels.team_299", "live"]).status(0).out;
    assert!(label.contains("blue"), "{label}");

    let report = dir.rf(&["lint"]).out;
    assert!(report.contains("db_logn") && !report.contains(MARKER), "{report}");
}
