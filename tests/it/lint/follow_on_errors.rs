//! Tests that a mistake causes only one diagnostic, and no follow-on errors in its file, its source
//! root or other roots that refer to it. The cases are in native syntax and in JSON.

use crate::helpers::program::TestDir;

const DIALECT: &str = "dialect \"acme\" {\n  version = \"0.1.0\"\n  provider \"hashicorp/acme\" {\n    \
                       version = \">= 1.0.0\"\n  }\n}\n";
const PACK: &str = "policy_pack \"p\" {\n  version = \"0.1.0\"\n}\n";
const POLICY: &str = "policy \"q\" {\n  target {\n    rules = [acme.rule.j]\n  }\n  assert  = \
                      exists(contexts(acme.context.x))\n  message = \"Why.\"\n}\n";
const CONCEPT: &str = "concept \"c\" {\n  description = \"C.\"\n}\n";
const RULE: &str = "rule \"r\" {\n  match { type = \"t\" }\n  endpoint { attributes = [\"arn\"] }\n\n  identity {\n    \
                    attributes = [\"id\"]\n  }\n  as = concept.c\n}\n";
/// Rule that refers to the concept of `RULE`.
const JOIN: &str = "rule \"j\" {\n  match {\n    type = \"u\"\n  }\n  context \"x\" {\n    to        = concept.c\n    \
     via       = source.a\n    on_null   = \"absent\"\n    on_empty  = \"absent\"\n    match {\n      \
     by       = target.id\n      strategy = \"exact\"\n    }\n  }\n}\n";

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
fn valid_documents_have_no_diagnostics() {
    assert_eq!(found(&with("acme/c.rf.hcl", CONCEPT)), [""; 0]);
}

#[test]
fn misspelled_block_still_defines_its_name() {
    for (file, from, to, expected) in [
        ("c", "concept \"c\"", "concpt \"c\"", "1:1 unknown-block"),
        ("c", "concept \"c\"", "concept = \"c\"\ncontext \"x\"", "1:1 unknown-attribute"),
        ("r", "rule \"r\"", "rul \"r\"", "1:1 unknown-block"),
        ("j", "context \"x\"", "contxt \"x\"", "5:3 unknown-block"),
        ("j", "rule \"j\"", "ruel \"j\"", "1:1 unknown-block"),
        ("dialect", "dialect \"acme\"", "dialct \"acme\"", "1:1 unknown-block"),
    ] {
        let text = match file {
            "c" => CONCEPT,
            "r" => RULE,
            "j" => JOIN,
            _ => DIALECT,
        };
        let name = format!("{file}.rf.hcl");
        let expected = format!("{name}:{expected}");
        one(&format!("acme/{name}"), &text.replace(from, to), &expected);
    }
    one("acme/dialect.rf.hcl", "dialect = \"acme\"\n", "dialect.rf.hcl:1:1 unknown-attribute");
    let pack = PACK.replace("policy_pack", "policypack");
    one("pack/pack.rf.hcl", &pack, "pack.rf.hcl:1:1 unknown-block");
}

#[test]
fn misspelled_block_still_defines_its_name_in_json() {
    for (text, expected) in [
        ("{\"concpt\": {\"c\": {\"description\": \"C.\"}}}", "c.rf.json:1:2 unknown-block"),
        ("{\"concept\": {\"c\": \"x\"}}", "c.rf.json:1:14 unknown-attribute"),
        ("{\"concept\": {}}", "c.rf.json:1:2 invalid-label"),
    ] {
        one("acme/c.rf.json", text, expected);
    }
    for (text, expected) in [
        ("{\"dialect\": \"acme\"}", "dialect.rf.json:1:2 unknown-attribute"),
        ("{\"dialect\": {}}", "dialect.rf.json:1:2 invalid-label"),
        ("{\"dialct\": {\"acme\": {\"version\": \"0.1.0\"}}}", "dialect.rf.json:1:2 unknown-block"),
    ] {
        one("acme/dialect.rf.json", text, expected);
    }
    one("acme/r.rf.json", "{\"rule\": {}}", "r.rf.json:1:2 invalid-label");
}

