//! The comparison of expressions by their trees, in which layout, comments and parentheses do not count.

use super::parse::unwrapped;
use hcl_edit::expr::{
    BinaryOperator, Expression, ForExpr, FuncArgs, TraversalOperator, UnaryOperator,
};
use hcl_edit::template::Element;
use hcl_edit::visit::{self, Visit};
use hcl_edit::{Decorated, Formatted, Ident, Number, Spanned};
use std::hash::{Hash, Hasher};
use std::mem::discriminant;

/// A value that is equal for `var.a+1` and `(var.a) + 1`, and differs for expressions with other trees.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Fingerprint(Vec<u8>);

impl Fingerprint {
    pub(crate) fn of(expression: &Expression) -> Self {
        let mut fingerprint = Self(Vec::new());
        fingerprint.visit_expr(expression);
        fingerprint
    }

    fn add(&mut self, part: impl Hash) {
        part.hash(&mut Bytes(&mut self.0));
    }
}

/// A hasher that keeps all the bytes, so that different parts never collide.
struct Bytes<'a>(&'a mut Vec<u8>);

impl Hasher for Bytes<'_> {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        unreachable!("only the bytes are used")
    }
}

impl Visit for Fingerprint {
    fn visit_expr(&mut self, node: &Expression) {
        let node = unwrapped(node);
        self.add(discriminant(node));
        visit::visit_expr(self, node);
        self.add("end");
    }

    fn visit_traversal_operator(&mut self, node: &TraversalOperator) {
        self.add(discriminant(node));
        visit::visit_traversal_operator(self, node);
    }

    fn visit_element(&mut self, node: &Element) {
        self.add(discriminant(node));
        if let Element::Interpolation(interpolation) = node {
            self.add(discriminant(&interpolation.strip));
        }
        visit::visit_element(self, node);
        self.add("end");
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
        self.add(node.value().to_string());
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

        for (a, b) in [
            ("(a + b) * c", "a + b * c"),
            ("a.b", "a[b]"),
            ("f(a)", "g(a)"),
            ("f(a)", "f(a...)"),
            ("\"a\"", "a"),
            ("[[a], b]", "[[a, b]]"),
            ("\"x${a}\"", "\"y${a}\""),
            ("{ a = 1 }", "{ b = 1 }"),
        ] {
            assert!(!are_same(a, b), "{a} {b}");
        }
    }
}
