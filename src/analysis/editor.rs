//! What a language tells an editor about a position: hover, completion and signatures.

use crate::db::{EntryKind, Files, Listing, parent};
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

pub(crate) struct PluginFunction {
    /// The name with its namespaces.
    pub(crate) name: String,
    /// The name with the parameters.
    pub(crate) label: String,
}

impl Cursor<'_> {
    /// Returns the names that can follow in a relative path of a directory, each in quotes, if the
    /// string at the cursor starts like one.
    pub(crate) fn directories(&self) -> Option<Vec<String>> {
        let text = self.files.text(&self.path)?;
        let (_, written) = text.get(..self.offset)?.rsplit('\n').next()?.rsplit_once('"')?;
        let (path, _) = written.rsplit_once('/').filter(|_| written.starts_with('.'))?;
        let listing = self.files.get::<Listing>(&self.files.directory(parent(&self.path), path)?);
        let directories = listing.entries.iter().filter(|entry| entry.kind == EntryKind::Directory);
        let names = directories.filter_map(|entry| entry.path.file_name()?.to_str());
        Some(names.map(|name| format!("\"{name}\"")).collect())
    }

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

    /// Returns the names of the language itself that a reference at the cursor can start with.
    fn roots(&self, _cursor: &Cursor<'_>) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the functions that can be called at the cursor.
    fn functions(&self, _cursor: &Cursor<'_>) -> Option<&'static Functions> {
        None
    }

    /// Returns the functions of plugins that can be called at the cursor.
    fn plugin_functions(&self, _cursor: &Cursor<'_>) -> Vec<PluginFunction> {
        Vec::new()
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
