//! Checks against the schemas of providers, the choice of their versions, and exports.

use crate::helpers::mdtest::{variants_of, with_newest_releases};
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

/// A misspelled name, a name that no version has, and one that version 6 has removed.
const PROBE: &str = indoc! {r#"
    resource "aws_eip" "a" {
      domaln = 1
      novelty = 1
      vpc = null
    }
"#};

fn requiring(source: &str, version: &str) -> String {
    let name = source.rsplit('/').next().unwrap().to_lowercase();
    formatdoc! {r#"
        terraform {{
          required_providers {{
            {name} = {{ source = "{source}", version = "{version}" }}
          }}
        }}
    "#}
}

fn pinned(version: &str, main: &str) -> TestDir {
    TestDir::new(&[("main.tf", main), ("versions.tf", &requiring("hashicorp/aws", version))])
}

fn lock(version: &str) -> String {
    formatdoc! {r#"
        provider "registry.opentofu.org/hashicorp/aws" {{
          version = "{version}"
        }}
    "#}
}

fn lint(dir: &TestDir, args: &[&str]) -> String {
    let lints = "correctness,schema,deprecated-attribute,deprecated-block";
    let run = dir.rf(&[&["lint", "--format", "concise", "--select", lints], args].concat());
    assert!(matches!(run.status, Some(0 | 1)), "{}", run.err);
    run.out
}

/// Returns the line and the level with the lint of each diagnostic.
fn found(dir: &TestDir, args: &[&str]) -> Vec<(usize, String)> {
    let pattern = regex::Regex::new(r"(?m)^\S+:(\d+):\d+: (\w+\[[\w-]+\])").unwrap();
    pattern
        .captures_iter(&lint(dir, args))
        .map(|it| (it[1].parse().unwrap(), it[2].to_owned()))
        .collect()
}

/// Returns the level and the line of each diagnostic, as in `error in line 2, warning in line 4`.
fn levels(dir: &TestDir, args: &[&str]) -> String {
    let all: Vec<_> = found(dir, args)
        .iter()
        .map(|(line, text)| {
            let level = if text.starts_with("error") { "error" } else { "warning" };
            format!("{level} in line {line}")
        })
        .collect();
    all.join(", ")
}

#[test]
fn each_release_of_the_three_clouds_has_rules() {
    let page = include_str!("../../../docs/provider-schemas.md");
    for line in include_str!("../../../src/providers/releases.txt").lines() {
        let (name, versions) = line.split_once(' ').unwrap();
        let row = format!("| `{name}` | {} |", versions.replace(' ', ", "));
        assert!(page.contains(&row), "run `.ci/generate`: the manual lacks {row}");
        let (resource, argument) = match name {
            "aws" => ("aws_vpc", "instance_tenancy"),
            "azurerm" => ("azurerm_public_ip", "allocation_method"),
            "google" => ("google_compute_address", "address_type"),
            _ => continue,
        };
        let text = format!("resource \"{resource}\" \"a\" {{ {argument} = \"wrong\" }}\n");
        // The oldest major version has none.
        for version in versions.split(' ').skip(2) {
            let pin = requiring(&format!("hashicorp/{name}"), version);
            let dir = TestDir::new(&[("main.tf", &text), ("versions.tf", &pin)]);
            assert!(lint(&dir, &[]).contains("error[value-not-permitted]"), "{name} {version}");
        }
    }
}

#[test]
fn a_schema_that_may_be_outdated_only_causes_errors_for_shapes_and_obvious_typos() {
    let more = indoc! {r#"
        terraform {
          backend "local" {}
        }
        data "aws_subnets" "a" {}
        data "aws_ssm_parameter" "a" { name = "a" }
        resource "aws_vpc" "ids" { for_each = data.aws_subnets.a.ids }
        output "secret" { value = data.aws_ssm_parameter.a.value }
    "#};
    assert_eq!(levels(&pinned("6.46.0", more), &[]), "error in line 6, error in line 7");
    let sample = variants_of("providers/schemas - Each mistake is reported once")[0];
    let text = sample.files["main.tf"].text.replace("version = \"", "version = \">= ") + more;
    let out = lint(&TestDir::new(&[("main.tf", &text)]), &[]);
    let errors: Vec<&str> = out.lines().filter(|line| line.contains("error[")).collect();
    let causes =
        ["`nmae`", "found a list", "found an object", "found the attribute", "found the block"];
    assert!(out.lines().count() > 30 && errors.len() == causes.len(), "{out}");
    assert!(errors.iter().zip(causes).all(|(error, cause)| error.contains(cause)), "{out}");
}

#[test]
fn a_range_has_errors_exactly_if_it_ends_within_one_built_in_major() {
    let newest: u32 = with_newest_releases("<aws 6>").split('.').nth(1).unwrap().parse().unwrap();
    let versions =
        [(4, 9), (5, 0), (5, 100), (5, 101), (6, 0), (6, newest), (6, newest + 1), (7, 0)];
    let ranges = versions.iter().flat_map(|low| versions.iter().map(move |high| (*low, *high)));
    let dir = TestDir::new(&[]);
    for (at, (low, high)) in ranges.clone().enumerate() {
        let range = format!(">= {}.{}, <= {}.{}", low.0, low.1, high.0, high.1);
        dir.write(&format!("m{at}/main.tf"), PROBE.to_owned() + &requiring("aws", &range));
    }
    let out = lint(&dir, &[]);
    for (at, (low, high)) in ranges.enumerate() {
        let is_known = low.0 == high.0 && high <= (6, newest);
        let has_error = out.contains(&format!("m{at}/main.tf:2:3: error"));
        assert_eq!(has_error, low <= high && is_known, "{low:?} to {high:?}");
    }
}

#[test]
fn lock_files_callers_and_siblings_decide() {
    let calls = indoc! {r#"
        module "a" { source = "../a" }
        module "b" { source = "../b" }
    "#};
    let dir = TestDir::new(&[
        (".git/HEAD", ""),
        ("a/main.tf", PROBE),
        ("b/main.tf", ""),
        ("root/main.tf", calls),
    ]);
    for (path, text, expected) in [
        ("b/main.tf", requiring("aws", "~> 2.0"), ""),
        ("b/main.tf", requiring("aws", ">= 4.0"), "warning in line 2, warning in line 3"),
        ("root/.terraform.lock.hcl", lock("6.999.0"), "warning in line 2, warning in line 4"),
        (
            "a/.terraform.lock.hcl",
            lock("6.1.0"),
            "warning in line 2, warning in line 3, warning in line 4",
        ),
        (
            "root/.terraform.lock.hcl",
            lock("6.46.0"),
            "error in line 2, error in line 3, error in line 4",
        ),
        (
            "other/main.tf",
            requiring("aws", "5.100.0") + calls,
            "warning in line 2, warning in line 3, warning in line 4",
        ),
    ] {
        dir.write(path, text);
        assert_eq!(levels(&dir, &["a/main.tf"]), expected, "{path}");
    }
}

#[test]
fn an_upgrade_names_what_was_removed() {
    let dir = pinned(
        "~> 4.0",
        indoc! {r#"
            resource "aws_eip" "a" { vpc = true }
            resource "aws_opsworks_stack" "a" {}
            locals { a = aws_eip.a.vpc }
        "#},
    );
    let out = lint(&dir, &["--provider-version", "aws=6"]);
    assert_eq!(out.matches(": removed in version 6").count(), 3, "{out}");
    for (value, message) in
        [("aws=9", "5.100.0 and <aws 6>"), ("asw=6", "this provider"), ("aws", "`aws=6`")]
    {
        let message = with_newest_releases(message);
        dir.rf(&["lint", "--provider-version", value]).status(2).err_contains(&[&message]);
    }
}

#[test]
fn json_has_the_same_checks() {
    let dir = pinned("6.46.0", "");
    let write = |rule: &str, flag: Value| {
        let resources = json!({"resource": {
            "aws_security_group": {"a": {"//": 1, "count": 1, "tags": {"dynamic": "a"}, "ingress": [], "timeouts": null, "revoke_rules_on_delete": flag}},
            "aws_s3_bucket_ownership_controls": {"a": [{"bucket": "a", "dynamic": {"rule": {"for_each": [1], "content": {rule: "ObjectWriter"}}}}]},
        }});
        dir.write("a.tf.json", resources.to_string());
    };
    write("object_ownership", json!("${1 > 0}"));
    assert_eq!(lint(&dir, &[]), "");
    write("object_ownershp", json!({}));
    assert_eq!(levels(&dir, &[]), "error in line 1, error in line 1");
}

/// Returns a module with an export of the provider `acme/shop`.
fn exported(main: &str) -> TestDir {
    let old = |message| json!({"type": "string", "optional": true, "deprecated": true, "deprecation_message": message});
    let port = json!({"port": {"type": "number", "required": true}, "host": {"type": "string", "optional": true}});
    let export = json!({"format_version": "1.0", "provider_schemas": {
        "registry.terraform.io/hashicorp/aws": {"resource_schemas": {"aws_eip": {"block": {"attributes": {"novelty": {"type": "number", "optional": true}}}}}},
        "registry.terraform.io/acme/shop": {"resource_schemas": {
            "shop_old": {"block": old("Use shop_item instead.")},
            "shop_item": {"block": {
                "attributes": {
                    "title": {"type": "string", "optional": true},
                    "name": old("Use `title` instead."),
                    "note": old("Do not use title instead."),
                    "pin": {"type": "number", "optional": true, "sensitive": true},
                    "ports": {"optional": true, "nested_type": {"nesting_mode": "list", "attributes": port}},
                },
                "block_types": {"site": {"nesting_mode": "map", "block": {"attributes": port}}},
            }},
        }},
    }});
    let config = indoc! {r#"
        [terraform]
        provider-schemas = "export.json"
    "#};
    TestDir::new(&[
        ("m/main.tf", main),
        ("m/v.tf", &requiring("acme/shop", ">= 1")),
        ("export.json", &export.to_string()),
        ("rf-lint.toml", config),
    ])
}

#[test]
fn exports_take_precedence() {
    let dir = exported(PROBE);
    assert_eq!(levels(&dir, &[]), "error in line 2, error in line 4");
    assert_eq!(levels(&dir, &["--no-config"]), "warning in line 2, warning in line 3");
    assert_eq!(levels(&dir, &["--no-config", "--no-builtin-providers"]), "");
    dir.write("rf-lint.toml", "terraform.builtin-providers = false\n");
    assert_eq!(levels(&dir, &[]), "");
    assert_eq!(
        levels(&dir, &["--provider-schemas", "export.json"]),
        "error in line 2, error in line 4"
    );
}

#[test]
fn an_export_that_replaces_rules_is_listed() {
    let listed = |main: &str| {
        exported(main).rf(&["lint", "--format", "json"]).out.contains("exported schemas")
    };
    assert!(listed(PROBE));
    assert!(!listed("resource \"shop_item\" \"a\" {}\n"));
}

#[test]
fn nested_attributes_and_labeled_blocks() {
    for (item, expected) in [
        ("ports = [{ port = 1 }]", ""),
        ("ports = [{ host = 1 }]", "error in line 2"),
        ("ports { port = 1 }", "error in line 2"),
        ("site \"a\" { port = 1 }", ""),
        ("site { port = 1 }", "error in line 2"),
    ] {
        let dir = exported(&formatdoc! {r#"
            resource "shop_item" "a" {{
              {item}
            }}
        "#});
        assert_eq!(levels(&dir, &[]), expected, "{item}");
    }
}

#[test]
fn the_text_of_a_deprecation_gives_no_fix() {
    let kept = indoc! {r#"
        resource "shop_old" "a" {}
        resource "shop_item" "b" { note = 1 }
        resource "shop_item" "c" {
          name  = 1
          title = 1
        }
    "#};
    let renamed = "resource \"shop_item\" \"a\" { name = shop_item.b.name }\n";
    let dir = exported(&[kept, renamed].concat());
    assert!(lint(&dir, &["--fix"]).contains("`shop_old` is deprecated: use `shop_item` instead"));
    assert!(lint(&dir, &["--fix", "--unsafe-fixes"]).contains("use `title` instead"));
    assert_eq!(dir.read("m/main.tf"), [kept, renamed].concat());
}

#[test]
fn sensitive_arguments_are_hidden() {
    let dir = exported(indoc! {r#"
        resource "shop_item" "a" {
          pin = "hunter2"
          titel = 1
        }
        resource "shop_item" "b" { pinn = "hunter2" }
    "#});
    for format in ["text", "json", "sarif"] {
        let out = dir.rf(&["lint", "--format", format]).status(1).out;
        assert!(out.contains("titel") && !out.contains("hunter2"), "{out}");
    }
}

#[test]
fn a_broken_export_is_one_error() {
    let dir = exported("");
    let whole = dir.read("export.json");
    let others =
        ["[]", "{}", r#"{"format_version": "2.0"}"#, r#"{"format_version": "1.0", "valid": true}"#];
    for text in (0..whole.len()).step_by(150).map(|end| &whole[..end]).chain(others) {
        dir.write("export.json", text);
        let run =
            dir.rf(&["lint"]).status(2).out("").err_contains(&["`export.json` is not the output"]);
        assert_eq!(run.err.lines().count(), 1);
    }
    dir.rf(&["fmt"]).status(0);
    dir.rf(&["lint", "--no-config", "--provider-schemas", "none.json"])
        .status(2)
        .err_contains(&["none.json"]);
}

#[test]
fn the_providers_in_use_are_listed() {
    let dir = exported(indoc! {r#"
        provider "google" { version = "~> 3.0" }
        provider "nomad" {}
        resource "null_resource" "a" {}
    "#});
    dir.rf(&["providers"]).status(0).out(&with_newest_releases("provider          version  modules  schema
acme/shop         >= 1           1  in \
         export.json
hashicorp/google  ~> 3.0         1  no built-in schema for this version, only for 4.84.0, 5.42.0, 6.49.2, <google 7> and <google 8>
hashicorp/nomad   any            1  no built-in schema for this provider
hashicorp/null    any            1  <null 3> (might not match your version, so most problems are only warnings)
"));
    let rows: Value =
        serde_json::from_str(&dir.rf(&["providers", "--format", "json"]).out).unwrap();
    assert_eq!(rows[0]["directories"], json!(["m"]));
}

#[test]
fn a_variant_is_listed_with_the_provider_whose_schema_it_has() {
    let dir = TestDir::new(&[("main.tf", &requiring("hashicorp/google-beta", "7.33.0"))]);
    let out = dir.rf(&["providers"]).out;
    assert!(out.contains("  7.33.0 from hashicorp/google ("), "{out}");
}

#[test]
fn long_addresses_and_constraints_are_aligned() {
    let dir = pinned(">= 6.1.0, != 6.2.0, != 6.3.0, != 6.4.0, != 6.5.0", PROBE);
    dir.write("m/v.tf", requiring("registry.example.com/platform-engineering/shop", "1.0.0"));
    dir.write("m/main.tf", "provider \"shop\" {}\n");
    let out = dir.rf(&["providers"]).status(0).out;
    let counts: Vec<_> = out.lines().skip(1).map(|line| line.find(" 1  ")).collect();
    assert_eq!(counts, [out.find("es  schema"); 2], "{out}");
}

#[test]
fn messages_name_the_releases_that_they_are_based_on() {
    let main = indoc! {r#"
        resource "aws_s3_bucket" "a" {
          buckte = 1
          acl = "private"
        }
    "#};
    let out = lint(&pinned("~> 6.0.0", main), &[]);
    let versions: Vec<_> =
        out.lines().filter_map(|it| it.split("(hashicorp/aws ").nth(1)).collect();
    assert_eq!(versions, ["6.0.0 and 6.46.0)", "6.46.0)"], "{out}");
}

#[test]
fn a_missing_lock_file_is_noted_once() {
    let resources = "resource \"random_pet\" \"a\" {}\nresource \"time_static\" \"a\" {}\n";
    let dir = TestDir::new(&[("dev/main.tf", resources), ("prod/main.tf", resources)]);

    for (format, expected) in [("text", 1), ("json", 4)] {
        let out = dir.rf(&["lint", "--format", format]).out;
        assert_eq!(out.matches("has no locked version").count(), expected, "{out}");
    }
}
