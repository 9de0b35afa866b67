//! Evaluates the configurations that a file includes or reads, as in `include.root.locals.region` and
//! `read_terragrunt_config("env.hcl")`.

use super::scope::{ConfigScope, EvaluationState, step_name};
use super::{EnvVariables, UnitConfig, native_tree};
use crate::db::{ParsedFile, parent};
use crate::syntax::document::Node;
use crate::types::{ObjectField, ResolvedSymbol, Type, ValueReference};
use std::path::{Path, PathBuf};

impl ConfigScope<'_, '_> {
    /// Returns the file of the `include` block with this label, or of the first such block.
    pub(super) fn included_file(&self, label: Option<&str>) -> Option<PathBuf> {
        let UnitConfig { files, file, unit_directory, .. } = self.config;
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
        files.file(unit_directory, path.as_str()?)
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
            "locals" => match step_name(reference, name_index) {
                Some(name) => {
                    Some(ResolvedSymbol::new(self.evaluate_local(&file, name)?, name_index + 1))
                }
                None => {
                    Some(ResolvedSymbol::new(self.evaluate_all_locals(&file)?, section_index + 1))
                }
            },
            "inputs" => Some(ResolvedSymbol::new(self.evaluate_inputs(&file)?, section_index + 1)),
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
        let inputs = scope.evaluate_inputs(file).unwrap_or(Type::UNKNOWN);
        fields.push(ObjectField::new("inputs", inputs));

        let config = Type::object(fields);
        evaluator.config_cache.borrow_mut().insert(file.to_owned(), config.clone());
        Some(config)
    }

    /// Returns the `inputs` of a file, if they can be known.
    fn evaluate_inputs(&mut self, file: &Path) -> Option<Type> {
        let parsed = self.config.files.get::<ParsedFile>(file);
        let items = parsed.valid_document()?.top_level();

        // The inputs of an included file would be merged into these inputs, so the result is not known.
        if items.find("include").is_some() {
            return None;
        }
        Some(self.evaluate_attribute(file, items.attribute("inputs")?))
    }
}
