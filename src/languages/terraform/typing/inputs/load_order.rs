//! The order of the variable files that Terraform loads automatically. A value in a later file replaces a value in
//! an earlier file.

use crate::db::Files;
use crate::languages::terraform::environments::value_files::{
    hidden_value_files, is_loaded_automatically,
};
use crate::languages::terraform::model::{FileDefinitions, Module, Role};
use foldhash::HashSet;
use std::ffi::OsStr;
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

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the other files follow by name.
pub(crate) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.file_name().unwrap_or_default())
}