#[test]
fn invalid_identity_can_contain_any_attribute() {
    let attributes = "    attributes = [\"id\"]\n";
    for (from, to, expected) in [
        ("[\"id\"]", "[1]", "6:19 invalid-value"),
        ("[\"id\"]", "[\"i d\"]", "6:19 invalid-value"),
        ("identity", "identiy", "5:3 unknown-block"),
        (
            "identity {\n    attributes = [\"id\"]\n  }",
            "identity = [\"id\"]",
            "5:3 unknown-attribute",
        ),
        (
            "identity {",
            "identity {\n    attributes = [\"arn\"]\n  }\n  identity {",
            "8:3 duplicate-block",
        ),
        (attributes, "    attribute = [\"id\"]\n", "6:5 unknown-attribute"),
    ] {
        one("acme/r.rf.hcl", &RULE.replace(from, to), &format!("r.rf.hcl:{expected}"));
    }
    let json = "{\"rule\": {\"r\": {\"match\": {\"type\": \"t\"}, \"identity\": \"id\", \"as\": \"${concept.c}\"}}}";
    one("acme/r.rf.json", json, "r.rf.json:1:41 unknown-attribute");
}

#[test]
fn misspelled_attribute_is_not_missing() {
    one("acme/r.rf.hcl", &RULE.replace("as =", "ass ="), "r.rf.hcl:8:3 unknown-attribute");
    one("acme/j.rf.hcl", &JOIN.replace("to  ", "too "), "j.rf.hcl:6:5 unknown-attribute");
    let second = |matching: &str| {
        format!(
            "{RULE}rule \"s\" {{\n  match {{\n    type = \"t\"\n    {matching}\n  }}\n  as = concept.c\n}}\n"
        )
    };
    for (matching, expected) in [
        ("kind = \"dta\"", "r.rf.hcl:13:12 unknown-match-kind"),
        ("wher = source.a == 1", "r.rf.hcl:13:5 unknown-attribute"),
        ("where = source.a == null", "r.rf.hcl:13:25 invalid-expression"),
    ] {
        one("acme/r.rf.hcl", &second(matching), expected);
    }
}

