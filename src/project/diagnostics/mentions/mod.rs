//! Decides what the mentions of an old name mean for its rename. A schema doesn't say which values are references, so
//! anything that is written like an address counts:
//!
//! ```hcl
//! backend "api" {}
//!
//! to    = backend.api        # moves with the block
//! all   = backend[var.name]  # can't be moved, so there is no fix
//! watch = ["backend.api"]    # may be an address, so the fix is unsafe
//! host  = "backend.internal" # no block has that label
//! ```
//!
//! `file` finds the mentions and the items in one file, `repository` those that reach other files, and `mention` compares
//! one of them with an item.

mod address;
mod file;
mod mention;
mod repository;
mod values;

use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, FixPurpose};
use crate::diagnostic::refusal::{MigrationRefusal, OrRefusal, Refusal, UnsafeReason};
use crate::migration::MAX_FIX_COPIES;
use crate::span::Span;
use file::{FileMentions, SchemaView};
use foldhash::HashMap;
use mention::{Mention, WrittenItem};
use repository::RepositoryMentions;
use std::path::Path;

/// Settles the renames in one file.
pub(super) struct MentionCheck<'a> {
    path: &'a Path,
    files: Files<'a>,
    /// By the span of the old name, which all blocks in a JSON property share.
    verdicts: HashMap<Span, OrRefusal<Rename>>,
}

/// What a rename has to take into account.
#[derive(Default)]
struct Rename {
    /// The edits of the references that move with a block.
    references: Vec<Edit>,
    doubt: Option<UnsafeReason>,
    /// The number of diagnostics that have asked for it.
    copies: usize,
}

impl<'a> MentionCheck<'a> {
    pub(super) fn new(path: &'a Path, files: Files<'a>) -> Self {
        Self { path, files, verdicts: HashMap::default() }
    }

    /// Adds the references to a fix that renames an item, makes it unsafe, or withholds it.
    pub(super) fn run(&mut self, diagnostic: &mut Diagnostic) {
        let Some(fix) = &mut diagnostic.fix else { return };
        let (FixPurpose::SchemaRename, Some(new_name)) = (&fix.purpose, &fix.suggestion) else {
            return;
        };

        let (span, path, files) = (fix.edits[0].span, self.path, self.files);
        match self.verdicts.entry(span).or_insert_with(|| judge(span, new_name, path, files)) {
            Err(refusal) => diagnostic.withhold_fix(refusal.clone()),
            Ok(rename) if rename.copies >= MAX_FIX_COPIES && !rename.references.is_empty() => {
                diagnostic.withhold_fix(MigrationRefusal::FixedByEarlierDiagnostic);
            }
            Ok(rename) => {
                rename.copies += 1;
                fix.edits.extend_from_slice(&rename.references);
                if let Some(doubt) = &rename.doubt {
                    fix.mark_unsafe(doubt.clone());
                }
            }
        }
    }
}

/// Judges the change of the name at `span` of the file at `path`.
fn judge(span: Span, new_name: &str, path: &Path, files: Files<'_>) -> OrRefusal<Rename> {
    let FileMentions(views) = &*files.get(path);
    let with_items = views.iter().find_map(|view| Some((view, view.items_named_at(span)?)));
    let (view, items) = with_items.ok_or(Refusal::NoKnownEdit)?;

    let mut rename = Rename::default();
    for item in items {
        rename.add_own_mentions(item, new_name, view, || files.shown_name(path))?;
    }

    let repository = RepositoryMentions::for_file(path, files);
    for item in items {
        for (mention, other_path) in repository.reaching(item, path) {
            let (name, line) = (item.name().to_owned(), mention.line);
            if mention.prevents_rename_of(item) {
                let path = files.shown_name(other_path);
                return Err(Refusal::ReferencedInOtherFile { name, path, line });
            }

            rename.add_doubt(mention, || files.shown_name(other_path));
            if !item.is_block {
                break;
            }
        }
    }
    Ok(rename)
}

impl Rename {
    /// Takes the mentions of an `item` in its own file into account.
    fn add_own_mentions(
        &mut self,
        item: &WrittenItem,
        new_name: &str,
        view: &SchemaView,
        shown_path: impl Fn() -> String,
    ) -> OrRefusal<()> {
        for mention in view.mentions_of(item) {
            let line = mention.line;
            if mention.moves_with(item) && view.is_only_block(item, new_name) {
                if mention.loop_variables.iter().any(|variable| variable == new_name) {
                    return Err(Refusal::CapturedByLoop { name: new_name.to_owned(), line });
                }
                self.references.push(Edit::replace(mention.span, new_name));
            } else if mention.prevents_rename_of(item) {
                return Err(Refusal::ReferencedInSameFile { name: item.name().to_owned(), line });
            } else {
                self.add_doubt(mention, &shown_path);

                // No further mention can do more to an attribute.
                if !item.is_block {
                    break;
                }
            }
        }
        Ok(())
    }

    fn add_doubt(&mut self, mention: &Mention, shown_path: impl FnOnce() -> String) {
        self.doubt.get_or_insert_with(|| UnsafeReason::Mentioned {
            name: mention.name().to_owned(),
            path: shown_path(),
            line: mention.line,
        });
    }
}
