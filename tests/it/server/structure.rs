//! Tests of requests about the structure of a document.

use super::client::Client;
use indoc::indoc;
use serde_json::{Value, json};

const TEXT: &str = indoc! {r#"
    # One
    # two.
    a = [
      1,
      b.c("x"),
    ]

    d "e" {
      f = 1
    }
"#};

fn ask(client: &mut Client, method: &str, name: &str) -> Value {
    let params = json!({"textDocument": client.document(name)});
    client.request(&format!("textDocument/{method}"), params)
}

#[test]
fn the_outline_has_all_items_even_after_a_syntax_error() {
    let symbols = json!({"documentSymbol": {"hierarchicalDocumentSymbolSupport": true}});
    let mut client = Client::with(&[], &json!({"textDocument": symbols}), &Value::Null);
    client.open("a.hcl", &format!("x = \n{TEXT}"));
    let found = ask(&mut client, "documentSymbol", "a.hcl");
    let names: Vec<_> = found.as_array().unwrap().iter().map(|found| &found["name"]).collect();
    assert_eq!(names, ["x", "a", "d \"e\""]);
    assert_eq!(found[2]["children"][0]["name"], "f");
}

#[test]
fn blocks_lists_and_comments_can_be_folded() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", TEXT);
    let found = ask(&mut client, "foldingRange", "a.hcl");
    let lines =
        |found: &Value| (found["startLine"].as_u64().unwrap(), found["endLine"].as_u64().unwrap());
    let mut lines: Vec<_> = found.as_array().unwrap().iter().map(lines).collect();
    lines.sort_unstable();
    assert_eq!(lines, [(0, 1), (2, 4), (7, 8)]);
}

#[test]
fn a_selection_grows_from_the_word_to_the_file() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", TEXT);
    let mut params = client.at("a.hcl", "f = ", "1");
    params["positions"] = json!([params["position"]]);
    let mut range = &client.request("textDocument/selectionRange", params)[0];
    let mut texts = Vec::new();
    while !range.is_null() {
        texts.push(client.text_in("a.hcl", &range["range"]));
        range = &range["parent"];
    }
    let block = indoc! {r#"
        d "e" {
          f = 1
        }"#};
    assert_eq!(texts[..2], ["1", "f = 1"]);
    assert!(texts.contains(&block), "{texts:?}");
    assert_eq!(texts.last(), Some(&TEXT));
}

#[test]
fn names_have_semantic_tokens() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", TEXT);
    let legend = client.capabilities["semanticTokensProvider"]["legend"]["tokenTypes"].clone();
    let data = ask(&mut client, "semanticTokens/full", "a.hcl")["data"].clone();
    let (mut line, mut column) = (0, 0);
    let mut found = Vec::new();
    for token in data.as_array().unwrap().chunks(5) {
        let number = |at: usize| usize::try_from(token[at].as_u64().unwrap()).unwrap();
        (line, column) = (line + number(0), if number(0) == 0 { column } else { 0 } + number(1));
        let word = &TEXT.lines().nth(line).unwrap()[column..column + number(2)];
        found.push((word, legend[number(3)].as_str().unwrap()));
    }
    let expected =
        [("a", "property"), ("b", "variable"), ("c", "property"), ("d", "type"), ("f", "property")];
    assert_eq!(found, expected);
}

