//! Code actions: fixes, and comments that suppress a lint.
//!
//! Edits are slow to compute, and the user chooses at most one action. `list` therefore describes each
//! action as a [`DocumentChange`], and [`resolve`] computes the edits of the chosen action. A client that
//! cannot ask for them later gets all edits at once.

use super::declarations::MissingDeclaration;
use super::dispatch::RequestError;
use super::required;
use super::session::{DocumentContext, Session};
use crate::diagnostic::edit::{Edit, Fix, Safety, apply};
use crate::diagnostic::{Diagnostic, Level};
use crate::project::FileEdits;
use crate::span::Span;
use gen_lsp_types::{
    CodeAction, CodeActionKind, CodeActionParams, CodeActionResponse, TextDocumentIdentifier,
    WorkspaceEdit,
};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap, HashSet};

/// The kind of the code action that applies all safe fixes.
pub(super) const FIX_ALL: CodeActionKind =
    CodeActionKind::Custom(Cow::Borrowed("source.fixAll.rf"));

/// Maximum number of diagnostics for which actions are listed. Longer menus are of no use.
const MAX_DIAGNOSTICS: usize = 100;

/// Lists the actions for the diagnostics in a range.
pub(super) fn list(
    session: &mut Session,
    params: &CodeActionParams,
) -> Option<Vec<CodeActionResponse>> {
    let document = session.checked_document(&params.text_document)?;
    let file = document.project.editor_diagnostics(&document.path);
    let diagnostics = file.map_or_default(|file| file.diagnostics);
    let requested_kinds = params.context.only.as_deref();

    let mut entries = Vec::new();
    if is_requested(CodeActionKind::QuickFix, requested_kinds) {
        entries = quick_fixes(&document, &diagnostics, document.positions.span(params.range));
    }
    if is_requested(FIX_ALL, requested_kinds) && has_safe_fix(&diagnostics) {
        let title = "Fix all safely fixable problems (rf)".to_owned();
        let action = CodeAction { title, kind: Some(FIX_ALL), ..CodeAction::default() };
        entries.push(MenuEntry { action, change: DocumentChange::FixAll });
    }

    let mut actions = Vec::new();
    for MenuEntry { mut action, change } in entries {
        let data = ActionData { document: params.text_document.clone(), change };
        if session.client.resolves_edits {
            action.data = serde_json::to_value(&data).ok();
        } else {
            action.edit = workspace_edit(session, &data);
        }
        actions.push(CodeActionResponse::CodeAction(action));
    }
    Some(actions)
}

/// Adds the edits to an action that was chosen.
pub(super) fn resolve(
    session: &mut Session,
    action: &CodeAction,
) -> Result<CodeAction, RequestError> {
    let Some(Ok(data)) = action.data.clone().map(serde_json::from_value::<ActionData>) else {
        return Ok(action.clone());
    };
    let Some(edit) = workspace_edit(session, &data) else {
        return Err(RequestError::failed("the text has changed: there is nothing to fix"));
    };

    Ok(CodeAction { edit: Some(edit), data: None, ..action.clone() })
}

/// The data that the client sends back with a chosen action, from which the edits are computed.
#[derive(Serialize, Deserialize, Clone)]
struct ActionData {
    document: TextDocumentIdentifier,
    change: DocumentChange,
}

/// The change that a code action makes.
#[derive(Serialize, Deserialize, Clone)]
#[serde(rename_all = "camelCase")]
enum DocumentChange {
    /// Applies the fix of one diagnostic.
    Fix(DiagnosticId),
    /// Adds what is missing in the block of a diagnostic.
    AddRequired(DiagnosticId),
    /// Declares the name that a diagnostic misses.
    Declare(DiagnosticId),
    /// Suppresses one diagnostic.
    Allow(DiagnosticId),
    /// Applies all fixes of a lint in the file.
    FixLint { lint: String, is_unsafe: bool },
    /// Applies all safe fixes in the file.
    FixAll,
}

/// The identity of a diagnostic across requests.
#[derive(Serialize, Deserialize, Clone)]
struct DiagnosticId {
    lint: String,
    start: u32,
    end: u32,
    /// Its index among the diagnostics with the same lint and span.
    number: usize,
}

impl DiagnosticId {
    /// Returns the diagnostic, if the document still has it.
    fn find(&self, document: &DocumentContext<'_>) -> Option<Diagnostic> {
        let span = Span { start: self.start, end: self.end };
        let file = document.project.editor_diagnostics(&document.path)?;

        file.diagnostics
            .into_iter()
            .map(|(_, diagnostic)| diagnostic)
            .filter(|diagnostic| diagnostic.lint == self.lint && diagnostic.span == span)
            .nth(self.number)
    }
}

