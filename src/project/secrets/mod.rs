//! Finds the secrets in files. Reports, both sides of diffs, configuration errors, and hovers all ask it which text they
//! must not show. `docs/dev/engine.md` lists the other mechanisms, such as the marks on computed values.
//!
//! | In | Hidden |
//! | --- | --- |
//! | any file | the values that its schema or [its language](crate::languages::interface::Analyzer::secrets) calls secret |
//! | any file | the strings that are assigned to a name like `password`, and the credentials in URLs and after `NAME=` |
//! | any file | the quoted texts in a comment on the line of a secret |
//! | a text after fixes | also the literals that were secret before them, wherever they are now |
//! | `rf-lint.toml` | the values of `variables` |
//! | a [confidential](Files::is_confidential) file | all values, unless it is code that users have asked to check |
//! | a file [outside](is_outside) of the repository | everything, unless it is valid HCL that users have named |
//!
//! A value that inference carries to another place has [`Marks::HIDDEN`](crate::semantic::types::Marks::HIDDEN).

mod configuration;
pub(crate) mod literals;
mod names;
mod parts;
mod quotations;
mod redactor;
mod spacing;

pub(crate) use configuration::secrets_in_configuration;
pub(super) use literals::{CarriedSecrets, carried_secrets};
pub(super) use redactor::Redactor;
pub(super) use spacing::secrets_after_spacing;

use super::analyzers;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::redact::hide_related_labels;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::languages::interface::FileReport;
use crate::languages::terraform::analyzer::secrets_in_other_file;
use crate::lint::is_syntax_error;
use crate::semantic::types::secret_variables;
use crate::source::file_types::is_version_file;
use crate::source::file_types::{FileType, Language, has_variable_file_name};
use crate::source::is_outside;
use crate::source::path::in_current_directory;
use crate::span::{Span, merged, overlapping};
use crate::syntax::embedded_credentials::credentials_in_file;
use crate::syntax::markdown::MarkdownFile;
use crate::syntax::misquoted::{add_possible_rests, with_attached_comment};
use crate::syntax::named_values::{literal_arguments, revealing_values_in_broken};
use crate::syntax::secret_names::{defaults_in_type, is_named_like_secret};
use crate::syntax::secret_strings::{
    OuterObjects, is_flag_named_like_secret, strings_named_like_secrets,
};
use crate::text::is_name_part;
use parts::revealing_parts;
use std::cell::LazyCell;
use std::path::Path;
use std::sync::Arc;

/// The secrets in a file that is checked. The spans are in order, and do not overlap.
#[derive(Clone, Default)]
pub(super) struct FileSecrets {
    /// The whole values. The keys of a baseline end where one of them starts.
    pub(super) values: Vec<Span>,
    /// The parts that output masks. The names and the syntax in a value are not among them.
    pub(super) hidden: Vec<Span>,
    /// Those parts without the strings that only a name or a URL suggests to be secret. A message about such a string
    /// stays as it is, unless it quotes the string.
    sensitive: Vec<Span>,
}

impl Derived for FileSecrets {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let report = files.engine().file_report(path, files);
        let text = &report.text;

        // A link can lead to any file, and a syntax error would quote it.
        let is_broken = report.diagnostics.iter().any(is_syntax_error);
        if is_broken && is_outside(path, &files.repository(parent(path))) {
            let all = whole_text_spans(text);
            return Self { values: all.clone(), hidden: all.clone(), sensitive: all };
        }

        let mut values = SecretValues::find(path, &report, is_broken, files);

        // In these files, what looks like a name can be a value that lacks its quotes.
        if is_broken || report.file_type.is_json || has_variable_file_name(path) {
            values.hidden_whole.append(&mut values.in_code);
        }

        // Few secret values have a comparison that needs these names.
        let names_of_secrets = LazyCell::new(|| names::names_of_secrets(path, files));
        let is_secret = |name: &str| names_of_secrets.contains(name);

        let mut sensitive = values.hidden_parts(text, &is_secret);
        for default in defaults_in_secret_types(path, files) {
            sensitive.extend(revealing_parts(text, default, &is_secret));
        }
        if is_broken && report.file_type != FileType::MARKDOWN {
            let guessed = revealing_values_in_broken(text, &is_named_like_secret);
            sensitive.extend(guessed.into_iter().map(|part| with_attached_comment(text, part)));
        }

        let mut hidden = sensitive.clone();
        hidden.extend(named_strings(path, &report, &is_secret));
        hidden.extend(credentials_in_file(text, &[&hidden[..], &values.in_code].concat()));
        if let Some(carried) = files.option::<CarriedSecrets>() {
            let carried = carried.spans_in(text);
            let named = merged(hidden.clone());
            sensitive.extend(carried.iter().filter(|span| overlapping(&named, **span).is_empty()));
            hidden.extend(carried);
        }

        let all_values = [values.hidden_whole, values.in_code].concat();
        Self { values: merged(all_values), hidden: merged(hidden), sensitive: merged(sensitive) }
    }
}

