//! Finds the secrets in files, and removes them from diagnostics. This is the only place that decides
//! which text of a file no output may show.
//!
//! | In | Hidden |
//! | --- | --- |
//! | any file | the values that its schema or [its language](crate::analysis::Analyzer::secrets) calls secret |
//! | a [confidential](Files::is_confidential) file | all values, unless it is code that users have asked to check |
//! | a file [outside](is_outside) of the repository | everything, unless it is valid HCL that users have named |
//!
//! A value that inference carries to another place has [`Marks::HIDDEN`](crate::types::Marks::HIDDEN).

use super::analyzers;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::{Diagnostic, HIDDEN, RelatedFile};
use crate::edit::Edit;
use crate::languages::FileType;
use crate::lint::is_syntax_error;
use crate::messages::{unknown_attribute, unknown_function, unknown_symbol};
use crate::path::in_current_directory;
use crate::schema::redact::without_source;
use crate::source::is_outside;
use crate::span::{Span, merged, overlapping};
use foldhash::HashMap;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of bytes before a secret in which the name of its attribute is searched.
const MAX_NAME_DISTANCE: usize = 200;

/// The spans of the secrets in a file that is checked. They are in order, and do not overlap.
pub(super) struct Secrets(pub(super) Vec<Span>);

impl Derived for Secrets {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let report = files.engine().file_report(path, files);
        let text = &report.text;

        // A link can lead to any file, and a syntax error would quote it.
        let is_broken = report.diagnostics.iter().any(is_syntax_error);
        if is_broken && is_outside(path, &files.repository(parent(path))) {
            return Self(whole_text(text));
        }

        let mut spans = report.sensitive.clone();
        if let Some(analyzer) = analyzers::of(path, files) {
            spans.extend(analyzer.secrets(path, files));
        }
        if is_variables_file(path) && files.is_confidential(path) {
            spans.extend(all_values(path, text));
        }
        Self(merged(spans))
    }
}

/// Returns the spans of the secrets in the file at `path` with this `text`, for an output about the file
/// at `subject`.
pub(super) fn seen_from(subject: &Path, path: &Path, text: &str, files: Files<'_>) -> Vec<Span> {
    if path == subject {
        return files.get::<Secrets>(path).0.clone();
    }
    if is_outside(path, &files.repository(parent(subject))) {
        return whole_text(text);
    }

    // Terragrunt generates texts that are not those of any file, and can put anything into them.
    let is_generated = files.text(path).as_deref() != Some(text);
    if is_generated || files.is_confidential(path) {
        return merged(all_values(path, text));
    }
    files.get::<Secrets>(path).0.clone()
}

/// Hides the files outside of the repository at `root` that a diagnostic refers to, for a command that
/// checks no project.
pub(super) fn hide_outside_files(diagnostic: &mut Diagnostic, root: &Path) {
    for related in &mut diagnostic.related {
        if let Some(file) = &mut related.file
            && is_outside(&in_current_directory(&file.path), root)
        {
            *file = with_hidden(file, whole_text(&file.text));
            related.message = without_source(&related.message);
        }
    }
}

/// Returns a copy of `file` in which `spans` are hidden.
fn with_hidden(file: &RelatedFile, spans: Vec<Span>) -> Arc<RelatedFile> {
    let copy = RelatedFile::new(&file.path, &file.text);
    copy.hide(spans);
    Arc::new(copy)
}

/// Checks for a name such as `prod.tfvars` or `a.pkrvars.hcl`.
fn is_variables_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.split('.').any(|part| matches!(part, "tfvars" | "pkrvars"))
}

fn all_values(path: &Path, text: &str) -> Vec<Span> {
    ParsedFile::read_once(text.into(), FileType::of(path), ParsedFile::value_spans)
}

fn whole_text(text: &str) -> Vec<Span> {
    vec![Span::new(0, text.len())]
}

/// Removes the secrets from the diagnostics of one file.
pub(super) struct Redactor<'a> {
    path: &'a Path,
    text: &'a str,
    secrets: &'a [Span],
    files: Files<'a>,
    /// The other files that diagnostics refer to. Many refer to the same one, which can be large.
    related: HashMap<*const RelatedFile, Replacement>,
}

impl<'a> Redactor<'a> {
    pub(super) fn new(
        path: &'a Path,
        text: &'a str,
        secrets: &'a [Span],
        files: Files<'a>,
    ) -> Self {
        Self { path, text, secrets, files, related: HashMap::default() }
    }

    /// Hides the secrets in the messages, the fix and the related files of a diagnostic.
    pub(super) fn redact(&mut self, diagnostic: &mut Diagnostic) {
        self.redact_related_files(diagnostic);
        if self.is_about_name(diagnostic) {
            return;
        }

        let mut edits = diagnostic.fix.iter().flat_map(|fix| &fix.edits);
        if let Some(secret) = edits.find_map(|edit| self.secret_in_edit(edit)) {
            diagnostic.fix_in_words();
            self.redact_messages(diagnostic, secret);
            return;
        }

        let in_this_file = diagnostic.related.iter().filter(|related| related.file.is_none());
        let mut spans =
            [diagnostic.span].into_iter().chain(in_this_file.map(|related| related.span));
        if let Some(secret) = spans.find_map(|span| self.secret_at(span)) {
            self.redact_messages(diagnostic, secret);
        }
    }

