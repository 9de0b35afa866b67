//! Recognizes files that are named like HCL but have to be skipped: HCL 1, templates, encrypted files
//! and Git LFS pointers.
//!
//! A tag is the markup of a template engine, such as `{{ .Name }}` or `{% if monitored %}`. Tags alone do not
//! make a file a template: they have to explain one of its errors. Other errors are reported as typos. The exception is
//! `[[ name ]]` in a Nomad job, which parses.

mod bracket_tags;
mod generators;
mod link_stub;
mod tag_errors;

pub(crate) use link_stub::target_of_link_stub;

use super::usage::{FileUsage, usage_of};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::SkipCause;
use crate::languages::nomad::NOMAD;
use crate::languages::terraform::tool::old_releases::TerraformGeneration;
use crate::languages::terragrunt::ConfigReaders;
use crate::messages::{duplicate_attribute, syntax_error};
use crate::schema::find::Subject;
use crate::source::ContentFault;
use crate::source::file_types::{
    FileType, Language, Semantics, is_markdown, is_template, needs_content,
};
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::{conflict, hcl1, json, tags};
use std::path::Path;

/// The starts of files whose content is kept elsewhere or encrypted.
const HEADERS: [(&str, SkipCause); 5] = [
    ("version https://git-lfs.github.com/spec/", SkipCause::LfsPointer),
    ("$ANSIBLE_VAULT;", SkipCause::Encrypted { program: "Ansible Vault" }),
    ("-----BEGIN AGE ENCRYPTED FILE-----", SkipCause::Encrypted { program: "age" }),
    ("-----BEGIN PGP MESSAGE-----", SkipCause::Encrypted { program: "PGP" }),
    ("# STRONGBOX ENCRYPTED RESOURCE", SkipCause::Encrypted { program: "Strongbox" }),
];

/// The start of a value that SOPS has encrypted.
const SOPS_VALUE: &str = "ENC[AES256_GCM,";

/// Returns why a file whose content can't be read is skipped. Returns `None` if that's an error, because the file is
/// certainly meant to be readable HCL.
pub(super) fn why_unread_is_skipped(path: &Path, fault: ContentFault) -> Option<SkipCause> {
    match fault {
        ContentFault::GitCrypt => Some(SkipCause::GIT_CRYPT),
        ContentFault::NotUtf8 => is_markdown(path).then_some(SkipCause::MarkdownEncoding),
        ContentFault::TooLarge => {
            (is_markdown(path) || needs_content(path)).then_some(SkipCause::TooLarge)
        }
    }
}

/// Checks whether the file at `path` can be valid HCL 2 without being read as such: `templatefile` renders it, or it
/// belongs to a module for Terraform 0.11.
pub(super) fn needs_its_quotes(path: &Path, file_type: FileType, files: Files<'_>) -> bool {
    is_rendered(path, files) || is_in_old_module(path, file_type, files)
}

fn is_rendered(path: &Path, files: Files<'_>) -> bool {
    usage_of(path, files) == Some(FileUsage::Rendered)
}

fn is_in_old_module(path: &Path, file_type: FileType, files: Files<'_>) -> bool {
    file_type.semantics() == Semantics::Terraform
        && *files.get::<TerraformGeneration>(parent(path)) == TerraformGeneration::Old
}

/// A file that may have to be skipped.
pub(crate) struct SkipCandidate<'a> {
    /// The absolute path.
    pub(crate) path: &'a Path,
    pub(crate) file_type: FileType,
    pub(crate) text: &'a str,
    /// Its errors, of any lint.
    pub(crate) errors: &'a [&'a Diagnostic],
    /// Whether a fix, a warning or the formatter assumes that its interpolations are HCL 2, for example by
    /// turning `"${var.a}"` into `var.a`. That is wrong in a template and for Terraform 0.11, so the file can
    /// be skipped even without errors.
    pub(crate) has_suspect_interpolations: bool,
}

