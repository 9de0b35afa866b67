//! `--show-settings`: prints what applies to a file.

use crate::cli::files;
use crate::cli::output::problems::report_problems;
use crate::cli::output::table::Align;
use crate::cli::output::{CommandOutput, table};
use crate::cli::status::Status;
use crate::text::PathText;

use crate::config::shown::ShownSetting;
use crate::project::{FileSettings, Overrides};
use std::path::Path;

/// Prints the settings of the file at `path`.
pub(super) fn show(path: &Path, mut options: Overrides, output: &mut CommandOutput) -> Status {
    if path.is_dir() {
        return output.usage_error(&format!(
            "`--show-settings` needs a file, but `{}` is a directory",
            path.with_slashes()
        ));
    }

    // An excluded file has to be opened too, to say that it is excluded.
    options.force_exclude = false;
    let mut project = match files::open_paths(&[path.to_owned()], options, output) {
        Ok(project) => project,
        Err(status) => return status,
    };
    if !project.problems().is_empty() {
        return report_problems(project.problems(), output);
    }

    print_settings(path, &project.settings_of(path), output);
    Status::Success
}

fn print_settings(path: &Path, settings: &FileSettings, output: &mut CommandOutput) {
    output.print_line(&format!("file: {}", path.with_slashes()));
    output.print_line(&format!("language: {}", settings.language));

    match settings.configurations.as_slice() {
        [] => output.print_line("configuration: none"),
        [nearest, extended @ ..] => {
            output.print_line(&format!("configuration: {}", nearest.with_slashes()));
            for path in extended {
                output.print_line(&format!("extends: {}", path.with_slashes()));
            }
        }
    }

    if let Some(reason) = &settings.skip_explanation {
        output.print_line(&format!("skipped: {reason}"));
        return;
    }

    let row = |setting: &ShownSetting| [setting.key.to_owned(), setting.value.clone()];
    for (title, section) in [("fmt", &settings.fmt), ("terraform", &settings.terraform)] {
        print_section(title, section.iter().map(row), output);
    }

    let levels =
        settings.levels.iter().map(|(lint, level)| [*lint, level.name()].map(str::to_owned));
    print_section("levels", levels, output);
}

/// Prints a title and a table of names and values, unless there are none.
fn print_section(title: &str, rows: impl Iterator<Item = [String; 2]>, output: &mut CommandOutput) {
    let rows: Vec<_> = rows.collect();
    if rows.is_empty() {
        return;
    }

    output.print_line(&format!("{title}:"));
    for line in table::lines(&rows, [Align::Left; 2], None) {
        output.print_line(&format!("  {line}"));
    }
}
