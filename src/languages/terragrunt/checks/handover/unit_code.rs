//! The code that Terraform loads for a unit: the remaining files of its module, and the files that it adds.

use crate::db::{EntryKind, Files};
use crate::languages::terraform::deployment::FileGenerator;
use crate::languages::terraform::deployment::unit_files::{CopiedEntry, UnitFiles};
use crate::languages::terraform::model::{
    GeneratedSource, Module, ModuleFile, Reference, Symbol, SymbolKind, UNKNOWN_NAME, Usage,
};
use crate::languages::terraform::providers::{RootRun, is_provider_used};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Document;
use std::cell::OnceCell;
use std::path::Path;
use std::sync::Arc;

/// The configuration files in the copy of a unit.
pub(super) struct UnitCode<'a> {
    pub(super) copy: UnitFiles<'a>,
    /// The files of the module come first. The files that the unit file itself generates come last.
    pub(super) files: Vec<CodeFile<'a>>,
    /// Whether a file of the module with definitions, other than those of providers, is replaced or left out.
    pub(super) loses_definitions: bool,
    module: OnceCell<Module>,
    run: OnceCell<RootRun>,
}

/// A configuration file in the copy.
pub(super) struct CodeFile<'a> {
    /// Its possible contents. There is only more than one for a generated file with an unknown condition.
    pub(super) versions: Vec<ModuleFile>,
    pub(super) generator: Option<&'a FileGenerator>,
}

impl<'a> UnitCode<'a> {
    pub(super) fn of(copy: UnitFiles<'a>) -> Self {
        let module = copy.files.get::<Module>(copy.module);
        let (lost, kept): (Vec<_>, Vec<_>) =
            module.files.iter().cloned().partition(|file| copy.lacks(&file.path));
        let loses_definitions = lost
            .iter()
            .flat_map(|file| &file.definitions)
            .any(|definition| definition.provider().is_none());

        let written = kept.into_iter().chain(copy.copied_files());
        let written = written.map(|file| CodeFile { versions: vec![file], generator: None });

        let generators = copy
            .unit
            .generators
            .iter()
            .rev()
            .filter(|generator| generator.writes_into_module() && copy.has_effect(generator));
        let generated = generators.map(|generator| CodeFile::generated(generator, copy));

        let is_code = |file: &CodeFile<'_>| {
            file.versions.iter().any(|version| version.role.is_configuration())
        };
        let mut files: Vec<_> = written.chain(generated).filter(is_code).collect();
        ModuleFile::mark_replaced(files.iter_mut().flat_map(|file| &mut file.versions).collect());

        Self { copy, files, loses_definitions, module: OnceCell::new(), run: OnceCell::new() }
    }

    /// Returns the module that consists of all versions of all files. Most units are checked without it.
    pub(super) fn module(&self) -> &Module {
        self.module.get_or_init(|| {
            let versions = self.files.iter().flat_map(|file| &file.versions).cloned().collect();
            let module = self.copy.files.get::<Module>(self.copy.module);
            module.with_generated_files(versions, |gap| self.copy.fills(gap))
        })
    }

    /// Returns the run of the unit, which selects the versions of its providers.
    pub(super) fn run(&self) -> &RootRun {
        self.run.get_or_init(|| RootRun::of_unit(self.copy))
    }

    pub(super) fn defines(&self, symbol: &Symbol) -> bool {
        let module = self.module();
        module.symbol(&symbol.address).is_some_and(|declaration| !module.lacks_base(declaration))
    }

    /// Returns the references in a file to values that no file in the copy defines.
    pub(super) fn undefined_references(&self, file: &ModuleFile) -> Vec<Reference> {
        let is_undefined = |Reference { symbol, usage, .. }: &&Reference| {
            *usage != Usage::Address
                && symbol.kind != SymbolKind::Provider
                && !symbol.address.contains(UNKNOWN_NAME)
                && !self.defines(symbol)
        };
        file.references(self.copy.files).references.iter().filter(is_undefined).cloned().collect()
    }

    /// Checks that no unknown or missing part of the code can define a symbol.
    pub(super) fn certainly_lacks(&self, symbol: &Symbol) -> bool {
        let (module, copy) = (self.module(), self.copy);
        let has_unknown_name = |symbol: &Symbol| symbol.address.contains(UNKNOWN_NAME);

        module.gaps.is_empty()
            && module.files.iter().any(|file| file.is_own() && file.is_primary())
            && !module.symbols(symbol.kind).any(|declaration| has_unknown_name(&declaration.symbol))
            && copy
                .files
                .get::<Module>(copy.unit.home())
                .missing_files
                .iter()
                .all(|gap| copy.fills(gap))
            && !copy.generated_files().any(|source| source.name.has_root())
    }

    /// Checks whether the code at `span` is meant to be evaluated. Terraform skips overridden code and unused providers.
    /// A provider with an alias counts anyway, as it does in a module: it's only there to be used.
    pub(super) fn is_evaluated(&self, file: &ModuleFile, span: Span) -> bool {
        let module = self.module();
        let Some(owner) = file.definitions.iter().find(|definition| definition.span.covers(span))
        else {
            return false;
        };
        if module.symbol(&owner.symbol.address).is_some_and(|merged| !merged.overrides.is_empty()) {
            return false;
        }

        let is_default_provider = owner.provider().is_some() && owner.symbol.type_name().is_none();
        !is_default_provider || is_provider_used(owner, module, self.copy.files)
    }

    /// Checks that no unknown part or condition in generated code can select another provider or version.
    pub(super) fn has_known_requirements(&self) -> bool {
        self.files.iter().filter(|file| file.generator.is_some()).all(|file| {
            let first = written_requirements(&file.versions[0], self.copy.files);
            let is_same = |version: &ModuleFile| {
                !version.is_broken() && written_requirements(version, self.copy.files) == first
            };

            file.versions.iter().all(is_same)
                && !first.iter().any(|text| text.contains(UNKNOWN_NAME))
                && (first.is_empty() || file.is_certainly_loaded(self.copy))
        })
    }
}

