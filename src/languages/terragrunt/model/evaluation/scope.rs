//! The scope in which the expressions of a configuration are evaluated, and its local values.
//!
//! An answer is an evaluation that shows its values to a user, as `rf eval` does.

use super::choices::BranchChoices;
use super::failures::FailureTrace;
use super::functions::COMMANDS_WITH_VARIABLES;
use super::{ConfigFailure, EnvVariables, UnitConfig, local_attributes, native_tree};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::table_checker::named_step;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::functions::FUNCTIONS;
use crate::languages::terragrunt::model::functions::template_functions;
use crate::languages::terragrunt::model::secrets::secret_spans;
use crate::semantic::types::{
    AnswerSettings, FileLookup, FileRequest, FunctionTable, InferenceScope, InferredValue,
    ObjectField, ResolvedSymbol, StepBudget, Type, TypeProblem, ValueReference, infer,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, FuncCall};
use std::mem;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// Maximum length of a chain of local values and files that need each other.
const MAX_DEPTH: usize = 24;

/// The state of one evaluation of an expression, with everything that it refers to.
#[derive(Default)]
pub(super) struct EvaluationState {
    /// The branches to take at unknown conditions. If this is `None`, no branch is taken, and the result of
    /// such a condition is unknown.
    pub(super) choices: Option<BranchChoices>,
    pub(super) env_variables: EnvVariables,
    /// The directory of the unit that is run, if the file is evaluated for `read_terragrunt_config`.
    pub(super) reading_unit: Option<PathBuf>,
    /// The local values that are evaluated already.
    pub(super) locals: HashMap<LocalKey, LocalValue>,
    /// Whether the current local value may differ with other `choices`.
    pub(super) depends_on_choices: bool,
    /// The number of expressions that are waiting for the current expression. See [`MAX_DEPTH`].
    pub(super) depth: usize,
    /// Whether the outputs of dependencies are checked. Terragrunt reads them after the local values.
    pub(super) has_outputs: bool,
    /// The expressions that have failed so far, if the evaluator collects them.
    pub(super) failures: Vec<ConfigFailure>,
}

impl EvaluationState {
    /// Returns the state for the next combination of branches, or `None` if all have been taken. It keeps the local
    /// values that are the same in every combination.
    pub(super) fn with_next_choices(mut self) -> Option<Self> {
        let choices = self.choices?.next()?;
        self.locals.retain(|_, local| !local.depends_on_choices);
        Some(Self { choices: Some(choices), locals: self.locals, ..Self::default() })
    }
}

/// The result of evaluating a local value.
pub(super) struct LocalValue {
    value: Type,
    depends_on_choices: bool,
}

/// The file and the name of a local value.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct LocalKey {
    file: PathBuf,
    name: String,
}

/// The scope in which inference resolves the references and calls of one configuration.
pub(super) struct ConfigScope<'a, 'r> {
    pub(super) config: UnitConfig<'a>,
    pub(super) state: &'r mut EvaluationState,
    /// The text from which the current expression was parsed.
    pub(super) source: &'r str,
    /// The place of the current expression in the file, if it is written there.
    pub(super) span: Option<Span>,
    /// The variables of the template, while `templatefile` renders one. A template can use no other names.
    pub(super) template_variables: Option<&'r Type>,
    /// What explains the failures in the current expression.
    pub(super) trace: FailureTrace,
}

impl<'a, 'r> ConfigScope<'a, 'r> {
    pub(super) fn new(config: UnitConfig<'a>, state: &'r mut EvaluationState) -> Self {
        let trace = FailureTrace::default();
        Self { config, state, source: "", span: None, template_variables: None, trace }
    }

    pub(super) fn infer(mut self, tree: &'r ValueTree<'_>, expression: &Expression) -> Type {
        self.span = Some(tree.span_of(expression));
        let span_in_file = |span| tree.span_in_file(span);
        let InferredValue { value, problems } =
            self.infer_with_problems(tree.source(), expression, &span_in_file);
        self.record_failures(problems);
        value
    }

