//! Reading a configuration together with the files that it names.
//!
//! ```toml
//! extend = "../rf-lint.toml"
//! custom-lints = ["lints/naming.hcl"]
//! ```
//!
//! The configurations that extend each other are a *chain*. It is read twice: first only for `required-version`, since
//! a configuration for another release may have keys that this release rejects, and then for the settings.

use super::decode::{DecodedConfig, decode, extended_path};
use super::{Config, ConfigError, InlineSetting, LintFile, Located, required_version};
use crate::source::path::canonical_path;
use crate::source::{Documents, ReadError, Source, absolute, is_outside, repository_of};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of configurations that extend each other.
const MAX_CHAIN: usize = 100;

/// Function that returns further errors in a configuration, such as unknown lints.
pub(crate) type ConfigCheck = fn(&Config) -> Vec<ConfigError>;

/// The state while one configuration is loaded, along with the configurations that it extends.
pub(super) struct ConfigLoader<'a> {
    /// The absolute path of the first configuration of the chain.
    path: &'a Path,
    /// The current directory, for shortening paths.
    current: &'a Path,
    documents: &'a Documents,
    check: ConfigCheck,
    /// The root of the repository of the first configuration.
    root: PathBuf,
    /// The configurations that are being loaded, without symlinks.
    chain: Vec<PathBuf>,
    /// The absolute paths of the other files that were read, or could not be.
    inputs: Vec<PathBuf>,
    errors: Vec<ConfigError>,
}

/// A configuration in a chain that requires another release.
struct VersionMismatch {
    error: ConfigError,
    /// The absolute paths of the extended configurations up to that configuration.
    inputs: Vec<PathBuf>,
}

impl<'a> ConfigLoader<'a> {
    /// Creates a loader for the configuration at the absolute `path`.
    pub(super) fn new(
        path: &'a Path,
        current: &'a Path,
        documents: &'a Documents,
        check: ConfigCheck,
    ) -> Self {
        Self {
            path,
            current,
            documents,
            check,
            root: repository_of(path, current).to_owned(),
            chain: Vec::new(),
            inputs: Vec::new(),
            errors: Vec::new(),
        }
    }

    /// Loads the configuration from its `source`. If it cannot be decoded, the defaults are returned.
    pub(super) fn load(mut self, source: &Source) -> (Config, Vec<ConfigError>) {
        if let Some(VersionMismatch { error, inputs }) = self.find_version_mismatch(source) {
            return (Config { inputs, ..Config::invalid() }, vec![error]);
        }

        let mut loaded = self.load_file(self.path, source).unwrap_or_default();
        for warning in &mut loaded.settings.warnings {
            *warning = self.redact(warning);
        }

        let mut errors: Vec<_> = self.errors.iter().map(|error| self.redact(error)).collect();
        errors.dedup();
        (Config { inputs: self.inputs, is_invalid: !errors.is_empty(), ..loaded }, errors)
    }

    /// Applies a `setting` of the command line to a `base` configuration. If the setting is invalid, it has no effect.
    pub(super) fn apply(
        mut self,
        setting: &InlineSetting,
        base: Config,
    ) -> (Config, Vec<ConfigError>) {
        let Some(layer) = self.load_inline(setting, &base).filter(|_| self.errors.is_empty())
        else {
            return (Config { is_invalid: true, ..base }, self.errors);
        };

        // The result takes the place of the base, so its globs move back to that directory.
        let mut settings = layer.inherited_in(&base.directory).settings;
        setting.move_groups_into_place(&mut settings.lints, base.settings.lints.len());

        let mut loaded = Config { settings, lint_files: layer.lint_files, ..base };
        loaded.inputs.append(&mut self.inputs);
        loaded.inline_keys.push(setting.key.clone());
        (loaded, Vec::new())
    }

    /// Loads a `setting` as if it were a file in the current directory that extends `base`.
    fn load_inline(&mut self, setting: &InlineSetting, base: &Config) -> Option<Config> {
        let mut config = Config {
            path: Some(InlineSetting::ORIGIN.into()),
            directory: self.current.to_owned(),
            text: Arc::clone(&setting.text),
            ..Config::default()
        };
        self.errors.extend(required_version::check(&config));

        let mut inherited = base.inherited_in(self.current);
        setting.clear_list(&mut inherited);
        let decoded = self.decode(&config, inherited)?;
        if let Some(extend) = &decoded.extend {
            let error = config.error(extend.span, "`extend` can only be set in a file");
            self.errors.push(error.help("to use that file, pass `--config FILE`"));
        }

        if setting.key != "custom-lints" {
            config.lint_files.clone_from(&base.lint_files);
        }
        self.complete(config, decoded)
    }

