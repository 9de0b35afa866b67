//! A configuration with the files that it names: the one that it extends, and those with custom lints.

use super::decode::{Decoded, decode, extended_path};
use super::required_version;
use super::{Config, ConfigError, Globs, Located, MoreSettings, Style};
use crate::path::is_same_path;
use crate::source::{Documents, ReadError, Source, absolute, is_outside, repository_of};
use std::fs;
use std::ops::Deref;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of configurations that extend each other.
const MAX_CHAIN: usize = 100;

/// Everything that applies to the files of a configuration.
#[derive(Default)]
pub(crate) struct LoadedConfig {
    /// With the settings that it inherits. Their spans are those in other texts.
    pub(crate) config: Arc<Config>,
    pub(crate) more: MoreSettings,
    /// The configurations that it extends as they are shown, starting with the nearest.
    pub(crate) extended: Vec<PathBuf>,
    pub(crate) lint_files: Vec<LintFile>,
    /// The absolute paths of the other files that were read for it, or could not be.
    pub(crate) inputs: Vec<PathBuf>,
    /// Whether it or one of these files has an error.
    pub(crate) is_invalid: bool,
}

/// A file with custom lints.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct LintFile {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    pub(crate) text: Arc<str>,
    /// Whether it is [outside](is_outside) of the repository, and so is not quoted.
    pub(crate) is_outside: bool,
}

impl Deref for LoadedConfig {
    type Target = Config;

    fn deref(&self) -> &Config {
        &self.config
    }
}

impl LoadedConfig {
    /// Returns the settings of the formatter for the file at the absolute `path`.
    pub(crate) fn style_for(&self, path: &Path) -> Style {
        let path = self.for_globs(path);
        let mut table = self.more.fmt;
        for rule in &self.more.fmt_overrides {
            if rule.files.matches(path) {
                table = rule.table.or(table);
            }
        }
        table.style()
    }

    /// Adds globs that are relative to the absolute `directory` to `exclude`.
    pub(super) fn excluding(mut self, globs: &Globs, directory: &Path) -> Self {
        let config = Arc::make_mut(&mut self.config);
        let mut globs = globs.clone();
        globs.move_between(directory, &config.directory);
        config.settings.exclude.append(globs);
        self
    }

    /// Returns its settings for a configuration in `directory` that extends it.
    fn passed_on_to(&self, directory: &Path) -> Decoded {
        let mut settings = self.settings.clone();
        let mut more = self.more.clone();

        let of_schemas = settings.schemas.iter_mut().map(|rule| &mut rule.files);
        let of_overrides = settings.overrides.iter_mut().map(|rule| &mut rule.files);
        let of_fmt_overrides = more.fmt_overrides.iter_mut().map(|rule| &mut rule.files);
        let own = [&mut settings.include, &mut settings.exclude].into_iter();
        for globs in own.chain(of_schemas).chain(of_overrides).chain(of_fmt_overrides) {
            globs.move_between(&self.directory, directory);
        }
        Decoded { settings, more, is_inherited: true, ..Decoded::default() }
    }
}

/// Function that returns further errors in a configuration, such as unknown lints.
pub(crate) type Check =
    Box<dyn Fn(&LoadedConfig) -> Vec<ConfigError> + Send + Sync + RefUnwindSafe + UnwindSafe>;

/// The loading of one configuration.
pub(super) struct Loader<'a> {
    /// The current directory, for shortening paths.
    current: &'a Path,
    documents: &'a Documents,
    check: &'a Check,
    /// The root of the repository of the first configuration.
    root: PathBuf,
    /// The configurations that are being loaded, without symlinks.
    chain: Vec<PathBuf>,
    inputs: Vec<PathBuf>,
    errors: Vec<ConfigError>,
}

impl<'a> Loader<'a> {
    pub(super) fn new(current: &'a Path, documents: &'a Documents, check: &'a Check) -> Self {
        Self {
            current,
            documents,
            check,
            root: PathBuf::new(),
            chain: Vec::new(),
            inputs: Vec::new(),
            errors: Vec::new(),
        }
    }

    /// Loads the configuration at the absolute `path`. If it cannot be decoded, the defaults are returned.
    pub(super) fn load(mut self, path: &Path, source: &Source) -> (LoadedConfig, Vec<ConfigError>) {
        repository_of(path, self.current).clone_into(&mut self.root);
        if let Some(error) = self.check_required_versions(path, source) {
            let invalid = LoadedConfig { is_invalid: true, ..LoadedConfig::default() };
            return (LoadedConfig { inputs: self.inputs, ..invalid }, vec![error]);
        }
        self.inputs.clear();
        let loaded = self.configuration(path, source).unwrap_or_default();

        let mut errors: Vec<_> = self.errors.iter().map(|error| self.redacted(error)).collect();
        errors.dedup();
        (LoadedConfig { inputs: self.inputs, is_invalid: !errors.is_empty(), ..loaded }, errors)
    }

