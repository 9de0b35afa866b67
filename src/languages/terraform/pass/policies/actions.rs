//! The services and actions of AWS IAM.
//!
//! `actions.txt` has a line for each service, such as `s3 =accesspoint/ AbortMultipartUpload/ …`. Its words are:
//!
//! 1. The prefix of the service.
//! 2. The texts that the last field of its ARNs can start with, each after a `=`.
//! 3. Its actions, sorted without regard to case. A sign after an action is its [`ActionScope`].

use crate::text::table_rows;
use foldhash::HashMap;
use std::sync::{LazyLock, OnceLock};

/// The signs that can follow an action in `actions.txt`. An action without a sign has [`ActionScope::Any`].
const SCOPE_SIGNS: [(char, ActionScope); 3] =
    [('+', ActionScope::OwnService), ('/', ActionScope::Objects), ('.', ActionScope::Buckets)];

/// All services, by their prefix.
static SERVICES: LazyLock<HashMap<&str, IamService>> = LazyLock::new(|| {
    let mut services = HashMap::default();
    for line in table_rows(include_str!("actions.txt")) {
        let (prefix, words) = line.split_once(' ').expect(line);
        services.insert(prefix, IamService { words, actions: OnceLock::new() });
    }
    services
});

/// A service of AWS. Its actions are parsed on first use.
pub(crate) struct IamService {
    /// Its line in `actions.txt`, without the prefix.
    words: &'static str,
    actions: OnceLock<Vec<IamAction>>,
}

/// An action of a service, such as `GetObject`.
#[derive(Clone, Copy)]
pub(crate) struct IamAction {
    pub(crate) name: &'static str,
    pub(crate) scope: ActionScope,
}

/// The resources that an action applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ActionScope {
    /// The resources are not known, or some belong to other services.
    Any,
    /// Resources of the service that the action belongs to.
    OwnService,
    /// Objects of S3, and no buckets.
    Objects,
    /// Buckets of S3, and no objects.
    Buckets,
}

impl IamAction {
    /// Parses a word such as `GetObject/`.
    fn parse(word: &'static str) -> Self {
        for (sign, scope) in SCOPE_SIGNS {
            if let Some(name) = word.strip_suffix(sign) {
                return Self { name, scope };
            }
        }
        Self { name: word, scope: ActionScope::Any }
    }
}

impl IamService {
    /// Returns the service with a prefix in lower case, such as `s3`.
    pub(crate) fn get(prefix: &str) -> Option<&'static Self> {
        SERVICES.get(prefix)
    }

    /// Returns all prefixes, in no particular order.
    pub(crate) fn prefixes() -> impl Iterator<Item = &'static str> {
        SERVICES.keys().copied()
    }

    /// Returns its actions, sorted without regard to case.
    pub(crate) fn actions(&self) -> &[IamAction] {
        self.actions.get_or_init(|| {
            self.words
                .split(' ')
                .filter(|word| !word.starts_with('='))
                .map(IamAction::parse)
                .collect()
        })
    }

    /// Returns an action, in whichever case it is written.
    pub(crate) fn action(&self, name: &str) -> Option<IamAction> {
        let lower_case_bytes =
            |text: &'static str| text.bytes().map(|byte| byte.to_ascii_lowercase());
        let lower_case_name = name.to_ascii_lowercase();

        let actions = self.actions();
        let index = actions
            .binary_search_by(|action| lower_case_bytes(action.name).cmp(lower_case_name.bytes()))
            .ok()?;
        Some(actions[index])
    }

    /// Returns the texts that the last field of its ARNs can start with, such as `accesspoint/`.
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
        assert!(
            IamService::get("s3").unwrap().action("GetObject").unwrap().scope
                == ActionScope::Objects
        );
    }
}
