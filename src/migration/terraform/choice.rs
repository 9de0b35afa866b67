//! Chooses the migrations for a setting: the first ones whose results the provider accepts.

use super::{Fixer, Target};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal};
use crate::lint_files::migrations::{Change, Migration};
use crate::messages::{invalid_value, wrong_type};
use crate::migration::error::{Attempt, MigrationError};
use crate::migration::own::holds;
use crate::migration::rewriter::{Rewriter, Rule};
use crate::migration::setting::Setting;
use crate::migration::to_attribute::takes_objects;
use crate::providers::{Member, flag};
use crate::syntax::document::Node;
use crate::terraform::typing::broken_rules;
use crate::types::convert;
use foldhash::HashSet;
use std::sync::Arc;

/// The edits that a migration makes in the items of a setting.
pub(super) struct Rewrite<'a> {
    pub(super) migration: &'a Migration,
    pub(super) edits: Vec<Edit>,
}

impl<'a> Fixer<'a> {
    /// Returns the migrations that may fix a setting, starting with that of the team. There is at least one.
    pub(super) fn migrations(
        &self,
        target: &Target<'a>,
        setting: &Setting<'a>,
    ) -> Attempt<Vec<&'a Migration>> {
        let own = setting.items.first().and_then(|item| self.own.get(&(item.file, item.extent())));

        // A conversion under the same name is for values of the old type. It must not be applied twice.
        let is_for_lint = |migration: &&Migration| {
            let converts_only = migration.change.value.is_some()
                && migration.change.paths(&setting.name) == [&setting.name];
            (converts_only && migration.companion.is_none())
                == [wrong_type::NAME, invalid_value::NAME].contains(&target.lint)
        };

