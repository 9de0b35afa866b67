//! Reads `migration` blocks. The grammar of `*.lint.hcl` rejects the arguments that only built-in
//! migrations have.

use super::{
    BodyChange, BodyItem, BodyVariant, CompanionResource, ItemChange, ItemDestination, Migration,
    MigrationValue, ReferenceChange, ValueRequirement,
};
use crate::languages::lint_files::custom::{BlockCondition, LintFileReader};
use crate::messages::invalid_label;
use crate::semantic::types::{Type, constant_bool, convert, infer_constant};
use crate::source::file_types::Language;
use crate::syntax::document::Node;
use crate::version::Version;
use foldhash::{HashMap, HashSet};
use hcl_edit::Ident;
use std::sync::Arc;

/// The migrations of a team that were read so far.
#[derive(Default)]
pub(crate) struct EarlierMigrations {
    names: HashSet<String>,
    /// The migrations by the name in their `from`.
    by_old_name: HashMap<String, Vec<Arc<Migration>>>,
}

impl LintFileReader {
    /// Reads and validates the `migration` block of a team, and adds it to the `earlier` migrations.
    pub(crate) fn read_custom_migration(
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
        let from = block.attribute("from")?;
        let to = block.attribute("to")?;
        if !infer_constant(from).value.as_str().is_some_and(is_name) {
            self.reject(from, "the name of an attribute or a block");
            return None;
        }
        self.check_destination(to, &migration, earlier);

        // Terraform's own blocks are all that its top level can have.
        if migration.is_for_top_level()
            && migration.languages.as_deref() == Some(&[Language::Terraform])
        {
            self.reject(
                block.attribute("languages")?,
                "another language, since there are no `blocks`",
            );
        }

        let migration = Arc::new(migration);
        let with_same_old_name = earlier.by_old_name.entry(migration.from.concat()).or_default();
        with_same_old_name.push(Arc::clone(&migration));
        Some(migration)
    }

    /// Reports the attribute `to` of a team's migration, if it is invalid.
    fn check_destination(
        &mut self,
        to: Node<'_>,
        migration: &Migration,
        earlier: &EarlierMigrations,
    ) {
        let destination = infer_constant(to).value;

        if destination.is_null() {
            if migration.change.value.is_some() {
                self.reject(to, "a new name, since there is a `value`");
            }
        } else if !destination.as_str().is_some_and(is_path) {
            self.reject(to, "a name, a path such as `a.b`, or `null`");
        } else if leads_back(migration, earlier) {
            self.reject(to, "a name that does not lead back to the one in `from`");
        }
    }

    /// Reads any `migration` block. `since` is the release of the provider that it belongs to.
    pub(super) fn read_migration(&mut self, block: Node<'_>, since: Version) -> Option<Migration> {
        let by_hand = block.attribute("by_hand");
        let advice = by_hand.and_then(Node::literal).map(|advice| advice.text.into_owned());
        let default = block.attribute("default");

        Some(Migration {
            name: block.label()?.text.into_owned(),
            languages: self.read_languages(block),
            condition: self.read_optional_condition(block, "where"),
            from: strings(block, "from"),
            change: self.read_change(block),
            blocks: match block.attribute("blocks") {
                Some(_) => self.read_blocks(block)?,
                None => Vec::new(),
            },
            since,
            resource_condition: self.read_optional_condition(block, "resource_where"),
            is_by_hand: by_hand.is_some(),
            help: advice.or_else(|| string(block, "help")),
            default: default.map(|default| default.text(default.value_span()).to_owned()),
            is_required: is_required(block),
            rejects: strings(block, "rejects"),
            drops: strings(block, "drops"),
            derived: strings(block, "derived"),
            unique: string(block, "unique"),
            companion: block.items().find("resource").and_then(read_companion),
        })
    }

    fn read_optional_condition(&mut self, block: Node<'_>, name: &str) -> Option<BlockCondition> {
        self.read_condition(block.attribute(name)?)
    }

    /// Reads the arguments that a `migration` and an `item` block have in common.
    fn read_change(&mut self, block: Node<'_>) -> ItemChange {
        ItemChange {
            to: read_destination(block),
            value: block.attribute("value").and_then(|value| self.read_value(value)),
            only: strings(block, "only"),
            needs: block.attribute("needs").and_then(|needs| self.read_need(needs)),
            strip_prefix: string(block, "strip_prefix"),
            reference: block.items().find("reference").and_then(read_other_attribute),
            adds: strings(block, "adds"),
            content: strings(block, "content"),
            body: self.read_body(block),
        }
    }

    fn read_value(&mut self, attribute: Node<'_>) -> Option<MigrationValue> {
        if let Some(tree) = attribute.tree()
            && !tree.expression().is_heredoc_template()
        {
            return MigrationValue::new(attribute, &tree, &mut self.errors);
        }

        self.reject(attribute, "a simpler expression");
        None
    }

