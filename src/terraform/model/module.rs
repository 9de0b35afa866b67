//! A module: the files of a directory, and the symbols that they declare together.

use super::Place;
use super::calls::CallBlock;
use super::{
    Definition, Details, Gap, ModuleFile, ModuleSource, Requirements, Role, Symbol, SymbolKind,
    gaps, module_paths,
};
use crate::db::{Derived, Files, Listing, Storage};
use crate::diagnostic::omission::GapReason;
use crate::id::{DeclarationId, FileId, Id};
use crate::span::Span;
use crate::syntax::document::NodeId;
use crate::terraform::purpose::Purpose;
use crate::types::is_gap;
use foldhash::{HashMap, HashMapExt, HashSet};
use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The declarations of all files in a directory, with override files applied.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Module {
    pub(crate) directory: PathBuf,
    /// The files in the order of their paths, then the tests in `tests`, then those that Terragrunt adds.
    pub(crate) files: Vec<ModuleFile>,
    /// The definitions outside of tests. An override is merged into the declaration that it changes.
    pub(crate) declarations: Vec<Declaration>,
    pub(crate) requirements: Arc<Requirements>,
    /// The parts that cannot be read.
    pub(crate) gaps: Vec<Gap>,
    /// Whether all definitions are known, so that any other name is undefined.
    pub(crate) is_complete: bool,
    /// Whether it is standard input without a path, so that most names are defined elsewhere.
    pub(crate) is_excerpt: bool,
    /// Whether Terragrunt is known to run it.
    pub(crate) is_deployed: bool,
    /// Whether an override file is broken, so that it may change any declaration.
    pub(super) has_broken_override: bool,
    /// The computed sources that may be local, by the addresses of their calls. They can have gaps.
    pub(super) computed_sources: BTreeMap<String, String>,
    /// The id of the first declaration of each address.
    ids: HashMap<ByAddress, DeclarationId>,
}

/// A definition, with what override files change in it.
#[derive(Clone)]
pub(crate) struct Declaration {
    /// Its index in [`Module::declarations`].
    pub(crate) id: DeclarationId,
    /// The index of its file.
    pub(crate) file: FileId,
    /// Its spans refer to `file`, except in details that come from an override file.
    definition: Arc<Definition>,
    pub(crate) overrides: Vec<Override>,
    /// The id of the first declaration of the address, which may be this one.
    pub(crate) first: DeclarationId,
    /// On the first declaration of an address, the ids of the others. They are duplicates, or take its
    /// place for OpenTofu or in a Terragrunt unit.
    pub(crate) alternatives: Vec<DeclarationId>,
}

/// A definition in an override file.
#[derive(Clone)]
pub(crate) struct Override {
    pub(crate) file: FileId,
    pub(crate) node: Option<NodeId>,
    /// The span of the whole block or attribute.
    pub(crate) span: Span,
}

/// The program that reads a module.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Flavor {
    Terraform,
    OpenTofu,
}

impl Flavor {
    /// Returns the program whose view of the module applies to `file`. If both programs read the file, this
    /// is OpenTofu: their views only differ if there are `*.tofu` files, and then OpenTofu is certainly used.
    pub(crate) fn of(file: &ModuleFile) -> Self {
        if file.is_replaced { Self::Terraform } else { Self::OpenTofu }
    }

    fn reads(self, file: &ModuleFile) -> bool {
        match self {
            Self::Terraform => file.role != Role::OpenTofu,
            Self::OpenTofu => !file.is_replaced,
        }
    }
}

impl Deref for Declaration {
    type Target = Definition;

    fn deref(&self) -> &Definition {
        &self.definition
    }
}

/// A definition as the key of a map, which saves a copy of its address.
#[derive(Clone)]
struct ByAddress(Arc<Definition>);

impl Borrow<[u8]> for ByAddress {
    fn borrow(&self) -> &[u8] {
        self.0.symbol.address.as_bytes()
    }
}

impl Hash for ByAddress {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.symbol.address.as_bytes().hash(state);
    }
}

impl PartialEq for ByAddress {
    fn eq(&self, other: &Self) -> bool {
        self.0.symbol.address == other.0.symbol.address
    }
}

