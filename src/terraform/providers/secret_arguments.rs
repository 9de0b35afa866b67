//! Finds the arguments whose values are secret.
//!
//! If an export of the provider has an argument, its flags decide. Otherwise the name of the argument decides.

use super::{BoundMember, SchemaBinder};
use crate::providers::{DefinitionKind, SchemaMember, flag, in_any_release, is_misspelled};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::named_values::names_in;
use crate::syntax::secret_names::is_named_like_secret;
use crate::terraform::model::WrittenDefinition;
use crate::types::CollectionKind;
use std::sync::Arc;

/// An attribute whose value is secret, or has secret parts.
pub(crate) struct SecretArgument<'m> {
    pub(crate) attribute: Node<'m>,
    /// The top-level block that contains the attribute.
    pub(crate) block: Node<'m>,
    pub(crate) parts: SecretParts,
}

/// Returns the secret arguments at any depth of a top-level block, which may have a `definition`.
pub(crate) fn secret_arguments<'m>(
    block: Node<'m>,
    definition: Option<&SchemaMember>,
) -> Vec<SecretArgument<'m>> {
    let mut secrets = Vec::new();
    let mut pending = vec![(block, definition)];

    while let Some((body, parent)) = pending.pop() {
        for item in body.items().iter() {
            if item.is("dynamic") && item.is_block() {
                for dynamic in item.dynamic_blocks() {
                    let member = child_member(parent, &dynamic.label.text);
                    pending.extend(dynamic.generated().map(|content| (content, member)));
                }
            } else if may_be_attribute(item, parent)
                && let Some(parts) = SecretParts::of(item, parent)
            {
                secrets.push(SecretArgument { attribute: item, block, parts });
            } else if item.is_block() {
                let member = child_member(parent, &item.name());
                pending.extend(item.blocks(0).into_iter().map(|nested| (nested, member)));
            }
        }
    }
    secrets
}

fn child_member<'a>(parent: Option<&'a SchemaMember>, name: &str) -> Option<&'a SchemaMember> {
    parent?.get(name).map(Arc::as_ref)
}

/// Checks whether an item may be an attribute in a body with the definition `parent`.
fn may_be_attribute(item: Node<'_>, parent: Option<&SchemaMember>) -> bool {
    if !item.is_block() {
        return true;
    }

    // In JSON, an object can be a value or a block.
    item.is_json()
        && !child_member(parent, &item.name()).is_some_and(|member| member.is(flag::BLOCK))
}

/// The secret attributes of the objects in a value.
pub(crate) enum SecretParts {
    /// The whole value is secret.
    All,
    /// Only the attribute with this name is secret.
    Only(String),
    /// The definition of the value says which attributes are secret.
    InSchema(Arc<SchemaMember>),
    /// The attributes with names such as `password` are secret.
    ByName,
}

impl SecretParts {
    /// Returns the secret parts of an attribute in a body with the definition `parent`, if it has any.
    pub(crate) fn of(attribute: Node<'_>, parent: Option<&SchemaMember>) -> Option<Self> {
        let name = attribute.name();

        if let Some(member) = parent.and_then(|parent| parent.get(&name)) {
            if member.contains(flag::SECRET) {
                let is_whole =
                    member.is(flag::SECRET) || member.layers.contains(&CollectionKind::Map);
                return Some(if is_whole { Self::All } else { Self::InSchema(Arc::clone(member)) });
            }

            // Bindings do not say whether a new member is sensitive.
            if !member.contains(flag::NEW) {
                return None;
            }
        }

        // The diagnostic for a typo would show the value.
        if is_named_like_secret(&name)
            || parent.is_some_and(|parent| is_misspelled_secret(&name, parent))
        {
            return Some(Self::All);
        }

        // settings = { password = "…" }
        let Some(ValueRef::Native(tokens)) = attribute.value() else { return None };
        let has_secret_key =
            names_in(tokens, attribute.document().text()).any(is_named_like_secret);
        has_secret_key.then_some(Self::ByName)
    }

    /// Checks whether the attribute `key` of an object in the value is secret, or has secret parts.
    pub(crate) fn includes(&self, key: &str) -> bool {
        match self {
            Self::All => true,
            Self::Only(name) => name == key,
            Self::InSchema(member) => member
                .get(key)
                .is_none_or(|part| part.contains(flag::SECRET) || is_guessed_secret(part)),
            Self::ByName => is_named_like_secret(key),
        }
    }
}

/// Checks whether a member that only bindings have is named like a secret.
fn is_guessed_secret(member: &SchemaMember) -> bool {
    member.is(flag::NEW) && is_named_like_secret(&member.name)
}

/// Checks whether `name` is a misspelling of a secret member of `parent`.
fn is_misspelled_secret(name: &str, parent: &SchemaMember) -> bool {
    parent
        .members()
        .iter()
        .filter(|member| member.is(flag::SECRET) || is_guessed_secret(member))
        .any(|member| is_misspelled(name, &member.name))
}

/// The result of checking the bodies of a block against its schema.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BodyValidity {
    NoFaults,
    /// A body has an unknown, missing or repeated item.
    HasFaults,
}

impl<'m> SchemaBinder<'m> {
    /// Finds the secret arguments of a resource or a `provider` block, after it is bound.
    pub(super) fn find_secrets(
        &mut self,
        block: Node<'m>,
        definition: &WrittenDefinition,
        validity: BodyValidity,
    ) {
        // Most providers do not mark their own credentials, since no plan shows them.
        if definition.provider().is_some() {
            self.secrets.extend(secret_arguments(block, None));
        }

        let has_faults = validity == BodyValidity::HasFaults;
        let bound = self.matches.get(block.file, definition.name);
        if let Some(BoundMember { schema_fit, member }) = bound {
            if has_faults || member.contains(flag::SECRET | flag::NEW) || may_have_login(block) {
                self.secrets.extend(secret_arguments(block, Some(member)));
            }
            if !has_faults && schema_fit.upgrade.is_none() {
                return;
            }
        }

        // The code may be written for another release than the release of its schema.
        let Some(kind) = DefinitionKind::of_block(&block.name()) else { return };
        let local_name = definition.provider_name().unwrap_or_default();
        let type_name = match definition.resource() {
            Some(_) => definition.symbol.type_name().unwrap_or_default(),
            None => "",
        };

        let in_previous_major =
            bound.and_then(|bound| bound.schema_fit.former_member(&[type_name]));
        let before_upgrade = self
            .providers
            .before_upgrade(local_name)
            .and_then(|schema| schema.get(kind, type_name));
        let built_in =
            in_any_release(&self.module.requirements.address(local_name), kind, type_name);

        let other_definitions = [in_previous_major, before_upgrade, built_in];
        for other_definition in other_definitions.iter().flatten() {
            self.secrets.extend(secret_arguments(block, Some(other_definition)));
        }

        // Without any definition, only the names decide.
        if bound.is_none() && other_definitions.iter().all(Option::is_none) {
            self.secrets.extend(secret_arguments(block, None));
        }
    }
}

/// Checks whether a resource has a block that can contain the credentials for a host. No schema describes such blocks.
fn may_have_login(block: Node<'_>) -> bool {
    block.items().iter().any(|item| item.is("connection") || item.is("provisioner"))
}
