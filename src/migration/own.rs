//! Finds the blocks that migrations are for, and reports the settings that those of a team replace.

use super::error::{Attempt, MigrationError};
use super::in_place::title;
use super::rewriter::{Rewriter, Rule};
use super::setting::{Setting, name_span};
use super::terraform::MAX_COPIES;
use crate::analysis::{FileReport, RefusedFix};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, are_disjoint};
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::refusal::{MigrationRefusal, Refusal};
use crate::id::{FileId, Id};
use crate::languages::FileType;
use crate::lint_files::custom::{BlockSchema, Condition, Header, KnownBlock, Recorded, nested};
use crate::lint_files::migrations::Migration;
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::providers::Member;
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::terraform::grammar;
use crate::terraform::model::Sources;
use crate::terraform::pass::{ModuleContext, is_written_by_hand};
use crate::terraform::upgrade::upgrades;
use crate::types::Type;
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::rc::Rc;
use std::sync::Arc;

/// A setting in a block that a migration applies to. The setting need not be written.
pub(crate) struct Match<'a> {
    pub(crate) migration: &'a Migration,
    pub(crate) setting: Setting<'a>,
    pub(crate) block: Node<'a>,
    /// The header of the top-level block.
    header: Span,
    /// The types of the blocks that lead from there to `block`.
    parents: Vec<String>,
}

/// Checks whether a condition is known to be true for a block, which a provider may define as `member`.
pub(super) fn holds(
    condition: Option<&Condition>,
    block: Node<'_>,
    member: Option<&Member>,
    module: Option<&ModuleContext<'_>>,
) -> bool {
    let Some(condition) = condition else { return true };
    let block = KnownBlock::new(block, BlockSchema { grammar: None, member });
    let value_of = |attribute: Node<'_>| {
        let module = module?;
        let value = module.value_of(attribute);

        // As for fixes, an upgrade assumes that a variable is set unless its default or an input says otherwise.
        let is_set = !upgrades(module.files()).is_empty()
            && module
                .possible_values_at(attribute.file, attribute.value_span())
                .is_some_and(|all| all.iter().all(Type::is_never_null));
        Some(if is_set { value.not_null() } else { value })
    };
    condition.is_true(&block, &mut Recorded(value_of))
}

/// The search for the blocks that some migrations apply to.
struct Search<'s, 'a> {
    migrations: &'s [&'a Migration],
    /// Those of them that may apply in a top-level block, for each type that was found.
    by_block_type: HashMap<Cow<'a, str>, Rc<[&'a Migration]>>,
    module: Option<&'s ModuleContext<'a>>,
    /// Whether a setting that a block does not have is left out.
    is_written_only: bool,
    /// The blocks around the current one.
    headers: Vec<Header<'a>>,
    /// The header of the outermost of them.
    outermost: Span,
    found: Vec<Match<'a>>,
}

impl<'s, 'a> Search<'s, 'a> {
    fn new(migrations: &'s [&'a Migration], module: Option<&'s ModuleContext<'a>>) -> Self {
        Self {
            migrations,
            by_block_type: HashMap::default(),
            module,
            is_written_only: false,
            headers: Vec::new(),
            outermost: Span::default(),
            found: Vec::new(),
        }
    }

    fn written_only(self) -> Self {
        Self { is_written_only: true, ..self }
    }

    fn in_module(mut self, sources: &'a Sources<'a>) -> Vec<Match<'a>> {
        for (index, file) in FileId::enumerate(&sources.module.files) {
            if file.is_own() && !file.is_broken() {
                let schema = BlockSchema::of(grammar::of_file(&file.path).map(BuiltIn::root));
                self.visit_top_level(&mut sources.top_level(index), schema);
            }
        }
        self.found
    }

    fn visit_top_level(
        &mut self,
        items: &mut dyn Iterator<Item = Node<'a>>,
        schema: BlockSchema<'a>,
    ) {
        for KnownBlock { node: block, mut schema, .. } in nested(items, schema, &|_| true) {
            let candidates = self.candidates(block.name());
            if candidates.is_empty() {
                continue;
            }

            if let Some(module) = self.module
                && let Some(declaration) = module.declaration_at(block.file, block.header())
            {
                schema.member = module.schema(declaration);
            }
            self.outermost = block.header();
            self.visit(block, schema, &candidates);
        }
    }

    /// Returns the migrations that may apply in a top-level block of this type.
    fn candidates(&mut self, block_type: Cow<'a, str>) -> Rc<[&'a Migration]> {
        let found = self.by_block_type.entry(block_type).or_insert_with_key(|block_type| {
            let may_apply = |migration: &&Migration| {
                migration.blocks.iter().any(|pattern| pattern.starts_with(block_type))
            };
            self.migrations.iter().copied().filter(may_apply).collect()
        });
        Rc::clone(found)
    }

    fn visit(&mut self, block: Node<'a>, schema: BlockSchema<'a>, candidates: &[&'a Migration]) {
        self.headers.push(Header::of(block));
        let leads_through = |migration: &&Migration| {
            migration.blocks.iter().any(|pattern| pattern.leads_through(&self.headers))
        };
        let migrations: Vec<_> = candidates.iter().copied().filter(leads_through).collect();

        for &migration in &migrations {
            if migration.is_for(&self.headers)
                && holds(migration.condition.as_ref(), block, schema.member, self.module)
            {
                let (header, inner) = (self.outermost, &self.headers[1..]);
                let settings = (migration.from.iter().map(|name| Setting::of(block, name)))
                    .filter(|setting| !self.is_written_only || !setting.items.is_empty());
                self.found.extend(settings.map(|setting| Match {
                    migration,
                    setting,
                    block,
                    header,
                    parents: inner.iter().map(|inner| inner.block_type().to_owned()).collect(),
                }));
            }
        }

        if !migrations.is_empty() {
            for inner in nested(&mut block.items().iter(), schema, &|_| true) {
                self.visit(inner.node, inner.schema, &migrations);
            }
        }
        self.headers.pop();
    }
}

