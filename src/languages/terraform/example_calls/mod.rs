//! Checks the `module` blocks in a Markdown file against the modules of the repository that they call.
//!
//! Examples leave out arguments and use names that they do not define, so only what is written is judged.

mod examples;
mod gaps;
mod sources;

use super::environments::placeholders::{EmptyValues, without_placeholders};
use super::model::SymbolKind;
use super::typing::inputs::find_dropped_attributes;
use super::typing::{ModuleInterface, ValueSite};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::Refusal;
use crate::languages::interface::symbols::{Occurrence, Symbol, SymbolResolver};
use crate::languages::interface::{Analyzer, EdgeReason, UnitEdge, UnitReport};
use crate::messages::{failed_validation, unknown_argument, unknown_attribute, wrong_type};
use crate::semantic::types::{StepBudget, Type, infer_constant};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use examples::{ExampleCall, visit_arguments};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// The lints that mean that a value does not fit its variable.
const VALUE_LINTS: [&str; 3] = [failed_validation::NAME, unknown_attribute::NAME, wrong_type::NAME];

/// The analyzer of Markdown files. Each file is checked on its own, as a unit.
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

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge> {
        let mut modules = Vec::new();
        visit_arguments(unit, files, &mut |_, example| {
            modules.push(example.child.directory().to_owned());
        });
        modules.dedup();
        UnitEdge::all(EdgeReason::Uses, modules)
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        let mut spans = Vec::new();
        visit_arguments(path, files, &mut |argument, example| {
            if example.child.may_mean_secret_variable(&argument.name()) {
                spans.push(example.span_in_file(argument.value_span()));
            }
        });
        spans
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let mut report = UnitReport::default();
        let budget = Rc::new(StepBudget::for_size(0));
        report.omissions = visit_arguments(unit, files, &mut |argument, example| {
            for mut diagnostic in check_argument(argument, example, &budget, files) {
                move_to_file(&mut diagnostic, example);
                report.add(unit, diagnostic.likely_mistake());
            }
        });
        report
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }
}

impl SymbolResolver for ExampleCalls {
    fn occurrences(&self, _: &Path, _: &Arc<ParsedFile>, _: Files<'_>) -> Vec<Occurrence> {
        Vec::new()
    }

    fn home(&self, _: &Path, _: &Symbol, _: Files<'_>) -> Option<PathBuf> {
        None
    }
}

/// Returns the mistakes in one argument of an example. Their spans are relative to the example.
fn check_argument(
    argument: Node<'_>,
    example: &ExampleCall<'_>,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Vec<Diagnostic> {
    let name = argument.name();
    let child = &example.child;

    let Some(input) = child.variable(&name) else {
        // The variable may be declared in code that cannot be read.
        if child.module.may_hide(&[&name]) {
            return Vec::new();
        }

        let directory = files.shown_directory(child.directory()).to_slash_lossy();
        let suggestion = child.module.name_correction(SymbolKind::Variable, &name);
        let diagnostic = unknown_argument::unknown_in_example(
            argument.name_span(),
            &name,
            &directory,
            suggestion,
        );
        return vec![diagnostic];
    };

    // A value such as `[...]` has been replaced, so its type is not known.
    if example.has_gap(argument) {
        return Vec::new();
    }

    let value = example_value(argument, child);
    let mut diagnostics = Vec::new();
    for problem in input.check(&ValueSite::of(argument), &value, budget).problems {
        if VALUE_LINTS.contains(&problem.diagnostic.lint) {
            diagnostics.push(problem.diagnostic);
        }
    }

    let attribute_diagnostics = find_dropped_attributes(&name, argument, &input.constraint);
    diagnostics.extend(attribute_diagnostics);
    diagnostics
}

/// Converts a diagnostic whose spans are relative to an example into a diagnostic for the Markdown file.
fn move_to_file(diagnostic: &mut Diagnostic, example: &ExampleCall<'_>) {
    // Only the main span is converted, so the fix and the related places in the example are dropped.
    diagnostic.refuse_fix_quietly(Refusal::MarkdownExample);
    diagnostic.related.retain(|related| related.file.is_some());
    diagnostic.span = example.span_in_file(diagnostic.span);
}

/// Returns the value of an argument. Its placeholders are unknown, and a value for a secret variable is hidden.
fn example_value(argument: Node<'_>, child: &ModuleInterface) -> Type {
    let mut value = without_placeholders(infer_constant(argument).value, EmptyValues::AreBlanks);
    if value.as_str() == Some("...") {
        value = Type::UNKNOWN;
    }

    child.hide_secret_input(&argument.name(), value)
}
