//! Follows a value through the parts of an expression.
//!
//! The search *enters* an attribute when a reference leads to it, and then *follows* the expressions in its value. The
//! *wanted* part is what the code selects from the result:
//!
//! ```hcl
//! owner = (var.on ? local.admins : local.users).id # follows both branches, and wants `id` of each
//! ```

use super::{EnteredModule, EnteredValue, ValueOrigin, WantedPart};
use crate::db::Files;
use crate::languages::terraform::model::Declaration;
use crate::syntax::document::Node;
use crate::syntax::parse::{builtin_name, keys, unwrapped};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Conditional, Expression, FuncCall};

/// The functions whose results only consist of their arguments, or of the elements of their arguments.
const PASSING_FUNCTIONS: [&str; 15] = [
    "coalesce",
    "coalescelist",
    "compact",
    "concat",
    "distinct",
    "element",
    "flatten",
    "merge",
    "one",
    "setunion",
    "sort",
    "tolist",
    "tomap",
    "toset",
    "values",
];

/// Maximum number of attributes that are entered for one value.
pub(super) const MAX_ATTRIBUTES: usize = 2000;

/// Maximum number of attributes in one chain of references.
const MAX_DEPTH: usize = 24;

/// The search for the origins of one value.
pub(super) struct OriginSearch<'f> {
    pub(super) files: Files<'f>,
    pub(super) origins: Vec<ValueOrigin>,
    /// Checks whether an origin answers the caller's question, which ends the search.
    is_answer: &'f dyn Fn(&ValueOrigin) -> bool,
    pub(super) has_answer: bool,
    /// The number of attributes that have been entered.
    pub(super) entered_count: usize,
    /// The number of attributes in the current chain of references.
    depth: usize,
}

impl<'f> OriginSearch<'f> {
    /// Creates a search for all origins.
    pub(super) fn new(files: Files<'f>) -> Self {
        Self::until(&|_| false, files)
    }

    /// Creates a search that ends with the first origin that `is_answer` accepts.
    pub(super) fn until(is_answer: &'f dyn Fn(&ValueOrigin) -> bool, files: Files<'f>) -> Self {
        let origins = Vec::new();
        Self { files, origins, is_answer, has_answer: false, entered_count: 0, depth: 0 }
    }

    pub(super) fn add(&mut self, origin: ValueOrigin) {
        if !self.has_answer {
            self.has_answer = (self.is_answer)(&origin);
            self.origins.push(origin);
        }
    }

    /// Follows the value of an attribute in a module.
    pub(super) fn enter(
        &mut self,
        module: EnteredModule<'_>,
        attribute: Node<'_>,
        wanted: &WantedPart,
    ) {
        self.entered_count += 1;

        let is_within_limits = self.entered_count <= MAX_ATTRIBUTES && self.depth < MAX_DEPTH;
        if is_within_limits
            && !attribute.is_json()
            && let Some(tree) = attribute.tree()
        {
            self.depth += 1;
            let value = EnteredValue { module, attribute, tree: &tree, may_be_in_loop: false };
            self.follow(value, tree.expression(), wanted);
            self.depth -= 1;
        } else {
            self.add(ValueOrigin::Other);
        }
    }

    /// Enters the argument `name` of a block.
    pub(super) fn enter_argument(
        &mut self,
        module: EnteredModule<'_>,
        block: &Declaration,
        name: &str,
        wanted: &WantedPart,
    ) {
        match module.sources.argument(block, name) {
            Some(argument) => self.enter(module, argument, wanted),
            None => self.add(ValueOrigin::Other),
        }
    }

    /// Adds the origins of the `wanted` part of an expression in a `value`.
    pub(super) fn follow(
        &mut self,
        value: EnteredValue<'_>,
        expression: &Expression,
        wanted: &WantedPart,
    ) {
        if self.has_answer {
            return;
        }

        match unwrapped(expression) {
            Expression::Null(_) => {
                if wanted.keeps_null && wanted.path.is_empty() {
                    self.add(ValueOrigin::Null);
                }
            }
            Expression::Array(elements) => self.follow_all(value, elements, &wanted.for_elements()),
            object @ Expression::Object(entries) => {
                if let Some(key) = keys(object).find(|key| key.name == wanted.name_at(0)) {
                    // `{ id = … }.id`
                    self.follow(value, key.value, &wanted.skip_names(1));
                } else {
                    // The object is a map, of which an index selects one element.
                    let elements = entries.iter().map(|(_, entry)| entry.expr());
                    self.follow_all(value, elements, &wanted.for_elements());
                }
            }
            Expression::Conditional(conditional) => {
                self.follow_conditional(value, conditional, wanted);
            }
            Expression::ForExpr(for_expr) => {
                let value = EnteredValue { may_be_in_loop: true, ..value };
                self.follow(value, &for_expr.value_expr, &wanted.for_elements());
            }
            Expression::FuncCall(call) => self.follow_call(value, call, wanted),
            Expression::Traversal(traversal) => {
                self.follow(
                    value,
                    &traversal.expr,
                    &wanted.with_steps(value, &traversal.operators),
                );
            }
            Expression::Variable(root) => {
                self.follow_reference(value, root, value.tree.span_of(root), wanted);
            }
            _ => self.add(ValueOrigin::Other),
        }
    }

    fn follow_all<'e>(
        &mut self,
        value: EnteredValue<'_>,
        expressions: impl IntoIterator<Item = &'e Expression>,
        wanted: &WantedPart,
    ) {
        for expression in expressions {
            self.follow(value, expression, wanted);
        }
    }

    fn follow_conditional(
        &mut self,
        value: EnteredValue<'_>,
        conditional: &Conditional,
        wanted: &WantedPart,
    ) {
        // In `a != null ? a : b`, the result is not `null` just because `a` is. But a branch that is the literal `null`
        // still makes the result `null`.
        let tests_for_null = contains_null(&conditional.cond_expr);

        for branch in [&conditional.true_expr, &conditional.false_expr] {
            if tests_for_null && !unwrapped(branch).is_null() {
                self.follow(value, branch, &wanted.without_null());
            } else {
                self.follow(value, branch, wanted);
            }
        }
    }

    fn follow_call(&mut self, value: EnteredValue<'_>, call: &FuncCall, wanted: &WantedPart) {
        match builtin_name(call) {
            // The result is one of the arguments, unchanged.
            Some("try") => self.follow_all(value, &call.args, wanted),
            Some("lookup") => self.follow_lookup(value, call, wanted),
            Some(name) if PASSING_FUNCTIONS.contains(&name) => {
                self.follow_all(value, &call.args, &wanted.for_elements());
            }
            _ => self.add(ValueOrigin::Other),
        }
    }

    /// Follows `lookup(map, "key", default)` like `map.key`, and then follows the default.
    fn follow_lookup(&mut self, value: EnteredValue<'_>, call: &FuncCall, wanted: &WantedPart) {
        let mut arguments = call.args.iter();
        let (Some(map), Some(key)) = (arguments.next(), arguments.next()) else {
            self.add(ValueOrigin::Other);
            return;
        };

        let wanted_in_map = match key.as_str() {
            Some(name) => wanted.with_key(value, name, value.tree.span_of(key)),
            // A computed key selects any element, like an index.
            None => wanted.clone(),
        };

        self.follow(value, map, &wanted_in_map);
        self.follow_all(value, arguments, wanted);
    }
}

/// Checks whether any part of an expression is the literal `null`.
fn contains_null(expression: &Expression) -> bool {
    let mut has_null = false;
    visit_parts(expression, &mut |part, _| has_null |= part.is_null());
    has_null
}
