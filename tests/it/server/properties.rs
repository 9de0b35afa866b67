//! Properties of any sequence of edits and requests: the diagnostics are those of a fresh check, and
//! quick fixes give what `rf lint --fix` gives.

use super::client::Client;
use crate::helpers::catalog::is_schema;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use rf_lint::edit::Safety;
use rf_lint::project::{Overrides, Project};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

const CONFIG: &str = "[lints]\npedantic = \"warn\"\n";

/// Files of several languages that refer to each other.
const FILES: [(&str, &str); 9] = [
    ("rf-lint.toml", CONFIG),
    (
        "acme/dialect.rf.hcl",
        indoc! {r#"
            dialect "acme" {
              version = "0.1.0"

              provider "a/b" {
                version = ">= 1.0.0"
              }
            }
        "#},
    ),
    (
        "acme/concepts.rf.hcl",
        "concept \"subnet\" {\n  description = \"é🦀\" # e\u{301}\n}\n\nrelation \"feeds\" {\n}\n",
    ),
    (
        "acme/rules.rf.hcl",
        indoc! {r#"
            rule "a" {
              match {
                type = "b"
              }

              as = concept.subnet
            }
        "#},
    ),
    (
        "pack/pack.rf.hcl",
        indoc! {r#"
            policy_pack "p" {
              version = "0.1.0"
            }

            policy "q" {
              target {
                concept = acme.concept.subnet
              }

              assert  = length(relations(acme.relation.feeds)) >= 1
              message = "No."
            }
        "#},
    ),
    (
        "s.schema.hcl",
        indoc! {r#"
            body {
              attribute "port" {
                type = number
              }
            }
        "#},
    ),
    ("a.hcl", "# rf-lint: schema(s.schema.hcl)\r\nport = \"${x}\"\r\nb \"c\" {\r\n}\r\n"),
    (
        "tf/main.tf",
        indoc! {r#"
            module "m" {
              source = "./m"
              port   = var.port
            }

            locals {
              id = module.m.id
            }
        "#},
    ),
    (
        "tf/m/main.tf",
        indoc! {r#"
            variable "port" {
              type = number
            }

            output "id" {
              value = var.port
            }
        "#},
    ),
];

/// Texts to insert. Some make a file invalid, and others refer to symbols of other files.
const FRAGMENTS: [&str; 18] = [
    "",
    "x",
    "\"",
    "{",
    "}\n",
    "\n",
    "\r\n",
    "🦀",
    "e\u{301}",
    " = 1\n",
    "concept.subnet",
    "acme.",
    "# rf-lint: allow(syntax-error)\n",
    "port",
    "<<A\n",
    "concept \"subnet\" {\n}\n",
    "variable \"port\" {\n}\n",
    "var.",
];

const REQUESTS: [&str; 13] = [
    "signatureHelp",
    "completion",
    "hover",
    "definition",
    "references",
    "documentHighlight",
    "prepareRename",
    "documentSymbol",
    "foldingRange",
    "semanticTokens/full",
    "documentLink",
    "codeAction",
    "formatting",
];

#[derive(Clone, Debug)]
enum Step {
    /// Replaces text: file, start, length and new text.
    Edit(usize, Index, usize, &'static str),
    Request(usize, Index, &'static str),
    Close(usize),
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let file = 1..FILES.len();
    let edit = (file.clone(), any::<Index>(), 0..20_usize, select(&FRAGMENTS[..]));
    let request = (file.clone(), any::<Index>(), select(&REQUESTS[..]));
    let step = prop_oneof![
        6 => edit.prop_map(|(file, at, length, new)| Step::Edit(file, at, length, new)),
        3 => request.prop_map(|(file, at, method)| Step::Request(file, at, method)),
        1 => file.prop_map(Step::Close),
    ];
    prop::collection::vec(step, 1..20)
}

/// Returns the character boundary at or before `offset`, which is not between `\r` and `\n`.
fn boundary(text: &str, mut offset: usize) -> usize {
    offset = offset.min(text.len());
    while !text.is_char_boundary(offset) || text[..offset].ends_with('\r') {
        offset -= 1;
    }
    offset
}

fn run(client: &mut Client, step: &Step) {
    let (Step::Edit(file, ..) | Step::Request(file, ..) | Step::Close(file)) = *step;
    let name = FILES[file].0;
    if let Step::Close(_) = *step {
        if client.texts.contains_key(name) {
            client.close(name);
        }
        return;
    }
    if !client.texts.contains_key(name) {
        client.open_file(name);
    }
    let text = client.texts[name].clone();
    match *step {
        Step::Edit(_, at, length, new) => {
            let start = boundary(&text, at.index(text.len() + 1));
            let end = boundary(&text, start + length).max(start);
            client.edit(name, start..end, new);
        }
        Step::Request(_, at, method) => {
            let position = client.position(&text, boundary(&text, at.index(text.len() + 1)));
            let params = json!({
                "textDocument": client.document(name), "position": position,
                "range": {"start": position, "end": position},
                "context": {"diagnostics": [], "includeDeclaration": true},
                "options": {"tabSize": 2, "insertSpaces": true},
            });
            // The responses are read later, after further messages were sent.
            client.send(&format!("textDocument/{method}"), params);
        }
        Step::Close(_) => {}
    }
}

/// Returns the diagnostics that `rf lint` reports in `dir`: path, lint and position.
fn fresh(client: &Client, dir: &Path) -> Vec<(String, String, Value)> {
    let Ok(mut project) = Project::open(&[dir.to_owned()], Overrides::default()) else {
        panic!("the configuration is valid")
    };
    project.check();
    let mut all = Vec::new();
    for file in project.diagnostics() {
        let name = file.path.strip_prefix(dir).unwrap().to_string_lossy().replace('\\', "/");
        all.extend(file.diagnostics.iter().map(|(_, found)| {
            let start = client.position(file.text, found.span.start as usize);
            (name.clone(), found.lint.to_owned(), start)
        }));
    }
    all
}

/// Each case starts a server, so their number is limited.
fn config() -> ProptestConfig {
    let config = crate::helpers::properties::config();
    ProptestConfig { cases: config.cases.min(64), ..config }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn diagnostics_are_those_of_a_fresh_check(steps in steps()) {
        let mut client = Client::with(&FILES, &json!({}), &json!({"diagnosticMode": "workspace"}));
        for step in steps {
            run(&mut client, &step);
        }
        client.settle();
        for (name, text) in &client.texts {
            client.dir.write(name, text);
        }
        let mut shown = Vec::new();
        for (name, found) in &client.diagnostics {
            shown.extend(found.iter().map(|found| {
                let lint = found["code"].as_str().unwrap().to_owned();
                (name.clone(), lint, found["range"]["start"].clone())
            }));
        }
        let mut fresh = fresh(&client, &client.dir.path(""));
        for found in [&mut shown, &mut fresh] {
            found.sort_by_key(|(name, lint, at)| (name.clone(), lint.clone(), at.to_string()));
        }
        prop_assert_eq!(shown, fresh);
    }
}

/// Returns the fixtures that are single files, each with the schemas next to it in a directory of
/// its own.
fn fixtures() -> Vec<(String, Vec<(String, String)>)> {
    let lints = Path::new(env!("CARGO_MANIFEST_DIR")).join("lints");
    let read = |path: &PathBuf| fs::read_to_string(path).expect("fixtures are UTF-8");
    let name = |path: &PathBuf| path.file_name().unwrap().to_string_lossy().into_owned();
    let entries = |path: &Path| {
        let entries = fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path());
        let mut entries: Vec<PathBuf> = entries.collect();
        entries.sort();
        entries
    };
    let mut fixtures = Vec::new();
    for folder in entries(&lints).iter().filter(|path| path.is_dir()) {
        let files = entries(folder);
        let schemas: Vec<&PathBuf> = files.iter().filter(|path| is_schema(path)).collect();
        let is_bad = |path: &&PathBuf| {
            path.is_file() && name(path).starts_with("bad") && !name(path).ends_with(".expect")
        };
        for bad in files.iter().filter(is_bad) {
            let directory = format!("{}/{}", name(folder), name(bad).replace('.', "_"));
            let file = format!("{directory}/{}", name(bad));
            let mut texts = vec![(file.clone(), read(bad))];
            let others = schemas.iter().filter(|schema| **schema != bad);
            texts.extend(others.map(|path| (format!("{directory}/{}", name(path)), read(path))));
            fixtures.push((file, texts));
        }
    }
    fixtures
}

/// Starts a server with the files of one fixture.
fn client(texts: &[(String, String)]) -> Client {
    let mut files: Vec<(&str, &str)> =
        texts.iter().map(|(name, text)| (&**name, &**text)).collect();
    files.push(("rf-lint.toml", CONFIG));
    let resolve = json!({"resolveSupport": {"properties": ["edit"]}});
    let capabilities = json!({"textDocument": {"codeAction": resolve}});
    Client::with(&files, &capabilities, &Value::Null)
}

/// Applies the first quick fix whose title `is_wanted` until there is none.
fn apply_all(client: &mut Client, name: &str, is_wanted: impl Fn(&str) -> bool) {
    for _ in 0..100 {
        let actions = client.actions(name, Some("quickfix"));
        let action = actions.iter().find(|action| is_wanted(action["title"].as_str().unwrap()));
        let Some(action) = action else { return };
        client.resolve(action);
    }
    panic!("{name}: there are always more quick fixes");
}

#[test]
#[ignore = "slow: starts a server for each fixture"]
fn quick_fixes_give_what_the_command_line_gives() {
    let mut different = Vec::new();
    for (name, texts) in &fixtures() {
        let mut client = client(texts);
        let Ok(mut project) = Project::open(&[client.dir.path("")], Overrides::default()) else {
            panic!("the configuration is valid")
        };
        let changes = project.fix(Safety::Unsafe).changes;
        client.open_file(name);
        // The last two write placeholders, which only an editor offers.
        let others = ["Allow `", "Fix all `", "Add the required arguments", "Declare the "];
        apply_all(&mut client, name, |title| !others.iter().any(|start| title.starts_with(start)));
        let fixed = changes.into_iter().find(|change| change.path == client.dir.path(name));
        let expected = fixed.map_or_else(|| client.dir.read(name), |change| change.after.text);
        if client.texts[name] != expected {
            different.push(formatdoc!(
                "
                    {name}:
                    {}
                    instead of
                    {expected}",
                client.texts[name]
            ));
        }
    }
    assert!(different.is_empty(), "{}", different.join("\n\n"));
}

#[test]
fn all_diagnostics_can_be_suppressed_except_for_errors_that_end_the_check() {
    // Each suppression is a round of its own, so all fixtures are only tried with more cases.
    let step = if std::env::var_os("PROPTEST_CASES").is_some() { 1 } else { 8 };
    for (name, texts) in fixtures().iter().step_by(step) {
        let mut client = client(texts);
        client.open_file(name);
        apply_all(&mut client, name, |title| title.starts_with("Allow `"));
        let left = client.lints(name);
        // These lints have a fixed level.
        let is_allowed = |lint: &String| matches!(&**lint, "syntax-error" | "nesting-too-deep");
        assert!(left.iter().all(is_allowed), "{name}: {left:?}\n{}", client.texts[name]);
    }
}
