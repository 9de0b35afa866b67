//! The schema of a single body, and the attributes and blocks that it declares.

use super::rules::{
    AttributeRules, BlockRules, BodySource, DeclaredReplacement, Group, Located, Origin, Variant,
};
use super::tool_deprecation::ToolDeprecation;
use super::{BodyId, Name};
use crate::schema::tolerance::Tolerances;
use crate::syntax::document::Document;
use crate::syntax::escape::in_quotes;
use crate::text::find_word;
use foldhash::HashMap;
use std::borrow::Cow;

/// Maximum number of items that are searched linearly, without an index.
const MAX_UNINDEXED_ITEMS: usize = 10;

/// Attributes and blocks that a body can contain.
#[derive(Clone, Default, Debug)]
pub(crate) struct Body {
    /// Items in canonical order.
    pub(crate) items: Vec<Item>,
    /// Whether undeclared items are allowed.
    pub(crate) open: bool,
    /// Variants of the body. If there are any, exactly one of them must match.
    pub(crate) variants: Vec<Variant>,
    /// Groups of attributes of which at least one must be set.
    pub(crate) groups: Vec<Group>,
    /// Location of the declaration.
    pub(crate) origin: Option<Origin>,
    /// The deprecations of items that depend on the release of a tool. Only built-in schemas have any.
    pub(crate) tool_deprecations: Vec<ToolDeprecation>,
    /// Only built-in schemas have any.
    pub(crate) tolerances: Tolerances,
    /// Positions of the items by name. Only filled if there are more than [`MAX_UNINDEXED_ITEMS`].
    pub(crate) index: ItemsByName,
}

/// Positions in [`Body::items`], by name.
#[derive(Clone, Default, Debug)]
pub(crate) struct ItemsByName {
    attributes: HashMap<Name, usize>,
    blocks: HashMap<Name, usize>,
}

/// Attribute or block of a body.
#[derive(Clone, Debug)]
pub(crate) enum Item {
    /// Attribute.
    Attribute(Attribute),
    /// Blocks of one type.
    Block(Block),
}

/// Kind of an item. An attribute and a block type can have the same name.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum SchemaItemKind {
    Attribute,
    Block,
}

/// Syntax in which a message shows an example of an item.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ExampleSyntax {
    /// `name = …`
    Native,
    /// `"name": …`
    Json,
}

/// Attribute of a body.
#[derive(Clone, Debug)]
pub(crate) struct Attribute {
    /// Name of the attribute.
    pub(crate) name: Name,
    /// Whether the attribute must be set.
    pub(crate) required: bool,
    /// Kind of value that the attribute accepts.
    pub(crate) value: Value,
    /// Additional rules from a schema document.
    pub(crate) rules: Option<Box<AttributeRules>>,
}

/// Blocks of one type in a body.
#[derive(Clone, Debug)]
pub(crate) struct Block {
    /// Type of the blocks.
    #[expect(clippy::struct_field_names, reason = "that is its name in HCL's specification")]
    pub(crate) block_type: Name,
    /// Number of labels.
    pub(crate) labels: Labels,
    /// Minimum number of blocks.
    pub(crate) min: usize,
    /// Maximum number of blocks, if there is one.
    pub(crate) max: Option<usize>,
    /// Whether the formatter keeps blocks of this type mixed with the blocks of the previously
    /// declared type. Otherwise, all blocks of the previous type come first.
    pub(crate) mixed_with_previous: bool,
    /// Schema of the block body.
    pub(crate) body: BodyId,
    /// Additional rules from a schema document.
    pub(crate) rules: Option<Box<BlockRules>>,
}

/// Number of labels of a block.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Labels {
    /// Exactly this number of labels.
    Exactly(usize),
    /// At most one label.
    Optional,
}

/// Kind of value that an attribute accepts. Each position of a Rootform expression has its own
/// grammar and therefore its own variant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Value {
    /// Any expression.
    Any,
    /// Constant expression that evaluates to a string.
    Static,
    /// Constant expression that evaluates to one of these strings.
    Enum(&'static [&'static str]),
    /// Predicate on a single resource instance.
    Predicate,
    /// Assertion about facts.
    Assertion,
    /// Name of a symbol.
    Reference,
    /// Traversal into evidence.
    Traversal,
    /// List of values of this kind.
    List(Box<Value>),
    /// Single value of this kind or a list of them.
    OneOrList(Box<Value>),
}

