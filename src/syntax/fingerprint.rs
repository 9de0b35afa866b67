//! The comparison of expressions by their trees, in which layout, comments and redundant parentheses do not count.

use super::lexer::lex;
use super::literal::{decimal, is_trivia};
use super::parse::{unwrapped, without_parentheses};
use super::visit::{self, Visit};
use hcl_edit::expr::{
    BinaryOperator, Expression, ForExpr, FuncArgs, ObjectKey, Traversal, TraversalOperator,
    UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Strip, Template};
use hcl_edit::{Decorated, Formatted, Ident, Number, Span as _, Spanned};
use std::hash::{Hash, Hasher};
use std::mem::discriminant;

/// A value that is equal for `var.a+1` and `(var.a) + 1`, and differs for expressions with other trees.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Fingerprint(Vec<u8>);

impl Fingerprint {
    pub(crate) fn of(expression: &Expression) -> Self {
        Self::with_source(expression, None)
    }

    /// Like [`Self::of`], but a wrapper `"${…}"` counts, and numbers have all their digits from the parsed `source`.
    pub(crate) fn exact(expression: &Expression, source: &str) -> Self {
        Self::with_source(expression, Some(source))
    }

    fn with_source(expression: &Expression, source: Option<&str>) -> Self {
        let mut writer = FingerprintWriter { bytes: Vec::with_capacity(256), source };
        writer.visit_expr(expression);
        Self(writer.bytes)
    }
}

/// Serializes the parts of a tree that count for a fingerprint.
struct FingerprintWriter<'a> {
    bytes: Vec<u8>,
    /// The parsed text, if the fingerprint is [exact](Fingerprint::exact).
    source: Option<&'a str>,
}

impl<'a> FingerprintWriter<'a> {
    fn add(&mut self, part: impl Hash) {
        part.hash(self);
    }

    /// Returns the expression inside the parentheses and wrappers that do not count.
    fn bare<'e>(&self, node: &'e Expression) -> &'e Expression {
        let is_exact = self.source.is_some();
        if is_exact { without_parentheses(node) } else { unwrapped(node) }
    }

    /// Marks the end of a node, so that `[[a], b]` and `[[a, b]]` differ.
    fn end_node(&mut self) {
        self.add("end");
    }

    /// Returns the source of a number, if the fingerprint is exact.
    fn spelling(&self, number: &Formatted<Number>) -> Option<&'a str> {
        self.source?.get(number.span()?)
    }
}

/// All bytes are kept, so that different parts never collide.
impl Hasher for FingerprintWriter<'_> {
    fn write(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        unreachable!("only the bytes are used")
    }
}

impl Visit for FingerprintWriter<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        let node = self.bare(node);

        self.add(discriminant(node));
        visit::visit_expr(self, node);
        self.end_node();
    }

    fn visit_traversal(&mut self, node: &Traversal) {
        // `(a.b).c` is `a.b.c`, but `(a[*].b)[0]` is not `a[*].b[0]`.
        match self.bare(&node.expr) {
            Expression::Traversal(inner) if !has_splat(inner) => self.visit_traversal(inner),
            start => self.visit_expr(start),
        }
        for step in &node.operators {
            self.visit_traversal_operator(step);
        }
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        // `{ (a[0]) = 1 }` is valid, but `{ a[0] = 1 }` is not.
        self.add(node.as_expr().is_none_or(starts_with_name));
        visit::visit_object_key(self, node);
    }

    fn visit_traversal_operator(&mut self, node: &TraversalOperator) {
        self.add(discriminant(node));
        visit::visit_traversal_operator(self, node);
    }

    fn visit_template(&mut self, node: &Template) {
        visit::visit_template(self, node);
        self.end_node();
    }

    fn visit_element(&mut self, node: &Element) {
        self.add(strip_markers(node).map(|strip| strip.as_ref().map(discriminant)));
        visit::visit_element(self, node);
        self.end_node();
    }

    fn visit_func_args(&mut self, node: &FuncArgs) {
        self.add(node.expand_final());
        visit::visit_func_args(self, node);
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        self.add((node.key_expr.is_some(), node.grouping));
        visit::visit_for_expr(self, node);
    }

    fn visit_ident(&mut self, node: &Decorated<Ident>) {
        self.add(node.as_str());
    }

    fn visit_bool(&mut self, node: &Decorated<bool>) {
        self.add(node.value());
    }

    fn visit_u64(&mut self, node: &Decorated<u64>) {
        self.add(node.value());
    }

    fn visit_number(&mut self, node: &Formatted<Number>) {
        let Some(spelling) = self.spelling(node) else {
            self.add(node.value().to_string());
            return;
        };

        // hcl-edit rounds a number, and counts the signs before it as a part of it.
        for token in lex(spelling).iter().filter(|token| !is_trivia(token.kind)) {
            let sign_or_number = token.text(spelling);
            self.add(decimal(sign_or_number).ok_or(sign_or_number));
        }
    }

    fn visit_string(&mut self, node: &Decorated<String>) {
        self.add(node.value());
    }

    fn visit_literal(&mut self, node: &Spanned<String>) {
        self.add(node.value());
    }

    fn visit_unary_operator(&mut self, node: &Spanned<UnaryOperator>) {
        self.add(discriminant(node.value()));
    }

    fn visit_binary_operator(&mut self, node: &Decorated<BinaryOperator>) {
        self.add(discriminant(node.value()));
    }
}