impl SkipCandidate<'_> {
    /// Returns why the file is skipped, if it is.
    pub(crate) fn skip_cause(&self, files: Files<'_>) -> Option<SkipCause> {
        if is_template(self.path) {
            return Some(SkipCause::TemplateName);
        }
        if let Some(cause) = self.detect_encryption_or_lfs() {
            return Some(cause);
        }
        if let Some(cause) = generators::detect_by_path(self.path, files) {
            return Some(cause);
        }

        self.explain_errors(files).or_else(|| {
            let is_template = bracket_tags::is_job_with_tags(self.file_type, self.text)
                && conflict::find(self.text).is_empty();
            is_template.then_some(SkipCause::BracketTags)
        })
    }

    /// Returns a cause that only matters if reading the file as HCL 2 leads to an error or a wrong change.
    fn explain_errors(&self, files: Files<'_>) -> Option<SkipCause> {
        let has_errors = !self.errors.is_empty();
        if !has_errors && !self.has_suspect_interpolations {
            return None;
        }

        // A merge conflict has to be reported.
        if has_errors && !conflict::find(self.text).is_empty() {
            return None;
        }

        // A template is plain text, in which `${` and `%{` have their meaning everywhere.
        let has_sequences = self.text.contains("${") || self.text.contains("%{");
        if has_sequences && is_rendered(self.path, files) {
            return Some(SkipCause::Rendered { program: "`templatefile`" });
        }
        if self.is_old_terraform(files) {
            return Some(SkipCause::OldTerraform);
        }

        if !has_errors {
            return None;
        }
        generators::detect_by_settings(self.path, self.text, files)
            .or_else(|| self.guess_from_syntax(files))
    }

    /// Recognizes a file whose real content is encrypted or stored elsewhere.
    fn detect_encryption_or_lfs(&self) -> Option<SkipCause> {
        if let Some((_, cause)) = HEADERS.iter().find(|(start, _)| self.text.starts_with(start)) {
            return Some(*cause);
        }
        if self.is_sops() {
            return Some(SkipCause::Encrypted { program: "SOPS" });
        }
        None
    }

    /// Checks whether SOPS has encrypted the file: it has an encrypted value, and metadata at the top level.
    fn is_sops(&self) -> bool {
        let text = self.text;
        if text.starts_with('{') {
            return text.contains(SOPS_VALUE) && has_top_level_sops_property(text);
        }

        // SOPS also writes YAML and dotenv files, which have errors when they are read as HCL. In a file with
        // a heredoc (`<<`), the metadata may only be a part of a string.
        let is_metadata = |line: &str| line == "sops:" || line.starts_with("sops_mac=");
        !self.errors.is_empty()
            && text.contains(SOPS_VALUE)
            && !text.contains("<<")
            && text.lines().any(is_metadata)
    }

    fn syntax_errors(&self) -> impl Iterator<Item = &Diagnostic> {
        self.errors.iter().copied().filter(|error| error.lint == syntax_error::NAME)
    }

    fn syntax_error_spans(&self) -> Vec<Span> {
        self.syntax_errors().map(|error| error.span).collect()
    }

    /// Checks whether the file is in a module for Terraform 0.11, and HCL 1 explains its syntax errors.
    fn is_old_terraform(&self, files: Files<'_>) -> bool {
        let errors = self.syntax_error_spans();
        (errors.is_empty() || hcl1::explains(self.text, &errors))
            && is_in_old_module(self.path, self.file_type, files)
    }

    /// Guesses from the errors whether the file is a template or HCL 1.
    fn guess_from_syntax(&self, files: Files<'_>) -> Option<SkipCause> {
        if tag_errors::are_due_to_tags(self) {
            return Some(SkipCause::Tags);
        }

        // The remaining guesses are only made for a file without a known language.
        if self.file_type != FileType::HCL && !self.is_only_named_like_job(files) {
            return None;
        }

        let errors = self.syntax_error_spans();
        let cause = if tags::are_hcl_sequences(self.text, &errors) {
            SkipCause::Tags
        } else {
            self.guess_hcl1(&errors)?
        };
        if self.has_known_reader(files) { None } else { Some(cause) }
    }

    /// Checks for a volume or an agent's configuration in a file like `data.nomad.hcl`. Nomad reads those as HCL 1.
    fn is_only_named_like_job(&self, files: Files<'_>) -> bool {
        FileType::of(self.path).language() == Language::Nomad
            && hcl1::is_for_known_program(self.text)
            && !NOMAD.rules.describes(self.path, &files.get(self.path))
    }

    /// Tells HCL 1 from HCL 2 with typos. Returns `None` unless HCL 1 explains the syntax `errors`, or there are none
    /// and it explains the duplicate attributes.
    fn guess_hcl1(&self, errors: &[Span]) -> Option<SkipCause> {
        let line_of = |error: &Span| LineIndex::new(self.text).position(error.start).line;

        let Some(first) = errors.first() else {
            return self
                .first_accepted_repeat()
                .map(|span| SkipCause::Hcl1 { line: line_of(&span) });
        };
        let line = line_of(first);

        // HCL 1 reads any file that starts with `{` as JSON.
        let is_json = self.text.trim_start().starts_with('{') && json::parse(self.text).is_ok();
        if is_json || hcl1::is_for_known_program(self.text) {
            return Some(SkipCause::Hcl1 { line });
        }

        if !hcl1::explains(self.text, errors) {
            return None;
        }
        if hcl1::are_typical_slips(self.text, errors) {
            return Some(SkipCause::Slips { line });
        }
        Some(SkipCause::Hcl1 { line })
    }

    /// Returns the first duplicate attribute, if Consul accepts all of them.
    fn first_accepted_repeat(&self) -> Option<Span> {
        let duplicates = self.errors.iter().filter(|error| error.lint == duplicate_attribute::NAME);
        let mut spans = duplicates.map(|error| error.span);
        let first = spans.clone().min()?;

        let repeatable = hcl1::repeatable_objects(self.text);
        spans.all(|span| repeatable.binary_search(&span).is_ok()).then_some(first)
    }

    /// Checks whether a file without a language is known to be read as HCL 2: it has a schema or
    /// local values, or belongs to Terragrunt.
    fn has_known_reader(&self, files: Files<'_>) -> bool {
        let config = &files.config(self.path);
        let path = files.shown(self.path);
        let subject = Subject { schemas: files.schemas(), path, file_type: self.file_type, config };
        let parsed = files.get::<ParsedFile>(self.path);

        subject.has_given_schema()
            || parsed.document().is_some_and(|document| subject.schema_link(document).is_some())
            || without_comments(self.text).lines().any(starts_locals)
            || ConfigReaders::around(self.path, files).is_used(self.path)
    }
}

/// Checks for JSON such as `{ "data": "…", "sops": { … } }`.
fn has_top_level_sops_property(text: &str) -> bool {
    let Ok(document) = json::parse(text) else { return false };
    let properties = document.value.as_object().unwrap_or_default();
    properties.iter().any(|property| property.name.raw(text) == "sops")
}

/// Checks for the line `locals {`. The file has syntax errors, so its outline cannot answer that.
fn starts_locals(line: &str) -> bool {
    line.trim_start().strip_prefix("locals").is_some_and(|rest| rest.trim() == "{")
}
