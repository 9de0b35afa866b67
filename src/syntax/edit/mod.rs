//! Inserts, removes, and replaces the items of bodies and objects, in native syntax and in JSON.
//!
//! A fix says what to change and where. This module works out the indentation, the line endings, and the commas:
//!
//! ```text
//! block.edit().insert("sensitive = true", Position::Last)
//! attribute.edit().remove(Comments::Refuse)
//! ```
//!
//! Each method returns `None` if the layout leaves no safe way to make the change.

mod comments;
mod insertion;
mod json;
mod layout;
mod removal;
#[cfg(test)]
mod tests;

pub(crate) use comments::{Replacement, keeping_comments};
pub(crate) use json::removal as json_removal;
pub(crate) use layout::{indent_at, line_break, tokens_in};

use super::document::{Document, Node, ValueRef};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use insertion::NativeInserter;
use layout::starts_line;

/// An attribute, a block, or an entry of an object that a fix changes.
#[derive(Clone, Copy)]
pub(crate) struct ItemEditor<'t> {
    document: Document<'t>,
    span: Span,
}

/// The code of new items, in the syntax of the file that gets them. It's written as if it were at the top level, with
/// any line endings. A string converts to a single item.
pub(crate) struct NewItems {
    items: Vec<String>,
    spacing: Spacing,
}

/// What separates new items from each other and from their neighbor, in native syntax.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spacing {
    None,
    BlankLine,
}

/// Where new items go in a block or an object.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Position {
    First,
    /// Right after the last item, and so above any comments that follow it.
    Last,
    /// Right before the closing brace, and so below those comments.
    End,
}

/// What the removal of an item does about comments.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Comments {
    /// The item stays if it has a comment, or if one could end up next to another item. It also stays if it's
    /// [set again](ItemEditor::is_set_again).
    Refuse,
    /// All comments stay, even those inside the item. The item only stays if it's set again.
    Keep,
    /// The comments inside the item, right above it, and at the end of its line go with it.
    TakeAlong,
    /// Only the comments in the given span go with it, for a caller that knows which ones belong to the item.
    TakeInside,
}

impl<'t> Node<'t> {
    pub(crate) fn edit(self) -> ItemEditor<'t> {
        self.document().edit(self.extent())
    }
}

impl<'t> Document<'t> {
    /// Returns the editor for the item that has exactly this `extent`.
    pub(crate) const fn edit(self, extent: Span) -> ItemEditor<'t> {
        ItemEditor { document: self, span: extent }
    }

    /// Adds items at the end of the file.
    pub(crate) fn append(self, items: impl Into<NewItems>) -> Option<Vec<Edit>> {
        match self {
            Self::Native { text, tokens, .. } => {
                Some(vec![NativeInserter { text, tokens, new: items.into() }.at_end_of_file()])
            }
            Self::Json { value, .. } => self.edit(value.span).insert(items, Position::Last),
        }
    }

    /// Like [`ItemEditor::remove`], for several native items of one body, in order. Their own edits could overlap in
    /// the blank lines between them.
    pub(crate) fn remove_all(
        self,
        extents: impl IntoIterator<Item = Span>,
        comments: Comments,
    ) -> Option<Vec<Edit>> {
        removal::remove_native(self, extents, comments)
    }

    /// Returns the code of an attribute. The `value` is in the syntax of this file.
    pub(crate) fn attribute_code(self, name: &str, value: &str) -> String {
        if self.is_json() { format!("\"{name}\": {value}") } else { format!("{name} = {value}") }
    }

    /// Returns the code of a block without labels that contains one `item`.
    pub(crate) fn block_code(self, block_type: &str, item: &str) -> String {
        if self.is_json() {
            format!("\"{block_type}\": {{ {item} }}")
        } else {
            block_around(block_type, item)
        }
    }
}

