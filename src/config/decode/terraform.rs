//! Decodes `[terraform]` and `[[terraform.environments]]`.

use super::secrets::environment_variable_values;
use super::settings::TERRAFORM;
use super::{ConfigDecoder, TomlValue};
use crate::config::globs::DirectoryGlobs;
use crate::config::terraform::{
    EnvironmentTable, GeneratedFileGlob, InlineVariable, PLACEHOLDERS, SourceMapping, ToolPin,
};
use crate::config::{Globs, Located, Settings};
use crate::diagnostic::Location;
use crate::diagnostic::program::TerraformTool;
use crate::span::Span;
use crate::syntax::escape::in_quotes;
use crate::text::{invalid, listed};
use crate::version::Version;
use std::sync::Arc;
use toml::de::DeValue;

pub(super) const ENVIRONMENT_KEYS: [&str; 5] =
    ["modules", "names", "var-files", "workspace", "variables"];

impl ConfigDecoder<'_> {
    /// Decodes `[terraform]`.
    pub(super) fn terraform(&mut self, table: &TomlValue<'_>, settings: &mut Settings) {
        self.source.hide(environment_variable_values(table));
        self.settings("terraform", table, "in `[terraform]`", TERRAFORM, settings);
        settings.terraform.tool = self.tool_pin(table, settings.terraform.tool.take());
    }

    /// Applies `tool` and `version` to the pin that is `inherited` from an extended configuration.
    fn tool_pin(&mut self, table: &TomlValue<'_>, inherited: Option<ToolPin>) -> Option<ToolPin> {
        let source = Arc::clone(&self.source);
        let location = |span| Location { file: Some(Arc::clone(&source)), span };

        let mut pin = inherited;
        if let Some(value) = table.get_ref().get("tool") {
            let tool = self.tool(value)?;

            // An inherited version does not apply to the other tool.
            if pin.as_ref().is_none_or(|inherited| inherited.tool != tool) {
                pin =
                    Some(ToolPin { tool, version: None, location: location(value.span().into()) });
            }
        }

        let Some(value) = table.get_ref().get("version") else { return pin };
        let text = self.string("version", value)?;
        let version = self.tool_version(&text);

        let Some(ToolPin { tool, .. }) = pin else {
            // The extended configuration may still set `tool`.
            if version.is_some() && !self.awaits_extended {
                let help = r#"add `tool = "terraform"` or `tool = "opentofu"`"#;
                self.report_with_help(
                    text.span,
                    "`terraform.version` also needs `terraform.tool`",
                    help,
                );
            }
            return None;
        };
        Some(ToolPin { tool, version, location: location(text.span) })
    }

    fn tool(&mut self, value: &TomlValue<'_>) -> Option<TerraformTool> {
        let name = self.string("tool", value)?;
        match name.value.as_str() {
            "terraform" => Some(TerraformTool::Terraform),
            "opentofu" => Some(TerraformTool::OpenTofu),
            unknown => {
                self.report_unknown_word("tool", unknown, name.span, &["terraform", "opentofu"]);
                None
            }
        }
    }

    /// Parses a release such as `1.12` or `1.12.2`. A major version alone is not enough.
    fn tool_version(&mut self, text: &Located<String>) -> Option<Version> {
        if text.value.contains('.')
            && let Some(version) = Version::parse(&text.value)
        {
            return Some(version);
        }

        let message = invalid("version", &text.value, "expected two or three numbers");
        self.report_with_help(text.span, message, "name one release, such as `1.12`");
        None
    }

    pub(super) fn source_map(&mut self, table: &TomlValue<'_>) -> Vec<SourceMapping> {
        let mut entries = Vec::new();
        for (key, value) in self.table("terraform.source-map", table) {
            let source = key.get_ref().as_ref();
            if let Some(path) = self.string(source, value) {
                let directory = self.normalized_path(&path).value;
                entries.push(SourceMapping { source: source.to_owned(), directory });
            }
        }
        entries
    }

    pub(super) fn generated_files(&mut self, value: &TomlValue<'_>) -> Vec<GeneratedFileGlob> {
        let globs = self.globs("generated-files", value, Globs::new);
        globs.patterns().map(|pattern| self.generated_file(&pattern.value, pattern.span)).collect()
    }

    /// Decodes a valid glob, which has to end in one file name.
    fn generated_file(&mut self, pattern: &str, span: Span) -> GeneratedFileGlob {
        let glob = GeneratedFileGlob::new(self.directory, pattern, span);

        // With `{a,b}.tf`, one file would hide that the other is missing.
        if glob.name.is_empty() || glob.name.contains('}') {
            let message = invalid("glob", pattern, "expected one file name at its end");
            let help = "write an entry for each file, such as `stacks/*/shared.tf`";
            self.report_with_help(span, message, help);
        }
        glob
    }

    /// Decodes one `[[terraform.environments]]`.
    pub(super) fn environment_table(&mut self, table: &TomlValue<'_>) -> EnvironmentTable {
        let mut modules = Globs::default();
        let mut names = Vec::new();
        let mut var_files = Vec::new();
        let mut workspace = None;
        let mut variables = Vec::new();

        for (key, value) in self.table("terraform.environments", table) {
            let name = key.get_ref().as_ref();
            match name {
                "modules" | "names" if is_empty_array(value) => {
                    let message = format!("`{name}` must not be empty");
                    let help = "add an entry, or remove the table";
                    self.report_with_help(value.span().into(), message, help);
                }
                "modules" => modules = self.globs(name, value, Globs::new),
                "names" => names = self.strings(name, value),
                "var-files" => var_files = self.var_files(value),
                "workspace" => workspace = self.workspace(value),
                "variables" => variables = self.variables(value),
                _ => self.report_unknown_key(
                    key,
                    value,
                    "in `[[terraform.environments]]`",
                    &ENVIRONMENT_KEYS,
                ),
            }
        }
        self.report_missing_keys(table, "`[[terraform.environments]]`", &["modules", "names"]);

        EnvironmentTable {
            source: Arc::clone(&self.source),
            span: table.span().into(),
            modules: DirectoryGlobs::new(self.directory, modules.patterns().cloned().collect()),
            names,
            var_files,
            workspace,
            variables,
        }
    }

    fn var_files(&mut self, value: &TomlValue<'_>) -> Vec<Located<String>> {
        let paths = self.strings("var-files", value);
        for Located { value: path, span } in &paths {
            self.check_placeholders(path, *span);

            // With a placeholder, such a path would silently count as a missing file.
            if path.is_empty() || path.contains(['*', '\\']) {
                let message = invalid("path", path, "expected neither `*` nor `\\`");
                self.report_with_help(
                    *span,
                    message,
                    "name one file, with `/` between directories",
                );
            }
        }
        paths
    }

    fn workspace(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let workspace = self.string("workspace", value)?;
        self.check_placeholders(&workspace.value, workspace.span);
        Some(workspace.value)
    }

    fn variables(&mut self, table: &TomlValue<'_>) -> Vec<InlineVariable> {
        let mut variables = Vec::new();
        for (key, value) in self.table("variables", table) {
            let name = key.get_ref().to_string();
            let variable = match value.get_ref() {
                DeValue::String(text) => {
                    InlineVariable { name, text: text.to_string(), is_expression: false }
                }
                value => InlineVariable { name, text: to_hcl(value), is_expression: true },
            };

            if unknown_placeholders(&variable.text).next().is_some() {
                // The message does not quote the placeholder, since the value can be sensitive.
                let message = format!("unknown placeholder in the value of `{}`", variable.name);
                let help = format!("use {}", listed(&PLACEHOLDERS, "or"));
                self.report_with_help(value.span().into(), message, help);
            }
            variables.push(variable);
        }
        variables
    }

    fn check_placeholders(&mut self, text: &str, span: Span) {
        for placeholder in unknown_placeholders(text) {
            self.report_unknown_word("placeholder", &placeholder, span, &PLACEHOLDERS);
        }
    }
}

