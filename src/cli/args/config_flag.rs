//! `--config`, which takes a configuration file or a single setting, as in ruff.

use crate::config::{ConfigChoice, InlineSetting};
use crate::lint::is_group;
use clap::builder::{PathBufValueParser, TypedValueParser};
use clap::error::ErrorKind;
use clap::{ArgMatches, Args};
use std::path::{Path, PathBuf};

#[derive(Args, Clone, Debug)]
pub(crate) struct ConfigFlag {
    /// Use this file instead of the nearest `rf-lint.toml`, or override one setting (repeatable)
    ///
    /// A setting is written in TOML, as in `--config fmt.line-width=120`. The name of an existing file
    /// is always read as a file.
    #[arg(long = "config", id = "config", value_name = "FILE|KEY=VALUE")]
    #[arg(value_parser = PathBufValueParser::new().map(ConfigArgument::new))]
    arguments: Vec<ConfigArgument>,
}

#[derive(Clone, Debug)]
enum ConfigArgument {
    File(PathBuf),
    /// The setting, and the argument as it was given.
    Setting(InlineSetting, PathBuf),
}

impl ConfigArgument {
    fn new(argument: PathBuf) -> Self {
        match argument.to_str().and_then(|text| InlineSetting::parse(text, is_group)) {
            Some(setting) if !argument.is_file() => Self::Setting(setting, argument),
            _ => Self::File(argument),
        }
    }

    fn file(&self) -> Option<&Path> {
        match self {
            Self::File(path) => Some(path),
            Self::Setting(..) => None,
        }
    }

    /// Returns the argument as it was given, unless it could contain a secret. Only a file or one line of `[fmt]` can't.
    fn repeatable(&self) -> Option<&Path> {
        match self {
            Self::File(path) => Some(path),
            Self::Setting(setting, argument) => {
                let is_one_line = !argument.to_string_lossy().contains('\n');
                (setting.table() == "fmt" && is_one_line).then_some(argument)
            }
        }
    }
}

impl ConfigFlag {
    pub(crate) const fn is_given(&self) -> bool {
        !self.arguments.is_empty()
    }

    pub(crate) fn file(&self) -> Option<&Path> {
        self.arguments.iter().find_map(ConfigArgument::file)
    }

    pub(crate) fn choice(&self) -> ConfigChoice {
        self.file().map_or(ConfigChoice::Nearest, |path| ConfigChoice::File(path.to_owned()))
    }

    pub(crate) fn settings(&self) -> Vec<InlineSetting> {
        let settings = self.arguments.iter().filter_map(|argument| match argument {
            ConfigArgument::File(_) => None,
            ConfigArgument::Setting(setting, _) => Some(setting.clone()),
        });
        settings.collect()
    }

    /// Returns the arguments that a suggested command may repeat.
    pub(crate) fn repeatable_arguments(&self) -> impl Iterator<Item = &Path> {
        self.arguments.iter().filter_map(ConfigArgument::repeatable)
    }

    /// Checks whether one of the other arguments can change which files are formatted, or how.
    pub(crate) fn has_unrepeatable_format_setting(&self) -> bool {
        self.arguments.iter().any(|argument| match argument {
            ConfigArgument::Setting(setting, _) if argument.repeatable().is_none() => {
                ["files", "fmt", "overrides", "schema", "schema-map"].contains(&setting.table())
            }
            _ => false,
        })
    }
}

/// Rejects two files, or a file with `--no-config`, in the `matches` of a command. Settings can be combined freely.
pub(crate) fn check_conflicts(matches: &ArgMatches) -> Result<(), clap::Error> {
    let arguments = matches.try_get_many::<ConfigArgument>("config").ok().flatten();
    let file_count = arguments.into_iter().flatten().filter_map(ConfigArgument::file).count();
    let has_no_config = matches!(matches.try_get_one("no_config"), Ok(Some(true)));

    let message = match file_count {
        2.. => "`--config` takes only one file; use `extend` in it to build on another\n",
        1 if has_no_config => "the argument '--config <FILE>' cannot be used with '--no-config'\n",
        _ => return Ok(()),
    };
    Err(clap::Error::raw(ErrorKind::ArgumentConflict, message))
}
