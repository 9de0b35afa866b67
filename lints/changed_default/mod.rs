//! `changed-default`: an argument that is not set, and whose default changes with an upgrade of its provider.
//!
//! ```hcl
//! resource "azurerm_lb" "web" {
//!   name = "web"
//!   # `sku` is not set. Its default is "Basic" in version 3 of `azurerm`, and "Standard" in version 4.
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::lint::declare_lint;
use crate::lint_files::migrations::{Migration, provider_migrations};
use crate::migration::{MigrationMatch, is_fixable_block, migration_matches, setting_name};
use crate::providers::ProviderUpgrade;
use crate::syntax::document::Node;
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::Declaration;
use crate::terraform::origins::ValueOrigin;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::{crosses_major, roots_before, upgrades};
use crate::types::Type;

declare_lint! {
    name: "changed-default",
    group: Deprecated,
    summary: "unset argument whose default changes with an upgrade of its provider",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for upgrade in upgrades(context.files()) {
        check_upgrade(upgrade, context);
    }
}

fn check_upgrade(upgrade: &ProviderUpgrade, context: &ModuleContext<'_>) {
    let files = context.files();

    // The root modules that run this module, with their versions of the provider before the upgrade.
    let roots = roots_before(&context.module.directory, &upgrade.address, files);
    let had_old_default = |root: &RootVersion, migration: &Migration| {
        crosses_major(root, migration.since.major, upgrade, files.option())
    };

    let mut migrations = Vec::new();
    for migration in provider_migrations(&upgrade.address) {
        if migration.default.is_none() || migration.since.major > upgrade.version.major {
            continue;
        }
        // Code without a required argument cannot have run with the new version.
        if migration.is_required || roots.iter().any(|root| had_old_default(root, migration)) {
            migrations.push(migration);
        }
    }

    for matched in migration_matches(context, &migrations) {
        let Some(mut diagnostic) = check_argument(&matched, upgrade, context) else { continue };

        // If a root may have the new default already, writing the old default could change its objects.
        if !matched.migration.is_required
            && let Some(root) = roots.iter().find(|root| !had_old_default(root, matched.migration))
        {
            let root = files.shown_directory(&root.directory).display().to_string();
            diagnostic.withhold_fix(MigrationRefusal::MayHaveNewDefault { root });
        }
        context.report(matched.block.file, diagnostic);
    }
}

/// Returns a diagnostic if a block relies on the default that a migration changes.
fn check_argument(
    matched: &MigrationMatch<'_>,
    upgrade: &ProviderUpgrade,
    context: &ModuleContext<'_>,
) -> Option<FullDiagnostic> {
    let MigrationMatch { migration, setting, block, .. } = matched;
    let old_default = migration.default.as_ref()?;

    let owner = context.declaration_at(block.file, block.header())?;
    if context.module.requirements.address(owner.provider_name()?) != upgrade.address {
        return None;
    }
    // An override file may set the argument.
    if !owner.overrides.is_empty() {
        return None;
    }
    if !migration.is_required && is_ignored(matched, owner, context) {
        return None;
    }

    let (span, state) = match setting.items[..] {
        [] => (block.header(), "is not set"),
        [argument] if !argument.is_block() && can_be_null(argument, context) => {
            (argument.value_span(), "can be `null`")
        }
        _ => return None,
    };

    let name = &setting.name;
    let version = format!("{} {}", upgrade.address, migration.since.major);
    let change = match old_default.as_str() {
        "null" => "has a default".to_owned(),
        _ => format!("its default is no longer `{old_default}`"),
    };
    let message = format!("`{name}` {state}, and {change} in {version}");

    let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, span, message));
    diagnostic.set_provider(&upgrade.address);
    diagnostic.text_mut().help.clone_from(&migration.help);
    add_fix(&mut diagnostic, matched, owner, upgrade, context);
    Some(diagnostic)
}

/// Checks whether `ignore_changes` covers the argument, so that existing objects keep their value.
fn is_ignored(
    matched: &MigrationMatch<'_>,
    owner: &Declaration,
    context: &ModuleContext<'_>,
) -> bool {
    // For an argument of a nested block, `ignore_changes` has to cover the outermost block around it.
    let items = context.sources().items(owner);
    let name = match items.into_iter().find(|item| item.extent().covers(matched.block.header())) {
        Some(outermost_block) => setting_name(outermost_block),
        None => matched.setting.name.as_str().into(),
    };
    context.lifecycle(owner, "ignore_changes").is_some_and(|list| may_cover(list, &name))
}

/// Checks whether a known input makes an argument `null`, or a `null` in the code can reach the argument.
fn can_be_null(argument: Node<'_>, context: &ModuleContext<'_>) -> bool {
    match context.possible_values_at(argument.file, argument.value_span()) {
        Some(values) if values.iter().any(Type::is_null) => true,
        Some(values) if values.iter().all(Type::is_never_null) => false,
        _ => context.origins(argument).iter().any(|origin| matches!(origin, ValueOrigin::Null)),
    }
}

/// Gives a diagnostic the fix that keeps the old default, or the reason why there is no fix.
fn add_fix(
    diagnostic: &mut FullDiagnostic,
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
        diagnostic.set_migration(fix, Vec::new());
        // A fix replaces the help, but the advice of the migration still applies.
        diagnostic.text_mut().help.clone_from(&migration.help);

        if fix_needs_new_version(matched, owner, context) {
            diagnostic.set_fix_needs(&upgrade.address, &migration.since);
        }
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
        vec![setting.block_insertion(attribute, old_default)?]
    } else {
        vec![setting.attribute_insertion(old_default)?]
    };
    Some(Fix::risky(format!("write `{path} = {old_default}`"), edits))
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
