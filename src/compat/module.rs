//! The public view of a Terraform module.

use super::file_index::{Call, Definition, Details, FileIndex};
use crate::diagnostic::{FileDiagnostic, RelatedFile, Severity, Texts};
use crate::id::{FileId, Id};
use crate::languages::interface::LintOptions;
use crate::languages::interface::symbols::Occurrence;
use crate::languages::terraform::editor;
use crate::languages::terraform::model::{
    self, Declaration, ModuleReferences, Reference, Symbol, SymbolKind, Variable,
};
use crate::languages::terraform::pass::{ModuleAnalysis, ModuleContext, ModulePass, ModuleQueries};
use crate::lints::empty_collection_comparison;
use crate::span::Span;
use crate::text::with_article;
use foldhash::HashMap;
use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

/// A module.
#[deprecated(note = "use `project::Project`, which checks whole modules")]
pub struct Module<'a> {
    /// The indexes of its files.
    pub files: Vec<&'a FileIndex>,
    /// Whether all definitions are known, so that a symbol without a definition is missing.
    pub is_complete: bool,
    /// The symbols by address.
    symbols: HashMap<&'a str, Defined<'a>>,
    /// The definitions that conflict with an earlier one, with the indexes of their files.
    duplicates: Vec<(usize, &'a Definition)>,
}

/// Function that returns the module in a directory, whose path is relative to the calling module.
pub type LocalModules<'a> = &'a dyn Fn(&str) -> Option<&'a Module<'a>>;

/// A symbol of a module, with all definitions that apply to it.
#[derive(Debug)]
pub struct Defined<'a> {
    /// The index of the file with the first definition.
    pub file: usize,
    /// The first definition.
    pub first: &'a Definition,
    /// The definitions in override files.
    overrides: Vec<&'a Definition>,
    variable: Variable,
    /// The directory of the child module, if the symbol is a call of a local module.
    path: Option<&'a str>,
}

impl fmt::Debug for Module<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Module").field("files", &self.files).finish_non_exhaustive()
    }
}

impl<'a> Module<'a> {
    /// Creates a module from the indexes of its files.
    ///
    /// Always pass the files in the same order, such as sorted by path: of two conflicting
    /// definitions, the second is reported.
    pub fn new(files: impl IntoIterator<Item = &'a FileIndex>) -> Self {
        let files: Vec<_> = files.into_iter().collect();
        let model = build_model(&files);
        let definitions = DefinitionLookup::new(&files);

        let mut symbols = HashMap::default();
        for declaration in &model.declarations {
            if declaration.first_of_address == declaration.id
                && let Some(symbol) = Defined::new(declaration, &definitions)
            {
                symbols.insert(&*symbol.first.symbol.address, symbol);
            }
        }

        let mut duplicates = Vec::new();
        for duplicate in model.duplicates() {
            if let Some(definition) =
                definitions.get(&duplicate.symbol, duplicate.file, duplicate.span)
            {
                duplicates.push((duplicate.file.index(), definition));
            }
        }

        let is_complete =
            model.is_complete && build_references(&files).fragment_evidence(&model).is_none();
        Self { files, is_complete, symbols, duplicates }
    }

    /// Returns the symbol with this address.
    pub fn symbol(&self, address: &str) -> Option<&Defined<'a>> {
        self.symbols.get(address)
    }

    /// Returns the symbols of a kind, in no particular order.
    pub fn symbols(&self, kind: SymbolKind) -> impl Iterator<Item = &Defined<'a>> {
        self.symbols.values().filter(move |symbol| symbol.first.symbol.kind == kind)
    }

    /// Returns all references, with the indexes of their files.
    pub fn references(&self) -> impl Iterator<Item = (usize, &'a Reference)> {
        self.files.iter().enumerate().flat_map(|(index, file)| {
            file.references.iter().map(move |reference| (index, reference))
        })
    }

    /// Returns all calls of modules, with the indexes of their files.
    pub fn calls(&self) -> impl Iterator<Item = (usize, &'a Call)> {
        self.files.iter().enumerate().flat_map(|(index, file)| {
            file.definitions.iter().filter_map(as_call).map(move |call| (index, call))
        })
    }

    /// Returns the definitions that conflict with an earlier one, with the indexes of their files.
    pub fn duplicates(&self) -> impl Iterator<Item = (usize, &'a Definition, &Defined<'a>)> {
        self.duplicates.iter().filter_map(|&(file, duplicate)| {
            let symbol = self.symbol(&duplicate.symbol.address)?;
            Some((file, duplicate, symbol))
        })
    }

    /// Returns the model, which is incomplete if this view was marked as such.
    fn to_model(&self) -> model::Module {
        let mut model = build_model(&self.files);
        model.is_complete = self.is_complete;
        model
    }

    /// Runs a pass on the model behind this view.
    pub(crate) fn run(
        &self,
        pass: &ModulePass,
        local: LocalModules<'_>,
        texts: Texts<'_>,
        options: LintOptions<'_>,
    ) -> Vec<FileDiagnostic> {
        let queries = ViewQueries { references: build_references(&self.files), local, texts };
        let model = self.to_model();
        let context = ModuleContext::new(&model, &queries, options);
        (pass.0)(&context);

        context
            .into_diagnostics()
            .into_iter()
            .filter(|finding| !finding.diagnostic.is_superseded())
            .map(Into::into)
            .collect()
    }

    /// Reports the [`FileIndex::comparisons`] of collections. A view has no syntax for the lint's pass.
    pub(super) fn empty_comparisons(&self) -> Vec<FileDiagnostic> {
        let mut diagnostics = Vec::new();
        for (file, index) in self.files.iter().enumerate() {
            for comparison in &index.comparisons {
                let Some(symbol) = self.symbol(&comparison.variable) else { continue };
                let Some(collection) = symbol.variable.collection else { continue };

                let empty = if collection == "map" { "{}" } else { "[]" };
                let diagnostic = empty_collection_comparison::never_equal(
                    comparison.operand,
                    &with_article(collection),
                    comparison.literal,
                    empty,
                    true,
                );
                diagnostics.push(FileDiagnostic { file, diagnostic });
            }
        }
        diagnostics
    }
}

