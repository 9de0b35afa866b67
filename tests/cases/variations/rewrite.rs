//! Rewrites the files of a case without changing what is wrong in them.

use super::repository::{Diagnostic, Position, Repository};
use regex::Regex;
use std::fmt::Write as _;
use std::sync::LazyLock;

/// A provider with rules for values, and an exact version.
static PINNED: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?<start>"(?<address>hashicorp/(?:aws|azurerm|google))",?\s+version\s*= )"(?<major>\d+)\.\d+\.\d+""#).unwrap()
});

/// An argument or a key whose value is a plain string or a number, or a list that starts with one.
static LITERAL: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#" (?<name>\w+) += \[?(?<value>"[^"$%\\]*"|-?\d+)(?:$|[],]| })"#).unwrap()
});

/// The blocks whose arguments can refer to other values.
const WITH_REFERENCES: [&str; 6] =
    ["resource ", "data ", "provider ", "module ", "locals ", "output "];

/// The arguments in these blocks that cannot.
const STATIC: [&str; 9] = [
    "alias",
    "create_before_destroy",
    "depends_on",
    "ignore_changes",
    "on_failure",
    "provider",
    "source",
    "version",
    "when",
];

// The kinds that have exceptions.
pub(super) const FROM_LOCAL: &str = "literal from a local value";
pub(super) const FROM_VALUES: &str = "literal from a variable file";
pub(super) const IGNORED_VALUES: &str = "ignored values";

pub(super) struct Rewritten {
    pub(super) kind: &'static str,
    pub(super) repository: Repository,
    pub(super) flags: Vec<String>,
}

impl Rewritten {
    const fn new(kind: &'static str, repository: Repository) -> Self {
        Self { kind, repository, flags: Vec::new() }
    }
}

/// Returns the variations that apply to all mistakes of a case.
pub(super) fn whole(original: &Repository) -> Vec<Rewritten> {
    let mut all = newer_providers(original);
    all.extend(other_value_files(original));
    all
}

fn newer_providers(original: &Repository) -> Vec<Rewritten> {
    let has_lock = original.files.keys().any(|path| path.ends_with(".terraform.lock.hcl"));
    let mut open = original.clone();
    let mut locks = Vec::new();

    for (path, text) in &mut open.files {
        for pin in PINNED.captures_iter(text) {
            let (address, major) = (&pin["address"], &pin["major"]);
            let lock = format!(
                "provider \"registry.terraform.io/{address}\" {{\n  version = \"{major}.999.0\"\n}}\n"
            );
            locks.push((beside(path, ".terraform.lock.hcl"), lock));
        }
        *text = PINNED.replace_all(text, "${start}\"~> ${major}.0\"").into_owned();
    }
    if locks.is_empty() || has_lock {
        return Vec::new();
    }

    let locked = locks.iter().fold(open.clone(), |files, (path, lock)| files.appended(path, lock));
    vec![Rewritten::new("open constraint", open), Rewritten::new("newer lock file", locked)]
}

/// Varies the files that `-var-file` selects for a module at the root of the repository.
fn other_value_files(original: &Repository) -> Vec<Rewritten> {
    let stems = original.files.keys().filter_map(|path| path.strip_suffix(".tfvars"));
    let names: Vec<&str> =
        stems.filter(|stem| !stem.contains(['/', '.']) && *stem != "terraform").collect();
    if names.is_empty()
        || !original.files.contains_key("main.tf")
        || original.files.contains_key("rf-lint.toml")
    {
        return Vec::new();
    }

    let mut moved = original.clone();
    for name in &names {
        let text = moved.files.remove(&format!("{name}.tfvars")).unwrap();
        moved.files.insert(format!("values/{name}.tfvars"), text);
    }
    let table = format!(
        "[[terraform.environments]]\nmodules = [\".\"]\nnames = {names:?}\nvar-files = [\"values/{{name}}.tfvars\"]\n"
    );

    let mut all = vec![
        Rewritten::new(IGNORED_VALUES, original.appended(".gitignore", "*.tfvars\n")),
        Rewritten::new("declared values", moved.appended("rf-lint.toml", &table)),
        Rewritten::new("moved values", moved.clone()),
    ];
    if let [name] = names[..] {
        let flags = vec![format!("--var-file=values/{name}.tfvars")];
        all.push(Rewritten { flags, ..Rewritten::new("values by flag", moved) });
    }
    all
}

