//! Decides whether another value takes precedence over an input. Terraform only converts the value that wins.

use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::environments::value_files::hidden_value_files;
use crate::languages::terraform::evaluation::copied_variable_files;
use crate::languages::terraform::model::{Module, ModuleFile};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::arguments::ExtraValues;
use crate::languages::terragrunt::model::evaluation::UnitEvaluator;
use crate::source::file_types::is_loaded_automatically;

/// The runs in which an input of a unit is overridden.
#[derive(Clone, Copy)]
pub(in crate::languages::terragrunt::checks) enum InputOverride {
    Never,
    /// An environment variable sets the variable, or a file that Terraform loads by itself.
    Always,
    /// An argument of `plan` sets it. Newer releases of Terraform still parse the input in `init`.
    ByArgument,
    /// The arguments of the unit are not known. The run lists its module as not checked.
    Unknown,
}

impl InputOverride {
    pub(in crate::languages::terragrunt::checks) fn of(name: &str, copy: UnitFiles<'_>) -> Self {
        if may_be_in_automatic_file(name, copy) {
            return Self::Always;
        }

        let may_set =
            |sources: &[ValueSource]| sources.iter().any(|source| source.may_set(name, copy.files));
        let unit = copy.files.get::<TerragruntUnit>(&copy.unit.directory);
        match ExtraValues::of(&unit, &UnitEvaluator::new(copy.files)) {
            Some(values) if may_set(&values.environment) => Self::Always,
            Some(values) if may_set(&values.arguments) => Self::ByArgument,
            Some(_) => Self::Never,
            None => Self::Unknown,
        }
    }
}

/// Checks whether a file in the `copy`, such as `terraform.tfvars`, may set a variable.
fn may_be_in_automatic_file(name: &str, copy: UnitFiles<'_>) -> bool {
    let files = copy.files;

    let mut paths = hidden_value_files(copy.module, files);
    paths.extend(files.get::<Module>(copy.module).files.iter().map(|file| file.path.clone()));
    paths.retain(|path| is_loaded_automatically(path) && !copy.lacks(path));
    paths.extend(copied_variable_files(copy.unit, files));
    if paths.into_iter().any(|path| ValueSource::File(path).may_set(name, files)) {
        return true;
    }

    copy.generated_in_module()
        .filter(|source| is_loaded_automatically(&source.name))
        .map(|source| ModuleFile::generated(&source, files))
        .any(|file| file.is_broken() || file.values.iter().any(|value| &*value.name.name == name))
}
