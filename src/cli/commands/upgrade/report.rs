//! The output of `rf upgrade`: what has changed, and what a person still has to do.

use super::UpgradeRequest;
use crate::cli::args::TextOrJson;
use crate::cli::output::CommandOutput;
use crate::cli::output::diff::print_diff;
use crate::cli::output::problems::warn_of_skipped;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason, UncheckedUpgradeStep};
use crate::project::Project;
use crate::project::terraform::upgrade::{ConstraintPolicy, UpgradeOutcome};
use crate::report::{Counts, Format, ReportedFile, Reporter, UncheckedParts, logs, omissions};
use crate::text::{PathText, counted, grouped};
use indexmap::IndexMap;
use std::path::PathBuf;

/// Maximum number of directories or modules that a note names. `--show-all` lists them all as unchecked items.
const MAX_NAMED: usize = 3;

/// Maximum number of directories in the list of those to initialize, without `--show-all`.
const MAX_DIRECTORIES: usize = 5;

/// A finished upgrade, whose project has been checked again.
pub(super) struct UpgradeReport<'a> {
    pub(super) request: &'a UpgradeRequest<'a>,
    pub(super) upgraded: &'a UpgradeOutcome,
    pub(super) project: &'a Project,
}

impl UpgradeReport<'_> {
    /// Prints the changes and the remaining diagnostics. Returns the numbers of the diagnostics.
    pub(super) fn print_changes_and_diagnostics(&self, output: &mut CommandOutput) -> Counts {
        let mut reporter = match self.request.format {
            TextOrJson::Text => Reporter::new(Format::Text, output.error_style()),
            TextOrJson::Json => Reporter::new(Format::Json, output.style),
        };

        let mut diagnostics = reporter.begin().into_owned();
        let mut counts = Counts::default();
        for file in self.upgraded.leftover_diagnostics(self.project) {
            let path = file.path.with_slashes();
            let report =
                ReportedFile::new(&path, file.text, file.diagnostics).hiding(file.sensitive);
            counts += report.counts();
            diagnostics += &reporter.file(&report);
        }

        match self.request.format {
            TextOrJson::Text => {
                self.print_changes(output);
                output.print_error(&diagnostics);
            }
            TextOrJson::Json => {
                let changes = &self.upgraded.fixes.changes;
                let changed_paths: Vec<_> = changes.iter().map(|change| &*change.path).collect();
                let omissions = self.upgraded.omissions(self.project);
                output.print(diagnostics);
                output.print(reporter.end_with_changes(&counts, &omissions, &changed_paths));
            }
        }
        counts
    }

    fn print_changes(&self, output: &mut CommandOutput) {
        for change in &self.upgraded.fixes.changes {
            if self.request.args.diff {
                print_diff(change, output);
            } else {
                output.print_path(&change.path);
            }
        }
    }

    /// Says which files, modules, defaults and providers the upgrade has not reached, and which old defaults it has
    /// written.
    pub(super) fn print_notes(&self, output: &mut CommandOutput) {
        for file in self.project.skipped_files() {
            warn_of_skipped(file, output);
        }

        let omissions = self.upgraded.omissions(self.project);
        warn_of_unchecked_calls(&omissions, output);
        let not_checked = UncheckedParts { omissions: &omissions, ..UncheckedParts::default() };
        output.print_error(&omissions::footer(not_checked, self.request.args.show_all));
        note_unchecked_steps(&omissions, output);

        let arguments = self.project.arguments_to_recheck_defaults(self.upgraded);
        if !arguments.is_empty() {
            output.note(&format!("to check these defaults again, pass `{}`", arguments.join(" ")));
        }
        self.warn_of_missed_providers(output);

        for note in &self.upgraded.default_notes {
            output.note(note);
        }
    }

    fn warn_of_missed_providers(&self, output: &mut CommandOutput) {
        for upgrade in self.project.upgrades() {
            if self.upgraded.has_newer_root(upgrade) {
                output.warning(&format!(
                    "a root module already needs a later version of `{}` than {}",
                    upgrade.address, upgrade.first.major
                ));
            }
        }

        let missed = self.project.missed_providers(self.upgraded);
        for address in &missed.unused {
            output.warning(&format!("no module uses the provider `{address}`"));
        }
        for address in &missed.variants {
            output.warning(&format!(
                "`{address}` is also in use; add it to the command to upgrade it"
            ));
        }
    }

    /// Prints the numbers of changed files and of `remaining` diagnostics, and the next steps.
    pub(super) fn print_summary(&self, remaining: Counts, output: &mut CommandOutput) {
        let files = match self.upgraded.fixes.changes.len() {
            0 => "no files to upgrade".to_owned(),
            count if self.request.args.diff => format!("{} would change", counted(count, "file")),
            count => format!("migrated {}", counted(count, "file")),
        };

        let Counts { errors, warnings, .. } = remaining;
        if errors + warnings == 0 {
            output.print_error(&format!("{files}\n"));
        } else {
            let diagnostics = Counts { errors, warnings, ..Counts::default() };
            output.print_error(&format!("{files}; {diagnostics} to fix by hand\n"));
        }

        // There is no next step for a provider that no module uses.
        let unused = self.project.missed_providers(self.upgraded).unused;
        if self.project.upgrades().iter().all(|upgrade| unused.contains(&upgrade.address)) {
            return;
        }
        let has_changes = !self.upgraded.fixes.changes.is_empty();
        match self.request.constraints {
            _ if has_changes && self.request.args.diff => {
                output.note("to make these changes, run the command again without `--diff`");
            }
            ConstraintPolicy::Keep => self.advise_to_raise_constraints(output),
            ConstraintPolicy::Raise => {
                if has_changes {
                    self.advise_to_initialize(remaining, output);
                }
                if self.upgraded.needs_another_run(self.project) {
                    self.advise_to_rerun(output);
                }
            }
        }
    }

    fn advise_to_rerun(&self, output: &mut CommandOutput) {
        let program = self.project.program().command();
        output.note(&format!(
            "fix each changed default or `id`, or accept it with a suppression comment; then rerun `rf upgrade` before `{program} init`"
        ));
    }

    fn advise_to_raise_constraints(&self, output: &mut CommandOutput) {
        let versions: Vec<_> = self
            .project
            .upgrades()
            .iter()
            .map(|upgrade| format!("{} {}", upgrade.address, upgrade.version))
            .collect();
        let program = self.project.program().command();
        output.note(&format!(
            "next, raise the constraints to {}, then run `{program} init -upgrade` and `{program} plan`",
            versions.join(", ")
        ));
    }

    fn advise_to_initialize(&self, remaining: Counts, output: &mut CommandOutput) {
        let mut opening = if remaining.errors > 0 { "next, fix the errors, then" } else { "next," };

        for (program, roots) in self.upgraded.roots_to_initialize(self.project) {
            let roots: Vec<_> =
                roots.iter().map(|root| format!("`{}`", root.to_slash_lossy())).collect();
            let step = format!("{opening} run `{program} init -upgrade` and `{program} plan`");

            if roots.len() <= MAX_NAMED {
                output.note(&format!("{step} in {}", roots.join(", ")));
            } else {
                output.note(&format!("{step} in these {} directories:", grouped(roots.len())));
                self.print_directories(&roots, output);
            }
            opening = "also";
        }
    }

    fn print_directories(&self, directories: &[String], output: &mut CommandOutput) {
        let limit = if self.request.args.show_all { usize::MAX } else { MAX_DIRECTORIES };
        let (listed, others) = directories.split_at(directories.len().min(limit));

        for directory in listed {
            output.print_error(&format!("  {}\n", logs::line(directory)));
        }
        if !others.is_empty() {
            let count = grouped(others.len());
            output.print_error(&format!("  and {count} more; `--show-all` lists them\n"));
        }
    }
}

