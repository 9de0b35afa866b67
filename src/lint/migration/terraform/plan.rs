//! Decides whether a subject can be fixed, and collects the edits in all files.

use super::choice::Rewrite;
use super::{Fixer, Subject, is_fixable_block};
use crate::analysis::migration::Migration;
use crate::diagnostic::RelatedFile;
use crate::edit::{Edit, are_disjoint};
use crate::id::FileId;
use crate::lint::migration::in_place::title;
use crate::lint::migration::rewriter::Rewriter;
use crate::lint::migration::setting::Setting;
use crate::lint::migration::to_attribute::takes_objects;
use crate::providers::Kind;
use crate::terraform::model::SymbolKind;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

/// The title of the fix for blocks that become an attribute with their name.
const TO_ATTRIBUTE: &str = "write it as an attribute";

pub(super) enum Plan {
    /// The subject is only read, so that each reference can get the new name by itself.
    EachReference {
        new_name: String,
    },
    Together {
        title: String,
        files: Vec<Arc<RelatedFile>>,
    },
}

/// Edits by the paths of their files.
pub(super) type Edits = BTreeMap<PathBuf, Vec<Edit>>;

impl<'a> Fixer<'a> {
    pub(super) fn plan(&self, subject: &Subject<'a>) -> Option<Plan> {
        if subject.block.is_json()
            || subject
                .declaration
                .is_some_and(|declaration| !is_fixable_block(declaration, self.context))
        {
            return None;
        }
        if subject.path.is_empty() {
            return self.rename_type(subject);
        }

        let settings = subject.settings();
        if settings.iter().any(|setting| setting.is_suppressed(subject.lint)) {
            return None;
        }

        if settings.is_empty() {
            return self.plan_for_references(subject);
        }

        let mut rewrites = Vec::new();
        let mut is_complete = true;
        for setting in &settings {
            let migrations = self.migrations(subject, setting);
            if let Some(split) = migrations.iter().find(|migration| migration.companion.is_some()) {
                return self.split(subject, split);
            }
            match self.rewrite_with_any(subject, setting, &migrations) {
                Some(more) => rewrites.extend(more),
                None => is_complete = false,
            }
        }

        if rewrites.is_empty() && subject.built_in.is_empty() {
            return self.plan_from_schema(subject, &settings);
        }
        self.plan_with_uses(subject, rewrites, is_complete)
    }

    /// Adds the edits of the uses of a subject to the `rewrites` of its settings, which may not be complete.
    fn plan_with_uses(
        &self,
        subject: &Subject<'a>,
        rewrites: Vec<Rewrite<'_>>,
        is_complete: bool,
    ) -> Option<Plan> {
        let first = rewrites.first()?.migration;
        let mut all = self.edits_of_uses(subject, first)?;

        // A use can only follow if all blocks change in the same way.
        let is_uniform =
            is_complete && rewrites.iter().all(|other| other.migration.name == first.name);
        if !is_uniform && !all.is_empty() {
            return None;
        }

        self.add_edits(
            &mut all,
            subject.block.file,
            rewrites.into_iter().flat_map(|rewrite| rewrite.edits),
        )?;
        let title = match subject.parent_member().and_then(|parent| parent.get(subject.name())) {
            Some(member) if takes_objects(member) => TO_ATTRIBUTE.to_owned(),
            _ => title(subject.name(), &first.change),
        };
        self.together(title, all)
    }