/// Checks whether the client wants actions of a kind. A request for `source` includes `source.fixAll.rf`,
/// and a request without kinds includes all actions.
fn is_requested(kind: CodeActionKind, requested_kinds: Option<&[CodeActionKind]>) -> bool {
    let Some(requested_kinds) = requested_kinds else { return true };

    let name = String::from(kind);
    requested_kinds.iter().any(|requested| {
        let prefix = String::from(requested.clone());
        let Some(rest) = name.strip_prefix(&prefix) else { return false };
        prefix.is_empty() || rest.is_empty() || rest.starts_with('.')
    })
}

fn has_safe_fix(diagnostics: &[(Level, Diagnostic)]) -> bool {
    let mut fixes = diagnostics.iter().filter_map(|(_, diagnostic)| diagnostic.fix.as_ref());
    fixes.any(|fix| fix.safety == Safety::Safe)
}

/// Returns the actions for the diagnostics that touch `range`.
fn quick_fixes(
    document: &DocumentContext<'_>,
    diagnostics: &[(Level, Diagnostic)],
    range: Span,
) -> Vec<MenuEntry> {
    let mut menu = QuickFixMenu::new(diagnostics);
    let mut next_numbers: HashMap<(&str, Span), usize> = HashMap::new();

    for (level, diagnostic) in diagnostics {
        let Span { start, end } = diagnostic.span;
        if end < range.start || range.end < start {
            continue;
        }
        if next_numbers.len() >= MAX_DIAGNOSTICS {
            break;
        }

        let number = next_numbers.entry((diagnostic.lint, diagnostic.span)).or_default();
        let id = DiagnosticId { lint: diagnostic.lint.to_owned(), start, end, number: *number };
        *number += 1;

        let converted =
            document.view.diagnostic(&document.path, &document.positions, *level, diagnostic);
        let target = QuickFixTarget { diagnostic, id, converted };
        if let Some(fix) = &diagnostic.fix {
            menu.add_fix(&target, fix);
        }
        menu.add_required_items(document, &target);
        menu.add_declaration(document, &target);
        if document.project.can_suppress(&document.path, diagnostic) {
            menu.add_suppression(&target);
        }
    }

    menu.into_entries()
}

/// A code action without edits, and the change that it stands for.
struct MenuEntry {
    action: CodeAction,
    change: DocumentChange,
}

/// A diagnostic for which quick fixes are listed.
struct QuickFixTarget<'d> {
    diagnostic: &'d Diagnostic,
    id: DiagnosticId,
    /// The diagnostic as the client shows it.
    converted: gen_lsp_types::Diagnostic,
}

impl QuickFixTarget<'_> {
    fn menu_entry(&self, title: String, change: DocumentChange) -> MenuEntry {
        let action = CodeAction {
            title,
            kind: Some(CodeActionKind::QuickFix),
            diagnostics: Some(vec![self.converted.clone()]),
            ..CodeAction::default()
        };
        MenuEntry { action, change }
    }
}

