//! The names that code selects from values, such as `b` in `a.b`, `a["b"]` and `lookup(a, "b")`.
//!
//! They are read from the trees, so that spaces, comments, parentheses and unrelated strings do not count.
//!
//! The names that are selected in a row form a *chain*. `module.network["a"].subnets[index]` has the *root*
//! `module` and four *steps*, of which the last has no name. `index` is a chain of its own, without steps.

use super::document::{Document, ValueTree};
use super::parse::{is_call_of, unwrapped};
use super::visit::{Visit, visit_expr, visit_loop_body};
use crate::span::{Name, Span};
use crate::syntax::document::PlainText;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ForExpr, FuncCall, TraversalOperator};
use hcl_edit::template::ForDirective;

/// A value with all that is selected from it in a row, such as `a.b[0]["c"]`, or a name by itself.
#[derive(Default)]
pub(crate) struct SelectionChain {
    /// The name that it starts with. It is `None` for the variable of a loop, and for any other expression.
    pub(crate) root: Option<Name<'static>>,
    /// The selected names. A splat, or an index that is not a literal string, is `None`.
    pub(crate) steps: Vec<Option<Name<'static>>>,
}

impl SelectionChain {
    /// Returns its root if that is `name`.
    pub(crate) fn root_named(&self, name: &str) -> Option<&Name<'static>> {
        self.root.as_ref().filter(|root| root.text == name)
    }

    /// Returns the step with this index, if it selects a name.
    pub(crate) fn step(&self, index: usize) -> Option<&Name<'static>> {
        self.steps.get(index)?.as_ref()
    }

    /// Checks whether the step with this index selects `name`.
    pub(crate) fn has_step(&self, index: usize, name: &str) -> bool {
        self.step(index).is_some_and(|step| step.text == name)
    }

    /// Checks whether any step selects `name`.
    pub(crate) fn selects(&self, name: &str) -> bool {
        self.steps_after(name).next().is_some()
    }

    /// Returns the step that follows each selection of `name`. That step is `None` if any part of the value may
    /// be used, as in `a.name` and `a.name[key]`.
    pub(crate) fn steps_after(&self, name: &str) -> impl Iterator<Item = Option<&Name<'static>>> {
        (0..self.steps.len())
            .filter(move |&index| self.has_step(index, name))
            .map(|index| self.step(index + 1))
    }
}

/// The selections in some values of a document.
pub(crate) struct Selections {
    pub(crate) chains: Vec<SelectionChain>,
    /// Whether all of these values could be parsed.
    pub(crate) is_complete: bool,
}

impl Selections {
    /// Returns the selections in the values of `document` that may have `name` as a root or a step.
    pub(crate) fn with_name(document: Document<'_>, name: &str) -> Self {
        // This search only skips values that cannot have the name. A string can spell it with an escape.
        let may_have_name = |source: &str| source.contains(name) || source.contains("\\u");

        let mut chains = Vec::new();
        let is_complete = document
            .expressions(PlainText::None)
            .visit_trees(may_have_name, |tree| chains.extend(selections(tree)));
        Self { chains, is_complete }
    }

    /// Checks whether a selection passes `test`, or may do so in a value that cannot be parsed.
    pub(crate) fn may_have(&self, test: impl Fn(&SelectionChain) -> bool) -> bool {
        !self.is_complete || self.chains.iter().any(test)
    }
}

/// Returns the selections in a value.
pub(crate) fn selections(tree: &ValueTree<'_>) -> Vec<SelectionChain> {
    SelectionFinder::search(tree).chains
}

/// Returns the variables of all loops in a value.
pub(crate) fn loop_variables(tree: &ValueTree<'_>) -> Vec<String> {
    SelectionFinder::search(tree).all_loop_variables
}

/// Collects the selections and the loop variables of a value.
struct SelectionFinder<'a> {
    tree: &'a ValueTree<'a>,
    /// The variables of the loops around the current expression.
    variables_in_scope: Vec<String>,
    /// The variables of all loops, each added when its loop ends.
    all_loop_variables: Vec<String>,
    chains: Vec<SelectionChain>,
}

impl<'a> SelectionFinder<'a> {
    fn search(tree: &'a ValueTree<'a>) -> Self {
        let mut finder = Self {
            tree,
            variables_in_scope: Vec::new(),
            all_loop_variables: Vec::new(),
            chains: Vec::new(),
        };
        finder.visit_expr(tree.expression());
        finder
    }

