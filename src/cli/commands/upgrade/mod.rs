//! `rf upgrade`: updates Terraform modules for a new version of a provider.

mod report;

use crate::cli::args::config_flag::ConfigFlag;
use crate::cli::args::{Color, FileArgs, JobsFlag, TextOrJson, parse_exclude_glob};
use crate::cli::files;
use crate::cli::files::{CommandInput, PathMeaning};
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::{report_leftovers, report_problems};
use crate::cli::output::progress::with_progress;
use crate::cli::status::Status;
use crate::config::Globs;
use crate::lint::LintOverrides;
use crate::project::Project;
use crate::project::terraform::providers::{ProviderOptions, ProviderUpgrade};
use crate::project::terraform::upgrade::{ConstraintPolicy, UPGRADE_LINT_GROUPS};
use clap::Args;
use report::UpgradeReport;
use std::path::{Path, PathBuf};

pub(crate) const EXAMPLES: &str = "\
Examples:
  rf upgrade aws=6                   migrate the code and raise the constraints
  rf upgrade aws=6 --diff envs/dev   show what would change in one directory
  rf upgrade azurerm=4..5            specify the old version if the constraints are already raised
  rf upgrade google=7 google-beta=7  upgrade two providers";

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct UpgradeArgs {
    /// Provider versions (`aws=6`), followed by files and directories [default: the current directory]
    ///
    /// Only these paths are modified, but remaining work in their child modules is also reported.
    #[arg(value_name = "NAME=[OLD..]NEW|PATH", required = true)]
    pub(in crate::cli) arguments: Vec<PathBuf>,

    /// Leave version constraints unchanged; the exit code assumes that you'll raise them
    #[arg(long)]
    keep_constraints: bool,

    /// Output format; `json` prints the `rf lint` report for what's left, plus the `changed` files
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Print a diff instead of writing files, and exit with 1 if it isn't empty
    #[arg(long)]
    diff: bool,

    /// List every unchecked item
    #[arg(long)]
    show_all: bool,

    /// Skip these files and directories, in addition to `exclude` (repeatable)
    #[arg(long, value_name = "GLOB", value_parser = parse_exclude_glob)]
    exclude: Vec<Globs>,

    /// Include files ignored by `.gitignore`, `.ignore`, or Git's excludes
    #[arg(long)]
    no_ignore: bool,

    #[command(flatten)]
    config: ConfigFlag,

    /// Ignore all configuration files
    #[arg(long)]
    no_config: bool,

    /// When to use colors [default: auto]
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    color: Color,

    #[command(flatten)]
    jobs: JobsFlag,
}

impl UpgradeArgs {
    /// Returns the arguments with which `rf lint` would select the same files.
    fn to_file_args(&self, paths: &[PathBuf]) -> FileArgs {
        FileArgs {
            paths: paths.to_vec(),
            stdin_filename: None,
            no_ignore: self.no_ignore,
            exclude: self.exclude.clone(),
            force_exclude: false,
            config: self.config.clone(),
            no_config: self.no_config,
            color: self.color,
            jobs: self.jobs,
        }
    }
}

/// Runs the command.
pub(crate) fn run(args: &UpgradeArgs) -> Status {
    let mut output = CommandOutput::new(args.color);
    let status = match UpgradeRequest::from_args(args) {
        Ok(request) => request.run(&mut output),
        Err(error) => output.usage_error(&error),
    };
    output.finish(status)
}

/// An upgrade as the arguments ask for it.
struct UpgradeRequest<'a> {
    upgrades: Vec<ProviderUpgrade>,
    paths: Vec<PathBuf>,
    constraints: ConstraintPolicy,
    format: TextOrJson,
    args: &'a UpgradeArgs,
}

impl<'a> UpgradeRequest<'a> {
    /// Separates the providers in the arguments from the paths.
    fn from_args(args: &'a UpgradeArgs) -> Result<Self, String> {
        let mut upgrades = Vec::new();
        let mut paths = Vec::new();
        for argument in &args.arguments {
            let Some(list) = as_provider_list(argument) else {
                paths.push(argument.clone());
                continue;
            };
            for text in list.split(',') {
                let upgrade = ProviderUpgrade::parse(text)
                    .map_err(|reason| format!("invalid argument `{text}`: {reason}"))?;
                upgrades.push(upgrade);
            }
        }
        if upgrades.is_empty() {
            return Err("expected a provider and a version, such as `aws=6`".to_owned());
        }

        let constraints =
            if args.keep_constraints { ConstraintPolicy::Keep } else { ConstraintPolicy::Raise };
        Ok(Self { upgrades, paths, constraints, format: args.format, args })
    }

    fn run(&self, output: &mut CommandOutput) -> Status {
        match self.open(output) {
            Ok(mut project) => self.upgrade(&mut project, output),
            Err(status) => status,
        }
    }

    /// Opens the paths, with the lints of an upgrade and the schemas of the new versions.
    fn open(&self, output: &mut CommandOutput) -> Result<Box<Project>, Status> {
        let file_args = self.args.to_file_args(&self.paths);
        let selected_lints = UPGRADE_LINT_GROUPS.map(str::to_owned).into();
        let mut options = files::options(&file_args);
        options.lints = LintOverrides::new(Vec::new(), selected_lints, Vec::new())
            .map_err(|error| output.usage_error(&error.to_string()))?;

        let input = files::open(&file_args, PathMeaning::Requested, options, output)?;
        let CommandInput::Files(mut project) = input else {
            return Err(output.usage_error("an upgrade cannot read standard input"));
        };

        let upgrades = self.upgrades.clone();
        project
            .load_providers(ProviderOptions { upgrades, ..ProviderOptions::default() })
            .map_err(|error| output.usage_error(&error))?;

        if self.constraints == ConstraintPolicy::Raise
            && let Some(upgrade) = project.repeated_upgrade()
        {
            return Err(output.usage_error(&format!("`{}` is named twice", upgrade.address)));
        }
        Ok(project)
    }

    /// Migrates the project, writes its files unless a diff is wanted, and reports what is left to do.
    fn upgrade(&self, project: &mut Project, output: &mut CommandOutput) -> Status {
        // The problems of the search for files were reported when the project was opened.
        let reported_problems = project.problems().len();
        let mut upgraded = with_progress(project, |project| project.upgrade(self.constraints));

        let mut status = Status::Success;
        if !self.args.diff {
            for error in project.write(&mut upgraded.fixes) {
                output.error(&error.to_string());
                status = Status::Io;
            }
        } else if !upgraded.fixes.changes.is_empty() {
            status = Status::Diagnostics;
        }
        project.check();

        let report = UpgradeReport { request: self, upgraded: &upgraded, project };
        let remaining = report.print_changes_and_diagnostics(output);
        report_leftovers(&upgraded.fixes, project, output);
        report_problems(&project.problems()[reported_problems..], output);
        report.print_notes(output);
        report.print_summary(remaining, output);

        if !project.problems().is_empty() {
            Status::Io
        } else if remaining.errors > 0 {
            status.max(Status::Diagnostics)
        } else {
            status
        }
    }
}

/// Returns the text of an argument such as `google=7,google-beta=7`, or `None` if it is a path.
fn as_provider_list(argument: &Path) -> Option<&str> {
    let text = argument.to_str()?;

    // A directory can have a name such as `env=prod`.
    if !text.contains('=') || argument.exists() {
        return None;
    }
    Some(text)
}
