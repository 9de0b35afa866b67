//! Removes the arguments that an ID makes unnecessary, as `private_dns_zone_id` does with `resource_group_name`.

use super::{Fixer, Target};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::lint_files::migrations::{Change, Destination};
use crate::migration::error::{Attempt, MigrationError};
use crate::migration::rewriter::{Rewriter, Rule};
use crate::migration::setting::Setting;
use crate::sort;
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::model::Declaration;
use crate::terraform::origins::Origin;

impl<'a> Fixer<'a> {
    /// Returns the edits that remove the arguments with these `names` from the block of a setting.
    pub(super) fn drop_arguments(
        &self,
        target: &Target<'a>,
        setting: &Setting<'a>,
        names: &[String],
    ) -> Attempt<Vec<Edit>> {
        let removal = Change { to: Destination::Nowhere, ..Change::default() };
        let rewriter = Rewriter::new(setting.parent, Some(self.context));

        let mut dropped = Vec::new();
        for name in names {
            let Some(argument) = setting.parent.attribute(name) else { continue };
            let resources = self.resources_in(setting.items[0]).unwrap_or_default();
            if resources.is_empty()
                || !resources.iter().all(|resource| self.agrees_with(argument, resource))
            {
                return Err(MigrationError::of(
                    argument,
                    ItemProblem::NotOfSameResource { argument: setting.name.clone() },
                ));
            }

            if let Some(resource) = target.resource() {
                self.check_not_read(resource, std::slice::from_ref(name))?;
            }
            dropped.push(argument);
        }

        sort::by_key(&mut dropped, |argument| argument.extent());
        if dropped.is_empty() {
            return Ok(Vec::new());
        }
        rewriter
            .in_place(&setting.with_items(dropped), Rule { change: &removal, is_required: false })
    }

    /// Returns the resources of the module whose attributes a value consists of, unless it has other parts.
    fn resources_in(&self, argument: Node<'_>) -> Option<Vec<&'a Declaration>> {
        let module = self.context.module;
        let resource = |origin| match origin {
            Origin::Attribute(found) if found.directory == module.directory => {
                module.symbol(&found.address)
            }
            _ => None,
        };
        self.context.origins(argument).into_iter().map(resource).collect()
    }

    /// Checks whether an argument says what a resource says about itself.
    fn agrees_with(&self, argument: Node<'_>, resource: &Declaration) -> bool {
        // As in `resource_group_name = var.group`, in both blocks.
        if let Some(own) = self.context.argument(resource, &argument.name()) {
            let [a, b] = [own, argument]
                .map(|node| node.tree().map(|tree| Fingerprint::of(tree.expression())));
            let [first, second] = [own, argument].map(|node| self.context.value_of(node));
            if (a.is_some() && a == b)
                || (first.as_str().is_some() && first.as_str() == second.as_str())
            {
                return true;
            }
        }

        // It is an attribute of the resource, or of one that the resource refers to.
        let items = self.context.sources().items(resource);
        let parents: Vec<_> =
            items.into_iter().filter_map(|item| self.resources_in(item)).flatten().collect();
        let is_related = |other: &&Declaration| {
            parents.iter().chain([&resource]).any(|known| known.id == other.id)
        };
        self.resources_in(argument).is_some_and(|all| !all.is_empty() && all.iter().all(is_related))
    }
}
