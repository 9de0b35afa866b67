//! `--show-settings`: prints what applies to a file.

use super::files::{report_config_errors, report_problems};
use super::output::Output;
use super::status::Status;
use super::table::{self, Align};
use crate::project::{FileSettings, Project, RunOptions};
use crate::report::logs;
use std::path::Path;

pub(super) fn show(
    path: &Path,
    mut options: RunOptions,
    output: &mut Output,
) -> Result<Status, Status> {
    if path.is_dir() {
        return Err(output.usage_error(&format!(
            "`--show-settings` needs a file, but `{}` is a directory",
            path.display()
        )));
    }

    options.overrides.force_exclude = false;
    let mut project = Project::open_with(&[path.to_owned()], options)
        .map_err(|errors| report_config_errors(&errors, output))?;
    if !project.problems().is_empty() {
        return Err(report_problems(project.problems(), output));
    }

    let FileSettings { language, configurations, skipped, levels } = project.settings_of(path);
    let mut lines = vec![format!("file: {}", path.display()), format!("language: {language}")];
    let own = configurations.first().map_or("none".into(), |path| path.to_string_lossy());
    lines.push(format!("configuration: {own}"));
    lines.extend(configurations.iter().skip(1).map(|path| format!("extends: {}", path.display())));
    if let Some(reason) = skipped {
        lines.push(format!("skipped: {reason}"));
    } else {
        let rows: Vec<_> =
            levels.iter().map(|(name, level)| [*name, level.name()].map(str::to_owned)).collect();
        lines.push("levels:".to_owned());
        lines.extend(
            table::lines(&rows, [Align::Left; 2], None).iter().map(|line| format!("  {line}")),
        );
    }

    for line in lines {
        output.print(logs::line(&line) + "\n");
    }
    Ok(Status::Success)
}
