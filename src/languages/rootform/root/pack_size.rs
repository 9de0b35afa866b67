//! Counts for the size limits of a policy pack.

use crate::languages::rootform::model::{Field, File, Policy, Target};
use crate::languages::rootform::typing::Symbol;
use std::collections::BTreeSet;

/// What the policies and the `policy_pack` block of one file contribute to the size of their pack.
#[derive(Clone, Default, Debug)]
pub(super) struct PackSize {
    /// The number of operators and operands in assertions.
    pub(super) nodes: usize,
    pub(super) string_bytes: usize,
    /// The dialects that policies refer to.
    pub(super) owners: BTreeSet<Box<str>>,
}

impl PackSize {
    pub(super) fn of(file: &File) -> Self {
        let mut size = Self::default();

        for pack in &file.packs {
            if let Some(name) = &pack.name {
                size.add_string(&name.text);
            }
            if let Some(version) = &pack.version {
                size.add_string(&version.value.value);
            }
        }
        for policy in &file.policies {
            size.add_policy(policy);
        }

        size
    }

    fn add_policy(&mut self, policy: &Policy) {
        if let Some(name) = &policy.name {
            self.add_string(&name.text);
        }
        if let Some(message) = &policy.message {
            self.add_string(&message.value.value);
        }
        if let Some(target) = &policy.target {
            self.add_target(target);
        }

        let Some(Field { value: (_, assertion), .. }) = &policy.assertion else { return };
        if let Some(size) = assertion.size {
            self.nodes += size.nodes;
        }
        for symbol in assertion.queries.iter().flat_map(|query| &query.symbols) {
            self.add_symbol(symbol);
        }
    }

    fn add_target(&mut self, target: &Target) {
        let concept = target.concept.iter().map(|field| &field.value);
        let rules = target.rules.iter().flat_map(|field| &field.value);
        for symbol in concept.chain(rules).filter_map(|reference| reference.symbol.as_ref()) {
            self.add_symbol(symbol);
        }

        for dialect in target.dialects.iter().flat_map(|field| &field.value) {
            self.add_string(&dialect.value);
        }
    }

    /// Adds a reference such as `aws.rule.subnet`, of which each part counts as a string.
    fn add_symbol(&mut self, symbol: &Symbol) {
        self.add_string(symbol.kind.word());
        self.add_string(&symbol.name.text);

        let Some(owner) = &symbol.owner else { return };
        self.add_string(&owner.text);
        if !self.owners.contains(&*owner.text) {
            self.owners.insert(owner.text.as_ref().into());
        }
    }

    fn add_string(&mut self, text: &str) {
        self.string_bytes += text.len();
    }
}
