//! Conversion of `.tflint.hcl` and `.tflint.json` to the tables `[lints]` and `[[terraform.environments]]`.

use super::environment_flags::parse_variable;
use crate::config;
use crate::db::{ParsedFile, parent};
use crate::languages::FileType;
use crate::lint::{Group, Level};
use crate::lints::tflint::rules;
use crate::lints::{
    full_module_clone, legacy_provider_requirement, missing_description, missing_required_version,
    naming_convention, unpinned_module, unpinned_provider,
};
use crate::project::Project;
use crate::source::Source;
use crate::source::text::strip_bom;
use crate::syntax::document::{BodyRef, Document, Item};
use crate::syntax::parse::{self, keys};
use crate::syntax::pattern;
use hcl_edit::expr::Expression;
use indexmap::IndexSet;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The names of its configuration, in the order in which `tflint` looks for them.
const FILE_NAMES: [&str; 2] = [".tflint.hcl", ".tflint.json"];

/// Returns the configuration of `tflint` in a directory.
pub(super) fn file_in(directory: &Path) -> Option<PathBuf> {
    FILE_NAMES.iter().map(|name| directory.join(name)).find(|path| path.exists())
}

/// Returns the configurations of `tflint` that have none of `rf` next to them. They are searched in
/// the current directory, and in the directories of the Terraform files and above them.
pub(super) fn unconverted(project: &Project) -> impl Iterator<Item = PathBuf> {
    let is_terraform = |path: &&Path| path.as_os_str().as_encoded_bytes().ends_with(b".tf");
    let mut modules: Vec<_> = project.paths().filter(is_terraform).map(parent).collect();
    modules.dedup();

    let mut directories = IndexSet::from([Path::new("")]);
    for module in modules {
        // This stops at the first known directory, whose ancestors are known too.
        module.ancestors().all(|directory| directories.insert(directory));
    }

    let paths = directories.into_iter().filter_map(file_in);
    paths.filter(|path| path.is_file() && !path.with_file_name(config::FILE_NAME).exists())
}

/// Returns the first configuration of `tflint` in a directory to which none of `rf` applies.
pub(super) fn only_config(project: &Project) -> Option<PathBuf> {
    let has_own =
        |path: PathBuf| path.ancestors().any(|above| above.join(config::FILE_NAME).exists());
    unconverted(project).find(|path| !std::path::absolute(path).is_ok_and(has_own))
}

/// Returns the message that the configuration at `path` is ignored.
pub(super) fn not_used(path: &Path) -> String {
    let place = if path.parent() == Some(Path::new("")) { "" } else { " in its directory" };
    format!("`{}` is not used; run `rf init`{place} to convert it", path.display())
}

/// The result of a conversion.
pub(super) struct Converted {
    /// The lines of `[lints]`.
    pub(super) levels: String,
    /// The table for `varfile` and `variables`, or an empty text.
    pub(super) environment: String,
    /// The names of the settings that were not converted.
    pub(super) skipped: Vec<String>,
}

pub(super) fn convert(path: &Path) -> Result<Converted, String> {
    let source = Source::read(path).map_err(|error| error.to_string())?;
    let parsed = ParsedFile::new(source.text.into(), FileType::of(path));
    let mut settings = Settings::default();
    match parsed.valid_document() {
        Some(Document::Json { text, .. }) => {
            let root = serde_json::from_str(strip_bom(text)).map_err(|error| error.to_string())?;
            settings.add_json(&root, "");
        }
        Some(document) => settings.add_body(document, document.root(), ""),
        None if parsed.file_type.is_json => return Err("it is not valid JSON".to_owned()),
        None => return Err(format!("run `rf lint {}` to see its syntax errors", path.display())),
    }

    let levels = lints(&mut settings);
    let environment = environment(&mut settings);

    // What is disabled needs no conversion, so it is not reported as skipped.
    settings.0.retain(|name, value| !name.ends_with(".enabled") || value.as_bool() != Some(false));
    Ok(Converted { levels, environment, skipped: settings.0.into_keys().collect() })
}

/// The values that are not yet converted, by names such as `rule.NAME.enabled`.
#[derive(Default)]
struct Settings(BTreeMap<String, Expression>);

