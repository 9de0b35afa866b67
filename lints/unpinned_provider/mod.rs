//! `unpinned-provider`: a Terraform provider in use without a version constraint.

mod fix;
pub(super) mod uses;

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::terraform::model::{Definition, Module};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::file_contains;
use foldhash::HashSet;
use std::cell::LazyCell;
use uses::provider_uses;

declare_lint! {
    name: "unpinned-provider",
    group: Style,
    summary: "provider without a version constraint in `required_providers`",
    languages: [Terraform],
    fix: Unsafe,
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules that need a constraint")],
    reads_only_names: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(|context, found| {
        context.fix_each(found, &|file, span| fix::pin(context, file, span));
    });

    let module = context.module;
    // A part that cannot be read may have the constraint.
    if module.may_hide(&["version"]) {
        return;
    }

    // Each provider is reported once: at its entry in `required_providers`, or else at its first use.
    let mut handled = pinned_providers(module);
    for (index, file) in module.configuration() {
        for provider in &file.required_providers {
            let name = &*provider.name.name;
            if handled.insert(name) && !is_pinned_by_callers(context, name) {
                context.report(index, unpinned(name, provider.name.span).help("add a `version`"));
            }
        }
    }

    let ignored = LazyCell::new(|| ignored_for_tflint(context));
    for (file, definition) in configuration_definitions(module) {
        let Some(name) = definition.provider_name() else { continue };
        if handled.insert(name) && !ignored.contains(name) && !is_pinned_by_callers(context, name) {
            let help = match other_source_in_caller(context, name) {
                Some(source) => format!(
                    "add `{name}` with `source = \"{source}\"` to `required_providers`; a module does not inherit that from its caller"
                ),
                None => format!("add `{name}` with a `version` to `required_providers`"),
            };
            context.report(file, unpinned(name, definition.header).help(help));
        }
    }
}

/// Returns the address that a caller gives to the local name of a provider, if it is not the default one.
pub(super) fn other_source_in_caller(context: &ModuleContext<'_>, name: &str) -> Option<String> {
    let own = context.module.requirements.address(name);
    let mut addresses =
        context.callers().into_iter().map(|caller| caller.requirements.address(name));
    addresses.find(|address| !address.is_empty() && *address != own)
}

fn unpinned(name: &str, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no version constraint for provider `{name}`"))
}

/// Returns the definitions outside of tests and files of values, each with the index of its file.
fn configuration_definitions(module: &Module) -> impl Iterator<Item = (FileId, &Definition)> {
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

/// Checks whether the provider `name` is constrained on each way from a root module to this one. Returns `false` with
/// the option `modules = "all"`, which requires a constraint in every module.
fn is_pinned_by_callers(context: &ModuleContext<'_>, name: &str) -> bool {
    if context.options.text("modules") == "all" {
        return false;
    }

    let address = context.module.requirements.address(name);
    let pins = |caller: &Module| {
        caller.requirements.demands.iter().any(|demand| demand.address == address)
    };
    context.is_passed_on_all_chains(&pins)
}

/// Returns the providers that have a `tflint-ignore` comment at any of their uses. Any use counts, because
/// `tflint` can report a different use of a provider than this lint does.
fn ignored_for_tflint(context: &ModuleContext<'_>) -> HashSet<Box<str>> {
    let has_comments = |file| file_contains(&context.text(file), "tflint-ignore");
    if !context.module.file_ids().any(has_comments) {
        return HashSet::default();
    }

    let texts = |file| context.related(file);
    let mut comments = TflintComments::new(&texts);
    let ignored = provider_uses(context)
        .into_iter()
        .filter(|used| comments.suppress(NAME, used.file, used.span));
    ignored.map(|used| used.provider).collect()
}
