//! Runs the body of a `for` expression or directive for the elements of its collection.
//!
//! If the elements are known, the body runs for each of them. Otherwise it runs once, for an arbitrary element.
//!
//! ```hcl
//! [for port in [80, 443] : port + 1] # runs with 80 and with 443
//! [for port in var.ports : port + 1] # runs with an unknown element of `var.ports`
//! ```

use super::Inference;
use super::problems::Reachability;
use crate::diagnostic::facts::InstanceKey;
use crate::messages::wrong_type;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::unify::is_same;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use hcl_edit::expr::Expression;
use hcl_edit::{Decorated, Ident};

/// Results of the body of a loop.
pub(super) struct Iterations<T> {
    pub(super) results: Vec<T>,
    /// Whether there is one result for each element, instead of one result for an arbitrary element.
    pub(super) is_exact: bool,
    /// Marks of the collection.
    pub(super) marks: Marks,
}

/// The variables that a loop defines: `for key, value in …`.
#[derive(Clone, Copy)]
pub(super) struct IterationVariables<'a> {
    key: Option<&'a str>,
    value: &'a str,
}

impl<'a> IterationVariables<'a> {
    pub(super) fn new(key: Option<&'a Decorated<Ident>>, value: &'a Ident) -> Self {
        Self { key: key.map(|name| name.as_str()), value: value.as_str() }
    }
}

impl<'a> Inference<'a> {
    /// Runs `body` with `variables` set to the keys and values of the collection `expr`, and reports a value that
    /// cannot be iterated. Returns `None` if the loop fails or is too expensive.
    pub(super) fn iterate<T>(
        &mut self,
        variables: IterationVariables<'a>,
        expr: &'a Expression,
        body: impl FnMut(&mut Self) -> T,
    ) -> Option<Iterations<T>> {
        let collection = self.infer_expression(expr);

        if collection.is_null() || collection.is_primitive() {
            let reason = collection.instead_of("a collection");
            let diagnostic = wrong_type::mismatch_in_expression(self.span(expr), &"`for`", &reason);
            let start = self.problems.len();
            self.fail(Certainty::of(&collection), diagnostic);
            self.add_remedy(start, "for", &[(expr, &collection)]);

            // The body is only visited for the problems that it has of its own.
            self.iterate_arbitrary_element(variables, &collection, body);
            return None;
        }

        if self.work.has_fuel() && matches!(visible_length(&collection), Some(1..)) {
            return self.iterate_known_elements(variables, &collection, body);
        }
        Some(self.iterate_arbitrary_element(variables, &collection, body))
    }

    /// Runs `body` for each known element of `collection`. Returns `None` if it fails or uses up the fuel.
    fn iterate_known_elements<T>(
        &mut self,
        variables: IterationVariables<'a>,
        collection: &Type,
        mut body: impl FnMut(&mut Self) -> T,
    ) -> Option<Iterations<T>> {
        let start = self.problems.len();
        let mut results = Vec::new();
        let mut elements = collection.keyed_parts().enumerate();
        while let Some((position, (key, item))) = elements.next() {
            results.push(self.run_iteration(variables, collection, key, item.clone(), &mut body));

            if self.problems.len() > start {
                self.attribute_failures(start, element_key(collection, position));
                self.add_further_failures(start, elements, |this, (position, (key, item))| {
                    this.run_iteration(variables, collection, key, item.clone(), &mut body);
                    element_key(collection, position)
                });
                return None;
            }
            if !self.work.has_fuel() {
                return None;
            }
        }
        Some(Iterations { results, is_exact: true, marks: collection.marks() })
    }

    /// Records that the failures from index `start` on are those of the element with this `key`.
    fn attribute_failures(&mut self, start: usize, key: InstanceKey) {
        let path = [key];
        for problem in self.problems[start..].iter_mut().filter(|it| !it.is_reported_in_try) {
            problem.diagnostic.nest_in_instance(&path);
        }
    }

    /// Runs the remaining `elements` of a loop that has had problems from index `start` on. The loop is only reported
    /// once, so those that fail too are added to the first failure.
    #[cold]
    fn add_further_failures<E>(
        &mut self,
        start: usize,
        elements: impl Iterator<Item = E>,
        mut run: impl FnMut(&mut Self, E) -> InstanceKey,
    ) {
        let end = self.problems.len();
        let Some(first) = (start..end).find(|&index| !self.problems[index].is_reported_in_try)
        else {
            return;
        };

        for element in elements {
            // Nobody sees the failures in `try` or `can`.
            if self.is_guarded || !self.work.has_fuel() {
                return;
            }

            let key = run(self, element);
            self.attribute_failures(end, key);
            for problem in self.problems.split_off(end) {
                self.problems[first].diagnostic.add_failing_instances(&problem.diagnostic);
            }
        }
    }

