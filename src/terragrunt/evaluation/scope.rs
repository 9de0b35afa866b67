//! The names that expressions can use: local values, and those of included and read configurations.

use super::choices::Choices;
use super::{Config, local_attributes, tree_of};
use crate::db::{ParsedFile, parent};
use crate::messages::missing_file;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::table_checker::named_step;
use crate::terraform::deployment::orchestrator;
use crate::terragrunt::{TERRAGRUNT, secrets};
use crate::types::{
    Answering, Certainty, Field, File, FileRequest, Functions, Problem, Reference, Scope,
    StepBudget, Type, infer,
};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, FuncCall};
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Maximum length of a chain of local values and files that need each other.
const MAX_DEPTH: usize = 24;

/// One evaluation of an expression, with everything that it refers to.
#[derive(Default)]
pub(super) struct Run {
    /// The branches at unknown conditions. Without them, the result of such a condition is unknown.
    pub(super) choices: Option<Choices>,
    /// Whether `get_env` returns its default.
    pub(super) has_empty_environment: bool,
    /// Whether the file is evaluated for `read_terragrunt_config`, and not for the unit that is run.
    pub(super) is_in_read_config: bool,
    /// The local values so far, by their files and names.
    pub(super) locals: HashMap<(PathBuf, String), Type>,
    pub(super) depth: usize,
}

/// The scope in which inference resolves the references and calls of one configuration.
pub(super) struct ConfigScope<'a, 'r> {
    pub(super) config: Config<'a>,
    pub(super) run: &'r mut Run,
    /// The text from which the current expression was parsed.
    pub(super) source: &'r str,
    /// In a file that `templatefile` renders, its variables. It can use no other names.
    pub(super) template_variables: Option<&'r Type>,
}

impl<'a, 'r> ConfigScope<'a, 'r> {
    pub(super) fn new(config: Config<'a>, run: &'r mut Run) -> Self {
        Self { config, run, source: "", template_variables: None }
    }

    pub(super) fn infer(self, tree: &'r ValueTree<'_>, expression: &Expression) -> Type {
        self.infer_in(tree.source(), expression)
    }

    /// Infers an expression that was parsed from `source`. The check of its file reports the mistakes.
    pub(super) fn infer_in(mut self, source: &'r str, expression: &Expression) -> Type {
        if self.run.depth == MAX_DEPTH {
            return Type::UNKNOWN;
        }

        self.source = source;
        self.run.depth += 1;
        let value = infer(&mut self, expression, source, &|span| span).of;
        self.run.depth -= 1;
        value
    }

    /// Returns a run without choices or cached local values, for a separate evaluation inside this run.
    pub(super) fn nested_run(&self) -> Run {
        Run {
            depth: self.run.depth,
            is_in_read_config: self.run.is_in_read_config,
            ..Run::default()
        }
    }

    /// Evaluates an attribute in `file`, for the same unit.
    fn evaluate_attribute(&mut self, file: &Path, attribute: Node<'_>) -> Type {
        let Some(tree) = tree_of(attribute) else { return Type::UNKNOWN };
        let config = Config { file, ..self.config };
        let value = ConfigScope::new(config, self.run).infer(&tree, tree.expression());
        let is_secret = config.evaluator.is_answering()
            && !attribute.is("inputs")
            && secrets::of_file(file, config.files)
                .iter()
                .any(|secret| secret.overlaps(attribute.value_span()));
        if is_secret || config.files.is_confidential(file) { value.hidden() } else { value }
    }

    fn evaluate_local(&mut self, file: &Path, name: &str) -> Option<Type> {
        let key = (file.to_owned(), name.to_owned());
        if let Some(known) = self.run.locals.get(&key) {
            return Some(known.clone());
        }

        let parsed = self.config.files.get::<ParsedFile>(file);
        let mut blocks = parsed.valid_document()?.top_level().blocks("locals", 0);
        let attribute = blocks.find_map(|block| block.attribute(name))?;

        // If the local value refers to itself, the inner lookup finds this entry and ends the recursion.
        self.run.locals.insert(key.clone(), Type::UNKNOWN);
        let value = self.evaluate_attribute(file, attribute);
        self.run.locals.insert(key, value.clone());
        Some(value)
    }

    /// Returns all local values of a file as an object.
    pub(super) fn evaluate_all_locals(&mut self, file: &Path) -> Option<Type> {
        let parsed = self.config.files.get::<ParsedFile>(file);

        let mut fields = Vec::new();
        for local in local_attributes(parsed.valid_document()?) {
            fields.push(Field::new(local.name(), self.evaluate_local(file, &local.name())?));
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

    /// Returns the file of the `include` block with this label, or of the first one.
    pub(super) fn included_file(&self, label: Option<&str>) -> Option<PathBuf> {
        let Config { files, file, unit, .. } = self.config;
        let parsed = files.get::<ParsedFile>(file);
        let has_label = |block: &Node<'_>| match label {
            Some(label) => block.label().is_some_and(|written| written.text == label),
            None => true,
        };
        let block = parsed.valid_document()?.top_level().blocks("include", 1).find(has_label)?;

        let tree = tree_of(block.attribute("path")?)?;
        let mut run = Run { has_empty_environment: true, ..self.nested_run() };
        let path = ConfigScope::new(self.config, &mut run).infer(&tree, tree.expression());
        files.file(unit, path.as_str()?)
    }

    /// Resolves `include.root.locals.name` and the like. The only `include` of a file needs no label.
    fn resolve_include(&mut self, reference: &Reference<'_>) -> Option<(Type, usize)> {
        let label = step_name(reference, 0).filter(|name| !matches!(*name, "locals" | "inputs"));
        let file = self.included_file(label)?;

        // The index of the step that is `locals` or `inputs`.
        let part = usize::from(label.is_some());
        match (step_name(reference, part)?, step_name(reference, part + 1)) {
            ("locals", Some(name)) => Some((self.evaluate_local(&file, name)?, part + 2)),
            ("locals", None) => Some((self.evaluate_all_locals(&file)?, part + 1)),
            ("inputs", _) => Some((self.evaluate_inputs(&file)?, part + 1)),
            _ => None,
        }
    }

    /// Returns the result of `read_terragrunt_config`, which evaluates a file in its own directory.
    pub(super) fn evaluate_config(&self, file: &Path) -> Option<Type> {
        let evaluator = self.config.evaluator;
        if let Some(known) = evaluator.config_cache.borrow().get(file) {
            return Some(known.clone());
        }

        // Files can read each other. This entry ends the recursion.
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), Type::UNKNOWN);