impl Settings {
    fn add_body<'t>(&mut self, document: Document<'t>, body: BodyRef<'t>, prefix: &str) {
        for item in document.plain_items(body) {
            let name = format!("{prefix}{}", item.name().text);
            match item {
                Item::Attribute(attribute) => {
                    let value = document.expression(attribute.value);
                    self.0.insert(name, value.cloned().unwrap_or_else(Expression::null));
                }
                Item::Block(block) => {
                    let name =
                        block.labels.iter().fold(name, |name, label| name + "." + &label.text);
                    if document.plain_items(block.body).is_empty() {
                        self.0.insert(name, Expression::null());
                    } else {
                        self.add_body(document, block.body, &(name + "."));
                    }
                }
            }
        }
    }

    /// Adds the JSON value of the setting or the blocks with a name, which is empty for the whole file.
    fn add_json(&mut self, value: &Json, name: &str) {
        match value {
            Json::Array(blocks) if blocks.iter().any(Json::is_object) => {
                for block in blocks {
                    self.add_json(block, name);
                }
            }
            Json::Object(items) if !name.ends_with(".custom_formats") => {
                for (key, item) in items.iter().filter(|(key, _)| *key != "//") {
                    self.add_json(item, format!("{name}.{key}").trim_start_matches('.'));
                }
            }
            // JSON is also an expression.
            _ => {
                let value = parse::expression(&value.to_string().replace("${", "$${"));
                self.0.insert(name.to_owned(), value.unwrap_or_else(Expression::null));
            }
        }
    }

    /// Removes a setting if `convert` accepts its value.
    fn take<T>(&mut self, name: &str, convert: impl Fn(&Expression) -> Option<T>) -> Option<T> {
        let value = convert(self.0.get(name)?)?;
        self.0.remove(name);
        Some(value)
    }

    fn list<T>(&mut self, name: &str, convert: impl Fn(&str) -> Option<T>) -> Vec<T> {
        self.take(name, |list| {
            list.as_array()?.iter().map(|item| convert(item.as_str()?)).collect()
        })
        .unwrap_or_default()
    }

    fn flag(&mut self, name: &str) -> Option<bool> {
        self.take(name, |value| value.as_bool().or_else(|| value.as_str()?.parse().ok()))
    }

    fn word(&mut self, name: &str, among: &[&'static str]) -> Option<&'static str> {
        self.take(name, |value| among.iter().copied().find(|word| value.as_str() == Some(word)))
    }
}

/// Returns the table of the environment that `varfile` and `variables` describe.
fn environment(settings: &mut Settings) -> String {
    // `tflint` looks for the files in the directory of each module that it checks.
    let paths = settings.list("config.varfile", |path| {
        let start = if Path::new(path).has_root() { "" } else { "{module}/" };
        Some(format!("{start}{}", path.replace('\\', "/")))
    });
    let variables = BTreeMap::from_iter(settings.list("config.variables", |text| {
        parse_variable(text).map(|variable| (variable.name, variable.text))
    }));
    if paths.is_empty() && variables.is_empty() {
        return String::new();
    }

    let entries: Vec<_> =
        variables.iter().map(|(name, text)| format!("{} = {}", json!(name), json!(text))).collect();
    format!(
        "\n[[terraform.environments]]\n# Add the other root modules in which `tflint` is run.\nmodules = [\".\"]\n\
         names = [\"default\"]\nvar-files = {}\nvariables = {{{}}}\n",
        json!(paths),
        entries.join(", ")
    )
}

/// Returns the lines of `[lints]`.
fn lints(settings: &mut Settings) -> String {
    // `tflint` checks every module by itself. That is kept if its configuration asks for the rule by name.
    let mut for_all_modules = vec![
        ("terraform_required_providers", unpinned_provider::NAME),
        ("terraform_required_version", missing_required_version::NAME),
    ];
    for_all_modules.retain(|(rule, _)| settings.0.contains_key(&*format!("rule.{rule}.enabled")));

    let enabled = enabled_rules(settings);
    let mut options = options(settings, &enabled);
    for (_, lint) in for_all_modules.iter().filter(|(rule, _)| enabled.contains(rule)) {
        options.push((lint, "modules", "all".to_owned()));
    }

    // A lint is on if any of its rules is.
    let mut levels = BTreeMap::new();
    for (rule, lint) in rules() {
        let (is_on, _) = levels.entry(lint.name).or_insert((false, lint.group.default_level()));
        *is_on |= enabled.contains(rule);
    }
    for (part, lint) in [
        ("source", &legacy_provider_requirement::DECLARATION),
        ("version", &unpinned_provider::DECLARATION),
    ] {
        if settings.flag(&format!("rule.terraform_required_providers.{part}")) == Some(false) {
            levels.entry(lint.name).and_modify(|(is_on, _)| *is_on = false);
        }
    }

    let lines = levels.into_iter().filter_map(|(name, (is_on, default))| {
        let level = if is_on { default.max(Level::Warn) } else { Level::Allow };
        lint_line(name, level, default, if is_on { &options } else { &[] })
    });
    lines.collect()
}

/// Returns the line for a lint with its own `options`, unless it would only repeat the default.
fn lint_line(name: &str, level: Level, default: Level, options: &[LintOption]) -> Option<String> {
    let word = level.name();
    // TOML has the escapes that `serde_json` writes.
    let own: Vec<_> = (options.iter().filter(|(lint, ..)| *lint == name))
        .map(|(_, option, value)| format!("{option} = {}", json!(value)))
        .collect();
    if own.is_empty() {
        (level != default).then(|| format!("{name} = \"{word}\"\n"))
    } else {
        Some(format!("{name} = {{ level = \"{word}\", {} }}\n", own.join(", ")))
    }
}

fn enabled_rules(settings: &mut Settings) -> BTreeSet<&'static str> {
    let plugin = settings.flag("plugin.terraform.enabled");
    let preset = settings.word("plugin.terraform.preset", &["all", "recommended"]);
    let is_opt_in = settings.flag("config.disabled_by_default") == Some(true);
    // A `plugin` block without a preset enables all rules.
    let implied = if plugin.is_some() { "all" } else { "recommended" };
    let preset = preset.or((!is_opt_in).then_some(implied));

    let mut rules: BTreeMap<_, _> = rules().copied().collect();
    rules.retain(|rule, lint| {
        let in_preset = match preset {
            Some("all") => lint.name != full_module_clone::NAME,
            Some(_) => lint.group != Group::Pedantic,
            None => false,
        };
        settings.flag(&format!("rule.{rule}.enabled")).unwrap_or(in_preset) && plugin != Some(false)
    });
    rules.into_keys().collect()
}

