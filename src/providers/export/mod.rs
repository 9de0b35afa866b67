//! Conversion of the output of `terraform providers schema -json` to [stored facts](super::format).
//!
//! That output is called an *export*. A *definition* is a top-level type, such as `aws_instance`, and its *members*
//! are its attributes and nested blocks. An entry refers to its parts by their offsets, so the parts are written
//! first. The [rules that were learned](learned_rules) from the provider are added to the members on the way.

mod document;
mod entries;
mod error;
mod learned_rules;
mod replacement;

pub(crate) use error::InvalidExport;

use super::format::{Flags, LAYERS, LEAVES, MemberRecord, StoredType, WORD, address};
use document::{BlockExport, ByName, ExportDocument, FunctionExport, ItemExport, ProviderExport};
use entries::EntryBuffer;
use learned_rules::{LearnedRules, RuleFields, RuleScope};
use replacement::find_replacement;
use serde_json::Value;
use std::collections::BTreeMap;

/// The keys of the rules for which members are set, and for the number of blocks or elements.
const BODY_RULES: [&str; 6] =
    ["at_least_one", "conflicts", "count", "exactly_one", "is_required", "requires"];

/// Writer of stored facts. Most of its methods add an entry, and return its offset.
pub(super) struct SchemaWriter {
    entries: EntryBuffer,
    providers: Vec<PendingProvider>,
}

/// A provider whose definitions are written, but whose own record is not.
struct PendingProvider {
    address: String,
    version: String,
    /// The offset of the body with the definitions of each kind, in the order of the record.
    bodies: [usize; 8],
    is_from_bindings: bool,
}

impl SchemaWriter {
    pub(super) fn new() -> Self {
        Self { entries: EntryBuffer::new(), providers: Vec::new() }
    }

    /// Adds the providers of an export. `version` is empty if it is not known. `rules` are the rules that
    /// were learned from its only provider, if any.
    pub(super) fn add_export(
        &mut self,
        json: &str,
        version: &str,
        rules: Option<&str>,
    ) -> Result<(), InvalidExport> {
        let rules: LearnedRules = serde_json::from_str(rules.unwrap_or("{}"))?;

        for (source, provider) in &ExportDocument::parse(json)?.provider_schemas {
            let bodies = self.add_definitions(provider, &rules);
            self.providers.push(PendingProvider {
                address: address(source),
                version: version.to_owned(),
                bodies,
                is_from_bindings: provider.is_from_bindings,
            });
        }
        Ok(())
    }

    /// Adds the records of the providers, and returns the data.
    pub(super) fn finish(mut self) -> Result<Vec<u8>, InvalidExport> {
        // Each run reads all these records. Next to each other, they only take one or two pages of memory.
        let mut offsets = Vec::new();
        for PendingProvider { address, version, bodies, is_from_bindings } in self.providers {
            let mut record = vec![self.entries.add_text(&address), self.entries.add_text(&version)];
            record.extend(bodies);
            record.push(usize::from(is_from_bindings));
            offsets.push(self.entries.add_record(&record));
        }

        let list_offset = self.entries.add_record(&offsets);
        self.entries.finish(list_offset)
    }