impl<'a> Defined<'a> {
    /// Creates the view of the first declaration of a symbol.
    fn new(declaration: &Declaration, definitions: &DefinitionLookup<'a>) -> Option<Self> {
        let symbol = &declaration.symbol;
        let first = definitions.get(symbol, declaration.file, declaration.span)?;
        let overrides = declaration
            .overrides
            .iter()
            .filter_map(|block| definitions.get(symbol, block.file, block.span))
            .collect();

        let variable = declaration.variable().unwrap_or_default();
        let mut defined =
            Self { file: declaration.file.index(), first, overrides, variable, path: None };

        // An override can replace the source. The model knows which source applies.
        if let Some(source) = declaration.source() {
            let path = defined.calls().filter_map(Call::path).find(|path| **path == *source.text);
            defined.path = path;
        }
        Some(defined)
    }

    /// Returns the properties of a variable.
    pub fn variable(&self) -> Variable {
        self.variable
    }

    /// Returns the calls of a module: the first, and those in override files.
    pub fn calls(&self) -> impl Iterator<Item = &'a Call> {
        [self.first].into_iter().chain(self.overrides.iter().copied()).filter_map(as_call)
    }

    /// Returns the relative path of the directory of a called local module.
    pub fn path(&self) -> Option<&'a str> {
        self.path
    }
}

/// The public definitions of a module, by the properties that they share with the declarations of the model.
struct DefinitionLookup<'a>(HashMap<(usize, Span, &'a Symbol), &'a Definition>);

impl<'a> DefinitionLookup<'a> {
    fn new(files: &[&'a FileIndex]) -> Self {
        let mut definitions = HashMap::default();
        for (index, file) in files.iter().enumerate() {
            for definition in &file.definitions {
                definitions.insert((index, definition.span, &definition.symbol), definition);
            }
        }
        Self(definitions)
    }

    /// Returns the definition of `symbol` that has this `span` in a `file`.
    fn get(&self, symbol: &Symbol, file: FileId, span: Span) -> Option<&'a Definition> {
        self.0.get(&(file.index(), span, symbol)).copied()
    }
}

/// What the arguments of [`super::checks::Check::Module`] can tell a pass.
struct ViewQueries<'a, 'l> {
    references: ModuleReferences,
    local: LocalModules<'l>,
    texts: Texts<'a>,
}

impl ModuleQueries for ViewQueries<'_, '_> {
    fn references(&self) -> &ModuleReferences {
        &self.references
    }

    fn child_module_of(&self, call: &Declaration) -> Option<Arc<model::Module>> {
        let path = call.source()?.local_path()?;
        let child = (self.local)(&path)?;
        Some(Arc::new(child.to_model()))
    }

    fn text(&self, file: FileId) -> Arc<str> {
        self.as_related_file(file).text.as_str().into()
    }

    fn as_related_file(&self, file: FileId) -> Arc<RelatedFile> {
        (self.texts)(file.index())
    }

    fn severity_at(&self, _: FileId, _: Span) -> Severity {
        Severity::Error
    }

    fn has_analysis(&self) -> bool {
        false
    }

    fn analysis(&self) -> &ModuleAnalysis<'_> {
        unreachable!("a view has no syntax, so it only runs the passes of `WITH_MODULE_CHECK`")
    }
}

/// Returns all names in a file that define or refer to a symbol. Configurations of providers are not
/// included.
///
/// The owner of an output or variable of a called module is the name of the call.
#[deprecated(note = "use `project::Project`, which finds symbols across files")]
pub fn occurrences(index: &FileIndex) -> Vec<Occurrence> {
    editor::occurrences(&index.to_file(), &index.to_references(), &build_model(&[]))
}

fn build_model(files: &[&FileIndex]) -> model::Module {
    let files = files.iter().map(|file| file.to_file()).collect();
    model::Module::new(PathBuf::new(), files, Vec::new())
}

fn build_references(files: &[&FileIndex]) -> ModuleReferences {
    ModuleReferences::new(files.iter().map(|file| Arc::new(file.to_references())).collect())
}

fn as_call(definition: &Definition) -> Option<&Call> {
    match &definition.details {
        Details::Call(call) => Some(call),
        _ => None,
    }
}
