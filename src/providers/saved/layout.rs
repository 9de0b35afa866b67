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
use crate::providers::export::SchemaWriter;
use crate::providers::{DefinitionKind, InvalidExport, address};
use crate::source::text::strip_bom;
use foldhash::HashMap;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

/// The key of each kind of definitions.
const SECTIONS: [(DefinitionKind, &str); 8] = [
    (DefinitionKind::Configuration, "provider"),
    (DefinitionKind::Resource, "resource_schemas"),
    (DefinitionKind::Data, "data_source_schemas"),
    (DefinitionKind::Ephemeral, "ephemeral_resource_schemas"),
    (DefinitionKind::Function, "functions"),
    (DefinitionKind::Action, "action_schemas"),
    (DefinitionKind::List, "list_resource_schemas"),
    (DefinitionKind::Identity, "resource_identity_schemas"),
];

/// The keys of the texts that are left out, since `rf` never shows them.
const UNUSED_TEXTS: [&str; 2] = ["description_kind", "summary"];

/// The text before the source of the provider.
const START: &str = r#"{"format_version":"1.0","provider_schemas":{"#;

/// The last line.
const END: &str = "}}}";

/// Returns the text of the file for each provider in an export, by its address.
pub(crate) fn split_export(json: &str) -> Result<BTreeMap<String, String>, InvalidExport> {
    // The conversion only checks that the export is valid.
    SchemaWriter::new().add_export(json, "", None)?;

    let mut export: Value = serde_json::from_str(strip_bom(json))?;
    remove_unused_texts(&mut export);
    export.sort_all_objects();

    let providers = export["provider_schemas"].as_object().into_iter().flatten();
    Ok(providers.map(|(source, schemas)| (address(source), file_text(source, schemas))).collect())
}

fn remove_unused_texts(value: &mut Value) {
    match value {
        // An attribute that is called `summary` stays, since its value is an object.
        Value::Object(entries) => {
            entries
                .retain(|key, value| !(value.is_string() && UNUSED_TEXTS.contains(&key.as_str())));
            entries.values_mut().for_each(remove_unused_texts);
        }
        // A list that starts with a word is a type, whose fields can have any name.
        Value::Array(items) if !items.first().is_some_and(Value::is_string) => {
            items.iter_mut().for_each(remove_unused_texts);
        }
        _ => {}
    }
}

/// Returns the text of the file for the provider with a `source`.
fn file_text(source: &str, schemas: &Value) -> String {
    let mut sections = Vec::new();
    for (kind, key) in SECTIONS {
        let Some(definitions) = schemas[key].as_object() else { continue };
        if definitions.is_empty() {
            continue;
        }

        if kind == DefinitionKind::Configuration {
            sections.push(format!("\"{key}\":{}", schemas[key]));
        } else {
            let lines: Vec<_> = definitions
                .iter()
                .map(|(name, definition)| format!("{}:{definition}", json!(name)))
                .collect();
            sections.push(format!("\"{key}\":{{\n{}\n}}", lines.join(",\n")));
        }
    }

    format!("{START}{}:{{\n{}\n{END}\n", json!(source), sections.join(",\n"))
}

/// What a provider says about a definition or a part of it.
#[derive(Default)]
pub(crate) struct Descriptions {
    pub(crate) own: String,
    /// The texts about its attributes and blocks, by their names.
    pub(crate) of_members: HashMap<String, String>,
}

/// Returns the attributes and the nested blocks of a block or an attribute in an export, with their names.
fn members_of(item: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let attributes =
        item.get("nested_type").unwrap_or(item)["attributes"].as_object().into_iter().flatten();
    let blocks = item["block_types"].as_object().into_iter().flatten();
    let blocks = blocks.map(|(name, block_type)| (name, &block_type["block"]));
    attributes.chain(blocks).map(|(name, member)| (name.as_str(), member))
}

/// The text of a saved file, with the range of the line of each definition.
pub(super) struct DefinitionIndex {
    text: Arc<str>,
    lines: HashMap<DefinitionKind, HashMap<String, Range<usize>>>,
}

impl DefinitionIndex {
    /// Reads the file at `path`. Returns `None` if it is not an export of the provider with this address.
    pub(super) fn read(path: &Path, provider: &str, files: Files<'_>) -> Option<Self> {
        let text = files.stored_text(path)?;
        if let Some(index) = Self::parse(Arc::clone(&text), provider) {
            return Some(index);
        }

        // A formatter for JSON may have changed the lines.
        let restored_text = split_export(&text).ok()?.remove(provider)?;
        Self::parse(restored_text.into(), provider)
    }

