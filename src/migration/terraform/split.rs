//! Moves settings of a resource to a new resource, its *companion*. For example, the `acl` of a bucket becomes:
//!
//! ```hcl
//! resource "aws_s3_bucket_acl" "logs" {
//!   bucket = aws_s3_bucket.logs.id
//!   acl    = "private"
//! }
//! ```
//!
//! A *setting* is all attributes or blocks with one name in the old resource, and the *target* is the setting that a
//! diagnostic is about. A *fragment* is the text of one attribute or block of the companion.

use super::patch::{EditsByFile, MigrationPatch};
use super::{FixTarget, MigrationFixer};
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal};
use crate::id::Id;
use crate::languages::lint_files::migrations::{
    CompanionResource, ItemDestination, Migration, provider_migrations,
};
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::migration::body_edits::remove_items;
use crate::migration::error::{MigrationError, MigrationResult, OrUnusualForm};
use crate::migration::fragment::{BodyFragment, formatted};
use crate::migration::item::{setting_name, span_after_name};
use crate::migration::rewriter::{ItemRewriter, ItemRule};
use crate::migration::setting::{BlockSetting, check_not_set};
use crate::syntax::document::Node;
use crate::syntax::edit::{NewItems, Spacing};

/// The meta-arguments that a companion copies from the old resource.
const META_ARGUMENTS: [&str; 3] = ["count", "for_each", "provider"];

/// An old resource, and the description of the companion that takes over some of its settings.
#[derive(Clone, Copy)]
pub(super) struct ResourceSplit<'a> {
    pub(super) resource: &'a Declaration,
    pub(super) block: Node<'a>,
    pub(super) companion: &'a CompanionResource,
}

/// The items that leave the old resource, and their code in the companion.
#[derive(Default)]
struct MovedItems<'a> {
    old_items: Vec<Node<'a>>,
    fragments: Vec<BodyFragment>,
}

impl<'a> MigrationFixer<'a> {
    /// Returns the patch that moves a target to the companion of a `migration`.
    pub(super) fn patch_split(
        &self,
        target: &FixTarget<'a>,
        migration: &'a Migration,
    ) -> MigrationResult<MigrationPatch> {
        let (Some(resource), Some(schema), Some(companion)) =
            (target.resource(), target.schema, &migration.companion)
        else {
            return Err(MigrationError::NoMigration);
        };
        let block = target.block;
        let split = ResourceSplit { resource, block, companion };
        let rewriter = ItemRewriter::new(block, Some(self.context));

        // All settings of one companion move together, since the companion would reset the settings that it lacks.
        let related_migrations: Vec<_> = provider_migrations(schema.schema_fit.provider.address())
            .iter()
            .filter(|other| split.has_companion_of(other) && other.blocks == migration.blocks)
            .collect();
        let moved = self.rewrite_moved_items(split, &related_migrations, &rewriter)?;

        self.check_no_conflicts(split)?;
        self.dependents().check_order(split)?;

        // A setting that has its default value needs no companion, and is only removed.
        if migration.change.to == ItemDestination::Nowhere {
            return self.patch_default_setting(target, migration, &rewriter);
        }
        self.patch_companion(split, moved, &rewriter)
    }

    /// Returns the patch that removes a target which has its default value.
    fn patch_default_setting(
        &self,
        target: &FixTarget<'a>,
        migration: &Migration,
        rewriter: &ItemRewriter<'_>,
    ) -> MigrationResult<MigrationPatch> {
        let setting = BlockSetting::new(target.block, target.name());
        let removal = rewriter.rewrite_in_place(&setting, ItemRule::optional(&migration.change))?;

        let mut edits = EditsByFile::new();
        self.add_edits(&mut edits, target.block.file, removal)?;
        self.joint_patch("remove it; this is already the default".to_owned(), edits)
    }

    /// Returns the patch that removes the `moved` items, and writes the companion below the old resource.
    fn patch_companion(
        &self,
        split: ResourceSplit<'a>,
        moved: MovedItems<'a>,
        rewriter: &ItemRewriter<'_>,
    ) -> MigrationResult<MigrationPatch> {
        let block = split.block;
        let code = split.companion_code(moved.fragments, rewriter.line_break);
        let code = formatted(&code).or_unusual_form(block)?;
        let previous = self.last_companion(split).or_unusual_form(block)?;
        let companion = NewItems::new([code], Spacing::BlankLine);
        let insertion = previous.edit().insert_after(companion).or_unusual_form(block)?;

        let mut edits = EditsByFile::new();
        let removals = remove_items(block.document(), &moved.old_items).or_unusual_form(block)?;
        self.add_edits(&mut edits, block.file, removals)?;
        self.add_edits(&mut edits, block.file, insertion)?;

        let title = format!("move it to the new resource `{}`", split.companion_address());
        self.joint_patch(title, edits)
    }

