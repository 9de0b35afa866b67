//! Modules: the files of a directory, and the symbols that they define.

mod absence;

pub(crate) use absence::Absence;

use super::Gap;
use super::connections::{CallUse, Connections, Repetition, Selector};
use super::file_index::{
    Call, Definition, Details, FileIndex, Place, Reference, Symbol, SymbolKind, Usage, Variable,
};
use super::role::Role;
use crate::suggest::{MOST, similar_name};
use foldhash::{HashMap, HashMapExt, HashSet};

/// A module.
#[derive(Debug)]
pub struct Module<'a> {
    /// The indexes of its files.
    pub files: Vec<&'a FileIndex>,
    /// The symbols by address.
    symbols: HashMap<&'a str, Defined<'a>>,
    /// Whether all definitions are known, so that others are missing.
    pub is_complete: bool,
    /// The connections of its files; empty if it was created from the names alone.
    pub(crate) connections: Vec<&'a Connections>,
    /// The number of files at the end that Terragrunt generates.
    pub(super) generated: usize,
    /// The reasons why it is not complete, as far as they are known.
    pub(crate) gaps: Vec<Gap>,
    /// Whether it is one file of a module, so that most names are defined elsewhere.
    pub(crate) is_excerpt: bool,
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
    /// Definitions in override files, which are merged into the first.
    overrides: Vec<&'a Definition>,
    /// Definitions that take its place for OpenTofu or in a Terragrunt unit.
    alternatives: Vec<&'a Definition>,
}

/// A reference to an output of a called module.
pub(crate) struct RequiredOutput<'a> {
    pub(crate) file: usize,
    /// The name of the call.
    pub(crate) call: &'a str,
    pub(crate) output: &'a Place,
    /// Whether it is in `depends_on`, where Terraform accepts an output that does not exist.
    pub(crate) is_dependency: bool,
}

impl<'a> Module<'a> {
    /// Creates a module from the indexes of its files.
    ///
    /// Always pass the files in the same order, such as sorted by path: of two conflicting
    /// definitions, the second is reported.
    pub fn new(files: impl IntoIterator<Item = &'a FileIndex>) -> Self {
        let mut module = Self::assemble(files.into_iter().collect());
        module.is_complete &= module.fragment_reference().is_none();
        module
    }

    /// Creates a module from files that are known to be a whole module.
    pub(super) fn assemble(files: Vec<&'a FileIndex>) -> Self {
        let count = files.iter().map(|file| file.definitions.len()).sum();
        let mut module = Self {
            files,
            symbols: HashMap::with_capacity(count),
            is_complete: true,
            connections: Vec::new(),
            generated: 0,
            gaps: Vec::new(),
            is_excerpt: false,
        };
        for is_override in [false, true] {
            for (file, index) in module.files.iter().enumerate() {
                if (index.role == Role::Override) != is_override || index.role == Role::Test {
                    continue;
                }
                for definition in &index.definitions {
                    let address = &*definition.symbol.address;
                    let known = module.symbols.entry(address);
                    let symbol = known.or_insert(Defined {
                        file,
                        first: definition,
                        overrides: Vec::new(),
                        alternatives: Vec::new(),
                    });
                    if is_override {
                        symbol.overrides.push(definition);
                    } else if symbol.file != file {
                        symbol.alternatives.push(definition);
                    }
                }
            }
        }
        let configuration = || module.files.iter().filter(|file| file.role.is_configuration());
        module.is_complete =
            configuration().next().is_some() && configuration().all(|file| !file.incomplete);
        module
    }

    /// Returns the first use of a variable if there is neither a variable nor a `terraform` or
    /// `provider` block. Such files may be parts of modules that other programs put together.
    pub(crate) fn fragment_reference(&self) -> Option<(usize, &'a Reference)> {
        let is_whole = self.connections.iter().any(|file| !file.settings.is_empty())
            || self
                .symbols(SymbolKind::Variable)
                .chain(self.symbols(SymbolKind::Provider))
                .next()
                .is_some();
        if is_whole {
            return None;
        }
        self.references().find(|(file, found)| {
            found.symbol.kind == SymbolKind::Variable && self.files[*file].role.is_configuration()
        })
    }