#[test]
fn misspelled_member_or_link_attribute_is_not_missing() {
    let member = |word: &str, name: &str, via: &str| {
        format!(
            "    {word} \"{name}\" {{\n      via = {via}\n      match {{\n        type = \"t\"\n      }}\n    }}\n"
        )
    };
    let members = member("membr", "m", "source.x") + &member("member", "n", "member.m.x");
    let text = RULE.replace("  as =", &format!("  composition {{\n{members}  }}\n  as ="));
    one("acme/r.rf.hcl", &text, "r.rf.hcl:9:5 unknown-block");

    let json = "{\"rule\": {\"r\": {\"match\": {\"type\": \"t\"}, \"identity\": {\"attributes\": [\"id\"]}, \"as\": \
                \"${concept.c}\", \"composition\": {\"member\": {}}}}}";
    one("acme/r.rf.json", json, "r.rf.json:1:115 invalid-label");

    let disclosed = "externl = \"allow\"\n    disclose = \"record\"\n    match {";
    let text = JOIN.replace("match {\n      by", &format!("{disclosed}\n      by"));
    one("acme/j.rf.hcl", &text, "j.rf.hcl:10:5 unknown-attribute");
    let prefixed = JOIN.replace("match {\n      by", "prefix = \"p\"\n    mach {\n      by");
    one("acme/j.rf.hcl", &prefixed, "j.rf.hcl:11:5 unknown-block");
    let rest = JOIN.find("    match {\n      by").unwrap();
    let text = format!("{}    prefix = null\n  }}\n}}\n", &JOIN[..rest]);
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
fn provider_in_one_of_two_manifests_is_sufficient() {
    let text = format!("dialect \"first\" {{\n  version = \"0.1.0\"\n}}\n{DIALECT}");
    one("acme/dialect.rf.hcl", &text, "dialect.rf.hcl:4:1 duplicate-manifest");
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
    let relation = "  relation {\n    as        = rf.relation.x\n    to        = rf.rule.r\n    via       = \
                    source.a\n    on_null   = \"absent\"\n    on_empty  = \"absent\"\n  }\n}\n";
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

/// Adds `file` to the valid files and returns the diagnostics.
fn beside(file: &str, text: &str) -> Vec<String> {
    let dir = with("acme/c.rf.hcl", CONCEPT);
    dir.write(file, text);
    found(&dir)
}

#[test]
fn contents_of_misplaced_blocks_are_not_checked() {
    let faulty = "concept \"K\" {\n  description = 1\n}\nrule \"a\" {}\nrule \"a\" {\n  match {\n    kind = \
                  \"resource\"\n    tpye = \"t\"\n  }\n}\n";
    let misplaced = ["1:1", "4:1", "5:1"].map(|at| format!("x.rf.hcl:{at} unknown-block"));
    assert_eq!(beside("pack/x.rf.hcl", faulty), misplaced);
    let json = "{\"rule\": {\"a\": {\"as\": \"concept.c\"}}}";
    assert_eq!(beside("pack/x.rf.json", json), ["x.rf.json:1:11 unknown-block"]);
    let faulty = "policy \"A\" {}\npolicy \"b\" {\n  assert  = 1\n  message = \"\"\n}\n";
    let misplaced = ["1:1", "2:1"].map(|at| format!("x.rf.hcl:{at} misplaced-policy"));
    assert_eq!(beside("acme/x.rf.hcl", faulty), misplaced);
    // Errors that do not depend on the type of the block are still reported.
    let broken = "rule \"a\" {\n  as = = 1\n}\n";
    assert_eq!(beside("pack/x.rf.hcl", broken), ["x.rf.hcl:2:8 syntax-error"]);
    let twice = "rule \"a\" {\n  as = concept.c\n  as = concept.c\n}\n";
    assert_eq!(
        beside("pack/x.rf.hcl", twice),
        ["x.rf.hcl:1:1 unknown-block", "x.rf.hcl:3:3 duplicate-attribute"]
    );
    // A suppression in a block that is not checked is not reported as unused.
    let allowed = "# rf-lint: allow(invalid-rule, rule-without-architecture)\nrule \"a\" {}\n";
    assert_eq!(beside("pack/x.rf.hcl", allowed), ["x.rf.hcl:2:1 unknown-block"]);
}

#[test]
fn contents_of_surplus_blocks_are_not_checked() {
    let second = "dialect \"B\" {}\n";
    assert_eq!(beside("acme/x.rf.hcl", second), ["x.rf.hcl:1:1 duplicate-manifest"]);
    let both = format!("{DIALECT}{second}");
    one("acme/dialect.rf.hcl", &both, "dialect.rf.hcl:7:1 duplicate-manifest");
    let json = "{\"dialect\": {\"acme\": {\"version\": \"0.1.0\", \"provider\": {\"a/b\": {\"version\": \
                \"= 1.0.0\"}}}, \"B\": {}}}";
    one("acme/dialect.rf.json", json, "dialect.rf.json:1:89 duplicate-manifest");
    assert_eq!(
        beside("pack/x.rf.hcl", "policy_pack \"B\" {}\n"),
        ["x.rf.hcl:1:1 duplicate-manifest"]
    );
    assert_eq!(beside("acme/x.rf.hcl", "policy_pack \"B\" {}\n"), ["x.rf.hcl:1:1 unknown-block"]);
    let again = "match {\n    kind = \"dta\"\n  }\n  identity {";
    one("acme/r.rf.hcl", &RULE.replace("identity {", again), "r.rf.hcl:5:3 invalid-rule");
    // The first block is still checked.
    let again = "identity {\n    scope = 1\n  }\n  identity {\n    scope = 2\n  }\n  identity {";
    let found = found(&with("acme/r.rf.hcl", &RULE.replace("identity {", again)));
    let lints: Vec<_> = found.iter().map(|line| line.rsplit(' ').next().unwrap()).collect();
    let twice = "duplicate-block";
    assert_eq!(lints, ["missing-attribute", "invalid-value", twice, twice], "{found:?}");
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

#[test]
fn misspelled_dialect_name_still_uses_the_definition() {
    let rule = RULE.replace("concept.c", "acm.concept.c");
    let dir = with("acme/r.rf.hcl", &rule);
    dir.write("acme/j.rf.hcl", JOIN.replace("to        = concept.c", "to = rf.concept.subnet"));
    assert_eq!(found(&dir), ["r.rf.hcl:8:8 invalid-reference"]);
}
