//! "Go to definition" for the paths in a configuration.

use crate::db::{ParsedFile, parent};
use crate::languages::interface::editor::EditorCursor;
use crate::languages::terragrunt::model::evaluation::{UnitConfig, UnitEvaluator, native_tree};
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::semantic::types::READING_FUNCTIONS;
use crate::source::absolute;
use crate::syntax::parse::is_call_of;
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::path::PathBuf;

const FIND_IN_PARENTS: &str = "find_in_parent_folders";

/// The functions of Terragrunt that take a path. Unlike in those of Terraform, it starts at the unit.
const PATH_FUNCTIONS: [&str; 4] =
    [FIND_IN_PARENTS, READ_CONFIG, "read_tfvars_file", "sops_decrypt_file"];

/// Returns the files that the path at the cursor names. In a shared file, each unit can find another one.
pub(super) fn find_files(cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
    let EditorCursor { ref path, files, .. } = *cursor;
    let find_from = |place: UnitPlace<'_>| {
        let evaluator = UnitEvaluator::new(files);
        let config = evaluator.config(path, place);
        file_of_call(cursor, config).or_else(|| file_of_attribute(cursor, config))
    };

    let units = ConfigReaders::around(path, files).units_using(path, files);
    let mut found: BTreeSet<_> =
        units.iter().filter_map(|unit| find_from(UnitPlace::of(unit))).collect();
    if found.is_empty() {
        found.extend(find_from(UnitPlace::at(parent(path))));
    }
    found.into_iter().collect()
}

fn file_of_call(cursor: &EditorCursor<'_>, config: UnitConfig<'_>) -> Option<PathBuf> {
    let UnitConfig { files, place, file, .. } = config;

    cursor.file_of_call(
        &[&READING_FUNCTIONS[..], &PATH_FUNCTIONS].concat(),
        &mut |tree, expression| {
            let call = expression.as_func_call()?;
            let path =
                if is_call_of(call, &[FIND_IN_PARENTS]) { expression } else { call.args.get(0)? };
            let path = config.default_path(tree, path)?;

            if is_call_of(call, &PATH_FUNCTIONS) {
                place.config_at(&path, files)
            } else {
                place.file(place.directory_of(file).join(path), files)
            }
        },
    )
}

/// Returns the configuration that an `include` or a dependency names.
fn file_of_attribute(cursor: &EditorCursor<'_>, config: UnitConfig<'_>) -> Option<PathBuf> {
    let name = match cursor.block_types()[..] {
        ["include"] => "path",
        ["dependency"] => "config_path",
        ["dependencies"] => "paths",
        _ => return None,
    };

    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let top_level = file.document()?.top_level();
    let mut attributes = top_level.iter().filter_map(|block| block.attribute(name));
    let tree =
        native_tree(attributes.find(|attribute| attribute.value_span().reaches(cursor.offset))?)?;

    let path = match tree.expression() {
        Expression::Array(paths) => {
            paths.iter().find(|path| tree.span_of(*path).reaches(cursor.offset))?
        }
        path => path,
    };
    let path = config.default_path(&tree, path)?;
    config.place.config_at(&path, cursor.files).or_else(|| {
        // The dependency may be an instance of a stack, which is not on the disk.
        let unit =
            cursor.files.get::<TerragruntUnit>(&absolute(config.place.directory, path.as_ref()));
        unit.configs.first().or(unit.stack_file.as_ref()).cloned()
    })
}
