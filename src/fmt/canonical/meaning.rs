//! The meaning of a value, as a text. Two values have the same text if the language cannot tell
//! them apart: without comments, spaces, parentheses and wrappers around the whole field, with
//! constant strings evaluated and numbers by their exact value.
//!
//! It is only used for comparisons.
use crate::eval::static_string;
use crate::schema::Value;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{decimal, is_trivia};
use crate::syntax::parse::{expression, unwrapped};
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, FuncCall, ObjectKey, Traversal, TraversalOperator};
use hcl_edit::template::{Directive, Element, Strip, Template};
use std::fmt::Write;

/// Returns the meaning of the expression `value` in a field that takes `kind`, or `None` if
/// hcl-edit rejects it.
pub(super) fn meaning(kind: &Value, value: &str) -> Option<String> {
    // Comments may come before the expression only in parentheses.
    Some(Tree::parse(&format!("({value}\n)"))?.meaning(kind))
}

/// An expression and the text that its spans refer to.
pub(super) struct Tree<'a> {
    pub(super) text: &'a str,
    pub(super) expr: Expression,
}

impl<'a> Tree<'a> {
    /// Parses `value`. Returns `None` if hcl-edit rejects it.
    pub(super) fn parse(value: &'a str) -> Option<Self> {
        Some(Self { text: value, expr: expression(value)? })
    }

    /// Returns its meaning in a field that takes `kind`.
    pub(super) fn meaning(&self, kind: &Value) -> String {
        let mut writer = Writer { text: self.text, out: String::new() };
        writer.field(kind, &self.expr);
        writer.out
    }
}

struct Writer<'a> {
    text: &'a str,
    out: String,
}

impl Writer<'_> {
    /// Writes a whole field that takes `kind`, or an item of a list.
    fn field(&mut self, kind: &Value, expr: &Expression) {
        match kind {
            Value::Any => self.expression(expr),
            Value::Static | Value::Enum(_) => match static_string(expr, self.text) {
                Ok(string) => self.literal("constant", &string),
                Err(_) => self.expression(unwrapped(expr)),
            },
            Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal => {
                self.expression(unwrapped(expr));
            }
            Value::List(item) => match unwrapped(expr) {
                Expression::Array(array) => self.list(item, array),
                _ => self.expression(expr),
            },
            Value::OneOrList(item) => match unwrapped(expr) {
                Expression::Array(array) => self.list(item, array),
                one => self.field(item, one),
            },
        }
    }

    fn list(&mut self, item: &Value, array: &hcl_edit::expr::Array) {
        self.node("list", |w| array.iter().for_each(|expr| w.field(item, expr)));
    }

    fn node(&mut self, name: &str, inside: impl FnOnce(&mut Self)) {
        self.out.push('(');
        self.out.push_str(name);
        self.out.push(' ');
        inside(self);
        self.out.push(')');
    }

    fn literal(&mut self, kind: &str, value: &str) {
        // Writing to a string cannot fail.
        let _ = write!(self.out, "({kind} {value:?})");
    }

    fn expressions<'e>(&mut self, name: &str, parts: impl IntoIterator<Item = &'e Expression>) {
        self.node(name, |w| parts.into_iter().for_each(|part| w.expression(part)));
    }

    fn expression(&mut self, expr: &Expression) {
        match expr {
            Expression::Null(_) => self.out.push_str("null "),
            Expression::Bool(value) => self.literal("bool", &value.value().to_string()),
            Expression::Number(number) => {
                let spelling = number.span().and_then(|range| self.text.get(range));
                self.number(spelling.unwrap_or_default());
            }
            Expression::String(value) => self.literal("string", value.value()),
            Expression::Array(array) => self.expressions("tuple", array.iter()),
            Expression::Object(object) => self.node("object", |w| {
                for (key, value) in object {
                    match key {
                        ObjectKey::Ident(name) => w.literal("key", name.as_str()),
                        ObjectKey::Expression(key) => w.expressions("computed", [key]),
                    }
                    w.expression(value.expr());
                }
            }),
            Expression::StringTemplate(template) => {
                self.node("template", |w| template.iter().for_each(|part| w.element(part)));
            }
            Expression::HeredocTemplate(heredoc) => {
                self.literal("heredoc", &format!("{:?}", heredoc.indent()));
                self.template(&heredoc.template);
            }
            Expression::Parenthesis(parens) => self.expression(parens.inner()),
            Expression::Variable(name) => self.literal("variable", name.as_str()),
            Expression::Conditional(c) => {
                self.expressions("conditional", [&c.cond_expr, &c.true_expr, &c.false_expr]);
            }
            Expression::FuncCall(call) => self.call(call),
            Expression::Traversal(traversal) => self.traversal(traversal),
            Expression::UnaryOp(op) => {
                self.expressions(op.operator.value().as_str(), [&op.expr]);
            }
            Expression::BinaryOp(op) => {
                self.expressions(op.operator.value().as_str(), [&op.lhs_expr, &op.rhs_expr]);
            }
            Expression::ForExpr(each) => self.node("for", |w| {
                let intro = &each.intro;
                w.variables(intro.key_var.as_ref(), &intro.value_var);
                w.expression(&intro.collection_expr);
                let cond = each.cond.as_ref().map(|cond| &cond.expr);
                w.expressions("key", each.key_expr.as_ref());
                w.expressions("value", [&each.value_expr]);
                w.expressions("if", cond);
                w.literal("grouping", &each.grouping.to_string());
            }),
        }
    }

    /// Writes a number. hcl-edit counts the signs before it as part of it.
    fn number(&mut self, spelling: &str) {
        for token in lex(spelling).iter().filter(|t| !is_trivia(t.kind)) {
            match decimal(token.text(spelling)) {
                Some((digits, exponent)) => self.literal("number", &format!("{digits}e{exponent}")),
                None => self.literal("sign", token.text(spelling)),
            }
        }
    }

    fn variables(&mut self, key: Option<&Name>, value: &Name) {
        self.literal("key", key.map_or("", |name| name.as_str()));
        self.literal("value", value.as_str());
    }

    fn call(&mut self, call: &FuncCall) {
        let space: Vec<&str> = call.name.namespace.iter().map(|name| name.as_str()).collect();
        self.literal("call", &[&space[..], &[call.name.name.as_str()]].concat().join("::"));
        let name = if call.args.expand_final() { "expanded" } else { "arguments" };
        self.expressions(name, call.args.iter());
    }

    fn traversal(&mut self, traversal: &Traversal) {
        self.node("traversal", |w| {
            w.expression(&traversal.expr);
            for operator in &traversal.operators {
                match operator.value() {
                    TraversalOperator::AttrSplat(_) => w.out.push_str(".* "),
                    TraversalOperator::FullSplat(_) => w.out.push_str("[*] "),
                    TraversalOperator::GetAttr(name) => w.literal("attribute", name.as_str()),
                    TraversalOperator::Index(index) => w.expressions("index", [index]),
                    TraversalOperator::LegacyIndex(index) => {
                        w.literal("number", &index.value().to_string());
                    }
                }
            }
        });
    }

    fn template(&mut self, template: &Template) {
        self.node("template", |w| template.iter().for_each(|part| w.element(part)));
    }

    fn element(&mut self, element: &Element) {
        match element {
            Element::Literal(text) => self.literal("text", text.value()),
            Element::Interpolation(part) => {
                self.strip(part.strip);
                self.expressions("interpolation", [&part.expr]);
            }
            Element::Directive(directive) => self.directive(directive),
        }
    }

    fn strip(&mut self, strip: Strip) {
        let _ = write!(self.out, "({strip:?})");
    }

    fn directive(&mut self, directive: &Directive) {
        match directive {
            Directive::If(each) => self.node("%if", |w| {
                w.strip(each.if_expr.strip);
                w.expression(&each.if_expr.cond_expr);
                w.template(&each.if_expr.template);
                if let Some(otherwise) = &each.else_expr {
                    w.strip(otherwise.strip);
                    w.template(&otherwise.template);
                }
                w.strip(each.endif_expr.strip);
            }),
            Directive::For(each) => self.node("%for", |w| {
                let intro = &each.for_expr;
                w.strip(intro.strip);
                w.variables(intro.key_var.as_ref(), &intro.value_var);
                w.expression(&intro.collection_expr);
                w.template(&intro.template);
                w.strip(each.endfor_expr.strip);
            }),
        }
    }
}

