//! Adds the fixes of migrations to the diagnostics of a Terraform module.
//!
//! A diagnostic names a [`Subject`]. Its settings, the references to it, `ignore_changes` and the mocks in tests
//! change in one fix, which can span several files.

mod choice;
mod links;
mod mocks;
mod order;
mod plan;
mod split;
mod uses;
mod versions;

use super::own::{Match, own_matches};
use super::setting::{Setting, name_of, name_span};
use crate::analysis::migration::Migration;
use crate::diagnostic::UnitDiagnostic;
use crate::edit::Edit;
use crate::id::FileId;
use crate::messages::{deprecated_attribute, wrong_type};
use crate::providers::Member;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Absence, Declaration};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::Bound;
use foldhash::HashMap;
use order::Dependents;
use plan::Plan;
use std::cell::OnceCell;
use uses::Uses;

/// Maximum number of diagnostics that get a copy of the same fix.
pub(super) const MAX_COPIES: usize = 100;

/// Adds the fixes of migrations to the diagnostics of a lint, once the engine has reported them.
pub(crate) fn offer_fixes(context: &ModuleContext<'_>) {
    context.fix_with(add_fixes);
}

/// Checks whether the block of a declaration is all that defines it. A fix only edits that block.
pub(crate) fn is_fixable_block(declaration: &Declaration, context: &ModuleContext<'_>) -> bool {
    declaration.overrides.is_empty()
        && declaration.alternatives.is_empty()
        // Otherwise, a part of the module that cannot be read mentions it.
        && context.module.absence(declaration.symbol.name()) != Absence::Unlikely
}

fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    let fixer = Fixer {
        context,
        own: own_matches(context),
        uses: Uses::default(),
        dependents: OnceCell::new(),
        links: links::LinksByType::default(),
        test_files: OnceCell::new(),
        versions: OnceCell::new(),
    };
    // The diagnostics of one subject share a plan.
    let mut plans = HashMap::default();

    for UnitDiagnostic { file, diagnostic } in diagnostics.iter_mut().map(|found| &mut **found) {
        let Some(subject) = fixer.subject_at(*file, diagnostic.span, diagnostic.lint) else {
            continue;
        };
        let key = (subject.block.file, subject.block.header(), subject.path.clone());
        let (plan, copies) = plans.entry(key).or_insert_with(|| (fixer.plan(&subject), 0));

        match plan {
            Some(Plan::EachReference { new_name }) => {
                diagnostic.set_fix(deprecated_attribute::replacement(
                    new_name,
                    Edit::replace(diagnostic.span, &*new_name),
                ));
            }
            Some(Plan::Together { title, files }) if *copies < MAX_COPIES => {
                *copies += 1;
                let path = context.files().shown(&context.module.files[*file].path);
                diagnostic.set_fix_in_files(title, path, files);
            }
            _ => {
                if let Some(help) =
                    subject.built_in.iter().find_map(|migration| migration.help.as_ref())
                {
                    diagnostic.fix = None;
                    diagnostic.help = Some(help.clone());
                }
                continue;
            }
        }
        diagnostic.mark_migration();
    }
}

/// The facts about a module that its fixes share. Each is computed when it is first needed.
struct Fixer<'a> {
    context: &'a ModuleContext<'a>,
    own: Vec<Match<'a>>,
    uses: Uses,
    dependents: OnceCell<Dependents<'a>>,
    links: links::LinksByType,
    test_files: OnceCell<Vec<mocks::TestFile>>,
    versions: OnceCell<Vec<crate::providers::Use>>,
}

/// A setting at any depth of a top-level block, or the type of that block.
struct Subject<'a> {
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

impl<'a> Subject<'a> {
    fn name(&self) -> &str {
        self.path.last().map_or("", String::as_str)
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
        bodies
            .iter()
            .map(|body| Setting::of(*body, self.name()))
            .filter(Setting::is_written)
            .collect()
    }
}

impl<'a> Fixer<'a> {
    /// Returns what a diagnostic is about.
    fn subject_at(&self, file: FileId, span: Span, lint: &'static str) -> Option<Subject<'a>> {
        let context = self.context;
        let sources = context.sources();
        let mut declaration = context.declaration_at(file, span);
        let mut block = match declaration.and_then(|found| sources.nodes(found).next()) {
            Some(block) if block.is_block() => block,
            _ => sources.top_level(file).find(|block| block.extent().covers(span))?,
        };

        let path = if lint == wrong_type::NAME {
            path_to(block, span, Node::value_span)?
        } else if block.label().is_some_and(|label| label.span.covers(span)) {
            Vec::new()
        } else if let Some(path) = path_to(block, span, name_span) {
            path
        } else {
            let (resource, path) = self.use_at(block, declaration, span)?;
            declaration = Some(resource);
            block = sources.nodes(resource).next()?;
            path
        };

        let schema = declaration.and_then(|declaration| context.typing().definition(declaration));
        let mut subject = Subject { block, declaration, schema, path, built_in: Vec::new(), lint };
        if let Some(schema_fit) =
            declaration.and_then(|declaration| context.typing().schema_fit(declaration))
        {
            subject.built_in = schema_fit.migrations(&subject.schema_path());
        }
        Some(subject)
    }

    fn dependents(&self) -> &Dependents<'a> {
        self.dependents.get_or_init(|| Dependents::new(self.context))
    }
}

/// Returns the names that lead from a block to the item of which `part` is at a span.
fn path_to<'a>(block: Node<'a>, span: Span, part: fn(Node<'a>) -> Span) -> Option<Vec<String>> {
    let item = block.items().iter().find(|item| item.extent().covers(span))?;
    let mut path = vec![name_of(item).into_owned()];
    if part(item) != span {
        let body = if item.is("dynamic") { item.items().find("content")? } else { item };
        path.extend(path_to(body, span, part)?);
    }
    Some(path)
}
