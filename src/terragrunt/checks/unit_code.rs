//! The code that Terraform loads for a unit: the files that remain of its module, and those that it copies or generates.

use crate::db::EntryKind;
use crate::terraform::deployment::{FileGenerator, GeneratedSource, UNKNOWN_NAME};
use crate::terraform::model::{Module, ModuleFile, Role};
use crate::terraform::unit_files::{CopiedEntry, UnitFiles};
use std::cell::OnceCell;
use std::path::Path;

/// The configuration files in the copy of a unit.
pub(super) struct UnitCode<'a> {
    pub(super) copy: UnitFiles<'a>,
    /// The files of the module come first. The files that the unit file itself generates come last.
    pub(super) files: Vec<CodeFile<'a>>,
    /// Whether a file of the module with definitions, other than those of providers, is replaced or left out.
    pub(super) loses_definitions: bool,
    module: OnceCell<Module>,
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

        // A file in another directory belongs to another module.
        let generators = copy.unit.generators.iter().rev().filter(|generator| {
            generator.path.components().count() == 1 && copy.has_effect(generator)
        });
        let generated = generators.map(|generator| CodeFile::generated(generator, copy));

        let is_code = |file: &CodeFile<'_>| {
            file.versions.iter().any(|version| version.role.is_configuration())
        };
        Self {
            copy,
            files: written.chain(generated).filter(is_code).collect(),
            loses_definitions,
            module: OnceCell::new(),
        }
    }

    /// Returns the module that consists of all versions of all files. Most units are checked without it.
    pub(super) fn module(&self) -> &Module {
        self.module.get_or_init(|| {
            let versions = self.files.iter().flat_map(|file| &file.versions).cloned().collect();
            self.copy.files.get::<Module>(self.copy.module).with_files(versions)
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

        let sources = copy.unit.generated.iter().filter(|source| generator.writes(source));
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
