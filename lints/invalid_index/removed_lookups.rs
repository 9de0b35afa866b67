//! `lookup` of an attribute that an upgrade removes. Its default would silently take over.
//!
//! ```hcl
//! name = lookup(aws_batch_compute_environment.main, "compute_environment_name", "")
//! ```

use super::messages::lookup_of_removed;
use super::upgraded_attribute::UpgradedAttribute;
use crate::db::{Derived, Files};
use crate::id::FileId;
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::{Module, ModuleSources};
use crate::languages::terraform::origins::{ResourceAttribute, ValueOrigin, origins_of_part};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::upgrade::upgrades;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::builtin_call;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::{Decorated, Ident};
use std::path::Path;
use std::ptr;
use std::sync::Arc;

pub(super) fn check(context: &ModuleContext<'_>) {
    let files = context.files();
    if upgrades(files).is_empty() {
        return;
    }

    // The cached lookups don't cover the files that Terragrunt adds, so a module with such files is searched each time.
    let directory = &context.module.directory;
    let lookups = if ptr::eq(context.module, Arc::as_ptr(&files.get(directory))) {
        files.get(directory)
    } else {
        Arc::new(ModuleLookups::find(context.sources(), files))
    };

    for lookup in &lookups.0 {
        let mut origins = lookup.origins.iter().filter_map(|it| UpgradedAttribute::of(it, files));
        if let Some(removed) = origins.find(UpgradedAttribute::is_removed) {
            let diagnostic = lookup_of_removed(lookup.key, &removed.name);
            context.report(lookup.file, removed.schema_fit.adjust_error(diagnostic));
        }
    }
}

/// The lookups in a module. Finding their origins can take a search through all callers. The result doesn't depend on
/// the versions of providers, so all checks of an upgrade share it.
struct ModuleLookups(Vec<Lookup>);

impl Derived for ModuleLookups {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::find(&ModuleSources::new(&files.get::<Module>(directory), files), files)
    }
}

impl ModuleLookups {
    fn find(sources: &ModuleSources<'_>, files: Files<'_>) -> Self {
        let items = sources.module.file_ids().flat_map(|file| sources.top_level(file));

        let mut lookups = Vec::new();
        for attribute in attributes_in(items) {
            if attribute.is_json() {
                continue;
            }
            let Some(tree) = attribute.tree() else { continue };

            visit_parts(tree.expression(), &mut |part, _| {
                lookups.extend(Lookup::of(part, (attribute, &tree), sources, files));
            });
        }
        Self(lookups)
    }
}

/// A call of `lookup` with a literal key.
struct Lookup {
    file: FileId,
    key: Span,
    /// The attributes of resources that it may return.
    origins: Vec<ResourceAttribute>,
}

impl Lookup {
    /// Returns `None` unless the `part` of the `tree` of an attribute is such a call.
    fn of(
        part: &Expression,
        (attribute, tree): (Node<'_>, &ValueTree<'_>),
        sources: &ModuleSources<'_>,
        files: Files<'_>,
    ) -> Option<Self> {
        let call = builtin_call(part, "lookup")?;
        let (resource, key) = (call.args.get(0)?, call.args.get(1)?);

        // `lookup(resource, "name", …)` has the same origins as `resource.name`.
        let name = Ident::try_new(key.as_str()?).ok()?;
        let steps = [Decorated::new(TraversalOperator::GetAttr(name.into()))];
        let all_origins =
            origins_of_part((attribute, tree), (resource, &steps), &|_| false, sources, files);

        let mut origins = Vec::new();
        for origin in all_origins {
            if let ValueOrigin::Attribute(attribute) = origin {
                origins.push(attribute);
            }
        }
        Some(Self { file: attribute.file, key: tree.span_of(key), origins })
    }
}
