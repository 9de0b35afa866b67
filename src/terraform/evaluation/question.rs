//! Evaluates an expression that a user asks for, in each run of a module.

use super::arguments::Arguments;
use super::planner::Planner;
use super::runs::{DeployedTyping, Run, Runs};
use super::scenario::Scenario;
use super::unknowns::is_known;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::FileType;
use crate::messages::{deprecated_attribute, deprecated_block, syntax_error, unknown_symbol};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Declaration, FileReferences, Module, Reference, Sources};
use crate::terraform::typing::Typing;
use crate::terraform::typing::context::Occasions;
use crate::terraform::typing::evaluator::Evaluator;
use crate::terraform::typing::legacy::is_untyped;
use crate::terraform::typing::walk::{Note, Walk};
use crate::types::{Certainty, Problem, Type};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The text before the expression in the file that it is parsed in.
const PREFIX: &str = "locals {\nvalue = ";

/// A module with the runs in which it can be asked for values.
pub(crate) struct Subject {
    typing: Arc<Typing>,
    pub(crate) runs: Vec<Run>,
}

impl Subject {
    /// Returns the module in a directory, or that of the Terragrunt unit in it. Fails with the reason.
    pub(crate) fn at(directory: &Path, files: Files<'_>) -> Result<Self, String> {
        let unit = orchestrator(files).deployment_in(directory, files);
        let directory = match &unit.modules[..] {
            _ if unit.configs.is_empty() => directory,
            [module] => module,
            _ => return Err("the unit runs no known module of this repository".to_owned()),
        };

        let module = files.get::<Module>(directory);
        if module.configuration().next().is_none() {
            return Err("it has no Terraform module and no Terragrunt unit".to_owned());
        }
        if let Some((_, broken)) = module.configuration().find(|(_, file)| file.is_broken()) {
            return Err(format!(
                "`{}` cannot be read or has a syntax error",
                files.shown(&broken.path).display()
            ));
        }
        if is_untyped(&module, files) {
            return Err("the module is for Terraform 0.11".to_owned());
        }

        let mut runs = if unit.configs.is_empty() {
            files.get::<Runs>(directory).0.clone()
        } else {
            vec![Run::of_unit(&unit, files)]
        };
        if runs.is_empty() {
            runs.push(Run::new("default", "guessed", Ok(Scenario::default())));
        }
        Ok(Self { typing: Arc::clone(&files.get::<DeployedTyping>(directory).0), runs })
    }

    /// Checks whether the module is run as a root, and has no variable with this name.
    pub(crate) fn lacks_variable(&self, name: &str) -> bool {
        self.runs.iter().all(|run| run.caller.is_none())
            && self.typing.interface.variable(name).is_none()
    }
}

/// The value of an expression in one run.
pub(crate) struct Answer {
    pub(crate) value: Type,
    /// The mistakes in the expression. Their spans are in its text.
    pub(crate) mistakes: Vec<Diagnostic>,
    /// The reasons why parts of the value are unknown.
    pub(crate) notes: Vec<String>,
}

/// Returns an answer for each run, or the mistakes that do not depend on a run.
pub(crate) fn ask(
    expression: &str,
    subject: &Subject,
    files: Files<'_>,
) -> Result<Vec<Answer>, Vec<Diagnostic>> {
    let in_expression = |mut diagnostic: Diagnostic| {
        let offset = |at: u32| (at as usize).saturating_sub(PREFIX.len()).min(expression.len());
        diagnostic.span = Span::new(offset(diagnostic.span.start), offset(diagnostic.span.end));
        diagnostic
    };

    let parsed = ParsedFile::new(format!("{PREFIX}{expression}\n}}\n").into(), FileType::TERRAFORM);
    let attribute = only_attribute(&parsed).map_err(|error| vec![in_expression(*error)])?;

    let typing = &subject.typing;
    let module = &typing.interface.module;
    let references = FileReferences::new(parsed.document(), Path::new("main.tf")).references;
    let undefined: Vec<_> = references
        .iter()
        .filter_map(|reference| undefined(reference, module))
        .map(in_expression)
        .collect();
    if !undefined.is_empty() {
        return Err(undefined);
    }

    let question = Question {
        attribute,
        referenced: references
            .iter()
            .filter_map(|reference| module.symbol(&reference.symbol.address))
            .collect(),
        selected: selected_names(&parsed.text, &references),
    };
    let sources = Sources::new(module, files);
    let answer = |run: &Run| {
        let unknown = Scenario::default();
        let scenario = run.scenario.as_ref().unwrap_or(&unknown);
        let mut answer =
            question.answer(Planner::after(scenario, typing, &sources, files), scenario);

        answer.mistakes = answer.mistakes.into_iter().map(in_expression).collect();
        if let (Err(reason), false) = (&run.scenario, answer.notes.is_empty()) {
            answer.notes = vec![format!("the inputs are not known, since {reason}")];
        }
        answer
    };
    Ok(subject.runs.iter().map(answer).collect())
}

