//! `rf init`: writes an `rf-lint.toml` with every setting, its default and a comment, or prints the
//! JSON Schema of this file. Below another configuration, the new one only extends that.

use super::args::{Color, InitArgs};
use super::output::Output;
use super::status::Status;
use super::tflint::{self, Converted};
use crate::config::{EXAMPLE, FILE_NAME, Leveled, json_schema};
use crate::lint::{Declaration, Group, known_names};
use crate::lints::renamed;
use crate::project::{Overrides, Project};
use crate::source::sentence;
use crate::source::temp_file::write_whole;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The configuration of `tflint` in the current directory.
struct Conversion {
    path: PathBuf,
    result: Result<Converted, String>,
}

/// Runs the command, in the current directory.
pub(super) fn run(args: &InitArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    if args.schema {
        output.print(format!("{:#}\n", json_schema(&leveled())));
        return output.finish(Status::Success);
    }

    let conversion = tflint::file_in(Path::new(""))
        .map(|path| Conversion { result: tflint::convert(&path), path });
    let above = configuration_above();
    let text = configuration_text(above.as_deref(), conversion.as_ref());

    let written = write_whole(Path::new(FILE_NAME), false, |f| f.write_all(text.as_bytes()));
    let status = match written {
        Ok(()) => {
            if let Some(path) = above {
                output.note(&format!("the new configuration extends `{path}`"));
            }
            if let Some(conversion) = conversion {
                report_conversion(conversion, &mut output);
            }
            warn_of_unconverted(&mut output);
            output.print(format!("{FILE_NAME}\n"));
            Status::Success
        }
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            output.usage_error(&format!("`{FILE_NAME}` already exists"))
        }
        Err(error) => {
            output.error(&format!("cannot write `{FILE_NAME}`: {}", sentence(&error)));
            Status::Io
        }
    };
    output.finish(status)
}

/// Returns the text of the new configuration. `above` is the path of the one that it extends.
fn configuration_text(above: Option<&str>, conversion: Option<&Conversion>) -> String {
    let (levels, environment) = match conversion {
        Some(Conversion { path, result: Ok(Converted { levels, environment, .. }) }) => {
            (format!("# Converted from `{}`.\n{levels}", path.display()), environment.as_str())
        }
        _ => (String::new(), ""),
    };

    let settings = match above {
        Some(path) => extending(path, &levels),
        None if levels.is_empty() => EXAMPLE.to_owned(),
        // In the example, `[link]` is the table after `[lints]`.
        None => EXAMPLE.replacen("\n[link]", &format!("\n{levels}\n[link]"), 1),
    };
    settings + environment
}

/// Reports what was taken from the configuration of `tflint`.
fn report_conversion(Conversion { path, result }: Conversion, output: &mut Output) {
    match result {
        Ok(Converted { skipped, .. }) => {
            output.note(&format!("converted `{}`", path.display()));
            for name in skipped {
                output.warning(&format!("cannot convert `{name}`"));
            }
        }
        Err(reason) => {
            output.warning(&format!("cannot convert `{}`: {reason}", path.display()));
            output.note(&format!("wrote the defaults; to try again, remove `{FILE_NAME}`"));
        }
    }
}

/// Warns of the other configurations of `tflint` in the project, which have no effect on `rf`.
fn warn_of_unconverted(output: &mut Output) {
    let Ok(project) = Project::open(&[], Overrides::default()) else { return };
    for path in tflint::unconverted(&project) {
        output.warning(&tflint::not_used(&path));
    }
}

/// Returns the relative path of the configuration that applies to the current directory from above.
fn configuration_above() -> Option<String> {
    let current = std::env::current_dir().ok()?;
    for (depth, directory) in current.ancestors().enumerate() {
        if depth > 0 && directory.join(FILE_NAME).exists() {
            return Some("../".repeat(depth) + FILE_NAME);
        }
        if directory.join(".git").exists() {
            break;
        }
    }
    None
}

/// Returns a configuration that extends the one at `path`. The defaults would replace its settings.
fn extending(path: &str, levels: &str) -> String {
    format!(
        "# The settings of the following file apply here too, unless this one changes them.\n\
         extend = \"{path}\"\n\n[lints]\n{levels}"
    )
}

/// Returns the lints, groups and other names whose level can be set, with their descriptions.
fn leveled() -> Vec<Leveled<'static>> {
    let one = |name| match (Declaration::named(name), Group::from_name(name)) {
        (Some(lint), _) => {
            Leveled { name, about: lint.summary, fixed: lint.fixed_level, options: lint.options }
        }
        (None, Some(group)) => Leveled { name, about: group.about(), fixed: false, options: &[] },
        (None, None) => {
            let about = if name == "all" { "all lints" } else { "all lints at level `warn`" };
            Leveled { name, about, fixed: false, options: &[] }
        }
    };
    known_names().chain(renamed::former()).map(one).collect()
}
