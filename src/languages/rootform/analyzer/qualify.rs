//! Fixes for references in policies that lack their dialect, such as `rule.subnet`.

use super::dialects::DialectSet;
use super::roots::{SourceRoot, file_index};
use crate::db::Files;
use crate::diagnostic::{Assumptions, Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::unqualified_reference::unqualified;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use std::collections::BTreeSet;
use std::path::Path;

/// Reports the unqualified references in a policy pack again, with a fix if only one dialect of the repository
/// defines the symbol. The check of a single file cannot know the dialects.
pub(super) fn report_unqualified_references(
    pack: &SourceRoot,
    files: Files<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    for (file, path) in pack.paths.iter().enumerate() {
        if pack.unread.contains(path) {
            continue;
        }

        for original in &files.engine().file_report(path, files).diagnostics {
            if !original.assumptions.intersects(Assumptions::UNKNOWN_OWNER) {
                continue;
            }

            let mut diagnostic =
                check_reference(original.span, path, files).unwrap_or_else(|| original.clone());
            diagnostic.assumptions = Assumptions::empty();
            out.push(UnitDiagnostic { file: FileId::new(file), diagnostic });
        }
    }
}

/// Returns a new diagnostic for the reference at `span`, or `None` if the dialects add nothing to the
/// original diagnostic.
fn check_reference(span: Span, path: &Path, files: Files<'_>) -> Option<Diagnostic> {
    let text = files.text(path)?;
    let (kind, name) = parse_reference(text.get(span.range())?)?;
    let reference = format!("{}.{name}", kind.word());

    let owners = defining_dialects(kind, name, path, files)?;
    let owner = owners.first()?;

    // There is no fix if both a dialect and `rf` define the symbol.
    if kind.built_in().contains(&name) {
        return Some(unqualified(span, &reference, None));
    }
    if owners.len() > 1 {
        return None;
    }

    // The author may mean a dialect that is not in the repository, such as a built-in dialect.
    if file_index(path, files).may_exclude(owner) {
        return None;
    }
    Some(unqualified(span, &reference, Some(owner)))
}

/// Returns the kind and the name in a reference such as `rule.subnet`.
fn parse_reference(source: &str) -> Option<(SymbolKind, &str)> {
    let mut identifiers =
        lex(source).into_iter().filter(|token| token.kind == TokenKind::Identifier);
    let kind = SymbolKind::from_word(identifiers.next()?.text(source))?;
    let name = identifiers.next()?.text(source);
    Some((kind, name))
}

/// Returns the names of the dialects that define a symbol, or `None` if errors in a dialect leave that open.
fn defining_dialects(
    kind: SymbolKind,
    name: &str,
    path: &Path,
    files: Files<'_>,
) -> Option<BTreeSet<String>> {
    let mut owners = BTreeSet::new();
    for directory in DialectSet::available(path, files).roots.keys() {
        let dialect = &files.get::<SourceRoot>(directory).root;
        if dialect.names.defines(kind, name) {
            owners.insert(dialect.names.owner.as_deref()?.to_owned());
        } else if dialect.incomplete || dialect.names.may_define(kind, name) {
            return None;
        }
    }
    Some(owners)
}
