//! Messages of `reference-cycle`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Maximum number of addresses in a message.
const MAX_SHOWN: usize = 12;

/// The help for a block or a local value that reads a part of itself.
pub(crate) const SHARE_THROUGH_LOCAL: &str = "it cannot read itself; put the shared value in a variable or a separate local value, and use that";

/// Reports a cycle: each of `addresses` refers to the next one, and the last to the first.
pub(crate) fn cycle(span: Span, addresses: &[String]) -> Diagnostic {
    let mut path: Vec<String> =
        addresses.iter().take(MAX_SHOWN).map(|address| format!("`{address}`")).collect();
    if addresses.len() > MAX_SHOWN {
        path.push(format!("{} more", addresses.len() - MAX_SHOWN));
    }

    // The path ends where it starts.
    path.extend(path.first().cloned());
    Diagnostic::new(NAME, span, format!("reference cycle: {}", path.join(" -> ")))
        .with_subjects(addresses)
}

/// Reports a cycle that is too long to list. It contains the reference of `from` to `to`.
pub(crate) fn long_cycle(span: Span, from: &str, to: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("reference cycle: `{from}` -> `{to}` -> … -> `{from}`"))
}

/// Reports a reference in a test to a `run` block that has not finished yet.
pub(crate) fn unfinished_run(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("run `{name}` is used before it has finished"))
        .help("refer to a run further up in the file")
}
