//! The values of variables and local values with `sensitive = true`, and strings with a name such as `password`.

use super::analyzer::members;
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::named_values::named_values;
use crate::syntax::secret_names::is_named_like_secret;
use crate::types::constant_bool;
use foldhash::HashSet;
use std::path::Path;

pub(super) fn of_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    [credentials(path, files), sensitive_values(path, files)].concat()
}

/// Returns the values of arguments such as `ssh_password = "…"`.
fn credentials(path: &Path, files: Files<'_>) -> Vec<Span> {
    let text = files.text(path).unwrap_or_default();
    let spans = named_values(&text, is_named_like_secret).into_iter().map(|value| value.span);

    // The `secret` of Bake is a list, which only says where the secrets are.
    spans.filter(|span| text[span.range()].starts_with(['"', '<'])).collect()
}

fn sensitive_values(path: &Path, files: Files<'_>) -> Vec<Span> {
    let mut names = HashSet::default();
    for member in members(path, files).iter().filter(|path| files.may_contain(path, "sensitive")) {
        let file = files.get::<ParsedFile>(member);
        let labels = sensitive_blocks(&file).into_iter().filter_map(Node::label);
        names.extend(labels.map(|label| label.text.into_owned()));
    }
    if names.is_empty() {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let defined = sensitive_blocks(&file).into_iter().filter_map(|block| {
        Some(block.attribute("default").or(block.attribute("expression"))?.value_span())
    });
    let assigned = named_values(&file.text, |name| names.contains(name)).into_iter();
    defined.chain(assigned.filter(|value| value.has_literal).map(|value| value.span)).collect()
}

fn sensitive_blocks(file: &ParsedFile) -> Vec<Node<'_>> {
    let Some(document) = file.document() else { return Vec::new() };
    let items = document.top_level();
    let blocks = items.blocks("variable", 1).chain(items.blocks("local", 1));
    blocks
        .filter(|block| {
            block.attribute("sensitive").is_some_and(|set| constant_bool(set) != Some(false))
        })
        .collect()
}
