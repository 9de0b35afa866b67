//! A module: the files of a directory, and the symbols that they declare together.

mod build;
mod declaration;

pub(crate) use declaration::{Declaration, ToolFlavor};

use super::{
    ModuleFile, ModuleGap, ModuleRequirements, ReferencedAddress, Symbol, SymbolKind,
    WrittenDefinition,
};
use crate::db::Files;
use crate::id::{DeclarationId, FileId, Id};
use crate::source::file_types::Role;
use foldhash::{HashMap, HashSet};
use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::path::PathBuf;
use std::sync::Arc;

/// The declarations of all files in a directory, with override files applied.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Module {
    pub(crate) directory: PathBuf,
    /// The files in the order of their paths, then the tests in `tests`, then the files that Terragrunt adds.
    pub(crate) files: Vec<ModuleFile>,
    /// The definitions outside of tests. An override is merged into the declaration that it changes.
    pub(crate) declarations: Vec<Declaration>,
    pub(crate) requirements: Arc<ModuleRequirements>,
    /// The parts that cannot be read.
    pub(crate) gaps: Vec<ModuleGap>,
    /// The gaps that stand for missing files, without those of broken files.
    pub(crate) missing_files: Vec<ModuleGap>,
    /// Whether all definitions are known, so that any other name is undefined.
    pub(crate) is_complete: bool,
    /// Whether it is standard input without a path, so that most names are defined elsewhere.
    pub(crate) is_excerpt: bool,
    /// Whether Terragrunt is known to run it.
    pub(crate) is_deployed: bool,
    /// The directories of the child modules in which a Terragrunt unit adds or replaces code.
    pub(crate) changed_children: Vec<PathBuf>,
    /// Whether its calls lead into the directories of the source map. Only one further check of the module does that,
    /// so that no fix and no other module relies on a checkout that may differ from the pinned version.
    pub(crate) uses_source_map: bool,
    /// Whether an override file is broken, so that it may change any declaration.
    pub(super) has_broken_override: bool,
    /// The computed sources that may be local, by the addresses of their calls. Parts of a source can be unknown.
    pub(super) computed_sources: BTreeMap<String, String>,
    /// The id of the first declaration of each address.
    ids: HashMap<AddressKey, DeclarationId>,
}

impl Module {
    /// Returns the first declaration of `address`, such as `var.region`.
    pub(crate) fn symbol(&self, address: &str) -> Option<&Declaration> {
        Some(&self.declarations[*self.ids.get(address.as_bytes())?])
    }

    /// Returns the declaration that a reference names.
    pub(crate) fn referenced(&self, address: ReferencedAddress<'_>) -> Option<&Declaration> {
        address.with_names(|names| self.find_by_names(address.kind, names))
    }

    /// Like [`Self::symbol`], for an address in parts: `["region"]`, or `["aws_vpc", "main"]` for a resource.
    pub(crate) fn find_by_names(&self, kind: SymbolKind, names: &[&str]) -> Option<&Declaration> {
        let id = Symbol::with_address(kind, names, |address| self.ids.get(address))?;

        // Resources have no prefix, so `var.a` is also the address of a resource of the type `var`.
        let declaration = &self.declarations[*id];
        if declaration.symbol.kind == kind { Some(declaration) } else { None }
    }

    /// Returns the first declaration of each symbol of a kind.
    pub(crate) fn symbols(&self, kind: SymbolKind) -> impl Iterator<Item = &Declaration> {
        self.declarations.iter().filter(move |declaration| {
            declaration.symbol.kind == kind && declaration.first_of_address == declaration.id
        })
    }

    /// Returns the variables without a default.
    pub(crate) fn required_variables(&self) -> impl Iterator<Item = &Declaration> {
        self.symbols(SymbolKind::Variable).filter(|declaration| {
            declaration.variable().is_some_and(|variable| !variable.has_default)
        })
    }

    /// Returns the definitions in all files as they are written, each with the index of its file.
    pub(crate) fn definitions(&self) -> impl Iterator<Item = (FileId, &WrittenDefinition)> {
        FileId::enumerate(&self.files).flat_map(|(file_id, file)| {
            file.definitions.iter().map(move |definition| (file_id, &**definition))
        })
    }

    /// Returns the symbols that are defined in tests.
    pub(super) fn test_symbols(&self) -> HashSet<&Symbol> {
        self.files
            .iter()
            .filter(|file| file.role == Role::Test)
            .flat_map(|file| &file.definitions)
            .map(|definition| &definition.symbol)
            .collect()
    }

    pub(crate) fn file_ids(&self) -> impl Iterator<Item = FileId> + Clone + use<> {
        FileId::all(self.files.len())
    }

    /// Returns the files that are neither tests nor variable files, with their indexes.
    pub(crate) fn configuration_files(&self) -> impl Iterator<Item = (FileId, &ModuleFile)> {
        FileId::enumerate(&self.files).filter(|(_, file)| file.role.is_configuration())
    }

    /// Checks whether the `*.tf` files only contain `terraform` blocks. Such a directory is usually copied over the
    /// real module, so the variable files in it are for that module.
    pub(crate) fn has_only_settings(&self) -> bool {
        let files = || self.configuration_files().map(|(_, file)| file);
        self.declarations.is_empty()
            && files().any(|file| !file.terraform_headers.is_empty())
            && files().all(|file| {
                !file.has_other_blocks && file.check_block_labels.is_empty() && !file.is_broken()
            })
    }

    /// Checks whether the module has a `backend` or `cloud` block, which only a root module has.
    pub(crate) fn has_backend(&self) -> bool {
        self.files.iter().any(|file| file.backend.is_some())
    }

    /// Checks whether the module has a `provider` block of its own.
    pub(crate) fn has_provider_block(&self) -> bool {
        self.declarations
            .iter()
            .filter_map(|declaration| declaration.provider())
            .any(|provider| !provider.is_passed_by_caller)
    }

    /// Checks whether the module has more than overrides, variable files and tests.
    pub(crate) fn has_primary_file(&self) -> bool {
        self.files.iter().any(ModuleFile::is_primary)
    }

    pub(crate) fn has_variables(&self) -> bool {
        self.symbols(SymbolKind::Variable).next().is_some()
    }

    pub(crate) fn has_tofu_files(&self) -> bool {
        self.files.iter().any(|file| file.role == Role::OpenTofu)
    }

    /// Frees the syntax, the references and the types of the module.
    pub(crate) fn release(&self, files: Files<'_>) {
        files.release(&self.directory);
        for file in self.files.iter().filter(|file| file.is_own()) {
            files.release(&file.path);
        }
    }
}

/// A definition as the key of a map, compared by its address. This saves a copy of the address.
#[derive(Clone)]
struct AddressKey {
    definition: Arc<WrittenDefinition>,
}

impl AddressKey {
    fn as_bytes(&self) -> &[u8] {
        self.definition.symbol.address.as_bytes()
    }
}

impl Borrow<[u8]> for AddressKey {
    fn borrow(&self) -> &[u8] {
        self.as_bytes()
    }
}

impl Hash for AddressKey {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.as_bytes().hash(state);
    }
}

impl PartialEq for AddressKey {
    fn eq(&self, other: &Self) -> bool {
        self.as_bytes() == other.as_bytes()
    }
}

impl Eq for AddressKey {}
