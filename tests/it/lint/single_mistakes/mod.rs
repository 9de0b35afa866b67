//! Source roots with a single typical mistake, such as a misspelled, missing or duplicate word, a
//! misplaced block, or an unbalanced brace or quote. Each mistake causes exactly one diagnostic at
//! the right position.

mod roots;

use crate::helpers::program::TestDir;
use indoc::indoc;
use roots::{DIALECT, PACK};

/// Replaces the only occurrence of `from` with `to`, and returns the diagnostics of `rf lint` as
/// `path:line:column lint`.
fn found(from: &str, to: &str) -> Vec<String> {
    let dir = TestDir::new(&[("rf-lint.toml", "[link]\ncomplete = true\n")]);
    for (path, text) in [("acme/a.rf.hcl", DIALECT), ("pack/p.rf.hcl", PACK)] {
        assert!(DIALECT.matches(from).count() + PACK.matches(from).count() == 1, "{from}");
        dir.write(path, text.replace(from, to));
    }
    let out = dir.rf(&["lint", "-A", "style", "--format", "concise", "."]).out;
    let line = |line: &str| {
        let (position, rest) = line.split_once(": ")?;
        let lint = rest.split_once('[')?.1.split_once(']')?.0;
        Some(format!("{} {lint}", position.rsplit('/').next()?))
    };
    out.lines().filter_map(line).collect()
}

fn each(cases: &[(&str, &str, &str)]) {
    for (from, to, expected) in cases {
        assert_eq!(found(from, to), [*expected], "{from} -> {to}");
    }
}

#[test]
fn valid_documents_have_no_diagnostics() {
    assert_eq!(found("Place it.", "Place it there."), [""; 0]);
}

#[test]
fn misspelled_and_miscapitalized_names_are_reported_once() {
    each(&[
        ("rule \"service\"", "RULE \"service\"", "a.rf.hcl:55:1 unknown-block"),
        ("policy_pack \"base\"", "POLICY_PACK \"base\"", "p.rf.hcl:1:1 unknown-block"),
        ("  as = concept.bucket\n", "  AS = concept.bucket\n", "a.rf.hcl:36:3 unknown-attribute"),
        ("  as = concept.bucket\n", "  a = concept.bucket\n", "a.rf.hcl:36:3 unknown-attribute"),
        ("to       = rule.bucket", "o        = rule.bucket", "a.rf.hcl:84:5 unknown-attribute"),
        (
            "via      = source.bucket_id",
            "vai = source.bucket_id",
            "a.rf.hcl:85:5 unknown-attribute",
        ),
        ("by       = [target", "BY       = [target", "a.rf.hcl:77:7 unknown-attribute"),
        (
            "on_empty = \"indeterminate\"",
            "onEmpty = \"indeterminate\"",
            "a.rf.hcl:51:5 unknown-attribute",
        ),
    ]);
}

