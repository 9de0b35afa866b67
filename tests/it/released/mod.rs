//! Names that scripts and configurations depend on. Add each new name to these lists, and never remove one.
//! `.ci/api` checks the library.

mod listing;

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Checks that the program has exactly the names in the `list`, which is the text of a `file`.
///
/// A line is a name, like `unused-allow`, or a name with the names below it, like `rf fmt: --check --diff`.
fn assert_names(found: &BTreeSet<String>, file: &str, list: &str) {
    let mut released = BTreeSet::new();
    for line in list.lines() {
        let (name, parts) = line.split_once(':').unwrap_or((line, ""));
        released.insert(name.to_owned());
        released.extend(parts.split_whitespace().map(|part| format!("{name} {part}")));
    }

    let removed: Vec<_> = released.difference(found).collect();
    assert!(removed.is_empty(), "these names were released, and have to keep working: {removed:?}");
    let unlisted: Vec<_> = found.difference(&released).collect();
    assert!(unlisted.is_empty(), "add these names to `tests/it/released/{file}`: {unlisted:?}");
}

#[test]
fn commands_and_flags_are_the_listed_ones() {
    assert_names(&listing::commands_and_flags(), "flags.txt", include_str!("flags.txt"));
}

#[test]
fn lints_and_groups_are_the_listed_ones() {
    assert_names(&listing::lints(), "lints.txt", include_str!("lints.txt"));
}

#[test]
fn settings_are_the_listed_ones() {
    assert_names(&listing::settings(), "settings.txt", include_str!("settings.txt"));
}

#[test]
fn hooks_are_the_listed_ones() {
    assert_names(&listing::hooks(), "hooks.txt", include_str!("hooks.txt"));
}

#[test]
fn spellings_that_the_help_omits_are_accepted() {
    let dir = TestDir::new(&[("a.hcl", "a = 1\n")]);
    for command in
        ["format --all", "lint --quiet --output-format json", "check -q --message-format json"]
    {
        dir.rf(&command.split(' ').collect::<Vec<_>>()).status(0);
    }
}

/// Anyone can register the name of the wheel until it's published.
#[test]
fn wheel_hooks_require_no_package() {
    let manifest: toml::Table = include_str!("../../../pyproject.toml").parse().unwrap();
    let keys: Vec<_> = manifest["project"].as_table().unwrap().keys().collect();
    assert_eq!(keys, ["name", "version"]);
}

#[test]
fn lints_groups_and_configuration_keys_are_accepted() {
    let dir = TestDir::new(&[
        ("rf-lint.toml", include_str!("config.toml")),
        ("base.toml", ""),
        ("a.conf", ""),
        ("legacy/a.hcl", ""),
        (
            "s.schema.hcl",
            indoc! {r#"
                __schema = "a"
                __id     = "b"

                body {}
            "#},
        ),
    ]);
    let mut args = vec!["lint"];
    args.extend(include_str!("lints.txt").lines().flat_map(|name| ["-D", name]));
    dir.rf(&args).status(0).err("");
}

#[test]
fn former_names_of_lints_are_aliases() {
    let text = indoc! {r#"
        rule "a" {
          match = "b"
          as    = rf.concept.subnet
        }
    "#};
    for name in
        ["kind-first-reference", "legacy-concept-kind", "legacy-requires", "match-as-attribute"]
    {
        let dir = TestDir::new(&[("a.rf.hcl", text)]);
        assert!(dir.rf(&["lint", "--select", name]).status(1).out.contains("[legacy-syntax]"));
        for flag in ["-A", "-W", "--ignore"] {
            dir.rf(&["lint", flag, name, "a.rf.hcl"]).status(0);
        }
        assert_eq!(dir.rf(&["explain", name]), dir.rf(&["explain", "legacy-syntax"]));
        assert!(dir.rf(&["init", "--schema"]).out.contains(name));
        for table in [
            "[lints]",
            indoc! {r#"
                [[overrides]]
                files = ["*"]
                [overrides.lints]"#},
        ] {
            dir.write("rf-lint.toml", format!("{table}\n{name} = \"allow\"\n"));
            dir.rf(&["lint", "a.rf.hcl"]).status(0).out("");
        }
        for directive in ["allow", "allow-file"] {
            dir.write(
                "a.rf.hcl",
                formatdoc! {"
                    # rf-lint: {directive}({name})
                    {text}"},
            );
            dir.rf(&["lint", "--no-config", "a.rf.hcl"]).status(0).out("");
        }
    }
}

/// Checks that `found` has all fields of `expected`, with values of the same types.
fn assert_fields(found: Option<&Value>, expected: &Value, path: &str) {
    let found = found.unwrap_or_else(|| panic!("missing {path}"));
    assert_eq!(std::mem::discriminant(found), std::mem::discriminant(expected), "{path}");
    for (name, field) in expected.as_object().into_iter().flatten() {
        assert_fields(found.get(name), field, &format!("{path}.{name}"));
    }
    for (at, item) in expected.as_array().into_iter().flatten().enumerate() {
        assert_fields(found.get(at), item, &format!("{path}[{at}]"));
    }
}

#[test]
fn json_output_has_its_fields() {
    let dir = TestDir::new(&[("a.hcl", "a = b.0\na = 1\n")]);
    let found: Value = serde_json::from_str(&dir.rf(&["lint", "--format", "json"]).out).unwrap();
    let point = json!({"line": 0, "column": 0, "offset": 0});
    let span = json!({"start": point, "end": point});
    let edit = json!({"path": "", "start": 0, "end": 0, "text": ""});
    let expected = json!({
        "diagnostics": [
            {
                "lint": "", "group": "", "level": "", "code": null, "message": "", "path": "",
                "span": span, "help": "", "fix": {"message": "", "safety": "", "edits": [edit]},
            },
            {"related": [{"message": "", "path": "", "span": span}], "fix": null},
        ],
        "summary": {"errors": 0, "warnings": 0, "fixable": 0, "unsafely_fixable": 0},
    });
    assert_fields(Some(&found), &expected, "report");
    assert_eq!(found["version"], 1);
}

#[test]
fn json_list_of_lints_has_its_fields() {
    let list = TestDir::new(&[]).rf(&["lints", "--format", "json"]).out;
    let expected = json!([
        {"name": "", "group": "", "level": "", "scope": "", "summary": "", "fix": "", "codes": []},
    ]);
    assert_fields(serde_json::from_str(&list).ok().as_ref(), &expected, "lints");
}
