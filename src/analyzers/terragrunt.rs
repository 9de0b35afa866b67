//! Terragrunt: each configuration is a unit of its own.

use super::symbols::Symbols;
use super::{Analyzer, UnitReport};
use crate::languages::{FileType, Semantics};
use crate::symbol::{Occurrence, Symbol};
use crate::terragrunt::{Unit, occurrences};
use crate::unit::{Files, ParsedFile, parent};
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Default)]
pub(super) struct Terragrunt;

impl Analyzer for Terragrunt {
    fn handles(&self, _: &Path, file_type: FileType, _: Files<'_>) -> bool {
        file_type.semantics() == Semantics::Terragrunt
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn dependencies(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let Unit { configs, modules, templates, .. } = &*files.get(parent(unit));
        configs.iter().chain(modules).chain(templates).cloned().collect()
    }

    fn check(&self, _: &Path, _: Files<'_>) -> UnitReport {
        // What a unit generates is checked as a part of its Terraform module.
        UnitReport::default()
    }
}

impl Symbols for Terragrunt {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let unit = files.get::<Unit>(parent(path));
        let is_own = unit.configs.first().is_some_and(|own| own == path)
            && Arc::ptr_eq(file, &files.get(path));
        if is_own { occurrences(&unit, path, files).found } else { Vec::new() }
    }

    fn home(&self, _: &Path, symbol: &Symbol, _: Files<'_>) -> Option<PathBuf> {
        symbol.owner.as_ref().map(PathBuf::from)
    }
}
