//! Decodes TOML into [`Settings`]. Unknown keys and wrong types are errors, and all of them are
//! reported. Written by hand over the parsed document, because serde would stop at the first error.

mod fmt;
mod lints;
mod report;
mod secrets;
pub(super) mod settings;
mod syntax;
mod terraform;
mod values;

pub(crate) use secrets::variable_values;

use super::style::FmtOverride;
use super::{
    Config, ConfigError, Globs, Located, Override, SchemaMapping, SchemaRule, Settings,
    required_version,
};
use crate::diagnostic::RelatedFile;
use crate::source::MAX_FILE_SIZE;
use crate::source::file_types::Language;
use crate::source::{absolute, is_url};
use crate::suggest::{did_you_mean, similar_name};
use crate::text::listed;
use crate::text::{BYTE_UNITS, byte_size};
use settings::{FILES, FMT, LINK, Setting, keys};
use std::borrow::Cow;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use toml::Spanned;
use toml::de::{DeTable, DeValue};
use values::{entries_in_order, located};

/// The name in `[files] languages` that selects all languages.
pub(super) const ALL_LANGUAGES: &str = "all";

const TOP_LEVEL_KEYS: [&str; 11] = [
    required_version::KEY,
    "extend",
    "custom-lints",
    "files",
    "fmt",
    "lints",
    "link",
    "schema",
    "schema-map",
    "terraform",
    "overrides",
];

/// The top-level keys that are not tables. If they are written below a table, TOML makes them a part of it.
const TOP_LEVEL_VALUE_KEYS: [&str; 3] = [required_version::KEY, "extend", "custom-lints"];

type TomlKey<'t> = Spanned<Cow<'t, str>>;
type TomlValue<'t> = Spanned<DeValue<'t>>;

/// The contents of a configuration file.
#[derive(Default)]
pub(super) struct DecodedConfig {
    pub(super) settings: Settings,
    /// The absolute path of the configuration that it extends.
    pub(super) extend: Option<Located<PathBuf>>,
    /// The absolute paths of its own files with custom lints.
    pub(super) custom_lints: Vec<Located<PathBuf>>,
    /// Whether it starts from the settings of an extended configuration.
    pub(super) is_inherited: bool,
}

/// Decodes the configuration `text` of the file shown as `path`. Relative paths in it are resolved
/// against `directory`. Its lists are added to the `inherited` lists, and its other values replace
/// the inherited values.
pub(super) fn decode(
    path: &Path,
    directory: &Path,
    text: &Arc<str>,
    inherited: DecodedConfig,
) -> Result<DecodedConfig, Vec<ConfigError>> {
    let document = match DeTable::parse(text) {
        Ok(document) => document.into_inner(),
        Err(error) => return Err(vec![syntax::invalid_toml(path, text, &error)]),
    };

    let awaits_extended = document.contains_key("extend") && !inherited.is_inherited;
    let source = Arc::new(RelatedFile::new(path, &**text));
    let mut decoder = ConfigDecoder {
        path,
        directory,
        text,
        source,
        awaits_extended,
        ordered_types: Vec::new(),
        errors: Vec::new(),
    };
    let config = decoder.document(&document, inherited);

    let mut errors = decoder.errors;
    if errors.is_empty() {
        return Ok(config);
    }
    errors.sort_by_key(|error| error.span);
    Err(errors)
}

/// Returns the absolute path of the configuration that `config` extends, even if `config` has errors.
pub(super) fn extended_path(config: &Config) -> Option<PathBuf> {
    let (document, _) = DeTable::parse_recoverable(&config.text);
    let path = document.get_ref().get("extend")?.get_ref().as_str()?;
    Some(absolute(&config.directory, Path::new(path)))
}

/// The decoder of one file. A method that is named after a key or a type decodes such a value. If the value is
/// invalid, the method records an error and returns `None` or an empty value, so that decoding can go on.
struct ConfigDecoder<'a> {
    /// The path of the file, as it is shown.
    path: &'a Path,
    /// The absolute directory that paths in the file are relative to.
    directory: &'a Path,
    text: &'a Arc<str>,
    /// The file, for diagnostics that point at a setting later.
    source: Arc<RelatedFile>,
    /// Whether the file will be decoded again, with the settings of the configuration that it extends.
    awaits_extended: bool,
    /// The block types that the file names in `attribute-order`, `sort-attributes`, and `sort-blocks`.
    ordered_types: Vec<Located<String>>,
    errors: Vec<ConfigError>,
}