impl Eq for ByAddress {}

impl Derived for Module {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_excerpt = files.storage() == Storage::Excerpt;
        let gaps = if is_excerpt {
            vec![Gap::unknown(GapReason::StandardInput)]
        } else if files.get::<Listing>(directory).is_unreadable {
            vec![Gap::unknown(GapReason::UnreadableDirectory)]
        } else {
            gaps::missing_files(directory, files)
        };

        let read = |path: PathBuf| {
            let contents = files.get(&path);
            ModuleFile::own(path, contents)
        };
        let own_files = module_paths(directory, files).into_iter().map(read).collect();
        let module = Self { is_excerpt, ..Self::new(directory.to_owned(), own_files, gaps) };
        let computed = module.compute_sources(files);
        module.with_sources(computed)
    }
}

impl Module {
    /// Combines `files` into a module. `gaps` are its missing files; those for broken files are added.
    pub(crate) fn new(directory: PathBuf, mut files: Vec<ModuleFile>, gaps: Vec<Gap>) -> Self {
        mark_replaced(&mut files);

        let count = files.iter().map(|file| file.definitions.len()).sum();
        let mut module = Self {
            directory,
            declarations: Vec::with_capacity(count),
            requirements: Arc::new(Requirements::new(&files)),
            gaps: Vec::new(),
            // If there are only overrides, values or tests, the definitions must be somewhere else.
            is_complete: files
                .iter()
                .any(|file| file.role.is_configuration() && file.role != Role::Override),
            is_excerpt: false,
            is_deployed: false,
            has_broken_override: files
                .iter()
                .any(|file| file.role == Role::Override && file.is_broken()),
            computed_sources: BTreeMap::new(),
            ids: HashMap::with_capacity(count),
            files: Vec::new(),
        };

        // `missing_files` relies on the gaps of broken files being last.
        for gap in gaps.into_iter().chain(files.iter().filter_map(ModuleFile::gap)) {
            module.add_gap(gap);
        }

        for (index, file) in FileId::enumerate(&files) {
            if matches!(file.role, Role::Terraform | Role::OpenTofu) {
                for definition in &file.definitions {
                    module.declare(index, definition);
                }
            }
        }

        // An override can change a declaration in any other file, so overrides are applied last.
        for (index, file) in FileId::enumerate(&files) {
            if file.role == Role::Override {
                for definition in &file.definitions {
                    module.apply_override(index, definition);
                }
            }
        }

        module.files = files;
        module
    }

    /// Returns the gaps that stand for missing files, without the gaps of broken files.
    pub(crate) fn missing_files(&self) -> &[Gap] {
        let broken_count = self.files.iter().filter_map(ModuleFile::gap).count();
        &self.gaps[..self.gaps.len() - broken_count]
    }

    /// Returns a module with the same directory and missing files that consists of `files`.
    pub(crate) fn with_files(&self, files: Vec<ModuleFile>) -> Self {
        Self {
            is_excerpt: self.is_excerpt,
            ..Self::new(self.directory.clone(), files, self.missing_files().to_vec())
        }
        .with_sources(self.computed_sources.clone())
    }

    /// Gives the calls those of their `computed_sources` that are wholly known.
    fn with_sources(mut self, computed_sources: BTreeMap<String, String>) -> Self {
        for (address, text) in computed_sources.iter().filter(|(_, text)| !text.contains(is_gap)) {
            let Some(id) = self.ids.get(address.as_bytes()) else { continue };
            let definition = Arc::make_mut(&mut self.declarations[*id].definition);
            if let Details::Call(call) = &mut definition.details {
                call.source = Some(ModuleSource::new(Place {
                    name: text.as_str().into(),
                    span: definition.header,
                }));
            }
        }
        Self { computed_sources, ..self }
    }

    /// Adds a gap, which makes the module incomplete unless it is doubtful.
    pub(crate) fn add_gap(&mut self, gap: Gap) {
        self.is_complete &= gap.is_doubtful();
        self.gaps.push(gap);
    }

