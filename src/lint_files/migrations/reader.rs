//! Reads `migration` blocks. The grammar of `*.lint.hcl` rejects the arguments that only built-in ones have.

use super::{
    Body, Change, Companion, Destination, Item, Migration, Need, NewValue, OtherAttribute, Variant,
};
use crate::lint_files::custom::{Condition, Reader};
use crate::messages::invalid_label;
use crate::syntax::document::Node;
use crate::types::{Type, constant_bool, convert, infer_constant};
use crate::version::Version;
use foldhash::{HashMap, HashSet};
use hcl_edit::Ident;
use std::sync::Arc;

/// The migrations of a team that were read so far.
#[derive(Default)]
pub(crate) struct EarlierMigrations {
    names: HashSet<String>,
    by_old_name: HashMap<String, Vec<Arc<Migration>>>,
}

impl Reader {
    /// Reads a block of a user, and adds it to the `earlier` ones.
    pub(crate) fn read_own_migration(
        &mut self,
        block: Node<'_>,
        earlier: &mut EarlierMigrations,
    ) -> Option<Arc<Migration>> {
        let name = block.label()?;
        if !earlier.names.insert(name.text.to_string()) {
            let reason = "another migration has this name";
            self.errors.push(invalid_label::invalid_name(&name, "migration", reason));
        }

        let migration = self.read_migration(block, Version::default())?;
        let (from, to) = (block.attribute("from")?, block.attribute("to")?);
        if !infer_constant(from).of.as_str().is_some_and(is_name) {
            self.reject(from, "the name of an attribute or a block");
            return None;
        }

        let new = infer_constant(to).of;
        match new.as_str() {
            None if new.is_null() => {
                if migration.change.value.is_some() {
                    self.reject(to, "a new name, since there is a `value`");
                }
            }
            Some(path) if path.split('.').all(is_name) => {
                if leads_back(&migration, earlier) {
                    self.reject(to, "a name that does not lead back to the one in `from`");
                }
            }
            _ => self.reject(to, "a name, a path such as `a.b`, or `null`"),
        }

        let migration = Arc::new(migration);
        let with_same_name = earlier.by_old_name.entry(migration.from.concat()).or_default();
        with_same_name.push(Arc::clone(&migration));
        Some(migration)
    }

    pub(super) fn read_migration(&mut self, block: Node<'_>, since: Version) -> Option<Migration> {
        let by_hand = block.attribute("by_hand");
        let advice = by_hand.and_then(Node::literal).map(|advice| advice.text.into_owned());
        let default = block.attribute("default");

        Some(Migration {
            name: block.label()?.text.into_owned(),
            languages: self.read_languages(block),
            condition: self.read_where(block),
            from: texts(block, "from"),
            change: self.read_change(block),
            blocks: self.read_blocks(block)?,
            since,
            resource_condition: block
                .attribute("resource_where")
                .and_then(|found| self.read_condition(found)),
            is_by_hand: by_hand.is_some(),
            help: advice.or_else(|| text(block, "help")),
            default: default.map(|default| default.text(default.value_span()).to_owned()),
            is_required: is_required(block),
            rejects: texts(block, "rejects"),
            drops: texts(block, "drops"),
            derived: texts(block, "derived"),
            unique: text(block, "unique"),
            companion: block.items().find("resource").and_then(read_companion),
        })
    }

    fn read_where(&mut self, block: Node<'_>) -> Option<Condition> {
        self.read_condition(block.attribute("where")?)
    }

    fn read_change(&mut self, block: Node<'_>) -> Change {
        let paths = texts(block, "to");
        let to = match &paths[..] {
            [] if block.attribute("to").is_none() => Destination::SameName,
            [] => Destination::Nowhere,
            [path] if path.is_empty() => Destination::Parent,
            _ => Destination::Paths(paths),
        };

        Change {
            to,
            value: block.attribute("value").and_then(|value| self.read_value(value)),
            only: texts(block, "only"),
            needs: block.attribute("needs").and_then(|needs| self.read_need(needs)),
            strip_prefix: text(block, "strip_prefix"),
            reference: block.items().find("reference").and_then(read_other_attribute),
            adds: texts(block, "adds"),
            content: texts(block, "content"),
            body: self.read_body(block),
        }
    }

