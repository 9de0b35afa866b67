//! Index of a rule: what the checks of other files and the graph need.

use super::file_index::{Key, SpannedName};
use crate::rootform::builtins;
use crate::rootform::condition::{self, verdict};
use crate::rootform::expression::{ParsedExpr, parse_native};
use crate::rootform::model::{
    Emission, EmissionIdentity, EmissionKeywords, EmissionKind, Field, Match, Reference, Rule,
};
use crate::span::Span;
use crate::syntax::lexer::lex;

/// Parts of a rule.
#[derive(Clone, Debug)]
pub struct RuleIndex {
    /// The name, if it is valid.
    pub name: Option<SpannedName>,
    /// Span of the block type and the label.
    pub header: Span,
    /// Concept in `as`, if it is valid.
    pub concept: Option<Key>,
    /// Span of the attribute `as`.
    pub concept_span: Option<Span>,
    /// Whether the rule has an `as`, valid or not.
    pub has_concept: bool,
    /// Header and attributes of the `identity` block. The attributes are `None` if they are
    /// invalid.
    pub identity: Option<(Span, Option<Vec<Box<str>>>)>,
    /// Whether there is an `endpoint` block.
    pub has_endpoint: bool,
    /// Whether there is a `composition` block.
    pub has_composition: bool,
    /// Emissions with their headers. Empty unless one of them refers to an owner that may be the
    /// dialect's own.
    pub(super) emissions: Vec<(EmissionIdentity<'static>, Span)>,
    /// Emissions and their targets.
    pub links: Vec<Link>,
    /// Instances that the rule matches, if its `match` is valid.
    pub matching: Option<Matched>,
}

/// Emission with its target.
#[derive(Clone, Debug)]
pub struct Link {
    /// Span of the block type and the label.
    pub header: Span,
    /// Kind of the emission.
    pub kind: EmissionKind,
    /// The label, which defines a new name.
    pub label: Option<Box<str>>,
    /// Reference in `as`, if it is valid.
    pub symbol: Option<Key>,
    /// Reference in `to`, if it is valid.
    pub to: Option<Key>,
    /// Valid paths in `by`. `None` if the emission has no `match` block.
    pub by: Option<Vec<SpannedName>>,
}

/// Instances that a rule matches.
#[derive(Clone, Debug)]
pub struct Matched {
    /// Kind of the blocks, such as `resource`.
    pub kind: Box<str>,
    /// Type of the blocks.
    pub of_type: Box<str>,
    /// Normalized text of the `where` condition, so that conditions that differ only in layout are
    /// equal. `None` if there is no condition.
    pub test: Option<Box<str>>,
}

impl RuleIndex {
    pub(super) fn new(
        rule: &Rule,
        concept: Option<Key>,
        links: Vec<Link>,
        keywords: &EmissionKeywords<'_>,
    ) -> Self {
        let identity = rule.identity.as_ref().map(|identity| {
            let attributes = identity.attributes.as_ref().filter(|_| !rule.unread.identity);
            let attributes = attributes.map(|field| &field.value);
            let names = attributes.map(|names| names.iter().map(|n| n.value.as_ref().into()));
            (identity.header, names.map(Iterator::collect))
        });

        let identity_of = |emission: &Emission| {
            let identity = EmissionIdentity::with_keywords(emission, keywords)?;
            Some((identity.into_owned(), emission.header))
        };
        let emissions = if names_owner(&rule.emissions) {
            rule.emissions.iter().filter_map(identity_of).collect()
        } else {
            Vec::new()
        };

        Self {
            name: rule.name.as_ref().map(SpannedName::of),
            header: rule.header,
            concept,
            concept_span: rule.concept.as_ref().map(|field| field.span),
            has_concept: rule.concept.is_some() || rule.unread.concept,
            identity: identity.or(rule.unread.identity.then_some((rule.header, None))),
            has_endpoint: rule.endpoint.is_some(),
            has_composition: rule.composition.is_some(),
            emissions,
            links,
            matching: rule.matching.as_ref().filter(|_| !rule.unread.matching).and_then(matched),
        }
    }
}

impl Link {
    pub(super) fn new(emission: &Emission, symbol: Option<Key>, to: Option<Key>) -> Self {
        let by = emission.matching.as_ref().map(|matching| {
            let traversals = matching.by.iter().flat_map(|by| &by.value);
            let paths = traversals.filter_map(|traversal| traversal.path.as_ref());
            paths
                .map(|path| SpannedName { name: path.steps.as_str().into(), span: path.span })
                .collect()
        });
        Self {
            header: emission.header,
            kind: emission.kind,
            label: emission.label.as_ref().map(|label| label.text.as_ref().into()),
            symbol,
            to,
            by,
        }
    }
}

impl Matched {
    /// Returns the `where` condition.
    pub fn condition(&self) -> Option<ParsedExpr<'_>> {
        let test = self.test.as_deref()?;
        Some(parse_native(test, &lex(test)))
    }
}

/// Checks whether there are several emissions and one refers to an owner other than `rf`, which may
/// be the dialect's own.
fn names_owner(emissions: &[Emission]) -> bool {
    let named = |field: &Option<Field<Reference>>| {
        let owner = field.as_ref()?.value.symbol.as_ref()?.owner.as_ref()?;
        (owner.text != builtins::OWNER).then_some(())
    };
    let either = |e: &Emission| named(&e.symbol).is_some() || named(&e.to).is_some();
    emissions.len() > 1 && emissions.iter().any(either)
}

/// Returns the instances that a rule matches, if its `match` is valid and its `where` is not always
/// false.
fn matched(matching: &Match) -> Option<Matched> {
    let kind = match &matching.kind {
        Some(field) => field.value.value.as_ref(),
        None => "resource",
    };
    if !builtins::REACHABLE_KINDS.contains(&kind) {
        return None;
    }

    let of_type = matching.of_type.as_ref()?.value.value.as_ref();
    let test = match &matching.predicate {
        None => None,
        Some(field) => {
            field.value.size?;
            let expr = &field.value.parsed.expr;
            match condition::constant(expr) {
                Some(true) => None,
                Some(false) => return None,
                None if !condition::is_independent(expr)
                    && verdict(expr).is_some_and(|(_, verdict)| verdict.never_holds()) =>
                {
                    return None;
                }
                None => Some(condition::spelling(expr)?.into()),
            }
        }
    };
    Some(Matched { kind: kind.into(), of_type: of_type.into(), test })
}
