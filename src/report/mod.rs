//! The output formats of [`Project::report`](crate::project::Project::report).

// A `Reporter` is given one `ReportedFile` after another, and returns the text to print for each. `Counts` has the totals
// of a run.
mod checkstyle;
mod concise;
mod escape;
mod excerpt;
mod fingerprint;
mod format;
pub(crate) mod format_advice;
mod github;
mod gitlab;
mod json;
mod junit;
mod line_hash;
mod list;
pub(crate) mod logs;
mod omission_summary;
pub(crate) mod omissions;
pub(crate) mod order;
mod plain;
mod redact;
mod related;
mod reported_file;
mod reporter;
mod root;
mod sarif;
mod snippet;
mod suggestion;
mod summary;
#[cfg(test)]
mod tests;
mod text;
pub(crate) mod unchecked;
pub(crate) mod unformatted;
mod xml;

pub(crate) use escape::wrapped;
pub use format::Format;
pub(crate) use omissions::UncheckedParts;
pub(crate) use plain::message_with_secrets;
pub(crate) use plain::{LabeledSpan, message, message_at};
pub(crate) use redact::masked;
pub(crate) use reported_file::ReportedFile;
pub(crate) use reporter::{NotedLints, Reporter};
pub(crate) use root::Root;
pub(crate) use summary::Counts;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::facts::PathBase;
use crate::languages::lint_files::custom::CustomLint;
use crate::lint::{Group, LintDeclaration};
use crate::source::file_types::{FileType, Semantics};
use std::path::Path;

/// Properties of the terminal or other output.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Style {
    /// Whether to use colors.
    pub(crate) color: bool,
    /// The width in cells. Source and prose are fitted to it where possible.
    pub(crate) width: usize,
}

impl Default for Style {
    /// No colors and 80 cells.
    fn default() -> Self {
        Self { color: false, width: 80 }
    }
}

/// Returns the documentation for a name that reports use like the name of a lint.
pub(crate) fn page_of(name: &str) -> Option<&'static str> {
    match name {
        unchecked::NAME => Some(unchecked::PAGE),
        unformatted::NAME => Some(unformatted::PAGE),
        _ => None,
    }
}

/// Returns the name of the group that the diagnostics with this `name` belong to.
fn group_of(name: &str) -> &'static str {
    if let Some(lint) = LintDeclaration::named(name) {
        return lint.group.name();
    }

    match name {
        unchecked::NAME => Group::Correctness.name(),
        unformatted::NAME => Group::Style.name(),
        _ => CustomLint::GROUP,
    }
}

/// Returns the message with the environments and the code, for a format that does not show related places.
fn headline(diagnostic: &Diagnostic) -> String {
    with_code(diagnostic.message_with_environments(PathBase::Repository), diagnostic.code)
}

fn with_code(message: String, code: Option<&str>) -> String {
    match code {
        Some(code) => format!("{message} ({code})"),
        None => message,
    }
}

/// Returns the code of a diagnostic in the file at `path`, for a format that people read. The codes are Rootform's,
/// and mean nothing to the users of other languages.
fn code_for_people(diagnostic: &Diagnostic, path: &str) -> Option<&'static str> {
    diagnostic.code.filter(|_| FileType::of(Path::new(path)).semantics() == Semantics::Rootform)
}

/// Returns the lines below the message, for a format that shows no source: the help or the title of the fix, the note,
/// and the reason why there is no fix.
fn further_lines(diagnostic: &Diagnostic) -> impl Iterator<Item = String> {
    let fix_title = diagnostic.fix.as_ref().map(|fix| fix.message.as_str());
    let help = diagnostic.help.as_deref().or(fix_title).map(|help| format!("help: {help}"));
    let notes = diagnostic.note().into_iter().chain(diagnostic.fix_note());
    help.into_iter().chain(notes.map(|note| format!("note: {note}")))
}

/// Returns the word for the safety of a fix in JSON and SARIF.
const fn safety_name(safety: Safety) -> &'static str {
    match safety {
        Safety::Safe => "safe",
        Safety::Unsafe => "unsafe",
    }
}
