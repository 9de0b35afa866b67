//! Code actions: fixes, and comments that suppress a lint.

use super::dispatch::Failure;
use super::options::FIX_ALL;
use super::required;
use super::session::{Opened, Session};
use crate::diagnostic::edit::{Safety, apply};
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::is_syntax_error;
use crate::span::Span;
use gen_lsp_types::{
    CodeAction, CodeActionKind, CodeActionParams, CodeActionResponse, TextDocumentIdentifier,
    WorkspaceEdit,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};

/// Maximum number of diagnostics for which actions are listed. Longer menus are of no use.
const MAX_DIAGNOSTICS: usize = 100;

/// What a code action does. Its edits are computed from this when the action is chosen.
#[derive(Serialize, Deserialize, Clone)]
struct Target {
    document: TextDocumentIdentifier,
    change: Change,
}

#[derive(Serialize, Deserialize, Clone)]
#[serde(rename_all = "camelCase")]
enum Change {
    /// Applies the fix of one diagnostic.
    Fix(DiagnosticId),
    /// Adds what is missing in the block of a diagnostic.
    AddRequired(DiagnosticId),
    /// Suppresses one diagnostic.
    Allow(DiagnosticId),
    /// Applies all fixes of a lint in the file.
    FixLint { lint: String, is_unsafe: bool },
    /// Applies all safe fixes in the file.
    FixAll,
}

/// A diagnostic by its lint, its place, and its number among those of this lint there.
#[derive(Serialize, Deserialize, Clone)]
struct DiagnosticId {
    lint: String,
    start: u32,
    end: u32,
    number: usize,
}

impl DiagnosticId {
    /// Returns the diagnostic, if the document still has it.
    fn find(&self, opened: &Opened<'_>) -> Option<Diagnostic> {
        let span = Span { start: self.start, end: self.end };
        let is_same = |found: &Diagnostic| found.lint == self.lint && found.span == span;
        let all = opened.project.editor_diagnostics(&opened.path)?.diagnostics.into_iter();
        all.map(|(_, found)| found).filter(is_same).nth(self.number)
    }
}

/// Lists the actions for the diagnostics in a range.
pub(super) fn list(
    session: &mut Session,
    params: &CodeActionParams,
) -> Option<Vec<CodeActionResponse>> {
    let only = params.context.only.as_deref();
    let opened = session.checked(&params.text_document)?;
    let span = opened.positions.span(params.range);
    let found = opened.project.editor_diagnostics(&opened.path);
    let found = found.map(|file| file.diagnostics).unwrap_or_default();

    let mut actions = Vec::new();
    if is_wanted(&CodeActionKind::QuickFix, only) {
        actions = quick_fixes(&opened, &found, span);
    }
    let has_safe_fix = |(_, found): &(Level, Diagnostic)| {
        found.fix.as_ref().is_some_and(|fix| fix.safety == Safety::Safe)
    };
    if is_wanted(&FIX_ALL, only) && found.iter().any(has_safe_fix) {
        let title = "Fix all safely fixable problems (rf)".to_owned();
        let action = CodeAction { title, kind: Some(FIX_ALL), ..CodeAction::default() };
        actions.push((action, Change::FixAll));
    }

    let mut list = Vec::new();
    for (mut action, change) in actions {
        let target = Target { document: params.text_document.clone(), change };
        action.data = serde_json::to_value(&target).ok();
        if !session.client.resolves_edits {
            action.edit = edit(session, &target);
            action.data = None;
        }
        list.push(CodeActionResponse::CodeAction(action));
    }
    Some(list)
}

/// Adds the edits to an action that was chosen.
pub(super) fn resolve(session: &mut Session, action: &CodeAction) -> Result<CodeAction, Failure> {
    let target = action.data.clone().map(serde_json::from_value::<Target>);
    let Some(Ok(target)) = target else { return Ok(action.clone()) };
    let edit = edit(session, &target);
    let edit = edit.ok_or_else(|| Failure::new("the text has changed: there is nothing to fix"))?;
    Ok(CodeAction { edit: Some(edit), data: None, ..action.clone() })
}

/// Checks whether a client that asks for `only` these kinds wants actions of `kind`. A kind includes
/// those that it is a prefix of.
fn is_wanted(kind: &CodeActionKind, only: Option<&[CodeActionKind]>) -> bool {
    let name = String::from(kind.clone());
    let includes = |wanted: &CodeActionKind| {
        let rest = name.strip_prefix(&String::from(wanted.clone()));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.') || rest == name)
    };
    only.is_none_or(|only| only.iter().any(includes))
}