    /// Returns the uses of the values of module calls, each with the index of its file and the
    /// selector of its output.
    pub(crate) fn call_uses(&self) -> Vec<(usize, &'a CallUse, Option<&'a Selector>)> {
        let repeated = self.connections.iter().flat_map(|file| &file.repeated);
        let repeated: HashMap<&str, Repetition> =
            repeated.map(|(name, how)| (&**name, *how)).collect();
        let files = self.connections.iter().enumerate();
        let uses = files.flat_map(|(at, file)| file.uses.iter().map(move |found| (at, found)));
        uses.map(|(at, found)| (at, found, found.output(repeated.get(&*found.call.name).copied())))
            .collect()
    }

    /// Returns the outputs that called modules must have.
    pub(crate) fn required_outputs(&self) -> Vec<RequiredOutput<'a>> {
        if self.connections.is_empty() {
            let references = self.references().filter(|(_, found)| found.usage == Usage::Value);
            let required = references.filter_map(|(file, found)| {
                let (call, output) = (found.symbol.name(), found.output.as_ref()?);
                Some(RequiredOutput { file, call, output, is_dependency: false })
            });
            return required.collect();
        }
        let required =
            self.call_uses().into_iter().filter_map(|(file, found, output)| match output? {
                Selector::Name(output) if found.is_direct && found.usage == Usage::Value => {
                    let (call, is_dependency) = (&*found.call.name, found.is_dependency);
                    Some(RequiredOutput { file, call, output, is_dependency })
                }
                _ => None,
            });
        required.collect()
    }

    /// Returns all calls of modules with the indexes of their files, and with the symbols into which
    /// override files are merged.
    pub(crate) fn merged_calls(&self) -> impl Iterator<Item = (usize, &'a Call, &Defined<'a>)> {
        let files = self.files.iter().enumerate();
        let definitions =
            files.flat_map(|(at, file)| file.definitions.iter().map(move |found| (at, found)));
        definitions.filter_map(|(at, definition)| match &definition.details {
            Details::Call(call) => Some((at, &**call, self.symbol(&definition.symbol.address)?)),
            _ => None,
        })
    }

    /// Returns the references to symbols that are not defined, with the indexes of their files.
    pub(crate) fn undefined(&self) -> impl Iterator<Item = (usize, &'a Reference)> {
        let tests = self.files.iter().filter(|file| file.role == Role::Test);
        let of_tests: HashSet<&Symbol> =
            tests.flat_map(|file| &file.definitions).map(|found| &found.symbol).collect();
        self.references().filter(move |(file, Reference { symbol, usage, .. })| {
            // A test defines variables by setting them.
            let is_of_test = self.files[*file].role == Role::Test
                && (symbol.kind == SymbolKind::Variable || of_tests.contains(symbol));
            *usage != Usage::Address
                && symbol.kind != SymbolKind::Provider
                && !is_of_test
                && self.symbol(&symbol.address).is_none()
        })
    }

    /// Returns the symbol that was probably meant by an undefined one: it has another prefix, or a
    /// similar name.
    pub(crate) fn intended(&self, symbol: &Symbol) -> Option<&'a Symbol> {
        use SymbolKind::{Data, Ephemeral, Local, Module, Resource, Variable};
        let find = |kind: SymbolKind, name: &str| {
            Some(&self.symbol(&[kind.prefix(), name].concat())?.first.symbol)
        };
        let misspelled_prefix =
            || match similar_name(symbol.type_name()?, &["var", "variable", "local", "module"])? {
                "local" => find(Local, symbol.name()),
                "module" => find(Module, symbol.name()),
                _ => find(Variable, symbol.name()),
            };
        let similar = || {
            let known = || {
                self.symbols(symbol.kind)
                    .map(|known| &known.first.symbol)
                    .filter(|known| known.type_name() == symbol.type_name())
            };
            let name = similar_name(
                symbol.name(),
                &known().map(Symbol::name).take(MOST + 1).collect::<Vec<_>>(),
            )?;
            known().find(|known| known.name() == name)
        };
        let kinds = [Variable, Local, Module, Resource, Data, Ephemeral];
        kinds
            .into_iter()
            .find_map(|kind| find(kind, symbol.full_name()))
            .or_else(misspelled_prefix)
            .or_else(similar)
            .or_else(|| {
                [Module, Local, Variable]
                    .into_iter()
                    .find_map(|kind| find(kind, symbol.type_name()?))
            })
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
        files.flat_map(|(at, file)| file.references.iter().map(move |reference| (at, reference)))
    }

    /// Returns all calls of modules, with the indexes of their files.
    pub fn calls(&self) -> impl Iterator<Item = (usize, &'a Call)> {
        self.merged_calls().map(|(file, call, _)| (file, call))
    }

    /// Returns the definitions that conflict with an earlier one, with the indexes of their files.
    pub fn duplicates(&self) -> impl Iterator<Item = (usize, &'a Definition, &Defined<'a>)> {
        let files = self.files[..self.files.len() - self.generated].iter().enumerate();
        let files =
            files.filter(|(_, file)| file.role == Role::Terraform || file.role == Role::OpenTofu);
        let definitions =
            files.flat_map(|(at, file)| file.definitions.iter().map(move |found| (at, found)));
        definitions.filter_map(|(at, found)| {
            let known = self.symbols.get(&*found.symbol.address)?;
            let is_other = !std::ptr::eq(known.first, found);
            let is_passed = [known.first, found]
                .iter()
                .any(|found| matches!(found.details, Details::Provider { is_passed: true, .. }));
            // If the first file is a template, it may only have the definition under a condition.
            let is_uncertain = known.file != at && self.files[known.file].incomplete;
            (is_other && !is_passed && !is_uncertain && !self.are_alternatives(at, known.file))
                .then_some((at, found, known))
        })
    }

    /// Checks whether one of two files is for OpenTofu and replaces the other.
    fn are_alternatives(&self, a: usize, b: usize) -> bool {
        let has_alternative = |at: usize| {
            let file = self.files[at];
            file.role == Role::Terraform
                && self
                    .files
                    .iter()
                    .any(|other| other.role == Role::OpenTofu && other.stem == file.stem)
        };
        has_alternative(a) || has_alternative(b)
    }
}

