//! Index of a rule: what the checks of other files and the graph need.

use super::{Key, SpannedName};
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::{ParsedExpr, parse_native};
use crate::languages::rootform::model::{Emission, EmissionIdentity, EmissionKind, Identity, Rule};
use crate::languages::rootform::typing::Path;
use crate::semantic::condition::expr::Expr;
use crate::semantic::condition::{self, verdict};
use crate::span::Span;
use crate::syntax::lexer::lex;

/// Parts of a rule.
#[derive(Clone, Debug)]
pub(crate) struct RuleIndex {
    /// The name, if it is valid.
    pub(crate) name: Option<SpannedName>,
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Concept in `as`, if it is valid.
    pub(crate) concept: Option<Key>,
    /// Span of the attribute `as`.
    pub(crate) concept_span: Option<Span>,
    /// Whether the rule has an `as`, valid or not.
    pub(crate) has_concept: bool,
    /// Header and attributes of the `identity` block. The attributes are `None` if they are
    /// invalid.
    pub(crate) identity: Option<(Span, Option<Vec<Box<str>>>)>,
    /// Whether there is an `endpoint`, even an invalid one.
    pub(crate) has_endpoint: bool,
    /// Valid attributes of the `endpoint` block.
    pub(crate) endpoints: Vec<Box<str>>,
    /// Whether there is a `composition` block.
    pub(crate) has_composition: bool,
    /// Emissions with their headers. Empty unless one of them refers to an owner that may be the
    /// dialect's own.
    pub(super) emissions: Vec<(EmissionIdentity<'static>, Span)>,
    /// Emissions and their targets.
    pub(crate) links: Vec<Link>,
    /// Instances that the rule matches, if its `match` is valid.
    pub(crate) matching: Option<Matched>,
}

/// Emission with its target.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Link {
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Span of the whole block.
    pub(crate) span: Span,
    /// Kind of the emission.
    pub(crate) kind: EmissionKind,
    /// The label, which defines a new name.
    pub(crate) label: Option<Box<str>>,
    /// Reference in `as`, if it is valid.
    pub(crate) symbol: Option<Key>,
    /// Reference in `to`, if it is valid.
    pub(crate) to: Option<Key>,
    /// Valid paths in `by`. `None` if the emission has no `match` block.
    pub(crate) by: Option<Vec<SpannedName>>,
    /// Steps of `via`, if it is a valid path that starts with `source`.
    pub(crate) via: Option<SpannedName>,
    /// Whether it has `strategy = "exact"`.
    pub(crate) is_exact: bool,
    /// Whether it belongs to a built-in dialect, which has no `via`, and finds one target at most.
    pub(crate) is_single_in_table: bool,
    pub(crate) may_have_prefix: bool,
    /// Whether `on_null` and `on_empty` are both `"indeterminate"`.
    pub(crate) is_indeterminate_if_unset: bool,
}

/// Instances that a rule matches.
#[derive(Clone, Debug)]
pub(crate) struct Matched {
    /// Kind of the blocks, such as `resource`.
    pub(crate) kind: Box<str>,
    /// Type of the blocks.
    pub(crate) of_type: Box<str>,
    /// Normalized text of the `where` condition, so that conditions that differ only in layout are
    /// equal. `None` if there is no condition.
    pub(crate) test: Option<Box<str>>,
}

impl RuleIndex {
    pub(super) fn new(rule: &Rule, concept: Option<Key>, links: Vec<Link>) -> Self {
        let mut emissions = Vec::new();
        if rule.emissions.len() > 1 && rule.emissions.iter().any(may_name_own_dialect) {
            for emission in &rule.emissions {
                if let Some(identity) = EmissionIdentity::of(emission) {
                    emissions.push((identity.into_owned(), emission.header));
                }
            }
        }

        Self {
            name: rule.name.as_ref().map(SpannedName::of),
            header: rule.header,
            concept,
            concept_span: rule.concept.as_ref().map(|field| field.span),
            has_concept: rule.concept.is_some() || rule.unread.concept,
            identity: index_identity(rule),
            has_endpoint: rule.endpoint.is_some() || rule.unread.endpoint,
            endpoints: rule.endpoint.as_ref().and_then(attribute_paths).unwrap_or_default(),
            has_composition: rule.composition.is_some(),
            emissions,
            links,
            matching: Matched::of(rule),
        }
    }

