//! The order of the variable files that Terraform loads automatically. A value in a later file replaces a value in
//! an earlier file.

use crate::db::Files;
use crate::languages::terraform::environments::value_files::hidden_value_files;
use crate::languages::terraform::model::{FileDefinitions, Module};
use crate::source::file_types::{is_loaded_automatically, load_order};
use foldhash::HashSet;
use std::path::Path;

/// Returns the names of the variables in the files that Terraform loads automatically after `path`.
pub(super) fn variables_set_after(
    path: &Path,
    module: &Module,
    files: Files<'_>,
) -> HashSet<Box<str>> {
    let module_files = module.files.iter().filter(|file| file.is_own()).map(|file| &file.path);
    let hidden_files = hidden_value_files(&module.directory, files);

    let mut names = HashSet::default();
    for candidate in module_files.chain(&hidden_files) {
        if is_loaded_automatically(candidate) && load_order(candidate) > load_order(path) {
            let definitions = files.get::<FileDefinitions>(candidate);
            names.extend(definitions.values.iter().map(|value| value.name.name.clone()));
        }
    }
    names
}
