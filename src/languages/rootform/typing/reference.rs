//! References to symbols, by position.

use super::form::StringIndex;
use super::operand::noun;
use super::punctuation::{Expected, as_json, plain_json_content};
use super::reference_mistakes::{ReferenceNames, check_built_in, check_has_owner, check_name};
use super::symbol::{Symbol, SymbolKind};
use super::{PATH_ROOTS, Report, form, limits};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::value::identifier_fault;
use crate::messages::invalid_reference::{self, CODE, mismatch};
use crate::messages::legacy_syntax;
use crate::semantic::condition::expr::{Expr, Kind, StepKind, Traversal};
use crate::span::{Name, Span};
use crate::text::{is_name_part, listed};
use smallvec::{SmallVec, smallvec};

/// The first names of references in Terraform, which authors also try in Rootform.
const TERRAFORM_ROOTS: [&str; 6] = ["var", "local", "data", "module", "each", "self"];

/// Position of a reference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Position {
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
    pub(super) const fn kinds(self) -> &'static [SymbolKind] {
        match self {
            Self::RuleAs | Self::TargetConcept => &[SymbolKind::Concept],
            Self::ContextAs | Self::Contexts => &[SymbolKind::Context],
            Self::RelationAs | Self::Relations => &[SymbolKind::Relation],
            Self::To | Self::Subject => &[SymbolKind::Concept, SymbolKind::Rule],
            Self::TargetRule => &[SymbolKind::Rule],
        }
    }

    /// Checks whether the position is in a policy, where references must include the dialect.
    pub(crate) const fn in_policy(self) -> bool {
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

    /// Returns a description of a valid reference, such as "a concept such as `concept.name`".
    pub(super) fn expected(self, example: &str) -> String {
        let kinds: Vec<_> = self.kinds().iter().map(|kind| format!("a {}", kind.word())).collect();
        format!("{} such as `{example}`", kinds.join(" or "))
    }

    /// Returns an example of a valid reference.
    pub(super) fn example(self) -> String {
        let dialect = if self.in_policy() { "aws." } else { "" };
        format!("{dialect}{}.name", self.kinds()[0].word())
    }

    /// Returns the help for a string that only has the `name` of a symbol. `spell` writes code in the file's syntax.
    fn help_for_name(self, name: &str, spell: fn(&str) -> String) -> Option<String> {
        if identifier_fault(name).is_some() {
            return None;
        }

        let kind = self.kinds()[0];
        let local = format!("{}.{name}", kind.word());
        if kind.built_in().contains(&name) {
            let built_in = spell(&format!("{}.{local}", builtins::OWNER));
            let own = if self.in_policy() {
                String::new()
            } else {
                format!(", or `{}` for your own", spell(&local))
            };
            return Some(format!("write `{built_in}` for the built-in {}{own}", kind.word()));
        }

        let owner = if self.in_policy() { "DIALECT." } else { "" };
        let references: Vec<String> = self
            .kinds()
            .iter()
            .map(|kind| spell(&format!("{owner}{}.{name}", kind.word())))
            .collect();
        let alternative = match self {
            // A label needs no definition.
            Self::ContextAs | Self::RelationAs => {
                ", or remove `as` and use the name as the block's label"
            }
            _ if self.in_policy() => ", with the name of the dialect that defines it",
            _ => "",
        };
        Some(format!("write {}{alternative}", listed(&references, "or")))
    }
}

/// Returns the symbol that an expression refers to, or reports why it is not a valid reference.
pub(crate) fn reference<'t>(
    parsed: &ParsedExpr<'t>,
    position: Position,
    report: &mut Report,
) -> Option<Symbol<'t>> {
    limits::check_traversal_size(parsed, report)?;
    if let Some(error) = form::syntax_error(parsed, position.attribute()) {
        report.push(error.under(invalid_reference::NAME, CODE));
        return None;
    }

    let expr = parsed.expr.bare();
    if let Kind::Traversal(traversal) = &expr.kind {
        return check_symbol(expr.span, traversal, position, report);
    }

    if let Kind::Rejected(form) = expr.kind
        && let Some(mut diagnostic) = report.unreadable(form, expr.span, position.attribute())
    {
        if let Some(content) = plain_json_content(parsed, report.text) {
            diagnostic = diagnostic.help_if_any(position.help_for_name(&content, as_json));
            Expected::Reference(position).repair_json(parsed, report.text, &mut diagnostic);
        }
        report.push(diagnostic.under(invalid_reference::NAME, CODE));
    } else {
        report.push(not_a_reference(expr, position, report));
    }
    None
}

/// Like [`reference()`], for the traversal at `span`.
pub(super) fn check_symbol<'t>(
    span: Span,
    traversal: &Traversal<'t>,
    position: Position,
    report: &mut Report,
) -> Option<Symbol<'t>> {
    match read_symbol(span, traversal, position, report) {
        Ok(symbol) => Some(symbol),
        Err(diagnostic) => {
            report.push(*diagnostic);
            None
        }
    }
}

