//! The callbacks through which the syntax check describes the structure of a document.

use std::ops::Range;

/// Receives the structure of a document during the check, in source order.
///
/// Positions are token indexes. By default, every method does nothing. Each `open_*` call has a
/// matching `close_*` call, even if the document is invalid.
pub(crate) trait Events {
    /// Called at the start of a block, with the tokens of its type and its `{`.
    fn open_block(&mut self, _name: usize, _brace: usize) {}

    /// Called at the end of the innermost block, with its `}` or the token where it is missing.
    fn close_block(&mut self, _brace: usize) {}

    /// Called at the start of an attribute of the innermost body, with the token of its name.
    fn open_attribute(&mut self, _name: usize) {}

    /// Called at the end of the innermost attribute. Its value ends before token `_end`, possibly
    /// with comments in between.
    fn close_attribute(&mut self, _end: usize) {}

    /// Called at a syntax error, after which the check may skip any part of the open blocks.
    fn syntax_error(&mut self) {}

    /// Called at the start of an object.
    fn open_object(&mut self) {}

    /// Called at the end of the innermost object.
    fn close_object(&mut self) {}

    /// Called for each literal key of the innermost object: a name, a number, or a quoted string
    /// without template sequences. `_literal` are the tokens of the literal, with its quotes.
    /// `_key` also includes the parentheses around it, if any.
    fn object_key(&mut self, _key: Range<usize>, _literal: Range<usize>) {}

    /// Called for each key of the innermost object that is not a literal, and only consists of
    /// references and text, such as `(var.team)`.
    fn computed_key(&mut self, _key: Range<usize>) {}
}

/// Ignores all events.
impl Events for () {}

/// Forwards all events to both receivers.
impl<A: Events, B: Events> Events for (A, B) {
    fn open_block(&mut self, name: usize, brace: usize) {
        self.0.open_block(name, brace);
        self.1.open_block(name, brace);
    }

    fn close_block(&mut self, brace: usize) {
        self.0.close_block(brace);
        self.1.close_block(brace);
    }

    fn open_attribute(&mut self, name: usize) {
        self.0.open_attribute(name);
        self.1.open_attribute(name);
    }

    fn close_attribute(&mut self, end: usize) {
        self.0.close_attribute(end);
        self.1.close_attribute(end);
    }

    fn syntax_error(&mut self) {
        self.0.syntax_error();
        self.1.syntax_error();
    }

    fn open_object(&mut self) {
        self.0.open_object();
        self.1.open_object();
    }

    fn close_object(&mut self) {
        self.0.close_object();
        self.1.close_object();
    }

    fn object_key(&mut self, key: Range<usize>, literal: Range<usize>) {
        self.0.object_key(key.clone(), literal.clone());
        self.1.object_key(key, literal);
    }

    fn computed_key(&mut self, key: Range<usize>) {
        self.0.computed_key(key.clone());
        self.1.computed_key(key);
    }
}
