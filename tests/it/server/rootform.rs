//! What the editor teaches about Rootform.

use super::client::Client;
use super::types::ask;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const DIALECT: &str = r#"dialect "harbor" {
  version = "0.1.0"

  provider "hashicorp/aws" {
    version = ">= 6.0.0"
  }
}
"#;

const RULE: &str = r#"rule "dock" {
  match {
    kind = "resource"
    type = "aws_default_subnet"
  }

  as = concept.dock

  identity {
    attributes = ["id"]
  }

  context {
    via = source.vpc_id
  }
}
"#;

const PACK: &str = r#"policy_pack "house" {
  version = "0.1.0"
}

policy "placed" {
  target {
    concept  = rf.concept.subnet
    dialects = [""]
  }

  assert  = exists(contexts(rf.context.network))
  message = "Place it."
}
"#;

const RULE_FILE: &str = "harbor/rules.rf.hcl";
const PACK_FILE: &str = "house/pack.rf.hcl";

fn client() -> Client {
    let mut client =
        Client::new(&[("harbor/dialect.rf.hcl", DIALECT), (RULE_FILE, RULE), (PACK_FILE, PACK)]);
    client.open_file(RULE_FILE);
    client.open_file(PACK_FILE);
    client
}

/// Returns the completions after the text `before`.
fn completions(client: &mut Client, file: &str, before: &str) -> Vec<Value> {
    let position = client.at(file, before, "");
    serde_json::from_value(client.request("textDocument/completion", position)).unwrap()
}

#[test]
fn hover_explains_the_language_and_the_provider() {
    let mut client = client();
    for (file, before, expected) in [
        (RULE_FILE, "  ident", "a link can find these resources"),
        (RULE_FILE, "    vi", "refers to the other resource"),
        (RULE_FILE, "\"aws_def", "`availability_zone`"),
        (RULE_FILE, "source.vpc", "vpc_id: string"),
        (RULE_FILE, "[\"i", "hashicorp/aws"),
        (PACK_FILE, "= exi", "at least one link"),
    ] {
        let hover = client.request("textDocument/hover", client.at(file, before, ""));
        assert!(
            hover["contents"]["value"].as_str().is_some_and(|text| text.contains(expected)),
            "{before}: {hover}"
        );
    }
}

#[test]
fn hover_says_that_a_schema_is_missing() {
    let dialect = DIALECT.replace("hashicorp/aws", "example/aws");
    let mut client = Client::new(&[("harbor/dialect.rf.hcl", &dialect), (RULE_FILE, RULE)]);
    client.open_file(RULE_FILE);

    let hover = client.request("textDocument/hover", client.at(RULE_FILE, "\"aws_def", ""));
    assert!(hover.to_string().contains("has no schema"), "{hover}");
}

#[test]
fn completion_only_offers_what_can_work() {
    let mut client = client();
    for (file, before, offered, not_offered) in [
        (RULE_FILE, "kind = \"", "data", "module"),
        (RULE_FILE, "attributes = [\"", "arn", "bucket"),
        (PACK_FILE, "dialects = [\"", "harbor", "rf"),
        (PACK_FILE, "dialects = [\"", "azure", "house"),
        (PACK_FILE, "assert  = ", "length", "null"),
        (PACK_FILE, "assert  = ", "exists", "rf.concept.subnet"),
        (PACK_FILE, "exists(", "contexts", "exists"),
        (PACK_FILE, "contexts(", "rf.context.runtime", "rf.concept.subnet"),
    ] {
        let items = completions(&mut client, file, before);
        let has = |label: &str| items.iter().any(|item| item["label"] == label);
        assert!(has(offered) && !has(not_offered), "{before}: {items:?}");
    }
}

#[test]
fn completion_describes_items_and_functions() {
    let mut client = client();
    for (file, before, label, expected) in [
        (RULE_FILE, "    vi", "on_null", "there is no link"),
        (PACK_FILE, "assert  = ", "length", "Counts the links"),
    ] {
        let items = completions(&mut client, file, before);
        let item = items.iter().find(|item| item["label"] == label).unwrap();
        assert!(item["documentation"].to_string().contains(expected), "{item}");
    }
}

#[test]
fn quick_fixes_complete_a_rule() {
    let mut client = client();
    let actions = client.actions(RULE_FILE, None);
    let titles: BTreeSet<_> = actions.iter().map(|action| action["title"].as_str()).collect();
    assert_eq!(titles.len(), actions.len(), "{actions:#?}");

    client.act(RULE_FILE, "Declare the concept `dock`");
    client.act(RULE_FILE, "Add the required arguments");
    let end = r#"
  context {
    as       = context.name
    to       = concept.name
    via      = source.vpc_id
    on_null  = "indeterminate"
    on_empty = "indeterminate"
  }
}