    /// Returns `expression` as a chain, to which the caller can add steps. The chains in its other parts, such
    /// as indexes, are complete and are recorded.
    fn read_chain(&mut self, expression: &Expression) -> SelectionChain {
        match unwrapped(expression) {
            Expression::Variable(name) if self.is_loop_variable(name) => SelectionChain::default(),
            Expression::Variable(name) => SelectionChain {
                root: Some(owned_name(name, self.tree.span_of(name))),
                steps: Vec::new(),
            },
            Expression::Traversal(traversal) => {
                let mut chain = self.read_chain(&traversal.expr);
                for operator in &traversal.operators {
                    chain.steps.push(self.read_step(operator));
                }
                chain
            }
            Expression::FuncCall(call) if is_call_of(call, &["lookup"]) => self.read_lookup(call),
            other => {
                visit_expr(self, other);
                SelectionChain::default()
            }
        }
    }

    /// Reads `lookup(object, "key", default)` like `object["key"]`.
    fn read_lookup(&mut self, call: &FuncCall) -> SelectionChain {
        let mut arguments = call.args.iter();
        let Some(object) = arguments.next() else { return SelectionChain::default() };

        let mut chain = self.read_chain(object);
        if let Some(key) = arguments.next() {
            chain.steps.push(self.read_key(key));
        }
        for default in arguments {
            self.visit_expr(default);
        }
        chain
    }

    /// Returns the name that `.name` or `["name"]` selects.
    fn read_step(&mut self, operator: &TraversalOperator) -> Option<Name<'static>> {
        match operator {
            TraversalOperator::GetAttr(name) => Some(owned_name(name, self.tree.span_of(name))),
            TraversalOperator::Index(key) => self.read_key(key),
            _ => None,
        }
    }

    /// Returns a key that is a literal string, with the span inside of its quotes.
    fn read_key(&mut self, key: &Expression) -> Option<Name<'static>> {
        let Expression::String(name) = unwrapped(key) else {
            self.visit_expr(key);
            return None;
        };

        let quoted = name.span()?;
        Some(owned_name(name, self.tree.span_in_file(Span::new(quoted.start + 1, quoted.end - 1))))
    }

    fn is_loop_variable(&self, name: &str) -> bool {
        self.variables_in_scope.iter().any(|variable| variable == name)
    }

    /// Runs `visit_body` with the `variables` of a loop in scope.
    fn in_loop<'v>(
        &mut self,
        variables: impl Iterator<Item = &'v str>,
        visit_body: impl FnOnce(&mut Self),
    ) {
        let outer_count = self.variables_in_scope.len();
        self.variables_in_scope.extend(variables.map(str::to_owned));
        visit_body(self);
        self.all_loop_variables.extend(self.variables_in_scope.drain(outer_count..));
    }
}

impl Visit for SelectionFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        let chain = self.read_chain(node);

        // A chain without a root and steps stands for an expression such as `1 + 2`.
        if chain.root.is_some() || !chain.steps.is_empty() {
            self.chains.push(chain);
        }
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        let intro = &node.intro;
        self.visit_expr(&intro.collection_expr);

        let variables = intro.key_var.iter().chain([&intro.value_var]).map(|name| name.as_str());
        self.in_loop(variables, |finder| visit_loop_body(finder, node));
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        let header = &node.for_expr;
        self.visit_expr(&header.collection_expr);

        let variables = header.key_var.iter().chain([&header.value_var]).map(|name| name.as_str());
        self.in_loop(variables, |finder| finder.visit_template(&header.template));
    }
}

fn owned_name(text: &str, span: Span) -> Name<'static> {
    Name { text: text.to_owned().into(), span }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the selections in `source`, with `?` for each part that is not a name.
    fn selections_in(source: &str) -> Vec<String> {
        let tree = ValueTree::of_text(source).unwrap();
        selections(&tree).iter().map(|selection| join_with_dots(selection, source)).collect()
    }

    fn join_with_dots(selection: &SelectionChain, source: &str) -> String {
        let names: Vec<_> = [&selection.root]
            .into_iter()
            .chain(&selection.steps)
            .map(|part| part.as_ref().map_or("?", |name| &source[name.span.range()]))
            .collect();
        names.join(".")
    }

    #[test]
    fn all_spellings_are_the_same_selection() {
        for source in
            ["a.b.c", "(a /* d.e */ . b)[(\"c\")]", "lookup(a[\"b\"], \"c\", 1)", "\"${a.b}\".c"]
        {
            assert_eq!(selections_in(source), ["a.b.c"], "{source}");
        }
    }

    #[test]
    fn strings_and_loop_variables_are_not_names() {
        assert_eq!(selections_in("[a, \"b\", \"c.d\"]"), ["a"]);
        assert_eq!(selections_in("[for a in a.b : a.c[d]]"), ["a.b", "d", "?.c.?"]);
        assert_eq!(
            selections_in("\"%{ for a in b }${a.c}%{ endfor }${f(a).d}\""),
            ["b", "?.c", "a", "?.d"]
        );
    }
}