    /// Runs `body` once, for an arbitrary element of `collection`.
    fn iterate_arbitrary_element<T>(
        &mut self,
        variables: IterationVariables<'a>,
        collection: &Type,
        mut body: impl FnMut(&mut Self) -> T,
    ) -> Iterations<T> {
        let marks = collection.marks();
        let is_empty = visible_length(collection) == Some(0);

        let reach = reach_of_body(collection);

        let start = self.problems.len();
        let result = self.with_reach(reach, |this| {
            this.run_iteration(
                variables,
                collection,
                collection.key(),
                collection.element(),
                &mut body,
            )
        });

        // The attributes of a resource have no common type, so an arbitrary element cannot make the body fail.
        if self.problems.len() == start && is_single_resource(collection) {
            self.with_reach(reach, |this| this.check_body_with_id(variables, collection, body));
        }

        // The results for an empty collection are known exactly: there are none.
        let results = if is_empty { Vec::new() } else { vec![result] };
        Iterations { results, is_exact: is_empty, marks }
    }

    /// Runs `body` for the `id` of a resource. A loop that is meant for its instances fails there, since it
    /// visits the attributes instead:
    ///
    /// ```hcl
    /// ids = [for instance in aws_instance.web : instance.id] # `web` has neither `count` nor `for_each`
    /// ```
    fn check_body_with_id<T>(
        &mut self,
        variables: IterationVariables<'a>,
        resource: &Type,
        body: impl FnOnce(&mut Self) -> T,
    ) {
        let start = self.problems.len();
        self.run_iteration(variables, resource, Type::string("id"), Type::STRING, body);

        for problem in &mut self.problems[start..] {
            let text = &mut problem.diagnostic;
            text.fix = None;
            text.help = Some("the loop visits the attributes of a single object".into());
        }
    }

    /// Runs `body` with `variables` set to one `key` and `item` of `collection`.
    pub(super) fn run_iteration<T>(
        &mut self,
        variables: IterationVariables<'a>,
        collection: &Type,
        key: Type,
        item: Type,
        body: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let outer_count = self.loop_variables.len();
        let inherited = collection.marks() & Marks::INHERITED;
        if let Some(name) = variables.key {
            self.loop_variables.push((name, key.marked(inherited).due_to(collection.cause)));
        }
        self.loop_variables
            .push((variables.value, item.marked(inherited).due_to(collection.cause)));

        let result = body(self);
        self.loop_variables.truncate(outer_count);
        result
    }
}

/// Returns what identifies the element of a loop at a `position`. Only a map has names, since the keys of a set are its
/// values.
pub(super) fn element_key(collection: &Type, position: usize) -> InstanceKey {
    match collection.fields() {
        Some(fields) => {
            Type::string(fields[position].name.clone()).marked(collection.marks()).as_key(position)
        }
        None => InstanceKey::Unnamed(position),
    }
}

/// Returns whether the tool runs the body of a loop whose elements are not visited one by one.
fn reach_of_body(collection: &Type) -> Reachability {
    if visible_length(collection) == Some(0) {
        return Reachability::Guarded;
    }

    // A test may exist to make the collection empty, as in `can(var.a.b) ? [1] : []`.
    if collection.marks().intersects(Marks::GUARD) {
        return Reachability::AfterTest;
    }
    Reachability::Sometimes
}

/// Returns the length of a collection whose elements a loop can visit one by one.
pub(super) fn visible_length(collection: &Type) -> Option<usize> {
    // The elements of a secret must not appear in messages.
    if !collection.is_present() || collection.marks().intersects(Marks::CONFIDENTIAL) {
        return None;
    }
    collection.length()
}

/// Checks whether an unknown value is one instance of a resource or a data source, or a similar object.
fn is_single_resource(value: &Type) -> bool {
    // The objects in a data file may differ in their attributes.
    if value.is_present() || !value.is_keyed() || value.marks().intersects(Marks::FROM_FILE) {
        return false;
    }
    value.marks().intersects(Marks::CREATED)
        || value.field("id").is_some_and(|id| is_same(id, &Type::STRING))
}
