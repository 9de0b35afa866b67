//! Saves the schemas from the output of `terraform providers schema -json` as files in the repository.

use crate::db::{Files, parent};
use crate::languages::terraform::providers::LockedProviders;
use crate::providers::saved::relative_path;
use crate::providers::{CORE, is_built_in_release};
use crate::source::file_types::LOCK_FILE;
use crate::source::temp_file::write_whole;
use crate::text::PathText;
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// The new text of a saved schema.
pub(crate) struct SchemaFile {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    /// Whether `rf` has this release built in, so that only the descriptions in the file are used.
    pub(crate) is_built_in: bool,
    text: String,
}

impl SchemaFile {
    /// Returns the files to write for an export of the module in `directory`, or a message that says why none can
    /// be written.
    ///
    /// `export` has the text of each schema by the address of its provider.
    pub(crate) fn from_export(
        export: BTreeMap<String, String>,
        directory: &Path,
        files: Files<'_>,
    ) -> Result<Vec<Self>, String> {
        let lock_file = directory.join(LOCK_FILE);
        let lock_file = files.shown(&lock_file).with_slashes();

        let locks = files.get::<LockedProviders>(directory);
        if locks.providers.is_empty() {
            return Err(format!(
                "cannot read the versions in the lock file `{lock_file}`; run `terraform init`, \
                 or pass the directory where you ran it"
            ));
        }

        let repository = files.repository(directory);
        let mut schema_files = Vec::new();
        for (address, text) in export.into_iter().filter(|(address, _)| address != CORE) {
            let Some(lock) = locks.providers.iter().find(|lock| lock.address == address) else {
                return Err(format!(
                    "`{lock_file}` has no version of `{address}`; pass the directory where you exported the schemas"
                ));
            };
            let Some(relative) = relative_path(&address, &lock.version) else {
                return Err(format!(
                    "`{address}` {} cannot be a path; use `provider-schemas` for it",
                    lock.version
                ));
            };

            let path = repository.join(relative);
            if let Some(link) = find_symlink(&path, &repository) {
                return Err(format!(
                    "`{}` is a symlink; remove it",
                    files.shown(link).with_slashes()
                ));
            }

            let is_built_in = is_built_in_release(&address, &lock.version);
            schema_files.push(Self { path: files.shown(&path).to_owned(), is_built_in, text });
        }
        Ok(schema_files)
    }

    /// Writes the file, and replaces any earlier version of it.
    pub(crate) fn write(&self) -> io::Result<()> {
        fs::create_dir_all(parent(&self.path))?;

        let overwrite = true;
        write_whole(&self.path, overwrite, |file| file.write_all(self.text.as_bytes()))
    }
}

/// Returns the innermost symlink between a `repository` and a `path` in it, including that path itself.
fn find_symlink<'p>(path: &'p Path, repository: &Path) -> Option<&'p Path> {
    path.ancestors()
        .take_while(|ancestor| *ancestor != repository)
        .find(|ancestor| ancestor.is_symlink())
}
