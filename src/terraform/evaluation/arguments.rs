//! The arguments of a resource as a value: what the module passes to the provider.

use super::instances::{plan_instances, visit_dynamic_elements};
use crate::providers::SchemaMember;
use crate::syntax::document::{DynamicNode, Node};
use crate::terraform::model::Declaration;
use crate::terraform::typing::Typing;
use crate::terraform::typing::bodies::MAX_DEPTH;
use crate::terraform::typing::evaluator::BlockEvaluator;
use crate::types::{CollectionKind, Marks, ObjectField, Type, convert};
use std::collections::BTreeMap;

/// The items of a resource that are for Terraform, and not for the provider.
const META_ARGUMENTS: [&str; 7] =
    ["count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection"];

/// The conversion of a resource to an object, with a tuple for the nested blocks of each type.
///
/// ```hcl
/// resource "aws_security_group" "web" { # { name = "web", ingress = [{ from_port = 443 }] }
///   name = "web"
///   ingress { from_port = 443 }
/// }
/// ```
pub(super) struct ArgumentConverter<'a> {
    pub(super) typing: &'a Typing,
    /// Whether an object also has the attributes that are not written, as a reference sees it.
    pub(super) is_complete: bool,
    /// The attributes that a test gives to the resource, unless they are written.
    pub(super) mock: Option<&'a Type>,
    /// Whether a diagnostic depends on the value, so that no order of a set may be assumed.
    pub(super) is_for_test: bool,
}

