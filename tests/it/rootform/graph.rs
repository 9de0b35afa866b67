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
fn mermaid_diagrams_mark_what_is_unreachable() {
    let dir = TestDir::new(&[("dialect.rf.hcl", DIALECT)]);
    let run = dir.rf(&["graph", "--format", "mermaid"]).status(0).err("");
    let expected = r#"flowchart LR
  concept_queue["<b>queue</b><br>queue"]
  concept_topic["<b>topic</b><br><i>no rule</i>"]:::unreachable
  builtin_subnet["<b>rf.subnet</b>"]:::builtin
  rule_worker["<b>rule.worker</b><br>acme_worker"]:::rule
  rule_worker -->|"reads"| concept_queue
  rule_worker ==> concept_topic
  rule_worker -.->|"network"| builtin_subnet
  linkStyle 0,1 stroke:#c0392b,color:#c0392b
"#;
    assert!(run.out.starts_with(expected), "{}", run.out);
}

#[test]
fn a_rule_is_drawn_with_its_neighbours() {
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

#[test]
fn mermaid_labels_are_escaped() {
    let dialect = DIALECT.replace("acme_worker", "a&lt;<b#");
    let dir = TestDir::new(&[("dialect.rf.hcl", &dialect)]);
    let run = dir.rf(&["graph", "--format", "mermaid"]).status(0);
    assert!(run.out.contains("a#amp;lt;#lt;b#35;"), "{}", run.out);
}
