//! Tests that compare the results of `review` with a brute-force evaluation in three-valued logic.

use super::*;
use crate::rootform::expression::{Binary, Expr, Kind, Operator, parse_native};
use crate::syntax::lexer::lex;
use proptest::prelude::*;

/// Value of a traversal.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Evidence {
    Unknown,
    Bool(bool),
    Text(&'static str),
    Number(i64),
}

const WORLD: [Evidence; 12] = [
    Evidence::Unknown,
    Evidence::Bool(false),
    Evidence::Bool(true),
    Evidence::Text("a"),
    Evidence::Text("b"),
    Evidence::Text("c"),
    Evidence::Number(-1),
    Evidence::Number(0),
    Evidence::Number(1),
    Evidence::Number(2),
    Evidence::Number(3),
    Evidence::Number(4),
];

/// Values of `source.a` and `source.b`.
type World = (Evidence, Evidence);

fn worlds() -> impl Iterator<Item = World> {
    WORLD.into_iter().flat_map(|a| WORLD.into_iter().map(move |b| (a, b)))
}

fn operand(expr: &Expr, text: &str, world: World) -> Evidence {
    match &expr.bare().kind {
        Kind::Integer(number) => Evidence::Number(*number),
        Kind::Bool(value) => Evidence::Bool(*value),
        Kind::String(string) => WORLD
            .into_iter()
            .find(|e| *e == Evidence::Text(if string == "a" { "a" } else { "b" }))
            .unwrap(),
        _ if text[expr.span.range()].ends_with('a') => world.0,
        _ => world.1,
    }
}

/// Result of a condition. The variants are ordered so that `&&` returns the minimum of its
/// operands, and `||` the maximum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Truth {
    False,
    Unknown,
    True,
}

impl Truth {
    fn negated(self) -> Self {
        match self {
            Self::False => Self::True,
            Self::Unknown => Self::Unknown,
            Self::True => Self::False,
        }
    }
}

impl From<bool> for Truth {
    fn from(value: bool) -> Self {
        if value { Self::True } else { Self::False }
    }
}

/// Evaluates a predicate by the rules of the language, without any simplification.
fn truth(expr: &Expr, text: &str, world: World) -> Truth {
    match &expr.bare().kind {
        Kind::Bool(value) => Truth::from(*value),
        Kind::Not(inner) => truth(inner, text, world).negated(),
        Kind::Binary(binary) => {
            let side = |expr| truth(expr, text, world);
            match binary.operator {
                Operator::And => side(&binary.left).min(side(&binary.right)),
                Operator::Or => side(&binary.left).max(side(&binary.right)),
                _ => compared(binary, text, world),
            }
        }
        other => panic!("no predicate: {other:?}"),
    }
}

fn compared(binary: &Binary, text: &str, world: World) -> Truth {
    let left = operand(&binary.left, text, world);
    let right = operand(&binary.right, text, world);
    let order = match (left, right) {
        (Evidence::Number(left), Evidence::Number(right)) => left.cmp(&right),
        (Evidence::Bool(_), Evidence::Bool(_)) | (Evidence::Text(_), Evidence::Text(_)) => {
            return match binary.operator {
                Operator::Equal => Truth::from(left == right),
                Operator::NotEqual => Truth::from(left != right),
                _ => Truth::Unknown,
            };
        }
        _ => return Truth::Unknown,
    };
    Truth::from(binary.operator.holds(order).unwrap())
}

fn with<T>(text: &str, look: impl FnOnce(&Expr) -> T) -> T {
    let parsed = parse_native(text, &lex(text));
    look(&parsed.expr)
}

fn literal() -> impl Strategy<Value = &'static str> {
    prop::sample::select(vec!["0", "1", "2", "3", "\"a\"", "\"b\"", "true", "false", "1", "2"])
}

fn comparison() -> impl Strategy<Value = String> {
    let operator = prop::sample::select(vec!["==", "!=", "<", "<=", ">", ">=", "==", "=="]);
    let path = || prop::sample::select(vec!["source.a", "source.a", "source.b"]);
    prop_oneof![
        8 => (path(), operator.clone(), literal()).prop_map(|(a, o, b)| format!("{a} {o} {b}")),
        2 => (literal(), operator.clone(), path()).prop_map(|(a, o, b)| format!("{a} {o} {b}")),
        1 => (path(), operator, path()).prop_map(|(a, o, b)| format!("{a} {o} {b}")),
    ]
}

fn predicate() -> impl Strategy<Value = String> {
    let leaf = prop_oneof![
        20 => comparison(),
        1 => Just("true".to_owned()),
        1 => Just("false".to_owned()),
    ];
    leaf.prop_recursive(4, 10, 2, |inner| {
        prop_oneof![
            3 => (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("({a}) && {b}")),
            3 => (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("({a} || ({b}))")),
            1 => inner.prop_map(|a| format!("!({a})")),
        ]
    })
}

/// Evaluates the part `said`, which may be negated.
fn said(said: &Term, text: &str, world: World) -> Truth {
    let truth = truth(said.expr, text, world);
    if said.negated { truth.negated() } else { truth }
}