/// Adds the name of a `replacement` to a deprecation `message` that lacks it.
pub(super) fn with_replacement<'m>(message: &'m str, replacement: Option<&str>) -> Cow<'m, str> {
    let Some(name) = replacement else { return message.into() };
    match message.trim().trim_end_matches('.') {
        "" => format!("use `{name}` instead").into(),
        reason if find_word(reason, name).is_none() => {
            format!("{reason}; use `{name}` instead").into()
        }
        _ => message.into(),
    }
}

impl Body {
    /// Checks whether it has an attribute or a block with this name.
    pub(crate) fn declares(&self, name: &str) -> bool {
        self.attribute(name).is_some() || self.block(name).is_some()
    }

    /// Returns the attribute with this name.
    pub(crate) fn attribute(&self, name: &str) -> Option<&Attribute> {
        self.find(SchemaItemKind::Attribute, name)?.as_attribute()
    }

    /// Returns the blocks of this type.
    pub(crate) fn block(&self, block_type: &str) -> Option<&Block> {
        self.find(SchemaItemKind::Block, block_type)?.as_block()
    }

    /// Returns the position of an attribute (or of blocks if `block` is set) in the canonical
    /// order, or `None` if it is not declared. Items with the same rank keep their written order.
    pub(crate) fn rank(&self, name: &str, block: bool) -> Option<usize> {
        self.item_rank(SchemaItemKind::block_if(block), name)
    }

    /// Returns the position of an item in the canonical order, or `None` if it is not declared.
    pub(crate) fn item_rank(&self, kind: SchemaItemKind, name: &str) -> Option<usize> {
        let mut rank = 0;
        for item in &self.items {
            let shares_rank = item.as_block().is_some_and(|block| block.mixed_with_previous);
            if !shares_rank {
                rank += 1;
            }
            if item.is(kind, name) {
                return Some(rank);
            }
        }
        None
    }

    pub(crate) fn attributes(&self) -> impl Iterator<Item = &Attribute> {
        self.items.iter().filter_map(Item::as_attribute)
    }

    pub(super) fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.items.iter().filter_map(Item::as_block)
    }

    /// Returns the names of the items of one kind, in canonical order.
    pub(super) fn names(&self, kind: SchemaItemKind) -> Vec<&str> {
        let items = self.items.iter().filter(|item| item.kind() == kind);
        items.map(|item| item.name().as_ref()).collect()
    }

    /// Like [`Self::names`], without the attributes that no help should suggest.
    pub(super) fn documented_names(&self, kind: SchemaItemKind) -> Vec<&str> {
        let is_internal = |item: &Item| {
            let Item::Attribute(attribute) = item else { return false };
            attribute.rules.as_ref().is_some_and(|rules| rules.is_internal)
        };
        let items = self.items.iter().filter(|item| item.kind() == kind && !is_internal(item));
        items.map(|item| item.name().as_ref()).collect()
    }

    #[inline]
    pub(crate) fn find(&self, kind: SchemaItemKind, name: &str) -> Option<&Item> {
        Some(&self.items[self.position(kind, name)?])
    }

    /// Returns the index of an item in [`Self::items`].
    #[inline]
    pub(super) fn position(&self, kind: SchemaItemKind, name: &str) -> Option<usize> {
        if self.items.len() <= MAX_UNINDEXED_ITEMS {
            return self.items.iter().position(|item| item.is(kind, name));
        }
        self.position_in_index(kind, name)
    }

    #[inline(never)]
    fn position_in_index(&self, kind: SchemaItemKind, name: &str) -> Option<usize> {
        let positions = match kind {
            SchemaItemKind::Attribute => &self.index.attributes,
            SchemaItemKind::Block => &self.index.blocks,
        };
        positions.get(name).copied()
    }

    pub(super) fn rebuild_index(&mut self) {
        self.index = ItemsByName::default();
        if self.items.len() <= MAX_UNINDEXED_ITEMS {
            return;
        }

        for (position, item) in self.items.iter().enumerate() {
            let positions = match item {
                Item::Attribute(_) => &mut self.index.attributes,
                Item::Block(_) => &mut self.index.blocks,
            };
            positions.entry(item.name().clone()).or_insert(position);
        }
    }
}