impl ConfigDecoder<'_> {
    /// Decodes the top level of a file into `decoded`, which starts with the inherited settings.
    fn document(&mut self, document: &DeTable<'_>, mut decoded: DecodedConfig) -> DecodedConfig {
        let DecodedConfig { settings, extend, custom_lints, .. } = &mut decoded;

        for (key, value) in entries_in_order(document) {
            let name = key.get_ref().as_ref();
            match name {
                required_version::KEY => self.required_version(value),
                "extend" => {
                    *extend = self.string(name, value).map(|path| self.normalized_path(&path));
                }
                "custom-lints" => {
                    let paths = self.strings(name, value);
                    *custom_lints = paths.iter().map(|path| self.normalized_path(path)).collect();
                }
                "files" => self.settings(name, value, "in `[files]`", FILES, settings),
                "fmt" => settings.fmt = self.fmt(value, "in `[fmt]`").or(&settings.fmt),
                "lints" => settings.lints.extend(self.lints(value, &mut settings.lint_tables)),
                "link" => self.settings(name, value, "in `[link]`", LINK, &mut settings.link),
                "schema" => {
                    for table in self.array_of_tables(name, value) {
                        settings.schemas.extend(self.schema_rule(table));
                    }
                }
                "schema-map" => self.schema_map(value, settings),
                "terraform" => self.terraform(value, settings),
                "overrides" => {
                    for table in self.array_of_tables(name, value) {
                        self.override_table(table, settings);
                    }
                }
                _ => self.report_unknown_key(key, value, "at the top level", &TOP_LEVEL_KEYS),
            }
        }

        self.report_conflicting_orders(settings);
        decoded
    }

    /// Reports an invalid constraint. [`required_version::check`] compares a valid constraint with this release.
    fn required_version(&mut self, value: &TomlValue<'_>) {
        let Some(text) = self.string(required_version::KEY, value) else { return };
        if required_version::parse(&text.value).is_none() {
            let message = format!("invalid version constraint `{}`", text.value);
            self.report_with_help(
                text.span,
                message,
                "write a constraint such as `>= 0.1` or `~> 0.1.0`",
            );
        }
    }

    /// Decodes the table `name`, whose keys are the `settings`. `place` describes it in errors.
    fn settings<T, R>(
        &mut self,
        name: &str,
        table: &TomlValue<'_>,
        place: &str,
        settings: &[Setting<T, R>],
        target: &mut T,
    ) {
        for (key, value) in self.table(name, table) {
            match settings.iter().find(|setting| setting.key == key.get_ref()) {
                Some(setting) => (setting.decode)(self, setting.key, value, target),
                None => self.report_unknown_key(key, value, place, &keys(settings)),
            }
        }
    }

    /// Decodes `max-size`, which is a number of bytes or a string like `"16 MiB"`.
    fn max_size(&mut self, value: &TomlValue<'_>) -> Option<u64> {
        let bytes = match value.get_ref() {
            DeValue::Integer(number) => u64::from_str_radix(number.as_str(), number.radix()).ok(),
            DeValue::String(text) => BYTE_UNITS.into_iter().find_map(|(unit, size)| {
                text.strip_suffix(unit)?.trim_end().parse::<u64>().ok()?.checked_mul(size)
            }),
            _ => None,
        };

        let bytes = bytes.filter(|bytes| (1..=MAX_FILE_SIZE).contains(bytes));
        if bytes.is_none() {
            let message = format!(
                "`max-size` must be a size between 1 byte and {}",
                byte_size(MAX_FILE_SIZE)
            );
            let help = "write a number of bytes, or a string with `KiB`, `MiB`, or `GiB`, like `\"16 MiB\"`";
            self.report_with_help(value.span().into(), message, help);
        }
        bytes
    }

    /// Returns the names of the listed languages, or `None` if the list contains `all`.
    fn languages(&mut self, value: &TomlValue<'_>) -> Option<Vec<Language>> {
        let language_names = Language::names();

        let mut selected = Vec::new();
        for Located { value: name, span } in self.strings("languages", value) {
            if name == ALL_LANGUAGES {
                return None;
            }
            if let Some(language) = Language::named(&name) {
                selected.push(language);
                continue;
            }

            let help = match similar_name(&name, &language_names) {
                _ if name.ends_with("tofu") => "`terraform` includes OpenTofu".to_owned(),
                Some(similar) => did_you_mean(similar),
                None => format!("expected {}", listed(&language_names, "or")),
            };
            self.report_with_help(span, format!("unknown language `{name}`"), help);
        }
        Some(selected)
    }

    /// Decodes one `[[schema]]`.
    fn schema_rule(&mut self, table: &TomlValue<'_>) -> Option<SchemaRule> {
        const KEYS: [&str; 2] = ["files", "path"];

        let mut files = None;
        let mut path = None;
        for (key, value) in self.table("schema", table) {
            let name = key.get_ref().as_ref();
            match name {
                "files" => files = Some(self.globs(name, value, Globs::new)),
                "path" => path = self.string(name, value),
                _ => self.report_unknown_key(key, value, "in `[[schema]]`", &KEYS),
            }
        }
        self.report_missing_keys(table, "`[[schema]]`", &KEYS);

        let files = files?;
        let path = path?;
        let path = if is_url(&path.value) {
            Located { value: PathBuf::from(path.value), span: path.span }
        } else {
            self.joined_path(path)
        };
        Some(SchemaRule { files, path })
    }

    /// Decodes `[schema-map]`, whose keys are URL prefixes.
    fn schema_map(&mut self, table: &TomlValue<'_>, settings: &mut Settings) {
        for (key, value) in self.table("schema-map", table) {
            let url = key.get_ref().as_ref();
            if TOP_LEVEL_VALUE_KEYS.contains(&url)
                || (!value.get_ref().is_str() && report::where_to_move(url).is_some())
            {
                self.report_unknown_key(key, value, "in `[schema-map]`", &[]);
                continue;
            }

            let Some(path) = self.string(url, value) else { continue };
            if !url.contains(':') {
                settings.warnings.push(self.stray_key_warning(key, value));
            }

            let url = located(url.to_owned(), key);
            settings.schema_map.push(SchemaMapping { url, path: self.joined_path(path) });
        }
    }

    /// Decodes one `[[overrides]]`.
    fn override_table(&mut self, table: &TomlValue<'_>, settings: &mut Settings) {
        let mut files = None;
        let mut lints = None;
        let mut fmt = None;
        for (key, value) in self.table("overrides", table) {
            match key.get_ref().as_ref() {
                "files" => files = Some(self.globs("files", value, Globs::for_override)),
                "lints" => lints = Some(self.lints(value, &mut settings.lint_tables)),
                "fmt" => fmt = Some(self.fmt(value, "in `fmt`")),
                // In `[fmt]`, the setting would apply to all files.
                name if keys(FMT).contains(&name) && !lints::is_level(value) => {
                    let message = format!("unknown key `{name}` in `[[overrides]]`");
                    self.report_with_help(
                        key.span().into(),
                        message,
                        format!("write `fmt = {{ {name} = … }}`"),
                    );
                }
                _ => self.report_unknown_key(
                    key,
                    value,
                    "in `[[overrides]]`",
                    &["files", "lints", "fmt"],
                ),
            }
        }

        self.report_missing_keys(table, "`[[overrides]]`", &["files"]);
        if lints.is_none() && fmt.is_none() && table.get_ref().is_table() {
            self.report(table.span().into(), "missing `lints` or `fmt` in `[[overrides]]`");
        }

        let Some(files) = files else { return };
        if let Some(table) = fmt {
            settings.fmt_overrides.push(FmtOverride { files: files.clone(), table });
        }
        if let Some(lints) = lints {
            settings.overrides.push(Override { files, lints });
        }
    }
}
