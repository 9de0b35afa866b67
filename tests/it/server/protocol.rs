//! Tests of the protocol: start and end, options, order of messages, and positions.

use super::client::{Client, uri_of};
use crate::helpers::program::{TestDir, command};
use indoc::indoc;
use lsp_server::Message;
use serde_json::{Value, json};
use std::io::{BufReader, Write};
use std::time::{Duration, Instant};

#[test]
fn features_can_be_switched_off() {
    let mut client = Client::new(&[]);
    assert_eq!(client.capabilities["documentFormattingProvider"], true);
    let options = json!({"formatting": false, "diagnostics": false});
    client.open("a.hcl", "a = \n");
    assert_eq!(client.lints("a.hcl").len(), 1);
    let mut client = Client::with(&[], &json!({}), &options);
    assert_eq!(client.capabilities.get("documentFormattingProvider"), None);
    client.open("a.hcl", "a = \n");
    assert_eq!(client.lints("a.hcl").len(), 0);
}

#[test]
fn invalid_options_are_reported() {
    let mut client = Client::with(&[], &json!({}), &json!({"formating": false}));
    client.settle();
    let message = client.received[0]["params"]["message"].as_str().unwrap();
    assert!(message.contains("are ignored: `formating`"), "{message}");
}

#[test]
fn the_configuration_can_be_set() {
    let files = [(
        "ci/rf.toml",
        indoc! {r#"
            [lints]
            interpolation-only = "allow"
        "#},
    )];
    for (options, expected) in [(Value::Null, 1), (json!({"config": "ci/rf.toml"}), 0)] {
        let mut client = Client::with(&files, &json!({}), &options);
        client.open("a.hcl", "a = \"${b.c}\"\n");
        assert_eq!(client.lints("a.hcl").len(), expected);
    }
}

#[test]
fn the_client_is_asked_to_watch_files() {
    let watch = json!({"didChangeWatchedFiles": {"dynamicRegistration": true}});
    let mut client = Client::with(&[], &json!({"workspace": watch}), &Value::Null);
    client.settle();
    assert_eq!(client.received[0]["method"], "client/registerCapability");
}

#[test]
fn positions_are_right_in_all_encodings() {
    for encoding in ["utf-8", "utf-16", "utf-32"] {
        let capabilities = json!({"general": {"positionEncodings": [encoding]}});
        let mut client = Client::with(&[], &capabilities, &Value::Null);
        assert_eq!(client.capabilities["positionEncoding"], encoding);
        client.open("a.hcl", "a = [\"🦀e\u{301}\", b.0, 1]\r\nc = \"é🦀\"\r\n");
        client.settle();
        let range = client.diagnostics["a.hcl"][0]["range"].clone();
        assert_eq!(client.text_in("a.hcl", &range), ".0");
        // Edits after such characters, and of the characters themselves.
        let at = client.texts["a.hcl"].find("b.0").unwrap();
        client.edit("a.hcl", at..at + 1, "🦀");
        client.edit("a.hcl", at..at + 4, "xy");
        let at = client.texts["a.hcl"].rfind('🦀').unwrap();
        client.edit("a.hcl", at..at + 4, "z");
        client.act("a.hcl", "Fix all safely fixable problems (rf)");
        let fixed = "a = [\"🦀e\u{301}\", xy[0], 1]\r\nc = \"éz\"\r\n";
        assert_eq!(client.texts["a.hcl"], fixed);
    }
}

#[test]
fn a_waiting_cancellation_refuses_a_request_and_a_waiting_change_does_not() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", "a = 1\n");
    client.settle();
    // The server is busy with the first request while the others arrive.
    let text = "a = \"${b}\"\n".repeat(20_000);
    client.edit("a.hcl", 0..6, &text);
    let params = json!({"textDocument": client.document("a.hcl"), "options": {"tabSize": 2, "insertSpaces": true}});
    client.send("textDocument/formatting", params.clone());
    let canceled = client.send("textDocument/formatting", params.clone());
    client.notify("$/cancelRequest", json!({"id": canceled}));
    let outdated = client.send("textDocument/formatting", params);
    client.edit("a.hcl", 0..text.len(), "");
    assert_eq!(client.response(canceled).unwrap_err()["code"], -32800);
    assert_eq!(client.response(outdated), Ok(Value::Null));
}

#[test]
fn the_server_ends_as_the_client_asks() {
    let client = Client::new(&[]);
    assert!(client.exit());
}

