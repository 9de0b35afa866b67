//! Selects the diagnostics that a person still has to look at after an upgrade, and decides which of them fail the run.
//!
//! The project is checked with the old versions first. A comparison with that check shows which diagnostics are due to
//! the upgrade.

use super::UpgradeOutcome;
use crate::db::parent;
use crate::diagnostic::Severity;
use crate::diagnostic::refusal::{MigrationRefusal, UpgradeRefusal};
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::terraform::upgrade::is_about_upgrade;
use crate::lint::{is_error, is_of_error_lint};
use crate::lints::{changed_default, invalid_value, wrong_identifier, wrong_type};
use crate::project::{FileDiagnostics, Project};
use foldhash::HashSet;
use std::mem;
use std::path::{Path, PathBuf};

/// The reason why a diagnostic is reported after an upgrade.
#[derive(Clone, Copy)]
enum LeftoverKind {
    /// The error was there before the upgrade. It is still reported, since it can hide code that needs a migration.
    EarlierError,
    /// The diagnostic is due to the upgrade, and fails the run even if `rf lint` only warns about it.
    Blocker,
    /// The diagnostic is due to the upgrade, and keeps its level.
    SameLevel,
}

impl UpgradeOutcome {
    /// Returns the diagnostics that a person has to look at, by file.
    pub(crate) fn leftover_diagnostics<'p>(
        &self,
        project: &'p Project,
    ) -> Vec<FileDiagnostics<'p>> {
        let mut files = Vec::new();

        for mut file in project.reported() {
            for (level, diagnostic) in mem::take(&mut file.diagnostics) {
                let Some(kind) = self.classify(level, &diagnostic, &file, project) else {
                    continue;
                };
                file.diagnostics.push(match kind {
                    LeftoverKind::EarlierError => (level, diagnostic),
                    LeftoverKind::Blocker => (Level::Deny, explain_missing_fix(diagnostic)),
                    LeftoverKind::SameLevel => (level, explain_missing_fix(diagnostic)),
                });
            }

            if !file.diagnostics.is_empty() {
                files.push(file);
            }
        }
        files
    }

    /// Returns why a diagnostic in `file` is reported, or `None` if the upgrade does not report it.
    fn classify(
        &self,
        level: Level,
        diagnostic: &Diagnostic,
        file: &FileDiagnostics<'_>,
        project: &Project,
    ) -> Option<LeftoverKind> {
        let key = DiagnosticKey::new(diagnostic, file.path, file.text);

        let is_new = !self.earlier_diagnostics.keys.contains(&key);
        if is_new || is_about_upgrade(diagnostic, project.workspace.files()) {
            let is_blocker = self.is_blocker(diagnostic, &key, project);
            return Some(if is_blocker { LeftoverKind::Blocker } else { LeftoverKind::SameLevel });
        }

        if level == Level::Deny && is_error(diagnostic) {
            return Some(LeftoverKind::EarlierError);
        }
        None
    }

    /// Checks whether a diagnostic that is due to the upgrade has to fail the run, whatever its level is.
    fn is_blocker(&self, diagnostic: &Diagnostic, key: &DiagnosticKey, project: &Project) -> bool {
        // The old default is not written into a module that is installed or was not requested. Once a person raises the
        // constraints, nothing shows that the module still needs that default.
        if diagnostic.lint == changed_default::NAME {
            let path = project.workspace.key(&key.path);
            let is_installed =
                diagnostic.refusal() == Some(&UpgradeRefusal::InstalledModule.into());
            if is_installed || !self.run.directories.contains(parent(&path)) {
                return true;
            }
        }

        match diagnostic.lint {
            // `rf lint` only warns about a wrong identifier, but it can stop the plan. An unconfirmed one may be right.
            wrong_identifier::NAME => diagnostic.severity >= Severity::LikelyMistake,
            // The old schema has rejected this value too, so the diagnostic is as doubtful as before.
            wrong_type::NAME | invalid_value::NAME
                if self.earlier_diagnostics.schema_keys.contains(key) =>
            {
                false
            }
            // These lints find invalid code. They only warn where they are not certain.
            _ => is_of_error_lint(diagnostic),
        }
    }
}

/// Adds the reason why the upgrade has not fixed a diagnostic, unless the diagnostic already gives a reason.
fn explain_missing_fix(mut diagnostic: Diagnostic) -> Diagnostic {
    if !diagnostic.explains_missing_fix() {
        // An upgrade only applies migrations. The title of any other fix becomes the help.
        diagnostic.replace_fix_with_help();
        diagnostic.refuse_fix(MigrationRefusal::Unknown);
    }
    diagnostic
}

/// The diagnostics that the project had with the old versions.
#[derive(Default)]
pub(super) struct EarlierDiagnostics {
    keys: HashSet<DiagnosticKey>,
    /// The keys of the diagnostics that come from the schema of a provider.
    schema_keys: HashSet<DiagnosticKey>,
}

impl EarlierDiagnostics {
    pub(super) fn from_last_check(project: &Project) -> Self {
        let mut earlier = Self::default();
        for file in project.reported() {
            for (_, diagnostic) in &file.diagnostics {
                let key = DiagnosticKey::new(diagnostic, file.path, file.text);
                if diagnostic.provider().is_some() {
                    earlier.schema_keys.insert(key.clone());
                }
                earlier.keys.insert(key);
            }
        }
        earlier
    }
}

/// The identity of a diagnostic. It has no span, because fixes move the code.
#[derive(Clone, PartialEq, Eq, Hash)]
struct DiagnosticKey {
    path: PathBuf,
    lint: &'static str,
    /// The code that the diagnostic points to, without the spaces that formatting changes.
    code: String,
}

impl DiagnosticKey {
    fn new(diagnostic: &Diagnostic, path: &Path, text: &str) -> Self {
        let code = text.get(diagnostic.span.range()).unwrap_or_default();
        Self {
            path: path.to_owned(),
            lint: diagnostic.lint,
            code: code.split_whitespace().collect(),
        }
    }
}
