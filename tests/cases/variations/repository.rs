//! The files of a variation, and what `rf lint` reports for them.

use crate::helpers::mdtest::Variant;
use crate::helpers::program::{TestDir, run_with_summary};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The texts of files, by their paths.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Repository {
    pub(super) files: BTreeMap<String, String>,
}

#[derive(Deserialize)]
pub(super) struct Report {
    pub(super) diagnostics: Vec<Diagnostic>,
    not_checked: Vec<Omission>,
}

#[derive(Deserialize)]
pub(super) struct Diagnostic {
    pub(super) path: String,
    pub(super) span: Span,
    pub(super) lint: String,
    pub(super) message: String,
    #[serde(default)]
    pub(super) related: Vec<Related>,
    pub(super) fix: Option<IgnoredAny>,
    level: String,
    group: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct Related {
    pub(super) path: String,
}

#[derive(Deserialize)]
pub(super) struct Span {
    pub(super) start: Position,
}

#[derive(Deserialize, PartialEq, Eq)]
pub(super) struct Position {
    pub(super) line: usize,
    pub(super) column: usize,
}

#[derive(Default, Deserialize, PartialEq, Eq)]
struct Omission {
    path: String,
    kind: String,
    reason: String,
    #[serde(default)]
    names: Vec<String>,
}

impl Repository {
    pub(super) fn of(variant: &Variant) -> Self {
        Self {
            files: variant
                .files
                .iter()
                .map(|(path, file)| (path.clone(), file.text.clone()))
                .collect(),
        }
    }

    /// Returns a copy in which `text` is added to the end of a file, which may be new.
    pub(super) fn appended(&self, path: &str, text: &str) -> Self {
        let mut copy = self.clone();
        copy.files.entry(path.to_owned()).or_default().push_str(text);
        copy
    }

    /// Returns a copy in which `comment` is added to the end of a line, which is counted from 1.
    pub(super) fn with_comment(&self, path: &str, line: usize, comment: &str) -> Self {
        let mut copy = self.clone();
        let text = copy.files.get_mut(path).expect("a file of the case");

        let through_line: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
        let end = text[..through_line].trim_end_matches(['\r', '\n']).len();
        text.insert_str(end, &format!(" {comment}"));
        copy
    }

    /// Returns the address of the resource or the module call that contains a line.
    pub(super) fn address_at(&self, path: &str, line: usize) -> Option<String> {
        let lines = self.files.get(path)?.lines().take(line);
        let header = lines.filter(|line| line.starts_with(char::is_alphabetic)).last()?;
        let words: Vec<&str> = header
            .split('{')
            .next()?
            .split_whitespace()
            .map(|word| word.trim_matches('"'))
            .collect();
        match words[0] {
            "resource" => Some(words[1..].join(".")),
            "data" | "module" => Some(words.join(".")),
            _ => None,
        }
    }

    pub(super) fn write(&self) -> TestDir {
        let dir = TestDir::new(&[]);
        for (path, text) in &self.files {
            dir.write(path, text);
        }
        dir
    }

    pub(super) fn lint(&self, flags: &[&str]) -> Report {
        let args = [&["lint", "--format", "json"], flags].concat();
        let run = run_with_summary(&self.write().path(""), &args);
        // A run that refuses its variable file is not silent about that.
        if run.err.starts_with("error: invalid `--var-file`") {
            let refusal = Omission { path: ".".to_owned(), reason: run.err, ..Omission::default() };
            return Report { diagnostics: Vec::new(), not_checked: vec![refusal] };
        }

        assert_ne!(run.status, Some(2), "{args:?}: {}", run.err);
        serde_json::from_str(&run.out)
            .unwrap_or_else(|error| panic!("{args:?}: {error}: {}", run.err))
    }

    /// Returns the files as a command leaves them.
    pub(super) fn after(&self, args: &[&str]) -> Self {
        self.after_if_valid(args).unwrap_or_else(|| panic!("{args:?} rejects the case"))
    }

    /// Like [`Self::after`], but returns `None` if the configuration is invalid or a file cannot be read.
    pub(super) fn after_if_valid(&self, args: &[&str]) -> Option<Self> {
        let dir = self.write();
        if !matches!(dir.rf(args).status, Some(0 | 1)) {
            return None;
        }

        let read = |path: &String| Some((path.clone(), fs::read_to_string(dir.path(path)).ok()?));
        Some(Self { files: self.files.keys().filter_map(read).collect() })
    }
}

impl Report {
    /// Returns the diagnostics that are not advice.
    pub(super) fn mistakes(&self) -> impl Iterator<Item = &Diagnostic> {
        self.diagnostics.iter().filter(|found| {
            !matches!(found.group.as_deref(), Some("style" | "pedantic"))
                && found.lint != "unused-definition"
        })
    }

    pub(super) fn errors(&self) -> impl Iterator<Item = &Diagnostic> {
        self.diagnostics.iter().filter(|found| found.level == "error")
    }

    /// Returns the diagnostics for code that the tool rejects.
    pub(super) fn failures(&self) -> impl Iterator<Item = &Diagnostic> {
        let diagnostics = self.diagnostics.iter();
        diagnostics.filter(|found| found.level == "error" || found.lint == "unsupported-feature")
    }

    pub(super) fn unchecked_paths(&self) -> impl Iterator<Item = &str> {
        self.not_checked.iter().map(|omission| &*omission.path)
    }

    /// Checks whether it lists a mistake in the `repository` as not checked, and the `original` run does not.
    pub(super) fn has_new_omission_for(
        &self,
        mistake: &Diagnostic,
        original: &Self,
        repository: &Repository,
    ) -> bool {
        let mut new =
            self.not_checked.iter().filter(|omission| !original.not_checked.contains(omission));
        new.any(|omission| omission.covers(mistake, repository))
    }
}

impl Omission {
    /// Checks whether it is about the file or the module of a mistake or of its cause, and names its block if it names any.
    fn covers(&self, mistake: &Diagnostic, repository: &Repository) -> bool {
        let own = Path::new(if self.path == "." { "" } else { &self.path });
        let mut paths =
            mistake.related.iter().map(|cause| &cause.path).chain([&mistake.path]).map(Path::new);
        let is_in_place = paths.any(|path| path == own || path.parent() == Some(own));

        let block = repository.address_at(&mistake.path, mistake.span.start.line);
        let is_named = |name: &String| {
            let in_block = block
                .as_ref()
                .is_none_or(|block| name == block || name.starts_with(&format!("{block}.")));
            in_block
                || repository.files[&mistake.path]
                    .lines()
                    .nth(mistake.span.start.line - 1)
                    .is_some_and(|line| line.contains(name))
        };
        is_in_place
            && self.kind != "setting"
            && (self.names.is_empty() || self.names.iter().any(is_named))
    }
}
