//! The values of expressions for one unit, as far as they are known without running Terragrunt.
//!
//! [`crate::semantic::types`] computes them. This module gives it the names and the functions of Terragrunt. It is
//! separate from the check of a file, since an included file has different values in each unit.

mod choices;
mod dependencies;
mod directories;
mod failures;
mod functions;
mod missing_files;
mod other_files;
mod scope;
mod texts;
mod values;

pub(crate) use directories::takes_include_label;
pub(crate) use failures::{ConfigFailure, UnitFailures};
pub(super) use scope::step_name;

pub(crate) use texts::{
    CertainText, PossibleTexts, UNKNOWN, last_name, texts_of_values, unknown_texts,
};
pub(super) use values::values_in_file;

use super::unit::UnitPlace;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionReason, UncheckedValues};
use crate::languages::interface::{PathCollector, Reads};
use crate::semantic::types::{CauseTable, ObjectField, StepBudget, Type};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::first_argument;
use crate::syntax::reach::visit_parts;
use choices::BranchChoices;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use other_files::ReadConfig;
use scope::{ConfigScope, EvaluationState};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// Returns the tree of the value of an attribute, or `None` in JSON, whose values are not evaluated.
pub(crate) fn native_tree(attribute: Node<'_>) -> Option<ValueTree<'_>> {
    if attribute.is_json() { None } else { attribute.tree() }
}

/// Returns the items of all `locals` blocks.
pub(crate) fn local_attributes(document: Document<'_>) -> impl Iterator<Item = Node<'_>> {
    document.top_level().blocks("locals", 0).flat_map(|block| block.items().iter())
}

/// What an evaluation assumes about the environment variables that `get_env` reads.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum EnvVariables {
    /// They can have any value.
    #[default]
    Unknown,
    /// No variable is set, so `get_env("STAGE", "dev")` returns its default.
    Unset,
}

/// The reason for which a unit is evaluated.
enum EvaluationGoal {
    /// Its includes, its source and its inputs are needed. The index of all units is built from these, so the
    /// evaluation must not search the repository. It leaves a file unknown that is not there.
    Structure,
    /// The same values are needed for a message, so their secrets are hidden.
    Messages,
    /// The expressions that make Terragrunt fail are collected.
    Failures { secrets: SecretValues },
    /// A user asks for values, as with `rf eval`. The table gets the reasons why values are unknown.
    Answer { causes: Arc<CauseTable> },
}

/// Whether secret values are marked as hidden. Finding them needs a search of the repository.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SecretValues {
    Hidden,
    Unmarked,
}

/// The state that the evaluations for one unit share.
pub(crate) struct UnitEvaluator<'a> {
    pub(crate) files: Files<'a>,
    goal: EvaluationGoal,
    env_variables: EnvVariables,
    /// The limit on the work of all evaluations together.
    budget: Rc<StepBudget>,
    /// The files that were read with `file` or `templatefile`.
    text_files: RefCell<Vec<PathBuf>>,
    /// The results of `read_terragrunt_config`.
    config_cache: RefCell<HashMap<PathBuf, ReadConfig>>,
    /// The `values` of instances with their secrets hidden, by the directories of the instances.
    values_cache: RefCell<HashMap<PathBuf, Type>>,
    /// The reasons why values are unknown although Terragrunt knows them.
    omissions: RefCell<Vec<UncheckedValues>>,
    /// The reasons why references to outputs are not checked, by the names of their dependencies.
    unchecked_outputs: RefCell<BTreeMap<String, OmissionReason>>,
    /// Whether `get_path_to_repo_root` was called, whose result ends with a `/` in older releases.
    pub(super) has_read_path_to_root: Cell<bool>,
}

impl<'a> UnitEvaluator<'a> {
    pub(crate) fn new(files: Files<'a>) -> Self {
        Self::for_size(0, files)
    }

    /// Returns an evaluator whose budget is enough for all expressions in a file of this size.
    pub(super) fn for_size(size: usize, files: Files<'a>) -> Self {
        Self {
            files,
            goal: EvaluationGoal::Structure,
            env_variables: EnvVariables::Unknown,
            budget: Rc::new(StepBudget::for_size(size)),
            text_files: RefCell::default(),
            config_cache: RefCell::default(),
            values_cache: RefCell::default(),
            omissions: RefCell::default(),
            unchecked_outputs: RefCell::default(),
            has_read_path_to_root: Cell::default(),
        }
    }

