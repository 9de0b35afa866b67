//! The evaluator of constants and type inference agree on constant expressions.

use crate::properties::config;
use crate::semantic::eval::{Constant, evaluate};
use crate::semantic::types::{Certainty, NoScope, infer};
use crate::syntax::parse::expression;
use proptest::prelude::*;
use proptest::sample::select;

/// The expressions besides binary operations. `A`, `B`, and `C` stand for their parts.
const FORMS: [&str; 22] = [
    "(!A)",
    "(-A)",
    "(true ? A : B)",
    "(false ? A : B)",
    "(A ? B : C)",
    // Templates
    r#""${A}""#,
    r#""${A}-${B}""#,
    r#""%{ if A }${B}%{ else }${C}%{ endif }""#,
    r#""%{ for x in [A, B] }${x},%{ endfor }""#,
    // Collections
    "[A, B]",
    "{ a = A, b = B }",
    "{ (A) = B, a = C }",
    // Loops
    "[for x in A : x]",
    "[for x in [A, B] : x if C]",
    "[for k, x in { a = A, b = B } : [k, x]]",
    "{ for x in [A, B] : x => C }",
    "{ for x in [A, B] : x => C... }",
    // Indexes
    "(A)[B]",
    "[A, B][C]",
    "{ a = A, 2 = B }[C]",
    "(A).a",
    "(A)[*]",
];

/// Returns an expression without free names. Many are invalid, or have an invalid part that's skipped.
fn constant() -> impl Strategy<Value = String> {
    let literals = ["true", "false", "true", "false", "null", "0", "2", "\"a\"", "\"1\"", "[][0]"];
    let operators = ["||", "&&", "||", "&&", "==", "!=", ">", "<=", "+", "*"];

    select(literals.to_vec()).prop_map(str::to_owned).prop_recursive(3, 64, 2, move |part| {
        prop_oneof![
            (part.clone(), select(operators.to_vec()), part.clone())
                .prop_map(|(left, operator, right)| format!("({left} {operator} {right})")),
            (select(FORMS.to_vec()), [part.clone(), part.clone(), part]).prop_map(
                |(form, parts)| {
                    form.replace('A', &parts[0]).replace('B', &parts[1]).replace('C', &parts[2])
                }
            ),
        ]
    })
}

fn compare_evaluators(text: &str) -> Result<(), TestCaseError> {
    let expr = expression(text).unwrap();
    let inferred = infer(&mut NoScope, &expr, text, &|span| span);
    let inferred_value = inferred.value.to_value();

    match evaluate(&expr, text) {
        Constant::Known(value) => {
            let fails =
                inferred.problems.iter().any(|problem| problem.certainty == Certainty::Always);
            prop_assert!(!fails, "only inference rejects {}", text);
            prop_assert!(inferred_value.is_none_or(|other| other.equals(&value)), "{}", text);
        }
        Constant::Error(_) => {
            let is_accepted = inferred_value.is_some() && inferred.problems.is_empty();
            prop_assert!(!is_accepted, "only inference accepts {}", text);
        }
        Constant::NotConstant(_) => prop_assert!(false, "{} has no name", text),
    }
    Ok(())
}

/// `terraform console` accepts both.
#[test]
fn a_conjunction_with_null_hides_an_error_beside_it() {
    compare_evaluators("[][0] && (true && null)").unwrap();
    compare_evaluators("[][0] || !(null && true)").unwrap();
}

/// `terraform console` rejects all of them.
#[test]
fn an_operand_that_is_skipped_or_null_still_needs_a_type() {
    for text in [
        "true || 0 / 0",
        "null || false",
        "false && (false ? 0 : null)",
        "false && (true ? 0 : [][0])",
    ] {
        assert!(matches!(evaluate(&expression(text).unwrap(), text), Constant::Error(_)), "{text}");
        compare_evaluators(text).unwrap();
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn both_evaluators_agree(texts in prop::collection::vec(constant(), 40)) {
        for text in texts {
            compare_evaluators(&text)?;
        }
    }
}
