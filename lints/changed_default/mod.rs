//! `changed-default`: an argument that is not set, and whose default changes with an upgrade of its provider.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::full_diagnostic::FullDiagnostic;
use crate::lint::declare_lint;
use crate::migration::rows::{Migration, of_provider};
use crate::migration::{Match, is_fixable_block, matches_in, name_of};
use crate::providers::{Options, Upgrade};
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::Module;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::providers::{Locks, usage};
use crate::types::Type;
use crate::version::{Constraint, Release};

declare_lint! {
    name: "changed-default",
    group: Deprecated,
    summary: "unset argument whose default changes with `--provider-version`",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let upgrades = context.files().option::<Options>().map_or(&[][..], |options| &options.upgrades);
    if upgrades.is_empty() {
        return;
    }

    for used in usage(context.module, context.files()) {
        let Some(upgrade) = upgrades.iter().rfind(|upgrade| upgrade.address == used.address) else {
            continue;
        };
        let is_crossed = |migration: &&Migration| {
            migration.default.is_some()
                && migration.since.major <= upgrade.version.major
                && is_before(migration.since.major, &used.versions, upgrade, context)
        };

        let migrations: Vec<_> = of_provider(&upgrade.address).iter().filter(is_crossed).collect();
        for found in matches_in(context, &migrations) {
            if let Some(diagnostic) = diagnose(&found, upgrade, context) {
                context.report(found.block.file, diagnostic);
            }
        }
    }
}

/// Checks whether the constraints or the lock file of each root exclude a major version. If objects may have been
/// created with it, the old default could change them just as well.
fn is_before(
    major: u64,
    versions: &[Constraint],
    upgrade: &Upgrade,
    context: &ModuleContext<'_>,
) -> bool {
    let is_locked_before = |root: &Module| {
        let locks = context.files().get::<Locks>(&root.directory);
        locks
            .providers
            .iter()
            .any(|lock| lock.address == upgrade.address && lock.version.major < major)
    };
    versions.iter().all(|allowed| allowed.is_before(Release::new(major, 0)))
        || context.all_roots(&is_locked_before)
}

fn diagnose(
    found: &Match<'_>,
    upgrade: &Upgrade,
    context: &ModuleContext<'_>,
) -> Option<FullDiagnostic> {
    let Match { migration, setting, block, .. } = found;
    let (name, default) = (&setting.name, migration.default.as_ref()?);

    // An override may set it, and `ignore_changes` keeps what an object has.
    let owner = context.declaration_at(block.file, block.header())?;
    let outermost = context
        .sources()
        .items(owner)
        .into_iter()
        .find(|item| item.extent().covers(block.header()));
    let covered = outermost.map_or(name.into(), name_of);
    if context.module.requirements.address(owner.provider_name()?) != upgrade.address
        || !owner.overrides.is_empty()
        || context.lifecycle(owner, "ignore_changes").is_some_and(|list| may_cover(list, &covered))
    {
        return None;
    }

    let span = match setting.items[..] {
        [] => block.header(),
        [set]
            if context
                .possible_values_at(set.file, set.value_span())?
                .iter()
                .any(Type::is_null) =>
        {
            set.value_span()
        }
        _ => return None,
    };
    let state = if setting.items.is_empty() { "is not set" } else { "can be `null`" };
    let version = format!("{} {}", upgrade.address, migration.since.major);
    let message =
        format!("`{name}` {state}, and its default is no longer `{default}` in {version}");
    let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, span, message));
    diagnostic.is_for_upgrade = true;

    if !migration.is_by_hand
        && setting.items.is_empty()
        && is_fixable_block(owner, context)
        && context.can_rewrite(block.file)
        && let Some(edit) = setting.insertion(default)
    {
        diagnostic
            .set_migration(Fix::risky(format!("write `{name} = {default}`"), [edit]), Vec::new());
    }
    diagnostic.help.clone_from(&migration.help);
    Some(diagnostic)
}
