//! The `default_tags` of the provider configurations that the resources of a module use, for custom lints.

use super::Purpose;
use super::planner::Planner;
use super::question::Console;
use super::sources::scenarios_of;
use crate::db::{Derived, Files};
use crate::terraform::deployed::with_added_files;
use crate::terraform::model::{
    Declaration, Module, PassedProviders, Sources, callers, has_finite_calls,
};
use crate::terraform::typing::Typing;
use crate::terraform::typing::evaluator::{Evaluator, find};
use crate::types::Type;
use std::collections::BTreeMap;
use std::path::Path;

/// The different values of `default_tags` in all runs of a module, by the name of the configuration, such as `aws` or
/// `aws.west`.
#[derive(Default)]
pub(crate) struct DefaultTags(BTreeMap<String, Vec<Type>>);

impl DefaultTags {
    /// Returns the values for a resource. There is at least one, which can be unknown.
    pub(crate) fn of_resource(&self, resource: &Declaration, sources: &Sources<'_>) -> Vec<Type> {
        let written = sources
            .argument(resource, "provider")
            .map(|name| name.text(name.value_span()).trim_matches('"'));
        self.get(written.or(resource.provider_name()).unwrap_or_default())
    }

    fn get(&self, name: &str) -> Vec<Type> {
        self.0.get(name).cloned().unwrap_or_else(|| vec![Type::UNKNOWN])
    }

    fn add(&mut self, name: &str, values: impl IntoIterator<Item = Type>) {
        let known = self.0.entry(name.to_owned()).or_default();
        for value in values {
            if !known.contains(&value) {
                known.push(value);
            }
        }
    }

    /// Returns what the callers of a module pass to it, by `providers` or else by the same name.
    fn inherited(directory: &Path, files: Files<'_>) -> Self {
        let mut by_call = Vec::new();
        for caller in
            callers(directory, files).iter().filter(|caller| has_finite_calls(caller, files))
        {
            let (module, outer) = (files.get::<Module>(caller), files.get::<Self>(caller));
            let calls = module.call_blocks().filter(|block| {
                module.target(block.merged, files).is_ok_and(|target| target == directory)
            });
            for block in calls {
                let mut passed = outer.0.clone();
                match &block.call.providers {
                    Some(PassedProviders::Listed(entries)) => {
                        for entry in entries {
                            passed.insert(entry.in_module.clone(), outer.get(&entry.in_caller));
                        }
                    }
                    Some(PassedProviders::Unknown) => passed.clear(),
                    None => {}
                }
                by_call.push(Self(passed));
            }
        }

        let mut all = Self::default();
        for name in by_call.iter().flat_map(|passed| passed.0.keys()) {
            all.add(name, by_call.iter().flat_map(|passed| passed.get(name)));
        }
        all
    }

    /// Returns the values in the `provider` blocks of a module.
    fn own(directory: &Path, files: Files<'_>) -> Self {
        let typing = files.get::<Typing>(directory);
        let module = &typing.interface.module;
        let sources = Sources::new(module, files);

        // In a called module, an empty block stands for a configuration of the caller.
        let is_root = callers(directory, files).is_empty();
        let is_configuration = |found: &&Declaration| {
            found
                .provider()
                .is_some_and(|block| block.has_settings || (is_root && !block.is_passed))
        };

        let mut all = Self::default();
        for provider in module.declarations.iter().filter(is_configuration) {
            let name = provider.symbol.address.trim_start_matches("provider.");
            let items = sources.items(provider);
            let mut dynamic_blocks = items.iter().flat_map(|item| item.dynamic_blocks());
            let is_dynamic = dynamic_blocks.any(|dynamic| dynamic.label.text == "default_tags");
            let Some(tags) = find(&items, "default_tags").and_then(|block| block.attribute("tags"))
            else {
                all.add(name, [if is_dynamic { Type::UNKNOWN } else { Type::object([]) }]);
                continue;
            };

            let mut planner = Planner::new(&typing, &sources, Purpose::Mistakes, files);
            for scenario in scenarios_of(&typing, Purpose::Mistakes, files).scenarios.all {
                planner.run(&scenario);
                let walk = &mut Console { callers: &scenario.callers };
                let Planner { facts, values, .. } = &planner;
                let (value, _) = Evaluator::run(facts, values, walk, Some(provider), |evaluator| {
                    evaluator.infer(tags)
                });
                all.add(name, [value]);
            }
            if !all.0.contains_key(name) {
                all.add(name, [typing.value_of(tags)]);
            }
        }

        // A root module with a backend is complete, so a provider without a block has no settings.
        if is_root
            && module.has_backend()
            && with_added_files(module, files).is_none()
            && module.missing_files().is_empty()
        {
            for name in module.declarations.iter().filter_map(|found| found.provider_name()) {
                all.0.entry(name.to_owned()).or_insert_with(|| vec![Type::object([])]);
            }
        }
        all
    }
}

impl Derived for DefaultTags {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut all = Self::inherited(directory, files);
        all.0.extend(Self::own(directory, files).0);
        all
    }
}
