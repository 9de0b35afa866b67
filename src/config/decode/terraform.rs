//! Decodes `[terraform]` and `[[terraform.environments]]`.

use super::{Decoder, Value, in_order};
use crate::config::globs::DirectoryGlobs;
use crate::config::terraform::{
    EnvironmentTable, GeneratedFile, InlineVariable, PLACEHOLDERS, Pin, Tool,
};
use crate::config::{ConfigError, Globs, Located, MoreSettings};
use crate::diagnostic::{Location, RelatedFile};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::escape::in_quotes;
use crate::text::{invalid, listed};
use crate::version::Version;
use std::sync::Arc;
use toml::de::{DeTable, DeValue};

const KEYS: [&str; 6] =
    ["tool", "version", "generated-files", "environments", "provider-schemas", "builtin-providers"];
const ENVIRONMENT_KEYS: [&str; 5] = ["modules", "names", "var-files", "workspace", "variables"];

impl Decoder<'_> {
    pub(super) fn terraform(&mut self, table: &Value<'_>, more: &mut MoreSettings) {
        let source = Arc::new(RelatedFile::new(self.path, &**self.text));
        source.hide(variable_spans(table));

        let mut paths = Vec::new();
        for (key, value) in self.table("terraform", table) {
            let name = key.get_ref().as_ref();
            match name {
                "tool" | "version" => {}
                "generated-files" => {
                    let generated = self.generated_files(value);
                    more.terraform.generated_files.get_or_insert_default().extend(generated);
                }
                "environments" => {
                    for entry in self.array_of_tables("terraform.environments", value) {
                        more.terraform.environments.push(self.environments(entry, &source).into());
                    }
                }
                "provider-schemas" if value.get_ref().is_str() => {
                    paths.extend(self.string(name, value));
                }
                "provider-schemas" => paths = self.strings(name, value),
                "builtin-providers" => {
                    more.builtin_providers = self.bool(name, value).unwrap_or_default();
                }
                _ => self.unknown(key, "in `[terraform]`", &KEYS),
            }
        }

        more.provider_schemas.extend(paths.iter().map(|path| self.normalized(path).value));
        more.terraform.tool = self.pin(table, more.terraform.tool.take(), &source);
    }

    /// Applies `tool` and `version` to the `inherited` ones.
    fn pin(
        &mut self,
        table: &Value<'_>,
        inherited: Option<Pin>,
        source: &Arc<RelatedFile>,
    ) -> Option<Pin> {
        let location = |span| Location { file: Some(Arc::clone(source)), span };

        let mut pin = inherited;
        if let Some(value) = table.get_ref().get("tool") {
            let tool = self.tool(value)?;
            // An inherited version does not apply to the other tool.
            pin.take_if(|pin| pin.tool != tool);
            pin.get_or_insert(Pin { tool, version: None, location: location(value.span().into()) });
        }

        let Some(value) = table.get_ref().get("version") else { return pin };
        let Located { value: text, span } = self.string("version", value)?;
        let version = Version::parse(&text).filter(|_| text.contains('.'));
        if version.is_none() {
            let message = invalid("version", &text, "expected two or three numbers");
            self.report(span, message, "name one release, such as `1.12`");
        } else if pin.is_none() && !self.awaits_extended {
            self.report(
                span,
                "`version` needs `tool`",
                r#"add `tool = "terraform"` or `tool = "opentofu"`"#,
            );
        }
        Some(Pin { tool: pin?.tool, version, location: location(span) })
    }

    fn tool(&mut self, value: &Value<'_>) -> Option<Tool> {
        let name = self.string("tool", value)?;
        match &*name.value {
            "terraform" => return Some(Tool::Terraform),
            "opentofu" => return Some(Tool::OpenTofu),
            other => self.unknown_word("tool", other, name.span, &["terraform", "opentofu"]),
        }
        None
    }

    fn generated_files(&mut self, value: &Value<'_>) -> Vec<GeneratedFile> {
        let mut generated = Vec::new();
        for Located { value: pattern, span } in
            self.globs("generated-files", value, Globs::new).patterns()
        {
            let (directory, name) = pattern.rsplit_once('/').unwrap_or((".", pattern));
            // With `{a,b}.tf`, one file would hide that the other is missing.
            if name.is_empty() || name.contains('}') {
                let message = invalid("glob", pattern, "expected one file name at its end");
                self.report(
                    *span,
                    message,
                    "write an entry for each file, such as `stacks/*/shared.tf`",
                );
            }

            let [directories, names] =
                [directory, name].map(|part| vec![Located { value: part.to_owned(), span: *span }]);
            generated.push(GeneratedFile {
                directories: DirectoryGlobs::new(self.directory, directories),
                name: name.to_owned(),
                name_glob: Globs::new(names).unwrap_or_default(),
            });
        }
        generated
    }

    fn environments(&mut self, entry: &Value<'_>, source: &Arc<RelatedFile>) -> EnvironmentTable {
        let mut modules = Globs::default();
        let (mut names, mut var_files, mut workspace, mut variables) = Default::default();
        for (key, value) in self.table("terraform.environments", entry) {
            let name = key.get_ref().as_ref();
            match name {
                "modules" | "names"
                    if value.get_ref().as_array().is_some_and(|all| all.is_empty()) =>
                {
                    let message = format!("`{name}` must not be empty");
                    self.report(value.span().into(), message, "add an entry, or remove the table");
                }
                "modules" => modules = self.globs(name, value, Globs::new),
                "names" => names = self.strings(name, value),
                "var-files" => var_files = self.var_files(value),
                "workspace" => {
                    workspace = self
                        .string(name, value)
                        .inspect(|text| self.check_placeholders(&text.value, text.span));
                }
                "variables" => variables = self.variables(value),
                _ => self.unknown(key, "in `[[terraform.environments]]`", &ENVIRONMENT_KEYS),
            }
        }
        self.required(entry, "`[[terraform.environments]]`", &["modules", "names"]);

        EnvironmentTable {
            source: Arc::clone(source),
            span: entry.span().into(),
            modules: DirectoryGlobs::new(self.directory, modules.patterns().cloned().collect()),
            names,
            var_files,
            workspace: workspace.map(|text| text.value),
            variables,
        }
    }

    fn var_files(&mut self, value: &Value<'_>) -> Vec<Located<String>> {
        let paths = self.strings("var-files", value);
        for Located { value: path, span } in &paths {
            self.check_placeholders(path, *span);
            // With a placeholder, such a path would silently count as a missing file.
            if path.is_empty() || path.contains(['*', '\\']) {
                self.report(
                    *span,
                    invalid("path", path, "expected neither `*` nor `\\`"),
                    "name one file, with `/` between directories",
                );
            }
        }
        paths
    }

    fn variables(&mut self, table: &Value<'_>) -> Vec<InlineVariable> {
        let mut variables = Vec::new();
        for (key, value) in self.table("variables", table) {
            let string = value.get_ref().as_str();
            let text = string.map_or_else(|| to_hcl(value.get_ref()), str::to_owned);
            if unknown_placeholders(&text).next().is_some() {
                // The message does not quote the word, which is a part of a value that can be sensitive.
                let message = format!("unknown placeholder in the value of `{}`", key.get_ref());
                self.report(
                    value.span().into(),
                    message,
                    &format!("use {}", listed(&PLACEHOLDERS, "or")),
                );
            }
            variables.push(InlineVariable {
                name: key.get_ref().to_string(),
                text,
                is_expression: string.is_none(),
            });
        }
        variables
    }

    fn check_placeholders(&mut self, text: &str, span: Span) {
        for placeholder in unknown_placeholders(text) {
            self.unknown_word("placeholder", &placeholder, span, &PLACEHOLDERS);
        }
    }

    pub(super) fn unknown_word(&mut self, noun: &str, word: &str, span: Span, known: &[&str]) {
        let help =
            similar_name(word, known).map_or(format!("use {}", listed(known, "or")), did_you_mean);
        self.report(span, format!("unknown {noun} `{word}`"), &help);
    }

    pub(super) fn report(&mut self, span: Span, message: impl Into<String>, help: &str) {
        self.errors.push(ConfigError::new(self.path, self.text, span, message).help(help));
    }
}

