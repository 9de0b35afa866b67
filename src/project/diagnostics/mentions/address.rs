//! The path from the top level of a file to an item, like `listener.public.tls`.

use crate::text::is_name_part;
use foldhash::HashMap;
use std::iter::zip;
use std::sync::Arc;

/// A name or a label in code. It's `None` for an index, a splat, or anything else that isn't a constant name.
pub(super) type Step = Option<String>;

/// A block or an attribute in an [`Address`].
pub(super) struct Segment {
    pub(super) written_name: String,
    pub(super) current_name: String,
    pub(super) labels: Vec<Step>,
}

impl Segment {
    pub(super) fn is_named(&self, name: &str) -> bool {
        self.written_name == name || self.current_name == name
    }

    /// Checks whether `steps` can start with its labels.
    pub(super) fn admits(&self, steps: &[Step]) -> bool {
        zip(&self.labels, steps).all(|(own, step)| own.is_none() || step.is_none() || own == step)
    }
}

/// The blocks around an item, followed by the item. The top level has an empty address.
#[derive(Clone, Default)]
pub(super) struct Address(pub(super) Vec<Arc<Segment>>);

impl Address {
    pub(super) fn join(&self, segment: Segment) -> Self {
        let mut address = self.clone();
        address.0.push(Arc::new(segment));
        address
    }

    /// Returns the current name of the item.
    pub(super) fn name(&self) -> &str {
        self.0.last().map_or("", |segment| &segment.current_name)
    }

    /// Returns the labels of all segments, unless one is unknown.
    pub(super) fn labels(&self) -> Option<Vec<String>> {
        self.0.iter().flat_map(|segment| &segment.labels).cloned().collect()
    }

    pub(super) fn has_known_label(&self) -> bool {
        self.0.iter().flat_map(|segment| &segment.labels).any(Option::is_some)
    }

    /// Checks whether both can lead to the same item, under any of its names.
    pub(super) fn matches(&self, other: &Self) -> bool {
        self.0.len() == other.0.len() && self.ends_with(other)
    }

    /// Like [`Self::matches`], for an `end` that may start at any of the blocks.
    pub(super) fn ends_with(&self, end: &Self) -> bool {
        let mut pairs = zip(self.0.iter().rev(), end.0.iter().rev());
        self.0.len() >= end.0.len()
            && pairs.all(|(own, it)| own.current_name == it.current_name && own.admits(&it.labels))
    }
}

/// Items or mentions by name and labels, so that a file with many blocks doesn't compare each with each.
pub(super) struct AddressIndex<T>(HashMap<String, HashMap<Vec<String>, Vec<T>>>);

impl<T> Default for AddressIndex<T> {
    fn default() -> Self {
        Self(HashMap::default())
    }
}

impl<T> AddressIndex<T> {
    /// Adds a value. Without an `address` whose labels are all known, it's a candidate for any labels.
    pub(super) fn insert(&mut self, name: &str, address: Option<&Address>, value: T) {
        let labels = address.and_then(Address::labels).unwrap_or_default();
        self.0.entry(name.to_owned()).or_default().entry(labels).or_default().push(value);
    }

    /// Returns the values with this `name` that the full `address` of an item may [end with](Address::ends_with).
    pub(super) fn ends_of(
        &self,
        name: &str,
        address: &Address,
    ) -> impl Iterator<Item = &T> + use<'_, T> {
        let by_labels = self.0.get(name).map(|it| (it, address.labels().unwrap_or_default()));
        by_labels.into_iter().flat_map(|(by_labels, labels)| {
            (0..=labels.len()).filter_map(move |start| by_labels.get(&labels[start..])).flatten()
        })
    }
}

impl AddressIndex<Address> {
    pub(super) fn add(&mut self, address: &Address) {
        self.insert(address.name(), Some(address), address.clone());
    }

    /// Returns the addresses that [match](Address::matches) a `pattern`, in any order.
    pub(super) fn matching<'a>(
        &'a self,
        pattern: &'a Address,
    ) -> impl Iterator<Item = &'a Address> {
        let (by_labels, labels) = (self.0.get(pattern.name()), pattern.labels());
        let exact = labels.as_ref().and_then(|labels| by_labels?.get(labels));
        let all = by_labels.filter(|_| labels.is_none()).into_iter().flat_map(HashMap::values);
        exact.into_iter().chain(all).flatten().filter(|address| address.matches(pattern))
    }

    pub(super) fn contains(&self, pattern: &Address) -> bool {
        self.matching(pattern).next().is_some()
    }
}

/// Returns the steps of a `text` that is wholly an address, like `backend.api` or `backend["api"].hosts[0]`.
pub(super) fn parse_steps(text: &str) -> Option<Vec<Step>> {
    let (first, mut rest) = split_name(text)?;
    let mut steps = vec![Some(first.to_owned())];

    while !rest.is_empty() {
        let step;
        (step, rest) = if let Some(after_splat) = rest.strip_prefix(".*") {
            (None, after_splat)
        } else if let Some(after_dot) = rest.strip_prefix('.') {
            let (name, after_name) = split_name(after_dot)?;
            let is_index = name.bytes().all(|byte| byte.is_ascii_digit());
            ((!is_index).then_some(name), after_name)
        } else {
            let (key, after_key) = rest.strip_prefix('[')?.split_once(']')?;
            (key.strip_circumfix('"', '"'), after_key)
        };
        steps.push(step.map(str::to_owned));
    }
    Some(steps)
}

fn split_name(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = text.split_at(text.find(|c| !is_name_part(c)).unwrap_or(text.len()));
    (!name.is_empty()).then_some((name, rest))
}
