//! Reading of [stored facts](super::format). A definition is decoded when it is first used.

use super::Kind;
use super::format::{MemberRecord, WORD, provider_field};
use super::member::{Body, Leaf, Member};
use super::rules::LazyRules;
use crate::types::{Collection, Type};
use crate::version::Version;
use foldhash::HashMap;
use std::borrow::Cow;
use std::sync::{Arc, Mutex, PoisonError};

/// Decoded members, bodies and rules, by their offsets.
#[derive(Default)]
struct Decoded {
    members: HashMap<usize, Arc<Member>>,
    bodies: HashMap<usize, Arc<Body>>,
    rules: HashMap<usize, Arc<LazyRules>>,
}

struct Store {
    bytes: Cow<'static, [u8]>,
    decoded: Mutex<Decoded>,
}

fn number([low, middle, high]: [u8; WORD]) -> usize {
    u32::from_le_bytes([low, middle, high, 0]) as usize
}

impl Store {
    fn entry(&self, offset: usize) -> &[u8] {
        let parts = self.bytes[offset..].split_first_chunk();
        parts.map_or(&[], |(length, rest)| &rest[..number(*length)])
    }

    fn text(&self, offset: usize) -> &str {
        str::from_utf8(self.entry(offset)).unwrap_or_default()
    }

    fn record(&self, offset: usize) -> &[[u8; WORD]] {
        self.entry(offset).as_chunks().0
    }

    fn field(&self, offset: usize, at: usize) -> usize {
        self.record(offset).get(at).copied().map_or(0, number)
    }

    fn member(&self, offset: usize, decoded: &mut Decoded) -> Arc<Member> {
        if let Some(member) = decoded.members.get(&offset) {
            return Arc::clone(member);
        }

        let record = MemberRecord::from_numbers(std::array::from_fn(|at| self.field(offset, at)));
        let collections = [Collection::List, Collection::Set, Collection::Map];
        let primitives = [Type::UNKNOWN, Type::STRING, Type::NUMBER, Type::BOOL];
        let member = Arc::new(Member {
            name: self.text(record.name).into(),
            flags: record.flags,
            layers: record.shape.layer_positions().map(|position| collections[position]).collect(),
            leaf: match primitives.get(record.shape.leaf) {
                Some(of) => Leaf::Value(of.clone()),
                None => Leaf::Object(self.body(record.shape.leaf, decoded)),
            },
            min: record.min_blocks,
            max: (record.max_blocks > 0).then_some(record.max_blocks),
            replacement: (record.replacement > 0).then(|| self.text(record.replacement).into()),
            newest: None,
            rules: (record.rules > 0).then(|| {
                let rules = || Arc::new(LazyRules::new(self.text(record.rules)));
                Arc::clone(decoded.rules.entry(record.rules).or_insert_with(rules))
            }),
        });

        decoded.members.insert(offset, Arc::clone(&member));
        member
    }

    fn body(&self, offset: usize, decoded: &mut Decoded) -> Arc<Body> {
        if let Some(body) = decoded.bodies.get(&offset) {
            return Arc::clone(body);
        }

        let members =
            self.record(offset).iter().map(|member| self.member(number(*member), decoded));
        let body = Arc::new(Body::new(members.collect()));
        decoded.bodies.insert(offset, Arc::clone(&body));
        body
    }
}

/// The stored facts of one version of a provider.
#[derive(Clone)]
pub(super) struct Stored {
    store: Arc<Store>,
    offset: usize,
}

impl Stored {
    /// Returns the providers in data that [`super::export::Writer`] has written.
    pub(super) fn all(bytes: Cow<'static, [u8]>) -> Vec<Self> {
        let store = Arc::new(Store { bytes, decoded: Mutex::default() });
        let root = store.bytes.last_chunk().copied().map_or(0, number);
        let offsets = store.record(root).iter().copied().map(number);
        offsets.map(|offset| Self { store: Arc::clone(&store), offset }).collect()
    }

    /// Returns the version, which an export does not contain.
    pub(super) fn version(&self) -> Option<Version> {
        Version::parse(self.store.text(self.store.field(self.offset, provider_field::VERSION)))
    }

    pub(super) fn address(&self) -> &str {
        self.store.text(self.store.field(self.offset, provider_field::ADDRESS))
    }

    pub(super) fn is_from_bindings(&self) -> bool {
        self.store.field(self.offset, provider_field::IS_FROM_BINDINGS) != 0
    }

    fn definitions(&self, kind: Kind) -> &[[u8; WORD]] {
        self.store.record(self.store.field(self.offset, provider_field::FIRST_BODY + kind as usize))
    }

    fn name(&self, definition: [u8; WORD]) -> &str {
        self.store.text(self.store.field(number(definition), 0))
    }

    pub(super) fn names(&self, kind: Kind) -> impl Iterator<Item = &str> {
        self.definitions(kind).iter().map(|definition| self.name(*definition))
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        let all = self.definitions(kind);
        let at = all.binary_search_by(|definition| self.name(*definition).cmp(name)).ok()?;
        let mut decoded = self.store.decoded.lock().unwrap_or_else(PoisonError::into_inner);
        Some(self.store.member(number(all[at]), &mut decoded))
    }
}
