//! Completion of the names in stacks, mocks, tests and requirements of providers.

use super::client::Client;
use super::completion::labels;
use super::types::ask;
use indoc::{formatdoc, indoc};

const STACK: &str = indoc! {r#"
    unit "east" {
      source = "../units/db"
      path   = "east"
      values = { size = 2, pin = "hunter2", disk = { kind = "ssd" } }
    }

    unit "west" {
      source = "../units/db"
      path   = "west"
      values = { size = 4, pin = "hunter2", zone = "b" }
    }
"#};

const MODULE: &str = indoc! {r#"
    variable "size" {}
    variable "pin" { sensitive = true }
    resource "terraform_data" "db" {}
    output "host" { value = "db" }
"#};

const UNIT: &str = indoc! {r#"
    terraform {
      source = "../../modules/db"
    }
"#};

fn client() -> Client {
    Client::new(&[
        ("live/terragrunt.stack.hcl", STACK),
        ("units/db/terragrunt.hcl", UNIT),
        ("plain/db/terragrunt.hcl", UNIT),
        ("modules/db/main.tf", MODULE),
        ("modules/db/tests/seed/main.tf", "output \"rows\" { value = 3 }\n"),
    ])
}

fn assert_offers(name: &str, text: &str, expected: &[&str]) {
    let found = ask(&mut client(), "completion", name, text);
    assert_eq!(labels(found.as_array().unwrap()), expected, "{text}");
}

#[test]
fn the_values_of_all_instances_are_offered() {
    let unit = "units/db/terragrunt.hcl";
    assert_offers(unit, "inputs = { size = values.| }", &["disk", "pin", "size", "zone"]);
    assert_offers(unit, "inputs = { size = values.si| }", &["disk", "pin", "size", "zone"]);
    assert_offers(unit, "inputs = { size = values.disk.| }", &["kind"]);
}

#[test]
fn a_value_has_a_hover_and_a_definition() {
    let mut client = client();
    let mut ask = |request, inputs| {
        ask(&mut client, request, "units/db/terragrunt.hcl", &format!("{UNIT}inputs = {inputs}"))
    };

    let hover = ask("hover", "{ size = values.si|ze }").to_string();
    assert!(hover.contains("`2` for") && hover.contains("`4` for"), "{hover}");
    let hover = ask("hover", "{ pin = values.p|in }").to_string();
    assert!(hover.contains("(sensitive value)") && !hover.contains("hunter2"), "{hover}");

    let definition = &ask("definition", "{ size = values.zo|ne }")[0];
    assert!(definition["uri"].as_str().unwrap().ends_with("live/terragrunt.stack.hcl"));
    assert_eq!(definition["range"]["start"]["line"], 9);
}

#[test]
fn the_keys_of_mocks_and_of_merged_inputs_are_offered() {
    let unit = "plain/app/terragrunt.hcl";
    for key in ["|", "h|"] {
        let dependency = formatdoc! {r#"
            dependency "db" {{
              config_path = "../db"
              mock_outputs = {{
                {key}
              }}
            }}
        "#};
        assert_offers(unit, &dependency, &["host"]);
    }

    let inputs = indoc! {"
        inputs = merge(local.all, {
          size = 1
          |
        })
    "};
    assert_offers(unit, &format!("{UNIT}{inputs}"), &["pin"]);
}

#[test]
fn a_test_gets_the_names_of_the_module_that_it_runs() {
    let test = "modules/db/tests/db.tftest.hcl";
    let in_run = |value: &str| {
        formatdoc! {r#"
            run "seed" {{
              module {{
                source = "./tests/seed"
              }}
            }}
            run "db" {{
              assert {{
                condition = {value}
              }}
            }}
        "#}
    };

    assert_offers(test, &in_run("output.|"), &["host"]);
    assert_offers(test, &in_run("run.|"), &["seed"]);
    assert_offers(test, &in_run("run.seed.|"), &["rows"]);
    assert_offers(test, &in_run("terraform_data.|"), &["db"]);

    let in_seed = indoc! {r#"
        run "seed" {
          module {
            source = "./tests/seed"
          }
          assert {
            condition = output.|
          }
        }
    "#};
    assert_offers(test, in_seed, &["rows"]);

    for (value, expected) in
        [("terraform_data.db.|", "input"), ("|", "terraform_data.db"), ("|", "output")]
    {
        let found = ask(&mut client(), "completion", test, &in_run(value));
        assert!(labels(found.as_array().unwrap()).contains(&expected), "{value}");
    }
}

#[test]
fn a_requirement_gets_its_keys() {
    let text = indoc! {r#"
        terraform {
          required_providers {
            aws = {
              source = "hashicorp/aws"
              |
            }
          }
        }
    "#};
    assert_offers("versions.tf", text, &["version", "configuration_aliases"]);
}
