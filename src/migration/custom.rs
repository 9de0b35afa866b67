//! Reports the settings that custom migrations replace. A team writes these migrations in `*.lint.hcl`.
//!
//! An *item* is an attribute or a block, and a *setting* is all items with one name in a block. With a migration from
//! `cpu_count` to `cpus`, each item of the old setting is reported as deprecated:
//!
//! ```hcl
//! module "web" {
//!   cpu_count = 2 # the fix renames it to `cpus`
//! }
//! ```

use super::MAX_FIX_COPIES;
use super::error::{MigrationError, MigrationResult};
use super::in_place::fix_title;
use super::item::name_span;
use super::matching::{MatchFinder, MatchedSettings, MigrationMatch};
use super::rewriter::{ItemRewriter, ItemRule};
use super::setting::{BlockSetting, SettingParent};
use crate::diagnostic::edit::{Fix, are_disjoint};
use crate::diagnostic::refusal::{MigrationRefusal, Refusal};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::interface::FileReport;
use crate::languages::lint_files::custom::BlockSchema;
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::pass::{ModuleContext, is_written_by_hand};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::schema::{BodyId, Schema};
use crate::source::file_types::Language;
use crate::span::Span;
use crate::syntax::document::{Document, ItemNames, Node};
use crate::syntax::hcl1;
use foldhash::HashSet;
use std::cell::LazyCell;
use std::sync::Arc;

/// Returns the diagnostics of one lint for the custom migrations in a Terraform module. Their fixes are added
/// later, together with the fixes of built-in migrations.
pub(crate) fn custom_deprecations(context: &ModuleContext<'_>, lint: &str) -> Vec<UnitDiagnostic> {
    let mut diagnostics = Vec::new();
    for matched in custom_matches(context) {
        let file = matched.block.file;
        for diagnostic in deprecations(matched.migration, &matched.setting) {
            if diagnostic.lint == lint && !context.typing().has_mistake_at(file, diagnostic.span) {
                diagnostics
                    .push(UnitDiagnostic { file, diagnostic: matched.attach_part(diagnostic) });
            }
        }
    }
    diagnostics
}

/// Returns the settings of a Terraform module that custom migrations replace.
pub(super) fn custom_matches<'a>(context: &ModuleContext<'a>) -> Vec<MigrationMatch<'a>> {
    let migrations = for_language(context.migrations, Language::Terraform);
    if migrations.is_empty() {
        return Vec::new();
    }

    let finder = MatchFinder::new(&migrations, Some(context), MatchedSettings::Written);
    let mut matches = finder.search_module(context.sources());
    let mut seen = HashSet::default();
    matches.retain(|matched| is_first_match(&matched.setting, &mut seen));
    matches
}

/// Adds the diagnostics for a file in another language than Terraform to its report, with their fixes. `grammar` is that of
/// its language, and `own_schema` the one that a user has given it.
pub(crate) fn check_file(
    migrations: &[Arc<Migration>],
    language: Language,
    document: Document<'_>,
    grammar: Option<(&Schema, BodyId)>,
    own_schema: Option<(&Schema, BodyId)>,
    report: &mut FileReport,
) {
    let migrations = for_language(migrations, language);
    let finder = MatchFinder::new(&migrations, None, MatchedSettings::Written);
    let in_blocks = finder.search_document(document, BlockSchema::of(grammar));
    let at_top_level = top_level_matches(&migrations, document, grammar, own_schema);
    let in_blocks = in_blocks.into_iter().map(|it| (it.migration, it.setting));
    let matches = at_top_level.into_iter().chain(in_blocks);

    let can_rewrite = is_written_by_hand(document);
    let mut seen = HashSet::default();
    let mut deprecations = Vec::new();
    for (migration, setting) in matches.filter(|(_, setting)| is_first_match(setting, &mut seen)) {
        let fix = if can_rewrite {
            fix(migration, &setting)
        } else {
            Err(MigrationError::new(Refusal::NotWrittenByHand))
        };

        deprecations.extend(deprecations_with_fix(migration, &setting, &fix));
    }

    remove_repeated(&deprecations, document, own_schema.or(grammar), report);
    report.diagnostics.extend(deprecations);
}

