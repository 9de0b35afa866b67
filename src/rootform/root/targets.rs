//! Policies that Rootform may accept, but that can never pass: with a misspelled dialect, or with a
//! target that selects nothing.

use super::file_index::{Key, SpannedName, TargetNames};
use super::{Linked, Root};
use crate::diagnostic::Diagnostic;
use crate::messages::{contradictory_target, unlinked_reference};
use crate::rootform::builtins;
use crate::rootform::official_dialects::{OFFICIAL_DIALECTS, is_official};
use crate::suggest::similar_name;
use std::collections::BTreeSet;

/// Checks whether two similar names are too close for two dialects, unlike `aks` and `aws`, or `azure`
/// and `azuread`.
fn is_typo(name: &str, known: &str) -> bool {
    let letters = |name: &str| name.bytes().collect::<BTreeSet<_>>();
    let extends = |long: &str, short| long.strip_prefix(short).is_some_and(|rest| rest.len() > 1);
    let is_long = name.len().max(known.len()) > 4;
    (is_long || letters(name) == letters(known)) && !extends(name, known) && !extends(known, name)
}

/// Returns the dialect in Rootform that `name` is probably meant to be: one with a similar name, or with a provider
/// of that name, as `azure` has `azurerm`.
fn intended_official_dialect(name: &str) -> Option<&'static str> {
    if let Some(dialect) = OFFICIAL_DIALECTS.iter().find(|dialect| dialect.has_provider_named(name))
    {
        return Some(dialect.name);
    }

    let names: Vec<&str> = OFFICIAL_DIALECTS.iter().map(|dialect| dialect.name).collect();
    similar_name(name, &names).filter(|similar| is_typo(name, similar))
}

impl Linked<'_> {
    /// Reports a dialect that does not exist, although all are known. `quote` surrounds the name in the source.
    pub(super) fn unknown_dialect(&self, name: &SpannedName, quote: &str) -> Diagnostic {
        let mut known: Vec<&str> = self.dialects.keys().copied().collect();
        known.sort_unstable();

        let intended =
            similar_name(&name.name, &known).or_else(|| intended_official_dialect(&name.name));
        unlinked_reference::unknown_dialect(&name.as_name(), &known, intended, quote)
    }

    /// Returns the dialect that `is_fitting` accepts, and whose name is similar to an unknown one.
    fn similar_dialect(&self, name: &str, is_fitting: impl Fn(&Root) -> bool) -> Option<&str> {
        let owners = self.dialects.keys().copied();
        let fitting: Vec<&str> =
            owners.filter(|owner| self.copies(owner).any(&is_fitting)).collect();
        similar_name(name, &fitting).filter(|similar| is_typo(name, similar))
    }

    /// Reports the unknown owner of a reference, if a dialect with a similar name defines the symbol.
    pub(super) fn misspelled_owner(&self, key: &Key) -> Option<Diagnostic> {
        let owner = key.owner.as_ref()?;
        let defines = |root: &Root| root.names.may_define(key.kind, &key.name.name);
        let is_built_in = key.kind.built_in().contains(&&*key.name.name);
        let built_in = || {
            Some(builtins::OWNER).filter(|built_in| is_built_in && is_typo(&owner.name, built_in))
        };

        let similar = self
            .similar_dialect(&owner.name, defines)
            .or_else(built_in)
            .or_else(|| intended_official_dialect(&owner.name))?;
        Some(unlinked_reference::misspelled_dialect(&owner.as_name(), similar, similar))
    }

    /// Reports the unknown names in `dialects`. If other dialects may exist, a name is only reported if it is
    /// close to a built-in one, or to one in which the target has rules.
    pub(super) fn unknown_filters(&self, target: &TargetNames) -> impl Iterator<Item = Diagnostic> {
        let is_unknown = |item: &&SpannedName| {
            !self.dialects.contains_key(&*item.name) && !is_official(&item.name)
        };
        let is_selected = |root: &Root| {
            let mut selectors = target.concept.iter().chain(&target.rules);
            root.names.owner.as_ref().is_some_and(|owner| !target.allows(owner))
                && selectors.any(|key| !root.rules_of(key).is_empty())
        };

        target.dialects.iter().flatten().filter(is_unknown).filter_map(move |item| {
            if self.complete {
                // Rootform's reference does not say that this fails, but the name selects nothing.
                return Some(self.unknown_dialect(item, "\"").warning());
            }

            let similar = self.similar_dialect(&item.name, is_selected);
            let intended = similar.or_else(|| intended_official_dialect(&item.name))?;
            Some(unlinked_reference::misspelled_dialect(
                &item.as_name(),
                intended,
                &format!("\"{intended}\""),
            ))
        })
    }

    /// Reports a target without `rules` if no rule that it can select has its concept.
    pub(super) fn empty_target(&self, target: &TargetNames) -> Option<Diagnostic> {
        let concept =
            target.concept.as_ref().filter(|_| target.is_valid && target.rules.is_empty())?;
        let span = concept.span;
        let owner = concept.owner()?;
        let name = format!("{owner}.concept.{}", concept.name.name);

        let mut owners: Vec<&str> = match &target.dialects {
            // Only the rules of a dialect can have its concepts.
            _ if owner != builtins::OWNER && target.allows(owner) => vec![owner],
            Some(_) if owner != builtins::OWNER => {
                return Some(contradictory_target::excluded_owner(span, &name, owner));
            }
            Some(listed) => listed.iter().map(|item| &*item.name).collect(),
            // The dialects in Rootform have rules for each built-in concept.
            None => return None,
        };
        owners.sort_unstable();

        let lacks_concept = |root: &Root| root.is_resolved() && root.rules_of(concept).is_empty();
        let is_empty = |owner: &&str| {
            self.dialects.contains_key(owner) && self.copies(owner).all(lacks_concept)
        };
        (!owners.is_empty() && owners.iter().all(is_empty))
            .then(|| contradictory_target::unassigned(span, &name, &owners))
    }
}