    fn read_need(&mut self, attribute: Node<'_>) -> Option<ValueRequirement> {
        match attribute.word() {
            "not-null" => Some(ValueRequirement::NotNull),
            "not-empty" => Some(ValueRequirement::NotEmpty),
            "document" => Some(ValueRequirement::Document),
            _ => {
                self.reject(attribute, "`not-null`, `not-empty` or `document`");
                None
            }
        }
    }

    /// Reads what becomes of the items of an old block. Returns `None` if nothing is said about them.
    fn read_body(&mut self, block: Node<'_>) -> Option<BodyChange> {
        let items = self.read_items(block);
        let mut variants = Vec::new();
        for variant in block.items().blocks("variant", 0) {
            variants.push(BodyVariant {
                condition: self.read_optional_condition(variant, "where"),
                items: self.read_items(variant),
            });
        }

        if items.is_empty() && variants.is_empty() {
            return None;
        }
        Some(BodyChange {
            items,
            variants,
            needs_any: strings(block, "needs_any"),
            defaults: strings(block, "defaults"),
        })
    }

    /// Reads the names in `keep`, and the `item` blocks.
    fn read_items(&mut self, block: Node<'_>) -> Vec<BodyItem> {
        let mut items = Vec::new();
        for name in strings(block, "keep") {
            items.push(BodyItem { name, is_required: false, change: ItemChange::default() });
        }

        for item in block.items().blocks("item", 1) {
            items.push(BodyItem {
                name: item.label().map_or_default(|label| label.text.into_owned()),
                is_required: is_required(item),
                change: self.read_change(item),
            });
        }
        items
    }
}

fn read_destination(block: Node<'_>) -> ItemDestination {
    if block.attribute("to").is_none() {
        return ItemDestination::SameName;
    }

    let paths = strings(block, "to");
    match &paths[..] {
        // to = null
        [] => ItemDestination::Nowhere,
        // to = ""
        [path] if path.is_empty() => ItemDestination::Parent,
        _ => ItemDestination::Paths(paths),
    }
}

fn is_required(block: Node<'_>) -> bool {
    block.attribute("required").and_then(constant_bool) == Some(true)
}

fn read_other_attribute(block: Node<'_>) -> Option<ReferenceChange> {
    Some(ReferenceChange {
        types: strings(block, "types"),
        from: string(block, "from")?,
        to: string(block, "to")?,
        were_equal: block.attribute("were_equal").and_then(constant_bool) == Some(true),
    })
}

fn read_companion(block: Node<'_>) -> Option<CompanionResource> {
    Some(CompanionResource {
        resource_type: string(block, "type")?,
        link: string(block, "link")?,
        link_to: string(block, "link_to").unwrap_or_else(|| "id".to_owned()),
        not_beside: strings(block, "not_beside"),
        not_with: strings(block, "not_with"),
        needed_by: strings(block, "needed_by"),
    })
}

/// Returns the constant in the attribute `name`, or the constants in its list, as strings.
fn strings(block: Node<'_>, name: &str) -> Vec<String> {
    let Some(attribute) = block.attribute(name) else { return Vec::new() };
    let value = infer_constant(attribute).value;

    let constants = value.items().unwrap_or(std::slice::from_ref(&value));
    constants
        .iter()
        .filter_map(|constant| convert(constant, &Type::STRING).ok())
        .filter_map(|string| string.as_str().map(str::to_owned))
        .collect()
}

/// Returns the constant in the attribute `name` as a string.
fn string(block: Node<'_>, name: &str) -> Option<String> {
    strings(block, name).pop()
}

fn is_name(text: &str) -> bool {
    Ident::try_new(text).is_ok()
}

/// Checks whether `text` consists of names with dots between them, such as `cpu.count`.
fn is_path(text: &str) -> bool {
    text.split('.').all(is_name)
}

/// Checks whether a migration writes the name that it replaces, by itself or through `earlier` migrations for the
/// same blocks. Its fixes would then never end.
fn leads_back(migration: &Migration, earlier: &EarlierMigrations) -> bool {
    let mut current = migration;

    // The limit ends the search if the earlier migrations have a cycle of their own.
    for _ in 0..=earlier.by_old_name.len() {
        let Some(path) = current.replacement("") else { return false };
        let new_name = path.split('.').next().unwrap_or_default();
        if migration.from == [new_name] {
            return true;
        }

        // With a `where`, two migrations can be for different blocks.
        let Some(candidates) = earlier.by_old_name.get(new_name) else { return false };
        let next = candidates.iter().find(|candidate| {
            candidate.blocks == migration.blocks && candidate.condition.is_none()
        });

        let Some(next) = next else { return false };
        current = next;
    }
    false
}
