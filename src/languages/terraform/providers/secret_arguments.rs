//! Finds the arguments whose values are secret.
//!
//! If an export of the provider has the argument, the export says whether it is sensitive. Otherwise a name such as
//! `password` makes the argument secret. This also applies to a member with [`Flags::NEW`]: such a member is only
//! known from CDK bindings, which do not say what is sensitive.

use crate::providers::{Flags, SchemaMember, is_misspelled};
use crate::semantic::types::CollectionKind;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::named_values::names_in;
use crate::syntax::secret_names::{describes_secret, is_named_like_secret, resembles_secret_name};
use std::sync::Arc;

/// An attribute whose value is secret, or has secret parts.
pub(crate) struct SecretArgument<'m> {
    pub(crate) attribute: Node<'m>,
    /// The top-level block that contains the attribute.
    pub(crate) block: Node<'m>,
    pub(crate) parts: SecretParts,
}

/// Returns the secret arguments at any depth of a top-level block. Without a `definition` from a schema, only the
/// names of the arguments decide.
pub(crate) fn find_secret_arguments<'m>(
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
            } else if body.is("backend") && parent.is_none() && resembles_secret_name(&item.name())
            {
                secrets.push(SecretArgument { attribute: item, block, parts: SecretParts::All });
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
        && !child_member(parent, &item.name()).is_some_and(|member| member.is(Flags::BLOCK))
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
            if member.contains(Flags::SECRET) {
                return Some(Self::of_secret_member(member));
            }

            // An export has all of the member, and marks no part as sensitive.
            if !member.contains(Flags::NEW) {
                return None;
            }
        }

        if is_named_like_secret(&name) {
            return Some(Self::All);
        }

        // If a block has another shape in each release, like Helm's `set_sensitive`, their union has no members.
        if parent.is_some_and(|parent| parent.is(Flags::SECRET)) && !describes_secret(&name) {
            return Some(Self::All);
        }

        // The diagnostic for a typo would show the value.
        if parent.is_some_and(|parent| is_misspelled_secret(&name, parent)) {
            return Some(Self::All);
        }

        // settings = { password = "…" }
        let Some(ValueRef::Native(tokens)) = attribute.value() else { return None };
        let has_secret_key =
            names_in(tokens, attribute.document().text()).any(is_named_like_secret);
        has_secret_key.then_some(Self::ByName)
    }

    /// Returns the secret parts of a member that is secret, or that contains a secret member.
    fn of_secret_member(member: &Arc<SchemaMember>) -> Self {
        // The keys of a map are not names in the schema, so they do not show which parts are secret.
        if member.is(Flags::SECRET) || member.layers.contains(&CollectionKind::Map) {
            Self::All
        } else {
            Self::InSchema(Arc::clone(member))
        }
    }

    /// Checks whether the attribute `key` of an object in the value is secret, or has secret parts.
    pub(crate) fn includes(&self, key: &str) -> bool {
        match self {
            Self::All => true,
            Self::Only(name) => name == key,
            Self::InSchema(member) => member
                .get(key)
                .is_none_or(|part| part.contains(Flags::SECRET) || part.is_guessed_secret()),
            Self::ByName => is_named_like_secret(key),
        }
    }
}

/// Checks whether `name` is a misspelling of a secret member of `parent`.
fn is_misspelled_secret(name: &str, parent: &SchemaMember) -> bool {
    parent
        .members()
        .iter()
        .filter(|member| member.is(Flags::SECRET) || member.is_guessed_secret())
        .any(|member| is_misspelled(name, &member.name))
}
