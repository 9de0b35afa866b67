//! The comparison of expressions by their trees, in which layout, comments and parentheses do not count.

use super::lexer::lex;
use super::literal::{decimal, is_trivia};
use super::parse::unwrapped;
use super::reach::visit_for_template_expr;
use hcl_edit::expr::{
    BinaryOperator, Expression, ForExpr, FuncArgs, TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, ForTemplateExpr, Template};
use hcl_edit::visit::{self, Visit};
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
        let mut writer = Writer { bytes: Vec::with_capacity(256), source };
        writer.visit_expr(expression);
        Self(writer.bytes)
    }
}

struct Writer<'a> {
    bytes: Vec<u8>,
    /// The parsed text, if the fingerprint is [exact](Fingerprint::exact).
    source: Option<&'a str>,
}

impl Writer<'_> {
    fn add(&mut self, part: impl Hash) {
        part.hash(self);
    }
}

/// All bytes are kept, so that different parts never collide.
impl Hasher for Writer<'_> {
    fn write(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        unreachable!("only the bytes are used")
    }
}

impl Visit for Writer<'_> {
    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        visit_for_template_expr(self, node);
    }

    fn visit_expr(&mut self, node: &Expression) {
        let node = match node {
            _ if self.source.is_none() => unwrapped(node),
            Expression::Parenthesis(parenthesis) => return self.visit_expr(parenthesis.inner()),
            _ => node,
        };
        self.add(discriminant(node));
        visit::visit_expr(self, node);
        self.add("end");
    }

    fn visit_traversal_operator(&mut self, node: &TraversalOperator) {
        self.add(discriminant(node));
        visit::visit_traversal_operator(self, node);
    }

    fn visit_template(&mut self, node: &Template) {
        visit::visit_template(self, node);
        self.add("end");
    }

    fn visit_element(&mut self, node: &Element) {
        let strips = match node {
            Element::Literal(_) => [None; 3],
            Element::Interpolation(part) => [Some(part.strip), None, None],
            Element::Directive(directive) => match &**directive {
                Directive::If(choice) => [
                    Some(choice.if_expr.strip),
                    choice.else_expr.as_ref().map(|otherwise| otherwise.strip),
                    Some(choice.endif_expr.strip),
                ],
                Directive::For(each) => {
                    [Some(each.for_expr.strip), Some(each.endfor_expr.strip), None]
                }
            },
        };
        self.add(strips.map(|strip| strip.as_ref().map(discriminant)));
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
        let spelling = self.source.zip(node.span()).and_then(|(source, span)| source.get(span));
        let Some(spelling) = spelling else { return self.add(node.value().to_string()) };

        // hcl-edit rounds a number, and counts the signs before it as a part of it.
        for token in lex(spelling).iter().filter(|token| !is_trivia(token.kind)) {
            self.add(decimal(token.text(spelling)).ok_or(token.text(spelling)));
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
            ("\"%{ for x in a }%{ endfor }\"", "\"%{ for x in b }%{ endfor }\""),
            ("\"%{ if a }x%{ else }%{ endif }\"", "\"%{ if a }%{ else }x%{ endif }\""),
        ] {
            assert!(!are_same(a, b), "{a} {b}");
        }
    }
}
