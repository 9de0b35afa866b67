//! Tests of completion.

use super::client::Client;
use serde_json::{Value, json};

/// Returns the proposals at `|` in the text, and removes it.
pub(super) fn complete(client: &mut Client, name: &str, text: &str) -> Vec<Value> {
    let at = text.find('|').expect("a cursor");
    let text = text.replace('|', "");
    client.open(name, &text);
    let position = client.position(&text, at);
    let params = json!({"textDocument": client.document(name), "position": position});
    client.request("textDocument/completion", params).as_array().cloned().unwrap_or_default()
}

pub(super) fn labels(found: &[Value]) -> Vec<&str> {
    found.iter().map(|found| found["label"].as_str().unwrap()).collect()
}

#[test]
fn items_that_are_missing_are_proposed_required_ones_first() {
    let schema = "body {\n  attribute \"a\" {}\n  attribute \"b\" {\n    required = true\n  }\n  \
                  attribute \"c\" {}\n  block_header \"d\" {\n    label_names = [\"x\"]\n    body {\n      \
                  attribute \"e\" {}\n    }\n  }\n}\n";
    let mut client = Client::new(&[("s.schema.hcl", schema)]);
    let head = "# rf-lint: schema(s.schema.hcl)\n";
    let found = complete(&mut client, "a.hcl", &format!("{head}c = 1\n|\n"));
    assert_eq!(labels(&found), ["b", "a", "d"]);
    assert_eq!(found[0]["textEdit"]["newText"], "b = ");
    assert_eq!(found[2]["textEdit"]["newText"], "d \"x\" {}");
    // A word that was begun is replaced, although it is a syntax error.
    let found = complete(&mut client, "a.hcl", &format!("{head}d \"y\" {{\n  e|\n}}\n"));
    assert_eq!(labels(&found), ["e"]);
    client.apply("a.hcl", &json!([found[0]["textEdit"]]));
    assert_eq!(client.texts["a.hcl"], format!("{head}d \"y\" {{\n  e = \n}}\n"));
}

#[test]
fn values_and_references_are_proposed() {
    let mut client = Client::new(&[
        ("dialect.rf.hcl", "dialect \"acme\" {\n  version = \"0.1.0\"\n}\n"),
        ("concepts.rf.hcl", "concept \"queue\" {\n  description = \"Q.\"\n}\n"),
    ]);
    let rule = |inside: &str| {
        format!("rule \"r\" {{\n  match {{\n    type = \"t\"\n  }}\n\n{inside}\n}}\n")
    };
    let found = complete(&mut client, "r.rf.hcl", &rule("  as = concept.q|"));
    assert_eq!(labels(&found)[0], "concept.queue");
    assert!(labels(&found).contains(&"rf.concept.subnet"));
    client.apply("r.rf.hcl", &json!([found[0]["textEdit"]]));
    assert_eq!(client.texts["r.rf.hcl"], rule("  as = concept.queue"));
    for (written, proposed) in [("\"|\"", "absent"), ("|", "\"absent\"")] {
        let text = rule(&format!("  context \"c\" {{\n    on_null = {written}\n  }}"));
        assert_eq!(labels(&complete(&mut client, "r.rf.hcl", &text))[0], proposed);
    }
}

#[test]
fn types_and_paths_of_providers_are_proposed_in_rules() {
    let dialect = "dialect \"d\" {\nversion = \"0.1.0\"\nprovider \"hashicorp/aws\" { version = \">= 6.0.0\" }\n}\n";
    let mut client = Client::new(&[("d.rf.hcl", dialect)]);
    let function = "type = \"aws_lambda_function\"";
    let member = |via, test| {
        format!(
            "composition {{\nmember \"m\" {{\nvia = {via}\nmatch {{\ntype = \"aws_vpc\"\nwhere = {test}\n}}\n}}\n}}"
        )
    };
    for (matching, body, present, absent) in [
        ("type = \"aws_|\"", "", "aws_vpc", "aws_caller_identity"),
        ("type = \"|\"\nkind = \"data\"", "", "aws_caller_identity", "aws_flow_log"),
        ("type = \"aws_vpc\"\nwhere = source.|", "", "cidr_block", "role"),
        (function, "contribution {\nvia = source.vpc_config[0].s|\n}", "subnet_ids", "role"),
        (function, "contribution {\nvia = provider.|\n}", "profile", "role"),
        (function, &member("source.|", "true"), "role", "cidr_block"),
        (function, &member("member.m.|", "true"), "cidr_block", "role"),
        (function, &member("source.id", "source.|"), "cidr_block", "role"),
    ] {
        let text = format!("{dialect}rule \"r\" {{\nmatch {{\n{matching}\n}}\n{body}\n}}\n");
        let found = complete(&mut client, "d.rf.hcl", &text);
        assert!(labels(&found).contains(&present) && !labels(&found).contains(&absent), "{text}");
    }
}

#[test]
fn lint_names_are_proposed_in_suppressions() {
    let mut client = Client::new(&[]);
    let found = complete(&mut client, "a.tf", "# rf-lint: allow(syntax-|)\na = 1\n");
    assert!(labels(&found).contains(&"interpolation-only"));
    assert_eq!(complete(&mut client, "a.tf", "# see syntax-|\na = 1\n"), [Value::Null; 0]);
}

#[test]
fn symbols_of_terraform_modules_are_proposed() {
    let mut client = Client::new(&[
        (
            "main.tf",
            "variable \"region\" {\n  type = string\n}\n\nmodule \"m\" {\n  source = \"./m\"\n}\n",
        ),
        ("m/main.tf", "output \"id\" {\n  value = 1\n}\n"),
    ]);
    let found = complete(&mut client, "a.tf", "locals {\n  x = \"a-${var.|}\"\n}\n");
    assert_eq!(labels(&found), ["local.x", "module.m", "module.m.id", "var.region"]);
    client.apply("a.tf", &json!([found[3]["textEdit"]]));
    assert_eq!(client.texts["a.tf"], "locals {\n  x = \"a-${var.region}\"\n}\n");
}
