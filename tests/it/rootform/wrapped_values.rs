//! Tests that `"${…}"` wrappers and parentheses around a whole attribute value have no effect on
//! any command, in native syntax and in JSON.

use crate::helpers::program::TestDir;
use indoc::indoc;

/// Ways to write the value `@`.
const WAYS: [&str; 8] = [
    "\"${@}\"",
    "(@)",
    "(\"${@}\")",
    "\"${(@)}\"",
    "((\"${ ((@)) }\"))",
    "\"${\"${(\"${@}\")}\"}\"",
    indoc! {r#"
        (
        "${
        (@)
        }"
        )"#},
    "\"${~ @ ~}\"",
];

const DIALECT: &str = r#"dialect "acme" {
  version = @"0.1.0"@

  provider "hashicorp/acme" {
    version = @">= 1.0.0"@
  }
}

concept "c" {
  description = @"C."@
}

rule "r" {
  match {
    kind  = @"resource"@
    type  = @"t"@
    where = @source.a == 1 && !(source.b == "x" || source.c == 2)@
  }

  as = @concept.c@

  identity {
    attributes = @["id", "arn"]@
    scope      = @"global"@
  }

  endpoint {
    attributes = @["id"]@
  }

  relation {
    as       = @relation.x@
    to       = @rule.r@
    via      = @source.list[0].id@
    on_null  = @"absent"@
    on_empty = @"absent"@

    match {
      by       = @[target.id, target.arn]@
      strategy = @"exact"@
    }
  }

  relation "x" {
    to       = @rf.concept.subnet@
    via      = @source.a@
    on_null  = @"absent"@
    on_empty = @"absent"@

    match {
      by       = @target.id@
      strategy = @"exact"@
    }
  }

  composition {
    member "m" {
      via = @source.m@

      match {
        type = @"m"@
      }
    }
  }
}
"#;

const PACK: &str = r#"policy_pack "p" {
  version = @"0.1.0"@
}

policy "q" {
  target {
    concept  = @acme.concept.c@
    rules    = @[acme.rule.r]@
    dialects = @["acme"]@
  }

  assert  = @exists(relations(acme.relation.x)) && length(contributions(acme.rule.r)) == 0@
  message = @"Why."@
}
"#;

/// Returns the source with each value written in this way.
fn written(source: &str, way: &str) -> String {
    let mut out = String::new();
    for (at, piece) in source.split('@').enumerate() {
        out += &if at % 2 == 0 { piece.to_owned() } else { way.replace('@', piece) };
    }
    out
}

fn dir(way: &str) -> TestDir {
    let dir = TestDir::new(&[
        ("acme/dialect.rf.hcl", &written(DIALECT, way)),
        ("pack/pack.rf.hcl", &written(PACK, way)),
    ]);
    dir.write("rf-lint.toml", "[link]\ncomplete = true\n");
    dir
}

#[test]
fn valid_values_are_accepted_in_every_notation() {
    for way in ["@"].iter().chain(&WAYS) {
        let run =
            dir(way).rf(&["lint", "-A", "style", "-A", "undecidable-query", "--format", "concise"]);
        assert_eq!((run.status, &*run.out), (Some(0), ""), "{way}");
    }
}

#[test]
fn invalid_values_are_reported_in_every_notation() {
    let faulty = PACK.replace("acme.concept.c", "acme.concept.d").replace("[\"acme\"]", "[]");
    for way in ["@"].iter().chain(&WAYS) {
        let dir = dir(way);
        dir.write("pack/pack.rf.hcl", written(&faulty, way));
        let run = dir
            .rf(&["lint", "-A", "style", "-A", "undecidable-query", "--format", "concise"])
            .status(1);
        let lints: Vec<_> = run.out.lines().filter(|line| line.contains("error[")).collect();
        assert_eq!(lints.len(), 2, "{way}: {lints:#?}");
        assert!(lints[0].contains("[unlinked-reference]"), "{way}: {lints:#?}");
        assert!(
            lints[1].contains("[invalid-policy] `dialects` must not be empty"),
            "{way}: {lints:#?}"
        );
    }
}

#[test]
fn canonical_form_removes_wrappers_and_fixes_keep_values() {
    for way in WAYS {
        let dir = dir(way);
        dir.rf(&["fmt"]).status(0);
        for file in ["acme/dialect.rf.hcl", "pack/pack.rf.hcl"] {
            assert!(!dir.read(file).contains("${"), "{way}: {}", dir.read(file));
        }
        dir.rf(&["fmt", "--check"]).status(0);
        dir.rf(&["lint", "--fix"]).status(0);
        let fixed = self::dir(way);
        fixed.rf(&["lint", "--fix"]).status(0);
        fixed.rf(&["fmt"]).status(0);
        for (file, source) in [("acme/dialect.rf.hcl", DIALECT), ("pack/pack.rf.hcl", PACK)] {
            assert_eq!(fixed.read(file), dir.read(file), "{way}");
            // Multi-line values keep the parentheses that they need.
            if !way.contains('\n') {
                assert_eq!(fixed.read(file), written(source, "@"), "{way}");
            }
        }
    }
}

#[test]
fn json_strings_can_contain_every_notation() {
    for way in WAYS.iter().filter(|way| !way.contains('\n')) {
        let carried = |value: &str| {
            serde_json::to_string(&format!("${{{}}}", way.replace('@', value))).unwrap()
        };
        let (test, name, path) = (
            carried("source.a == 1 && !(source.b == \"x\")"),
            carried("concept.c"),
            carried("target.id"),
        );
        let to = carried("rf.concept.subnet");
        let via = carried("source.a");
        let rule = format!(
            "{{\"rule\": {{\"s\": {{\"match\": {{\"type\": \"u\", \"where\": {test}}}, \"as\": {name}, \
             \"context\": {{\"x\": {{\"to\": {to}, \"via\": {via}, \"on_null\": \"absent\", \"on_empty\": \
             \"absent\", \"match\": {{\"by\": [{path}], \"strategy\": \"exact\"}}}}}}}}}}}}"
        );
        let dir = dir("@");
        dir.write("acme/more.rf.json", &rule);
        let run =
            dir.rf(&["lint", "-A", "style", "-A", "undecidable-query", "--format", "concise"]);
        assert_eq!((run.status, &*run.out), (Some(0), ""), "{rule}");
    }
}