    fn declare(&mut self, file: FileId, definition: &Arc<Definition>) {
        let id = DeclarationId::new(self.declarations.len());
        let first_id = *self.ids.entry(ByAddress(Arc::clone(definition))).or_insert(id);
        self.declarations.push(Declaration {
            id,
            file,
            definition: Arc::clone(definition),
            overrides: Vec::new(),
            first: first_id,
            alternatives: Vec::new(),
        });
        if first_id == id {
            return;
        }

        // Lookups return the first declaration, so it must only require what all alternatives require. For
        // example, a variable is optional if any of its declarations has a default.
        let first = &mut self.declarations[first_id];
        first.alternatives.push(id);
        match (&mut Arc::make_mut(&mut first.definition).details, &definition.details) {
            (Details::Variable(variable), Details::Variable(other)) => variable.combine(*other),
            (Details::Call(call), Details::Call(other)) => {
                // The source is only known if the calls agree on it.
                call.source.take_if(|source| {
                    other.source.as_ref().is_none_or(|other| other.text != source.text)
                });
            }
            _ => {}
        }
    }

    /// Merges a definition from an override file into its declaration, or declares it if there is none.
    fn apply_override(&mut self, file: FileId, definition: &Arc<Definition>) {
        let Some(first) = self.symbol(&definition.symbol.address) else {
            return self.declare(file, definition);
        };

        // A valid module has at most two declarations of an address: one for Terraform and one for OpenTofu.
        let ids = [Some(first.id), first.alternatives.first().copied()];
        for id in ids.into_iter().flatten() {
            let declaration = &mut self.declarations[id];
            Arc::make_mut(&mut declaration.definition).apply_override(definition);
            declaration.overrides.push(Override {
                file,
                node: definition.node,
                span: definition.span,
            });
        }
    }

    /// Returns the first declaration of `address`, such as `var.region`.
    pub(crate) fn symbol(&self, address: &str) -> Option<&Declaration> {
        Some(&self.declarations[*self.ids.get(address.as_bytes())?])
    }

    /// Like [`Self::symbol`], for an address in parts: `["region"]`, or `["aws_vpc", "main"]` for a resource.
    pub(crate) fn named(&self, kind: SymbolKind, names: &[&str]) -> Option<&Declaration> {
        let id = Symbol::with_address(kind, names, |address| self.ids.get(address))?;

        // Resources have no prefix, so `var.a` is also the address of a resource of the type `var`.
        let found = &self.declarations[*id];
        (found.symbol.kind == kind).then_some(found)
    }

    /// Returns the first declaration of each symbol of a kind.
    pub(crate) fn symbols(&self, kind: SymbolKind) -> impl Iterator<Item = &Declaration> {
        self.declarations
            .iter()
            .filter(move |found| found.symbol.kind == kind && found.first == found.id)
    }

