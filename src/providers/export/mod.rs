//! Conversion of the output of `terraform providers schema -json` to [stored facts](super::format).

mod document;
mod entries;
mod error;
mod replacement;

pub(crate) use error::InvalidExport;

use super::format::{LAYERS, LEAVES, MemberRecord, StoredType, WORD, address, flag};
use document::{BlockExport, ByName, ExportDocument, FunctionExport, ItemExport, ProviderExport};
use entries::EntryBuffer;
use replacement::find_replacement;
use serde_json::Value;
use std::collections::BTreeMap;

/// The keys of the rules for which members are set, and for the number of blocks or elements.
const BODY_RULES: [&str; 6] =
    ["at_least_one", "conflicts", "count", "exactly_one", "is_required", "requires"];

/// The learned rules of one member, by their keys.
type RuleFields = ByName<Value>;

/// The learned rules of a provider: by the kind of a definition, by its name, and by the path of a member.
type LearnedRules = ByName<ByName<ByName<RuleFields>>>;

/// Writer of stored facts. Most of its methods add an entry, and return its offset.
pub(super) struct SchemaWriter {
    entries: EntryBuffer,
    providers: Vec<PendingProvider>,
    /// The rules for the current export.
    rules: LearnedRules,
    /// The kind of the current definition, its name, and the names of the members around the current member.
    path: Vec<String>,
}

/// A provider whose definitions are written, but whose own record is not.
struct PendingProvider {
    address: String,
    version: String,
    /// The numbers of its record from the first body on.
    numbers: Vec<usize>,
}

impl SchemaWriter {
    pub(super) fn new() -> Self {
        Self {
            entries: EntryBuffer::new(),
            providers: Vec::new(),
            rules: LearnedRules::new(),
            path: Vec::new(),
        }
    }

    /// Adds the providers of an export. `version` is empty if it is not known. `rules` are the rules that
    /// were learned from its only provider, if any.
    pub(super) fn add_export(
        &mut self,
        json: &str,
        version: &str,
        rules: Option<&str>,
    ) -> Result<(), InvalidExport> {
        self.rules = serde_json::from_str(rules.unwrap_or("{}"))?;

        for (source, provider) in &ExportDocument::parse(json)?.provider_schemas {
            let numbers = self.add_provider(provider);
            self.providers.push(PendingProvider {
                address: address(source),
                version: version.to_owned(),
                numbers,
            });
        }
        Ok(())
    }

    /// Adds the records of the providers, and returns the data.
    pub(super) fn finish(mut self) -> Result<Vec<u8>, InvalidExport> {
        // Each run reads all these records. Next to each other, they only take one or two pages of memory.
        let mut offsets = Vec::new();
        for PendingProvider { address, version, numbers } in self.providers {
            let mut record = vec![self.entries.add_text(&address), self.entries.add_text(&version)];
            record.extend(numbers);
            offsets.push(self.entries.add_record(&record));
        }

        let list_offset = self.entries.add_record(&offsets);
        self.entries.finish(list_offset)
    }

    /// Adds the definitions of a provider, and returns the numbers of its record from the first body on.
    fn add_provider(&mut self, provider: &ProviderExport) -> Vec<usize> {
        vec![
            self.add_types("resource", &provider.resources, provider),
            self.add_types("data", &provider.data, provider),
            self.add_types("ephemeral", &provider.ephemeral, provider),
            self.add_configuration(provider),
            self.add_each(&provider.functions, Self::add_function),
            self.add_types("action", &provider.actions, provider),
            self.add_types("list", &provider.lists, provider),
            self.add_each(&provider.identities, Self::add_identity),
            usize::from(provider.is_from_bindings),
        ]
    }

    /// Adds a body with one member for each of the `definitions`.
    fn add_each<T>(
        &mut self,
        definitions: &ByName<T>,
        add: impl Fn(&mut Self, &str, &T) -> usize,
    ) -> usize {
        let members: Vec<_> =
            definitions.iter().map(|(name, definition)| add(self, name, definition)).collect();
        self.entries.add_record(&members)
    }

    /// Adds the definitions of one `kind` of top-level blocks.
    fn add_types(
        &mut self,
        kind: &str,
        types: &ByName<BlockExport>,
        provider: &ProviderExport,
    ) -> usize {
        let add_type = |writer: &mut Self, name: &str, block: &BlockExport| {
            writer.add_block(name, block, &ItemExport::default(), provider)
        };
        self.within(kind, |writer| writer.add_each(types, add_type))
    }

