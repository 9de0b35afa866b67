//! The list of analyzers, which selects one for each file.

use crate::db::Files;
use crate::languages::bake::BAKE;
use crate::languages::interface::Analyzer;
use crate::languages::nomad::NOMAD;
use crate::languages::packer::PACKER;
use crate::languages::rootform::analyzer::{Rootform, RootformLocks};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::table_checker::{TableAnalyzer, ToolLanguage};
use crate::languages::terraform::analyzer::Terraform;
use crate::languages::terraform::analyzer::backend_files::BackendFiles;
use crate::languages::terraform::example_calls::ExampleCalls;
use crate::languages::terraform::grammar;
use crate::languages::terragrunt::{STACK, TERRAGRUNT, Terragrunt};
use crate::schema::built_in::BuiltIn;
use crate::source::file_types::{FileType, Language, Semantics};
use std::iter;
use std::path::{Path, PathBuf};

/// The first analyzer that handles a file applies.
pub(super) static ALL: &[&dyn Analyzer] = &[
    &Rootform,
    &Terraform,
    &BackendFiles,
    &TableAnalyzer,
    &Terragrunt,
    &ExampleCalls,
    &RootformLocks,
];

/// The languages that only consist of tables and rules. A new one only needs an entry here.
pub(crate) static TOOLS: &[&ToolLanguage] = &[&NOMAD, &PACKER, &BAKE];

/// The blocks and attributes of one kind of file.
pub(super) struct BuiltInGrammar {
    /// The name, like `terraform-test`.
    pub(super) name: &'static str,
    pub(super) language: Language,
    pub(super) schema: &'static BuiltIn,
}

/// Returns the built-in grammars with their names. A name is the name of a language, with a suffix after a
/// `-` if the grammar is for a special kind of file, as in `terraform-test`.
pub(super) fn grammars() -> Vec<BuiltInGrammar> {
    let mut grammars = Vec::new();
    for (name, file) in [("terraform", "main.tf"), ("terraform-test", "main.tftest.hcl")] {
        if let Some(grammar) = grammar::grammar_of_file(file.as_ref()) {
            grammars.push(BuiltInGrammar { name, language: Language::Terraform, schema: grammar });
        }
    }
    for tool in TOOLS.iter().copied().chain([&TERRAGRUNT, &STACK]) {
        grammars.push(BuiltInGrammar {
            name: tool.name,
            language: tool.language,
            schema: &tool.schema,
        });
    }
    grammars
}

/// Checks whether any built-in language has a block of this type.
pub(super) fn is_built_in_block(block_type: &str) -> bool {
    let grammars = grammars().into_iter().map(|grammar| grammar.schema.root().0);
    iter::once(&STRUCTURE.schema)
        .chain(grammars)
        .any(|schema| schema.all_bodies().any(|body| body.block(block_type).is_some()))
}

/// Returns the names and texts of the built-in schema documents.
pub(crate) fn schema_documents() -> Vec<(&'static str, String)> {
    grammars().into_iter().map(|grammar| (grammar.name, grammar.schema.portable_text())).collect()
}

/// Returns the analyzer of the file at `path`, if it has one.
pub(crate) fn analyzer_for(path: &Path, files: Files<'_>) -> Option<&'static dyn Analyzer> {
    analyzer_for_type(path, files.file_type(path), files)
}

/// Like [`analyzer_for`], for a file whose type is already known.
pub(super) fn analyzer_for_type(
    path: &Path,
    file_type: FileType,
    files: Files<'_>,
) -> Option<&'static dyn Analyzer> {
    ALL.iter().copied().find(|analyzer| analyzer.handles(path, file_type, files))
}

/// Returns the language of a file. Files that Terragrunt units read count as Terragrunt.
pub(super) fn language_of(path: &Path, files: Files<'_>) -> Language {
    let file_type = files.file_type(path);
    if Terragrunt.handles(path, file_type, files) {
        Language::Terragrunt
    } else {
        file_type.language()
    }
}

/// Returns the type that the linter sees. A `web.hcl` can be a Nomad job, and an `env.hcl` can be Terragrunt.
pub(super) fn linted_type(path: &Path, type_by_name: FileType, files: Files<'_>) -> FileType {
    if !type_by_name.is_uncertain() {
        return type_by_name;
    }

    let file_type = files.file_type(path);
    if Terragrunt.handles(path, file_type, files) {
        FileType::TERRAGRUNT
    } else if file_type.semantics() == Semantics::Terragrunt {
        FileType::HCL
    } else {
        file_type
    }
}

/// Returns the main file of the unit in `directory`, such as `main.tf`. The language of the file at `from`
/// is preferred.
pub(crate) fn main_file(from: &Path, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let preferred = analyzer_for(from, files);
    preferred.iter().chain(ALL).find_map(|analyzer| analyzer.editor().main_file(directory, files))
}
