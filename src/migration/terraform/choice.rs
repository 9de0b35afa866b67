//! Chooses the migrations for a setting: the first ones whose results the provider accepts.
//!
//! An *item* is an attribute or a block, and a *setting* is all items with one name in a block. The *target* is the
//! argument or the type of blocks that a diagnostic is about. A migration is chosen in two steps:
//!
//! 1. It is *applicable* if it is for the lint, its `where` holds, and the provider is new enough.
//! 2. It *covers* an item if it can rewrite the item, and the schema accepts the result.
//!
//! So one migration can rename `log { enabled = true }`, while another removes `log { enabled = false }`.

use super::{FixTarget, MigrationFixer};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal};
use crate::languages::lint_files::migrations::{ItemChange, Migration};
use crate::languages::terraform::providers::SchemaFit;
use crate::languages::terraform::typing::find_broken_rules;
use crate::messages::{invalid_value, wrong_type};
use crate::migration::error::{MigrationError, MigrationResult};
use crate::migration::matching::condition_holds;
use crate::migration::rewriter::{ItemRewriter, ItemRule};
use crate::migration::setting::BlockSetting;
use crate::migration::to_attribute::takes_objects;
use crate::providers::{Flags, SchemaMember};
use crate::semantic::types::{Type, convert};
use crate::syntax::document::Node;
use foldhash::HashSet;

/// The edits that a migration makes in the items of a setting.
pub(super) struct SettingRewrite<'a> {
    pub(super) migration: &'a Migration,
    pub(super) edits: Vec<Edit>,
}

impl<'a> MigrationFixer<'a> {
    /// Returns the migrations that may fix a setting, starting with a custom migration. There is at least one.
    pub(super) fn applicable_migrations(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
    ) -> MigrationResult<Vec<&'a Migration>> {
        let mut migrations = Vec::new();
        if let Some(item) = setting.items.first()
            && let Some(&custom) = self.custom_migrations.get(&(item.file, item.extent()))
            && is_for_lint(custom, &setting.name, target.lint)
        {
            migrations.push(custom);
        }

        let mut first_error = MigrationError::NoMigration;
        for &migration in &target.built_in_migrations {
            if !is_for_lint(migration, &setting.name, target.lint) {
                continue;
            }
            match self.check_applies(target, setting, migration) {
                Ok(()) => migrations.push(migration),
                Err(error) => first_error = first_error.or(error),
            }
        }

