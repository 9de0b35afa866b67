//! The quick fixes that write what is missing: a variable, a local value, or the arguments of a call.

use super::client::Client;
use indoc::{formatdoc, indoc};

const OUTPUT: &str = indoc! {r#"
    output "a" {
      value = [var.zone, var.zone, local.size]
    }
"#};

#[test]
fn a_variable_is_declared_beside_the_other_variables() {
    let variables = "variable \"a\" {}\r\nvariable \"b\" {}";
    let mut client = Client::new(&[("main.tf", OUTPUT), ("variables.tf", variables)]);
    client.open_file("main.tf");
    client.open_file("variables.tf");

    let actions = client.actions("main.tf", None);
    let title = "Declare the variable `zone`";
    assert_eq!(actions.iter().filter(|action| action["title"] == title).count(), 1);

    client.act("main.tf", title);
    assert_eq!(
        client.texts["variables.tf"],
        [variables, "\r\n\r\nvariable \"zone\" {\r\n}\r\n"].concat()
    );
    assert_eq!(client.texts["main.tf"], OUTPUT);
}

#[test]
fn the_first_declarations_are_added_to_the_document() {
    let mut client = Client::new(&[("main.tf", OUTPUT)]);
    client.open_file("main.tf");
    client.act("main.tf", "Declare the variable `zone`");
    client.act("main.tf", "Declare the local value `size`");

    let declarations = "\nvariable \"zone\" {\n}\n\nlocals {\n  size = null\n}\n";
    assert_eq!(client.texts["main.tf"], [OUTPUT, declarations].concat());
    assert!(!client.lints("main.tf").contains(&"unknown-symbol".to_owned()));
}

#[test]
fn a_local_value_joins_an_existing_block() {
    let mut client = Client::new(&[]);
    for name in ["main.tf", "unit/terragrunt.hcl"] {
        client.open(name, "locals { a = local.size }\n");
        client.act(name, "Declare the local value `size`");
        assert_eq!(
            client.texts[name],
            indoc! {"
                locals {
                  a    = local.size
                  size = null
                }
            "}
        );
    }
}

#[test]
fn the_required_arguments_of_a_call_are_added() {
    let variables = indoc! {r#"
        variable "name" { type = string }
        variable "ports" { type = object({ web = number, admin = optional(number) }) }
        variable "size" { default = 1 }
    "#};
    let mut client = Client::new(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [terraform.source-map]
                "example/app/aws" = "app"
            "#},
        ),
        ("app/main.tf", variables),
    ]);

    for source in ["./app", "example/app/aws"] {
        let start = formatdoc! {r#"
            module "a" {{
              source = "{source}"
        "#};
        client.open("main.tf", &format!("{start}}}\n"));
        client.act("main.tf", "Add the required arguments");
        assert_eq!(
            client.texts["main.tf"],
            formatdoc! {r#"
                {start}  name   = ""
                  ports  = {{ web = 0 }}
                }}
            "#}
        );
    }
}

#[test]
fn a_reserved_name_is_not_declared() {
    let mut client = Client::new(&[]);
    client.open(
        "main.tf",
        indoc! {r#"
            output "a" {
              value = var.count
            }
        "#},
    );
    let actions = client.actions("main.tf", None);
    assert!(!actions.is_empty() && !format!("{actions:?}").contains("Declare"), "{actions:?}");
}

#[test]
fn a_variable_gets_the_type_that_its_use_shows() {
    let mut client = Client::new(&[]);
    for (attribute, expected) in [
        ("count = var.new", Some("number")),
        ("count = var.new ? 1 : 0", Some("bool")),
        ("count = 1 < var.new ? 1 : 0", Some("number")),
        ("count = \"a\" == var.new ? 1 : 0", None),
        ("count = length(var.new)", None),
        ("ami = \"a-${var.new}\"", Some("string")),
        ("ami = join(\"-\", var.new)", Some("list(string)")),
        ("ami = var.new.id", None),
        ("tags = \"${var.new}\"", Some("map(string)")),
        ("tags = { team = var.new }", Some("string")),
        ("security_groups = var.new", Some("list(string)")),
        ("for_each = var.new", None),
        ("security_groups = [var.new]", Some("string")),
        ("security_groups = [[\"a\"]][var.new]", None),
        ("security_groups = [for name in var.new : name]", None),
        ("user_data = \"%{ for name in var.new }a%{ endfor }\"", None),
    ] {
        client.open("main.tf", &format!("resource \"aws_instance\" \"a\" {{\n  {attribute}\n}}\n"));
        client.act("main.tf", "Declare the variable `new`");

        let written =
            client.texts["main.tf"].lines().find_map(|line| line.strip_prefix("  type = "));
        assert_eq!(written, expected, "{attribute}");
    }
}

#[test]
fn required_blocks_get_their_own_required_items() {
    let mut client = Client::new(&[]);
    client.open("main.tf", "resource \"aws_s3_bucket_replication_configuration\" \"a\" {\r\n}\r\n");
    client.act("main.tf", "Add the required arguments");

    let expected = indoc! {r#"
        resource "aws_s3_bucket_replication_configuration" "a" {
          bucket = ""
          role   = ""
          rule {
            status = ""
            destination {
              bucket = ""
            }
          }
        }
    "#};
    assert_eq!(client.texts["main.tf"], expected.replace('\n', "\r\n"));
}
