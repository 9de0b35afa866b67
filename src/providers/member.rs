//! Attributes and blocks of providers, as types and as schema bodies.
//!
//! The type of a member is a *leaf* inside of any number of *layers*, which are collections. In
//! `list(map(object({ port = number })))`, the layers are a list and a map, and the leaf is an object. The *body* of
//! that leaf has the member `port`.
//!
//! A member has two types. Its *value* is the type of a reference to it, and its *constraint* is the type that an
//! assigned value is converted to.

use super::Flags;
use super::rules::{LazyRules, MemberRules};
use crate::schema::{self, BodyId, Item, Labels, Schema};
use crate::semantic::types::{CollectionKind, ObjectField, Type, TypeShape};
use crate::syntax::secret_names::is_named_like_secret;
use crate::text::compare_names;
use smol_str::SmolStr;
use std::sync::{Arc, OnceLock};

/// An attribute, a type of nested blocks, or a whole definition such as a resource type.
#[derive(Clone)]
pub(crate) struct SchemaMember {
    pub(crate) name: SmolStr,
    pub(super) flags: Flags,
    /// The collections around the leaf, starting with the outermost. A single block has none.
    pub(crate) layers: Box<[CollectionKind]>,
    pub(crate) leaf: MemberLeaf,
    /// Minimum number of blocks.
    pub(crate) min: usize,
    /// Maximum number of blocks.
    pub(crate) max: Option<usize>,
    /// What to use if it is deprecated: a sibling or a resource type.
    pub(crate) replacement: Option<Arc<str>>,
    pub(super) rules: Option<Arc<LazyRules>>,
    /// In the union of several major versions, the member of the newest version, if it has rules. These rules
    /// can be stricter than those of the union.
    pub(crate) newest: Option<Arc<Self>>,
}

/// The type of a member without the collections around it.
#[derive(Clone)]
pub(crate) enum MemberLeaf {
    /// A primitive or unknown type.
    Value(Type),
    Object(Arc<MemberBody>),
}

/// The members of a block or an object.
#[derive(Default)]
pub(crate) struct MemberBody {
    /// The members, sorted by name. For a function, the result and then the parameters.
    pub(crate) members: Vec<Arc<SchemaMember>>,
    /// The flags of all members at any depth.
    flags: Flags,
    /// The type of a reference to the object.
    value_type: OnceLock<Type>,
    /// The type that an assigned object is converted to.
    constraint: OnceLock<Type>,
    schema: OnceLock<(Schema, BodyId)>,
}

impl SchemaMember {
    /// Returns a definition that accepts anything.
    pub(super) fn unknown(name: &str) -> Self {
        Self {
            name: name.into(),
            flags: Flags::empty(),
            layers: Box::default(),
            leaf: MemberLeaf::Value(Type::UNKNOWN),
            min: 0,
            max: None,
            replacement: None,
            rules: None,
            newest: None,
        }
    }

    /// Checks whether it has any of these `flags`.
    pub(crate) fn is(&self, flags: Flags) -> bool {
        self.flags.intersects(flags)
    }

    /// Checks whether only bindings have it, which don't say what is sensitive, and its name suggests a secret.
    pub(crate) fn is_guessed_secret(&self) -> bool {
        self.is(Flags::NEW) && is_named_like_secret(&self.name)
    }

    /// Checks whether the provider only accepts ARNs for it.
    pub(crate) fn needs_arn(&self) -> bool {
        self.rules().is_some_and(|rules| rules.format == Some(super::StringFormat::Arn))
    }

    pub(crate) fn remove_flags(&mut self, flags: Flags) {
        self.flags.remove(flags);
    }

    /// Checks whether it or one of its parts has any of these flags.
    pub(crate) fn contains(&self, flags: Flags) -> bool {
        self.is(flags) || self.body().is_some_and(|body| body.flags.intersects(flags))
    }

    /// Checks whether it or its elements are numbers.
    pub(crate) fn is_number(&self) -> bool {
        matches!(&self.leaf, MemberLeaf::Value(leaf) if *leaf == Type::NUMBER)
    }

    pub(crate) fn rules(&self) -> Option<&MemberRules> {
        self.rules.as_deref().map(LazyRules::get)
    }

    pub(crate) fn body(&self) -> Option<&MemberBody> {
        if let MemberLeaf::Object(body) = &self.leaf { Some(body) } else { None }
    }

    pub(crate) fn members(&self) -> &[Arc<Self>] {
        self.body().map_or(&[], |body| &body.members)
    }

    /// Returns a member of its leaf.
    pub(crate) fn get(&self, name: &str) -> Option<&Arc<Self>> {
        self.body()?.get(name)
    }

    /// Returns the type that a reference to it has.
    pub(crate) fn value(&self) -> Type {
        self.type_in(&self.layers, MemberBody::value_type)
    }

    /// Returns the type that an assigned value is converted to.
    pub(crate) fn constraint(&self) -> Type {
        let constraint = self.type_in(&self.layers, MemberBody::constraint);

        // The elements of a collection of `any` would have to be of one type.
        if constraint.is_open() && !self.layers.is_empty() { Type::UNKNOWN } else { constraint }
    }