fn check(text: &str) {
    with(text, |expr| {
        let found = review(expr);
        for observation in &found {
            match observation {
                Observation::Constant { expr: part, value, .. } => {
                    let always =
                        worlds().all(|world| truth(part, text, world) == Truth::from(*value));
                    assert!(always, "{text}: {observation:?}");
                }
                Observation::Always { whole, .. } => {
                    for world in worlds() {
                        assert_ne!(
                            truth(whole, text, world),
                            Truth::False,
                            "{text}: {observation:?}"
                        );
                    }
                }
                Observation::Never { of } => {
                    let together = |world| {
                        of.iter().map(|part| said(part, text, world)).min() == Some(Truth::True)
                    };
                    assert!(!worlds().any(together), "{text}: {observation:?}");
                }
                Observation::SameOperands { binary, .. } => {
                    assert!(same(&binary.left, &binary.right));
                }
                Observation::Repeated { part, .. } | Observation::Implied { part, .. } => {
                    let mut shorter = text.to_owned();
                    shorter.replace_range(part.removal.range(), "");
                    with(&shorter, |other| {
                        for world in worlds() {
                            assert_eq!(
                                truth(expr, text, world),
                                truth(other, &shorter, world),
                                "{text} and {shorter} where {world:?}: {observation:?}"
                            );
                        }
                    });
                }
            }
        }
    });
}

proptest! {
    #![proptest_config(crate::properties::config())]

    #[test]
    fn findings_hold_for_all_values(text in predicate()) {
        check(&text);
    }

    #[test]
    fn the_fast_path_hides_no_problem(a in comparison(), b in comparison(), c in comparison(), max in any::<bool>()) {
        let c = c.replace("source.a", "source.c");
        let c = if max { c.replace('1', &i64::MAX.to_string()) } else { c };
        for text in [format!("{a} && ({b} || {c})"), format!("{a} || {b}"), format!("{a} && {c}"), c] {
            prop_assert!(with(&text, |expr| !super::is_independent(expr) || review(expr).is_empty()), "{}", text);
        }
    }

    /// Checks that all contradictions in a chain of comparisons are found.
    #[test]
    fn simple_conditions_are_analyzed_completely(
        parts in prop::collection::vec((prop::sample::select(vec!["==", "!=", "<", "<=", ">", ">="]), 0..4), 2..5),
        and in any::<bool>(),
    ) {
        let parts: Vec<String> = parts.iter().map(|(o, n)| format!("source.a {o} {n}")).collect();
        let text = parts.join(if and { " && " } else { " || " });
        let found = with(&text, |expr| {
            let known = |world: &World| matches!(world.0, Evidence::Number(_));
            let extreme = worlds()
                .filter(known)
                .all(|world| truth(expr, &text, world) == Truth::from(!and));
            let found = review(expr);
            let clash = found.iter().any(|o| matches!(o, Observation::Never { .. } | Observation::Always { .. }));
            let needless = found.iter().any(|o| matches!(o, Observation::Repeated { .. } | Observation::Implied { .. }));
            // A repeated operand may hide other problems until it is removed.
            prop_assert!(!extreme || clash || needless, "{}", text);
            prop_assert!(!clash || extreme, "{}", text);
            Ok(found.len())
        })?;
        let _ = found;
    }
}

/// Returns the observations in a short form.
fn found(text: &str) -> Vec<String> {
    with(text, |expr| {
        let quote = |expr: &Expr| text[expr.span.range()].to_owned();
        let parts = |of: &[Term]| {
            let part = |s: &Term| format!("{}{}", if s.negated { "!" } else { "" }, quote(s.expr));
            of.iter().map(part).collect::<Vec<_>>().join(" / ")
        };
        review(expr)
            .iter()
            .map(|observation| match observation {
                Observation::Constant { expr, value, part } => {
                    let part = if part.is_some() { " part" } else { "" };
                    format!("{value}{part}: {}", quote(expr))
                }
                Observation::Always { of, .. } => format!("always: {}", parts(of)),
                Observation::Never { of } => format!("never: {}", parts(of)),
                Observation::SameOperands { expr, .. } => format!("same: {}", quote(expr)),
                Observation::Repeated { part, .. } => format!("again: {}", quote(part.expr)),
                Observation::Implied { part, by, .. } => {
                    format!("implied: {} / {}", quote(part.expr), parts(&[*by]))
                }
            })
            .collect()
    })
}