    /// Adds the definitions of a provider, and returns the offset of the body for each kind.
    fn add_definitions(&mut self, provider: &ProviderExport, rules: &LearnedRules) -> [usize; 8] {
        let scope = |kind| RuleScope::of_kind(rules, kind);
        [
            self.add_types(&provider.resources, provider, &scope("resource")),
            self.add_types(&provider.data, provider, &scope("data")),
            self.add_types(&provider.ephemeral, provider, &scope("ephemeral")),
            self.add_configuration(provider),
            self.add_each(&provider.functions, Self::add_function),
            self.add_types(&provider.actions, provider, &scope("action")),
            self.add_types(&provider.lists, provider, &scope("list")),
            self.add_each(&provider.identities, Self::add_identity),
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

    /// Adds the definitions of one kind of top-level blocks.
    fn add_types(
        &mut self,
        types: &ByName<BlockExport>,
        provider: &ProviderExport,
        scope: &RuleScope<'_>,
    ) -> usize {
        let no_parent = ItemExport::default();
        self.add_each(types, |writer, name, block| {
            writer.add_block(name, block, &no_parent, provider, scope)
        })
    }

    /// Adds a body whose only member is the definition of the `provider` block.
    fn add_configuration(&mut self, provider: &ProviderExport) -> usize {
        let Some(block) = &provider.provider else { return self.entries.add_record(&[]) };

        // The definition has no name, no parent and no learned rules.
        let definition =
            self.add_block("", block, &ItemExport::default(), provider, &RuleScope::Empty);
        self.entries.add_record(&[definition])
    }

    /// Adds a function as a body that contains its result and then its parameters.
    fn add_function(&mut self, name: &str, function: &FunctionExport) -> usize {
        let mut members = vec![self.add_typed_member("", Flags::empty(), &function.return_type)];
        for parameter in &function.parameters {
            members.push(self.add_typed_member(
                &parameter.name,
                Flags::empty(),
                &parameter.value_type,
            ));
        }
        if let Some(parameter) = &function.variadic_parameter {
            let flags = Flags::VARIADIC;
            members.push(self.add_typed_member(&parameter.name, flags, &parameter.value_type));
        }

        let body = self.entries.add_record(&members);
        self.add_plain_member(name, Flags::empty(), StoredType::of_leaf(body))
    }

    fn add_identity(&mut self, type_name: &str, identity: &ItemExport) -> usize {
        let mut members = Vec::new();
        for (name, attribute) in &identity.attributes {
            let flags = Flags::ATTRIBUTE | flag_if(attribute.required_for_import, Flags::REQUIRED);
            members.push(self.add_typed_member(name, flags, &attribute.value_type));
        }

        let body = self.entries.add_record(&members);
        self.add_plain_member(type_name, Flags::empty(), StoredType::of_leaf(body))
    }

    /// Adds a type of blocks in `parent`, or a whole definition.
    fn add_block(
        &mut self,
        name: &str,
        block_type: &BlockExport,
        parent: &ItemExport,
        provider: &ProviderExport,
        scope: &RuleScope<'_>,
    ) -> usize {
        let BlockExport { block, nesting_mode, min_items, max_items } = block_type;
        let shape = self.add_body(block, provider, &scope.inside(name)).inside(nesting_mode);

        // A very large limit is stored as 0, which stands for no limit.
        let is_single = shape.layers == 0;
        let max_blocks = if is_single { 1 } else { u16::try_from(*max_items).unwrap_or(0) };

        let replacement = find_replacement(name, block, parent, provider);
        let record = MemberRecord {
            flags: Flags::BLOCK | common_flags(block),
            shape,
            max_blocks: usize::from(max_blocks),
            min_blocks: usize::from(*min_items),
            replacement: self.entries.add_text(replacement.unwrap_or_default()),
            ..MemberRecord::default()
        };
        self.add_member(name, record, scope.rules_of(name))
    }

    /// Adds the attributes and the nested blocks of a block or of a nested type.
    fn add_body(
        &mut self,
        body: &ItemExport,
        provider: &ProviderExport,
        scope: &RuleScope<'_>,
    ) -> StoredType {
        let mut members = BTreeMap::new();
        for (name, attribute) in &body.attributes {
            members.insert(name, self.add_attribute(name, attribute, body, provider, scope));
        }
        for (name, block_type) in &body.block_types {
            members.insert(name, self.add_block(name, block_type, body, provider, scope));
        }
        self.add_object(members)
    }

    fn add_attribute(
        &mut self,
        name: &str,
        attribute: &ItemExport,
        parent: &ItemExport,
        provider: &ProviderExport,
        scope: &RuleScope<'_>,
    ) -> usize {
        let inner_scope = scope.inside(name);
        let shape = if let Some(nested) = &attribute.nested_type {
            self.add_body(nested, provider, &inner_scope).inside(&nested.nesting_mode)
        } else {
            self.add_type(
                &attribute.value_type,
                flag_if(attribute.is_new, Flags::NEW),
                &inner_scope,
            )
        };

        let replacement = find_replacement(name, attribute, parent, provider);
        let record = MemberRecord {
            flags: attribute_flags(attribute),
            shape,
            replacement: self.entries.add_text(replacement.unwrap_or_default()),
            ..MemberRecord::default()
        };
        self.add_member(name, record, scope.rules_of(name))
    }

    /// Adds a type in JSON. All fields of its objects get the `field_flags`.
    fn add_type(&mut self, json: &Value, field_flags: Flags, scope: &RuleScope<'_>) -> StoredType {
        match (json[0].as_str(), &json[1]) {
            // ["object", {"name": "string", "port": "number"}, ["port"]]
            (Some("object"), Value::Object(fields)) => {
                let optional_names = json[2].as_array().map_or(&[][..], Vec::as_slice);

                let mut members = BTreeMap::new();
                for (name, field) in fields {
                    let is_required = optional_names.iter().all(|optional| optional != name);
                    let flags =
                        field_flags | syntax_flags(field) | flag_if(is_required, Flags::FIELD);
                    let shape = self.add_type(field, field_flags, &scope.inside(name));
                    let record = MemberRecord { flags, shape, ..MemberRecord::default() };
                    members.insert(name, self.add_member(name, record, scope.rules_of(name)));
                }
                self.add_object(members)
            }
            // ["list", "string"]
            (Some(collection), element) if LAYERS.contains(&collection) => {
                self.add_type(element, field_flags, scope).inside(collection)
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
    fn add_typed_member(&mut self, name: &str, flags: Flags, json_type: &Value) -> usize {
        let shape = self.add_type(json_type, Flags::empty(), &RuleScope::Empty);
        self.add_plain_member(name, flags, shape)
    }

    /// Adds a member that has only a name, flags and a type.
    fn add_plain_member(&mut self, name: &str, flags: Flags, shape: StoredType) -> usize {
        self.add_member(name, MemberRecord { flags, shape, ..MemberRecord::default() }, None)
    }

    /// Completes the record of a member with its name and its learned rules, and adds it.
    fn add_member(
        &mut self,
        name: &str,
        mut record: MemberRecord,
        rules: Option<&RuleFields>,
    ) -> usize {
        if let Some(rules) = rules {
            if rules.contains_key("is_read_only") {
                record.flags |= Flags::READ_ONLY | Flags::ADDED_BY_SDK;
            } else {
                record.flags |= rule_flags(rules, record.flags);
                let json = Value::from_iter(rules.clone()).to_string();
                record.rules = self.entries.add_text(&json);
            }
        }

        record.name = self.entries.add_text(name);
        self.entries.add_record(&record.to_numbers())
    }
}

fn flag_if(condition: bool, flags: Flags) -> Flags {
    if condition { flags } else { Flags::empty() }
}

/// Returns the flags that both attributes and blocks can have.
fn common_flags(item: &ItemExport) -> Flags {
    flag_if(item.deprecated, Flags::DEPRECATED)
        | flag_if(item.is_new, Flags::NEW)
        | flag_if(item.is_inherited, Flags::INHERITED)
}

fn attribute_flags(attribute: &ItemExport) -> Flags {
    let is_read_only = attribute.computed && !attribute.optional && !attribute.required;

    common_flags(attribute)
        | syntax_flags(&attribute.value_type)
        | flag_if(attribute.required, Flags::REQUIRED)
        | flag_if(attribute.computed, Flags::COMPUTED)
        | flag_if(is_read_only, Flags::READ_ONLY)
        | flag_if(attribute.sensitive, Flags::SENSITIVE)
        | flag_if(attribute.write_only, Flags::WRITE_ONLY)
        | flag_if(attribute.is_cut_off, Flags::BLOCK)
}

/// Returns the flags for how an attribute of a type can be written. A list or a set of objects can also be blocks.
fn syntax_flags(json_type: &Value) -> Flags {
    let is_list_or_set = json_type[0] == "list" || json_type[0] == "set";
    let has_objects = json_type[1][0] == "object";
    Flags::ATTRIBUTE | flag_if(is_list_or_set && has_objects, Flags::BLOCK)
}

/// Returns the flags for the kinds of `rules` that a member has.
fn rule_flags(rules: &RuleFields, member_flags: Flags) -> Flags {
    let is_body_rule = |key: &String| BODY_RULES.contains(&key.as_str());
    let has_body_rules = rules.keys().any(is_body_rule);

    // The number of elements of an attribute is a property of its value.
    let counts_elements = rules.contains_key("count") && member_flags.intersects(Flags::ATTRIBUTE);
    let has_value_rules = counts_elements || !rules.keys().all(is_body_rule);

    flag_if(has_body_rules, Flags::BODY_RULES) | flag_if(has_value_rules, Flags::VALUE_RULES)
}
