//! The arguments whose values are secret. An export decides where it knows the name, and otherwise the name itself.

use super::{Bindings, Bound};
use crate::providers::{Kind, Member, flag, in_any_release, is_misspelled};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::named_values::names_in;
use crate::syntax::secret_names::is_named_like_secret;
use crate::terraform::model::Definition;
use crate::types::Collection;
use std::sync::Arc;

fn has_secret_name(member: &Member) -> bool {
    member.is(flag::NEW) && is_named_like_secret(&member.name)
}

/// An attribute whose value is secret, or has secret parts.
pub(crate) struct SecretArgument<'m> {
    pub(crate) attribute: Node<'m>,
    /// The top-level block that contains it.
    pub(crate) block: Node<'m>,
    pub(crate) parts: SecretParts,
}

/// The secret attributes of the objects in a value.
pub(crate) enum SecretParts {
    All,
    Only(String),
    InSchema(Arc<Member>),
    ByName,
}

impl SecretParts {
    pub(crate) fn includes(&self, key: &str) -> bool {
        match self {
            Self::All => true,
            Self::Only(name) => name == key,
            Self::InSchema(member) => member
                .get(key)
                .is_none_or(|part| part.contains(flag::SECRET) || has_secret_name(part)),
            Self::ByName => is_named_like_secret(key),
        }
    }

    /// Returns `None` if nothing is secret in an attribute of a body with the definition `parent`.
    pub(crate) fn of(attribute: Node<'_>, parent: Option<&Member>) -> Option<Self> {
        let name = attribute.name();
        if let Some(member) = parent.and_then(|parent| parent.get(&name))
            && (member.contains(flag::SECRET) || !member.contains(flag::NEW))
        {
            let is_whole = member.is(flag::SECRET) || member.layers.contains(&Collection::Map);
            let parts = || if is_whole { Self::All } else { Self::InSchema(Arc::clone(member)) };
            return member.contains(flag::SECRET).then(parts);
        }

        // The report of a typo would show the value.
        let is_meant = |member: &Arc<Member>| {
            (member.is(flag::SECRET) || has_secret_name(member))
                && is_misspelled(&name, &member.name)
        };
        if is_named_like_secret(&name)
            || parent.is_some_and(|parent| parent.members().iter().any(is_meant))
        {
            return Some(Self::All);
        }

        let Some(ValueRef::Native(tokens)) = attribute.value() else { return None };
        names_in(tokens, attribute.document().text())
            .any(is_named_like_secret)
            .then_some(Self::ByName)
    }
}

/// Returns the secret arguments at any depth of a top-level block, which may have a `definition`.
pub(crate) fn secret_arguments<'m>(
    block: Node<'m>,
    definition: Option<&Member>,
) -> Vec<SecretArgument<'m>> {
    let mut found = Vec::new();
    let mut pending = vec![(block, definition)];
    while let Some((body, parent)) = pending.pop() {
        let member = |name: &str| parent?.get(name).map(Arc::as_ref);
        for item in body.items().iter() {
            if item.is("dynamic") && item.is_block() {
                for dynamic in item.dynamic_blocks() {
                    pending.extend(
                        dynamic.generated().map(|content| (content, member(&dynamic.label.text))),
                    );
                }
                continue;
            }

            // In JSON, an object can be a value or a block.
            let is_declared_block =
                || member(&item.name()).is_some_and(|member| member.is(flag::BLOCK));
            let is_value = !item.is_block() || (item.is_json() && !is_declared_block());
            if is_value && let Some(parts) = SecretParts::of(item, parent) {
                found.push(SecretArgument { attribute: item, block, parts });
            } else if item.is_block() {
                pending
                    .extend(item.blocks(0).into_iter().map(|inner| (inner, member(&item.name()))));
            }
        }
    }
    found
}

impl<'m> Bindings<'m> {
    /// Finds the secret arguments of a resource or a `provider` block, after it is bound.
    pub(super) fn find_secrets(
        &mut self,
        block: Node<'m>,
        definition: &Definition,
        has_faults: bool,
    ) {
        // Most providers do not mark their own credentials, since no plan shows them.
        if definition.provider().is_some() {
            self.secrets.extend(secret_arguments(block, None));
        }

        let has_login =
            || block.items().iter().any(|item| item.is("connection") || item.is("provisioner"));
        let bound = self.matches.get(block.file, definition.name);
        if let Some(Bound { schema_fit, member }) = bound {
            if has_faults || member.contains(flag::SECRET | flag::NEW) || has_login() {
                self.secrets.extend(secret_arguments(block, Some(member)));
            }
            if !has_faults && schema_fit.upgrade.is_none() {
                return;
            }
        }

        // The code may be written for another release than that of its schema.
        let Some(kind) = Kind::of_block(&block.name()) else { return };
        let local_name = definition.provider_name().unwrap_or_default();
        let type_name =
            definition.resource().and(definition.symbol.type_name()).unwrap_or_default();
        let others = [
            bound.and_then(|bound| bound.schema_fit.former(&[type_name])),
            self.providers
                .before_upgrade(local_name)
                .and_then(|before| before.get(kind, type_name)),
            in_any_release(&self.module.requirements.address(local_name), kind, type_name),
        ];

        for other in others.iter().flatten() {
            self.secrets.extend(secret_arguments(block, Some(other)));
        }
        if bound.is_none() && others.iter().all(Option::is_none) {
            self.secrets.extend(secret_arguments(block, None));
        }
    }
}
