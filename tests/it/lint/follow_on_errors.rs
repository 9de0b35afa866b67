//! Tests that a mistake causes only one diagnostic, and no follow-on errors in its file, its source
//! root or other roots that refer to it. The cases are in native syntax and in JSON.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const DIALECT: &str = indoc! {r#"
    dialect "acme" {
      version = "0.1.0"
      provider "hashicorp/acme" {
        version = ">= 1.0.0"
      }
    }
"#};
const PACK: &str = indoc! {r#"
    policy_pack "p" {
      version = "0.1.0"
    }
"#};
const POLICY: &str = indoc! {r#"
    policy "q" {
      target {
        rules = [acme.rule.j]
      }
      assert  = exists(contexts(acme.context.x))
      message = "Why."
    }
"#};
const CONCEPT: &str = indoc! {r#"
    concept "c" {
      description = "C."
    }
"#};
const RULE: &str = indoc! {r#"
    rule "r" {
      match { type = "t" }
      endpoint { attributes = ["id"] }

      identity {
        attributes = ["id"]
      }
      as = concept.c
    }
"#};
/// Rule that refers to the concept of `RULE`.
const JOIN: &str = indoc! {r#"
    rule "j" {
      match {
        type = "u"
      }
      context "x" {
        to        = concept.c
        via       = source.a
        on_null   = "absent"
        on_empty  = "absent"
        match {
          by       = target.id
          strategy = "exact"
        }
      }
    }
"#};

/// Returns the diagnostics of `rf lint` as `path:line:column lint`.
fn found(dir: &TestDir) -> Vec<String> {
    // Some rules in these cases do not have an `endpoint`.
    let allowed = ["-A", "style", "-A", "undeclared-endpoint"];
    let out = dir.rf(&[&["lint", "--format", "json", "."][..], &allowed].concat()).out;
    let out: serde_json::Value = serde_json::from_str(&out).expect("JSON");
    let diagnostics = out["diagnostics"].as_array().expect("a list");
    let line = |diagnostic: &serde_json::Value| {
        let (path, start) = (diagnostic["path"].as_str().unwrap(), &diagnostic["span"]["start"]);
        let lint = diagnostic["lint"].as_str().unwrap();
        let path = path.rsplit('/').next().unwrap();
        format!("{path}:{}:{} {lint}", start["line"], start["column"])
    };
    diagnostics.iter().map(line).collect()
}

/// Creates a valid dialect and a policy pack that refers to it, and overwrites `file`.
fn with(file: &str, text: &str) -> TestDir {
    let dir = TestDir::new(&[
        ("acme/dialect.rf.hcl", DIALECT),
        ("acme/c.rf.hcl", CONCEPT),
        ("acme/r.rf.hcl", RULE),
        ("acme/j.rf.hcl", JOIN),
        ("pack/pack.rf.hcl", PACK),
        ("pack/q.rf.hcl", POLICY),
    ]);
    if let Some(native) = file.strip_suffix(".json") {
        std::fs::remove_file(dir.path(&format!("{native}.hcl"))).unwrap();
    }
    dir.write("rf-lint.toml", "[link]\ncomplete = true\n");
    dir.write(file, text);
    dir
}

fn one(file: &str, text: &str, expected: &str) {
    let dir = with(file, text);
    let found = found(&dir);
    assert_eq!(found, [expected], "{text}");
}

#[test]
fn misspelled_member_or_link_attribute_is_not_missing() {
    let member = |word: &str, name: &str, via: &str| {
        format!(
            "    {word} \"{name}\" {{\n      via = {via}\n      match {{\n        type = \"t\"\n      }}\n    }}\n"
        )
    };
    let members = member("membr", "m", "source.x") + &member("member", "n", "member.m.x");
    let text = RULE.replace(
        "  as =",
        &formatdoc! {"
              composition {{
            {members}  }}
              as ="},
    );
    one("acme/r.rf.hcl", &text, "r.rf.hcl:9:5 unknown-block");

    let json = "{\"rule\": {\"r\": {\"match\": {\"type\": \"t\"}, \"identity\": {\"attributes\": [\"id\"]}, \"as\": \
                \"${concept.c}\", \"composition\": {\"member\": {}}}}}";
    one("acme/r.rf.json", json, "r.rf.json:1:115 invalid-label");

    let disclosed = indoc! {r#"
        externl = "allow"
            disclose = "record"
            match {"#};
    let text = JOIN.replace("match {\n      by", &format!("{disclosed}\n      by"));
    one("acme/j.rf.hcl", &text, "j.rf.hcl:10:5 unknown-attribute");
    let prefixed = JOIN.replace(
        "match {\n      by",
        indoc! {r#"
            prefix = "p"
                mach {
                  by"#},
    );
    one("acme/j.rf.hcl", &prefixed, "j.rf.hcl:11:5 unknown-block");
    let rest = JOIN.find("    match {\n      by").unwrap();
    let text = formatdoc!(
        "
            {}    prefix = null
              }}
            }}
        ",
        &JOIN[..rest]
    );
    one("acme/j.rf.hcl", &text, "j.rf.hcl:10:14 invalid-value");
}

#[test]
fn json_comment_beside_labels_is_one_error() {
    let json = "{\"concept\": {\"//\": \"Why.\", \"c\": {\"description\": \"C.\"}}}";
    assert_eq!(found(&with("acme/c.rf.json", json)), ["c.rf.json:1:14 unknown-attribute"]);
    let json = "{\"rule\": {\"j\": {\"match\": {\"type\": \"u\"}, \"context\": {\"//\": \"Why.\", \"x\": {\"to\": \
                \"${concept.c}\", \"via\": \"${source.a}\", \"on_null\": \"absent\", \"on_empty\": \
                \"absent\"}}}}}";
    assert_eq!(found(&with("acme/j.rf.json", json)), ["j.rf.json:1:53 unknown-attribute"]);
}

#[test]
fn unreadable_file_belongs_to_its_source_root() {
    for file in ["acme/c.rf.hcl", "acme/r.rf.hcl", "acme/dialect.rf.hcl", "pack/pack.rf.hcl"] {
        let dir = with("acme/c.rf.hcl", CONCEPT);
        std::fs::write(dir.path(file), b"\xff\xfe").unwrap();
        let found = found(&dir);
        assert!(matches!(&found[..], [only] if only.ends_with(" unchecked-file")), "{found:?}");
        assert_eq!(dir.rf(&["lint", "acme", "pack"]).status(4).out, "", "{file}");
    }
}

#[cfg(unix)]
#[test]
fn rejected_symlink_can_define_missing_names() {
    let dir = with("acme/c.rf.hcl", CONCEPT);
    dir.write("out/c.txt", CONCEPT);
    for file in ["c.rf.hcl", "dialect.rf.hcl"] {
        let path = dir.path("acme").join(file);
        let text = std::fs::read(&path).unwrap();
        std::fs::remove_file(&path).unwrap();
        std::os::unix::fs::symlink("../out/c.txt", &path).unwrap();
        for args in [&["lint", "acme"][..], &["lint", "acme/j.rf.hcl"]] {
            let run = dir.rf(args);
            assert!(run.out.is_empty(), "{}", run.out);
        }
        std::fs::remove_file(&path).unwrap();
        std::fs::write(&path, text).unwrap();
    }
}

#[test]
fn dialect_with_the_reserved_name_has_unknown_definitions() {
    let dialect = DIALECT.replace("\"acme\"", "\"rf\"");
    let dir = with("acme/dialect.rf.hcl", &dialect);
    let relation = indoc! {r#"
          relation {
            as        = rf.relation.x
            to        = rf.rule.r
            via       = source.a
            on_null   = "absent"
            on_empty  = "absent"
          }
        }
    "#};
    let rule = RULE.replace("as = concept.c\n}\n", &format!("as = rf.concept.c\n{relation}"));
    dir.write("acme/r.rf.hcl", &rule);
    let policy = POLICY.replace("acme.", "rf.");
    let policy = policy.replace("rules = [rf.rule.j]", "concept = rf.concept.c");
    dir.write("pack/q.rf.hcl", policy);
    assert_eq!(found(&dir), ["dialect.rf.hcl:1:9 reserved-owner"]);
    // The same if only a part of the files is checked, or with fixes.
    for args in [&["acme/r.rf.hcl"][..], &["pack"], &["--fix", "--unsafe-fixes", "acme/r.rf.hcl"]] {
        let args: Vec<_> = ["lint", "-A", "style"].iter().chain(args).copied().collect();
        let run = dir.rf(&args);
        let unlinked = args.contains(&"pack");
        assert_eq!(run.out.contains("error["), unlinked, "{args:?}: {}", run.out);
    }
    let whole = format!("{dialect}{CONCEPT}{rule}");
    let run = dir.pipe(&["lint", "--format", "concise", "-"], whole);
    assert_eq!(run.out.matches("error[").count(), 1, "{}", run.out);
    // With a valid dialect name, unknown built-in symbols are reported.
    dir.write("acme/dialect.rf.hcl", DIALECT);
    assert_eq!(found(&dir).iter().filter(|line| line.starts_with("r.rf.hcl")).count(), 3);
}

#[test]
fn json_value_in_place_of_labels_is_reported_once() {
    let concepts = "{\"concept\": {\"c\": {\"description\": \"C.\"}, \"description\": \"x\"}}";
    one("acme/c.rf.json", concepts, "c.rf.json:1:42 unknown-attribute");
    let emission = "\"to\": \"${concept.c}\", \"via\": \"${source.a}\", \"on_null\": \"absent\", \"on_empty\": \
                    \"absent\"";
    for (contexts, expected) in [
        (format!("{{\"x\": {{{emission}}}, \"count\": 1}}"), "1:147 unknown-attribute"),
        ("{\"x\": 5}".to_owned(), "1:53 unknown-attribute"),
    ] {
        let json = format!(
            "{{\"rule\": {{\"j\": {{\"match\": {{\"type\": \"u\"}}, \"context\": {contexts}}}}}}}"
        );
        one("acme/j.rf.json", &json, &format!("j.rf.json:{expected}"));
    }
}

#[test]
fn missing_dollar_sign_is_added() {
    let json = "{\"rule\": {\"j\": {\"match\": {\"type\": \"u\"}, \"as\": \"{concept.c}\", \"context\": {\"x\": {\"to\": \
                \"${concept.c}\", \"via\": \"${source.a}\", \"on_null\": \"absent\", \"on_empty\": \"absent\"}}}}}";
    let dir = with("acme/j.rf.json", json);
    assert_eq!(found(&dir), ["j.rf.json:1:47 invalid-reference"]);
    dir.rf(&["lint", "-A", "style", "--fix", "--unsafe-fixes"]).status(0);
    assert!(dir.read("acme/j.rf.json").contains("\"as\": \"${concept.c}\""));
}
