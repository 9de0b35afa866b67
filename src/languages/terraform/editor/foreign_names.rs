//! Finds the names that completion must not offer, because the tool that runs the module lacks them.
//!
//! For example, only OpenTofu has `encryption`, so that name is *foreign* in a module that Terraform runs.

use crate::diagnostic::program::TerraformTool;
use crate::languages::interface::editor::{EditorCursor, ForeignNames};
use crate::languages::terraform::model::{Module, module_directory};
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::tool::features::{self, FeatureKind};
use crate::source::file_types::Role;

/// Returns the items at the cursor and the functions that the tool of the module lacks, if that tool is known.
pub(super) fn find_foreign_names(cursor: &EditorCursor<'_>) -> ForeignNames {
    let Some(tool) = known_tool(cursor) else { return ForeignNames::default() };

    // In the table of features, the name of an item starts with the blocks around it, as in `terraform.encryption`.
    // The name of a backend setting starts with the label of the backend, such as `s3`.
    let (kind, path_at_cursor) = match cursor.blocks.last() {
        Some(block) if block.block_type == "backend" => {
            (FeatureKind::Backend, block.labels.join("."))
        }
        _ if Role::of_file(&cursor.path) == Role::Test => {
            (FeatureKind::Test, cursor.block_types().join("."))
        }
        _ => (FeatureKind::Item, cursor.block_types().join(".")),
    };

    let mut items = Vec::new();
    for path in missing_features(tool, kind) {
        let (outer_path, name) = path.rsplit_once('.').unwrap_or(("", path));
        if outer_path == path_at_cursor {
            items.push(name);
        }
    }

    let functions = missing_features(tool, FeatureKind::Function).collect();
    ForeignNames { items, functions, values: Vec::new() }
}

/// Returns the tool that runs the module with the cursor, if the repository shows it.
fn known_tool(cursor: &EditorCursor<'_>) -> Option<TerraformTool> {
    let module = cursor.files.get::<Module>(module_directory(&cursor.path, cursor.files));
    let toolchain = Toolchain::of(&module, cursor.files);

    match toolchain.selected_pin() {
        Some(pin) => Some(pin.tool),
        None if toolchain.is_opentofu() => Some(TerraformTool::OpenTofu),
        None => None,
    }
}

/// Returns the names of the features of one kind that no release of a tool has.
fn missing_features(tool: TerraformTool, kind: FeatureKind) -> impl Iterator<Item = &'static str> {
    features::FEATURE_TABLE
        .iter()
        .filter(move |feature| feature.kind == kind && feature.since.for_tool(tool).is_none())
        .flat_map(|feature| feature.names.iter().copied())
}