    /// Returns the error for the first configuration in a chain of `extend` that requires another release.
    fn check_required_versions(&mut self, path: &Path, source: &Source) -> Option<ConfigError> {
        let mut config = undecoded(path, source);
        for _ in 0..MAX_CHAIN {
            if let Some(error) = required_version::check(&config) {
                // The constraint is all that is shown of a file outside of the repository.
                let may_quote = !is_outside(&absolute(self.current, &error.path), &self.root);
                return Some(if may_quote {
                    error
                } else {
                    ConfigError { span: None, text: "".into(), ..error }
                });
            }

            let path = extended_path(&config)?;
            let text = self.documents.read(&path).ok()?.text;
            config = undecoded(&path, &Source { path: self.shown(&path), text });
            self.inputs.push(path);
        }
        None
    }

    fn shown(&self, path: &Path) -> PathBuf {
        path.strip_prefix(self.current).unwrap_or(path).to_owned()
    }

    /// Returns an error without anything from its file, if that must not be quoted.
    fn redacted(&self, error: &ConfigError) -> ConfigError {
        if !is_outside(&absolute(self.current, &error.path), &self.root) {
            return error.clone();
        }

        error.without_source()
    }

    fn configuration(&mut self, path: &Path, source: &Source) -> Option<LoadedConfig> {
        self.chain.push(without_symlinks(path));
        let mut config = undecoded(path, source);
        let mut decoded = self.decode(&config, Decoded::default())?;
        let mut loaded = LoadedConfig::default();
        if let Some(extend) = decoded.extend.take() {
            let base = self.extended(&config, &extend)?;
            decoded = self.decode(&config, base.passed_on_to(&config.directory))?;
            loaded.extended = base.path.iter().chain(&base.extended).cloned().collect();
            loaded.lint_files = base.lint_files;
        }
        for path in &decoded.custom_lints {
            let is_outside = is_outside(&path.value, &self.root);
            let Source { path, text } = self.read(&config, path)?;
            let file = LintFile { path, text: text.into(), is_outside };
            if !loaded.lint_files.iter().any(|other| is_same_path(&other.path, &file.path)) {
                loaded.lint_files.push(file);
            }
        }
        config.settings = decoded.settings;
        let loaded = LoadedConfig { config: Arc::new(config), more: decoded.more, ..loaded };
        self.errors.extend((self.check)(&loaded));
        Some(loaded)
    }

    fn decode(&mut self, config: &Config, inherited: Decoded) -> Option<Decoded> {
        let decoded = decode(config.path.as_ref()?, &config.directory, &config.text, inherited);
        decoded.map_err(|errors| self.errors.extend(errors)).ok()
    }

    /// Loads the configuration that `config` extends, unless it has errors.
    fn extended(&mut self, config: &Config, path: &Located<PathBuf>) -> Option<LoadedConfig> {
        if self.chain.contains(&without_symlinks(&path.value)) {
            let error = config.error(path.span, "the configuration extends itself");
            self.errors.push(error.help("remove `extend` from one of the files in the cycle"));
            return None;
        }
        if self.chain.len() == MAX_CHAIN {
            let message = format!("at most {MAX_CHAIN} configurations can extend each other");
            self.errors.push(config.error(path.span, message));
            return None;
        }

        let source = self.read(config, path)?;
        self.configuration(&path.value, &source).filter(|_| self.errors.is_empty())
    }

    /// Reads a file that `config` names. The result has the path as it is shown.
    fn read(&mut self, config: &Config, path: &Located<PathBuf>) -> Option<Source> {
        self.inputs.push(path.value.clone());
        let shown = self.shown(&path.value);
        match self.documents.read(&path.value) {
            Ok(source) => Some(Source { path: shown, text: source.text }),
            Err(error) => {
                let error = ReadError { path: shown, kind: error.kind };
                self.errors.push(config.error(path.span, error.to_string()));
                None
            }
        }
    }
}

/// Returns the configuration at the absolute `path`, with the default settings.
fn undecoded(path: &Path, source: &Source) -> Config {
    Config {
        path: Some(source.path.clone()),
        directory: path.parent().unwrap_or(path).to_owned(),
        text: source.text.as_str().into(),
        ..Config::default()
    }
}

fn without_symlinks(path: &Path) -> PathBuf {
    fs::canonicalize(path).unwrap_or_else(|_| path.to_owned())
}
