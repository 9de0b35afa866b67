//! References in expressions.

mod calls;

use super::connections::{CallUse, Connections, Selector};
use super::file_index::{EmptyComparison, FileIndex, Place, Reference, Symbol, SymbolKind, Usage};
use crate::span::Span;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, FuncCall, ObjectKey, Traversal,
    TraversalOperator,
};
use hcl_edit::template::ForTemplateExpr;
use hcl_edit::visit::{
    Visit, {self},
};
use hcl_edit::{Decorated, Ident};
use std::mem;
use std::ops::Range;

/// Roots of expressions that are not types of resources. Only tests can refer to some of them.
const BUILT_IN: [&str; 15] = [
    "action",
    "check",
    "count",
    "each",
    "key_provider",
    "list",
    "method",
    "output",
    "path",
    "run",
    "self",
    "state_store",
    "template",
    "terraform",
    "tofu",
];

/// A step of a traversal.
#[derive(Clone, Copy)]
pub(super) enum Step<'a> {
    /// `.name`
    Attribute(&'a str, Span),
    /// `["name"]`, with the span inside of the quotes.
    Key(&'a str, Span),
    /// Any other index.
    Index,
    Splat,
}

impl Step<'_> {
    fn selector(self) -> Selector {
        match self {
            Self::Attribute(name, span) | Self::Key(name, span) => {
                Selector::Name(Place { name: name.into(), span })
            }
            Self::Index => Selector::Element,
            Self::Splat => Selector::Splat,
        }
    }
}

/// A name that is defined around an expression.
pub(super) struct Binding {
    pub(super) name: String,
    /// Whether the element is in its attribute `value`, as in `each.value`.
    pub(super) is_iterator: bool,
    /// The element, if it is a part of the value of a module call.
    pub(super) element: Option<CallUse>,
}

/// Collects the references in an expression.
pub(super) struct References<'a> {
    /// Converts a range in the parsed text to a span in the file.
    pub(super) place: &'a dyn Fn(Range<usize>) -> Span,
    /// The names that are defined around the expression: iterators of `dynamic` blocks, followed by
    /// the variables of `for` expressions.
    pub(super) bound: Vec<Binding>,
    /// The use of the references.
    pub(super) usage: Usage,
    /// Whether names refer to provider configurations.
    pub(super) to_providers: bool,
    /// The index to which the references are added.
    pub(super) index: &'a mut FileIndex,
    pub(super) connections: &'a mut Connections,
}

impl References<'_> {
    /// Adds the reference that a traversal starts with, if there is one.
    pub(super) fn add<'s>(
        &mut self,
        root: (&str, Span),
        mut steps: impl Iterator<Item = Step<'s>>,
    ) {
        let (root, start) = root;
        if !self.to_providers {
            if let Some(binding) = self.bound.iter().rfind(|binding| binding.name == root) {
                let Some(mut element) = binding.element.clone() else { return };
                if !(binding.is_iterator && matches!(steps.next(), Some(Step::Attribute("key", _))))
                {
                    element.call.span = start;
                    element.selectors.extend(steps.map(Step::selector));
                    self.connections.uses.push(element);
                }
                return;
            }
            if BUILT_IN.contains(&root) {
                return self.add_test_output(root, steps);
            }
        }
        let mut next = || match steps.next() {
            Some(Step::Attribute(name, span)) => Some((name, span)),
            _ => None,
        };
        let kind = match root {
            _ if self.to_providers => SymbolKind::Provider,
            "var" => SymbolKind::Variable,
            "local" => SymbolKind::Local,
            "module" => SymbolKind::Module,
            "data" => SymbolKind::Data,
            "ephemeral" => SymbolKind::Ephemeral,
            _ => SymbolKind::Resource,
        };
        let has_type =
            matches!(kind, SymbolKind::Data | SymbolKind::Ephemeral) || root == "resource";
        let type_name = match (has_type, kind) {
            (true, _) => next().map(|(name, _)| name),
            (false, SymbolKind::Resource | SymbolKind::Provider) => Some(root),
            _ => None,
        };
        let Some((name, span)) = next() else { return };
        let symbol = match type_name {
            Some(type_name) => Symbol::new(kind, &[type_name, name]),
            None => Symbol::new(kind, &[name]),
        };
        let output = match kind {
            SymbolKind::Module => {
                self.add_call(Place { name: name.into(), span }, &steps.collect::<Vec<_>>())
            }
            _ => None,
        };
        let (whole, usage) = (start.to(span), self.usage);
        self.index.references.push(Reference { symbol, span: whole, name: span, output, usage });
    }

    /// Adds the reference in `tokens` if they are a traversal that consists only of names, and
    /// returns whether they are. Many values are of this form, and parsing them takes much longer.
    pub(super) fn add_plain(&mut self, text: &str, tokens: &[Token]) -> bool {
        let Some((root, rest)) = tokens.split_first() else { return true };
        let mut pairs = rest.chunks(2);
        let is_step = |pair: &[Token]| matches!(pair, [dot, name] if (dot.kind, name.kind) == (TokenKind::Dot, TokenKind::Identifier));
        if root.kind != TokenKind::Identifier || !pairs.all(is_step) {
            return false;
        }
        let names = rest.iter().skip(1).step_by(2);
        let steps = names.map(|name| Step::Attribute(name.text(text), name.span));
        self.add((root.text(text), root.span), steps);
        true
    }

    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        node.span().map(self.place).unwrap_or_default()
    }

    /// Adds a comparison if `variable` is a variable and `literal` an empty list or object.
    fn add_comparison(&mut self, node: &BinaryOp, variable: &Expression, literal: &Expression) {
        let is_empty = match literal {
            Expression::Array(array) => array.is_empty(),
            Expression::Object(object) => object.is_empty(),
            _ => false,
        };
        if let Expression::Traversal(traversal) = variable
            && let (Expression::Variable(root), [operator]) =
                (&traversal.expr, &traversal.operators[..])
            && let TraversalOperator::GetAttr(name) = operator.value()
            && root.as_str() == "var"
            && is_empty
        {
            self.index.comparisons.push(EmptyComparison {
                variable: format!("var.{}", name.as_str()).into(),
                span: self.span(node),
                operand: self.span(root).to(self.span(name)),
                literal: self.span(literal),
            });
        }
    }

    /// Visits the collection of a `for`, and then its body with the names of the key and the value.
    fn iterate(
        &mut self,
        key: Option<&Ident>,
        value: &Ident,
        collection: &Expression,
        visit: impl FnOnce(&mut Self),
    ) {
        let element = self.elements_of(collection);
        let bind =
            |name: &Ident, element| Binding { name: name.to_string(), is_iterator: false, element };
        let outside = self.bound.len();
        self.bound.extend(key.map(|key| bind(key, None)));
        self.bound.push(bind(value, element));
        visit(self);
        self.bound.truncate(outside);
    }
}