    /// Returns the plan for blocks that are an attribute in the schema. That needs no migration.
    fn plan_from_schema(&self, subject: &Subject<'a>, settings: &[Setting<'a>]) -> Option<Plan> {
        let member = subject.parent_member()?.get(subject.name())?;
        let rewriter = Rewriter::new(subject.block, Some(self.context));

        let mut all = Edits::new();
        for setting in settings {
            self.add_edits(&mut all, subject.block.file, rewriter.to_attribute(setting, member)?)?;
        }
        self.together(TO_ATTRIBUTE.to_owned(), all)
    }

    /// Returns the plan for an attribute that is not set.
    fn plan_for_references(&self, subject: &Subject<'a>) -> Option<Plan> {
        let migration = subject.built_in.iter().find(|migration| {
            migration.condition.is_none()
                && migration.companion.is_none()
                && self.is_available(subject, migration)
        })?;
        let new_name =
            migration.change.sibling(subject.name()).filter(|new| *new != subject.name())?;
        subject.parent_member()?.get(new_name)?;

        let resource = subject.resource()?;
        if migration.change.keeps_value()
            && self.edits_of_mocks(resource, &subject.path, new_name)?.is_empty()
        {
            return Some(Plan::EachReference { new_name: new_name.to_owned() });
        }
        self.together(
            title(subject.name(), &migration.change),
            self.edits_of_uses(subject, migration)?,
        )
    }

    /// Returns the edits of everything that names a setting outside of its own place. Returns `None` if
    /// something reads it and would not get the same value any more.
    fn edits_of_uses(&self, subject: &Subject<'a>, migration: &Migration) -> Option<Edits> {
        let Some(resource) = subject.resource() else {
            return self.context.module.unreadable_file().is_none().then(Edits::new);
        };
        let change = &migration.change;
        let new_name = change.sibling(subject.name());
        if new_name == Some(subject.name()) && change.keeps_value() {
            return Some(Edits::new());
        }

        let references = self.references(resource, &subject.path)?;
        let mut all = self.edits_of_mocks(resource, &subject.path, new_name.unwrap_or_default())?;
        let is_read = !references.is_empty() || !all.is_empty();
        if (is_read && !(change.keeps_value() && new_name.is_some()))
            || self.reads_any(resource, &migration.derived)
        {
            return None;
        }

        let ignored = self.ignored_changes(resource, &subject.path);
        for (file, span) in references.into_iter().chain(ignored) {
            self.add_edits(&mut all, file, [Edit::replace(span, new_name?)])?;
        }
        Some(all)
    }

    /// Returns the plan for the type of a data source. A resource with another type would be created anew.
    fn rename_type(&self, subject: &Subject<'a>) -> Option<Plan> {
        let source = subject.resource().filter(|source| source.symbol.kind == SymbolKind::Data)?;
        let migration =
            subject.built_in.iter().find(|migration| self.is_available(subject, migration))?;
        let new_type = migration.replacement(source.symbol.type_name()?)?;

        self.context.typing().schema_fit(source)?.provider.get(Kind::Data, &new_type)?;
        if self.context.module.named(SymbolKind::Data, &[&new_type, source.symbol.name()]).is_some()
        {
            return None;
        }

        let mut all = self.edits_of_mocked_type(source, &new_type)?;
        let label = subject.block.document().without_quotes(subject.block.label()?.span);
        for (file, span) in self.type_names(source)?.into_iter().chain([(source.file, label)]) {
            self.add_edits(&mut all, file, [Edit::replace(span, &new_type)])?;
        }
        self.together(format!("rename it to `{new_type}`"), all)
    }

    /// Adds edits in a file of the module. Returns `None` if that file must not be changed.
    pub(super) fn add_edits(
        &self,
        all: &mut Edits,
        file: FileId,
        edits: impl IntoIterator<Item = Edit>,
    ) -> Option<()> {
        let path = &self.context.module.files[file].path;
        if !all.contains_key(path) && !self.context.can_rewrite(file) {
            return None;
        }
        all.entry(path.clone()).or_default().extend(edits);
        Some(())
    }

    pub(super) fn together(&self, title: String, all: Edits) -> Option<Plan> {
        let database = self.context.files();
        let has_several_files = all.len() > 1;

        let mut files = Vec::new();
        for (path, edits) in all {
            if !are_disjoint(&edits) {
                return None;
            }
            // Only a diagnostic in another file needs the text.
            let text = if has_several_files { database.text(&path)? } else { Arc::default() };
            files.push(Arc::new(RelatedFile::new(database.shown(&path), &*text).with_edits(edits)));
        }
        Some(Plan::Together { title, files })
    }
}
