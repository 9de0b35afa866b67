//! Follows a value through the parts of an expression.

use super::{Instance, Origin, Selected, Value, Wanted};
use crate::db::Files;
use crate::syntax::document::Node;
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::model::Declaration;
use hcl_edit::expr::{Expression, FuncCall};
use std::path::PathBuf;

/// The functions whose results only consist of their arguments, or of the elements of these.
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

/// Maximum number of definitions that are entered for one value, and of those that are entered at a time.
pub(super) const MAX_DEFINITIONS: usize = 2000;
const MAX_DEPTH: usize = 24;

pub(super) struct Search<'f> {
    pub(super) files: Files<'f>,
    pub(super) found: Vec<Origin>,
    pub(super) entered: usize,
    depth: usize,
}

impl<'f> Search<'f> {
    pub(super) const fn new(files: Files<'f>) -> Self {
        Self { files, found: Vec::new(), entered: 0, depth: 0 }
    }

    pub(super) fn enter(&mut self, module: Instance<'_>, attribute: Node<'_>, wanted: &Wanted) {
        self.entered += 1;
        let is_in_reach =
            self.entered <= MAX_DEFINITIONS && self.depth < MAX_DEPTH && !attribute.is_json();
        let Some(tree) = attribute.tree().filter(|_| is_in_reach) else {
            return self.found.push(Origin::Other);
        };

        self.depth += 1;
        self.follow(Value { module, attribute, tree: &tree }, tree.expression(), wanted);
        self.depth -= 1;
    }

    /// Enters the argument `name` of a block.
    pub(super) fn enter_argument(
        &mut self,
        module: Instance<'_>,
        block: &Declaration,
        name: &str,
        wanted: &Wanted,
    ) {
        match module.sources.argument(block, name) {
            Some(argument) => self.enter(module, argument, wanted),
            None => self.found.push(Origin::Other),
        }
    }

    pub(super) fn follow(&mut self, value: Value<'_>, expression: &Expression, wanted: &Wanted) {
        match unwrapped(expression) {
            Expression::Null(_) if wanted.keeps_null && wanted.path.is_empty() => {
                self.found.push(Origin::Null);
            }
            Expression::Null(_) => {}
            Expression::Array(elements) => {
                elements
                    .iter()
                    .for_each(|element| self.follow(value, element, &wanted.in_element()));
            }
            object @ Expression::Object(entries) => {
                match keys(object).find(|key| key.name == wanted.name(0)) {
                    Some(key) => self.follow(value, key.value, &wanted.skipping(1)),
                    // It is a map, of which an index selects one element.
                    None => entries.iter().for_each(|(_, entry)| {
                        self.follow(value, entry.expr(), &wanted.in_element());
                    }),
                }
            }
            Expression::Conditional(choice) => {
                // In `a != null ? a : b`, the `null` of `a` does not get through.
                let is_guard =
                    value.attribute.text(value.tree.span_of(&choice.cond_expr)).contains("null");
                for branch in [&choice.true_expr, &choice.false_expr] {
                    let is_guarded = is_guard && !unwrapped(branch).is_null();
                    let wanted = if is_guarded { &wanted.without_null() } else { wanted };
                    self.follow(value, branch, wanted);
                }
            }
            Expression::ForExpr(each) => self.follow(value, &each.value_expr, &wanted.in_element()),
            Expression::FuncCall(call) if !call.name.is_namespaced() => {
                self.follow_call(value, call, wanted);
            }
            Expression::Traversal(traversal) => {
                self.follow(value, &traversal.expr, &wanted.after(value, &traversal.operators));
            }
            Expression::Variable(root) => {
                self.follow_reference(value, root, value.tree.span_of(root), wanted);
            }
            _ => self.found.push(Origin::Other),
        }
    }

    fn follow_all(&mut self, value: Value<'_>, expressions: &[&Expression], wanted: &Wanted) {
        for expression in expressions {
            self.follow(value, expression, wanted);
        }
    }

    fn follow_call(&mut self, value: Value<'_>, call: &FuncCall, wanted: &Wanted) {
        let arguments: Vec<&Expression> = call.args.iter().collect();
        match (call.name.name.as_str(), &arguments[..]) {
            ("try", _) => self.follow_all(value, &arguments, wanted),
            ("lookup", [map, key, defaults @ ..]) => {
                let mut in_map = wanted.clone();
                if let Some(name) = key.as_str() {
                    let (name, span) = (name.to_owned(), value.tree.span_of(*key));
                    // The span has quotes, so the name counts as one that cannot be changed.
                    let key =
                        Selected { name, file: PathBuf::new(), span, is_across_modules: true };
                    in_map.path.insert(0, key);
                }
                self.follow(value, map, &in_map);
                self.follow_all(value, defaults, wanted);
            }
            (name, _) if PASSING_FUNCTIONS.contains(&name) => {
                self.follow_all(value, &arguments, &wanted.in_element());
            }
            _ => self.found.push(Origin::Other),
        }
    }
}
