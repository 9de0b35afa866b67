//! The schemas that the command line and the configuration make available.
//!
//! A schema has one of three sources. An *export* is a file with the output of `terraform providers schema -json`
//! that the user names, and takes precedence. Otherwise the version in use [chooses](super::choice) among the
//! *built-in* releases and the releases that `rf providers --save` has *saved* in the repository.

use super::choice::{ReleaseCandidate, choose};
use super::export::InvalidExport;
use super::release::SchemaRelease;
use super::saved::SavedFiles;
use super::store::StoredRelease;
use super::{NoSchema, ProviderSchema, ProviderUpgrade, VersionFit, is_built_in};
use crate::config::FILE_NAME;
use crate::db::{Derived, FileText, Files};
use crate::diagnostic::omission::SchemaSource;
use crate::source::is_outside;
use crate::sync::lock;
use crate::text::PathText;
use crate::version::VersionConstraint;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

/// Options of the command line.
#[derive(Default, PartialEq)]
pub(crate) struct CatalogOptions {
    /// Absolute paths of exports.
    pub(crate) exports: Vec<PathBuf>,
    pub(crate) upgrades: Vec<ProviderUpgrade>,
    pub(crate) no_builtin: bool,
}

/// A provider that a unit uses.
pub(crate) struct UsedProvider {
    pub(crate) address: String,
    /// A constraint for each way in which the unit is run.
    pub(crate) versions: Vec<VersionConstraint>,
    pub(crate) schema: SchemaChoice,
}

/// The schema of a provider, or why there is none.
type SchemaChoice = Result<Arc<ProviderSchema>, NoSchema>;

/// The schemas for the files with one configuration.
pub(crate) struct ProviderCatalog {
    /// The providers in exports, which apply to all versions. The last provider with an address takes precedence.
    exported: Vec<Arc<ProviderSchema>>,
    upgrades: Vec<ProviderUpgrade>,
    has_builtin: bool,
    /// The message for the last export that cannot be read. No provider has a schema then.
    pub(crate) error: Option<String>,
    /// The choices among built-in schemas. Most modules of a repository have the same constraints.
    choices: Mutex<HashMap<SchemaRequest, SchemaChoice>>,
}

/// All that a choice among built-in schemas depends on.
#[derive(PartialEq, Eq, Hash)]
struct SchemaRequest {
    address: String,
    constraints: Vec<VersionConstraint>,
}

impl ProviderCatalog {
    /// Returns the schemas for the file at `path`.
    pub(crate) fn for_file(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.config(path).directory)
    }

    /// Returns the version of a provider that applies whatever version is in use.
    pub(crate) fn upgrade(&self, address: &str) -> Option<&ProviderUpgrade> {
        self.upgrades.iter().rfind(|upgrade| upgrade.address == address)
    }

    /// Returns the schema for an [address](super::address) in the repository that contains `directory`.
    ///
    /// `constraints` returns one constraint for each way in which the code is run. It is only called if the result
    /// depends on the version.
    pub(crate) fn choose(
        &self,
        address: &str,
        directory: &Path,
        files: Files<'_>,
        constraints: impl FnOnce() -> Vec<VersionConstraint>,
    ) -> SchemaChoice {
        match self.upgrade(address) {
            Some(upgrade) => self.choose_for_upgrade(upgrade, directory, files),
            None => self.choose_without_upgrade(address, directory, files, constraints),
        }
    }

    /// Returns the schema of the new version. An upgrade ignores exports, and always has the built-in schemas.
    fn choose_for_upgrade(
        &self,
        upgrade: &ProviderUpgrade,
        directory: &Path,
        files: Files<'_>,
    ) -> SchemaChoice {
        if self.error.is_some() {
            return Err(NoSchema::BrokenExport);
        }

        let address = &upgrade.address;
        let saved = files.get::<SavedFiles>(&files.repository(directory));
        let candidates = saved.candidates(address, ReleaseCandidate::built_in(address), files);
        choose(address, &candidates, &[VersionConstraint::exactly(&upgrade.version)])
    }

    /// Like [`Self::choose`], but for the version in use, even if an upgrade replaces it.
    pub(crate) fn choose_without_upgrade(
        &self,
        address: &str,
        directory: &Path,
        files: Files<'_>,
        constraints: impl FnOnce() -> Vec<VersionConstraint>,
    ) -> SchemaChoice {
        if self.error.is_some() {
            return Err(NoSchema::BrokenExport);
        }
        if let Some(provider) = self.exported.iter().rfind(|provider| provider.address() == address)
        {
            return Ok(Arc::clone(provider));
        }

        let saved = files.get::<SavedFiles>(&files.repository(directory));
        let built_in =
            if self.has_builtin { ReleaseCandidate::built_in(address) } else { Vec::new() };
        let candidates = saved.candidates(address, built_in, files);
        if candidates.is_empty() {
            return Err(if is_built_in(address) { NoSchema::Disabled } else { NoSchema::Provider });
        }

        // Only a choice among built-in schemas is the same in all repositories, and can be cached.
        let constraints = constraints();
        if !saved.files.is_empty() {
            return choose(address, &candidates, &constraints);
        }

        let mut choices = lock(&self.choices);
        choices
            .entry(SchemaRequest { address: address.to_owned(), constraints })
            .or_insert_with_key(|request| choose(address, &candidates, &request.constraints))
            .clone()
    }
}

