//! Tests of dialects against the schemas of their providers.

use crate::helpers::program::TestDir;

const EXPORT: &str = r#"{"format_version": "1.0", "provider_schemas": {"registry.opentofu.org/acme/shop": {
  "provider": {"block": {"attributes": {"host": {"type": "string"}}}},
  "resource_schemas": {
    "shop_disk": {"block": {"attributes": {"zone": {"type": "string"}}}},
    "shop_vm": {"block": {
      "attributes": {
        "name": {"type": "string"}, "size": {"type": "number"}, "on": {"type": "bool"},
        "any": {"type": "dynamic"}, "ids": {"type": ["set", "string"]},
        "tags": {"type": ["map", "string"]}, "grid": {"type": ["list", ["list", "string"]]},
        "keys": {"type": ["object", {"first": "string"}], "sensitive": true}},
      "block_types": {
        "net": {"nesting_mode": "list", "max_items": 1, "block": {"attributes": {"id": {"type": "string"}}}},
        "boot": {"nesting_mode": "single", "block": {"attributes": {"id": {"type": "string"}}}}}}}}}}}"#;

const SHOP: &[(&str, &str)] = &[("acme/shop", ">= 1.0.0")];

fn dialect(providers: &[(&str, &str)]) -> TestDir {
    let block = |(source, version): &(&str, &str)| {
        format!("provider \"{source}\" {{ version = \"{version}\" }}\n")
    };
    let blocks: String = providers.iter().map(block).collect();
    TestDir::new(&[
        ("d.rf.hcl", &format!("dialect \"d\" {{\nversion = \"1.0.0\"\n{blocks}}}\n")),
        ("rf-lint.toml", "[terraform]\nprovider-schemas = [\"shop.json\"]\n"),
        ("shop.json", EXPORT),
        ("rootform.lock", r#"{"excluded_owners": ["aws"]}"#),
    ])
}

/// Checks that a rule has one warning with the `expected` text, or none if that is empty.
fn check(dir: &TestDir, of_type: &str, matching: &str, body: &str, expected: &str) {
    let rule = format!(
        "rule \"r\" {{\nmatch {{\ntype = \"{of_type}\"\n{matching}\n}}\nas = rf.concept.virtual-network\n{body}\n}}\n"
    );
    dir.write("r.rf.hcl", &rule);
    let out = dir.rf(&["lint", "--format", "concise", "r.rf.hcl"]).status(0).out;
    assert!(
        out.contains(expected) && out.lines().count() == expected.lines().count(),
        "{rule}{out}"
    );
}

#[test]
fn conditions_need_paths_of_the_same_type() {
    let dir = dialect(SHOP);
    for (test, expected) in [
        ("source.tags.team == source.net[0].id && source.boot.id == source.ids[7]", ""),
        ("source.any[0].x > source.size", ""),
        ("source.id == 1", "unknown attribute `id` in `shop_vm` (acme/shop in shop.json)"),
        ("source.net[1].id == 1", "at most 1 item"),
        ("source.net . id == 1", "needs an index"),
        ("source.boot[0].id == 1", "is an object and cannot have an index"),
        ("source.tags[0] == 1", "is a map of strings and cannot"),
        ("source.name.x == 1", "has no attributes"),
        ("1 < source.name", "expected a number, but `name` is a string"),
        ("source.name == source.on", "expected a string, but `on` is a boolean"),
        ("source.ids == source.name", "`ids` is a set of strings"),
        ("source.keys.first == source.name", "is sensitive"),
    ] {
        check(&dir, "shop_vm", &format!("where = {test}"), "", expected);
    }
}

#[test]
fn links_need_strings_or_numbers() {
    let dir = dialect(SHOP);
    for (paths, expected) in [
        ("source.ids source.size source.any source.grid[0] source.keys.first provider.host", ""),
        ("source.on source.tags source.grid source.net source.boot", "VIA_VALUE_SHAPE"),
        ("source.host provider.name", "EMISSION_PATH_UNDEFINED"),
    ] {
        for via in paths.split(' ') {
            let link = format!(
                "contribution {{\nto = rf.concept.subnet\nvia = {via}\non_null = \"absent\"\non_empty = \"absent\"\n}}"
            );
            check(&dir, "shop_vm", "", &link, expected);
        }
    }
    check(&dir, "shop_vm", "", "endpoint { attributes = [\"keys\", \"on\"] }", "");
}

#[test]
fn members_read_their_own_type_or_an_earlier_one() {
    let member = |name, via, path| {
        format!(
            "member \"{name}\" {{\nvia = {via}\nmatch {{\ntype = \"shop_disk\"\nwhere = source.{path} == \"\"\n}}\n}}\n"
        )
    };
    for (via, path, expected) in [
        ("member.a.zone", "zone", ""),
        ("member.a.name", "zone", "`name` in `shop_disk`"),
        ("source.zone", "zone", "`zone` in `shop_vm`"),
        ("source.name", "name", "`name` in `shop_disk`"),
    ] {
        let members = member("a", "source.name", "zone") + &member("b", via, path);
        check(&dialect(SHOP), "shop_vm", "", &format!("composition {{\n{members}}}"), expected);
    }
}

#[test]
fn names_that_may_exist_in_another_version_or_provider_are_accepted() {
    let newer = dialect(&[("hashicorp/aws", "= 6.999.0")]);
    check(&newer, "aws_quantum_network", "where = source.a == 1", "", "");
    check(&newer, "aws_vpc", "where = source.quantum == 1", "", "");
    check(&newer, "aws_vpc", "where = source.cidr_blok == 1", "", "(hashicorp/aws 6.");
    check(&newer, "aws_subnte", "", "", "unknown resource type");
    check(&dialect(&[SHOP[0], ("acme/shop-beta", "= 1.0.0")]), "shop_vms", "", "", "");
    let two = dialect(&[SHOP[0], ("acme/mall", "= 1.0.0")]);
    check(&two, "store_vm", "", "", "");
    check(&two, "shop_vm", "kind = \"data\"", "", "unknown data source");
}

#[test]
fn a_newer_major_version_is_only_checked_for_misspellings() {
    let newer = dialect(&[("hashicorp/aws", "= 99.0.0")]);
    check(&newer, "aws_subnte", "", "", "unknown resource type");
    check(&newer, "aws_vpc", "where = source.cidr_blok == 1", "", "unknown attribute `cidr_blok`");

    // All of this is wrong in the newest known version.
    check(&newer, "aws_opsworks_stack", "", "", "");
    check(&newer, "aws_caller_identity", "", "", "");
    check(&newer, "aws_vpc", "where = source.cidr_block == 1", "", "");
    check(&newer, "aws_vpc", "where = source.cidr_block[0].a == 1", "", "");

    check(&dialect(&[("hashicorp/aws", "= 1.0.0")]), "aws_subnte", "", "", "");
}

#[test]
fn fixes_keep_json_valid() {
    let rule = |test| {
        format!(
            r#"{{"rule": {{"r": {{"as": "${{rf.concept.subnet}}", "match": {{"type": "shop_vm", "where": "${{{test}}}"}}}}}}}}"#
        )
    };
    let dir = dialect(SHOP);
    dir.write("r.rf.json", rule(r#"source.on == \"true\" && source.nett.id == 1"#));
    dir.rf(&["lint", "--fix", "--unsafe-fixes"]).status(0).out("");
    assert_eq!(dir.read("r.rf.json"), rule(r#"source.on == true && source.net[0].id == \"1\""#));
}

#[test]
fn fixes_do_not_replace_a_mistake_with_another() {
    let rule = |test, identity, endpoint| {
        format!(
            "rule \"r\" {{\nmatch {{\ntype = \"shop_vm\"\nwhere = {test} || source.tags[0] == 1\n}}\n\
             as = rf.concept.subnet\nidentity {{ attributes = [\"name\", \"{identity}\"] }}\n\
             endpoint {{ attributes = [\"{endpoint}\"] }}\n}}\n"
        )
    };
    for repeated in ["namee", "name[0]"] {
        let dir = dialect(SHOP);
        dir.write("r.rf.hcl", rule("source.boot[0].id == 1e2", repeated, repeated));
        dir.rf(&["lint", "--fix", "--unsafe-fixes"]).status(0);
        assert_eq!(dir.read("r.rf.hcl"), rule("source.boot.id == \"100\"", repeated, "name"));
    }
}

#[test]
fn rules_for_an_impossible_type_do_not_overlap() {
    let dir = dialect(SHOP);
    dir.write("a.rf.hcl", "rule \"a\" {\nmatch { type = \"shop_*\" }\nas = rf.concept.subnet\n}\n");
    check(&dir, "shop_*", "", "", "unknown-match-type");
}
