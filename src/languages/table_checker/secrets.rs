//! The values of variables and local values with `sensitive = true`, and strings with a name such as `password`.

use super::units::members;
use crate::db::{Files, ParsedFile};
use crate::semantic::types::has_secret_flag;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::lexer::lex;
use crate::syntax::misquoted::lone_words;
use crate::syntax::named_values::{NamedValue, named_values, revealing_values_in_broken};
use crate::syntax::secret_names::possible_defaults;
use crate::syntax::secret_names::{guess_secrets_from_names, is_named_like_secret};
use crate::text::is_name_part;
use foldhash::HashSet;
use std::cell::LazyCell;
use std::path::Path;

/// Returns the spans of the secret values in the file at `path`.
pub(super) fn secret_spans(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);

    // A file that can't be read may declare any name as sensitive.
    if members(path, files).iter().any(|member| files.text(member).is_none()) {
        return file.value_spans();
    }

    let mut spans = [credentials(path, files), sensitive_values(path, files)].concat();
    if file.valid_document().is_none() {
        let names = sensitive_names(path, files);
        spans.extend(revealing_values_in_broken(&file.text, &|name| names.contains(name)));
        spans.extend(guess_secrets_from_names(&file.text));
    }
    spans
}

/// Returns the values of arguments such as `ssh_password = "…"`.
fn credentials(path: &Path, files: Files<'_>) -> Vec<Span> {
    let text = files.text(path).unwrap_or_default();
    let variables = LazyCell::new(|| bare_variables(path, files));

    // Only strings count, with or without their quotes. Bake's `secret` is a list of where the secrets are.
    let is_string = |value: &NamedValue<'_>| {
        let code = &text[value.span.range()];
        let starts_with_word =
            || lone_words(&lex(code), code).first().is_some_and(|word| word.span.start == 0);
        code.starts_with(['"', '<'])
            || (value.is_revealing && starts_with_word() && !variables.contains(code))
    };
    named_values(&text, is_named_like_secret)
        .into_iter()
        .filter(is_string)
        .map(|value| value.span)
        .collect()
}

/// Returns the variables in the unit of the file at `path`, which Bake refers to by their names alone.
fn bare_variables(path: &Path, files: Files<'_>) -> HashSet<String> {
    let mut names = HashSet::default();
    for member in &*members(path, files) {
        let file = files.get::<ParsedFile>(member);
        let blocks = file
            .document()
            .into_iter()
            .flat_map(|document| document.top_level().blocks("variable", 1));
        names.extend(blocks.filter_map(Node::label).map(|label| label.text.into_owned()));
    }
    names
}

/// Returns the values that a file defines for, or assigns to, the sensitive names of its unit.
fn sensitive_values(path: &Path, files: Files<'_>) -> Vec<Span> {
    let names = sensitive_names(path, files);
    if names.is_empty() {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let mut spans = Vec::new();

    // variable "token" { default = "…" }
    for block in sensitive_blocks(&file) {
        spans.extend(possible_defaults(block).map(Node::value_span));
    }

    // token = "…"
    for value in named_values(&file.text, |name| names.contains(name)) {
        if value.is_revealing {
            spans.push(value.span);
        }
    }
    spans
}

/// Returns the names of the sensitive variables and local values in the unit of the file at `path`.
pub(super) fn sensitive_names(path: &Path, files: Files<'_>) -> HashSet<String> {
    let mut names = HashSet::default();

    for member in &*members(path, files) {
        let file = files.get::<ParsedFile>(member);
        let labels = sensitive_blocks(&file).into_iter().filter_map(Node::label);
        names.extend(labels.map(|label| label.text.into_owned()));
        if file.valid_document().is_none() && files.may_contain(member, "sensitive") {
            names.extend(unread_variables(&file));
        }
    }
    names
}

/// Returns the names of the variables that a syntax error has hidden entirely, by searching the text.
fn unread_variables(file: &ParsedFile) -> HashSet<String> {
    let headers = file.text.lines().filter_map(|line| line.strip_prefix("variable"));
    let words =
        headers.filter_map(|rest| rest.split(|c| !is_name_part(c)).find(|word| !word.is_empty()));
    let mut names: HashSet<String> = words.map(str::to_owned).collect();

    let blocks =
        file.document().into_iter().flat_map(|document| document.top_level().blocks("variable", 1));
    for label in blocks.filter_map(Node::label) {
        names.remove(&*label.text);
    }
    names
}

/// Returns the `variable` and `local` blocks of a file that may be sensitive.
fn sensitive_blocks(file: &ParsedFile) -> Vec<Node<'_>> {
    let Some(document) = file.document() else { return Vec::new() };
    let items = document.top_level();
    let blocks = items.blocks("variable", 1).chain(items.blocks("local", 1));
    blocks.filter(|block| has_secret_flag(*block)).collect()
}
