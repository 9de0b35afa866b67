//! Conversion of the output of `terraform providers schema -json` to [stored facts](super::format).

use super::format::{LAYERS, LEAVES, WORD, address, flag};
use foldhash::HashMap;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::LazyLock;

type Named<T> = BTreeMap<String, T>;

#[derive(Deserialize)]
#[serde(expecting = "an object")]
struct Export {
    format_version: String,
    #[serde(default)]
    provider_schemas: Named<Schemas>,
    /// Other commands also print a `format_version`.
    #[serde(flatten)]
    others: Named<Value>,
}

#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
struct Schemas {
    provider: Option<Blocks>,
    #[serde(rename = "resource_schemas")]
    resources: Named<Blocks>,
    #[serde(rename = "data_source_schemas")]
    data: Named<Blocks>,
    #[serde(rename = "ephemeral_resource_schemas")]
    ephemeral: Named<Blocks>,
    functions: Named<Function>,
}

#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
struct Blocks {
    block: Item,
    nesting_mode: String,
    min_items: u16,
    max_items: u64,
}

/// A block, an attribute, a nested type or a parameter.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
#[expect(clippy::struct_excessive_bools, reason = "they are the fields of the export")]
struct Item {
    attributes: Named<Box<Item>>,
    block_types: Named<Box<Blocks>>,
    #[serde(rename = "type")]
    of: Value,
    nested_type: Option<Box<Item>>,
    nesting_mode: String,
    name: String,
    required: bool,
    optional: bool,
    computed: bool,
    sensitive: bool,
    write_only: bool,
    deprecated: bool,
    deprecation_message: String,
}

#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
struct Function {
    parameters: Vec<Item>,
    variadic_parameter: Option<Item>,
    return_type: Value,
}

/// The leaf of a type, and the layers around it.
type Shape = (u32, u32);

/// Writer of stored facts.
pub(super) struct Writer {
    bytes: Vec<u8>,
    offsets: HashMap<Vec<u8>, u32>,
    providers: Vec<u32>,
}

fn when(condition: bool, flags: u32) -> u32 {
    if condition { flags } else { 0 }
}

/// Returns `shape` inside of the collection `layer`, if that is one.
fn inside(layer: &str, (leaf, layers): Shape) -> Shape {
    match LAYERS.iter().position(|known| *known == layer) {
        Some(_) if layers >> (8 * WORD - 2) != 0 => (0, 0),
        Some(at) => (leaf, layers << 2 | (at as u32 + 1)),
        None => (leaf, layers),
    }
}

impl Writer {
    pub(super) fn new() -> Self {
        // Offset 0 is an empty entry, and no other entry has the offset of a leaf.
        Self { bytes: vec![0; LEAVES.len()], offsets: HashMap::default(), providers: Vec::new() }
    }

