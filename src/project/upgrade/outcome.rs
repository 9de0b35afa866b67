//! The result of an upgrade: its fixes, and what a person still has to do.

use crate::db::parent;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::lint::{Level, is_error, is_of_error_lint};
use crate::lints::{changed_default, invalid_value, wrong_identifier, wrong_type};
use crate::project::{Fixes, FullDiagnostics, Project};
use crate::providers::ProviderUpgrade;
use crate::terraform::upgrade::{UpgradeRun, is_about_upgrade};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// What an upgrade has changed in memory, and what it knew before.
pub(crate) struct UpgradeOutcome {
    pub(crate) fixes: Fixes,
    /// The advice on the old defaults that were written.
    pub(crate) notes: BTreeSet<String>,
    pub(super) upgrades: Vec<ProviderUpgrade>,
    pub(super) run: UpgradeRun,
    pub(super) earlier_diagnostics: EarlierDiagnostics,
}

/// The diagnostics with the old versions.
#[derive(Default)]
pub(super) struct EarlierDiagnostics {
    all: HashSet<DiagnosticKey>,
    /// Those that the schema of a provider has caused.
    from_schemas: HashSet<DiagnosticKey>,
}

/// What identifies a diagnostic while fixes move its code.
#[derive(Clone, PartialEq, Eq, Hash)]
struct DiagnosticKey {
    path: PathBuf,
    lint: &'static str,
    /// The code that it points to, without the spaces that formatting changes.
    code: String,
}

impl DiagnosticKey {
    fn new(diagnostic: &FullDiagnostic, path: &Path, text: &str) -> Self {
        let code = text.get(diagnostic.span.range()).unwrap_or_default();
        Self {
            path: path.to_owned(),
            lint: diagnostic.lint,
            code: code.split_whitespace().collect(),
        }
    }
}

impl EarlierDiagnostics {
    pub(super) fn of_last_check(project: &Project) -> Self {
        let mut earlier = Self::default();
        for file in project.full_diagnostics() {
            for (_, diagnostic) in &file.diagnostics {
                let key = DiagnosticKey::new(diagnostic, file.path, file.text);
                if diagnostic.provider().is_some() {
                    earlier.from_schemas.insert(key.clone());
                }
                earlier.all.insert(key);
            }
        }
        earlier
    }
}

impl UpgradeOutcome {
    /// Returns the diagnostics that a person has to look at. Those that can stop the plan are errors.
    pub(crate) fn remaining<'p>(&self, project: &'p Project) -> Vec<FullDiagnostics<'p>> {
        let mut files: Vec<_> = project.full_diagnostics().collect();

        for file in &mut files {
            let is_requested =
                self.run.directories.contains(parent(&project.workspace.key(file.path)));

            file.diagnostics.retain_mut(|(level, diagnostic)| {
                let key = DiagnosticKey::new(diagnostic, file.path, file.text);
                let is_due_to_upgrade = !self.earlier_diagnostics.all.contains(&key)
                    || is_about_upgrade(diagnostic, project.workspace.files());

                // An error that was there before is kept too, since it can hide old code.
                if !is_due_to_upgrade {
                    return *level == Level::Deny && is_error(diagnostic);
                }

                // If a person raises the constraints, nothing shows that the module still needs its old default.
                let may_lose_default = diagnostic.lint == changed_default::NAME && !is_requested;
                if may_lose_default || self.stops_plan(diagnostic, &key) {
                    *level = Level::Deny;
                }
                explain_leftover(diagnostic);
                true
            });
        }

        files.retain(|file| !file.diagnostics.is_empty());
        files
    }

    /// Checks whether a diagnostic about the new version counts as an error, even if `rf lint` only warns about it.
    fn stops_plan(&self, diagnostic: &FullDiagnostic, key: &DiagnosticKey) -> bool {
        if diagnostic.lint == wrong_identifier::NAME {
            return true;
        }

        // If the old schema also rejects the value, the warning is as doubtful as before.
        let is_about_value = [wrong_type::NAME, invalid_value::NAME].contains(&diagnostic.lint);
        if is_about_value && self.earlier_diagnostics.from_schemas.contains(key) {
            return false;
        }
        is_of_error_lint(diagnostic)
    }

    /// Checks whether a requested module, or one of its child modules, uses the provider with an address.
    pub(crate) fn reaches(&self, address: &str) -> bool {
        self.run.roots_before.keys().any(|(_, used)| used == address)
    }

    /// Checks whether a requested root only allows later major versions than that of an upgrade.
    pub(crate) fn is_beyond(&self, upgrade: &ProviderUpgrade) -> bool {
        self.run.requested_roots(upgrade).any(|root| root.is_after(upgrade.first.major))
    }

    /// Returns the upgraded roots that have no lock file with the new version yet.
    pub(crate) fn roots_to_initialize(&self, project: &Project) -> BTreeSet<PathBuf> {
        let files = project.workspace.files();

        let mut directories = BTreeSet::new();
        for upgrade in &self.upgrades {
            for root in self.run.requested_roots(upgrade) {
                let has_new_lock =
                    root.locked.as_ref().is_some_and(|locked| *locked >= *upgrade.version);
                if self.run.upgrades(root) && !has_new_lock {
                    directories.insert(files.shown_directory(&root.directory).to_owned());
                }
            }
        }
        directories
    }

    /// Returns the arguments with which a later run checks the same defaults, although the constraints are raised.
    pub(crate) fn with_old_versions(&self) -> Vec<String> {
        self.upgrades.iter().filter_map(|upgrade| self.with_old_version(upgrade)).collect()
    }

    /// Returns the argument for an upgrade with the version that it started from, unless the user has named that.
    fn with_old_version(&self, upgrade: &ProviderUpgrade) -> Option<String> {
        let roots = || self.run.requested_roots(upgrade);
        let has_raised_root = roots().any(|root| self.run.upgrades(root));
        if upgrade.old_major.is_some() || !has_raised_root {
            return None;
        }

        let is_new_for_all = |major: &u64| roots().all(|root| root.is_before(*major));
        let first_new_major = (1..=upgrade.first.major).find(is_new_for_all)?;
        if first_new_major == 1 {
            return None;
        }
        Some(upgrade.written_with(first_new_major - 1))
    }
}

/// Says why a diagnostic has not been fixed, unless it does so already.
fn explain_leftover(diagnostic: &mut FullDiagnostic) {
    if diagnostic.explains_missing_fix() {
        return;
    }
    diagnostic.text_mut().fix_in_words();
    diagnostic.refuse_fix(UpgradeRefusal::NoMigration);
}
