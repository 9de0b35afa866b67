//! Converts a block to the object that the condition of a custom lint reads as `self`.

use super::Values;
use crate::providers::{Member, flag};
use crate::schema::{BodyId, Labels, Schema};
use crate::syntax::document::Node;
use crate::types::{Collection, Field, Type, convert};

/// Maximum depth of nested blocks whose values are known.
const MAX_DEPTH: usize = 16;

/// The attribute in which a provider merges its `default_tags` with the `tags` of a resource.
pub(super) const ALL_TAGS: &str = "tags_all";

/// The schemas of a block. They tell which of its names are those of nested blocks.
#[derive(Clone, Copy, Default)]
pub(crate) struct BlockSchema<'a> {
    /// Its body in the grammar of its language.
    pub(crate) grammar: Option<(&'a Schema, BodyId)>,
    /// Its definition by a provider.
    pub(crate) member: Option<&'a Member>,
}

/// A type of nested blocks.
#[derive(Clone, Copy, Default)]
struct BlockType<'a> {
    label_count: usize,
    schema: BlockSchema<'a>,
}

impl<'a> BlockSchema<'a> {
    pub(crate) const fn of(grammar: Option<(&'a Schema, BodyId)>) -> Self {
        Self { grammar, member: None }
    }

    /// Returns the value of an argument as its provider gets it, such as a number for `"22"`.
    fn converted(self, name: &str, value: Type) -> Type {
        if value.is_primitive()
            && let Some(block) = self.member
            && let Some(argument) = block.get(name)
            && let Ok(converted) = convert(&value, &argument.constraint())
        {
            return converted;
        }
        value
    }

    /// Returns the type of nested blocks with this name, from the grammar or else from the provider.
    fn block_type(self, name: &str) -> Option<BlockType<'a>> {
        if let Some((schema, body)) = self.grammar
            && let Some(declared) = schema.body(body).block(name)
        {
            let label_count = if let Labels::Exactly(count) = declared.labels { count } else { 0 };
            let schema = Self::of(Some((schema, declared.body)));
            return Some(BlockType { label_count, schema });
        }

        let member = self.member?.get(name)?;
        if !member.is(flag::BLOCK) {
            return None;
        }
        Some(BlockType { label_count: 0, schema: Self { grammar: None, member: Some(member) } })
    }
}

/// A block with its items and its schemas.
pub(crate) struct KnownBlock<'a> {
    pub(crate) node: Node<'a>,
    /// Its arguments and nested blocks, which can be in several files.
    pub(crate) items: Vec<Node<'a>>,
    pub(crate) schema: BlockSchema<'a>,
    /// For a top-level block of Terraform, the `default_tags` of its provider.
    pub(crate) default_tags: Option<Type>,
}

impl<'a> KnownBlock<'a> {
    pub(crate) fn new(node: Node<'a>, schema: BlockSchema<'a>) -> Self {
        Self { node, items: node.items().iter().collect(), schema, default_tags: None }
    }
}

/// Returns the blocks among the items of a body that have a wanted type. The `content` of a
/// `dynamic` block counts as a block of the generated type.
pub(crate) fn nested<'a>(
    items: impl Iterator<Item = Node<'a>>,
    schema: BlockSchema<'a>,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<KnownBlock<'a>> {
    let mut found = Vec::new();
    let mut add = |item: Node<'a>| {
        let name = item.name();
        if item.is_block() && is_wanted(&name) {
            let BlockType { label_count, schema } = schema.block_type(&name).unwrap_or_default();
            let blocks = item.blocks(label_count).into_iter();
            found.extend(blocks.map(|block| KnownBlock::new(block, schema)));
        }
    };

    for item in items {
        if item.is("dynamic") {
            for dynamic in item.dynamic_blocks() {
                dynamic.generated().for_each(&mut add);
            }
        } else {
            add(item);
        }
    }
    found
}

/// The conversion of blocks to objects.
pub(super) struct Objects<'o, 'a> {
    pub(super) values: &'o mut dyn Values<'a>,
    /// The names that the condition selects. Every object gets a field for each of them, so that an argument
    /// that is not set is `null` and not an error.
    pub(super) names: &'o [String],
}

impl<'a> Objects<'_, 'a> {
    /// Returns a block as an object, with a field for each argument and each type of nested blocks.
    pub(super) fn object(&mut self, block: &KnownBlock<'a>, depth: usize) -> Type {
        let dynamic_blocks = block.items.iter().flat_map(|item| item.dynamic_blocks());
        let generated = dynamic_blocks.map(|dynamic| dynamic.label.text);
        let written = block.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name());
        let selected = self.names.iter().map(Into::into);

        let mut names: Vec<_> = written.chain(generated).chain(selected).collect();
        names.sort_unstable();
        names.dedup();

        Type::object(names.iter().map(|name| Field::new(&**name, self.item(block, name, depth))))
    }

    /// Returns the tags of a resource with those of its provider, if its type has tags and all keys are known.
    fn all_tags(&mut self, block: &KnownBlock<'a>, default_tags: &Type) -> Option<Type> {
        block.schema.member?.get(ALL_TAGS)?;

        let mut fields = Vec::new();
        for tags in
            [default_tags, &self.item(block, "tags", 0)].into_iter().filter(|tags| !tags.is_null())
        {
            for field in tags
                .fields()
                .filter(|_| tags.is_present())?
                .iter()
                .filter(|field| !field.of.is_null())
            {
                fields.push(field.with(convert(&field.of, &Type::STRING).ok()?));
            }
        }
        Some(Type::object(fields).hidden())
    }

    /// Returns the value of an argument, or the list of the nested blocks of a type.
    pub(super) fn item(&mut self, block: &KnownBlock<'a>, name: &str, depth: usize) -> Type {
        if name == ALL_TAGS
            && let Some(default_tags) = &block.default_tags
            && block.node.is("resource")
        {
            return self.all_tags(block, default_tags).unwrap_or(Type::UNKNOWN);
        }

        // A `dynamic` block can generate any number of blocks.
        let mut dynamic = block.items.iter().flat_map(|item| item.dynamic_blocks());
        if dynamic.any(|dynamic| dynamic.label.text == name) {
            return Type::collection(Collection::Sequence, Type::UNKNOWN);
        }

        let is_block_type = block.schema.block_type(name).is_some();
        match block.items.iter().find(|item| item.is(name)) {
            None if is_block_type => Type::tuple([]),
            None => Type::NULL,
            // In JSON, only a schema tells a block from an object.
            Some(item) if !item.is_block() || (item.is_json() && !is_block_type) => {
                // The value is hidden: it may be a secret, and the error of a condition could quote it.
                block.schema.converted(name, self.values.value_of(*item)).hidden()
            }
            Some(_) if depth == MAX_DEPTH => Type::UNKNOWN,
            Some(_) => {
                let blocks =
                    nested(block.items.iter().copied(), block.schema, &|other| other == name);
                Type::tuple(blocks.iter().map(|nested| self.object(nested, depth + 1)))
            }
        }
    }
}
