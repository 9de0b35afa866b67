//! The arguments of `rf lint` and `rf check`, with their help.

use super::report_files::ReportRequest;
use crate::cli::args::environment_flags::EnvironmentFlags;
use crate::cli::args::{FileArgs, parse_count};
use crate::cli::commands::providers::ProviderFlags;
use crate::config::terraform::SourceMapping;
use crate::diagnostic::Level;
use crate::diagnostic::omission::OmissionKind;
use crate::lint::MISTAKES;
use crate::project::BaselineEdit;
use crate::report::Format;
use clap::{ArgGroup, ArgMatches, Args, ValueEnum};
use std::collections::BTreeMap;
use std::path::PathBuf;

#[derive(Args, Debug)]
#[command(group = ArgGroup::new("repair").multiple(true))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct LintArgs {
    /// Apply safe fixes and report what's left
    ///
    /// Fixes that introduce errors are reverted. When reading standard input, the fixed code goes to
    /// stdout and diagnostics go to stderr.
    #[arg(help_heading = "Fixes", long, group = "repair")]
    pub(super) fix: bool,

    /// With --fix or --diff, include fixes that may change behavior
    #[arg(help_heading = "Fixes", long, requires = "repair")]
    pub(super) unsafe_fixes: bool,

    /// Print fixes as a diff instead of applying them, and exit with 1 if there are any
    ///
    /// Any remaining diagnostics go to stderr.
    #[arg(help_heading = "Fixes", long, group = "repair", conflicts_with = "statistics")]
    pub(super) diff: bool,

    /// Exit with 1 if --fix changed a file, even if no errors remain
    #[arg(help_heading = "Fixes", long)]
    pub(super) exit_non_zero_on_fix: bool,

    /// Run only these lints or groups, reporting allowed ones as warnings
    ///
    /// `syntax-error` and `nesting-too-deep` are always reported.
    #[arg(help_heading = "Lints", long, value_name = "NAME", value_delimiter = ',')]
    pub(super) select: Vec<String>,

    /// Skip these lints or groups
    #[arg(help_heading = "Lints", long, value_name = "NAME", value_delimiter = ',')]
    pub(super) ignore: Vec<String>,

    /// Turn off a lint, a group, `mistakes`, `warnings`, or `all`; the last -A, -W, -D, or -F wins
    #[arg(help_heading = "Lints", short = 'A', long = "allow", value_name = "NAME")]
    pub(super) allow: Vec<String>,

    /// Report a lint or group as a warning
    #[arg(help_heading = "Lints", short = 'W', long = "warn", value_name = "NAME")]
    pub(super) warn: Vec<String>,

    /// Report a lint or group as an error; `-D mistakes` fails the run on likely mistakes
    ///
    /// Run `rf explain mistakes` to see which warnings those are. `-D warnings` fails on every warning.
    #[arg(help_heading = "Lints", short = 'D', long = "deny", value_name = "NAME")]
    pub(super) deny: Vec<String>,

    /// Report a lint or group as an error that no comment can suppress
    #[arg(help_heading = "Lints", short = 'F', long = "forbid", value_name = "NAME")]
    pub(super) forbid: Vec<String>,

    /// Exit with 1 if there are more than N warnings
    #[arg(help_heading = "Lints", long, value_name = "N", value_parser = parse_count)]
    pub(super) max_warnings: Option<usize>,

    /// Exit with 1 if anything wasn't checked
    ///
    /// To fail on certain kinds only, list them: `--deny-unchecked=module-call,resources`.
    #[arg(help_heading = "Lints", long, value_name = "KIND")]
    #[arg(num_args = 0..=1, require_equals = true, value_delimiter = ',')]
    pub(super) deny_unchecked: Option<Vec<OmissionKind>>,

    /// Record current diagnostics in rf-baseline.jsonl so that only new ones are reported
    ///
    /// The file is written to the repository root. Entries for files and lints outside this run
    /// are preserved.
    #[arg(help_heading = "Baseline", long, conflicts_with_all = ["diff", "no_baseline"])]
    #[arg(conflicts_with_all = ["var_file", "var", "workspace"])]
    pub(super) write_baseline: bool,

    /// Remove what you've fixed from rf-baseline.jsonl, without recording anything new
    ///
    /// Modules with new diagnostics keep their entries, and so do files and lints outside this run.
    #[arg(help_heading = "Baseline", long)]
    #[arg(conflicts_with_all = ["diff", "no_baseline", "write_baseline"])]
    #[arg(conflicts_with_all = ["var_file", "var", "workspace", "exclude"])]
    pub(super) prune_baseline: bool,

    /// Also report the diagnostics recorded in rf-baseline.jsonl
    #[arg(help_heading = "Baseline", long)]
    pub(super) no_baseline: bool,

    /// Output format
    #[arg(help_heading = "Output", long, value_name = "FORMAT", default_value = "text")]
    #[arg(aliases = ["output-format", "message-format"])]
    pub(super) format: Format,

    /// Don't print the fixed files or the last line with the counts
    #[arg(help_heading = "Output", short, long)]
    pub(super) quiet: bool,

    /// Also write diagnostics to a file (repeatable)
    ///
    /// The file is replaced at the end of the run.
    #[arg(help_heading = "Output", long, value_name = "FORMAT=FILE", value_parser = ReportRequest::parse)]
    pub(super) report: Vec<ReportRequest>,

    /// Print a count for each lint instead of the diagnostics
    #[arg(help_heading = "Output", long, conflicts_with = "format")]
    pub(super) statistics: bool,

    /// List every unchecked item, and don't collapse low-priority warnings in a terminal
    #[arg(help_heading = "Output", long)]
    pub(super) show_all: bool,

    /// Print a file's language, settings, and lint levels, or why it's skipped
    #[arg(help_heading = "Output", long, value_name = "PATH", conflicts_with_all = ["paths", "repair", "format", "write_baseline", "prune_baseline"])]
    pub(super) show_settings: Option<PathBuf>,

    /// Check all files against this schema, except schemas and Rootform files
    ///
    /// By default, the schema comes from the configuration or the file itself.
    #[arg(help_heading = "Schemas", long, value_name = "FILE")]
    pub(super) schema: Option<PathBuf>,

    /// Use the latest draft, 2026-09, for all schemas
    #[arg(help_heading = "Schemas", long)]
    pub(super) strict_schemas: bool,

    #[command(flatten, next_help_heading = "Schemas")]
    pub(super) providers: ProviderFlags,

    #[command(flatten, next_help_heading = "Terraform environment")]
    pub(super) environment: EnvironmentFlags,

    /// Check calls to a remote module against a local directory (repeatable)
    ///
    /// For example, `--source-map github.com/acme/modules=../modules`. Unlike the
    /// `[terraform.source-map]` setting, this can point outside the repository.
    #[arg(help_heading = "Files", long, value_name = "SOURCE=DIR")]
    pub(super) source_map: Vec<SourceMapping>,

    /// Also report errors in files that depend on the given files
    ///
    /// That includes the rest of their modules or source roots, and any modules and policy packs that
    /// use them. A changed rf-lint.toml affects every file it configures. Dependent files are never
    /// fixed, and only show warnings that the change might have caused.
    ///
    /// You can pass any changed path, including deleted and non-HCL files. Hidden files and unknown
    /// formats may be read as HCL unless you add them to `exclude` and pass --force-exclude.
    #[arg(help_heading = "Files", long)]
    pub(super) affected: bool,

    #[command(flatten, next_help_heading = "Files")]
    pub(in crate::cli) files: FileArgs,
}

