//! What a language tells an editor about a position: hover, completion and signatures.

use crate::db::Files;
use crate::schema::Item;
use crate::span::Span;
use crate::types::{Functions, Type};
use std::path::{Path, PathBuf};

/// A position in a file, which can have syntax errors.
pub(crate) struct Cursor<'a> {
    pub(crate) path: PathBuf,
    pub(crate) offset: usize,
    /// The blocks between whose braces it is, from the outside to the inside. Empty in JSON.
    pub(crate) blocks: Vec<Header>,
    pub(crate) files: Files<'a>,
}

/// The type and the labels of a block.
pub(crate) struct Header {
    pub(crate) block_type: String,
    pub(crate) labels: Vec<String>,
}

impl Cursor<'_> {
    pub(crate) fn block_types(&self) -> Vec<&str> {
        self.blocks.iter().map(|block| &*block.block_type).collect()
    }

    /// Like [`Self::block_types`], with `x` in place of the `content` of each `dynamic "x"`.
    pub(crate) fn generated_block_types(&self) -> Vec<&str> {
        let mut types = Vec::new();
        let mut blocks = self.blocks.iter().peekable();
        while let Some(block) = blocks.next() {
            let is_content = |inner: &&Header| inner.block_type == "content";
            types.push(match &block.labels[..] {
                [label]
                    if block.block_type == "dynamic" && blocks.next_if(is_content).is_some() =>
                {
                    label
                }
                _ => &*block.block_type,
            });
        }
        types
    }
}

/// What editors need besides the grammar and the symbols of a language.
pub(crate) trait Editor {
    /// Returns the attributes and blocks that the body at the cursor can have in addition to those of
    /// the grammar, such as the arguments of a called module. The bodies of the blocks are not used.
    fn items(&self, _cursor: &Cursor<'_>) -> Vec<Item> {
        Vec::new()
    }

    /// Returns the labels that can follow those of `header`, which is being written at the cursor.
    fn labels(&self, _cursor: &Cursor<'_>, _header: &Header) -> Vec<String> {
        Vec::new()
    }

    /// Returns all that can be written in the value of `attribute`, unless it takes any expression.
    fn values(&self, _cursor: &Cursor<'_>, _attribute: &str) -> Option<Vec<String>> {
        None
    }

    /// Returns the functions that can be called at the cursor.
    fn functions(&self, _cursor: &Cursor<'_>) -> Option<&'static Functions> {
        None
    }

    /// Returns the smallest expression or the defined name at the cursor, and its type.
    fn type_at(&self, _cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        None
    }

    /// Returns the type that the expression `source` would have at the cursor.
    fn type_of(&self, _cursor: &Cursor<'_>, _source: &str) -> Option<Type> {
        None
    }

    /// Returns further text in Markdown about what is at the cursor, such as a link.
    fn hover(&self, _cursor: &Cursor<'_>) -> Option<(String, Span)> {
        None
    }

    /// Returns the file that readers of the unit in `directory` start with.
    fn main_file(&self, _directory: &Path, _files: Files<'_>) -> Option<PathBuf> {
        None
    }
}

/// A language that only has a grammar and symbols.
pub(crate) struct Basic;

impl Editor for Basic {}
