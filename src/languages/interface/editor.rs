//! The interface through which a language provides hover, completion and signature help.

use crate::db::{EntryKind, Files, Listing, ParsedFile, parent};
use crate::schema::Item;
use crate::schema::types::Field;
use crate::semantic::types::{FunctionTable, Type};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::is_call_of;
use crate::syntax::reach::visit_parts;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// A position in a file, which can have syntax errors.
pub(crate) struct EditorCursor<'a> {
    pub(crate) path: PathBuf,
    pub(crate) offset: usize,
    /// The blocks whose braces enclose the position, from the outside to the inside. Empty in JSON.
    pub(crate) blocks: Vec<CursorBlock>,
    pub(crate) files: Files<'a>,
}

/// The argument of a call that the cursor is in.
#[derive(Clone, Copy)]
pub(crate) struct CursorArgument<'a> {
    pub(crate) function: &'a str,
    pub(crate) index: usize,
    /// The code of the first argument, as far as it is before the cursor.
    pub(crate) first: &'a str,
}

/// The type and the labels of a block.
pub(crate) struct CursorBlock {
    pub(crate) block_type: String,
    pub(crate) labels: Vec<String>,
}

/// A function that a plugin defines, such as one of a Terraform provider.
pub(crate) struct PluginFunction {
    /// The name with its namespaces.
    pub(crate) name: String,
    /// The name with the parameters.
    pub(crate) label: String,
}

/// A short text that is shown inside of the code.
#[derive(Clone)]
pub(crate) struct EditorHint {
    pub(crate) offset: usize,
    pub(crate) label: String,
    /// The text that is shown on hover, in Markdown.
    pub(crate) tooltip: String,
}

/// A place to which "go to definition" leads.
pub(crate) struct EditorTarget {
    pub(crate) path: PathBuf,
    pub(crate) span: Span,
}

/// The names that a language has, but that the tool in use does not accept or has no use for.
#[derive(Default)]
pub(crate) struct ForeignNames {
    /// Attributes and blocks of the body at the cursor.
    pub(crate) items: Vec<&'static str>,
    pub(crate) functions: Vec<&'static str>,
    /// Keywords, and strings without their quotes.
    pub(crate) values: Vec<&'static str>,
}

impl EditorCursor<'_> {
    /// Returns the completions for a relative path of a directory, each in quotes: after
    /// `"../modules/`, the names of the directories in `../modules`.
    ///
    /// Returns `None` unless the string before the cursor starts with `.` and contains a `/`.
    pub(crate) fn directories(&self) -> Option<Vec<String>> {
        let text = self.files.text(&self.path)?;
        let line = text.get(..self.offset)?.rsplit('\n').next()?;
        let (_, typed) = line.rsplit_once('"')?;
        if !typed.starts_with('.') {
            return None;
        }

        let (relative_path, _) = typed.rsplit_once('/')?;
        let directory = self.files.directory(parent(&self.path), relative_path)?;
        let listing = self.files.get::<Listing>(&directory);

        let directories = listing.entries.iter().filter(|entry| entry.kind == EntryKind::Directory);
        let names = directories.filter_map(|entry| entry.path.file_name()?.to_str());
        Some(names.map(|name| format!("\"{name}\"")).collect())
    }

    /// Returns the file that `resolve` finds for the innermost call of one of the `functions`. The cursor has to be in
    /// the name or in the first argument of that call.
    pub(crate) fn file_of_call(
        &self,
        functions: &[&str],
        resolve: &mut dyn FnMut(&ValueTree<'_>, &Expression) -> Option<PathBuf>,
    ) -> Option<PathBuf> {
        let parsed = self.files.get::<ParsedFile>(&self.path);

        let mut file = None;
        parsed.document()?.expressions_in_file(&self.path).visit_trees_with(functions, |tree| {
            visit_parts(tree.expression(), &mut |part, _| {
                let Some(call) = part.as_func_call().filter(|call| is_call_of(call, functions))
                else {
                    return;
                };
                let end = tree.span_of(call.args.get(0).unwrap_or(part)).end;
                if (Span { end, ..tree.span_of(part) }).reaches(self.offset) {
                    file = resolve(tree, part);
                }
            });
        });
        file
    }

    /// Returns the types of the enclosing blocks, from the outside to the inside.
    pub(crate) fn block_types(&self) -> Vec<&str> {
        self.blocks.iter().map(|block| &*block.block_type).collect()
    }

    /// Like [`Self::block_types`], but a `dynamic "x"` and its `content` count as one block `x`.
    pub(crate) fn generated_block_types(&self) -> Vec<&str> {
        let mut types = Vec::new();
        let mut blocks = self.blocks.iter().peekable();
        while let Some(block) = blocks.next() {
            if block.block_type == "dynamic"
                && let [label] = &block.labels[..]
                && blocks.next_if(|inner| inner.block_type == "content").is_some()
            {
                types.push(label.as_str());
            } else {
                types.push(block.block_type.as_str());
            }
        }
        types
    }
}

