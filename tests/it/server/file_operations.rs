//! Files and directories that are opened, closed, renamed, and deleted while the server runs.

use super::client::Client;
use crate::helpers::program::TestDir;
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::Duration;

const CALLER: &str = "module \"app\" {\n  source = \"./modules/app\"\n  port   = 80\n}\n";
const CHILD: &str = "variable \"port\" {\n  type = number\n}\n";

/// The kinds of change in `workspace/didChangeWatchedFiles`.
const CREATED: u8 = 1;
const CHANGED: u8 = 2;
const DELETED: u8 = 3;

const FILES: [&str; 7] = [
    "main.tf",
    "outputs.tf",
    "modules/app/main.tf",
    "modules/app/variables.tf",
    "modules/web/main.tf",
    "lib/app/main.tf",
    "vendor/main.tf",
];

const DIRECTORIES: [&str; 6] =
    ["modules", "modules/app", "modules/web", "lib", "lib/app", "vendor"];

const TEXTS: [&str; 7] = [
    CALLER,
    CHILD,
    "",
    "module \"web\" {\n  source = \"../web\"\n}\n",
    "output \"url\" {\n  value = module.app.url\n}\n",
    "output \"url\" {\n  value = var.port\n}\n",
    "locals {\n",
];

/// Something that a user does. A step that doesn't apply, such as closing a closed file, does nothing.
#[derive(Clone, Debug)]
enum Step {
    Open(&'static str),
    /// Replaces the text in the editor without saving it.
    Edit(&'static str, &'static str),
    Save(&'static str),
    Close(&'static str),
    /// Writes the file behind the editor's back, as `git checkout` does.
    Write(&'static str, &'static str),
    Rename(&'static str, &'static str),
    Delete(&'static str),
    /// Lets the server catch up, so that later steps have cached results to invalidate.
    Wait,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let file = || select(&FILES[..]);
    let directory = || select(&DIRECTORIES[..]);
    let text = || select(&TEXTS[..]);

    let step = prop_oneof![
        3 => file().prop_map(Step::Open),
        3 => (file(), text()).prop_map(|(name, text)| Step::Edit(name, text)),
        1 => file().prop_map(Step::Save),
        5 => file().prop_map(Step::Close),
        2 => (file(), text()).prop_map(|(name, text)| Step::Write(name, text)),
        1 => (file(), file()).prop_map(|(from, to)| Step::Rename(from, to)),
        3 => (directory(), directory()).prop_map(|(from, to)| Step::Rename(from, to)),
        2 => prop_oneof![file(), directory()].prop_map(Step::Delete),
        5 => Just(Step::Wait),
    ];
    prop::collection::vec(step, 1..30)
}

fn start() -> Client {
    let files = [
        ("rf-lint.toml", "[files]\nexclude = [\"vendor\"]\n"),
        ("main.tf", CALLER),
        ("modules/app/main.tf", CHILD),
    ];
    let watch = json!({"workspace": {"didChangeWatchedFiles": {"dynamicRegistration": true}}});
    Client::with(&files, &watch, &json!({"diagnosticMode": "workspace"}))
}

fn run(client: &mut Client, step: &Step) {
    match *step {
        Step::Open(name) if !is_open(client, name) && client.dir.path(name).exists() => {
            client.open_file(name);
        }
        Step::Edit(name, text) if is_open(client, name) => {
            client.edit(name, 0..client.texts[name].len(), text);
        }
        Step::Edit(name, text) => client.open(name, text),
        Step::Save(name) if is_open(client, name) => write(client, name, &client.texts[name]),
        Step::Close(name) if is_open(client, name) => client.close(name),
        Step::Write(name, text) => write(client, name, text),
        Step::Rename(from, to) => rename(client, from, to),
        Step::Delete(name) => delete(client, name),
        Step::Wait => client.settle(),
        Step::Open(_) | Step::Save(_) | Step::Close(_) => {}
    }
}

fn is_open(client: &Client, name: &str) -> bool {
    client.texts.contains_key(name)
}

fn report_change(client: &Client, name: &str, kind: u8) {
    let changes = json!({"changes": [{"uri": client.uri(name), "type": kind}]});
    client.notify("workspace/didChangeWatchedFiles", changes);
}

fn write(client: &Client, name: &str, text: &str) {
    let kind = if client.dir.path(name).exists() { CHANGED } else { CREATED };
    client.dir.write(name, text);
    report_change(client, name, kind);
}

/// Renames a file or directory. Like VS Code, it reports only that path, and reopens documents under their new names.
fn rename(client: &mut Client, from: &str, to: &str) {
    let (source, target) = (client.dir.path(from), client.dir.path(to));
    if !source.exists() || target.exists() || target.starts_with(&source) {
        return;
    }

    fs::create_dir_all(target.parent().unwrap()).unwrap();
    fs::rename(source, target).unwrap();
    report_change(client, from, DELETED);
    report_change(client, to, CREATED);

    for (name, text) in client.texts.clone() {
        if Path::new(&name).starts_with(from) {
            client.close(&name);
            client.open(&name.replacen(from, to, 1), &text);
        }
    }
}

/// Deletes a file or directory. Its documents stay open.
fn delete(client: &Client, name: &str) {
    let path = client.dir.path(name);
    if fs::remove_dir_all(&path).is_ok() || fs::remove_file(&path).is_ok() {
        report_change(client, name, DELETED);
    }
}

/// The file, line, and lint of each diagnostic.
type Locations = BTreeSet<(String, u64, String)>;

fn published(client: &Client) -> Locations {
    let mut locations = Locations::new();
    for (name, diagnostics) in &client.diagnostics {
        for diagnostic in diagnostics {
            let line = diagnostic["range"]["start"]["line"].as_u64().unwrap() + 1;
            locations.insert((name.clone(), line, diagnostic["code"].as_str().unwrap().to_owned()));
        }
    }
    locations
}

/// Runs `rf lint` on a copy of the workspace in which all documents are saved.
fn reported_by_lint(client: &Client) -> Locations {
    let copy = TestDir::new(&[]);
    copy_directory(&client.dir.path(""), &copy.path(""));
    for (name, text) in &client.texts {
        copy.write(name, text);
    }

    let report: Value = serde_json::from_str(&copy.rf(&["lint", "--format", "json"]).out).unwrap();
    let locate = |diagnostic: &Value| {
        let field = |name: &str| diagnostic[name].as_str().unwrap().to_owned();
        (field("path"), diagnostic["span"]["start"]["line"].as_u64().unwrap(), field("lint"))
    };
    report["diagnostics"].as_array().unwrap().iter().map(locate).collect()
}

fn copy_directory(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_directory(&entry.path(), &target);
        } else {
            fs::copy(entry.path(), target).unwrap();
        }
    }
}

/// Returns the published diagnostics once they are the `expected` ones, or when it's clear that they won't be.
fn published_eventually(client: &mut Client, expected: &Locations) -> Locations {
    for _ in 0..100 {
        client.settle();
        if published(client) == *expected {
            break;
        }
        std::thread::sleep(Duration::from_millis(20));
    }
    published(client)
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 100, ..crate::helpers::properties::config() })]

    #[test]
    fn published_diagnostics_match_the_command_line(steps in steps()) {
        let mut client = start();
        for step in &steps {
            run(&mut client, step);
        }

        // While a document has syntax errors, the editor deliberately keeps its last valid diagnostics.
        for (name, text) in client.texts.clone() {
            if text == "locals {\n" {
                client.close(&name);
            }
        }

        let expected = reported_by_lint(&client);
        prop_assert_eq!(published_eventually(&mut client, &expected), expected);
    }
}

