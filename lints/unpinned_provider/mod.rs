//! `unpinned-provider`: a Terraform provider in use without a version constraint.
//!
//! ```hcl
//! terraform {
//!   required_providers {
//!     random = { source = "hashicorp/random" } # no `version`
//!   }
//! }
//!
//! resource "aws_instance" "web" {} # no entry for `aws`
//! ```

mod fix;
pub(super) mod uses;

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::{Module, WrittenDefinition};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::{TflintLookup, declare_lint};
use crate::span::Span;
use foldhash::HashSet;
use std::cell::LazyCell;
use uses::{ProviderUse, provider_uses};

declare_lint! {
    name: "unpinned-provider",
    group: Style,
    summary: "provider with no version constraint in `required_providers`",
    languages: [Terraform],
    fix: Unsafe,
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules that need a constraint")],
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(|context, diagnostics| {
        context.fix_each(diagnostics, &|file, span| fix::pin(context, file, span));
    });

    let module = context.module;
    // A part that cannot be read may have the constraint.
    if module.may_hide(&["version"]) {
        return;
    }

    // Each provider is reported once: at its entry in `required_providers`, or else at its first use.
    let pinned = pinned_providers(module);
    let pinned_or_listed = check_entries(pinned, context);
    check_first_uses(pinned_or_listed, context);
}

/// Reports the first entry in `required_providers` of each provider that is not among the `skipped` providers.
/// Returns those providers together with all providers that have an entry.
fn check_entries<'a>(
    mut skipped: HashSet<&'a str>,
    context: &ModuleContext<'a>,
) -> HashSet<&'a str> {
    for (file_id, file) in context.module.configuration_files() {
        for entry in &file.required_providers {
            let name = &*entry.name.name;

            let is_first_entry = skipped.insert(name);
            if is_first_entry && !is_pinned_by_callers(context, name) {
                let diagnostic = missing_constraint(name, entry.name.span).help("add a `version`");
                context.report(file_id, diagnostic);
            }
        }
    }
    skipped
}

/// Reports the first block that uses each provider, except for the `skipped` providers.
fn check_first_uses<'a>(mut skipped: HashSet<&'a str>, context: &ModuleContext<'a>) {
    let suppressed_providers = LazyCell::new(|| providers_with_tflint_comment(context));

    for (file_id, definition) in configuration_definitions(context.module) {
        let Some(name) = definition.provider_name() else { continue };

        let is_first_use = skipped.insert(name);
        if is_first_use
            && !suppressed_providers.contains(name)
            && !is_pinned_by_callers(context, name)
        {
            let help = help_for_missing_entry(context, name);
            context.report(file_id, missing_constraint(name, definition.header).help(help));
        }
    }
}

/// Returns the help for a provider that is not in `required_providers`.
fn help_for_missing_entry(context: &ModuleContext<'_>, name: &str) -> String {
    match other_source_in_caller(context, name) {
        Some(source) => format!(
            "add `{name}` with `source = \"{source}\"` to `required_providers`; a module does not inherit that from its caller"
        ),
        None => format!("add a version constraint for `{name}` to `required_providers`"),
    }
}

/// Returns the address that a caller gives to the local name of a provider, if this module has another address for it.
pub(super) fn other_source_in_caller(context: &ModuleContext<'_>, name: &str) -> Option<String> {
    let address_here = context.module.requirements.address(name);
    let mut addresses =
        context.callers().into_iter().filter_map(|caller| caller.requirements.known_address(name));
    addresses.find(|address| *address != address_here)
}

fn missing_constraint(name: &str, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no version constraint for provider `{name}`"))
        .with_subjects([name])
}

/// Returns the definitions outside of tests and variable files, each with its file.
fn configuration_definitions(
    module: &Module,
) -> impl Iterator<Item = (FileId, &WrittenDefinition)> {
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

    for (_, file) in module.configuration_files() {
        for provider in &file.required_providers {
            if provider.is_pinned() {
                pinned.insert(&*provider.name.name);
            }
        }
    }
    pinned
}

/// Checks whether the provider `name` is constrained on each chain of calls from a root module to this module.
/// Returns `false` with the option `modules = "all"`, which requires a constraint in every module.
fn is_pinned_by_callers(context: &ModuleContext<'_>, name: &str) -> bool {
    if context.options.text("modules") == "all" {
        return false;
    }

    let address = context.module.requirements.address(name);
    let has_constraint = |caller: &Module| {
        caller.requirements.demands.iter().any(|demand| demand.address == address)
    };
    context.holds_on_all_call_chains(&has_constraint)
}

/// Returns the providers that have a `tflint-ignore` comment at any of their uses. Any use counts, because
/// `tflint` can report a different use of a provider than this lint does.
fn providers_with_tflint_comment(context: &ModuleContext<'_>) -> HashSet<Box<str>> {
    // Fast path: few modules have such a comment, and finding all uses reads every expression.
    let may_have_comment = |file| context.text(file).contains("tflint-ignore");
    if !context.module.file_ids().any(may_have_comment) {
        return HashSet::default();
    }

    let mut comments = TflintLookup::new(context);

    let mut suppressed_providers = HashSet::default();
    for ProviderUse { provider, file, span } in provider_uses(context) {
        if comments.would_suppress(NAME, file, span) {
            suppressed_providers.insert(provider);
        }
    }
    suppressed_providers
}