/// Returns the symbol in a traversal, or its first mistake. Only legacy syntax is added to `report`.
fn read_symbol<'t>(
    span: Span,
    traversal: &Traversal<'t>,
    position: Position,
    report: &mut Report,
) -> Result<Symbol<'t>, Box<Diagnostic>> {
    let mut names: SmallVec<[&Name; 3]> = smallvec![&traversal.root];
    for step in &traversal.steps {
        let StepKind::Attribute(name) = &step.kind else { break };
        names.push(name);
    }

    let reference = ReferenceNames { span, source: report.source(span), names: &names, position };
    let has_index = names.len() <= traversal.steps.len();
    if has_index {
        return Err(reference.mismatch().into());
    }

    let (owner, kind, name) = match names[..] {
        // concept.queue
        [kind, name] => (None, kind, name),
        // `concept.aws.queue` is the former order. The intention is clear, so the check goes on.
        [kind, owner, name] if is_kind(kind) && !is_kind(owner) => {
            let current_owner = current_owner(owner, kind, name);
            report.push(kind_first(span, [kind, owner, name], &current_owner.text, position));
            (Some(current_owner), kind, name)
        }
        // aws.concept.queue
        [owner, kind, name] => (Some(owner.clone()), kind, name),
        // queue
        [name] if !position.in_policy() && !is_kind(name) && check_name(name).is_none() => {
            let example = format!("{}.{}", position.kinds()[0].word(), name.text);
            return Err(reference.mismatch_with_example(&example).into());
        }
        _ => return Err(reference.mismatch().into()),
    };

    let Some(symbol_kind) = SymbolKind::from_word(&kind.text) else {
        return Err(reference.unknown_kind(kind).into());
    };
    let symbol =
        Symbol { span, owner, kind: symbol_kind, kind_span: kind.span, name: name.clone() };

    let mistake = reference
        .check_parts(&symbol)
        .or_else(|| check_has_owner(&symbol, position))
        .or_else(|| check_built_in(&symbol, position));
    match mistake {
        Some(diagnostic) => Err(diagnostic.into()),
        None => Ok(symbol),
    }
}

/// Returns the diagnostic for an expression that is not a traversal.
pub(super) fn not_a_reference(expr: &Expr, position: Position, report: &Report) -> Diagnostic {
    // concept["queue"]
    if let Kind::Rejected(form) = expr.kind
        && let Some(index) = report.index_as_attribute(form, expr.span)
        && completes_reference(&index, report.text)
    {
        return index.diagnostic(report);
    }

    let kind = position.kinds()[0];
    let example = match &expr.kind {
        // "subnet"
        Kind::String(name) if kind.built_in().contains(&&**name) => {
            format!("{}.{}.{name}", builtins::OWNER, kind.word())
        }
        _ => position.example(),
    };
    let diagnostic = mismatch(expr.span, &position.expected(&example), &noun(expr));
    match &expr.kind {
        // "concept.queue"
        Kind::String(text) if is_reference(text) => {
            diagnostic.fix(Expected::Reference(position).unquote(expr.span, text))
        }
        // "queue"
        Kind::String(text) => {
            // A dialect may mean a name of its own, but a policy would have to name that dialect.
            let is_built_in = position.in_policy() && kind.built_in().contains(&&**text);
            let edit = is_built_in.then(|| [Edit::replace(expr.span, example)]);
            diagnostic.help_if_any(position.help_for_name(text, str::to_owned)).fix_from_help(edit)
        }
        _ => diagnostic,
    }
}

/// Checks whether `name` starts a path to an attribute, in Rootform or in Terraform.
pub(super) fn starts_path(name: &str) -> bool {
    PATH_ROOTS.contains(&name) || TERRAFORM_ROOTS.contains(&name)
}

pub(super) fn is_kind(name: &Name) -> bool {
    SymbolKind::from_word(&name.text).is_some()
}

/// Checks whether the traversal around `index` is a valid reference if the index is written as an attribute.
///
/// The tree of a rejected expression only has the index, so this reads the `text` of the file.
fn completes_reference(index: &StringIndex<'_>, text: &str) -> bool {
    let is_last_step = !text[index.span.end as usize..].starts_with(['.', '[']);

    let before = &text[..index.span.start as usize];
    let is_in_traversal = |c: char| is_name_part(c) || c == '.';
    let earlier_steps = &before[before.trim_end_matches(is_in_traversal).len()..];

    is_last_step && is_reference(&format!("{earlier_steps}.{}", index.key))
}

/// Checks whether `text` has the form `kind.name` or `owner.kind.name`.
pub(crate) fn is_reference(text: &str) -> bool {
    let parts: Vec<&str> = text.split('.').collect();
    let ([kind, _] | [_, kind, _]) = parts[..] else { return false };

    SymbolKind::from_word(kind).is_some()
        && parts.iter().all(|part| identifier_fault(part).is_none())
}

/// Returns the diagnostic for the legacy order `kind.owner.name`. `owner` is the current name of
/// the dialect.
fn kind_first(span: Span, parts: [&Name; 3], owner: &str, position: Position) -> Diagnostic {
    if owner == legacy_syntax::FORMER_OWNER && position.in_policy() {
        let [kind, _, name] = parts;
        return legacy_syntax::moved(span, &kind.text, &name.text, &[])
            .given(Assumptions::UNLINKED);
    }

    let diagnostic = legacy_syntax::kind_first(span, parts, owner);
    if owner == builtins::OWNER {
        return diagnostic;
    }

    // The reference may be to the dialect itself, which is not known here.
    diagnostic.given(Assumptions::UNKNOWN_DIALECT)
}

/// Returns the current name of a dialect in a reference. `core` was the owner of the built-in
/// symbols.
fn current_owner<'t>(owner: &Name<'t>, kind: &Name, name: &Name) -> Name<'t> {
    let is_built_in = SymbolKind::from_word(&kind.text)
        .is_some_and(|kind| kind.built_in().contains(&&*name.text));

    if owner.text == legacy_syntax::FORMER_OWNER && is_built_in {
        Name { text: builtins::OWNER.into(), span: owner.span }
    } else {
        owner.clone()
    }
}
