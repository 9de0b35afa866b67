//! References to symbols, by position.

use super::operand::noun;
use super::symbol::{Symbol, SymbolKind};
use super::{Report, form, limits};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::invalid_reference::{self, CODE, mismatch};
use crate::messages::unknown_symbol::Unknown;
use crate::messages::{legacy_syntax, unlinked_reference, unqualified_reference};
use crate::rootform::builtins;
use crate::rootform::expression::{Expr, Kind, Name, ParsedExpr, StepKind, Traversal};
use crate::rootform::value::identifier_fault;
use crate::suggest::similar_name;
use crate::text::{shorten, to_identifier};
use smallvec::{SmallVec, smallvec};

/// Position of a reference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Position {
    /// `as` of a rule.
    RuleAs,
    /// `as` of a context emission.
    ContextAs,
    /// `as` of a relation emission.
    RelationAs,
    /// `to` of an emission.
    To,
    /// `concept` of a policy's target.
    TargetConcept,
    /// Element of `rules` of a policy's target.
    TargetRule,
    /// First argument of `contexts`.
    Contexts,
    /// First argument of `relations`.
    Relations,
    /// Argument of a query for the concept or rule that a fact refers to.
    Subject,
}

impl Position {
    const fn kinds(self) -> &'static [SymbolKind] {
        match self {
            Self::RuleAs | Self::TargetConcept => &[SymbolKind::Concept],
            Self::ContextAs | Self::Contexts => &[SymbolKind::Context],
            Self::RelationAs | Self::Relations => &[SymbolKind::Relation],
            Self::To | Self::Subject => &[SymbolKind::Concept, SymbolKind::Rule],
            Self::TargetRule => &[SymbolKind::Rule],
        }
    }

    /// Checks whether the position is in a policy, where references must include the dialect.
    pub const fn in_policy(self) -> bool {
        !matches!(self, Self::RuleAs | Self::ContextAs | Self::RelationAs | Self::To)
    }

    /// Returns the name of the attribute.
    const fn attribute(self) -> &'static str {
        match self {
            Self::RuleAs | Self::ContextAs | Self::RelationAs => "as",
            Self::To => "to",
            Self::TargetConcept => "concept",
            Self::TargetRule => "rules",
            Self::Contexts | Self::Relations | Self::Subject => "assert",
        }
    }

    /// Returns a description of a valid reference, with an example.
    pub(super) fn expected(self, example: Option<String>) -> String {
        let kinds: Vec<_> = self.kinds().iter().map(|kind| format!("a {}", kind.word())).collect();
        let dialect = if self.in_policy() { "aws." } else { "" };
        let example =
            example.unwrap_or_else(|| format!("{dialect}{}.name", self.kinds()[0].word()));
        format!("{} such as `{example}`", kinds.join(" or "))
    }
}

/// Returns the symbol that an expression refers to, or reports why it is not a valid reference.
pub fn reference<'t>(
    parsed: &ParsedExpr<'t>,
    position: Position,
    report: &mut Report,
) -> Option<Symbol<'t>> {
    limits::within(parsed, CODE, report)?;
    if let Some(error) = form::syntax_error(parsed, position.attribute()) {
        report.push(error.under(invalid_reference::NAME, CODE));
        return None;
    }

    let expr = parsed.expr.bare();
    let unreadable = match &expr.kind {
        Kind::Traversal(traversal) => return symbol(expr, traversal, position, report),
        Kind::Rejected(form) => report.unreadable(*form, expr.span, position.attribute()),
        _ => None,
    };
    report.push(match unreadable {
        Some(diagnostic) => diagnostic.under(invalid_reference::NAME, CODE),
        None => not_a_reference(expr, position, report),
    });
    None
}

/// Checks whether a fix of a step turns the surrounding expression into a valid reference.
fn makes_reference(text: &str, fix: &Fix) -> bool {
    let [edit] = fix.edits.as_slice() else { return false };
    let before = &text[..edit.span.start as usize];
    let after = &text[edit.span.end as usize..];
    let is_part = |c: char| c.is_alphanumeric() || matches!(c, '.' | '_' | '-');
    let head = &before[before.trim_end_matches(is_part).len()..];
    !after.starts_with(['.', '[']) && is_reference(&format!("{head}{}", edit.text))
}

