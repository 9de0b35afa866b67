//! Evaluates the configurations that a file includes or reads, as in `include.root.locals.region` and
//! `read_terragrunt_config("env.hcl")`.

use super::scope::{ConfigScope, EvaluationState, step_name};
use super::{ConfigFailure, EnvVariables, UnitConfig, native_tree};
use crate::db::ParsedFile;
use crate::languages::terraform::typing::unit_inputs::through_json;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::languages::terragrunt::{STACK_FILE, VALUES_FILE};
use crate::semantic::types::{ObjectField, ResolvedSymbol, Type, ValueReference};
use crate::syntax::document::{Document, Node};
use std::borrow::Cow;
use std::path::{Path, PathBuf};

/// The attributes and blocks that the result of `read_terragrunt_config` may have although the file does not set them.
const IMPLIED_ITEMS: [&str; 10] = [
    "download_dir",
    "generate",
    "iam_assume_role_duration",
    "iam_assume_role_session_name",
    "iam_role",
    "iam_web_identity_token",
    "skip",
    "terraform_binary",
    "terraform_version_constraint",
    "terragrunt_version_constraint",
];

/// Like [`IMPLIED_ITEMS`], for a file that includes another file.
const MERGED_ITEMS: [&str; 10] = [
    "catalog",
    "dependencies",
    "dependency",
    "engine",
    "errors",
    "exclude",
    "feature",
    "prevent_destroy",
    "remote_state",
    "terraform",
];

/// The result of `read_terragrunt_config` for one file.
#[derive(Clone)]
pub(super) struct ReadConfig {
    pub(super) value: Type,
    /// The expressions that make the call fail.
    pub(super) failures: Vec<ConfigFailure>,
}

impl ConfigScope<'_, '_> {
    /// Returns the file of the `include` block with this label, or of the first such block.
    pub(super) fn included_file(&self, label: Option<&str>) -> Option<PathBuf> {
        let UnitConfig { files, file, place, .. } = self.config;
        let parsed = files.get::<ParsedFile>(file);
        let has_label = |block: &Node<'_>| match label {
            Some(label) => block.label().is_some_and(|block_label| block_label.text == label),
            None => true,
        };
        let block = parsed.valid_document()?.top_level().blocks("include", 1).find(has_label)?;

        let tree = native_tree(block.attribute("path")?)?;
        let mut state =
            EvaluationState { env_variables: EnvVariables::Unset, ..self.nested_state() };
        let path = ConfigScope::new(self.config, &mut state).infer(&tree, tree.expression());
        place.file(path.as_str()?, files)
    }

    /// Resolves a reference such as `include.root.locals.name`.
    pub(super) fn resolve_include(
        &mut self,
        reference: &ValueReference<'_>,
    ) -> Option<ResolvedSymbol> {
        // The only `include` of a file needs no label, as in `include.locals.name`.
        let label = step_name(reference, 0).filter(|name| !matches!(*name, "locals" | "inputs"));
        let file = self.included_file(label)?;

        // The index of the step that is `locals` or `inputs`.
        let section_index = usize::from(label.is_some());
        let name_index = section_index + 1;

        match step_name(reference, section_index)? {
            "locals" => {
                let (value, steps) = match step_name(reference, name_index) {
                    Some(name) => (self.evaluate_local(&file, name)?, name_index + 1),
                    None => (self.evaluate_all_locals(&file)?, section_index + 1),
                };
                Some(ResolvedSymbol::new(through_json(&value), steps))
            }
            "inputs" => Some(ResolvedSymbol::new(self.evaluate_inputs(&file)?, section_index + 1)),
            _ => None,
        }
    }

    /// Returns the result of `read_terragrunt_config`, which evaluates a file in its own directory.
    pub(super) fn evaluate_config(&self, file: &Path) -> Option<ReadConfig> {
        let evaluator = self.config.evaluator;
        if let Some(cached) = evaluator.config_cache.borrow().get(file) {
            return Some(cached.clone());
        }

        // A stack and a variable file give objects of other forms.
        let parsed = evaluator.files.get::<ParsedFile>(file);
        let document = parsed.valid_document()?;
        if document.is_json() || file.ends_with(STACK_FILE) || file.ends_with(VALUES_FILE) {
            return None;
        }

        // Files can read each other. This entry ends the recursion.
        let unknown = ReadConfig { value: Type::UNKNOWN, failures: Vec::new() };
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), unknown);

        let mut state = self.nested_state();
        state.reading_unit.get_or_insert_with(|| self.config.place.directory.to_owned());
        let place =
            UnitPlace { directory: &self.config.place.directory_of(file), ..self.config.place };
        let mut scope = ConfigScope::new(evaluator.config(file, place), &mut state);
        let value = scope.evaluate_items(document);
        if evaluator.collects_failures() {
            scope.evaluate_all_attributes(file);
        }

        let config = ReadConfig { value, failures: state.failures };
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), config.clone());
        Some(config)
    }

    /// Returns an object with the top-level items of the current file. Only `locals` and `inputs` have known values.
    fn evaluate_items(&mut self, document: Document<'_>) -> Type {
        let file = self.config.file;
        let items = document.top_level();

        let mut names: Vec<Cow<'_, str>> = items.iter().map(Node::name).collect();
        names.extend(IMPLIED_ITEMS.map(Cow::from));
        if items.find("include").is_some() {
            names.extend(MERGED_ITEMS.map(Cow::from));
        }
        let mut fields: Vec<_> =
            names.into_iter().map(|name| ObjectField::new(name, Type::UNKNOWN)).collect();

        let locals = self.evaluate_all_locals(file).unwrap_or(Type::UNKNOWN);
        fields.push(ObjectField::new("locals", through_json(&locals)));
        let inputs = self.evaluate_inputs(file).unwrap_or(Type::UNKNOWN);
        fields.push(ObjectField::new("inputs", inputs));
        Type::object(fields)
    }

    /// Returns the `inputs` of a file, if they can be known.
    fn evaluate_inputs(&mut self, file: &Path) -> Option<Type> {
        let parsed = self.config.files.get::<ParsedFile>(file);
        let items = parsed.valid_document()?.top_level();

        // The inputs of an included file would be merged into these inputs, so the result is not known.
        if items.find("include").is_some() {
            return None;
        }
        Some(through_json(&self.evaluate_attribute(file, items.attribute("inputs")?)))
    }
}
