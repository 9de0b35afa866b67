//! Cases of behavior in Markdown. `tests/cases/README.md` describes their format.

mod check;
mod marker;
mod parse;
mod releases;

pub(crate) use marker::Marker;
pub(crate) use parse::parse;
pub(crate) use releases::with_newest_releases;

use super::program::TestDir;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// A section of a document that has no subsections.
#[derive(Debug)]
pub(crate) struct Case {
    /// The path of the document, from the root of the package.
    pub(crate) document: String,
    /// The path of the document below `tests/cases` without `.md`, and the headings.
    pub(crate) name: String,
    /// The lines of the section.
    source: Vec<Line>,
    /// The real tool that confirms the case.
    pub(crate) judge: Option<Judge>,
    pub(crate) variants: Vec<Variant>,
}

/// A repository and the commands to run in it. A case without a gap has one variant.
#[derive(Clone, Default, Debug)]
pub(crate) struct Variant {
    /// The line of the document at which it starts.
    pub(crate) line: usize,
    pub(crate) files: BTreeMap<String, File>,
    /// The files that the commands change or create.
    pub(crate) afterwards: BTreeMap<String, File>,
    /// The files that the commands remove.
    removed: Vec<String>,
    /// The targets of symlinks.
    pub(crate) links: BTreeMap<String, String>,
    commands: Vec<Command>,
    /// Whether no variant of the case expects anything but absences.
    has_to_show_reach: bool,
}

/// A fenced block, split into the text of a file and the diagnostics that are expected in it.
#[derive(Clone, Default, Debug)]
pub(crate) struct File {
    pub(crate) text: String,
    /// For each line of the text, its line in the document.
    origins: Vec<usize>,
    pub(crate) markers: Vec<Marker>,
}

/// A line of a document.
#[derive(Clone, Debug)]
struct Line {
    number: usize,
    text: String,
}

/// A run of `rf`, and what is expected of it.
#[derive(Clone, Default, Debug)]
struct Command {
    line: usize,
    args: Vec<String>,
    status: Option<i32>,
    /// Texts that the output contains.
    present: Vec<String>,
    /// Texts that the output does not contain.
    absent: Vec<String>,
    /// Whether `present` is the whole output, except for blank lines.
    is_complete: bool,
}

/// A way to ask the real tools whether they accept a case. `real_tools/cases.rs` has their commands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Judge {
    TerraformPlan,
    TerraformOrOpenTofu,
    Nomad,
    Packer,
    Bake,
    Terragrunt,
    TerragruntPlan,
    TerragruntStack,
    /// Asks this program for its deprecations instead; see `real_tools/deprecations.rs`.
    Warnings(&'static str),
}

/// What is wrong at a line of a document.
#[derive(Debug)]
pub(crate) struct Failure {
    pub(crate) line: usize,
    pub(crate) message: String,
}

impl Failure {
    fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into() }
    }
}

impl Variant {
    /// Creates the repository.
    pub(crate) fn write(&self) -> TestDir {
        let dir = TestDir::new(&[]);
        for (path, file) in &self.files {
            dir.write(path, &file.text);
        }
        #[cfg(unix)]
        for (path, target) in &self.links {
            dir.link(path, target);
        }
        dir
    }

    /// Checks whether its first command is `rf lint` for the whole repository, without any flag.
    #[allow(dead_code, reason = "only `tests/cases` uses it")]
    pub(crate) fn starts_with_plain_lint(&self) -> bool {
        let first = self.commands.first().filter(|command| command.status != Some(2));
        first.is_some_and(|command| command.args == ["lint"] || command.args == ["lint", "."])
    }

    /// Returns the texts of the files by their paths.
    pub(crate) fn sources(&self) -> BTreeMap<PathBuf, String> {
        self.files.iter().map(|(path, file)| (path.into(), file.text.clone())).collect()
    }
}

/// Returns the cases of all documents in `tests/cases`.
pub(crate) fn cases() -> &'static [Case] {
    static CASES: LazyLock<Vec<Case>> = LazyLock::new(|| read_directory("tests/cases"));
    &CASES
}

/// Returns the variants of the cases whose names start with `prefix`.
pub(crate) fn variants_of(prefix: &str) -> Vec<&'static Variant> {
    let selected = cases().iter().filter(|case| case.name.starts_with(prefix));
    let variants: Vec<_> = selected.flat_map(|case| &case.variants).collect();
    assert!(!variants.is_empty(), "no case starts with `{prefix}`");
    variants
}

fn read_directory(directory: &str) -> Vec<Case> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(directory)).unwrap();
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();

    let mut cases = Vec::new();
    for path in paths {
        let relative = format!("{directory}/{}", path.file_name().unwrap().display());
        if path.is_dir() {
            cases.extend(read_directory(&relative));
        } else if path.extension() == Some("md".as_ref()) && !path.ends_with("README.md") {
            match parse(&relative, &with_newest_releases(&fs::read_to_string(path).unwrap())) {
                Ok(found) => cases.extend(found),
                Err(Failure { line, message }) => panic!("{relative}:{line}: {message}"),
            }
        }
    }
    cases
}
