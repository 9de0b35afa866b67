//! Tests of evaluation: rules, recorded results of the Terraform console, and limits.

use super::*;
use crate::span::Span;
use hcl_edit::structure::Body;

/// Evaluates `x = EXPR`.
fn value_of(expr: &str) -> Option<Constant> {
    let text = format!("x = {expr}\n");
    let body: Body = hcl_edit::parser::parse_body(&text).ok()?;
    Some(evaluate(&body.attributes().next()?.value, &text))
}

/// Evaluates `x = EXPR` as a static string.
fn static_string_of(expr: &str) -> Result<String, StaticFault> {
    let text = format!("x = {expr}\n");
    let body: Body = hcl_edit::parser::parse_body(&text).unwrap();
    static_string(&body.attributes().next().unwrap().value, &text)
}

/// Returns the result of `jsonencode(EXPR)`, or `ERR`.
fn json_of(expr: &str) -> String {
    let json = match value_of(expr) {
        Some(Constant::Known(value)) => encode(&value),
        Some(_) => return "ERR".to_owned(),
        None => return "does not parse".to_owned(),
    };

    // `jsonencode` does not support infinities.
    if json.contains("Inf") { "ERR".to_owned() } else { json }
}

/// Returns a value as JSON with sorted keys.
fn encode(value: &Value) -> String {
    let quote = |text: &str| serde_json::to_string(text).unwrap();

    match value {
        Value::Null(_) => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => number.text().unwrap_or_default(),
        Value::String(text) => quote(text),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let elements: Vec<String> = elements.iter().map(encode).collect();
            format!("[{}]", elements.join(","))
        }
        Value::Object(attributes) | Value::Map(_, attributes) => {
            let properties: Vec<String> = attributes
                .iter()
                .map(|(name, value)| format!("{}:{}", quote(name), encode(value)))
                .collect();
            format!("{{{}}}", properties.join(","))
        }
    }
}

