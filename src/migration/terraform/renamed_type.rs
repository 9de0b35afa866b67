//! Renames the type of a data source, as from `aws_subnet_ids` to `aws_subnets`.
//!
//! A managed resource is never renamed, since Terraform would replace it.

use super::patch::{EditsByFile, MigrationPatch};
use super::{FixTarget, MigrationFixer};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::id::FileId;
use crate::languages::lint_files::migrations::BodyChange;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::migration::error::{MigrationError, MigrationResult, OrUnusualForm};
use crate::migration::rewriter::{ItemRewriter, ItemRule};
use crate::migration::setting::BlockSetting;
use crate::providers::DefinitionKind;
use crate::semantic::types::CollectionKind;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::builtin_call;
use crate::syntax::reach::visit_parts;
use std::sync::Arc;

impl<'a> MigrationFixer<'a> {
    /// Returns the patch for the type of a data source.
    pub(super) fn patch_type(&self, target: &FixTarget<'a>) -> MigrationResult<MigrationPatch> {
        let data_source = target.resource().ok_or(MigrationError::NoMigration)?;
        let migration = self.first_available(target, target.built_in_migrations.iter().copied())?;
        let old_type = data_source.symbol.type_name().ok_or(MigrationError::NoMigration)?;
        let new_type = migration.replacement(old_type).ok_or(MigrationError::NoMigration)?;
        self.check_new_type(data_source, &new_type)?;

        let mut edits = self.rename_mocked_type(data_source, &new_type)?;
        if let Some(body) = &migration.change.body {
            for name in body.items.iter().map(|item| &item.name).chain(&migration.derived) {
                self.check_attribute_not_read(data_source, name)?;
            }
            self.rewrite_arguments(target, body, &mut edits)?;
            self.wrap_former_sets(target, data_source, &new_type, &mut edits)?;
        }

        self.rename_type(data_source, target.block, &new_type, edits)
    }

    /// Returns the patch with the `edits`, and with the new type in the `block` of a data source and in all references.
    pub(super) fn rename_type(
        &self,
        data_source: &Declaration,
        block: Node<'_>,
        new_type: &str,
        mut edits: EditsByFile,
    ) -> MigrationResult<MigrationPatch> {
        let new_labels = [new_type, data_source.symbol.name()];
        if let Some(existing) = self.context.module.find_by_names(SymbolKind::Data, &new_labels) {
            let address = existing.symbol.address.to_string();
            let refusal = MigrationRefusal::AddressInUse { address };
            return Err(MigrationError::at(existing.file, existing.header, refusal));
        }

        let label = block.label().or_unusual_form(block)?;
        let mut places = self.type_references(data_source)?;
        places.push((data_source.file, block.document().without_quotes(label.span)));
        for (file, span) in places {
            self.add_edits(&mut edits, file, [Edit::replace(span, new_type)])?;
        }

        self.joint_patch(format!("rename it to `{new_type}`"), edits)
    }

    /// Refuses unless a declaration is a data source that can have the new type.
    fn check_new_type(&self, declaration: &Declaration, new_type: &str) -> MigrationResult<()> {
        if declaration.symbol.kind != SymbolKind::Data {
            return Err(MigrationError::new(MigrationRefusal::WouldBeReplaced));
        }

        let schema_fit = self.context.typing().schema_fit(declaration);
        let is_in_provider = schema_fit.is_some_and(|schema_fit| {
            schema_fit.provider.get(DefinitionKind::Data, new_type).is_some()
        });
        if !is_in_provider {
            let refusal = MigrationRefusal::MissingInProvider { name: new_type.to_owned() };
            return Err(MigrationError::new(refusal));
        }
        Ok(())
    }

    /// Adds the edits for the arguments in which the new type differs from the old type.
    fn rewrite_arguments(
        &self,
        target: &FixTarget<'a>,
        body: &BodyChange,
        edits: &mut EditsByFile,
    ) -> MigrationResult<()> {
        let rewriter = ItemRewriter::new(target.block, Some(self.context));

        for item in &body.items {
            let setting = BlockSetting::new(target.block, &item.name);
            if setting.is_written() {
                let rule = ItemRule::optional(&item.change);
                let new_edits = rewriter.rewrite_in_place(&setting, rule)?;
                self.add_edits(edits, target.block.file, new_edits)?;
            }
        }
        Ok(())
    }

    /// Adds `toset(…)` around the references to the attributes that were sets, and are lists in the new type.
    /// A set is sorted and can be a `for_each`, so the references must still get a set.
    fn wrap_former_sets(
        &self,
        target: &FixTarget<'a>,
        data_source: &Declaration,
        new_type: &str,
        edits: &mut EditsByFile,
    ) -> MigrationResult<()> {
        let schema_fit =
            self.context.typing().schema_fit(data_source).ok_or(MigrationError::NoMigration)?;
        let old_definition = match target.schema {
            Some(schema) => Arc::clone(schema.member),
            None => {
                schema_fit.former_member(&target.schema_path()).or_unusual_form(target.block)?
            }
        };
        let new_definition = schema_fit
            .provider
            .get(DefinitionKind::Data, new_type)
            .or_unusual_form(target.block)?;

        for old_attribute in old_definition.members() {
            let Some(new_attribute) = new_definition.get(&old_attribute.name) else { continue };
            let has_become_list = *old_attribute.layers == [CollectionKind::Set]
                && *new_attribute.layers == [CollectionKind::List];
            if !has_become_list {
                continue;
            }

            for (file, span) in self.whole_references(data_source, &old_attribute.name)? {
                if !self.is_argument_of_toset(file, span) {
                    self.add_edits(edits, file, Edit::around(span, "toset(", ")"))?;
                }
            }
        }
        Ok(())
    }

    /// Checks whether the expression at `span` is the argument of a call of `toset`.
    fn is_argument_of_toset(&self, file: FileId, span: Span) -> bool {
        let Some(document) = self.context.sources().valid_document(file) else { return false };
        let Some((attribute, _)) = document.top_level().attribute_around(span) else {
            return false;
        };
        let Some(tree) = attribute.tree() else { return false };

        let mut is_argument = false;
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(call) = builtin_call(part, "toset") {
                is_argument |= call.args.iter().any(|argument| tree.span_of(argument) == span);
            }
        });
        is_argument
    }
}
