//! Integration tests of `rf migrate`.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const DIALECT: &str = r#"# The dialect of Acme.
dialect "acme" {
  version = "1.2.0"

  requires {
    core = ">= 0.1.0"
  }

  provider "acme/cloud" {
    version = ">= 1.0.0"
  }
}
"#;

const VOCABULARY: &str = r#"concept "queue" {
  kind        = "messaging"
  description = "A queue of messages."
}
"#;

const RULES: &str = r#"# One for each team.
rule "queue" {
  match = "acme_queue" # the current type

  as = concept.acme.queue

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}

rule "worker" {
  match = "acme_worker"
  as    = concept.core.service-identity

  relation "reads" {
    to       = core.concept.subnet # shared
    via      = source.subnet_id
    on_null  = "absent"
    on_empty = "absent"
  }

  relation "reads" {
    to       = concept.acme.queue
    via      = source.queue_id
    on_null  = "absent"
    on_empty = "absent"
  }
}
"#;

const MIGRATED_RULES: &str = r#"# One for each team.
rule "queue" {
  match { # the current type
    type = "acme_queue"
  }

  as = concept.queue

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}

rule "worker" {
  match {
    type = "acme_worker"
  }

  as = rf.concept.service-identity

  relation "reads" {
    to       = rf.concept.subnet # shared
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
}
"#;

const PACK: &str = r#"policy_pack "base" {
  version = "1.0.0"
}

policy "isolated" {
  target {
    concept = core.concept.subnet
  }

  assert  = exists(contexts(context.core.network, concept.core.virtual-network))
  message = "Put every subnet in a network."
}
"#;

/// Creates sources with all forms of the old syntax.
fn old_tree() -> TestDir {
    TestDir::new(&[
        ("acme/dialect.rf", DIALECT),
        ("acme/net/rules.rf", RULES),
        ("acme/vocabulary.rf", VOCABULARY),
        ("base/pack.rf.hcl", PACK),
        ("main.tf", "a = \"${b}\"\n"),
    ])
}

