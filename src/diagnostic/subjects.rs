//! The names that a diagnostic is about, apart from its underlined source: each missing argument, for example. An entry
//! in a baseline only hides a diagnostic if it has recorded all of them.

use super::Diagnostic;
use smol_str::SmolStr;
use std::sync::Arc;

/// Distinct names in order. A diagnostic is copied several times on its way to the report, and the copies share them.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(crate) struct Subjects(Option<Arc<Vec<SmolStr>>>);

impl Diagnostic {
    pub(crate) fn subjects(&self) -> impl Iterator<Item = &str> {
        self.subjects.0.iter().flat_map(|names| names.iter().map(SmolStr::as_str))
    }

    /// Adds subjects. Counts, versions, and positions change by themselves, so they must not be among them, and neither
    /// must secrets.
    #[must_use]
    pub(crate) fn with_subjects(
        mut self,
        names: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Self {
        self.add_subjects(names);
        self
    }

    pub(super) fn add_subjects(&mut self, names: impl IntoIterator<Item = impl AsRef<str>>) {
        for name in names {
            let name = SmolStr::new(name);
            let known = self.subjects.0.get_or_insert_default();
            if let Err(position) = known.binary_search(&name) {
                Arc::make_mut(known).insert(position, name);
            }
        }
    }
}
