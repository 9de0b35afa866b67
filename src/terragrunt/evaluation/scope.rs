//! The names that expressions can use: local values, and the values of included and read configurations.

use super::choices::BranchChoices;
use super::{EnvVariables, UnitConfig, is_certainly_absent, local_attributes, tree_of};
use crate::db::{ParsedFile, parent};
use crate::messages::missing_file;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::table_checker::named_step;
use crate::terraform::deployment::orchestrator;
use crate::terragrunt::TERRAGRUNT;
use crate::terragrunt::secrets::secret_spans;
use crate::types::{
    AnswerSettings, Certainty, FileLookup, FileRequest, FunctionTable, InferenceScope, ObjectField,
    StepBudget, Type, TypeProblem, ValueReference, infer,
};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, FuncCall};
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Maximum length of a chain of local values and files that need each other.
const MAX_DEPTH: usize = 24;

/// The state of one evaluation of an expression, with everything that it refers to.
#[derive(Default)]
pub(super) struct EvaluationState {
    /// The branches at unknown conditions. Without them, the result of such a condition is unknown.
    pub(super) choices: Option<BranchChoices>,
    pub(super) env_variables: EnvVariables,
    /// Whether the file is evaluated for `read_terragrunt_config`, and not for the unit that is run.
    pub(super) is_in_read_config: bool,
    /// The local values so far, by their files and names.
    pub(super) locals: HashMap<(PathBuf, String), Type>,
    /// The number of expressions that are waiting for the current one. See [`MAX_DEPTH`].
    pub(super) depth: usize,
}

/// The scope in which inference resolves the references and calls of one configuration.
pub(super) struct ConfigScope<'a, 'r> {
    pub(super) config: UnitConfig<'a>,
    pub(super) state: &'r mut EvaluationState,
    /// The text from which the current expression was parsed.
    pub(super) source: &'r str,
    /// In a file that `templatefile` renders, its variables. It can use no other names.
    pub(super) template_variables: Option<&'r Type>,
}

impl<'a, 'r> ConfigScope<'a, 'r> {
    pub(super) fn new(config: UnitConfig<'a>, state: &'r mut EvaluationState) -> Self {
        Self { config, state, source: "", template_variables: None }
    }

    pub(super) fn infer(self, tree: &'r ValueTree<'_>, expression: &Expression) -> Type {
        self.infer_in(tree.source(), expression)
    }

    /// Infers an expression that was parsed from `source`. The check of its file reports the mistakes.
    pub(super) fn infer_in(mut self, source: &'r str, expression: &Expression) -> Type {
        if self.state.depth == MAX_DEPTH {
            return Type::UNKNOWN;
        }

        self.source = source;
        self.state.depth += 1;
        let value = infer(&mut self, expression, source, &|span| span).value;
        self.state.depth -= 1;
        value
    }

    /// Returns a state without choices or cached local values, for a separate evaluation inside this one.
    pub(super) fn nested_state(&self) -> EvaluationState {
        EvaluationState {
            depth: self.state.depth,
            is_in_read_config: self.state.is_in_read_config,
            ..EvaluationState::default()
        }
    }

    /// Evaluates an attribute in `file`, for the same unit.
    fn evaluate_attribute(&mut self, file: &Path, attribute: Node<'_>) -> Type {
        let Some(tree) = tree_of(attribute) else { return Type::UNKNOWN };
        let config = UnitConfig { file, ..self.config };
        let value = ConfigScope::new(config, self.state).infer(&tree, tree.expression());
        if must_hide(attribute, config) { value.hidden() } else { value }
    }