type Name = hcl_edit::Decorated<hcl_edit::Ident>;

#[cfg(test)]
mod tests {
    use super::*;

    fn same(kind: &Value, left: &str, right: &str) -> bool {
        let left = meaning(kind, left).unwrap_or_else(|| panic!("refused: {left}"));
        left == meaning(kind, right).unwrap_or_else(|| panic!("refused: {right}"))
    }

    #[test]
    fn wrappers_only_matter_around_operands() {
        assert!(same(&Value::Reference, "\"${ \"${~ a.b.c }\" }\"", "a.b.c"));
        assert!(same(&Value::Predicate, "\"${a\n&& b}\"", "(a && /* c */\nb)"));
        assert!(!same(&Value::Predicate, "a == \"${b}\"", "a == b"));
        assert!(!same(&Value::Any, "\"${a}\"", "a"));
        let list = Value::OneOrList(Box::new(Value::Traversal));
        assert!(same(&list, "\"${[\"${a}\", b]}\"", "[a, b]"));
    }

    #[test]
    fn constants_are_compared_by_value() {
        assert!(same(&Value::Static, "false ? \"a\" : 1", "\"1\""));
        assert!(!same(&Value::Static, "<<EOT\r\na\r\nEOT", "<<EOT\na\nEOT"));
        assert!(!same(&Value::Static, "\"a\"", "\"b\""));
        assert!(!same(&Value::Static, "\"p${\"a\"}\"", "\"pa\""));
    }

    #[test]
    fn numbers_are_compared_by_exact_value() {
        assert!(same(&Value::Predicate, "a == 1.0", "a == 10e-1"));
        assert!(!same(&Value::Predicate, "a == 9007199254740993", "a == 9007199254740992"));
        assert!(same(&Value::Predicate, "a == 1e400", "a == 10e399"));
        assert!(!same(&Value::Predicate, "a == 1e400", "a == 1e401"));
        assert!(same(&Value::Predicate, "a >= -1.0", "a >= -1"));
        // The formatter converts mixed line endings.
        assert!(same(&Value::Any, "[-\r\n1]", "[- # c\n1.0]"));
    }

    #[test]
    fn different_structures_have_different_meanings() {
        for (left, right) in [
            ("a + b * c", "(a + b) * c"),
            ("a.*.b", "a[*].b"),
            ("f(a...)", "f(a)"),
            ("[for k, v in a : v]", "[for v in a : v]"),
            ("{ a = 1 }", "{ (a) = 1 }"),
            ("\"%{ if a }x%{ endif }\"", "\"%{ if a ~}x%{ endif }\""),
            ("a::f(x)", "f(x)"),
        ] {
            assert!(!same(&Value::Any, left, right), "{left} {right}");
            assert!(same(&Value::Any, left, left));
        }
    }

    #[test]
    fn rejected_expressions_have_no_meaning() {
        assert_eq!(meaning(&Value::Any, "{ a = 1, a = 2 }"), None);
        assert_eq!(meaning(&Value::Any, "[<<E\nE\n, <<E\nE\n]"), None);
    }
}