    /// Like [`Self::constraint`], but objects that have a part of any type are checked too, each on its own.
    pub(crate) fn constraint_for(&self, value: &Type) -> Type {
        match self.body() {
            Some(body) if body.constraint().is_open() => {
                self.constraint_of_part(value, &self.layers)
            }
            _ => self.constraint(),
        }
    }

    /// Returns the constraint for a part of a value that has these collections around its objects.
    fn constraint_of_part(&self, part: &Type, layers: &[CollectionKind]) -> Type {
        let general = self.type_in(layers, MemberBody::constraint);

        match (part.shape(), layers) {
            // `[{ … }, { … }]` for a list or a set.
            (TypeShape::Tuple(elements), [outer, inner @ ..]) if !outer.is_keyed() => {
                Type::tuple(elements.iter().map(|element| self.constraint_of_part(element, inner)))
            }
            // `{ a = { … }, b = { … } }` for a map.
            (TypeShape::Object(entries), [outer, inner @ ..]) if outer.is_keyed() => Type::object(
                entries
                    .iter()
                    .map(|entry| entry.with_value(self.constraint_of_part(&entry.value, inner))),
            ),
            // The object itself.
            (TypeShape::Object(_), []) => {
                let fields = general.fields().unwrap_or_default();
                Type::object(fields.iter().map(|field| self.constraint_of_field(field, part)))
            }
            _ => general,
        }
    }

    /// Adapts the constraint of a `field` to the value that it has in an `object`.
    fn constraint_of_field(&self, field: &ObjectField, object: &Type) -> ObjectField {
        if let Some(member) = self.get(&field.name)
            && let Some(value) = object.field(&field.name)
        {
            return ObjectField { value: member.constraint_for(value), ..field.clone() };
        }
        field.clone()
    }

    /// Returns the type of its leaf inside of the collections `layers`. `object_type` gives the type of a body.
    fn type_in(&self, layers: &[CollectionKind], object_type: fn(&MemberBody) -> &Type) -> Type {
        let leaf = match &self.leaf {
            MemberLeaf::Value(leaf) => leaf,
            MemberLeaf::Object(body) => object_type(body),
        };
        layers
            .iter()
            .rfold(leaf.clone().bounded(), |element, layer| Type::collection(*layer, element))
    }

    /// Returns its declaration as an attribute in a schema.
    fn attribute_schema(&self) -> schema::Attribute {
        schema::Attribute {
            name: self.name.to_string().into(),
            required: self.is(Flags::REQUIRED),
            value: schema::Value::Any,
            rules: None,
        }
    }

    /// Returns its declaration as a type of blocks in a schema.
    fn block_schema(&self, body: BodyId) -> schema::Block {
        // The key of a block in a map is its label.
        let label_count = usize::from(*self.layers == [CollectionKind::Map]);
        schema::Block {
            block_type: self.name.to_string().into(),
            labels: Labels::Exactly(label_count),
            min: self.min,
            max: self.max,
            mixed_with_previous: false,
            body,
            rules: None,
        }
    }
}

impl MemberBody {
    pub(super) fn new(members: Vec<Arc<SchemaMember>>) -> Self {
        let mut flags = Flags::empty();
        for member in &members {
            flags |= member.flags;
            if let Some(body) = member.body() {
                flags |= body.flags;
            }
        }
        Self { members, flags, ..Self::default() }
    }

    fn value_type(&self) -> &Type {
        self.value_type.get_or_init(|| {
            let fields = self
                .members
                .iter()
                .map(|member| ObjectField::new(member.name.clone(), member.value()));
            Type::object(fields).or_null()
        })
    }

    fn constraint(&self) -> &Type {
        self.constraint.get_or_init(|| {
            let fields = self.members.iter().map(|member| {
                let constraint = member.constraint();
                let is_optional = !member.is(Flags::REQUIRED | Flags::FIELD);
                let default = is_optional.then(|| constraint.null().into());
                ObjectField { name: member.name.clone(), value: constraint, default }
            });
            Type::object(fields).or_null()
        })
    }

    pub(crate) fn get(&self, name: &str) -> Option<&Arc<SchemaMember>> {
        let index =
            self.members.binary_search_by(|member| compare_names(&member.name, name)).ok()?;
        Some(&self.members[index])
    }

    /// Returns the schema of this level. The bodies of its blocks are open.
    pub(crate) fn schema(&self) -> &(Schema, BodyId) {
        self.schema.get_or_init(|| {
            let mut schema = Schema::default();
            let mut body = schema::Body::default();
            let open_body = schema.add(schema::Body { open: true, ..schema::Body::default() });

            for member in &self.members {
                if member.is(Flags::ATTRIBUTE) {
                    body.items.push(Item::Attribute(member.attribute_schema()));
                }
                if member.is(Flags::BLOCK) {
                    body.items.push(Item::Block(member.block_schema(open_body)));
                }
            }

            let id = schema.add(body);
            (schema, id)
        })
    }
}