impl<'a> CodeFile<'a> {
    fn generated(generator: &'a FileGenerator, copy: UnitFiles<'_>) -> Self {
        // The type and the settings of this block are checked in `remote_state` itself.
        let backend = generator.writes_backend.then(|| GeneratedSource {
            origin: generator.origin.clone(),
            header: generator.header,
            name: generator.path.clone(),
            text: format!("terraform {{\n  backend \"{UNKNOWN_NAME}\" {{}}\n}}\n").into(),
        });

        let generated = copy.unit.generated(copy.files);
        let sources = generated.iter().map(Arc::as_ref).filter(|source| generator.writes(source));
        let versions =
            sources.chain(&backend).map(|source| ModuleFile::generated(source, copy.files));
        Self { versions: versions.collect(), generator: Some(generator) }
    }

    fn name(&self) -> &Path {
        match self.generator {
            Some(generator) => &generator.path,
            None => self.versions[0].path.file_name().unwrap_or_default().as_ref(),
        }
    }

    /// Returns the contents, if they depend on no unknown condition and have no syntax error.
    pub(super) fn only_version(&self) -> Option<&ModuleFile> {
        if let [only] = &self.versions[..]
            && !only.is_broken()
        {
            Some(only)
        } else {
            None
        }
    }

    /// Checks whether the unit copies or generates the file.
    pub(super) fn is_added(&self) -> bool {
        !self.versions[0].is_own()
    }

    /// Checks whether Terraform loads the file in every run, on every machine.
    pub(super) fn is_certainly_loaded(&self, copy: UnitFiles<'_>) -> bool {
        let file = &self.versions[0];
        if file.role == Role::OpenTofu || file.is_replaced {
            return false;
        }

        match self.generator {
            Some(generator) => copy.certainly_writes(generator),
            None => {
                !matches!(copy.entry(self.name()), CopiedEntry::Generated | CopiedEntry::Unknown)
                    && !copy.files.is_ignored(&file.path, EntryKind::File)
            }
        }
    }

    /// Checks whether it is an error if both files have the same block.
    pub(super) fn can_conflict_with(&self, other: &Self) -> bool {
        let [first, second] = [self, other].map(|file| &file.versions[0]);
        if first.role == Role::Override || second.role == Role::Override {
            return false;
        }

        // OpenTofu loads `main.tofu` in place of `main.tf`.
        let is_variant_for_tofu = first.role != second.role && first.stem == second.stem;
        self.name() != other.name() && !is_variant_for_tofu
    }
}

/// Returns the code of the items in a file that select providers or versions.
fn written_requirements(file: &ModuleFile, files: Files<'_>) -> Vec<String> {
    let parsed = file.parsed(files);
    let Some(items) = parsed.document().map(Document::top_level) else { return Vec::new() };

    let blocks = items.blocks("terraform", 0).chain(items.blocks("provider", 1));
    blocks
        .flat_map(|block| block.items().iter())
        .filter(|item| {
            matches!(&*item.name(), "required_providers" | "required_version" | "version")
        })
        .map(|item| item.text(item.extent()).to_owned())
        .collect()
}