fn is_empty_array(value: &TomlValue<'_>) -> bool {
    value.get_ref().as_array().is_some_and(|elements| elements.is_empty())
}

/// Returns the words in braces, such as `{nmae}`, that are not [`PLACEHOLDERS`]. Braces around anything but a word
/// can belong to an object.
fn unknown_placeholders(text: &str) -> impl Iterator<Item = String> {
    text.split('{')
        .skip(1)
        .filter_map(|after_brace| after_brace.split_once('}'))
        .filter(|(content, _)| is_word(content))
        .map(|(word, _)| format!("{{{word}}}"))
        .filter(|placeholder| !PLACEHOLDERS.contains(&placeholder.as_str()))
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphabetic() || matches!(c, '_' | '-'))
}

/// Writes a TOML value as an HCL expression.
fn to_hcl(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => in_quotes(text),
        DeValue::Datetime(time) => in_quotes(&time.to_string()),
        DeValue::Integer(number) => number.to_string(),
        DeValue::Float(number) => number.to_string(),
        DeValue::Boolean(flag) => flag.to_string(),
        DeValue::Array(items) => {
            let items: Vec<_> = items.iter().map(|item| to_hcl(item.get_ref())).collect();
            format!("[{}]", items.join(", "))
        }
        DeValue::Table(table) => {
            let fields = table.iter().map(|(key, item)| {
                format!("{} = {}", in_quotes(key.get_ref()), to_hcl(item.get_ref()))
            });
            format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
        }
    }
}
