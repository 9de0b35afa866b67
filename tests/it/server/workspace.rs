//! Changes on the disk, whether the client reports them or not.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};
use std::thread::sleep;
use std::time::Duration;

/// Waits until the server reports these lints for a file.
fn wait_for(client: &mut Client, name: &str, lints: &[&str]) {
    for _ in 0..300 {
        if client.lints(name) == lints {
            return;
        }
        sleep(Duration::from_millis(50));
    }
    assert_eq!(client.lints(name), lints);
}

const MAIN: &str = indoc! {r#"
    output "o" {
      value = local.a
    }
"#};

#[test]
fn created_changed_and_removed_files_are_noticed() {
    let mut client = Client::new(&[("main.tf", MAIN)]);
    client.open_file("main.tf");
    wait_for(&mut client, "main.tf", &["unknown-symbol"]);
    for (text, lints) in
        [("locals { a = 1 }", &[][..]), ("", &["unknown-symbol"]), ("locals { a = 2 }", &[])]
    {
        client.dir.write("more.tf", text);
        wait_for(&mut client, "main.tf", lints);
    }
    std::fs::remove_file(client.dir.path("more.tf")).unwrap();
    wait_for(&mut client, "main.tf", &["unknown-symbol"]);
}

#[test]
fn invalid_configuration_affects_only_its_own_files() {
    let mut client =
        Client::new(&[("a/main.tf", MAIN), ("b/main.tf", MAIN), ("b/rf-lint.toml", "[")]);
    client.open_file("a/main.tf");
    client.open_file("b/main.tf");
    assert_eq!(client.lints("a/main.tf"), ["unknown-symbol"]);
    assert_eq!(client.lints("b/main.tf"), [""; 0]);
    let warnings = client
        .received
        .iter()
        .filter(|message| message.to_string().contains("rf-lint.toml` is invalid"));
    assert_eq!(warnings.count(), 1);
    client.dir.write("b/rf-lint.toml", "");
    wait_for(&mut client, "b/main.tf", &["unknown-symbol"]);
}

#[test]
fn a_client_that_watches_files_is_asked_for_all_that_are_read() {
    let read = |value: &str| {
        formatdoc! {r#"
            output "o" {{
              value = {value}
            }}
        "#}
    };
    let root = indoc! {r#"
        variable "size" {
          default = "unset"
        }
    "#}
    .to_owned()
        + &read("{ a = 1 }[var.size]");
    let call = indoc! {r#"
        module "m" {
          source = "a/b/c"
          x = 1
        }
    "#};
    let manifest =
        r#"{"Modules": [{"Key": "m", "Source": "registry.terraform.io/a/b/c", "Dir": "lib"}]}"#;
    let export = |name: &str| {
        let block = json!({"block": {"attributes": {name: {"type": "string", "optional": true}}}});
        let provider = json!({"resource_schemas": {"acme_a": block}});
        json!({"format_version": "1.0", "provider_schemas": {"registry.terraform.io/hashicorp/acme": provider}}).to_string()
    };
    let resource = indoc! {r#"
        resource "acme_a" "a" {
          size = 1
        }
    "#};

    for (main, name, before, after, lint) in [
        (
            &*read("yamldecode(file(\"a.yaml\")).a"),
            "a.yaml",
            "a: 1\n",
            "b: 1\n",
            "unknown-attribute",
        ),
        (&read("templatefile(\"init.sh\", {})"), "init.sh", "a", "a${b}", "invalid-template"),
        (&root, ".github/plan.yml", "TF_VAR_size: a", "TF_VAR_seed: a", "invalid-index"),
        (call, ".terraform/modules/modules.json", "{}", manifest, "unknown-argument"),
        (resource, "export.json", &export("size"), &export("seed"), "unknown-attribute"),
    ] {
        let config = indoc! {r#"
            [terraform]
            provider-schemas = ["export.json"]
        "#};
        let files = [
            ("rf-lint.toml", config),
            ("export.json", &export("size")),
            ("lib/main.tf", ""),
            ("main.tf", main),
            (name, before),
        ];
        let watch = json!({"workspace": {"didChangeWatchedFiles": {"dynamicRegistration": true}}});
        let mut client = Client::with(&files, &watch, &Value::Null);
        client.open_file("main.tf");
        assert!(!client.lints("main.tf").contains(&lint.to_owned()), "{name}");
        assert!(client.received[0].to_string().contains(r#""globPattern":"**/*""#));

        client.dir.write(name, after);
        let changes = json!({"changes": [{"uri": client.uri(name), "type": 2}]});
        client.notify("workspace/didChangeWatchedFiles", changes);
        assert!(client.lints("main.tf").contains(&lint.to_owned()), "{name}");
    }
}

#[test]
fn changes_that_a_watching_client_leaves_out_are_noticed() {
    let watch = json!({"workspace": {"didChangeWatchedFiles": {"dynamicRegistration": true}}});
    let mut client = Client::with(&[("main.tf", MAIN)], &watch, &Value::Null);
    client.open_file("main.tf");
    wait_for(&mut client, "main.tf", &["unknown-symbol"]);
    client.dir.write("more.tf", "locals { a = 1 }");
    wait_for(&mut client, "main.tf", &[]);
}

#[test]
fn a_declared_file_of_values_is_followed() {
    let config = indoc! {"
        [[terraform.environments]]
        modules = ['app']
        names = ['prod']
        var-files = ['values/{name}.tfvars']
    "};
    let main = indoc! {r#"
        variable "tier" {
          type = string
        }
        output "a" {
          value = { small = 1 }[var.tier]
        }
    "#};
    let mut client = Client::new(&[("rf-lint.toml", config), ("app/main.tf", main)]);
    client.open_file("app/main.tf");
    wait_for(&mut client, "app/main.tf", &[]);

    client.dir.write("values/prod.tfvars", "tier = \"huge\"\n");
    wait_for(&mut client, "app/main.tf", &["invalid-index"]);
    client.open("values/prod.tfvars", "tier = \"small\"\n");
    wait_for(&mut client, "app/main.tf", &[]);
}

#[test]
fn a_large_workspace_is_checked_in_steps_between_requests() {
    let names: Vec<String> = (0..600).map(|number| format!("m{number}/main.tf")).collect();
    let files: Vec<_> = names.iter().map(|name| (name.as_str(), MAIN)).collect();
    let mut client = Client::with(&files, &json!({}), &json!({"diagnosticMode": "workspace"}));

    // The open file comes late in the order of paths.
    client.open("m99/main.tf", &format!("locals {{ a = 1 }}\n{MAIN}"));
    let hover = client.request("textDocument/hover", client.at("m99/main.tf", "local.", "a"));
    assert!(hover["contents"]["value"].as_str().unwrap().contains("a = 1"), "{hover}");

    // The others follow, although further messages keep arriving.
    wait_for(&mut client, "m98/main.tf", &["unknown-symbol"]);
    assert_eq!(client.lints("m0/main.tf"), ["unknown-symbol"]);
    assert_eq!(client.lints("m99/main.tf"), [""; 0]);
}

#[test]
fn a_missing_folder_is_ignored() {
    let files = [("live/main.tf", MAIN), ("other/main.tf", "broken = \n")];
    let mut client = Client::new(&files);
    let folder = |name: &str| json!({"uri": client.uri(name), "name": name});
    let event = json!({"removed": [folder("")], "added": [folder("live"), folder("gone")]});
    client.notify("workspace/didChangeWorkspaceFolders", json!({"event": event}));

    // A file that is created there later is checked on its own.
    client.dir.write("gone/main.tf", MAIN);
    client.open_file("gone/main.tf");
    assert_eq!(client.lints("gone/main.tf"), ["unknown-symbol"]);
    assert_eq!(client.lints("other/main.tf"), [""; 0]);
}
