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

#[derive(Deserialize, PartialEq, Eq)]
struct Omission {
    path: String,
    reason: String,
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
        // A run that refuses to start is not silent.
        if run.status == Some(2) {
            let refusal = Omission { path: ".".to_owned(), reason: run.err };
            return Report { diagnostics: Vec::new(), not_checked: vec![refusal] };
        }
        serde_json::from_str(&run.out)
            .unwrap_or_else(|error| panic!("{args:?}: {error}: {}", run.err))
    }

    /// Returns the files as a command leaves them.
    pub(super) fn after(&self, args: &[&str]) -> Self {
        let dir = self.write();
        output(&dir, args);
        let read = |path: &String| Some((path.clone(), fs::read_to_string(dir.path(path)).ok()?));
        Self { files: self.files.keys().filter_map(read).collect() }
    }
}

/// Runs a command, and returns all that it prints.
pub(super) fn output(dir: &TestDir, args: &[&str]) -> String {
    let run = run_with_summary(&dir.path(""), args);
    run.out + &run.err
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

    /// Checks whether it lists the file of a mistake as not checked, or a directory above that, for a reason that the
    /// `original` run does not have.
    pub(super) fn has_new_omission_for(&self, mistake: &Diagnostic, original: &Self) -> bool {
        let mut new =
            self.not_checked.iter().filter(|omission| !original.not_checked.contains(omission));
        new.any(|omission| {
            omission.path == "." || Path::new(&mistake.path).starts_with(&omission.path)
        })
    }
}
