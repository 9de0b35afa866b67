//! Names in policies that belong to no known dialect, and the dialects that they may mean.

use super::policy_index::PolicyIndex;
use super::{Key, Linked, Root, SpannedName};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::{BUILT_IN_DIALECTS, BuiltInDialect};
use crate::languages::rootform::builtins;
use crate::messages::unlinked_reference;
use crate::suggest::similar_name;
use std::collections::BTreeSet;

/// Names up to this length can differ in one letter and still be different dialects, as `aks` and `aws` are.
const MAX_SHORT_NAME: usize = 4;

/// What people call some of the built-in dialects.
const NICKNAMES: [(&str, &str); 2] = [("gcp", "google"), ("k8s", "kubernetes")];

impl Linked<'_> {
    /// Reports the unknown names in `dialects = ["aws", "gogle"]`.
    pub(super) fn check_listed_dialects(
        &self,
        policy: &PolicyIndex,
    ) -> impl Iterator<Item = Diagnostic> {
        policy.dialects.iter().flatten().filter_map(|name| self.check_listed_dialect(name, policy))
    }

    /// Checks whether `name` is that of a built-in or selected dialect, even if it isn't available.
    pub(super) fn is_known_name(&self, name: &str) -> bool {
        self.project.missing.contains(name) || BuiltInDialect::named(name).is_some()
    }

    /// Reports a dialect that is [rejected](Self::rejects_owner). It is the owner in a `reference`, or else a string.
    pub(super) fn unknown_dialect(
        &self,
        name: &SpannedName,
        reference: Option<&Key>,
    ) -> Diagnostic {
        if let Some(exclusion) = self.project.excluded.get(&*name.name) {
            return unlinked_reference::excluded_dialect(&name.as_name(), exclusion.clone());
        }

        let missing = self.project.missing.iter().map(String::as_str);
        let mut owners: Vec<&str> = self.dialects.keys().copied().chain(missing).collect();
        owners.sort_unstable();

        let intended = similar_name(&name.name, &owners)
            .or_else(|| self.owner_with_provider(&name.name, reference?))
            .or_else(|| intended_built_in_dialect(&name.name));
        let quote = if reference.is_some() { "" } else { "\"" };
        let diagnostic = match (&self.project.exact_lock, intended) {
            (Some(lock), None) => unlinked_reference::unselected_dialect(&name.as_name(), lock),
            _ => unlinked_reference::unknown_dialect(&name.as_name(), &owners, intended, quote),
        };

        // A newer release of Rootform may have it built in.
        if self.complete { diagnostic } else { diagnostic.likely_mistake() }
    }

    /// Reports the unknown owner of a reference, if a dialect with a similar name defines the symbol.
    pub(super) fn misspelled_owner(&self, key: &Key) -> Option<Diagnostic> {
        let owner = key.owner.as_ref()?;
        let intended = self.intended_owner(&owner.name, key)?;
        Some(unlinked_reference::misspelled_dialect(&owner.as_name(), intended, intended))
    }

    /// Returns the only dialect that defines a symbol and has a provider with this name, as `oracle` has `oracle/oci`.
    fn owner_with_provider(&self, provider: &str, key: &Key) -> Option<&str> {
        let owners = self.owners_where(|root| {
            let mut bindings = root.files.iter().flat_map(|file| &file.bindings);
            root.names.may_define(key.kind, &key.name.name)
                && bindings.any(|binding| binding.address.rsplit('/').next() == Some(provider))
        });
        if let [only] = owners[..] { Some(only) } else { None }
    }

    fn intended_owner(&self, owner: &str, key: &Key) -> Option<&str> {
        let name = &*key.name.name;

        let defining_owners = self.owners_where(|root| root.names.may_define(key.kind, name));
        if let Some(similar) = similar_dialect(owner, &defining_owners) {
            return Some(similar);
        }
        if let Some(dialect) = self.owner_with_provider(owner, key) {
            return Some(dialect);
        }
        if key.kind.built_in().contains(&name) && is_typo(owner, builtins::OWNER) {
            return Some(builtins::OWNER);
        }
        intended_built_in_dialect(owner)
    }

    fn check_listed_dialect(&self, name: &SpannedName, policy: &PolicyIndex) -> Option<Diagnostic> {
        if self.is_available(&name.name) {
            return None;
        }
        if self.rejects_owner(&name.name) {
            // Rootform's reference does not say that this fails, but the name selects nothing.
            return Some(self.unknown_dialect(name, None).likely_mistake());
        }
        if self.is_known_name(&name.name) {
            return None;
        }

        // Other dialects may exist, so the name is only reported if it is close to a likely one.
        let excluded_owners = self.owners_where(|root| is_only_excluded_by_list(root, policy));
        let intended = similar_dialect(&name.name, &excluded_owners)
            .or_else(|| intended_built_in_dialect(&name.name))?;

        let replacement = format!("\"{intended}\"");
        Some(unlinked_reference::misspelled_dialect(&name.as_name(), intended, &replacement))
    }
}

/// Checks whether a policy would select rules of a dialect, if its `dialects` listed that dialect.
fn is_only_excluded_by_list(dialect: &Root, policy: &PolicyIndex) -> bool {
    let is_excluded = dialect.names.owner.as_ref().is_some_and(|owner| !policy.allows(owner));
    is_excluded
        && policy.concept.iter().chain(&policy.rules).any(|key| !dialect.rules_of(key).is_empty())
}

/// Returns the built-in dialect that `name` is probably meant to be: a dialect with that nickname, with a similar
/// name, or with a provider of that name, as `azure` has `azurerm`.
fn intended_built_in_dialect(name: &str) -> Option<&'static str> {
    if let Some((_, dialect)) = NICKNAMES.iter().find(|(nickname, _)| *nickname == name) {
        return Some(dialect);
    }
    if let Some(dialect) = BUILT_IN_DIALECTS.iter().find(|dialect| dialect.has_provider_named(name))
    {
        return Some(dialect.name);
    }

    let names: Vec<&str> = BUILT_IN_DIALECTS.iter().map(|dialect| dialect.name).collect();
    similar_dialect(name, &names)
}

/// Returns the name among `candidates` that `name` is a typo of.
fn similar_dialect<'c>(name: &str, candidates: &[&'c str]) -> Option<&'c str> {
    similar_name(name, candidates).filter(|similar| is_typo(name, similar))
}

/// Checks whether two similar names are too close to be two dialects.
fn is_typo(name: &str, similar: &str) -> bool {
    // `azure` and `azuread`
    if extends(name, similar) || extends(similar, name) {
        return false;
    }

    let letters = |name: &str| name.bytes().collect::<BTreeSet<u8>>();
    name.len().max(similar.len()) > MAX_SHORT_NAME || letters(name) == letters(similar)
}

/// Checks whether `name` is `prefix`, followed by several letters.
fn extends(name: &str, prefix: &str) -> bool {
    name.strip_prefix(prefix).is_some_and(|rest| rest.len() > 1)
}