/// Returns the matches of migrations in the own files of a Terraform module.
pub(crate) fn matches_in<'a>(
    context: &ModuleContext<'a>,
    migrations: &[&'a Migration],
) -> Vec<Match<'a>> {
    if migrations.is_empty() {
        return Vec::new();
    }

    Search::new(migrations, Some(context)).in_module(context.sources())
}

/// Like [`matches_in`], in any module. Only literals are known in the conditions.
pub(crate) fn matches_in_sources<'a>(
    sources: &'a Sources<'a>,
    migrations: &[&'a Migration],
) -> Vec<Match<'a>> {
    Search::new(migrations, None).in_module(sources)
}

/// Returns the settings of a Terraform module that the migrations of its team replace.
pub(super) fn own_matches<'a>(context: &ModuleContext<'a>) -> Vec<Match<'a>> {
    let migrations = for_language(context.migrations, FileType::TERRAFORM.language.name);
    if migrations.is_empty() {
        return Vec::new();
    }

    let search = Search::new(&migrations, Some(context)).written_only();
    first_for_each_setting(search.in_module(context.sources()))
}

/// Returns the diagnostics of one lint for [`own_matches`]. Their fixes are added later, with those of providers.
pub(crate) fn own_diagnostics(context: &ModuleContext<'_>, lint: &str) -> Vec<UnitDiagnostic> {
    let mut all = Vec::new();
    for found in own_matches(context) {
        let file = found.block.file;
        let diagnostics = found.diagnostics().filter(|diagnostic| {
            diagnostic.lint == lint && !context.typing().has_mistake_at(file, diagnostic.span)
        });
        all.extend(diagnostics.map(|diagnostic| UnitDiagnostic { file, diagnostic }));
    }
    all
}

/// Adds the diagnostics for a file of any other language to its report, with their fixes.
pub(crate) fn check_file(
    migrations: &[Arc<Migration>],
    language: &str,
    document: Document<'_>,
    schema: BlockSchema<'_>,
    report: &mut FileReport,
) {
    let migrations = &for_language(migrations, language);
    let mut search = Search::new(migrations, None).written_only();
    search.visit_top_level(&mut document.top_level().iter(), schema);

    let can_rewrite = is_written_by_hand(document);
    let mut diagnostics = Vec::new();
    for matched in first_for_each_setting(search.found) {
        let fix = if can_rewrite {
            matched.fix()
        } else {
            Err(MigrationError::new(Refusal::NotWrittenByHand))
        };

        for (index, diagnostic) in matched.diagnostics().enumerate() {
            let mut diagnostic = diagnostic.into_public();
            let refusal = match &fix {
                Ok(fix) if index < MAX_COPIES => {
                    diagnostic.set_fix(fix.clone());
                    None
                }
                Ok(_) => Some(MigrationRefusal::FixedByEarlierDiagnostic.into()),
                Err(error) => {
                    error.add_place(&mut diagnostic, matched.block.file, |_, span| span.into());
                    Some(error.refusal())
                }
            };
            report.refusals.extend(refusal.map(|refusal| RefusedFix::new(&diagnostic, refusal)));
            diagnostics.push(diagnostic);
        }
    }

    // A schema may deprecate the same name.
    let places: HashSet<_> = diagnostics.iter().map(|own| (own.lint, own.span)).collect();
    report.diagnostics.retain(|other| !places.contains(&(other.lint, other.span)));
    report.diagnostics.extend(diagnostics);
}

fn for_language<'a>(migrations: &'a [Arc<Migration>], language: &str) -> Vec<&'a Migration> {
    let all = migrations.iter().map(Arc::as_ref);
    all.filter(|migration| migration.is_for_language(language)).collect()
}

fn first_for_each_setting(mut matches: Vec<Match<'_>>) -> Vec<Match<'_>> {
    let mut seen = HashSet::default();
    matches.retain(|found| {
        found.setting.items.first().is_some_and(|item| seen.insert((item.file, item.extent())))
    });
    matches
}

impl Match<'_> {
    /// Makes the setting the subject of a diagnostic.
    pub(crate) fn about(&self, diagnostic: Diagnostic) -> FullDiagnostic {
        let path = [&self.parents[..], std::slice::from_ref(&self.setting.name)].concat();
        FullDiagnostic::from(diagnostic).with_subject((self.block.file, self.header), &path)
    }

    fn diagnostics(&self) -> impl Iterator<Item = FullDiagnostic> {
        let name = &self.setting.name;
        let advice = match self.migration.replacement(name) {
            Some(replacement) => deprecated_attribute::advice(Some(&replacement)),
            None => "remove it".to_owned(),
        };
        let label = format!("by the migration `{}`", self.migration.name);

        self.setting.items.iter().map(move |item| {
            let message = if item.is_block() {
                deprecated_block::block
            } else {
                deprecated_attribute::attribute
            };
            self.about(message(name_span(*item), name, &advice).label(&label))
        })
    }

    fn fix(&self) -> Attempt<Fix> {
        self.setting.check_not_suppressed(deprecated_block::NAME)?;

        let change = &self.migration.change;
        let rule = Rule { change, is_required: false };
        let edits = Rewriter::new(self.block, None).in_place(&self.setting, rule)?;
        if !are_disjoint(&edits) {
            return Err(MigrationError::overlap());
        }
        Ok(Fix::risky(title(&self.setting.name, change), edits))
    }
}
