//! `changed-default`: an argument that is not set, and whose default changes with an upgrade of its provider.
//!
//! ```hcl
//! resource "azurerm_lb" "web" {
//!   name = "web"
//!   # `sku` is not set. Its default is "Basic" in version 3 of `azurerm`, and "Standard" in version 4.
//! }
//! ```
//!
//! A *migration* describes one change of a provider, such as this new default. A *root* is a root module that runs the
//! checked module. Each root can have another version of the provider before the upgrade.

mod fix;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::SilentChange;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::languages::lint_files::migrations::{Migration, provider_migrations};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::origins::ValueOrigin;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::providers::RootVersion;
use crate::languages::terraform::upgrade::{UpgradeRun, crosses_major, roots_before, upgrades};
use crate::lint::declare_lint;
use crate::migration::{MigrationMatch, migration_matches, setting_name};
use crate::providers::ProviderUpgrade;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use hcl_edit::expr::Expression;

declare_lint! {
    name: "changed-default",
    group: Deprecated,
    summary: "omitted argument whose default changes in a provider upgrade",
    languages: [Terraform],
    fix: Unsafe,
    traits: [HoldsUpgrades],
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

    // Code without a required argument cannot have run with the new version, whatever its roots say.
    let affects_module = |migration: &Migration| {
        migration.is_required || roots.iter().any(|root| had_old_default(root, migration))
    };
    let migrations: Vec<_> = provider_migrations(&upgrade.address)
        .iter()
        .filter(|migration| changes_default(migration, upgrade) && affects_module(migration))
        .collect();

    for matched in migration_matches(context, &migrations) {
        let Some(default_use) = DefaultUse::find(&matched, upgrade, context) else { continue };

        let mut diagnostic = default_use.diagnostic(&matched, upgrade);
        if !matched.migration.is_required {
            diagnostic.set_silent_change(SilentChange::NeedsOldVersion);
        }
        fix::add_fix(&mut diagnostic, &matched, default_use.owner, upgrade, context);

        // If a root may have the new default already, writing the old default could change its objects.
        if !matched.migration.is_required
            && let Some(root) = roots.iter().find(|root| !had_old_default(root, matched.migration))
        {
            let root = files.shown_directory(&root.directory).with_slashes();
            diagnostic.withhold_fix(MigrationRefusal::MayHaveNewDefault { root });
        }
        context.report(matched.block.file, diagnostic);
    }
}

/// Checks whether a migration changes a default, in the version of an upgrade or before it.
fn changes_default(migration: &Migration, upgrade: &ProviderUpgrade) -> bool {
    migration.default.is_some() && migration.since.major <= upgrade.version.major
}

/// A block that relies on the default of an argument.
struct DefaultUse<'a> {
    /// The declaration that contains the block.
    owner: &'a Declaration,
    /// The default before the upgrade, as HCL.
    old_default: &'a str,
    argument: DefaultedArgument,
}

/// The reason why an argument gets its default.
#[derive(Clone, Copy)]
enum DefaultedArgument {
    /// The block does not have the argument.
    Unset,
    /// `sku = var.sku`, where the value at this span can be `null`.
    Nullable(Span),
}

impl<'a> DefaultUse<'a> {
    /// Returns `None` unless the change of the default affects the block that a migration has matched.
    fn find(
        matched: &'a MigrationMatch<'_>,
        upgrade: &ProviderUpgrade,
        context: &'a ModuleContext<'_>,
    ) -> Option<Self> {
        let MigrationMatch { migration, setting, block, .. } = matched;
        let old_default = migration.default.as_deref()?;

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

        let argument = match setting.items[..] {
            [] => DefaultedArgument::Unset,
            [argument] if !argument.is_block() && can_be_null(argument, context) => {
                DefaultedArgument::Nullable(argument.value_span())
            }
            _ => return None,
        };
        Some(Self { owner, old_default, argument })
    }

    /// Creates the diagnostic, without a fix.
    fn diagnostic(&self, matched: &MigrationMatch<'_>, upgrade: &ProviderUpgrade) -> Diagnostic {
        let MigrationMatch { migration, setting, block, .. } = matched;

        let (span, state) = match self.argument {
            DefaultedArgument::Unset => (block.header(), "is not set"),
            DefaultedArgument::Nullable(value) => (value, "can be `null`"),
        };
        let change = match self.old_default {
            "null" => "has a default".to_owned(),
            old_default => format!("its default is no longer `{old_default}`"),
        };
        let version = format!("{} {}", upgrade.address, migration.since.major);
        let message = format!("`{}` {state}, and {change} in {version}", setting.name);

        let mut diagnostic = Diagnostic::new(NAME, span, message).with_subjects([&setting.name]);
        diagnostic.set_provider(&upgrade.address);
        diagnostic.help.clone_from(&migration.help);
        diagnostic
    }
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
    if gets_null_from_call(argument, context) {
        return true;
    }

    match context.possible_values_at(argument.file, argument.value_span()) {
        Some(values) if values.iter().any(Type::is_null) => true,
        Some(values) if values.iter().all(Type::is_never_null) => false,
        _ => context.origins(argument).iter().any(|origin| matches!(origin, ValueOrigin::Null)),
    }
}

/// Checks whether an argument of an installed module passes on a variable that the call may set to `null`.
fn gets_null_from_call(argument: Node<'_>, context: &ModuleContext<'_>) -> bool {
    let run = context.files().option::<UpgradeRun>();
    let Some(names) = run.and_then(|run| run.null_inputs.get(&context.module.directory)) else {
        return false;
    };

    // `sku = var.sku`, or `sku = local.sku` for a local value that only repeats the variable.
    let passes_on_input = |value: &Expression| matches!(plain_reference(value).as_deref(), Some(["var", name]) if names.contains(*name));
    let Some(tree) = argument.tree() else { return false };
    let value = tree.expression();
    match plain_reference(value).as_deref() {
        Some(["local", name]) => {
            context.sources().local_definition(name).is_some_and(|it| passes_on_input(&it))
        }
        _ => passes_on_input(value),
    }
}