#[test]
fn unknown_name_in_place_of_a_required_one_is_reported_once() {
    each(&[
        ("to       = rule.bucket", "target = rule.bucket", "a.rf.hcl:84:5 unknown-attribute"),
        (
            "via      = source.bucket_id",
            "from = source.bucket_id",
            "a.rf.hcl:85:5 unknown-attribute",
        ),
        (
            "type = \"acme_versioning\"",
            "resource = \"acme_versioning\"",
            "a.rf.hcl:118:5 unknown-attribute",
        ),
        (
            "as = acme.concept.service",
            "concept = acme.concept.service",
            "a.rf.hcl:60:3 unknown-attribute",
        ),
        (
            "as       = context.placement",
            "name     = context.placement",
            "a.rf.hcl:67:5 unknown-attribute",
        ),
        (
            indoc! {r#"
                match {
                    type = "acme_service""#},
            indoc! {r#"
                resource {
                    type = "acme_service""#},
            "a.rf.hcl:56:3 unknown-block",
        ),
        (
            "identity {\n    attributes = [\"id\", ",
            "keys {\n    attributes = [\"id\", ",
            "a.rf.hcl:38:3 unknown-block",
        ),
        ("contribution {", "resource {", "a.rf.hcl:121:3 unknown-block"),
        ("member \"first\"", "resource \"first\"", "a.rf.hcl:96:5 unknown-block"),
        ("concept \"service\"", "resource \"service\"", "a.rf.hcl:17:1 unknown-block"),
        ("rule \"bucket\"", "resource \"bucket\"", "a.rf.hcl:29:1 unknown-block"),
        ("concept \"service\"", "policy \"service\"", "a.rf.hcl:17:1 misplaced-policy"),
        (
            "target {\n    concept = acme",
            "about {\n    concept = acme",
            "p.rf.hcl:17:3 unknown-block",
        ),
    ]);
}

#[test]
fn unrelated_name_does_not_replace_a_required_one() {
    assert_eq!(
        found("to       = rule.bucket", "colour = 1"),
        ["a.rf.hcl:82:3 invalid-fact", "a.rf.hcl:84:5 unknown-attribute"]
    );
    assert_eq!(
        found(
            indoc! {r#"
                match {
                    type = "acme_service""#},
            indoc! {r#"
                lifecycle {
                    ignore = "acme_service""#}
        ),
        ["a.rf.hcl:55:1 invalid-rule", "a.rf.hcl:56:3 unknown-block"]
    );
}

#[test]
fn misplaced_items_are_not_also_reported_as_missing() {
    each(&[
        (
            indoc! {r#"
                    version = "~> 3.1.0"
                  }
                }
            "#},
            indoc! {r#"
                  }

                  version = "~> 3.1.0"
                }
            "#},
            "a.rf.hcl:11:3 duplicate-attribute",
        ),
        (
            "  match {\n    type = \"acme_versioning\"\n  }\n",
            "  match {\n  }\n\n  type = \"acme_versioning\"\n",
            "a.rf.hcl:120:3 unknown-attribute",
        ),
        (
            "    via      = source.bucket_id\n    on_null  = \"absent\"\n    on_empty = \"absent\"\n\n    match {\n",
            "    on_null  = \"absent\"\n    on_empty = \"absent\"\n\n    match {\n      via = source.bucket_id\n",
            "a.rf.hcl:89:7 unknown-attribute",
        ),
        (
            "    concept = acme.concept.bucket\n  }\n",
            "  }\n  concept = acme.concept.bucket\n",
            "p.rf.hcl:19:3 unknown-attribute",
        ),
        (
            "    external = \"allow\"\n    disclose = \"record\"\n    prefix   = \"arn:\"\n\n    match {\n",
            "    disclose = \"record\"\n    prefix   = \"arn:\"\n\n    match {\n      external = \"allow\"\n",
            "a.rf.hcl:76:7 unknown-attribute",
        ),
    ]);
}

#[test]
fn duplicate_or_invalid_items_cause_no_further_errors() {
    each(&[
        (
            "  as = acme.concept.service\n",
            "  as = concept.bucket\n  as = acme.concept.service\n",
            "a.rf.hcl:61:3 duplicate-attribute",
        ),
        ("[\"acme\"]", "[[\"acme\"]]", "p.rf.hcl:9:17 invalid-value"),
        ("dialect \"acme\"", "dialect \"Acme Cloud\"", "a.rf.hcl:1:9 invalid-label"),
        ("dialect \"acme\"", "dialect", "a.rf.hcl:1:1 invalid-label"),
        ("    as       = acme.relation.reads\n", "", "a.rf.hcl:82:3 invalid-fact"),
        ("relation {", "match {", "a.rf.hcl:82:3 invalid-rule"),
    ]);
    let start = DIALECT.find("concept \"bucket\"").unwrap();
    let manifest = &DIALECT[..start];
    assert_eq!(found(manifest, ""), ["a.rf.hcl:1:1 missing-manifest"]);
}

#[test]
fn unbalanced_brace_or_quote_is_reported_once() {
    each(&[
        ("rule \"service\" {", "rule \"service\"", "a.rf.hcl:55:15 syntax-error"),
        (
            indoc! {r#"
                match {
                    type = "acme_versioning""#},
            indoc! {r#"
                match
                    type = "acme_versioning""#},
            "a.rf.hcl:117:8 syntax-error",
        ),
        (
            "type = \"acme_service\"\n  }\n",
            indoc! {r#"
                type = "acme_service"
                  }
                  }
            "#},
            "a.rf.hcl:115:1 syntax-error",
        ),
        (
            "attributes = [\"id\", \"url\"]\n  }\n",
            indoc! {r#"
                attributes = ["id", "url"]
                  }
                }
            "#},
            "a.rf.hcl:54:1 syntax-error",
        ),
        ("concept \"service\" {", "concept \"service {", "a.rf.hcl:17:9 syntax-error"),
        ("rule \"versioning\" {", "rule \"versioning {", "a.rf.hcl:116:6 syntax-error"),
    ]);
}

#[test]
fn mistake_in_a_value_is_reported_once() {
    for (from, to) in [
        ("[acme.rule.service]", "5"),
        ("[acme.rule.service]", "acme.rule.service"),
        ("[\"acme\"]", "var.dialects"),
        ("[\"id\", \"url\"]", "\"id\""),
        ("as       = context.placement", "as = context.placement[\"a\"]"),
        ("to       = rule.bucket", "to = var.bucket"),
        ("source.enabled == true", "source.enabled == TRUE"),
        ("via      = source.bucket_id", "via = source.bucket_id + 1"),
        ("type = \"acme_versioning\"", "type \"acme_versioning\""),
        ("where = source.kind", "where source.kind"),
        ("version = \"~> 3.1.0\"", "version = ~> 3.1.0"),
        ("to       = rule.bucket", "target = rule.bucket"),
    ] {
        let dir = TestDir::new(&[("acme/a.rf.hcl", &DIALECT.replace(from, to))]);
        dir.write("pack/p.rf.hcl", PACK.replace(from, to));
        let out = dir.rf(&["lint", "-A", "style", "--format", "json"]).out;
        let out: serde_json::Value = serde_json::from_str(&out).expect("JSON");
        assert_eq!(out["diagnostics"].as_array().map(Vec::len), Some(1), "{to}: {out:#}");
    }
}
