//! Generation of a schema from sample files. It contains the attributes and blocks of the samples,
//! with the types that all samples have in common. Everything else is left unrestricted.

use super::bundle::META_SCHEMA;
use super::evaluate::value_of;
use super::types::Type;
use super::{Body, BodyId, Schema};
use crate::eval::Value;
use crate::syntax::document::{BodyRef, Document, Item};
use crate::syntax::escape::in_quotes;
use indexmap::{IndexMap, IndexSet};
use std::fmt::Write as _;

/// Contents of a body in all samples. Samples are added by [`SampleBody::add`]; [`SampleBody::schema`]
/// generates the schema.
#[derive(Clone, Debug, Default)]
pub struct SampleBody {
    /// Number of bodies in the samples.
    bodies: usize,
    /// Whether any of the bodies was nested too deeply to be analyzed.
    deep: bool,
    attributes: IndexMap<String, Values>,
    blocks: IndexMap<String, Blocks>,
}

/// Values of an attribute.
#[derive(Clone, Debug, Default)]
struct Values {
    /// Number of bodies that set the attribute.
    count: usize,
    /// Common type of the known values, or `None` if they have different types.
    pub(crate) of: Option<Type>,
    /// Whether any value is known.
    known: bool,
}

/// Blocks of one type.
#[derive(Clone, Debug, Default)]
struct Blocks {
    /// Number of bodies that contain such a block.
    count: usize,
    /// Number of labels, or `None` if it differs between blocks.
    labels: Option<usize>,
    inside: SampleBody,
}

/// Maximum nesting depth of analyzed bodies; deeper ones can contain anything. Schemas nest twice
/// as deep as the files they describe, and the depth of schemas is limited too.
const MAX_DEPTH: usize = 90;

impl SampleBody {
    /// Adds a sample. `known` is a schema inferred from the native samples, which distinguishes
    /// blocks from objects in JSON. Without it, the shape of a value decides.
    pub fn add(&mut self, document: Document<'_>, known: Option<(&Schema, BodyId)>) {
        self.body(document, document.root(), known, 0);
    }

    fn body(
        &mut self,
        document: Document<'_>,
        body: BodyRef<'_>,
        known: Option<(&Schema, BodyId)>,
        depth: usize,
    ) {
        self.bodies += 1;
        if depth > MAX_DEPTH {
            self.deep = true;
            return;
        }

        let nothing = (Schema::default(), Body::default());
        let (schema, of) = match known {
            Some((schema, id)) => (schema, schema.body(id)),
            None => (&nothing.0, &nothing.1),
        };

        let mut block_types = IndexSet::new();
        for item in document.items(body, schema, of) {
            match item {
                Item::Attribute(attribute) => {
                    let name = attribute.name.text.to_string();
                    if depth == 0 && super::validate::OWN_ATTRIBUTES.contains(&name.as_str()) {
                        continue;
                    }
                    let value = value_of(document.text(), attribute.value);
                    self.attributes.entry(name).or_default().add(value.as_ref());
                }
                Item::Block(block) => {
                    let name = block.block_type.text.to_string();
                    block_types.insert(name.clone());
                    let inside =
                        known.and_then(|(schema, _)| Some((schema, of.block(&name)?.body)));

                    let seen = self.blocks.entry(name).or_default();
                    let labels = block.labels.len();
                    if seen.inside.bodies == 0 {
                        seen.labels = Some(labels);
                    } else if seen.labels != Some(labels) {
                        seen.labels = None;
                    }
                    seen.inside.body(document, block.body, inside, depth + 1);
                }
            }
        }

        for name in block_types {
            self.blocks.entry(name).or_default().count += 1;
        }
    }

    /// Returns the text of a schema document that all samples match. If `required` is set,
    /// attributes and blocks that are in every body of a kind are required.
    pub fn schema(&self, required: bool) -> String {
        let mut out = format!(
            "__schema = {}\n__id     = \"local://inferred\"\n\nbody {{\n",
            in_quotes(META_SCHEMA)
        );
        self.write(required, 1, &mut out);
        out.push_str("}\n");
        out
    }