    /// Adds a body whose only member is the definition of the `provider` block.
    fn add_configuration(&mut self, provider: &ProviderExport) -> usize {
        let Some(block) = &provider.provider else { return self.entries.add_record(&[]) };

        let definition = self.add_block("", block, &ItemExport::default(), provider);
        self.entries.add_record(&[definition])
    }

    /// Adds a function as a body that contains its result and then its parameters.
    fn add_function(&mut self, name: &str, function: &FunctionExport) -> usize {
        let mut members = vec![self.add_typed_member("", 0, &function.return_type)];
        for parameter in &function.parameters {
            members.push(self.add_typed_member(&parameter.name, 0, &parameter.value_type));
        }
        if let Some(parameter) = &function.variadic_parameter {
            let flags = flag::VARIADIC;
            members.push(self.add_typed_member(&parameter.name, flags, &parameter.value_type));
        }

        let body = self.entries.add_record(&members);
        self.add_plain_member(name, 0, StoredType::of_leaf(body))
    }

    fn add_identity(&mut self, type_name: &str, identity: &ItemExport) -> usize {
        let mut members = Vec::new();
        for (name, attribute) in &identity.attributes {
            let flags = flag::ATTRIBUTE | flag_if(attribute.required_for_import, flag::REQUIRED);
            members.push(self.add_typed_member(name, flags, &attribute.value_type));
        }

        let body = self.entries.add_record(&members);
        self.add_plain_member(type_name, 0, StoredType::of_leaf(body))
    }

    /// Adds a type of blocks in `parent`, or a whole definition.
    fn add_block(
        &mut self,
        name: &str,
        block_type: &BlockExport,
        parent: &ItemExport,
        provider: &ProviderExport,
    ) -> usize {
        let BlockExport { block, nesting_mode, min_items, max_items } = block_type;
        let shape =
            self.within(name, |writer| writer.add_body(block, provider)).inside(nesting_mode);

        // A very large limit is stored as 0, which stands for no limit.
        let is_single = shape.layers == 0;
        let max_blocks = if is_single { 1 } else { u16::try_from(*max_items).unwrap_or(0) };

        let replacement = find_replacement(name, block, parent, provider);
        let record = MemberRecord {
            flags: flag::BLOCK | common_flags(block),
            shape,
            max_blocks: usize::from(max_blocks),
            min_blocks: usize::from(*min_items),
            replacement: self.entries.add_text(replacement.unwrap_or_default()),
            ..MemberRecord::default()
        };
        self.add_member(name, record)
    }

    /// Adds the attributes and the nested blocks of a block or of a nested type.
    fn add_body(&mut self, body: &ItemExport, provider: &ProviderExport) -> StoredType {
        let mut members = BTreeMap::new();
        for (name, attribute) in &body.attributes {
            members.insert(name, self.add_attribute(name, attribute, body, provider));
        }
        for (name, block_type) in &body.block_types {
            members.insert(name, self.add_block(name, block_type, body, provider));
        }
        self.add_object(members)
    }

    fn add_attribute(
        &mut self,
        name: &str,
        attribute: &ItemExport,
        parent: &ItemExport,
        provider: &ProviderExport,
    ) -> usize {
        let shape = self.within(name, |writer| match &attribute.nested_type {
            Some(nested) => writer.add_body(nested, provider).inside(&nested.nesting_mode),
            None => writer.add_type(&attribute.value_type, flag_if(attribute.is_new, flag::NEW)),
        });

        let replacement = find_replacement(name, attribute, parent, provider);
        let record = MemberRecord {
            flags: attribute_flags(attribute),
            shape,
            replacement: self.entries.add_text(replacement.unwrap_or_default()),
            ..MemberRecord::default()
        };
        self.add_member(name, record)
    }

    /// Adds a type in JSON. All fields of its objects get the `field_flags`.
    fn add_type(&mut self, json: &Value, field_flags: u32) -> StoredType {
        match (json[0].as_str(), &json[1]) {
            // ["object", {"name": "string", "port": "number"}, ["port"]]
            (Some("object"), Value::Object(fields)) => {
                let optional_names = json[2].as_array().map_or(&[][..], Vec::as_slice);

                let mut members = BTreeMap::new();
                for (name, field) in fields {
                    let is_required = optional_names.iter().all(|optional| optional != name);
                    let flags =
                        field_flags | syntax_flags(field) | flag_if(is_required, flag::FIELD);
                    let shape = self.within(name, |writer| writer.add_type(field, field_flags));
                    members.insert(name, self.add_plain_member(name, flags, shape));
                }
                self.add_object(members)
            }
            // ["list", "string"]
            (Some(collection), element) if LAYERS.contains(&collection) => {
                self.add_type(element, field_flags).inside(collection)
            }
            // "string"
            _ => match LEAVES.iter().position(|leaf| json == leaf) {
                Some(position) => StoredType::of_leaf(position),
                // Tuples, and the types that later versions add, accept anything.
                None => StoredType::ANY,
            },
        }
    }

