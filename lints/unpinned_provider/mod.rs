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
use std::collections::BTreeMap;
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

    let tflint_suppressions = LazyCell::new(|| providers_with_tflint_comment(context));
    for (name, UnpinnedProvider { entries, uses }) in unpinned_providers(module) {
        if (entries.is_empty() && tflint_suppressions.contains(name))
            || is_pinned_by_callers(context, name)
        {
            continue;
        }

        let help = if entries.is_empty() {
            help_for_missing_entry(context, name)
        } else {
            "add a `version`".to_owned()
        };
        let message = format!("no version constraint for provider `{name}`");
        let diagnostic = Diagnostic::new(NAME, Span::at(0), message).with_subjects([name]);

        // It's reported at its entry in `required_providers`, or else at its first use.
        context.report_module_fact(entries.into_iter().chain(uses), &diagnostic.help(help));
    }
}

/// The places of a provider without a constraint.
#[derive(Default)]
struct UnpinnedProvider {
    /// Its names in `required_providers`.
    entries: Vec<(FileId, Span)>,
    /// The headers of the blocks that use it.
    uses: Vec<(FileId, Span)>,
}

/// Returns the providers for which a module has no constraint, by their local names.
fn unpinned_providers(module: &Module) -> BTreeMap<&str, UnpinnedProvider> {
    let pinned = pinned_providers(module);
    let mut providers: BTreeMap<&str, UnpinnedProvider> = BTreeMap::new();

    for (file_id, file) in module.configuration_files() {
        for entry in &file.required_providers {
            let name = &*entry.name.name;
            if !pinned.contains(name) {
                providers.entry(name).or_default().entries.push((file_id, entry.name.span));
            }
        }
    }

    for (file_id, definition) in configuration_definitions(module) {
        if let Some(name) = definition.provider_name()
            && !pinned.contains(name)
        {
            providers.entry(name).or_default().uses.push((file_id, definition.header));
        }
    }
    providers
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
