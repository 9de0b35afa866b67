//! The unsafe repairs of a `where` keep its truth table, and never decide what depends on an unknown value.

use crate::diagnostic::edit::Safety;
use crate::languages::rootform::expression::parse_native;
use crate::lint::LintOverrides;
use crate::project::Overrides;
use crate::properties::config;
use crate::semantic::condition::expr::{Expr, Kind, Operator, StepKind};
use crate::syntax::lexer::lex;
use crate::tests::helpers::memory::{path_of, project};
use proptest::prelude::*;
use std::array;

const NAMES: [&str; 2] = ["a", "b"];

/// Literals are below this number, so it stands for all other values.
const OTHER: i64 = 3;

/// A condition in the source, with its intended result for each value of `a` and of `b`.
#[derive(Clone, Debug)]
struct Condition {
    source: String,
    table: [[bool; 4]; 4],
}

impl Condition {
    fn new(source: String, holds: impl Fn([usize; 2]) -> bool) -> Self {
        Self { source, table: array::from_fn(|a| array::from_fn(|b| holds([a, b]))) }
    }

    fn holds(&self, [a, b]: [usize; 2]) -> bool {
        self.table[a][b]
    }
}

fn literal() -> impl Strategy<Value = usize> {
    0..OTHER as usize
}

/// Joins `leaves` with logical operators.
fn combined(
    leaves: impl Strategy<Value = Condition> + 'static,
) -> impl Strategy<Value = Condition> {
    leaves.prop_recursive(2, 4, 2, |inner| {
        (inner.clone(), inner, 0..3).prop_map(|(x, y, form)| match form {
            0 => Condition::new(format!("({}) && ({})", x.source, y.source), |at| {
                x.holds(at) && y.holds(at)
            }),
            1 => Condition::new(format!("({}) || ({})", x.source, y.source), |at| {
                x.holds(at) || y.holds(at)
            }),
            _ => Condition::new(format!("!({})", x.source), |at| !x.holds(at)),
        })
    })
}

fn valid() -> impl Strategy<Value = Condition> {
    combined((0..NAMES.len(), literal()).prop_map(|(name, value)| {
        Condition::new(format!("source.{} == {value}", NAMES[name]), |at| at[name] == value)
    }))
}

/// `x == 1 || 2`, or `contains([1, 2], x)` with or without an operator that binds more tightly than `||`.
fn membership() -> impl Strategy<Value = Condition> {
    let values = prop::collection::vec(literal(), 1..4);
    (0..NAMES.len(), values, valid(), 0..4).prop_map(|(name, values, other, form)| {
        let items: Vec<String> = values.iter().map(usize::to_string).collect();
        let call = format!("contains([{}], source.{})", items.join(", "), NAMES[name]);
        let is_member = |at: [usize; 2]| values.contains(&at[name]);
        match form {
            0 => Condition::new(
                format!("source.{} == {}", NAMES[name], items.join(" || ")),
                is_member,
            ),
            1 => Condition::new(format!("!{call}"), |at| !is_member(at)),
            2 => Condition::new(format!("{call} && ({})", other.source), |at| {
                is_member(at) && other.holds(at)
            }),
            _ => Condition::new(call, is_member),
        }
    })
}

/// A conditional with one constant branch.
fn conditional() -> impl Strategy<Value = Condition> {
    (valid(), valid(), any::<[bool; 2]>()).prop_map(
        |(test, branch, [constant, is_branch_first])| {
            let source = if is_branch_first {
                format!("{} ? {} : {constant}", test.source, branch.source)
            } else {
                format!("{} ? {constant} : {}", test.source, branch.source)
            };
            Condition::new(source, |at| {
                if test.holds(at) == is_branch_first { branch.holds(at) } else { constant }
            })
        },
    )
}

/// Returns the condition after `--fix --unsafe-fixes`.
fn repaired(condition: &str) -> String {
    let path = "farm/rules.rf.hcl";
    let text = format!(
        "rule \"hen\" {{\n  match {{\n    type = \"farm_hen\"\n    where = {condition}\n  }}\n  as = rf.concept.subnet\n}}\n"
    );
    let lints = LintOverrides::new(Vec::new(), vec!["correctness".to_owned()], Vec::new()).unwrap();
    let mut project = project([(path, &text)], "", Overrides { lints, ..Overrides::default() });
    project.fix(Safety::Unsafe);

    let text = project.text(&path_of(path)).unwrap().to_string();
    let (_, rest) = text.split_once("where = ").unwrap();
    rest.split_once("\n  }").unwrap().0.to_owned()
}

/// Evaluates a valid condition in three-valued logic. `None` is unknown.
fn evaluate(expr: &Expr, values: [Option<i64>; 2]) -> Option<bool> {
    match &expr.bare().kind {
        Kind::Not(inner) => evaluate(inner, values).map(|result| !result),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let decisive = binary.operator == Operator::Or;
            let [left, right] = [&binary.left, &binary.right].map(|side| evaluate(side, values));
            if [left, right].contains(&Some(decisive)) { Some(decisive) } else { left.and(right) }
        }
        Kind::Binary(binary) => {
            let (Kind::Traversal(path), Kind::Integer(literal)) =
                (&binary.left.kind, &binary.right.kind)
            else {
                panic!("not repaired: {expr:?}")
            };
            let StepKind::Attribute(name) = &path.steps[0].kind else {
                panic!("no attribute: {expr:?}")
            };
            let value = values[usize::from(name.text == NAMES[1])]?;
            binary.operator.holds(value.cmp(literal))
        }
        _ => panic!("not repaired: {expr:?}"),
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn repairs_keep_the_truth_table(condition in combined(prop_oneof![membership(), conditional()])) {
        let source = repaired(&condition.source);
        let expr = parse_native(&source, &lex(&source)).expr;

        let inputs = || (0..=OTHER).map(Some).chain([None]);
        let candidates = |value: Option<i64>| {
            let known = value.map(|known| usize::try_from(known).unwrap());
            known.map_or(0..=OTHER as usize, |known| known..=known)
        };
        for (a, b) in inputs().flat_map(|a| inputs().map(move |b| (a, b))) {
            let Some(result) = evaluate(&expr, [a, b]) else {
                prop_assert!(a.is_none() || b.is_none(), "{source}");
                continue;
            };
            let all_agree = candidates(a).all(|a| candidates(b).all(|b| condition.holds([a, b]) == result));
            prop_assert!(all_agree, "{source} with {a:?} and {b:?}");
        }
    }
}