        let parsed = evaluator.files.get::<ParsedFile>(file);
        let items = parsed.valid_document().filter(|document| !document.is_json())?.top_level();
        let mut run = Run { is_in_read_config: true, ..self.nested_run() };
        let mut scope = ConfigScope::new(evaluator.config(file, parent(file)), &mut run);

        // Only `locals` and `inputs` are evaluated. The other items are unknown.
        let mut fields: Vec<Field> =
            items.iter().map(|item| Field::new(item.name(), Type::UNKNOWN)).collect();
        fields.push(Field::new("locals", scope.evaluate_all_locals(file)?));
        fields.push(Field::new("inputs", scope.evaluate_inputs(file).unwrap_or(Type::UNKNOWN)));

        let config = Type::object(fields);
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), config.clone());
        Some(config)
    }
}

/// Returns the name in a step such as `.name` or `["name"]`.
fn step_name<'a>(reference: &Reference<'a>, step: usize) -> Option<&'a str> {
    Some(named_step(reference, step)?.name)
}

impl Scope for ConfigScope<'_, '_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        if let Some(variables) = self.template_variables {
            return (variables.field(reference.root).cloned().unwrap_or(Type::UNKNOWN), 0);
        }

        let file = self.config.file;
        let resolved = match (reference.root, step_name(reference, 0)) {
            ("local", Some(name)) => self.evaluate_local(file, name).map(|value| (value, 1)),
            ("include", _) => self.resolve_include(reference),
            _ => None,
        };
        let reason = || match (reference.root, step_name(reference, 0).unwrap_or_default()) {
            ("dependency", name) => format!("the outputs of `dependency.{name}` are in its state"),
            (root, name) => {
                format!("`{root}.{name}` is not known in `{}`", self.config.files.shown_name(file))
            }
        };
        let unknown = || {
            let causes = self.config.evaluator.causes.as_ref();
            causes.map_or(Type::UNKNOWN, |causes| causes.explain(Type::UNKNOWN, &reason))
        };
        resolved.unwrap_or_else(|| (unknown(), 0))
    }

    fn answering(&self) -> Option<Answering> {
        let Config { evaluator, files, file, .. } = self.config;
        Some(Answering {
            causes: evaluator.causes.clone()?,
            place: format!("`{}`", files.shown_name(file)),
            is_secret: self.template_variables.is_some()
                || files.is_confidential(file)
                || !secrets::of_file(file, files).is_empty(),
        })
    }

    /// Only says which files are missing, for `try` and `fileexists` in an answer. [`Self::call_function`] reads the others.
    fn file(&mut self, path: &Type, _: FileRequest) -> File {
        let Config { evaluator, files, unit, file } = self.config;
        let is_missing = |path: &str| {
            [parent(file), unit].iter().all(|start| {
                files.locate(start, path.as_ref()).is_none()
                    && !files.is_build_product(start, path.as_ref())
            })
        };
        if evaluator.is_answering()
            && path.as_str().is_some_and(|path| !path.starts_with('~') && is_missing(path))
        {
            File::Missing
        } else {
            File::Unknown
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.config.evaluator.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&TERRAGRUNT.functions)
    }

    /// Lets a search without a result fail in an answer, so that `try` can catch that. It may succeed in a copy.
    fn intercept_call(&mut self, call: &FuncCall, span: Span, problems: &mut Vec<Problem>) -> bool {
        let Config { evaluator, files, unit, .. } = self.config;
        let is_search = evaluator.is_answering()
            && call.name.name.as_str() == "find_in_parent_folders"
            && call.args.len() == 1;
        let Some(name) = call.args.get(0).filter(|_| is_search).and_then(Expression::as_str) else {
            return false;
        };

        let may_exist = self.find_above(name).is_some()
            || files.ancestors(unit).any(|above| files.is_build_product(above, name.as_ref()));
        let fails = !may_exist && orchestrator(files).plans(unit, files);
        problems.extend(
            fails.then(|| Problem::failure(Certainty::Always, missing_file::missing(span, name))),
        );
        fails
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        self.call_function(call, arguments)
    }

    fn choose(&mut self, count: usize) -> Option<usize> {
        self.run.choices.as_mut()?.choose(count)
    }

    fn is_planning(&self) -> bool {
        true
    }

    fn is_after_apply(&self) -> bool {
        true
    }
}