#[test]
fn only_the_items_in_a_range_are_formatted() {
    let mut client = Client::new(&[]);
    let text = indoc! {"
        a   =   1

        b {
        c=1
        }

        d   =   1
    "};
    client.open("a.hcl", text);
    let options = json!({"tabSize": 2, "insertSpaces": true});
    let end = client.at("a.hcl", "c=1\n}", "")["position"].clone();
    let params = json!({"textDocument": client.document("a.hcl"), "position": end, "ch": "}", "options": options});
    let typed = client.request("textDocument/onTypeFormatting", params);
    let start = client.at("a.hcl", "", "b {")["position"].clone();
    let range = json!({"start": start, "end": end});
    let params =
        json!({"textDocument": client.document("a.hcl"), "range": range, "options": options});
    assert_eq!(client.request("textDocument/rangeFormatting", params), typed);
    client.apply("a.hcl", &typed);
    assert_eq!(client.texts["a.hcl"], text.replace("c=1", "  c = 1"));
}

#[test]
fn blocks_in_a_range_are_not_sorted() {
    let mut client = Client::new(&[(
        "rf-lint.toml",
        indoc! {r#"
            [fmt]
            sort-blocks = ["variable"]
        "#},
    )]);
    let text = indoc! {r#"
        # rf-lint: allow(style)

        variable "b" {}
        variable   "a" {}
    "#};
    client.open("a.tf", text);

    let start = client.at("a.tf", "", "variable \"b\"")["position"].clone();
    let end = client.at("a.tf", "\"a\" {}", "")["position"].clone();
    let params = json!({
        "textDocument": client.document("a.tf"),
        "range": {"start": start, "end": end},
        "options": {"tabSize": 2, "insertSpaces": true},
    });
    let edits = client.request("textDocument/rangeFormatting", params);
    client.apply("a.tf", &edits);
    assert_eq!(client.texts["a.tf"], text.replace("   ", " "));
}

#[test]
fn a_range_gets_the_canonical_form_of_its_file() {
    let schema = indoc! {r#"
        body {
          attribute "name" {}
          attribute "zone" {}
        }
    "#};
    let mut client =
        Client::new(&[("rf-lint.toml", "fmt.canonical = true"), ("a.schema.hcl", schema)]);
    let text = indoc! {r#"
        # rf-lint: schema(a.schema.hcl)

        zone = "${env.ZONE}"
        name = ("web")
    "#};
    client.open("a.hcl", text);
    let params = json!({
        "textDocument": client.document("a.hcl"),
        "range": {"start": {"line": 2, "character": 0}, "end": {"line": 3, "character": 1}},
        "options": {"tabSize": 2, "insertSpaces": true},
    });

    // The link above the range shows that this is HCL 2, but top-level items only move with the whole file.
    let edits = client.request("textDocument/rangeFormatting", params.clone());
    client.apply("a.hcl", &edits);
    assert!(client.texts["a.hcl"].ends_with("zone = env.ZONE\nname = \"web\"\n"));

    let edits = client.request("textDocument/formatting", params);
    client.apply("a.hcl", &edits);
    assert!(client.texts["a.hcl"].ends_with("name = \"web\"\nzone = env.ZONE\n"));
}

#[test]
fn a_range_keeps_what_the_rest_of_its_file_protects() {
    for (rest, selected) in [
        ("name = \"${stage}\"\n\n", "env {\n  src=data.url\n\n  dev = \"${lower(stage)}\"\n}\n"),
        ("client {\n  enabled = true\n}\n\n", "plugin {\n  root=\"${OUT/conf/bak}\"\n}\n"),
    ] {
        let mut client = Client::new(&[]);
        let text = format!("{rest}{selected}");
        client.open("a.hcl", &text);
        let params = json!({
            "textDocument": client.document("a.hcl"),
            "range": {
                "start": {"line": rest.lines().count(), "character": 0},
                "end": {"line": text.lines().count() - 1, "character": 1},
            },
            "options": {"tabSize": 2, "insertSpaces": true},
        });

        let edits = client.request("textDocument/rangeFormatting", params);
        client.apply("a.hcl", &edits);
        assert_eq!(client.texts["a.hcl"], format!("{rest}{}", selected.replacen('=', " = ", 1)));
    }
}

#[test]
fn a_range_keeps_the_wrappers_of_a_file_for_hcl_1() {
    let text = "client {\n  enabled = true\n}\n\nplugin exec {\n  root=\"${var.root}\"\n}\n";
    for (config, label) in [("", "exec"), ("fmt.canonical = true", "\"exec\"")] {
        let mut client = Client::new(&[("rf-lint.toml", config)]);
        client.open("agent.hcl", text);
        let params = json!({
            "textDocument": client.document("agent.hcl"),
            "range": {"start": {"line": 4, "character": 0}, "end": {"line": 6, "character": 1}},
            "options": {"tabSize": 2, "insertSpaces": true},
        });

        let edits = client.request("textDocument/rangeFormatting", params);
        client.apply("agent.hcl", &edits);
        let expected = format!("plugin {label} {{\n  root = \"${{var.root}}\"\n}}\n");
        assert!(client.texts["agent.hcl"].ends_with(&expected), "{}", client.texts["agent.hcl"]);
    }
}

#[test]
fn the_outline_is_flat_unless_the_client_supports_trees() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", TEXT);
    let found = ask(&mut client, "documentSymbol", "a.hcl");
    assert_eq!(found[1].get("children"), None);
    assert_eq!(found[2]["containerName"], "d \"e\"");
    assert_eq!(client.text_in("a.hcl", &found[2]["location"]["range"]), "f = 1");
}

#[test]
fn typing_a_line_break_keeps_the_new_line_and_skipped_items() {
    let mut client = Client::new(&[]);
    for name in ["a.hcl", "a.tf", "a.rf.hcl"] {
        for (before, after, formatted) in [
            ("b {\nc=1\n  ", "\n}\n", "b {\n  c = 1\n  "),
            ("b {\r\nc=1\r\n\t", "\r\n}\r\n", "b {\r\n  c = 1\r\n\t"),
            ("b   {\n  ", "\n}\n", "b {\n  "),
            ("b {\n  c = [\n1,\n\n    ", "\n  ]\n}\n", "b {\n  c = [\n    1,\n\n    "),
            ("# rf-fmt: skip\nb {\nc=1\n  ", "\n}\n", "# rf-fmt: skip\nb {\nc=1\n  "),
        ] {
            client.open(name, &format!("{before}{after}"));
            let mut params = client.at(name, before, after);
            params["ch"] = json!("\n");
            params["options"] = json!({"tabSize": 2, "insertSpaces": true});
            let edits = client.request("textDocument/onTypeFormatting", params);
            if !edits.is_null() {
                client.apply(name, &edits);
            }
            assert_eq!(client.texts[name], format!("{formatted}{after}"), "{name}");
        }
    }
}
