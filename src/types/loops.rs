//! Inference of `for` expressions and directives.

use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::scope::Certainty;
use super::unify::{common, is_same};
use super::value::{Collection, Field, Type};
use crate::messages::{invalid_index, wrong_type};
use hcl_edit::expr::{Expression, ForExpr};
use std::collections::BTreeMap;

/// Results of the body of a loop.
pub(super) struct Iterations<T> {
    pub(super) results: Vec<T>,
    /// Whether there is one result for each element, instead of one for an arbitrary element.
    pub(super) is_exact: bool,
    /// Marks of the collection.
    pub(super) marks: Marks,
}

/// The variables that a loop defines: `for key, value in …`.
#[derive(Clone, Copy)]
pub(super) struct LoopVariables<'a> {
    pub(super) key: Option<&'a str>,
    pub(super) value: &'a str,
}

/// Result of one iteration of a `for` expression.
struct Entry {
    /// The condition after `if`, or `true` if there is none.
    filter: Type,
    /// The key before `=>`, or `null` if the expression builds a tuple.
    key: Type,
    value: Type,
}

/// Returns the type of a `for` expression whose exact entries are unknown, as with an unknown filter.
fn collection_of_entries(expr: &ForExpr, entries: &[Entry]) -> Type {
    let mut element = common(entries.iter().map(|entry| &entry.value));
    if !entries.is_empty() && entries.iter().all(|entry| entry.value.is_word()) {
        element = Type::word().marked(element.marks());
    }

    let sequence = |of| Type::collection(Collection::Sequence, of);
    match expr.key_expr {
        Some(_) if expr.grouping => Type::collection(Collection::Mapping, sequence(element)),
        Some(_) => Type::collection(Collection::Mapping, element),
        None => sequence(element),
    }
}

/// Checks whether an unknown value is one instance of a resource or a data source, or a similar object.
fn is_single_resource(value: &Type) -> bool {
    // The objects in a data file may differ in their attributes.
    if value.is_present() || !value.is_keyed() || value.marks().has(Marks::FROM_FILE) {
        return false;
    }
    value.marks().has(Marks::CREATED)
        || value.field("id").is_some_and(|id| is_same(id, &Type::STRING))
}

impl<'a> Inference<'a> {
    /// Runs `body` with `variables` set to the keys and values of `collection`, and reports a `collection`
    /// that cannot be iterated. Returns `None` if the loop fails or is too expensive.
    pub(super) fn iterate<T>(
        &mut self,
        variables: LoopVariables<'a>,
        collection: &'a Expression,
        mut body: impl FnMut(&mut Self) -> T,
    ) -> Option<Iterations<T>> {
        let value = self.infer_expression(collection);
        let is_invalid = value.is_null() || value.is_primitive();
        if is_invalid {
            let span = self.span(collection);
            let reason = value.instead_of("a collection");
            self.fail(Certainty::of(&value), wrong_type::in_expression(span, &"`for`", &reason));
        }

        // The elements of a secret must not appear in messages.
        let marks = value.marks();
        let has_usable_elements = value.is_present() && !marks.has(Marks::CONFIDENTIAL);
        let length = if has_usable_elements { value.length() } else { None };
        if self.fuel > 0 && matches!(length, Some(1..)) {
            return self.iterate_known_elements(variables, &value, body);
        }

        // Otherwise the body is checked once, for an arbitrary element. It never runs for an empty
        // collection, and a guard may exist to make the collection empty.
        let is_empty = length == Some(0);
        let reach = if is_empty {
            Reach::Guarded
        } else if marks.has(Marks::GUARD) {
            Reach::AfterTest
        } else {
            Reach::Sometimes
        };

        let start = self.problems.len();
        let result = self.with_reach(reach, |this| {
            this.run_iteration(variables, &value, value.key(), value.element(), &mut body)
        });
        if self.problems.len() == start && is_single_resource(&value) {
            self.with_reach(reach, |this| this.visit_id(variables, &value, body));
        }
        if is_invalid {
            return None;
        }

        let results = if is_empty { Vec::new() } else { vec![result] };
        Some(Iterations { results, is_exact: is_empty, marks })
    }

    /// Runs `body` for the `id` of a resource. A loop that is meant for its instances fails there, since it
    /// visits the attributes instead.
    fn visit_id<T>(
        &mut self,
        variables: LoopVariables<'a>,
        resource: &Type,
        body: impl FnOnce(&mut Self) -> T,
    ) {
        let start = self.problems.len();
        self.run_iteration(variables, resource, Type::string("id"), Type::STRING, body);

        for problem in &mut self.problems[start..] {
            problem.diagnostic.text_mut().fix = None;
            problem.diagnostic.text_mut().help =
                Some("the loop visits the attributes of a single object".into());
        }
    }

