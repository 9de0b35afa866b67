//! The public view of a Terraform module.

use super::file_index::{Call, Definition, Details, FileIndex};
use crate::analysis::LintOptions;
use crate::diagnostic::{FileDiagnostic, RelatedFile, Severity, Texts};
use crate::id::{FileId, Id};
use crate::lints::empty_collection_comparison;
use crate::span::Span;
use crate::symbol::Occurrence;
use crate::terraform::editor;
use crate::terraform::model::{self, Declaration, Reference, References, SymbolKind, Variable};
use crate::terraform::pass::{Analysis, ModuleContext, ModulePass, ModuleQueries};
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
    /// Whether all definitions are known, so that others are missing.
    pub is_complete: bool,
    /// The symbols by address.
    symbols: HashMap<&'a str, Defined<'a>>,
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
    overrides: Vec<&'a Definition>,
    variable: Variable,
    path: Option<&'a str>,
}

impl fmt::Debug for Module<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Module").field("files", &self.files).finish_non_exhaustive()
    }
}

fn to_model(files: &[&FileIndex]) -> model::Module {
    model::Module::new(
        PathBuf::new(),
        files.iter().map(|file| file.to_file()).collect(),
        Vec::new(),
    )
}

fn to_references(files: &[&FileIndex]) -> References {
    References { files: files.iter().map(|file| Arc::new(file.to_references())).collect() }
}

impl<'a> Module<'a> {
    /// Creates a module from the indexes of its files.
    ///
    /// Always pass the files in the same order, such as sorted by path: of two conflicting
    /// definitions, the second is reported.
    pub fn new(files: impl IntoIterator<Item = &'a FileIndex>) -> Self {
        let files: Vec<_> = files.into_iter().collect();
        let model = to_model(&files);
        let by_position: HashMap<_, _> = files
            .iter()
            .enumerate()
            .flat_map(|(index, file)| {
                file.definitions
                    .iter()
                    .map(move |found| ((index, found.span, &found.symbol), found))
            })
            .collect();
        let view = |declaration: &Declaration, file: FileId, span: Span| {
            by_position.get(&(file.index(), span, &declaration.symbol)).copied()
        };
        let defined = |declaration: &Declaration| {
            let first = view(declaration, declaration.file, declaration.span)?;
            let overrides = declaration
                .overrides
                .iter()
                .filter_map(|other| view(declaration, other.file, other.span))
                .collect();
            let variable = declaration.variable().unwrap_or_default();
            let defined =
                Defined { file: declaration.file.index(), first, overrides, variable, path: None };
            let is_source =
                |path: &&str| declaration.source().is_some_and(|source| *source.text == **path);
            let path = defined.calls().filter_map(Call::path).find(is_source);
            Some((&*first.symbol.address, Defined { path, ..defined }))
        };
        let firsts =
            model.declarations.iter().filter(|declaration| declaration.first == declaration.id);
        let symbols = firsts.filter_map(defined).collect();
        let duplicates = model
            .duplicates()
            .filter_map(|again| Some((again.file.index(), view(again, again.file, again.span)?)))
            .collect();
        let is_complete =
            model.is_complete && to_references(&files).sign_of_fragment(&model).is_none();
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
        let files = self.files.iter().enumerate();
        files.flat_map(|(index, file)| {
            file.references.iter().map(move |reference| (index, reference))
        })
    }

    /// Returns all calls of modules, with the indexes of their files.
    pub fn calls(&self) -> impl Iterator<Item = (usize, &'a Call)> {
        let files = self.files.iter().enumerate();
        files.flat_map(|(index, file)| {
            file.definitions.iter().filter_map(call).map(move |call| (index, call))
        })
    }

    /// Returns the definitions that conflict with an earlier one, with the indexes of their files.
    pub fn duplicates(&self) -> impl Iterator<Item = (usize, &'a Definition, &Defined<'a>)> {
        self.duplicates
            .iter()
            .filter_map(|&(file, again)| Some((file, again, self.symbol(&again.symbol.address)?)))
    }

    /// Returns the model, which is incomplete if this view was marked as such.
    fn to_model(&self) -> model::Module {
        let mut model = to_model(&self.files);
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
        let queries = ViewQueries { references: to_references(&self.files), local, texts };
        let model = self.to_model();
        let context = ModuleContext::new(&model, &queries, options);
        (pass.0)(&context);
        let all = context.into_diagnostics().into_iter();
        let shown = all.filter(|found| !found.diagnostic.is_superseded());
        shown.map(Into::into).collect()
    }

    /// Reports the [`FileIndex::comparisons`] of collections. A view has no syntax for the lint's pass.
    pub(super) fn empty_comparisons(&self) -> impl Iterator<Item = FileDiagnostic> {
        let files = self.files.iter().enumerate();
        let comparisons = files
            .flat_map(|(index, file)| file.comparisons.iter().map(move |found| (index, found)));
        comparisons.filter_map(|(file, comparison)| {
            let collection = self.symbol(&comparison.variable)?.variable.collection?;
            let empty = if collection == "map" { "{}" } else { "[]" };
            let diagnostic = empty_collection_comparison::never_equal(
                comparison.operand,
                &with_article(collection),
                comparison.literal,
                empty,
                true,
            );
            Some(FileDiagnostic { file, diagnostic })
        })
    }
}

fn call(definition: &Definition) -> Option<&Call> {
    if let Details::Call(call) = &definition.details { Some(call) } else { None }
}

impl<'a> Defined<'a> {
    /// Returns the properties of a variable.
    pub fn variable(&self) -> Variable {
        self.variable
    }

    /// Returns the calls of a module: the first, and those in override files.
    pub fn calls(&self) -> impl Iterator<Item = &'a Call> {
        [self.first].into_iter().chain(self.overrides.iter().copied()).filter_map(call)
    }

    /// Returns the relative path of the directory of a called local module.
    pub fn path(&self) -> Option<&'a str> {
        self.path
    }
}

/// What the arguments of [`super::checks::Check::Module`] can tell a pass.
struct ViewQueries<'a, 'l> {
    references: References,
    local: LocalModules<'l>,
    texts: Texts<'a>,
}

impl ModuleQueries for ViewQueries<'_, '_> {
    fn references(&self) -> &References {
        &self.references
    }

    fn called(&self, call: &Declaration) -> Option<Arc<model::Module>> {
        Some(Arc::new((self.local)(&call.source()?.local_path()?)?.to_model()))
    }

    fn text(&self, file: FileId) -> Arc<str> {
        self.related(file).text.as_str().into()
    }

    fn related(&self, file: FileId) -> Arc<RelatedFile> {
        (self.texts)(file.index())
    }

    fn severity_at(&self, _: FileId, _: Span) -> Severity {
        Severity::Error
    }

    fn analysis(&self) -> &Analysis<'_> {
        unreachable!("a view has no syntax, so it only runs the passes of `WITH_MODULE_CHECK`")
    }
}

/// Returns all names in a file that define or refer to a symbol. Configurations of providers are not
/// included.
///
/// The owner of an output or variable of a called module is the name of the call.
#[deprecated(note = "use `project::Project`, which finds symbols across files")]
pub fn occurrences(index: &FileIndex) -> Vec<Occurrence> {
    editor::occurrences(&index.to_file(), &index.to_references(), &to_model(&[]))
}
