//! `changed-default`: an argument that is not set, and whose default changes with an upgrade of its provider.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::lint::declare_lint;
use crate::lint_files::migrations::{Migration, of_provider};
use crate::migration::{Match, is_fixable_block, matches_in, name_of};
use crate::providers::Upgrade;
use crate::syntax::document::Node;
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::Declaration;
use crate::terraform::origins::Origin;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::{crosses, roots_before, upgrades};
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
        let roots = roots_before(&context.module.directory, &upgrade.address, context.files());
        let is_before = |root: &RootVersion, migration: &Migration| {
            crosses(root, migration.since.major, upgrade, context.files().option())
        };

        // Code without a required argument cannot have run with the new version.
        let is_crossed = |migration: &&Migration| {
            migration.default.is_some()
                && migration.since.major <= upgrade.version.major
                && (migration.is_required || roots.iter().any(|root| is_before(root, migration)))
        };
        let migrations: Vec<_> = of_provider(&upgrade.address).iter().filter(is_crossed).collect();

        for found in matches_in(context, &migrations) {
            let Some(mut diagnostic) = diagnose(&found, upgrade, context) else { continue };

            // The old default could change the objects of that root, just as the new one changes the others.
            if let Some(ahead) = roots
                .iter()
                .find(|root| !found.migration.is_required && !is_before(root, found.migration))
            {
                let root = context.files().shown_directory(&ahead.directory).display();
                diagnostic
                    .withhold_fix(MigrationRefusal::MayHaveNewDefault { root: root.to_string() });
            }
            context.report(found.block.file, diagnostic);
        }
    }
}

fn diagnose(
    found: &Match<'_>,
    upgrade: &Upgrade,
    context: &ModuleContext<'_>,
) -> Option<FullDiagnostic> {
    let Match { migration, setting, block, .. } = found;
    let (name, default) = (&setting.name, migration.default.as_ref()?);

    let owner = context.declaration_at(block.file, block.header())?;
    if context.module.requirements.address(owner.provider_name()?) != upgrade.address
        || !owner.overrides.is_empty()
        || (!migration.is_required && is_ignored(found, owner, context))
    {
        return None;
    }

    let (span, state) = match setting.items[..] {
        [] => (block.header(), "is not set"),
        [set] if !set.is_block() && can_be_null(set, context) => {
            (set.value_span(), "can be `null`")
        }
        _ => return None,
    };
    let version = format!("{} {}", upgrade.address, migration.since.major);
    let message = match default.as_str() {
        "null" => format!("`{name}` {state}, and has a default in {version}"),
        _ => format!("`{name}` {state}, and its default is no longer `{default}` in {version}"),
    };
    let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, span, message));
    diagnostic.set_provider(&upgrade.address);
    diagnostic.text_mut().help.clone_from(&migration.help);

    if migration.is_by_hand {
        diagnostic.refuse_fix(MigrationRefusal::NeedsDecision);
    } else if let Some(reason) = context.why_not_rewritable(block.file) {
        diagnostic.refuse_fix(reason);
    } else if let Some(fix) =
        write_default(found, default).filter(|_| is_fixable_block(owner, context))
    {
        diagnostic.set_migration(fix, Vec::new());
        diagnostic.text_mut().help.clone_from(&migration.help);

        // Early releases of the major before may lack the name.
        let types = owner.symbol.type_name().unwrap_or_default();
        let former = context.typing().schema_fit(owner).and_then(|fit| fit.former(&[types, name]));
        if migration.is_required || (former.is_none() && block.header() == owner.header) {
            diagnostic.set_fix_needs(&upgrade.address, &migration.since);
        }
    }
    Some(diagnostic)
}

/// Checks whether `ignore_changes` keeps the value that an object has.
fn is_ignored(found: &Match<'_>, owner: &Declaration, context: &ModuleContext<'_>) -> bool {
    let items = context.sources().items(owner);
    let outermost = items.into_iter().find(|item| item.extent().covers(found.block.header()));
    let covered = outermost.map_or(found.setting.name.as_str().into(), name_of);
    context.lifecycle(owner, "ignore_changes").is_some_and(|list| may_cover(list, &covered))
}

/// Checks whether a known input makes an argument `null`, or a `null` in the code can get there.
fn can_be_null(argument: Node<'_>, context: &ModuleContext<'_>) -> bool {
    match context.possible_values_at(argument.file, argument.value_span()) {
        Some(values) if values.iter().any(Type::is_null) => true,
        Some(values) if values.iter().all(Type::is_never_null) => false,
        _ => context.origins(argument).iter().any(|origin| matches!(origin, Origin::Null)),
    }
}

fn write_default(Match { migration, setting, .. }: &Match<'_>, default: &str) -> Option<Fix> {
    let path = migration.replacement(&setting.name).unwrap_or_else(|| setting.name.clone());
    let edits = match (&setting.items[..], path.split_once('.')) {
        ([], None) => vec![setting.insertion(default)?],
        ([], Some((_, attribute))) => vec![setting.block_insertion(attribute, default)?],
        ([set, ..], _) if set.word() == "null" => vec![Edit::replace(set.value_span(), default)],
        ([set, ..], _) => {
            Edit::around(set.value_span(), "coalesce(", format!(", {default})")).into()
        }
    };
    Some(Fix::risky(format!("write `{path} = {default}`"), edits))
}
