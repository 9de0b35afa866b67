//! Reads the output of `terraform providers schema -json`, for `rf providers --save`.

use crate::languages::terraform::providers::save::SchemaFile;
use crate::project::Project;
use crate::providers::InvalidExport;
use crate::providers::saved::split_export;
use crate::source::MAX_FILE_SIZE;
use crate::source::{Source, describe_io_error};
use crate::text::PathText;
use std::collections::BTreeMap;
use std::path::Path;

/// The paths under which a process finds its open files, such as the pipe of `<(COMMAND)`.
const OPEN_FILES: [&str; 3] = ["/dev/fd", "/dev/stdin", "/proc/self/fd"];

impl Project {
    /// Returns the files in which to save the schemas in an `export`, which is `-` for standard input. The lock file
    /// in `directory` has their versions.
    pub(crate) fn schema_files(
        &self,
        export: &Path,
        directory: &Path,
    ) -> Result<Vec<SchemaFile>, String> {
        let schemas = read_export(export)?;
        SchemaFile::from_export(schemas, &self.workspace.key(directory), self.workspace.files())
    }
}

/// Returns the text of each schema in an export, by the address of its provider.
fn read_export(path: &Path) -> Result<BTreeMap<String, String>, String> {
    // A byte order mark selects the UTF-16 to which PowerShell redirects. Only descriptions have other characters than
    // ASCII, so nothing is lost if some are invalid.
    let bytes = read_bytes(path)?;
    let (text, ..) = encoding_rs::UTF_8.decode(&bytes);

    let reason = match split_export(&text) {
        Ok(schemas) if !schemas.is_empty() => return Ok(schemas),
        Ok(_) => "it has no providers".to_owned(),
        // The messages of these errors quote a part of the file.
        Err(InvalidExport::UnexpectedString { .. } | InvalidExport::UnsupportedVersion { .. }) => {
            "it has an unexpected format".to_owned()
        }
        Err(error) => error.to_string(),
    };
    let input = if path == Path::new("-") {
        "standard input".to_owned()
    } else {
        format!("`{}`", path.with_slashes())
    };
    Err(format!(
        "{input} is not provider schema JSON: {reason}; run `terraform providers schema -json` after `terraform init`"
    ))
}

fn read_bytes(path: &Path) -> Result<Vec<u8>, String> {
    if path == Path::new("-") {
        return Source::read_stdin_bytes(path, MAX_FILE_SIZE).map_err(|error| error.to_string());
    }

    let shown = path.with_slashes();
    if may_block(path) {
        return Err(format!(
            "cannot read `{shown}`: it is not a regular file; use `--save -` to read standard input"
        ));
    }
    std::fs::read(path)
        .map_err(|error| format!("cannot read `{shown}`: {}", describe_io_error(&error)))
}

/// Checks whether `path` is a named pipe or a device that is not open yet.
fn may_block(path: &Path) -> bool {
    if OPEN_FILES.iter().any(|prefix| path.starts_with(prefix)) {
        return false;
    }
    path.metadata().is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir())
}