        if migrations.is_empty() { Err(first_error) } else { Ok(migrations) }
    }

    /// Refuses unless the version and the conditions of a built-in migration fit a setting.
    fn check_applies(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
        migration: &Migration,
    ) -> MigrationResult<()> {
        let Migration { resource_condition, condition, .. } = migration;
        let definition = target.schema.map(|schema| &**schema.member);
        let module = Some(self.context);

        if !condition_holds(resource_condition.as_ref(), target.block, definition, module)
            || !condition_holds(
                condition.as_ref(),
                setting.parent.first_node(),
                target.parent_member(),
                module,
            )
        {
            return Err(MigrationError::for_item(setting.items[0], ItemProblem::ConditionNotMet));
        }
        self.check_available(target, migration)
    }

    /// Rewrites all items of a setting, each with the first of the `migrations` that covers it.
    pub(super) fn rewrite_with_any(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
        migrations: &[&'a Migration],
    ) -> MigrationResult<Vec<SettingRewrite<'a>>> {
        let rewrite =
            |items, migration| self.rewrite_setting(target, &setting.with_items(items), migration);

        let mut rewrites = Vec::new();
        let mut remaining_items = setting.items.clone();
        for &migration in migrations {
            // Only a migration that describes the body of a block can cover some items and not others.
            let is_covered = |item: &Node<'a>| {
                migration.change.body.is_none() || rewrite(vec![*item], migration).is_ok()
            };
            let (covered, uncovered): (Vec<_>, Vec<_>) =
                remaining_items.iter().copied().partition(is_covered);

            // If this migration fails, the next migration gets its items.
            if !covered.is_empty()
                && let Ok(edits) = rewrite(covered, migration)
            {
                rewrites.push(SettingRewrite { migration, edits });
                remaining_items = uncovered;
            }
        }

        if remaining_items.is_empty() {
            return Ok(rewrites);
        }

        // No migration covers the remaining items. The first migration is the most common, so its error is reported.
        let error = rewrite(remaining_items, migrations[0]).err();
        Err(error.unwrap_or_else(MigrationError::overlapping_edits))
    }

    /// Returns the edits of one setting, if the provider accepts the result.
    fn rewrite_setting(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
        migration: &Migration,
    ) -> MigrationResult<Vec<Edit>> {
        let change = &migration.change;
        let (Some(schema), Some(parent)) = (target.schema, target.parent_member()) else {
            return self.rewrite_without_schema(target, setting, change);
        };

        let first_item = setting.items[0];
        self.check_unique_keys(setting, migration)?;

        let rewriter = ItemRewriter::new(setting.parent, Some(self.context));
        for path in change.paths(&setting.name) {
            let Some(member) = member_at(parent, path) else {
                let refusal = MigrationRefusal::MissingInProvider { name: path.to_owned() };
                return Err(MigrationError::new(refusal));
            };
            if first_item.is_block() && takes_objects(member) {
                return rewriter.to_attribute(setting, member);
            }
            if !accepts_item(member, first_item, change, schema.schema_fit, &rewriter) {
                let problem = ItemProblem::RejectedByNewName { path: path.to_owned() };
                return Err(MigrationError::for_item(first_item, problem));
            }
        }

        let old_member = schema.schema_fit.former_member(&target.schema_path());
        let is_required = old_member.is_some_and(|member| member.is(Flags::REQUIRED));

        let mut edits = rewriter.rewrite_in_place(setting, ItemRule { change, is_required })?;
        edits.extend(self.drop_arguments(target, setting, &migration.drops)?);
        Ok(edits)
    }

    /// Returns the edits of a setting that no schema describes, such as an argument of a module call.
    fn rewrite_without_schema(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
        change: &ItemChange,
    ) -> MigrationResult<Vec<Edit>> {
        // A path such as `cpu.count` leads into a block, which a module call cannot have.
        let needs_block = change.paths(&setting.name).iter().any(|path| path.contains('.'));
        if needs_block && target.block.is("module") {
            return Err(MigrationError::for_item(setting.items[0], ItemProblem::BlockInModuleCall));
        }

        let rewriter = ItemRewriter::new(setting.parent, Some(self.context));
        rewriter.rewrite_in_place(setting, ItemRule::optional(change))
    }

    /// Refuses if two blocks of a setting may agree in the argument that the migration needs to be `unique`.
    fn check_unique_keys(
        &self,
        setting: &BlockSetting<'a>,
        migration: &Migration,
    ) -> MigrationResult<()> {
        if let Some(key) = &migration.unique
            && self.has_repeated_key(setting, key)
        {
            let problem = ItemProblem::RepeatedKey { key: key.clone() };
            return Err(MigrationError::for_item(setting.items[0], problem));
        }
        Ok(())
    }

    /// Checks whether two blocks of a setting can have the same value for the argument `key`.
    fn has_repeated_key(&self, setting: &BlockSetting<'a>, key: &str) -> bool {
        let mut earlier_keys = HashSet::default();
        for body in setting.bodies() {
            let Some(attribute) = body.attribute(key) else { continue };

            let values = self.context.values_in_all_instances(attribute);
            let mut keys: HashSet<_> =
                values.iter().filter_map(|value| value.as_str()).map(str::to_owned).collect();

            // Unknown values are equal if they are written alike, unless they can depend on an iterator.
            let is_dynamic = !setting.items.iter().any(|item| item.extent() == body.extent());
            if keys.is_empty() && !is_dynamic {
                keys.insert(attribute.text(attribute.value_span()).to_owned());
            }

            if !earlier_keys.is_disjoint(&keys) {
                return true;
            }
            earlier_keys.extend(keys);
        }
        false
    }
}

/// Checks whether a migration of the setting `name` fixes the diagnostics of `lint`.
///
/// A migration that keeps the name and only converts the value must not be applied twice. So it only fixes the lints
/// that reject the old value. All other migrations fix the other lints, such as `unknown-attribute`.
fn is_for_lint(migration: &Migration, name: &str, lint: &str) -> bool {
    let only_converts = migration.change.value.is_some()
        && migration.change.paths(name) == [name]
        && migration.companion.is_none();
    let is_about_value = [wrong_type::NAME, invalid_value::NAME].contains(&lint);

    only_converts == is_about_value
}

/// Returns the member at a path such as `cpu_options.core_count`.
fn member_at<'m>(parent: &'m SchemaMember, path: &str) -> Option<&'m SchemaMember> {
    let mut member = parent;
    for name in path.split('.') {
        member = member.get(name)?;
    }
    Some(member)
}

/// Checks whether the new `member` takes all values that an old item can have after a change.
fn accepts_item(
    member: &SchemaMember,
    item: Node<'_>,
    change: &ItemChange,
    schema_fit: &SchemaFit,
    rewriter: &ItemRewriter<'_>,
) -> bool {
    if member.is(Flags::READ_ONLY) {
        return false;
    }
    if item.is_block() || !change.content.is_empty() {
        return member.is(Flags::BLOCK);
    }
    // The new value is another attribute of a resource, so the old values do not show what it is.
    if change.reference.is_some() {
        return true;
    }

    let accepts_value = |value: &Type| {
        convert(value, &member.constraint()).is_ok()
            && find_broken_rules(item, value, member, schema_fit, &|| None).problems.is_empty()
    };

    let old_values = rewriter.possible_values(item);
    old_values.iter().filter(|old| !old.is_null()).all(|old| match &change.value {
        Some(conversion) => conversion.evaluate(old).is_some_and(|new| accepts_value(&new)),
        None => accepts_value(old),
    })
}
