//! Evaluates an expression that a user asks for, in each run of a module.

use super::Purpose;
use super::arguments::Arguments;
use super::focus::Focus;
use super::planner::Planner;
use super::request::Request;
use super::runs::{DeployedTyping, Run, Runs};
use super::scenario::Scenario;
use super::units::values_of_unit;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::FileType;
use crate::messages::{
    deprecated_attribute, deprecated_block, invalid_value, syntax_error, unknown_symbol,
};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::deployment::orchestrator;
use crate::terraform::environments::origin::EnvironmentOrigin;
use crate::terraform::model::{Declaration, FileReferences, Module, Reference, Sources};
use crate::terraform::typing::Typing;
use crate::terraform::typing::context::Occasions;
use crate::terraform::typing::evaluator::Evaluator;
use crate::terraform::typing::legacy::is_untyped;
use crate::terraform::typing::walk::{Note, Walk};
use crate::types::{Cause, Certainty, Marks, Problem, Type};
use foldhash::HashMap;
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
            [module] => module,
            _ => directory,
        };

        let module = files.get::<Module>(directory);
        if module.configuration().next().is_none() && unit.configs.is_empty() {
            return Err("it has no Terraform module and no Terragrunt unit".to_owned());
        }
        if let Some((_, broken)) = module.configuration().find(|(_, file)| file.is_broken()) {
            let path = files.shown(&broken.path).display();
            return Err(format!("`{path}` cannot be read or has a syntax error"));
        }
        if is_untyped(&module, files) {
            return Err("the module is for Terraform 0.11".to_owned());
        }

        let mut runs = if unit.configs.is_empty() {
            files.get::<Runs>(directory).0.clone()
        } else {
            vec![Run::of_unit(&unit, Purpose::Answer, files)]
        };
        if runs.is_empty() {
            runs.push(Run::new("default", EnvironmentOrigin::Guessed, Ok(Scenario::default())));
        }
        Ok(Self { typing: Arc::clone(&files.get::<DeployedTyping>(directory).0), runs })
    }

    /// Checks whether the module is run as a root, and has no variable with this name.
    pub(crate) fn lacks_variable(&self, name: &str) -> bool {
        self.runs.iter().all(|run| run.caller.is_none() && run.unit.is_none())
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
    let of_unit = match &subject.runs[..] {
        [run] if run.caller.is_none() && run.origin == EnvironmentOrigin::Terragrunt => {
            values_of_unit(run, &references, module, files)
        }
        _ => HashMap::default(),
    };
    let undefined: Vec<_> = references
        .iter()
        .filter(|reference| !of_unit.contains_key(&*reference.symbol.address))
        .filter_map(|reference| undefined(reference, module))
        .map(in_expression)
        .collect();
    if !undefined.is_empty() {
        return Err(undefined);
    }

    let declarations = references.iter().filter_map(|used| module.symbol(&used.symbol.address));
    let question = Question {
        attribute,
        referenced: declarations.collect(),
        selects_attribute: selects_attribute(&parsed.text, &references),
    };
    let sources = Sources::new(module, files);
    let answer = |run: &Run| {
        let unknown = Scenario::default();
        let scenario = run.scenario.as_ref().unwrap_or(&unknown);
        let wanted: Vec<_> = question.referenced.iter().map(|found| found.id).collect();
        let mut planner = Planner::for_answer(&wanted, typing, &sources, files);
        planner.run(scenario);
        planner.values.in_question.clone_from(&of_unit);

        let mut answer = question.answer(&mut planner, scenario);
        answer.mistakes = answer.mistakes.into_iter().map(in_expression).collect();
        if let (Err(reason), false) = (&run.scenario, answer.notes.is_empty()) {
            answer.notes = vec![format!("the inputs are not known, since {reason}")];
        }
        answer.notes.extend(planner.assumptions(run, scenario));
        for Reference { symbol, .. } in &references {
            if module.symbol(&symbol.address).is_none() {
                answer.notes.extend(run.assumption_about(&symbol.address));
            }
        }
        if answer.value.all_marks().has(Marks::FROM_FILE)
            && files.option::<Request>().is_some_and(|request| !request.shows_files)
        {
            answer.notes.push("pass `--show-files` to see the content of files".to_owned());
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
    let whole = Span::new(0, parsed.text.len());
    match (items.next(), items.next()) {
        (Some(attribute), None) if attribute.tree().is_some() => Ok(attribute),
        _ => Err(Diagnostic::new(syntax_error::NAME, whole, "expected one expression").into()),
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

/// Checks for a name after a dot that is no part of an address, such as `id` in `aws_vpc.main.id`.
fn selects_attribute(text: &str, references: &[Reference]) -> bool {
    text.match_indices('.').any(|(at, _)| {
        text[at + 1..].starts_with(char::is_alphabetic)
            && !references.iter().any(|reference| reference.span.contains(at))
    })
}

struct Question<'q> {
    attribute: Node<'q>,
    referenced: Vec<&'q Declaration>,
    selects_attribute: bool,
}

impl Question<'_> {
    fn answer(&self, planner: &mut Planner<'_>, scenario: &Scenario) -> Answer {
        let Planner { typing, facts, .. } = *planner;

        // A resource as a whole is shown with its written arguments alone. Other resources must not see that form.
        let arguments = Arguments { typing, is_complete: false, mock: None, is_for_test: false };
        let mut written = Vec::new();
        let resources = self.referenced.iter().filter(|found| found.resource().is_some());
        for &resource in resources.filter(|_| !self.selects_attribute) {
            let walk = &mut Focus::on_all(scenario, planner.has_secret(resource), false);
            let (value, _) =
                Evaluator::run(&facts, &planner.values, walk, Some(resource), |evaluator| {
                    arguments.of(resource, &facts.sources.items(resource), evaluator)
                });
            written.extend(value.map(|value| (resource.symbol.address.to_string(), value)));
        }
        planner.values.in_question.extend(written);

        let walk = &mut Console { callers: &scenario.callers };
        let (value, problems) = Evaluator::run(&facts, &planner.values, walk, None, |evaluator| {
            evaluator.infer_from_outside(self.attribute)
        });
        let mut mistakes: Vec<_> =
            problems.findings.into_iter().map(|finding| finding.diagnostic.into_public()).collect();
        mistakes.iter_mut().for_each(Diagnostic::fix_in_words);

        let mut notes = Vec::new();
        let causes = planner.values.causes.as_ref().filter(|_| mistakes.is_empty());
        for cause in causes.into_iter().flat_map(|causes| causes.of(&value)) {
            match cause {
                Cause::Unknown(reason) => notes.push(reason),
                Cause::Failure(message) => mistakes.push(Diagnostic::new(
                    invalid_value::NAME,
                    self.attribute.value_span(),
                    message,
                )),
            }
        }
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
