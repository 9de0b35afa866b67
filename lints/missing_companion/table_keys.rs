//! The keys of an `aws_dynamodb_table` and its `attribute` blocks, which have to name the same attributes.
//!
//! ```hcl
//! hash_key  = "id"
//! range_key = "created" # has no `attribute`
//!
//! attribute { name = "id" … }
//! attribute { name = "price" … } # is not a key
//! ```
//!
//! The provider compares them in a plan. The diagnostics are warnings, because the state of an existing table can supply
//! attributes and indexes that the code omits.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::pass::{InstanceValue, ModuleContext, ScenarioInstance};
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::document::Node;

/// The arguments that name a key, each after the nested blocks that contain it.
const KEY_PATHS: [&[&str]; 6] = [
    &["hash_key"],
    &["range_key"],
    &["global_secondary_index", "hash_key"],
    &["global_secondary_index", "range_key"],
    &["global_secondary_index", "key_schema", "attribute_name"],
    &["local_secondary_index", "range_key"],
];

const ATTRIBUTE_PATH: &[&str] = &["attribute", "name"];

/// The arguments that copy another table, which supplies its attributes.
const RESTORE_SOURCES: [&str; 2] = ["restore_source_name", "restore_source_table_arn"];

pub(super) fn check(context: &ModuleContext<'_>) {
    if context.module.may_be_overridden() {
        return;
    }

    for table in context.resources("aws_dynamodb_table") {
        let is_restored =
            RESTORE_SOURCES.iter().any(|name| context.argument(table, name).is_some());
        if is_restored || context.is_disabled(table) {
            continue;
        }

        let items = context.sources().items(table);
        let ignore_changes = context.lifecycle(table, "ignore_changes");

        for instance in context.instances(table) {
            let read_names = |paths: &[&[&str]]| {
                let mut names = AttributeNames::default();
                for path in paths {
                    names.collect(&items, path, &instance);

                    // The state decides what an ignored item contains.
                    names.has_unknown |=
                        ignore_changes.is_some_and(|list| may_cover(list, path[0]));
                }
                names
            };
            compare(&read_names(&KEY_PATHS), &read_names(&[ATTRIBUTE_PATH]), context);
        }
    }
}

/// Reports the names that only the `keys` or only the `attributes` have.
fn compare(keys: &AttributeNames, attributes: &AttributeNames, context: &ModuleContext<'_>) {
    let mut unused = attributes.missing_in(keys);

    for (name, key) in keys.missing_in(attributes) {
        let unused_names: Vec<&str> = unused.iter().map(|&(name, _)| name).collect();
        let help = match similar_name(name, &unused_names) {
            // A typo leaves a name on each side, but is only one mistake.
            Some(intended) => {
                unused.retain(|&(name, _)| name != intended);
                did_you_mean(intended)
            }
            None => format!("add an `attribute` block with `name = {name:?}` and its `type`"),
        };

        let message = format!("the key `{name}` has no `attribute` block");
        context.report_value(
            key,
            Diagnostic::new(NAME, key.span, message).help(help).likely_mistake(),
        );
    }

    for (name, attribute) in unused {
        let message = format!("no key of the table or its indexes uses the attribute `{name}`");
        let diagnostic = Diagnostic::new(NAME, attribute.span, message).help(format!(
            "remove the `attribute` block for `{name}`: items can have it without one"
        ));
        context.report_value(attribute, diagnostic.likely_mistake());
    }
}

/// The attribute names in some arguments of one table.
#[derive(Default)]
struct AttributeNames {
    /// Constant strings that are not secret.
    known: Vec<InstanceValue>,
    has_unknown: bool,
}

impl AttributeNames {
    /// Adds the values of the arguments at a `path` of nested blocks.
    fn collect(&mut self, items: &[Node<'_>], path: &[&str], instance: &ScenarioInstance<'_>) {
        let Some((&name, inner_path)) = path.split_first() else { return };

        for &item in items {
            if item.is(name) && inner_path.is_empty() {
                for value in instance.all_values_of(item) {
                    self.add(value);
                }
            } else if item.is(name) {
                self.has_unknown |= !item.is_block();
                self.collect_in_blocks(item.blocks(0), inner_path, instance);
            }

            for dynamic in item.dynamic_blocks().filter(|dynamic| dynamic.label.text == name) {
                match dynamic.for_each().and_then(|elements| instance.value_of(elements).length()) {
                    Some(0) => {}
                    Some(_) => self.collect_in_blocks(dynamic.generated(), inner_path, instance),
                    None => self.has_unknown = true,
                }
            }
        }
    }

    fn collect_in_blocks<'m>(
        &mut self,
        blocks: impl IntoIterator<Item = Node<'m>>,
        path: &[&str],
        instance: &ScenarioInstance<'_>,
    ) {
        for block in blocks {
            self.collect(&block.items().iter().collect::<Vec<_>>(), path, instance);
        }
    }

    fn add(&mut self, value: InstanceValue) {
        // The provider treats an empty key as unset.
        if value.is_null() || value.as_str() == Some("") {
            return;
        }

        if value.as_str().is_some() && !value.is_secret() {
            self.known.push(value);
        } else {
            self.has_unknown = true;
        }
    }

    /// Returns the names that `others` definitely lack, with their values.
    fn missing_in(&self, others: &Self) -> Vec<(&str, &InstanceValue)> {
        if others.has_unknown {
            return Vec::new();
        }

        self.known
            .iter()
            .filter_map(|value| Some((value.as_str()?, value)))
            .filter(|&(name, _)| others.known.iter().all(|other| other.as_str() != Some(name)))
            .collect()
    }
}
