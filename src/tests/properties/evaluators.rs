//! The evaluator of constants and type inference agree on constant expressions.

use crate::properties::config;
use crate::semantic::eval::{Constant, evaluate};
use crate::semantic::types::{Certainty, NoScope, infer};
use crate::syntax::parse::expression;
use proptest::prelude::*;
use proptest::sample::select;

/// Returns an expression without names. Many are invalid, or have an invalid part that's skipped.
fn constant() -> impl Strategy<Value = String> {
    let literals = ["true", "false", "true", "false", "null", "0", "2", "\"a\"", "\"1\"", "[][0]"];
    let operators = ["||", "&&", "||", "&&", "==", "!=", ">", "<=", "+", "*"];

    select(literals.to_vec()).prop_map(str::to_owned).prop_recursive(3, 12, 3, move |part| {
        prop_oneof![
            6 => (part.clone(), select(operators.to_vec()), part.clone())
                .prop_map(|(left, operator, right)| format!("({left} {operator} {right})")),
            1 => part.clone().prop_map(|operand| format!("(!{operand})")),
            1 => (any::<bool>(), part.clone(), part)
                .prop_map(|(condition, yes, no)| format!("({condition} ? {yes} : {no})")),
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
        // Inference doesn't ask for the type of an operand that's `null` or that it skips.
        Constant::Error(_) if text.contains("||") || text.contains("&&") => {}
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

proptest! {
    #![proptest_config(config())]

    #[test]
    fn both_evaluators_agree(texts in prop::collection::vec(constant(), 40)) {
        for text in texts {
            compare_evaluators(&text)?;
        }
    }
}
