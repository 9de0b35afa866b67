//! Reports `generate` blocks that have the same name in a unit and in the files that it includes.

use crate::db::{Files, ParsedFile};
use crate::diagnostic::{Location, RelatedFile};
use crate::messages::duplicate_definition;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::table_checker::{TableChecker, TableItem};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::UnitEvaluator;
use crate::terragrunt::settings::MergeStrategy;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Reports the `generate` blocks with a name that an included file has too, unless one block replaces the
/// other.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;
    let includes = checker.unit.select("include");
    let own_blocks = checker.unit.select("generate");

    // A clash needs two files with `generate` blocks.
    if own_blocks.is_empty() && includes.len() < 2 {
        return;
    }

    // The place of each name in the unit's own file: its label, or the `include` that adds it.
    let labels = own_blocks.iter().flat_map(|block| block.labels());
    let mut places: HashMap<String, Span> =
        labels.map(|label| (label.text.to_string(), label.span)).collect();

    for include in includes {
        let Some(path) = shallowly_merged_file(checker, include, unit) else { continue };
        for (name, span) in generated_names(&path, files) {
            let Some(place) = places.insert(name.clone(), include.span()) else { continue };

            let in_included_file = Location { file: Some(files.get::<RelatedFile>(&path)), span };
            let help = "rename one, or add `merge_strategy = \"deep\"` to the `include`";
            let duplicate =
                duplicate_definition::duplicate(place, "generated file", &name, in_included_file);
            checker.report(include, duplicate.help(help));
        }
    }
}

/// Returns the file of an `include` block, if it is merged in the default way.
fn shallowly_merged_file<'a>(
    checker: &mut TableChecker<'a>,
    include: TableItem<'a>,
    unit: &TerragruntUnit,
) -> Option<PathBuf> {
    if let Some(strategy) = include.attribute("merge_strategy")
        && MergeStrategy::from_value(&checker.type_of(strategy)) != MergeStrategy::Shallow
    {
        return None;
    }

    let path = include.attribute("path")?;
    UnitEvaluator::new(checker.files).config(include.path(), &unit.directory).file_of(path.node)
}

/// Returns the labels of the `generate` blocks in the file at `path`, with their spans.
fn generated_names(path: &Path, files: Files<'_>) -> Vec<(String, Span)> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return Vec::new() };

    let labels = document.top_level().blocks("generate", 1).filter_map(Node::label);
    labels.map(|label| (label.text.into_owned(), label.span)).collect()
}
