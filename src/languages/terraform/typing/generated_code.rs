//! Checks a file that a Terragrunt unit generates, with the grammar, the types and the schemas of the providers.
//!
//! The module is not checked again for each unit. The file is inferred as a small module of its own, which also has the
//! definitions that the file refers to:
//!
//! ```hcl
//! provider "aws" {
//!   region = var.regions # brings `variable "regions"` along, whose type is a list
//! }
//! ```

use super::{Typing, infer_for_run};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, UncheckedValues};
use crate::id::FileId;
use crate::languages::terraform::deployment::deployed::changed_children;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::grammar::check_blocks;
use crate::languages::terraform::model::{Module, ModuleFile, Symbol, UNKNOWN_NAME, unknown_parts};
use crate::languages::terraform::providers::RootRun;
use crate::messages::{
    deprecated_attribute, deprecated_block, duplicate_attribute, missing_attribute, missing_file,
    wrong_type,
};
use crate::span::Span;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// The mistakes in one generated file. Their spans are in its text.
#[derive(Default)]
pub(crate) struct CheckedCode {
    /// The mistakes for which Terraform rejects the file when it loads it.
    pub(crate) in_grammar: Vec<Diagnostic>,
    /// The mistakes that only show if Terraform evaluates their block.
    pub(crate) in_values: Vec<Diagnostic>,
    /// The names and the values of the arguments that are secret in any file, such as the `password` of a provider.
    pub(crate) secrets: Vec<Span>,
    pub(crate) omissions: Vec<UncheckedValues>,
}

/// What a unit gives to Terraform besides the file that is checked.
pub(crate) struct CodeContext<'a> {
    pub(crate) copy: UnitFiles<'a>,
    pub(crate) run: &'a RootRun,
    /// The other configuration files whose text is certain.
    pub(crate) other_files: Vec<&'a ModuleFile>,
}

impl CodeContext<'_> {
    /// Checks a generated `file` without syntax errors, which is written to `path`.
    pub(crate) fn check(&self, file: &ModuleFile, path: &Path) -> CheckedCode {
        let files = self.copy.files;
        let mut checked = CheckedCode::default();

        let original = file.parsed(files);
        let is_wanted = |diagnostic: &Diagnostic| {
            stops_run(diagnostic) && !is_about_unknown_part(diagnostic, &original)
        };

        let parsed = file.with_unknown_strings().parsed(files);
        if let Some(document) = parsed.document() {
            let diagnostics = parsed.grammar_errors.get_or_init(|| check_blocks(document, path));
            let repeats = parsed
                .diagnostics
                .iter()
                .filter(|diagnostic| diagnostic.lint == duplicate_attribute::NAME);
            checked.in_grammar.extend(
                repeats.chain(diagnostics).filter(|diagnostic| is_wanted(diagnostic)).cloned(),
            );
        }

        // A `terraform` block has no values to infer.
        if file.definitions.is_empty() {
            return checked;
        }

        let module = Arc::new(self.module_around(file));
        let typing = infer_for_run(&module, self.run, files);
        let findings = typing
            .findings
            .iter()
            .filter(|finding| finding.file == FileId::FIRST && is_wanted(&finding.diagnostic));

        let mut omissions = omissions_in(file, &typing);
        if passes_untyped_variable(&module.files[FileId::FIRST], &typing, files) {
            omissions.push(UncheckedValues::GeneratedCode);
        }

        CheckedCode {
            in_values: findings.map(|finding| finding.diagnostic.clone()).collect(),
            secrets: typing
                .secret_names_in(FileId::FIRST)
                .chain(typing.secrets[FileId::FIRST].iter().copied())
                .collect(),
            omissions,
            ..checked
        }
    }

    /// Returns a module whose first file is `file`. The other files only keep the definitions that `file` refers to or
    /// shares with them. Any other name is undefined in this module, and so has an unknown value.
    fn module_around(&self, file: &ModuleFile) -> Module {
        let UnitFiles { unit, module: directory, files } = self.copy;

        let references = file.references(files);
        let mut symbols: HashSet<&Symbol> =
            references.references.iter().map(|reference| &reference.symbol).collect();
        symbols.extend(file.definitions.iter().map(|definition| &definition.symbol));

        let parts = self.other_files.iter().filter_map(|other| other.part_with(&symbols));
        let parts = [file.clone()].into_iter().chain(parts).map(|part| part.with_unknown_strings());

        let mut module = Module::new(directory.to_owned(), parts.collect(), Vec::new());
        module.requirements = Arc::clone(self.run.requirements_of_root());
        module.changed_children = changed_children(directory, &[unit], files);
        module.is_deployed = true;
        module
    }
}

/// Checks whether a diagnostic shows that Terraform fails. A file that the module lacks may still be in the copy, whose
/// paths have a check of their own.
fn stops_run(diagnostic: &Diagnostic) -> bool {
    !matches!(
        diagnostic.lint,
        deprecated_attribute::NAME | deprecated_block::NAME | missing_file::NAME
    )
}

/// Checks whether a diagnostic may only be there because a part of the text of its `file` is not known.
fn is_about_unknown_part(diagnostic: &Diagnostic, file: &ParsedFile) -> bool {
    let span = diagnostic.span;
    let mut parts = unknown_parts(&file.text);

    match diagnostic.lint {
        // A string is not a list, whatever its text is.
        wrong_type::NAME => parts.any(|part| part.covers(span)),
        // The unknown part may be the name of the missing attribute.
        missing_attribute::NAME => file.document().is_some_and(|document| {
            document
                .top_level()
                .iter()
                .any(|block| block.extent().covers(span) && block.has_name_in_code(UNKNOWN_NAME))
        }),
        _ => parts.any(|part| part.overlaps(span)),
    }
}

/// Returns the reasons why inference has left parts of a generated `file` unchecked.
fn omissions_in(file: &ModuleFile, typing: &Typing) -> Vec<UncheckedValues> {
    let is_in_file = |argument: &String| {
        file.definitions.iter().any(|definition| argument.starts_with(&*definition.symbol.address))
    };

    let mut reasons = Vec::new();
    for omission in typing.omissions.iter() {
        if let OmissionReason::Values(reason) = &omission.reason {
            reasons.push(reason.clone());
        } else if omission.kind == OmissionKind::Arguments && omission.names.iter().any(is_in_file)
        {
            reasons.push(UncheckedValues::GeneratedSetting);
        }
    }

    // The check of the paths only reports the files that every plan reads.
    if typing.findings.iter().any(|finding| {
        finding.file == FileId::FIRST && finding.diagnostic.lint == missing_file::NAME
    }) {
        reasons.push(UncheckedValues::UncertainFileInCopy);
    }
    reasons
}

/// Checks for `tags = var.tags` with a variable of any type. Only its input shows whether it is a collection.
fn passes_untyped_variable(file: &ModuleFile, typing: &Typing, files: Files<'_>) -> bool {
    let parsed = file.parsed(files);
    let references = file.references(files);
    let mut arguments = references
        .references
        .iter()
        .filter_map(|reference| parsed.document()?.attribute_at(reference.span));

    arguments.any(|argument| {
        typing.argument_schema(argument).is_some_and(|schema| !schema.constraint().is_primitive())
            && typing.value_of(argument).is_unknown()
    })
}
