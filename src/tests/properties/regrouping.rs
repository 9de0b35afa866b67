//! Regrouping a long chain of `||` or `&&` keeps its result for true, false and unknown operands.

use crate::diagnostic::edit::Safety;
use crate::project::{Overrides, Project};
use crate::properties::config;
use crate::tests::helpers::to_json::to_json;
use indoc::formatdoc;
use proptest::prelude::*;
use proptest::sample::select;
use regex::Regex;
use std::iter::Peekable;
use std::sync::LazyLock;

/// Returns a chain whose operands contain `@`, which stands for a comparison.
fn chain() -> impl Strategy<Value = String> {
    let operand = select(&["@", "@", "@", "@", "@", "@", "!(@)", "(@ || @)", "(@ && @)"][..]);
    let operators = select(&[" || ", " && ", " ||\n", " &&\n", " || # c\n", "\n&& "][..]);
    (
        prop::collection::vec(operand, 52..135),
        operators,
        select(&["#", "@ && (#)", "!(#)", "@ || #"][..]),
    )
        .prop_map(|(operands, operator, around)| {
            let parts = around.replace('#', &operands.join(operator));
            let comparisons = (0..).map(|index| format!("source.a{index} == 1"));
            let mut parts = parts.split('@');
            let first = parts.next().unwrap().to_owned();
            parts.zip(comparisons).fold(first, |text, (part, comparison)| text + &comparison + part)
        })
}

/// Returns the `where` of a rule after the safe fixes, and the lints that still report its depth.
fn regrouped(condition: &str, is_json: bool) -> (String, Vec<&'static str>) {
    let native = formatdoc! {r#"
        rule "r" {{
        match {{
        type = "t"
        where = (
        {condition}
        )
        }}
        as = rf.concept.subnet
        }}
    "#};
    let file = if is_json {
        ("/memory/a.rf.json".into(), to_json(&native))
    } else {
        ("/memory/a.rf.hcl".into(), native)
    };
    let mut project = Project::in_memory([file], Overrides::default()).unwrap();
    let fixes = project.fix(Safety::Safe);
    assert!(fixes.undone.is_empty(), "{:?}", fixes.undone);
    let found = project.diagnostics().flat_map(|file| file.diagnostics);
    let about_depth =
        found.filter(|(_, found)| found.message.contains("nesting") || found.fix.is_some());
    let left = about_depth.map(|(_, found)| found.lint).collect();
    let (_, after) = fixes.changes[0].after.text.split_once("where").unwrap();
    (after.replace("\\n", " "), left)
}

/// Evaluates the condition at the start of `text` in Kleene's logic, with a parser of its own.
struct Evaluator<'a, I: Iterator<Item = &'a str>> {
    words: Peekable<I>,
    values: &'a [Option<bool>],
}

impl<'a, I: Iterator<Item = &'a str>> Evaluator<'a, I> {
    /// Evaluates operands that `operator` joins.
    fn chain(&mut self, operator: &str) -> Option<bool> {
        let decisive = operator == "||";
        let mut result = Some(!decisive);
        loop {
            let operand = if decisive { self.chain("&&") } else { self.operand() };
            result = if [result, operand].contains(&Some(decisive)) {
                Some(decisive)
            } else {
                result.and(operand)
            };
            if self.words.next_if_eq(&operator).is_none() {
                return result;
            }
        }
    }

    fn operand(&mut self) -> Option<bool> {
        match self.words.next().unwrap() {
            "!" => self.operand().map(|value| !value),
            "(" => {
                let value = self.chain("||");
                assert_eq!(self.words.next(), Some(")"));
                value
            }
            index => self.values[index.parse::<usize>().unwrap()],
        }
    }
}

/// Returns the result of the first condition in `text`, if each comparison has the value at its index.
fn result(text: &str, values: &[Option<bool>]) -> Option<bool> {
    static WORD: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"source\.a(\d+)|([()!]|&&|\|\|)").unwrap());
    let words = WORD.captures_iter(text).map(|found| found.extract::<1>().1[0]);
    Evaluator { words: words.peekable(), values }.chain("||")
}

/// Returns values for the comparisons. Most are the same, so that single ones decide.
fn values() -> impl Strategy<Value = Vec<Option<bool>>> {
    let exceptions = prop::collection::vec((0..150_usize, any::<Option<bool>>()), 0..6);
    (any::<bool>(), exceptions).prop_map(|(usual, exceptions)| {
        let mut values = vec![Some(usual); 300];
        for (index, value) in exceptions {
            values[index] = value;
        }
        values
    })
}

proptest! {
    #![proptest_config(config())]

    #[test]
    #[ignore = "slow: long chains of conditions"]
    fn regrouping_keeps_the_three_valued_result(
        condition in chain().prop_filter("has room for parentheses", |chain| chain.len() < 4000),
        inputs in prop::collection::vec(values(), 8),
        is_json in any::<bool>(),
    ) {
        let (after, left) = regrouped(&condition, is_json && !condition.contains('#'));
        prop_assert_eq!(left, [""; 0], "{}", after);
        prop_assert_eq!(after.matches("# c").count(), condition.matches("# c").count());
        for values in inputs {
            prop_assert_eq!(result(&after, &values), result(&condition, &values), "{}", after);
        }
    }
}