/// Returns the unknown words in braces. Other braces can be those of an object.
fn unknown_placeholders(text: &str) -> impl Iterator<Item = String> {
    let words = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
    words
        .filter(|word| {
            !word.is_empty() && word.chars().all(|c| c.is_alphabetic() || "_-".contains(c))
        })
        .map(|word| format!("{{{word}}}"))
        .filter(|placeholder| !PLACEHOLDERS.contains(&&**placeholder))
}

/// Returns the spans of the values below each key that starts like `variables`, wherever that is: in a configuration
/// with errors, it can be misspelled or misplaced. Returns `None` if the text is not TOML.
pub(crate) fn variable_values(text: &str) -> Option<Vec<Span>> {
    let document = DeValue::Table(DeTable::parse(text).ok()?.into_inner());

    let mut spans = Vec::new();
    let mut pending = vec![&document];
    while let Some(outer) = pending.pop() {
        pending.extend(outer.as_array().into_iter().flatten().map(Value::get_ref));
        for (key, value) in outer.as_table().into_iter().flatten() {
            match value.get_ref().as_table() {
                _ if !key.get_ref().starts_with("var") || key.get_ref().ends_with("files") => {
                    pending.push(value.get_ref());
                }
                Some(table) => spans.extend(table.values().map(|value| Span::from(value.span()))),
                None => spans.push(value.span().into()),
            }
        }
    }
    Some(spans)
}

/// Returns the spans of the values in all `variables`, any of which can be for a sensitive variable.
fn variable_spans(terraform: &Value<'_>) -> Vec<Span> {
    let tables = terraform.get_ref().get("environments").and_then(|all| all.get_ref().as_array());
    let variables = tables
        .into_iter()
        .flatten()
        .filter_map(|table| table.get_ref().get("variables")?.get_ref().as_table());
    variables.flat_map(in_order).map(|(_, value)| value.span().into()).collect()
}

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