    /// Adds the providers of an export. `version` is empty if it is not known.
    pub(super) fn add(&mut self, json: &str, version: &str) -> Result<(), String> {
        let export: Export = serde_json::from_str(json.trim_start_matches('\u{feff}'))
            .map_err(|error| error.to_string())?;
        if !matches!(export.format_version.split('.').next(), Some("0" | "1")) {
            return Err(format!("unsupported `format_version` {:?}", export.format_version));
        }
        if export.provider_schemas.is_empty() && !export.others.is_empty() {
            return Err("missing field `provider_schemas`".to_owned());
        }
        for (source, all) in &export.provider_schemas {
            let mut record = vec![self.text(&address(source)), self.text(version)];
            let top = Item::default();
            for types in [&all.resources, &all.data, &all.ephemeral] {
                let types: Vec<_> =
                    types.iter().map(|(name, it)| self.blocks(name, it, &top, all)).collect();
                record.push(self.record(&types));
            }
            let own = all.provider.as_ref().map(|it| self.blocks("", it, &top, all));
            record.push(self.record(own.as_slice()));
            let functions: Vec<_> =
                all.functions.iter().map(|(name, it)| self.function(name, it)).collect();
            record.push(self.record(&functions));
            let provider = self.record(&record);
            self.providers.push(provider);
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Vec<u8>, String> {
        let root = self.record(&self.providers.clone());
        self.bytes.extend(&root.to_le_bytes()[..WORD]);
        let fits = self.bytes.len() >> (8 * WORD) == 0;
        fits.then_some(self.bytes).ok_or_else(|| "too many definitions for one file".to_owned())
    }

    fn entry(&mut self, content: &[u8]) -> u32 {
        self.offsets.get(content).copied().unwrap_or_else(|| {
            let offset = self.bytes.len() as u32;
            self.bytes.extend(&content.len().to_le_bytes()[..WORD]);
            self.bytes.extend(content);
            self.offsets.insert(content.to_vec(), offset);
            offset
        })
    }

    fn text(&mut self, text: &str) -> u32 {
        if text.is_empty() { 0 } else { self.entry(text.as_bytes()) }
    }

    fn record(&mut self, numbers: &[u32]) -> u32 {
        let length = numbers.iter().rposition(|number| *number != 0).map_or(0, |last| last + 1);
        let words = numbers[..length].iter().flat_map(|it| it.to_le_bytes().into_iter().take(WORD));
        self.entry(&words.collect::<Vec<u8>>())
    }

    fn member(&mut self, name: &str, flags: u32, shape: Shape, rest: [u32; 3]) -> u32 {
        let name = self.text(name);
        self.record(&[name, flags, shape.0, shape.1, rest[0], rest[1], rest[2]])
    }

    fn body(&mut self, body: &Item, all: &Schemas) -> u32 {
        let mut members = BTreeMap::new();
        for (name, attribute) in &body.attributes {
            members.insert(name, self.attribute(name, attribute, body, all));
        }
        for (name, blocks) in &body.block_types {
            members.insert(name, self.blocks(name, blocks, body, all));
        }
        self.record(&members.into_values().collect::<Vec<_>>())
    }

    fn blocks(&mut self, name: &str, blocks: &Blocks, parent: &Item, all: &Schemas) -> u32 {
        let shape = inside(&blocks.nesting_mode, (self.body(&blocks.block, all), 0));
        let max = if shape.1 == 0 { 1 } else { u16::try_from(blocks.max_items).unwrap_or(0) };
        let flags = flag::BLOCK | when(blocks.block.deprecated, flag::DEPRECATED);
        let other = self.text(replacement(name, &blocks.block, parent, all).unwrap_or_default().0);
        self.member(name, flags, shape, [max.into(), blocks.min_items.into(), other])
    }

    fn attribute(&mut self, name: &str, item: &Item, parent: &Item, all: &Schemas) -> u32 {
        let shape = match &item.nested_type {
            Some(nested) => inside(&nested.nesting_mode, (self.body(nested, all), 0)),
            None => self.shape(&item.of),
        };
        let (other, is_renamed) = replacement(name, item, parent, all).unwrap_or_default();
        let flags = forms(&item.of)
            | when(item.required, flag::REQUIRED)
            | when(item.computed, flag::COMPUTED)
            | when(item.computed && !item.optional && !item.required, flag::READ_ONLY)
            | when(item.sensitive, flag::SENSITIVE)
            | when(item.write_only, flag::WRITE_ONLY)
            | when(item.deprecated, flag::DEPRECATED)
            | when(is_renamed, flag::RENAMED);
        let other = self.text(other);
        self.member(name, flags, shape, [0, 0, other])
    }

    /// Stores a type. Tuples, and types that later versions add, accept anything.
    fn shape(&mut self, of: &Value) -> Shape {
        match (of[0].as_str(), &of[1]) {
            (Some("object"), Value::Object(fields)) => {
                let mut members = BTreeMap::new();
                for (name, field) in fields {
                    let is_optional = of[2].as_array().into_iter().flatten().any(|it| it == name);
                    let flags = forms(field) | when(!is_optional, flag::FIELD);
                    let shape = self.shape(field);
                    members.insert(name, self.member(name, flags, shape, [0; 3]));
                }
                (self.record(&members.into_values().collect::<Vec<_>>()), 0)
            }
            (Some(layer), element) if LAYERS.contains(&layer) => inside(layer, self.shape(element)),
            _ => (LEAVES.iter().position(|leaf| of == leaf).unwrap_or(0) as u32, 0),
        }
    }

    /// Stores a function as a body that contains its result and then its parameters.
    fn function(&mut self, name: &str, function: &Function) -> u32 {
        let result = self.shape(&function.return_type);
        let mut members = vec![self.member("", 0, result, [0; 3])];
        let variadic = function.variadic_parameter.iter().map(|it| (it, flag::VARIADIC));
        for (parameter, flags) in function.parameters.iter().map(|it| (it, 0)).chain(variadic) {
            let shape = self.shape(&parameter.of);
            members.push(self.member(&parameter.name, flags, shape, [0; 3]));
        }
        let body = self.record(&members);
        self.member(name, 0, (body, 0), [0; 3])
    }
}

/// Returns how an attribute of a type can be written: a list or set of objects also as blocks.
fn forms(of: &Value) -> u32 {
    flag::ATTRIBUTE | when((of[0] == "list" || of[0] == "set") && of[1][0] == "object", flag::BLOCK)
}

/// Returns the sibling or resource type that the deprecation of `item` recommends, and whether only
/// the name changes.
fn replacement<'a>(
    name: &str,
    item: &'a Item,
    parent: &Item,
    all: &Schemas,
) -> Option<(&'a str, bool)> {
    static ADVICE: LazyLock<Regex> = LazyLock::new(|| {
        let pattern = r#"(?xi-u)
            (not\ |n't\ )? \b(?: use | using | favou?r\ of | (?:replaced|superseded)\ (?:by|with)
                               | (?:renamed|migrate|switch)\ to )
            \ (?:(?:the|an?|new)\ )* [`'"]? (\w+) ((?:\.\w+)*) [`'"]?
            ( (?:\ (?:attribute|argument|field|property))? (?:\ instead)? (?:\.\s*)?$ )?"#;
        Regex::new(pattern).expect("a valid pattern")
    });
    let message = &item.deprecation_message;
    // The replacement of a parent is not one of the resources that belong to it.
    if message.is_empty() || message.contains("parent resource") {
        return None;
    }
    ADVICE.captures_iter(message).filter(|found| found.get(1).is_none()).find_map(|found| {
        let (first, path) = (found.get(2)?, found.get(3)?);
        let other = first.as_str();
        let sibling = parent.attributes.get(other);
        let is_known = sibling.is_some()
            || parent.block_types.contains_key(other)
            || [&all.resources, &all.data, &all.ephemeral].iter().any(|it| it.contains_key(other));
        // These words say that the values differ, although the types are the same.
        let differs = |word| name.contains(word) != other.contains(word);
        let is_renamed = found.get(4).is_some()
            && path.is_empty()
            && !["disable", "base64", "b64", "_wo"].into_iter().any(differs)
            && sibling.is_some_and(|it| !it.deprecated && !it.of.is_null() && it.of == item.of);
        (is_known && other != name).then(|| (&message[first.start()..path.end()], is_renamed))
    })
}
