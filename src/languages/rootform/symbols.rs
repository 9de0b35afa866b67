//! Symbols of a Rootform file for editors.

use super::model::{Field, File, Policy, Reference, Rule, Target};
use super::typing::{self, SymbolKind};
use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
use crate::span::{Name, Span};

/// The kind of dialects and their owners.
pub(crate) const DIALECT: &str = "dialect";

/// Returns all names in `file`, whose text is `text`, that define or refer to a symbol.
pub(crate) fn occurrences(text: &str, file: &File<'_>) -> Vec<Occurrence> {
    let mut collector = OccurrenceCollector { text, occurrences: Vec::new() };

    for dialect in &file.dialects {
        collector.add_label(DIALECT, dialect.name.as_ref(), Role::Definition(dialect.span));
    }
    for pack in &file.packs {
        collector.add_label("policy_pack", pack.name.as_ref(), Role::Definition(pack.span));
    }
    for definition in &file.definitions {
        let role = Role::Definition(definition.span);
        collector.add_label(definition.kind.word(), definition.name.as_ref(), role);
    }
    for rule in &file.rules {
        collector.add_rule(rule);
    }
    for policy in &file.policies {
        collector.add_policy(policy);
    }

    let mut occurrences = collector.occurrences;
    occurrences.sort_by_key(|occurrence| occurrence.name);
    occurrences
}

struct OccurrenceCollector<'a> {
    text: &'a str,
    occurrences: Vec<Occurrence>,
}

impl OccurrenceCollector<'_> {
    fn add_rule(&mut self, rule: &Rule<'_>) {
        self.add_label("rule", rule.name.as_ref(), Role::Definition(rule.span));
        self.add_attribute(rule.concept.as_ref());

        for emission in &rule.emissions {
            let introduction = Role::Introduction(emission.span);
            self.add_label(emission.kind.word(), emission.label.as_ref(), introduction);
            self.add_attribute(emission.symbol.as_ref());
            self.add_attribute(emission.to.as_ref());
        }
    }

    fn add_policy(&mut self, policy: &Policy<'_>) {
        self.add_label("policy", policy.name.as_ref(), Role::Definition(policy.span));

        if let Some(target) = &policy.target {
            self.add_target(target);
        }
        if let Some(Field { value: (_, assertion), .. }) = &policy.assertion {
            for symbol in assertion.queries.iter().flat_map(|query| &query.symbols) {
                self.add_reference(symbol);
            }
        }
    }

    fn add_target(&mut self, target: &Target<'_>) {
        self.add_attribute(target.concept.as_ref());

        for rule in target.rules.iter().flat_map(|field| &field.value) {
            if let Some(symbol) = &rule.symbol {
                self.add_reference(symbol);
            }
        }
        for dialect in target.dialects.iter().flat_map(|field| &field.value) {
            self.add(unowned_symbol(DIALECT, &dialect.value), dialect.inner(), Role::Reference);
        }
    }

    /// Adds the label of a block, without its quotes.
    fn add_label(&mut self, kind: &'static str, label: Option<&Name<'_>>, role: Role) {
        let Some(label) = label else { return };

        let mut span = label.span;
        if self.text[span.range()].starts_with('"') {
            span = Span { start: span.start + 1, end: span.end - 1 };
        }
        self.add(unowned_symbol(kind, &label.text), span, role);
    }

    /// Adds the value of an attribute such as `as`, if it is a valid reference.
    fn add_attribute(&mut self, attribute: Option<&Field<Reference<'_>>>) {
        if let Some(attribute) = attribute
            && let Some(symbol) = &attribute.value.symbol
        {
            self.add_reference(symbol);
        }
    }

    /// Adds a reference. `aws.rule.subnet` refers to both the dialect `aws` and its rule `subnet`.
    fn add_reference(&mut self, reference: &typing::Symbol<'_>) {
        let mut symbol = unowned_symbol(reference.kind.word(), &reference.name.text);
        if let Some(owner) = &reference.owner {
            self.add(unowned_symbol(DIALECT, &owner.text), owner.span, Role::Reference);
            symbol.owner = Some(owner.text.to_string());
        }
        self.add(symbol, reference.name.span, Role::Reference);
    }

    fn add(&mut self, symbol: Symbol, name: Span, role: Role) {
        self.occurrences.push(Occurrence { symbol, name, role });
    }
}

fn unowned_symbol(kind: &'static str, name: &str) -> Symbol {
    Symbol { kind, type_name: None, name: name.to_owned(), owner: None, call_path: Vec::new() }
}

/// Returns the kinds of symbols that an attribute of a block can refer to, and whether references
/// must name the dialect.
pub(crate) fn expected_kinds(block_type: &str, attribute: &str) -> (&'static [SymbolKind], bool) {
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
