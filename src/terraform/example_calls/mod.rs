//! Checks the `module` blocks in a Markdown file against the modules of the repository that they call.
//!
//! Examples leave out arguments and use names that they do not define, so only what is written is judged.

mod sources;

use super::model::SymbolKind;
use super::purpose::{EmptyValues, ShownCall, without_placeholders};
use super::typing::calls::META_ARGUMENTS;
use super::typing::inputs::dropped_attributes;
use super::typing::{Interface, Written};
use crate::analysis::symbols::Symbols;
use crate::analysis::{Analyzer, Edge, Reason, UnitReport};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Severity;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedExample};
use crate::diagnostic::refusal::Refusal;
use crate::languages::FileType;
use crate::messages::{failed_validation, unknown_argument, unknown_attribute, wrong_type};
use crate::span::Span;
use crate::symbol::{Occurrence, Symbol};
use crate::syntax::document::Node;
use crate::syntax::markdown::{CodeBlock, Markdown};
use crate::types::{StepBudget, Type, infer_constant};
use sources::called_directory;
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
        visit_arguments(unit, files, &mut |_, example| {
            modules.push(example.called.directory().to_owned());
        });
        modules.dedup();
        Edge::all(Reason::Uses, modules)
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        let mut spans = Vec::new();
        visit_arguments(path, files, &mut |argument, example| {
            if example.called.may_mean_secret_variable(&argument.name()) {
                spans.push(example.in_file(argument.value_span()));
            }
        });
        spans
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let mut report = UnitReport::default();
        let budget = Rc::new(StepBudget::for_size(0));
        report.omissions = visit_arguments(unit, files, &mut |argument, example| {
            for mut found in check_argument(argument, example, &budget, files) {
                // The spans of fixes and of related places in the example are those of its code.
                found.refuse_fix_quietly(Refusal::MarkdownExample);
                found.text_mut().related.retain(|related| related.file.is_some());
                found.text_mut().span = example.in_file(found.span);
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

/// A `module` block that calls a module of the repository.
struct Example<'a> {
    block: &'a CodeBlock,
    /// Its offset in the code of the block.
    start: u32,
    called: Arc<Interface>,
}

impl Example<'_> {
    fn in_file(&self, span: Span) -> Span {
        self.block.in_file(span.shifted(self.start))
    }

    /// Checks whether a part of the value of an argument is left out.
    fn has_gap(&self, argument: Node<'_>) -> bool {
        let span = argument.value_span();
        self.block.code.get(span.shifted(self.start).range()) != Some(argument.text(span))
    }
}

fn check_argument(
    argument: Node<'_>,
    example: &Example<'_>,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Vec<FullDiagnostic> {
    let (name, called) = (argument.name(), &example.called);
    let Some(input) = called.variable(&name) else {
        let directory = files.shown_directory(called.directory()).to_string_lossy();
        let suggestion = called.module.name_correction(SymbolKind::Variable, &name);
        let unknown =
            unknown_argument::in_example(argument.name_span(), &name, &directory, suggestion);
        return if called.module.may_hide(&[&name]) { Vec::new() } else { vec![unknown.into()] };
    };
    if example.has_gap(argument) {
        return Vec::new();
    }

    let value = without_placeholders(infer_constant(argument).of, EmptyValues::AreBlanks);
    let value = if value.as_str() == Some("...") { Type::UNKNOWN } else { value };
    let value = if called.is_secret_variable(&name) { value.hidden() } else { value };
    let problems = input.check(&Written::of(argument), &value, budget).problems;
    let diagnostics = problems.into_iter().map(|problem| problem.diagnostic);
    let rejected = diagnostics.filter(|found| LINTS.contains(&found.lint));
    let dropped = dropped_attributes(&name, argument, &input.constraint);
    rejected.chain(dropped.into_iter().map(Into::into)).collect()
}

/// Calls `visit` for each argument of each example in the file at `path` that calls a module of the repository. Returns
/// the other examples.
fn visit_arguments(
    path: &Path,
    files: Files<'_>,
    visit: &mut dyn FnMut(Node<'_>, &Example<'_>),
) -> Omissions {
    let mut skipped = Omissions::default();
    let repository = files.repository(parent(path));
    let below = path.strip_prefix(&repository).unwrap_or(path).to_string_lossy().to_lowercase();
    // The README in `modules/helm-release` is about that module.
    let is_history =
        HISTORIES.iter().any(|word| below.contains(word)) && !below.ends_with("readme.md");

    let text = files.text(path).unwrap_or_default();
    let blocks = Markdown::parse(&text).blocks;
    let mut skip = |call: &ShownCall, reason: UncheckedExample| {
        skipped.add(OmissionKind::Example, reason, [format!("module.{}", call.name)]);
    };

    for block in &blocks {
        for call in ShownCall::all(&block.code) {
            if is_history {
                skip(&call, UncheckedExample::OldVersion);
            } else if let Err(reason) = visit_call(&call, block, parent(path), files, visit) {
                skip(&call, reason);
            }
        }
    }
    for call in ShownCall::all(&text) {
        let next = blocks.get(blocks.partition_point(|block| block.lines.end <= call.span.start));
        if next.is_none_or(|block| block.lines.start > call.span.start) {
            skip(&call, UncheckedExample::NotFenced);
        }
    }
    skipped
}

/// Visits the arguments of a call in a Markdown file in `directory`, or returns the reason why it is skipped.
fn visit_call(
    shown: &ShownCall,
    block: &CodeBlock,
    directory: &Path,
    files: Files<'_>,
    visit: &mut dyn FnMut(Node<'_>, &Example<'_>),
) -> Result<(), UncheckedExample> {
    let code: String =
        block.code[shown.span.range()].split_inclusive('\n').map(without_gap).collect();
    let parsed = ParsedFile::new(code.into(), FileType::TERRAFORM);
    let call = parsed.valid_document().and_then(|document| document.top_level().find("module"));
    let call = call.ok_or(UncheckedExample::InvalidSyntax)?;

    let source = call.attribute("source").and_then(Node::literal);
    let called = source.and_then(|source| called_directory(&source.text, directory, files));
    let called = called.ok_or(UncheckedExample::UnknownSource)?;

    let example = Example { block, start: shown.span.start, called: Interface::of(&called, files) };
    let is_input = |item: &Node<'_>| !item.is_block() && !META_ARGUMENTS.contains(&&*item.name());
    call.items().iter().filter(is_input).for_each(|argument| visit(argument, &example));

    let has_block = call.items().iter().any(|item| item.is_block() && !item.is("lifecycle"));
    if has_block { Err(UncheckedExample::NestedBlock) } else { Ok(()) }
}

/// Blanks a line of dots, and turns a value such as `[...]` or `<VPC ID>` into a name. All offsets stay the same.
fn without_gap(line: &str) -> String {
    let (code, filler) = line.split_once('=').map_or((line, " "), |(_, value)| (value, "_"));
    let code = code.split('#').next().unwrap_or(code).trim();

    let pairs = [('[', ']'), ('{', '}'), ('(', ')')];
    let item = code.trim_end_matches(',');
    let inner = pairs
        .iter()
        .find_map(|(open, close)| item.strip_prefix(*open)?.strip_suffix(*close))
        .unwrap_or(item)
        .trim();

    let is_gap = inner.starts_with("..")
        || inner.starts_with('…')
        || (inner.starts_with('<') && inner.ends_with('>'));
    if is_gap { line.replacen(code, &filler.repeat(code.len()), 1) } else { line.to_owned() }
}
