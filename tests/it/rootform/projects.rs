//! Tests that every kind of run follows `rootform.lock`.

use crate::helpers::program::TestDir;
use crate::server::client::Client;
use indoc::indoc;
use serde_json::{Value, json};

const LOCK: &str = "infra/rootform.lock";
const PACK_FILE: &str = "policies/pack.rf.hcl";

const DIALECT: &str = indoc! {r#"
    dialect "harbor" {
      version = "1.0.0"

      provider "hashicorp/random" {
        version = ">= 3.0.0"
      }
    }

    rule "dock" {
      match {
        type = "random_pet"
      }

      as = rf.concept.subnet
    }
"#};

const PACK: &str = indoc! {r#"
    policy_pack "audit" {
      version = "1.0.0"
    }

    policy "no-subnets" {
      target {
        rules = [aws.rule.subnet, harbor.rule.dock]
      }

      assert  = false
      message = "This is not allowed."
    }
"#};

/// Returns a lock that selects `harbor` and the pack at these paths, and excludes some dialects.
fn lock(dialect: Option<&str>, pack: Option<&str>, excluded: &[&str]) -> String {
    let selection = |key: &str, name: &str, path: &str| {
        let digest = format!("sha256:{}", "0".repeat(64));
        json!({key: name, "version": "1.0.0", "content_digest": digest, "source": {"local": {"path": path}}})
    };
    let lock = json!({
        "format_version": "1",
        "dialects": Vec::from_iter(dialect.map(|path| selection("owner", "harbor", path))),
        "policy_packs": Vec::from_iter(pack.map(|path| selection("name", "audit", path))),
        "excluded_owners": excluded,
        "replacements": [],
    });
    format!("{lock:#}")
}

/// Returns the messages of `unlinked-reference` in the pack.
fn reported_by(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["lint", "--format", "concise"], args].concat());
    let messages = run.out.lines().filter_map(|line| line.split_once("[unlinked-reference] "));
    messages.map(|(_, message)| message.split(" (POLICY").next().unwrap().to_owned()).collect()
}

fn shown_by(client: &mut Client) -> Vec<String> {
    client.settle();
    let diagnostics = client.diagnostics.get(PACK_FILE).into_iter().flatten();
    diagnostics
        .filter(|diagnostic| diagnostic["code"] == "unlinked-reference")
        .map(|it| it["message"].as_str().unwrap().lines().next().unwrap().to_owned())
        .collect()
}

#[test]
fn every_kind_of_run_follows_a_change_to_the_lock() {
    let files = [
        (PACK_FILE, PACK),
        ("new/dialect.rf.hcl", DIALECT),
        ("old/dialect.rf.hcl", &DIALECT.replace("dock", "pier")),
    ];
    let watch = json!({"workspace": {"didChangeWatchedFiles": {"dynamicRegistration": true}}});
    let mut client = Client::with(&files, &watch, &Value::Null);
    client.open_file(PACK_FILE);

    let pack = Some("../policies");
    let unknown_rule = "unknown rule `dock` in dialect `harbor`";
    for (text, expected) in [
        (lock(Some("../new"), pack, &[]), None),
        (lock(Some("../new"), pack, &["aws"]), Some("the project excludes the dialect `aws`")),
        (lock(Some("../old"), pack, &[]), Some(unknown_rule)),
        (lock(None, pack, &[]), Some("unknown dialect `harbor`")),
        (lock(Some("../old"), None, &["aws"]), None),
    ] {
        client.dir.write(LOCK, text);
        let changes = json!({"changes": [{"uri": client.uri(LOCK), "type": 2}]});
        client.notify("workspace/didChangeWatchedFiles", changes);

        let expected = Vec::from_iter(expected);
        assert_eq!(shown_by(&mut client), expected);
        for args in [&[][..], &["policies"], &[PACK_FILE], &["--affected", "--force-exclude", LOCK]]
        {
            assert_eq!(reported_by(&client.dir, args), expected, "{args:?}");
        }
    }
}

#[test]
fn an_overlap_that_a_lock_causes_is_affected() {
    let mut both: Value = serde_json::from_str(&lock(Some("../harbor"), None, &[])).unwrap();
    let yard = both["dialects"][0].to_string().replace("harbor", "yard");
    both["dialects"].as_array_mut().unwrap().push(serde_json::from_str(&yard).unwrap());

    let dir = TestDir::new(&[
        ("harbor/dialect.rf.hcl", DIALECT),
        ("yard/dialect.rf.hcl", &DIALECT.replace("harbor", "yard")),
        (LOCK, &both.to_string()),
    ]);
    dir.rf(&["lint", "--affected", LOCK]).out_contains(&["warning[overlapping-rules]"]);
}

#[test]
fn an_exclusion_in_an_unreadable_lock_is_listed_as_not_checked() {
    let conflict = format!("<<<<<<< HEAD\n{}", lock(None, Some("../policies"), &["aws"]));
    let pack = PACK.replace(", harbor.rule.dock", "");
    let dir = TestDir::new(&[(PACK_FILE, &pack), (LOCK, &conflict)]);
    dir.rf(&["lint", "--show-all", "policies"]).err_contains(&["`aws`", "cannot be read"]);
}

#[test]
fn the_lock_that_lacks_a_dialect_is_named() {
    let dir = TestDir::new(&[
        (PACK_FILE, PACK),
        ("harbor/dialect.rf.hcl", DIALECT),
        (LOCK, &lock(Some("../harbor"), Some("../policies"), &[])),
        ("prod/rootform.lock", &lock(None, Some("../policies"), &[])),
    ]);
    dir.rf(&["lint", "policies"]).out_contains(&["not selected by `prod/rootform.lock`"]);
}

#[test]
fn the_server_checks_an_unsaved_lock() {
    let valid = lock(None, None, &[]);
    let mut client = Client::new(&[(LOCK, &valid)]);
    client.open(LOCK, &valid.replace('}', ""));
    assert_eq!(client.lints(LOCK), ["invalid-lock"]);
}

#[test]
fn a_pack_that_its_lock_has_dropped_is_affected() {
    let dir = TestDir::new(&[
        (PACK_FILE, PACK),
        ("infra/.rootform/dialects/harbor/dialect.rf.hcl", DIALECT),
        ("rf-lint.toml", "link.complete = true"),
        (LOCK, &lock(Some("../gone"), None, &[])),
    ]);
    assert_eq!(reported_by(&dir, &["--affected", LOCK]), ["unknown dialect `harbor`"]);

    std::fs::remove_file(dir.path(LOCK)).unwrap();
    assert_eq!(reported_by(&dir, &["--affected", LOCK]), ["unknown dialect `harbor`"]);
}

#[test]
#[cfg(unix)]
fn a_symlink_that_leaves_a_source_root_fails_every_run() {
    for (link, target) in [("d/more.rf.hcl", "shared/more.rf.hcl"), ("d/more", "shared")] {
        let dir = TestDir::new(&[
            ("d/dialect.rf.hcl", DIALECT),
            ("shared/more.rf.hcl", &DIALECT.replace("harbor", "yard")),
        ]);
        dir.link(link, target);

        let manifest = "d/dialect.rf.hcl";
        for args in [
            &["lint"][..],
            &["lint", "d"],
            &["check", manifest],
            &["check", "--affected", manifest],
        ] {
            let run = dir.rf(args).status(4);
            assert_eq!(run.err.matches("SYMLINK_OUTSIDE_ROOT").count(), 1, "{args:?}: {}", run.err);
        }
    }
}
