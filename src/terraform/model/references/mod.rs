//! The references in the expressions of a module, such as `var.region` or `module.network.id`.
//!
//! `collector` walks the blocks of a file, and `expression` finds the references in each value.

mod calls;
mod collector;
mod elements;
mod expression;
mod test_files;
mod uses;

pub(crate) use uses::{CallUse, Selector};

use super::{Declaration, Module, Place, Reference, Role, SymbolKind, Usage};
use crate::db::{Derived, Files, ParsedFile};
use crate::id::{FileId, Id};
use crate::span::Span;
use crate::syntax::document::Document;
use collector::Collector;
use std::path::Path;
use std::sync::Arc;
use uses::{Mention, TestRun};

/// The references in one file.
#[derive(Default, Debug)]
pub(crate) struct FileReferences {
    pub(crate) references: Vec<Reference>,
    pub(crate) call_uses: Vec<CallUse>,
    /// The names of symbols that occur in addresses and tests, but are not references into this module.
    pub(crate) mentions: Vec<Mention>,
    /// The spans of the addresses in `moved` blocks.
    pub(crate) moved: Vec<Span>,
    /// The spans of the addresses in `removed` blocks.
    pub(crate) removed: Vec<Span>,
    pub(crate) runs: Vec<TestRun>,
    /// The spans of the values whose references are unknown, because hcl-edit rejects them.
    pub(crate) unread: Vec<Span>,
}

impl Derived for FileReferences {
    const IS_SHARED: bool = true;

    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::new(files.get::<ParsedFile>(path).document(), path)
    }
}

impl FileReferences {
    /// Reads a document. The name of the file at `path` says what it is for.
    pub(crate) fn new(document: Option<Document<'_>>, path: &Path) -> Self {
        match (document, Role::of_file(path)) {
            (None, _) | (_, Role::Values) => Self::default(),
            (Some(document), role) => Collector::collect(document, role),
        }
    }
}

/// The references in all files of a module.
pub(crate) struct References {
    /// In the order of [`Module::files`].
    pub(crate) files: Vec<Arc<FileReferences>>,
}

/// A reference to an output of a called module.
pub(crate) struct RequiredOutput<'a> {
    pub(crate) file: FileId,
    /// The name of the call.
    pub(crate) call: &'a str,
    pub(crate) output: &'a Place,
    /// Whether it is in `depends_on`, where Terraform accepts an output that does not exist.
    pub(crate) is_dependency: bool,
}

impl References {
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Self {
        Self { files: module.files.iter().map(|file| file.references(files)).collect() }
    }

    /// Returns all references, each with the index of its file.
    pub(crate) fn all(&self) -> impl Iterator<Item = (FileId, &Reference)> {
        let files = FileId::enumerate(&self.files);
        files.flat_map(|(index, file)| {
            file.references.iter().map(move |reference| (index, reference))
        })
    }

    /// Returns all uses of the values of module calls, each with the index of its file.
    pub(crate) fn call_uses(&self) -> impl Iterator<Item = (FileId, &CallUse)> {
        let files = FileId::enumerate(&self.files);
        files.flat_map(|(index, file)| file.call_uses.iter().map(move |used| (index, used)))
    }

    /// Returns the references to symbols that are not defined.
    pub(crate) fn undefined<'a>(
        &'a self,
        module: &'a Module,
    ) -> impl Iterator<Item = (FileId, &'a Reference)> {
        let test_symbols = module.test_symbols();
        self.all().filter(move |(file, Reference { symbol, usage, .. })| {
            // A test defines variables by setting them.
            let is_defined_by_test = || {
                module.files[*file].role == Role::Test
                    && (symbol.kind == SymbolKind::Variable || test_symbols.contains(symbol))
            };

            // An address, as in a `moved` block, can name a symbol that no longer exists.
            *usage != Usage::Address
                && symbol.kind != SymbolKind::Provider
                && module.symbol(&symbol.address).is_none()
                && !is_defined_by_test()
        })
    }

    /// Returns the outputs that called modules must have.
    pub(crate) fn required_outputs<'a>(
        &'a self,
        module: &'a Module,
    ) -> impl Iterator<Item = RequiredOutput<'a>> {
        // An output in `try` or `can` may be missing, so only `Usage::Value` requires it.
        let direct =
            self.call_uses().filter(|(_, used)| used.is_direct && used.usage == Usage::Value);
        direct.filter_map(|(file, used)| match used.output(module)? {
            Selector::Name(output) => Some(RequiredOutput {
                file,
                call: &used.call.name,
                output,
                is_dependency: used.is_dependency,
            }),
            Selector::Element | Selector::Splat => None,
        })
    }

    /// Returns the first use of a variable, if the module has no `variable`, `terraform` or `provider` block.
    /// This suggests that the directory is a fragment, which another program combines with other files.
    pub(crate) fn sign_of_fragment(&self, module: &Module) -> Option<(FileId, &Reference)> {
        let has_terraform_block = module.files.iter().any(|file| !file.settings.is_empty());
        let is_variable_or_provider = |declaration: &Declaration| {
            matches!(declaration.symbol.kind, SymbolKind::Variable | SymbolKind::Provider)
        };
        if has_terraform_block || module.declarations.iter().any(is_variable_or_provider) {
            return None;
        }

        self.all().find(|(file, found)| {
            found.symbol.kind == SymbolKind::Variable && module.files[*file].role.is_configuration()
        })
    }
}
