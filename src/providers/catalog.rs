//! The schemas that the command line and the configuration make available.

use super::choice::choose;
use super::export::{InvalidExport, Writer};
use super::release::Release;
use super::saved::SavedFiles;
use super::store::Stored;
use super::{Fit, NoSchema, Provider, Upgrade, is_built_in};
use crate::config::FILE_NAME;
use crate::db::{Derived, Files, Text};
use crate::diagnostic::omission::SchemaSource;
use crate::source::is_outside;
use crate::version::Constraint;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// Options of the command line.
#[derive(Default)]
pub(crate) struct Options {
    /// Absolute paths of exports.
    pub(crate) exports: Vec<PathBuf>,
    pub(crate) upgrades: Vec<Upgrade>,
    pub(crate) no_builtin: bool,
}

/// The providers in an export, or why it cannot be read.
struct Export(Result<Vec<Arc<Provider>>, ExportError>);

struct ExportError {
    message: String,
    /// What is wrong with the content, which it can quote.
    details: Option<InvalidExport>,
}

impl Derived for Export {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let read = files.get::<Text>(path);
        let shown = files.shown(path).display();
        let Some(text) = &read.text else {
            let reason = read.take_error().map(|error| error.to_string());
            let message = reason.unwrap_or_else(|| format!("cannot read `{shown}`"));
            return Self(Err(ExportError { message, details: None }));
        };

        let mut writer = Writer::new();
        let bytes = writer.add(text, "", None).and_then(|()| writer.finish());
        let bytes = bytes.map_err(|reason| ExportError {
            message: format!("`{shown}` is not the output of `terraform providers schema -json`"),
            details: Some(reason),
        });

        let provider = |release: Stored| {
            let source = SchemaSource::Export { path: files.shown(path).to_owned() };
            Arc::new(Provider::new(vec![Arc::new(Release::from(release))], Fit::Exact, source))
        };
        Self(bytes.map(|bytes| Stored::all(bytes.into()).into_iter().map(provider).collect()))
    }
}

/// The schemas for the files with one configuration.
pub(crate) struct Catalog {
    /// Providers that apply to all versions. The last one with an address takes precedence.
    fixed: Vec<Arc<Provider>>,
    upgrades: Vec<Upgrade>,
    has_builtin: bool,
    /// Why an export cannot be read. Nothing is checked then.
    pub(crate) error: Option<String>,
    /// The choices among built-in schemas. Most modules of a repository have the same constraints.
    choices: Mutex<HashMap<(String, Vec<Constraint>), Choice>>,
}

type Choice = Result<Arc<Provider>, NoSchema>;

impl Derived for Catalog {
    /// `directory` is that of the configuration, which is empty for the defaults.
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let config = directory.has_root().then(|| files.config(&directory.join(FILE_NAME)));
        let settings = &config.unwrap_or_default().more;
        let default = Options::default();
        let options = files.option().unwrap_or(&default);

        let mut fixed = Vec::new();
        let mut error = None;
        for path in settings.provider_schemas.iter().chain(&options.exports) {
            match &files.get::<Export>(path).0 {
                Ok(providers) => fixed.extend_from_slice(providers),
                Err(ExportError { message, details }) => {
                    let is_quoted = options.exports.contains(path)
                        || !is_outside(path, &files.repository(directory));
                    error = Some(match details.as_ref().filter(|_| is_quoted) {
                        Some(details) => format!("{message}: {details}"),
                        None => message.clone(),
                    });
                }
            }
        }

        Self {
            fixed,
            upgrades: options.upgrades.clone(),
            has_builtin: settings.builtin_providers && !options.no_builtin,
            error,
            choices: Mutex::default(),
        }
    }
}

impl Catalog {
    /// Returns the schemas for the file at `path`.
    pub(crate) fn of(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.config(path).directory)
    }

    /// Returns the version of a provider that applies whatever version is in use.
    pub(crate) fn upgrade(&self, address: &str) -> Option<&Upgrade> {
        self.upgrades.iter().rfind(|upgrade| upgrade.address == address)
    }

    /// Returns the schema for an [address](super::address) in the repository that contains `directory`. `uses`
    /// returns one constraint for each way in which the code is run, and is only called if the result depends on it.
    pub(crate) fn choose(
        &self,
        address: &str,
        directory: &Path,
        files: Files<'_>,
        uses: impl FnOnce() -> Vec<Constraint>,
    ) -> Choice {
        self.choose_for(address, self.upgrade(address), directory, files, uses)
    }

    /// Like [`Self::choose`], with the version that replaces the one in use, if there is one.
    pub(crate) fn choose_for(
        &self,
        address: &str,
        upgrade: Option<&Upgrade>,
        directory: &Path,
        files: Files<'_>,
        uses: impl FnOnce() -> Vec<Constraint>,
    ) -> Choice {
        match self.fixed.iter().rfind(|provider| provider.address() == address) {
            _ if self.error.is_some() => return Err(NoSchema::BrokenExport),
            Some(provider) if upgrade.is_none() => return Ok(Arc::clone(provider)),
            _ => {}
        }

        let saved = files.get::<SavedFiles>(&files.repository(directory));
        let candidates = saved.candidates(address, self.has_builtin || upgrade.is_some(), files);
        match upgrade {
            Some(upgrade) => choose(address, &candidates, &[Constraint::exactly(&upgrade.version)]),
            None if candidates.is_empty() && is_built_in(address) => Err(NoSchema::Disabled),
            None if candidates.is_empty() => Err(NoSchema::Provider),
            None if saved.0.is_empty() => {
                let key = (address.to_owned(), uses());
                let mut choices = self.choices.lock().unwrap_or_else(PoisonError::into_inner);
                let entry = choices.entry(key);
                entry.or_insert_with_key(|(_, uses)| choose(address, &candidates, uses)).clone()
            }
            None => choose(address, &candidates, &uses()),
        }
    }
}