    pub(crate) fn for_messages(files: Files<'a>) -> Self {
        Self { goal: EvaluationGoal::Messages, ..Self::new(files) }
    }

    /// Returns an evaluator for an answer, which shows the values to a user, as `rf eval` does.
    pub(crate) fn for_answer(env_variables: EnvVariables, files: Files<'a>) -> Self {
        let goal = EvaluationGoal::Answer { causes: files.get_global() };
        Self { goal, env_variables, ..Self::new(files) }
    }

    /// Returns the table for the reasons why values are unknown, if this is an evaluator for an answer.
    const fn causes(&self) -> Option<&Arc<CauseTable>> {
        match &self.goal {
            EvaluationGoal::Answer { causes } => Some(causes),
            _ => None,
        }
    }

    /// Checks whether secret values are marked as hidden, since a message or an answer may show values.
    pub(crate) const fn hides_secrets(&self) -> bool {
        matches!(
            self.goal,
            EvaluationGoal::Messages
                | EvaluationGoal::Answer { .. }
                | EvaluationGoal::Failures { secrets: SecretValues::Hidden }
        )
    }

    /// Checks whether a file that is not there counts as missing, and not as unknown.
    const fn knows_missing_files(&self) -> bool {
        !matches!(self.goal, EvaluationGoal::Structure | EvaluationGoal::Messages)
    }

    const fn collects_failures(&self) -> bool {
        matches!(self.goal, EvaluationGoal::Failures { .. })
    }

    /// Returns the configuration in `file`, as a part of the unit at `place`.
    pub(crate) fn config(&'a self, file: &'a Path, place: UnitPlace<'a>) -> UnitConfig<'a> {
        UnitConfig { evaluator: self, files: self.files, place, file }
    }

    /// If `value` is the `locals` object of a file that `read_terragrunt_config` has read, returns that file.
    pub(crate) fn file_with_locals(&self, value: &Type) -> Option<PathBuf> {
        let has_same_locals = |config: &ReadConfig| {
            config.value.field("locals").is_some_and(|locals| locals.shape() == value.shape())
        };

        // Several files can have the same local values. The choice must not depend on the order of the map.
        let configs = self.config_cache.borrow();
        configs
            .iter()
            .filter(|(_, config)| has_same_locals(config))
            .map(|(path, _)| path)
            .min()
            .cloned()
    }

    /// Returns the files whose text was read.
    pub(super) fn text_files(&self) -> Vec<PathBuf> {
        let mut paths = self.text_files.borrow().clone();
        paths.sort();
        paths.dedup();
        paths
    }
}

/// A configuration that is evaluated for a unit.
#[derive(Clone, Copy)]
pub(crate) struct UnitConfig<'a> {
    pub(crate) evaluator: &'a UnitEvaluator<'a>,
    pub(crate) files: Files<'a>,
    /// The place of the unit, where relative paths start.
    pub(crate) place: UnitPlace<'a>,
    /// The unit file, or a file that the unit includes.
    pub(crate) file: &'a Path,
}