#[test]
fn each_problem_is_reported_once() {
    for (text, expected) in [
        ("source.a == 1", &[][..]),
        ("true", &["true: true"]),
        ("1 < 2", &["true: 1 < 2"]),
        ("source.a == 1 && 1 < 2", &["true part: 1 < 2"]),
        ("source.a == 1 || true", &["true: source.a == 1 || true"]),
        ("source.a == 1 || (source.b == 1 && false)", &["false part: (source.b == 1 && false)"]),
        ("!(source.a == 1 || !false)", &["false: !(source.a == 1 || !false)"]),
        ("source.a == source.a", &["same: source.a == source.a"]),
        ("source.a == 1 && (source.a == 1)", &["again: (source.a == 1)"]),
        ("source.a == 1 && source.a == 2", &["never: source.a == 1 / source.a == 2"]),
        ("source.a == \"x\" && source.a == 1", &["never: source.a == \"x\" / source.a == 1"]),
        ("source.a == \"x\" || source.a == 1", &[]),
        // Unsupported forms are not compared.
        ("exists(contexts(a.context.b)) || exists(a / b) && exists(a / b)", &[]),
        ("source.a > 3 && source.b == 1 && source.a < 3", &["never: source.a > 3 / source.a < 3"]),
        ("source.a > 3 && source.a < 5", &[]),
        ("source.a > 3 && source.a < 4", &["never: source.a > 3 / source.a < 4"]),
        (
            "source.a >= 1 && source.a != 1 && source.a < 2",
            &["never: source.a >= 1 / source.a != 1 / source.a < 2"],
        ),
        ("source.a > 3 || source.a < 5", &["always: source.a > 3 / source.a < 5"]),
        ("!(source.a > 3 || source.a < 5)", &["always: source.a > 3 / source.a < 5"]),
        (
            "source.a == true || source.a == false",
            &["always: source.a == true / source.a == false"],
        ),
        (
            "source.a != \"x\" || source.a != \"y\"",
            &["always: source.a != \"x\" / source.a != \"y\""],
        ),
        ("source.a >= 1 && source.a >= 2", &["implied: source.a >= 1 / source.a >= 2"]),
        ("source.a >= 1 || source.a >= 2", &["implied: source.a >= 2 / source.a >= 1"]),
        (
            "source.a == \"x\" && source.a != \"y\"",
            &["implied: source.a != \"y\" / source.a == \"x\""],
        ),
        ("source.a == 1 && 1 == source.a", &["implied: 1 == source.a / source.a == 1"]),
        (
            "!(source.a == 1 || source.b == 2) && source.a == 1",
            &["never: !source.a == 1 / source.a == 1"],
        ),
        (
            "source.a == 1 && (source.b == 1 || source.a == 2)",
            &["never: source.a == 1 / source.a == 2"],
        ),
        (
            "source.a == 1 && (source.b == 1 || source.a != 2)",
            &["implied: (source.b == 1 || source.a != 2) / source.a == 1"],
        ),
        (
            "source.a == 1 || (source.b == 1 && source.a == 1)",
            &["implied: (source.b == 1 && source.a == 1) / source.a == 1"],
        ),
        ("source.a == 1 || (source.a != 1 && source.b == 2)", &[]),
        ("source.a > 9223372036854775807", &["never: source.a > 9223372036854775807"]),
        ("source.a <= 9223372036854775807", &["always: source.a <= 9223372036854775807"]),
        ("length(contexts(a.context.b)) >= 0", &["true: length(contexts(a.context.b)) >= 0"]),
        ("0 > length(contexts(a.context.b))", &["false: 0 > length(contexts(a.context.b))"]),
        (
            "length(contexts(a.context.b)) < 1 && length(contexts(a.context.b)) >= 1",
            &["never: length(contexts(a.context.b)) < 1 / length(contexts(a.context.b)) >= 1"],
        ),
        (
            "exists(contexts(a.context.b)) && !exists(contexts(a.context.b))",
            &["never: exists(contexts(a.context.b)) / !exists(contexts(a.context.b))"],
        ),
        ("exists(contexts(a.context.b)) == true", &[]),
        ("exists(contexts(a.context.b)) == (1 < 2)", &["true: (1 < 2)"]),
        ("\"3\" == 3", &[]),
        ("true && foo(x) && (source.a + 1 > 2)", &["true part: true"]),
    ] {
        assert_eq!(found(text), expected, "{text}");
    }
}

#[test]
fn order_of_compared_paths_does_not_matter() {
    for (text, expected) in [
        (
            "source.a == source.b && source.a != source.b",
            &["never: source.a == source.b / source.a != source.b"][..],
        ),
        (
            "source.a == source.b && source.b != source.a",
            &["never: source.a == source.b / source.b != source.a"],
        ),
        (
            "source.a < source.b && source.b < source.a",
            &["never: source.a < source.b / source.b < source.a"],
        ),
        (
            "source.a < source.b && source.a == source.b",
            &["never: source.a < source.b / source.a == source.b"],
        ),
        (
            "source.a == source.b || source.b != source.a",
            &["always: source.a == source.b / source.b != source.a"],
        ),
        // For strings, `<` is unknown but `!=` is not.
        ("source.a < source.b && source.b != source.a", &[]),
        ("source.a == source.b && source.a <= source.b", &[]),
        ("source.a <= source.b && source.b <= source.a", &[]),
        (
            "source.a == source.b && source.b == source.a",
            &["implied: source.b == source.a / source.a == source.b"],
        ),
    ] {
        assert_eq!(found(text), expected, "{text}");
    }
}