impl Item {
    /// Returns the kind and the name, which together identify the item in its body.
    pub(crate) fn key(&self) -> (SchemaItemKind, &Name) {
        (self.kind(), self.name())
    }

    pub(super) fn kind(&self) -> SchemaItemKind {
        match self {
            Self::Attribute(_) => SchemaItemKind::Attribute,
            Self::Block(_) => SchemaItemKind::Block,
        }
    }

    /// Returns the name of an attribute or the type of a block.
    pub(crate) fn name(&self) -> &Name {
        match self {
            Self::Attribute(attribute) => &attribute.name,
            Self::Block(block) => &block.block_type,
        }
    }

    /// Returns the name of its replacement if it's an [alias](super::aliases), and otherwise its own.
    pub(crate) fn current_name(&self) -> &str {
        match self {
            Self::Attribute(attribute) => attribute.current_name(),
            Self::Block(block) => block.current_name(),
        }
    }

    /// Returns the location of the declaration.
    pub(crate) fn origin(&self) -> Option<Origin> {
        match self {
            Self::Attribute(attribute) => attribute.origin(),
            Self::Block(block) => block.origin(),
        }
    }

    pub(crate) fn is_deprecated(&self) -> bool {
        match self {
            Self::Attribute(attribute) => attribute.deprecation().is_some(),
            Self::Block(block) => block.deprecation().is_some(),
        }
    }

    /// Returns the name in its `replaced_by`, if it's deprecated and only has to be renamed.
    pub(super) fn declared_rename(&self) -> Option<&str> {
        let name = match self {
            Self::Attribute(attribute) => {
                &attribute.replacement().filter(|it| it.further_changes.is_empty())?.name
            }
            Self::Block(block) => block.replacement()?,
        };
        self.is_deprecated().then_some(name)
    }

    /// Checks whether the item has this kind and this name.
    #[inline]
    pub(crate) fn is(&self, kind: SchemaItemKind, name: &str) -> bool {
        self.kind() == kind && self.name() == name
    }

    pub(super) fn as_attribute(&self) -> Option<&Attribute> {
        if let Self::Attribute(attribute) = self { Some(attribute) } else { None }
    }

    pub(crate) fn as_block(&self) -> Option<&Block> {
        if let Self::Block(block) = self { Some(block) } else { None }
    }
}

impl SchemaItemKind {
    /// Returns `Block` if `is_block` is set, and `Attribute` otherwise.
    pub(crate) fn block_if(is_block: bool) -> Self {
        if is_block { Self::Block } else { Self::Attribute }
    }
}

impl ExampleSyntax {
    /// Returns the syntax that `document` is written in.
    pub(crate) fn of(document: Document<'_>) -> Self {
        Self::json_if(document.is_json())
    }

    /// Converts the flag with which the public API selects a syntax.
    pub(super) fn json_if(is_json: bool) -> Self {
        if is_json { Self::Json } else { Self::Native }
    }

    /// Returns an assignment to the attribute `name`, with `…` as its value.
    pub(super) fn assignment(self, name: &str) -> String {
        match self {
            Self::Native => format!("{name} = …"),
            Self::Json => format!("\"{name}\": …"),
        }
    }
}

impl Attribute {
    /// Returns an example such as `port = …`.
    pub(crate) fn example(&self, syntax: ExampleSyntax) -> String {
        syntax.assignment(&self.name)
    }

    /// Returns the location of the declaration.
    pub(super) fn origin(&self) -> Option<Origin> {
        self.rules.as_ref()?.origin
    }

    /// Returns the message of `deprecated`, if the attribute is deprecated.
    pub(super) fn deprecation(&self) -> Option<&Located<String>> {
        self.rules.as_ref()?.deprecated.as_ref()
    }

    pub(super) fn replacement(&self) -> Option<&DeclaredReplacement> {
        self.rules.as_ref()?.replacement.as_ref()
    }

