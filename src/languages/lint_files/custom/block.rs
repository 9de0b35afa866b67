//! Converts a block to the object that the condition of a custom lint reads as `self`.
//!
//! ```hcl
//! resource "aws_security_group" "web" {
//!   name = "web"              # self.name
//!   ingress { to_port = 443 } # self.ingress[0].to_port
//! }
//! ```

use super::AttributeValues;
use crate::providers::{Flags, SchemaMember};
use crate::schema::{BodyId, Labels, Schema};
use crate::semantic::types::{CollectionKind, ObjectField, Type, convert};
use crate::syntax::document::Node;
use std::borrow::Cow;

/// Maximum depth of nested blocks whose values are known.
const MAX_DEPTH: usize = 16;

/// The depth of the block that a condition reads as `self`.
pub(super) const DEPTH_OF_SELF: usize = 0;

/// The attribute in which a provider merges its `default_tags` with the `tags` of a resource.
pub(super) const ALL_TAGS: &str = "tags_all";

/// The schemas of a block. They tell which of its names belong to nested blocks.
#[derive(Clone, Copy, Default)]
pub(crate) struct BlockSchema<'a> {
    /// Its body in the grammar of its language.
    pub(crate) grammar: Option<(&'a Schema, BodyId)>,
    /// Its definition by a provider.
    pub(crate) member: Option<&'a SchemaMember>,
}

/// A type of nested blocks.
#[derive(Clone, Copy, Default)]
struct BlockType<'a> {
    label_count: usize,
    schema: BlockSchema<'a>,
}

impl<'a> BlockSchema<'a> {
    /// Creates the schema of a block that no provider defines.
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

    /// Checks whether a nested block in JSON is really a group of labeled blocks: `"relation": { "reads": { … } }`.
    fn holds_optional_labels(self, block: Node<'_>) -> bool {
        let Some((schema, body)) = self.grammar else { return false };
        schema.body(body).block(&block.name()).is_some_and(|declared| {
            matches!(declared.labels, Labels::Optional)
                && block.holds_optional_labels(schema, declared)
        })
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
        if !member.is(Flags::BLOCK) {
            return None;
        }
        Some(BlockType { label_count: 0, schema: Self { grammar: None, member: Some(member) } })
    }
}

/// A block with its items and its schemas.
pub(crate) struct BlockWithSchema<'a> {
    pub(crate) node: Node<'a>,
    /// Its arguments and nested blocks, which can be in several files.
    pub(crate) items: Vec<Node<'a>>,
    pub(crate) schema: BlockSchema<'a>,
    /// For a top-level block of Terraform, the `default_tags` of its provider.
    pub(crate) default_tags: Option<Type>,
}

impl<'a> BlockWithSchema<'a> {
    pub(crate) fn new(node: Node<'a>, schema: BlockSchema<'a>) -> Self {
        Self { node, items: node.items().iter().collect(), schema, default_tags: None }
    }

    /// Returns its type and its labels, such as `resource.aws_vpc.main`.
    pub(crate) fn name(&self) -> String {
        let mut name = self.node.name().into_owned();
        for label in self.node.labels() {
            name.extend([".", &label.text]);
        }
        name
    }

    /// Returns the types of the blocks that its `dynamic` blocks generate.
    fn generated_types(&self) -> impl Iterator<Item = Cow<'a, str>> {
        self.items.iter().flat_map(|item| item.dynamic_blocks()).map(|dynamic| dynamic.label.text)
    }
}