/// Returns the variations in which the literal that a mistake points to comes from elsewhere.
pub(super) fn moved_literal(original: &Repository, mistake: &Diagnostic) -> Vec<Rewritten> {
    let is_at_mistake = |literal: &Literal<'_>| literal.position == mistake.span.start;
    let Some(literal) = Literal::all_in(&mistake.path, original).into_iter().find(is_at_mistake)
    else {
        return Vec::new();
    };

    vec![
        Rewritten::new(FROM_LOCAL, literal.as_local()),
        Rewritten::new(FROM_VALUES, literal.as_input("")),
    ]
}

/// Returns the strings that an output can only show by taking them from their places.
pub(super) fn recognizable_strings(original: &Repository) -> Vec<Literal<'_>> {
    // A short word, or one that is also written elsewhere, can be shown for another reason.
    let is_recognizable = |text: &str| {
        let occurrences: usize =
            original.files.values().map(|file| file.matches(text).count()).sum();
        let is_word = text.chars().all(char::is_alphabetic);
        occurrences == 1 && text.len() >= if is_word { 12 } else { 5 }
    };

    let mut all = Vec::new();
    for literal in original.files.keys().flat_map(|path| Literal::all_in(path, original)) {
        let text = literal.text.trim_matches('"');
        if text != literal.text && is_recognizable(text) {
            all.push(literal);
        }
    }
    all
}

/// A string or a number that could be a reference instead.
pub(super) struct Literal<'a> {
    repository: &'a Repository,
    pub(super) path: &'a str,
    pub(super) text: &'a str,
    /// Its offset in the file.
    start: usize,
    pub(super) position: Position,
}

impl<'a> Literal<'a> {
    fn all_in(path: &'a str, repository: &'a Repository) -> Vec<Self> {
        let Some(text) =
            repository.files.get(path).filter(|_| path.rsplit('.').next() == Some("tf"))
        else {
            return Vec::new();
        };

        let mut all = Vec::new();
        let (mut line_start, mut takes_references) = (0, false);
        for (index, line) in text.split('\n').enumerate() {
            if line.starts_with(char::is_alphabetic) {
                takes_references = WITH_REFERENCES.iter().any(|start| line.starts_with(start));
            }

            let arguments = LITERAL
                .captures_iter(line)
                .filter(|argument| takes_references && !STATIC.contains(&&argument["name"]));
            for value in arguments.filter_map(|argument| argument.name("value")) {
                let position = Position { line: index + 1, column: value.start() + 1 };
                all.push(Self {
                    repository,
                    path,
                    text: value.as_str(),
                    start: line_start + value.start(),
                    position,
                });
            }
            line_start += line.len() + 1;
        }
        all
    }

    fn replaced(&self, reference: &str) -> Repository {
        let mut copy = self.repository.clone();
        copy.files
            .get_mut(self.path)
            .unwrap()
            .replace_range(self.start..self.start + self.text.len(), reference);
        copy
    }

    /// Moves it to a local value. The line is not formatted, so that a diff has it.
    pub(super) fn as_local(&self) -> Repository {
        self.replaced("local.varied")
            .appended(self.path, &format!("\nlocals {{\n  varied={}\n}}\n", self.text))
    }

    /// Moves it to a variable file, for a new variable with these further `arguments`.
    pub(super) fn as_input(&self, arguments: &str) -> Repository {
        let type_name = if self.text.starts_with('"') { "string" } else { "number" };
        let mut variable = format!("\nvariable \"varied\" {{\n  type = {type_name}\n");
        writeln!(variable, "{arguments}}}").unwrap();

        let values = format!("varied={}\n", self.text);
        self.replaced("var.varied")
            .appended(self.path, &variable)
            .appended(&beside(self.path, "terraform.tfvars"), &values)
    }
}

/// Returns the path of the file `name` in the directory of another.
fn beside(path: &str, name: &str) -> String {
    match path.rsplit_once('/') {
        Some((directory, _)) => format!("{directory}/{name}"),
        None => name.to_owned(),
    }
}