    fn evaluate_local(&mut self, file: &Path, name: &str) -> Option<Type> {
        let key = (file.to_owned(), name.to_owned());
        if let Some(cached) = self.state.locals.get(&key) {
            return Some(cached.clone());
        }

        let parsed = self.config.files.get::<ParsedFile>(file);
        let items = parsed.valid_document()?.top_level();
        let attribute = items.blocks("locals", 0).find_map(|block| block.attribute(name))?;

        // If the local value refers to itself, the inner lookup finds this entry and ends the recursion.
        self.state.locals.insert(key.clone(), Type::UNKNOWN);
        let value = self.evaluate_attribute(file, attribute);
        self.state.locals.insert(key, value.clone());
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

    fn evaluate_inputs(&mut self, file: &Path) -> Option<Type> {
        let parsed = self.config.files.get::<ParsedFile>(file);
        let items = parsed.valid_document()?.top_level();

        // The inputs of an included file would be merged into these, so the result is not known.
        if items.find("include").is_some() {
            return None;
        }
        Some(self.evaluate_attribute(file, items.attribute("inputs")?))
    }

    /// Returns the file of the `include` block with this label, or of the first such block.
    pub(super) fn included_file(&self, label: Option<&str>) -> Option<PathBuf> {
        let UnitConfig { files, file, unit, .. } = self.config;
        let parsed = files.get::<ParsedFile>(file);
        let has_label = |block: &Node<'_>| match label {
            Some(label) => block.label().is_some_and(|block_label| block_label.text == label),
            None => true,
        };
        let block = parsed.valid_document()?.top_level().blocks("include", 1).find(has_label)?;

        let tree = tree_of(block.attribute("path")?)?;
        let mut state =
            EvaluationState { env_variables: EnvVariables::Unset, ..self.nested_state() };
        let path = ConfigScope::new(self.config, &mut state).infer(&tree, tree.expression());
        files.file(unit, path.as_str()?)
    }

    /// Resolves a reference such as `include.root.locals.name`. Returns a value, and the number of steps up
    /// to that value.
    fn resolve_include(&mut self, reference: &ValueReference<'_>) -> Option<(Type, usize)> {
        // The only `include` of a file needs no label, as in `include.locals.name`.
        let label = step_name(reference, 0).filter(|name| !matches!(*name, "locals" | "inputs"));
        let file = self.included_file(label)?;

        // The index of the step that is `locals` or `inputs`.
        let section = usize::from(label.is_some());
        match (step_name(reference, section)?, step_name(reference, section + 1)) {
            ("locals", Some(name)) => Some((self.evaluate_local(&file, name)?, section + 2)),
            ("locals", None) => Some((self.evaluate_all_locals(&file)?, section + 1)),
            ("inputs", _) => Some((self.evaluate_inputs(&file)?, section + 1)),
            _ => None,
        }
    }

    /// Returns the result of `read_terragrunt_config`, which evaluates a file in its own directory.
    pub(super) fn evaluate_config(&self, file: &Path) -> Option<Type> {
        let evaluator = self.config.evaluator;
        if let Some(cached) = evaluator.config_cache.borrow().get(file) {
            return Some(cached.clone());
        }

        // Files can read each other. This entry ends the recursion.
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), Type::UNKNOWN);

        let parsed = evaluator.files.get::<ParsedFile>(file);
        let document = parsed.valid_document()?;
        if document.is_json() {
            return None;
        }

        let mut state = EvaluationState { is_in_read_config: true, ..self.nested_state() };
        let mut scope = ConfigScope::new(evaluator.config(file, parent(file)), &mut state);

        // Only `locals` and `inputs` are evaluated. The other items are unknown.
        let mut fields: Vec<ObjectField> = document
            .top_level()
            .iter()
            .map(|item| ObjectField::new(item.name(), Type::UNKNOWN))
            .collect();
        fields.push(ObjectField::new("locals", scope.evaluate_all_locals(file)?));
        fields
            .push(ObjectField::new("inputs", scope.evaluate_inputs(file).unwrap_or(Type::UNKNOWN)));

        let config = Type::object(fields);
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), config.clone());
        Some(config)
    }

    /// Returns the value of a reference that cannot be resolved. In an answer, it says why it is unknown.
    fn unknown_value(&self, reference: &ValueReference<'_>) -> Type {
        let UnitConfig { evaluator, files, file, .. } = self.config;
        let Some(causes) = &evaluator.causes else { return Type::UNKNOWN };

        causes.explain(Type::UNKNOWN, &|| {
            let name = step_name(reference, 0).unwrap_or_default();
            match reference.root {
                "dependency" => format!("the outputs of `dependency.{name}` are in its state"),
                root => format!("`{root}.{name}` is not known in `{}`", files.shown_name(file)),
            }
        })
    }
}

