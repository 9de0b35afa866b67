//! `rf upgrade`: updates Terraform modules for a new version of a provider.

use super::args::{Color, FileArgs, TextOrJson, glob};
use super::diff::{listed_name, unified};
use super::files::{
    self, Input, Paths, report_leftovers, report_problems, report_skipped, with_progress,
};
use super::output::Output;
use super::status::Status;
use crate::config::Globs;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason, UncheckedUpgradeStep};
use crate::lint::Level;
use crate::lints::changed_default;
use crate::project::upgrade::{Constraints, LINTS, Upgraded};
use crate::project::{LintOverrides, Project};
use crate::providers::{Options, Upgrade, original};
use crate::report::{Counts, FileReport, OutputFormat, Reporter, omissions};
use crate::sort;
use crate::text::{counted, quoted};
use clap::Args;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  rf upgrade aws=6                   migrate the code and raise the constraints
  rf upgrade aws=6 --diff envs/dev   show what would change in one directory
  rf upgrade azurerm=4..5            name the old version, if the constraints are raised already
  rf upgrade google=7 google-beta=7  upgrade two providers";

/// Maximum number of directories or modules that a note names.
const MAX_NAMED: usize = 10;

#[derive(Args, Debug)]
pub(super) struct UpgradeArgs {
    /// Providers with their versions, as in `aws=6`, and then files and directories [default: the current directory]
    ///
    /// Only these paths are changed. What is left in the modules that they call is reported too.
    #[arg(value_name = "NAME=[OLD..]NEW|PATH", required = true)]
    arguments: Vec<PathBuf>,

    /// Change no version constraint; the exit status assumes that you raise them
    #[arg(long)]
    keep_constraints: bool,

    /// Output format; `json` is the report of `rf lint` for what is left, with the `changed` files
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    #[command(flatten)]
    shared: SharedArgs,
}

/// The flags that `rf migrate` has too.
#[derive(Args, Debug)]
pub(super) struct SharedArgs {
    /// Write nothing; print a unified diff, and exit with status 1 if there are changes
    #[arg(long)]
    pub(super) diff: bool,

    /// Skip these files and directories, besides those of `exclude`; can be repeated
    #[arg(long, value_name = "GLOB", value_parser = glob)]
    exclude: Vec<Globs>,

    /// Include files that are ignored by `.gitignore`, `.ignore` or git's excludes
    #[arg(long)]
    no_ignore: bool,

    /// Use this configuration for all files, instead of the nearest `rf-lint.toml`
    #[arg(long, value_name = "FILE", conflicts_with = "no_config")]
    config: Option<PathBuf>,

    /// Use no configuration
    #[arg(long)]
    no_config: bool,

    /// When to use colors [default: auto]
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    pub(super) color: Color,
}

/// An upgrade as `rf upgrade` or `rf migrate --provider-version` asks for it.
pub(super) struct Request<'a> {
    pub(super) upgrades: Vec<Upgrade>,
    pub(super) paths: Vec<PathBuf>,
    pub(super) constraints: Constraints,
    pub(super) format: TextOrJson,
    pub(super) flags: &'a SharedArgs,
}

/// Runs the command.
pub(super) fn run(args: &UpgradeArgs) -> Status {
    let mut output = Output::new(args.shared.color);
    let status = match request(args) {
        Ok(request) => request.run(&mut output),
        Err(error) => output.usage_error(&error),
    };
    output.finish(status)
}

fn request(args: &UpgradeArgs) -> Result<Request<'_>, String> {
    let mut upgrades: Vec<Upgrade> = Vec::new();
    let mut paths = Vec::new();
    for argument in &args.arguments {
        // A directory can have a name such as `env=prod`.
        let Some(text) = argument.to_str().filter(|text| text.contains('=') && !argument.exists())
        else {
            paths.push(argument.clone());
            continue;
        };
        for text in text.split(',') {
            upgrades.push(
                Upgrade::parse(text)
                    .map_err(|reason| format!("invalid argument `{text}`: {reason}"))?,
            );
        }
    }

    if upgrades.is_empty() {
        return Err("expected a provider and a version, such as `aws=6`".to_owned());
    }
    Ok(Request {
        upgrades,
        paths,
        constraints: if args.keep_constraints { Constraints::Keep } else { Constraints::Raise },
        format: args.format,
        flags: &args.shared,
    })
}

