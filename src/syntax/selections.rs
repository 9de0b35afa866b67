//! The names that code selects from values, such as `b` in `a.b`, `a["b"]` and `lookup(a, "b")`.
//!
//! They are read from the trees, so that spaces, comments, parentheses and unrelated strings do not count.

use super::document::{Document, ValueTree};
use super::parse::unwrapped;
use crate::span::{Name, Span};
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ForExpr, FuncCall, TraversalOperator};
use hcl_edit::template::ForDirective;
use hcl_edit::visit::{Visit, visit_expr};

/// A value with all that is selected from it in a row, such as `a.b[0]["c"]`, or a name by itself.
#[derive(Default)]
pub(crate) struct Selection {
    /// The name that it starts with. It is `None` for the variable of a loop, and for any other expression.
    pub(crate) root: Option<Name<'static>>,
    /// The selected names. A splat, or an index that is not a literal string, is `None`.
    pub(crate) steps: Vec<Option<Name<'static>>>,
}

impl Selection {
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

    /// Returns the next step after each one that selects `name`. It is `None` if any part of that value may be
    /// used, as in `a.name` and `a.name[key]`.
    pub(crate) fn steps_after(&self, name: &str) -> impl Iterator<Item = Option<&Name<'static>>> {
        let indexes = (0..self.steps.len()).filter(move |index| self.has_step(*index, name));
        indexes.map(|index| self.step(index + 1))
    }
}

/// The selections in some values of a document.
pub(crate) struct Selections {
    pub(crate) found: Vec<Selection>,
    /// Whether all of these values could be parsed.
    pub(crate) is_complete: bool,
}

impl Selections {
    /// Returns the selections in the values of `document` that may have `name` as a root or a step.
    pub(crate) fn with_name(document: Document<'_>, name: &str) -> Self {
        // A string can spell the name with an escape.
        let may_have_name = |source: &str| source.contains(name) || source.contains("\\u");

        let mut found = Vec::new();
        let is_complete =
            document.visit_trees(may_have_name, |tree| found.extend(selections(tree)));
        Self { found, is_complete }
    }

    /// Checks whether one of them passes `test`, or may do so in a value that cannot be parsed.
    pub(crate) fn may_have(&self, test: impl Fn(&Selection) -> bool) -> bool {
        !self.is_complete || self.found.iter().any(test)
    }
}

/// Returns the selections in a value.
pub(crate) fn selections(tree: &ValueTree<'_>) -> Vec<Selection> {
    Finder::search(tree).found
}

/// Returns the variables of all loops in a value.
pub(crate) fn loop_variables(tree: &ValueTree<'_>) -> Vec<String> {
    Finder::search(tree).former_variables
}

struct Finder<'a> {
    tree: &'a ValueTree<'a>,
    /// The variables of the loops around the current expression.
    loop_variables: Vec<String>,
    /// The variables of the loops that have ended.
    former_variables: Vec<String>,
    found: Vec<Selection>,
}

impl<'a> Finder<'a> {
    fn search(tree: &'a ValueTree<'a>) -> Self {
        let mut finder = Self {
            tree,
            loop_variables: Vec::new(),
            former_variables: Vec::new(),
            found: Vec::new(),
        };
        finder.visit_expr(tree.expression());
        finder
    }

    /// Returns `expression` as a selection, and adds those inside of it.
    fn read(&mut self, expression: &Expression) -> Selection {
        match unwrapped(expression) {
            Expression::Variable(name)
                if self.loop_variables.iter().any(|variable| variable == name.as_str()) =>
            {
                Selection::default()
            }
            Expression::Variable(name) => {
                Selection { root: Some(owned(name, self.tree.span_of(name))), steps: Vec::new() }
            }
            Expression::Traversal(traversal) => {
                let mut selection = self.read(&traversal.expr);
                for operator in &traversal.operators {
                    selection.steps.push(match operator.value() {
                        TraversalOperator::GetAttr(name) => {
                            Some(owned(name, self.tree.span_of(name)))
                        }
                        TraversalOperator::Index(key) => self.read_key(key),
                        _ => None,
                    });
                }
                selection
            }
            Expression::FuncCall(call) if is_lookup(call) => {
                let mut arguments = call.args.iter();
                let mut selection =
                    arguments.next().map(|object| self.read(object)).unwrap_or_default();
                selection.steps.extend(arguments.next().map(|key| self.read_key(key)));
                for default in arguments {
                    self.visit_expr(default);
                }
                selection
            }
            other => {
                visit_expr(self, other);
                Selection::default()
            }
        }
    }