impl LintArgs {
    /// Returns the names in the flags that have to be lints or groups. `-A`, `-W`, `-D` and `-F` also take
    /// `mistakes` and `warnings`.
    pub(super) fn lint_names(&self) -> impl Iterator<Item = &str> {
        let selected = self.select.iter().chain(&self.ignore);
        let with_level = self.allow.iter().chain(&self.warn).chain(&self.deny).chain(&self.forbid);
        let with_level = with_level.filter(|name| *name != MISTAKES && *name != "warnings");
        selected.chain(with_level).map(String::as_str)
    }

    /// Returns how the run changes the baselines, with the flag that asks for it.
    pub(super) const fn baseline_edit(&self) -> Option<(BaselineEdit, &'static str)> {
        if self.write_baseline {
            Some((BaselineEdit::Record, "--write-baseline"))
        } else if self.prune_baseline {
            Some((BaselineEdit::Prune, "--prune-baseline"))
        } else {
            None
        }
    }

    /// Returns the kinds of omissions that make the run fail.
    pub(super) fn denied_omissions(&self) -> &[OmissionKind] {
        match self.deny_unchecked.as_deref() {
            None => &[],
            Some([]) => OmissionKind::value_variants(),
            Some(kinds) => kinds,
        }
    }
}

/// Returns the levels of -A, -W, -D and -F in the order of the command line.
pub(super) fn levels_in_order(matches: &ArgMatches) -> Vec<(String, Level)> {
    let mut by_position = BTreeMap::new();
    for level in Level::ALL {
        let flag = level.name();
        let names = matches.get_many::<String>(flag).unwrap_or_default();
        let positions = matches.indices_of(flag).unwrap_or_default();
        for (position, name) in positions.zip(names) {
            by_position.insert(position, (name.clone(), level));
        }
    }
    by_position.into_values().collect()
}
