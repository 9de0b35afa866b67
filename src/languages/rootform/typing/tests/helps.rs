//! Tests that the code suggested in helps is valid and has the probable intention.

use super::*;

/// Returns the message and the help of the only diagnostic of `text`.
fn told(text: &str, check: impl Fn(&ParsedExpr, &mut Report)) -> (String, String) {
    let tokens = lex(text);
    let mut diagnostics = Vec::new();
    check(&parse_native(text, &tokens), &mut Report { text, diagnostics: &mut diagnostics });
    let [diagnostic] = diagnostics.as_slice() else { panic!("{text}: {diagnostics:?}") };
    let title = diagnostic.fix.as_ref().map(|fix| fix.message.clone());
    (diagnostic.message.clone(), diagnostic.help.clone().or(title).unwrap_or_default())
}

fn help_for_predicate(text: &str) -> String {
    let check = |parsed: &ParsedExpr, report: &mut Report| {
        predicate(parsed, report);
    };
    told(text, check).1
}

fn help_for_assertion(text: &str) -> String {
    let check = |parsed: &ParsedExpr, report: &mut Report| {
        assertion(parsed, report);
    };
    told(text, check).1
}

#[test]
fn helps_for_predicates() {
    const COMPARE: &str = "write a comparison such as `source.name == \"main\"`";
    for (text, expected) in [
        ("foo", COMPARE),
        ("target.x", COMPARE),
        ("source", COMPARE),
        ("source.a.0", COMPARE),
        ("TRUE", "did you mean `true`?"),
        ("sorce.a", "compare it with `true`"),
        ("!source.a", "compare it with `false`"),
        ("source.a == !true", "write `!(source.a == true)`"),
        ("!source.a == true", "write `!(source.a == true)`"),
        ("!!source.a == true", "write `source.a == true`"),
        ("!(source.a) == true", "write `!(source.a == true)`"),
        ("(source.a == 1) == (source.b == 2)", "write `(a && b) || (!a && !b)`"),
        ("source.a == ACTIVE", "if it is a string, write `\"ACTIVE\"`"),
        ("length(source.a) > 1", "compare attributes of `source` with literals"),
        ("exists(contexts(rf.context.network))", "call it in the `assert` of a policy"),
        ("source.a[-1] == 1", "select one element by its index, such as `x[0]`"),
    ] {
        assert_eq!(help_for_predicate(text), expected, "{text}");
    }
    for (text, fixed) in
        [("foo", None), ("TRUE", Some("true")), ("sorce.a", Some("source.a == true"))]
    {
        assert_eq!(where_(text).1.as_deref(), fixed, "{text}");
    }
}

#[test]
fn helps_for_assertions() {
    for (text, expected) in [
        ("1 < length(contexts(rf.context.network)) < 3", "split the comparison into two"),
        ("true == \"true\"", "remove the quotes"),
        ("exists(contexts((rf.context.network)))", "remove the parentheses"),
        ("exists(rf.context.network)", "write `exists(contexts(rf.context.network))`"),
        ("contexts(rf.context.network)", "write `exists(contexts(rf.context.network))`"),
    ] {
        assert_eq!(help_for_assertion(text), expected, "{text}");
    }
}

#[test]
fn operand_without_a_type_causes_no_further_errors() {
    for text in ["true == 1 == 2", "!(true == 1) == 2", "(1 == true) < 3"] {
        assert_eq!(assert_(text).len(), 1, "{text}");
    }
}

#[test]
fn examples_contain_names_from_the_source() {
    for (text, position, expected) in [
        ("aws.c", Position::TargetConcept, "aws.concept.c"),
        ("aws.concept", Position::TargetConcept, "aws.concept.name"),
        ("aws.x.concept", Position::TargetConcept, "aws.concept.x"),
        ("concept", Position::RuleAs, "concept.name"),
        ("queue", Position::RuleAs, "concept.queue"),
        ("rf.subnet", Position::To, "rf.concept.subnet"),
        ("other.c", Position::RuleAs, "concept.c"),
    ] {
        let check = |parsed: &ParsedExpr, report: &mut Report| {
            reference(parsed, position, report);
        };
        let (message, _) = told(text, check);
        let expected = format!("such as `{expected}`, found `{text}`");
        assert!(message.ends_with(&expected), "{text}: {message}");
    }
}
