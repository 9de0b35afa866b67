//! The text of a saved file. It is an export of one provider, with each definition in a line of its own:
//!
//! ```json
//! {"format_version":"1.0","provider_schemas":{"registry.terraform.io/example/shop":{
//! "provider":{"block":{},"version":0},
//! "resource_schemas":{
//! "shop_shelf":{"block":{},"version":0}
//! }
//! }}}
//! ```
//!
//! So a diff shows what has changed, and a definition can be found without parsing the others.

use crate::db::Files;
use crate::providers::InvalidExport;
use crate::providers::export::Writer;
use crate::providers::{Kind, address};
use crate::source::text::strip_bom;
use foldhash::HashMap;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

/// The key of each kind of definitions.
const SECTIONS: [(Kind, &str); 8] = [
    (Kind::Configuration, "provider"),
    (Kind::Resource, "resource_schemas"),
    (Kind::Data, "data_source_schemas"),
    (Kind::Ephemeral, "ephemeral_resource_schemas"),
    (Kind::Function, "functions"),
    (Kind::Action, "action_schemas"),
    (Kind::List, "list_resource_schemas"),
    (Kind::Identity, "resource_identity_schemas"),
];

/// The keys of the texts that are left out.
const DESCRIPTIONS: [&str; 3] = ["description", "description_kind", "summary"];

/// The text before the source of the provider, and the last line.
const START: &str = r#"{"format_version":"1.0","provider_schemas":{"#;
const END: &str = "}}}";

/// Returns the text of the file for each provider in an export, by its address.
pub(crate) fn split_export(json: &str) -> Result<BTreeMap<String, String>, InvalidExport> {
    Writer::new().add(json, "", None)?;
    let mut export: Value = serde_json::from_str(strip_bom(json))?;
    remove_descriptions(&mut export);
    export.sort_all_objects();

    let providers = export["provider_schemas"].as_object().into_iter().flatten();
    Ok(providers.map(|(source, schemas)| (address(source), write(source, schemas))).collect())
}

fn remove_descriptions(value: &mut Value) {
    match value {
        // An attribute with such a name has an object as its value.
        Value::Object(entries) => {
            entries
                .retain(|key, value| !(value.is_string() && DESCRIPTIONS.contains(&key.as_str())));
            entries.values_mut().for_each(remove_descriptions);
        }
        // A list that starts with a word is a type, whose fields can have any name.
        Value::Array(items) if !items.first().is_some_and(Value::is_string) => {
            items.iter_mut().for_each(remove_descriptions);
        }
        _ => {}
    }
}

fn write(source: &str, schemas: &Value) -> String {
    let mut sections = Vec::new();
    for (kind, key) in SECTIONS {
        let Some(definitions) = schemas[key].as_object().filter(|all| !all.is_empty()) else {
            continue;
        };

        sections.push(if kind == Kind::Configuration {
            format!("\"{key}\":{}", schemas[key])
        } else {
            let line = |(name, definition)| format!("{}:{definition}", json!(name));
            let lines: Vec<_> = definitions.iter().map(line).collect();
            format!("\"{key}\":{{\n{}\n}}", lines.join(",\n"))
        });
    }
    format!("{START}{}:{{\n{}\n{END}\n", json!(source), sections.join(",\n"))
}

/// A file with the places of its definitions.
pub(super) struct Index {
    text: Arc<str>,
    places: HashMap<Kind, HashMap<String, Range<usize>>>,
}

impl Index {
    /// Reads the file of the provider with an address. Returns `None` if it is not an export of that.
    pub(super) fn read(path: &Path, provider: &str, files: Files<'_>) -> Option<Self> {
        let text = files.text(path)?;
        // A formatter for JSON may have changed the lines.
        Self::of(Arc::clone(&text), provider)
            .or_else(|| Self::of(split_export(&text).ok()?.remove(provider)?.into(), provider))
    }

    /// Returns `None` if the text has other lines than those that [`write`] writes.
    fn of(text: Arc<str>, provider: &str) -> Option<Self> {
        let (first_line, _) = text.split_once('\n')?;
        let source = first_line.trim_end().strip_prefix(START)?.strip_suffix(":{")?;
        if address(source.trim_matches('"')) != provider {
            return None;
        }

        let mut places: HashMap<_, HashMap<_, _>> = HashMap::default();
        let mut section = None;
        let mut start = first_line.len() + 1;
        for end in memchr::memchr_iter(b'\n', text.as_bytes()).skip(1) {
            let line = text[start..end].trim_end_matches(['\r', ',']);
            match line {
                END if end + 1 == text.len() => return Some(Self { text, places }),
                "" | "}" => section = None,
                _ => {
                    let (key, value) = line.strip_prefix('"')?.split_once('"')?;
                    let (kind, name) = match section {
                        Some(kind) => (kind, key),
                        None => (SECTIONS.iter().find(|(_, known)| *known == key)?.0, ""),
                    };

                    if section.is_none() && value == ":{" {
                        section = Some(kind);
                    } else {
                        let of_kind = places.entry(kind).or_default();
                        of_kind.insert(name.to_owned(), start..start + line.len());
                    }
                }
            }
            start = end + 1;
        }
        None
    }

    pub(super) fn names(&self, kind: Kind) -> impl Iterator<Item = &str> {
        self.places.get(&kind).into_iter().flat_map(HashMap::keys).map(String::as_str)
    }

    pub(super) fn contains(&self, kind: Kind, name: &str) -> bool {
        self.places.get(&kind).is_some_and(|names| names.contains_key(name))
    }

    /// Returns an export with only one definition.
    pub(super) fn export_of(&self, kind: Kind, name: &str) -> Option<String> {
        let line = &self.text[self.places.get(&kind)?.get(name)?.clone()];
        let (_, key) = SECTIONS.iter().find(|(known, _)| *known == kind)?;
        let section = if kind == Kind::Configuration {
            line.to_owned()
        } else {
            format!("\"{key}\":{{{line}}}")
        };
        Some(format!("{START}\"any\":{{{section}{END}"))
    }
}
