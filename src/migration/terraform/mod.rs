//! Adds the fixes of migrations to the diagnostics of a Terraform module.
//!
//! The subject of a diagnostic is the [`Target`] of its fix. Its settings, the references to it, `ignore_changes` and the mocks in tests
//! change in one fix, which can span several files.

mod choice;
mod drops;
mod links;
mod mocks;
mod order;
mod patch;
mod split;
mod uses;
mod versions;

use super::error::{Attempt, MigrationError};
use super::own::{Match, matches_in, own_matches};
use super::setting::Setting;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::{FullDiagnostic, Subject, UnitDiagnostic};
use crate::diagnostic::refusal::MigrationRefusal;
use crate::id::FileId;
use crate::lint_files::migrations::{Migration, of_provider};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::providers::Member;
use crate::sort;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Absence, Declaration};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::{Bound, SchemaFit};
use crate::version::Version;
use foldhash::HashMap;
use order::Dependents;
use patch::Patch;
use std::cell::OnceCell;
use std::sync::Arc;
use uses::Uses;

/// Maximum number of diagnostics that get a copy of the same fix.
pub(super) const MAX_COPIES: usize = 100;

/// Adds the fixes of migrations to the diagnostics of a lint, once the engine has reported them.
pub(crate) fn offer_fixes(context: &ModuleContext<'_>) {
    context.fix_with(add_fixes);
}

/// Returns the matches of the migrations that `is_wanted` accepts, for what a new version demands beyond its schema.
///
/// Reading the migrations costs more than the check of a small module, so they are only used in an upgrade, and for
/// a major version whose rules could not be learned.
pub(crate) fn new_demands<'a>(
    context: &ModuleContext<'a>,
    is_wanted: fn(&Migration) -> bool,
) -> Vec<(Match<'a>, &'a SchemaFit)> {
    let typing = context.typing();
    let fits =
        context.module.declarations.iter().filter_map(|declaration| typing.schema_fit(declaration));
    let mut fits: Vec<_> =
        fits.filter(|fit| fit.upgrade.is_some() || fit.provider.is_new_major()).collect();
    sort::by_key(&mut fits, |fit| fit.provider.address());
    fits.dedup_by_key(|fit| fit.provider.address());

    let mut all = Vec::new();
    for fit in fits {
        let Some(oldest) = fit.provider.oldest_release() else { continue };
        if fit.upgrade.is_none() && fit.provider.spans_majors() {
            continue;
        }

        let rows = of_provider(fit.provider.address()).iter();
        let rows: Vec<_> = rows.filter(|row| is_wanted(row) && row.since <= *oldest).collect();
        all.extend(matches_in(context, &rows).into_iter().map(|found| (found, fit)));
    }
    all
}

/// Checks whether the block of a declaration is all that defines it. A fix only edits that block.
pub(crate) fn is_fixable_block(declaration: &Declaration, context: &ModuleContext<'_>) -> bool {
    check_only_definition(declaration, context).is_ok()
}

fn check_only_definition(declaration: &Declaration, context: &ModuleContext<'_>) -> Attempt<()> {
    let address = &declaration.symbol.address;
    if let Some(other) = declaration.overrides.first() {
        return Err(MigrationError::at(
            (other.file, other.span),
            MigrationRefusal::Overridden { address: address.to_string() },
        ));
    }
    if !declaration.alternatives.is_empty() {
        return Err(MigrationError::new(MigrationRefusal::SeveralDefinitions {
            address: address.to_string(),
        }));
    }
    if context.module.absence(declaration.symbol.name()) == Absence::Unlikely {
        return Err(MigrationError::new(MigrationRefusal::MentionedInBrokenFile {
            address: address.to_string(),
        }));
    }
    Ok(())
}

fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    if diagnostics.iter().all(|found| found.diagnostic.subject().is_none()) {
        return;
    }

    let own = own_matches(context).into_iter();
    let fixer = Fixer {
        context,
        own: own
            .map(|found| ((found.block.file, found.setting.items[0].extent()), found.migration))
            .collect(),
        uses: Uses::default(),
        dependents: OnceCell::new(),
        links: links::LinksByType::default(),
        test_files: OnceCell::new(),
        versions: OnceCell::new(),
    };
    // The diagnostics of one subject share a patch.
    let mut patches = HashMap::default();
    for UnitDiagnostic { file, diagnostic } in diagnostics.iter_mut().map(|found| &mut **found) {
        let Some(subject) = diagnostic.subject().cloned().filter(|_| !diagnostic.is_superseded())
        else {
            continue;
        };
        let Some(target) = fixer.target(&subject, diagnostic.lint) else { continue };

        let (patch, copies) = patches.entry(subject).or_insert_with(|| (fixer.patch(&target), 0));
        *copies += 1;
        let result = match patch {
            Ok(Patch::Together { .. }) if *copies > MAX_COPIES => {
                Err(MigrationError::new(MigrationRefusal::FixedByEarlierDiagnostic))
            }
            Ok(patch) => fixer.set_fix(patch, *file, diagnostic),
            Err(error) => Err(error.clone()),
        };
        if let Err(error) = result {
            fixer.explain(&error, &target, *file, diagnostic);
        }
        fixer.record_needed_release(&target, diagnostic);
    }
}

/// The facts about a module that its fixes share. Each is computed when it is first needed.
struct Fixer<'a> {
    context: &'a ModuleContext<'a>,
    /// The migrations of the team, by the first item of each setting that they replace.
    own: HashMap<(FileId, Span), &'a Migration>,
    uses: Uses,
    dependents: OnceCell<Dependents<'a>>,
    links: links::LinksByType,
    test_files: OnceCell<Vec<mocks::TestFile>>,
    versions: OnceCell<Vec<crate::providers::Use>>,
}

/// A setting at any depth of a top-level block, or the type of that block.
struct Target<'a> {
    block: Node<'a>,
    declaration: Option<&'a Declaration>,
    /// The definition of the block by its provider.
    schema: Option<Bound<'a>>,
    /// The types of nested blocks, and then the name of the setting. It is empty for the type.
    path: Vec<String>,
    built_in: Vec<&'static Migration>,
    /// The lint that reports it.
    lint: &'static str,
}

impl<'a> Target<'a> {
    fn name(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }

    fn is_deprecated(&self) -> bool {
        [deprecated_attribute::NAME, deprecated_block::NAME].contains(&self.lint)
    }

    fn parents(&self) -> &[String] {
        &self.path[..self.path.len().saturating_sub(1)]
    }

    fn resource(&self) -> Option<&'a Declaration> {
        self.declaration.filter(|declaration| declaration.resource().is_some())
    }

    /// Returns the path as a schema has it, after the name of the definition.
    fn schema_path(&self) -> Vec<&str> {
        let type_name = self.resource().and_then(|resource| resource.symbol.type_name());
        [type_name.unwrap_or_default()]
            .into_iter()
            .chain(self.path.iter().map(String::as_str))
            .collect()
    }

    /// Returns the definition of the blocks that contain the setting.
    fn parent_member(&self) -> Option<&'a Member> {
        let definition = self.schema?.member;
        self.parents()
            .iter()
            .try_fold(definition, |member, name| member.get(name))
            .map(|member| &**member)
    }

    /// Returns the setting in each block that has it.
    fn settings(&self) -> Vec<Setting<'a>> {
        let mut bodies = vec![self.block];
        for block_type in self.parents() {
            bodies =
                bodies.iter().flat_map(|body| Setting::of(*body, block_type).bodies()).collect();
        }
        let settings = bodies.iter().map(|body| Setting::of(*body, self.name()));
        settings.filter(Setting::is_written).collect()
    }
}

