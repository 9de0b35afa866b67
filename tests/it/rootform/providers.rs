//! Tests of dialects against the schemas of their providers.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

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
        (
            "d.rf.hcl",
            &formatdoc! {r#"
                dialect "d" {{
                version = "1.0.0"
                {blocks}}}
            "#},
        ),
        (
            "rf-lint.toml",
            indoc! {r#"
                [terraform]
                provider-schemas = ["shop.json"]
            "#},
        ),
        ("shop.json", EXPORT),
        (
            "rootform.lock",
            r#"{"format_version": "1", "dialects": [], "policy_packs": [], "excluded_owners": ["aws"], "replacements": []}"#,
        ),
    ])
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