impl<'a> Defined<'a> {
    /// Checks whether an override file replaces the source of `call`.
    pub(crate) fn replaces_source(&self, call: &Call) -> bool {
        self.calls()
            .skip_while(|other| !std::ptr::eq(*other, call))
            .skip(1)
            .any(|later| later.source.is_some())
    }

    fn all(&self) -> impl Iterator<Item = &'a Definition> {
        [self.first].into_iter().chain(self.overrides.iter().copied())
    }

    /// Returns the properties of a variable.
    pub fn variable(&self) -> Variable {
        self.alternatives.iter().copied().chain(self.all()).fold(
            Variable::default(),
            |all, definition| match &definition.details {
                Details::Variable(variable) => Variable {
                    has_type: all.has_type || variable.has_type,
                    collection: variable.collection.or(all.collection),
                    has_default: all.has_default || variable.has_default,
                    has_description: all.has_description || variable.has_description,
                },
                _ => all,
            },
        )
    }

    /// Returns the calls of a module: the first, and those in override files.
    pub fn calls(&self) -> impl Iterator<Item = &'a Call> {
        self.all().filter_map(|definition| match &definition.details {
            Details::Call(call) => Some(&**call),
            _ => None,
        })
    }

    /// Returns the relative path of the directory of a called local module.
    pub fn path(&self) -> Option<&'a str> {
        let path = self.calls().filter(|call| call.source.is_some()).last()?.path();
        let is_same = |other: &&Definition| matches!(&other.details, Details::Call(call) if call.path() == path);
        path.filter(|_| self.alternatives.iter().all(is_same))
    }
}