    fn read_value(&mut self, attribute: Node<'_>) -> Option<NewValue> {
        let Some(tree) = attribute.tree().filter(|tree| !tree.expression().is_heredoc_template())
        else {
            self.reject(attribute, "a simpler expression");
            return None;
        };
        NewValue::new(attribute, &tree, &mut self.errors)
    }

    fn read_need(&mut self, attribute: Node<'_>) -> Option<Need> {
        match attribute.word() {
            "not-null" => Some(Need::NotNull),
            "not-empty" => Some(Need::NotEmpty),
            "document" => Some(Need::Document),
            _ => {
                self.reject(attribute, "`not-null`, `not-empty` or `document`");
                None
            }
        }
    }

    fn read_body(&mut self, block: Node<'_>) -> Option<Body> {
        let items = self.read_items(block);
        let mut variants = Vec::new();
        for variant in block.items().blocks("variant", 0) {
            variants.push(Variant {
                condition: self.read_where(variant),
                items: self.read_items(variant),
            });
        }

        if items.is_empty() && variants.is_empty() {
            return None;
        }
        Some(Body {
            items,
            variants,
            needs_any: texts(block, "needs_any"),
            defaults: texts(block, "defaults"),
        })
    }

    fn read_items(&mut self, block: Node<'_>) -> Vec<Item> {
        let mut items = Vec::new();
        for name in texts(block, "keep") {
            items.push(Item { name, is_required: false, change: Change::default() });
        }

        for item in block.items().blocks("item", 1) {
            items.push(Item {
                name: item.label().map(|label| label.text.into_owned()).unwrap_or_default(),
                is_required: is_required(item),
                change: self.read_change(item),
            });
        }
        items
    }
}

fn is_required(block: Node<'_>) -> bool {
    block.attribute("required").and_then(constant_bool) == Some(true)
}

fn read_other_attribute(block: Node<'_>) -> Option<OtherAttribute> {
    Some(OtherAttribute {
        types: texts(block, "types"),
        from: text(block, "from")?,
        to: text(block, "to")?,
    })
}

fn read_companion(block: Node<'_>) -> Option<Companion> {
    Some(Companion {
        resource_type: text(block, "type")?,
        link: text(block, "link")?,
        link_to: text(block, "link_to").unwrap_or_else(|| "id".to_owned()),
        not_beside: texts(block, "not_beside"),
        not_with: texts(block, "not_with"),
        needed_by: texts(block, "needed_by"),
    })
}

/// Returns the constant in the attribute `name`, or those in its list, as strings.
fn texts(block: Node<'_>, name: &str) -> Vec<String> {
    let Some(attribute) = block.attribute(name) else { return Vec::new() };
    let value = infer_constant(attribute).of;

    let constants = value.items().unwrap_or(std::slice::from_ref(&value));
    let strings = constants.iter().filter_map(|constant| convert(constant, &Type::STRING).ok());
    strings.filter_map(|string| string.as_str().map(str::to_owned)).collect()
}

fn text(block: Node<'_>, name: &str) -> Option<String> {
    texts(block, name).pop()
}

fn is_name(text: &str) -> bool {
    Ident::try_new(text).is_ok()
}

/// Checks whether a migration writes the name that it replaces, by itself or through `earlier` ones for the same
/// blocks. Its fixes would then never end.
fn leads_back(migration: &Migration, earlier: &EarlierMigrations) -> bool {
    let mut current = migration;
    for _ in 0..=earlier.by_old_name.len() {
        let Some(path) = current.replacement("") else { return false };
        let name = path.split('.').next().unwrap_or_default();
        if migration.from == [name] {
            return true;
        }

        // With a `where`, two migrations can be for different blocks.
        let is_next =
            |other: &&Arc<Migration>| other.blocks == migration.blocks && other.condition.is_none();
        let mut others = earlier.by_old_name.get(name).into_iter().flatten();
        let Some(next) = others.find(is_next) else { return false };
        current = next;
    }
    false
}
