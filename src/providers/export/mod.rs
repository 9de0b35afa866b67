//! Conversion of the output of `terraform providers schema -json` to [stored facts](super::format).

mod document;
mod error;
mod replacement;

pub(crate) use error::InvalidExport;

use super::format::{LAYERS, LEAVES, MemberRecord, Shape, WORD, address, flag};
use document::{Blocks, Export, Function, Item, Named, Schemas};
use foldhash::HashMap;
use serde_json::Value;
use std::collections::BTreeMap;

/// Writer of stored facts. Its methods add an entry, and return the offset.
pub(super) struct Writer {
    bytes: Vec<u8>,
    /// The entries so far, by their contents.
    offsets: HashMap<Vec<u8>, usize>,
    /// The address, the version and the other numbers of each provider.
    providers: Vec<(String, String, Vec<usize>)>,
    /// The rules for the current export, by the kind, the type and the path of their members.
    rules: Named<Named<Named<Named<Value>>>>,
    /// The kind and the names of the definition and of the members around the current one.
    path: Vec<String>,
}

/// The keys of the rules for which members are set, and of those for the number of blocks or elements.
const BODY_RULES: [&str; 6] =
    ["at_least_one", "conflicts", "count", "exactly_one", "is_required", "requires"];

fn when(condition: bool, flags: u32) -> u32 {
    if condition { flags } else { 0 }
}

/// Returns the flags that both attributes and blocks can have.
fn status(item: &Item) -> u32 {
    when(item.deprecated, flag::DEPRECATED)
        | when(item.is_new, flag::NEW)
        | when(item.is_inherited, flag::INHERITED)
}

impl Writer {
    pub(super) fn new() -> Self {
        // Offset 0 is an empty entry, and no other entry has the offset of a leaf.
        Self {
            bytes: vec![0; LEAVES.len()],
            offsets: HashMap::default(),
            providers: Vec::new(),
            rules: Named::new(),
            path: Vec::new(),
        }
    }

