//! Attributes and blocks of providers, as types and as schema bodies.

use super::flag;
use super::rules::{LazyRules, Rules};
use crate::schema::{self, BodyId, Item, Labels, Schema};
use crate::text::compare_names;
use crate::types::{Collection, Field, Shape, Type};
use smol_str::SmolStr;
use std::sync::{Arc, OnceLock};

/// An attribute, a type of nested blocks, or a whole definition such as a resource type.
#[derive(Clone)]
pub(crate) struct Member {
    pub(crate) name: SmolStr,
    pub(super) flags: u32,
    /// The collections around the leaf, starting with the outermost. A single block has none.
    pub(crate) layers: Box<[Collection]>,
    pub(crate) leaf: Leaf,
    /// Minimum number of blocks.
    pub(crate) min: usize,
    /// Maximum number of blocks.
    pub(crate) max: Option<usize>,
    /// What to use if it is deprecated: a sibling or a resource type.
    pub(crate) replacement: Option<Arc<str>>,
    pub(super) rules: Option<Arc<LazyRules>>,
    /// In the union of several major versions, the member of the newest one if that has rules. They can be stricter.
    pub(crate) newest: Option<Arc<Self>>,
}

/// The type of a member without the collections around it.
#[derive(Clone)]
pub(crate) enum Leaf {
    /// A primitive or unknown type.
    Value(Type),
    Object(Arc<Body>),
}

/// The members of a block or an object.
#[derive(Default)]
pub(crate) struct Body {
    /// The members, sorted by name. For a function, the result and then the parameters.
    pub(crate) members: Vec<Arc<Member>>,
    /// The flags of all members at any depth.
    flags: u32,
    value: OnceLock<Type>,
    constraint: OnceLock<Type>,
    schema: OnceLock<(Schema, BodyId)>,
}

impl Member {
    /// Returns a definition that accepts anything.
    pub(super) fn unknown(name: &str) -> Self {
        Self {
            name: name.into(),
            flags: 0,
            layers: Box::default(),
            leaf: Leaf::Value(Type::UNKNOWN),
            min: 0,
            max: None,
            replacement: None,
            rules: None,
            newest: None,
        }
    }

    /// Checks whether it has any of these [flags](flag).
    pub(crate) fn is(&self, flags: u32) -> bool {
        self.flags & flags != 0
    }

    pub(crate) const fn remove_flags(&mut self, flags: u32) {
        self.flags &= !flags;
    }

    /// Checks whether it or one of its parts has any of these flags.
    pub(crate) fn contains(&self, flags: u32) -> bool {
        self.is(flags) || self.body().is_some_and(|body| body.flags & flags != 0)
    }

    /// Checks whether it or its elements are numbers.
    pub(crate) fn is_number(&self) -> bool {
        matches!(&self.leaf, Leaf::Value(of) if *of == Type::NUMBER)
    }

    pub(crate) fn rules(&self) -> Option<&Rules> {
        self.rules.as_deref().map(LazyRules::get)
    }

    pub(crate) fn body(&self) -> Option<&Body> {
        if let Leaf::Object(body) = &self.leaf { Some(body) } else { None }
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
        self.wrap(&self.layers, |body| {
            let fields =
                body.members.iter().map(|member| Field::new(member.name.clone(), member.value()));
            body.value.get_or_init(|| Type::object(fields).or_null())
        })
    }

    /// Returns the type that an assigned value is converted to.
    pub(crate) fn constraint(&self) -> Type {
        let of = self.wrap(&self.layers, Body::constraint);

        // The elements of a collection of `any` would have to be of one type.
        if of.is_open() && !self.layers.is_empty() { Type::UNKNOWN } else { of }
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
    fn constraint_of_part(&self, part: &Type, layers: &[Collection]) -> Type {
        let shared = self.wrap(layers, Body::constraint);
        match (part.shape(), layers) {
            (Shape::Tuple(items), [outer, inner @ ..]) if !outer.is_keyed() => {
                Type::tuple(items.iter().map(|item| self.constraint_of_part(item, inner)))
            }
            (Shape::Object(fields), [outer, inner @ ..]) if outer.is_keyed() => Type::object(
                fields.iter().map(|field| field.with(self.constraint_of_part(&field.of, inner))),
            ),
            (Shape::Object(_), []) => {
                Type::object(shared.fields().unwrap_or_default().iter().map(|field| {
                    match self.get(&field.name).zip(part.field(&field.name)) {
                        Some((member, value)) => {
                            Field { of: member.constraint_for(value), ..field.clone() }
                        }
                        None => field.clone(),
                    }
                }))
            }
            _ => shared,
        }
    }

    fn wrap(&self, layers: &[Collection], object: fn(&Body) -> &Type) -> Type {
        let leaf = match &self.leaf {
            Leaf::Value(of) => of,
            Leaf::Object(body) => object(body),
        };
        layers.iter().rfold(leaf.clone().bounded(), |of, kind| Type::collection(*kind, of))
    }
}

impl Body {
    pub(super) fn new(members: Vec<Arc<Member>>) -> Self {
        let flags = members
            .iter()
            .fold(0, |all, member| all | member.flags | member.body().map_or(0, |body| body.flags));
        Self { members, flags, ..Self::default() }
    }

    fn constraint(&self) -> &Type {
        let fields = self.members.iter().map(|member| {
            let of = member.constraint();
            let default = (!member.is(flag::REQUIRED | flag::FIELD)).then(|| of.null().into());
            Field { name: member.name.clone(), of, default }
        });
        self.constraint.get_or_init(|| Type::object(fields).or_null())
    }

    pub(crate) fn get(&self, name: &str) -> Option<&Arc<Member>> {
        let at = self.members.binary_search_by(|member| compare_names(&member.name, name)).ok()?;
        Some(&self.members[at])
    }

    /// Returns the schema of this level. The bodies of its blocks are open.
    pub(crate) fn schema(&self) -> &(Schema, BodyId) {
        self.schema.get_or_init(|| {
            let mut schema = Schema::default();
            let mut body = schema::Body::default();
            let open = schema.add(schema::Body { open: true, ..schema::Body::default() });

            for member in &self.members {
                if member.is(flag::ATTRIBUTE) {
                    body.items.push(Item::Attribute(schema::Attribute {
                        name: member.name.to_string().into(),
                        required: member.is(flag::REQUIRED),
                        value: schema::Value::Any,
                        rules: None,
                    }));
                }
                if member.is(flag::BLOCK) {
                    body.items.push(Item::Block(schema::Block {
                        block_type: member.name.to_string().into(),
                        labels: Labels::Exactly(usize::from(*member.layers == [Collection::Map])),
                        min: member.min,
                        max: member.max,
                        mixed_with_previous: false,
                        body: open,
                        rules: None,
                    }));
                }
            }

            let id = schema.add(body);
            (schema, id)
        })
    }
}
