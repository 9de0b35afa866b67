//! The blocks and arguments in the table of features, which names them by a path.
//!
//! ```hcl
//! resource "aws_vpc" "main" {
//!   lifecycle {
//!     enabled = var.has_vpc # resource.lifecycle.enabled
//!   }
//! }
//! ```

use super::{Feature, FeatureSearch};
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::tool::features::{FeatureKind, FeatureRow};
use crate::source::file_types::Role;
use crate::syntax::document::Node;
use std::rc::Rc;

/// Finds the blocks or arguments at a `path` from a `row` of the table.
pub(super) fn find(row: &FeatureRow, path: &'static str, search: &mut FeatureSearch<'_>) {
    let names: Vec<&str> = path.split('.').collect();
    let Some((&outermost, inner_names)) = names.split_first() else { return };

    for &block in outermost_blocks(row.kind, outermost, search).iter() {
        let Some(item) = find_nested(block, inner_names) else { continue };
        if row.kind == FeatureKind::Computed && !is_computed(item) {
            continue;
        }

        let feature = Feature::Named(describe(row.kind, outermost, inner_names.last().copied()));
        let span = if inner_names.is_empty() { block.header() } else { item.name_span() };
        search.add(feature, row.since, block.file, span);
    }
}

/// Returns the blocks at which a path starts. For a backend, `name` is its label, and otherwise a type of block.
fn outermost_blocks<'a>(
    kind: FeatureKind,
    name: &'static str,
    search: &mut FeatureSearch<'a>,
) -> Rc<[Node<'a>]> {
    let sources = search.context.sources();
    match kind {
        FeatureKind::Test => {
            sources.blocks(name, |file| file.role == Role::Test && !file.is_json()).into()
        }
        FeatureKind::Backend => sources
            .blocks("terraform", |file| file.is_primary() && file.backend.is_some())
            .into_iter()
            .flat_map(|settings| settings.items().blocks("backend", 1))
            .filter(|backend| backend.label().is_some_and(|label| label.text == name))
            .collect(),
        _ => {
            let find_blocks = || sources.blocks(name, ModuleFile::is_primary).into();
            Rc::clone(search.primary_blocks.entry(name).or_insert_with(find_blocks))
        }
    }
}

/// Follows `names` into the nested items of a block. Without names, the result is the block itself.
fn find_nested<'a>(block: Node<'a>, names: &[&str]) -> Option<Node<'a>> {
    names.iter().try_fold(block, |outer, name| outer.items().find(name))
}

fn is_computed(item: Node<'_>) -> bool {
    item.value()
        .is_some_and(|value| find_non_constant(item.document(), &item.name(), value).is_some())
}

/// Describes a feature for the message, by the first name of its path and by the last name, if there are several.
fn describe(kind: FeatureKind, outermost: &str, innermost: Option<&str>) -> String {
    match (kind, innermost) {
        (FeatureKind::Computed, Some(name)) => format!("a computed `{name}` in `{outermost}`"),
        (FeatureKind::Backend, Some(name)) => format!("`{name}` in the backend `{outermost}`"),
        (FeatureKind::Backend, None) => format!("the backend `{outermost}`"),
        (_, Some(name)) => format!("`{name}` in `{outermost}`"),
        (_, None) => format!("a block `{outermost}`"),
    }
}