    /// Returns the declaration that `flavor` reads among `first` and its alternatives, or `None` if it
    /// reads none or several.
    pub(crate) fn resolve<'a>(
        &'a self,
        first: &'a Declaration,
        flavor: Flavor,
    ) -> Option<&'a Declaration> {
        if first.alternatives.is_empty() {
            return Some(first);
        }

        let ids = [&first.id].into_iter().chain(&first.alternatives);
        let mut candidates = ids
            .map(|id| &self.declarations[*id])
            .filter(|declaration| flavor.reads(&self.files[declaration.file]));
        match (candidates.next(), candidates.next()) {
            (Some(only), None) => Some(only),
            _ => None,
        }
    }

    /// Checks whether a declaration comes from an override file, and so found nothing to override.
    pub(crate) fn lacks_base(&self, declaration: &Declaration) -> bool {
        self.files[declaration.file].role == Role::Override
    }

    /// Checks whether all of a declaration is known: it has a base, and no syntax error can hide part of it.
    pub(crate) fn is_reliable(&self, declaration: &Declaration) -> bool {
        !self.lacks_base(declaration)
            && !self.files[declaration.file].is_broken()
            && !self.has_broken_override
    }

    pub(crate) fn file_ids(&self) -> impl Iterator<Item = FileId> + Clone + use<> {
        FileId::all(self.files.len())
    }

    /// Returns the files that are neither tests nor values, with their indexes.
    pub(crate) fn configuration(&self) -> impl Iterator<Item = (FileId, &ModuleFile)> {
        FileId::enumerate(&self.files).filter(|(_, file)| file.role.is_configuration())
    }

    /// Returns the definitions in all files as they are written, each with the index of its file.
    pub(crate) fn definitions(&self) -> impl Iterator<Item = (FileId, &Definition)> {
        let files = FileId::enumerate(&self.files);
        files.flat_map(|(index, file)| {
            file.definitions.iter().map(move |definition| (index, &**definition))
        })
    }

    /// Returns the `module` blocks in all files.
    pub(crate) fn call_blocks(&self) -> impl Iterator<Item = CallBlock<'_>> {
        self.definitions().filter_map(|(file, definition)| {
            let call = definition.call()?;
            let merged = self.symbol(&definition.symbol.address)?;
            Some(CallBlock { file, call, merged })
        })
    }

    /// Returns the declarations that conflict with the first one of their address.
    pub(crate) fn duplicates(&self) -> impl Iterator<Item = &Declaration> {
        self.declarations.iter().filter(|declaration| self.is_duplicate(declaration))
    }

    fn is_duplicate(&self, declaration: &Declaration) -> bool {
        let first = &self.declarations[declaration.first];
        if declaration.id == first.id
            || !self.can_conflict(first)
            || !self.can_conflict(declaration)
        {
            return false;
        }

        // A broken file can be a template that only contains the first definition under a condition.
        first.file == declaration.file || !self.files[first.file].is_broken()
    }

    /// Checks whether a second declaration of the same address would be an error.
    fn can_conflict(&self, declaration: &Declaration) -> bool {
        let file = &self.files[declaration.file];
        file.is_own()
            && !file.is_replaced
            && declaration.provider().is_none_or(|provider| !provider.is_passed)
    }

    /// Returns what one of its `*.tfvars` files is for.
    pub(crate) fn purpose_of(&self, file: &ModuleFile) -> Purpose {
        let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
        Purpose::of(&file.path, &names, self)
    }

    /// Checks whether it has a block that only a root module has.
    pub(crate) fn has_backend(&self) -> bool {
        self.files.iter().any(|file| file.backend.is_some())
    }

    /// Checks whether it has a `provider` block of its own.
    pub(crate) fn configures_provider(&self) -> bool {
        let mut providers =
            self.declarations.iter().filter_map(|declaration| declaration.provider());
        providers.any(|block| !block.is_passed)
    }

    /// Checks whether it has more than overrides, values and tests.
    pub(crate) fn has_primary_file(&self) -> bool {
        self.files.iter().any(ModuleFile::is_primary)
    }

    /// Returns the variables without a default.
    pub(crate) fn required_variables(&self) -> impl Iterator<Item = &Declaration> {
        let variables = self.symbols(SymbolKind::Variable);
        variables.filter(|declaration| declaration.variable().is_some_and(|own| !own.has_default))
    }

    pub(crate) fn has_variables(&self) -> bool {
        self.symbols(SymbolKind::Variable).next().is_some()
    }

    pub(crate) fn has_tofu_files(&self) -> bool {
        self.files.iter().any(|file| file.role == Role::OpenTofu)
    }

    /// Returns the symbols that are defined in tests.
    pub(super) fn test_symbols(&self) -> HashSet<&Symbol> {
        let tests = self.files.iter().filter(|file| file.role == Role::Test);
        tests.flat_map(|file| &file.definitions).map(|definition| &definition.symbol).collect()
    }

    /// Frees the syntax, the references and the types of the module.
    pub(crate) fn release(&self, files: Files<'_>) {
        files.release(&self.directory);
        for file in self.files.iter().filter(|file| file.is_own()) {
            files.release(&file.path);
        }
    }
}

/// Marks each `*.tf` file that OpenTofu skips because there is a `*.tofu` file with the same stem.
fn mark_replaced(files: &mut [ModuleFile]) {
    let tofu_files = files.iter().filter(|file| file.role == Role::OpenTofu);
    let stems: HashSet<Box<str>> = tofu_files.map(|file| file.stem.clone()).collect();
    for file in files {
        file.is_replaced = file.role == Role::Terraform && stems.contains(&file.stem);
    }
}
