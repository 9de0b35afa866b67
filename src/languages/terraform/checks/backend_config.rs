//! Finds the settings of a backend that `init -backend-config` replaces. Terraform never evaluates those.

use crate::db::{Files, ParsedFile};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::purpose::has_backend_settings;
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::source::file_types::{Role, is_backend_file};
use std::path::Path;

/// The extensions of the files that people pass to `-backend-config`, apart from `*.tfbackend` and variable files.
const OTHER_EXTENSIONS: [&str; 3] = ["conf", "config", "hcl"];

/// Checks whether a script or a backend file for the root module in `directory` sets the setting `name`.
pub(super) fn is_set_at_init(name: &str, directory: &Path, files: Files<'_>) -> bool {
    // A script that is in no module, or in one above this module, may be for any root.
    let is_for_root =
        |path: &Path| nearest_module(path, files).is_none_or(|it| directory.starts_with(it));
    if RepositoryScripts::around(directory, files).setting_backend(name).any(is_for_root) {
        return true;
    }

    files.entries_below(directory).into_iter().any(|(path, _)| {
        configures_backend(&path, directory, files)
            && is_for_root(&path)
            && sets(&path, name, files)
    })
}

fn configures_backend(path: &Path, directory: &Path, files: Files<'_>) -> bool {
    if Role::of_file(path) == Role::Values {
        return has_backend_settings(path, files);
    }

    let has_other_extension =
        path.extension().is_some_and(|it| OTHER_EXTENSIONS.iter().any(|known| it == *known));
    is_backend_file(path)
        || (has_other_extension
            && path.trim_prefix(directory).to_string_lossy().contains("backend"))
}

fn sets(path: &Path, name: &str, files: Files<'_>) -> bool {
    let file = files.get::<ParsedFile>(path);
    file.document().is_some_and(|document| document.top_level().attribute(name).is_some())
}