impl Request<'_> {
    pub(super) fn run(&self, output: &mut Output) -> Status {
        match self.open(output) {
            Ok(mut project) => self.upgrade(&mut project, output),
            Err(status) => status,
        }
    }

    fn open(&self, output: &mut Output) -> Result<Box<Project>, Status> {
        let selection = FileArgs {
            paths: self.paths.clone(),
            stdin_filename: None,
            no_ignore: self.flags.no_ignore,
            exclude: self.flags.exclude.clone(),
            force_exclude: false,
            config: self.flags.config.clone(),
            no_config: self.flags.no_config,
            color: self.flags.color,
            jobs: 0,
        };
        let mut options = files::options(&selection);
        options.overrides.lints =
            LintOverrides::with_custom(Vec::new(), LINTS.map(str::to_owned).into(), Vec::new())
                .map_err(|error| output.usage_error(&error.to_string()))?;

        let Input::Files(mut project) = files::open(&selection, Paths::Requested, options, output)?
        else {
            return Err(output.usage_error("an upgrade cannot read standard input"));
        };
        let options = Options { upgrades: self.upgrades.clone(), ..Options::default() };
        project.load_providers(options).map_err(|error| output.usage_error(&error))?;

        let mut seen = BTreeSet::new();
        if let Some(again) = project.upgrades().iter().find(|upgrade| {
            self.constraints == Constraints::Raise && !seen.insert(&upgrade.address)
        }) {
            return Err(output.usage_error(&format!("`{}` is named twice", again.address)));
        }
        Ok(project)
    }

    fn upgrade(&self, project: &mut Project, output: &mut Output) -> Status {
        let reported_problems = project.problems().len();
        let mut upgraded = with_progress(project, |project| project.upgrade(self.constraints));

        let mut status = Status::Success;
        if !self.flags.diff {
            for error in project.write(&mut upgraded.fixes) {
                output.error(&error.to_string());
                status = Status::Io;
            }
        } else if !upgraded.fixes.changes.is_empty() {
            status = Status::Diagnostics;
        }

        project.check();
        let remaining = self.report(&upgraded, project, output);
        report_leftovers(&upgraded.fixes, project, output);
        report_problems(&project.problems()[reported_problems..], output);
        report_unchecked(&upgraded, project, output);
        for note in &upgraded.notes {
            output.note(note);
        }
        self.print_summary(&upgraded, project, remaining, output);

        match (project.problems(), remaining.errors) {
            ([], 0) => status,
            ([], _) => status.max(Status::Diagnostics),
            _ => Status::Io,
        }
    }

    /// Prints the changes and the diagnostics that remain, and counts these.
    fn report(&self, upgraded: &Upgraded, project: &Project, output: &mut Output) -> Counts {
        let changes = &upgraded.fixes.changes;
        let mut reporter = match self.format {
            TextOrJson::Text => Reporter::of(OutputFormat::Text, output.error_style()),
            TextOrJson::Json => Reporter::of(OutputFormat::Json, output.style),
        };

        let mut text = reporter.begin().into_owned();
        let mut counts = Counts::default();
        for file in upgraded.remaining(project) {
            let path = file.path.display().to_string();
            let report = FileReport::of(&path, file.text, file.diagnostics).hiding(file.sensitive);
            counts += report.counts();
            text += &reporter.file(&report);
        }

        if self.format == TextOrJson::Json {
            let paths: Vec<_> = changes.iter().map(|change| &*change.path).collect();
            output.print(
                text + &reporter.end_with_changes(&counts, &upgraded.omissions(project), &paths),
            );
            return counts;
        }

        for change in changes {
            if self.flags.diff {
                output.print(unified(change, output.diff_style()));
            } else {
                output.print(listed_name(&change.path));
                output.print("\n");
            }
        }
        output.print_error(&text);
        counts
    }

    fn print_summary(
        &self,
        upgraded: &Upgraded,
        project: &Project,
        remaining: Counts,
        output: &mut Output,
    ) {
        let files = match upgraded.fixes.changes.len() {
            0 => "no files to migrate".to_owned(),
            count if self.flags.diff => format!("{} would change", counted(count, "file")),
            count => format!("migrated {}", counted(count, "file")),
        };
        let by_hand = match (remaining.errors, remaining.warnings) {
            (0, 0) => String::new(),
            (errors, warnings) => {
                format!("; {} to fix by hand", Counts { errors, warnings, ..Counts::default() })
            }
        };
        output.print_error(&format!("{files}{by_hand}\n"));

        let roots = upgraded.roots_to_initialize(project);
        if self.constraints == Constraints::Keep {
            let versions: Vec<_> = project
                .upgrades()
                .iter()
                .map(|upgrade| format!("{} {}", upgrade.address, upgrade.version))
                .collect();
            let versions = versions.join(", ");
            output.note(&format!(
                "next, raise the constraints to {versions}, run `terraform init -upgrade`, and read the plan"
            ));
        } else if !roots.is_empty() {
            let first = if remaining.errors > 0 { "fix the errors, " } else { "" };
            let roots: Vec<_> = roots.iter().map(|root| root.to_string_lossy()).collect();
            output.note(&format!(
                "next, {first}run `terraform init -upgrade` and read the plan in {}",
                quoted(&roots)
            ));
        }
    }
}

