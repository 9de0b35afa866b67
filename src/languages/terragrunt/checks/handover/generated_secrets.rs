//! Keeps secrets out of the messages about generated files. The text of such a file has lost the marks of its parts.
//!
//! ```hcl
//! contents = "locals { token = ${local.password} }" # without quotes, the password looks like an unknown resource
//! ```

use crate::db::ParsedFile;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terragrunt::model::evaluation::{UnitEvaluator, native_tree};
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::semantic::types::Marks;
use crate::span::Span;
use crate::text::PathText;
use std::path::Path;

/// Checks whether a secret goes into the generator that has this `header` in a configuration. Searches the repository.
pub(super) fn uses_secret(config: &Path, header: Span, copy: UnitFiles<'_>) -> bool {
    let files = copy.files;
    let parsed = files.get::<ParsedFile>(config);
    let Some(document) = parsed.document() else { return true };
    let Some(item) = document.top_level().iter().find(|item| item.extent().covers(header)) else {
        return true;
    };

    let evaluator = UnitEvaluator::for_messages(files);
    let config = evaluator.config(config, UnitPlace::of(copy.unit));
    let settings = if item.is_block() { item.items().iter().collect() } else { vec![item] };

    let trees = settings.into_iter().filter_map(native_tree);
    let mut values = trees.flat_map(|tree| config.alternatives(&tree, tree.expression()));
    files.is_confidential_cached(config.file)
        || values.any(|value| value.all_marks().intersects(Marks::SECRET))
}

/// Returns a path from the generator with this `header` for a message, or `…` if the path may contain a secret.
pub(super) fn shown_path(path: &Path, config: &Path, header: Span, copy: UnitFiles<'_>) -> String {
    if uses_secret(config, header, copy) { "…".to_owned() } else { path.with_slashes() }
}
