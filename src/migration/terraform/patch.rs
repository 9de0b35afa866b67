//! Decides whether a target can be fixed, and collects the edits in all files.

use super::choice::Rewrite;
use super::{Fixer, Target, check_only_definition};
use crate::diagnostic::edit::{Edit, are_disjoint};
use crate::diagnostic::full::FileEdits;
use crate::diagnostic::refusal::{MigrationRefusal, Refusal};
use crate::id::FileId;
use crate::lint_files::migrations::Migration;
use crate::migration::error::{Attempt, MigrationError, OrRefuse};
use crate::migration::in_place::title;
use crate::migration::rewriter::{Rewriter, Rule};
use crate::migration::setting::Setting;
use crate::migration::to_attribute::takes_objects;
use crate::providers::Kind;
use crate::span::Span;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::types::Collection;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

/// The title of the fix for blocks that become an attribute with their name.
const TO_ATTRIBUTE: &str = "write it as an attribute";

/// The changes that migrate one target.
pub(super) enum Patch {
    /// The target is only read, so that each reference can get the new name by itself.
    EachReference {
        new_name: String,
    },
    Together {
        title: String,
        files: Vec<Arc<FileEdits>>,
    },
}

/// Edits by the paths of their files.
pub(super) type Edits = BTreeMap<PathBuf, Vec<Edit>>;

impl<'a> Fixer<'a> {
    pub(super) fn patch(&self, target: &Target<'a>) -> Attempt<Patch> {
        if target.block.is_json() {
            return Err(if target.built_in.is_empty() {
                MigrationError::NoMigration
            } else {
                MigrationError::new(Refusal::NotWrittenByHand)
            });
        }

        let settings = target.settings();
        let patch = if target.path.is_empty() {
            self.rename_type(target)
        } else if settings.is_empty() {
            self.patch_references(target)
        } else {
            self.patch_settings(target, &settings)
        }?;

        if let Some(declaration) = target.declaration {
            check_only_definition(declaration, self.context)?;
        }
        for setting in &settings {
            setting.check_not_suppressed(target.lint)?;
        }
        Ok(patch)
    }