/// Says which files, modules, defaults and providers the upgrade has not reached.
fn report_unchecked(upgraded: &Upgraded, project: &Project, output: &mut Output) {
    for file in project.skipped_files().filter(|file| file.skip.level != Level::Allow) {
        report_skipped(&file, output);
    }

    let all = upgraded.omissions(project);
    let mut calls = Vec::new();
    for (path, omission) in
        all.iter().filter(|(_, omission)| omission.kind == OmissionKind::ModuleCall)
    {
        calls.extend(omission.names.iter().map(|name| format!("`{name}` in `{}`", path.display())));
    }
    if !calls.is_empty() {
        output.warning(&format!(
            "these modules may not work with the new version: {}",
            some_of(&calls)
        ));
    }
    if let Some(line) = omissions::summary(&all) {
        output.print_error(&format!("{line}\n"));
    }

    note_unchecked_steps(&all, output);

    let remaining = upgraded.remaining(project);
    let mut lints =
        remaining.iter().flat_map(|file| &file.diagnostics).map(|(_, found)| found.lint);
    let again = upgraded.with_old_versions().join(" ");
    if !again.is_empty() && lints.any(|lint| lint == changed_default::NAME) {
        output.note(&format!(
            "a later run only checks these defaults if it gets the old version: `{again}`"
        ));
    }

    for upgrade in project.upgrades().iter().filter(|upgrade| upgraded.is_beyond(upgrade)) {
        output.warning(&format!(
            "a root module already needs a later version of `{}` than {}",
            upgrade.address, upgrade.first.major
        ));
    }
    report_other_providers(upgraded, project, output);
}

/// Prints one note for each step of the upgrade that was not checked, with its root modules.
fn note_unchecked_steps(omissions: &[(PathBuf, Omission)], output: &mut Output) {
    let mut roots_by_step: IndexMap<&UncheckedUpgradeStep, Vec<String>> = IndexMap::new();
    for (root, omission) in omissions {
        if let OmissionReason::Upgrade(step) = &omission.reason {
            roots_by_step.entry(step).or_default().push(format!("`{}`", root.display()));
        }
    }

    let mut steps = Vec::from_iter(roots_by_step);
    sort::by_key(&mut steps, |(step, _)| step.to_string());
    for (step, roots) in steps {
        output.note(&format!("in {}, {step}", some_of(&roots)));
    }
}

/// Warns about a provider that is not used, and about a variant of one that is upgraded without it.
fn report_other_providers(upgraded: &Upgraded, project: &Project, output: &mut Output) {
    let used: BTreeSet<String> =
        project.providers().into_iter().map(|(_, used)| used.address).collect();
    let named: BTreeSet<String> =
        project.upgrades().iter().map(|upgrade| upgrade.address.clone()).collect();

    for address in named.difference(&used).filter(|address| !upgraded.reaches(address)) {
        output.warning(&format!("no module uses the provider `{address}`"));
    }
    for address in used
        .difference(&named)
        .filter(|used| named.iter().any(|named| original(named) == original(used)))
    {
        output.warning(&format!("`{address}` is used too; name it as well to upgrade it"));
    }
}

/// Lists the first of some items, and counts the others.
fn some_of(items: &[String]) -> String {
    match items.split_at_checked(MAX_NAMED) {
        Some((first, rest)) if !rest.is_empty() => {
            format!("{}, and {} more", first.join(", "), rest.len())
        }
        _ => items.join(", "),
    }
}