/// Returns the diagnostic for an expression that is not a traversal.
pub(super) fn not_a_reference(expr: &Expr, position: Position, report: &Report) -> Diagnostic {
    let diagnostic = mismatch(expr.span, &position.expected(None), &noun(expr));
    match &expr.kind {
        Kind::String(text) if is_reference(text) => diagnostic.fix(Fix::unquote(expr.span, text)),
        Kind::Rejected(form) => match report.string_index(*form, expr.span) {
            Some(fix) if makes_reference(report.text, &fix) => {
                report.replaced_index(expr.span, fix)
            }
            _ => diagnostic,
        },
        _ => diagnostic,
    }
}

/// Like [`reference`], for an expression that is a traversal.
pub(super) fn symbol<'t>(
    expr: &Expr<'t>,
    traversal: &Traversal<'t>,
    position: Position,
    report: &mut Report,
) -> Option<Symbol<'t>> {
    let mut names: SmallVec<[&Name; 3]> = smallvec![&traversal.root];
    for step in &traversal.steps {
        let StepKind::Attribute(name) = &step.kind else { break };
        names.push(name);
    }

    let source = report.source(expr.span);
    let other = |example| {
        mismatch(expr.span, &position.expected(example), &format!("`{}`", shorten(source)))
    };

    let current;
    let (owner, kind, name) = match names.as_slice() {
        // One of the steps is an index.
        _ if names.len() <= traversal.steps.len() => {
            report.push(other(None));
            return None;
        }
        [kind, name] => (None, *kind, *name),
        [kind, owner, name] if is_kind(kind) && !is_kind(owner) => {
            // The intention is clear, so the rest is checked like any other reference.
            current = current_owner(owner, kind, name);
            report.push(kind_first(expr, [*kind, *owner, *name], &current.text, position));
            (Some(&current), *kind, *name)
        }
        [owner, kind, name] => (Some(*owner), *kind, *name),
        [name] if !position.in_policy() && !is_kind(name) && is_valid(name) => {
            report.push(other(Some(format!("{}.{}", position.kinds()[0].word(), name.text))));
            return None;
        }
        _ => {
            report.push(other(None));
            return None;
        }
    };

    let Some(symbol_kind) = SymbolKind::from_word(&kind.text) else {
        report.push(unknown_kind(&names, kind, position, other));
        return None;
    };

    if let Some(diagnostic) = invalid_part(owner, symbol_kind, name, position) {
        report.push(diagnostic);
        return None;
    }
    if !position.kinds().contains(&symbol_kind) {
        report.push(other(None));
        return None;
    }

    let found = Symbol {
        span: expr.span,
        owner: owner.cloned(),
        kind: symbol_kind,
        kind_span: kind.span,
        name: name.clone(),
    };

    if let Some(diagnostic) = missing_owner(&found, position) {
        report.push(diagnostic.given(Assumptions::UNKNOWN_OWNER));
        return None;
    }
    if let Some(diagnostic) = unknown_built_in(&found, position) {
        report.push(diagnostic.given(Assumptions::BUILT_IN));
        return None;
    }
    Some(found)
}

/// Returns the diagnostic for an invalid owner or name in a reference to a symbol of `kind`.
fn invalid_part(
    owner: Option<&Name>,
    kind: SymbolKind,
    name: &Name,
    position: Position,
) -> Option<Diagnostic> {
    let mut parts = owner.into_iter().chain([name]);
    let mut diagnostic = parts.clone().find_map(invalid_name)?;

    // Only offer the fix if the rest of the reference is valid.
    let is_rest_valid = position.kinds().contains(&kind)
        && (owner.is_some() || !position.in_policy())
        && parts.all(|part| part.span == diagnostic.span || is_valid(part));
    if !is_rest_valid {
        diagnostic.fix_in_words();
    }
    Some(diagnostic)
}

/// Returns the diagnostic for a symbol without an owner in a policy, which has to name one.
fn missing_owner(symbol: &Symbol, position: Position) -> Option<Diagnostic> {
    if symbol.owner.is_some() || !position.in_policy() {
        return None;
    }

    let is_built_in = symbol.kind.built_in().contains(&&*symbol.name.text);
    let owner = is_built_in.then_some(builtins::OWNER);
    Some(unqualified_reference::unqualified(symbol.span, &symbol.written(), owner))
}

/// Returns the diagnostic for the legacy order `kind.owner.name`. `owner` is the current name of
/// the dialect.
fn kind_first(expr: &Expr, parts: [&Name; 3], owner: &str, position: Position) -> Diagnostic {
    let diagnostic = legacy_syntax::kind_first(expr.span, parts, owner);
    if owner == builtins::OWNER {
        diagnostic
    } else if owner == legacy_syntax::FORMER_OWNER && position.in_policy() {
        let [kind, _, name] = parts;
        legacy_syntax::moved(expr.span, &kind.text, &name.text, &[]).given(Assumptions::UNLINKED)
    } else {
        // The reference may be to the dialect itself, which is not known here.
        diagnostic.given(Assumptions::UNKNOWN_DIALECT)
    }
}

