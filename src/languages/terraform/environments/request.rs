//! What the command line of `rf eval` asks for, besides its expression.

use super::declared::find_all_file_users;
use crate::db::Files;
use crate::languages::terraform::deployment::DeclaredEnvironment;
use crate::semantic::types::Marks;
use crate::source::file_types::FileType;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Words in the names of files with keys, credentials or state.
const SECRET_NAME_WORDS: [&str; 8] =
    ["credentials", "key", "password", "pem", "secret", "secrets", "tfstate", "token"];

/// The arguments of `rf eval`, as an option of the workspace.
pub(crate) struct EvalRequest {
    /// The directory in which the user asks.
    pub(crate) directory: PathBuf,
    /// The name of the selected environment.
    pub(crate) environment: Option<String>,
    /// The values of flags such as `--var` and `--var-file`, which apply on top of each environment.
    pub(crate) flag_inputs: Option<Arc<DeclaredEnvironment>>,
    /// Whether `--show-files` is passed.
    pub(crate) shows_files: bool,
}

impl EvalRequest {
    /// Returns an address in backticks, with the directory of its module unless the user asks in that directory.
    pub(crate) fn qualify_address(address: &str, module: &Path, files: Files<'_>) -> String {
        match files.option::<Self>() {
            Some(request) if request.directory != module => {
                format!("`{address}` in `{}`", files.shown_name(module))
            }
            _ => format!("`{address}`"),
        }
    }

    /// Returns the marks of the content of a file, which decide whether that content is shown.
    pub(crate) fn marks_of_file(path: &Path, files: Files<'_>) -> Marks {
        let shows_files = files.option::<Self>().is_some_and(|request| request.shows_files);
        if shows_files && !may_have_secrets(path, files) { Marks::DEFERRED } else { Marks::OF_FILE }
    }
}

/// Checks whether a file stays hidden even with `--show-files`. An HCL file or a variable file always stays hidden,
/// since it can have the values of secret variables.
fn may_have_secrets(path: &Path, files: Files<'_>) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let has_secret_name = name.starts_with(".env")
        || name.split(['.', '-', '_']).any(|word| SECRET_NAME_WORDS.contains(&word));

    has_secret_name
        || files.is_confidential(path)
        || files.may_contain(path, "PRIVATE KEY")
        || FileType::recognize(path).is_some()
        || !find_all_file_users(path, files).is_empty()
}
