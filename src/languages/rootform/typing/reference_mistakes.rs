//! Diagnostics for a traversal that is not a valid reference.

use super::limits;
use super::punctuation::Expected;
use super::reference::{Position, is_kind, starts_path};
use super::symbol::{Symbol, SymbolKind};
use crate::diagnostic::facts::RootQuestion;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::rootform::builtins;
use crate::languages::rootform::value::identifier_fault;
use crate::messages::unknown_symbol::UndefinedSymbol;
use crate::messages::{invalid_reference, unlinked_reference, unqualified_reference};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::text::{shorten, to_identifier};

/// A traversal at the position of a reference.
pub(super) struct ReferenceNames<'a, 't> {
    pub(super) span: Span,
    pub(super) source: &'a str,
    /// The names between the dots.
    pub(super) names: &'a [&'a Name<'t>],
    pub(super) position: Position,
}

impl ReferenceNames<'_, '_> {
    /// Reports that the traversal is not what its position expects.
    pub(super) fn mismatch(&self) -> Diagnostic {
        self.mismatch_with_example(&self.position.example())
    }

    pub(super) fn mismatch_with_example(&self, example: &str) -> Diagnostic {
        let actual = format!("`{}`", shorten(self.source));
        invalid_reference::mismatch(self.span, &self.position.expected(example), &actual)
    }

    /// Checks the owner, the name and the kind of the `symbol` that the traversal refers to.
    pub(super) fn check_parts(&self, symbol: &Symbol) -> Option<Diagnostic> {
        let has_expected_kind = self.position.kinds().contains(&symbol.kind);
        let mut invalid_names = symbol.owner.iter().chain([&symbol.name]).filter_map(check_name);

        let Some(mut diagnostic) = invalid_names.next() else {
            return if has_expected_kind { None } else { Some(self.mismatch()) };
        };

        // Only offer the fix if the rest of the reference is valid.
        let lacks_owner = symbol.owner.is_none() && self.position.in_policy();
        if !has_expected_kind || lacks_owner || invalid_names.next().is_some() {
            diagnostic.replace_fix_with_help();
        }
        Some(diagnostic)
    }

    /// Reports a reference whose `kind` is not one of the keywords.
    pub(super) fn unknown_kind(&self, kind: &Name) -> Diagnostic {
        // source.name
        if starts_path(&self.names[0].text) {
            return self.mismatch();
        }

        let kinds: Vec<&str> = self.position.kinds().iter().map(|kind| kind.word()).collect();

        // `aws.concept` lacks a name.
        if let [owner, last] = self.names
            && is_kind(last)
        {
            if !kinds.contains(&&*last.text) || check_name(owner).is_some() {
                return self.mismatch();
            }
            return self.mismatch_with_example(&format!("{}.{}.name", owner.text, last.text));
        }

        let Some(suggestion) = similar_name(&kind.text, &kinds) else {
            let diagnostic = match self.only_built_in() {
                Some(reference) => {
                    self.mismatch_with_example(&reference).write(self.span, &reference)
                }
                None => self.mismatch_with_example(&self.with_kind(kinds[0])),
            };
            return Diagnostic { span: kind.span, ..diagnostic };
        };

        let lacks_owner = self.names.len() < 3 && self.position.in_policy();
        let has_invalid_name =
            self.names.iter().any(|name| name.span != kind.span && check_name(name).is_some());
        if !lacks_owner && !has_invalid_name {
            return invalid_reference::misspelled(kind, &kinds, suggestion);
        }

        let diagnostic = invalid_reference::misspelled_and_invalid(kind, &kinds, suggestion);
        match self.respelled(suggestion) {
            Some(reference) => diagnostic.write(self.span, &reference),
            None => diagnostic,
        }
    }

