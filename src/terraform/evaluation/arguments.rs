//! The arguments of a resource as a value: what the module passes to the provider.

use super::instances::{dynamic_elements, plan_instances};
use crate::providers::Member;
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::typing::Typing;
use crate::terraform::typing::bodies::MAX_DEPTH;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{Collection, Field, Marks, Type, convert};
use std::collections::BTreeMap;

/// The items of a resource that are for Terraform, and not for the provider.
const META_ARGUMENTS: [&str; 7] =
    ["count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection"];

/// The conversion of blocks to objects.
pub(super) struct Arguments<'a> {
    pub(super) typing: &'a Typing,
    /// Whether an object also has the attributes that are not written, as a reference sees it.
    pub(super) is_complete: bool,
    /// The attributes that a test gives to the resource, unless they are written.
    pub(super) mock: Option<&'a Type>,
    /// Whether a report depends on the value, so that no order may be assumed.
    pub(super) is_for_test: bool,
}

impl Arguments<'_> {
    /// Returns an object for each instance of a resource, if its instances are known.
    pub(super) fn of(
        &self,
        resource: &Declaration,
        items: &[Node<'_>],
        evaluator: &mut Evaluator<'_>,
    ) -> Option<Type> {
        let instances = plan_instances(evaluator, items, true)?;
        let own: Vec<_> =
            items.iter().copied().filter(|item| !META_ARGUMENTS.contains(&&*item.name())).collect();
        let schema = self.typing.schema(resource);

        instances.collect(instances.contexts().into_iter().map(|instance| {
            evaluator.context = instance;
            let written = self.object(&own, schema, 0, evaluator);
            let written = Type::object(
                self.mock.into_iter().chain([&written]).filter_map(Type::fields).flatten().cloned(),
            );
            match schema {
                _ if !self.is_complete => written,
                Some(schema) => self.completed(&written, &schema.value()),
                None => without_doubtful_values(&written),
            }
        }))
    }

    fn object(
        &self,
        items: &[Node<'_>],
        schema: Option<&Member>,
        depth: usize,
        evaluator: &mut Evaluator<'_>,
    ) -> Type {
        if depth == MAX_DEPTH {
            return Type::UNKNOWN;
        }
        let member = |name: &str| schema?.get(name).map(|member| &**member);
        let nested = |block: Node<'_>, name: &str, evaluator: &mut Evaluator<'_>| {
            let items: Vec<_> = block.items().iter().collect();
            self.object(&items, member(name), depth + 1, evaluator)
        };

        let mut fields = BTreeMap::new();
        // The blocks of a type are `None` if a `dynamic` block produces an unknown number of them.
        let mut blocks: BTreeMap<String, Option<Vec<Type>>> = BTreeMap::new();
        let mut add_blocks = |name: &str, new: Option<Vec<Type>>| {
            let all = blocks.entry(name.to_owned()).or_insert(Some(Vec::new()));
            *all = all.take().zip(new).map(|(old, new)| [old, new].concat());
        };

        for &item in items {
            let name = item.name();
            if item.is("dynamic") {
                for dynamic in item.dynamic_blocks() {
                    let label = &dynamic.label.text;
                    let mut generated = Vec::new();
                    let is_complete = dynamic_elements(evaluator, &dynamic, |evaluator| {
                        let contents = dynamic.generated();
                        generated.extend(contents.map(|content| nested(content, label, evaluator)));
                    });
                    add_blocks(label, is_complete.then_some(generated));
                }
            } else if item.is_block() && !item.is_json() {
                add_blocks(&name, Some(vec![nested(item, &name, evaluator)]));
            } else {
                let value = evaluator.infer(item);
                let declared = member(&name).filter(|member| member.body().is_none());
                let converted =
                    declared.and_then(|member| convert(&value, &member.constraint()).ok());
                let value = converted.filter(Type::is_present).unwrap_or(value);
                fields.insert(name.into_owned(), self.typing.without_secret(item, value));
            }
        }

        fields.extend(
            blocks.into_iter().map(|(name, all)| (name, all.map_or(Type::UNKNOWN, Type::tuple))),
        );
        Type::object(fields.into_iter().map(|(name, value)| Field::new(name, value)))
    }

    /// Returns the `written` parts of a value with the `declared` type. The provider can fill in any other, and any `null`.
    fn completed(&self, written: &Type, declared: &Type) -> Type {
        let filled = match (declared.fields(), written.items()) {
            _ if written.is_null() => return declared.clone(),
            _ if !written.is_present() => written.clone(),
            // A type that only allows one block has it as an object.
            (Some(_), Some([])) => return declared.clone(),
            (Some(_), Some([block])) => self.completed(block, declared),
            (Some(fields), _) => Type::object(fields.iter().map(|field| {
                let part = written.field(&field.name).map(|part| self.completed(part, &field.of));
                field.with(part.unwrap_or_else(|| field.of.clone()))
            })),
            (None, Some(blocks)) if declared.element().fields().is_some() => {
                Type::tuple(blocks.iter().map(|block| self.completed(block, &declared.element())))
            }
            _ => written.clone(),
        };

        // The order of a set depends on what the provider adds, so an answer has its blocks in the written order.
        let is_set_of_blocks =
            declared.kind() == Some(Collection::Set) && declared.element().is_keyed();
        let keeps_order = is_set_of_blocks && (!self.is_for_test || filled.length() == Some(1));
        let converted = if keeps_order || declared.fields().is_some() {
            filled
        } else {
            convert(&filled, declared).unwrap_or_else(|_| declared.clone())
        };
        converted.marked(written.marks() | (declared.marks() & Marks::SECRET))
    }
}

/// Keeps the arguments that are the same for any schema: the strings that are no numbers or booleans.
fn without_doubtful_values(written: &Type) -> Type {
    let is_certain = |field: &&Field| {
        field.of.text().is_some()
            && [Type::NUMBER, Type::BOOL].iter().all(|other| convert(&field.of, other).is_err())
    };
    Type::object(written.fields().unwrap_or_default().iter().filter(is_certain).cloned())
}
