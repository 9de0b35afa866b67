//! The places at which a module uses its providers. Other lints about providers need them too.

use crate::id::FileId;
use crate::languages::terraform::constructs::provider_functions::provider_calls;
use crate::languages::terraform::model::{Reference, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use crate::syntax::document::PlainText;
use foldhash::HashSet;

/// A place that uses or configures a provider.
pub(super) struct ProviderUse {
    /// The local name of the provider, such as `aws`.
    pub(super) provider: Box<str>,
    pub(super) file: FileId,
    pub(super) span: Span,
}

/// Returns the names of the providers that the module uses or configures.
pub(crate) fn used_providers(context: &ModuleContext<'_>) -> HashSet<Box<str>> {
    provider_uses(context).into_iter().map(|provider_use| provider_use.provider).collect()
}

/// Returns all places in the module that use or configure a provider.
pub(super) fn provider_uses(context: &ModuleContext<'_>) -> Vec<ProviderUse> {
    let mut uses = Vec::new();
    let mut add = |provider: &str, file, span| {
        uses.push(ProviderUse { provider: provider.into(), file, span });
    };

    // Resources, data sources and `provider` blocks.
    for (file, definition) in context.module.definitions() {
        if let Some(name) = definition.provider_name() {
            add(name, file, definition.header);
        }
    }

    // References such as `aws.west`.
    for (file, Reference { symbol, span, .. }) in context.references().all() {
        if symbol.kind == SymbolKind::Provider {
            add(symbol.type_name().unwrap_or(symbol.name()), file, *span);
        }
    }

    // Calls such as `provider::aws::arn_parse(…)`.
    for file in context.module.file_ids() {
        // Fast path: a file without these parts has no such call.
        let text = context.text(file);
        if !text.contains("::") || !text.contains("provider") {
            continue;
        }

        let Some(document) = context.sources().parsed(file).document() else { continue };
        for call in provider_calls(document.expressions(PlainText::Terraform)) {
            add(&call.provider.text, file, call.namespace);
        }
    }
    uses
}
