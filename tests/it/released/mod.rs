//! Names that scripts and configurations depend on. Add to these lists after a release, and never
//! remove from them. `.ci/api` checks the library.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

#[test]
fn commands_and_flags_exist() {
    let dir = TestDir::new(&[]);
    for line in include_str!("flags.txt").lines() {
        let (command, flags) = line.split_once(": ").unwrap();
        let args: Vec<&str> = command.split(' ').skip(1).chain(["--help"]).collect();
        let help = dir.rf(&args).status(0).out;
        let lines = help.lines().map(str::trim).filter(|line| line.starts_with('-'));
        let found: Vec<&str> = lines.flat_map(|line| line.split([' ', ',']).take(3)).collect();
        for flag in flags.split(' ') {
            assert!(found.contains(&flag), "{command} {flag}");
        }
    }
    for format in ["text", "concise", "json", "sarif", "github", "gitlab", "junit"] {
        dir.rf(&["lint", "--format", format]).status(0);
    }
}

#[test]
fn hooks_exist() {
    let hooks = include_str!("../../../.pre-commit-hooks.yaml");
    for id in ["rf-fmt", "rf-lint", "rf-check", "rf-check-all"] {
        for suffix in ["", "-wheel"] {
            assert!(
                hooks.lines().any(|line| line == format!("- id: {id}{suffix}")),
                "{id}{suffix}"
            );
        }
    }
}

#[test]
fn hooks_install_the_wheel_of_this_version() {
    let requirement = concat!("\"rf-hcl==", env!("CARGO_PKG_VERSION"), "\"");
    assert!(include_str!("../../../pyproject.toml").contains(requirement));
}

#[test]
fn lints_groups_and_configuration_keys_are_accepted() {
    let dir = TestDir::new(&[
        ("rf-lint.toml", include_str!("config.toml")),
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
