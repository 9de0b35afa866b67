//! Checks the `module` blocks in a Markdown file against the modules of the repository that they call.
//!
//! Examples leave out arguments and use names that they do not define, so only what is written is judged.

use super::model::{Module, SymbolKind, has_finite_calls};
use super::purpose::{EmptyValues, without_placeholders};
use super::typing::calls::META_ARGUMENTS;
use super::typing::inputs::dropped_attributes;
use super::typing::{Interface, Written};
use crate::analysis::symbols::Symbols;
use crate::analysis::{Analyzer, UnitReport};
use crate::analysis::{Edge, Reason};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::full_diagnostic::FullDiagnostic;
use crate::languages::FileType;
use crate::messages::{failed_validation, unknown_argument, unknown_attribute, wrong_type};
use crate::span::Span;
use crate::symbol::{Occurrence, Symbol};
use crate::syntax::document::Node;
use crate::syntax::markdown::{CodeBlock, Markdown};
use crate::types::{StepBudget, Type, infer_constant};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// The lints that mean that a value does not fit its variable.
const LINTS: [&str; 3] = [failed_validation::NAME, unknown_attribute::NAME, wrong_type::NAME];

/// Parts of the paths of documents that show old versions on purpose.
const HISTORIES: [&str; 6] = ["changelog", "changes", "history", "migrat", "release", "upgrad"];

/// The analyzer of Markdown files. Each of them is a unit.
#[derive(Default)]
pub(crate) struct ExampleCalls;

impl Analyzer for ExampleCalls {
    fn handles(&self, _: &Path, file_type: FileType, _: Files<'_>) -> bool {
        file_type == FileType::MARKDOWN
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<Edge> {
        let mut modules = Vec::new();
        visit_arguments(unit, files, |_, _, called| modules.push(called.directory().to_owned()));
        modules.dedup();
        Edge::all(Reason::Uses, modules)
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        let mut spans = Vec::new();
        visit_arguments(path, files, |argument, block, called| {
            spans.extend(
                called
                    .may_mean_secret_variable(&argument.name())
                    .then(|| block.in_file(argument.value_span())),
            );
        });
        spans
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let mut report = UnitReport::default();
        let budget = Rc::new(StepBudget::for_size(0));
        visit_arguments(unit, files, |argument, block, called| {
            for mut found in check_argument(argument, called, &budget, files) {
                // The spans of fixes and of related places in the example are those of its code.
                found.text_mut().fix_in_words();
                found.text_mut().related.retain(|related| related.file.is_some());
                found.text_mut().span = block.in_file(found.span);
                report.add(unit, found.at_most(Severity::Warning));
            }
        });
        report
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }
}

impl Symbols for ExampleCalls {
    fn occurrences(&self, _: &Path, _: &Arc<ParsedFile>, _: Files<'_>) -> Vec<Occurrence> {
        Vec::new()
    }

    fn home(&self, _: &Path, _: &Symbol, _: Files<'_>) -> Option<PathBuf> {
        None
    }
}

fn check_argument(
    argument: Node<'_>,
    called: &Interface,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Vec<FullDiagnostic> {
    let name = argument.name();
    let Some(input) = called.variable(&name) else {
        let directory = files.shown_directory(called.directory()).to_string_lossy();
        let suggestion = called.module.name_correction(SymbolKind::Variable, &name);
        let unknown =
            unknown_argument::in_example(argument.name_span(), &name, &directory, suggestion);
        return if called.module.may_hide(&[&name]) { Vec::new() } else { vec![unknown.into()] };
    };

    let value = without_placeholders(infer_constant(argument).of, EmptyValues::AreBlanks);
    let value = if value.as_str() == Some("...") { Type::UNKNOWN } else { value };
    let value = if called.is_secret_variable(&name) { value.hidden() } else { value };
    let problems = input.check(&Written::of(argument), &value, budget).problems;
    let rejected = problems
        .into_iter()
        .map(|problem| problem.diagnostic)
        .filter(|found| LINTS.contains(&found.lint));
    rejected
        .chain(dropped_attributes(&name, argument, &input.constraint).into_iter().map(Into::into))
        .collect()
}

/// Calls `visit` for each argument of each example in the file at `path` that calls a module of the repository.
fn visit_arguments(
    path: &Path,
    files: Files<'_>,
    mut visit: impl FnMut(Node<'_>, &CodeBlock, &Interface),
) {
    let repository = files.repository(parent(path));
    let below = path.strip_prefix(&repository).unwrap_or(path).to_string_lossy().to_lowercase();
    // The README in `modules/helm-release` is about that module.
    if HISTORIES.iter().any(|word| below.contains(word)) && !below.ends_with("readme.md") {
        return;
    }

    let markdown = Markdown::parse(&files.text(path).unwrap_or_default());
    for block in markdown.blocks.iter().filter(|block| block.code.contains("module")) {
        let parsed = ParsedFile::new(block.code.as_str().into(), FileType::TERRAFORM);
        for call in parsed
            .valid_document()
            .iter()
            .flat_map(|document| document.top_level().blocks("module", 1))
        {
            let source = call.attribute("source").and_then(Node::literal);
            let Some(directory) = source.and_then(|source| {
                called_directory(&source.text, parent(path), &repository, files)
            }) else {
                continue;
            };

            let called = Interface::of(&directory, files);
            for argument in call
                .items()
                .iter()
                .filter(|item| !item.is_block() && !META_ARGUMENTS.contains(&&*item.name()))
            {
                visit(argument, block, &called);
            }
        }
    }
}

/// Returns the module of the repository that a `source` means in a Markdown file in `directory`.
fn called_directory(
    source: &str,
    directory: &Path,
    repository: &Path,
    files: Files<'_>,
) -> Option<PathBuf> {
    let module = |from: &Path, path: &str| {
        files.directory(from, path).filter(|found| {
            files.get::<Module>(found).has_primary_file() && has_finite_calls(found, files)
        })
    };
    if source.starts_with("./") || source.starts_with("../") {
        return module(directory, source).or_else(|| module(repository, source));
    }

    let address = source.split('?').next()?.rsplit("://").next()?;
    match address.split_once("//") {
        Some((_, below)) => module(repository, below).filter(|found| directory.starts_with(found)),
        None if directory == repository && names_repository(address, repository) => {
            module(repository, ".")
        }
        None => None,
    }
}

/// Checks whether a remote address has the name of a repository, or that of its module in a registry.
fn names_repository(address: &str, repository: &Path) -> bool {
    let mut parts = address.trim_end_matches('/').trim_end_matches(".git").rsplit('/');
    let (last, before) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    let names = [last.to_owned(), format!("terraform-{last}-{before}")];

    // A checkout can have any name, but its remote has the real one.
    let settings = std::fs::read_to_string(repository.join(".git/config")).unwrap_or_default();
    let remotes = settings.lines().filter(|line| line.trim_start().starts_with("url"));
    let mut own =
        remotes.filter_map(|url| url.trim_end().trim_end_matches(".git").rsplit('/').next());
    own.any(|name| names.iter().any(|wanted| wanted == name))
        || names.iter().any(|name| repository.ends_with(name))
}
