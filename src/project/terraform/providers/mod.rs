//! The Terraform providers of a project: which are in use, and which schemas check them.

mod export;
mod listing;
mod upgrades;

pub(crate) use crate::providers::{CatalogOptions as ProviderOptions, ProviderUpgrade};
pub(crate) use listing::{ProviderRow, ProviderSetup};

use crate::config::FILE_NAME;
use crate::db::parent;
use crate::project::{Project, analyzers};
use crate::providers::{ProviderCatalog, UsedProvider};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Project {
    /// Sets the options for providers, and reads the exported schemas that the options and the configurations name.
    /// Call it before the first check.
    ///
    /// Returns an error if an export cannot be read, or an upgrade has no schema.
    pub(crate) fn load_providers(&mut self, mut options: ProviderOptions) -> Result<(), String> {
        for path in &mut options.exports {
            *path = self.workspace.finder.absolute(path);
        }
        for upgrade in &mut options.upgrades {
            upgrade.resolve(&self.any_directory(), self.workspace.files())?;
        }
        self.workspace.set_option(options);

        // One file of each configuration is enough to read all of its exports.
        let mut seen_configs = HashSet::default();
        for file in self.files.iter() {
            if seen_configs.insert(Arc::as_ptr(&file.entry.config)) {
                self.read_exports_for(&file.key)?;
            }
        }
        for path in self.scope.changed.iter().flatten() {
            self.read_exports_for(path)?;
        }
        Ok(())
    }

    /// Reads the exports that apply to the file at `path`.
    fn read_exports_for(&self, path: &Path) -> Result<(), String> {
        match &ProviderCatalog::for_file(path, self.workspace.files()).error {
            Some(error) => Err(error.clone()),
            None => Ok(()),
        }
    }

    /// Returns the directory of the first file, or else the current directory. It identifies the repository.
    pub(super) fn any_directory(&self) -> PathBuf {
        match self.files.first() {
            Some(file) => parent(&file.key).to_owned(),
            None => parent(&self.workspace.key(Path::new(FILE_NAME))).to_owned(),
        }
    }

    /// Returns the providers that the units of the requested files use, each with the shown path of its unit.
    fn provider_uses(&self) -> Vec<(PathBuf, UsedProvider)> {
        let files = self.workspace.files();
        let mut seen_units = HashSet::default();
        let mut uses = Vec::new();

        for file in self.files.requested() {
            let Some(analyzer) = analyzers::analyzer_for(&file.key, files) else { continue };
            let Some(unit) = analyzer.unit_of(&file.key, files) else { continue };

            // One directory can be a unit of several languages.
            if !seen_units.insert((std::ptr::from_ref(analyzer), unit.clone())) {
                continue;
            }
            for provider in analyzer.providers(&unit, files) {
                uses.push((files.shown(&unit).to_owned(), provider));
            }
        }
        uses
    }
}