/// Returns the attribute with the expression, or the first syntax error.
fn only_attribute(parsed: &ParsedFile) -> Result<Node<'_>, Box<Diagnostic>> {
    if let Some(error) = parsed.errors().next() {
        return Err(error.clone().into());
    }

    let blocks = parsed.document().into_iter().flat_map(|document| document.top_level().iter());
    let mut items = blocks.flat_map(|block| block.items().iter());
    match (items.next(), items.next()) {
        (Some(attribute), None) if attribute.tree().is_some() => Ok(attribute),
        _ => Err(Diagnostic::new(
            syntax_error::NAME,
            Span::new(0, parsed.text.len()),
            "expected one expression",
        )
        .into()),
    }
}

fn undefined(Reference { symbol, span, .. }: &Reference, module: &Module) -> Option<Diagnostic> {
    if module.symbol(&symbol.address).is_some() {
        return None;
    }

    let (name, suggestion) = match module.intended(symbol) {
        Some(meant) if meant.kind == symbol.kind && meant.type_name() == symbol.type_name() => {
            (symbol.name(), Some(meant.name()))
        }
        meant => (&*symbol.address, meant.map(|meant| &*meant.address)),
    };
    Some(unknown_symbol::unknown(*span, symbol.kind.noun(), name, suggestion, false))
}

/// Returns the names after dots that are no part of an address, such as `id` in `aws_vpc.main.id`.
fn selected_names<'t>(text: &'t str, references: &[Reference]) -> Vec<&'t str> {
    let dots = text.match_indices('.').map(|(at, _)| at);
    let outside =
        dots.filter(|at| !references.iter().any(|reference| reference.span.contains(*at)));
    let name = |at: usize| text[at + 1..].split(|c: char| !c.is_alphanumeric() && c != '_').next();
    outside.filter_map(name).filter(|name| name.starts_with(char::is_alphabetic)).collect()
}

struct Question<'q> {
    attribute: Node<'q>,
    referenced: Vec<&'q Declaration>,
    /// See [`Arguments::selected`].
    selected: Vec<&'q str>,
}

impl<'q> Question<'q> {
    fn answer(&self, mut planner: Planner<'q>, scenario: &Scenario) -> Answer {
        let walk = &mut Console { callers: &scenario.callers };
        let Planner { typing, facts, .. } = planner;

        // The arguments of one resource do not see those of another, so all are evaluated before any is stored.
        let arguments = Arguments { typing, selected: &self.selected };
        let mut referenced = self.referenced.clone();
        let mut evaluated = vec![self.attribute];
        let mut written = Vec::new();
        for &resource in self.referenced.iter().filter(|found| found.resource().is_some()) {
            let items = facts.sources.items(resource);
            let (value, _) =
                Evaluator::run(&facts, &planner.values, walk, Some(resource), |evaluator| {
                    arguments.of(resource, &items, evaluator)
                });

            // Unless the expression selects an attribute, the provider has no part in the value.
            if self.selected.is_empty() && value.is_some() {
                referenced.retain(|other| other.id != resource.id);
            }
            referenced.extend(typing.interface.referenced_by(resource));
            evaluated.extend(items);
            written.push((resource.id, value));
        }
        for (resource, value) in written {
            planner.values.of[resource] = value;
        }
        planner.values.has_arguments = true;

        let (value, problems) = Evaluator::run(&facts, &planner.values, walk, None, |evaluator| {
            evaluator.infer_from_outside(self.attribute)
        });
        let mut mistakes = Vec::new();
        for mut finding in problems.findings {
            finding.diagnostic.text_mut().fix_in_words();
            mistakes.push(finding.diagnostic.into_public());
        }

        let needs_notes = mistakes.is_empty() && !is_known(&value);
        let notes = if needs_notes {
            planner.unknown_sources(&evaluated, referenced, scenario)
        } else {
            Vec::new()
        };
        Answer { value, mistakes, notes }
    }
}

/// The walk over a single expression, after the plan of a scenario.
pub(super) struct Console<'s> {
    pub(super) callers: &'s [PathBuf],
}

impl Walk for Console<'_> {
    fn observe(&mut self, _: FileId, _: Span, _: &Type) {}

    fn note(&mut self, _: Note<'_>) {}

    fn keeps(&self, problem: &Problem, _: Occasions) -> bool {
        problem.certainty >= Certainty::Evaluated
            && ![deprecated_attribute::NAME, deprecated_block::NAME]
                .contains(&problem.diagnostic.lint)
    }

    fn has_inputs(&self) -> bool {
        true
    }

    fn read_callers(&mut self) -> &[PathBuf] {
        self.callers
    }
}
