//! The diagnostic and the fix for an identifier that has [changed](super::changed) in a release of its provider.
//!
//! The diagnostic is at the reference to the resource, although the argument that takes it can be in another module.

use super::NAME;
use super::changed::AttributeUse;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::facts::SilentChange;
use crate::diagnostic::refusal::{MigrationRefusal, OrRefusal, refuse_if};
use crate::diagnostic::{Diagnostic, Location};
use crate::id::FileId;
use crate::languages::lint_files::migrations::ReferenceChange;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::origins::SelectedName;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::SchemaFit;
use crate::languages::terraform::upgrade::{crosses_major, roots_before, upgrades};
use crate::migration::is_fixable_block;
use crate::span::Span;

/// Reports a use of an old identifier, where `selected_name` is the `id` in `azuread_group.admins.id`.
pub(super) fn report(
    attribute_use: &AttributeUse,
    selected_name: &SelectedName,
    all_uses: &[AttributeUse],
    schema_fit: &SchemaFit,
    context: &ModuleContext<'_>,
) {
    let AttributeUse { migration, change, argument_name, .. } = attribute_use;
    let ReferenceChange { from, to, .. } = change;
    let provider = schema_fit.provider.address();
    let Some(site) = DiagnosticSite::find(attribute_use, selected_name, context) else { return };

    let major = migration.since.major;
    let message = format!(
        "`{argument_name}` needs the `{to}` of the resource since {provider} {major}, found its `{from}`"
    );
    let mut diagnostic = Diagnostic::new(NAME, site.span, message);
    diagnostic.set_provider(&schema_fit.address);
    if is_changed_by_upgrade(&schema_fit.address, major, context) {
        diagnostic.set_silent_change(SilentChange::StaysVisible);
    }
    if let Some(argument) = distant_argument(attribute_use, &site, context) {
        diagnostic.add_related(argument, "the value is used here");
    }

    let fix = Fix::unsafe_edits(format!("use `{to}`"), [Edit::replace(site.span, to)]);
    // The `object_id` exists in all releases, unlike the new form of an `id`.
    diagnostic.set_fix(if to == "object_id" {
        fix.migration()
    } else {
        fix.migration_to(provider, &migration.since)
    });
    if let Err(refusal) = check_fixable(&site, selected_name, all_uses, context) {
        diagnostic.withhold_fix(refusal);
    }

    context.report(site.file, diagnostic);
}

/// Checks whether the run upgrades a root of the module to the `major` version of the provider with an address.
fn is_changed_by_upgrade(address: &str, major: u64, context: &ModuleContext<'_>) -> bool {
    let files = context.files();
    upgrades(files).iter().filter(|upgrade| upgrade.address == address).any(|upgrade| {
        let roots = roots_before(&context.module.directory, address, files);
        roots.iter().any(|root| crosses_major(root, major, upgrade, files.option()))
    })
}

/// The place of a diagnostic in the checked module.
struct DiagnosticSite<'a> {
    file: FileId,
    span: Span,
    /// The declaration that contains the span.
    owner: Option<&'a Declaration>,
    /// Whether the span is the name of the old attribute, and not the header of its resource.
    is_attribute_name: bool,
}

impl<'a> DiagnosticSite<'a> {
    /// Returns the place of the `selected_name`, such as the `id` in `azuread_group.admins.id`. If the resource passes
    /// through another module before that name is selected, returns the header of the resource instead.
    fn find(
        attribute_use: &AttributeUse,
        selected_name: &SelectedName,
        context: &ModuleContext<'a>,
    ) -> Option<Self> {
        let module = context.module;

        if !selected_name.is_uneditable
            && let Some(file) =
                module.file_ids().find(|&id| module.files[id].path == *selected_name.file)
        {
            let owner = context.declaration_at(file, selected_name.span);
            return Some(Self { file, span: selected_name.span, owner, is_attribute_name: true });
        }

        let resource = module.symbol(&attribute_use.attribute.address)?;
        let owner = context.declaration_at(resource.file, resource.header);
        Some(Self { file: resource.file, span: resource.header, owner, is_attribute_name: false })
    }
}

/// Returns the location of the argument of a use, unless it is in the same declaration as the diagnostic.
fn distant_argument(
    attribute_use: &AttributeUse,
    site: &DiagnosticSite<'_>,
    context: &ModuleContext<'_>,
) -> Option<Location> {
    let span = attribute_use.argument_span;
    if attribute_use.argument_file != context.module.files[site.file].path {
        let file = context.files().get(&attribute_use.argument_file);
        return Some(Location { file: Some(file), span });
    }

    if site.owner.is_some_and(|owner| owner.span.covers(span)) {
        return None;
    }
    Some(Location::from(span))
}

/// Refuses the fix unless it can replace the `selected_name`, and all arguments that get the value need the new name.
fn check_fixable(
    site: &DiagnosticSite<'_>,
    selected_name: &SelectedName,
    all_uses: &[AttributeUse],
    context: &ModuleContext<'_>,
) -> OrRefusal<()> {
    refuse_if(!site.is_attribute_name, MigrationRefusal::SelectedFromPassedValue)?;

    // A local value can pass the same attribute to a second argument, for which it is right.
    let is_selected =
        |step: &SelectedName| step.file == selected_name.file && step.span == selected_name.span;
    let needs_old_attribute = |other_use: &AttributeUse| {
        other_use.change.to == selected_name.name
            && other_use.attribute.path.iter().any(is_selected)
    };
    if all_uses.iter().any(needs_old_attribute) {
        return Err(MigrationRefusal::NeededByOtherArgument {
            name: selected_name.name.to_string(),
        }
        .into());
    }

    if let Some(refusal) = context.why_not_rewritable(site.file) {
        return Err(refusal);
    }

    let is_only_definition = site.owner.is_some_and(|owner| is_fixable_block(owner, context));
    refuse_if(!is_only_definition, MigrationRefusal::MayBeDefinedElsewhere)
}
