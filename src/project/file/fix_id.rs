//! Recognizes a fix that was rejected in an earlier round.

use crate::diagnostic::Diagnostic;
use crate::syntax::document::ItemNames;

/// Maximum number of characters on each side of a diagnostic that identify its fix. A file can be one very long line.
const MAX_CONTEXT: usize = 80;

/// The identity of a fix in a file, also after other fixes have moved it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FixId {
    pub(crate) lint: &'static str,
    message: String,
    /// The names of the blocks around the diagnostic, which tell it from an equal line in another block.
    item: String,
    /// The line in which the diagnostic starts. The part before that start is reversed.
    line: String,
}

impl FixId {
    /// Returns the identity of the fix of a `diagnostic` in the file with this `text` and these `items`.
    pub(crate) fn of(diagnostic: &Diagnostic, text: &str, items: &mut ItemNames<'_>) -> Self {
        let names = items.around(diagnostic.span.start);
        let item = names.iter().flat_map(|name| [&text[name.range()], "."]).collect();

        let (before, after) = text.split_at(diagnostic.span.start as usize);
        let line = rest_of_line(before.chars().rev()).chain(rest_of_line(after.chars())).collect();
        Self { lint: diagnostic.lint, message: diagnostic.message.clone(), item, line }
    }
}

/// Returns the `characters` up to the next line break, without the spaces that formatting can change.
fn rest_of_line(characters: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    characters.take_while(|c| *c != '\n').filter(|c| *c != ' ').take(MAX_CONTEXT)
}
