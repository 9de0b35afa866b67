//! Conversion of `.tflint.hcl` to the table `[lints]`.

use crate::config::{self, EXAMPLE};
use crate::languages::FileType;
use crate::lint::{Group, Level};
use crate::lints::tflint::rules;
use crate::lints::{naming_convention, untyped_variable};
use crate::schema::source::Document;
use crate::source::Source;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use crate::unit::ParsedFile;
use hcl_edit::expr::Expression;
use std::collections::BTreeMap;
use std::path::Path;

pub(super) const FILE_NAME: &str = ".tflint.hcl";

/// Checks whether the current directory has a configuration for `tflint`, but none for `rf`.
pub(super) fn is_only_config() -> bool {
    let has_own =
        |here: &Path| here.ancestors().any(|above| above.join(config::FILE_NAME).exists());
    Path::new(FILE_NAME).is_file() && std::env::current_dir().is_ok_and(|here| !has_own(&here))
}

/// The items in the blocks of a file, by names such as `rule.NAME.enabled`, with their values if
/// these are literals.
type Settings = BTreeMap<String, Option<String>>;

/// Returns the text of `rf-lint.toml`, and the names of the settings that were not converted.
pub(super) fn convert() -> Result<(String, Vec<String>), String> {
    let source = Source::read(FILE_NAME).map_err(|error| error.to_string())?;
    let parsed = ParsedFile::new(source.text.into(), FileType::HCL);
    let Some(Document::Native { text, tokens, outline }) = parsed.valid_document() else {
        return Err(format!("run `rf lint {FILE_NAME}` to see its syntax errors"));
    };
    let mut settings = settings(text, tokens, outline);
    let table = format!("\n# Converted from `{FILE_NAME}`.\n{}\n[link]", lints(&mut settings));
    settings.retain(|name, value| {
        name.strip_suffix(".enabled").is_none() || value.as_deref() != Some("false")
    });
    Ok((EXAMPLE.replacen("\n[link]", &table, 1), settings.into_keys().collect()))
}

fn settings(text: &str, tokens: &[Token], outline: &Outline) -> Settings {
    let names = |at| {
        let item = outline.item(at);
        let header = tokens[item.name..item.labels().end].iter();
        let words =
            header.filter(|it| matches!(it.kind, TokenKind::Identifier | TokenKind::QuotedText));
        words.map(|word| word.text(text))
    };
    let literal = |at| match outline.expression(at, text, tokens)? {
        Expression::Bool(value) => Some(value.value().to_string()),
        Expression::String(value) => Some(value.value().clone()),
        _ => None,
    };
    let mut settings = Settings::new();
    for block in outline.body(None) {
        for at in outline.body(Some(block)) {
            let name = names(block).chain(names(at)).collect::<Vec<_>>().join(".");
            settings.insert(name, if outline.item(at).is_block() { None } else { literal(at) });
        }
    }
    settings
}

/// Returns the lines of `[lints]`, and removes the settings that they replace.
fn lints(settings: &mut Settings) -> String {
    const BOOL: &[&str] = &["true", "false"];
    let mut take = |name: &str, values: &[&'static str]| {
        let found = settings.get(name)?.as_deref()?;
        let value = *values.iter().find(|value| **value == found)?;
        settings.remove(name);
        Some(value)
    };
    let plugin = take("plugin.terraform.enabled", BOOL);
    let preset = take("plugin.terraform.preset", &["all", "recommended"]);
    let is_opt_in = take("config.disabled_by_default", BOOL) == Some("true");
    let format =
        take("rule.terraform_naming_convention.format", &["snake_case", "mixed_snake_case"]);
    let mut enabled: BTreeMap<&str, (bool, Level)> = BTreeMap::new();
    for (rule, lint) in rules() {
        let is_recommended =
            lint.group != Group::Pedantic || lint.name == untyped_variable::LINT.name;
        let is_on = match (take(&format!("rule.{rule}.enabled"), BOOL), preset) {
            (Some(value), _) => value == "true",
            (None, Some(preset)) => preset == "all" || is_recommended,
            // A `plugin` block without a preset enables all rules.
            (None, None) => !is_opt_in && (plugin.is_some() || is_recommended),
        };
        enabled.entry(lint.name).or_insert((false, lint.group.default_level())).0 |=
            is_on && plugin != Some("false");
    }
    let lines = enabled.into_iter().filter_map(|(name, (is_on, default))| {
        let level = if is_on { default.max(Level::Warn) } else { Level::Allow };
        let word = level.name();
        match format.filter(|_| name == naming_convention::LINT.name) {
            Some(format) => {
                Some(format!("{name} = {{ level = \"{word}\", format = \"{format}\" }}\n"))
            }
            None => (level != default).then(|| format!("{name} = \"{word}\"\n")),
        }
    });
    lines.collect()
}
