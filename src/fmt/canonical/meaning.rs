//! The meaning of a value. Two values have the same meaning if the language cannot tell them apart.
//!
//! Comments, spaces, and the parentheses and wrappers around the whole value do not count. Constant strings are
//! evaluated, and numbers are compared by their exact value.

use crate::schema::Value;
use crate::semantic::eval::static_string;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{expression, unwrapped};
use hcl_edit::expr::Expression;
use hcl_edit::template::{Element, StringTemplate, Template};
use hcl_edit::visit_mut::{VisitMut, visit_expr_mut, visit_template_mut};
use std::mem;

/// The part of a value that formatting must not change.
#[derive(PartialEq, Eq, Debug)]
pub(super) enum ValueMeaning {
    /// The result of a constant string.
    Constant(String),
    List(Vec<Self>),
    Expression(Fingerprint),
    /// Code that is not understood, and so has to stay as it is.
    Code(String),
}

impl ValueMeaning {
    /// Returns the meaning of `source` in an attribute of this `kind`, or `None` if hcl-edit rejects it.
    pub(super) fn parse(source: &str, kind: &Value) -> Option<Self> {
        Some(ParsedValue::parse(&parenthesized(source))?.meaning(kind))
    }
}

/// The sense in which a rewritten value has to equal the original.
#[derive(Clone, Copy)]
pub(super) enum Equivalence<'a> {
    /// Both have the same [`ValueMeaning`] in an attribute of this kind.
    OfKind(&'a Value),
    /// Both are the same expression, apart from wrappers and redundant parentheses at any depth.
    ApartFromWrappers,
    /// Like `ApartFromWrappers`, once each constant string in a template counts as a part of its text.
    ApartFromFolding,
}

impl Equivalence<'_> {
    pub(super) fn holds(self, original: &ParsedValue, rewritten: &str) -> bool {
        match self {
            Self::OfKind(kind) => {
                ValueMeaning::parse(rewritten, kind) == Some(original.meaning(kind))
            }
            Self::ApartFromWrappers => {
                expression(&parenthesized(rewritten)).is_some_and(|rewritten| {
                    Fingerprint::of(&rewritten) == Fingerprint::of(&original.expr)
                })
            }
            Self::ApartFromFolding => expression(&parenthesized(rewritten))
                .is_some_and(|rewritten| folded(rewritten) == folded(original.expr.clone())),
        }
    }
}

fn folded(mut expr: Expression) -> Fingerprint {
    ConstantJoiner.visit_expr_mut(&mut expr);
    Fingerprint::of(&expr)
}

/// Joins the decoded constants in each quoted template. The formatter joins their source instead, so a comparison shows
/// if that has formed or broken an escape.
struct ConstantJoiner;

impl VisitMut for ConstantJoiner {
    fn visit_expr_mut(&mut self, node: &mut Expression) {
        visit_expr_mut(self, node);
        let Expression::StringTemplate(template) = node else { return };

        if let Some(Element::Literal(text)) = template.as_single_element() {
            *node = text.value().clone().into();
        }
    }

    fn visit_string_template_mut(&mut self, node: &mut StringTemplate) {
        self.visit_template_mut(node);
    }

    fn visit_template_mut(&mut self, node: &mut Template) {
        visit_template_mut(self, node);

        let mut joined = Template::new();
        let mut text = String::new();
        for element in mem::take(node) {
            match &element {
                Element::Literal(literal) => text += literal.value(),
                Element::Interpolation(part) if let Some(string) = part.expr.as_str() => {
                    text += string;
                }
                _ => {
                    joined.push(mem::take(&mut text));
                    joined.push(element);
                }
            }
        }
        joined.push(text);
        *node = joined;
    }
}

/// Puts `source` in parentheses, the only place where comments may come before an expression.
fn parenthesized(source: &str) -> String {
    format!("({source}\n)")
}

/// An expression and the text that its spans refer to.
pub(super) struct ParsedValue<'a> {
    pub(super) text: &'a str,
    pub(super) expr: Expression,
}

impl<'a> ParsedValue<'a> {
    /// Returns `None` if hcl-edit rejects `text`.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        Some(Self { text, expr: expression(text)? })
    }

    /// Returns the meaning of the value in an attribute of this `kind`.
    pub(super) fn meaning(&self, kind: &Value) -> ValueMeaning {
        self.meaning_of(&self.expr, kind)
    }

    /// Returns the meaning of the whole value, or of an element of a list.
    fn meaning_of(&self, expr: &Expression, kind: &Value) -> ValueMeaning {
        let inner = unwrapped(expr);
        match (kind, inner) {
            (
                Value::List(element_kind) | Value::OneOrList(element_kind),
                Expression::Array(list),
            ) => ValueMeaning::List(
                list.iter().map(|element| self.meaning_of(element, element_kind)).collect(),
            ),
            (Value::Any | Value::List(_), _) => self.fingerprint(expr),
            (Value::OneOrList(element_kind), _) => self.meaning_of(inner, element_kind),
            (Value::Static | Value::Enum(_), _) => match static_string(expr, self.text) {
                Ok(string) => ValueMeaning::Constant(string),
                Err(_) => self.fingerprint(inner),
            },
            (Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal, _) => {
                self.fingerprint(inner)
            }
        }
    }

    fn fingerprint(&self, expr: &Expression) -> ValueMeaning {
        ValueMeaning::Expression(Fingerprint::exact(expr, self.text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn same(kind: &Value, left: &str, right: &str) -> bool {
        let meaning = |source: &str| {
            ValueMeaning::parse(source, kind).unwrap_or_else(|| panic!("rejected: {source}"))
        };
        meaning(left) == meaning(right)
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
        assert_eq!(ValueMeaning::parse("{ a = 1, a = 2 }", &Value::Any), None);
        assert_eq!(ValueMeaning::parse("[<<E\nE\n, <<E\nE\n]", &Value::Any), None);
    }
}