impl ArgumentConverter<'_> {
    /// Returns an object for each instance of a resource, if its instances are known.
    pub(super) fn resource_value(
        &self,
        resource: &Declaration,
        items: &[Node<'_>],
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Option<Type> {
        let instances = plan_instances(evaluator, items)?;
        let arguments: Vec<_> =
            items.iter().copied().filter(|item| !META_ARGUMENTS.contains(&&*item.name())).collect();
        let schema = self.typing.schema(resource);

        let values = instances.contexts().into_iter().map(|instance| {
            evaluator.context = instance;
            self.instance_value(&arguments, schema, evaluator)
        });
        instances.collect(values)
    }

    /// Returns the object for the current instance of the evaluator.
    fn instance_value(
        &self,
        arguments: &[Node<'_>],
        schema: Option<&SchemaMember>,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Type {
        let written = self.object(arguments, schema, 0, evaluator);

        let mocked_fields = self.mock.and_then(Type::fields).unwrap_or_default();
        let written_fields = written.fields().unwrap_or_default();
        let value = Type::object(mocked_fields.iter().chain(written_fields).cloned());
        if !self.is_complete {
            return value;
        }

        match schema {
            Some(schema) => self.completed(&value, &schema.value()),
            None => without_doubtful_values(&value),
        }
    }

    /// Returns the object for the `items` of a block that is nested `depth` levels deep.
    fn object(
        &self,
        items: &[Node<'_>],
        schema: Option<&SchemaMember>,
        depth: usize,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Type {
        if depth == MAX_DEPTH {
            return Type::UNKNOWN;
        }
        let schema_of = |name: &str| schema?.get(name).map(|member| &**member);

        let mut fields = BTreeMap::new();
        let mut blocks = BlocksByType::default();
        for &item in items {
            let name = item.name();
            if item.is("dynamic") {
                for dynamic in item.dynamic_blocks() {
                    let block_type = &dynamic.label.text;
                    let objects =
                        self.generated_objects(&dynamic, schema_of(block_type), depth, evaluator);
                    blocks.add(block_type, objects);
                }
            } else if item.is_block() && !item.is_json() {
                let object = self.nested_object(item, schema_of(&name), depth, evaluator);
                blocks.add(&name, Some(vec![object]));
            } else {
                let value = converted_argument(evaluator.infer(item), schema_of(&name));
                fields.insert(name.into_owned(), self.typing.without_secret(item, value));
            }
        }

        fields.extend(blocks.into_tuples());
        Type::object(fields.into_iter().map(|(name, value)| ObjectField::new(name, value)))
    }

    fn nested_object(
        &self,
        block: Node<'_>,
        schema: Option<&SchemaMember>,
        outer_depth: usize,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Type {
        let items: Vec<_> = block.items().iter().collect();
        self.object(&items, schema, outer_depth + 1, evaluator)
    }

    /// Returns an object for each block that a `dynamic` block produces, if all of its elements are known.
    fn generated_objects(
        &self,
        dynamic: &DynamicNode<'_>,
        schema: Option<&SchemaMember>,
        outer_depth: usize,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Option<Vec<Type>> {
        let mut objects = Vec::new();
        let has_visited_all = visit_dynamic_elements(evaluator, dynamic, |evaluator| {
            for content in dynamic.generated() {
                objects.push(self.nested_object(content, schema, outer_depth, evaluator));
            }
        });
        has_visited_all.then_some(objects)
    }

    /// Returns the `written` parts of a value with the `declared` type. The provider can fill in any other part, and
    /// any `null`.
    fn completed(&self, written: &Type, declared: &Type) -> Type {
        // A type that only allows one block has that block as an object.
        let is_object = declared.fields().is_some();
        let lacks_block = is_object && written.is_present() && matches!(written.items(), Some([]));
        if written.is_null() || lacks_block {
            return declared.clone();
        }

        let filled = self.with_completed_parts(written, declared);

        // The order of a set depends on what the provider adds, so an answer has its blocks in the written order.
        let is_set_of_blocks =
            declared.kind() == Some(CollectionKind::Set) && declared.element().is_keyed();
        let keeps_order = is_set_of_blocks && (!self.is_for_test || filled.length() == Some(1));
        let converted = if keeps_order || is_object {
            filled
        } else {
            convert(&filled, declared).unwrap_or_else(|_| declared.clone())
        };
        converted.marked(written.marks() | (declared.marks() & Marks::SECRET))
    }

    /// [Completes](Self::completed) the attributes of a block, or each block in a list.
    fn with_completed_parts(&self, written: &Type, declared: &Type) -> Type {
        if !written.is_present() {
            return written.clone();
        }

        match (declared.fields(), written.items()) {
            (Some(_), Some([only_block])) => self.completed(only_block, declared),
            (Some(fields), _) => Type::object(fields.iter().map(|field| {
                field.with_value(match written.field(&field.name) {
                    Some(part) => self.completed(part, &field.value),
                    None => field.value.clone(),
                })
            })),
            (None, Some(blocks)) if declared.element().fields().is_some() => {
                Type::tuple(blocks.iter().map(|block| self.completed(block, &declared.element())))
            }
            (None, _) => written.clone(),
        }
    }
}

/// The objects of the nested blocks of each type. They are `None` if a `dynamic` block produces an unknown number.
#[derive(Default)]
struct BlocksByType(BTreeMap<String, Option<Vec<Type>>>);

impl BlocksByType {
    fn add(&mut self, block_type: &str, new_objects: Option<Vec<Type>>) {
        let entry = self.0.entry(block_type.to_owned()).or_insert(Some(Vec::new()));
        match (entry.as_mut(), new_objects) {
            (Some(objects), Some(new_objects)) => objects.extend(new_objects),
            _ => *entry = None,
        }
    }

    fn into_tuples(self) -> impl Iterator<Item = (String, Type)> {
        self.0
            .into_iter()
            .map(|(block_type, objects)| (block_type, objects.map_or(Type::UNKNOWN, Type::tuple)))
    }
}

/// Converts the value of an argument to its type in the schema. Keeps the value if that gives no known result.
fn converted_argument(value: Type, schema: Option<&SchemaMember>) -> Type {
    if let Some(member) = schema
        && member.body().is_none()
        && let Ok(converted) = convert(&value, &member.constraint())
        && converted.is_present()
    {
        return converted;
    }
    value
}

/// Keeps the arguments that are the same for any schema: the strings that are not numbers or booleans.
fn without_doubtful_values(object: &Type) -> Type {
    let is_certain = |value: &Type| {
        value.text().is_some()
            && convert(value, &Type::NUMBER).is_err()
            && convert(value, &Type::BOOL).is_err()
    };

    let fields = object.fields().unwrap_or_default();
    Type::object(fields.iter().filter(|field| is_certain(&field.value)).cloned())
}
