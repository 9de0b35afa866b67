//! `rf init`: writes an `rf-lint.toml` in the current directory, or prints the JSON Schema of this file.

use crate::cli::args::{Color, InitArgs};
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::unused_tflint_config;
use crate::cli::status::Status;
use crate::config::FILE_NAME;
use crate::project::init::{
    NewConfig, RECOMMENDED, StartingSettings, TflintConversion, config_schema,
};
use crate::project::{Overrides, Project};
use crate::source::describe_io_error;
use crate::text::PathText;
use std::io::ErrorKind;

/// Runs the command.
pub(crate) fn run(args: &InitArgs) -> Status {
    let mut output = CommandOutput::new(Color::Auto);
    let status = if args.schema {
        output.print(format!("{:#}\n", config_schema()));
        Status::Success
    } else if args.recommended {
        create_config(StartingSettings::Recommended, &mut output)
    } else {
        create_config(StartingSettings::Defaults, &mut output)
    };
    output.finish(status)
}

fn create_config(settings: StartingSettings, output: &mut CommandOutput) -> Status {
    let is_recommended = matches!(settings, StartingSettings::Recommended);
    let config = NewConfig::for_current_directory(settings);
    if let Err(error) = config.write() {
        if error.kind() == ErrorKind::AlreadyExists {
            let status = output.usage_error(&format!("`{FILE_NAME}` already exists"));
            if is_recommended {
                output.help(
                    "make sure that it has these settings, with each table and key only once:",
                );
                output.print_error(RECOMMENDED);
            }
            return status;
        }
        output.error(&format!("cannot write `{FILE_NAME}`: {}", describe_io_error(&error)));
        return Status::Io;
    }

    if let Some(path) = &config.extends {
        output.note(&format!("the new configuration extends `{path}`"));
    }
    if let Some(conversion) = &config.tflint {
        report_conversion(conversion, output);
    }
    warn_of_unconverted_configs(output);

    output.print(format!("{FILE_NAME}\n"));
    if output.is_terminal() && !is_recommended {
        output.note(&format!(
            "created `{FILE_NAME}`; consider `canonical = true` under `[fmt]`, and `mistakes = \"deny\"` under `[lints]`"
        ));
    }
    Status::Success
}

/// Reports what was taken from the configuration of `tflint`.
fn report_conversion(conversion: &TflintConversion, output: &mut CommandOutput) {
    let path = conversion.path.with_slashes();
    match &conversion.result {
        Ok(converted) => {
            output.note(&format!("converted `{path}`"));
            for name in &converted.unconverted_names {
                output.warning(&format!("cannot convert `{name}`"));
            }
        }
        Err(error) => {
            output.warning(&format!("cannot convert `{path}`: {error}"));
            output.note(&format!("wrote the defaults; to try again, remove `{FILE_NAME}`"));
        }
    }
}

/// Warns of the other configurations of `tflint` in the project, which have no effect on `rf`.
fn warn_of_unconverted_configs(output: &mut CommandOutput) {
    let Ok(project) = Project::open(&[], Overrides::default()) else { return };
    for path in project.unconverted_tflint_configs() {
        output.warning(&unused_tflint_config(&path));
    }
}
