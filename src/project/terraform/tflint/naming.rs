//! Converts the settings of `terraform_naming_convention` to the options of `naming-convention`.
//!
//! ```hcl
//! rule "terraform_naming_convention" {
//!   format         = "mixed_snake_case"
//!   custom_formats = { short = { regex = "^[a-z]{1,8}$" } }
//!
//!   module { format = "short" }
//!   output { custom = "^[a-z_]+$" }
//! }
//! ```

use super::options::ConvertedOption;
use super::settings::TflintSettings;
use crate::lints::naming_convention;
use crate::syntax::parse::keys;
use crate::syntax::pattern;
use hcl_edit::expr::Expression;

/// The start of the names of the settings.
const RULE: &str = "rule.terraform_naming_convention";

pub(super) fn naming_options(settings: &mut TflintSettings) -> Vec<ConvertedOption> {
    let formats = NamingFormats { custom: settings.remove(&format!("{RULE}.custom_formats")) };
    let mut options = Vec::new();

    // The lint knows these two formats by name, unless the configuration gives them another meaning.
    let mut shared_formats = vec!["snake_case", "mixed_snake_case"];
    shared_formats.retain(|name| formats.custom_regex(name).is_none());
    if let Some(format) = settings.take_keyword(&format!("{RULE}.format"), &shared_formats) {
        options.push(ConvertedOption::new(naming_convention::NAME, "format", format));
    }

    // The option `module-pattern` is for the block `module`, and `pattern` is for the rule itself.
    for option in naming_convention::DECLARATION.options {
        let Some(block) = option.name.strip_suffix("pattern") else { continue };
        let prefix = format!("{RULE}.{}", block.replace('-', "."));
        if let Some(regex) = take_regex(settings, &prefix, &formats) {
            options.push(ConvertedOption::new(naming_convention::NAME, option.name, &regex));
        }
    }
    options
}

/// Removes the settings `custom` and `format` of one block, and returns the regular expression that applies.
fn take_regex(
    settings: &mut TflintSettings,
    prefix: &str,
    formats: &NamingFormats,
) -> Option<String> {
    let custom = settings.take(&format!("{prefix}custom"), |regex| valid_regex(regex.as_str()?));
    let from_format = settings
        .take(&format!("{prefix}format"), |name| valid_regex(formats.regex(name.as_str()?)?));

    match custom {
        Some(regex) if !regex.is_empty() => Some(regex),
        _ => from_format,
    }
}

fn valid_regex(regex: &str) -> Option<String> {
    pattern::compile(regex).ok()?;
    Some(regex.to_owned())
}

/// The formats that the setting `format` can name.
struct NamingFormats {
    /// The value of `custom_formats`.
    custom: Option<Expression>,
}

impl NamingFormats {
    /// Returns the regular expression of a format. A custom format replaces a built-in format of the same name.
    fn regex(&self, name: &str) -> Option<&str> {
        let built_in = match name {
            "none" => Some(".*"),
            "snake_case" => Some("^[a-z](_?[a-z0-9])*$"),
            "mixed_snake_case" => Some("^[a-zA-Z](_?[a-zA-Z0-9])*$"),
            _ => None,
        };
        self.custom_regex(name).or(built_in)
    }

    fn custom_regex(&self, name: &str) -> Option<&str> {
        let format = value_of_key(self.custom.as_ref()?, name)?;
        value_of_key(format, "regex")?.as_str()
    }
}

fn value_of_key<'e>(object: &'e Expression, name: &str) -> Option<&'e Expression> {
    keys(object).find(|key| key.name == name).map(|key| key.value)
}