/// Warns of the calls whose modules could not be checked.
fn warn_of_unchecked_calls(omissions: &[(PathBuf, Omission)], output: &mut CommandOutput) {
    let mut calls = Vec::new();
    for (path, omission) in omissions {
        if matches!(omission.kind, OmissionKind::ModuleCall | OmissionKind::Unit) {
            let path = path.with_slashes();
            calls.extend(omission.names.iter().map(|name| format!("`{name}` in `{path}`")));

            // The module of a unit has no name.
            if omission.names.is_empty() {
                calls.push(format!("the module of `{path}`"));
            }
        }
    }

    if !calls.is_empty() {
        let count = counted(calls.len(), "module");
        let calls = abbreviated_list(&calls);
        output.warning(&format!(
            "{count} could not be read and might not support the new version: {calls}"
        ));
    }
}

/// Prints one note for each step of the upgrade that was not checked, with its root modules.
fn note_unchecked_steps(omissions: &[(PathBuf, Omission)], output: &mut CommandOutput) {
    let mut roots_by_step: IndexMap<&UncheckedUpgradeStep, Vec<String>> = IndexMap::new();
    for (root, omission) in omissions {
        if let OmissionReason::Upgrade(step) = &omission.reason {
            roots_by_step.entry(step).or_default().push(format!("`{}`", root.with_slashes()));
        }
    }

    let mut steps = Vec::from_iter(roots_by_step);
    steps.sort_by_key(|(step, _)| step.to_string());
    for (step, roots) in steps {
        let roots = abbreviated_list(&roots);
        output.note(&match step {
            UncheckedUpgradeStep::NoMigrations { provider, major } => format!(
                "`rf` has no migrations for {provider} {major}; check {roots} against the provider's upgrade guide"
            ),
            _ => format!("{step} (in {roots})"),
        });
    }
}

/// Lists the first [`MAX_NAMED`] items, and counts the others.
fn abbreviated_list(items: &[String]) -> String {
    if items.len() <= MAX_NAMED {
        return items.join(", ");
    }
    format!("{}, and {} more", items[..MAX_NAMED].join(", "), items.len() - MAX_NAMED)
}
