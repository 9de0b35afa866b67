//! Runs each class of file through each entry point. They all have to agree on what the file is.

use crate::helpers::program::TestDir;
use crate::server::client::Client;
use serde_json::json;

/// An unformatted file that every entry point changes, if it takes the file for HCL.
const UNFORMATTED: &str = "locals {\nsize=2\n}\n";

const MARKDOWN: &str = "# Use\n\n```hcl\nsize=3\n```\n";

const TOOL_DIRECTORIES: &str = include_str!("../../../src/source/tool_directories.txt");

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Class {
    Source,
    /// Excluded, in the directory of a tool, or in a language that is off.
    LeftOut,
    /// Hidden or ignored.
    OnlyIfNamed,
    OtherFormat,
    /// Named like HCL, but skipped for its content.
    NotHcl2,
}

#[derive(Clone, Copy, Debug)]
enum EntryPoint {
    /// A command that searches the current directory.
    Walk(&'static [&'static str]),
    /// A command that gets the path from the user.
    Named(&'static [&'static str]),
    /// A command that gets the path from a hook.
    Hook(&'static [&'static str]),
    Stdin,
    StdinOfHook,
    /// A request to the language server.
    Server(&'static str),
}

const ENTRY_POINTS: [EntryPoint; 10] = [
    EntryPoint::Walk(&["fmt"]),
    EntryPoint::Walk(&["check", "--fix"]),
    EntryPoint::Named(&["fmt"]),
    EntryPoint::Named(&["check", "--fix"]),
    EntryPoint::Hook(&["fmt", "--force-exclude"]),
    EntryPoint::Hook(&["check", "--fix", "--affected", "--force-exclude"]),
    EntryPoint::Stdin,
    EntryPoint::StdinOfHook,
    EntryPoint::Server("textDocument/formatting"),
    EntryPoint::Server("textDocument/rangeFormatting"),
];

impl Class {
    const fn is_changed_by(self, entry_point: EntryPoint) -> bool {
        match self {
            Self::Source => true,
            Self::LeftOut => matches!(entry_point, EntryPoint::Named(_) | EntryPoint::Stdin),
            Self::OnlyIfNamed => !matches!(entry_point, EntryPoint::Walk(_)),
            Self::OtherFormat | Self::NotHcl2 => false,
        }
    }
}

/// A file in a repository.
#[derive(Clone, Debug)]
struct Row {
    class: Class,
    path: String,
    text: &'static str,
    /// The other files of the repository.
    others: &'static [(&'static str, &'static str)],
    /// A symlink to the file, which the entry points get instead of its path.
    link: Option<String>,
}

impl Row {
    fn new(class: Class, path: &str) -> Self {
        Self { class, path: path.to_owned(), text: UNFORMATTED, others: &[], link: None }
    }

    fn containing(self, text: &'static str) -> Self {
        Self { text, ..self }
    }

    fn beside(self, others: &'static [(&'static str, &'static str)]) -> Self {
        Self { others, ..self }
    }

    fn given_path(&self) -> &str {
        self.link.as_ref().unwrap_or(&self.path)
    }

    fn repository(&self) -> TestDir {
        let dir = TestDir::new(self.others);
        dir.write(&self.path, self.text);
        #[cfg(unix)]
        if let Some(link) = &self.link {
            dir.link(link, &self.path);
        }
        dir
    }

    fn is_changed_by(&self, entry_point: EntryPoint) -> bool {
        let dir = self.repository();
        let path = self.given_path();

        match entry_point {
            EntryPoint::Walk(args) => drop(dir.rf(args)),
            EntryPoint::Named(args) | EntryPoint::Hook(args) => {
                dir.rf(&[args, &[path]].concat());
            }
            EntryPoint::Stdin => return self.is_changed_in_pipe(&dir, &[]),
            EntryPoint::StdinOfHook => return self.is_changed_in_pipe(&dir, &["--force-exclude"]),
            EntryPoint::Server(method) => return self.is_changed_by_server(dir, method),
        }
        dir.read(&self.path) != self.text
    }

    fn is_changed_in_pipe(&self, dir: &TestDir, flags: &[&str]) -> bool {
        let args = [&["fmt", "--stdin-filename", self.given_path()], flags].concat();
        let run = dir.pipe(&args, self.text);

        // An editor replaces its text with the output of a successful run.
        run.status == Some(0) && run.out != self.text
    }

    fn is_changed_by_server(&self, dir: TestDir, method: &str) -> bool {
        let mut client = Client::start(dir, &json!({}), &json!({}));
        client.open(self.given_path(), self.text);

        // The range has the first item, which is valid even in the files that are not HCL 2.
        let start = json!({"line": 0, "character": 0});
        let params = json!({
            "textDocument": client.document(self.given_path()),
            "range": {"start": start, "end": start},
            "options": {"tabSize": 2, "insertSpaces": true},
        });
        client.request(method, params).is_array()
    }

    fn check(&self) {
        for entry_point in ENTRY_POINTS {
            // Markdown has no items that a range could select.
            if self.text == MARKDOWN
                && matches!(entry_point, EntryPoint::Server("textDocument/rangeFormatting"))
            {
                continue;
            }

            let expected = self.class.is_changed_by(entry_point);
            assert_eq!(self.is_changed_by(entry_point), expected, "{entry_point:?} on {self:#?}");
        }

        self.check_shown_settings();
        self.check_diagnostics_in_editor();
    }

