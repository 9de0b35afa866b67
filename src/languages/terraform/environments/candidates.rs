//! Judges whether a variable file is meant for a module.
//!
//! A file *fits* a module if most of the names that it sets are variables of the module.

use crate::id::DeclarationId;
use crate::languages::terraform::model::{FileDefinitions, Module, SymbolKind};
use crate::languages::terraform::purpose::VariableFilePurpose;
use crate::source::file_types::Role;
use std::collections::BTreeSet;
use std::path::PathBuf;

/// The words that start the name of a shared file. Such a file is loaded together with the file of each environment.
const SHARED_WORDS: [&str; 5] = ["common", "base", "default", "global", "shared"];

/// A file that `-var-file` may select.
pub(super) struct CandidateFile {
    pub(super) path: PathBuf,
    /// The variables of the module that the file sets. A broken file may set all of them.
    pub(super) variables: BTreeSet<DeclarationId>,
    /// Whether users copy the file and fill it in, as with `example.tfvars`.
    pub(super) is_sample: bool,
    pub(super) is_empty: bool,
    /// Whether more than half of the names in the file are meant for variables of the module.
    pub(super) fits: bool,
}

impl CandidateFile {
    /// Compares a file with the variables of a module. Returns `None` if the file has backend settings.
    pub(super) fn new(path: PathBuf, file: &FileDefinitions, module: &Module) -> Option<Self> {
        let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
        let variables: BTreeSet<DeclarationId> = if file.is_broken() {
            module.symbols(SymbolKind::Variable).map(|variable| variable.id).collect()
        } else {
            names
                .iter()
                .filter_map(|name| module.find_by_names(SymbolKind::Variable, &[name]))
                .map(|variable| variable.id)
                .collect()
        };

        // In a short file, a single typo would decide whether it fits.
        let typo_count = usize::from(is_first_unknown_name_typo(&names, module));
        let fits = 2 * (variables.len() + typo_count) > names.len();

        let purpose = VariableFilePurpose::of(&path, &names, module);
        if purpose == VariableFilePurpose::BackendSettings {
            return None;
        }

        // For a file that does not fit, a name such as `backend.tfvars` is enough evidence of backend settings.
        if !fits && file.stem.contains("backend") {
            return None;
        }

        Some(Self {
            path,
            variables,
            is_sample: purpose == VariableFilePurpose::Sample,
            is_empty: names.is_empty(),
            fits,
        })
    }

    /// Checks whether the file fits the module, and is not a sample.
    pub(super) fn has_real_inputs(&self) -> bool {
        self.fits && !self.is_sample
    }

    /// Checks whether a file is used together with others, as `common.tfvars` is. A name such as
    /// `shared-services.tfvars` is ambiguous: if the file sets the same variables as the file of an
    /// environment, it counts as an environment too.
    pub(super) fn is_shared(&self, candidates: &[Self]) -> bool {
        let is_similar_environment =
            |other: &Self| other.shared_name().is_none() && other.variables == self.variables;

        match self.shared_name() {
            Some(SharedName::Whole) => true,
            Some(SharedName::Start) => !candidates.iter().any(is_similar_environment),
            None => false,
        }
    }

    /// Returns the part of the file name that suggests a shared file, if there is one.
    fn shared_name(&self) -> Option<SharedName> {
        let (_, stem) = Role::of(&self.path);
        match SHARED_WORDS.iter().find_map(|word| stem.strip_prefix(word))? {
            // The word can be a plural, as in `defaults`.
            "" | "s" => Some(SharedName::Whole),
            _ => Some(SharedName::Start),
        }
    }
}

/// The part of the name of a file that is one of [`SHARED_WORDS`].
enum SharedName {
    /// As in `common.tfvars` or `defaults.tfvars`.
    Whole,
    /// As in `common-tags.tfvars` or `shared-services.tfvars`.
    Start,
}

/// Checks whether the first of the `names` that is not a variable of a module is a misspelling of a variable.
fn is_first_unknown_name_typo(names: &[&str], module: &Module) -> bool {
    names
        .iter()
        .find(|name| module.find_by_names(SymbolKind::Variable, &[name]).is_none())
        .is_some_and(|name| module.name_correction(SymbolKind::Variable, name).is_some())
}
