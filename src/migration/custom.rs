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
use crate::diagnostic::edit::{Fix, are_disjoint};
use crate::diagnostic::refusal::{MigrationRefusal, Refusal};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::interface::FileReport;
use crate::languages::lint_files::custom::BlockSchema;
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::pass::{ModuleContext, is_written_by_hand};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::source::file_types::Language;
use crate::syntax::document::Document;
use foldhash::HashSet;
use std::sync::Arc;

/// Returns the diagnostics of one lint for the custom migrations in a Terraform module. Their fixes are added
/// later, together with the fixes of built-in migrations.
pub(crate) fn custom_deprecations(context: &ModuleContext<'_>, lint: &str) -> Vec<UnitDiagnostic> {
    let mut diagnostics = Vec::new();
    for matched in custom_matches(context) {
        let file = matched.block.file;
        for diagnostic in matched.deprecations() {
            if diagnostic.lint == lint && !context.typing().has_mistake_at(file, diagnostic.span) {
                diagnostics.push(UnitDiagnostic { file, diagnostic });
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
    first_for_each_setting(finder.search_module(context.sources()))
}

/// Adds the diagnostics for a file in another language than Terraform to its report, with their fixes.
pub(crate) fn check_file(
    migrations: &[Arc<Migration>],
    language: Language,
    document: Document<'_>,
    schema: BlockSchema<'_>,
    report: &mut FileReport,
) {
    let migrations = for_language(migrations, language);
    let finder = MatchFinder::new(&migrations, None, MatchedSettings::Written);
    let matches = first_for_each_setting(finder.search_document(document, schema));

    let can_rewrite = is_written_by_hand(document);
    let mut deprecations = Vec::new();
    for matched in matches {
        let fix = if can_rewrite {
            matched.fix()
        } else {
            Err(MigrationError::new(Refusal::NotWrittenByHand))
        };

        deprecations.extend(matched.deprecations_with_fix(&fix));
    }

    // If a schema deprecates the same name, the diagnostic of the migration replaces its diagnostic.
    let reported: HashSet<_> =
        deprecations.iter().map(|diagnostic| (diagnostic.lint, diagnostic.span)).collect();
    report.diagnostics.retain(|diagnostic| !reported.contains(&(diagnostic.lint, diagnostic.span)));
    report.diagnostics.extend(deprecations);
}

fn for_language(migrations: &[Arc<Migration>], language: Language) -> Vec<&Migration> {
    migrations
        .iter()
        .map(Arc::as_ref)
        .filter(|migration| migration.is_for_language(language))
        .collect()
}

/// Keeps only the first migration of each setting that several migrations match.
fn first_for_each_setting(mut matches: Vec<MigrationMatch<'_>>) -> Vec<MigrationMatch<'_>> {
    let mut seen = HashSet::default();
    matches.retain(|matched| match matched.setting.items.first() {
        Some(item) => seen.insert((item.file, item.extent())),
        None => false,
    });
    matches
}

impl MigrationMatch<'_> {
    /// Returns a diagnostic for each item of the setting.
    fn deprecations(&self) -> impl Iterator<Item = Diagnostic> {
        let name = &self.setting.name;
        let advice = match self.migration.replacement(name) {
            Some(replacement) => deprecated_attribute::advice(Some(&replacement)),
            None => "remove it".to_owned(),
        };
        let label = format!("by the migration `{}`", self.migration.name);

        self.setting.items.iter().map(move |&item| {
            let diagnostic = if item.is_block() {
                deprecated_block::block(name_span(item), name, &advice)
            } else {
                deprecated_attribute::attribute(name_span(item), name, &advice)
            };
            self.attach_part(diagnostic.label(&label))
        })
    }

    /// Returns the diagnostics of the setting, each with their common `fix` or the reason why it has none.
    fn deprecations_with_fix(&self, fix: &MigrationResult<Fix>) -> Vec<Diagnostic> {
        let mut diagnostics: Vec<_> = self.deprecations().collect();

        for (index, diagnostic) in diagnostics.iter_mut().enumerate() {
            // Only Terraform's migrations look for that part, and this diagnostic gets its fix here.
            diagnostic.remove_block_part();

            match fix {
                Ok(fix) if index < MAX_FIX_COPIES => diagnostic.set_fix(fix.clone()),
                Ok(_) => diagnostic.refuse_fix(MigrationRefusal::FixedByEarlierDiagnostic),
                Err(error) => {
                    // Only one file is checked, so the obstacle is in the file of the diagnostic.
                    error.add_place(diagnostic, self.block.file, |_, span| span.into());
                    diagnostic.refuse_fix(error.refusal());
                }
            }
        }
        diagnostics
    }

    /// Returns the fix for all items of the setting, without regard to references to it.
    fn fix(&self) -> MigrationResult<Fix> {
        self.setting.check_not_suppressed(deprecated_block::NAME)?;

        let change = &self.migration.change;
        let rewriter = ItemRewriter::new(self.block, None);
        let edits = rewriter.rewrite_in_place(&self.setting, ItemRule::optional(change))?;
        if !are_disjoint(&edits) {
            return Err(MigrationError::overlapping_edits());
        }

        Ok(Fix::risky(fix_title(&self.setting.name, change), edits))
    }
}
