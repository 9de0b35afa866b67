//! Reports `generate` blocks that have the same label in a unit and in the files that it includes.
//!
//! ```hcl
//! include "root" { path = "../root.hcl" } # has a `generate "provider"` too
//!
//! generate "provider" { … }
//! ```

use super::CHECKED_FILE;
use crate::db::ParsedFile;
use crate::diagnostic::{Location, RelatedFile};
use crate::languages::table_checker::TableChecker;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::merge_strategy::{MergeStrategy, MergedFile};
use crate::messages::duplicate_definition;
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashMap;

/// Reports each label of a `generate` block that an `include` with the default merge strategy repeats.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;
    let includes = unit.merged_includes();
    let own_blocks = checker.unit.select("generate");

    // A clash needs two files with `generate` blocks.
    if own_blocks.is_empty() && includes.len() < 2 {
        return;
    }

    // Where each label enters the unit file: at a `generate` block, or at the `include` that adds the block.
    let labels = own_blocks.iter().flat_map(|block| block.labels());
    let mut spans_by_label: HashMap<String, Span> =
        labels.map(|label| (label.text.to_string(), label.span)).collect();

    for included in includes.iter().rev() {
        let MergedFile { path, strategy: MergeStrategy::Shallow, include: Some(include), .. } =
            included
        else {
            continue;
        };
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { continue };

        for label in document.top_level().blocks("generate", 1).filter_map(Node::label) {
            let Some(earlier_span) = spans_by_label.insert(label.text.to_string(), *include) else {
                continue;
            };

            let location =
                Location { file: Some(files.get::<RelatedFile>(path)), span: label.span };
            let help = "rename one, or add `merge_strategy = \"deep\"` to the `include`";
            let diagnostic = duplicate_definition::duplicate(
                earlier_span,
                "generated file",
                &label.text,
                location,
            );
            checker.report_in(CHECKED_FILE, [diagnostic.help(help)]);
        }
    }
}
