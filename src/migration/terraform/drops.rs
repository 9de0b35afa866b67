//! Removes the arguments that an ID makes unnecessary.
//!
//! ```hcl
//! private_dns_zone_name = azurerm_private_dns_zone.main.name # becomes `private_dns_zone_id`
//! resource_group_name   = var.group                          # is removed, if the zone is in this group
//! ```

use super::{FixTarget, MigrationFixer};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::languages::lint_files::migrations::{ItemChange, ItemDestination};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::origins::ValueOrigin;
use crate::migration::error::{MigrationError, MigrationResult};
use crate::migration::rewriter::{ItemRewriter, ItemRule};
use crate::migration::setting::BlockSetting;
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;

impl<'a> MigrationFixer<'a> {
    /// Returns the edits that remove the arguments with these `names` from the block of a setting.
    pub(super) fn drop_arguments(
        &self,
        target: &FixTarget<'a>,
        setting: &BlockSetting<'a>,
        names: &[String],
    ) -> MigrationResult<Vec<Edit>> {
        let mut arguments = Vec::new();
        for name in names {
            let Some(argument) = setting.parent.items().attribute(name) else { continue };

            let is_implied = self.source_resources(setting.items[0]).is_some_and(|resources| {
                resources.iter().all(|resource| self.is_implied_by(argument, resource))
            });
            if !is_implied {
                let problem = ItemProblem::NotOfSameResource { argument: setting.name.clone() };
                return Err(MigrationError::for_item(argument, problem));
            }

            if let Some(resource) = target.resource() {
                self.check_attribute_not_read(resource, name)?;
            }
            arguments.push(argument);
        }

        if arguments.is_empty() {
            return Ok(Vec::new());
        }
        arguments.sort_by_key(|argument| argument.extent());

        let removal = ItemChange { to: ItemDestination::Nowhere, ..ItemChange::default() };
        let rewriter = ItemRewriter::new(setting.parent, Some(self.context));
        rewriter.rewrite_in_place(&setting.with_items(arguments), ItemRule::optional(&removal))
    }

    /// Returns the resources of the module whose attributes a value can be. Returns `None` if the value has
    /// no origin, or any other origin.
    fn source_resources(&self, argument: Node<'_>) -> Option<Vec<&'a Declaration>> {
        let module = self.context.module;

        let mut resources = Vec::new();
        for origin in self.context.origins(argument) {
            let ValueOrigin::Attribute(attribute) = origin else { return None };
            if attribute.directory != module.directory {
                return None;
            }
            resources.push(module.symbol(&attribute.address)?);
        }

        if resources.is_empty() { None } else { Some(resources) }
    }

    /// Checks whether the ID of a `resource` already determines the value of an `argument`.
    fn is_implied_by(&self, argument: Node<'_>, resource: &Declaration) -> bool {
        // Both blocks have `resource_group_name = var.group`.
        if let Some(resource_argument) = self.context.argument(resource, &argument.name())
            && self.has_same_value(resource_argument, argument)
        {
            return true;
        }

        // The value is an attribute of the resource, or of another resource that it refers to.
        let mut related_resources = vec![resource.id];
        for item in self.context.sources().items(resource) {
            related_resources
                .extend(self.source_resources(item).iter().flatten().map(|parent| parent.id));
        }

        let Some(sources) = self.source_resources(argument) else { return false };
        sources.iter().all(|source| related_resources.contains(&source.id))
    }

    /// Checks whether two attributes have the same expression, or evaluate to the same string.
    fn has_same_value(&self, left: Node<'_>, right: Node<'_>) -> bool {
        if let (Some(left), Some(right)) = (left.tree(), right.tree())
            && Fingerprint::of(left.expression()) == Fingerprint::of(right.expression())
        {
            return true;
        }

        let left = self.context.value_of(left);
        let right = self.context.value_of(right);
        left.as_str().is_some() && left.as_str() == right.as_str()
    }
}
