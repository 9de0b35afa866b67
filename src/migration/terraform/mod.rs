//! Adds the fixes of migrations to the diagnostics of a Terraform module.
//!
//! A *migration* describes how an argument or a nested block changes in a new version of a provider. A *setting* is
//! all items with that name in one block. The [`FixTarget`] is the argument or the nested block that a diagnostic is
//! about. One fix changes its settings, the references to it, `ignore_changes` and the mocks in tests, so the fix can
//! span several files.
//!
//! ```hcl
//! resource "aws_db_instance" "main" {
//!   name = "shop" # a setting, which becomes `db_name`
//! }
//!
//! output "database" {
//!   value = aws_db_instance.main.name # a reference, which the same fix renames
//! }
//! ```
//!
//! Functions whose names start with `check_` *refuse* a fix by returning a [`MigrationError`].

mod choice;
mod demands;
mod drops;
mod links;
mod mock_edits;
mod mocks;
mod order;
mod patch;
mod renamed_type;
mod split;
mod target;
mod templates;
mod test_files;
mod use_edits;
mod use_index;
mod uses;
mod versions;

pub(crate) use demands::new_demands;

use super::MAX_FIX_COPIES;
use super::custom::custom_matches;
use super::error::{MigrationError, MigrationResult};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::MigrationRefusal;
use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::model::{Declaration, NameAbsence};
use crate::languages::terraform::pass::ModuleContext;
use crate::messages::deprecated_attribute;
use crate::providers::UsedProvider;
use crate::span::Span;
use crate::version::Version;
use foldhash::HashMap;
use links::LinksByType;
use order::DependentsGraph;
use patch::MigrationPatch;
use std::cell::OnceCell;
use std::sync::Arc;
use target::FixTarget;
use test_files::MockFile;
use use_index::UseIndex;

/// Adds the fixes of migrations to the diagnostics of a lint, once the engine has reported them.
pub(crate) fn offer_fixes(context: &ModuleContext<'_>) {
    context.fix_with(add_fixes);
}

fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    if diagnostics.iter().all(|entry| entry.diagnostic.block_part().is_none()) {
        return;
    }

    let fixer = MigrationFixer::new(context);

    let mut patches_by_part = HashMap::default();
    for unit_diagnostic in diagnostics {
        let UnitDiagnostic { file, diagnostic } = &mut **unit_diagnostic;
        if diagnostic.is_superseded() {
            continue;
        }
        let Some(part) = diagnostic.block_part() else { continue };
        let Some(target) = FixTarget::find(part, diagnostic.lint, context) else { continue };

        let shared = patches_by_part
            .entry(part.clone())
            .or_insert_with(|| SharedPatch { patch: fixer.patch(&target), diagnostic_count: 0 });
        shared.diagnostic_count += 1;

        let result =
            shared.usable_patch().and_then(|patch| fixer.set_fix(patch, *file, diagnostic));
        if let Err(error) = result {
            fixer.explain_missing_fix(&error, &target, *file, diagnostic);
        }
        fixer.record_needed_release(&target, diagnostic);
    }
}

/// The patch that all diagnostics about one part of a block share.
struct SharedPatch {
    patch: MigrationResult<MigrationPatch>,
    /// The number of diagnostics that have asked for the patch so far.
    diagnostic_count: usize,
}

impl SharedPatch {
    /// Returns the patch for the current diagnostic. Refuses if too many diagnostics have a copy of its edits.
    fn usable_patch(&self) -> MigrationResult<&MigrationPatch> {
        match &self.patch {
            Ok(MigrationPatch::Together { .. }) if self.diagnostic_count > MAX_FIX_COPIES => {
                Err(MigrationError::new(MigrationRefusal::FixedByEarlierDiagnostic))
            }
            Ok(patch) => Ok(patch),
            Err(error) => Err(error.clone()),
        }
    }
}

/// The facts about a module that its fixes share. Most are computed when they are first needed.
struct MigrationFixer<'a> {
    context: &'a ModuleContext<'a>,
    /// The custom migrations, by the first item of each setting that they replace.
    custom_migrations: HashMap<(FileId, Span), &'a Migration>,
    uses: UseIndex,
    dependents: OnceCell<DependentsGraph<'a>>,
    links: LinksByType,
    mock_files: OnceCell<Vec<MockFile>>,
    used_providers: OnceCell<Vec<UsedProvider>>,
}

impl<'a> MigrationFixer<'a> {
    fn new(context: &'a ModuleContext<'a>) -> Self {
        let mut custom_migrations = HashMap::default();
        for matched in custom_matches(context) {
            let first_item = matched.setting.items[0];
            custom_migrations.insert((matched.block.file, first_item.extent()), matched.migration);
        }

        Self {
            context,
            custom_migrations,
            uses: UseIndex::default(),
            dependents: OnceCell::new(),
            links: LinksByType::default(),
            mock_files: OnceCell::new(),
            used_providers: OnceCell::new(),
        }
    }

