//! Chooses the definitions that say which arguments of a resource or a `provider` block are secret.
//!
//! The definition in the schema in use is not always enough. If the code is written for another release, it can
//! set a secret argument that only the other release has. The diagnostic for that argument must not show its value.

use super::{BoundMember, PROVIDER_BLOCK, SchemaBinder, find_secret_arguments};
use crate::languages::terraform::model::WrittenDefinition;
use crate::providers::{DefinitionKind, Flags, SchemaMember, in_any_release};
use crate::syntax::document::Node;
use std::sync::Arc;

/// The result of checking the bodies of a block against its schema.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BodyValidity {
    NoFaults,
    /// A body has an unknown, missing or repeated item.
    HasFaults,
}

impl<'m> SchemaBinder<'m> {
    /// Records the secret arguments of a resource or a `provider` block. Call it after the block is checked
    /// against its schema.
    pub(super) fn record_secrets(
        &mut self,
        block: Node<'m>,
        definition: &WrittenDefinition,
        validity: BodyValidity,
    ) {
        // Most providers do not mark their own credentials, since no plan shows them. So the names decide too.
        if definition.provider().is_some() {
            self.secrets.extend(find_secret_arguments(block, None));
        }

        if let Some(BoundMember { schema_fit, member }) =
            self.schema_bindings.get(block.file, definition.name)
        {
            if may_have_secret(block, member, validity) {
                self.secrets.extend(find_secret_arguments(block, Some(member)));
            }

            let may_be_for_other_release =
                validity == BodyValidity::HasFaults || schema_fit.upgrade.is_some();
            if !may_be_for_other_release {
                return;
            }
        }

        self.record_secrets_of_other_releases(block, definition);
    }

    /// Records the arguments that are secret in other releases than the release of the schema in use.
    fn record_secrets_of_other_releases(
        &mut self,
        block: Node<'m>,
        definition: &WrittenDefinition,
    ) {
        let Some(kind) = DefinitionKind::of_block(&block.name()) else { return };
        let other_members = self.members_in_other_releases(block, definition, kind);
        for member in other_members.iter().flatten() {
            self.secrets.extend(find_secret_arguments(block, Some(member)));
        }

        // If no release defines the block, only the names decide.
        let is_defined = other_members.iter().any(Option::is_some)
            || self.schema_bindings.get(block.file, definition.name).is_some();
        if !is_defined {
            self.secrets.extend(find_secret_arguments(block, None));
        }
    }

    /// Looks up the type of a block in each release that the code may be written for.
    fn members_in_other_releases(
        &mut self,
        block: Node<'m>,
        definition: &WrittenDefinition,
        kind: DefinitionKind,
    ) -> [Option<Arc<SchemaMember>>; 3] {
        let local_name = definition.provider_name().unwrap_or_default();
        let type_name = match definition.resource() {
            Some(_) => definition.symbol.type_name().unwrap_or_default(),
            None => PROVIDER_BLOCK,
        };

        let bound_member = self.schema_bindings.get(block.file, definition.name);
        let earlier_major =
            bound_member.and_then(|bound| bound.schema_fit.former_member(&[type_name]));

        let schema_before_upgrade = self.providers.before_upgrade(local_name);
        let before_upgrade = schema_before_upgrade.and_then(|schema| schema.get(kind, type_name));

        let address = self.module.requirements.address(local_name);
        let built_in = in_any_release(&address, kind, type_name);

        [earlier_major, before_upgrade, built_in]
    }
}

/// Checks whether a block with the definition `member` can have a secret argument. Most blocks cannot, and are
/// not searched.
fn may_have_secret(block: Node<'_>, member: &SchemaMember, validity: BodyValidity) -> bool {
    // An unknown argument can be named like a secret.
    if validity == BodyValidity::HasFaults {
        return true;
    }

    // The schema marks a member as secret, or does not know whether a member is secret.
    if member.contains(Flags::SECRET | Flags::NEW) {
        return true;
    }

    // These blocks can contain the credentials for a host, and no schema describes them.
    block.items().iter().any(|item| item.is("connection") || item.is("provisioner"))
}
