//! Evaluates the functions that return a path around the unit, such as `get_repo_root()`.

use super::UnitConfig;
use super::scope::ConfigScope;
use crate::db::ParsedFile;
use crate::semantic::types::Type;
use crate::source::path::relative_path;
use crate::syntax::parse::builtin_name;
use crate::text::PathText;
use hcl_edit::expr::FuncCall;
use std::path::{Path, PathBuf};

impl ConfigScope<'_, '_> {
    /// Returns the result of a function that names a directory. `label` selects an `include` block.
    pub(super) fn named_directory(&self, function: &str, label: Option<&str>) -> Option<PathBuf> {
        let UnitConfig { files, place, file, .. } = self.config;
        let unit_directory = place.directory;
        let included_directory = || {
            // While Terragrunt reads an `include` block, the file has included nothing yet.
            let included =
                if self.is_in_include_block() { None } else { self.included_file(label) };
            place.directory_of(included.as_deref().unwrap_or(file))
        };

        Some(match function {
            "get_terragrunt_dir" => unit_directory.to_owned(),
            "get_original_terragrunt_dir" => {
                self.state.reading_unit.as_deref().unwrap_or(unit_directory).to_owned()
            }
            "get_parent_terragrunt_dir" => included_directory(),
            "get_repo_root" => files.repository(unit_directory),
            "get_path_from_repo_root" => {
                relative_path(&files.repository(unit_directory), unit_directory)
            }
            "get_path_to_repo_root" => {
                self.config.evaluator.has_read_path_to_root.set(true);
                relative_path(unit_directory, &files.repository(unit_directory))
            }
            "path_relative_to_include" => relative_path(&included_directory(), unit_directory),
            "path_relative_from_include" => relative_path(unit_directory, &included_directory()),
            _ => return None,
        })
    }

    fn is_in_include_block(&self) -> bool {
        let parsed = self.config.files.get::<ParsedFile>(self.config.file);
        let (Some(document), Some(span)) = (parsed.document(), self.span) else { return false };
        document.top_level().blocks("include", 1).any(|block| block.extent().covers(span))
    }

    /// Returns the path of the nearest entry with this name in the directories above the unit.
    pub(super) fn find_in_parents(&self, name: &str) -> Option<String> {
        let UnitConfig { files, place, .. } = self.config;
        let path = files
            .ancestors(place.directory)
            .skip(1)
            .map(|directory| directory.join(name))
            .find(|path| place.locate(path, files).is_some())?;
        Some(path.with_slashes())
    }
}

/// Checks whether the called function can take the label of an `include`, as in
/// `path_relative_to_include("root")`.
pub(crate) fn takes_include_label(call: &FuncCall) -> bool {
    builtin_name(call)
        .is_some_and(|name| name.ends_with("_include") || name == "get_parent_terragrunt_dir")
}

/// Returns a path as a string value.
pub(super) fn path_value(path: &Path) -> Type {
    Type::string(path.with_slashes())
}
