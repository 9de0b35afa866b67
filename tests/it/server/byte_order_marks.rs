//! Editors strip a byte-order mark when they load a file, so it must not count toward positions in a closed one.

use super::client::Client;
use serde_json::{Value, json};

const MAIN: &str =
    "variable \"zone\" {\n  type = string\n}\n\noutput \"zone\" {\n  value = var.zone\n}\n";

/// Starts a server for each position encoding, with `main.tf` open and a closed file that has a byte-order mark.
fn clients(main: &str, name: &str, text: &str) -> [Client; 3] {
    ["utf-8", "utf-16", "utf-32"].map(|encoding| {
        let files = [("main.tf", main), (name, &format!("\u{feff}{text}"))];
        let capabilities = json!({"general": {"positionEncodings": [encoding]}});
        let mut client =
            Client::with(&files, &capabilities, &json!({"diagnosticMode": "workspace"}));
        client.open_file("main.tf");
        client
    })
}

fn rename_zone(client: &mut Client) -> Value {
    let mut params = client.at("main.tf", "var.", "zone");
    params["newName"] = json!("main_zone");
    client.request("textDocument/rename", params)
}

#[test]
fn rename_edits_the_first_line_of_a_closed_file() {
    let text = "zone = \"b\"\n";
    for mut client in clients(MAIN, "terraform.tfvars", text) {
        let edit = rename_zone(&mut client);

        client.open("terraform.tfvars", text);
        client.apply_all(&edit);
        assert_eq!(client.texts["terraform.tfvars"], "main_zone = \"b\"\n");
    }
}

#[test]
fn the_mark_counts_if_the_client_sends_it() {
    for mut client in clients(MAIN, "terraform.tfvars", "zone = \"b\"\n") {
        client.open_file("terraform.tfvars");

        let edit = rename_zone(&mut client);
        client.apply_all(&edit);
        let text = client.texts["terraform.tfvars"].trim_start_matches('\u{feff}');
        assert_eq!(text, "main_zone = \"b\"\n");
    }
}

#[test]
fn a_declaration_is_appended_to_a_closed_file_with_one_line() {
    let text = "variable \"size\" {}";
    for mut client in clients("output \"zone\" {\n  value = var.zone\n}\n", "variables.tf", text) {
        let actions = client.actions("main.tf", None);
        let is_declaration =
            |action: &&Value| action["title"].as_str().unwrap().starts_with("Declare");
        let edit = actions.iter().find(is_declaration).unwrap()["edit"].clone();

        client.open("variables.tf", text);
        client.apply_all(&edit);
        assert_eq!(
            client.texts["variables.tf"],
            "variable \"size\" {}\n\nvariable \"zone\" {\n}\n"
        );
    }
}

#[test]
fn locations_in_a_closed_file_skip_the_mark() {
    let main = "locals {\n  zone = 1\n}\n\noutput \"size\" {\n  value = local.size\n}\n";
    let text = "locals { size = 2 }\nlocals { zone = 3 }\n";
    let size = json!({"start": {"line": 0, "character": 9}, "end": {"line": 0, "character": 13}});

    for mut client in clients(main, "locals.tf", text) {
        let mut params = client.at("main.tf", "local.", "size");
        assert_eq!(client.request("textDocument/definition", params.clone())[0]["range"], size);

        params["context"] = json!({"includeDeclaration": true});
        let references = client.request("textDocument/references", params);
        assert!(
            references.as_array().unwrap().iter().any(|found| found["range"] == size),
            "{references}"
        );

        let symbols = client.request("workspace/symbol", json!({"query": "size"}));
        let mut symbols = symbols.as_array().unwrap().iter();
        assert!(symbols.any(|found| found["location"]["range"] == size));
    }
}

#[test]
fn diagnostics_in_a_closed_file_skip_the_mark() {
    let main = "locals {\n  zone = 1\n}\n";
    let zone = json!({"start": {"line": 0, "character": 9}, "end": {"line": 0, "character": 13}});

    // Whichever file comes second has the diagnostic, and the other has the related location.
    for name in ["locals.tf", "zones.tf"] {
        for mut client in clients(main, name, "locals { zone = 2 }\n") {
            client.settle();
            let mut diagnostics = client.diagnostics.values().flatten();
            let duplicate =
                diagnostics.find(|found| found["relatedInformation"].is_array()).unwrap();

            let related = &duplicate["relatedInformation"][0]["location"];
            let location = if related["uri"] == client.uri(name) { related } else { duplicate };
            assert_eq!(location["range"], zone, "{name}");
        }
    }
}