fn has_splat(traversal: &Traversal) -> bool {
    traversal.operators.iter().any(|step| {
        matches!(step.value(), TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_))
    })
}

/// Checks whether an object key is a name or a keyword, with or without steps. HCL does not evaluate such a key.
fn starts_with_name(key: &Expression) -> bool {
    match key {
        Expression::Variable(_) | Expression::Bool(_) | Expression::Null(_) => true,
        Expression::Traversal(traversal) => starts_with_name(&traversal.expr),
        _ => false,
    }
}

/// Returns the strip markers (`~`) of the tags of an element, of which there are at most three.
fn strip_markers(element: &Element) -> [Option<Strip>; 3] {
    match element {
        Element::Literal(_) => [None; 3],
        Element::Interpolation(interpolation) => [Some(interpolation.strip), None, None],
        Element::Directive(directive) => match &**directive {
            Directive::If(directive) => [
                Some(directive.if_expr.strip),
                directive.else_expr.as_ref().map(|else_tag| else_tag.strip),
                Some(directive.endif_expr.strip),
            ],
            Directive::For(directive) => {
                [Some(directive.for_expr.strip), Some(directive.endfor_expr.strip), None]
            }
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::parse::expression;

    #[test]
    fn only_the_tree_counts() {
        let are_same = |a: &str, b: &str| {
            Fingerprint::of(&expression(a).unwrap()) == Fingerprint::of(&expression(b).unwrap())
        };
        assert!(are_same("var.a+1", "((var.a) /* one */ + 1)"));
        assert!(are_same("f(a, [1,])", "\"${f(a,[ 1 ])}\""));
        assert!(are_same("(a.b).c", "a.b.c"));
        assert!(are_same("{ (f(a)) = 1 }", "{ f(a) = 1 }"));

        for (a, b) in [
            ("(a[*].b)[0]", "a[*].b[0]"),
            ("{ (a[0]) = 1 }", "{ a[0] = 1 }"),
            ("(a + b) * c", "a + b * c"),
            ("a.b", "a[b]"),
            ("f(a)", "g(a)"),
            ("f(a)", "f(a...)"),
            ("\"a\"", "a"),
            ("[[a], b]", "[[a, b]]"),
            ("\"x${a}\"", "\"y${a}\""),
            ("{ a = 1 }", "{ b = 1 }"),
            ("\"%{ for x in a }%{ endfor }\"", "\"%{ for x in b }%{ endfor }\""),
            ("\"%{ if a }x%{ else }%{ endif }\"", "\"%{ if a }%{ else }x%{ endif }\""),
        ] {
            assert!(!are_same(a, b), "{a} {b}");
        }
    }
}