/// Returns the current name of a dialect in a reference. `core` was the owner of the built-in
/// symbols.
fn current_owner<'t>(owner: &Name<'t>, kind: &Name, name: &Name) -> Name<'t> {
    let built_in = SymbolKind::from_word(&kind.text).map_or(&[][..], SymbolKind::built_in);
    if owner.text == legacy_syntax::FORMER_OWNER && built_in.contains(&&*name.text) {
        Name { text: builtins::OWNER.into(), span: owner.span }
    } else {
        owner.clone()
    }
}

/// Whether a string looks like a reference.
fn is_reference(text: &str) -> bool {
    let parts: Vec<&str> = text.split('.').collect();
    let kind = parts.len().checked_sub(2).and_then(|at| SymbolKind::from_word(parts[at]));
    kind.is_some() && parts.len() <= 3 && parts.iter().all(|part| identifier_fault(part).is_none())
}

fn is_kind(name: &Name) -> bool {
    SymbolKind::from_word(&name.text).is_some()
}

fn is_valid(name: &Name) -> bool {
    invalid_name(name).is_none()
}

/// First names of paths in Rootform and Terraform.
pub(super) const PATHS: [&str; 10] =
    ["source", "provider", "target", "member", "var", "local", "data", "module", "each", "self"];

/// Returns the diagnostic for a reference with the unknown kind `kind`. `other` creates the
/// diagnostic for the whole reference, with an optional example.
fn unknown_kind(
    names: &[&Name],
    kind: &Name,
    position: Position,
    other: impl Fn(Option<String>) -> Diagnostic,
) -> Diagnostic {
    let kinds: Vec<_> = position.kinds().iter().map(|kind| kind.word()).collect();
    let word = kinds[0];
    let texts: Vec<&str> = names.iter().map(|name| &*name.text).collect();
    let example = match *texts.as_slice() {
        [root, ..] if PATHS.contains(&root) => return other(None),
        [owner, last] if is_kind(names[1]) => {
            let is_expected = kinds.contains(&last) && is_valid(names[0]);
            return other(is_expected.then(|| format!("{owner}.{last}.name")));
        }
        // The kind is missing between a dialect and a name. Policies always name the dialect.
        [owner, name] if position.in_policy() || owner == builtins::OWNER => {
            format!("{owner}.{word}.{name}")
        }
        [owner, name, last] if is_kind(names[2]) => format!("{owner}.{last}.{name}"),
        [owner, _, name] => format!("{owner}.{word}.{name}"),
        _ => format!("{word}.{}", texts.last().unwrap_or(&"name")),
    };

    if let Some(suggestion) = similar_name(&kind.text, &kinds) {
        // Only offer the fix if the rest of the reference is valid.
        let mut others = names.iter().filter(|part| part.span != kind.span);
        let is_rest_valid =
            (names.len() == 3 || !position.in_policy()) && others.all(|part| is_valid(part));
        return invalid_reference::misspelled(kind, &kinds, suggestion, is_rest_valid);
    }
    Diagnostic { span: kind.span, ..other(Some(example)) }
}

fn invalid_name(name: &Name) -> Option<Diagnostic> {
    if let Some(diagnostic) = limits::name(name) {
        return Some(diagnostic);
    }
    let reason = identifier_fault(&name.text)?;
    let valid = to_identifier(&name.text);
    Some(invalid_reference::symbol_name(name, reason, valid.as_deref()))
}

/// Returns the diagnostic for a symbol of the dialect `rf` that does not exist.
fn unknown_built_in(symbol: &Symbol, position: Position) -> Option<Diagnostic> {
    let owner = symbol.owner.as_ref()?;
    let kind = symbol.kind.word();
    let known = symbol.kind.built_in();
    if owner.text != builtins::OWNER || known.contains(&&*symbol.name.text) {
        return None;
    }
    if known.is_empty() {
        return Some(invalid_reference::no_built_ins(symbol.span, kind, position.in_policy()));
    }

    let code = symbol.kind.unknown_code();
    let unknown = Unknown { span: symbol.span, kind, name: &symbol.name, code }.built_in(known);
    Some(if position.in_policy() {
        unknown.under(unlinked_reference::NAME, symbol.kind.unlinked_code())
    } else {
        unknown
    })
}
