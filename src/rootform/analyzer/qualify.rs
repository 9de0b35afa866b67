//! Fixes for references in policies that lack their dialect, such as `rule.subnet`.

use super::dialects::Dialects;
use super::roots::{SourceRoot, index};
use crate::db::Files;
use crate::diagnostic::{Assumptions, Diagnostic, FileDiagnostic};
use crate::messages::unqualified_reference;
use crate::rootform::typing::SymbolKind;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use std::collections::BTreeSet;
use std::path::Path;

/// Reports the unqualified references in a policy pack again, with a fix if only one dialect of the repository
/// defines the symbol. The check of a single file cannot know that. Returns the assumption of its diagnostics.
pub(super) fn report_again(
    pack: &SourceRoot,
    files: Files<'_>,
    found: &mut Vec<FileDiagnostic>,
) -> Assumptions {
    for (file, path) in
        pack.paths.iter().enumerate().filter(|(_, path)| !pack.unread.contains(path))
    {
        let report = files.engine().file_report(path, files);
        let unqualified =
            report.diagnostics.iter().filter(|it| it.assumptions.meet(Assumptions::UNKNOWN_OWNER));

        for diagnostic in unqualified {
            let diagnostic =
                with_owner(diagnostic, path, files).unwrap_or_else(|| diagnostic.clone());
            let assumptions = Assumptions::NONE;
            found.push(FileDiagnostic {
                file,
                diagnostic: Diagnostic { assumptions, ..diagnostic },
            });
        }
    }
    Assumptions::UNKNOWN_OWNER
}

/// Returns the diagnostic for the same reference with a fix if only one dialect can be its owner, and without
/// one if several can.
fn with_owner(unqualified: &Diagnostic, path: &Path, files: Files<'_>) -> Option<Diagnostic> {
    let text = files.text(path)?;
    let source = text.get(unqualified.span.range())?;
    let mut names = lex(source).into_iter().filter(|token| token.kind == TokenKind::Identifier);
    let kind = SymbolKind::from_word(names.next()?.text(source))?;
    let name = names.next()?.text(source);

    let mut owners = BTreeSet::new();
    for directory in Dialects::all(path, files).roots.keys() {
        let dialect = &files.get::<SourceRoot>(directory).root;
        if dialect.names.of_kind(kind).contains(&name) {
            owners.insert(dialect.names.owner.clone()?);
        } else if dialect.incomplete || dialect.names.may_define(kind, name) {
            return None;
        }
    }

    let reference = format!("{}.{name}", kind.word());
    if !owners.is_empty() && kind.built_in().contains(&name) {
        return Some(unqualified_reference::unqualified(unqualified.span, &reference, None));
    }

    let owner = owners.first().filter(|_| owners.len() == 1)?;
    // The author may mean a dialect that is not in the repository, such as a built-in one.
    if index(path, files).may_exclude(owner) {
        return None;
    }

    Some(unqualified_reference::unqualified(unqualified.span, &reference, Some(owner)))
}
