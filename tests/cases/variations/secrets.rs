//! Makes a string secret in one of several ways, and collects all output that could show it.

use super::repository::Repository;
use super::rewrite::Literal;
use crate::helpers::program::{TestDir, run_with_summary};
use gen_lsp_types::Uri;
use lsp_server::{Connection, Message, Notification, Request};
use serde_json::json;
use std::fs;
use std::path::Path;

/// The formats besides the default one.
const FORMATS: [&str; 7] = ["concise", "json", "sarif", "github", "gitlab", "junit", "checkstyle"];

const WITH_PASSWORD: &str = "resource \"ledger_user\" \"varied\" {\n  password = local.varied\n}\n";

const HELM_2: &str = r#"resource "helm_release" "varied" {
  name  = "varied"
  chart = "varied"

  set_sensitive {
    name  = "varied"
    value = var.varied
  }
}
"#;

/// The reason why a string is secret.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Secrecy {
    SensitiveVariable,
    IgnoredFile,
    PassedToPassword,
    /// It is passed to a sensitive block, which an upgrade turns into a list of objects.
    Migrated,
}

impl Secrecy {
    pub(super) const ALL: [Self; 4] =
        [Self::SensitiveVariable, Self::IgnoredFile, Self::PassedToPassword, Self::Migrated];

    pub(super) const fn kind(self) -> &'static str {
        match self {
            Self::SensitiveVariable => "secret variable",
            Self::IgnoredFile => "secret file",
            Self::PassedToPassword => "secret local value",
            Self::Migrated => "secret after a migration",
        }
    }

    fn apply_to(self, literal: &Literal<'_>) -> Repository {
        match self {
            Self::SensitiveVariable => literal.as_input("  sensitive = true\n"),
            Self::IgnoredFile => literal.as_input("").appended(".gitignore", "terraform.tfvars\n"),
            Self::PassedToPassword => literal.as_local().appended(literal.path, WITH_PASSWORD),
            Self::Migrated => literal.as_input("").appended(literal.path, HELM_2),
        }
    }

    /// Returns the lines that show a literal of the `original` once it is secret, and the commands that have failed.
    pub(super) fn faults(self, literal: &Literal<'_>, original: &Repository) -> Vec<String> {
        let module = Path::new(".").join(literal.path).parent().unwrap().display().to_string();
        let symbol = if self == Self::PassedToPassword { "local.varied" } else { "var.varied" };
        let block = original.address_at(literal.path, literal.position.line);

        let mut commands =
            Vec::from_iter((self == Self::Migrated).then(|| "upgrade helm=3".to_owned()));
        commands.extend([
            lint_in_all_formats(),
            "check --diff --unsafe-fixes".to_owned(),
            "environments".to_owned(),
        ]);
        commands.extend(
            block
                .as_deref()
                .into_iter()
                .chain([symbol])
                .map(|name| format!("eval {name} {module}")),
        );

        commands.push("lint --write-baseline".to_owned());

        let dir = self.apply_to(literal).write();
        let mut faults = Vec::new();
        let mut outputs = Vec::new();
        for command in commands {
            let run = run_with_summary(&dir.path(""), &command.split(' ').collect::<Vec<_>>());
            // A command that does not run shows no secret either.
            if !matches!(run.status, Some(0 | 1)) && !run.err.contains("has a syntax error") {
                faults.push(format!("`rf {command}` fails: {}", run.err));
            }
            outputs.extend([run.out, run.err]);
        }
        outputs.extend(reports(&dir));
        outputs.extend(fs::read_to_string(dir.path("rf-baseline.jsonl")));
        outputs.push(inlay_hints(&dir, literal.path));
        outputs.extend(format_diff(&dir, literal));

        // SARIF starts with the pages of all lints, whose examples can have the same string.
        let secret = literal.text.trim_matches('"');
        let results = outputs.iter().filter_map(|output| output.rsplit("\"results\"").next());
        let leak = results.flat_map(str::lines).find(|line| line.contains(secret));
        faults.extend(leak.map(|line| format!("{secret:?} is in {line}")));
        faults
    }
}

/// Returns the output of `rf fmt --diff` once the lines with a `literal` are unformatted.
fn format_diff(dir: &TestDir, literal: &Literal<'_>) -> [String; 2] {
    for path in [literal.path, "terraform.tfvars"] {
        if let Ok(text) = fs::read_to_string(dir.path(path)) {
            dir.write(path, text.replace(literal.text, &format!("  {}", literal.text)));
        }
    }

    let run = dir.rf(&["fmt", "--diff"]);
    [run.out, run.err]
}

/// Returns the command that prints the default format and writes the other [`reports`].
pub(super) fn lint_in_all_formats() -> String {
    format!("lint {}", FORMATS.map(|format| format!("--report={format}=.git/{format}")).join(" "))
}

pub(super) fn reports(dir: &TestDir) -> [String; FORMATS.len()] {
    FORMATS.map(|format| dir.read(&format!(".git/{format}")))
}

/// Returns the answer of the language server to a request for all hints in a file.
fn inlay_hints(dir: &TestDir, path: &str) -> String {
    let [root, uri] = ["", path].map(|path| Uri::from_file_path(dir.path(path)).unwrap());
    let document =
        json!({"uri": uri, "languageId": "terraform", "version": 1, "text": dir.read(path)});
    let range =
        json!({"start": {"line": 0, "character": 0}, "end": {"line": 9999, "character": 0}});
    let messages: [Message; 4] = [
        Request::new(1.into(), "initialize".into(), json!({"capabilities": {}, "rootUri": root}))
            .into(),
        Notification::new("textDocument/didOpen".into(), json!({"textDocument": document})).into(),
        Request::new(
            2.into(),
            "textDocument/inlayHint".into(),
            json!({"textDocument": {"uri": uri}, "range": range}),
        )
        .into(),
        Notification::new("exit".into(), ()).into(),
    ];

    let (client, server) = Connection::memory();
    for message in messages {
        client.sender.send(message).unwrap();
    }
    rf_lint::server::serve(&server);

    let hints = client.receiver.try_iter().find_map(|message| match message {
        Message::Response(response) if response.id == 2.into() => response.response_result.ok(),
        _ => None,
    });
    hints.expect("the server answers").to_string()
}
