//! The object `values`, which a stack gives to the configurations that it copies.

use super::scope::ConfigScope;
use super::{UnitConfig, native_tree};
use crate::db::{Files, ParsedFile, parent};
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::typing::unit_inputs::through_json;
use crate::languages::terragrunt::model::experiments::{VALUES_BLOCK, find_block};
use crate::languages::terragrunt::model::objects::{has_only_literal_keys, merged_parts};
use crate::languages::terragrunt::model::secrets::secret_spans;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::languages::terragrunt::{STACK_FILE, VALUES_FILE};
use crate::messages::unknown_symbol;
use crate::semantic::types::{Marks, ObjectField, Type, TypeProblem, infer_constant};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::keys;
use hcl_edit::expr::Expression;
use std::path::Path;

impl ConfigScope<'_, '_> {
    /// Returns `values`, if they are known. Each file sees the `terragrunt.values.hcl` of its own directory.
    pub(super) fn values(&self) -> Option<Type> {
        let UnitConfig { evaluator, files, place, file } = self.config;
        if self.state.reading_unit.is_some() {
            return None;
        }

        // A unit that no known stack copies may get its values from an unknown one.
        if place.instance.is_none() && !file.ends_with(STACK_FILE) {
            return None;
        }

        // The block may add defaults.
        let parsed = files.get::<ParsedFile>(file);
        if parsed.document().is_some_and(|document| find_block(document, VALUES_BLOCK).is_some()) {
            return Some(Type::UNKNOWN);
        }

        let directory = place.directory_of(file);
        let Some(instance) = place.copies().find(|copy| copy.directory == directory) else {
            return values_in_file(parent(file), files);
        };
        if !evaluator.hides_secrets() {
            return Some(instance.values.clone());
        }

        if let Some(cached) = evaluator.values_cache.borrow().get(&instance.directory) {
            return Some(cached.clone());
        }
        let values = self.evaluate_values(instance).unwrap_or_else(|| instance.values.clone());
        evaluator.values_cache.borrow_mut().insert(instance.directory.clone(), values.clone());
        Some(values)
    }

    /// Returns the failure of `values` in a file that an instance includes from a directory without values.
    pub(super) fn reject_values_in_include(&self, span: Span) -> Option<TypeProblem> {
        let UnitConfig { evaluator, place, .. } = self.config;
        if !evaluator.collects_failures()
            || self.state.reading_unit.is_some()
            || place.instance.is_none()
            || self.values().is_some()
        {
            return None;
        }

        let help = "only files in the unit's directory can read them";
        let diagnostic = unknown_symbol::unavailable(span, "values", help);
        Some(TypeProblem { is_reported_in_try: false, ..TypeProblem::mistake(diagnostic) })
    }

    /// Evaluates the `values` in the block of an instance again. The secrets are only known once all instances are.
    fn evaluate_values(&self, instance: &StackInstance) -> Option<Type> {
        let UnitConfig { evaluator, files, .. } = self.config;
        let file = &instance.stack_file;
        let parsed = files.get::<ParsedFile>(file);
        let block =
            parsed.document()?.top_level().iter().find(|item| item.extent() == instance.extent)?;
        let tree = native_tree(block.attribute("values")?)?;

        let place =
            instance.parent.as_deref().map_or(UnitPlace::at(parent(file)), UnitPlace::of_instance);
        let values =
            through_json(&evaluator.config(file, place).evaluate(&tree, tree.expression()));
        if files.is_confidential(file) {
            return Some(values.hidden());
        }
        Some(hide_secrets(values, tree.expression(), &tree, &secret_spans(file, files)))
    }
}

/// Hides the parts of the `value` of an `expression` that are written in one of the `secrets`, and no others.
fn hide_secrets(
    value: Type,
    expression: &Expression,
    tree: &ValueTree<'_>,
    secrets: &[Span],
) -> Type {
    let has_secret =
        |part: &Expression| secrets.iter().any(|secret| secret.overlaps(tree.span_of(part)));
    let mut parts = merged_parts(expression);
    parts.retain(|part| has_secret(part));
    if parts.is_empty() {
        return value;
    }

    let is_secret = secrets.iter().any(|secret| secret.covers(tree.span_of(expression)));
    let fields = match value.fields() {
        Some(fields) if !is_secret && parts.iter().all(|part| has_only_literal_keys(part)) => {
            fields
        }
        _ => return value.hidden(),
    };

    let hide_field = |field: &ObjectField| {
        let entries = parts.iter().flat_map(|part| keys(part)).filter(|key| key.name == field.name);
        field.with_value(
            entries.fold(field.value.clone(), |value, key| {
                hide_secrets(value, key.value, tree, secrets)
            }),
        )
    };
    Type::object(fields.iter().map(hide_field)).marked(value.marks())
}

/// Returns the values in the `terragrunt.values.hcl` of a directory, if it has that file.
pub(crate) fn values_in_file(directory: &Path, files: Files<'_>) -> Option<Type> {
    let file = files.get::<ParsedFile>(&files.file(directory, VALUES_FILE)?);
    let Some(document) = file.valid_document() else { return Some(Type::UNKNOWN) };

    let field = |item: Node<'_>| {
        ObjectField::new(item.name(), infer_constant(item).value.marked(Marks::ORIGIN))
    };
    Some(Type::object(document.top_level().iter().map(field)))
}
