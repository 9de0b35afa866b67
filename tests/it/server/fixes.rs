//! Tests of formatting and code actions.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

fn format(client: &mut Client, name: &str) -> Value {
    let options = json!({"tabSize": 2, "insertSpaces": true});
    let params = json!({"textDocument": client.document(name), "options": options});
    client.request("textDocument/formatting", params)
}

#[test]
fn formatting_changes_only_what_is_not_formatted() {
    let mut client = Client::new(&[]);
    client.open(
        "a.hcl",
        indoc! {"
            a = 1
            b   =   2
            c = 3
        "},
    );
    let edits = format(&mut client, "a.hcl");
    for edit in edits.as_array().unwrap() {
        assert_eq!(client.text_in("a.hcl", &edit["range"]).trim_matches([' ', '=']), "", "{edit}");
    }
    client.apply("a.hcl", &edits);
    assert_eq!(
        client.texts["a.hcl"],
        indoc! {"
            a = 1
            b = 2
            c = 3
        "}
    );
    assert_eq!(format(&mut client, "a.hcl"), Value::Null);
}

#[test]
fn a_file_with_syntax_errors_is_not_formatted() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", "a   = \nb    = 1\n");
    assert_eq!(format(&mut client, "a.hcl"), Value::Null);
}

#[test]
fn an_embedded_file_is_neither_formatted_nor_fixed() {
    let mut client = Client::new(&[("main.tf", "output \"a\" {\n  value = file(\"a.hcl\")\n}\n")]);
    client.open("a.hcl", "a   = b.0\n");
    assert_eq!(format(&mut client, "a.hcl"), Value::Null);

    let actions = client.actions("a.hcl", None);
    assert_eq!(
        actions.iter().map(|it| &it["title"]).collect::<Vec<_>>(),
        ["Allow `legacy-index` here"]
    );
}

#[test]
fn each_fix_is_a_code_action() {
    let mut client = Client::new(&[]);
    let text = indoc! {"
        a = b.0
        c = d.0
        e = (f)
    "};
    client.open("a.hcl", text);
    let titles: Vec<String> = client
        .actions("a.hcl", None)
        .iter()
        .map(|action| action["title"].as_str().unwrap().to_owned())
        .collect();
    client.act("a.hcl", &titles[0]);
    assert_eq!(client.texts["a.hcl"], text.replace("b.0", "b[0]"), "{titles:?}");
    client.edit("a.hcl", 5..8, ".0");
    client.act("a.hcl", "Fix all `legacy-index` in this file");
    assert_eq!(
        client.texts["a.hcl"],
        indoc! {"
            a = b[0]
            c = d[0]
            e = (f)
        "}
    );
}

#[test]
fn a_syntax_error_with_one_reading_has_a_quick_fix() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", "a = b.c and b.d\n");
    let actions = client.actions("a.hcl", None);
    let titles: Vec<&str> = actions.iter().filter_map(|action| action["title"].as_str()).collect();
    assert!(titles[0].contains("`&&`"), "{titles:?}");

    client.act("a.hcl", titles[0]);
    assert_eq!(client.texts["a.hcl"], "a = b.c && b.d\n");
}

#[test]
fn fix_all_repeats_until_nothing_is_left() {
    let mut client = Client::new(&[]);
    let rule = |value| {
        formatdoc! {r#"
            rule "c" {{
              match {{
                type = "d"
              }}

              as = {value}
            }}
        "#}
    };
    client.open("a.rf.hcl", &rule("\"${(concept.b)}\""));
    let actions = client.actions("a.rf.hcl", Some("source.fixAll"));
    assert_eq!(actions.len(), 1, "{actions:#?}");
    client.apply_all(&actions[0]["edit"].clone());
    assert_eq!(client.texts["a.rf.hcl"], rule("concept.b"));
    assert_eq!(client.actions("a.rf.hcl", Some("source")), [Value::Null; 0]);
    assert_eq!(client.lints("a.rf.hcl"), [""; 0]);
}

#[test]
fn fix_all_repairs_punctuation() {
    let mut client = Client::new(&[]);
    let valid = indoc! {r#"
        rule "c" {
          match {
            kind = "data"
            type = "d"
          }

          as = concept.b
        }
    "#};
    let slipped = valid
        .replace("match", "match =")
        .replace("\"data\"", "data")
        .replace("concept.b", "\"concept.b\"");

    client.open("a.rf.hcl", &slipped);
    let actions = client.actions("a.rf.hcl", Some("source.fixAll"));
    client.apply_all(&actions[0]["edit"].clone());
    assert_eq!(client.texts["a.rf.hcl"], valid);
}

#[test]
fn edits_are_resolved_later_if_the_client_can() {
    let resolve = json!({"resolveSupport": {"properties": ["edit"]}});
    let capabilities = json!({"textDocument": {"codeAction": resolve}});
    let mut client = Client::with(&[], &capabilities, &Value::Null);
    client.open("a.tf", "a = \"${b.c}\"\n");
    let action = client.actions("a.tf", Some("quickfix"))[0].clone();
    assert_eq!(action.get("edit"), None);
    client.resolve(&action);
    assert_eq!(client.texts["a.tf"], "a = b.c\n");
    // The diagnostic is gone, and so is its fix.
    let id = client.send("codeAction/resolve", action);
    assert!(client.response(id).is_err());
}

#[test]
fn a_forbidden_lint_cannot_be_allowed() {
    let mut client = Client::new(&[("rf-lint.toml", "[lints]\nlegacy-index = \"forbid\"\n")]);
    client.open("a.hcl", "a = b.0\n");

    let actions = client.actions("a.hcl", None);
    let titles: Vec<_> = actions.iter().map(|action| action["title"].as_str().unwrap()).collect();
    assert!(
        !titles.is_empty() && titles.iter().all(|title| !title.starts_with("Allow")),
        "{titles:?}"
    );
}

#[test]
fn a_lint_can_be_allowed_where_it_is_reported() {
    let mut client = Client::new(&[]);
    client.open(
        "a.hcl",
        indoc! {r#"
            b {
              a = "${b.c}"
            }
        "#},
    );
    client.act("a.hcl", "Allow `interpolation-only` here");
    let allowed = indoc! {r#"
        b {
          # rf-lint: allow(interpolation-only)
          a = "${b.c}"
        }
    "#};
    assert_eq!(client.texts["a.hcl"], allowed);
    assert_eq!(client.lints("a.hcl"), [""; 0]);
    client.open("a.hcl.json", "{\"b\": {\"a\": 1, \"a\": 2}}\n");
    let lint = client.lints("a.hcl.json")[0].clone();
    client.act("a.hcl.json", &format!("Allow `{lint}` here"));
    assert_eq!(client.lints("a.hcl.json"), [""; 0]);
}