/// Parses a file with one JSON object in each line.
fn parse_cases(lines: &str) -> Vec<serde_json::Value> {
    lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn recorded_results_match() {
    // Each case has the form `{"expr", "json"}`, where `json` is the result of `jsonencode` or `ERR`.
    let cases = parse_cases(include_str!("../../../tests/reference/recorded.jsonl"));
    assert!(cases.len() > 500);

    let mut differences = Vec::new();
    for case in &cases {
        let expr = case["expr"].as_str().unwrap();
        let recorded = case["json"].as_str().unwrap();
        let computed = json_of(expr);
        if computed != recorded {
            differences.push(format!("{expr:?}\n  recorded {recorded}\n  computed {computed}"));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn static_strings_match_the_reference_data() {
    let cases = parse_cases(include_str!("../../../tests/reference/static_strings.jsonl"));
    assert!(!cases.is_empty(), "the reference data has no cases");

    for case in &cases {
        let expr = case["expr"].as_str().unwrap();
        let result = static_string_of(expr);
        if case["accept"] == true {
            assert_eq!(result.as_deref(), Ok(case["value"].as_str().unwrap()), "{expr}");
        } else {
            let reason = case["why"].as_str().unwrap();
            let is_expected = result.as_ref().is_err_and(|fault| matches_reason(fault, reason));
            assert!(is_expected, "{expr}: {reason}, not {result:?}");
        }
    }
    eprintln!("{} reference cases hold", cases.len());
}

/// Checks whether a fault is the one that the reference data describes with `reason`.
fn matches_reason(fault: &StaticFault, reason: &str) -> bool {
    match fault {
        StaticFault::SeveralParts { .. } => reason == "multi-part template",
        StaticFault::NotString { value, .. } => reason == format!("result is {}", value.kind()),
        StaticFault::NotConstant(name) if name.is_function => reason.starts_with("Function"),
        StaticFault::NotConstant(_) => reason.starts_with("Variables"),
        StaticFault::Error(_) => {
            ["Incorrect condition type", "Invalid index", "Operation failed"].contains(&reason)
        }
    }
}

#[test]
fn operators_convert_their_operands() {
    for (expr, expected) in [
        (r#""1" + 1"#, "2"),
        (r#"1 < "2""#, "true"),
        (r#"!"1""#, "false"),
        (r#"-"5""#, "-5"),
        ("!1", "ERR"),
        ("true + 1", "ERR"),
        ("1 + null", "ERR"),
        ("0.1 + 0.2 == 0.3", "true"),
        ("1 / 3 * 3 == 1", "true"),
        ("-5 % 3", "-2"),
        ("1e3 % 0", "1000"),
        ("0 / 0", "ERR"),
        ("10 / 0 > 1e300", "true"),
        (r#""${10 / 0}s""#, "ERR"),
        ("-0 == 0", "true"),
        ("7 / 2", "3.5"),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
    let Some(Constant::Known(Value::Number(third))) = value_of("1 / 3") else { panic!() };
    assert_eq!(third.text(), Some(format!("0.{}5", "3".repeat(154))));
}

#[test]
fn equality_needs_identical_types() {
    for (expr, expected) in [
        (r#""3" == 3"#, "false"),
        ("1.0 == 1", "true"),
        ("null == null", "true"),
        (r#"(true ? null : 1) == (true ? null : "a")"#, "true"),
        (r#"[null] == [(true ? null : "a")]"#, "false"),
        ("[1] == [1]", "true"),
        ("[] == {}", "false"),
        (r#"(true ? [1] : ["a", "b"]) == ["1"]"#, "false"),
        (r#""e\u0301" == "\u00e9""#, "true"),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

#[test]
fn conditionals_unify_their_branches() {
    for (expr, expected) in [
        (r#"false ? "a" : 1"#, r#""1""#),
        (r#"true ? 1 : "a${0 / 0}""#, r#""1""#),
        ("true ? 1 : [][0]", "1"),
        ("true ? 1 : 0 / 0", "1"),
        ("true ? true : 0 / 0", "ERR"),
        ("true ? 1 : true", "ERR"),
        ("true ? 1 : [1]", "ERR"),
        (r#"true ? [1] : ["a"]"#, r#"["1"]"#),
        (r#"(true ? {a = 1} : {b = "x"}).a"#, r#""1""#),
        ("true ? null : 1", "null"),
        ("null ? 1 : 2", "ERR"),
        (r#""3" ? 1 : 2"#, "ERR"),
        ("true ? [null, 1] : [[1]]", "[null,1]"),
        ("true ? [true, 1] : []", "ERR"),
        ("true ? [null, [1]] : []", "ERR"),
        ("true ? {a = null, b = [1]} : {}", r#"{"a":null,"b":[1]}"#),
        ("true ? {a = null, b = 1, c = [1]} : {}", "ERR"),
        ("false ? {a = null, b = 1, c = true} : {}", "{}"),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

#[test]
fn indexes_and_attributes_select_elements() {
    for (expr, expected) in [
        ("[1, 2].1", "2"),
        (r#"[1]["0"]"#, "1"),
        ("[1][-1]", "ERR"),
        ("[1][0.5]", "ERR"),
        ("[1][1e30]", "ERR"),
        (r#"{"1" = 2}[1]"#, "2"),
        ("{a = 1}.b", "ERR"),
        ("null[*]", "[]"),
        ("(true ? null : [1])[*]", "ERR"),
        ("1[*]", "[1]"),
        ("[{a = [5]}, {a = [6]}].*.a[0]", "[5]"),
        ("[{a = [5]}, {a = [6]}][*].a[0]", "[5,6]"),
        ("[[{b = 1}]][*][*].b", "[[1]]"),
        ("[[1], [2]].0.0", "ERR"),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

#[test]
fn for_expressions_iterate_in_order() {
    for (expr, expected) in [
        ("[for k, v in {b = 1, a = 2} : k]", r#"["a","b"]"#),
        ("[for i, v in [7, 8] : i * v if v > 7]", "[8]"),
        ("{for v in [1, 2, 3] : v % 2 => v...}", r#"{"0":[2],"1":[1,3]}"#),
        (r#"{for v in ["a", "a"] : v => v}"#, "ERR"),
        ("[for v in 1 : v]", "ERR"),
        ("[for v in [[1], [2]] : [for v in v : v + 1]]", "[[2],[3]]"),
        (r#""%{ for i, v in [1, 2] }${i}${v},%{ endfor }""#, r#""01,12,""#),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

#[test]
fn templates_are_evaluated() {
    for (expr, expected) in [
        (r#""${"${1}"}""#, "1"),
        (r#"" ${~ 1 ~} ""#, r#""1""#),
        (r#""${1}${2}""#, r#""12""#),
        (r#""a ${~ " b " ~} c""#, r#""a b c""#),
        (r#""%{ if true ~} a %{~ else ~} b %{~ endif ~} c""#, r#""ac""#),
        (r#""%{ if false }a%{ else }\t\"\u0041%{ endif }""#, r#""\t\"A""#),
        (r#""$${x} %%{y} \U0001F600""#, r#""${x} %{y} 😀""#),
        (r#""a${null}""#, "ERR"),
        (r#""a${[1]}""#, "ERR"),
        ("<<EOT\n  a\n\n  ${~ 1 ~}  \n\n  b\nEOT", r#""  a\n\n1\n  b\n""#),
        ("<<-EOT\n    a\n  \n      b\n    EOT", r#""a\n  \n  b\n""#),
        ("<<-EOT\r\n  a\r\n    b\r\n  EOT", r#""a\r\n  b\r\n""#),
        (
            "<<-EOT\n    %{if true}\n    a\n  b\n    %{endif}\n   c\n  EOT",
            r#""  \n  a\nb\n  \n c\n""#,
        ),
        ("<<EOT\nEOT", r#""""#),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

/// The results are those of `terraform console`.
#[test]
fn a_decisive_operand_hides_an_error_in_the_other() {
    for (expr, expected) in [
        ("true || null > 0", "true"),
        ("false && \"a\" > 0", "false"),
        ("[][0] || true", "true"),
        ("null || true", "true"),
        ("false || [][0]", "ERR"),
        ("false || null", "ERR"),
        ("true && null", "false"),
        ("true || \"x\"", "ERR"),
        ("true || 0 / 0", "ERR"),
        ("true || [null > 0]", "ERR"),
    ] {
        assert_eq!(json_of(expr), expected, "{expr}");
    }
}

#[test]
fn first_variable_or_function_is_reported() {
    let variable = |name: &str, start| {
        let span = Some(Span::new(start, start + name.len()));
        Some(Constant::NotConstant(NotConstant { name: name.to_owned(), is_function: false, span }))
    };
    assert_eq!(value_of("source.mode"), variable("source", 4));
    assert_eq!(value_of("true || x"), variable("x", 12));
    assert_eq!(value_of("true ? x : 1"), variable("x", 11));
    assert_eq!(value_of("[x, 0 / 0]"), variable("x", 5));
    assert_eq!(json_of("false ? x : \"a\""), "\"a\"");
    let Some(Constant::NotConstant(NotConstant { name, is_function: true, span })) =
        value_of("a::b(1)")
    else {
        panic!()
    };
    assert_eq!((name.as_str(), span), ("a::b", Some(Span::new(4, 11))));
}

#[test]
fn static_strings_have_one_part() {
    assert_eq!(static_string_of(r#""${"${"a"}"}""#).as_deref(), Ok("a"));
    assert_eq!(static_string_of(r#"true ? "p${1}" : "q""#).as_deref(), Ok("p1"));
    for expr in [r#""p${"x"}""#, r#"("p${x}")"#, r#""${"p${1}"}""#, "<<EOT\n${1}\nEOT"] {
        assert!(matches!(static_string_of(expr), Err(StaticFault::SeveralParts { .. })), "{expr}");
    }
    let kind = |expr| match static_string_of(expr) {
        Err(StaticFault::NotString { value, .. }) => value.kind(),
        _ => "another fault",
    };
    assert_eq!(kind("null"), "null");
    assert_eq!(kind(r#""${1}""#), "number");
    assert_eq!(kind("[]"), "tuple");
    assert_eq!(static_string_of("x").unwrap_err().span(), Some(Span::new(4, 5)));
}

#[test]
#[ignore = "slow: uses up the budget of five expressions"]
fn expensive_expressions_are_rejected() {
    let nested = |depth: usize, inner: &str, outer: fn(&str) -> String| {
        (0..depth).fold(inner.to_owned(), |expr, _| outer(&expr))
    };
    let loops = nested(12, "1", |e| format!("[for v in [1,2,3,4,5,6,7,8,9] : {e}]"));
    let doubled = nested(20, "[1]", |e| format!("[for v in [{e}] : [v, v]]"));
    let texts = nested(20, "\"ab\"", |e| format!("[for v in [{e}] : \"${{v}}${{v}}\"][0]"));
    let branches = nested(14, "0 / 0", |e| format!("(true ? 1 : [for v in [1,2,3,4] : {e}])"));
    let failures = nested(20, "[0 / 0]", |e| format!("[for v in [{e}] : [v, v]]"));
    for expr in [loops, doubled, texts, branches, failures] {
        assert_eq!(json_of(&expr), "ERR");
    }
    assert_eq!(json_of(r#""1e600000000" * 2 > 1"#), "true");
    assert_eq!(json_of(r#""a${"1e600000000" + 0}""#), "ERR");
    assert_eq!(json_of(r#""1e-600000000" + "1e600000000" > 0"#), "true");
    assert_eq!(json_of(r#""1e600000000" % 7 == 0"#), "true");
    assert_eq!(json_of(r#""1e99999999999" + 1"#), "ERR");
}

#[test]
fn comments_do_not_change_the_value() {
    for source in [
        "(true /* a */ ? /* b */ \"x\" : # c\n \"y\")",
        "\"${ # a\r\r\n \"x\" /* b\r c */ }\"",
        "[for /* a */ v in [\"x\"] : /* b */ v][/* c */ 0]",
        "{ for v in [\"x\"] : v => /* a */ v }[\"x\"]",
        "{ a = /* a */ \"x\", # b\n }.a",
    ] {
        assert_eq!(source_string(source).as_deref(), Ok("x"), "{source}");
    }
}

#[test]
fn list_items_can_span_several_lines() {
    assert_eq!(source_string("1 == 1 ? \"x\"\r\n : \"y\"").as_deref(), Ok("x"));
    let fault = source_string("true\n? null : a").expect_err("no string");
    assert_eq!(fault.span().map(Span::range), Some(0..15));
}

#[test]
fn exponent_can_follow_the_decimal_point() {
    let source = "1.e3 == 1000 && 1.E+2 == 100 && 15.e-1 == 1.5 ? \"same\" : \"other\"";
    assert_eq!(source_string(source).as_deref(), Ok("same"));
    let steps = "{ e3 = \"step\" }.e3";
    assert_eq!(source_string(steps).as_deref(), Ok("step"));
    let Err(StaticFault::NotString { value, .. }) = source_string("1.e3") else { panic!() };
    assert_eq!(value.kind(), "number");
}

mod random {
    use super::*;
    use proptest::prelude::*;

    fn expression() -> impl Strategy<Value = String> {
        let leaf = prop_oneof![
            Just("null".to_owned()),
            Just("true".to_owned()),
            Just("v".to_owned()),
            Just("[]".to_owned()),
            "[0-9]{1,3}(\\.[0-9]{1,3})?(e-?[0-9]{1,2})?",
            "\"(a|1| |\\\\n|\\$\\$\\{|1e9|é){0,3}\"",
        ];
        leaf.prop_recursive(5, 40, 3, |inner| {
            let two = (inner.clone(), inner.clone());
            prop_oneof![
                (two.clone(), "[-+*/%<>]|==|!=|<=|>=|&&|[|][|]")
                    .prop_map(|((a, b), op)| format!("({a} {op} {b})")),
                (inner.clone(), two.clone()).prop_map(|(c, (a, b))| format!("({c} ? {a} : {b})")),
                two.clone().prop_map(|(a, b)| format!("[{a}, {b}]")),
                two.clone().prop_map(|(a, b)| format!("{{a = {a}, ({b}) = {a}}}")),
                two.clone().prop_map(|(a, b)| format!("({a})[{b}]")),
                (inner.clone(), "\\.a|\\.0|\\[\\*\\]|\\.\\*|\\[\\*\\]\\.a|\\.\\*\\.a\\[0\\]")
                    .prop_map(|(a, step)| format!("({a}){step}")),
                two.clone().prop_map(|(a, b)| format!("[for v in {a} : {b}]")),
                two.clone().prop_map(|(a, b)| format!("{{for i, v in {a} : i => {b}...}}")),
                two.clone().prop_map(|(a, b)| format!("\" x${{~ {a} ~}} ${{{b}}}\"")),
                two.prop_map(|(a, b)| format!("\"%{{if {a} ~}} t %{{else}}${{{b}}}%{{endif}}\"")),
                inner.prop_map(|a| format!("(<<-E\n  a\n    ${{{a}}}\n  E\n)")),
            ]
        })
    }

    proptest! {
        #[test]
        fn spans_of_errors_are_inside_the_text(expr in expression()) {
            let end = expr.len() + 4;
            let span = match value_of(&expr) {
                Some(Constant::NotConstant(reason)) => reason.span,
                Some(Constant::Error(error)) => error.span,
                _ => None,
            };
            prop_assert!(span.is_none_or(|span| span.range().end <= end));
        }
    }
}