    /// Returns `rf.concept.virtual-network` for `rf.concepts.virtual_network`, unless that's invalid too.
    fn respelled(&self, kind: &str) -> Option<String> {
        let (name, owners) = self.names.split_last()?;
        let name = to_identifier(&name.text)?;

        let reference = match owners {
            [owner, _] => format!("{}.{kind}.{name}", to_identifier(&owner.text)?),
            _ => format!("{kind}.{name}"),
        };
        Expected::Reference(self.position).accepts_source(&reference).then_some(reference)
    }

    /// Returns the full reference for `rf.subnet`, if one kind has that name, and fits the position.
    fn only_built_in(&self) -> Option<String> {
        let [owner, name] = self.names else { return None };
        let kinds = [SymbolKind::Concept, SymbolKind::Context].into_iter();
        let [kind] =
            kinds.filter(|kind| kind.built_in().contains(&&*name.text)).collect::<Vec<_>>()[..]
        else {
            return None;
        };
        (owner.text == builtins::OWNER && self.position.kinds().contains(&kind))
            .then(|| self.with_kind(kind.word()))
    }

    /// Returns the reference as it was probably meant, if it lacks this `kind` or has it in the wrong place.
    fn with_kind(&self, kind: &str) -> String {
        match self.names {
            // `aws.queue`. Policies always name the dialect.
            [owner, name] if self.position.in_policy() || owner.text == builtins::OWNER => {
                format!("{}.{kind}.{}", owner.text, name.text)
            }
            // aws.queue.concept
            [owner, name, last] if is_kind(last) => {
                format!("{}.{}.{}", owner.text, last.text, name.text)
            }
            // aws.type.queue
            [owner, _, name] => format!("{}.{kind}.{}", owner.text, name.text),
            // type.queue
            [.., name] => format!("{kind}.{}", name.text),
            [] => self.position.example(),
        }
    }
}

/// Reports an invalid name of a dialect or a symbol.
pub(super) fn check_name(name: &Name) -> Option<Diagnostic> {
    if let Some(diagnostic) = limits::name_length_error(name) {
        return Some(diagnostic);
    }

    let reason = identifier_fault(&name.text)?;
    Some(invalid_reference::symbol_name(name, reason, to_identifier(&name.text).as_deref()))
}

/// Reports a symbol without an owner in a policy, which has to name one.
pub(super) fn check_has_owner(symbol: &Symbol, position: Position) -> Option<Diagnostic> {
    if symbol.owner.is_some() || !position.in_policy() {
        return None;
    }

    let is_built_in = symbol.kind.built_in().contains(&&*symbol.name.text);
    let owner = is_built_in.then_some(builtins::OWNER);
    let diagnostic = unqualified_reference::unqualified(symbol.span, &symbol.written(), owner);
    let name = symbol.name.text.to_string();
    Some(diagnostic.pending(RootQuestion::MissingOwner { kind: symbol.kind.word(), name }))
}

/// Reports a symbol of the dialect `rf` that does not exist.
pub(super) fn check_built_in(symbol: &Symbol, position: Position) -> Option<Diagnostic> {
    let built_in_names = symbol.kind.built_in();
    if symbol.owner.as_ref()?.text != builtins::OWNER
        || built_in_names.contains(&&*symbol.name.text)
    {
        return None;
    }

    let kind = symbol.kind.word();
    if built_in_names.is_empty() {
        let dialect = if position.in_policy() { "another dialect" } else { "this dialect" };
        let diagnostic = invalid_reference::no_built_ins(symbol.span, kind, dialect);
        return Some(diagnostic.given(Assumptions::BUILT_IN));
    }

    let unknown = UndefinedSymbol {
        span: symbol.span,
        kind,
        name: &symbol.name,
        code: symbol.kind.unknown_code(),
    };
    let mut diagnostic = unknown.built_in(built_in_names);
    if position.in_policy() {
        diagnostic = diagnostic.under(unlinked_reference::NAME, symbol.kind.unlinked_code());
    }
    Some(diagnostic.given(Assumptions::BUILT_IN))
}
