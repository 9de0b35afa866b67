//! What a provider demands of a member besides its type. The rules are learned from the provider by
//! `generator/rules`, and stored as the JSON that it writes.

use super::is_misspelled;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::sync::{Arc, OnceLock};

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "they are the fields of the data")]
pub(crate) struct Rules {
    /// The allowed strings or numbers. This and the next rules also hold for each element of a collection.
    pub(crate) values: Vec<Value>,
    /// Whether the case of one of the `values` does not matter.
    pub(crate) any_case: bool,
    pub(crate) length: Bounds,
    /// Whether the `length` is known to count bytes. Otherwise it may count characters.
    pub(crate) in_bytes: bool,
    pub(crate) range: Bounds,
    pub(crate) pattern: Option<String>,
    /// The characters that a name must not have. `A` stands for all capital letters.
    pub(crate) forbidden: String,
    /// Whether `length` and `forbidden` only hold for names, and not for ARNs and paths.
    pub(crate) is_name: bool,
    pub(crate) format: Option<Format>,
    /// Whether `""` or 0 is allowed in spite of the other rules.
    pub(crate) allows_empty: bool,

    /// The number of elements or blocks.
    pub(crate) count: Bounds,
    pub(crate) is_required: bool,
    /// Siblings that must not be set together with it.
    pub(crate) conflicts: Vec<String>,
    /// Siblings that must be set together with it.
    pub(crate) requires: Vec<String>,

    /// Groups of the members of its body.
    pub(crate) exactly_one: Vec<Vec<String>>,
    pub(crate) at_least_one: Vec<Vec<String>>,

    #[serde(skip)]
    regex: OnceLock<Option<Regex>>,
}

/// Inclusive limits.
#[derive(Clone, Copy, Default, Deserialize, PartialEq)]
pub(crate) struct Bounds {
    pub(crate) min: Option<f64>,
    pub(crate) max: Option<f64>,
}

#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Format {
    Arn,
    AccountId,
    Json,
    Cidr,
    /// A CIDR block without host bits.
    NetworkCidr,
    Ip,
    Uuid,
    Url,
    Rfc3339,
    Base64,
    AzureId,
    NotEmpty,
}

impl Bounds {
    /// Returns the limit that a number breaks, such as "at most 64".
    pub(crate) fn broken_by(self, number: f64) -> Option<String> {
        let below = self.min.filter(|min| number < *min).map(|min| format!("at least {min}"));
        below.or_else(|| self.max.filter(|max| number > *max).map(|max| format!("at most {max}")))
    }

    /// Returns the limits in words, such as "1 to 64".
    pub(crate) fn in_words(self) -> Option<String> {
        match (self.min, self.max) {
            (Some(min), Some(max)) => Some(format!("{min} to {max}")),
            (Some(min), None) => Some(format!("at least {min}")),
            (None, max) => Some(format!("at most {}", max?)),
        }
    }

    fn union(self, other: Self) -> Self {
        Self {
            min: self.min.zip(other.min).map(|(a, b)| a.min(b)),
            max: self.max.zip(other.max).map(|(a, b)| a.max(b)),
        }
    }
}

/// Returns the elements that both lists have.
fn in_both<T: Clone + PartialEq>(a: &[T], b: &[T]) -> Vec<T> {
    a.iter().filter(|element| b.contains(element)).cloned().collect()
}

impl Rules {
    /// Returns the allowed values as texts.
    pub(crate) fn allowed(&self) -> Vec<String> {
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        self.values.iter().map(text).collect()
    }

    /// Returns the allowed value that only differs in case or punctuation, such as `read-only` for `ReadOnly`.
    pub(crate) fn respelled(&self, text: &str) -> Option<String> {
        let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        self.allowed().into_iter().find(|known| letters(known) == letters(text))
    }

    /// Checks for a typo of an allowed value. A value of a later release rarely looks like one, unless it has a number.
    pub(crate) fn is_near_miss(&self, text: &str) -> bool {
        let is_typo = !text.contains(|c: char| c.is_ascii_digit())
            && self.allowed().iter().any(|known| is_misspelled(text, known));
        is_typo || self.respelled(text).is_some()
    }

    /// Returns the pattern, which is compiled on first use.
    pub(crate) fn regex(&self) -> Option<&Regex> {
        self.regex.get_or_init(|| Regex::new(self.pattern.as_ref()?).ok()).as_ref()
    }

    /// Returns the rules that accept what either of two versions accepts.
    pub(super) fn union(&self, other: &Self) -> Self {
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
            pattern: self.pattern.clone().filter(|_| self.pattern == other.pattern),
            forbidden: self.forbidden.chars().filter(|c| other.forbidden.contains(*c)).collect(),
            is_name: self.is_name || other.is_name,
            format: self.format.filter(|_| self.format == other.format),
            allows_empty: self.allows_empty || other.allows_empty,
            count: self.count.union(other.count),
            is_required: self.is_required && other.is_required,
            conflicts: in_both(&self.conflicts, &other.conflicts),
            requires: in_both(&self.requires, &other.requires),
            exactly_one: in_both(&self.exactly_one, &other.exactly_one),
            at_least_one: in_both(&self.at_least_one, &other.at_least_one),
            regex: OnceLock::new(),
        }
    }
}

/// Rules that are only parsed when they are needed. Most members of a type are never set.
pub(super) struct LazyRules {
    json: Box<str>,
    /// The rules of the same member in an older version.
    older: Option<Arc<Self>>,
    parsed: OnceLock<Rules>,
}

impl LazyRules {
    pub(super) fn new(json: &str) -> Self {
        Self { json: json.into(), older: None, parsed: OnceLock::new() }
    }

    /// Returns the rules that also accept what those of an older version do.
    pub(super) fn or_older(self: &Arc<Self>, older: &Arc<Self>) -> Arc<Self> {
        if Arc::ptr_eq(self, older) {
            return Arc::clone(self);
        }
        let older =
            self.older.as_ref().map_or_else(|| Arc::clone(older), |own| own.or_older(older));
        Arc::new(Self { older: Some(older), ..Self::new(&self.json) })
    }

    pub(super) fn get(&self) -> &Rules {
        self.parsed.get_or_init(|| {
            let own: Rules =
                serde_json::from_str(&self.json).expect("the built-in rules are valid");
            self.older.as_ref().map(|older| own.union(older.get())).unwrap_or(own)
        })
    }
}