    /// Returns the current name, if the attribute is an [alias](super::aliases).
    #[inline]
    pub(super) fn alias_of(&self) -> Option<&str> {
        self.rules.as_ref()?.alias_of.as_deref()
    }

    pub(super) fn current_name(&self) -> &str {
        self.alias_of().unwrap_or(&self.name)
    }

    pub(super) fn is_sensitive(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.sensitive)
    }
}

impl Block {
    /// Returns an example of a block of this type in JSON or native syntax, with the label names as
    /// labels and `…` as its content.
    pub(crate) fn written(&self, json: bool) -> String {
        self.example(ExampleSyntax::json_if(json))
    }

    /// Returns an example of a block of this type, with the names of its labels in capitals and `…` as its content.
    pub(crate) fn example(&self, syntax: ExampleSyntax) -> String {
        let labels: Vec<_> = self.label_names().into_iter().map(str::to_uppercase).collect();
        self.example_with(&labels, syntax)
    }

    /// Returns an example with these `labels`, such as `service "web" { … }` or `"service": { "web": { … } }`.
    pub(super) fn example_with(&self, labels: &[String], syntax: ExampleSyntax) -> String {
        let labels = labels.iter().map(|label| in_quotes(label));
        match syntax {
            ExampleSyntax::Native => {
                let header =
                    labels.fold(self.block_type.to_string(), |header, label| header + " " + &label);
                header + " { … }"
            }
            ExampleSyntax::Json => {
                let nest = |value, label| format!("{{ {label}: {value} }}");
                format!("\"{}\": {}", self.block_type, labels.rfold("{ … }".to_owned(), nest))
            }
        }
    }

    pub(super) fn json_example(&self) -> String {
        self.example(ExampleSyntax::Json)
    }

    /// Returns the names of the labels, with placeholders for the labels that have no name.
    pub(super) fn label_names(&self) -> Vec<&str> {
        let label_rules = self.rules.iter().flat_map(|rules| &rules.labels);
        let mut names: Vec<&str> = label_rules.map(|label| label.name.as_str()).collect();

        if let Labels::Exactly(count) = self.labels {
            // resource "type" "name" { … }
            if names.is_empty() && count == 2 {
                names.push("type");
            }
            names.resize(count, "name");
        }
        names
    }

    /// Returns the location of the declaration.
    pub(super) fn origin(&self) -> Option<Origin> {
        self.rules.as_ref()?.origin
    }

    /// Returns the block type in its `replaced_by`.
    pub(super) fn replacement(&self) -> Option<&str> {
        Some(&self.rules.as_ref()?.replacement.as_ref()?.value)
    }

    /// Returns the current type, if this one is an [alias](super::aliases).
    #[inline]
    pub(super) fn alias_of(&self) -> Option<&str> {
        self.rules.as_ref()?.alias_of.as_deref()
    }

    pub(crate) fn current_name(&self) -> &str {
        self.alias_of().unwrap_or(&self.block_type)
    }

    pub(super) fn body_source(&self) -> BodySource {
        self.rules.as_ref().map_or_default(|rules| rules.body_source)
    }

    /// Checks whether it's an alias that uses the body of its replacement.
    pub(crate) fn inherits_body(&self) -> bool {
        self.body_source() == BodySource::Inherited
    }

    /// Returns the setting `unique_labels`, if it's enabled.
    pub(super) fn unique_labels(&self) -> Option<&Located<()>> {
        self.rules.as_ref()?.unique_labels.as_ref()
    }

    /// Returns the message of `deprecated`, if the block type is deprecated.
    pub(super) fn deprecation(&self) -> Option<&Located<String>> {
        self.rules.as_ref()?.deprecated.as_ref()
    }
}

impl Labels {
    /// Returns the number of labels that every block has.
    pub(crate) const fn required(self) -> usize {
        match self {
            Self::Exactly(count) => count,
            Self::Optional => 0,
        }
    }

    pub(super) fn accepts(self, count: usize) -> bool {
        match self {
            Self::Exactly(expected) => count == expected,
            Self::Optional => count <= 1,
        }
    }
}
