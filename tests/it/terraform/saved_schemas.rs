//! `rf providers --save`, and the files that it writes.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

const SAVED: &str = ".rf/providers/example/shop/1.2.0.json";

/// Version 1 of the format, which repositories have committed.
const TEXT: &str = r#"{"format_version":"1.0","provider_schemas":{"registry.terraform.io/example/shop":{
"provider":{"block":{}},
"resource_schemas":{
"shop_shelf":{"block":{"attributes":{"description":{"optional":true,"type":["object",{"description":"string"}]}}}}
}
}}}
"#;

/// Returns the file that is saved for [`shop`]. Files without descriptions, such as [`TEXT`], are read alike.
fn text_with_descriptions() -> String {
    TEXT.replace(r#"{"optional""#, r#"{"description":"A text.","optional""#)
        .replace("]}}}}", r#"]}},"description":"Größe"}}"#)
}

fn export(source: &str, type_name: &str, attributes: &Value) -> String {
    let block =
        json!({"description": "Größe", "description_kind": "plain", "attributes": attributes});
    let schemas =
        json!({"provider": {"block": {}}, "resource_schemas": {type_name: {"block": block}}});
    json!({"format_version": "1.0", "provider_schemas": {source: schemas}}).to_string()
}

fn shop() -> String {
    let description = json!({"type": ["object", {"description": "string"}], "optional": true, "description": "A text."});
    export("registry.terraform.io/example/shop", "shop_shelf", &json!({"description": description}))
}

fn lock(source: &str, version: &str) -> String {
    formatdoc! {r#"
        provider "{source}" {{
          version = "{version}"
        }}
    "#}
}

fn module(source: &str, version: &str, code: &str) -> String {
    let name = source.rsplit('/').next().unwrap();
    formatdoc! {r#"
        terraform {{
        required_providers {{
        {name} = {{ source = "{source}", version = "{version}" }}
        }}
        }}
        {code}
    "#}
}

fn repository() -> TestDir {
    let main = module("example/shop", "~> 1.0", "resource \"shop_shelf\" \"a\" { colour = 1 }");
    TestDir::new(&[
        ("app/main.tf", &main),
        ("app/.terraform.lock.hcl", &lock("registry.terraform.io/example/shop", "1.2.0")),
    ])
}

/// Saves a release from a directory without a module.
fn save(dir: &TestDir, source: &str, version: &str, export: &str) {
    dir.write("new/.terraform.lock.hcl", lock(source, version));
    dir.pipe(&["providers", "--save", "-", "new"], export).status(0);
}

fn lint(dir: &TestDir) -> String {
    dir.rf(&["lint", "--format", "concise", "--select", "correctness,schema"]).out
}

#[test]
fn all_encodings_of_an_export_give_the_same_file() {
    let with_mark = format!("\u{feff}{}\r\n", shop());
    let utf16 =
        |bytes: fn(u16) -> [u8; 2]| with_mark.encode_utf16().flat_map(bytes).collect::<Vec<_>>();

    for bytes in [
        shop().into_bytes(),
        with_mark.clone().into_bytes(),
        utf16(u16::to_le_bytes),
        utf16(u16::to_be_bytes),
    ] {
        let dir = repository();
        dir.pipe(&["providers", "--save", "-", "app"], bytes).status(0);
        assert_eq!(dir.read(SAVED), text_with_descriptions());
    }
}

#[test]
fn a_file_is_read_after_git_or_a_formatter_has_changed_it() {
    let formatted = format!("{:#}", serde_json::from_str::<Value>(TEXT).unwrap());
    for text in [TEXT, &TEXT.replace('\n', "\r\n"), &format!("\u{feff}{TEXT}"), &formatted] {
        let dir = repository();
        dir.write(SAVED, text);
        assert!(lint(&dir).contains("error[unknown-attribute]"), "{text}");
    }
}

#[test]
fn a_damaged_file_gives_no_report_but_is_named() {
    for text in [
        "",
        &TEXT[..TEXT.len() - 5],
        &TEXT.replace("true", "tru"),
        &TEXT.replace("/shop", "/other"),
    ] {
        let dir = repository();
        dir.write(SAVED, text);
        let run = dir.rf(&["lint", "--format", "json"]).status(0);
        assert!(run.out.contains("is damaged; save it again"), "{}", run.out);
    }
}

#[test]
fn nothing_is_written_for_bad_input() {
    let escaping = "registry.terraform.io/../../shop";
    for (export, lock, message) in [
        (shop(), String::new(), "run `terraform init`"),
        (shop(), lock("example/other", "1.0.0"), "has no version of `example/shop`"),
        (shop()[..40].to_owned(), lock("example/shop", "1.0.0"), "is not provider schema JSON"),
        (export(escaping, "a", &json!({})), lock(escaping, "1.0.0"), "cannot be a path"),
    ] {
        let dir = TestDir::new(&[(".terraform.lock.hcl", &lock), ("export.json", &export)]);
        dir.rf(&["providers", "--save", "export.json"]).status(2).err_contains(&[message]);
        assert!(!dir.path(".rf").exists());
    }
}

#[test]
#[cfg(unix)]
fn links_are_not_followed() {
    let dir = repository();
    dir.write("elsewhere/providers/example/shop/1.2.0.json", TEXT);
    dir.link(".rf", "elsewhere");

    dir.pipe(&["providers", "--save", "-", "app"], shop())
        .status(2)
        .err_contains(&["`.rf` is a symlink"]);
    assert_eq!(lint(&dir), "");
}

#[test]
fn each_module_gets_the_release_that_it_uses() {
    let dir = repository();
    dir.write(SAVED, TEXT);
    let colour = json!({"colour": {"type": "number", "optional": true}});
    save(&dir, "example/shop", "1.5.0", &export("example/shop", "shop_shelf", &colour));

    for (version, is_reported) in
        [("1.1.0", true), ("1.2.0", true), ("1.3.0", false), ("1.5.0", false)]
    {
        dir.write("app/.terraform.lock.hcl", lock("example/shop", version));
        assert_eq!(lint(&dir).contains("colour"), is_reported, "{version}");
    }
}

#[test]
fn learned_rules_are_warnings_in_a_newer_release() {
    let export =
        export("hashicorp/aws", "aws_lb", &json!({"name": {"type": "string", "optional": true}}));
    let code = format!("resource \"aws_lb\" \"a\" {{ name = \"{}\" }}", "a".repeat(40));

    for (version, level) in [("6.20.0", "error"), ("6.999.0", "warning")] {
        let dir = TestDir::new(&[("main.tf", &module("hashicorp/aws", version, &code))]);
        save(&dir, "hashicorp/aws", version, &export);
        let out = lint(&dir);
        assert!(out.contains(&format!("{level}[out-of-bounds]")), "{out}");

        let has_note = dir.rf(&["lint"]).out.contains(&format!("but you use {version}"));
        assert_eq!(has_note, level == "warning", "{version}");
    }
}

#[test]
fn a_saved_copy_of_a_built_in_release_loses_no_check() {
    let code = "resource \"aws_lb\" \"a\" {\nload_balancer_type = \"netwrok\"\nsubnet = []\n}";
    let dir = TestDir::new(&[("main.tf", &module("hashicorp/aws", "5.100.0", code))]);
    let without_copy = lint(&dir);
    assert!(
        without_copy.contains("netwrok") && without_copy.contains("`subnet`"),
        "{without_copy}"
    );

    save(&dir, "hashicorp/aws", "5.100.0", &export("hashicorp/aws", "aws_lb", &json!({})));
    assert!(dir.path(".rf/providers/hashicorp/aws/5.100.0.json").exists());
    assert_eq!(lint(&dir), without_copy);
}

#[test]
fn a_saved_release_can_be_migrated_to() {
    let source = "registry.example.com/team/shop";
    let code = indoc! {r#"
        resource "shop_shelf" "a" {
          size {
            width = 2
          }
        }"#};
    let dir = TestDir::new(&[("main.tf", &module(source, "~> 1.0", code))]);
    dir.rf(&["upgrade", "--keep-constraints", "shop=2"])
        .status(2)
        .err_contains(&["rf providers --save"]);

    let size = json!({"nesting_mode": "single", "attributes": {"width": {"type": "number", "optional": true}}});
    save(
        &dir,
        source,
        "2.1.0",
        &export(source, "shop_shelf", &json!({"size": {"nested_type": size, "optional": true}})),
    );
    assert!(dir.path(".rf/providers/registry.example.com/team/shop/2.1.0.json").exists());

    dir.rf(&["upgrade", "--keep-constraints", "shop=2"]).status(0);
    assert!(dir.read("main.tf").contains("size = {"));
}
