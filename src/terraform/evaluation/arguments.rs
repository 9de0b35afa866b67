//! The arguments of a resource as a value: what the module passes to the provider.

use super::instances::{dynamic_elements, plan_instances};
use crate::providers::Member;
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::typing::Typing;
use crate::terraform::typing::bodies::MAX_DEPTH;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{Field, Type};
use std::collections::BTreeMap;

/// The items of a resource that are for Terraform, and not for the provider.
const META_ARGUMENTS: [&str; 7] =
    ["count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection"];

/// The conversion of blocks to objects.
pub(super) struct Arguments<'a> {
    pub(super) typing: &'a Typing,
    /// The attributes that are going to be selected. If they are not written, they are unknown, and no mistake.
    pub(super) selected: &'a [&'a str],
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
            self.object(&own, schema, 0, evaluator)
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

        let selected =
            self.selected.iter().filter(|name| schema.is_none() || member(name).is_some());
        let mut fields: BTreeMap<String, Type> =
            selected.map(|name| ((*name).to_owned(), Type::UNKNOWN)).collect();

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
                    let mut generated = Vec::new();
                    let is_complete = dynamic_elements(evaluator, &dynamic, |evaluator| {
                        generated.extend(
                            dynamic
                                .generated()
                                .map(|content| nested(content, &dynamic.label.text, evaluator)),
                        );
                    });
                    add_blocks(&dynamic.label.text, is_complete.then_some(generated));
                }
            } else if item.is_block() && !item.is_json() {
                add_blocks(&name, Some(vec![nested(item, &name, evaluator)]));
            } else {
                let value = evaluator.infer(item);
                fields.insert(name.into_owned(), self.typing.without_secret(item, value));
            }
        }

        fields.extend(
            blocks.into_iter().map(|(name, all)| (name, all.map_or(Type::UNKNOWN, Type::tuple))),
        );
        Type::object(fields.into_iter().map(|(name, value)| Field::new(name, value)))
    }
}