    /// Runs `body` for each known element of `collection`. Returns `None` if it fails or uses up the fuel.
    fn iterate_known_elements<T>(
        &mut self,
        variables: LoopVariables<'a>,
        collection: &Type,
        mut body: impl FnMut(&mut Self) -> T,
    ) -> Option<Iterations<T>> {
        let start = self.problems.len();
        let mut results = Vec::new();
        for (at, item) in collection.parts().enumerate() {
            let key = match collection.fields() {
                Some(fields) => Type::string(fields[at].name.clone()),
                None if collection.kind() == Some(Collection::Set) => item.clone(),
                None => Type::count(at),
            };
            results.push(self.run_iteration(variables, collection, key, item.clone(), &mut body));

            // Stopping at the first problem avoids reporting it again for each element.
            if self.problems.len() > start || self.fuel == 0 {
                return None;
            }
        }
        Some(Iterations { results, is_exact: true, marks: collection.marks() })
    }

    /// Runs `body` with `variables` set to one `key` and `item` of `collection`.
    fn run_iteration<T>(
        &mut self,
        variables: LoopVariables<'a>,
        collection: &Type,
        key: Type,
        item: Type,
        body: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let outer_count = self.bound.len();
        let inherited = collection.marks() & Marks::INHERITED;
        if let Some(name) = variables.key {
            self.bound.push((name, key.marked(inherited).due_to(collection.cause)));
        }
        self.bound.push((variables.value, item.marked(inherited).due_to(collection.cause)));

        let result = body(self);
        self.bound.truncate(outer_count);
        result
    }

    pub(super) fn infer_for_expression(&mut self, expr: &'a ForExpr) -> Type {
        let intro = &expr.intro;
        let variables = LoopVariables {
            key: intro.key_var.as_ref().map(|name| name.as_str()),
            value: intro.value_var.as_str(),
        };
        let iterations =
            self.iterate(variables, &intro.collection_expr, |this| this.infer_entry(expr));
        let Some(Iterations { results: mut entries, is_exact, mut marks }) = iterations else {
            return Type::UNKNOWN;
        };

        // Filters and keys decide which elements the result has, so it gets these marks from them.
        let passed_on = Marks::DEFERRED | Marks::GUARD | Marks::LATE;
        for entry in &entries {
            marks = marks | ((entry.filter.marks() | entry.key.marks()) & passed_on);
        }

        entries.retain(|entry| entry.filter.as_bool() != Some(false));
        // A witness has one element, whose key does not matter.
        if let [only] = &entries[..]
            && is_exact
            && only.filter.is_constant()
            && !only.key.is_constant()
            && !expr.grouping
            && self.scope.witness().is_some_and(<[_]>::is_empty)
        {
            return Type::object([Field::new(super::partial::UNKNOWN_TEXT, only.value.clone())])
                .marked(marks);
        }

        let is_known = |entry: &Entry| entry.filter.is_constant() && entry.key.is_constant();
        if !is_exact || !entries.iter().all(is_known) {
            return collection_of_entries(expr, &entries).not_null().marked(marks);
        }

        match &expr.key_expr {
            Some(key_expr) => self.object_of_entries(expr, key_expr, &entries, marks),
            None => Type::tuple(entries.into_iter().map(|entry| entry.value)).marked(marks),
        }
    }

    /// Infers the filter, the key and the value of a `for` expression for one iteration.
    fn infer_entry(&mut self, expr: &'a ForExpr) -> Entry {
        let filter = match &expr.cond {
            Some(filter) => self.infer_condition(&filter.expr),
            None => Type::bool(true),
        };

        self.with_reach(Reach::under(&filter, true), |this| {
            let key = match &expr.key_expr {
                Some(key) => this.infer_and_convert(
                    key,
                    &Type::STRING,
                    &"an object key",
                    Certainty::Evaluated,
                ),
                None => Type::NULL,
            };
            Entry { filter, key, value: this.infer_expression(&expr.value_expr) }
        })
    }

    /// Builds an object from entries with constant keys. A repeated key is reported, unless the
    /// expression groups its values with `...`.
    fn object_of_entries(
        &mut self,
        expr: &ForExpr,
        key_expr: &Expression,
        entries: &[Entry],
        mut marks: Marks,
    ) -> Type {
        let mut groups: BTreeMap<&str, Vec<Type>> = BTreeMap::new();
        for Entry { key, value, .. } in entries {
            marks = marks | key.marks();

            let name = key.as_str().unwrap_or_default();
            let group = groups.entry(name).or_default();
            if !group.is_empty() && !expr.grouping {
                let visible_name = if marks.has(Marks::SECRET) { None } else { Some(name) };
                let diagnostic = invalid_index::duplicate_key(self.span(key_expr), visible_name);
                return self.fail(Certainty::of_marks(marks), diagnostic);
            }
            group.push(value.clone());
        }

        let field = |(name, mut group): (&str, Vec<Type>)| {
            Field::new(name, if expr.grouping { Type::tuple(group) } else { group.swap_remove(0) })
        };
        Type::object(groups.into_iter().map(field)).marked(marks)
    }
}
