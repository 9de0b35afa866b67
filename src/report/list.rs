//! The list of diagnostics in a report, which is written piece by piece while files are checked.

use serde::Serialize;

/// The state of the list of diagnostics, on which its separators and its end depend.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum DiagnosticList {
    Empty,
    Started,
}

impl DiagnosticList {
    /// Appends an element of a JSON array, on a line of its own.
    pub(super) fn push_json(&mut self, element: &impl Serialize, out: &mut String) {
        out.push_str(match self {
            Self::Empty => "\n",
            Self::Started => ",\n",
        });
        out.push_str(&to_json(element));
        *self = Self::Started;
    }

    /// Returns the end of the JSON array.
    pub(super) const fn json_end(self) -> &'static str {
        match self {
            Self::Empty => "]",
            Self::Started => "\n]",
        }
    }
}

/// Serializes `value` on one line. This cannot fail for the strings and numbers of a report.
pub(super) fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}
