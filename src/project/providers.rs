//! The schemas of providers for a run, and the providers that the requested files use.

use super::{Project, analyzers};
use crate::config::FILE_NAME;
use crate::db::parent;
use crate::providers::{Catalog, Options, Upgrade, Use};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Project {
    /// Sets the options for providers, and reads the exported schemas that they and the configurations
    /// name. Call it before the first check. Returns an error if an export cannot be read, or
    /// an upgrade has no schema.
    pub(crate) fn load_providers(&mut self, mut options: Options) -> Result<(), String> {
        for path in &mut options.exports {
            *path = self.workspace.finder.absolute(path);
        }
        let any_file = self
            .files
            .first()
            .map_or_else(|| self.key(Path::new(FILE_NAME)), |file| file.key.to_path_buf());
        for upgrade in &mut options.upgrades {
            upgrade.resolve(parent(&any_file), self.workspace.files())?;
        }
        self.workspace.set_option(options);

        // One file of each configuration is enough to read all of its exports.
        let mut seen_configs = HashSet::default();
        for file in &self.files {
            if seen_configs.insert(Arc::as_ptr(&file.entry.config))
                && let Some(error) = &Catalog::of(&file.key, self.workspace.files()).error
            {
                return Err(error.clone());
            }
        }
        Ok(())
    }

    /// Returns the [`Options::upgrades`], with their complete names and versions.
    pub(crate) fn upgrades(&self) -> &[Upgrade] {
        self.workspace.files().option::<Options>().map_or(&[], |options| &options.upgrades)
    }

    /// Returns the providers of the units of the requested files, each with the path of its unit.
    pub(crate) fn providers(&self) -> Vec<(PathBuf, Use)> {
        let files = self.workspace.files();
        let mut seen = HashSet::default();
        let mut found = Vec::new();
        for file in self.files.iter().filter(|file| file.is_requested()) {
            if let Some(analyzer) = analyzers::of(&file.key, files)
                && let Some(unit) = analyzer.unit_of(&file.key, files)
                && seen.insert((std::ptr::from_ref(analyzer), unit.clone()))
            {
                let uses = analyzer.providers(&unit, files).into_iter();
                found.extend(uses.map(|provider| (files.shown(&unit).to_owned(), provider)));
            }
        }
        found
    }
}
