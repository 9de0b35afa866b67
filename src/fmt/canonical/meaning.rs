//! The meaning of a value. Two values have the same one if the language cannot tell them apart: without comments,
//! spaces, parentheses and wrappers around the whole field, with constant strings evaluated and numbers by their
//! exact value.

use crate::eval::static_string;
use crate::schema::Value;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{expression, unwrapped};
use hcl_edit::expr::Expression;

#[derive(PartialEq, Eq, Debug)]
pub(super) enum Meaning {
    Constant(String),
    List(Vec<Self>),
    Expression(Fingerprint),
    /// Code that is not understood, and so has to stay as it is.
    Code(String),
}

/// Returns the meaning of the expression `value` in a field that takes `kind`, or `None` if
/// hcl-edit rejects it.
pub(super) fn meaning(kind: &Value, value: &str) -> Option<Meaning> {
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
    pub(super) fn meaning(&self, kind: &Value) -> Meaning {
        self.meaning_of(&self.expr, kind)
    }

    /// Returns the meaning of a whole field, or of an item of a list.
    fn meaning_of(&self, field: &Expression, kind: &Value) -> Meaning {
        let by_tree = |expr| Meaning::Expression(Fingerprint::exact(expr, self.text));
        match (kind, unwrapped(field)) {
            (Value::List(item) | Value::OneOrList(item), Expression::Array(items)) => {
                Meaning::List(items.iter().map(|expr| self.meaning_of(expr, item)).collect())
            }
            (Value::Any | Value::List(_), _) => by_tree(field),
            (Value::OneOrList(item), one) => self.meaning_of(one, item),
            (Value::Static | Value::Enum(_), inner) => {
                static_string(field, self.text).map_or_else(|_| by_tree(inner), Meaning::Constant)
            }
            (Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal, inner) => {
                by_tree(inner)
            }
        }
    }
}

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
