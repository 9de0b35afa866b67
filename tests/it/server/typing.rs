//! What the editor shows while a person types, and the file has syntax errors.

use super::client::Client;
use indoc::indoc;
use serde_json::{Value, json};

const MAIN: &str = indoc! {r#"
    locals {
      name = "shop-${var.stage}"
    }

    output "first" {
      value = [local.name, var.stag]
    }

    output "last" {
      value = "${var.stage}-${var.zone}"
    }

    output "stage" {
      value = upper(var.stage)
    }
"#};

fn client() -> Client {
    let mut client = Client::new(&[
        ("main.tf", MAIN),
        ("variables.tf", "variable \"stage\" {}\n"),
        ("terraform.tfvars", "stage = \"live\"\n"),
    ]);
    client.open_file("main.tf");
    client
}

/// Returns the code that each diagnostic of `unknown-symbol` underlines.
fn unknown_names(client: &mut Client) -> Vec<String> {
    client.settle();
    let diagnostics = client.diagnostics["main.tf"].iter();
    diagnostics
        .filter(|diagnostic| diagnostic["code"] == "unknown-symbol")
        .map(|diagnostic| client.text_in("main.tf", &diagnostic["range"]).to_owned())
        .collect()
}

/// Returns each hint after the line that it ends.
fn hints(client: &mut Client) -> Vec<String> {
    let range = json!({"start": {"line": 0, "character": 0}, "end": {"line": 99, "character": 0}});
    let params = json!({"textDocument": client.document("main.tf"), "range": range});
    let found = client.request("textDocument/inlayHint", params);

    let text = &client.texts["main.tf"];
    let describe = |hint: &Value| {
        let line = text[..client.offset(text, &hint["position"])].lines().last().unwrap();
        format!("{} {}", line.trim(), hint["label"].as_str().unwrap())
    };
    found.as_array().unwrap().iter().map(describe).collect()
}

#[test]
fn other_blocks_keep_their_diagnostics_and_hints_at_each_key() {
    let mut client = client();
    let hints_before = hints(&mut client);
    assert!(
        hints_before.contains(&r#"value = upper(var.stage) "LIVE""#.to_owned()),
        "{hints_before:?}"
    );

    let mut offset = MAIN.find("\noutput \"last\"").unwrap();
    for key in "\noutput \"größe\" {\n  value = { a = [1, \"b\"] }\n}\n".chars() {
        client.edit("main.tf", offset..offset, &key.to_string());
        offset += key.len_utf8();

        let text = client.texts["main.tf"].clone();
        assert_eq!(unknown_names(&mut client), ["var.stag", "var.zone"], "{text}");
        assert_eq!(hints(&mut client), hints_before, "{text}");
    }
}

#[test]
fn the_edited_block_loses_its_diagnostics_and_no_old_fix_is_offered() {
    let mut client = client();
    let has_fix = |client: &mut Client| {
        let actions = client.actions("main.tf", Some("quickfix"));
        actions.iter().any(|action| action["title"].as_str().unwrap().contains("`stage`"))
    };
    assert!(has_fix(&mut client));

    let offset = MAIN.find("${var.zone}\"").unwrap() + "${var.zone}\"".len();
    client.edit("main.tf", offset..offset, " +");
    assert_eq!(unknown_names(&mut client), ["var.stag"]);
    assert!(!has_fix(&mut client));

    client.edit("main.tf", offset..offset + 2, "");
    assert_eq!(unknown_names(&mut client), ["var.stag", "var.zone"]);
    assert!(has_fix(&mut client));
}

#[test]
fn a_rename_keeps_formatted_files_formatted() {
    let call = "module \"disk\" {\n  source = \"./disk\"\n  size   = 20\n}\n";
    let untidy = "module \"other\" {\n  source = \"./disk\"\n  size = 20\n}\n";
    let mut client = Client::new(&[
        ("main.tf", call),
        ("untidy.tf", untidy),
        ("disk/main.tf", "variable \"size\" {}\n"),
    ]);
    client.open_file("disk/main.tf");

    let mut params = client.at("disk/main.tf", "\"si", "ze");
    params["newName"] = json!("capacity");
    let edit = client.request("textDocument/rename", params);

    client.open_file("main.tf");
    client.open_file("untidy.tf");
    client.apply_all(&edit);
    assert_eq!(
        client.texts["main.tf"],
        "module \"disk\" {\n  source   = \"./disk\"\n  capacity = 20\n}\n"
    );
    assert_eq!(client.texts["untidy.tf"], untidy.replace("size", "capacity"));
}