/// The editor features of a language that do not follow from its grammar and its symbols.
pub(crate) trait LanguageEditor {
    /// Returns the attributes and blocks that the body at the cursor can have in addition to the items of
    /// the grammar, such as the arguments of a child module. The bodies of the blocks are not used.
    fn items(&self, _cursor: &EditorCursor<'_>) -> Vec<Item> {
        Vec::new()
    }

    /// Returns further texts in Markdown about the items of the body at the cursor, by their names. Hover adds them
    /// itself, so they are only for completion.
    fn item_descriptions(&self, _cursor: &EditorCursor<'_>) -> HashMap<String, String> {
        HashMap::default()
    }

    /// Returns the keys of the object that an `attribute` takes, if the grammar does not know them.
    fn object_keys(&self, _cursor: &EditorCursor<'_>, _attribute: &str) -> Option<Vec<Field>> {
        None
    }

    /// Returns the references that are most likely meant in an `attribute`, or as an `argument` of a call in it. They are
    /// offered first.
    fn likely_references(
        &self,
        _cursor: &EditorCursor<'_>,
        _attribute: &str,
        _argument: Option<CursorArgument<'_>>,
    ) -> HashSet<String> {
        HashSet::default()
    }

    /// Returns the labels that can follow the labels of `header`, which is being written at the cursor.
    fn labels(&self, _cursor: &EditorCursor<'_>, _header: &CursorBlock) -> Vec<String> {
        Vec::new()
    }

    /// Checks whether completing a block of this type at the cursor also inserts the items that it requires.
    fn completes_required_items(&self, _cursor: &EditorCursor<'_>, _block_type: &str) -> bool {
        false
    }

    /// Returns all completions for the value of `attribute`, or `None` if it takes any expression.
    fn values(&self, _cursor: &EditorCursor<'_>, _attribute: &str) -> Option<Vec<String>> {
        None
    }

    /// Checks whether a function, keyword or reference with this `name` can be written in an `attribute`. `argument` is
    /// the place of the cursor in the innermost call.
    fn fits_position(
        &self,
        _name: &str,
        _attribute: &str,
        _argument: Option<CursorArgument<'_>>,
    ) -> bool {
        true
    }

    /// Returns the value with which a quick fix adds an `attribute` that the body at the cursor lacks. By default, a
    /// required attribute gets the emptiest value of its type.
    fn placeholder(&self, _cursor: &EditorCursor<'_>, _attribute: &str) -> Option<&'static str> {
        None
    }

    /// Returns the built-in names that a reference at the cursor can start with, such as `each`.
    fn roots(&self, _cursor: &EditorCursor<'_>) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the functions that can be called at the cursor.
    fn functions(&self, _cursor: &EditorCursor<'_>) -> Option<&'static FunctionTable> {
        None
    }

    /// Returns the functions of plugins that can be called at the cursor.
    fn plugin_functions(&self, _cursor: &EditorCursor<'_>) -> Vec<PluginFunction> {
        Vec::new()
    }

    /// Returns the smallest expression or the defined name at the cursor, and its type.
    fn type_at(&self, _cursor: &EditorCursor<'_>) -> Option<(Span, Type)> {
        None
    }

    /// Returns the type that the expression `source` would have at the cursor.
    fn type_of(&self, _cursor: &EditorCursor<'_>, _source: &str) -> Option<Type> {
        None
    }

    /// Returns the values that the expression `source` has for the known inputs.
    fn values_of(&self, _cursor: &EditorCursor<'_>, _source: &str) -> Vec<Type> {
        Vec::new()
    }

    /// Returns the inlay hints in a range of the file, for one environment or for all.
    fn hints(
        &self,
        _cursor: &EditorCursor<'_>,
        _range: Span,
        _environment: Option<&str>,
    ) -> Vec<EditorHint> {
        Vec::new()
    }

    /// Returns the names that must not be offered at the cursor.
    fn foreign_names(&self, _cursor: &EditorCursor<'_>) -> ForeignNames {
        ForeignNames::default()
    }

    /// Returns additional hover text in Markdown, such as a link, and the span that it is about.
    fn hover(&self, _cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
        None
    }

    /// Returns the definition of the name at the cursor, if that name is not a symbol of the repository. For example,
    /// an output of a downloaded module has a definition, but cannot be renamed.
    fn definition(&self, _cursor: &EditorCursor<'_>) -> Option<EditorTarget> {
        None
    }

    /// Returns the file that the path at the cursor names, as in `file("motd.txt")`. In code that several units
    /// share, it can name several files.
    fn files_at(&self, _cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Returns the file that readers of the unit in `directory` start with.
    fn main_file(&self, _directory: &Path, _files: Files<'_>) -> Option<PathBuf> {
        None
    }
}

/// The [`LanguageEditor`] of a language that only has a grammar and symbols.
pub(crate) struct BasicEditor;

impl LanguageEditor for BasicEditor {}
