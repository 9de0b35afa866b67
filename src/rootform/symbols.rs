//! Symbols of a Rootform file for editors.

use super::model::{File, Reference};
use super::typing::{self, SymbolKind};
use crate::sort;
use crate::span::{Name, Span};
use crate::symbol::{Occurrence, Role, Symbol};

/// The kind of dialects and their owners.
pub const DIALECT: &str = "dialect";

/// Returns all names in `file`, whose text is `text`, that define or refer to a symbol.
pub fn occurrences(text: &str, file: &File<'_>) -> Vec<Occurrence> {
    let mut found = Occurrences { text, found: Vec::new() };
    for dialect in &file.dialects {
        found.define(DIALECT, dialect.name.as_ref(), Role::Definition(dialect.span));
    }
    for pack in &file.packs {
        found.define("policy_pack", pack.name.as_ref(), Role::Definition(pack.span));
    }
    for definition in &file.definitions {
        let role = Role::Definition(definition.span);
        found.define(definition.kind.word(), definition.name.as_ref(), role);
    }

    for rule in &file.rules {
        found.define("rule", rule.name.as_ref(), Role::Definition(rule.span));
        found.refer(rule.concept.as_ref().map(|field| &field.value));
        for emission in &rule.emissions {
            let role = Role::Introduction(emission.span);
            found.define(emission.kind.word(), emission.label.as_ref(), role);
            found.refer(emission.symbol.as_ref().map(|field| &field.value));
            found.refer(emission.to.as_ref().map(|field| &field.value));
        }
    }

    for policy in &file.policies {
        found.define("policy", policy.name.as_ref(), Role::Definition(policy.span));
        if let Some(target) = &policy.target {
            found.refer(target.concept.as_ref().map(|field| &field.value));
            found.refer(target.rules.iter().flat_map(|field| &field.value));
            for dialect in target.dialects.iter().flat_map(|field| &field.value) {
                found.push(DIALECT, &dialect.value, dialect.inner(), (None, Role::Reference));
            }
        }
        let queries = policy.assertion.iter().flat_map(|field| &field.value.1.queries);
        queries.flat_map(|query| &query.symbols).for_each(|symbol| found.symbol(symbol));
    }

    sort::by_key(&mut found.found, |occurrence| occurrence.name);
    found.found
}

struct Occurrences<'a> {
    text: &'a str,
    found: Vec<Occurrence>,
}

impl Occurrences<'_> {
    fn push(
        &mut self,
        kind: &'static str,
        name: &str,
        span: Span,
        (owner, role): (Option<String>, Role),
    ) {
        let symbol = Symbol { kind, type_name: None, name: name.to_owned(), owner };
        self.found.push(Occurrence { symbol, name: span, role });
    }

    /// Adds the label of a block.
    fn define(&mut self, kind: &'static str, label: Option<&Name<'_>>, role: Role) {
        let Some(Name { text, span }) = label else { return };
        let is_quoted = self.text[span.range()].starts_with('"');
        let quote = u32::from(is_quoted);
        let span = Span { start: span.start + quote, end: span.end - quote };
        self.push(kind, text, span, (None, role));
    }

    fn refer<'r, 't: 'r>(&mut self, references: impl IntoIterator<Item = &'r Reference<'t>>) {
        for symbol in references.into_iter().filter_map(|reference| reference.symbol.as_ref()) {
            self.symbol(symbol);
        }
    }

    fn symbol(&mut self, symbol: &typing::Symbol<'_>) {
        let owner = symbol.owner.as_ref().map(|owner| owner.text.to_string());
        if let Some(owner) = &symbol.owner {
            self.push(DIALECT, &owner.text, owner.span, (None, Role::Reference));
        }
        let name = &symbol.name;
        self.push(symbol.kind.word(), &name.text, name.span, (owner, Role::Reference));
    }
}

/// Returns the kinds of symbols that an attribute of a block can refer to, and whether references
/// must name the dialect.
pub fn expected_kinds(block_type: &str, attribute: &str) -> (&'static [SymbolKind], bool) {
    use SymbolKind::{Concept, Context, Relation, Rule};
    match (block_type, attribute) {
        ("rule", "as") => (&[Concept], false),
        ("context", "as") => (&[Context], false),
        ("relation", "as") => (&[Relation], false),
        ("context" | "relation" | "contribution", "to") => (&[Concept, Rule], false),
        ("target", "concept") => (&[Concept], true),
        ("target", "rules") => (&[Rule], true),
        ("policy", "assert") => (&[Context, Relation, Concept, Rule], true),
        _ => (&[], false),
    }
}
