//! Withholds the fixes that may do harm in a file, or that would change a file which the run must not write.

use crate::db::ParsedFile;
use crate::db::parent;
use crate::diagnostic::refusal::{Refusal, UnsafeReason};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{invalid_source, unknown_argument, unknown_attribute, unknown_symbol};
use crate::project::Project;
use crate::project::file::{FilePurpose, FixId, ProjectFile};
use crate::project::results::checked_file::CheckedFile;
use crate::source::file_types::Semantics;
use crate::suggest::{are_siblings, is_plural_of};
use crate::syntax::document::ItemNames;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::text::PathText;
use std::path::Path;

impl ProjectFile {
    /// Makes the fix of a diagnostic unsafe, or withholds it, if it may do harm.
    pub(super) fn limit_fix(
        &self,
        diagnostic: &mut Diagnostic,
        why_not_writable: impl FnOnce() -> Option<Refusal>,
        checked: &CheckedFile,
        project: &Project,
    ) {
        let Some(fix) = &mut diagnostic.fix else { return };
        if checked.fix_hazards.may_be_for_old_terraform {
            fix.mark_unsafe(UnsafeReason::OldTerraform);
        }

        // A quiet refusal keeps the title of the fix as the help, which needs no further explanation.
        let text = &checked.file_check.report.text;
        if suggests_different_thing(diagnostic, text, self.entry.file_type.semantics())
            || self.leads_nowhere(diagnostic, text, project)
        {
            diagnostic.refuse_fix_quietly(Refusal::DoubtfulSuggestion);
        } else if matches!(self.purpose, FilePurpose::Link | FilePurpose::Affected(_)) {
            diagnostic.refuse_fix_quietly(Refusal::PathNotRequested);
        } else if let Some(refusal) =
            why_not_writable().or_else(|| self.why_not_fixed(diagnostic, project))
        {
            diagnostic.withhold_fix(refusal);
        }
    }

    /// Checks whether a fix makes a source like `"acme/vpc"` the path of a directory that doesn't exist.
    fn leads_nowhere(&self, diagnostic: &Diagnostic, text: &str, project: &Project) -> bool {
        let source = || text[diagnostic.span.range()].trim_matches('"');
        diagnostic.lint == invalid_source::NAME
            && (source().is_empty()
                || project.workspace.files().directory(parent(&self.key), source()).is_none())
    }

    /// Returns the reason why the fix of a diagnostic must not be applied, if there is one.
    fn why_not_fixed(&self, diagnostic: &Diagnostic, project: &Project) -> Option<Refusal> {
        for edits in diagnostic.other_edits() {
            let path = &*edits.file.path;
            if !is_writable(path, project) {
                return Some(Refusal::OtherFileNotRequested { path: path.with_slashes() });
            }
        }

        // The id of a fix is costly, and fixes are rarely rejected.
        if self.rejected_fixes.is_empty() {
            return None;
        }
        let parsed = project.workspace.files().get::<ParsedFile>(&self.key);
        let id = FixId::of(diagnostic, &parsed.text, &mut ItemNames::new(parsed.document()));
        self.rejected_fixes.get(&id).cloned()
    }

    /// Returns the reason why no fix may change this file, if there is one.
    pub(super) fn why_not_writable(
        &self,
        checked: &CheckedFile,
        project: &Project,
    ) -> Option<Refusal> {
        if self.purpose == FilePurpose::ReadOnly {
            Some(Refusal::SymlinkToOutside)
        } else if self.purpose == FilePurpose::Dependency {
            Some(self.why_not_requested(project))
        } else if self.is_ignored() {
            Some(Refusal::ExcludedFile)
        } else if self.is_generated() {
            Some(Refusal::MarkedAsGenerated)
        } else if checked.fix_hazards.is_pinned {
            Some(Refusal::PinnedByHash)
        } else if checked.file_check.template.is_some() {
            Some(Refusal::Placeholders)
        } else if self.is_kept_for_embedding(project) {
            Some(Refusal::Embedded)
        } else {
            None
        }
    }

    /// Returns why this file is only a dependency: it is excluded, or its whole directory is not in the run.
    fn why_not_requested(&self, project: &Project) -> Refusal {
        let directory = parent(&self.key);
        if project.files.requested().any(|file| parent(&file.key) == directory) {
            return Refusal::ExcludedFile;
        }

        let shown = project.workspace.files().shown_directory(directory);
        Refusal::DirectoryNotRequested { directory: shown.with_slashes() }
    }

    fn is_generated(&self) -> bool {
        self.checked().is_some_and(|checked| checked.file_check.is_generated)
    }
}

/// Checks whether the fix of a diagnostic in another file may edit the file at `path`.
fn is_writable(path: &Path, project: &Project) -> bool {
    let Some(position) = project.position(path) else { return false };
    let file = &project.files[position];
    file.purpose == FilePurpose::Requested
        && !file.is_generated()
        && !file.is_kept_for_embedding(project)
}

/// Checks whether the fix for a supposed typo writes a name that probably means something else. That would turn a
/// visible error into valid code that is wrong.
fn suggests_different_thing(diagnostic: &Diagnostic, text: &str, language: Semantics) -> bool {
    let Some(fix) = &diagnostic.fix else { return false };
    let ([edit], Some(suggestion)) = (&fix.edits[..], &fix.suggestion) else { return false };
    if !diagnostic.assumptions.intersects(Assumptions::TYPO) {
        return false;
    }

    let name = text[edit.span.range()].trim_matches('"');

    // `var.zone_a` becomes `var.zone_b`.
    if are_siblings(name, suggestion) {
        return true;
    }

    // `zones = …` becomes `zone = …`.
    if diagnostic.lint == unknown_argument::NAME && is_plural_of(name, suggestion) {
        return true;
    }

    // `var.zone` becomes `var.zones`. In `var.zone[0]`, the index shows that a collection is meant.
    is_about_name_of_value(diagnostic, language)
        && is_plural_of(suggestion, name)
        && !starts_with_index(&text[edit.span.end as usize..])
}

fn is_about_name_of_value(diagnostic: &Diagnostic, language: Semantics) -> bool {
    match diagnostic.lint {
        unknown_argument::NAME | unknown_attribute::NAME => true,
        // The symbols of Rootform have no values.
        unknown_symbol::NAME => language != Semantics::Rootform,
        _ => false,
    }
}

/// Checks whether the code after a name continues with `[`, apart from spaces and comments in the same line.
fn starts_with_index(code: &str) -> bool {
    let line = code.lines().next().unwrap_or_default();
    let next = lex(line).into_iter().find(|token| token.kind != TokenKind::BlockComment);
    next.is_some_and(|token| token.kind == TokenKind::OpenBracket)
}
