//! The `default_tags` of the provider configurations that the resources of a module use, for custom lints.
//!
//! ```hcl
//! provider "aws" {
//!   alias = "west"
//!   default_tags { tags = { Stage = var.stage } }
//! }
//! ```

use crate::db::{Derived, Files};
use crate::languages::terraform::deployment::deployed::with_added_files;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::planning::expression_walk::ExpressionWalk;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::scenarios::sources::scenarios_of;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, PassedProviders, callers, has_callers, has_finite_calls,
};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::semantic::types::Type;
use crate::syntax::document::Node;
use std::collections::BTreeMap;
use std::path::Path;

/// The different values of `default_tags` in all runs of a module, by the name of the configuration, such as `aws` or
/// `aws.west`.
#[derive(Default)]
pub(crate) struct DefaultTags {
    by_configuration: BTreeMap<String, Vec<Type>>,
}

impl Derived for DefaultTags {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // A `provider` block in the module replaces the configuration of a caller.
        let mut tags = Self::from_callers(directory, files);
        tags.by_configuration.extend(Self::from_provider_blocks(directory, files).by_configuration);
        tags
    }
}

impl DefaultTags {
    /// Returns the values for a resource. There is at least one value, which can be unknown.
    pub(crate) fn values_for_resource(
        &self,
        resource: &Declaration,
        sources: &ModuleSources<'_>,
    ) -> Vec<Type> {
        let configuration = match sources.argument(resource, "provider") {
            Some(argument) => argument.text(argument.value_span()).trim_matches('"'),
            None => resource.provider_name().unwrap_or_default(),
        };
        self.get(configuration)
    }

    /// Returns the values of a configuration. The tags of a configuration that was not found are unknown.
    fn get(&self, name: &str) -> Vec<Type> {
        self.by_configuration.get(name).cloned().unwrap_or_else(|| vec![Type::UNKNOWN])
    }

    fn add(&mut self, name: &str, new_values: impl IntoIterator<Item = Type>) {
        let values = self.by_configuration.entry(name.to_owned()).or_default();
        for value in new_values {
            if !values.contains(&value) {
                values.push(value);
            }
        }
    }

    /// Returns the values of the configurations that the callers of a module pass to it.
    fn from_callers(directory: &Path, files: Files<'_>) -> Self {
        let mut tags_by_call = Vec::new();
        for caller in callers(directory, files).iter() {
            // In a cycle of calls, the tags of each module would wait for the other modules.
            if !has_finite_calls(caller, files) {
                continue;
            }

            let module = files.get::<Module>(caller);
            let caller_tags = files.get::<Self>(caller);
            for block in module.call_blocks() {
                if module
                    .call_directory(block.merged, files)
                    .is_ok_and(|target| target == directory)
                {
                    tags_by_call.push(caller_tags.for_child_module(block.call.providers.as_ref()));
                }
            }
        }

        // The tags of a configuration are unknown in a call that does not pass it.
        let mut tags = Self::default();
        for name in tags_by_call.iter().flat_map(|call_tags| call_tags.by_configuration.keys()) {
            tags.add(name, tags_by_call.iter().flat_map(|call_tags| call_tags.get(name)));
        }
        tags
    }

    /// Returns the values that a child module gets: by `providers = { aws = aws.west }`, or else by the same name.
    fn for_child_module(&self, providers: Option<&PassedProviders>) -> Self {
        let mut by_configuration = self.by_configuration.clone();
        match providers {
            Some(PassedProviders::Listed(entries)) => {
                for entry in entries {
                    by_configuration.insert(
                        entry.child_configuration.clone(),
                        self.get(&entry.caller_configuration),
                    );
                }
            }
            Some(PassedProviders::Unknown) => by_configuration.clear(),
            None => {}
        }
        Self { by_configuration }
    }

    /// Returns the values in the `provider` blocks of a module.
    fn from_provider_blocks(directory: &Path, files: Files<'_>) -> Self {
        let typing = files.get::<Typing>(directory);
        let module = &typing.interface.module;
        let sources = ModuleSources::new(module, files);
        let is_uncalled = !has_callers(directory, files);

        let mut tags = Self::default();
        for declaration in &module.declarations {
            let Some(block) = declaration.provider() else { continue };

            // In a child module, an empty block stands for a configuration of the caller.
            if block.has_settings || (is_uncalled && !block.is_passed_by_caller) {
                tags.add_provider(declaration, &typing, &sources, files);
            }
        }

        // A root module with a backend is complete, so a provider without a block has no settings.
        let is_complete = is_uncalled
            && module.has_backend()
            && with_added_files(module, files).is_none()
            && module.missing_files.is_empty();
        if is_complete {
            for name in module.declarations.iter().filter_map(|block| block.provider_name()) {
                tags.by_configuration
                    .entry(name.to_owned())
                    .or_insert_with(|| vec![Type::object([])]);
            }
        }
        tags
    }

    /// Adds the tags that a `provider` block has in each scenario of its module.
    fn add_provider(
        &mut self,
        provider: &Declaration,
        typing: &Typing,
        sources: &ModuleSources<'_>,
        files: Files<'_>,
    ) {
        let name = provider.symbol.address.trim_start_matches("provider.");
        let items = sources.items(provider);

        let block = item_named(&items, "default_tags");
        let Some(attribute) = block.and_then(|block| block.attribute("tags")) else {
            let value = if has_dynamic_tags(&items) { Type::UNKNOWN } else { Type::object([]) };
            self.add(name, [value]);
            return;
        };

        let mut planner = Planner::new(typing, sources, EvaluationPurpose::Mistakes, files);
        let scenarios = scenarios_of(typing, EvaluationPurpose::Mistakes, files);
        for scenario in scenarios.deployed.scenarios {
            planner.run(&scenario);

            let Planner { facts, values, .. } = &planner;
            let walk = &mut ExpressionWalk { callers: &scenario.callers };
            let (value, _problems) =
                BlockEvaluator::run(facts, values, walk, Some(provider), |evaluator| {
                    evaluator.infer(attribute)
                });
            self.add(name, [value]);
        }

        // Without any scenario, only the value that holds for all inputs is known.
        if !self.by_configuration.contains_key(name) {
            self.add(name, [typing.value_of(attribute)]);
        }
    }
}

/// Checks for `dynamic "default_tags"` among the items of a `provider` block.
fn has_dynamic_tags(items: &[Node<'_>]) -> bool {
    items
        .iter()
        .flat_map(|item| item.dynamic_blocks())
        .any(|dynamic| dynamic.label.text == "default_tags")
}
