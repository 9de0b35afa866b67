//! The canonical form, and the [`Options`] that choose its parts.

// `rootform` and `terraform` have the forms that those languages always get, and `general` has
// the canonical form outside Rootform. `json` applies Rootform's form to its JSON syntax.
//
// Passes (`passes`) change values, based on trees from hcl-edit. A pass adds edits for spans, and
// everything else stays unchanged. `value` runs passes on a value and drops their edits if they
// would change its meaning (`meaning`). A value is only parsed if its tokens show that a pass may
// change it.
//
// Labels, order, blank lines and line breaks only need tokens and the outline: `label`, `order`,
// `blank` and `ending`.
//
// Before a changed Rootform file is returned, `verify` compares its `shape` with the original, and `length`
// restores expressions that have become too long.

pub(super) mod blank;
pub(super) mod ending;
pub(super) mod general;
pub(super) mod json;
mod label;
pub(super) mod length;
mod literals;
mod meaning;
pub(super) mod order;
mod passes;
pub(super) mod rootform;
mod shape;
mod suppressed;
pub(super) mod terraform;
#[cfg(test)]
mod tests;
pub(super) mod unneeded_wrappers;
mod value;
pub(super) mod verify;
mod wrappers;

use crate::config::{BlankLines, FmtStyle};
use crate::text::byte_size;
use std::fmt;

/// Whether a text gets the canonical form, and which parts of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is a setting under `[fmt]`")]
pub struct Options {
    /// Whether languages other than Rootform get the canonical form. It's off by default.
    ///
    /// Unlike `rf fmt`, this doesn't exempt generated files or templates.
    pub canonical: bool,
    /// Whether items are sorted into the order of the language.
    pub order: bool,
    /// Whether constant strings and integers are converted to plain literals.
    pub literals: bool,
    /// Whether Rootform's blocks are surrounded by blank lines.
    pub blank_lines: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self { canonical: false, order: true, literals: true, blank_lines: true }
    }
}

impl Options {
    pub(crate) fn style(self) -> FmtStyle {
        let Self { canonical, order, literals, blank_lines } = self;
        let blank_lines = if blank_lines { BlankLines::Everywhere } else { BlankLines::Nowhere };
        let mut style = FmtStyle::default().with_canonical(canonical);
        (style.order, style.literals, style.blank_lines) = (order, literals, blank_lines);
        style
    }
}

/// The reason why a formatted text is rejected. The original stays unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Rejection {
    /// It is not valid.
    Syntax,
    /// An item does not have the same comments as before.
    Comments {
        /// Its name and labels; empty for the file.
        item: String,
    },
    /// An item does not have the same meaning as before.
    Meaning {
        /// Its name and labels; empty for the file.
        item: String,
    },
    /// Formatting it again changes it.
    Unstable,
    /// Indentation or alignment makes it far larger than the original.
    TooLarge {
        /// The maximum number of bytes.
        limit: usize,
    },
    /// Removing spaces joins tokens of a line.
    Tokens {
        /// The line, from 1.
        line: usize,
    },
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let describe = |item: &str| match item {
            "" => "the file".to_owned(),
            item => format!("`{item}`"),
        };

        match self {
            Self::Syntax => f.write_str("the formatted file would be invalid")?,
            Self::Comments { item } => {
                write!(f, "comments in {} would be lost or moved", describe(item))?;
            }
            Self::Meaning { item } => write!(f, "the meaning of {} would change", describe(item))?,
            Self::Unstable => f.write_str("formatting twice would give a different result")?,
            Self::TooLarge { limit } => {
                return write!(
                    f,
                    "the formatted text would be larger than {}; shorten the longest names, or reduce the nesting",
                    byte_size(*limit as u64)
                );
            }
            Self::Tokens { line } => {
                return write!(
                    f,
                    "line {line} would change its meaning without its spaces; write indexes in \
                     brackets, such as `a[0][1]`"
                );
            }
        }
        f.write_str("; this is a bug in `rf`, please report it and attach the file")
    }
}

impl std::error::Error for Rejection {}