    /// Finds the first configuration in the chain that requires another release.
    fn find_version_mismatch(&self, source: &Source) -> Option<VersionMismatch> {
        let mut config = undecoded(self.path, source);
        let mut inputs = Vec::new();

        for _ in 0..MAX_CHAIN {
            if let Some(mut error) = required_version::check(&config) {
                // The constraint is all that is shown of a file outside of the repository.
                if !self.may_quote(&error) {
                    error = ConfigError { span: None, text: "".into(), ..error };
                }
                return Some(VersionMismatch { error, inputs });
            }

            // A file that cannot be read is reported when the settings are loaded.
            let path = extended_path(&config)?;
            let text = self.documents.read(&path).ok()?.text;
            config = undecoded(&path, &Source { path: self.shown_path(&path), text });
            inputs.push(path);
        }
        None
    }

    /// Loads one configuration of the chain. Returns `None` if it, or a file that it names, cannot be used.
    fn load_file(&mut self, path: &Path, source: &Source) -> Option<Config> {
        self.chain.push(canonical_path(path));
        let mut config = undecoded(path, source);
        let mut decoded = self.decode(&config, DecodedConfig::default())?;

        // Only decoding shows which file it extends. It is then decoded again, on top of the settings of that file.
        if let Some(extend) = decoded.extend.take() {
            let base = self.load_extended(&config, &extend)?;
            decoded = self.decode(&config, base.inherited_in(&config.directory))?;
            config.extended = base.path.iter().chain(&base.extended).cloned().collect();
            config.lint_files = base.lint_files;
        }
        self.complete(config, decoded)
    }

    /// Reads the custom lints of a `decoded` configuration and checks the result.
    fn complete(&mut self, mut config: Config, decoded: DecodedConfig) -> Option<Config> {
        for path in &decoded.custom_lints {
            let file = self.read_lint_file(&config, path)?;

            // Comparing bytes is much faster than comparing the components of paths.
            let is_same = |other: &Path| other.as_os_str() == file.path.as_os_str();
            if !config.lint_files.iter().any(|other| is_same(&other.path)) {
                config.lint_files.push(file);
            }
        }

        config.settings = decoded.settings;
        self.errors.extend((self.check)(&config));
        Some(config)
    }

    /// Decodes `config` on top of the `inherited` settings, or records its errors.
    fn decode(&mut self, config: &Config, inherited: DecodedConfig) -> Option<DecodedConfig> {
        match decode(config.path.as_ref()?, &config.directory, &config.text, inherited) {
            Ok(decoded) => Some(decoded),
            Err(errors) => {
                self.errors.extend(errors);
                None
            }
        }
    }

    /// Loads the configuration that `config` extends, unless it has errors.
    fn load_extended(&mut self, config: &Config, path: &Located<PathBuf>) -> Option<Config> {
        if self.chain.contains(&canonical_path(&path.value)) {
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
        let extended = self.load_file(&path.value, &source)?;
        if self.errors.is_empty() { Some(extended) } else { None }
    }

    fn read_lint_file(&mut self, config: &Config, path: &Located<PathBuf>) -> Option<LintFile> {
        let is_outside = is_outside(&path.value, &self.root);
        let source = self.read(config, path)?;
        Some(LintFile { path: source.path, text: source.text.into(), is_outside })
    }

    /// Reads a file that `config` names. The result has the path as it is shown.
    fn read(&mut self, config: &Config, path: &Located<PathBuf>) -> Option<Source> {
        self.inputs.push(path.value.clone());

        let shown = self.shown_path(&path.value);
        match self.documents.read(&path.value) {
            Ok(source) => Some(Source { path: shown, text: source.text }),
            Err(error) => {
                let error = ReadError { path: shown, kind: error.kind };
                self.errors.push(config.error(path.span, error.to_string()));
                None
            }
        }
    }

    fn shown_path(&self, path: &Path) -> PathBuf {
        path.trim_prefix(self.current).to_owned()
    }

    /// Returns an error without anything from its file, if the file must not be quoted.
    fn redact(&self, error: &ConfigError) -> ConfigError {
        if self.may_quote(error) { error.clone() } else { error.without_source() }
    }

    /// Checks whether the file with an error is inside of the repository.
    fn may_quote(&self, error: &ConfigError) -> bool {
        !is_outside(&absolute(self.current, &error.path), &self.root)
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