#[test]
fn several_folders_have_their_own_configuration() {
    let config = indoc! {r#"
        [lints]
        interpolation-only = "allow"
    "#};
    let mut client = Client::new(&[("x/rf-lint.toml", config), ("x/.git/HEAD", "")]);
    let folder = json!({"uri": client.uri("x"), "name": "x"});
    let event =
        |added: Value, removed: Value| json!({"event": {"added": added, "removed": removed}});
    client.notify("workspace/didChangeWorkspaceFolders", event(json!([folder]), json!([])));
    for name in ["x/a.hcl", "a.hcl"] {
        client.open(name, "a = \"${b.c}\"\n");
    }
    assert_eq!((client.lints("x/a.hcl").len(), client.lints("a.hcl").len()), (0, 1));
    client.notify("workspace/didChangeWorkspaceFolders", event(json!([]), json!([folder])));
    assert_eq!((client.lints("x/a.hcl").len(), client.lints("a.hcl").len()), (0, 1));
}

#[test]
fn the_program_speaks_over_standard_input_and_output() {
    let dir = tempfile::tempdir().unwrap();
    let mut server = command(dir.path(), &["lsp", "--stdio"]).spawn().expect("rf starts");
    let mut input = server.stdin.take().unwrap();
    let mut output = BufReader::new(server.stdout.take().unwrap());
    let mut send = |message: Value| {
        let text = message.to_string();
        write!(input, "Content-Length: {}\r\n\r\n{text}", text.len()).unwrap();
    };
    let uri = uri_of(&dir.path().join("a.hcl"));
    send(
        json!({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"capabilities": {}}}),
    );
    send(json!({"jsonrpc": "2.0", "method": "initialized", "params": {}}));
    let document = json!({"uri": uri, "languageId": "hcl", "version": 1, "text": "a = \n"});
    send(
        json!({"jsonrpc": "2.0", "method": "textDocument/didOpen", "params": {"textDocument": document}}),
    );
    let mut read = || Message::read(&mut output).unwrap().expect("a message");
    let Message::Response(response) = read() else { panic!("no response") };
    assert_eq!(response.response_result.unwrap()["serverInfo"]["name"], "rf");
    let Message::Notification(found) = read() else { panic!("no notification") };
    assert_eq!(found.params["diagnostics"][0]["code"], "syntax-error");
    // The client dies.
    drop(input);
    let start = Instant::now();
    let status = loop {
        match server.try_wait().unwrap() {
            Some(status) => break status,
            None => std::thread::sleep(Duration::from_millis(10)),
        }
        assert!(start.elapsed() < Duration::from_secs(10), "the server still runs");
    };
    assert_eq!(status.code(), Some(1));
}

#[test]
fn a_document_over_the_size_limit_is_refused_until_it_shrinks() {
    let mut client = Client::new(&[("rf-lint.toml", "files.max-size = 100\n")]);
    let text = format!("a=b.0 # {}\n", "x".repeat(100));
    client.open("a.hcl", &text);
    assert_eq!(client.lints("a.hcl"), [""; 0]);
    let warnings = client.received.iter().filter(|sent| sent["method"] == "window/showMessage");
    assert_eq!(warnings.count(), 1);

    client.edit("a.hcl", 5..text.len(), "\n");
    assert_eq!(client.lints("a.hcl"), ["legacy-index"]);
}

#[test]
#[ignore = "slow: a file of 8 MB"]
fn a_file_of_8_megabytes_can_be_edited() {
    let mut client = Client::new(&[]);
    let text = "a = [1, 2, 3] # é🦀\n".repeat(8_000_000 / 24);
    client.open("a.tf", &text);
    assert!(!client.lints("a.tf").is_empty(), "the attribute is set several times");
    let place = json!({"line": 9, "character": 0});
    for text in ["b", "c", " = {\n"] {
        let range = json!({"start": place, "end": place});
        client.change("a.tf", &json!({"range": range, "text": text}));
        client.settle();
    }
    for method in ["documentSymbol", "foldingRange", "semanticTokens/full"] {
        let params = json!({"textDocument": client.document("a.tf")});
        assert!(!client.request(&format!("textDocument/{method}"), params).is_null(), "{method}");
    }
}

#[test]
fn all_responses_are_written_before_the_program_ends() {
    let messages = [
        json!({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"capabilities": {}}}),
        json!({"jsonrpc": "2.0", "method": "initialized", "params": {}}),
        json!({"jsonrpc": "2.0", "id": 2, "method": "shutdown"}),
        json!({"jsonrpc": "2.0", "method": "exit"}),
    ];
    let frame = |message: &Value| {
        let text = message.to_string();
        format!("Content-Length: {}\r\n\r\n{text}", text.len())
    };
    let input: String = messages.iter().map(frame).collect();
    let run = TestDir::new(&[]).pipe(&["lsp"], input).status(0);
    assert!(run.out.ends_with(r#"{"jsonrpc":"2.0","id":2,"result":null}"#), "{}", run.out);
}

#[test]
fn documents_of_other_schemes_do_not_replace_files() {
    let mut client = Client::new(&[]);
    client.open("a.hcl", "a = b.0\n");
    let uri = client.uri("a.hcl").replace("file://", "git:") + "?ref=HEAD";
    let document = json!({"uri": uri, "languageId": "hcl", "version": 1, "text": "old = \n"});
    let params = json!({"textDocument": document, "contentChanges": [{"text": "older = \n"}]});
    for method in ["didOpen", "didChange", "didClose"] {
        client.notify(&format!("textDocument/{method}"), params.clone());
        assert_eq!(client.lints("a.hcl"), ["legacy-index"], "{method}");
    }
    client.act("a.hcl", "Fix all safely fixable problems (rf)");
    assert_eq!(client.texts["a.hcl"], "a = b[0]\n");
}

#[test]
fn preparing_a_rename_is_only_offered_to_clients_that_support_it() {
    assert_eq!(Client::new(&[]).capabilities["renameProvider"], true);
    let capabilities = json!({"textDocument": {"rename": {"prepareSupport": true}}});
    let client = Client::with(&[], &capabilities, &Value::Null);
    assert_eq!(client.capabilities["renameProvider"]["prepareProvider"], true);
}

#[test]
fn valid_options_apply_beside_invalid_options() {
    let options = json!({"hover": false, "colour": "red", "rename": 1, "config": null});
    let mut client = Client::with(&[], &json!({}), &options);
    client.settle();
    assert!(client.capabilities["hoverProvider"].is_null());
    assert_eq!(client.capabilities["renameProvider"], true);

    let warning = client.received[0].to_string();
    assert!(warning.contains("`colour`") && warning.contains("`rename`"), "{warning}");
    assert!(!warning.contains("`config`"), "{warning}");

    let mut client = Client::with(&[], &json!({}), &json!([]));
    client.settle();
    assert!(client.received.is_empty(), "{:?}", client.received);
}