impl ItemEditor<'_> {
    /// Adds items to this block, or to the object that this attribute has as its value. A block on one line is
    /// spread over several, but an object stays on its line.
    pub(crate) fn insert(
        self,
        items: impl Into<NewItems>,
        position: Position,
    ) -> Option<Vec<Edit>> {
        match self.document {
            Document::Native { text, tokens, .. } => {
                NativeInserter { text, tokens, new: items.into() }
                    .inside(tokens_in(tokens, self.span), position)
            }
            Document::Json { text, value } => {
                Some(vec![json::insert_into(text, value, self.span, &items.into(), position)?])
            }
        }
    }

    /// Adds items above this one and its comments.
    pub(crate) fn insert_before(self, items: impl Into<NewItems>) -> Option<Vec<Edit>> {
        match self.document {
            Document::Native { text, tokens, .. } => {
                NativeInserter { text, tokens, new: items.into() }
                    .before(tokens_in(tokens, self.span).start)
            }
            Document::Json { text, .. } => {
                Some(vec![json::insert_before(text, self.span, &items.into())])
            }
        }
    }

    /// Adds items below this one. A comment at the end of its line stays there.
    pub(crate) fn insert_after(self, items: impl Into<NewItems>) -> Option<Vec<Edit>> {
        match self.document {
            Document::Native { text, tokens, .. } => {
                NativeInserter { text, tokens, new: items.into() }
                    .after(tokens_in(tokens, self.span), indent_at(text, self.span.start))
            }
            Document::Json { text, .. } => {
                Some(vec![json::insert_after(text, self.span, &items.into())])
            }
        }
    }

    /// Replaces this item. The comments around it stay, on its first line if that is where they were, and the
    /// caller has to carry over any inside it.
    pub(crate) fn replace(self, items: impl Into<NewItems>) -> Option<Edit> {
        match self.document {
            Document::Native { text, tokens, .. } => {
                NativeInserter { text, tokens, new: items.into() }.replace(self.span)
            }
            Document::Json { text, .. } => {
                let code = items.into().items.join(&json::separator(text, self.span));
                Some(Edit::replace(self.span, code))
            }
        }
    }

    /// Removes this item, along with its lines and any blank lines that would be left over, or with its comma in JSON.
    pub(crate) fn remove(self, comments: Comments) -> Option<Edit> {
        match self.document {
            Document::Native { .. } => self.document.remove_all([self.span], comments)?.pop(),
            Document::Json { text, value } => {
                let stays = match comments {
                    Comments::Refuse => json::is_repeated(text, value, self.span) != Some(false),
                    Comments::Keep => self.is_set_again(),
                    Comments::TakeAlong | Comments::TakeInside => false,
                };
                (!stays).then(|| json::removal(text, self.span))
            }
        }
    }

    /// Returns the code of this item in the form that [`NewItems`] have, so that a fix can move or copy it.
    pub(crate) fn code(self) -> String {
        let text = self.document.text();
        let source = &text[self.span.range()];
        if self.document.is_json() {
            return source.to_owned();
        }
        layout::reindent(source, indent_at(text, self.span.start), "\n")
    }

    /// Checks whether this attribute is set more than once in its body. If a fix removed it, another value could take
    /// effect.
    pub(crate) fn is_set_again(self) -> bool {
        match self.document {
            Document::Native { text, tokens, .. } => {
                removal::is_repeated_attribute(text, tokens, tokens_in(tokens, self.span).start)
            }
            Document::Json { text, value } => {
                json::is_repeated(text, value, self.span) == Some(true)
            }
        }
    }

    /// Checks whether this native item shares its first or last line with other code or with a comment.
    pub(crate) fn shares_line(self) -> bool {
        let Document::Native { tokens, .. } = self.document else { return false };
        let item = tokens_in(tokens, self.span);
        !starts_line(tokens, item.start) || !layout::ends_at_newline(tokens, item.end)
    }
}

impl NewItems {
    pub(crate) fn new(
        items: impl IntoIterator<Item = impl Into<String>>,
        spacing: Spacing,
    ) -> Self {
        Self { items: items.into_iter().map(Into::into).collect(), spacing }
    }
}

impl<T: AsRef<str>> From<T> for NewItems {
    fn from(item: T) -> Self {
        Self::new([item.as_ref()], Spacing::None)
    }
}

/// Returns the native code of a block with a `header` and a `body`. The header of an object ends with `=`.
pub(crate) fn block_around(header: &str, body: &str) -> String {
    format!("{header} {{\n  {}\n}}", layout::reindent(body, "", "\n  "))
}

/// Returns the edit that removes the list element that contains `span`, with the comma before it.
/// Returns `None` for the first element.
pub(crate) fn element_removal(elements: &[ValueRef<'_>], span: Span) -> Option<Edit> {
    let position = elements.partition_point(|element| element.span().end < span.end);
    let previous = elements[..position].last()?;
    let element = elements.get(position)?;
    Some(Edit::delete(Span { start: previous.span().end, end: element.span().end }))
}
