//! The fixes that the [migrations](crate::providers::migrations) of providers describe. The lints for
//! deprecated and removed attributes have them too.

mod body;
mod conversion;
mod obstacles;
mod order;

use crate::diagnostic::FileDiagnostic;
use crate::edit::{Edit, Fix};
use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::languages::FileType;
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
use crate::text::find_word;
use body::{Piece, Rewriter};
use foldhash::HashMap;
use obstacles::Obstacles;
use std::collections::BTreeMap;
use std::ops::Range;

/// Maximum number of blocks that move together. Each has a diagnostic with the whole fix.
const MAX_BLOCKS: usize = 100;

/// The arguments that a new resource copies, before its link to the old one.
const META_ARGUMENTS: [&str; 3] = ["count", "for_each", "provider"];

/// The pass of the lints whose diagnostics, which the engine reports, can have a migration.
pub(crate) fn offer_fixes(context: &ModuleContext<'_>) {
    context.fix_with(add_fixes);
}

fn add_fixes(context: &ModuleContext<'_>, found: &mut [&mut FileDiagnostic]) {
    let resources: BTreeMap<_, _> = context
        .module
        .symbols(SymbolKind::Resource)
        .map(|resource| ((resource.file, resource.span.start), resource))
        .collect();
    let mut obstacles = Obstacles::new(context);
    let mut fixes = HashMap::default();
    for FileDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
        let mut before = resources.range((*file, 0)..(*file, diagnostic.span.start));
        let Some(setting) = before
            .next_back()
            .and_then(|(_, resource)| Setting::at(diagnostic.span, resource, context))
        else {
            continue;
        };
        let fix = fixes
            .entry((setting.resource.id, setting.migration.setting.name))
            .or_insert_with(|| setting.fix(context).filter(|_| !obstacles.prevent(&setting)));
        if let Some(fix) = fix {
            diagnostic.set_fix(fix.clone());
        }
    }
}

/// A setting of a resource that has a migration.
struct Setting<'a> {
    migration: &'static Migration,
    resource: &'a Declaration,
    /// The block of the resource.
    block: Node<'a>,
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

    fn fix(&self, context: &ModuleContext<'_>) -> Option<Fix> {
        let name = self.migration.setting.name;
        let written: Vec<_> = self.block.items().iter().filter(|item| item.is(name)).collect();
        // The blocks can only move together.
        if written.len() > MAX_BLOCKS || written.iter().any(|item| self.is_suppressed(*item)) {
            return None;
        }
        let rewriter = Rewriter { context, text: self.text, tokens: self.tokens };
        let rewrite = |item: &Node<'_>| rewriter.setting(*item, &self.migration.setting);
        let pieces = written.iter().map(rewrite).collect::<Option<Vec<_>>>()?.concat();
        let document = self.block.document();
        let (title, edits) = match (self.migration.destination, &written[..]) {
            (Destination::InPlace, [old]) => {
                let new = rewriter.argument(*old, &self.migration.setting)?;
                (format!("write `{new}`"), vec![Edit::replace(old.extent(), new)])
            }
            (Destination::Nowhere(_), [old]) => {
                let edit = plain_removal(document, old.extent())
                    .or_else(|| removal::attribute(document, old.extent()))?;
                ("remove it, since this is the default".to_owned(), vec![edit])
            }
            (Destination::Resource(companion), _) => {
                let mut edits = self.removals(&written);
                edits.push(self.insertion(&self.new_resource(companion, pieces), context)?);
                let address =
                    format!("{}.{}", companion.resource_type, self.resource.symbol.name());
                (format!("move it to the new resource `{address}`"), edits)
            }
            _ => return None,
        };
        Some(Fix::risky(title, edits))
    }

    /// Checks whether a comment at an item of the resource allows its deprecation.
    fn is_suppressed(&self, item: Node<'_>) -> bool {
        let tokens = self.tokens[with_comments(self.tokens, item.extent())].iter();
        let mut comments =
            tokens.filter(|token| token.kind.is_comment()).map(|token| token.text(self.text));
        comments.any(|comment| {
            comment.contains("rf-lint:")
                && (comment.contains("deprecated") || find_word(comment, "all").is_some())
        })
    }

    /// Returns the edits that remove items of the resource. Neighbors are removed together.
    fn removals(&self, items: &[Node<'_>]) -> Vec<Edit> {
        let mut runs: Vec<Range<usize>> = Vec::new();
        for item in items {
            let own = with_comments(self.tokens, item.extent());
            let is_adjacent = |run: &&mut Range<usize>| {
                self.tokens[run.end..own.start].iter().all(|token| token.kind == TokenKind::Newline)
            };
            match runs.last_mut().filter(is_adjacent) {
                Some(run) => run.end = own.end,
                None => runs.push(own),
            }
        }
        runs.into_iter().map(|run| removal_with_comments(self.text, self.tokens, run)).collect()
    }

    /// Returns the text of a resource with these pieces, and with one instance for each of the old one.
    fn new_resource(&self, companion: Companion, pieces: Vec<Piece>) -> String {
        let copy = |item: Node<'_>| Piece::line(item.text(item.extent()));
        let key = match self.resource.repetition {
            Some(Repetition::Count) => "[count.index]",
            Some(Repetition::ForEach) => "[each.key]",
            None => "",
        };
        let link =
            Piece::line(&format!("{} = {}{key}.id", companion.link, self.resource.symbol.address));
        let lifecycle = self.block.items().blocks("lifecycle", 0).next();
        let enabled = lifecycle.and_then(|lifecycle| lifecycle.attribute("enabled"));
        let body: Vec<Piece> = META_ARGUMENTS
            .into_iter()
            .filter_map(|name| self.block.attribute(name).map(copy))
            .chain([link.after_blank_line()])
            .chain(self.block.attribute("region").map(copy))
            .chain(pieces)
            .chain(enabled.map(|enabled| copy(enabled).inside("lifecycle")))
            .collect();
        let header =
            format!("resource \"{}\" \"{}\"", companion.resource_type, self.resource.symbol.name());
        Piece::block(&header, body, line_break(self.text)).into_text()
    }

    /// Returns the edit that adds a resource after the old one, and after those that it has already.
    fn insertion(&self, resource: &str, context: &ModuleContext<'_>) -> Option<Edit> {
        let Declaration { id, file, .. } = *self.resource;
        let is_companion = |other: &&Declaration| {
            other.file == file
                && other.symbol.kind == SymbolKind::Resource
                && other.symbol.name() == self.resource.symbol.name()
                && other.symbol.address.starts_with(self.migration.resource_type)
        };
        let last = context.module.declarations[id..].iter().take_while(is_companion).last()?;
        let last_token = self.tokens[with_comments(self.tokens, last.span).end - 1];
        let line_end =
            self.text[..last_token.span.end as usize].trim_end_matches(['\r', '\n']).len();
        let resource =
            match Formatter::default().format(resource, FileType::HCL, Options::default()) {
                Formatted::Changed(formatted) => formatted,
                Formatted::Unchanged => resource.to_owned(),
                Formatted::Invalid(_) | Formatted::Rejected(_) => return None,
            };
        Some(Edit::insert(line_end, line_break(self.text).repeat(2) + &resource))
    }
}