/// Returns the settings at the top level of a file that migrations replace. Any format can have an item with such a name,
/// so a migration leaves a file alone if that seems to be for another program.
fn top_level_matches<'a>(
    migrations: &[&'a Migration],
    document: Document<'a>,
    grammar: Option<(&Schema, BodyId)>,
    own_schema: Option<(&Schema, BodyId)>,
) -> Vec<(&'a Migration, BlockSetting<'a>)> {
    let is_for_known_program = LazyCell::new(|| hcl1::is_for_known_program(document.text()));

    let mut matches = Vec::new();
    for &migration in migrations.iter().filter(|it| it.is_for_top_level()) {
        // A migration that lists the file's language is meant for that grammar.
        let is_for_grammar = grammar.is_some() && migration.languages.is_some();
        let schema = own_schema.or(grammar.filter(|_| !is_for_grammar));

        for name in &migration.from {
            let setting = BlockSetting::new(SettingParent::File(document), name);
            if !setting.items.is_empty()
                && !schema.is_some_and(|(schema, root)| schema.declares_as_current(root, name))
                && (is_for_grammar || !*is_for_known_program)
            {
                matches.push((migration, setting));
            }
        }
    }
    matches
}

/// Removes the deprecations of a `schema` from a report, if migrations have `deprecations` for the same items.
fn remove_repeated(
    deprecations: &[Diagnostic],
    document: Document<'_>,
    schema: Option<(&Schema, BodyId)>,
    report: &mut FileReport,
) {
    if deprecations.is_empty() {
        return;
    }

    let reported: HashSet<u32> = deprecations.iter().map(|it| it.span.start).collect();
    let mut items = ItemNames::new(Some(document));
    let mut start_of_name = |span: Span| {
        let Some((schema, root)) = schema.filter(|_| document.is_json()) else { return span.start };

        // In JSON, a schema reports a name with its quotes, and a block at its last label.
        let spans = items.around(span.start);
        let names: Vec<&str> = spans.iter().map(|name| &document.text()[name.range()]).collect();
        spans.get(schema.innermost_item(root, &names)).unwrap_or(&span).start
    };

    report.diagnostics.retain(|diagnostic| {
        ![deprecated_attribute::NAME, deprecated_block::NAME].contains(&diagnostic.lint)
            || !reported.contains(&start_of_name(diagnostic.span))
    });
}

fn for_language(migrations: &[Arc<Migration>], language: Language) -> Vec<&Migration> {
    migrations
        .iter()
        .map(Arc::as_ref)
        .filter(|migration| migration.is_for_language(language))
        .collect()
}

/// Checks whether a `setting` is written and not yet `seen`. If several migrations match it, the first one applies.
fn is_first_match(setting: &BlockSetting<'_>, seen: &mut HashSet<(FileId, Span)>) -> bool {
    setting.items.first().is_some_and(|item| seen.insert((item.file, item.extent())))
}

/// Returns a diagnostic for each item of a `setting`.
fn deprecations(migration: &Migration, setting: &BlockSetting<'_>) -> Vec<Diagnostic> {
    let name = &setting.name;
    let advice = match migration.replacement(name) {
        Some(replacement) => deprecated_attribute::advice(Some(&replacement)),
        None => "remove it".to_owned(),
    };
    let label = format!("by the migration `{}`", migration.name);

    let diagnose = |&item: &Node<'_>| {
        let diagnostic = if item.is_block() {
            deprecated_block::block(name_span(item), name, &advice)
        } else {
            deprecated_attribute::attribute(name_span(item), name, &advice)
        };
        diagnostic.label(&label)
    };
    setting.items.iter().map(diagnose).collect()
}

/// Returns the diagnostics of a `setting`, each with their common `fix` or the reason why it has none.
fn deprecations_with_fix(
    migration: &Migration,
    setting: &BlockSetting<'_>,
    fix: &MigrationResult<Fix>,
) -> Vec<Diagnostic> {
    let mut diagnostics = deprecations(migration, setting);

    for (index, diagnostic) in diagnostics.iter_mut().enumerate() {
        match fix {
            Ok(fix) if index < MAX_FIX_COPIES => diagnostic.set_fix(fix.clone()),
            Ok(_) => diagnostic.refuse_fix(MigrationRefusal::FixedByEarlierDiagnostic),
            Err(error) => {
                // Only one file is checked, so the obstacle is in the file of the diagnostic.
                error.add_place(diagnostic, FileId::FIRST, |_, span| span.into());
                diagnostic.refuse_fix(error.refusal());
            }
        }
    }
    diagnostics
}

/// Returns the fix for all items of a `setting`, without regard to references to it.
fn fix(migration: &Migration, setting: &BlockSetting<'_>) -> MigrationResult<Fix> {
    setting.check_not_suppressed(deprecated_block::NAME)?;

    let change = &migration.change;
    let rewriter = ItemRewriter::new(setting.parent, None);
    let edits = rewriter.rewrite_in_place(setting, ItemRule::optional(change))?;
    if !are_disjoint(&edits) {
        return Err(MigrationError::overlapping_edits());
    }

    Ok(Fix::unsafe_edits(fix_title(&setting.name, change), edits))
}
