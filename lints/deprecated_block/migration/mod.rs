//! Fixes that rewrite a deprecated setting of a resource as its [migration](crate::providers::migrations)
//! describes. For example, the `versioning` block of `aws_s3_bucket` moves to a new resource
//! `aws_s3_bucket_versioning`, which is called a companion.
//!
//! The lints for deprecated and removed attributes offer these fixes too.

mod body;
mod conversion;
mod links;
mod obstacles;
mod order;

use crate::diagnostic::UnitDiagnostic;
use crate::edit::{Edit, Fix};
use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::id::Id;
use crate::languages::FileType;
use crate::lint::comment_allows;
use crate::lints::deprecated_attribute;
use crate::providers::migrations::{Companion, Destination, Migration};
use crate::rootform::passes::removal;
use crate::schema::removal::{removal as plain_removal, removal_with_comments};
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::terraform::pass::ModuleContext;
use body::{Fragment, Rewriter};
use foldhash::HashMap;
use obstacles::Obstacles;
use std::collections::BTreeMap;
use std::ops::Range;

/// Maximum number of blocks that one fix moves. The diagnostic of each block holds a copy of the whole fix.
const MAX_BLOCKS: usize = 100;

/// The meta-arguments that a companion copies from the old resource.
const META_ARGUMENTS: [&str; 3] = ["count", "for_each", "provider"];

/// Adds the fixes of migrations to the diagnostics of a lint, once the engine has reported them.
pub(crate) fn offer_fixes(context: &ModuleContext<'_>) {
    context.fix_with(add_fixes);
}

fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    let resources: BTreeMap<_, _> = context
        .module
        .symbols(SymbolKind::Resource)
        .map(|resource| ((resource.file, resource.span.start), resource))
        .collect();
    let mut obstacles = Obstacles::new(context);
    // All blocks of one setting share a fix, so it is computed once.
    let mut fixes = HashMap::default();

    for UnitDiagnostic { file, diagnostic } in diagnostics.iter_mut().map(|found| &mut **found) {
        // Only the last resource that starts before the diagnostic can contain it.
        let mut earlier = resources.range((*file, 0)..(*file, diagnostic.span.start));
        let Some((_, resource)) = earlier.next_back() else { continue };
        let Some(setting) = Setting::at(diagnostic.span, resource, context) else { continue };

        let fix = fixes.entry((resource.id, setting.migration.setting.name)).or_insert_with(|| {
            let fix = setting.fix(context)?;
            if obstacles.prevent(&setting) { None } else { Some(fix) }
        });
        if let Some(fix) = fix {
            diagnostic.set_fix(fix.clone());
        }
    }
}

/// An argument of a resource, or all its blocks of one type, for which there is a migration.
struct Setting<'a> {
    migration: &'static Migration,
    resource: &'a Declaration,
    /// The block of the resource.
    block: Node<'a>,
    /// The text of the whole file.
    text: &'a str,
    tokens: &'a [Token],
}

impl<'a> Setting<'a> {
    /// Returns the setting of `resource` whose name is at `span`.
    fn at(span: Span, resource: &'a Declaration, context: &ModuleContext<'a>) -> Option<Self> {
        let block = context.sources().nodes(resource).next()?;
        let migration = Migration::find(resource.symbol.type_name()?, block.text(span))?;
        let Document::Native { text, tokens, .. } = block.document() else { return None };

        let is_item = block.items().iter().any(|item| item.name_span() == span);
        is_item.then_some(Self { migration, resource, block, text, tokens })
    }

    /// Returns the fix, or `None` if the migration does not cover the setting as it is written.
    fn fix(&self, context: &ModuleContext<'_>) -> Option<Fix> {
        let name = self.migration.setting.name;
        let items: Vec<_> = self.block.items().iter().filter(|item| item.is(name)).collect();
        // The blocks can only move together, so a suppression on one of them withholds the fix for all.
        if items.len() > MAX_BLOCKS || items.iter().any(|item| self.is_suppressed(*item)) {
            return None;
        }

        // Only a new resource needs the fragments, but rewriting also checks that the migration covers
        // each item.
        let rewriter = Rewriter { context, text: self.text, tokens: self.tokens };
        let mut fragments = Vec::new();
        for item in &items {
            fragments.extend(rewriter.setting(*item, &self.migration.setting)?);
        }

        match (self.migration.destination, &items[..]) {
            (Destination::InPlace, [old]) => {
                let new = rewriter.argument(*old, &self.migration.setting)?;
                Some(Fix::risky(format!("write `{new}`"), [Edit::replace(old.extent(), new)]))
            }
            (Destination::Nowhere(_), [old]) => {
                let document = self.block.document();
                // The first removal gives up if the argument has comments. The second one keeps them.
                let edit = plain_removal(document, old.extent())
                    .or_else(|| removal::attribute(document, old.extent()))?;
                Some(Fix::risky("remove it, since this is the default", [edit]))
            }
            (Destination::Resource(companion), _) => {
                let mut edits = self.removals(&items);
                edits.push(self.insertion(&self.new_resource(companion, fragments), context)?);

                let address = self.companion_address(companion);
                Some(Fix::risky(format!("move it to the new resource `{address}`"), edits))
            }
            // An edit in place and a removal only handle a setting that is written once.
            _ => None,
        }
    }

