//! The texts of evaluated expressions, such as paths and sources. They can be partly unknown.

use super::UnitEvaluator;
use crate::db::Files;
use crate::languages::table_checker::has_placeholder;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::semantic::types::{Marks, Type, convert};
use crate::syntax::document::ValueTree;
use hcl_edit::expr::Expression;
use std::path::Path;

/// The marker for an unknown part of a text, such as the middle of `"../${get_env("STAGE")}/vpc"`.
pub(crate) const UNKNOWN: &str = crate::semantic::types::partial::UNKNOWN_TEXT;

/// The texts that an expression can have, such as `a` and `b` for `x ? "a" : "b"`. The list is never empty,
/// and each text can contain [`UNKNOWN`].
pub(crate) type PossibleTexts = Vec<String>;

/// Returns the texts of an expression of which nothing is known.
pub(crate) fn unknown_texts() -> PossibleTexts {
    vec![UNKNOWN.to_owned()]
}

/// Returns the different texts of values.
pub(crate) fn texts_of_values(values: impl IntoIterator<Item = Type>) -> PossibleTexts {
    let mut texts = PossibleTexts::new();
    for value in values {
        let string = convert(&value, &Type::STRING).unwrap_or(Type::UNKNOWN);
        let text = string.text().unwrap_or(UNKNOWN);
        if !texts.iter().any(|earlier| earlier == text) {
            texts.push(text.to_owned());
        }
    }
    texts
}

/// The only text that an expression can have.
#[derive(PartialEq, Eq)]
pub(crate) struct CertainText {
    pub(crate) text: String,
    /// Whether it may contain the text of a file, or a value from a confidential file.
    pub(crate) is_secret: bool,
}

impl CertainText {
    /// Evaluates an expression in `file` for the unit at `place`.
    pub(crate) fn evaluate(
        tree: &ValueTree<'_>,
        expression: &Expression,
        file: &Path,
        place: UnitPlace<'_>,
        files: Files<'_>,
    ) -> Option<Self> {
        Self::of(&UnitEvaluator::new(files).config(file, place).evaluate(tree, expression))
    }

    pub(crate) fn of(value: &Type) -> Option<Self> {
        let text = value.as_str()?;

        // `GUARD` marks a value from a file that was chosen by a default of `get_env`, so it is a guess.
        if value.marks().intersects(Marks::GUARD) {
            return None;
        }

        // A placeholder such as `{{ name }}` is replaced by another program before Terragrunt runs.
        if has_placeholder(text) {
            return None;
        }
        Some(Self { text: text.to_owned(), is_secret: value.marks().intersects(Marks::SECRET) })
    }

    /// Returns the text for a message, or `…` if it is secret.
    pub(crate) fn display_text(&self) -> &str {
        if self.is_secret { "…" } else { &self.text }
    }
}

/// Returns the last name of a path, such as `vpc` for `../modules/vpc/`.
pub(crate) fn last_name(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or(path)
}
