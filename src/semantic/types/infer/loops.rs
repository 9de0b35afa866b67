//! Inference of `for` expressions.
//!
//! Each iteration results in one [`LoopEntry`]. If all filters and keys are known, the entries become a tuple or an
//! object. Otherwise only the type of the elements is known:
//!
//! ```hcl
//! [for port in [80, 443] : port if port > 80] # [443]
//! [for port in [80, 443] : port if var.on]    # a sequence of numbers
//! ```

use super::Inference;
use super::iteration::{IterationVariables, Iterations};
use super::problems::Reachability;
use crate::messages::invalid_index;
use crate::semantic::types::scope::{Certainty, Witness};
use crate::semantic::types::unify::common;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::partial::UNKNOWN_TEXT;
use crate::semantic::types::value::{CollectionKind, ObjectField, Type};
use hcl_edit::expr::{Expression, ForExpr};
use std::collections::BTreeMap;

/// Result of one iteration of a `for` expression.
struct LoopEntry {
    /// The condition after `if`, or `true` if there is none.
    filter: Type,
    /// The key before `=>`, or `null` if the expression builds a tuple.
    key: Type,
    value: Type,
}

impl<'a> Inference<'a> {
    /// Infers `[for x in xs : value if filter]` or `{ for x in xs : key => value if filter }`.
    pub(super) fn infer_for_expression(&mut self, expr: &'a ForExpr) -> Type {
        let intro = &expr.intro;
        let variables = IterationVariables::new(intro.key_var.as_ref(), &intro.value_var);
        let iterations =
            self.iterate(variables, &intro.collection_expr, |this| this.infer_entry(expr));
        let Some(Iterations { results: mut entries, is_exact, mut marks }) = iterations else {
            return Type::UNKNOWN;
        };

        // Filters and keys decide which elements the result has, so it gets these marks from them.
        let passed_on = Marks::DEFERRED | Marks::GUARD | Marks::LATE;
        for entry in &entries {
            marks |= (entry.filter.marks() | entry.key.marks()) & passed_on;
        }

        entries.retain(|entry| entry.filter.as_bool() != Some(false));

        if is_exact
            && let [entry] = &entries[..]
            && self.is_only_entry_of_witness(expr, entry)
        {
            return Type::object([ObjectField::new(UNKNOWN_TEXT, entry.value.clone())])
                .marked(marks);
        }

        let is_known = |entry: &LoopEntry| entry.filter.is_constant() && entry.key.is_constant();
        if !is_exact || !entries.iter().all(is_known) {
            return collection_of_entries(expr, &entries).not_null().marked(marks);
        }

        match &expr.key_expr {
            Some(key_expr) => self.object_of_entries(expr, key_expr, &entries, marks),
            None => Type::tuple(entries.into_iter().map(|entry| entry.value)).marked(marks),
        }
    }

    /// Checks whether the only entry of a loop keeps its value although its key is unknown.
    ///
    /// A [`Witness`] is a set of inputs that is made up to reach some code. It gives a
    /// collection one element, whose key does not matter in `{ for disk in var.disks : disk.name => disk }`.
    fn is_only_entry_of_witness(&self, expr: &ForExpr, entry: &LoopEntry) -> bool {
        let has_only_unknown_key = entry.filter.is_constant() && !entry.key.is_constant();
        if !has_only_unknown_key || expr.grouping {
            return false;
        }

        // A witness that also assumes the values of conditions gets no such exception.
        matches!(self.scope.witness(), Witness::Inputs)
    }

    /// Infers the filter, the key and the value of a `for` expression for one iteration.
    fn infer_entry(&mut self, expr: &'a ForExpr) -> LoopEntry {
        let filter = match &expr.cond {
            Some(filter) => self.infer_condition(&filter.expr),
            None => Type::bool(true),
        };

        self.with_reach(Reachability::if_true(&filter), |this| {
            let key = match &expr.key_expr {
                Some(key) => this.infer_and_convert(
                    key,
                    &Type::STRING,
                    "{}",
                    &"an object key",
                    Certainty::Evaluated,
                ),
                None => Type::NULL,
            };
            LoopEntry { filter, key, value: this.infer_expression(&expr.value_expr) }
        })
    }

    /// Builds an object from entries with constant keys. A repeated key is reported, unless the
    /// expression groups its values with `...`.
    fn object_of_entries(
        &mut self,
        expr: &ForExpr,
        key_expr: &Expression,
        entries: &[LoopEntry],
        mut marks: Marks,
    ) -> Type {
        let mut groups: BTreeMap<&str, Vec<Type>> = BTreeMap::new();
        for LoopEntry { key, value, .. } in entries {
            marks |= key.marks();

            let name = key.as_str().unwrap_or_default();
            let group = groups.entry(name).or_default();
            if !group.is_empty() && !expr.grouping {
                let visible_name = if marks.intersects(Marks::SECRET) { None } else { Some(name) };
                let diagnostic = invalid_index::duplicate_key(self.span(key_expr), visible_name);
                return self.fail(Certainty::of_marks(marks), diagnostic);
            }
            group.push(value.clone());
        }

        let fields = groups.into_iter().map(|(name, mut group)| {
            let value = if expr.grouping { Type::tuple(group) } else { group.swap_remove(0) };
            ObjectField::new(name, value)
        });
        Type::object(fields).marked(marks)
    }
}

/// Returns the type of a `for` expression whose exact entries are unknown, as with an unknown filter.
fn collection_of_entries(expr: &ForExpr, entries: &[LoopEntry]) -> Type {
    let mut element = common(entries.iter().map(|entry| &entry.value));
    if !entries.is_empty() && entries.iter().all(|entry| entry.value.is_word()) {
        element = Type::word().marked(element.marks());
    }

    if expr.key_expr.is_none() {
        return Type::collection(CollectionKind::Sequence, element);
    }
    // `{ for x in xs : x.key => x... }` has a sequence for each key.
    if expr.grouping {
        element = Type::collection(CollectionKind::Sequence, element);
    }
    Type::collection(CollectionKind::Mapping, element)
}
