//! Advice for references in policies that lack their dialect, such as `rule.subnet` and `"aws_subnet"`.

use super::dialects::DialectSet;
use super::roots::{SourceRoot, file_index};
use crate::db::Files;
use crate::diagnostic::{Assumptions, Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::root::{Linked, QualifiedName, Root};
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::unqualified_reference::{self, unqualified};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::text::listed;
use std::collections::BTreeSet;
use std::path::Path;

/// Reports the unqualified references in a policy pack again, with a fix if only one dialect of the repository
/// defines the symbol. The check of a single file cannot know the dialects.
pub(super) fn report_unqualified_references(
    pack: &SourceRoot,
    linked: &Linked<'_>,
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

            let mut diagnostic = if original.lint == unqualified_reference::NAME {
                check_reference(original.span, path, files).unwrap_or_else(|| original.clone())
            } else {
                original.clone().help_if_any(help_for_type(original.span, path, linked, files))
            };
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

/// Returns the help that names the rules for the resource type at `span`, if any dialect has one.
fn help_for_type(span: Span, path: &Path, linked: &Linked<'_>, files: Files<'_>) -> Option<String> {
    let text = files.text(path)?;
    let type_name = text.get(span.range())?.trim_matches('"');

    let mut names = BTreeSet::new();
    let mut add_rules = |owner: &str, dialect: &Root| {
        let rules = dialect.rules().filter(|rule| *rule.matching.of_type == *type_name);
        names.extend(rules.map(|rule| QualifiedName::of_rule(owner, &rule.name.name).to_string()));
    };

    // The pack is only linked with the dialects that its valid references name.
    let available = DialectSet::available(path, files);
    for (owner, directory) in available.named_roots() {
        add_rules(owner, &files.get::<SourceRoot>(directory).root);
    }
    for dialect in &BUILT_IN_DIALECTS {
        if linked.is_built_in(dialect.name) && !available.contains(dialect.name) {
            add_rules(dialect.name, dialect.root());
        }
    }

    let names = Vec::from_iter(names);
    (!names.is_empty())
        .then(|| format!("refer to the rule that matches this type: {}", listed(&names, "or")))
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
