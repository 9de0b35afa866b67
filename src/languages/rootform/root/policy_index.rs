//! Index of a policy: what the checks against the dialects need.

use super::count_tests::CountTests;
use super::{CountSubject, CountTest, Key, SpannedName, SymbolId};
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::{ParsedExpr, parse_native};
use crate::languages::rootform::model::{Field, Policy, Target};
use crate::languages::rootform::typing::Static;
use crate::semantic::condition::{constant, spelling};
use crate::span::Span;
use crate::syntax::lexer::lex;
use smallvec::SmallVec;
use std::ops::Range;

/// The name of a policy, and the references in its target and its assertion.
#[derive(Clone, Default, Debug)]
pub(crate) struct PolicyIndex {
    /// The name, if it is valid.
    pub(crate) name: Option<SpannedName>,
    pub(crate) header: Span,
    /// `concept` in the target, if it is valid.
    pub(crate) concept: Option<Key>,
    /// The valid items of `rules` in the target.
    pub(crate) rules: Vec<Key>,
    /// Span of the name `rules`, if all items of `rules` and `dialects` are valid.
    pub(crate) rules_span: Option<Span>,
    /// `dialects` in the target.
    pub(crate) dialects: Option<Vec<SpannedName>>,
    /// Whether all filters of the target were understood.
    pub(crate) has_valid_target: bool,
    /// The arguments of all queries in the assertion.
    pub(crate) query_arguments: Vec<Key>,
    /// Empty if the policy has errors.
    pub(crate) queries: Vec<QueryIndex>,
    /// The [`spelling`] of the assertion, unless the policy has errors.
    pub(crate) assertion: Option<String>,
    /// Span of the value of `assert`.
    pub(crate) assertion_span: Span,
    /// Empty if the policy has errors.
    pub(crate) count_tests: CountTests,
}

/// The filters of a target, with sorted lists.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct TargetId<'a> {
    concept: Option<SymbolId<'a>>,
    rules: SmallVec<[SymbolId<'a>; 2]>,
    dialects: SmallVec<[&'a str; 2]>,
}

/// A query such as `contexts(rf.context.network, aws.concept.vpc)`.
#[derive(Clone, Debug)]
pub(crate) struct QueryIndex {
    pub(super) span: Span,
    /// A range of [`PolicyIndex::query_arguments`].
    pub(super) arguments: Range<usize>,
}

impl PolicyIndex {
    pub(super) fn of(policy: &Policy) -> Self {
        let name = policy.name.as_ref().map(SpannedName::of);
        let mut index = Self { name, header: policy.header, ..Self::default() };

        if let Some(target) = &policy.target {
            index.add_target(target);
        }

        let Some(Field { value: (parsed, assertion), .. }) = &policy.assertion else {
            return index;
        };
        index.assertion_span = parsed.expr.span;
        for query in &assertion.queries {
            let start = index.query_arguments.len();
            index.query_arguments.extend(query.symbols.iter().map(Key::of));

            if index.has_valid_target && assertion.fits {
                let arguments = start..index.query_arguments.len();
                index.queries.push(QueryIndex { span: query.span, arguments });
            }
        }

        if index.has_valid_target && assertion.fits {
            index.assertion = spelling(&parsed.expr);
            index.count_tests = CountTests::of(&parsed.expr, &index.queries);
        }
        index
    }

    /// Returns a value that is equal for policies with the same target, unless the target is invalid.
    pub(super) fn target_id(&self) -> Option<TargetId<'_>> {
        if !self.has_valid_target || self.selectors().is_empty() {
            return None;
        }

        let mut target = TargetId {
            concept: self.concept.as_ref().map(Key::id),
            rules: self.rules.iter().map(Key::id).collect(),
            dialects: self.dialects.iter().flatten().map(|dialect| &*dialect.name).collect(),
        };
        target.rules.sort_unstable();
        target.dialects.sort_unstable();
        Some(target)
    }

    /// Returns what one of its tests counts.
    pub(crate) fn subject_of(&self, test: &CountTest) -> CountSubject<'_> {
        let query_id = |query: usize| {
            let arguments = self.arguments_of(query);
            [0, 1].map(|position| arguments.get(position).map(Key::id))
        };
        CountSubject {
            query: query_id(test.query),
            compared_with: test.compared_with.map(query_id),
        }
    }

    /// Returns the arguments of the query at an index into [`Self::queries`].
    pub(super) fn arguments_of(&self, query: usize) -> &[Key] {
        &self.query_arguments[self.queries[query].arguments.clone()]
    }

    /// Returns the references in the target and in the assertion.
    pub(super) fn references(&self) -> impl Iterator<Item = &Key> {
        self.concept.iter().chain(&self.rules).chain(&self.query_arguments)
    }

    /// Returns the names of the dialects in the references and in `dialects`. A name can be repeated.
    pub(super) fn named_dialects(&self) -> impl Iterator<Item = &str> {
        let owners = self.references().filter_map(Key::owner);
        let listed = self.dialects.iter().flatten().map(|dialect| &*dialect.name);
        owners.chain(listed).filter(|name| *name != builtins::OWNER)
    }

    /// Checks whether `dialects` lets rules of the dialect `owner` through.
    pub(crate) fn allows(&self, owner: &str) -> bool {
        let Some(dialects) = &self.dialects else { return true };
        dialects.iter().any(|dialect| *dialect.name == *owner)
    }

    /// Checks whether the target only has a built-in concept, which rules of any dialect can have.
    pub(super) fn targets_built_in_concept(&self) -> bool {
        self.rules.is_empty() && self.concept.as_ref().and_then(Key::owner) == Some(builtins::OWNER)
    }

    /// Checks whether it applies to dialects that it does not name.
    pub(super) fn targets_any_dialect(&self) -> bool {
        self.targets_built_in_concept() && self.dialects.is_none()
    }

    /// Checks whether it has a query for dialects that it does not name.
    pub(super) fn queries_any_dialect(&self) -> bool {
        self.targets_any_dialect() && !self.queries.is_empty()
    }

    /// Checks whether the assertion has the same result whatever its queries find.
    pub(super) fn is_constant(&self) -> bool {
        self.parsed_assertion().is_some_and(|assertion| constant(&assertion.expr).is_some())
    }

    /// Parses [`Self::assertion`]. The spans in the result don't refer to the file.
    pub(crate) fn parsed_assertion(&self) -> Option<ParsedExpr<'_>> {
        let source = self.assertion.as_deref()?;
        Some(parse_native(source, &lex(source)))
    }

    /// Returns the rules that the target lists, or else its concept.
    pub(super) fn selectors(&self) -> &[Key] {
        if self.rules.is_empty() { self.concept.as_slice() } else { &self.rules }
    }

    fn add_target(&mut self, target: &Target) {
        self.concept = target.concept.as_ref().and_then(|field| Key::of_reference(&field.value));

        if let Some(rules) = &target.rules {
            self.rules = rules.value.iter().filter_map(Key::of_reference).collect();
            if self.rules.len() == rules.value.len() && !target.unread {
                self.rules_span = Some(rules.name);
            }
        }

        if let Some(dialects) = &target.dialects {
            let name_of =
                |item: &Static| SpannedName { name: (*item.value).into(), span: item.span };
            self.dialects = Some(dialects.value.iter().map(name_of).collect());
        }

        let has_invalid_concept = target.concept.is_some() && self.concept.is_none();
        let has_invalid_rules = target.rules.is_some() && self.rules_span.is_none();
        self.has_valid_target = !target.unread && !has_invalid_concept && !has_invalid_rules;
    }
}