/// Returns the defaults in the types of the sensitive variables of a file.
fn defaults_in_secret_types(path: &Path, files: Files<'_>) -> Vec<Span> {
    // Fast path: the syntax may be freed already.
    if !files.may_contain(path, "optional") {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    file.document().into_iter().flat_map(secret_variables).flat_map(defaults_in_type).collect()
}

/// Returns the literal parts of the strings in a file that are assigned to a name like `password`.
fn named_strings(path: &Path, report: &FileReport, is_secret: &dyn Fn(&str) -> bool) -> Vec<Span> {
    let FileReport { text, file_type, .. } = report;
    let is_json_code = file_type.is_json && !has_variable_file_name(path);
    let outer_objects = match file_type.language() {
        Language::Rootform if is_json_code => OuterObjects::OnlyBlocks,
        _ if is_json_code => OuterObjects::Blocks,
        _ => OuterObjects::Values,
    };

    let in_code = |code: &str| -> Vec<Span> {
        // In Bake, a lone word may be a variable. Its analyzer knows which ones are declared.
        let may_be_variable = |string: &Span| {
            file_type.language() == Language::Bake && code[string.range()].starts_with(is_name_part)
        };
        let mut strings = strings_named_like_secrets(code, outer_objects);
        strings.retain(|string| !may_be_variable(string));
        strings.into_iter().flat_map(|string| revealing_parts(code, string, is_secret)).collect()
    };
    if *file_type != FileType::MARKDOWN {
        return in_code(text);
    }

    let mut spans = Vec::new();
    for block in MarkdownFile::parse(text).blocks {
        spans.extend(in_code(&block.code).into_iter().map(|span| block.in_file(span)));
    }
    spans
}

/// The spans of the secret values in a file, by how much of a value is hidden.
struct SecretValues {
    hidden_whole: Vec<Span>,
    /// The values of which only the [revealing parts](revealing_parts) are hidden. In
    /// `password = try(var.password, "hunter2")`, that is the string.
    in_code: Vec<Span>,
}

impl SecretValues {
    fn find(path: &Path, report: &FileReport, is_broken: bool, files: Files<'_>) -> Self {
        let mut hidden_whole = report.sensitive.clone();
        let mut in_code = Vec::new();

        match analyzers::analyzer_for(path, files) {
            Some(analyzer) => {
                in_code = analyzer.secrets(path, files);

                let mut arguments = literal_arguments(&report.text, "sensitive");
                if is_broken {
                    add_possible_rests(&report.text, &mut arguments);
                }
                in_code.extend(arguments);
            }
            None => hidden_whole.extend(secrets_in_other_file(path, files)),
        }
        if has_variable_file_name(path) && files.is_confidential(path) {
            hidden_whole.extend(all_value_spans(path, &report.text));
        }
        Self { hidden_whole, in_code }
    }

    /// Returns the spans in `text` that output has to mask, in no particular order.
    fn hidden_parts(&self, text: &str, is_secret: &dyn Fn(&str) -> bool) -> Vec<Span> {
        let mut parts = self.hidden_whole.clone();
        let in_code = self.in_code.iter().filter(|value| !is_flag_named_like_secret(text, **value));
        parts.extend(in_code.flat_map(|value| revealing_parts(text, *value, is_secret)));
        parts.into_iter().map(|part| with_attached_comment(text, part)).collect()
    }
}

/// Returns the spans to hide when an output about the file at `subject` quotes the file at `path`, whose
/// content is `text`.
pub(crate) fn spans_to_hide(
    subject: &Path,
    path: &Path,
    text: &str,
    files: Files<'_>,
) -> Vec<Span> {
    if path == subject {
        return files.get::<FileSecrets>(path).hidden.clone();
    }
    if is_outside(path, &files.repository(parent(subject))) {
        return whole_text_spans(text);
    }

    // Of such a file, a diagnostic only has the line with the version.
    if is_version_file(path) {
        return Vec::new();
    }

    // A text that differs from the file was generated by Terragrunt, which can put any value into it.
    let is_generated = files.text(path).as_deref() != Some(text);
    if is_generated || files.is_confidential(path) {
        return merged(all_value_spans(path, text));
    }
    files.get::<FileSecrets>(path).hidden.clone()
}

/// Hides the files outside of the repository at `root` that a diagnostic refers to, for a command that
/// checks no project.
pub(super) fn hide_outside_files(diagnostic: &mut Diagnostic, root: &Path) {
    for related in &mut diagnostic.related {
        if let Some(file) = &mut related.file
            && is_outside(&in_current_directory(&file.path), root)
        {
            *file = with_hidden(file, whole_text_spans(&file.text));
        }
    }
    hide_related_labels(diagnostic);
}

/// Returns a copy of `file` in which `spans` are hidden.
fn with_hidden(file: &RelatedFile, spans: Vec<Span>) -> Arc<RelatedFile> {
    let copy = RelatedFile::new(&file.path, &file.text);
    copy.hide(spans);
    Arc::new(copy)
}

/// Returns the spans of the values of all attributes in `text`, which is read like the file at `path`.
fn all_value_spans(path: &Path, text: &str) -> Vec<Span> {
    let values = ParsedFile::read_once(text.into(), FileType::of(path), ParsedFile::value_spans);
    values.into_iter().map(|value| with_attached_comment(text, value)).collect()
}

fn whole_text_spans(text: &str) -> Vec<Span> {
    vec![Span::new(0, text.len())]
}
