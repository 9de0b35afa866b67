//! Reads a configuration of `tflint` into a flat list of settings, which is the same for HCL and JSON.

use super::TflintError;
use crate::db::ParsedFile;
use crate::source::Source;
use crate::source::file_types::FileType;
use crate::source::text::strip_bom;
use crate::syntax::document::{BodyItems, Document};
use crate::syntax::parse;
use hcl_edit::expr::Expression;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::Path;

/// The settings that are not converted yet.
///
/// The name of a setting is the path to its value. This one is `rule.terraform_typed_variables.enabled`:
///
/// ```hcl
/// rule "terraform_typed_variables" {
///   enabled = true
/// }
/// ```
///
/// The `take` methods remove a setting if they accept its value, so the remaining settings can be reported.
#[derive(Default)]
pub(super) struct TflintSettings {
    values: BTreeMap<String, Expression>,
}

impl TflintSettings {
    pub(super) fn read(path: &Path) -> Result<Self, TflintError> {
        let source = Source::read(path)?;
        let file = ParsedFile::new(source.text.into(), FileType::of(path));

        let mut settings = Self::default();
        match file.valid_document() {
            Some(Document::Json { text, .. }) => {
                let root = serde_json::from_str(strip_bom(text))?;
                settings.add_json(&root, "");
            }
            Some(document) => settings.add_body(document.top_level(), ""),
            None if file.file_type.is_json => return Err(TflintError::InvalidJson),
            None => return Err(TflintError::InvalidHcl { path: path.to_owned() }),
        }
        Ok(settings)
    }

    /// Adds the attributes in a body and in its blocks. `prefix` is the start of their names.
    fn add_body(&mut self, items: BodyItems<'_>, prefix: &str) {
        for item in items.iter() {
            let mut name = format!("{prefix}{}", item.name());
            for label in item.labels() {
                name.extend([".", &label.text]);
            }

            // An empty block, such as `plugin "aws" {}`, is a setting too, so that it is reported.
            if item.items().iter().next().is_some() {
                self.add_body(item.items(), &format!("{name}."));
            } else {
                let value = item.value().and_then(|value| item.document().expression(value));
                self.values.insert(name, value.cloned().unwrap_or_else(Expression::null));
            }
        }
    }

    /// Adds the JSON `value` of a setting or a block. The `name` of the whole file is empty.
    fn add_json(&mut self, value: &Json, name: &str) {
        match value {
            // "rule": [{ "a": { … } }, { "b": { … } }]
            Json::Array(blocks) if blocks.iter().any(Json::is_object) => {
                for block in blocks {
                    self.add_json(block, name);
                }
            }
            // Each object is a block, except for the value of `custom_formats`. The key `//` is a comment.
            Json::Object(properties) if !name.ends_with(".custom_formats") => {
                for (key, value) in properties.iter().filter(|(key, _)| *key != "//") {
                    self.add_json(value, format!("{name}.{key}").trim_start_matches('.'));
                }
            }
            // JSON is also an expression of HCL, once its strings cannot be taken for templates.
            _ => {
                let value = parse::expression(&value.to_string().replace("${", "$${"));
                self.values.insert(name.to_owned(), value.unwrap_or_else(Expression::null));
            }
        }
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// Removes a setting, whatever its value is.
    pub(super) fn remove(&mut self, name: &str) -> Option<Expression> {
        self.values.remove(name)
    }

    /// Removes a setting if `convert` accepts its value.
    pub(super) fn take<T>(
        &mut self,
        name: &str,
        convert: impl Fn(&Expression) -> Option<T>,
    ) -> Option<T> {
        let value = convert(self.values.get(name)?)?;
        self.values.remove(name);
        Some(value)
    }

    /// Removes a list of strings if `convert` accepts each of them.
    pub(super) fn take_list<T>(
        &mut self,
        name: &str,
        convert: impl Fn(&str) -> Option<T>,
    ) -> Option<Vec<T>> {
        self.take(name, |list| {
            let elements = list.as_array()?;
            elements.iter().map(|element| convert(element.as_str()?)).collect()
        })
    }

    /// Removes a setting such as `true` or `"true"`.
    pub(super) fn take_flag(&mut self, name: &str) -> Option<bool> {
        self.take(name, |value| value.as_bool().or_else(|| value.as_str()?.parse().ok()))
    }

    /// Removes a string if it is one of the `keywords`.
    pub(super) fn take_keyword(
        &mut self,
        name: &str,
        keywords: &[&'static str],
    ) -> Option<&'static str> {
        self.take(name, |value| {
            let text = value.as_str()?;
            keywords.iter().copied().find(|keyword| *keyword == text)
        })
    }

    /// Returns the names of the remaining settings. A disabled rule or plugin needs no conversion, and is left out.
    pub(super) fn into_unconverted(mut self) -> Vec<String> {
        self.values.retain(|name, value| {
            let is_disabled = name.ends_with(".enabled") && value.as_bool() == Some(false);
            !is_disabled
        });

        // `rf` has no plugins, so their keys would only repeat that. Only Terraform's own is converted in part.
        let shorten = |name: String| match name.splitn(3, '.').collect::<Vec<_>>()[..] {
            ["plugin", plugin, _] if plugin != "terraform" => format!("plugin.{plugin}"),
            _ => name,
        };
        let mut names: Vec<_> = self.values.into_keys().map(shorten).collect();
        names.dedup();
        names
    }
}
