//! The names that a configuration may select from the configurations that it reads.

use crate::db::{Files, ParsedFile};
use crate::languages::table_checker::fits_step;
use crate::semantic::types::{Type, ValueReference};
use crate::syntax::selections::Selections;
use std::path::Path;

/// A set of names that may not be fully known.
pub(crate) enum PossibleNames {
    Any,
    Only(Vec<String>),
}

impl PossibleNames {
    pub(crate) fn may_contain(&self, name: &str) -> bool {
        match self {
            Self::Any => true,
            Self::Only(names) => names.iter().any(|candidate| candidate == name),
        }
    }
}

/// Returns the names that the file `reader` selects from a section of other configurations.
///
/// In `local.env.locals.stage`, the section is `locals` and the name is `stage`.
pub(crate) fn names_read_from(section: &str, reader: &Path, files: Files<'_>) -> PossibleNames {
    let file = files.get::<ParsedFile>(reader);
    let Some(document) = file.valid_document() else { return PossibleNames::Any };

    let selections = Selections::with_name(document, section);
    if !selections.is_complete {
        return PossibleNames::Any;
    }

    let mut names = Vec::new();
    for step in selections.chains.iter().flat_map(|selection| selection.steps_after(section)) {
        // Without a name, the section is used as a whole or with a computed key.
        let Some(name) = step else { return PossibleNames::Any };
        names.push(name.text.to_string());
    }
    PossibleNames::Only(names)
}

/// Returns the attributes of `object` that can be suggested for a misspelled name in `reference`.
///
/// `next_step` is the index of the step after the name. An attribute is left out if it cannot take that
/// step. For example, a string is not suggested for `tagz` in `include.root.locals.tagz.team`.
pub(crate) fn fitting_names<'t>(
    object: &'t Type,
    reference: &ValueReference<'_>,
    next_step: usize,
) -> impl Iterator<Item = &'t str> {
    object
        .fields()
        .unwrap_or_default()
        .iter()
        .filter(move |field| fits_step(&field.value, reference, next_step))
        .map(|field| &*field.name)
}
