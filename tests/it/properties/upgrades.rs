//! An upgrade that is narrowed or interrupted, and then run again, gives the files of one whole run.

use crate::helpers::program::TestDir;
use crate::helpers::properties::config;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::fs;

/// Each module with the modules that it calls.
const MODULES: [(&str, &[&str]); 4] =
    [("dev", &["app"]), ("live", &["app", "gate"]), ("app", &[]), ("gate", &[])];

/// Code without a change, with a default that changes, and with a name that only the new version has.
const CODE: [&str; 3] = [
    indoc! {r#"
        resource "azurerm_resource_group" "a" {
          name     = "a"
          location = "westeurope"
        }
    "#},
    indoc! {r#"
        resource "azurerm_public_ip" "a" {
          name                = "a"
          location            = "westeurope"
          resource_group_name = "a"
          allocation_method   = "Static"
        }
    "#},
    indoc! {r#"
        provider "azurerm" {
          skip_provider_registration = true
          features {}
        }
    "#},
];

/// What happens to a module in the first run.
#[derive(Clone, Copy, Debug)]
enum Mishap {
    NotNamed,
    Excluded,
    NotReadable,
    NotWritable,
}

/// Generates the files of all modules. The roots have a constraint, and the others may have one.
fn repository() -> impl Strategy<Value = Vec<(String, String)>> {
    let module =
        (select(&CODE), select(&["~> 3.100", "3.117.0", ">= 3.100, < 4.0"]), any::<bool>());
    proptest::array::uniform4(module).prop_map(|choices| {
        let mut files = Vec::new();
        for ((name, called), (code, version, has_constraint)) in MODULES.into_iter().zip(choices) {
            let calls = called.iter().map(|name| {
                formatdoc! {r#"
                    module "{name}" {{
                      source = "../{name}"
                    }}
                "#}
            });
            let constraint = formatdoc! {r#"
                terraform {{
                  required_providers {{
                    azurerm = {{ version = "{version}" }}
                  }}
                }}
            "#};
            let constraint = (has_constraint || !called.is_empty()).then_some(constraint);

            files.push((format!("{name}/main.tf"), code.to_owned()));
            files.push((format!("{name}/base.tf"), constraint.into_iter().chain(calls).collect()));
        }
        files
    })
}

/// Runs an upgrade in which a mishap befalls the `main.tf` of some modules, and then repairs that.
fn upgrade_with(mishap: Mishap, modules: &[&str], dir: &TestDir) {
    let paths: Vec<String> = modules.iter().map(|name| format!("{name}/main.tf")).collect();
    let before: Vec<_> = paths.iter().map(|path| dir.read(path)).collect();
    let links = dir.path(".git/links");
    fs::create_dir(&links).unwrap();

    let mut args = vec!["upgrade", "azurerm=4"];
    args.extend(MODULES.map(|(name, _)| name));
    for (path, name) in paths.iter().zip(modules) {
        match mishap {
            Mishap::NotNamed => args.retain(|argument| !modules.contains(argument)),
            Mishap::Excluded => args.extend(["--exclude", path]),
            Mishap::NotReadable => dir.write(path, b"\xff\xfea\0"),
            // Even root does not replace a file with a second hard link.
            Mishap::NotWritable => fs::hard_link(dir.path(path), links.join(name)).unwrap(),
        }
    }

    let run = dir.rf(&args);
    assert_ne!(run.status, Some(2), "{run:?}");
    fs::remove_dir_all(links).unwrap();
    for (path, text) in paths.iter().zip(before) {
        if matches!(mishap, Mishap::NotReadable) {
            let reports =
                run.err.lines().filter(|line| line.starts_with("error: ") && line.contains(path));
            assert_eq!(reports.count(), 1, "{run:?}");
            dir.write(path, &text);
        }
        assert_eq!(dir.read(path), text, "the mishap has no effect");
    }
}

proptest! {
    // Each case runs three upgrades.
    #![proptest_config(ProptestConfig { cases: config().cases / 3, max_shrink_iters: 20, ..config() })]

    #[test]
    #[ignore = "slow: several upgrades of each repository"]
    fn two_runs_equal_one(
        files in repository(),
        mishap in select(&[Mishap::NotNamed, Mishap::Excluded, Mishap::NotReadable, Mishap::NotWritable]),
        modules in subsequence(MODULES.map(|(name, _)| name).to_vec(), 1..=2),
    ) {
        let files: Vec<(&str, &str)> = files.iter().map(|(path, text)| (&**path, &**text)).collect();
        let (once, twice) = (TestDir::new(&files), TestDir::new(&files));

        once.rf(&["upgrade", "azurerm=4"]).status(0);
        upgrade_with(mishap, &modules, &twice);
        twice.rf(&["upgrade", "azurerm=4"]).status(0);

        for (path, _) in files {
            prop_assert_eq!(twice.read(path), once.read(path), "{}", path);
        }
    }
}