/// The name of a lint, the name of its option, and the value.
type LintOption = (&'static str, &'static str, String);

fn options(settings: &mut Settings, enabled: &BTreeSet<&str>) -> Vec<LintOption> {
    let module = unpinned_module::NAME;
    let description = missing_description::NAME;
    let style = settings.word("rule.terraform_module_pinned_source.style", &["flexible", "semver"]);
    let semver = style.filter(|style| *style == "semver");
    let exact =
        (settings.flag("rule.terraform_module_version.exact") == Some(true)).then_some("exact");
    let branches = settings.take("rule.terraform_module_pinned_source.default_branches", |list| {
        let names = list.as_array()?.iter().map(|name| name.as_str().map(regex::escape));
        Some(format!("^({})$", names.collect::<Option<Vec<_>>>()?.join("|")))
    });

    // If two rules share a lint, an option disables one of them.
    let unless = |rule, value| (!enabled.contains(rule)).then_some(value);
    let options = [
        (module, "revisions", unless("terraform_module_pinned_source", "any").or(semver)),
        (module, "versions", unless("terraform_module_version", "any").or(exact)),
        (module, "branches", branches.as_deref()),
        (description, "terraform", unless("terraform_documented_outputs", "variables")),
        (description, "terraform", unless("terraform_documented_variables", "outputs")),
    ];
    let set =
        options.into_iter().filter_map(|(lint, name, value)| Some((lint, name, value?.to_owned())));
    set.chain(naming_options(settings)).collect()
}

fn naming_options(settings: &mut Settings) -> Vec<LintOption> {
    const RULE: &str = "rule.terraform_naming_convention";
    let lint = &naming_convention::DECLARATION;
    let formats = settings.0.remove(&format!("{RULE}.custom_formats"));
    let custom = |name: &str| field(field(formats.as_ref()?, name)?, "regex")?.as_str();
    let valid = |text: &str| pattern::compile(text).is_ok().then(|| text.to_owned());
    let named = |name: &Expression| {
        let name = name.as_str()?;
        valid(custom(name).or(match name {
            "none" => Some(".*"),
            "snake_case" => Some("^[a-z](_?[a-z0-9])*$"),
            "mixed_snake_case" => Some("^[a-zA-Z](_?[a-zA-Z0-9])*$"),
            _ => None,
        })?)
    };

    let mut built_in = vec!["snake_case", "mixed_snake_case"];
    built_in.retain(|name| custom(name).is_none());
    let format = settings.word(&format!("{RULE}.format"), &built_in);
    let patterns = lint.options.iter().filter_map(|option| {
        let block = option.name.strip_suffix("pattern")?.replace('-', ".");
        let own = settings.take(&format!("{RULE}.{block}custom"), |value| valid(value.as_str()?));
        let format = settings.take(&format!("{RULE}.{block}format"), named);
        Some((lint.name, option.name, own.filter(|pattern| !pattern.is_empty()).or(format)?))
    });
    let format = format.map(|format| (lint.name, "format", format.to_owned()));
    format.into_iter().chain(patterns).collect()
}

/// Returns the value of the key `name` in an object.
fn field<'e>(object: &'e Expression, name: &str) -> Option<&'e Expression> {
    keys(object).find_map(|key| (key.name == name).then_some(key.value))
}
