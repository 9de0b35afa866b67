//! Tests that compare the results of `review` with a brute-force evaluation in three-valued logic.

use crate::languages::rootform::expression::parse_native;
use crate::semantic::condition::expr::{Binary, Expr, Kind, Operator};
use crate::semantic::condition::{Observation, Term, is_independent, review, same};
use crate::syntax::lexer::lex;
use proptest::prelude::*;

/// Value of a traversal.
#[derive(Clone, Copy, PartialEq, Debug)]
enum PathValue {
    Unknown,
    Bool(bool),
    Text(&'static str),
    Number(i64),
}

const PATH_VALUES: [PathValue; 12] = [
    PathValue::Unknown,
    PathValue::Bool(false),
    PathValue::Bool(true),
    PathValue::Text("a"),
    PathValue::Text("b"),
    PathValue::Text("c"),
    PathValue::Number(-1),
    PathValue::Number(0),
    PathValue::Number(1),
    PathValue::Number(2),
    PathValue::Number(3),
    PathValue::Number(4),
];

/// Values of `source.a` and `source.b`.
#[derive(Clone, Copy, Debug)]
struct Assignment {
    a: PathValue,
    b: PathValue,
}

fn assignments() -> impl Iterator<Item = Assignment> {
    PATH_VALUES.into_iter().flat_map(|a| PATH_VALUES.map(|b| Assignment { a, b }))
}

/// Evaluates an operand of a comparison in `text`.
fn evaluate_operand(expr: &Expr, text: &str, assignment: Assignment) -> PathValue {
    match &expr.bare().kind {
        Kind::Integer(number) => PathValue::Number(*number),
        Kind::Bool(value) => PathValue::Bool(*value),
        Kind::String(string) => PathValue::Text(if string == "a" { "a" } else { "b" }),
        _ if text[expr.span.range()].ends_with('a') => assignment.a,
        _ => assignment.b,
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
fn evaluate(expr: &Expr, text: &str, assignment: Assignment) -> Truth {
    match &expr.bare().kind {
        Kind::Bool(value) => Truth::from(*value),
        Kind::Not(inner) => evaluate(inner, text, assignment).negated(),
        Kind::Binary(binary) => {
            let side = |expr| evaluate(expr, text, assignment);
            match binary.operator {
                Operator::And => side(&binary.left).min(side(&binary.right)),
                Operator::Or => side(&binary.left).max(side(&binary.right)),
                _ => evaluate_comparison(binary, text, assignment),
            }
        }
        other => panic!("not a predicate: {other:?}"),
    }
}

fn evaluate_comparison(binary: &Binary, text: &str, assignment: Assignment) -> Truth {
    let left = evaluate_operand(&binary.left, text, assignment);
    let right = evaluate_operand(&binary.right, text, assignment);
    let order = match (left, right) {
        (PathValue::Number(left), PathValue::Number(right)) => left.cmp(&right),
        (PathValue::Bool(_), PathValue::Bool(_)) | (PathValue::Text(_), PathValue::Text(_)) => {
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

fn parse(text: &str) -> Expr<'_> {
    parse_native(text, &lex(text)).expr
}

fn literal() -> impl Strategy<Value = &'static str> {
    prop::sample::select(vec!["0", "1", "2", "3", "\"a\"", "\"b\"", "true", "false", "1", "2"])
}

fn comparison() -> impl Strategy<Value = String> {
    let join = |(left, operator, right): (&str, &str, &str)| format!("{left} {operator} {right}");
    let operator = prop::sample::select(vec!["==", "!=", "<", "<=", ">", ">=", "==", "=="]);
    let path = || prop::sample::select(vec!["source.a", "source.a", "source.b"]);
    prop_oneof![
        8 => (path(), operator.clone(), literal()).prop_map(join),
        2 => (literal(), operator.clone(), path()).prop_map(join),
        1 => (path(), operator, path()).prop_map(join),
    ]
}

fn integer_comparison() -> impl Strategy<Value = String> {
    let operator = prop::sample::select(vec!["==", "!=", "<", "<=", ">", ">="]);
    (operator, 0..4).prop_map(|(operator, number)| format!("source.a {operator} {number}"))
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

fn evaluate_term(term: &Term, text: &str, assignment: Assignment) -> Truth {
    let result = evaluate(term.expr, text, assignment);
    if term.negated { result.negated() } else { result }
}

/// Asserts that an observation about `condition`, which was parsed from `text`, holds for all values.
fn assert_observation_holds(observation: &Observation, condition: &Expr, text: &str) {
    match observation {
        Observation::Constant { expr, value, .. } => {
            for assignment in assignments() {
                let result = evaluate(expr, text, assignment);
                assert_eq!(result, Truth::from(*value), "{text}: {observation:?}");
            }
        }
        Observation::Always { whole, .. } => {
            for assignment in assignments() {
                let result = evaluate(whole, text, assignment);
                assert_ne!(result, Truth::False, "{text}: {observation:?}");
            }
        }
        Observation::Never { of: terms } => {
            for assignment in assignments() {
                let result = terms.iter().map(|term| evaluate_term(term, text, assignment)).min();
                assert_ne!(result, Some(Truth::True), "{text}: {observation:?}");
            }
        }
        Observation::SameOperands { binary, .. } => assert!(same(&binary.left, &binary.right)),
        Observation::Repeated { part, .. } | Observation::Implied { part, .. } => {
            let mut shorter_text = text.to_owned();
            shorter_text.replace_range(part.removal.range(), "");
            let shorter = parse(&shorter_text);

            for assignment in assignments() {
                assert_eq!(
                    evaluate(condition, text, assignment),
                    evaluate(&shorter, &shorter_text, assignment),
                    "{text} and {shorter_text} where {assignment:?}: {observation:?}"
                );
            }
        }
    }
}

proptest! {
    #![proptest_config(crate::properties::config())]

    #[test]
    fn findings_hold_for_all_values(text in predicate()) {
        let condition = parse(&text);
        for observation in review(&condition) {
            assert_observation_holds(&observation, &condition, &text);
        }
    }

    #[test]
    fn the_fast_path_hides_no_problem(
        a in comparison(),
        b in comparison(),
        c in comparison(),
        has_greatest_integer in any::<bool>(),
    ) {
        let c = c.replace("source.a", "source.c");
        let c = if has_greatest_integer { c.replace('1', &i64::MAX.to_string()) } else { c };

        for text in [format!("{a} && ({b} || {c})"), format!("{a} || {b}"), format!("{a} && {c}"), c] {
            let condition = parse(&text);
            prop_assert!(!is_independent(&condition) || review(&condition).is_empty(), "{}", text);
        }
    }

    /// Checks that all contradictions in a chain of comparisons are found.
    #[test]
    fn simple_conditions_are_analyzed_completely(
        comparisons in prop::collection::vec(integer_comparison(), 2..5),
        is_or in any::<bool>(),
    ) {
        let text = comparisons.join(if is_or { " || " } else { " && " });
        let condition = parse(&text);

        // A chain of `||` that is true for all numbers, or a chain of `&&` that is false for all numbers.
        let is_trivial = assignments()
            .filter(|assignment| matches!(assignment.a, PathValue::Number(_)))
            .all(|assignment| evaluate(&condition, &text, assignment) == Truth::from(is_or));

        let observations = review(&condition);
        let reports_trivial = observations.iter().any(|observation| {
            matches!(observation, Observation::Never { .. } | Observation::Always { .. })
        });
        let reports_removal = observations.iter().any(|observation| {
            matches!(observation, Observation::Repeated { .. } | Observation::Implied { .. })
        });

        // A repeated operand may hide other problems until it is removed.
        prop_assert!(!is_trivial || reports_trivial || reports_removal, "{}", text);
        prop_assert!(!reports_trivial || is_trivial, "{}", text);
    }
}

/// Returns the observations about a condition in a short form.
fn summaries(text: &str) -> Vec<String> {
    review(&parse(text)).iter().map(|observation| summarize(observation, text)).collect()
}

fn summarize(observation: &Observation, text: &str) -> String {
    let quote = |expr: &Expr| &text[expr.span.range()];
    match observation {
        Observation::Constant { expr, value, part: None } => format!("{value}: {}", quote(expr)),
        Observation::Constant { expr, value, part: Some(_) } => {
            format!("{value} part: {}", quote(expr))
        }
        Observation::Always { of, .. } => format!("always: {}", quote_terms(of, text)),
        Observation::Never { of } => format!("never: {}", quote_terms(of, text)),
        Observation::SameOperands { expr, .. } => format!("same: {}", quote(expr)),
        Observation::Repeated { part, .. } => format!("again: {}", quote(part.expr)),
        Observation::Implied { part, by, .. } => {
            format!("implied: {} / {}", quote(part.expr), quote_terms(&[*by], text))
        }
    }
}

fn quote_terms(terms: &[Term], text: &str) -> String {
    let quote = |term: &Term| {
        let sign = if term.negated { "!" } else { "" };
        format!("{sign}{}", &text[term.expr.span.range()])
    };
    terms.iter().map(quote).collect::<Vec<_>>().join(" / ")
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
        assert_eq!(summaries(text), expected, "{text}");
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
        assert_eq!(summaries(text), expected, "{text}");
    }
}