    /// Returns `None` if the text does not have the layout of [`file_text`].
    fn parse(text: Arc<str>, provider: &str) -> Option<Self> {
        let (first_line, _) = text.split_once('\n')?;
        if provider_in_first_line(first_line)? != provider {
            return None;
        }

        let mut lines: HashMap<_, HashMap<_, _>> = HashMap::default();
        let mut section = None;
        let mut start = first_line.len() + 1;
        for end in memchr::memchr_iter(b'\n', text.as_bytes()).skip(1) {
            let line = text[start..end].trim_end_matches(['\r', ',']);
            let range = start..start + line.len();
            start = end + 1;

            if line == END && start == text.len() {
                return Some(Self { text, lines });
            }

            match SavedLine::parse(line, section)? {
                SavedLine::SectionStart(kind) => section = Some(kind),
                SavedLine::SectionEnd => section = None,
                SavedLine::Definition { kind, name } => {
                    lines.entry(kind).or_default().insert(name.to_owned(), range);
                }
            }
        }

        // The last line is missing.
        None
    }

    pub(super) fn names(&self, kind: DefinitionKind) -> impl Iterator<Item = &str> {
        self.lines.get(&kind).into_iter().flat_map(HashMap::keys).map(String::as_str)
    }

    pub(super) fn contains(&self, kind: DefinitionKind, name: &str) -> bool {
        self.lines.get(&kind).is_some_and(|names| names.contains_key(name))
    }

    /// Returns the descriptions of the member at `path` in the definition `name`, and of its own members.
    pub(super) fn descriptions(
        &self,
        kind: DefinitionKind,
        name: &str,
        path: &[&str],
    ) -> Option<Descriptions> {
        let line = &self.text[self.lines.get(&kind)?.get(name)?.clone()];
        let (_, json) = line.split_once(':')?;
        let definition: Value = serde_json::from_str(json).ok()?;

        let mut item = &definition["block"];
        for name in path {
            (_, item) = members_of(item).find(|(member_name, _)| member_name == name)?;
        }

        let text_of = |item: &Value| Some(item["description"].as_str()?.trim().to_owned());
        let members =
            members_of(item).filter_map(|(name, member)| Some((name.to_owned(), text_of(member)?)));
        Some(Descriptions { own: text_of(item).unwrap_or_default(), of_members: members.collect() })
    }

    /// Returns an export with only one definition.
    pub(super) fn export_of(&self, kind: DefinitionKind, name: &str) -> Option<String> {
        let range = self.lines.get(&kind)?.get(name)?;
        let line = &self.text[range.clone()];

        let section = if kind == DefinitionKind::Configuration {
            line.to_owned()
        } else {
            format!("\"{}\":{{{line}}}", key_of_section(kind)?)
        };

        // The reader ignores the source of the provider.
        Some(format!("{START}\"any\":{{{section}{END}"))
    }
}

/// A line of a saved file, other than the first and the last.
enum SavedLine<'a> {
    /// `"resource_schemas":{`
    SectionStart(DefinitionKind),
    /// `}`, or an empty line.
    SectionEnd,
    /// `"shop_shelf":{"block":{},"version":0}`
    Definition { kind: DefinitionKind, name: &'a str },
}

impl<'a> SavedLine<'a> {
    /// Parses a line without its comma. `section` is the section that has started before it and has not ended.
    fn parse(line: &'a str, section: Option<DefinitionKind>) -> Option<Self> {
        if line.is_empty() || line == "}" {
            return Some(Self::SectionEnd);
        }

        let (key, after_key) = line.strip_prefix('"')?.split_once('"')?;
        if let Some(kind) = section {
            return Some(Self::Definition { kind, name: key });
        }

        let kind = kind_of_section(key)?;
        if after_key == ":{" {
            return Some(Self::SectionStart(kind));
        }

        // `"provider":{"block":{},"version":0}` is a whole section, whose only definition has no name.
        Some(Self::Definition { kind, name: "" })
    }
}

/// Returns the address of the provider that the first line of a saved file names.
fn provider_in_first_line(line: &str) -> Option<String> {
    let source = line.trim_end().strip_circumfix(START, ":{")?;
    Some(address(source.trim_matches('"')))
}

fn kind_of_section(key: &str) -> Option<DefinitionKind> {
    SECTIONS.into_iter().find(|(_, section_key)| *section_key == key).map(|(kind, _)| kind)
}

fn key_of_section(kind: DefinitionKind) -> Option<&'static str> {
    SECTIONS.into_iter().find(|(section_kind, _)| *section_kind == kind).map(|(_, key)| key)
}
