//! Checks that the tests reuse the build of the program, and checks the dependencies against `deny.toml`, like
//! `cargo deny`, but without that program and without network access.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

/// Returns the output of a command of cargo for this package.
fn cargo(args: &[&str]) -> String {
    let output = Command::new(env!("CARGO"))
        .args(args)
        .args(["--locked", "--offline", "--color=never"])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("it is UTF-8")
}

#[test]
#[cfg_attr(
    all(windows, target_env = "gnu"),
    ignore = "this target is tested in Wine, which cannot run the host's cargo"
)]
fn the_tests_do_not_compile_the_library_again() {
    // A crate can be built twice, for the program and for a macro. Its depth tells the two apart.
    let crates_with_features = |edges| -> BTreeSet<String> {
        let tree = cargo(&[
            "tree",
            "--edges",
            edges,
            "--no-dedupe",
            "--prefix=depth",
            "--format= {p} {f}",
        ]);
        tree.lines().map(str::to_owned).collect()
    };
    let [for_program, for_tests] = ["normal,build", "normal,build,dev"].map(crates_with_features);

    let changed: Vec<_> = for_program.difference(&for_tests).collect();
    assert!(
        changed.is_empty(),
        "a dev-dependency adds features to these; add them to `Cargo.toml`: {changed:#?}"
    );
    assert_eq!(read_toml("Cargo.toml")["profile"].get("test"), None);
}

/// Later versions bring tables for international domain names, which the URLs of files do not need. A pin in
/// `Cargo.toml` would take these tables from all users of the library.
#[test]
fn only_the_lock_file_selects_the_small_idna_adapter() {
    let lock = read_toml("Cargo.lock");
    let packages = lock["package"].as_array().unwrap();
    let adapter = packages.iter().find(|package| package["name"].as_str() == Some("idna_adapter"));

    let version = adapter.unwrap()["version"].as_str();
    assert_eq!(version, Some("1.0.0"), "run `cargo update idna_adapter --precise 1.0.0`");
    assert!(!format!("{:?}", read_toml("Cargo.toml")).contains("idna_adapter"));
}

/// Returns the dependencies for all platforms, with their licenses.
fn packages() -> Vec<Value> {
    let metadata = cargo(&["metadata", "--format-version", "1"]);
    let metadata: Value = serde_json::from_str(&metadata).expect("it is JSON");
    metadata["packages"].as_array().expect("it is a list").clone()
}

/// Reads a TOML file of the package.
fn read_toml(name: &str) -> toml::Table {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    fs::read_to_string(path).expect("it is there").parse().expect("it is TOML")
}

fn strings(value: &toml::Value) -> Vec<&str> {
    value.as_array().expect("a list").iter().map(|v| v.as_str().expect("a string")).collect()
}

/// Checks whether the `allowed` licenses satisfy a license expression. Old expressions use `/`
/// instead of `OR`.
fn is_met(expression: &str, allowed: &[&str]) -> bool {
    let spaced = expression.replace('(', " ( ").replace(')', " ) ").replace('/', " OR ");
    let words: Vec<&str> = spaced.split_whitespace().collect();
    let mut at = 0;
    let met = any(&words, &mut at, allowed);
    assert_eq!(at, words.len(), "{expression} is not a license expression");
    met
}

fn any(words: &[&str], at: &mut usize, allowed: &[&str]) -> bool {
    let mut met = all(words, at, allowed);
    while words.get(*at) == Some(&"OR") {
        *at += 1;
        met |= all(words, at, allowed);
    }
    met
}

fn all(words: &[&str], at: &mut usize, allowed: &[&str]) -> bool {
    let mut met = one(words, at, allowed);
    while words.get(*at) == Some(&"AND") {
        *at += 1;
        met &= one(words, at, allowed);
    }
    met
}

fn one(words: &[&str], at: &mut usize, allowed: &[&str]) -> bool {
    let word = words[*at];
    *at += 1;
    if word == "(" {
        let met = any(words, at, allowed);
        assert_eq!(words[*at], ")");
        *at += 1;
        return met;
    }
    if words.get(*at) == Some(&"WITH") {
        // A license with an exception is a different license.
        *at += 2;
        return false;
    }
    allowed.contains(&word)
}

#[test]
fn license_expressions_are_parsed() {
    let met = |expression| is_met(expression, &["MIT", "Unicode-3.0"]);
    assert!(met("MIT") && met("Apache-2.0 OR MIT") && met("Apache-2.0/MIT"));
    assert!(met("(MIT OR Apache-2.0) AND Unicode-3.0"));
    assert!(!met("Apache-2.0") && !met("MIT AND Apache-2.0") && !met("MIT WITH exception"));
}

#[test]
#[ignore = "needs the crates of all platforms, which `cargo fetch` downloads"]
fn dependencies_have_allowed_licenses_and_versions() {
    let rules = read_toml("deny.toml");
    let allowed = strings(&rules["licenses"]["allow"]);
    for package in packages() {
        let (name, license) = (&package["name"], &package["license"]);
        assert!(is_met(license.as_str().unwrap_or_default(), &allowed), "{name}: {license}");
        if name == env!("CARGO_PKG_NAME") {
            for dependency in package["dependencies"].as_array().expect("a list") {
                assert_ne!(dependency["req"], "*", "{}", dependency["name"]);
            }
        }
    }
    let registries = strings(&rules["sources"]["allow-registry"]);
    let skipped: Vec<&str> = rules["bans"]["skip"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|skip| skip["crate"].as_str().expect("a string"))
        .collect();
    // Unlike the metadata, the lock file always contains the dependencies for all platforms.
    let lock = read_toml("Cargo.lock");
    let mut versions: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    let mut locked = Vec::new();
    for package in lock["package"].as_array().expect("a list") {
        let text = |key: &str| package.get(key).and_then(toml::Value::as_str).unwrap_or_default();
        let (name, version, source) = (text("name"), text("version"), text("source"));
        if name == env!("CARGO_PKG_NAME") {
            continue;
        }
        let registry = source.strip_prefix("registry+").unwrap_or_default();
        assert!(registries.contains(&registry), "{name} is from {source:?}");
        let full = format!("{name}@{version}");
        if !skipped.contains(&full.as_str()) {
            versions.entry(name).or_default().push(version);
        }
        locked.push(full);
    }
    for (name, versions) in versions {
        assert_eq!(versions.len(), 1, "there are several versions of {name}: {versions:?}");
    }
    for skip in skipped {
        assert!(locked.iter().any(|full| full == skip), "{skip} is not a dependency any more");
    }
}
