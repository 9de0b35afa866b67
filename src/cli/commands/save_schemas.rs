//! `rf providers --save`: saves the output of `terraform providers schema -json`.

use crate::cli::args::FileArgs;
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::source::describe_io_error;
use crate::text::{PathText, counted, on_one_line};
use std::path::{Path, PathBuf};
use std::slice;

/// Saves the schemas in the file `export`, or in standard input for `-`.
pub(crate) fn run(export: &Path, args: &FileArgs, output: &mut CommandOutput) -> Status {
    let directory = match &args.paths[..] {
        [] => PathBuf::from("."),
        [directory] if directory.is_dir() => directory.clone(),
        _ => return output.usage_error("`--save` takes one directory, which has the lock file"),
    };
    let project = match files::open_paths(slice::from_ref(&directory), files::options(args), output)
    {
        Ok(project) => project,
        Err(status) => return status,
    };
    let schema_files = match project.schema_files(export, &directory) {
        Ok(schema_files) => schema_files,
        Err(error) => return output.usage_error(&on_one_line(error)),
    };

    for file in &schema_files {
        if let Err(error) = file.write() {
            output.error(&format!(
                "cannot write `{}`: {}",
                file.path.with_slashes(),
                describe_io_error(&error)
            ));
            return Status::Io;
        }
        output.print_path(&file.path);
        if file.is_built_in {
            output.note(
                "this release is built in, so the file only adds descriptions for your editor",
            );
        }
    }

    let summary = match schema_files.len() {
        0 => "no schemas to save: the export only has the provider `terraform`\n".to_owned(),
        count => format!("saved {}, to be committed\n", counted(count, "schema")),
    };
    output.print_error(&summary);
    Status::Success
}
