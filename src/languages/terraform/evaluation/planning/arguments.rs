//! The arguments of a resource as a value: what the module passes to the provider.

use super::bodies::visit_dynamic_elements;
use super::computed_attributes::{SetOrder, complete_value};
use super::instances::plan_instances;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::blocks::bodies::MAX_DEPTH;
use crate::providers::SchemaMember;
use crate::semantic::types::{ObjectField, Type, convert};
use crate::syntax::document::{DynamicNode, Node};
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
pub(crate) struct ArgumentConverter<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) view: ResourceView,
    /// The attributes that a test gives to the resource. An argument with the same name replaces such an attribute.
    pub(crate) mock: Option<&'a Type>,
}

/// The attributes that the object for a resource has.
#[derive(Clone, Copy)]
pub(crate) enum ResourceView {
    /// Only the arguments in the code.
    Arguments,
    /// Also the attributes that the provider fills in, as a reference sees them.
    AllAttributes(SetOrder),
}

impl ArgumentConverter<'_> {
    /// Returns an object for each instance of a resource, if its instances are known.
    pub(crate) fn resource_value(
        &self,
        resource: &Declaration,
        items: &[Node<'_>],
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Option<Type> {
        let instances = plan_instances(evaluator, items)?;
        let arguments: Vec<_> =
            items.iter().copied().filter(|item| !META_ARGUMENTS.contains(&&*item.name())).collect();
        let schema = self.typing.resource_schema(resource);

        let values = instances.contexts().into_iter().map(|instance| {
            evaluator.context = instance;
            self.instance_value(&arguments, schema, evaluator)
        });
        instances.combine_values(values)
    }

    /// Returns the object for the current instance of the evaluator.
    fn instance_value(
        &self,
        arguments: &[Node<'_>],
        schema: Option<&SchemaMember>,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> Type {
        let object = self.body_object(arguments, schema, 0, evaluator);

        let mocked_fields = self.mock.and_then(Type::fields).unwrap_or_default();
        let argument_fields = object.fields().unwrap_or_default();
        let value = Type::object(mocked_fields.iter().chain(argument_fields).cloned());

        let ResourceView::AllAttributes(set_order) = self.view else { return value };
        match schema {
            Some(schema) => complete_value(&value, &schema.value(), set_order),
            None => without_doubtful_values(&value),
        }
    }

    /// Returns the object for the `items` of a block that is nested `depth` levels deep.
    fn body_object(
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
        let mut blocks_by_type = BTreeMap::new();
        let mut add_blocks = |block_type: &str, blocks| {
            let entry = blocks_by_type.entry(block_type.to_owned());
            entry.or_insert(NestedBlocks::Known(Vec::new())).append(blocks);
        };

        for &item in items {
            let name = item.name();
            if item.is("dynamic") {
                for dynamic in item.dynamic_blocks() {
                    let block_type = &dynamic.label.text;
                    let blocks =
                        self.generated_blocks(&dynamic, schema_of(block_type), depth, evaluator);
                    add_blocks(block_type, blocks);
                }
            } else if item.is_block() && !item.is_json() {
                let object = self.nested_object(item, schema_of(&name), depth, evaluator);
                add_blocks(&name, NestedBlocks::Known(vec![object]));
            } else {
                let value = convert_argument(evaluator.infer(item), schema_of(&name));
                fields.insert(name.into_owned(), self.typing.hide_if_secret(item, value));
            }
        }

        for (block_type, blocks) in blocks_by_type {
            fields.insert(block_type, blocks.into_value());
        }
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
        self.body_object(&items, schema, outer_depth + 1, evaluator)
    }

    /// Returns the blocks that a `dynamic` block produces.
    fn generated_blocks(
        &self,
        dynamic: &DynamicNode<'_>,
        schema: Option<&SchemaMember>,
        outer_depth: usize,
        evaluator: &mut BlockEvaluator<'_>,
    ) -> NestedBlocks {
        let mut objects = Vec::new();
        let has_visited_all = visit_dynamic_elements(evaluator, dynamic, |evaluator| {
            for content in dynamic.generated() {
                objects.push(self.nested_object(content, schema, outer_depth, evaluator));
            }
        });
        if has_visited_all { NestedBlocks::Known(objects) } else { NestedBlocks::Unknown }
    }
}

/// The nested blocks of one type.
enum NestedBlocks {
    /// An object for each block.
    Known(Vec<Type>),
    /// A `dynamic` block produces an unknown number of them.
    Unknown,
}

impl NestedBlocks {
    fn append(&mut self, later: Self) {
        match (&mut *self, later) {
            (Self::Known(objects), Self::Known(later_objects)) => objects.extend(later_objects),
            _ => *self = Self::Unknown,
        }
    }

    fn into_value(self) -> Type {
        match self {
            Self::Known(objects) => Type::tuple(objects),
            Self::Unknown => Type::UNKNOWN,
        }
    }
}

/// Converts the value of an argument to its type in the schema. Keeps the value if the conversion has no known result.
fn convert_argument(value: Type, schema: Option<&SchemaMember>) -> Type {
    if let Some(member) = schema
        && member.body().is_none()
        && let Ok(converted) = convert(&value, &member.constraint())
        && converted.is_present()
    {
        return converted;
    }
    value
}

/// Keeps the arguments that are the same for any schema. `"web"` stays a string, but a schema may turn `"80"` into a
/// number and `"true"` into a boolean.
fn without_doubtful_values(object: &Type) -> Type {
    let is_certain = |value: &Type| {
        value.text().is_some()
            && convert(value, &Type::NUMBER).is_err()
            && convert(value, &Type::BOOL).is_err()
    };

    let fields = object.fields().unwrap_or_default();
    Type::object(fields.iter().filter(|field| is_certain(&field.value)).cloned())
}
