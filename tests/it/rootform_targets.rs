//! Tests of Rootform policies that can never pass, and of dialects that cannot be used together.

use crate::program::TestDir;

/// Returns a dialect with one rule, `row`, which has this `where` condition.
fn dialect(name: &str, provider: (&str, &str), condition: &str) -> String {
    let (address, versions) = provider;
    format!(
        "dialect \"{name}\" {{\nversion = \"1.0.0\"\nprovider \"{address}\" {{\nversion = \"{versions}\"\n}}\n}}\n\
         concept \"idle\" {{}}\n\
         rule \"row\" {{\nmatch {{\ntype = \"farm_row\"\nwhere = {condition}\n}}\nas = rf.concept.subnet\n}}\n"
    )
}

fn orchard() -> String {
    dialect("orchard", ("acme/farm", ">= 2.0.0"), "source.size >= 10")
}

fn pack(target: &str) -> String {
    format!(
        "policy_pack \"p\" {{\nversion = \"1.0.0\"\n}}\n\
         policy \"a\" {{\ntarget {{\n{target}\n}}\nassert = true\nmessage = \"m\"\n}}\n"
    )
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
        ("concept = rf.concept.subnet\ndialects = [\"orchrad\"]", "warning[unlinked-reference]"),
        ("concept = rf.concept.subnet\ndialects = [\"orchard\", \"orchard2\"]", ""),
        ("concept = orchard.concept.idle", "warning[contradictory-target] no rule of `orchard`"),
        (
            "concept = meadow.concept.c\ndialects = [\"orchard\"]",
            "warning[contradictory-target] only",
        ),
        (&format!("{database}\ndialects = [\"orchard\"]"), "warning[contradictory-target] no rule"),
        (&format!("{database}\ndialects = [\"orchard\", \"meadow\"]"), ""),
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
fn concept_that_no_dialect_assigns_is_reported_if_all_are_known() {
    let pack = pack("concept = rf.concept.managed-database");
    let config = ("rf-lint.toml", "[link]\ncomplete = true\n");
    let dir = TestDir::new(&[("d/d.rf.hcl", &orchard()), ("p/p.rf.hcl", &pack), config]);
    assert!(lint(&dir, ".").starts_with("warning[contradictory-target]"));
}

#[test]
fn rules_of_two_dialects_overlap_for_one_version_of_one_provider() {
    let farm = ("acme/farm", ">= 1.0.0");
    for (name, provider, condition, overlaps) in [
        ("cider", farm, "true", true),
        ("cider", farm, "source.size <= 10", true),
        ("cider", ("registry.terraform.io/acme/farm", "= 2.0.0"), "true", true),
        ("cider", farm, "source.size < 10", false),
        ("cider", ("acme/farm", "< 2.0.0"), "true", false),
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