    fn redact_related_files(&mut self, diagnostic: &mut Diagnostic) {
        for related in &mut diagnostic.related {
            let Some(file) = &mut related.file else { continue };
            *file = self.redacted_file(file);
            // Such a label can be an error about the text there.
            if file.hidden() == whole_text(&file.text) {
                related.message = without_source(&related.message);
            }
        }
    }

    /// Hides the quotations in all texts of a diagnostic that are about this file.
    fn redact_messages(&self, diagnostic: &mut Diagnostic, secret: Span) {
        let texts = [&mut diagnostic.message, &mut diagnostic.label].into_iter();
        let labels = diagnostic.related.iter_mut().filter(|related| related.file.is_none());
        let texts = texts.chain(labels.map(|related| &mut related.message));
        let title = diagnostic.fix.as_mut().map(|fix| &mut fix.message);
        for text in texts.chain(&mut diagnostic.help).chain(title) {
            *text = self.without_quotations(text, secret);
        }
    }

    /// Checks whether a diagnostic is about the name of a symbol or a function, which is not a value.
    fn is_about_name(&self, diagnostic: &Diagnostic) -> bool {
        let follows_dot = || self.text[..diagnostic.span.start as usize].ends_with('.');
        [unknown_symbol::NAME, unknown_function::NAME].contains(&diagnostic.lint)
            || (diagnostic.lint == unknown_attribute::NAME && follows_dot())
    }

    /// Returns the secret that a diagnostic at `span` may quote. One on a larger span is about the code
    /// around the value.
    fn secret_at(&self, span: Span) -> Option<Span> {
        let is_inside = |secret: &Span| span.start < secret.start && secret.end < span.end;
        if let Some(secret) =
            overlapping(self.secrets, span).iter().find(|secret| !is_inside(secret))
        {
            return Some(*secret);
        }

        // A syntax error can be right behind the text that it quotes.
        if self.secrets == whole_text(self.text) { self.secrets.first().copied() } else { None }
    }

    /// Returns the secret that an edit may show. Deleting a whole value does not.
    fn secret_in_edit(&self, edit: &Edit) -> Option<Span> {
        let is_deleted = |secret: &Span| edit.text.is_empty() && edit.span.covers(*secret);
        overlapping(self.secrets, edit.span).iter().copied().find(|secret| !is_deleted(secret))
    }

    /// Hides the quotations in backticks in a message, except for the name of the attribute that has the `secret`.
    fn without_quotations(&self, message: &str, secret: Span) -> String {
        // It would not be clear where a quotation ends.
        if self.text[secret.range()].contains('`') {
            return without_source(message);
        }

        let name = self.attribute_name(secret);
        let mut redacted = String::new();
        for (index, part) in message.split('`').enumerate() {
            let is_quotation = index % 2 == 1;
            if !is_quotation {
                redacted.push_str(part);
            } else if Some(part) == name || part == "null" {
                redacted.extend(["`", part, "`"]);
            } else {
                redacted.push_str(HIDDEN);
            }
        }
        redacted
    }

    /// Returns the word before a secret, such as `password` in `password = …` or `"password": …`.
    fn attribute_name(&self, secret: Span) -> Option<&str> {
        let start = secret.start as usize;
        let before =
            self.text.get(start.saturating_sub(MAX_NAME_DISTANCE)..start).unwrap_or_default();
        let before_equals =
            before.trim_end().trim_end_matches(['=', ':']).trim_end_matches([' ', '"']);
        before_equals.rsplit([' ', '\t', '\n', '"', '{', ',']).next()
    }

    /// Returns another file with all its secrets hidden.
    fn redacted_file(&mut self, file: &Arc<RelatedFile>) -> Arc<RelatedFile> {
        let identity = Arc::as_ptr(file);
        if let Some(known) = self.related.get(&identity) {
            return Arc::clone(&known.redacted);
        }

        let mut hidden = file.hidden().to_vec();
        if hidden != whole_text(&file.text) {
            let path = self.files.absolute(&file.path);
            hidden.extend(seen_from(self.path, &path, &file.text, self.files));
        }
        let hidden = merged(hidden);

        let redacted =
            if hidden == file.hidden() { Arc::clone(file) } else { with_hidden(file, hidden) };
        let replacement =
            Replacement { _original: Arc::clone(file), redacted: Arc::clone(&redacted) };
        self.related.insert(identity, replacement);
        redacted
    }
}

/// A related file with its redacted copy.
struct Replacement {
    /// While it is kept, no other file can have its address.
    _original: Arc<RelatedFile>,
    redacted: Arc<RelatedFile>,
}
