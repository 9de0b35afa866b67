//! `unpinned-provider`: a Terraform provider in use without a version constraint.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::terraform::model::{Module, Reference, SymbolKind};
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
    if !module.is_complete {
        return;
    }
    let definitions =
        || module.definitions().filter(|(file, _)| module.files[*file].role.is_configuration());
    let required = || {
        module.configuration().flat_map(|(index, file)| {
            file.required_providers.iter().map(move |provider| (index, provider))
        })
    };
    // These need no further diagnostic. The provider `terraform` is built in.
    let mut done: HashSet<&str> = HashSet::from_iter(["terraform"]);
    let with_version = definitions()
        .filter(|(_, found)| found.provider().is_some_and(|provider| provider.version.is_some()));
    done.extend(with_version.filter_map(|(_, found)| found.provider_name()));
    done.extend(
        required()
            .filter(|(_, provider)| provider.is_pinned())
            .map(|(_, provider)| &*provider.name.name),
    );

    let is_pinned_by_roots = |name: &str| {
        let address = module.requirements.address(name);
        let pins = |root: &Module| {
            root.requirements.demands.iter().any(|demand| demand.address == address)
        };
        context.options.text("modules") != "all" && context.all_roots(&pins)
    };
    let report = |file: usize, name: &str, span: Span, help: String| {
        if is_pinned_by_roots(name) {
            return;
        }
        let message = format!("no version constraint for provider `{name}`");
        context.report(file, Diagnostic::new(NAME, span, message).help(help));
    };
    for (file, provider) in required() {
        if done.insert(&provider.name.name) {
            report(file, &provider.name.name, provider.name.span, "add a `version`".to_owned());
        }
    }
    let ignored = LazyCell::new(|| ignored_for_tflint(context));
    for (file, definition) in definitions() {
        if let Some(name) = definition.provider_name()
            && done.insert(name)
            && !ignored.contains(name)
        {
            report(
                file,
                name,
                definition.header,
                format!("add `{name}` with a `version` to `required_providers`"),
            );
        }
    }
}

/// Returns the providers with a comment for `tflint` at any use. It reports another one than the first.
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

pub(super) fn uses(context: &ModuleContext<'_>) -> Vec<ProviderUse> {
    let mut found = Vec::new();
    let mut add = |provider: &str, file, span| {
        found.push(ProviderUse { provider: provider.into(), file, span });
    };
    for (file, definition) in context.module.definitions() {
        if let Some(name) = definition.provider_name() {
            add(name, file, definition.header);
        }
    }
    for (file, Reference { symbol, span, .. }) in context.references().all() {
        if symbol.kind == SymbolKind::Provider {
            add(symbol.type_name().unwrap_or(symbol.name()), file, *span);
        }
    }
    for file in 0..context.module.files.len() {
        let text = context.text(file);
        for (start, prefix) in text.match_indices("provider::") {
            let end = start + prefix.len();
            if let Some((name, _)) = text[end..].split_once("::") {
                add(name, file, Span::new(start, end));
            }
        }
    }
    found
}
