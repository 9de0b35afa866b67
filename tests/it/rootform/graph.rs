//! Integration tests of `rf graph`.

use crate::helpers::program::TestDir;

const DIALECT: &str = r#"dialect "acme" {
  version = "1.2.0"

  provider "acme/cloud" {
    version = ">= 1.0.0"
  }
}

concept "queue" {
  description = "A queue of messages."
}

concept "topic" {
  description = "A list of subscribers."
}

rule "queue" {
  match {
    type = "acme_queue"
  }

  as = concept.queue
}

rule "worker" {
  match {
    type = "acme_worker"
  }

  context {
    as       = rf.context.network
    to       = rf.concept.subnet
    via      = source.subnet_id
    on_null  = "absent"
    on_empty = "absent"
  }

  relation "reads" {
    to       = concept.queue
    via      = source.queue_id
    on_null  = "absent"
    on_empty = "absent"
  }

  contribution {
    to       = concept.topic
    via      = source.topic_id
    on_null  = "absent"
    on_empty = "absent"
  }
}
"#;

#[test]
fn a_rule_is_drawn_with_its_neighbors() {
    let dir = TestDir::new(&[("acme/dialect.rf.hcl", DIALECT)]);
    let run = dir.rf(&["graph", "--rule", "queue", "acme"]).status(0).err("");
    let nodes = run.out.lines().filter(|line| line.contains("label = <"));
    let nodes: Vec<_> = nodes.filter_map(|line| line.split_whitespace().next()).collect();
    assert_eq!(nodes, ["rule_queue", "rule_worker"]);
    assert!(run.out.contains("rule_worker -> rule_queue [label = \"reads\""), "{}", run.out);
    dir.rf(&["graph", "--rule", "queu", "acme"])
        .status(2)
        .err("error: unknown rule `queu`; did you mean `queue`?\n");
}

#[test]
fn one_dialect_is_drawn() {
    let dir = TestDir::new(&[("a/dialect.rf.hcl", DIALECT), ("b/dialect.rf.hcl", DIALECT)]);
    let several = "error: found several dialects; choose one of `a`, `b`\n";
    dir.rf(&["graph"]).status(2).out("").err(several);
    dir.write("c/main.tf", "a = 1\n");
    dir.rf(&["graph", "c"]).status(2).err("error: no Rootform dialect found\n");
    dir.write("a/dialect.rf.hcl", format!("{DIALECT}rule \"open\" {{\n"));
    let warning = "warning: the dialect has errors, so parts of it may be missing; run `rf lint`\n";
    assert!(dir.rf(&["graph", "a"]).status(0).err(warning).out.contains("rule_worker"));
}
