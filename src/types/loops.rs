//! Inference of `for` expressions and directives.

use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::scope::Certainty;
use super::unify::common;
use super::value::{Collection, Field, Type};
use crate::messages::{invalid_index, wrong_type};
use hcl_edit::expr::{Expression, ForExpr};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Maximum number of known elements for which the body of a loop is evaluated separately.
const MAX_ITERATIONS: usize = 64;

/// Results of the body of a loop.
pub(super) struct Iterations<T> {
    results: Vec<T>,
    /// Whether there is one result for each element, instead of one for an arbitrary element.
    is_exact: bool,
    /// Marks of the collection.
    marks: Marks,
}

impl<'a> Inference<'a> {
    /// Runs `body` with the variables `names` set to the keys and values of `collection`. Returns
    /// `None` if the loop fails or is too expensive.
    pub(super) fn iterate<T>(
        &mut self,
        names: (Option<&'a str>, &'a str),
        collection: &'a Expression,
        mut body: impl FnMut(&mut Self) -> T,
    ) -> Option<Iterations<T>> {
        let value = self.expression(collection);
        let is_invalid = value.is_null() || value.is_primitive();
        if is_invalid {
            let span = self.span(collection);
            let reason = value.instead_of("a collection");
            self.fail(Certainty::of(&value), wrong_type::in_expression(span, &"`for`", &reason));
        }
        let marks = value.marks();
        let mut run = |this: &mut Self, key: Type, item: Type| {
            let outer = this.bound.len();
            let inherited = marks & Marks::INHERITED;
            this.bound.extend(names.0.map(|name| (name, key.marked(inherited))));
            this.bound.push((names.1, item.marked(inherited)));
            let result = body(this);
            this.bound.truncate(outer);
            result
        };
        // The elements of a secret must not appear in messages.
        let length =
            value.length().filter(|_| value.is_present() && !marks.has(Marks::CONFIDENTIAL));
        if self.fuel == 0 || !length.is_some_and(|length| (1..=MAX_ITERATIONS).contains(&length)) {
            let is_exact = length == Some(0);
            let is_guarded = is_exact || marks.has(Marks::GUARD);
            let reach = if is_guarded { Reach::Guarded } else { Reach::Sometimes };
            let result = self.within(reach, |this| run(this, value.key(), value.element()));
            let results = if is_exact { Vec::new() } else { vec![result] };
            return (!is_invalid).then_some(Iterations { results, is_exact, marks });
        }
        let start = self.problems.len();
        let mut results = Vec::new();
        for (at, item) in value.parts().enumerate() {
            let key = match value.fields() {
                Some(fields) => Type::string(Arc::clone(&fields[at].name)),
                None if value.kind() == Some(Collection::Set) => item.clone(),
                None => Type::count(at),
            };
            results.push(run(self, key, item.clone()));
            if self.problems.len() > start || self.fuel == 0 {
                return None;
            }
        }
        Some(Iterations { results, is_exact: true, marks })
    }

    pub(super) fn for_expression(&mut self, expr: &'a ForExpr) -> Type {
        let intro = &expr.intro;
        let names = (intro.key_var.as_ref().map(|name| name.as_str()), intro.value_var.as_str());
        let iterations = self.iterate(names, &intro.collection_expr, |this| {
            let filter =
                expr.cond.as_ref().map_or(Type::bool(true), |filter| this.condition(&filter.expr));
            this.within(Reach::under(&filter, true), |this| {
                let key = expr.key_expr.as_ref().map_or(Type::NULL, |key| {
                    this.converted(key, &Type::STRING, &"an object key", Certainty::Evaluated)
                });
                (filter, key, this.expression(&expr.value_expr))
            })
        });
        let Some(Iterations { mut results, mut is_exact, mut marks }) = iterations else {
            return Type::UNKNOWN;
        };
        for (filter, key, _) in &results {
            let passed_on = Marks::DEFERRED | Marks::GUARD | Marks::LATE;
            marks = marks | ((filter.marks() | key.marks()) & passed_on);
        }
        results.retain(|(filter, ..)| filter.as_bool() != Some(false));
        is_exact &=
            results.iter().all(|(filter, key, _)| filter.is_constant() && key.is_constant());
        if !is_exact {
            let element = common(results.iter().map(|(.., value)| value));
            let list = |of| Type::collection(Collection::Sequence, of);
            let whole = match expr.key_expr {
                Some(_) if expr.grouping => Type::collection(Collection::Mapping, list(element)),
                Some(_) => Type::collection(Collection::Mapping, element),
                None => list(element),
            };
            return whole.marked(marks);
        }
        let Some(key_expr) = &expr.key_expr else {
            return Type::tuple(results.into_iter().map(|(.., value)| value)).marked(marks);
        };
        let mut groups: BTreeMap<&str, Vec<Type>> = BTreeMap::new();
        for (_, key, value) in &results {
            marks = marks | key.marks();
            let name = key.as_str().unwrap_or_default();
            let group = groups.entry(name).or_default();
            if !group.is_empty() && !expr.grouping {
                let name = (!marks.has(Marks::SECRET)).then_some(name);
                let diagnostic = invalid_index::duplicate_key(self.span(key_expr), name);
                return self.fail(Certainty::of(&Type::UNKNOWN.marked(marks)), diagnostic);
            }
            group.push(value.clone());
        }
        let field = |(name, mut group): (&str, Vec<Type>)| {
            Field::new(name, if expr.grouping { Type::tuple(group) } else { group.swap_remove(0) })
        };
        Type::object(groups.into_iter().map(field)).marked(marks)
    }
}
