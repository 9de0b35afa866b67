//! The table of helps for names that are wrong in their context, most of which come from other languages.
//!
//! ```text
//! variable: required mandatory => remove it: a variable without a `default` is required
//! ```
//!
//! A row of `name_remedies.txt` has contexts, names or `*` for any name, and a help. The first row that matches
//! applies. A context is a block type, or a word that the caller chooses. Block types that several languages have
//! are told apart by an item that they declare, as in `terraform+required_providers`. The top level has no type.
//!
//! In a help, `<name>` stands for the name. Callers that know a block replace `<block>`.
//!
//! A row for an item can end with `-> NAME` instead of a help, which gives it an unsafe fix that renames it. Below
//! any other row, an indented `fixes: EXAMPLE` makes the code in its help a fix for the name, and `no fix: REASON` says
//! why that code isn't one.

use super::Diagnostic;
use super::edit::Edit;
use crate::span::Span;
use crate::text::table_rows;
use std::sync::LazyLock;

static ROWS: LazyLock<Vec<NameRow>> = LazyLock::new(|| {
    let mut rows = Vec::new();
    let mut lines = table_rows(include_str!("name_remedies.txt")).peekable();
    while let Some(line) = lines.next() {
        let mark = lines.next_if(|next| next.starts_with("  "));
        let is_fix = mark.is_some_and(|mark| mark.starts_with("  fixes: "));
        rows.push(NameRow::parse(line, is_fix).expect(line));
    }
    rows
});

struct NameRow {
    contexts: &'static str,
    names: &'static str,
    remedy: NameRemedy,
}

#[derive(Clone, Copy)]
enum NameRemedy {
    Help(&'static str),
    /// A help whose code can replace the name.
    Replacement(&'static str),
    Rename(&'static str),
}

impl NameRow {
    fn parse(line: &'static str, is_fix: bool) -> Option<Self> {
        let (contexts, rest) = line.split_once(": ")?;
        if let Some((names, help)) = rest.split_once(" => ") {
            let remedy =
                if is_fix { NameRemedy::Replacement(help) } else { NameRemedy::Help(help) };
            return Some(Self { contexts, names, remedy });
        }

        let (names, new_name) = rest.split_once(" -> ")?;
        Some(Self { contexts, names, remedy: NameRemedy::Rename(new_name) })
    }
}

impl NameRemedy {
    fn help(self, name: &str) -> String {
        match self {
            Self::Help(help) | Self::Replacement(help) => help.replace("<name>", name),
            Self::Rename(new_name) => format!("write `{new_name}` instead"),
        }
    }
}

/// The help for `"${HOME}"`, which is meant for another program.
pub(crate) const ESCAPE_HELP: &str = "write `$${` for a literal `${`";

/// The help for `"${PROJECT}"` where no reference is allowed, as in a variable file.
pub(crate) const PLACEHOLDER_HELP: &str =
    "if a script fills this in, add the file to `exclude`; for a literal `${`, write `$${`";

/// Returns the help for `name` in a `context`.
pub(crate) fn name_remedy(context: &str, name: &str) -> Option<String> {
    Some(find(&|candidate| candidate == context, name)?.help(name))
}

impl Diagnostic {
    /// Replaces the help and the fix with the remedy for `name` in a `context`, if there is one. Its fix replaces the
    /// code at `replaced`.
    #[must_use]
    pub(crate) fn with_name_remedy(
        self,
        context: &str,
        name: &str,
        replaced: Option<Span>,
    ) -> Self {
        let Some(remedy) = find(&|candidate| candidate == context, name) else { return self };
        let code = match remedy {
            NameRemedy::Replacement(help) => help.split('`').nth(1),
            NameRemedy::Help(_) | NameRemedy::Rename(_) => None,
        };

        // In `length(…)`, the arguments stay.
        let edit = |(span, code): (Span, &str)| [Edit::replace(span, code.trim_end_matches("(…)"))];
        self.help_if_any(Some(remedy.help(name))).fix_from_help(replaced.zip(code).map(edit))
    }

    /// Adds the remedy for the `word` at `span` in `text`, which stands alone and names nothing, such as `None` or `prod`.
    #[must_use]
    pub(crate) fn with_word_remedy(self, word: &str, text: &str, span: Span) -> Self {
        if starts_interpolation(text, span) {
            return self.help(ESCAPE_HELP);
        }

        // `python3.12` and `team/web`
        let (before, after) = (text.get(..span.start as usize), text.get(span.end as usize..));
        if before.is_some_and(|code| code.ends_with('/'))
            || after.is_some_and(|code| code.starts_with(['/', '.', '[']))
        {
            return self.help("if this is a part of a string, put all of it in quotes");
        }
        self.help(format!("write `\"{word}\"` for a string")).with_name_remedy(
            "word",
            word,
            Some(span),
        )
    }
}

/// Returns the help for an unknown item in a block of this type, or at the top level. `declares` checks whether the
/// block can have an item.
pub(crate) fn item_remedy(
    block_type: Option<&str>,
    declares: &dyn Fn(&str) -> bool,
    name: &str,
) -> Option<String> {
    Some(find_item(block_type, declares, name)?.help(name))
}

/// Like [`item_remedy`], but returns the new name if renaming the item is all it takes.
pub(crate) fn item_rename(
    block_type: Option<&str>,
    declares: &dyn Fn(&str) -> bool,
    name: &str,
) -> Option<&'static str> {
    match find_item(block_type, declares, name)? {
        NameRemedy::Rename(new_name) => Some(new_name),
        NameRemedy::Help(_) | NameRemedy::Replacement(_) => None,
    }
}

fn find_item(
    block_type: Option<&str>,
    declares: &dyn Fn(&str) -> bool,
    name: &str,
) -> Option<NameRemedy> {
    let block_type = block_type.unwrap_or_default();
    let is_context = |context: &str| match context.split_once('+') {
        Some((candidate, item)) => candidate == block_type && declares(item),
        None => context == block_type,
    };
    find(&is_context, name)
}

#[cold]
fn find(is_context: &dyn Fn(&str) -> bool, name: &str) -> Option<NameRemedy> {
    let matches = |row: &&NameRow| {
        row.contexts.split(' ').any(is_context)
            && row.names.split(' ').any(|candidate| candidate == name || candidate == "*")
    };
    Some(ROWS.iter().find(matches)?.remedy)
}

/// Checks whether the code at `span` directly follows `${`. It reads the text, since a string in JSON has no tokens.
pub(crate) fn starts_interpolation(text: &str, span: Span) -> bool {
    text.get(..span.start as usize).is_some_and(|before| before.trim_end().ends_with("${"))
}