        let mut migrations: Vec<_> = own.copied().into_iter().filter(is_for_lint).collect();
        let mut refusal = MigrationError::NoMigration;
        for migration in target.built_in.iter().copied().filter(is_for_lint) {
            match self.check_applies(target, setting, migration) {
                Ok(()) => migrations.push(migration),
                Err(other) => refusal = refusal.or(other),
            }
        }
        if migrations.is_empty() { Err(refusal) } else { Ok(migrations) }
    }

    /// Refuses unless the version and the conditions of a built-in migration fit a setting.
    fn check_applies(
        &self,
        target: &Target<'a>,
        setting: &Setting<'a>,
        migration: &Migration,
    ) -> Attempt<()> {
        let (definition, module) =
            (target.schema.map(|schema| &**schema.member), Some(self.context));
        if !holds(migration.resource_condition.as_ref(), target.block, definition, module)
            || !holds(migration.condition.as_ref(), setting.parent, target.parent_member(), module)
        {
            return Err(MigrationError::of(setting.items[0], ItemProblem::ConditionNotMet));
        }
        self.check_available(target, migration)
    }

    /// Rewrites all items of a setting, each with the first of the `migrations` that covers it. For example, one
    /// renames the blocks that are enabled, and another removes the others.
    pub(super) fn rewrite_with_any(
        &self,
        target: &Target<'a>,
        setting: &Setting<'a>,
        migrations: &[&'a Migration],
    ) -> Attempt<Vec<Rewrite<'a>>> {
        let rewrite =
            |items, migration| self.rewrite(target, &setting.with_items(items), migration);

        let mut rewrites = Vec::new();
        let mut rest = setting.items.clone();
        for &migration in migrations {
            let is_covered = |item: &Node<'a>| {
                migration.change.body.is_none() || rewrite(vec![*item], migration).is_ok()
            };
            let (covered, others): (Vec<_>, Vec<_>) = rest.iter().copied().partition(is_covered);
            if !covered.is_empty()
                && let Ok(edits) = rewrite(covered, migration)
            {
                rewrites.push(Rewrite { migration, edits });
                rest = others;
            }
        }

        if rest.is_empty() {
            return Ok(rewrites);
        }
        // The first migration is the usual one, so its reason is the most useful.
        Err(rewrite(rest, migrations[0]).err().unwrap_or_else(MigrationError::overlap))
    }

    /// Returns the edits of one setting, if the provider accepts the result.
    fn rewrite(
        &self,
        target: &Target<'a>,
        setting: &Setting<'a>,
        migration: &Migration,
    ) -> Attempt<Vec<Edit>> {
        let (change, first) = (&migration.change, setting.items[0]);
        let rewriter = Rewriter::new(setting.parent, Some(self.context));
        let (Some(schema), Some(parent)) = (target.schema, target.parent_member()) else {
            // A path leads into a block, which a call cannot have.
            let is_nested = change.paths(&setting.name).iter().any(|path| path.contains('.'));
            if is_nested && target.block.is("module") {
                return Err(MigrationError::of(first, ItemProblem::BlockInModuleCall));
            }
            return rewriter.in_place(setting, Rule { change, is_required: false });
        };

        if let Some(key) = &migration.unique
            && self.has_equal_keys(setting, key)
        {
            return Err(MigrationError::of(first, ItemProblem::RepeatedKey { key: key.clone() }));
        }
        for path in change.paths(&setting.name) {
            let member = path
                .split('.')
                .try_fold(parent, |member, name| member.get(name).map(Arc::as_ref))
                .ok_or_else(|| {
                    MigrationError::new(MigrationRefusal::MissingInProvider {
                        name: path.to_string(),
                    })
                })?;
            if first.is_block() && takes_objects(member) {
                return rewriter.to_attribute(setting, member);
            }
            if !self.accepts(target, member, setting, change) {
                return Err(MigrationError::of(
                    first,
                    ItemProblem::RejectedByNewName { path: path.to_string() },
                ));
            }
        }

        let former = schema.schema_fit.former(&target.schema_path());
        let is_required = former.is_some_and(|former| former.is(flag::REQUIRED));
        let mut edits = rewriter.in_place(setting, Rule { change, is_required })?;
        edits.extend(self.drop_arguments(target, setting, &migration.drops)?);
        Ok(edits)
    }

    /// Checks whether the new `member` takes all values that a setting can have after a change.
    fn accepts(
        &self,
        target: &Target<'a>,
        member: &Member,
        setting: &Setting<'a>,
        change: &Change,
    ) -> bool {
        let (item, Some(schema)) = (setting.items[0], target.schema) else { return false };
        if member.is(flag::READ_ONLY) {
            return false;
        }
        if item.is_block() || !change.content.is_empty() {
            return member.is(flag::BLOCK);
        }
        if change.reference.is_some() {
            return true;
        }

        let values = Rewriter::new(item, Some(self.context)).possible_values(item);
        values.into_iter().filter(|old| !old.is_null()).all(|old| {
            let new = match &change.value {
                Some(value) => value.evaluate(&old),
                None => Some(old),
            };
            new.is_some_and(|new| {
                convert(&new, &member.constraint()).is_ok()
                    && broken_rules(item, &new, member, schema.schema_fit, &|| None)
                        .problems
                        .is_empty()
            })
        })
    }

    /// Checks whether two of the blocks that a setting has for all inputs have the same value for `key`.
    fn has_equal_keys(&self, setting: &Setting<'a>, key: &str) -> bool {
        let mut seen = HashSet::default();
        for body in setting.bodies() {
            let Some(attribute) = body.attribute(key) else { continue };
            let is_dynamic = !setting.items.iter().any(|item| item.extent() == body.extent());

            let values = self.context.values_of(attribute);
            let mut keys: HashSet<_> =
                values.iter().filter_map(|value| value.as_str().map(str::to_owned)).collect();
            if keys.is_empty() && !is_dynamic {
                keys.insert(attribute.text(attribute.value_span()).to_owned());
            }
            if keys.into_iter().any(|key| !seen.insert(key)) {
                return true;
            }
        }
        false
    }
}
