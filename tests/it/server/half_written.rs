//! Tests of completion, hover and rename in code that is being written.

use super::client::Client;
use super::completion::{complete, labels};
use super::rename::rename;

const DIALECT: (&str, &str) = ("dialect.rf.hcl", "dialect \"acme\" {\n  version = \"0.1.0\"\n}\n");
const SUBNET: &str = "rule \"subnet\" {\n  match {\n    type = \"t\"\n  }\n  as = rf.concept.subnet\n  \
                      identity {\n    attributes = [\"arn\", \"id\"]\n  }\n}\n";

/// Checks that each text in a file gets the first name as a proposal, and not the second.
fn assert_proposed(client: &mut Client, name: &str, cases: &[(&str, &str, &str)]) {
    for (text, present, absent) in cases {
        let found = complete(client, name, text);
        let found = labels(&found);
        assert!(found.contains(present) && !found.contains(absent), "{text}: {found:?}");
    }
}

#[test]
fn variables_of_loops_are_proposed_in_their_scope() {
    let users = "variable \"users\" {\n  type = list(object({ mail = string }))\n}\n";
    assert_proposed(
        &mut Client::new(&[("variables.tf", users)]),
        "main.tf",
        &[
            ("locals {\n  a = [for user in var.users : |", "user", "mail"),
            ("locals {\n  a = { for at, user in var.users : at => user.| }\n}\n", "mail", "user"),
            ("locals {\n  a = [for user in var.users : user.|]\n}\n", "mail", "user"),
            ("locals {\n  a = [for one in [] : [for two in |", "one", "two"),
            ("locals {\n  a = concat([for old in [] : old], [for two in [] : |", "two", "old"),
            ("locals {\n  a = \"%{ for user in var.users }${|}%{ endfor }\"\n}\n", "user", "mail"),
            ("resource \"a\" \"b\" {\n  c = |", "each", "self"),
            (
                "resource \"a\" \"b\" {\n  dynamic \"rule\" {\n    iterator = own\n    content {\n      c = |",
                "own",
                "rule",
            ),
        ],
    );
}

#[test]
fn variable_of_a_loop_is_renamed_in_its_scope() {
    let text =
        "a = [old, [for OLD in old : { old = OLD.old, b = [for old in OLD : old] } if OLD != c]]\n";
    let files = [("a.hcl", text)];
    assert_eq!(
        rename(&files, "new", |_| ()).unwrap().dir.read("a.hcl"),
        text.replace("OLD", "new")
    );
    for taken in ["c", "in"] {
        assert!(rename(&files, taken, |_| ()).is_err(), "{taken}");
    }
}

#[test]
fn definitions_directories_and_functions_are_proposed() {
    let generate = "generate \"a\" {\n  path = \"a.tf\"\n  if_exists = \"skip\"\n  contents = \"variable made {}\"\n}\n";
    let required =
        "terraform {\n  required_providers {\n    aws = { source = \"hashicorp/aws\" }\n  }\n}\n";
    let mut client = Client::new(&[
        ("live/terragrunt.hcl", generate),
        ("live/versions.tf", required),
        ("modules/network/main.tf", ""),
    ]);
    assert_proposed(
        &mut client,
        "live/main.tf",
        &[
            ("output \"a\" {\n  value = var.|\n\nvariable \"below\" {}\n", "var.below", "a"),
            ("locals {\n  a = f({\n    b = var.b|\n\nvariable \"below\" {}\n", "var.below", "a"),
            ("output \"a\" {\n  value = var.|\n}\n", "var.made", "a"),
            ("module \"a\" {\n  source = \"../modules/|\"\n}\n", "network", "live"),
            ("output \"a\" {\n  value = provider::aws::|\n}\n", "provider::aws::arn_parse", "a"),
        ],
    );
}

#[test]
fn roots_identities_and_functions_of_rootform_are_proposed() {
    let mut client = Client::new(&[DIALECT, ("subnet.rf.hcl", SUBNET)]);
    let link = "rule \"a\" {\n  context {\n    to = rf.concept.subnet\n";
    assert_proposed(
        &mut client,
        "a.rf.hcl",
        &[
            (&format!("{link}    via = |"), "provider", "target"),
            (&format!("{link}    match {{\n      by = target.|"), "arn", "source"),
            ("policy \"a\" {\n  assert = exists(|", "contributions", "upper"),
        ],
    );
    client.open_file("subnet.rf.hcl");
    let hover =
        client.request("textDocument/hover", client.at("subnet.rf.hcl", "rf.concept.", "subnet"));
    assert!(hover.to_string().contains("in this dialect: `subnet`"), "{hover}");
}

#[test]
fn symbols_of_built_in_dialects_are_proposed_and_described() {
    let policy = "policy \"a\" {\n  target {\n    rules = [aws.rule.subnet]\n  }\n}\n";
    let mut client = Client::new(&[("policy.rf.hcl", policy)]);
    let text = "policy \"b\" {\n  target {\n    concept = |";
    assert_proposed(&mut client, "b.rf.hcl", &[(text, "aws.concept.load-balancer", "aws.rule.lb")]);

    client.open_file("policy.rf.hcl");
    let hover =
        client.request("textDocument/hover", client.at("policy.rf.hcl", "aws.rule.", "subnet"));
    assert!(hover.to_string().contains("Assigns `rf.concept.subnet`"), "{hover}");
}

#[test]
fn rename_reaches_the_presentation() {
    let shown = r#"{"concepts": {"OLD": "a/b"}, "rules": {"old": "a/b"}, "concept_labels": {"OLD": "old"}}"#;
    let files = [("a.rf.hcl", "concept \"OLD\" {}\n"), DIALECT, ("presentation.json", shown)];
    let client = rename(&files, "new", |_| ()).unwrap();
    assert_eq!(client.dir.read("presentation.json"), shown.replace("OLD", "new"));
}

#[test]
fn stack_leads_to_its_units_and_their_values() {
    let mut client = Client::new(&[
        ("unit/terragrunt.hcl", "inputs = { a = values.size }\n"),
        ("unit/main.tf", ""),
    ]);
    let stack = "live/terragrunt.stack.hcl";
    let text = "unit \"a\" {\n  source = \"../unit\"\n  values = { | }\n}\n";
    assert_proposed(&mut client, stack, &[(text, "size", "a")]);
    let target = client.request("textDocument/definition", client.at(stack, "\"../", "unit"));
    assert!(target.to_string().contains("unit/terragrunt.hcl"), "{target}");
}

#[test]
fn settings_of_the_steps_of_packer_are_proposed() {
    let text = "build {\n  provisioner \"shell\" {\n    |\n  }\n}\n";
    assert_proposed(
        &mut Client::new(&[]),
        "a.pkr.hcl",
        &[(text, "inline", "destination"), (text, "only", "output")],
    );
}
