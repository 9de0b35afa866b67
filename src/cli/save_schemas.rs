//! `rf providers --save`: saves the output of `terraform providers schema -json`.

use super::args::FileArgs;
use super::diff::listed_name;
use super::files::{self, report_config_errors};
use super::output::Output;
use super::status::Status;
use crate::project::Project;
use crate::providers::InvalidExport;
use crate::providers::saved::split_export;
use crate::source::{Source, sentence};
use crate::text::{counted, on_one_line};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

pub(super) fn run(export: &Path, args: &FileArgs, output: &mut Output) -> Status {
    let directory = match &args.paths[..] {
        [] => PathBuf::from("."),
        [directory] if directory.is_dir() => directory.clone(),
        _ => return output.usage_error("`--save` takes one directory, which has the lock file"),
    };
    let project = match Project::open_with(std::slice::from_ref(&directory), files::options(args)) {
        Ok(project) => project,
        Err(errors) => return report_config_errors(&errors, output),
    };

    let all = match read(export).and_then(|export| project.schema_files(export, &directory)) {
        Ok(all) => all,
        Err(error) => return output.usage_error(&on_one_line(error)),
    };
    for file in &all {
        if let Err(error) = file.write() {
            output.error(&format!("cannot write `{}`: {}", file.path.display(), sentence(&error)));
            return Status::Io;
        }
        output.print(listed_name(&file.path));
        output.print("\n");
    }

    output.print_error(&match all.len() {
        0 => "no schemas to save: these versions are built in\n".to_owned(),
        count => format!("saved {}, to be committed\n", counted(count, "schema")),
    });
    Status::Success
}

/// Returns the providers in the export at `path`, or in standard input for `-`.
fn read(path: &Path) -> Result<BTreeMap<String, String>, String> {
    let shown = path.display();
    let bytes = if path == Path::new("-") {
        Source::read_stdin_bytes(path).map_err(|error| error.to_string())?
    } else if may_block(path) {
        return Err(format!(
            "cannot read `{shown}`: it is not a regular file; use `--save -` to read standard input"
        ));
    } else {
        std::fs::read(path)
            .map_err(|error| format!("cannot read `{shown}`: {}", sentence(&error)))?
    };

    let reason = match split_export(&decode(&bytes)) {
        Ok(providers) if !providers.is_empty() => return Ok(providers),
        Ok(_) => "it has no providers".to_owned(),
        // Their messages quote a part of the file.
        Err(InvalidExport::UnexpectedString { .. } | InvalidExport::UnsupportedVersion { .. }) => {
            "it has other values".to_owned()
        }
        Err(error) => error.to_string(),
    };
    Err(format!(
        "`{shown}` is not an export: {reason}; run `terraform providers schema -json` after `terraform init`"
    ))
}

/// Checks for a named pipe or a device. The pipe of `<(COMMAND)` is open already, like standard input.
fn may_block(path: &Path) -> bool {
    let is_open =
        ["/dev/fd", "/dev/stdin", "/proc/self/fd"].iter().any(|start| path.starts_with(start));
    !is_open && path.metadata().is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir())
}

/// Decodes UTF-8, or the UTF-16 to which PowerShell redirects. Only descriptions have other characters than ASCII,
/// so nothing is lost if some are invalid.
fn decode(bytes: &[u8]) -> String {
    let unit = match bytes {
        [0xFF, 0xFE, ..] | [b'{', 0, ..] => u16::from_le_bytes,
        [0xFE, 0xFF, ..] | [0, b'{', ..] => u16::from_be_bytes,
        _ => return String::from_utf8_lossy(bytes).into_owned(),
    };
    String::from_utf16_lossy(&bytes.as_chunks().0.iter().copied().map(unit).collect::<Vec<_>>())
}