    /// Adds the body with the members at these offsets, and returns it as a type.
    fn add_object(&mut self, members: BTreeMap<&String, usize>) -> StoredType {
        let sorted_members: Vec<_> = members.into_values().collect();
        StoredType::of_leaf(self.entries.add_record(&sorted_members))
    }

    /// Adds a member with a type in JSON, such as a parameter.
    fn add_typed_member(&mut self, name: &str, flags: u32, json_type: &Value) -> usize {
        let shape = self.add_type(json_type, 0);
        self.add_plain_member(name, flags, shape)
    }

    /// Adds a member that has only a name, flags and a type.
    fn add_plain_member(&mut self, name: &str, flags: u32, shape: StoredType) -> usize {
        self.add_member(name, MemberRecord { flags, shape, ..MemberRecord::default() })
    }

    /// Completes the record of a member with its name and its learned rules, and adds it.
    fn add_member(&mut self, name: &str, mut record: MemberRecord) -> usize {
        if let Some(rules) = self.rules_of(name) {
            if rules.contains_key("is_read_only") {
                record.flags |= flag::READ_ONLY | flag::ADDED_BY_SDK;
            } else {
                record.flags |= rule_flags(rules, record.flags);
                let json = Value::from_iter(rules.clone()).to_string();
                record.rules = self.entries.add_text(&json);
            }
        }

        record.name = self.entries.add_text(name);
        self.entries.add_record(&record.to_numbers())
    }

    /// Returns the rules of a member of the current body, or of a definition.
    fn rules_of(&self, name: &str) -> Option<&RuleFields> {
        let (kind, parents) = self.path.split_first()?;
        let definitions = self.rules.get(kind)?;

        let names: Vec<&str> = parents.iter().map(String::as_str).chain([name]).collect();
        let (definition, member_path) = names.split_first()?;
        definitions.get(*definition)?.get(&member_path.join("."))
    }

    /// Runs `add` with `name` at the end of the current path.
    fn within<T>(&mut self, name: &str, add: impl FnOnce(&mut Self) -> T) -> T {
        self.path.push(name.to_owned());
        let added = add(self);
        self.path.pop();
        added
    }
}

fn flag_if(condition: bool, flags: u32) -> u32 {
    if condition { flags } else { 0 }
}

/// Returns the flags that both attributes and blocks can have.
fn common_flags(item: &ItemExport) -> u32 {
    flag_if(item.deprecated, flag::DEPRECATED)
        | flag_if(item.is_new, flag::NEW)
        | flag_if(item.is_inherited, flag::INHERITED)
}

fn attribute_flags(attribute: &ItemExport) -> u32 {
    let is_read_only = attribute.computed && !attribute.optional && !attribute.required;

    common_flags(attribute)
        | syntax_flags(&attribute.value_type)
        | flag_if(attribute.required, flag::REQUIRED)
        | flag_if(attribute.computed, flag::COMPUTED)
        | flag_if(is_read_only, flag::READ_ONLY)
        | flag_if(attribute.sensitive, flag::SENSITIVE)
        | flag_if(attribute.write_only, flag::WRITE_ONLY)
        | flag_if(attribute.is_cut_off, flag::BLOCK)
}

/// Returns the flags for how an attribute of a type can be written. A list or a set of objects can also be blocks.
fn syntax_flags(json_type: &Value) -> u32 {
    let is_list_or_set = json_type[0] == "list" || json_type[0] == "set";
    let has_objects = json_type[1][0] == "object";
    flag::ATTRIBUTE | flag_if(is_list_or_set && has_objects, flag::BLOCK)
}

/// Returns the flags for the kinds of `rules` that a member has.
fn rule_flags(rules: &RuleFields, member_flags: u32) -> u32 {
    let is_body_rule = |key: &String| BODY_RULES.contains(&key.as_str());
    let has_body_rules = rules.keys().any(is_body_rule);

    // The number of elements of an attribute is a property of its value.
    let counts_elements = rules.contains_key("count") && member_flags & flag::ATTRIBUTE != 0;
    let has_value_rules = counts_elements || !rules.keys().all(is_body_rule);

    flag_if(has_body_rules, flag::BODY_RULES) | flag_if(has_value_rules, flag::VALUE_RULES)
}