    /// Like [`Self::infer`], for an expression that was parsed from `source`. Its failures are not recorded.
    pub(super) fn infer_in(mut self, source: &'r str, expression: &Expression) -> Type {
        self.infer_with_problems(source, expression, &|span| span).value
    }

    fn infer_with_problems(
        &mut self,
        source: &'r str,
        expression: &Expression,
        span_in_file: &dyn Fn(Span) -> Span,
    ) -> InferredValue {
        if self.state.depth == MAX_DEPTH {
            // Another branch may reach the same value through a shorter chain.
            self.state.depends_on_choices = true;
            self.record_omission(UncheckedValues::TooLarge);
            return Type::UNKNOWN.into();
        }

        self.source = source;
        self.state.depth += 1;
        let inferred = infer(self, expression, source, span_in_file);
        self.state.depth -= 1;
        inferred
    }

    /// Returns a state without choices or cached local values, for a separate, nested evaluation.
    pub(super) fn nested_state(&self) -> EvaluationState {
        EvaluationState {
            depth: self.state.depth,
            reading_unit: self.state.reading_unit.clone(),
            ..EvaluationState::default()
        }
    }

    /// Evaluates an attribute in `file`, for the same unit.
    pub(super) fn evaluate_attribute(&mut self, file: &Path, attribute: Node<'_>) -> Type {
        let Some(tree) = native_tree(attribute) else { return Type::UNKNOWN };
        let config = UnitConfig { file, ..self.config };
        let value = ConfigScope::new(config, self.state).infer(&tree, tree.expression());
        if must_hide(attribute, config) {
            value.hidden()
        } else {
            value.assigned_to(&attribute.name())
        }
    }

    /// Returns the local value `name` of a file, or `None` if the file does not define it.
    pub(super) fn evaluate_local(&mut self, file: &Path, name: &str) -> Option<Type> {
        let key = LocalKey { file: file.to_owned(), name: name.to_owned() };
        if let Some(cached) = self.state.locals.get(&key) {
            self.state.depends_on_choices |= cached.depends_on_choices;
            return Some(cached.value.clone());
        }

        let parsed = self.config.files.get::<ParsedFile>(file);
        let items = parsed.valid_document()?.top_level();
        let attribute = items.blocks("locals", 0).find_map(|block| block.attribute(name))?;

        // If the local value refers to itself, the inner lookup finds this entry and ends the recursion. Another branch
        // may enter the cycle elsewhere.
        let pending = LocalValue { value: Type::UNKNOWN, depends_on_choices: true };
        self.state.locals.insert(key.clone(), pending);

        let reader_depends_on_choices = mem::take(&mut self.state.depends_on_choices);
        let value = self.evaluate_attribute(file, attribute);
        let depends_on_choices = self.state.depends_on_choices;
        self.state.depends_on_choices |= reader_depends_on_choices;

        self.state.locals.insert(key, LocalValue { value: value.clone(), depends_on_choices });
        Some(value)
    }

    /// Returns all local values of a file as an object.
    pub(super) fn evaluate_all_locals(&mut self, file: &Path) -> Option<Type> {
        let parsed = self.config.files.get::<ParsedFile>(file);

        let mut fields = Vec::new();
        for local in local_attributes(parsed.valid_document()?) {
            fields.push(ObjectField::new(local.name(), self.evaluate_local(file, &local.name())?));
        }
        Some(Type::object(fields))
    }

    /// Returns the value of a reference that cannot be resolved. In an answer, it says why it is unknown.
    fn unknown_value(&self, reference: &ValueReference<'_>) -> Type {
        let UnitConfig { evaluator, files, file, .. } = self.config;
        let Some(causes) = evaluator.causes() else { return Type::UNKNOWN };

        causes.explain(Type::UNKNOWN, &|| {
            let name = step_name(reference, 0).unwrap_or_default();
            match reference.root {
                "dependency" => format!(
                    "the outputs of `dependency.{name}` come from its state, which `rf` does not read"
                ),
                root @ ("feature" | "include" | "local" | "values" | "var") => {
                    format!("`{root}.{name}` is not known in `{}`", files.shown_name(file))
                }
                // Any other name may be a secret without its quotes.
                _ => format!("`{}` refers to an undefined name", files.shown_name(file)),
            }
        })
    }
}

