//! Types on hover, signature help, and completion in Terraform files.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

const VARIABLES: &str = r#"variable "zone" {
  description = <<-TEXT
    Where it runs.
  TEXT
  type    = string
  default = "north"
}
variable "dbs" {
  type = list(object({ port = optional(number, 80), tls = object({ on = bool }) }))
}
variable "token" {
  default   = "hunter2"
  sensitive = true
}
output "url" {
  value = "https://${var.zone}"
}
"#;

fn client() -> Client {
    let main = indoc! {r#"
        module "m" {
          source = "./m"
        }
        resource "a" "b" {}
    "#};
    Client::new(&[("main.tf", main), ("variables.tf", VARIABLES), ("m/main.tf", VARIABLES)])
}

/// Returns a `locals` block that has `attribute` on line 2.
pub(super) fn in_locals(attribute: &str) -> String {
    formatdoc! {"
        locals {{
          {attribute}
        }}
    "}
}

/// Sends a request for the position of `|` in `text`.
pub(super) fn ask(client: &mut Client, request: &str, name: &str, text: &str) -> Value {
    let at = text.find('|').expect("a cursor");
    let text = text.trim_end().replace('|', "") + "\n";
    client.open(name, &text);
    let params =
        json!({"textDocument": client.document(name), "position": client.position(&text, at)});
    client.request(&format!("textDocument/{request}"), params)
}

#[test]
fn hover_shows_the_values_in_scenarios() {
    let values =
        [("env/live.tfvars", "zone = \"south\"\n"), ("env/test.tfvars", "zone = \"west\"\n")];
    let mut client = Client::new(&[&[("variables.tf", VARIABLES)], &values[..]].concat());
    for (text, expected) in [
        ("a = var.z|one", "- `\"west\"` for `env/test.tfvars`"),
        (r#"|a = { b = ["${var.zone}-${uuid()}", 1] }"#, "`{ b = [\"south-…\", 1] }` for"),
        ("a = var.t|oken", "`(sensitive value)` for `env/live.tfvars` and 1 other scenario"),
    ] {
        let found = ask(&mut client, "hover", "a.tf", &in_locals(text));
        let shown = found["contents"]["value"].as_str().unwrap_or_default().replace('\\', "/");
        assert!(shown.contains(expected) && !shown.contains("hunter2"), "{text}: {found}");
    }
}

#[test]
fn hover_shows_types_defaults_and_signatures() {
    let mut client = client();
    for (text, expected) in [
        (
            in_locals("a = var.z|one").as_str(),
            indoc! {r#"
                type: string
                default: "north"
                ```

                Where it runs."#},
        ),
        (&in_locals("a = var.t|oken"), "default: (sensitive value)"),
        (&in_locals("a = var.dbs[0].t|ls.on"), "\nobject({ on = bool })\n"),
        (&in_locals("|a = length(var.dbs)"), "type: number"),
        (&in_locals("a = module.m.u|rl"), "type: string"),
        (&in_locals("a = lo|wer(1)"), "lower(string: string) -> string"),
        (
            indoc! {r#"
                module "n" {
                  source = "./m"
                  z|one = 1
                }
            "#},
            "type: string",
        ),
        (
            indoc! {r#"
                variable "v" {
                  nul|lable = true
                }
            "#},
            "nullable: bool",
        ),
    ] {
        let found = ask(&mut client, "hover", "a.tf", text);
        assert!(
            found["contents"]["value"].as_str().is_some_and(|it| it.contains(expected)),
            "{text}: {found}"
        );
    }
}

#[test]
fn signature_help_follows_the_arguments() {
    let mut client = client();
    for (value, expected) in [
        ("replace(|)", Some(("replace", 0))),
        ("replace(\"a,b\", |", Some(("replace", 1))),
        (
            indoc! {"
                replace(
                  lower(1),
                  [1, 2],
                  (|)
                )
            "}
            .trim_end(),
            Some(("replace", 2)),
        ),
        ("\"${upper(core::lower(|))}\"", Some(("lower", 0))),
        ("format(\"\", 1, 2, |)", Some(("format", 1))),
        ("lower(1)|", None),
        ("upper(provider::a::lower(|))", None),
    ] {
        let found = ask(&mut client, "signatureHelp", "a.tf", &in_locals(&format!("a = {value}")));
        let name =
            found["signatures"][0]["label"].as_str().and_then(|label| label.split('(').next());
        assert_eq!(name.zip(found["activeParameter"].as_u64()), expected, "{value}");
    }
}

/// Checks that the completions for each file name and text contain a sequence of labels, in which
/// `^` and `$` are the ends of the list.
fn assert_completions(examples: &[(&str, &str, &str)]) {
    let (mut client, mut wrong) = (client(), Vec::new());
    for &(name, text, expected) in examples {
        let found = ask(&mut client, "completion", name, text);
        let labels = found.as_array().unwrap().iter().map(|it| it["label"].as_str().unwrap());
        let labels = ["^"].into_iter().chain(labels).chain(["$"]).collect::<Vec<_>>().join(" ");
        if !labels.contains(expected) {
            wrong.push(format!("{text}: {labels}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn completion_depends_on_the_block() {
    assert_completions(&[
        ("a.tf", "vari|", "variable locals output module resource"),
        (
            "a.tf",
            indoc! {r#"
                variable "v" {
                  type = string
                  |
                }
            "#},
            "^ default description",
        ),
        (
            "a.tf",
            indoc! {r#"
                variable "v" {
                  type = list(|)
                }
            "#},
            "^ string number",
        ),
        (
            "a.tf",
            indoc! {r#"
                variable "v" {
                  sensitive = |
                }
            "#},
            "^ true false $",
        ),
        (
            "a.tf",
            indoc! {r#"
                resource "a" "c" {
                  lifecycle {
                    p|
                  }
                }
            "#},
            "^ create_before_destroy",
        ),
        (
            "a.tf",
            indoc! {r#"
                resource "a" "c" {
                  depends_on = [
                    |
                  ]
                }
            "#},
            "^ a.b module.m $",
        ),
        (
            "a.tf",
            indoc! {r#"
                resource "a" "c" {
                  depends_on = [module.|]
                }
            "#},
            "^ a.b module.m $",
        ),
        (
            "a.tf",
            indoc! {r#"
                terraform {
                  backend "|" {}
                }
            "#},
            "s3 gcs",
        ),
        (
            "a.tf",
            indoc! {r#"
                terraform {
                  backend "local" {
                    |
                  }
                }
            "#},
            "^ path workspace_dir $",
        ),
    ]);
}

#[test]
fn completion_in_a_module_call_offers_its_inputs() {
    assert_completions(&[
        (
            "a.tf",
            indoc! {r#"
                module "n" {
                  source = "./m"
                  z|
                }
            "#},
            "^ dbs version",
        ),
        (
            "a.tf",
            indoc! {r#"
                module "n" {
                  source = "./m"
                  dbs = [{
                    |
                  }]
                }
            "#},
            "^ tls port $",
        ),
    ]);
}

#[test]
fn completion_depends_on_the_expression() {
    assert_completions(&[
        ("a.tf", &in_locals("a = low|"), "lookup lower"),
        (
            "a.tf",
            indoc! {"
                locals {
                  a = {
                    for k in [] :
                    |
                  }
                }
            "},
            "lookup lower",
        ),
        ("a.tf", &in_locals("a = var.dbs[0].|"), "^ port tls $"),
        ("a.tf", &in_locals("a = upper(var.dbs[*].tls.o|)"), "^ on $"),
        ("a.tf", &in_locals(r#"a = "${module.m.|}""#), "^ url $"),
        ("a.tf", &in_locals("a = path.|"), "^ cwd module root $"),
        (
            "a.tf",
            indoc! {"
                locals {
                  a = <<A
                lo|
                A
                }
            "},
            "^ $",
        ),
        (
            "a.tf",
            indoc! {r#"
                data "a" "c" {
                  for_each = { a = var.dbs[0] }
                  x = each.value.|
                }
            "#},
            "^ port tls $",
        ),
    ]);
}

#[test]
fn completion_works_in_variable_files_and_tests() {
    assert_completions(&[
        (
            "a.tfvars",
            indoc! {r#"
                zone = "a"
                |
            "#},
            "^ dbs token $",
        ),
        ("a.tfvars", "dbs = [{ port = 1, | }]", "^ tls $"),
        (
            "a.tfvars",
            indoc! {"
                dbs = [{
                  tls = {
                    o|
                  }
                }]
            "},
            "^ on $",
        ),
        ("a.tfvars", "zone = |", "^ $"),
        (
            "a.tftest.hcl",
            indoc! {r#"
                run "a" {
                  command = |
                }
            "#},
            "^ plan apply $",
        ),
    ]);
}

#[test]
fn every_prefix_of_a_text_gets_an_answer() {
    let mut client = client();
    let text = indoc! {r#"
        module "é" { # é
          a = f({ for k in var.dbs[0].x : k => "é${k}" }, <<A
        é
        A
          )
        }
    "#};
    for (at, _) in text.char_indices() {
        let typed = format!("{}|", &text[..at]);
        assert!(ask(&mut client, "completion", "a.tf", &typed).is_array(), "{typed}");
        assert_eq!(ask(&mut client, "signatureHelp", "a.tf", &typed), Value::Null, "{typed}");
    }
}

#[test]
fn hover_on_a_resource_has_short_lines() {
    let text = indoc! {r#"
        resource "aws_instance" "web" {
          count = 2
        }
        locals {
          a = aws_instance.w|eb[0].id
        }
    "#};
    let found = ask(&mut client(), "hover", "a.tf", text);
    let shown = found["contents"]["value"].as_str().unwrap();
    assert!(shown.contains("object({\n  ami ") && shown.contains(" more\n})"), "{shown}");
    assert!(shown.lines().all(|line| line.len() <= 120 || line.contains("https://")), "{shown}");
}

#[test]
fn every_function_has_a_description() {
    let mut client = client();
    let locals = in_locals("a = |");
    for (name, text) in [
        ("a.tf", locals.as_str()),
        ("unit/terragrunt.hcl", &locals),
        ("a.nomad.hcl", &locals),
        ("a.pkr.hcl", &locals),
        (
            "docker-bake.hcl",
            indoc! {r#"
                target "a" {
                  tags = |
                }
            "#},
        ),
    ] {
        const FUNCTION: u8 = 3;
        let found = ask(&mut client, "completion", name, text);
        let items = found.get("items").unwrap_or(&found).as_array().unwrap();
        let functions: Vec<&Value> = items.iter().filter(|item| item["kind"] == FUNCTION).collect();

        assert!(functions.len() > 50, "{name}");
        for function in functions {
            assert!(!function["documentation"].is_null(), "{name}: {function}");
        }
    }
}
