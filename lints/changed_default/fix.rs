//! The fix that writes out the old default of an argument, so that the upgrade changes no object.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::MigrationRefusal;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::ModuleContext;
use crate::migration::{MigrationMatch, is_fixable_block};
use crate::providers::ProviderUpgrade;

/// Gives a diagnostic the fix that keeps the old default, or the reason why there is no fix.
pub(super) fn add_fix(
    diagnostic: &mut Diagnostic,
    matched: &MigrationMatch<'_>,
    owner: &Declaration,
    upgrade: &ProviderUpgrade,
    context: &ModuleContext<'_>,
) {
    let MigrationMatch { migration, block, .. } = matched;

    if migration.is_by_hand {
        diagnostic.refuse_fix(MigrationRefusal::NeedsDecision);
    } else if let Some(refusal) = context.why_not_rewritable(block.file) {
        diagnostic.refuse_fix(refusal);
    } else if let Some(fix) = write_default(matched)
        && is_fixable_block(owner, context)
    {
        diagnostic.set_fix(if fix_needs_new_version(matched, owner, context) {
            fix.migration_to(&upgrade.address, &migration.since)
        } else {
            fix.migration()
        });
        // A fix replaces the help, but the advice of the migration still applies.
        diagnostic.help.clone_from(&migration.help);
    }
}

/// Returns the fix that writes out the old default.
fn write_default(matched: &MigrationMatch<'_>) -> Option<Fix> {
    let MigrationMatch { migration, setting, .. } = matched;
    let old_default = migration.default.as_deref()?;
    let path = migration.replacement(&setting.name).unwrap_or_else(|| setting.name.clone());

    let edits = if let Some(argument) = setting.items.first() {
        let value = argument.value_span();
        if argument.word() == "null" {
            // `sku = null` becomes `sku = "Basic"`.
            vec![Edit::replace(value, old_default)]
        } else {
            // `sku = var.sku` becomes `sku = coalesce(var.sku, "Basic")`.
            Edit::around(value, "coalesce(", format!(", {old_default})")).into()
        }
    } else if let Some((_, attribute)) = path.split_once('.') {
        // The path `block.attribute` is written as `block { attribute = … }`.
        setting.block_insertion(attribute, old_default)?
    } else {
        setting.attribute_insertion(old_default)?
    };
    Some(Fix::unsafe_edits(format!("write `{path} = {old_default}`"), edits))
}

/// Checks whether the fixed code may only work with the new version of the provider.
fn fix_needs_new_version(
    matched: &MigrationMatch<'_>,
    owner: &Declaration,
    context: &ModuleContext<'_>,
) -> bool {
    // Early releases of the previous major version may lack the argument.
    let path = [owner.symbol.type_name().unwrap_or_default(), &matched.setting.name];
    let old_argument = context.typing().schema_fit(owner).and_then(|fit| fit.former_member(&path));
    let is_top_level = matched.block.header() == owner.header;

    matched.migration.is_required || (is_top_level && old_argument.is_none())
}