    /// Returns the address of the new resource, which has the name of the old one.
    fn companion_address(&self, companion: Companion) -> String {
        format!("{}.{}", companion.resource_type, self.resource.symbol.name())
    }

    /// Returns whether a comment at an item of the resource suppresses the report of its deprecation.
    fn is_suppressed(&self, item: Node<'_>) -> bool {
        let tokens = self.tokens[with_comments(self.tokens, item.extent())].iter();
        let mut comments =
            tokens.filter(|token| token.kind.is_comment()).map(|token| token.text(self.text));

        let lint = if item.is_block() { super::NAME } else { deprecated_attribute::NAME };
        comments.any(|comment| comment_allows(comment, lint))
    }

    /// Returns the edits that remove items of the resource. Neighbors are removed together.
    fn removals(&self, items: &[Node<'_>]) -> Vec<Edit> {
        let is_blank = |between: Range<usize>| {
            self.tokens[between].iter().all(|token| token.kind == TokenKind::Newline)
        };

        // The tokens of each run of adjacent items.
        let mut runs: Vec<Range<usize>> = Vec::new();
        for item in items {
            let tokens = with_comments(self.tokens, item.extent());
            match runs.last_mut() {
                Some(run) if is_blank(run.end..tokens.start) => run.end = tokens.end,
                _ => runs.push(tokens),
            }
        }

        runs.into_iter().map(|run| removal_with_comments(self.text, self.tokens, run)).collect()
    }

    /// Returns the unformatted text of the new resource that contains `fragments`. It has one instance for
    /// each instance of the old resource.
    fn new_resource(&self, companion: Companion, fragments: Vec<Fragment>) -> String {
        let copy = |item: Node<'_>| Fragment::line(item.text(item.extent()));

        // The link is the argument that refers to the old resource, such as
        // `bucket = aws_s3_bucket.logs[count.index].id`.
        let key = match self.resource.repetition {
            Some(Repetition::Count) => "[count.index]",
            Some(Repetition::ForEach) => "[each.key]",
            None => "",
        };
        let link = format!("{} = {}{key}.id", companion.link, self.resource.symbol.address);

        let mut body = Vec::new();
        for name in META_ARGUMENTS {
            body.extend(self.block.attribute(name).map(copy));
        }
        body.push(Fragment::line(&link).after_blank_line());
        body.extend(self.block.attribute("region").map(copy));
        body.extend(fragments);
        if let Some(lifecycle) = self.block.items().blocks("lifecycle", 0).next()
            && let Some(enabled) = lifecycle.attribute("enabled")
        {
            body.push(copy(enabled).inside("lifecycle"));
        }

        let header =
            format!("resource \"{}\" \"{}\"", companion.resource_type, self.resource.symbol.name());
        Fragment::block(&header, body, line_break(self.text)).into_text()
    }

    /// Returns the edit that inserts a new resource after the old one and the companions that follow it.
    fn insertion(&self, new_resource: &str, context: &ModuleContext<'_>) -> Option<Edit> {
        let Declaration { id, file, .. } = *self.resource;
        let is_same_or_companion = |other: &&Declaration| {
            other.file == file
                && other.symbol.kind == SymbolKind::Resource
                && other.symbol.name() == self.resource.symbol.name()
                && other.symbol.address.starts_with(self.migration.resource_type)
        };
        let last = context.module.declarations[id.index()..]
            .iter()
            .take_while(is_same_or_companion)
            .last()?;
        let offset = end_with_comments(self.text, self.tokens, last.span);

        let formatted =
            match Formatter::default().format(new_resource, FileType::HCL, Options::default()) {
                Formatted::Changed(formatted) => formatted,
                Formatted::Unchanged => new_resource.to_owned(),
                Formatted::Invalid(_) | Formatted::Rejected(_) => return None,
            };
        Some(Edit::insert(offset, line_break(self.text).repeat(2) + &formatted))
    }
}

/// Returns the offset at which an item and the comments after it end, before the line break.
fn end_with_comments(text: &str, tokens: &[Token], item: Span) -> usize {
    let last = tokens[with_comments(tokens, item).end - 1];
    text[..last.span.end as usize].trim_end_matches(['\r', '\n']).len()
}