    /// Returns the patch for a target that is set in its block.
    fn patch_settings(&self, target: &Target<'a>, settings: &[Setting<'a>]) -> Attempt<Patch> {
        let mut rewrites = Vec::new();
        let mut refusal = None;
        for setting in settings {
            let migrations = self.migrations(target, setting);
            if let Some(split) =
                migrations.iter().flatten().find(|migration| migration.companion.is_some())
            {
                return self.split(target, split);
            }
            match migrations
                .and_then(|migrations| self.rewrite_with_any(target, setting, &migrations))
            {
                Ok(more) => rewrites.extend(more),
                Err(other) => {
                    refusal = Some(refusal.unwrap_or(MigrationError::NoMigration).or(other));
                }
            }
        }

        match refusal {
            Some(refusal) if rewrites.is_empty() && target.built_in.is_empty() => {
                self.patch_from_schema(target, settings).map_err(|other| refusal.or(other))
            }
            Some(refusal) if rewrites.is_empty() => Err(refusal),
            _ => self.patch_with_uses(target, rewrites, refusal),
        }
    }

    /// Adds the edits of the uses of a target to the `rewrites` of its settings. With a `refusal`, some of the settings
    /// have no rewrite.
    fn patch_with_uses(
        &self,
        target: &Target<'a>,
        rewrites: Vec<Rewrite<'_>>,
        refusal: Option<MigrationError>,
    ) -> Attempt<Patch> {
        let first = rewrites[0].migration;
        let mut all = self.edits_of_uses(target, first)?;

        // A use can only follow if all blocks change in the same way.
        let is_uniform =
            refusal.is_none() && rewrites.iter().all(|other| other.migration.name == first.name);
        if !is_uniform && !all.is_empty() {
            let reason =
                MigrationRefusal::BlocksChangeDifferently { name: target.name().to_owned() };
            return Err(refusal.unwrap_or_else(|| MigrationError::new(reason)));
        }

        self.add_edits(
            &mut all,
            target.block.file,
            rewrites.into_iter().flat_map(|rewrite| rewrite.edits),
        )?;
        let title = match target.parent_member().and_then(|parent| parent.get(target.name())) {
            Some(member) if takes_objects(member) => TO_ATTRIBUTE.to_owned(),
            _ => title(target.name(), &first.change),
        };
        self.together(title, all)
    }

    /// Returns the patch for blocks that are an attribute in the schema. That needs no migration.
    fn patch_from_schema(&self, target: &Target<'a>, settings: &[Setting<'a>]) -> Attempt<Patch> {
        let parent = target.parent_member().ok_or(MigrationError::NoMigration)?;
        let member = parent.get(target.name()).ok_or(MigrationError::NoMigration)?;
        let rewriter = Rewriter::new(target.block, Some(self.context));

        let mut all = Edits::new();
        for setting in settings {
            self.add_edits(&mut all, target.block.file, rewriter.to_attribute(setting, member)?)?;
        }
        self.together(TO_ATTRIBUTE.to_owned(), all)
    }

    /// Returns the patch for an attribute that is only read.
    fn patch_references(&self, target: &Target<'a>) -> Attempt<Patch> {
        let has_migration = !target.built_in.is_empty();
        let resource =
            target.resource().filter(|_| has_migration).ok_or(MigrationError::NoMigration)?;
        let no_new_name = || {
            MigrationError::new(MigrationRefusal::NoEquivalentAttribute {
                name: target.name().to_owned(),
            })
        };

        let is_plain = |row: &&Migration| row.condition.is_none() && row.companion.is_none();
        let candidates = target.built_in.iter().copied().filter(is_plain);
        let migration = self
            .first_available(target, candidates)
            .map_err(|refusal| refusal.or(no_new_name()))?;
        let is_new = |name: &&str| {
            *name != target.name()
                && target.parent_member().is_some_and(|parent| parent.get(name).is_some())
        };
        let new_name =
            migration.change.sibling(target.name()).filter(is_new).ok_or_else(no_new_name)?;

        if migration.change.keeps_value()
            && self.edits_of_mocks(resource, &target.path, new_name)?.is_empty()
        {
            return Ok(Patch::EachReference { new_name: new_name.to_owned() });
        }
        self.together(
            title(target.name(), &migration.change),
            self.edits_of_uses(target, migration)?,
        )
    }

    fn first_available(
        &self,
        target: &Target<'a>,
        migrations: impl Iterator<Item = &'a Migration>,
    ) -> Attempt<&'a Migration> {
        let mut refusal = MigrationError::NoMigration;
        for migration in migrations {
            match self.check_available(target, migration) {
                Ok(()) => return Ok(migration),
                Err(other) => refusal = refusal.or(other),
            }
        }
        Err(refusal)
    }

    /// Returns the edits of everything that names a setting outside of its own place. Refuses if something reads it
    /// and would not get the same value any more.
    fn edits_of_uses(&self, target: &Target<'a>, migration: &Migration) -> Attempt<Edits> {
        let Some(resource) = target.resource() else {
            return self.check_readable().map(|()| Edits::new());
        };
        let (name, change) = (target.name(), &migration.change);
        let new_name = change.sibling(name);
        if new_name == Some(name) && change.keeps_value() {
            return Ok(Edits::new());
        }

        if !change.keeps_value() || new_name.is_none() {
            self.check_not_read(resource, &target.path)?;
        }
        for derived in migration.derived.chunks(1) {
            self.check_not_read(resource, derived)?;
        }

        let mut all = self.edits_of_mocks(resource, &target.path, new_name.unwrap_or_default())?;
        if !all.is_empty() && (!change.keeps_value() || new_name.is_none()) {
            return Err(MigrationError::new(MigrationRefusal::SetByMock { name: name.to_owned() }));
        }

        let references = self.references(resource, &target.path)?;
        for place @ (file, span) in
            references.into_iter().chain(self.ignored_changes(resource, &target.path))
        {
            let new_name = new_name.ok_or_else(|| {
                MigrationError::at(
                    place,
                    MigrationRefusal::InIgnoreChanges { name: name.to_owned() },
                )
            })?;
            self.add_edits(&mut all, file, [Edit::replace(span, new_name)])?;
        }
        Ok(all)
    }

    /// Returns the patch for the type of a data source.
    fn rename_type(&self, target: &Target<'a>) -> Attempt<Patch> {
        let source = target.resource().ok_or(MigrationError::NoMigration)?;
        let migration = self.first_available(target, target.built_in.iter().copied())?;
        let old_type = source.symbol.type_name().ok_or(MigrationError::NoMigration)?;
        let new_type = migration.replacement(old_type).ok_or(MigrationError::NoMigration)?;
        self.check_new_type(source, &new_type)?;

        let mut all = self.edits_of_mocked_type(source, &new_type)?;
        self.add_changes_of_type(target, migration, &new_type, &mut all)?;
        let quoted_label = target.block.label().or_refuse(target.block)?.span;
        let label = target.block.document().without_quotes(quoted_label);
        for (file, span) in self.type_names(source)?.into_iter().chain([(source.file, label)]) {
            self.add_edits(&mut all, file, [Edit::replace(span, &new_type)])?;
        }
        self.together(format!("rename it to `{new_type}`"), all)
    }

    /// Adds the edits for the arguments and attributes in which a new type differs from the old one.
    fn add_changes_of_type(
        &self,
        target: &Target<'a>,
        migration: &Migration,
        new_type: &str,
        all: &mut Edits,
    ) -> Attempt<()> {
        let (Some(source), Some(body)) = (target.resource(), &migration.change.body) else {
            return Ok(());
        };
        let rewriter = Rewriter::new(target.block, Some(self.context));

        for name in body.items.iter().map(|item| &item.name).chain(&migration.derived) {
            self.check_not_read(source, std::slice::from_ref(name))?;
        }
        for item in &body.items {
            let setting = Setting::of(target.block, &item.name);
            if setting.is_written() {
                let edits = rewriter
                    .in_place(&setting, Rule { change: &item.change, is_required: false })?;
                self.add_edits(all, target.block.file, edits)?;
            }
        }

        // A set is sorted and can be a `for_each`, so the references must still get one.
        let schema_fit =
            self.context.typing().schema_fit(source).ok_or(MigrationError::NoMigration)?;
        let current = target.schema.map(|schema| Arc::clone(schema.member));
        let old = current.or_else(|| schema_fit.former(&target.schema_path()));
        let (old, new) =
            old.zip(schema_fit.provider.get(Kind::Data, new_type)).or_refuse(target.block)?;
        for member in old.members().iter().filter(|member| *member.layers == [Collection::Set]) {
            if new.get(&member.name).is_some_and(|new| *new.layers == [Collection::List]) {
                for (file, span) in self.whole_references(source, &member.name)? {
                    if !self.context.sources().text(file)[..span.start as usize].ends_with("toset(")
                    {
                        self.add_edits(all, file, Edit::around(span, "toset(", ")"))?;
                    }
                }
            }
        }
        Ok(())
    }

    fn check_new_type(&self, source: &Declaration, new_type: &str) -> Attempt<()> {
        if source.symbol.kind != SymbolKind::Data {
            return Err(MigrationError::new(MigrationRefusal::WouldBeReplaced));
        }

        let schema_fit = self.context.typing().schema_fit(source);
        if schema_fit
            .is_none_or(|schema_fit| schema_fit.provider.get(Kind::Data, new_type).is_none())
        {
            return Err(MigrationError::new(MigrationRefusal::MissingInProvider {
                name: new_type.to_owned(),
            }));
        }

        match self.context.module.named(SymbolKind::Data, &[new_type, source.symbol.name()]) {
            Some(other) => Err(MigrationError::at(
                (other.file, other.header),
                MigrationRefusal::AddressDefined { address: other.symbol.address.to_string() },
            )),
            None => Ok(()),
        }
    }

    /// Refuses if the file of the module with the code at `span` must not be changed.
    pub(super) fn check_rewritable(&self, file: FileId, span: Span) -> Attempt<()> {
        self.context
            .why_not_rewritable(file)
            .map_or(Ok(()), |reason| Err(MigrationError::at((file, span), reason)))
    }

    /// Adds edits in a file of the module.
    pub(super) fn add_edits(
        &self,
        all: &mut Edits,
        file: FileId,
        edits: impl IntoIterator<Item = Edit>,
    ) -> Attempt<()> {
        let path = &self.context.module.files[file].path;
        for edit in edits {
            if !all.contains_key(path) {
                self.check_rewritable(file, edit.span)?;
            }
            all.entry(path.clone()).or_default().push(edit);
        }
        Ok(())
    }

    pub(super) fn together(&self, title: String, all: Edits) -> Attempt<Patch> {
        let mut files = Vec::new();
        for (path, edits) in all {
            if !are_disjoint(&edits) {
                return Err(MigrationError::overlap());
            }
            files.push(Arc::new(FileEdits { file: self.context.files().get(&path), edits }));
        }
        Ok(Patch::Together { title, files })
    }
}
