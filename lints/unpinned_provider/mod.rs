//! `unpinned-provider`: a Terraform provider in use without a version constraint.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::selections::words;
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Definition, Module, Reference, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::file_contains;
use foldhash::HashSet;
use std::cell::LazyCell;

declare_lint! {
    name: "unpinned-provider",
    group: Style,
    summary: "provider without a version constraint in `required_providers`",
    languages: [Terraform],
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules that need a constraint")],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    // A part that cannot be read may have the constraint.
    if !module.is_complete {
        return;
    }

    // Each provider is reported once: at its entry in `required_providers`, or else at its first use.
    let mut handled = pinned_providers(module);
    for (index, file) in module.configuration() {
        for provider in &file.required_providers {
            let name = &*provider.name.name;
            if handled.insert(name) && !is_pinned_by_roots(context, name) {
                context.report(index, unpinned(name, provider.name.span).help("add a `version`"));
            }
        }
    }

    let ignored = LazyCell::new(|| ignored_for_tflint(context));
    for (file, definition) in configuration_definitions(module) {
        let Some(name) = definition.provider_name() else { continue };
        if handled.insert(name) && !ignored.contains(name) && !is_pinned_by_roots(context, name) {
            let help = format!("add `{name}` with a `version` to `required_providers`");
            context.report(file, unpinned(name, definition.header).help(help));
        }
    }
}

fn unpinned(name: &str, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no version constraint for provider `{name}`"))
}

/// Returns the definitions outside of tests and files of values, each with the index of its file.
fn configuration_definitions(module: &Module) -> impl Iterator<Item = (usize, &Definition)> {
    module.definitions().filter(|(file, _)| module.files[*file].role.is_configuration())
}

/// Returns the names of the providers that have a version constraint, or need none.
fn pinned_providers(module: &Module) -> HashSet<&str> {
    // The provider `terraform` is built in.
    let mut pinned = HashSet::from_iter(["terraform"]);

    // A `version` in a `provider` block counts. `legacy-provider-requirement` reports that form instead.
    for (_, definition) in configuration_definitions(module) {
        if definition.provider().is_some_and(|provider| provider.version.is_some()) {
            pinned.extend(definition.provider_name());
        }
    }

    for (_, file) in module.configuration() {
        for provider in &file.required_providers {
            if provider.is_pinned() {
                pinned.insert(&*provider.name.name);
            }
        }
    }
    pinned
}

/// Checks whether all root modules that reach this module constrain the provider `name`. Returns `false` with
/// the option `modules = "all"`, which requires a constraint in every module.
fn is_pinned_by_roots(context: &ModuleContext<'_>, name: &str) -> bool {
    if context.options.text("modules") == "all" {
        return false;
    }

    let address = context.module.requirements.address(name);
    let pins =
        |root: &Module| root.requirements.demands.iter().any(|demand| demand.address == address);
    context.all_roots(&pins)
}

/// Returns the providers that have a `tflint-ignore` comment at any of their uses. Any use counts, because
/// `tflint` can report a different use of a provider than this lint does.
fn ignored_for_tflint(context: &ModuleContext<'_>) -> HashSet<Box<str>> {
    let has_comments = |file| file_contains(&context.text(file), "tflint-ignore");
    if !(0..context.module.files.len()).any(has_comments) {
        return HashSet::default();
    }

    let texts = |file| context.related(file);
    let mut comments = TflintComments::new(&texts);
    let ignored =
        uses(context).into_iter().filter(|used| comments.suppress(NAME, used.file, used.span));
    ignored.map(|used| used.provider).collect()
}

/// A place that uses or configures a provider.
pub(super) struct ProviderUse {
    pub(super) provider: Box<str>,
    file: usize,
    span: Span,
}

/// Returns all places in the module that use or configure a provider.
pub(super) fn uses(context: &ModuleContext<'_>) -> Vec<ProviderUse> {
    let mut found = Vec::new();
    let mut add = |provider: &str, file, span| {
        found.push(ProviderUse { provider: provider.into(), file, span });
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
    for file in 0..context.module.files.len() {
        let text = context.text(file);
        if !file_contains(&text, "::") {
            continue;
        }

        for window in words(&lex(&text)).windows(3) {
            if let [keyword, colons, name] = window
                && keyword.text(&text) == "provider"
                && colons.kind == TokenKind::DoubleColon
            {
                add(name.text(&text), file, keyword.span.to(colons.span));
            }
        }
    }
    found
}