#[test]
fn one_migration_makes_a_tree_clean() {
    let dir = old_tree();
    let run = dir.rf(&["migrate"]).status(0).err("migrated 4 files\n");
    assert_eq!(
        run.out,
        indoc! {"
            acme/dialect.rf -> acme/dialect.rf.hcl
            acme/net/rules.rf -> acme/net/rules.rf.hcl
            acme/vocabulary.rf -> acme/vocabulary.rf.hcl
            base/pack.rf.hcl
        "}
    );
    assert_eq!(dir.read("acme/net/rules.rf.hcl"), MIGRATED_RULES);
    assert!(!dir.path("acme/net/rules.rf").exists());
    assert_eq!(dir.read("main.tf"), "a = \"${b}\"\n");
    dir.rf(&["lint", "acme", "base"]).status(0).out("").err("");
    dir.rf(&["fmt", "--check", "acme", "base"]).status(0);
    dir.rf(&["migrate"]).status(0).out("").err("no files to migrate\n");
}

#[test]
fn a_diff_shows_renamed_files_and_writes_nothing() {
    let dir = old_tree();
    let run = dir.rf(&["migrate", "--diff", "acme"]).status(1).err("3 files would change\n");
    let head = indoc! {"
        diff --git acme/dialect.rf acme/dialect.rf.hcl
        rename from acme/dialect.rf
        rename to acme/dialect.rf.hcl
        --- acme/dialect.rf
        +++ acme/dialect.rf.hcl
    "};
    assert!(run.out.starts_with(head), "{}", run.out);
    assert_eq!(dir.read("acme/net/rules.rf"), RULES);
    assert!(!dir.path("acme/net/rules.rf.hcl").exists());
}

#[test]
fn what_needs_a_decision_is_reported() {
    let dir = old_tree();
    // The comment would have to move to another attribute.
    let commented = VOCABULARY.replace("  kind", "  # One of ours.\n  kind");
    dir.write("acme/vocabulary.rf", commented);
    dir.write("acme/dialect.rf.hcl", "# Another file.\n");
    let run = dir.rf(&["migrate"]).status(1);
    let conflict = "error: cannot rename `acme/dialect.rf`: `acme/dialect.rf.hcl` exists";
    let kind = "acme/vocabulary.rf.hcl:3:3";
    for text in [conflict, kind, "`kind` is no longer supported", "to fix by hand"] {
        assert!(run.err.contains(text), "{text}: {}", run.err);
    }
    assert_eq!(dir.read("acme/dialect.rf.hcl"), "# Another file.\n");
    assert!(dir.path("acme/dialect.rf").exists());
}

#[cfg(unix)]
#[test]
fn files_with_symlinks_are_not_renamed() {
    let dir = old_tree();
    dir.write("acme/shared/zones.rf", "concept \"zone\" {}\n");
    std::os::unix::fs::symlink("shared/zones.rf", dir.path("acme/zones.rf")).unwrap();
    let run = dir.rf(&["migrate"]).status(1);
    let error = "cannot rename `acme/shared/zones.rf`: a symlink refers to it";
    assert!(run.err.contains(error), "{}", run.err);
    assert!(dir.path("acme/zones.rf").exists());
}

#[test]
fn ignored_files_are_migrated() {
    let dir = old_tree();
    dir.write(".ignore", "generated.rf");
    dir.write("acme/generated.rf", "concept \"zone\" {}\n");
    dir.rf(&["migrate"]).status(0);
    assert!(dir.path("acme/generated.rf.hcl").exists());
}

#[test]
fn json_comments_are_not_removed() {
    let requires = r#"{"//": "Rules need subnets.", "core": ">= 1.2.0"}"#;
    let text =
        format!(r#"{{"dialect": {{"acme": {{"version": "1.0.0", "requires": {requires}}}}}}}"#);
    let dir = TestDir::new(&[("a.rf.json", &*text)]);
    dir.rf(&["migrate"]).status(1);
    assert!(dir.read("a.rf.json").contains("Rules need subnets."));
}

#[test]
fn policies_move_out_of_the_pack_with_their_comments() {
    let old = r#"policy_pack "p" {
  requires {
    core = "0.1.0"
  }

  # Networks

  # first
  policy "a" {
    target  = concept.core.subnet
    assert  = exists(contexts(context.core.network))
    message = <<E
  Indented.
E
  } # end
  version = "1.0.0"
} # pack"#;
    let new = r#"policy_pack "p" {
  version = "1.0.0"
} # pack

# Networks

# first
policy "a" {
  target {
    concept = rf.concept.subnet
  }

  assert  = exists(contexts(rf.context.network))
  message = <<E
  Indented.
E
} # end
"#;
    for ending in ["\n", "\r\n"] {
        let dir = TestDir::new(&[("p.rf", &old.replace('\n', ending))]);
        dir.rf(&["migrate", "."]).status(0);
        assert_eq!(dir.read("p.rf.hcl"), new.replace('\n', ending));
    }
}

#[test]
fn contexts_that_are_no_longer_built_in_are_defined_once() {
    let native = RULES.replace(
        "relation \"reads\" {",
        indoc! {"
            context {
            as = context.core.ownership"},
    );
    let json = r#"{"rule": {"j": {"match": {"type": "acme_j"}, "context": {"as": "${context.core.ownership}",
      "to": "${concept.queue}", "via": "${source.a}", "on_null": "absent", "on_empty": "absent"}}}}"#;
    for name in ["a.rf.json", "z.rf.json"] {
        let dir = TestDir::new(&[
            ("d.rf", DIALECT),
            ("v.rf", VOCABULARY),
            ("r.rf", &native),
            (name, json),
        ]);
        dir.rf(&["migrate", "."]).status(0);
        let all = dir.read("r.rf.hcl") + &dir.read(name);
        assert_eq!(
            ["context.ownership", "\"ownership\""].map(|it| all.matches(it).count()),
            [3, 1]
        );
    }
}

#[test]
fn symbols_of_policies_that_are_no_longer_built_in_are_reported_and_kept() {
    let rules = RULES.replace(
        "relation \"reads\" {",
        indoc! {"
            relation {
            as = relation.core.reads"},
    );
    for (function, old, new) in [
        ("relations", "relation.core.reads", "`acme.relation.reads`"),
        ("contributions", "concept.core.queue", "`acme.concept.queue`"),
        ("contexts", "context.core.zone", "`DIALECT.context.zone`"),
    ] {
        let pack = formatdoc! {r#"
            policy_pack "p" {{ version = "1.0.0" }}
            policy "a" {{
            target = concept.core.subnet
            assert = exists({function}({old}))
            message = "m"
            }}
        "#};
        let dir = TestDir::new(&[
            ("d/d.rf", DIALECT),
            ("d/v.rf", VOCABULARY),
            ("d/r.rf", &rules),
            ("p/p.rf", &pack),
        ]);
        dir.rf(&["migrate"]).status(1).err_contains(&[new, "; 1 error to fix by hand"]);
        dir.rf(&["lint", "--fix", "--unsafe-fixes", "p"]).status(1);
        assert!(dir.read("p/p.rf.hcl").contains(old));
    }
}