/// Checks whether the value of an attribute in the file of `config` must not be shown.
fn must_hide(attribute: Node<'_>, config: UnitConfig<'_>) -> bool {
    // The values in `inputs` are not hidden as a whole because one of them is secret.
    if config.evaluator.hides_secrets() && !attribute.is("inputs") {
        let secrets = secret_spans(config.file, config.files);
        if secrets.iter().any(|secret| secret.overlaps(attribute.value_span())) {
            return true;
        }
    }
    config.files.is_confidential_cached(config.file)
}

/// Returns the name in a step such as `.name` or `["name"]`.
pub(crate) fn step_name<'a>(reference: &ValueReference<'a>, step: usize) -> Option<&'a str> {
    Some(named_step(reference, step)?.name)
}

impl InferenceScope for ConfigScope<'_, '_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        if let Some(variables) = self.template_variables {
            return ResolvedSymbol::root(
                variables.field(reference.root).cloned().unwrap_or(Type::UNKNOWN),
            );
        }

        let file = self.config.file;
        let resolved = match (reference.root, step_name(reference, 0)) {
            ("local", Some(name)) => {
                self.evaluate_local(file, name).map(|value| ResolvedSymbol::new(value, 1))
            }
            ("values", _) => {
                problems.extend(self.reject_values_in_include(reference.span));
                self.values().map(ResolvedSymbol::root)
            }
            ("include", _) => self.resolve_include(reference),
            ("commands", Some("accept_vars")) => {
                Some(ResolvedSymbol::new(Type::tuple(COMMANDS_WITH_VARIABLES.map(Type::string)), 1))
            }
            ("dependency", _) if self.state.has_outputs => {
                self.resolve_dependency(reference, problems)
            }
            _ => None,
        };
        resolved.unwrap_or_else(|| ResolvedSymbol::root(self.unknown_value(reference)))
    }

    fn answering(&self) -> Option<AnswerSettings> {
        let UnitConfig { evaluator, files, file, .. } = self.config;
        Some(AnswerSettings {
            causes: Arc::clone(evaluator.causes()?),
            place: Some(format!("`{}`", files.shown_name(file))),
            is_secret: self.template_variables.is_some()
                || files.is_confidential_cached(file)
                || !secret_spans(file, files).is_empty(),
        })
    }

    fn file(&mut self, path: &Type, request: FileRequest) -> FileLookup {
        self.look_up_file(path, request).unwrap_or(FileLookup::Unknown)
    }

    fn name_of_read_file(&self, is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
        let UnitConfig { evaluator, files, .. } = self.config;
        files.name_of_file_with_text(&evaluator.text_files.borrow(), is_wanted)
    }

    fn record_omission(&mut self, reason: UncheckedValues) {
        self.config.evaluator.omissions.borrow_mut().push(reason);
    }

    fn observe(&mut self, span: Span, value: &Type) {
        if self.config.evaluator.collects_failures() {
            self.trace.observe(span, value);
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.config.evaluator.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        if self.template_variables.is_some() { self.template_functions() } else { Some(&FUNCTIONS) }
    }

    fn template_functions(&self) -> Option<&'static FunctionTable> {
        // Other evaluations can be a part of reading the unit, so they must not ask for it.
        let UnitConfig { evaluator, files, place, .. } = self.config;
        let unit =
            evaluator.collects_failures().then(|| files.get::<TerragruntUnit>(place.directory));
        Some(template_functions(unit.as_deref(), files))
    }

    fn check_call(
        &mut self,
        call: &FuncCall,
        arguments: &[Type],
        span: Span,
    ) -> Option<Diagnostic> {
        self.find_call_failure(call, arguments, span)
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        self.call_function(call, arguments)
    }

    fn choose(&mut self, count: usize) -> Option<usize> {
        self.state.depends_on_choices = true;
        self.state.choices.as_mut()?.choose(count)
    }

    fn is_planning(&self) -> bool {
        true
    }

    fn is_after_apply(&self) -> bool {
        true
    }
}
