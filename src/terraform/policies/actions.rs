//! The actions of IAM.
//!
//! `actions.txt` has a line for each service: its prefix, the starts of the last field of its ARNs after
//! `=`, and its actions in the order of their lower case. A sign after an action is its [`Scope`].

use foldhash::HashMap;
use std::sync::{LazyLock, OnceLock};

static SERVICES: LazyLock<HashMap<&str, Service>> = LazyLock::new(|| {
    let lines = include_str!("actions.txt").lines().filter(|line| !line.starts_with('#'));
    let service = |(prefix, words)| (prefix, Service { words, actions: OnceLock::new() });
    lines.filter_map(|line| line.split_once(' ')).map(service).collect()
});

pub(crate) struct Service {
    words: &'static str,
    actions: OnceLock<Vec<Action>>,
}

#[derive(Clone, Copy)]
pub(crate) struct Action {
    pub(crate) name: &'static str,
    pub(crate) scope: Scope,
}

/// The resources that an action applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    /// They are not known, or some are of other services.
    Any,
    OwnService,
    /// Objects of S3, and no buckets.
    Objects,
    /// Buckets of S3, and no objects.
    Buckets,
}

impl Action {
    fn parse(word: &'static str) -> Self {
        let signs = [('+', Scope::OwnService), ('/', Scope::Objects), ('.', Scope::Buckets)];
        let with_sign = |(sign, scope)| Some(Self { name: word.strip_suffix(sign)?, scope });
        signs.into_iter().find_map(with_sign).unwrap_or(Self { name: word, scope: Scope::Any })
    }
}

impl Service {
    /// Returns the service with a prefix in lower case, such as `s3`.
    pub(crate) fn get(prefix: &str) -> Option<&'static Self> {
        SERVICES.get(prefix)
    }

    /// Returns all prefixes, in no particular order.
    pub(crate) fn prefixes() -> impl Iterator<Item = &'static str> {
        SERVICES.keys().copied()
    }

    pub(crate) fn actions(&self) -> &[Action] {
        self.actions.get_or_init(|| {
            self.words.split(' ').filter(|word| !word.starts_with('=')).map(Action::parse).collect()
        })
    }

    /// Returns an action, in whichever case it is written.
    pub(crate) fn action(&self, name: &str) -> Option<Action> {
        let lower = |text: &'static str| text.bytes().map(|byte| byte.to_ascii_lowercase());
        let wanted = name.to_ascii_lowercase();
        let at = self
            .actions()
            .binary_search_by(|action| lower(action.name).cmp(wanted.bytes()))
            .ok()?;
        Some(self.actions()[at])
    }

    /// Returns the words that the last field of its ARNs starts with, each with its separator.
    pub(crate) fn resource_starts(&self) -> impl Iterator<Item = &'static str> {
        self.words.split(' ').map_while(|word| word.strip_prefix('='))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_action_is_found_in_any_case() {
        for service in SERVICES.values() {
            for action in service.actions() {
                assert!(service.action(&action.name.to_uppercase()).is_some(), "{}", action.name);
            }
        }
        assert!(Service::get("s3").unwrap().action("GetObject").unwrap().scope == Scope::Objects);
    }
}