#[test]
fn a_closed_document_does_not_keep_its_directory_alive() {
    for (from, to) in [("modules/app", "modules/web"), ("modules", "lib")] {
        let mut client = start();
        client.open_file("modules/app/main.tf");
        client.settle();
        client.close("modules/app/main.tf");
        rename(&mut client, from, to);

        client.open_file("main.tf");
        assert_eq!(client.lints("main.tf"), ["invalid-source"], "{from}");
    }
}

#[test]
#[cfg(unix)]
fn an_excluded_file_is_not_formatted_through_a_symlink() {
    const UNFORMATTED: &str = "locals {\n  port=80\n}\n";

    let mut client = start();
    client.dir.write("vendor/main.tf", UNFORMATTED);
    client.dir.write("lib/main.tf", UNFORMATTED);

    let outside = TestDir::new(&[]);
    for (link, target) in [("workspace", ""), ("copies", "vendor")] {
        std::os::unix::fs::symlink(client.dir.path(target), outside.path(link)).unwrap();
    }

    for (name, is_formatted) in [
        ("workspace/vendor/main.tf", false),
        ("copies/main.tf", false),
        ("workspace/lib/main.tf", true),
    ] {
        let uri = super::client::uri_of(&outside.path(name));
        let document = json!({"uri": uri, "languageId": "hcl", "version": 1, "text": UNFORMATTED});
        client.notify("textDocument/didOpen", json!({"textDocument": document}));

        let options = json!({"tabSize": 2, "insertSpaces": true});
        let params = json!({"textDocument": {"uri": uri}, "options": options});
        let edits = client.request("textDocument/formatting", params);
        assert_eq!(edits.is_array(), is_formatted, "{name}: {edits}");
    }
}

#[test]
fn vendored_go_code_is_not_formatted() {
    let mut client =
        Client::new(&[("vendor/modules.txt", ""), ("vendor/dep/agent.hcl", "port=80\n")]);
    client.open_file("vendor/dep/agent.hcl");

    let options = json!({"tabSize": 2, "insertSpaces": true});
    let params =
        json!({"textDocument": client.document("vendor/dep/agent.hcl"), "options": options});
    assert_eq!(client.request("textDocument/formatting", params), Value::Null);
}