    /// Adds the providers of an export. `version` is empty if it is not known. `rules` are those that
    /// were learned from its only provider, if any.
    pub(super) fn add(
        &mut self,
        json: &str,
        version: &str,
        rules: Option<&str>,
    ) -> Result<(), InvalidExport> {
        self.rules = serde_json::from_str(rules.unwrap_or("{}"))?;
        for (source, schemas) in &Export::parse(json)?.provider_schemas {
            let numbers = self.provider(schemas);
            self.providers.push((address(source), version.to_owned(), numbers));
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Vec<u8>, InvalidExport> {
        // Each run reads all these records. Next to each other, they only take one or two pages of memory.
        let mut providers = Vec::new();
        for (address, version, numbers) in std::mem::take(&mut self.providers) {
            let record = [vec![self.text(&address), self.text(&version)], numbers].concat();
            providers.push(self.record(&record));
        }

        let root = self.record(&providers);
        self.bytes.extend(&root.to_le_bytes()[..WORD]);
        if self.bytes.len() >> (8 * WORD) != 0 {
            return Err(InvalidExport::TooLarge);
        }
        Ok(self.bytes)
    }

    fn entry(&mut self, content: &[u8]) -> usize {
        self.offsets.get(content).copied().unwrap_or_else(|| {
            let offset = self.bytes.len();
            self.bytes.extend(&content.len().to_le_bytes()[..WORD]);
            self.bytes.extend(content);
            self.offsets.insert(content.to_vec(), offset);
            offset
        })
    }

    fn text(&mut self, text: &str) -> usize {
        if text.is_empty() { 0 } else { self.entry(text.as_bytes()) }
    }

    fn record(&mut self, numbers: &[usize]) -> usize {
        let length = numbers.iter().rposition(|number| *number != 0).map_or(0, |last| last + 1);
        let bytes =
            numbers[..length].iter().flat_map(|number| number.to_le_bytes().into_iter().take(WORD));
        self.entry(&bytes.collect::<Vec<u8>>())
    }

    fn member(&mut self, name: &str, mut record: MemberRecord) -> usize {
        let rules = self.rules_of(name);
        if rules.is_some_and(|rules| rules.contains_key("is_read_only")) {
            record.flags |= flag::READ_ONLY | flag::ADDED_BY_SDK;
        } else if let Some(rules) = rules {
            let is_for_body = |key: &String| BODY_RULES.contains(&key.as_str());
            let counts_elements =
                rules.contains_key("count") && record.flags & flag::ATTRIBUTE != 0;
            record.flags |= when(rules.keys().any(is_for_body), flag::BODY_RULES)
                | when(counts_elements || !rules.keys().all(is_for_body), flag::VALUE_RULES);
            record.rules = self.text(&Value::from_iter(rules.clone()).to_string());
        }

        let name = self.text(name);
        self.record(&MemberRecord { name, ..record }.to_numbers())
    }

    /// Returns the rules of a member of the current body, or of a definition.
    fn rules_of(&self, name: &str) -> Option<&Named<Value>> {
        let types = self.rules.get(self.path.first()?)?;
        let names: Vec<&str> = self.path[1..].iter().map(String::as_str).chain([name]).collect();
        types.get(names[0])?.get(&names[1..].join("."))
    }

    /// Adds the parts of the member or of the kind of definitions with a name.
    fn within<T>(&mut self, name: &str, add: impl FnOnce(&mut Self) -> T) -> T {
        self.path.push(name.to_owned());
        let added = add(self);
        self.path.pop();
        added
    }

    /// Adds a member that has only a name, flags and a type.
    fn plain_member(&mut self, name: &str, flags: u32, shape: Shape) -> usize {
        self.member(name, MemberRecord { flags, shape, ..MemberRecord::default() })
    }

    /// Adds the bodies of a provider, and returns the numbers of its record from the first body on.
    fn provider(&mut self, all: &Schemas) -> Vec<usize> {
        let mut record = Vec::new();
        for (kind, types) in
            [("resource", &all.resources), ("data", &all.data), ("ephemeral", &all.ephemeral)]
        {
            record.push(self.within(kind, |writer| writer.definitions(types, all)));
        }

        let configuration =
            all.provider.as_ref().map(|blocks| self.blocks("", blocks, &Item::default(), all));
        record.push(self.record(configuration.as_slice()));

        let functions: Vec<_> =
            all.functions.iter().map(|(name, function)| self.function(name, function)).collect();
        record.push(self.record(&functions));

        for (kind, types) in [("action", &all.actions), ("list", &all.lists)] {
            record.push(self.within(kind, |writer| writer.definitions(types, all)));
        }

        let identities: Vec<_> =
            all.identities.iter().map(|(name, identity)| self.identity(name, identity)).collect();
        record.push(self.record(&identities));
        record.push(all.is_from_bindings.into());
        record
    }

    fn definitions(&mut self, types: &Named<Blocks>, all: &Schemas) -> usize {
        let add = |(name, blocks): (&String, _)| self.blocks(name, blocks, &Item::default(), all);
        let types: Vec<usize> = types.iter().map(add).collect();
        self.record(&types)
    }

    fn identity(&mut self, type_name: &str, identity: &Item) -> usize {
        let mut members = Vec::new();
        for (name, part) in &identity.attributes {
            let shape = self.shape(&part.of, 0);
            let flags = flag::ATTRIBUTE | when(part.required_for_import, flag::REQUIRED);
            members.push(self.plain_member(name, flags, shape));
        }
        let body = self.record(&members);
        self.plain_member(type_name, 0, Shape::of_leaf(body))
    }

    fn body(&mut self, body: &Item, all: &Schemas) -> Shape {
        let mut members = BTreeMap::new();
        for (name, attribute) in &body.attributes {
            members.insert(name, self.attribute(name, attribute, body, all));
        }
        for (name, blocks) in &body.block_types {
            members.insert(name, self.blocks(name, blocks, body, all));
        }
        Shape::of_leaf(self.record(&members.into_values().collect::<Vec<_>>()))
    }

    fn blocks(&mut self, name: &str, blocks: &Blocks, parent: &Item, all: &Schemas) -> usize {
        let shape = self
            .within(name, |writer| writer.body(&blocks.block, all))
            .inside(&blocks.nesting_mode);
        let is_single = shape.layers == 0;
        let max_blocks = if is_single { 1 } else { u16::try_from(blocks.max_items).unwrap_or(0) };

        let record = MemberRecord {
            flags: flag::BLOCK | status(&blocks.block),
            shape,
            max_blocks: max_blocks.into(),
            min_blocks: blocks.min_items.into(),
            replacement: self.text(replacement::find(name, &blocks.block, parent, all)),
            ..MemberRecord::default()
        };
        self.member(name, record)
    }

    fn attribute(&mut self, name: &str, item: &Item, parent: &Item, all: &Schemas) -> usize {
        let shape = self.within(name, |writer| match &item.nested_type {
            Some(nested) => writer.body(nested, all).inside(&nested.nesting_mode),
            None => writer.shape(&item.of, when(item.is_new, flag::NEW)),
        });
        let replacement = replacement::find(name, item, parent, all);

        let flags = forms(&item.of)
            | when(item.required, flag::REQUIRED)
            | when(item.computed, flag::COMPUTED)
            | when(item.computed && !item.optional && !item.required, flag::READ_ONLY)
            | when(item.sensitive, flag::SENSITIVE)
            | when(item.write_only, flag::WRITE_ONLY)
            | when(item.is_cut_off, flag::BLOCK)
            | status(item);
        let replacement = self.text(replacement);
        self.member(name, MemberRecord { flags, shape, replacement, ..MemberRecord::default() })
    }

    /// Adds a type: a word, `[COLLECTION, ELEMENT]` or `["object", FIELDS, OPTIONAL_NAMES]`. Tuples, and
    /// types that later versions add, accept anything. All fields get the `shared` flags.
    fn shape(&mut self, of: &Value, shared: u32) -> Shape {
        match (of[0].as_str(), &of[1]) {
            (Some("object"), Value::Object(fields)) => {
                let optional_names = of[2].as_array().map_or(&[][..], Vec::as_slice);
                let mut members = BTreeMap::new();
                for (name, field) in fields {
                    let is_optional = optional_names.iter().any(|optional| optional == name);
                    let flags = shared | forms(field) | when(!is_optional, flag::FIELD);
                    let shape = self.within(name, |writer| writer.shape(field, shared));
                    members.insert(name, self.plain_member(name, flags, shape));
                }
                Shape::of_leaf(self.record(&members.into_values().collect::<Vec<_>>()))
            }
            (Some(layer), element) if LAYERS.contains(&layer) => {
                self.shape(element, shared).inside(layer)
            }
            _ => LEAVES.iter().position(|leaf| of == leaf).map_or(Shape::ANY, Shape::of_leaf),
        }
    }

    /// Adds a function as a body that contains its result and then its parameters.
    fn function(&mut self, name: &str, function: &Function) -> usize {
        let result = self.shape(&function.return_type, 0);
        let mut members = vec![self.plain_member("", 0, result)];
        for parameter in &function.parameters {
            members.push(self.parameter(parameter, 0));
        }
        if let Some(parameter) = &function.variadic_parameter {
            members.push(self.parameter(parameter, flag::VARIADIC));
        }
        let body = self.record(&members);
        self.plain_member(name, 0, Shape::of_leaf(body))
    }

    fn parameter(&mut self, parameter: &Item, flags: u32) -> usize {
        let shape = self.shape(&parameter.of, 0);
        self.plain_member(&parameter.name, flags, shape)
    }
}

/// Returns how an attribute of a type can be written: a list or set of objects also as blocks.
fn forms(of: &Value) -> u32 {
    flag::ATTRIBUTE | when((of[0] == "list" || of[0] == "set") && of[1][0] == "object", flag::BLOCK)
}
