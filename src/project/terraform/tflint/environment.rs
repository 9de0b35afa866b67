//! Converts the inputs with which `tflint` evaluates modules to an environment.
//!
//! ```hcl
//! config {
//!   varfile   = ["prod.tfvars"]
//!   variables = ["stage=prod"]
//! }
//! ```

use super::settings::TflintSettings;
use crate::project::terraform::environments::parse_variable;
use crate::quoting::{toml_array, toml_string};
use std::collections::BTreeMap;
use std::path::Path;

/// Returns the table of the environment that `varfile` and `variables` describe, if one of them is set.
pub(super) fn environment_table(settings: &mut TflintSettings) -> Option<String> {
    let paths = settings.take_list("config.varfile", |path| Some(variable_file_pattern(path)));
    let paths = paths.unwrap_or_default();
    let variables = settings.take_list("config.variables", parse_variable).unwrap_or_default();
    if paths.is_empty() && variables.is_empty() {
        return None;
    }

    // The last value of a variable wins.
    let values: BTreeMap<_, _> =
        variables.into_iter().map(|variable| (variable.name, variable.text)).collect();

    let entries: Vec<_> = values
        .iter()
        .map(|(name, value)| format!("{} = {}", toml_string(name), toml_string(value)))
        .collect();
    let entries = entries.join(", ");
    let paths = toml_array(&paths);

    Some(format!(
        "\n[[terraform.environments]]\n\
         # Add the other root modules in which `tflint` is run.\n\
         modules = [\".\"]\n\
         names = [\"default\"]\n\
         var-files = {paths}\n\
         variables = {{{entries}}}\n"
    ))
}

/// Returns the entry of `var-files` for a path. `tflint` resolves a relative path in each module that it checks.
fn variable_file_pattern(path: &str) -> String {
    let prefix = if Path::new(path).has_root() { "" } else { "{module}/" };
    format!("{prefix}{}", path.replace('\\', "/"))
}
