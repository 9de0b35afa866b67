//! Tests of diagnostics, and of what makes the server compute them again.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

const ROOT: [(&str, &str); 3] = [
    (
        "dialect.rf.hcl",
        indoc! {r#"
            dialect "a" {
              version = "0.1.0"
            }
        "#},
    ),
    (
        "concepts.rf.hcl",
        indoc! {r#"
            concept "b" {
              description = "B."
            }
        "#},
    ),
    (
        "rules.rf.hcl",
        indoc! {r#"
            rule "c" {
              match {
                type = "d"
              }

              as = concept.b
            }
        "#},
    ),
];

#[test]
fn a_diagnostic_has_everything_that_editors_show() {
    let capabilities = json!({"workspace": {"textDocumentContent": {}}});
    let mut client = Client::with(&[], &capabilities, &Value::Null);
    client.open("a.hcl", "a = { b = 1, b = 2 }\n");
    assert_eq!(client.lints("a.hcl"), ["duplicate-object-key"]);
    let found = client.diagnostics["a.hcl"][0].clone();
    assert_eq!(client.text_in("a.hcl", &found["range"]), "b");
    assert_eq!((&found["severity"], &found["source"]), (&json!(2), &json!("rf")));
    let message = found["message"].as_str().unwrap();
    assert!(message.starts_with("object key `b` is already set\n"), "{message}");
    let related = &found["relatedInformation"][0];
    assert_eq!(related["message"], "first set here");
    assert_eq!(related["location"]["uri"], client.uri("a.hcl"));
    assert_eq!(related["location"]["range"]["start"], json!({"line": 0, "character": 6}));
    let page = found["codeDescription"]["href"].clone();
    let page = client.request("workspace/textDocumentContent", json!({"uri": page}));
    assert!(page["text"].as_str().unwrap().contains("duplicate-object-key"), "{page}");
}

#[test]
fn unnecessary_and_deprecated_code_is_tagged() {
    let mut client = Client::new(&[]);
    client.open(
        "a.tf",
        indoc! {"
            # rf-lint: allow(syntax-error) none
            a = b.0
        "},
    );
    client.settle();
    let tags: Vec<_> =
        client.diagnostics["a.tf"].iter().map(|found| (&found["code"], &found["tags"])).collect();
    assert!(tags.contains(&(&json!("legacy-index"), &json!([2]))), "{tags:?}");
}

#[test]
fn unsaved_text_counts_in_the_other_files_of_a_root() {
    let mut client = Client::new(&ROOT);
    client.open_file("rules.rf.hcl");
    client.open_file("concepts.rf.hcl");
    let saved = client.lints("rules.rf.hcl");
    assert!(!saved.contains(&"unknown-symbol".to_owned()), "{saved:?}");
    client.edit("concepts.rf.hcl", 9..10, "e");
    assert!(client.lints("rules.rf.hcl").contains(&"unknown-symbol".to_owned()));
    // Closing it without saving restores the file.
    client.close("concepts.rf.hcl");
    assert_eq!(client.lints("rules.rf.hcl"), saved);
}

#[test]
fn files_that_change_on_the_disk_are_checked_again() {
    let mut client = Client::new(&ROOT);
    client.open_file("rules.rf.hcl");
    let before = client.lints("rules.rf.hcl");
    let mut change = |name: &str, text: Option<&str>, kind: i32| {
        match text {
            Some(text) => client.dir.write(name, text),
            None => std::fs::remove_file(client.dir.path(name)).unwrap(),
        }
        let changes = json!([{"uri": client.uri(name), "type": kind}]);
        client.notify("workspace/didChangeWatchedFiles", json!({"changes": changes}));
        client.lints("rules.rf.hcl")
    };
    let unknown = "unknown-symbol".to_owned();
    assert!(change("concepts.rf.hcl", None, 3).contains(&unknown));
    assert_eq!(change("others.rf.hcl", Some(ROOT[1].1), 1), before);
    assert!(change("others.rf.hcl", Some("concept \"f\" {\n}\n"), 2).contains(&unknown));
    let off = indoc! {r#"
        [lints]
        unknown-symbol = "allow"
    "#};
    assert!(!change("rf-lint.toml", Some(off), 1).contains(&unknown));
}

#[test]
fn errors_in_the_configuration_are_shown_in_it() {
    let mut client = Client::new(&[("rf-lint.toml", "[lints]\nx = 1\n"), ("a.hcl", "a = \n")]);
    client.open_file("a.hcl");
    assert_eq!(client.lints("a.hcl"), [""; 0]);
    assert_eq!(client.diagnostics["rf-lint.toml"][0]["severity"], 1);
    client.dir.write("rf-lint.toml", "");
    let changes = json!([{"uri": client.uri("rf-lint.toml"), "type": 2}]);
    client.notify("workspace/didChangeWatchedFiles", json!({"changes": changes}));
    assert_eq!(client.lints("a.hcl"), ["syntax-error"]);
    assert_eq!(client.diagnostics["rf-lint.toml"], [Value::Null; 0]);
}

#[test]
fn a_changed_schema_applies_to_open_files() {
    let schema = |name| {
        formatdoc! {r#"
            body {{
              attribute "{name}" {{
                type = number
              }}
            }}
        "#}
    };
    let text = indoc! {"
        # rf-lint: schema(s.schema.hcl)
        a = 1
    "};
    let mut client = Client::new(&[("a.hcl", text), ("s.schema.hcl", &schema("a"))]);
    client.open_file("a.hcl");
    client.open_file("s.schema.hcl");
    assert_eq!(client.lints("a.hcl"), [""; 0]);
    let at = schema("a").find("\"a\"").unwrap() + 1;
    client.edit("s.schema.hcl", at..at + 1, "b");
    assert_eq!(client.lints("a.hcl"), ["unknown-attribute"]);
}

#[test]
fn all_files_are_shown_if_the_client_wants_it() {
    let files = [("a.hcl", "a = \n"), ("b.hcl", "b = \n"), ("ignored/c.hcl", "c = \n")];
    let mut client = Client::new(&files);
    client.open_file("a.hcl");
    assert_eq!((client.lints("a.hcl").len(), client.lints("b.hcl").len()), (1, 0));
    let options = json!({"diagnosticMode": "workspace"});
    let mut client = Client::with(&files, &json!({}), &options);
    assert_eq!((client.lints("a.hcl").len(), client.lints("b.hcl").len()), (1, 1));
}

#[test]
fn excluded_files_have_no_diagnostics_and_are_not_formatted() {
    let config = "[files]\nexclude = [\"vendor\"]\n";
    let mut client = Client::new(&[("rf-lint.toml", config)]);
    client.open("vendor/a.hcl", "a  = \"${b.c}\"\n");
    client.open("a.hcl", "a  = \"${b.c}\"\n");
    assert_eq!(client.lints("vendor/a.hcl"), [""; 0]);
    assert_eq!(client.lints("a.hcl"), ["interpolation-only"]);
    let mut format = |name| {
        let params = json!({"textDocument": client.document(name), "options": {"tabSize": 2, "insertSpaces": true}});
        client.request("textDocument/formatting", params)
    };
    assert!(format("a.hcl").is_array());
    assert!(format("vendor/a.hcl").is_null());
}

#[test]
fn a_variable_file_shows_its_mistakes_while_the_module_is_closed() {
    let main = indoc! {r#"
        variable "stage" {}

        output "size" {
          value = { live = 3 }[var.stage]
        }
    "#};
    let mut client = Client::new(&[("main.tf", main), ("envs/test.tfvars", "stage = \"test\"\n")]);

    client.open_file("envs/test.tfvars");
    assert_eq!(client.lints("envs/test.tfvars"), ["invalid-index"]);
    let shown = &client.diagnostics["envs/test.tfvars"][0];
    assert_eq!(client.text_in("envs/test.tfvars", &shown["range"]), "stage");
    assert!(shown["message"].as_str().unwrap().starts_with("in `main.tf:4`: unknown key `test`"));

    client.open_file("main.tf");
    assert!(client.lints("main.tf").contains(&"invalid-index".to_owned()));
    assert_eq!(client.lints("envs/test.tfvars"), [""; 0]);

    client.close("main.tf");
    client.edit("envs/test.tfvars", 9..13, "live");
    assert_eq!(client.lints("envs/test.tfvars"), [""; 0]);
}