concept "dock" {
}
"#;
    assert!(client.texts[RULE_FILE].ends_with(end), "{}", client.texts[RULE_FILE]);
}

const LINKED_RULES: &str = r#"concept "dock" {
  description = "A place for ships."
}

rule "pier" {
  match {
    type  = "aws_subnet"
    where = source.ipv6_native == true
  }

  as = rf.concept.subnet

  context {
    as  = rf.context.network
    to  = concept.dock
    via = source.vpc_id
  }
}

rule "crane" {
  match {
    type = "aws_instance"
  }

  contribution {
    to  = rule.pier
    via = source.subnet_id
  }
}
"#;

/// Sends a request in the assertion of a policy for the rule `pier`.
fn ask_in_policy(request: &str, assertion: &str) -> Value {
    let mut client = client();
    client.open("harbor/linked.rf.hcl", LINKED_RULES);
    let policy = formatdoc! {r#"
        policy "p" {{
          target {{
            rules = [harbor.rule.pier]
          }}
          assert = {assertion}
        }}
    "#};
    ask(&mut client, request, "house/linked.rf.hcl", &policy)
}

#[test]
fn a_query_first_offers_what_the_target_links_to() {
    for (query, first) in [
        ("contexts(|)", "rf.context.network"),
        ("contexts(rf.context.network, |)", "harbor.concept.dock"),
        ("contributions(|)", "harbor.rule.crane"),
    ] {
        let found = ask_in_policy("completion", &format!("exists({query})"));
        assert_eq!(found[0]["label"], first, "{query}");
    }
}

#[test]
fn to_first_offers_the_targets_that_fit_via() {
    for ([first_line, second_line], fitting) in [
        (["to = |", "via = source.instance_ids[0]"], &["rule.crane"][..]),
        (["via = source.network[0].instance_id", "to = rule.|"], &["rule.crane"]),
        (
            ["to = |", "via = source.subnet_id"],
            &["concept.dock", "rf.concept.subnet", "rule.dock", "rule.pier"],
        ),
    ] {
        let mut client = client();
        client.open("harbor/linked.rf.hcl", LINKED_RULES);
        let rule = formatdoc! {r#"
            rule "r" {{
              contribution {{
                {first_line}
                {second_line}
              }}
            }}
        "#};
        let found = ask(&mut client, "completion", "harbor/new.rf.hcl", &rule);

        let first: BTreeSet<_> =
            (0..fitting.len()).map(|index| found[index]["label"].as_str().unwrap()).collect();
        assert_eq!(first, fitting.iter().copied().collect(), "{rule}");
    }
}

#[test]
fn hover_in_a_policy_explains_rules_and_shared_concepts() {
    for (reference, expected) in [
        ("harbor.rule.pi|er", r#"Matches `resource "aws_subnet"`, under a condition."#),
        ("harbor.rule.pi|er", "Links to `harbor.concept.dock` as `rf.context.network`."),
        ("rf.concept.sub|net", "Rules for it: `harbor.rule.pier`, "),
        ("rf.concept.sub|net", "`aws.rule.subnet`"),
    ] {
        let found = ask_in_policy("hover", &format!("exists(contributions({reference}))"));
        let text = found["contents"]["value"].as_str().unwrap();
        assert!(text.contains(expected), "{text}");
    }
}

const DATABASE_POLICY: &str = r#"policy "stored" {
  target {
    concept = rf.concept.managed-database
  }

  assert  = exists(contexts(rf.context.network, rf.concept.subnet)) || exists(contexts(rf.context.runtime))
  message = "Place it."
}
"#;

const POLICY_FILE: &str = "house/stored.rf.hcl";

#[test]
fn hover_marks_the_rules_of_a_target_that_cannot_answer() {
    let mut client = client();
    client.open(POLICY_FILE, DATABASE_POLICY);
    for before in ["  tar", "rf.concept.man"] {
        let position = client.at(POLICY_FILE, before, "");
        let found = client.request("textDocument/hover", position);
        let text = found["contents"]["value"].as_str().unwrap();
        for expected in [
            "`aws.rule.db-instance` (can't answer the assertion)",
            "`azure.rule.postgresql-flexible-server` (can't answer some queries)",
        ] {
            assert!(text.contains(expected), "{text}");
        }
    }

    let policy = indoc! {r#"
        policy "p" {
          tar|get {
            rules = [aws.rule.subnet, aws.rule.vpc]
          }
          assert = exists(contexts(rf.context.network))
        }
    "#};
    let found = ask(&mut client, "hover", "house/listed.rf.hcl", policy);
    let text = found["contents"]["value"].as_str().unwrap();
    let expected = "- `aws.rule.subnet`\n- `aws.rule.vpc` (can't answer the assertion)";
    assert!(text.ends_with(expected), "{text}");
}

#[test]
fn a_policy_follows_the_resources_in_terraform_files() {
    let is_undecided = |client: &mut Client| {
        client.lints(POLICY_FILE).iter().any(|lint| lint == "undecidable-query")
    };
    let mut client = client();
    client.open(
        POLICY_FILE,
        &DATABASE_POLICY.replace(" || exists(contexts(rf.context.runtime))", ""),
    );
    assert!(!is_undecided(&mut client));

    client.open("infra/main.tf", "resource \"aws_db_instance\" \"ledger\" {\n}\n");
    assert!(is_undecided(&mut client));

    client.edit("infra/main.tf", 0.."resource".len(), "data");
    assert!(!is_undecided(&mut client));
}

#[test]
fn references_to_shared_and_built_in_names_are_found_everywhere() {
    let mut client = client();
    let policy = PACK.split_once("\n\n").unwrap().1;
    let listing_rule = policy.replace("dialects = [\"\"]", "rules = [aws.rule.subnet]");
    client.open("harbor/linked.rf.hcl", LINKED_RULES);
    client.open("house/aws.rf.hcl", &listing_rule);
    client.open("other/aws.rf.hcl", &listing_rule);
    client.open(
        "other/azure.rf.hcl",
        "policy \"p\" {\n  target {\n    rules = [azure.rule.subnet]\n  }\n}\n",
    );

    for (before, expected) in [
        (
            "rf.concept.",
            &["harbor/linked.rf.hcl", "house/aws.rf.hcl", PACK_FILE, "other/aws.rf.hcl"][..],
        ),
        ("aws.rule.", &["house/aws.rf.hcl", "other/aws.rf.hcl"]),
    ] {
        let mut params = client.at("house/aws.rf.hcl", before, "subnet");
        params["context"] = json!({"includeDeclaration": true});
        let found = client.request("textDocument/references", params);
        let locations = found.as_array().unwrap().iter();
        let files: BTreeSet<_> =
            locations.map(|location| client.name(location["uri"].as_str().unwrap())).collect();
        assert_eq!(Vec::from_iter(files), expected, "{before}");
    }
}

#[test]
fn completing_a_link_inserts_its_required_attributes() {
    let snippets =
        json!({"textDocument": {"completion": {"completionItem": {"snippetSupport": true}}}});
    let mut client = Client::with(&[("harbor/dialect.rf.hcl", DIALECT)], &snippets, &Value::Null);
    let mut inserted = |text: &str, label: &str| {
        let found = ask(&mut client, "completion", RULE_FILE, text);
        let item = found.as_array().unwrap().iter().find(|item| item["label"] == label).unwrap();
        item["textEdit"]["newText"].as_str().unwrap().to_owned()
    };

    let in_rule = indoc! {r#"
        rule "dock" {
          |
        }
    "#};
    let expected = r#"contribution {
  to       = ${1:concept.name}
  via      = ${2:source.name}
  on_null  = ${3:"indeterminate"}
  on_empty = ${4:"indeterminate"}
}"#;
    assert_eq!(inserted(in_rule, "contribution"), expected);
    for kind in ["context", "relation"] {
        let start = format!("{kind} {{\n  as       = ${{1:{kind}.name}}\n  to ");
        assert!(inserted(in_rule, kind).starts_with(&start), "{kind}");
    }

    // At the top level, it's a definition.
    assert_eq!(inserted("|", "context"), "context \"${1:name}\" {\n  $0\n}");
}

#[test]
fn the_label_of_a_link_is_completed_from_the_definitions() {
    let mut client = client();
    client.open("harbor/names.rf.hcl", "context \"berth\" {\n}\n\nrelation \"feeds\" {\n}\n");
    for (text, expected) in [
        (
            indoc! {r#"
                rule "a" {
                  context "b|" {
                  }
                }
            "#},
            &["berth"][..],
        ),
        (
            indoc! {r#"
                rule "a" {
                  relation "|"
                }
            "#},
            &["feeds"],
        ),
        (
            indoc! {r#"
                relation "lifts" {
                }
                rule "a" {
                  relation "|
                }
            "#},
            &["feeds", "lifts"],
        ),
        (
            indoc! {r#"
                context "|" {
                }
            "#},
            &[],
        ),
    ] {
        let found = ask(&mut client, "completion", "harbor/new.rf.hcl", text);
        let labels: Vec<_> = found.as_array().unwrap().iter().map(|item| &item["label"]).collect();
        assert_eq!(json!(labels), json!(expected), "{text}");
    }
}