    /// Checks whether the `identity` block lists `attribute`.
    pub(crate) fn is_identified_by(&self, attribute: &str) -> bool {
        let Some((_, Some(attributes))) = &self.identity else { return false };
        attributes.iter().any(|listed| **listed == *attribute)
    }
}

impl Link {
    pub(super) fn new(emission: &Emission, symbol: Option<Key>, to: Option<Key>) -> Self {
        let by = emission.matching.as_ref().map(|matching| {
            matching
                .by
                .iter()
                .flat_map(|by| &by.value)
                .filter_map(|traversal| traversal.path.as_ref())
                .map(steps_of)
                .collect()
        });
        let via = emission.via.as_ref().and_then(|via| via.value.path.as_ref());
        let strategy = emission.matching.as_ref().and_then(|matching| matching.strategy.as_deref());

        Self {
            header: emission.header,
            span: emission.span,
            kind: emission.kind,
            label: emission.label.as_ref().map(|label| label.text.as_ref().into()),
            symbol,
            to,
            by,
            via: via.filter(|path| path.root.text == "source").map(steps_of),
            is_exact: strategy == Some("exact"),
            is_single_in_table: false,
            may_have_prefix: emission.may_have_prefix,
            is_indeterminate_if_unset: [&emission.on_null, &emission.on_empty]
                .iter()
                .all(|outcome| outcome.as_deref() == Some("indeterminate")),
        }
    }

    /// Returns the paths in `by`. There are none without a `match` block.
    pub(crate) fn compared_paths(&self) -> &[SpannedName] {
        self.by.as_deref().unwrap_or_default()
    }
}

impl Matched {
    /// Returns the instances that a rule matches, if its `match` is valid and its `where` is not always
    /// false.
    fn of(rule: &Rule) -> Option<Self> {
        if rule.unread.matching {
            return None;
        }
        let matching = rule.matching.as_ref()?;

        let kind = match &matching.kind {
            Some(field) => field.value.value.as_ref(),
            None => "resource",
        };
        if !builtins::REACHABLE_KINDS.contains(&kind) {
            return None;
        }

        let type_name = matching.of_type.as_ref()?.value.value.as_ref();
        let mut matched = Self { kind: kind.into(), of_type: type_name.into(), test: None };
        let Some(predicate) = &matching.predicate else { return Some(matched) };

        // Only a valid condition has a size.
        predicate.value.size?;

        let expr = &predicate.value.parsed.expr;
        match condition::constant(expr) {
            Some(true) => {}
            Some(false) => return None,
            None if is_contradictory(expr) => return None,
            None => matched.test = Some(condition::spelling(expr)?.into()),
        }
        Some(matched)
    }

    /// Returns the `where` condition.
    pub(crate) fn condition(&self) -> Option<ParsedExpr<'_>> {
        let test = self.test.as_deref()?;
        Some(parse_native(test, &lex(test)))
    }
}

/// Returns the value of [`RuleIndex::identity`].
fn index_identity(rule: &Rule) -> Option<(Span, Option<Vec<Box<str>>>)> {
    if rule.unread.identity {
        let header = rule.identity.as_ref().map_or(rule.header, |identity| identity.header);
        return Some((header, None));
    }

    let identity = rule.identity.as_ref()?;
    Some((identity.header, attribute_paths(identity)))
}

/// Returns the `attributes` of an `identity` or `endpoint` block.
fn attribute_paths(block: &Identity) -> Option<Vec<Box<str>>> {
    let attributes = &block.attributes.as_ref()?.value;
    Some(attributes.iter().map(|path| path.value.as_ref().into()).collect())
}

fn steps_of(path: &Path) -> SpannedName {
    SpannedName { name: path.steps.as_str().into(), span: path.span }
}

/// Checks whether an emission refers to an owner other than `rf`, which may be the dialect itself.
fn may_name_own_dialect(emission: &Emission) -> bool {
    [&emission.symbol, &emission.to]
        .into_iter()
        .filter_map(|field| field.as_ref()?.value.symbol.as_ref()?.owner.as_ref())
        .any(|owner| owner.text != builtins::OWNER)
}

/// Checks for a condition such as `source.a == 1 && source.a == 2`.
fn is_contradictory(expr: &Expr) -> bool {
    // The first test is only a shortcut.
    !condition::is_independent(expr)
        && verdict(expr).is_some_and(|(_, verdict)| verdict.never_holds())
}
