//! `rf migrate --provider-version`: updates Terraform modules for a new version of a provider.

use super::args::FileArgs;
use super::diff::{listed_name, unified};
use super::files::{
    self, Input, Paths, report_leftovers, report_problems, report_skipped, with_progress,
};
use super::migrate::{MigrateArgs, report_remaining};
use super::output::Output;
use super::status::Status;
use crate::diagnostic::{Diagnostic, Level};
use crate::full_diagnostic::FullDiagnostic;
use crate::lint::is_error;
use crate::lints::changed_default;
use crate::project::Project;
use crate::providers::{Options, original};
use crate::report::{Counts, omissions};
use crate::text::counted;
use std::collections::BTreeSet;

pub(super) fn run(args: &MigrateArgs, output: &mut Output) -> Status {
    match open(args, output) {
        Ok(mut project) => upgrade(&mut project, args, output),
        Err(status) => status,
    }
}

fn open(args: &MigrateArgs, output: &mut Output) -> Result<Box<Project>, Status> {
    let selection = FileArgs {
        paths: args.paths.clone(),
        stdin_filename: None,
        no_ignore: args.no_ignore,
        exclude: args.exclude.clone(),
        force_exclude: false,
        config: args.config.clone(),
        no_config: args.no_config,
        color: args.color,
        jobs: 0,
    };
    let Input::Files(mut project) =
        files::open(&selection, Paths::Requested, files::options(&selection), output)?
    else {
        output.error("`rf migrate` cannot read standard input");
        return Err(Status::Usage);
    };

    let options = Options { upgrades: args.provider_version.clone(), ..Options::default() };
    if let Err(error) = project.load_providers(options) {
        output.error(&error);
        return Err(Status::Usage);
    }
    Ok(project)
}

fn upgrade(project: &mut Project, args: &MigrateArgs, output: &mut Output) -> Status {
    let reported_problems = project.problems().len();
    with_progress(project, Project::check);
    let notes = notes_on_defaults(project);

    let mut status = Status::Success;
    let mut fixes = with_progress(project, Project::upgrade_providers);
    if !args.diff {
        for error in project.write(&mut fixes) {
            output.error(&error.to_string());
            status = Status::Io;
        }
    }
    for change in &fixes.changes {
        if args.diff {
            output.print(unified(change, output.diff_style()));
            status = Status::Diagnostics;
        } else {
            output.print(listed_name(&change.path));
            output.print("\n");
        }
    }

    let remaining = report_remaining(project, output, is_for_upgrade);
    report_leftovers(&fixes, project, output);
    report_problems(&project.problems()[reported_problems..], output);
    report_unchecked(project, output);
    for note in notes {
        output.note(&note);
    }
    print_summary(project, args, fixes.changes.len(), remaining, output);

    match (project.problems(), remaining.errors) {
        ([], 0) => status,
        ([], _) => status.max(Status::Diagnostics),
        _ => Status::Io,
    }
}

/// Checks whether a person has to look at a diagnostic for the upgrade. Any error can hide old code.
fn is_for_upgrade(level: Level, diagnostic: &FullDiagnostic) -> bool {
    diagnostic.is_for_upgrade || (level == Level::Deny && is_error(diagnostic))
}

/// Returns the advice on the old defaults that will be written. Their diagnostics are gone afterwards.
fn notes_on_defaults(project: &Project) -> BTreeSet<String> {
    let mut notes = BTreeSet::new();
    for (_, found) in project.diagnostics().flat_map(|file| file.diagnostics) {
        if let Diagnostic {
            lint: changed_default::NAME, fix: Some(fix), help: Some(help), ..
        } = found
        {
            notes.insert(format!("the fixes {}: {help}", fix.message));
        }
    }
    notes
}

/// Says which files, modules and providers the upgrade has not reached.
fn report_unchecked(project: &Project, output: &mut Output) {
    for file in project.skipped_files().filter(|file| file.skip.level != Level::Allow) {
        report_skipped(&file, output);
    }
    if let Some(line) = omissions::summary(&project.omissions()) {
        output.print_error(&format!("{line}\n"));
    }

    let used: BTreeSet<String> =
        project.providers().into_iter().map(|(_, used)| used.address).collect();
    let named: BTreeSet<String> =
        project.upgrades().iter().map(|upgrade| upgrade.address.clone()).collect();
    for address in named.difference(&used) {
        output.warning(&format!("no module uses the provider `{address}`"));
    }
    for address in used
        .difference(&named)
        .filter(|used| named.iter().any(|named| original(named) == original(used)))
    {
        output.warning(&format!(
            "`{address}` is used too; add it to `--provider-version` to upgrade it"
        ));
    }
}

fn print_summary(
    project: &Project,
    args: &MigrateArgs,
    changed: usize,
    remaining: Counts,
    output: &mut Output,
) {
    let files = match changed {
        0 => "no files to migrate".to_owned(),
        count if args.diff => format!("{} would change", counted(count, "file")),
        count => format!("migrated {}", counted(count, "file")),
    };
    let remaining = match (remaining.errors, remaining.warnings) {
        (0, 0) => String::new(),
        (errors, warnings) => {
            format!("; {} to fix by hand", Counts { errors, warnings, ..Counts::default() })
        }
    };
    output.print_error(&format!("{files}{remaining}\n"));

    let versions: Vec<_> = project
        .upgrades()
        .iter()
        .map(|upgrade| format!("{} {}", upgrade.address, upgrade.version))
        .collect();
    let versions = versions.join(", ");
    output.note(&format!("next, raise the constraints to {versions}, run `terraform init -upgrade`, and read the plan"));
}