impl Visit for References<'_> {
    fn visit_traversal(&mut self, node: &Traversal) {
        let root = match &node.expr {
            Expression::Variable(root) => Some((root.as_str(), self.span(root))),
            // There is a provider with this name.
            Expression::Null(null) if self.to_providers => Some(("null", self.span(null))),
            _ => None,
        };
        let steps = node.operators.iter().map(|operator| match operator.value() {
            TraversalOperator::GetAttr(name) => Step::Attribute(name.as_str(), self.span(name)),
            TraversalOperator::Index(Expression::String(key)) => {
                let Span { start, end } = self.span(key);
                let span = Span { start: start + 1, end: end.saturating_sub(1) };
                // With escapes, the span is not that of the name.
                if start < span.end && span.len() == key.len() {
                    Step::Key(key, span)
                } else {
                    Step::Index
                }
            }
            TraversalOperator::Index(_) | TraversalOperator::LegacyIndex(_) => Step::Index,
            _ => Step::Splat,
        });
        let steps: Vec<Step<'_>> = steps.collect();
        match root {
            Some(root) => self.add(root, steps.into_iter()),
            None => self.select_from(&node.expr, &steps),
        }
        let to_providers = mem::take(&mut self.to_providers);
        for operator in &node.operators {
            self.visit_traversal_operator(operator);
        }
        self.to_providers = to_providers;
    }

    fn visit_string(&mut self, node: &Decorated<String>) {
        if self.to_providers
            && let Some((provider, alias)) = node.split_once('.')
        {
            // Without the quotes.
            let start = self.span(node).start + 1;
            let place = |from: usize, text: &str| Span::new(from, from + text.len()).shifted(start);
            let alias = Step::Attribute(alias, place(provider.len() + 1, alias));
            self.add((provider, place(0, provider)), [alias].into_iter());
        }
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        // The keys of `providers` are names in the called module.
        if !self.to_providers {
            visit::visit_object_key(self, node);
        }
    }

    fn visit_binary_op(&mut self, node: &BinaryOp) {
        if matches!(node.operator.value(), BinaryOperator::Eq | BinaryOperator::NotEq) {
            self.add_comparison(node, &node.lhs_expr, &node.rhs_expr);
            self.add_comparison(node, &node.rhs_expr, &node.lhs_expr);
        }
        visit::visit_binary_op(self, node);
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        let usage = self.usage;
        if node.name.namespace.is_empty() && matches!(node.name.name.as_str(), "try" | "can") {
            self.usage = Usage::Fallback;
        }
        match calls::argument(node, &["keys", "length"]) {
            Some(collection) => drop(self.elements_of(collection)),
            None => visit::visit_func_call(self, node),
        }
        self.usage = usage;
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        let intro = &node.intro;
        self.iterate(
            intro.key_var.as_deref(),
            &intro.value_var,
            &intro.collection_expr,
            |inside| {
                node.key_expr.iter().for_each(|key| inside.visit_expr(key));
                inside.visit_expr(&node.value_expr);
                node.cond.iter().for_each(|cond| inside.visit_expr(&cond.expr));
            },
        );
    }

    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        self.iterate(node.key_var.as_deref(), &node.value_var, &node.collection_expr, |inside| {
            inside.visit_template(&node.template);
        });
    }

    fn visit_expr(&mut self, node: &Expression) {
        match node {
            Expression::Variable(name) => self.add((name, self.span(name)), [].into_iter()),
            _ => visit::visit_expr(self, node),
        }
    }
}
