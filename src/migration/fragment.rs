//! Pieces of a new body. They are not indented until the whole text is formatted.

use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::source::file_types::FileType;

/// The text of an attribute, a block or comments.
#[derive(Clone, Default)]
pub(super) struct BodyFragment {
    pub(super) text: String,
    /// The types of the blocks to nest the item in, and then its name. The path is empty for comments.
    pub(super) path: Vec<String>,
    pub(super) is_block: bool,
    pub(super) follows_blank_line: bool,
}

impl BodyFragment {
    pub(super) fn comments(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    /// Returns the item at a path such as `filter.prefix`. `after_name` is the rest of its text: ` = "logs"`.
    pub(super) fn item(path: &str, after_name: &str) -> Self {
        let path: Vec<String> = path.split('.').map(str::to_owned).collect();
        let name = &path[path.len() - 1];
        Self { text: format!("{name}{after_name}"), path, ..Self::default() }
    }

    /// Reads an item in a built-in migration, such as `filter {}` or `targets.key = "a"`.
    pub(super) fn parse(source: &str) -> Self {
        let (path, after_name) = source.split_at(source.find(' ').unwrap_or_default());
        Self { is_block: after_name.starts_with(" {"), ..Self::item(path, after_name) }
    }

    /// Returns the block at a path that contains `fragments`.
    pub(super) fn block(path: &str, fragments: Vec<Self>, line_break: &str) -> Self {
        let items = Self::join(fragments, line_break);
        let body = if items.is_empty() {
            " {}".to_owned()
        } else {
            format!(" {{{line_break}{items}{line_break}}}")
        };
        Self { is_block: true, ..Self::item(path, &body) }
    }

    /// Returns the type of the outermost block to nest the item in: `filter` for `filter.prefix`.
    pub(super) fn parent(&self) -> Option<&str> {
        if let [parent, _, ..] = &self.path[..] { Some(parent) } else { None }
    }

    /// Checks whether the fragment is a block, or has to be nested in a block.
    pub(super) fn becomes_block(&self) -> bool {
        self.is_block || self.parent().is_some()
    }

    /// Removes the fragments that belong in the block `parent`, and returns them with paths that start inside of it.
    pub(super) fn take_children(fragments: &mut Vec<Self>, parent: &str) -> Vec<Self> {
        fragments
            .extract_if(.., |fragment| fragment.parent() == Some(parent))
            .map(|child| Self { path: child.path[1..].to_vec(), ..child })
            .collect()
    }

    /// Returns the text of a body. Fragments with the same parent share one nested block.
    pub(super) fn join(mut fragments: Vec<Self>, line_break: &str) -> String {
        let mut text = String::new();
        let mut is_after_block = false;

        while let Some(first) = fragments.first() {
            let fragment = match first.parent().map(str::to_owned) {
                Some(parent) => {
                    let children = Self::take_children(&mut fragments, &parent);
                    Self::block(&parent, children, line_break)
                }
                None => fragments.remove(0),
            };

            if !text.is_empty() {
                text += line_break;
                if is_after_block || fragment.is_block || fragment.follows_blank_line {
                    text += line_break;
                }
            }
            text += fragment.text.trim();
            is_after_block = fragment.is_block;
        }
        text
    }
}

/// Formats the items of a body. Returns `None` if they are not valid.
pub(super) fn formatted(code: &str) -> Option<String> {
    // A heredoc at the end needs a line break.
    let code = format!("{code}\n");
    let text = match Formatter::default().format(&code, FileType::HCL, Options::default()) {
        Formatted::Changed(formatted) => formatted,
        Formatted::Unchanged => code,
        Formatted::Invalid(_) | Formatted::Rejected(_) => return None,
    };
    Some(text.trim_end().to_owned())
}
