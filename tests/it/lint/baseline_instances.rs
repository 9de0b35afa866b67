//! An entry in a baseline records which instances and elements fail, and `--prune-baseline` forgets the fixed ones.

use crate::helpers::program::{Run, TestDir};
use indoc::{formatdoc, indoc};
use serde_json::Value;

const FILE: &str = "rf-baseline.jsonl";

const VERSIONS: &str = indoc! {r#"
    terraform {
      required_version = ">= 1.9"

      required_providers {
        aws = { source = "hashicorp/aws", version = "~> 6.0" }
      }
    }
"#};

/// A module whose `var.queues` fails for a delay above 900.
const QUEUES: &str = indoc! {r#"
    variable "queues" {
      type = map(number)
    }

    resource "aws_sqs_queue" "jobs" {
      for_each      = var.queues
      name          = each.key
      delay_seconds = each.value
    }
"#};

/// Returns a repository with these files, and with a baseline that hides at least one mistake in them.
fn recorded(files: &[(&str, &str)]) -> TestDir {
    let dir = TestDir::new(&[&[("versions.tf", VERSIONS)], files].concat());
    lint(&dir).status(1);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    lint(&dir).status(0);
    dir
}

fn lint(dir: &TestDir) -> Run {
    dir.rf(&["lint", "-D", "mistakes", "-A", "unused-definition", "--format", "concise"])
}

fn prune(dir: &TestDir, flags: &[&str]) -> Run {
    dir.rf(&[&["lint", "--prune-baseline"], flags].concat())
}

/// Records a file with the first of the `values` in place of its `…`. The second adds a valid element before the failing
/// one, and the third a failing element.
#[track_caller]
fn assert_grows(others: &[(&str, &str)], path: &str, text: &str, values: [&str; 3]) {
    let [first, valid, failing] = values.map(|value| text.replace('…', value));
    let dir = recorded(&[others, &[(path, &first)]].concat());

    dir.write(path, valid);
    lint(&dir).status(0);
    dir.write(path, failing);
    lint(&dir).status(1).out_contains(&["the baseline"]);
}

#[test]
fn a_new_key_is_named() {
    let dir = recorded(&[("main.tf", QUEUES), ("terraform.tfvars", "queues = { mail = 901 }\n")]);

    dir.write("terraform.tfvars", "queues = { audit = 5, mail = 902 }\n");
    lint(&dir).status(0);
    dir.write("terraform.tfvars", "queues = { mail = 901, orders = 901 }\n");
    lint(&dir).status(1).out_contains(&["fails for `orders`, which the baseline does not list"]);
    dir.write("terraform.tfvars", "queues = { mail = 5, orders = 901 }\n");
    lint(&dir).status(1);
}

#[test]
fn a_key_is_recorded_for_its_environment() {
    let dir = recorded(&[
        ("main.tf", QUEUES),
        ("dev.tfvars", "queues = { mail = 901 }\n"),
        ("prod.tfvars", "queues = { orders = 901 }\n"),
    ]);

    dir.write("prod.tfvars", "queues = { mail = 901, orders = 901 }\n");
    lint(&dir).status(1).out_contains(&["`mail`"]);
}

#[test]
fn a_mistake_that_reads_no_input_stays_hidden_in_a_new_environment() {
    let text = QUEUES.replace("var.queues", "{ mail = 901 }");
    let dir = recorded(&[("main.tf", &text)]);

    dir.write("dev.tfvars", "queues = {}\n");
    dir.write("prod.tfvars", "queues = { mail = 1 }\n");
    lint(&dir).status(0);
}

#[test]
fn instances_of_a_child_module_count() {
    let call = "module \"jobs\" {\n  source = \"./jobs\"\n  queues = { … }\n}\n";
    let values = ["b = 901", "a = 1, b = 901", "b = 901, c = 901"];
    assert_grows(&[("jobs/main.tf", QUEUES)], "main.tf", call, values);
}

#[test]
fn elements_of_dynamic_blocks_count() {
    let text = indoc! {r#"
        resource "aws_security_group" "web" {
          dynamic "ingress" {
            for_each = …

            content {
              from_port = ingress.value
              to_port   = 443
              protocol  = "tcp"
            }
          }
        }
    "#};
    let in_list = [r#"["ssh"]"#, r#"["22", "ssh"]"#, r#"["ssh", "ssh"]"#];
    let in_map = [r#"{ b = "ssh" }"#, r#"{ a = "22", b = "ssh" }"#, r#"{ a = "ssh", b = "22" }"#];
    for values in [in_list, in_map] {
        assert_grows(&[], "main.tf", text, values);
    }
}

#[test]
fn elements_of_loops_count_in_every_language() {
    let text = "locals {\n  disks = { … }\n  sizes = [for disk in local.disks : disk.size]\n}\n";
    let values = ["b = { gb = 1 }", "a = { size = 1 }, b = { gb = 1 }", "b = { gb = 1 }, c = {}"];
    for path in ["main.tf", "live/terragrunt.hcl", "image.pkr.hcl"] {
        assert_grows(&[], path, text, values);
    }
}

#[test]
fn elements_that_fail_validations_count() {
    let variable = indoc! {r#"
        variable "ports" {
          type = map(list(number))

          validation {
            condition = var.ports == null || alltrue(flatten([
              for ports in var.ports : [for port in ports : anytrue([for max in [80, 443] : port <= max])]
            ]))
            error_message = "A port is too high."
          }

          validation {
            condition     = alltrue([for ports in var.ports : length(ports) > 0])
            error_message = "A service has no port."
          }
        }
    "#};
    for failing in ["web = [8080, 8443]", "db = [5432], web = [80]", "db = [], web = [8080]"] {
        let values = ["web = [8080]", "ssh = [22], web = [80, 8080]", failing];
        assert_grows(&[("main.tf", variable)], "terraform.tfvars", "ports = { … }\n", values);
    }
}

#[test]
fn elements_count_however_a_validation_is_written() {
    for condition in [
        "!anytrue([for port in var.ports : port > 443])",
        "length([for port in var.ports : port if port > 443]) == 0",
    ] {
        let variable = formatdoc! {r#"
            variable "ports" {{
              validation {{
                condition     = {condition}
                error_message = "A port is too high."
              }}
            }}
        "#};
        let values = ["8080", "22, 8080", "8080, 8443"];
        assert_grows(&[("main.tf", &variable)], "terraform.tfvars", "ports = […]\n", values);
    }
}

#[test]
fn elements_that_fail_a_custom_lint_count() {
    let rule = indoc! {r#"
        lint "lowercase-tags" {
          blocks    = ["resource.aws_sqs_queue"]
          condition = alltrue([for tag in self.tags : tag == lower(tag)])
          message   = "write tags in lowercase"
          level     = "deny"
        }
    "#};
    let others =
        [("rf-lint.toml", "custom-lints = [\"team.lint.hcl\"]\n"), ("team.lint.hcl", rule)];
    let queue = "resource \"aws_sqs_queue\" \"jobs\" {\n  tags = { … }\n}\n";
    let values = [r#"b = "X""#, r#"a = "x", b = "X""#, r#"b = "X", c = "X""#];
    assert_grows(&others, "main.tf", queue, values);
}

#[test]
fn parts_of_a_computed_terragrunt_input_count_and_are_pruned() {
    let module = [("jobs/main.tf", "variable \"delays\" {\n  type = map(number)\n}\n")];
    let unit = indoc! {r#"
        terraform {
          source = "../jobs"
        }

        locals {
          delays = { … }
        }

        inputs = { delays = local.delays }
    "#};
    let values = [r#"b = "x""#, r#"a = 1, b = "x""#, r#"b = "x", c = "x""#];
    assert_grows(&module, "live/terragrunt.hcl", unit, values);

    let dir = recorded(&[module[0], ("live/terragrunt.hcl", &unit.replace('…', values[0]))]);
    dir.write("live/terragrunt.hcl", unit.replace('…', "b = 1"));
    prune(&dir, &[]).err_contains(&["1 entry removed"]);
}

#[test]
fn a_repeated_mistake_in_a_policy_file_counts() {
    let policy = "resource \"aws_iam_policy\" \"jobs\" {\n  policy = file(\"policy.json\")\n}\n";
    let valid = r#"{"Effect": "Allow", "Resource": "*", "Action": "sqs:TagQueue"}"#;

    for wrong in [valid.replace("Allow", "allow"), valid.replace(r#""Resource": "*", "#, "")] {
        let values = [&*wrong, &format!("{valid}, {wrong}"), &format!("{wrong}, {wrong}")];
        assert_grows(&[("main.tf", policy)], "policy.json", r#"{"Statement": […]}"#, values);
    }
}

#[test]
fn instances_that_fail_a_custom_lint_count() {
    let rule = indoc! {r#"
        lint "short-delay" {
          blocks    = ["resource.aws_sqs_queue"]
          condition = self.delay_seconds < 60
          message   = "delay messages by less than a minute"
          level     = "deny"
        }
    "#};
    let others = [
        ("main.tf", QUEUES),
        ("rf-lint.toml", "custom-lints = [\"team.lint.hcl\"]\n"),
        ("team.lint.hcl", rule),
    ];
    let values = ["b = 90", "a = 1, b = 90", "b = 90, c = 90"];
    assert_grows(&others, "terraform.tfvars", "queues = { … }\n", values);
}

#[test]
fn mistakes_in_a_policy_file_count() {
    let policy = "resource \"aws_iam_policy\" \"jobs\" {\n  policy = file(\"policy.json\")\n}\n";
    let text = r#"{"Statement": [{"Effect": "Allow", "Resource": "*", "Action": […]}]}"#;
    let values =
        [r#""sqs:PurgeQeue""#, r#""sqs:TagQueue", "sqs:PurgeQeue""#, r#""sqs:DeleteQeue""#];
    assert_grows(&[("main.tf", policy)], "policy.json", text, values);
}

#[test]
fn keys_from_an_ignored_file_are_only_counted() {
    let files = [("main.tf", QUEUES), (".gitignore", "*.tfvars\n"), (".git/HEAD", "")];
    let dir =
        recorded(&[&files[..], &[("terraform.tfvars", "queues = { mail = 901 }\n")]].concat());
    assert!(dir.read(FILE).contains(r#""instances":{".":{"unnamed":1}}"#), "{}", dir.read(FILE));

    dir.write("terraform.tfvars", "queues = { mail = 901, classified = 901 }\n");
    let run = lint(&dir).status(1).out_contains(&["it fails more often than the baseline lists"]);
    assert!(!run.out.contains("classified"));
}

#[test]
fn an_entry_without_instances_hides_all_of_them() {
    let dir = recorded(&[("main.tf", QUEUES), ("terraform.tfvars", "queues = { mail = 901 }\n")]);
    let mut entry: Value = serde_json::from_str(dir.read(FILE).lines().nth(1).unwrap()).unwrap();
    entry.as_object_mut().unwrap().remove("instances").unwrap();
    let stored = format!("{{\"version\":1}}\n{entry}\n");
    dir.write(FILE, &stored);

    dir.write("terraform.tfvars", "queues = { mail = 901, orders = 901 }\n");
    lint(&dir).status(0);
    prune(&dir, &[]).status(0);
    assert_eq!(dir.read(FILE), stored);
}

#[test]
fn the_lines_of_two_branches_add_up() {
    let line_for = |key: &str| {
        let values = format!("queues = {{ {key} = 901 }}\n");
        recorded(&[("main.tf", QUEUES), ("terraform.tfvars", &values)]).read(FILE)
    };
    let merged = line_for("mail") + line_for("orders").lines().nth(1).unwrap();

    let values = "queues = { mail = 901, orders = 901 }\n";
    let files = [("versions.tf", VERSIONS), ("main.tf", QUEUES), ("terraform.tfvars", values)];
    lint(&TestDir::new(&[&files[..], &[(FILE, &merged)]].concat())).status(0);
}

#[test]
fn two_thousand_instances_are_told_apart() {
    let values = |last: &str| {
        let entries: Vec<String> = (1..2000).map(|number| format!("q{number} = 901")).collect();
        format!("queues = {{\n{}\n{last}\n}}\n", entries.join("\n"))
    };
    let dir = recorded(&[("main.tf", QUEUES), ("terraform.tfvars", &values(""))]);

    dir.write("terraform.tfvars", values("q2000 = 901"));
    lint(&dir).status(1).out_contains(&["fails for `q2000`,"]);
}

#[test]
fn pruning_narrows_and_then_removes_an_entry() {
    let both = "queues = { mail = 901, orders = 901 }\n";
    let dir = recorded(&[("main.tf", QUEUES), ("terraform.tfvars", both)]);

    dir.write("terraform.tfvars", "queues = { mail = 901, orders = 5 }\n");
    prune(&dir, &[]).status(0).err_contains(&["0 entries removed, 1 narrowed"]);
    dir.write("terraform.tfvars", both);
    lint(&dir).status(1).out_contains(&["`orders`"]);

    dir.write("terraform.tfvars", "queues = {}\n");
    prune(&dir, &[]).status(0).err_contains(&["1 entry removed, 0 narrowed"]);
    assert_eq!(dir.read(FILE), "{\"version\":1}\n");
}

#[test]
fn pruning_records_nothing_and_skips_a_module_with_new_diagnostics() {
    let output = |name: &str| {
        formatdoc! {r#"
        output "{name}" {{
          value = local.{name}
        }}
    "#}
    };
    let dir = recorded(&[("app/main.tf", &output("url")), ("db/main.tf", &output("port"))]);

    dir.write("app/main.tf", "");
    dir.write("db/main.tf", output("host"));
    prune(&dir, &[]).status(1).err_contains(&["1 entry removed", "1 kept"]);

    let stored = dir.read(FILE);
    assert!(stored.contains("output.port"));
    assert!(!stored.contains("output.url") && !stored.contains("output.host"));
}

#[test]
fn pruning_keeps_what_the_run_did_not_check() {
    let dir = recorded(&[("main.tf", QUEUES), ("terraform.tfvars", "queues = { mail = 901 }\n")]);
    let stored = dir.read(FILE);

    prune(&dir, &["--select", "style"]).status(0);
    prune(&dir, &["versions.tf"]).status(0);
    prune(&dir, &["--var", "queues={}"]).status(2);
    prune(&dir, &["--exclude", "*.tfvars"]).status(2);
    dir.write("terraform.tfvars", "queues = {\n");
    prune(&dir, &[]).status(1);
    assert_eq!(dir.read(FILE), stored);
}

#[test]
fn pruning_creates_no_baseline() {
    let dir = TestDir::new(&[("main.tf", "output \"url\" {\n  value = local.url\n}\n")]);
    prune(&dir, &[]).status(1).err_contains(&["there is no `rf-baseline.jsonl` to prune"]);
    assert!(!dir.path(FILE).exists());
}