/// The quick fixes for a range, in the groups in which they are listed.
#[derive(Default)]
struct QuickFixMenu {
    /// The actions that fix one diagnostic.
    single_fixes: Vec<MenuEntry>,
    /// The actions that apply all fixes of a lint, by the lint and the least safe fixes that they include.
    lint_fixes: BTreeMap<(&'static str, Safety), MenuEntry>,
    suppressions: Vec<MenuEntry>,

    /// The number of fixes in the whole file, by their lint and safety.
    fix_counts: HashMap<(&'static str, Safety), usize>,
    /// The last block for which an action adds what is missing. One action is enough for all its diagnostics.
    completed_block: Option<Span>,
    /// The edits of the fixes in the menu. Several diagnostics can have the same fix.
    offered_edits: Vec<Vec<Edit>>,
    /// The lints that can be suppressed, each with its line. One comment is enough for a line.
    suppressed_lines: HashSet<(&'static str, u32)>,
}

impl QuickFixMenu {
    /// Creates an empty menu for a file with these diagnostics.
    fn new(diagnostics: &[(Level, Diagnostic)]) -> Self {
        let mut fix_counts = HashMap::new();
        for (_, diagnostic) in diagnostics {
            if let Some(fix) = &diagnostic.fix {
                *fix_counts.entry((diagnostic.lint, fix.safety)).or_default() += 1;
            }
        }
        Self { fix_counts, ..Self::default() }
    }

    /// Adds the action for the `fix` of a diagnostic. If its lint has more fixes in the file, also adds
    /// the action that applies all of them.
    fn add_fix(&mut self, target: &QuickFixTarget<'_>, fix: &Fix) {
        let is_unsafe = fix.safety == Safety::Unsafe;
        let warning = if is_unsafe { " (may change the meaning)" } else { "" };

        let title = format!("{}{warning}", capitalized(&fix.message));
        let mut entry = target.menu_entry(title, DocumentChange::Fix(target.id.clone()));
        if !is_unsafe {
            entry.action.is_preferred = Some(true);
        }
        if !self.offered_edits.contains(&fix.edits) {
            self.offered_edits.push(fix.edits.clone());
            self.single_fixes.push(entry);
        }

        let lint = target.diagnostic.lint;
        if self.count_fixes(lint, fix.safety) > 1 {
            self.lint_fixes.entry((lint, fix.safety)).or_insert_with(|| {
                let title = format!("Fix all `{lint}` in this file{warning}");
                target
                    .menu_entry(title, DocumentChange::FixLint { lint: lint.to_owned(), is_unsafe })
            });
        }
    }

    /// Adds the action that writes the missing items of a block, if the diagnostic is about such items.
    fn add_required_items(&mut self, document: &DocumentContext<'_>, target: &QuickFixTarget<'_>) {
        let block = target.diagnostic.span;
        if self.completed_block == Some(block) {
            return;
        }
        let Some(fix) = required::fix(document, target.diagnostic) else { return };

        self.completed_block = Some(block);
        let change = DocumentChange::AddRequired(target.id.clone());
        self.single_fixes.push(target.menu_entry(capitalized(&fix.message), change));
    }

    /// Adds the action that declares a missing name. One action is enough for all uses of the name.
    fn add_declaration(&mut self, document: &DocumentContext<'_>, target: &QuickFixTarget<'_>) {
        let Some(declaration) = MissingDeclaration::of(document, target.diagnostic) else { return };

        let title = declaration.title();
        if self.single_fixes.iter().all(|entry| entry.action.title != title) {
            let change = DocumentChange::Declare(target.id.clone());
            self.single_fixes.push(target.menu_entry(title, change));
        }
    }

    fn add_suppression(&mut self, target: &QuickFixTarget<'_>) {
        let line = (target.diagnostic.lint, target.converted.range.start.line);
        if !self.suppressed_lines.insert(line) {
            return;
        }

        let title = format!("Allow `{}` here", target.diagnostic.lint);
        self.suppressions.push(target.menu_entry(title, DocumentChange::Allow(target.id.clone())));
    }

    /// Returns the number of fixes of `lint` that are at least as safe as `allowed`.
    fn count_fixes(&self, lint: &'static str, allowed: Safety) -> usize {
        let count = |safety| self.fix_counts.get(&(lint, safety)).copied().unwrap_or(0);
        match allowed {
            Safety::Safe => count(Safety::Safe),
            Safety::Unsafe => count(Safety::Safe) + count(Safety::Unsafe),
        }
    }

    fn into_entries(self) -> Vec<MenuEntry> {
        let mut entries = self.single_fixes;
        entries.extend(self.lint_fixes.into_values());
        entries.extend(self.suppressions);
        entries
    }
}

/// Returns the edits of an action, or `None` if there is nothing to change any more.
fn workspace_edit(session: &mut Session, data: &ActionData) -> Option<WorkspaceEdit> {
    let document = session.checked_document(&data.document)?;
    let path = &document.path;

    let new_text = match &data.change {
        DocumentChange::Fix(id) => document.project.with_fix(path, &id.find(&document)?)?,
        DocumentChange::AddRequired(id) => {
            let diagnostic = id.find(&document)?;
            let fix = required::fix(&document, &diagnostic)?;
            document.project.with_fix(path, &diagnostic.fix(fix))?
        }
        DocumentChange::Declare(id) => {
            let declaration = MissingDeclaration::of(&document, &id.find(&document)?)?;
            return declaration_edit(&document, &declaration);
        }
        DocumentChange::Allow(id) => {
            let suppression = document.project.suppression(path, &id.find(&document)?)?;
            apply(document.text, &[suppression])?
        }
        DocumentChange::FixLint { lint, is_unsafe } => {
            let allowed = if *is_unsafe { Safety::Unsafe } else { Safety::Safe };
            document.project.with_all_fixes(path, Some(lint), allowed)?
        }
        DocumentChange::FixAll => document.project.with_all_fixes(path, None, Safety::Safe)?,
    };

    let edits = document.positions.edits_to(&new_text);
    let changes = HashMap::from([(data.document.uri.clone(), edits)]);
    Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() })
}

/// Returns the edits that add a declaration. Its file is formatted if it was before.
fn declaration_edit(
    document: &DocumentContext<'_>,
    declaration: &MissingDeclaration,
) -> Option<WorkspaceEdit> {
    let FileEdits { path, text, edits } = declaration.edits(document)?;
    let new_text = document.project.with_edits(&path, &text, &edits)?;

    let edits = document.view.positions(&path, &text).edits_to(&new_text);
    let changes = HashMap::from([(document.view.uri(&path)?, edits)]);
    Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() })
}

/// Returns `text` with its first letter in upper case.
fn capitalized(text: &str) -> String {
    let mut chars = text.chars();
    match chars.next() {
        Some(first) => first.to_uppercase().chain(chars).collect(),
        None => String::new(),
    }
}