    /// Rewrites the items of the old resource that any of the `migrations` moves.
    fn rewrite_moved_items(
        &self,
        split: ResourceSplit<'a>,
        migrations: &[&Migration],
        rewriter: &ItemRewriter<'_>,
    ) -> MigrationResult<MovedItems<'a>> {
        let mut moved = MovedItems::default();
        for item in split.block.items().iter() {
            let name = setting_name(item).into_owned();
            let Some(migration) =
                migrations.iter().find(|migration| migration.from.contains(&name))
            else {
                continue;
            };

            let fragments = rewriter.rewrite_item(item, ItemRule::optional(&migration.change))?;
            if item.is("dynamic") {
                return Err(MigrationError::for_item(item, ItemProblem::DynamicBlock));
            }
            self.check_unused(split.resource, &name, migration)?;

            moved.old_items.push(item);
            moved.fragments.extend(fragments);
        }
        Ok(moved)
    }

    /// Refuses if an expression or `ignore_changes` may rely on the setting `name` in the old resource.
    fn check_unused(
        &self,
        resource: &'a Declaration,
        name: &str,
        migration: &Migration,
    ) -> MigrationResult<()> {
        if let Some(ignore_changes) = self.context.lifecycle(resource, "ignore_changes")
            && may_cover(ignore_changes, name)
        {
            let problem = ItemProblem::Covers { name: name.to_owned() };
            return Err(MigrationError::for_item(ignore_changes, problem));
        }

        self.check_attribute_not_read(resource, name)?;
        for derived in &migration.derived {
            self.check_attribute_not_read(resource, derived)?;
        }
        Ok(())
    }

    /// Refuses if the companion could conflict with other code.
    fn check_no_conflicts(&self, split: ResourceSplit<'a>) -> MigrationResult<()> {
        let CompanionResource { resource_type, not_beside, not_with, needed_by, .. } =
            split.companion;

        for name in not_beside {
            check_not_set(split.block, name)?;
        }
        self.check_address_is_free(split.companion_address())?;

        // The dependency graph is not enough here: a resource can also name its bucket as `bucket = "logs"`.
        let is_linked = |name: &&String| self.links.may_include(name, split, self.context);
        let mut conflicting_types = [resource_type].into_iter().chain(not_with);
        if let Some(resource_type) = conflicting_types.find(is_linked).cloned() {
            return Err(MigrationError::new(MigrationRefusal::CompanionMayExist { resource_type }));
        }
        if let Some(resource_type) = needed_by.iter().find(is_linked).cloned() {
            let refusal = MigrationRefusal::LinkedResourceWouldNotWait { resource_type };
            return Err(MigrationError::new(refusal));
        }
        Ok(())
    }

    /// Refuses if the module defines an address, or refers to it.
    fn check_address_is_free(&self, address: String) -> MigrationResult<()> {
        if let Some(existing) = self.context.module.symbol(&address) {
            let refusal = MigrationRefusal::AddressInUse { address };
            return Err(MigrationError::at(existing.file, existing.header, refusal));
        }
        for (file, reference) in self.context.references().all() {
            if *reference.symbol.address == address {
                let refusal = MigrationRefusal::AddressInUse { address };
                return Err(MigrationError::at(file, reference.span, refusal));
            }
        }
        Ok(())
    }

    /// Returns the last of the old resource and the companions that follow it.
    fn last_companion(&self, split: ResourceSplit<'a>) -> Option<Node<'a>> {
        let resource = split.resource;
        let type_name = resource.symbol.type_name()?;
        let is_resource_or_companion = |other: &&Declaration| {
            other.file == resource.file
                && other.symbol.kind == SymbolKind::Resource
                && other.symbol.name() == resource.symbol.name()
                && other.symbol.address.starts_with(type_name)
        };

        let from_resource = &self.context.module.declarations[resource.id.index()..];
        let last = from_resource.iter().take_while(is_resource_or_companion).last()?;
        self.context.sources().nodes(last).next()
    }
}

impl ResourceSplit<'_> {
    /// Checks whether a migration moves its settings to the same type of companion.
    fn has_companion_of(self, migration: &Migration) -> bool {
        let Some(companion) = &migration.companion else { return false };
        companion.resource_type == self.companion.resource_type
    }

    /// Returns the address of the companion, which has the name of the old resource.
    fn companion_address(self) -> String {
        format!("{}.{}", self.companion.resource_type, self.resource.symbol.name())
    }

    /// Returns the unformatted text of the companion that contains `fragments`. It has one instance for each
    /// instance of the old resource.
    fn companion_code(self, fragments: Vec<BodyFragment>, line_break: &str) -> String {
        let CompanionResource { resource_type, link, link_to, .. } = self.companion;
        let symbol = &self.resource.symbol;

        // bucket = aws_s3_bucket.logs[each.key].id
        let instance_key = match self.resource.repetition {
            Some(Repetition::Count) => "[count.index]",
            Some(Repetition::ForEach) => "[each.key]",
            None => "",
        };
        let link =
            BodyFragment::item(link, &format!(" = {}{instance_key}.{link_to}", symbol.address));

        let mut body: Vec<_> =
            META_ARGUMENTS.iter().filter_map(|name| self.copy_attribute(name)).collect();
        body.push(BodyFragment { follows_blank_line: true, ..link });
        body.extend(self.copy_attribute("region"));
        body.extend(fragments);
        body.extend(self.copy_attribute("lifecycle.enabled"));

        let header = format!("resource \"{resource_type}\" \"{}\"", symbol.name());
        let body = BodyFragment::join(body, line_break);
        format!("{header} {{{line_break}{body}{line_break}}}")
    }

    /// Returns the attribute at a path in the old resource, if it is set.
    fn copy_attribute(self, path: &str) -> Option<BodyFragment> {
        let attribute =
            path.split('.').try_fold(self.block, |block, name| block.items().find(name))?;
        Some(BodyFragment::item(path, attribute.text(span_after_name(attribute))))
    }
}
