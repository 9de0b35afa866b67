//! Tests of Rootform policies that can never pass, and of dialects that cannot be used together.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Returns a dialect with one rule, `row`, which has this `where` condition.
fn dialect(name: &str, provider: (&str, &str), condition: &str) -> String {
    let (address, versions) = provider;
    formatdoc! {r#"
        dialect "{name}" {{
        version = "1.0.0"
        provider "{address}" {{
        version = "{versions}"
        }}
        }}
        concept "idle" {{}}
        rule "row" {{
        match {{
        type = "farm_row"
        where = {condition}
        }}
        as = rf.concept.subnet
        }}
    "#}
}

fn orchard() -> String {
    dialect("orchard", ("acme/farm", ">= 2.0.0"), "source.size >= 10")
}

fn pack(target: &str) -> String {
    formatdoc! {r#"
        policy_pack "p" {{
        version = "1.0.0"
        }}
        policy "a" {{
        target {{
        {target}
        }}
        assert = true
        message = "m"
        }}
    "#}
}

/// Returns the levels and messages of the lints that link, for the files at `path`.
fn lint(dir: &TestDir, path: &str) -> String {
    let lints = "unlinked-reference,contradictory-target,overlapping-rules";
    let out = dir.rf(&["lint", "--format", "concise", "--select", lints, path]).out;
    let without_place = |line: &str| line.split_once(": ").unwrap().1.to_owned();
    out.lines().map(without_place).collect::<Vec<_>>().join("\n")
}

#[test]
fn policies_are_checked_against_dialects_wherever_those_are() {
    let database = "concept = rf.concept.managed-database";
    for (target, expected) in [
        ("rules = [orchard.rule.row]", ""),
        ("rules = [orchard.rule.rwo]", "error[unlinked-reference] unknown rule `rwo`"),
        ("rules = [orchrad.rule.row]", "warning[unlinked-reference] unknown dialect `orchrad`"),
        ("rules = [orchrad.rule.tree]", ""),
        ("rules = [meadow.rule.row]", ""),
        ("rules = [orchardry.rule.row]", ""),
        ("concept = tf.concept.subnet", ""),
        ("concept = fr.concept.subnet", "warning[unlinked-reference] unknown dialect `fr`"),
        (
            indoc! {r#"
                concept = rf.concept.subnet
                dialects = ["orchrad"]"#},
            "warning[unlinked-reference]",
        ),
        (
            indoc! {r#"
                concept = rf.concept.subnet
                dialects = ["orchard", "orchard2"]"#},
            "",
        ),
        ("concept = orchard.concept.idle", "warning[contradictory-target] no rule of `orchard`"),
        (
            indoc! {r#"
                concept = meadow.concept.c
                dialects = ["orchard"]"#},
            "warning[contradictory-target] only",
        ),
        (
            &formatdoc! {r#"
                {database}
                dialects = ["orchard"]"#},
            "warning[contradictory-target] no rule",
        ),
        (
            &formatdoc! {r#"
                {database}
                dialects = ["orchard", "meadow"]"#},
            "",
        ),
        (database, ""),
    ] {
        for place in ["d/d.rf.hcl", ".rootform/dialects/orchard/d.rf.hcl"] {
            let dir = TestDir::new(&[(place, &orchard()), ("checks/p/p.rf.hcl", &pack(target))]);
            for path in [".", "checks/p/p.rf.hcl"] {
                let found = lint(&dir, path);
                assert!(
                    found.starts_with(expected) && found.is_empty() == expected.is_empty(),
                    "{target}: {found}"
                );
            }
        }
    }
}

#[test]
fn the_dialects_in_rootform_are_known_by_name() {
    let unknown = "[unlinked-reference] unknown dialect";
    let subnets_of = |name: &str| {
        formatdoc! {r#"
            concept = rf.concept.subnet
            dialects = ["{name}"]"#}
    };

    // The target, its level without and with `complete`, and the target after the fix.
    for (target, levels, fixed) in [
        ("rules = [azure.rule.subnet]".to_owned(), ["", ""], "azure.rule"),
        ("rules = [azurerm.rule.subnet]".to_owned(), ["warning", "error"], "azure.rule"),
        ("rules = [gogle.rule.subnet]".to_owned(), ["warning", "error"], "google.rule"),
        ("rules = [meadow.rule.subnet]".to_owned(), ["", "error"], "meadow.rule"),
        ("concept = rf.concept.managed-database".to_owned(), ["", ""], "rf.concept"),
        (subnets_of("aws"), ["", ""], "\"aws\""),
        (subnets_of("google-beta"), ["warning", "warning"], "[\"google\"]"),
        (subnets_of("meadow"), ["", "warning"], "\"meadow\""),
    ] {
        for (is_complete, level) in [false, true].into_iter().zip(levels) {
            let config = formatdoc! {"
                [link]
                complete = {is_complete}
            "};
            let dir = TestDir::new(&[
                ("d/d.rf.hcl", &orchard()),
                ("p/p.rf.hcl", &pack(&target)),
                ("rf-lint.toml", &config),
            ]);

            let found = lint(&dir, ".");
            assert_eq!(found.split(unknown).next(), Some(level), "{target}, {config}");

            dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", "unlinked-reference"]);
            assert!(dir.read("p/p.rf.hcl").contains(fixed), "{target}, {config}");
        }
    }
}

#[test]
fn a_rule_that_is_used_is_not_redundant() {
    let tree = indoc! {r#"
        concept "tree" {}
        rule "tree" {
        match { type = "farm_tree" }
        as = concept.tree
        }
    "#};
    let rule = |body: &str| {
        formatdoc! {r#"
            rule "a" {{
            match {{ type = "farm_a" }}
            {body}
            }}
        "#}
    };
    let link = indoc! {r#"
        contribution {
        to = rule.tree
        via = source.id
        on_null = "absent"
        on_empty = "absent"
        }"#};
    let member = indoc! {r#"
        composition {
        member "m" {
        via = source.id
        match { type = "farm_tree" }
        }
        }"#};
    let query = pack("rules = [orchard.rule.row]")
        .replace("true", "exists(contributions(orchard.rule.tree))");

    for (path, text, is_redundant) in [
        ("d/more.rf.hcl", rule(link), false),
        ("d/more.rf.hcl", rule(member), false),
        ("p/p.rf.hcl", pack("concept = orchard.concept.tree"), false),
        ("p/p.rf.hcl", pack("rules = [orchard.rule.tree]"), false),
        ("p/p.rf.hcl", query, false),
        ("p/p.rf.hcl", pack("rules = [cider.rule.tree]"), true),
    ] {
        let dir =
            TestDir::new(&[("d/d.rf.hcl", &orchard()), ("d/tree.rf.hcl", tree), (path, &text)]);
        let found = dir.rf(&["lint", "--select", "redundant-rule", "d"]).out;
        assert_eq!(found.contains("rule `tree` only assigns"), is_redundant, "{text}");
    }
}

#[test]
fn identities_of_built_in_dialects_count_whatever_their_provider_and_scope() {
    for (provider, concept, by, is_reported) in [
        ("acme/farm", "service-identity", "email", false),
        ("acme/farm", "subnet", "self_link", false),
        ("hashicorp/google", "subnet", "self_link", false),
        ("hashicorp/google", "subnet", "email", true),
    ] {
        let rule = formatdoc! {r#"
            rule "a" {{
            match {{ type = "farm_a" }}
            as = rf.concept.{concept}
            identity {{ attributes = ["key"] }}
            contribution {{
            to = rf.concept.{concept}
            via = source.id
            on_null = "absent"
            on_empty = "absent"
            match {{
            by = target.{by}
            strategy = "exact"
            }}
            }}
            }}
        "#};
        let dir = TestDir::new(&[
            ("d.rf.hcl", &dialect("own", (provider, ">= 1.0.0"), "true")),
            ("a.rf.hcl", &rule),
        ]);
        let found = dir.rf(&["lint", "--select", "unmatched-identity"]).out;
        assert_eq!(found.contains("unmatched-identity"), is_reported, "{provider}: {by}");
    }
}

#[test]
fn rules_of_two_dialects_overlap_for_any_versions_of_one_provider() {
    let farm = ("acme/farm", ">= 1.0.0");
    for (name, provider, condition, overlaps) in [
        ("cider", farm, "true", true),
        ("cider", farm, "source.size <= 10", true),
        ("cider", ("registry.terraform.io/acme/farm", "= 2.0.0"), "true", true),
        ("cider", farm, "source.size < 10", false),
        ("cider", ("acme/farm", "< 2.0.0"), "true", true),
        ("cider", ("other/farm", ">= 1.0.0"), "true", false),
        ("orchard", farm, "true", false),
    ] {
        let own = dialect(name, provider, condition);
        for place in ["a/d.rf.hcl", ".rootform/dialects/orchard/d.rf.hcl"] {
            let dir = TestDir::new(&[(place, &orchard()), ("b/d.rf.hcl", &own)]);
            for path in [".", "b"] {
                let found = lint(&dir, path);
                assert_eq!(found.lines().count(), usize::from(overlaps), "{own}");
                assert_eq!(found.contains("resources of `orchard.rule.row`"), overlaps);
            }
        }
    }
}
