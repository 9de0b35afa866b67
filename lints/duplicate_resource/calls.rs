//! Two calls of a local module that give one of its resources the same identity.
//!
//! ```hcl
//! module "web" {
//!   source = "./service" # has a log group with `name = "/apps/${var.name}"`
//!   name   = "shop"
//! }
//!
//! module "worker" {
//!   source = "./service"
//!   name   = "shop"
//! }
//! ```

use super::named_resources::{NamedResource, NamedResources};
use super::{NAME, may_have_several_instances};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{EqualPair, ModuleContext};
use crate::text::listed;
use foldhash::HashSet;
use indexmap::IndexMap;
use std::path::Path;

pub(super) fn check(context: &ModuleContext<'_>) {
    // A call is reported once, even if it duplicates several resources.
    let mut reported_calls = HashSet::default();

    for (directory, calls) in &local_calls(context) {
        if !may_have_several_instances(calls) {
            continue;
        }

        let NamedResources { resources } = &*context.files().get(directory);
        for resource in resources {
            for pair in context.equal_pairs(calls, |call| resource.keys_in(call, context)) {
                if reported_calls.insert(pair.second.declaration.id) {
                    report(&pair, resource, context);
                }
            }
        }
    }
}

/// Returns the calls of local modules by their directories.
fn local_calls<'a>(context: &ModuleContext<'a>) -> IndexMap<&'a Path, Vec<&'a Declaration>> {
    let module = context.module;
    let mut by_directory: IndexMap<&Path, Vec<&Declaration>> = IndexMap::new();
    for call in module.symbols(SymbolKind::Module).filter(|call| module.is_reliable(call)) {
        if call.source().is_some_and(|source| source.local_path().is_some())
            && let Some(child_module) = context.interface().called_interface(call)
        {
            by_directory.entry(child_module.directory()).or_default().push(call);
        }
    }
    by_directory
}

fn report(pair: &EqualPair<'_>, resource: &NamedResource, context: &ModuleContext<'_>) {
    let first = pair.first.declaration;
    let second = pair.second.declaration;
    let address = &resource.address;

    let diagnostic = if first.id == second.id {
        let message = format!("several instances of this call manage the same `{address}`");
        Diagnostic::new(NAME, second.header, message)
    } else {
        let message =
            format!("this call manages the same `{address}` as `{}`", first.symbol.address);
        Diagnostic::new(NAME, second.header, message)
            .related_at(context.location(first.file, first.header, second.file), "the other call")
    };

    let variables = Vec::from_iter(&resource.variables);
    let help = if variables.is_empty() {
        "make the name of the resource depend on a variable".to_owned()
    } else {
        format!("pass different values for {}", listed(&variables, "or"))
    };
    let diagnostic = diagnostic
        .related_in(context.files().get(&resource.path), resource.header, "the resource")
        .with_subjects([address])
        .help(help);
    context.report_in_instance(pair.second.id, second.file, diagnostic);
}
