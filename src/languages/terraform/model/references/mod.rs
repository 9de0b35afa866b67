//! The references in the expressions of a module, such as `var.region` or `module.network.id`.
//!
//! `collector` walks the blocks of a file, and `expression` finds the references in each value.

mod calls;
mod collector;
mod elements;
mod expression;
mod test_files;
mod traversal;
mod uses;

pub(crate) use uses::{CallSelector, CallUse};

use super::{Declaration, Module, Place, Reference, SymbolKind, Usage};
use crate::db::{Derived, Files, ParsedFile};
use crate::id::{FileId, Id};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Document;
use collector::ReferenceCollector;
use std::path::Path;
use std::sync::{Arc, OnceLock};
use uses::{RunWithModule, SymbolMention};

/// The references in one file.
#[derive(Default, Debug)]
pub(crate) struct FileReferences {
    pub(crate) references: Vec<Reference>,
    /// The uses of the values of module calls.
    pub(crate) call_uses: Vec<CallUse>,
    /// The names of symbols that occur in addresses and tests, but are not references into this module.
    pub(crate) mentions: Vec<SymbolMention>,
    /// The spans of the addresses in `moved` blocks.
    pub(crate) moved_addresses: Vec<Span>,
    /// The spans of the addresses in `removed` blocks.
    pub(crate) removed_addresses: Vec<Span>,
    /// The `run` blocks that have a `module` block.
    pub(crate) runs: Vec<RunWithModule>,
    /// The spans of the values whose references are unknown, because hcl-edit rejects them.
    pub(crate) unparsed_values: Vec<Span>,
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
    /// Reads a document. The name of the file at `path` determines its [`Role`].
    pub(crate) fn new(document: Option<Document<'_>>, path: &Path) -> Self {
        let Some(document) = document else { return Self::default() };

        match Role::of_file(path) {
            Role::Values => Self::default(),
            role => ReferenceCollector::collect(document, role),
        }
    }
}

/// The references in all files of a module.
pub(crate) struct ModuleReferences {
    /// In the order of [`Module::files`].
    pub(crate) files: Vec<Arc<FileReferences>>,
    /// The file and the position of each reference whose symbol is not in the module. Several checks need them.
    unresolved: OnceLock<Vec<(FileId, usize)>>,
}

/// A reference to an output of a child module.
pub(crate) struct RequiredOutput<'a> {
    pub(crate) file: FileId,
    /// The name of the call.
    pub(crate) call: &'a str,
    pub(crate) output: &'a Place,
    /// Whether it is in `depends_on`, where Terraform accepts an output that does not exist.
    pub(crate) is_dependency: bool,
}

impl ModuleReferences {
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Self {
        Self::new(module.files.iter().map(|file| file.references(files)).collect())
    }

    pub(crate) const fn new(files: Vec<Arc<FileReferences>>) -> Self {
        Self { files, unresolved: OnceLock::new() }
    }

    /// Returns all references, each with the index of its file.
    pub(crate) fn all(&self) -> impl Iterator<Item = (FileId, &Reference)> {
        FileId::enumerate(&self.files).flat_map(|(file_id, file)| {
            file.references.iter().map(move |reference| (file_id, reference))
        })
    }

    /// Returns all uses of the values of module calls, each with the index of its file.
    pub(crate) fn call_uses(&self) -> impl Iterator<Item = (FileId, &CallUse)> {
        FileId::enumerate(&self.files).flat_map(|(file_id, file)| {
            file.call_uses.iter().map(move |call_use| (file_id, call_use))
        })
    }

    /// Returns the references to symbols that are not defined. `module` is the module that has these references.
    pub(crate) fn undefined_references<'a>(
        &'a self,
        module: &'a Module,
    ) -> impl Iterator<Item = (FileId, &'a Reference)> {
        let test_symbols = module.test_symbols();
        self.unresolved(module).filter(move |(file, Reference { symbol, usage, .. })| {
            // An address, as in a `moved` block, can name a symbol that no longer exists.
            if *usage == Usage::Address {
                return false;
            }
            // A caller can pass a provider, so `checks::providers` reports the undefined aliases.
            if symbol.kind == SymbolKind::Provider {
                return false;
            }

            // A test defines variables by setting them, whereas a query has to declare them.
            let file = &module.files[*file];
            let may_be_set = || symbol.kind == SymbolKind::Variable && !file.is_query();
            let is_defined_by_test =
                file.role == Role::Test && (may_be_set() || test_symbols.contains(symbol));
            !is_defined_by_test
        })
    }

    /// Returns the references for which `module` has no declaration.
    fn unresolved(&self, module: &Module) -> impl Iterator<Item = (FileId, &Reference)> + use<'_> {
        let positions = self.unresolved.get_or_init(|| {
            let mut positions = Vec::new();
            for (file_id, file) in FileId::enumerate(&self.files) {
                for (position, reference) in file.references.iter().enumerate() {
                    if module.symbol(&reference.symbol.address).is_none() {
                        positions.push((file_id, position));
                    }
                }
            }
            positions
        });
        positions.iter().map(|&(file, position)| (file, &self.files[file].references[position]))
    }

    /// Returns the outputs that child modules must have.
    pub(crate) fn required_outputs<'a>(
        &'a self,
        module: &'a Module,
    ) -> impl Iterator<Item = RequiredOutput<'a>> {
        self.call_uses().filter_map(|(file, call_use)| {
            // An output in `try` or `can` may be missing, so only `Usage::Value` requires it.
            if !call_use.is_direct || call_use.usage != Usage::Value {
                return None;
            }
            let CallSelector::Name(output) = call_use.output(module)? else { return None };

            Some(RequiredOutput {
                file,
                call: &call_use.call.name,
                output,
                is_dependency: call_use.is_dependency,
            })
        })
    }

    /// Returns the uses of variables, if the module has no `variable`, `terraform` or `provider` block.
    /// This suggests that the directory is a fragment, which another program combines with other files.
    pub(crate) fn fragment_evidence(&self, module: &Module) -> Vec<(FileId, &Reference)> {
        let has_terraform_block =
            module.files.iter().any(|file| !file.terraform_headers.is_empty());
        let is_variable_or_provider = |declaration: &Declaration| {
            matches!(declaration.symbol.kind, SymbolKind::Variable | SymbolKind::Provider)
        };
        if has_terraform_block || module.declarations.iter().any(is_variable_or_provider) {
            return Vec::new();
        }

        let is_variable_use = |(file, reference): &(FileId, &Reference)| {
            reference.symbol.kind == SymbolKind::Variable
                && module.files[*file].role.is_configuration()
        };
        self.all().filter(is_variable_use).collect()
    }
}