    /// Returns a key that is a literal string, with the span inside of its quotes.
    fn read_key(&mut self, key: &Expression) -> Option<Name<'static>> {
        let Expression::String(name) = unwrapped(key) else {
            self.visit_expr(key);
            return None;
        };

        let quoted = name.span()?;
        Some(owned(name, self.tree.place(Span::new(quoted.start + 1, quoted.end - 1))))
    }

    /// Runs `visit_body` with the `variables` of a loop in scope.
    fn in_loop<'v>(
        &mut self,
        variables: impl Iterator<Item = &'v str>,
        visit_body: impl FnOnce(&mut Self),
    ) {
        let outer_count = self.loop_variables.len();
        self.loop_variables.extend(variables.map(str::to_owned));
        visit_body(self);
        self.former_variables.extend(self.loop_variables.drain(outer_count..));
    }
}

impl Visit for Finder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        let selection = self.read(node);
        if selection.root.is_some() || !selection.steps.is_empty() {
            self.found.push(selection);
        }
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        let ForExpr { intro, key_expr, value_expr, cond, .. } = node;
        self.visit_expr(&intro.collection_expr);

        let variables = intro.key_var.iter().chain([&intro.value_var]).map(|name| name.as_str());
        self.in_loop(variables, |finder| {
            let filter = cond.as_ref().map(|filter| &filter.expr);
            for part in key_expr.iter().chain([value_expr]).chain(filter) {
                finder.visit_expr(part);
            }
        });
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        let header = &node.for_expr;
        self.visit_expr(&header.collection_expr);

        let variables = header.key_var.iter().chain([&header.value_var]).map(|name| name.as_str());
        self.in_loop(variables, |finder| finder.visit_template(&header.template));
    }
}

fn is_lookup(call: &FuncCall) -> bool {
    call.name.name.as_str() == "lookup" && !call.name.is_namespaced()
}

fn owned(text: &str, span: Span) -> Name<'static> {
    Name { text: text.to_owned().into(), span }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the selections in `source`, with `?` for each part that is not a name.
    fn found(source: &str) -> Vec<String> {
        let dotted = |Selection { root, steps }| {
            let parts: Vec<_> = [root].into_iter().chain(steps).collect();
            let names = parts
                .iter()
                .map(|part| part.as_ref().map_or("?", |name| &source[name.span.range()]));
            names.collect::<Vec<_>>().join(".")
        };
        selections(&ValueTree::of_text(source).unwrap()).into_iter().map(dotted).collect()
    }

    #[test]
    fn all_spellings_are_the_same_selection() {
        for source in
            ["a.b.c", "(a /* d.e */ . b)[(\"c\")]", "lookup(a[\"b\"], \"c\", 1)", "\"${a.b}\".c"]
        {
            assert_eq!(found(source), ["a.b.c"], "{source}");
        }
    }

    #[test]
    fn strings_and_loop_variables_are_not_names() {
        assert_eq!(found("[a, \"b\", \"c.d\"]"), ["a"]);
        assert_eq!(found("[for a in a.b : a.c[d]]"), ["a.b", "d", "?.c.?"]);
        assert_eq!(
            found("\"%{ for a in b }${a.c}%{ endfor }${f(a).d}\""),
            ["b", "?.c", "a", "?.d"]
        );
    }
}
