//! `rf init`: writes an `rf-lint.toml` with every setting, its default and a comment, or prints the
//! JSON Schema of this file.

use super::args::{Color, InitArgs};
use super::output::Output;
use super::status::Status;
use super::tflint;
use crate::config::{EXAMPLE, FILE_NAME, Leveled, json_schema};
use crate::lint::{Declaration, Group, known_names};
use crate::lints::renamed;
use crate::project::{Overrides, Project};
use crate::source::sentence;
use crate::source::temp_file::write_whole;
use std::io::{ErrorKind, Write};
use std::path::Path;

/// Runs the command, in the current directory.
pub(super) fn run(args: &InitArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    if args.schema {
        output.print(format!("{:#}\n", json_schema(&leveled())));
        return output.finish(Status::Success);
    }
    let converted = Path::new(tflint::FILE_NAME).exists().then(tflint::convert);
    let text = if let Some(Ok((text, _))) = &converted { text.as_str() } else { EXAMPLE };
    let written = write_whole(Path::new(FILE_NAME), false, |f| f.write_all(text.as_bytes()));
    let status = match written {
        Ok(()) => {
            match converted {
                Some(Ok((_, skipped))) => {
                    output.note(&format!("converted `{}`", tflint::FILE_NAME));
                    for name in skipped {
                        output.warning(&format!("cannot convert `{name}`"));
                    }
                }
                Some(Err(reason)) => {
                    output.warning(&format!("cannot convert `{}`: {reason}", tflint::FILE_NAME));
                    output.note(&format!("wrote the defaults; to try again, remove `{FILE_NAME}`"));
                }
                None => {}
            }
            if let Ok(project) = Project::open(&[], Overrides::default()) {
                for path in tflint::unconverted(&project) {
                    output.warning(&tflint::not_used(&path));
                }
            }
            output.print(format!("{FILE_NAME}\n"));
            Status::Success
        }
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            output.error(&format!("`{FILE_NAME}` already exists"));
            Status::Usage
        }
        Err(error) => {
            output.error(&format!("cannot write `{FILE_NAME}`: {}", sentence(&error)));
            Status::Io
        }
    };
    output.finish(status)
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