impl<'a> Fixer<'a> {
    /// Returns the code and the schema of a subject that `lint` has reported.
    fn target(&self, subject: &Subject, lint: &'static str) -> Option<Target<'a>> {
        let (sources, typing) = (self.context.sources(), self.context.typing());
        let declaration = self.context.declaration_at(subject.file, subject.header);
        let block = match declaration.and_then(|found| sources.nodes(found).next()) {
            Some(block) if block.is_block() || block.is_json() => block,
            _ => sources
                .top_level(subject.file)
                .find(|block| block.extent().covers(subject.header))?,
        };

        let schema = declaration.and_then(|declaration| typing.definition(declaration));
        let mut target = Target {
            block,
            declaration,
            schema,
            path: subject.path.clone(),
            built_in: Vec::new(),
            lint,
        };
        if let Some(schema_fit) = declaration.and_then(|declaration| typing.schema_fit(declaration))
        {
            target.built_in = schema_fit.migrations(&target.schema_path());
        }
        Some(target)
    }

    /// Makes a patch the fix of a diagnostic in `file`.
    fn set_fix(&self, patch: &Patch, file: FileId, diagnostic: &mut FullDiagnostic) -> Attempt<()> {
        self.check_rewritable(file, diagnostic.span)?;

        match patch {
            Patch::EachReference { new_name } => {
                let edit = Edit::replace(diagnostic.span, new_name);
                diagnostic
                    .set_migration(deprecated_attribute::replacement(new_name, edit), Vec::new());
            }
            Patch::Together { title, files } => {
                let own_path = self.context.files().shown(&self.context.module.files[file].path);
                let (own, others): (Vec<_>, Vec<_>) =
                    files.iter().map(Arc::clone).partition(|part| part.file.path == own_path);
                let edits = own.first().map(|own| own.edits.clone()).unwrap_or_default();
                diagnostic.set_migration(Fix::risky(title, edits), others);
            }
        }
        Ok(())
    }

    /// Records the first release that accepts the fix of a diagnostic in an upgrade.
    fn record_needed_release(&self, target: &Target<'_>, diagnostic: &mut FullDiagnostic) {
        let Some(declaration) = target.declaration.filter(|_| diagnostic.has_migration()) else {
            return;
        };
        let upgrade =
            self.context.typing().schema_fit(declaration).and_then(|fit| fit.upgrade.as_deref());
        let Some((new, name)) = upgrade.zip(declaration.provider_name()) else { return };

        // Without a migration, the fix follows from the schema of the new major version.
        let applicable = target
            .built_in
            .iter()
            .filter(|migration| !migration.is_by_hand && migration.since <= *new);
        let since = applicable.map(|migration| migration.since.clone()).max();
        let address = self.context.module.requirements.address(name);
        diagnostic.set_fix_needs(&address, &since.unwrap_or_else(|| Version::start_of(new.major)));
    }

    /// Tells a person what to do about a diagnostic in `file`, and why that is not done for them.
    fn explain(
        &self,
        error: &MigrationError,
        target: &Target<'_>,
        file: FileId,
        diagnostic: &mut FullDiagnostic,
    ) {
        // In an upgrade, the advice for the new major version is the most useful.
        let new = target.schema.and_then(|schema| schema.schema_fit.upgrade.as_deref());
        let of_new_major = target
            .built_in
            .iter()
            .filter(|migration| new.is_some_and(|new| migration.since.major == new.major));
        if let Some(help) =
            of_new_major.chain(&target.built_in).find_map(|migration| migration.help.as_ref())
        {
            diagnostic.text_mut().fix = None;
            diagnostic.text_mut().help = Some(help.clone());
        }

        // An unknown name or a wrong type is usually a typo, for which nobody expects a migration.
        let is_expected = target.is_deprecated() && diagnostic.help.is_none();
        if diagnostic.fix.is_none()
            && (is_expected || !matches!(error, MigrationError::NoMigration))
        {
            let locate = |other, span| self.context.location(other, span, file);
            error.add_place(diagnostic.text_mut(), file, locate);
            diagnostic.refuse_fix(error.refusal());
        }
    }

    fn dependents(&self) -> &Dependents<'a> {
        self.dependents.get_or_init(|| Dependents::new(self.context))
    }
}
