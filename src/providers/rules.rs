//! What a provider demands of a member besides its type. The rules are learned from the provider by
//! `scripts/providers/rules`, and stored as the JSON that it writes.

use super::{StringFormat, is_misspelled};
use crate::messages::out_of_bounds::BrokenLimit;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::sync::{Arc, OnceLock};

/// The rules for the value of a member, and for the members that are set with it.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "they are the fields of the data")]
pub(crate) struct MemberRules {
    /// The allowed strings or numbers. This and the next rules also hold for each element of a collection.
    pub(crate) values: Vec<Value>,
    /// Whether the case of one of the `values` does not matter.
    pub(crate) any_case: bool,
    pub(crate) length: RuleBounds,
    /// Whether the `length` is known to count bytes. Otherwise it may count characters.
    pub(crate) in_bytes: bool,
    /// The limits of a number.
    pub(crate) range: RuleBounds,
    pub(crate) pattern: Option<String>,
    /// The characters that a name must not have. `A` stands for all capital letters.
    pub(crate) forbidden: String,
    /// Whether `length` and `forbidden` only hold for names, and not for ARNs and paths.
    pub(crate) is_name: bool,
    pub(crate) format: Option<StringFormat>,
    /// Whether `""` or 0 is allowed in spite of the other rules.
    pub(crate) allows_empty: bool,
    /// Keywords that are allowed in spite of the other rules, such as `ROOT` for a lowercase prefix.
    pub(crate) exceptions: Vec<String>,

    /// The number of elements or blocks.
    pub(crate) count: RuleBounds,
    pub(crate) is_required: bool,
    /// Siblings that must not be set together with it.
    pub(crate) conflicts: Vec<String>,
    /// Siblings that must be set together with it.
    pub(crate) requires: Vec<String>,

    /// Groups of members in its body, of which exactly one must be set.
    pub(crate) exactly_one: Vec<Vec<String>>,
    /// Groups of members in its body, of which at least one must be set.
    pub(crate) at_least_one: Vec<Vec<String>>,

    #[serde(skip)]
    regex: OnceLock<Option<Regex>>,
}

impl MemberRules {
    /// Returns the allowed values as texts.
    pub(crate) fn allowed_texts(&self) -> Vec<String> {
        self.values
            .iter()
            .map(|value| match value {
                Value::String(text) => text.clone(),
                number => number.to_string(),
            })
            .collect()
    }

    /// Returns the allowed value that only differs in case or punctuation, such as `read-only` for `ReadOnly`.
    pub(crate) fn respelled(&self, text: &str) -> Option<String> {
        let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        self.allowed_texts().into_iter().find(|allowed| letters(allowed) == letters(text))
    }

    /// Checks whether a text is a typo of an allowed value. A value that a later release adds rarely looks like a
    /// typo, unless it has a number.
    pub(crate) fn is_near_miss(&self, text: &str) -> bool {
        let is_typo = !text.contains(|c: char| c.is_ascii_digit())
            && self.allowed_texts().iter().any(|allowed| is_misspelled(text, allowed));
        is_typo || self.respelled(text).is_some()
    }

    /// Returns the pattern, which is compiled on first use.
    pub(crate) fn regex(&self) -> Option<&Regex> {
        self.regex.get_or_init(|| Regex::new(self.pattern.as_ref()?).ok()).as_ref()
    }

    /// Returns the rules that accept what either of two versions accepts.
    pub(super) fn union(&self, other: &Self) -> Self {
        // An empty list allows any value.
        let mut values = Vec::new();
        if !self.values.is_empty() && !other.values.is_empty() {
            let further = other.values.iter().filter(|value| !self.values.contains(value));
            values.extend(self.values.iter().chain(further).cloned());
        }

        Self {
            values,
            any_case: self.any_case || other.any_case,
            length: self.length.union(other.length),
            in_bytes: self.in_bytes && other.in_bytes,
            range: self.range.union(other.range),
            pattern: if self.pattern == other.pattern { self.pattern.clone() } else { None },
            forbidden: self.forbidden.chars().filter(|c| other.forbidden.contains(*c)).collect(),
            is_name: self.is_name || other.is_name,
            format: if self.format == other.format { self.format } else { None },
            allows_empty: self.allows_empty || other.allows_empty,
            exceptions: [&self.exceptions[..], &other.exceptions].concat(),
            count: self.count.union(other.count),
            is_required: self.is_required && other.is_required,
            conflicts: intersection(&self.conflicts, &other.conflicts),
            requires: intersection(&self.requires, &other.requires),
            exactly_one: intersection(&self.exactly_one, &other.exactly_one),
            at_least_one: intersection(&self.at_least_one, &other.at_least_one),
            regex: OnceLock::new(),
        }
    }
}

/// Returns the elements that both lists have.
fn intersection<T: Clone + PartialEq>(left: &[T], right: &[T]) -> Vec<T> {
    left.iter().filter(|element| right.contains(element)).cloned().collect()
}

/// Inclusive limits.
#[derive(Clone, Copy, Default, Deserialize, PartialEq)]
pub(crate) struct RuleBounds {
    pub(crate) min: Option<f64>,
    pub(crate) max: Option<f64>,
}

impl RuleBounds {
    /// Returns the limit that a number breaks.
    pub(crate) fn broken_by(self, number: f64) -> Option<BrokenLimit> {
        match self {
            Self { min: Some(min), .. } if number < min => Some(BrokenLimit::Min(min.to_string())),
            Self { max: Some(max), .. } if number > max => Some(BrokenLimit::Max(max.to_string())),
            _ => None,
        }
    }

    /// Returns the limits in words, such as "1 to 64".
    pub(crate) fn in_words(self) -> Option<String> {
        match (self.min, self.max) {
            (Some(min), Some(max)) => Some(format!("{min} to {max}")),
            (Some(min), None) => Some(format!("at least {min}")),
            (None, Some(max)) => Some(format!("at most {max}")),
            (None, None) => None,
        }
    }

    /// Returns the wider of each limit. A limit that either side lacks is dropped.
    fn union(self, other: Self) -> Self {
        let min = match (self.min, other.min) {
            (Some(left), Some(right)) => Some(left.min(right)),
            _ => None,
        };
        let max = match (self.max, other.max) {
            (Some(left), Some(right)) => Some(left.max(right)),
            _ => None,
        };
        Self { min, max }
    }
}

/// Rules that are only parsed when they are needed. Most members of a type are never set.
pub(super) struct LazyRules {
    json: Box<str>,
    /// The rules of the same member in an older version.
    older: Option<Arc<Self>>,
    parsed: OnceLock<MemberRules>,
}

impl LazyRules {
    pub(super) fn new(json: &str) -> Self {
        Self { json: json.into(), older: None, parsed: OnceLock::new() }
    }

    /// Returns the rules that also accept what the rules of an older version accept.
    pub(super) fn or_older(self: &Arc<Self>, older: &Arc<Self>) -> Arc<Self> {
        if Arc::ptr_eq(self, older) {
            return Arc::clone(self);
        }

        let older = match &self.older {
            Some(intermediate) => intermediate.or_older(older),
            None => Arc::clone(older),
        };
        Arc::new(Self { older: Some(older), ..Self::new(&self.json) })
    }

    pub(super) fn get(&self) -> &MemberRules {
        self.parsed.get_or_init(|| {
            let rules: MemberRules =
                serde_json::from_str(&self.json).expect("the built-in rules are valid");
            match &self.older {
                Some(older) => rules.union(older.get()),
                None => rules,
            }
        })
    }
}