    fn write(&self, required: bool, depth: usize, out: &mut String) {
        let indent = "  ".repeat(depth);
        // Block types with different numbers of labels cannot be declared.
        let is_ambiguous = |name: &str, blocks: &Blocks| {
            blocks.labels.is_none() || self.attributes.contains_key(name)
        };
        if self.deep || self.blocks.iter().any(|(name, blocks)| is_ambiguous(name, blocks)) {
            let _ = writeln!(out, "{indent}open = true\n");
        }

        let mut first = true;
        let mut gap = |out: &mut String| {
            if !std::mem::take(&mut first) {
                out.push('\n');
            }
        };

        for (name, values) in &self.attributes {
            if self.blocks.contains_key(name) {
                continue;
            }
            gap(out);
            values.write(name, required && values.count == self.bodies, &indent, out);
        }

        for (name, blocks) in &self.blocks {
            if is_ambiguous(name, blocks) {
                continue;
            }

            gap(out);
            let _ = writeln!(out, "{indent}block_header {} {{", in_quotes(name));
            let labels = match blocks.labels.unwrap_or(0) {
                0 => Vec::new(),
                1 => vec!["\"name\"".to_owned()],
                count => (1..=count).map(|n| format!("\"label{n}\"")).collect(),
            };
            if !labels.is_empty() {
                let _ = writeln!(out, "{indent}  label_names = [{}]", labels.join(", "));
            }
            if required && blocks.count == self.bodies {
                let _ = writeln!(out, "{indent}  required = true");
            }

            let gap = if out.ends_with("{\n") { "" } else { "\n" };
            let _ = writeln!(out, "{gap}{indent}  body {{");
            blocks.inside.write(required, depth + 2, out);
            let _ = writeln!(out, "{indent}  }}\n{indent}}}");
        }
    }
}

impl Values {
    fn add(&mut self, value: Option<&Value>) {
        self.count += 1;
        let Some(value) = value.filter(|value| !value.is_null()) else { return };

        let of = type_of(value);
        if !std::mem::replace(&mut self.known, true) {
            self.of = of;
        } else if self.of != of {
            self.of = match (self.of.take(), of) {
                // An empty list does not determine the type of its elements.
                (Some(Type::List(a)), Some(Type::List(b)))
                    if *a == Type::Any || *b == Type::Any =>
                {
                    Some(Type::List(if *a == Type::Any { b } else { a }))
                }
                _ => None,
            };
        }
    }

    /// Writes the `attribute` block that declares these values.
    fn write(&self, name: &str, is_required: bool, indent: &str, out: &mut String) {
        let of = self.of.as_ref().filter(|_| self.known);
        if of.is_none() && !is_required {
            let _ = writeln!(out, "{indent}attribute {} {{}}", in_quotes(name));
            return;
        }

        let _ = writeln!(out, "{indent}attribute {} {{", in_quotes(name));
        if let Some(of) = of {
            let _ = writeln!(out, "{indent}  type = {of}");
        }
        if is_required {
            let _ = writeln!(out, "{indent}  required = true");
        }
        let _ = writeln!(out, "{indent}}}");
    }
}

/// Returns the type of a value, or `None` if the type cannot be generalized to other values.
fn type_of(value: &Value) -> Option<Type> {
    let common_type = |types: &mut dyn Iterator<Item = Option<Type>>| {
        let mut types = types.map(Option::unwrap_or_default);
        let first = types.next().unwrap_or_default();
        if types.all(|of| of == first) { first } else { Type::Any }
    };

    match value {
        Value::Null(_) => None,
        Value::Bool(_) => Some(Type::Bool),
        Value::Number(_) => Some(Type::Number),
        Value::String(_) => Some(Type::String),
        Value::Tuple(items) | Value::List(_, items) => {
            let of = common_type(&mut items.iter().map(type_of));
            let same = of != Type::Any || items.is_empty();
            same.then(|| Type::List(Box::new(of)))
        }
        Value::Object(items) | Value::Map(_, items) => {
            let of = common_type(&mut items.values().map(type_of));
            (of != Type::Any).then(|| Type::Map(Box::new(of)))
        }
    }
}