/// Returns the actions for the diagnostics that touch `span`: first the fixes, then those that fix
/// several diagnostics, and then the suppressions.
fn quick_fixes(
    opened: &Opened<'_>,
    found: &[(Level, Diagnostic)],
    span: Span,
) -> Vec<(CodeAction, Change)> {
    let mut menu = Menu { counts: count_fixes(found), ..Menu::default() };
    let mut numbers: HashMap<(&str, Span), usize> = HashMap::new();

    for (level, diagnostic) in found {
        let Span { start, end } = diagnostic.span;
        if end < span.start || span.end < start {
            continue;
        }
        if menu.allows.len() >= MAX_DIAGNOSTICS {
            break;
        }

        let number = numbers.entry((diagnostic.lint, diagnostic.span)).or_default();
        let id = DiagnosticId { lint: diagnostic.lint.to_owned(), start, end, number: *number };
        *number += 1;
        menu.add(opened, *level, diagnostic, id);
    }

    menu.fixes.into_iter().chain(menu.of_lints.into_values()).chain(menu.allows).collect()
}

/// The quick fixes for a range, in the groups in which they are listed.
#[derive(Default)]
struct Menu {
    /// The number of fixes in the whole file, by their lint and safety.
    counts: HashMap<(&'static str, Safety), usize>,
    fixes: Vec<(CodeAction, Change)>,
    /// The actions that apply all fixes of a lint, by the lint and whether they include unsafe ones.
    of_lints: BTreeMap<(&'static str, bool), (CodeAction, Change)>,
    allows: Vec<(CodeAction, Change)>,
    /// The last block for which an action adds what is missing. One is enough for all its diagnostics.
    completed_block: Option<Span>,
}

impl Menu {
    /// Adds the actions for one diagnostic.
    fn add(
        &mut self,
        opened: &Opened<'_>,
        level: Level,
        diagnostic: &Diagnostic,
        id: DiagnosticId,
    ) {
        let lint = diagnostic.lint;
        let shown = opened.view.diagnostic(&opened.path, &opened.positions, level, diagnostic);
        let action = |title: String| CodeAction {
            title,
            kind: Some(CodeActionKind::QuickFix),
            diagnostics: Some(vec![shown.clone()]),
            ..CodeAction::default()
        };

        if let Some(fix) = &diagnostic.fix {
            let is_unsafe = fix.safety == Safety::Unsafe;
            let warning = if is_unsafe { " (may change the meaning)" } else { "" };
            let mut fix_this = action(format!("{}{warning}", capitalized(&fix.message)));
            fix_this.is_preferred = (!is_unsafe).then_some(true);
            self.fixes.push((fix_this, Change::Fix(id.clone())));

            if self.fixable(lint, fix.safety) > 1 {
                self.of_lints.entry((lint, is_unsafe)).or_insert_with(|| {
                    let fix_all = action(format!("Fix all `{lint}` in this file{warning}"));
                    (fix_all, Change::FixLint { lint: lint.to_owned(), is_unsafe })
                });
            }
        }

        if self.completed_block != Some(diagnostic.span)
            && let Some(fix) = required::fix(opened, diagnostic)
        {
            self.completed_block = Some(diagnostic.span);
            self.fixes.push((action(capitalized(&fix.message)), Change::AddRequired(id.clone())));
        }

        if !is_syntax_error(diagnostic) {
            self.allows.push((action(format!("Allow `{lint}` here")), Change::Allow(id)));
        }
    }

    /// Returns the number of fixes of `lint` that are at least as safe as `allowed`.
    fn fixable(&self, lint: &'static str, allowed: Safety) -> usize {
        let count = |safety| self.counts.get(&(lint, safety)).copied().unwrap_or(0);
        match allowed {
            Safety::Safe => count(Safety::Safe),
            Safety::Unsafe => count(Safety::Safe) + count(Safety::Unsafe),
        }
    }
}

/// Counts the fixes by their lint and safety.
fn count_fixes(found: &[(Level, Diagnostic)]) -> HashMap<(&'static str, Safety), usize> {
    let mut counts = HashMap::new();
    for (_, diagnostic) in found {
        if let Some(fix) = &diagnostic.fix {
            *counts.entry((diagnostic.lint, fix.safety)).or_default() += 1;
        }
    }
    counts
}

/// Returns the edits of an action, or `None` if there is nothing to change any more.
fn edit(session: &mut Session, target: &Target) -> Option<WorkspaceEdit> {
    let opened = session.checked(&target.document)?;
    let project = &*opened.project;
    let new = match &target.change {
        Change::Fix(wanted) => project.with_fix(&opened.path, &wanted.find(&opened)?),
        Change::AddRequired(wanted) => {
            let found = wanted.find(&opened)?;
            let fix = required::fix(&opened, &found)?;
            project.with_fix(&opened.path, &found.fix(fix))
        }
        Change::Allow(wanted) => {
            apply(opened.text, &[project.suppression(&opened.path, &wanted.find(&opened)?)?])
        }
        Change::FixLint { lint, is_unsafe } => {
            let allowed = if *is_unsafe { Safety::Unsafe } else { Safety::Safe };
            opened.project.with_all_fixes(&opened.path, Some(lint), allowed)
        }
        Change::FixAll => opened.project.with_all_fixes(&opened.path, None, Safety::Safe),
    };

    let edits = opened.positions.edits_to(&new?);
    let changes = HashMap::from([(target.document.uri.clone(), edits)]);
    Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() })
}

/// Returns `text` with its first letter in upper case.
fn capitalized(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}