impl UnitConfig<'_> {
    /// Returns what is known of an expression in `tree`, whichever branches are taken.
    pub(crate) fn evaluate(self, tree: &ValueTree<'_>, expression: &Expression) -> Type {
        ConfigScope::new(self, &mut EvaluationState::default()).infer(tree, expression)
    }

    /// Returns what the file reads as `values`.
    pub(crate) fn values(self) -> Option<Type> {
        ConfigScope::new(self, &mut EvaluationState::default()).values()
    }

    /// Returns the local values of the file.
    pub(crate) fn locals(self) -> Vec<ObjectField> {
        let mut state = EvaluationState::default();
        let object = ConfigScope::new(self, &mut state).evaluate_all_locals(self.file);
        object.as_ref().and_then(Type::fields).unwrap_or_default().to_vec()
    }

    /// Like [`Self::evaluate`], for the whole value of an attribute.
    pub(crate) fn evaluate_attribute(self, attribute: Node<'_>) -> Type {
        match native_tree(attribute) {
            Some(tree) => self.evaluate(&tree, tree.expression()),
            None => Type::UNKNOWN,
        }
    }

    /// Returns the values that an expression has with the different branches of its conditions.
    pub(crate) fn alternatives(self, tree: &ValueTree<'_>, expression: &Expression) -> Vec<Type> {
        let mut values = Vec::new();
        let choices = Some(BranchChoices::default());
        let mut next_state = Some(EvaluationState { choices, ..EvaluationState::default() });
        while let Some(mut state) = next_state {
            let value = ConfigScope::new(self, &mut state).infer(tree, expression);
            if !values.contains(&value) {
                values.push(value);
            }
            next_state = state.with_next_choices();
        }
        values
    }

    /// Returns the texts that an expression can have.
    pub(super) fn texts(self, tree: &ValueTree<'_>, expression: &Expression) -> PossibleTexts {
        texts_of_values(self.alternatives(tree, expression))
    }

    /// Like [`Self::texts`], without the branches that are `null`.
    pub(super) fn texts_unless_null(self, tree: &ValueTree<'_>) -> PossibleTexts {
        let mut values = self.alternatives(tree, tree.expression());
        values.retain(|value| !value.is_null());
        texts_of_values(values)
    }

    /// Like [`Self::texts`], for the whole value of an attribute.
    pub(crate) fn attribute_texts(self, attribute: Node<'_>) -> PossibleTexts {
        match native_tree(attribute) {
            Some(tree) => self.texts(&tree, tree.expression()),
            None => unknown_texts(),
        }
    }

    /// Returns the texts of the attribute `name` of a block. They are unknown if the attribute is missing.
    pub(super) fn required_texts(self, block: Node<'_>, name: &str) -> PossibleTexts {
        match block.attribute(name) {
            Some(attribute) => self.attribute_texts(attribute),
            None => unknown_texts(),
        }
    }

    /// Adds the paths that a top-level item may read, with and without environment variables.
    pub(crate) fn add_reads(self, item: Node<'_>, reads: &mut Reads) {
        for env_variables in [EnvVariables::Unknown, EnvVariables::Unset] {
            let mut state = EvaluationState { env_variables, ..EvaluationState::default() };
            PathCollector::new(&mut ConfigScope::new(self, &mut state), reads).add_item(item);
        }
    }

    /// Returns the file that the value of an attribute names, if no environment variable is set.
    pub(super) fn resolve_file(self, attribute: Node<'_>) -> Option<PathBuf> {
        let tree = native_tree(attribute)?;
        self.place.file(self.default_path(&tree, tree.expression())?, self.files)
    }

    /// Returns the name of the file that an `attribute` fails to [resolve](Self::resolve_file), if that name is known.
    pub(super) fn name_of_missing_file(self, attribute: Node<'_>) -> Option<String> {
        let tree = native_tree(attribute)?;
        let mut path = self.default_path(&tree, tree.expression());

        // A search that finds nothing makes the whole path unknown.
        visit_parts(tree.expression(), &mut |part, _| {
            if path.is_none()
                && let Some(name) = first_argument(part, "find_in_parent_folders")
                && self.default_path(&tree, part).is_none()
            {
                path = self.default_path(&tree, name);
            }
        });

        // A name that comes from another value may be secret.
        let name = Path::new(&path?).file_name()?.to_str()?.to_owned();
        tree.source().contains(&name).then_some(name)
    }

    /// Returns the text of a path, in which each `get_env` has its default.
    pub(crate) fn default_path(self, tree: &ValueTree<'_>, path: &Expression) -> Option<String> {
        let mut state =
            EvaluationState { env_variables: EnvVariables::Unset, ..EvaluationState::default() };
        let value = ConfigScope::new(self, &mut state).infer(tree, path);
        value.as_str().map(str::to_owned)
    }
}

/// Evaluates many attributes of one configuration, and each of its local values only once.
pub(super) struct AttributeEvaluator<'a> {
    pub(super) config: UnitConfig<'a>,
    state: EvaluationState,
}

impl<'a> AttributeEvaluator<'a> {
    pub(super) fn new(config: UnitConfig<'a>) -> Self {
        Self { config, state: EvaluationState::default() }
    }

    pub(super) fn evaluate(&mut self, attribute: Node<'_>) -> Type {
        ConfigScope::new(self.config, &mut self.state)
            .evaluate_attribute(self.config.file, attribute)
    }
}
