//! Decides whether a target can be fixed, and collects the edits in all files.
//!
//! The *target* is what a diagnostic is about, and a *patch* has all edits that migrate it. A *setting* is all
//! attributes or blocks with the name of the target in one body. There are three kinds of targets:
//!
//! ```hcl
//! data "aws_subnet_ids" "all" {}                     # a type: `patch_type`
//! resource "aws_db_instance" "a" { name = "shop" }   # a target with settings: `patch_settings`
//! output "name" { value = aws_db_instance.b.name }   # a target that is only read: `patch_references`
//! ```

use super::choice::SettingRewrite;
use super::{FixTarget, MigrationFixer, check_only_definition};
use crate::diagnostic::edit::OtherFileEdits;
use crate::diagnostic::edit::{Edit, are_disjoint};
use crate::diagnostic::refusal::{MigrationRefusal, Refusal};
use crate::id::FileId;
use crate::languages::lint_files::migrations::Migration;
use crate::migration::error::{MigrationError, MigrationResult};
use crate::migration::in_place::fix_title;
use crate::migration::rewriter::ItemRewriter;
use crate::migration::setting::BlockSetting;
use crate::migration::to_attribute::takes_objects;
use crate::span::Span;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

/// The title of the fix for blocks that become an attribute with their name.
const TO_ATTRIBUTE_TITLE: &str = "write it as an attribute";

/// The changes that migrate one target.
pub(super) enum MigrationPatch {
    /// The target is only read, so each reference can get the new name by itself.
    EachReference { new_name: String },
    /// The edits in all files have to be applied together.
    Together { title: String, files: Vec<Arc<OtherFileEdits>> },
}

pub(super) type EditsByFile = BTreeMap<PathBuf, Vec<Edit>>;

