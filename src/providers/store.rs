//! Reading of [stored facts](super::format). A definition is decoded when it is first used.

use super::DefinitionKind;
use super::export::{InvalidExport, SchemaWriter};
use super::format::{MemberRecord, WORD, provider_field};
use super::member::{MemberBody, MemberLeaf, SchemaMember};
use super::rules::LazyRules;
use crate::semantic::types::{CollectionKind, Type};
use crate::sync::lock;
use crate::version::Version;
use foldhash::HashMap;
use std::borrow::Cow;
use std::sync::{Arc, Mutex};

/// The stored facts of one version of a provider.
#[derive(Clone)]
pub(super) struct StoredRelease {
    store: Arc<SchemaStore>,
    /// The offset of the record of the provider.
    offset: usize,
}

impl StoredRelease {
    /// Returns the providers in data that a [`SchemaWriter`] has written.
    pub(super) fn read_all(bytes: Cow<'static, [u8]>) -> Vec<Self> {
        let store = Arc::new(SchemaStore { bytes, decoded: Mutex::default() });
        let list_offset = store.bytes.last_chunk().copied().map_or(0, decode_number);

        store
            .record(list_offset)
            .iter()
            .map(|&word| Self { store: Arc::clone(&store), offset: decode_number(word) })
            .collect()
    }

    /// Returns the providers in the output of `terraform providers schema -json`.
    pub(super) fn from_export(json: &str) -> Result<Vec<Self>, InvalidExport> {
        let mut writer = SchemaWriter::new();
        writer.add_export(json, "", None)?;
        Ok(Self::read_all(writer.finish()?.into()))
    }

    /// Returns the version, which only a built-in release has.
    pub(super) fn version(&self) -> Option<Version> {
        Version::parse(self.store.text(self.field(provider_field::VERSION)))
    }

    pub(super) fn address(&self) -> &str {
        self.store.text(self.field(provider_field::ADDRESS))
    }

    pub(super) fn is_from_bindings(&self) -> bool {
        self.field(provider_field::IS_FROM_BINDINGS) != 0
    }

    pub(super) fn names(&self, kind: DefinitionKind) -> impl Iterator<Item = &str> {
        let names =
            self.definitions(kind).iter().map(|&definition| self.definition_name(definition));
        names.flat_map(str::from_utf8)
    }

    pub(super) fn get(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        let definitions = self.definitions(kind);
        let index = definitions
            .binary_search_by(|&definition| self.definition_name(definition).cmp(name.as_bytes()))
            .ok()?;

        let mut decoded = lock(&self.store.decoded);
        Some(self.store.decode_member(decode_number(definitions[index]), &mut decoded))
    }

    fn field(&self, index: usize) -> usize {
        self.store.field(self.offset, index)
    }

    /// Returns the offsets of the definitions of a kind, sorted by their names.
    fn definitions(&self, kind: DefinitionKind) -> &[Word] {
        self.store.record(self.field(provider_field::FIRST_BODY + kind as usize))
    }

    /// Returns the name as bytes, since a search need not validate each name that it compares.
    fn definition_name(&self, definition: Word) -> &[u8] {
        // The name is the first field of a member.
        self.store.entry(self.store.field(decode_number(definition), 0))
    }
}

/// The bytes of a stored number.
type Word = [u8; WORD];

fn decode_number([low, middle, high]: Word) -> usize {
    u32::from_le_bytes([low, middle, high, 0]) as usize
}

/// The data of some releases, which share their equal entries.
struct SchemaStore {
    bytes: Cow<'static, [u8]>,
    decoded: Mutex<DecodedEntries>,
}

/// The members, bodies and rules that have been decoded so far, by their offsets.
#[derive(Default)]
struct DecodedEntries {
    members: HashMap<usize, Arc<SchemaMember>>,
    bodies: HashMap<usize, Arc<MemberBody>>,
    rules: HashMap<usize, Arc<LazyRules>>,
}

impl SchemaStore {
    /// Returns the content of the entry at an offset, without its length.
    fn entry(&self, offset: usize) -> &[u8] {
        match self.bytes[offset..].split_first_chunk() {
            Some((length, rest)) => &rest[..decode_number(*length)],
            None => &[],
        }
    }

    fn text(&self, offset: usize) -> &str {
        str::from_utf8(self.entry(offset)).unwrap_or_default()
    }

    fn record(&self, offset: usize) -> &[Word] {
        self.entry(offset).as_chunks().0
    }

    /// Returns a number in the record at an offset. The numbers after the end of a record are 0.
    fn field(&self, offset: usize, index: usize) -> usize {
        self.record(offset).get(index).copied().map_or(0, decode_number)
    }

    fn decode_member(&self, offset: usize, decoded: &mut DecodedEntries) -> Arc<SchemaMember> {
        if let Some(member) = decoded.members.get(&offset) {
            return Arc::clone(member);
        }

        let record =
            MemberRecord::from_numbers(std::array::from_fn(|index| self.field(offset, index)));

        // These lists are in the order of `LAYERS` and `LEAVES`.
        let collections = [CollectionKind::List, CollectionKind::Set, CollectionKind::Map];
        let primitives = [Type::UNKNOWN, Type::STRING, Type::NUMBER, Type::BOOL];

        let layers = record.shape.layer_positions().map(|position| collections[position]).collect();
        let leaf = match primitives.get(record.shape.leaf) {
            Some(primitive) => MemberLeaf::Value(primitive.clone()),
            None => MemberLeaf::Object(self.decode_body(record.shape.leaf, decoded)),
        };

        let member = Arc::new(SchemaMember {
            name: self.text(record.name).into(),
            flags: record.flags,
            layers,
            leaf,
            min: record.min_blocks,
            max: non_zero(record.max_blocks),
            replacement: non_zero(record.replacement).map(|offset| self.text(offset).into()),
            rules: non_zero(record.rules).map(|offset| self.decode_rules(offset, decoded)),
            newest: None,
        });
        decoded.members.insert(offset, Arc::clone(&member));
        member
    }

    fn decode_body(&self, offset: usize, decoded: &mut DecodedEntries) -> Arc<MemberBody> {
        if let Some(body) = decoded.bodies.get(&offset) {
            return Arc::clone(body);
        }

        let members = self
            .record(offset)
            .iter()
            .map(|&member| self.decode_member(decode_number(member), decoded))
            .collect();

        let body = Arc::new(MemberBody::new(members));
        decoded.bodies.insert(offset, Arc::clone(&body));
        body
    }

    fn decode_rules(&self, offset: usize, decoded: &mut DecodedEntries) -> Arc<LazyRules> {
        let rules = decoded
            .rules
            .entry(offset)
            .or_insert_with(|| Arc::new(LazyRules::new(self.text(offset))));
        Arc::clone(rules)
    }
}

/// Returns a field of a record, in which 0 stands for none.
fn non_zero(number: usize) -> Option<usize> {
    (number != 0).then_some(number)
}
