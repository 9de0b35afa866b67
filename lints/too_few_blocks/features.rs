//! A configuration of `azurerm` without `features`.
//!
//! ```hcl
//! provider "azurerm" {
//!   subscription_id = var.subscription
//! }
//! ```
//!
//! The check against the schema skips what a `provider` block lacks, since arguments can come from the environment.
//! A block cannot.

use super::messages;
use crate::diagnostic::Severity;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::{ConfigurationUse, find_configuration_use};
use crate::languages::terraform::purpose::{is_certain_root, is_initialized_root};
use crate::providers::ProviderSchema;
use crate::suggest::similar_name;
use crate::syntax::document::Node;

const FEATURES: &str = "features";

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;

    for provider in module.symbols(SymbolKind::Provider) {
        // An entry of `configuration_aliases` has no block.
        let Some(block) = context.sources().nodes(provider).next() else { continue };
        let Some(definition) = context.typing().definition(provider) else { continue };
        let Some(max_severity) = severity_for_version(&definition.schema_fit.provider) else {
            continue;
        };

        let items = context.sources().items(provider);
        if items.iter().copied().any(may_be_features) || may_be_changed(provider, module) {
            continue;
        }

        let Some(severity) = severity_of_missing_block(provider, &items, context) else { continue };
        let example = if block.is_json() { "\"features\": {}" } else { "features {}" };
        let diagnostic =
            messages::too_few(block.header(), FEATURES, provider.provider_name(), (0, 1), example);
        let diagnostic = definition.schema_fit.adjust_shape_error(diagnostic);
        context.report(block.file, diagnostic.at_most(severity.min(max_severity)));
    }
}

/// Returns `None` unless the schema belongs to a version of `azurerm` that requires the block. The schema cannot say
/// so itself: version 4 exports the block as optional, but still rejects a configuration without it.
fn severity_for_version(schema: &ProviderSchema) -> Option<Severity> {
    if schema.address() != "hashicorp/azurerm" {
        return None;
    }

    match schema.oldest_release()?.major {
        0 | 1 => None,
        2..=4 if !schema.spans_majors() => Some(Severity::Error),
        // Later versions were not tested.
        _ => Some(Severity::LikelyMistake),
    }
}

/// Checks whether an item is the block or may produce it. A misspelling has a diagnostic of its own.
fn may_be_features(item: Node<'_>) -> bool {
    let name = item.name();
    matches!(&*name, FEATURES | "dynamic" | "_") || similar_name(&name, &[FEATURES]).is_some()
}

/// Checks whether another file might add to the block or replace it.
fn may_be_changed(provider: &Declaration, module: &Module) -> bool {
    if !module.is_reliable(provider) || module.may_be_overridden() {
        return true;
    }

    // A `*.tofu` file or a Terragrunt unit defines the provider again.
    if !provider.alternatives.is_empty() {
        return true;
    }

    // OpenTofu ignores the file, or a Terragrunt unit overwrites it.
    let file = &module.files[provider.file];
    file.is_replaced
        || module.files.iter().any(|added| !added.is_own() && added.name() == file.name())
}

/// Returns `None` if Terraform might never configure the provider with these `items`.
fn severity_of_missing_block(
    provider: &Declaration,
    items: &[Node<'_>],
    context: &ModuleContext<'_>,
) -> Option<Severity> {
    let module = context.module;
    let has_settings = items.iter().any(|item| !item.is("alias") && !item.is("version"));

    // In a child module, an empty block stands for the configuration of the caller.
    if !has_settings && !is_certain_root(module) && !is_initialized_root(module, context.files()) {
        return None;
    }

    match find_configuration_use(provider.symbol.full_name(), module, context.files()) {
        ConfigurationUse::Unused => None,
        ConfigurationUse::Possible => Some(Severity::LikelyMistake),
        // `terraform validate` skips an empty block, so only a plan fails.
        ConfigurationUse::Certain => Some(Severity::error_if(has_settings && !context.is_legacy())),
    }
}
