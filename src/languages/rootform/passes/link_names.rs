//! Compares the last name in the `via` of a link with the names of its possible targets.
//!
//! `source.network[0].subnet_ids` is about a *subnet*. A target *fits* if that word is in its name, or in the type of one
//! of its rules.

use foldhash::HashSet;

/// The words that say how an argument identifies a resource, and not which kind of resource that is.
const KEY_WORDS: [&str; 6] = ["arn", "id", "identifier", "name", "uri", "url"];

/// Returns `subnet_ids` for `vpc_config[0].subnet_ids[0]`.
pub(crate) fn last_name(path: &str) -> &str {
    path.rsplit(['.', '[']).find(|step| !step.ends_with(']')).unwrap_or(path)
}

/// Returns `subnet` for `private_subnet_ids`. A name like `id` has no subject.
pub(crate) fn subject_of(name: &str) -> Option<&str> {
    let mut words = name.rsplit('_');
    let last = words.next()?;
    if KEY_WORDS.contains(&last.trim_suffix('s')) { words.next() } else { Some(last) }
}

/// The words that describe a rule or a concept.
pub(crate) struct TargetWords<'a>(HashSet<&'a str>);

impl<'a> TargetWords<'a> {
    /// Collects the words in the `name` of a target, and in the `types` that its rules match.
    pub(crate) fn new(name: &'a str, types: impl IntoIterator<Item = &'a str>) -> Self {
        // The first word of a type is its provider.
        let in_types = types.into_iter().flat_map(|type_name| type_name.split('_').skip(1));
        Self(name.split(['-', '_']).chain(in_types).collect())
    }

    /// Checks whether the target fits a [subject](subject_of), which may be a plural.
    pub(crate) fn fit(&self, subject: &str) -> bool {
        let has_without =
            |ending| subject.strip_suffix(ending).is_some_and(|it| self.0.contains(it));
        self.0.contains(subject)
            || has_without("s")
            || has_without("es")
            || subject.strip_suffix("ies").is_some_and(|stem| self.0.contains(&*format!("{stem}y")))
    }
}