impl Derived for ProviderCatalog {
    /// `directory` contains the configuration file. It is empty for the default configuration.
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let config = if directory.has_root() {
            files.config(&directory.join(FILE_NAME))
        } else {
            Arc::default()
        };
        let settings = &config.settings;
        let default_options = CatalogOptions::default();
        let options = files.option().unwrap_or(&default_options);

        let mut exported = Vec::new();
        let mut error = None;
        for path in settings.provider_schemas.iter().chain(&options.exports) {
            match &files.get::<ExportFile>(path).providers {
                Ok(providers) => exported.extend_from_slice(providers),
                Err(export_error) => {
                    // A configuration must not make `rf` quote a file from outside of its repository.
                    let may_quote = options.exports.contains(path)
                        || !is_outside(path, &files.repository(directory));
                    error = Some(if may_quote {
                        export_error.message_with_details()
                    } else {
                        export_error.message.clone()
                    });
                }
            }
        }

        Self {
            exported,
            upgrades: options.upgrades.clone(),
            has_builtin: !settings.ignores_builtin_providers && !options.no_builtin,
            error,
            choices: Mutex::default(),
        }
    }
}

/// A file with the output of `terraform providers schema -json`.
struct ExportFile {
    providers: Result<Vec<Arc<ProviderSchema>>, ExportError>,
}

/// The reason why an export cannot be read.
struct ExportError {
    message: String,
    /// What is wrong with the content. The details can quote the content.
    details: Option<InvalidExport>,
}

impl ExportError {
    fn message_with_details(&self) -> String {
        match &self.details {
            Some(details) => format!("{}: {details}", self.message),
            None => self.message.clone(),
        }
    }
}

impl Derived for ExportFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self { providers: read_export(path, files) }
    }
}

fn read_export(path: &Path, files: Files<'_>) -> Result<Vec<Arc<ProviderSchema>>, ExportError> {
    let shown_path = files.shown(path);

    let Some(text) = &files.stored_text(path) else {
        let message = match files.get::<FileText>(path).take_error() {
            Some(error) => error.to_string(),
            None => format!("cannot read `{}`", shown_path.with_slashes()),
        };
        return Err(ExportError { message, details: None });
    };

    let releases = StoredRelease::from_export(text).map_err(|details| ExportError {
        message: format!(
            "`{}` is not the output of `terraform providers schema -json`",
            shown_path.with_slashes()
        ),
        details: Some(details),
    })?;

    let mut providers = Vec::new();
    for stored in releases {
        let release = Arc::new(SchemaRelease::from(stored));
        let source = SchemaSource::Export { path: shown_path.to_owned() };
        providers.push(Arc::new(ProviderSchema::new(vec![release], VersionFit::Exact, source)));
    }
    Ok(providers)
}