    fn dependents(&self) -> &DependentsGraph<'a> {
        self.dependents.get_or_init(|| DependentsGraph::new(self.context))
    }

    /// Makes a patch the fix of a diagnostic in `file`.
    fn set_fix(
        &self,
        patch: &MigrationPatch,
        file: FileId,
        diagnostic: &mut Diagnostic,
    ) -> MigrationResult<()> {
        self.check_rewritable(file, diagnostic.span)?;

        match patch {
            MigrationPatch::EachReference { new_name } => {
                let edit = Edit::replace(diagnostic.span, new_name);
                diagnostic.set_fix(deprecated_attribute::replacement(new_name, edit).migration());
            }
            MigrationPatch::Together { title, files } => {
                let shown_path = self.context.files().shown(&self.context.module.files[file].path);
                let (in_this_file, other_files): (Vec<_>, Vec<_>) =
                    files.iter().map(Arc::clone).partition(|part| part.file.path == shown_path);
                for other in &other_files {
                    let file = Some(Arc::clone(&other.file));
                    let place = Location { file, span: other.edits[0].span };
                    diagnostic.add_related(place, "this has to change with it");
                }

                let edits = in_this_file.first().map_or_default(|part| part.edits.clone());
                diagnostic
                    .set_fix(Fix { other_files, ..Fix::unsafe_edits(title, edits).migration() });
            }
        }
        Ok(())
    }

    /// Adds the advice of the migration to a diagnostic in `file`, and the reason why the diagnostic has no fix.
    fn explain_missing_fix(
        &self,
        error: &MigrationError,
        target: &FixTarget<'_>,
        file: FileId,
        diagnostic: &mut Diagnostic,
    ) {
        let advice = target.advice();
        if let Some(advice) = advice {
            diagnostic.fix = None;
            diagnostic.help = Some(advice.to_owned());
        }

        // The diagnostic keeps a fix of its own, such as the correction of a typo.
        if diagnostic.fix.is_some() {
            return;
        }

        // An unknown name or a wrong type is usually a typo, for which nobody expects a migration.
        let lacks_expected_migration = target.is_deprecated() && advice.is_none();
        if error.is_obstacle() || lacks_expected_migration {
            let locate = |obstacle_file, span| self.context.location(obstacle_file, span, file);
            error.add_place(diagnostic, file, locate);
            diagnostic.refuse_fix(error.refusal());
        }
    }

    /// Records the first release that accepts the fix of a diagnostic in an upgrade.
    fn record_needed_release(&self, target: &FixTarget<'_>, diagnostic: &mut Diagnostic) {
        if !diagnostic.has_migration() {
            return;
        }
        let Some(declaration) = target.declaration else { return };
        let Some(schema_fit) = self.context.typing().schema_fit(declaration) else { return };
        let Some(new_version) = schema_fit.upgrade.as_deref() else { return };
        let Some(provider_name) = declaration.provider_name() else { return };

        let newest_migration = target
            .built_in_migrations
            .iter()
            .filter(|migration| !migration.is_by_hand && migration.since <= *new_version)
            .map(|migration| migration.since.clone())
            .max();

        // Without a migration, the fix follows from the schema of the new major version.
        let release = newest_migration.unwrap_or_else(|| Version::start_of(new_version.major));
        let address = self.context.module.requirements.address(provider_name);
        diagnostic.fix = diagnostic.fix.take().map(|fix| fix.migration_to(&address, &release));
    }
}

/// Checks whether the block of a declaration is all that defines it. A fix only edits that block.
pub(crate) fn is_fixable_block(declaration: &Declaration, context: &ModuleContext<'_>) -> bool {
    check_only_definition(declaration, context).is_ok()
}

/// Refuses if another block overrides a declaration, or may define it too.
fn check_only_definition(
    declaration: &Declaration,
    context: &ModuleContext<'_>,
) -> MigrationResult<()> {
    let address = &declaration.symbol.address;

    if let Some(overriding) = declaration.overrides.first() {
        let refusal = MigrationRefusal::Overridden { address: address.to_string() };
        return Err(MigrationError::at(overriding.file, overriding.span, refusal));
    }
    if !declaration.alternatives.is_empty() {
        let refusal = MigrationRefusal::SeveralDefinitions { address: address.to_string() };
        return Err(MigrationError::new(refusal));
    }
    if context.module.absence(declaration.symbol.name()) == NameAbsence::Unlikely {
        let refusal = MigrationRefusal::MentionedInBrokenFile { address: address.to_string() };
        return Err(MigrationError::new(refusal));
    }
    Ok(())
}
