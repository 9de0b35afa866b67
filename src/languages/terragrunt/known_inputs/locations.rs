//! Finds where the inputs in an evaluated object are written, so that diagnostics can point at them.

use crate::db::{Files, ParsedFile};
use crate::languages::terragrunt::model::evaluation::{UnitConfig, local_attributes};
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::keys;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// The places where the keys of an object are written.
pub(super) struct KeyLocations {
    pub(super) path: PathBuf,
    pub(super) spans_by_name: HashMap<String, InputSpans>,
}

impl KeyLocations {
    /// Finds the keys of `object`, which is the value of the expression `part`.
    pub(super) fn find(
        config: UnitConfig<'_>,
        tree: &ValueTree<'_>,
        part: &Expression,
        object: &Type,
    ) -> Self {
        // For `read_terragrunt_config(…).locals`, the keys are written in the file that is read.
        if !part.is_object()
            && let Some(path) = config.evaluator.file_with_locals(object)
        {
            return Self { spans_by_name: spans_of_locals(&path, config.files), path };
        }
        Self { path: config.file.to_owned(), spans_by_name: spans_of_keys(tree, part) }
    }
}

/// The place where an input is written.
#[derive(Clone, Copy)]
pub(super) struct InputSpans {
    pub(super) name_span: Span,
    pub(super) value_span: Span,
}

/// Returns the spans for each key of an object that is written out.
fn spans_of_keys(tree: &ValueTree<'_>, object: &Expression) -> HashMap<String, InputSpans> {
    let entries = keys(object).map(|key| {
        let spans = InputSpans {
            name_span: tree.span_in_file(key.span),
            value_span: tree.span_of(key.value),
        };
        (key.name.to_owned(), spans)
    });
    entries.collect()
}

/// Returns the spans for each local value of the file at `path`.
fn spans_of_locals(path: &Path, files: Files<'_>) -> HashMap<String, InputSpans> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return HashMap::default() };

    let entries = local_attributes(document).map(|local| {
        let spans = InputSpans { name_span: local.name_span(), value_span: local.value_span() };
        (local.name().into_owned(), spans)
    });
    entries.collect()
}
