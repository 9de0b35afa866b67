//! Tests of Rootform code that compiles but cannot work: queries, identities, overlaps and nested roots.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;

const SHOP: &str = include_str!("../../../lints/undecidable_query/good_root/shop/dialect.rf.hcl");
const PACK: &str = indoc! {r#"
    policy_pack "p" {
      version = "1.0.0"
    }
"#};

fn lint(dir: &TestDir, name: &str, path: &str) -> String {
    dir.rf(&["lint", "--format", "concise", "--select", name, path]).status(0).out
}

fn pack(target: &str, query: &str) -> String {
    formatdoc! {r#"
        {PACK}policy "a" {{
        target {{
        {target}
        }}
        assert = exists({query})
        message = "m"
        }}
    "#}
}

#[test]
fn queries_need_a_declared_link_however_the_run_is_started() {
    let (subnet, net) = ("concept = rf.concept.subnet", "rules = [shop.rule.net]");
    for (target, query, rule) in [
        (subnet, "contexts(rf.context.network)", None),
        (subnet, "contexts(rf.context.network, rf.concept.virtual-network)", None),
        (subnet, "contexts(rf.context.network, shop.rule.net)", Some("sub")),
        (subnet, "contexts(rf.context.runtime)", Some("sub")),
        (subnet, "relations(absent.relation.in)", None),
        (subnet, "contributions(shop.rule.acl)", Some("sub")),
        (net, "contributions(shop.rule.acl)", None),
        (net, "contributions(absent.rule.acl)", None),
        (net, "contributions(rf.concept.subnet)", None),
        ("rules = [shop.rule.acl]", "contributions(rf.concept.subnet)", Some("acl")),
        ("rules = [shop.rule.net, shop.rule.sub]", "contexts(rf.context.network)", Some("net")),
        (&format!("{subnet}\ndialects = [\"absent\"]"), "contexts(rf.context.runtime)", None),
        (&format!("{subnet}\ndialects = [\"shop\"]"), "contexts(rf.context.runtime)", Some("sub")),
    ] {
        let dir = TestDir::new(&[("d/d.rf.hcl", SHOP), ("p/p.rf.hcl", &pack(target, query))]);
        let expected = rule.map(|rule| format!("`shop.rule.{rule}`\n"));
        for path in [".", "p/p.rf.hcl"] {
            let out = lint(&dir, "undecidable-query", path);
            assert_eq!(out.split(" for ").nth(1), expected.as_deref(), "{target}: {query}");
        }
    }
}

#[test]
fn help_for_a_query_fits_the_other_queries_and_rules() {
    let subnet = "contexts(rf.context.network, rf.concept.subnet)";
    let either = format!("{subnet}) || exists({}", subnet.replace("subnet", "virtual-network"));
    let mall = SHOP.replace("shop", "mall").replace("virtual-network", "subnet");
    for (rule, query, expected) in [
        ("", subnet, "use exactly that"),
        ("", &either, "write one query without a second argument"),
        ("", &either, "unless another query decides"),
        ("mall.rule.sub", subnet, "to accept any `to`, omit"),
        ("shop.rule.net", subnet, "without the link, such as `shop.rule.net`"),
    ] {
        let pack = pack(&format!("rules = [shop.rule.sub, {rule}]"), query);
        let dir =
            TestDir::new(&[("a/d.rf.hcl", SHOP), ("b/d.rf.hcl", &mall), ("p/p.rf.hcl", &pack)]);
        let out = dir.rf(&["lint", "p"]).status(0).out;
        assert!(out.split_whitespace().collect::<Vec<_>>().join(" ").contains(expected), "{out}");
    }
}

#[test]
fn roots_in_hidden_directories_are_not_nested() {
    let dir = TestDir::new(&[("d.rf.hcl", SHOP), ("a/b/p.rf.hcl", PACK), (".a/b/p.rf.hcl", PACK)]);
    assert!(lint(&dir, "nested-root", "a/b").starts_with("a/b/p.rf.hcl:1:1: warning"));
    assert_eq!(lint(&dir, "nested-root", ".a/b"), "");
}

#[test]
fn run_time_codes_are_explained() {
    for code in [
        "EMISSION_PATH_UNDEFINED",
        "VIA_VALUE_SHAPE",
        "DUPLICATE_IDENTITY",
        "POLICY_PACK_DUPLICATE",
        "POLICY_UNAVAILABLE",
        "INPUT_INVALID",
        "ANALYSIS_INVALID",
    ] {
        assert!(TestDir::new(&[]).rf(&["explain", code]).status(0).out.contains(code));
    }
}

#[test]
fn graph_shows_the_members_of_a_composition() {
    let rule = indoc! {r#"
        rule "stack" {
        match { type = "shop_stack" }
        composition {
        member "disk" {
        via = source.disk
        match { type = "shop_disk" }
        }
        }
        }
    "#};
    let dir = TestDir::new(&[("d.rf.hcl", SHOP), ("r.rf.hcl", rule)]);
    let out = dir.rf(&["graph", "--format", "mermaid", "."]).status(0).out;
    assert!(out.contains("member_stack__disk[\"<b>member.disk</b><br>shop_disk\"]"), "{out}");
    assert!(out.contains("rule_stack -.-|\"stack\"| member_stack__disk"), "{out}");
    assert!(!dir.rf(&["graph", "--rule", "net", "."]).status(0).out.contains("disk"));
}

/// Generates a condition with one bit for each value of `a` and `b` from 0 to 4 that it accepts.
fn condition() -> impl Strategy<Value = (String, u32)> {
    let comparison = (0..2_usize, 0..4_usize, 1..4_u32).prop_map(|(path, operator, n)| {
        let holds = |x: u32| [x == n, x != n, x <= n, x >= n][operator];
        let bits =
            (0..25).filter(|at| holds([at / 5, at % 5][path])).map(|at| 1 << at).sum::<u32>();
        (format!("source.{} {} {n}", ["a", "b"][path], ["==", "!=", "<=", ">="][operator]), bits)
    });
    comparison.prop_recursive(2, 4, 2, |part| {
        (part.clone(), part, 0..3).prop_map(|((a, x), (b, y), form)| match form {
            0 => (format!("({a} && {b})"), x & y),
            1 => (format!("({a} || {b})"), x | y),
            _ => (format!("!({a})"), x ^ ((1 << 25) - 1)),
        })
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, ..crate::helpers::properties::config() })]

    #[test]
    fn reported_rules_accept_a_common_value((a, x) in condition(), (b, y) in condition()) {
        prop_assume!(x != 0 && y != 0);
        let rule = |name, test| formatdoc! {r#"
            rule "{name}" {{
            match {{
            type = "t"
            where = {test}
            }}
            }}
        "#};
        let rules = [rule("x", a), rule("y", b)].concat();
        let dir = TestDir::new(&[("d.rf.hcl", SHOP), ("r.rf.hcl", &rules)]);
        let is_reported = !lint(&dir, "overlapping-rules", ".").is_empty();
        if is_reported || !(rules.contains(".a") && rules.contains(".b")) {
            prop_assert_eq!(is_reported, x & y != 0, "{}", rules);
        }
    }
}

#[test]
fn links_that_differ_in_any_setting_are_not_duplicates() {
    let link = indoc! {r#"
        contribution {
        to = rule.a
        via = source.a
        on_null = "absent"
        on_empty = "absent"
        prefix = "a:"
        match {
        by = target.id
        strategy = "exact"
        }
        }
    "#};
    for (old, new, is_duplicate) in [
        ("source.a", "source . a", true),
        ("prefix", "external = \"deny\"\nprefix", true),
        ("a:", "b:", false),
        ("target.id", "target.name", false),
        ("exact", "dot-ancestor", false),
        ("on_null = \"absent\"", "on_null = \"indeterminate\"", false),
        ("on_empty = \"absent\"", "on_empty = \"indeterminate\"", false),
        ("prefix", "external = \"allow\"\nprefix", false),
    ] {
        // A name with its own dialect is only compared in the check of the whole root.
        for target in ["rule.a", "shop.rule.a"] {
            let other = link.replace(old, new).replace("rule.a", target);
            let text = formatdoc! {r#"
                dialect "shop" {{
                version = "1.0.0"
                }}
                rule "a" {{
                match {{
                type = "a"
                }}
                {link}{other}}}
            "#};
            let dir = TestDir::new(&[("a.rf.hcl", &text)]);
            let found = dir.rf(&["lint", "--select", "duplicate-definition"]).out;
            assert_eq!(
                found.contains("error[duplicate-definition]"),
                is_duplicate,
                "{text}{found}"
            );
        }
    }
}

#[test]
fn bounds_in_the_schema_of_the_presentation_are_warnings() {
    let manifest = indoc! {r#"
        dialect "d" {
        version = "1.0.0"
        provider "a/b" { version = ">= 1.0.0" }
        }
    "#};
    let long = "a".repeat(128);
    for (key, symbol, expected) in [
        ("resource/b_c-1", "a/b", ""),
        ("resource/B_c", "a/b", "have no capitals"),
        ("data/1b", "a/b", "must start with a letter"),
        (&format!("data/{long}"), "a/b", "a key must have at most 129 characters, found 133"),
        ("data/b", &format!("a/{long}"), "a symbol must have at most 129 characters, found 130"),
    ] {
        let presentation =
            format!(r#"{{"format_version": "1", "resources": {{"{key}": "{symbol}"}}}}"#);
        let dir = TestDir::new(&[("d.rf.hcl", manifest), ("presentation.json", &presentation)]);
        let found = dir.rf(&["lint", "--format", "concise"]).status(0).out;
        assert!(
            found.contains(expected) && found.is_empty() == expected.is_empty(),
            "{key}: {found}"
        );
    }
}