/// Checks whether the value of an attribute in the file of `config` must not be shown.
fn must_hide(attribute: Node<'_>, config: UnitConfig<'_>) -> bool {
    if config.evaluator.is_answering() && !attribute.is("inputs") {
        let secrets = secret_spans(config.file, config.files);
        if secrets.iter().any(|secret| secret.overlaps(attribute.value_span())) {
            return true;
        }
    }
    config.files.is_confidential(config.file)
}

/// Returns the name in a step such as `.name` or `["name"]`.
fn step_name<'a>(reference: &ValueReference<'a>, step: usize) -> Option<&'a str> {
    Some(named_step(reference, step)?.name)
}

impl InferenceScope for ConfigScope<'_, '_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> (Type, usize) {
        if let Some(variables) = self.template_variables {
            return (variables.field(reference.root).cloned().unwrap_or(Type::UNKNOWN), 0);
        }

        let file = self.config.file;
        let resolved = match (reference.root, step_name(reference, 0)) {
            ("local", Some(name)) => self.evaluate_local(file, name).map(|value| (value, 1)),
            ("include", _) => self.resolve_include(reference),
            _ => None,
        };
        resolved.unwrap_or_else(|| (self.unknown_value(reference), 0))
    }

    fn answering(&self) -> Option<AnswerSettings> {
        let UnitConfig { evaluator, files, file, .. } = self.config;
        Some(AnswerSettings {
            causes: evaluator.causes.clone()?,
            place: format!("`{}`", files.shown_name(file)),
            is_secret: self.template_variables.is_some()
                || files.is_confidential(file)
                || !secret_spans(file, files).is_empty(),
        })
    }

    /// Only says which files are missing, for `try` and `fileexists` in an answer. The files that exist are
    /// read by [`Self::call_function`].
    fn file(&mut self, path: &Type, _: FileRequest) -> FileLookup {
        let UnitConfig { evaluator, files, unit, file } = self.config;

        if evaluator.is_answering()
            && let Some(path) = path.as_str()
            && !path.starts_with('~')
            && is_certainly_absent(parent(file), path, files)
            && is_certainly_absent(unit, path, files)
        {
            return FileLookup::Missing;
        }
        FileLookup::Unknown
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.config.evaluator.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&TERRAGRUNT.functions)
    }

    /// In an answer, lets `find_in_parent_folders("NAME")` fail if there is no such file, so that `try` can
    /// catch the failure.
    fn intercept_call(
        &mut self,
        call: &FuncCall,
        span: Span,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        let UnitConfig { evaluator, files, unit, .. } = self.config;
        if !evaluator.is_answering() {
            return false;
        }

        // A second argument is a fallback.
        if call.name.name.as_str() != "find_in_parent_folders" || call.args.len() != 1 {
            return false;
        }
        let Some(name) = call.args.get(0).and_then(Expression::as_str) else { return false };

        let may_exist = self.find_above(name).is_some()
            || files.ancestors(unit).any(|above| files.is_build_product(above, name.as_ref()));
        if may_exist {
            return false;
        }

        // The search may succeed in a copy of the unit.
        if !orchestrator(files).plans(unit, files) {
            return false;
        }
        problems.push(TypeProblem::failure(Certainty::Always, missing_file::missing(span, name)));
        true
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        self.call_function(call, arguments)
    }

    fn choose(&mut self, count: usize) -> Option<usize> {
        self.state.choices.as_mut()?.choose(count)
    }

    fn is_planning(&self) -> bool {
        true
    }

    fn is_after_apply(&self) -> bool {
        true
    }
}