/// What the migrations make of the settings of a target.
enum SettingsOutcome<'a> {
    /// The settings move to a new resource, as this migration describes.
    Split(&'a Migration),
    /// At least one setting is rewritten. If another is not, `skipped_setting` is the reason.
    Rewritten { rewrites: Vec<SettingRewrite<'a>>, skipped_setting: Option<MigrationError> },
    /// No setting is rewritten, for this reason.
    Refused(MigrationError),
}

impl<'a> MigrationFixer<'a> {
    /// Returns the changes that migrate a target, or the reason why it has no fix.
    pub(super) fn patch(&self, target: &FixTarget<'a>) -> MigrationResult<MigrationPatch> {
        if let Some(patch) = self.patch_archived_type(target) {
            return patch;
        }
        if target.block.is_json() {
            return Err(if target.built_in_migrations.is_empty() {
                MigrationError::NoMigration
            } else {
                MigrationError::new(Refusal::NotWrittenByHand)
            });
        }

        let settings = target.settings();
        let patch = if target.is_block_type() {
            self.patch_type(target)?
        } else if settings.is_empty() {
            self.patch_references(target)?
        } else {
            self.patch_settings(target, &settings)?
        };

        if let Some(declaration) = target.declaration {
            check_only_definition(declaration, self.context)?;
        }
        for setting in &settings {
            setting.check_not_suppressed(target.lint)?;
        }
        Ok(patch)
    }

    /// Returns the patch for a target that is set in its block.
    fn patch_settings(
        &self,
        target: &FixTarget<'a>,
        settings: &[BlockSetting<'a>],
    ) -> MigrationResult<MigrationPatch> {
        match self.migrate_settings(target, settings) {
            SettingsOutcome::Split(migration) => self.patch_split(target, migration),
            SettingsOutcome::Rewritten { rewrites, skipped_setting } => {
                self.patch_with_uses(target, rewrites, skipped_setting)
            }
            SettingsOutcome::Refused(error) if target.built_in_migrations.is_empty() => self
                .patch_from_schema(target, settings)
                .map_err(|schema_error| error.or(schema_error)),
            SettingsOutcome::Refused(error) => Err(error),
        }
    }

    /// Tries the applicable migrations on each setting.
    fn migrate_settings(
        &self,
        target: &FixTarget<'a>,
        settings: &[BlockSetting<'a>],
    ) -> SettingsOutcome<'a> {
        let mut rewrites = Vec::new();
        let mut errors = Vec::new();
        for setting in settings {
            let migrations = match self.applicable_migrations(target, setting) {
                Ok(migrations) => migrations,
                Err(error) => {
                    errors.push(error);
                    continue;
                }
            };

            if let Some(split) = migrations.iter().find(|migration| migration.companion.is_some()) {
                return SettingsOutcome::Split(split);
            }
            match self.rewrite_with_any(target, setting, &migrations) {
                Ok(setting_rewrites) => rewrites.extend(setting_rewrites),
                Err(error) => errors.push(error),
            }
        }

        let first_error = errors.into_iter().reduce(MigrationError::or);
        if rewrites.is_empty() {
            SettingsOutcome::Refused(first_error.unwrap_or(MigrationError::NoMigration))
        } else {
            SettingsOutcome::Rewritten { rewrites, skipped_setting: first_error }
        }
    }

    /// Adds the edits of the uses of a target to the `rewrites` of its settings. If some of the settings have no
    /// rewrite, `skipped_setting` is the reason.
    fn patch_with_uses(
        &self,
        target: &FixTarget<'a>,
        rewrites: Vec<SettingRewrite<'_>>,
        skipped_setting: Option<MigrationError>,
    ) -> MigrationResult<MigrationPatch> {
        let migration = rewrites[0].migration;
        let mut edits = self.edits_of_uses(target, migration)?;

        // A reference can read the setting in any of the blocks, so all of them must change in the same way.
        if !edits.is_empty() {
            if let Some(error) = skipped_setting {
                return Err(error);
            }
            if rewrites.iter().any(|rewrite| rewrite.migration.name != migration.name) {
                let name = target.name().to_owned();
                return Err(MigrationError::new(MigrationRefusal::BlocksChangeDifferently {
                    name,
                }));
            }
        }

        for rewrite in rewrites {
            self.add_edits(&mut edits, target.block.file, rewrite.edits)?;
        }

        let title = match target.parent_member().and_then(|parent| parent.get(target.name())) {
            Some(member) if takes_objects(member) => TO_ATTRIBUTE_TITLE.to_owned(),
            _ => fix_title(target.name(), &migration.change),
        };
        self.joint_patch(title, edits)
    }

    /// Returns the patch that turns `tags { … }` into `tags = { … }` if the schema has an attribute with that name.
    /// This change needs no migration.
    fn patch_from_schema(
        &self,
        target: &FixTarget<'a>,
        settings: &[BlockSetting<'a>],
    ) -> MigrationResult<MigrationPatch> {
        let parent = target.parent_member().ok_or(MigrationError::NoMigration)?;
        let member = parent.get(target.name()).ok_or(MigrationError::NoMigration)?;
        let rewriter = ItemRewriter::new(target.block, Some(self.context));

        let mut edits = EditsByFile::new();
        for setting in settings {
            self.add_edits(&mut edits, target.block.file, rewriter.to_attribute(setting, member)?)?;
        }
        self.joint_patch(TO_ATTRIBUTE_TITLE.to_owned(), edits)
    }

    /// Returns the patch for an attribute that is only read.
    fn patch_references(&self, target: &FixTarget<'a>) -> MigrationResult<MigrationPatch> {
        if target.built_in_migrations.is_empty() {
            return Err(MigrationError::NoMigration);
        }
        let resource = target.resource().ok_or(MigrationError::NoMigration)?;

        let (migration, new_name) = self.find_equivalent_attribute(target)?;

        // The references can be renamed one at a time, unless a mock has to change together with them.
        if migration.change.keeps_value()
            && self.rename_in_mocks(resource, &target.path, new_name)?.is_empty()
        {
            return Ok(MigrationPatch::EachReference { new_name: new_name.to_owned() });
        }

        let edits = self.edits_of_uses(target, migration)?;
        self.joint_patch(fix_title(target.name(), &migration.change), edits)
    }

    /// Returns the migration that gives a target another name in the same block, and that name.
    fn find_equivalent_attribute<'t>(
        &self,
        target: &'t FixTarget<'a>,
    ) -> MigrationResult<(&'t Migration, &'t str)> {
        let old_name = target.name();
        let no_equivalent = || {
            let name = old_name.to_owned();
            MigrationError::new(MigrationRefusal::NoEquivalentAttribute { name })
        };

        // Only a migration that always applies, and stays in the resource, says what a reference has to read.
        let candidates = target
            .built_in_migrations
            .iter()
            .copied()
            .filter(|migration| migration.condition.is_none() && migration.companion.is_none());
        let migration =
            self.first_available(target, candidates).map_err(|error| error.or(no_equivalent()))?;

        let new_name = migration.change.sibling(old_name).ok_or_else(no_equivalent)?;
        let is_in_schema =
            target.parent_member().is_some_and(|parent| parent.get(new_name).is_some());
        if new_name == old_name || !is_in_schema {
            return Err(no_equivalent());
        }
        Ok((migration, new_name))
    }

    /// Refuses if the file of the module with the code at `span` must not be changed.
    pub(super) fn check_rewritable(&self, file: FileId, span: Span) -> MigrationResult<()> {
        match self.context.why_not_rewritable(file) {
            Some(reason) => Err(MigrationError::at(file, span, reason)),
            None => Ok(()),
        }
    }

    /// Adds edits in a file of the module. Refuses if that file must not be changed.
    pub(super) fn add_edits(
        &self,
        edits: &mut EditsByFile,
        file: FileId,
        new_edits: impl IntoIterator<Item = Edit>,
    ) -> MigrationResult<()> {
        let path = &self.context.module.files[file].path;
        for edit in new_edits {
            if !edits.contains_key(path) {
                self.check_rewritable(file, edit.span)?;
            }
            edits.entry(path.clone()).or_default().push(edit);
        }
        Ok(())
    }

    /// Returns the patch that applies all `edits` together. Refuses if they overlap.
    pub(super) fn joint_patch(
        &self,
        title: String,
        edits: EditsByFile,
    ) -> MigrationResult<MigrationPatch> {
        let mut files = Vec::new();
        for (path, edits) in edits {
            if !are_disjoint(&edits) {
                return Err(MigrationError::overlapping_edits());
            }
            files.push(Arc::new(OtherFileEdits { file: self.context.files().get(&path), edits }));
        }
        Ok(MigrationPatch::Together { title, files })
    }
}