    fn check_shown_settings(&self) {
        let run = self.repository().rf(&["lint", "--show-settings", self.given_path()]);

        let is_skipped = run.out.contains("\nskipped: ");
        assert_eq!(is_skipped, self.class != Class::Source, "{run:#?} for {self:#?}");
    }

    fn check_diagnostics_in_editor(&self) {
        let mut client = Client::start(self.repository(), &json!({}), &json!({}));
        let expected: &[&str] = match self.class {
            Class::Source | Class::OnlyIfNamed => return,
            Class::LeftOut | Class::OtherFormat => &[],
            Class::NotHcl2 => &["skipped-file"],
        };

        let text = if expected.is_empty() { "broken = \n" } else { self.text };
        client.open(self.given_path(), &format!("{}{text}", self.text));
        assert_eq!(client.lints(self.given_path()), expected, "{self:#?}");
    }
}

fn left_out_rows() -> Vec<Row> {
    let row = |path| Row::new(Class::LeftOut, path);
    vec![
        row("upstream/main.tf").beside(&[("rf-lint.toml", "files.exclude = ['upstream']\n")]),
        row("old.tf").beside(&[("rf-lint.toml", "files.exclude = ['old.tf']\n")]),
        row("vendor/example.com/infra/main.tf").beside(&[("vendor/modules.txt", "")]),
        row("jobs/mail.nomad.hcl").beside(&[("rf-lint.toml", "files.languages = ['terraform']\n")]),
        row(".rootform/dialects/harbor/harbor.rf.hcl"),
        row(".terraform/modules/network/main.tf"),
    ]
}

/// Returns a row for each directory in the table of the tools' directories.
fn tool_directory_rows() -> Vec<Row> {
    let lines = TOOL_DIRECTORIES.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let row = |line: &str| {
        let cells: Vec<&str> = line.split_whitespace().collect();
        let class = if cells.contains(&"managed") {
            Class::LeftOut
        } else if line.starts_with('.') {
            Class::OnlyIfNamed
        } else {
            Class::Source
        };
        Row::new(class, &format!("{}/copy/main.tf", cells[0].replace('*', "-data")))
    };
    lines.map(row).collect()
}

#[test]
fn sources_are_changed_everywhere() {
    let row = |path| Row::new(Class::Source, path);
    for row in [
        row("main.tf"),
        row("agent.hcl"),
        row("vendor/main.tf"),
        row("jobs/mail.nomad.hcl").beside(&[("rf-lint.toml", "files.languages = ['nomad']\n")]),
        row("relay.conf").beside(&[("rf-lint.toml", "files.include = ['*.conf']\n")]),
        row("README.md")
            .containing(MARKDOWN)
            .beside(&[("rf-lint.toml", "files.markdown = true\n")]),
    ] {
        row.check();
    }
}

#[test]
fn left_out_files_are_only_changed_if_the_user_names_them() {
    left_out_rows().iter().for_each(Row::check);
}

#[cfg(unix)]
#[test]
fn a_symlink_does_not_expose_a_left_out_file() {
    let rows = left_out_rows().into_iter().chain(tool_directory_rows());

    // Naming the link is a request to read its target as HCL.
    let template = Row::new(Class::LeftOut, "worker.env.tftpl");
    for row in rows.chain([template]).filter(|row| row.class == Class::LeftOut) {
        Row { link: Some("live/linked.tf".to_owned()), ..row }.check();
    }
}

#[test]
fn directories_of_tools_follow_their_table() {
    for row in tool_directory_rows() {
        row.check();

        // Suggesting `include` for such a directory would lead to changes in it.
        let run = row.repository().rf(&["fmt", "--check"]);
        assert!(!run.err.contains("include"), "{run:#?}");
    }
}

#[test]
fn hidden_and_ignored_files_are_only_skipped_by_a_walk() {
    let row = |path| Row::new(Class::OnlyIfNamed, path);
    for row in [
        row(".pipelines/main.tf"),
        row(".defaults.hcl"),
        row("local.tf").beside(&[(".gitignore", "local.tf\n")]),
        row("agent.conf").containing("listener \"tcp\" {\nport=80\n}\n"),
    ] {
        row.check();
    }
}

#[test]
fn other_formats_are_never_changed() {
    let row = |path| Row::new(Class::OtherFormat, path);
    for row in [
        row("worker.env.tftpl"),
        row("job.tftpl.hcl"),
        row("settings.sh").containing("region=north\n"),
        row("deploy").containing("#!/bin/sh\nregion=north\n"),
        row("README.md").containing(MARKDOWN),
        row("suites/login.rf").containing("size=2\n"),
    ] {
        row.check();
    }
}

#[test]
fn files_that_are_not_hcl_2_are_never_changed() {
    let row = |path, text| Row::new(Class::NotHcl2, path).containing(text);
    for row in [
        row("main.tf", "locals {\nsize=2\n}\n{% if large %}\n{% endif %}\n"),
        row("vault.hcl", "ui=true\nlistener \"tcp\" {\n  tls_disable = true,\n}\n"),
        row(
            "prod.tfvars",
            "zone=\"ENC[AES256_GCM,data:0a==]\"\nsops_mac=ENC[AES256_GCM,data:0b==]\n",
        ),
    ] {
        row.check();
    }
}
