//! Generation of a schema from sample files. It contains the attributes and blocks of the samples,
//! with the types that all samples have in common. Everything else is left unrestricted.
//!
//! For two samples with `port = 80` and `port = 443`, the schema declares `port` as a number. If a third
//! sample has `port = "http"`, the attribute gets no type.

mod writer;

use super::evaluate::value_of;
use super::types::SchemaType;
use super::validate::OWN_ATTRIBUTES;
use super::{Body, BodyId, Schema};
use crate::semantic::eval::Value;
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};
use indexmap::{IndexMap, IndexSet};
use writer::SampleWriter;

/// Maximum nesting depth of analyzed bodies; deeper bodies can contain anything. Schemas nest twice
/// as deep as the files they describe, and the depth of schemas is limited too.
const MAX_DEPTH: usize = 90;

/// Contents of a body in all samples. Samples are added by [`SampleBody::add`]; [`SampleBody::schema`]
/// generates the schema.
#[derive(Clone, Debug, Default)]
pub(crate) struct SampleBody {
    /// Number of bodies in the samples.
    body_count: usize,
    /// Whether any of the bodies was nested too deeply to be analyzed.
    is_too_deep: bool,
    attributes: IndexMap<String, SampleAttribute>,
    blocks: IndexMap<String, SampleBlocks>,
}

/// An attribute in all samples.
#[derive(Clone, Debug, Default)]
struct SampleAttribute {
    /// Number of bodies that set the attribute.
    count: usize,
    value_type: CommonType,
}

/// The blocks of one type in all samples.
#[derive(Clone, Debug)]
struct SampleBlocks {
    /// Number of bodies that contain such a block.
    parent_count: usize,
    /// Number of labels, or `None` if it differs between blocks.
    label_count: Option<usize>,
    body: SampleBody,
}

/// The type that all values of an attribute have, apart from `null` and values that are not constant.
#[derive(Clone, Debug, Default)]
enum CommonType {
    /// There has been no such value yet.
    #[default]
    Undetermined,
    Exactly(SchemaType),
    /// No type describes all values.
    Mixed,
}

/// The circumstances in which a body of a sample is read.
#[derive(Clone, Copy)]
struct SampleContext<'t, 's> {
    document: Document<'t>,
    /// What the native samples declare for this body. It tells blocks from objects in JSON.
    native_schema: Option<(&'s Schema, BodyId)>,
    /// Number of enclosing blocks.
    depth: usize,
}

impl<'t> SampleContext<'t, '_> {
    fn items(self, body: BodyRef<'t>) -> Vec<Item<'t>> {
        match self.native_schema {
            Some((schema, id)) => self.document.items(body, schema, schema.body(id)),
            None => self.document.items(body, &Schema::default(), &Body::default()),
        }
    }

    /// Returns the context for the body of a block in this body.
    fn nested(self, block_type: &str) -> Self {
        let native_schema = self.native_schema.and_then(|(schema, id)| {
            let declared = schema.body(id).block(block_type)?;
            Some((schema, declared.body))
        });
        Self { document: self.document, native_schema, depth: self.depth + 1 }
    }
}

impl SampleBody {
    /// Adds a sample. `native_schema` is a schema inferred from the native samples, which distinguishes
    /// blocks from objects in JSON. Without it, the shape of a value decides.
    pub(crate) fn add(&mut self, document: Document<'_>, native_schema: Option<(&Schema, BodyId)>) {
        self.add_body(document.root(), SampleContext { document, native_schema, depth: 0 });
    }

    /// Returns the text of a schema document that all samples match. If `required` is set,
    /// attributes and blocks that are in every body of a kind are required.
    pub(crate) fn schema(&self, required: bool) -> String {
        SampleWriter { out: String::new(), infers_required: required }.write_document(self)
    }

    fn add_body<'t>(&mut self, body: BodyRef<'t>, context: SampleContext<'t, '_>) {
        self.body_count += 1;
        if context.depth > MAX_DEPTH {
            self.is_too_deep = true;
            return;
        }

        let items = context.items(body);
        let mut block_types = IndexSet::new();
        for item in &items {
            match item {
                Item::Attribute(attribute) => self.add_attribute(attribute, context),
                Item::Block(block) => {
                    self.add_block(block, context);
                    block_types.insert(&*block.block_type.text);
                }
            }
        }

        // A body counts once for each type, however many blocks of that type it has.
        for block_type in block_types {
            self.blocks[block_type].parent_count += 1;
        }
    }

    fn add_attribute(&mut self, attribute: &Attribute<'_>, context: SampleContext<'_, '_>) {
        let name = &*attribute.name.text;
        if context.depth == 0 && OWN_ATTRIBUTES.contains(&name) {
            return;
        }

        let sample = self.attributes.entry(name.to_owned()).or_default();
        sample.count += 1;

        if let Some(value) = value_of(context.document.text(), attribute.value)
            && !value.is_null()
        {
            sample.value_type = sample.value_type.including(&value);
        }
    }

    fn add_block<'t>(&mut self, block: &Block<'t>, context: SampleContext<'t, '_>) {
        let block_type = &*block.block_type.text;
        let label_count = Some(block.labels.len());

        let sample = self.blocks.entry(block_type.to_owned()).or_insert_with(|| SampleBlocks {
            parent_count: 0,
            label_count,
            body: Self::default(),
        });
        if sample.label_count != label_count {
            sample.label_count = None;
        }

        sample.body.add_body(block.body, context.nested(block_type));
    }
}

impl CommonType {
    /// Returns the common type after a further `value`.
    fn including(&self, value: &Value) -> Self {
        let Some(value_type) = general_type(value) else { return Self::Mixed };

        match self {
            Self::Undetermined => Self::Exactly(value_type),
            Self::Exactly(earlier) => match (earlier, &value_type) {
                // An empty list does not determine the type of its elements.
                (SchemaType::List(element), SchemaType::List(_))
                    if **element == SchemaType::Any =>
                {
                    Self::Exactly(value_type)
                }
                (SchemaType::List(_), SchemaType::List(element))
                    if **element == SchemaType::Any =>
                {
                    self.clone()
                }
                _ if *earlier == value_type => Self::Exactly(value_type),
                _ => Self::Mixed,
            },
            Self::Mixed => Self::Mixed,
        }
    }
}

/// Returns the type of a value, or `None` if the type cannot be generalized to other values.
fn general_type(value: &Value) -> Option<SchemaType> {
    match value {
        Value::Null(_) => None,
        Value::Bool(_) => Some(SchemaType::Bool),
        Value::Number(_) => Some(SchemaType::Number),
        Value::String(_) => Some(SchemaType::String),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let element_type = if elements.is_empty() {
                SchemaType::Any
            } else {
                element_type(&mut elements.iter())?
            };
            Some(SchemaType::List(Box::new(element_type)))
        }
        Value::Object(entries) | Value::Map(_, entries) => {
            Some(SchemaType::Map(Box::new(element_type(&mut entries.values())?)))
        }
    }
}

/// Returns the type of the elements, if there are any and all have the same type.
fn element_type(elements: &mut dyn Iterator<Item = &Value>) -> Option<SchemaType> {
    let first_type = general_type(elements.next()?)?;
    for element in elements {
        if general_type(element)? != first_type {
            return None;
        }
    }
    Some(first_type)
}
