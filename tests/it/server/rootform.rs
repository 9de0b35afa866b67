//! What the editor teaches about Rootform.

use super::client::Client;
use super::types::ask;
use serde_json::Value;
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
    let policy =
        format!("policy \"p\" {{;target {{;rules = [harbor.rule.pier];}};assert = {assertion};}}");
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