/// Returns the blocks among the items of a body that have a wanted type. The `content` of a
/// `dynamic` block counts as a block of the generated type.
pub(crate) fn blocks_of_types<'a>(
    items: impl Iterator<Item = Node<'a>>,
    schema: BlockSchema<'a>,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<BlockWithSchema<'a>> {
    let mut blocks = Vec::new();
    let mut add_if_wanted = |item: Node<'a>| {
        let name = item.name();
        if item.is_block() && is_wanted(&name) {
            let block_type = schema.block_type(&name).unwrap_or_default();
            for block in item.blocks(block_type.label_count) {
                let with_schema = |block| BlockWithSchema::new(block, block_type.schema);
                if schema.holds_optional_labels(block) {
                    blocks.extend(block.blocks(1).into_iter().map(with_schema));
                } else {
                    blocks.push(with_schema(block));
                }
            }
        }
    };

    for item in items {
        if item.is("dynamic") {
            for dynamic in item.dynamic_blocks() {
                dynamic.generated().for_each(&mut add_if_wanted);
            }
        } else {
            add_if_wanted(item);
        }
    }
    blocks
}

/// The conversion of blocks to objects.
pub(super) struct BlockConverter<'o, 'a> {
    pub(super) values: &'o mut dyn AttributeValues<'a>,
    /// The names that the condition selects. Every object gets a field for each of them, so that an argument
    /// that is not set is `null` and not an error.
    pub(super) selected_names: &'o [String],
}

impl<'a> BlockConverter<'_, 'a> {
    /// Returns a block as an object, with a field for each argument and each type of nested blocks.
    pub(super) fn convert_block(&mut self, block: &BlockWithSchema<'a>, depth: usize) -> Type {
        let mut names: Vec<Cow<'_, str>> =
            block.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name()).collect();
        names.extend(block.generated_types());
        names.extend(self.selected_names.iter().map(Cow::from));
        names.sort_unstable();
        names.dedup();

        let fields = names
            .iter()
            .map(|name| ObjectField::new(&**name, self.convert_item(block, name, depth)));
        Type::object(fields)
    }

    /// Returns the value of an argument, or the list of the nested blocks of a type.
    pub(super) fn convert_item(
        &mut self,
        block: &BlockWithSchema<'a>,
        name: &str,
        depth: usize,
    ) -> Type {
        if name == ALL_TAGS
            && let Some(default_tags) = &block.default_tags
            && block.node.is("resource")
        {
            return self.all_tags(block, default_tags).unwrap_or(Type::UNKNOWN);
        }

        // A `dynamic` block can generate any number of blocks.
        if block.generated_types().any(|block_type| block_type == name) {
            return Type::collection(CollectionKind::Sequence, Type::UNKNOWN);
        }

        let is_block_type = block.schema.block_type(name).is_some();
        let Some(&item) = block.items.iter().find(|item| item.is(name)) else {
            return if is_block_type { Type::tuple([]) } else { Type::NULL };
        };

        // In JSON, only a schema tells a block from an object.
        let is_argument = !item.is_block() || (item.is_json() && !is_block_type);
        if is_argument {
            // The value is hidden: it may be a secret, and the error of a condition could quote it.
            return block.schema.converted(name, self.values.value_of(item)).hidden();
        }

        if depth == MAX_DEPTH {
            return Type::UNKNOWN;
        }
        let blocks = blocks_of_types(block.items.iter().copied(), block.schema, &|block_type| {
            block_type == name
        });
        Type::tuple(blocks.iter().map(|inner| self.convert_block(inner, depth + 1)))
    }

    /// Returns the tags of a resource together with the `default_tags` of its provider. Returns `None` if its
    /// type has no tags, or if a key is not known.
    fn all_tags(&mut self, block: &BlockWithSchema<'a>, default_tags: &Type) -> Option<Type> {
        let has_tags = block.schema.member?.get(ALL_TAGS).is_some();
        if !has_tags {
            return None;
        }

        let resource_tags = self.convert_item(block, "tags", DEPTH_OF_SELF);

        let mut fields = Vec::new();
        for tags in [default_tags, &resource_tags] {
            if tags.is_null() {
                continue;
            }
            if !tags.is_present() {
                return None;
            }

            for tag in tags.fields()? {
                if !tag.value.is_null() {
                    let value = convert(&tag.value, &Type::STRING).ok()?;
                    fields.push(tag.with_value(value));
                }
            }
        }
        Some(Type::object(fields).hidden())
    }
}
