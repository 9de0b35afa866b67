use super::*;
use crate::semantic::eval::{Constant, Value, evaluate};
use crate::syntax::parse::expression;

fn read(text: &str) -> Result<SchemaType, Box<Diagnostic>> {
    SchemaType::read(&expression(text).expect("an expression"))
}

fn constant(text: &str) -> Value {
    match evaluate(&expression(text).expect("an expression"), text) {
        Constant::Known(value) => value,
        _ => panic!("{text} is not constant"),
    }
}

/// Converts a value to a type, and describes each mismatch as `PATH: REASON`.
fn fits(type_text: &str, value_text: &str) -> Result<(), String> {
    let Err(mismatches) = read(type_text).unwrap().fit(constant(value_text)) else {
        return Ok(());
    };

    let descriptions: Vec<String> = mismatches
        .iter()
        .map(|mismatch| format!("{}: {}", mismatch.steps(), mismatch.reason))
        .collect();
    Err(descriptions.join("; "))
}

#[test]
fn types_are_parsed_and_printed_alike() {
    for text in [
        "string",
        "list(set(map(any)))",
        "tuple([string, bool])",
        "object({ a = number, b = optional(list(string)) })",
        "object({})",
    ] {
        assert_eq!(read(text).unwrap().to_string(), text);
    }
}

#[test]
fn invalid_types_are_reported() {
    for (text, message) in [
        ("strng", "unknown type `strng`"),
        ("\"string\"", "expected a type, found a string"),
        ("list", "expected one type argument for `list`"),
        ("list(string, number)", "expected one type argument for `list`"),
        ("list(string...)", "expected one type argument for `list`"),
        ("object({ a = optional(bool, true) })", "expected one type argument for `optional`"),
        ("optional(string)", "`optional(…)` is only allowed for attributes of an `object` type"),
        ("array(string)", "unknown type `array`"),
        ("[string]", "expected a type"),
    ] {
        assert_eq!(read(text).unwrap_err().message, message, "{text}");
    }
}

#[test]
fn values_are_converted_as_in_hcl() {
    for (type_text, value) in [
        ("number", "\"8080\""),
        ("string", "1"),
        ("bool", "\"true\""),
        ("list(string)", "[\"a\", 1, true]"),
        ("set(number)", "[1, 1]"),
        ("map(number)", "{ a = 1, b = \"2\" }"),
        ("list(any)", "[1, \"a\"]"),
        ("tuple([string, number])", "[1, \"2\"]"),
        ("object({ a = number, b = optional(string) })", "{ a = 1, c = 2 }"),
        ("list(number)", "null"),
    ] {
        assert_eq!(fits(type_text, value), Ok(()), "{type_text} {value}");
    }
}

#[test]
fn type_error_contains_the_path() {
    for (type_text, value, fault) in [
        ("number", "\"x\"", ": expected a number, found `\"x\"`"),
        ("bool", "1", ": expected a boolean, found a number"),
        ("list(number)", "[1, [2]]", "[1]: expected a number, found a list"),
        ("map(list(bool))", "{ a = [{}] }", ".a[0]: expected a boolean, found an object"),
        ("tuple([string])", "[]", ": expected 1 element, found 0"),
        ("object({ a = number })", "{}", ": missing attribute `a`"),
        (
            "map(object({ a = number, b = bool }))",
            "{ x = { a = [] }, y = { a = 1, b = true }, z = 1 }",
            ".x.a: expected a number, found a list; .x: missing attribute `b`; \
             .z: expected an object, found a number",
        ),
        ("list(any)", "[1, []]", ": expected elements of the same type"),
        ("string", "[]", ": expected a string, found a list"),
        ("map(string)", "[]", ": expected a map, found a list"),
    ] {
        assert_eq!(fits(type_text, value), Err(fault.to_owned()), "{type_text} {value}");
    }
}

#[test]
fn elements_of_sets_are_sorted() {
    for (element_type, items, ordered) in [
        (SchemaType::String, "[\"b\", null, \"a\", \"b\"]", "[\"a\", \"b\", null]"),
        (SchemaType::Number, "[10, 9, \"1\"]", "[1, 9, 10]"),
        (SchemaType::Bool, "[true, false]", "[false, true]"),
        (
            SchemaType::List(Box::new(SchemaType::Number)),
            "[[2], [1, 3], [1]]",
            "[[1, 3], [1], [2]]",
        ),
        (
            SchemaType::Map(Box::new(SchemaType::Number)),
            "[{ b = 1 }, { a = 2 }]",
            "[{ a = 2 }, { b = 1 }]",
        ),
    ] {
        let set_type = SchemaType::Set(Box::new(element_type));
        let set = set_type.fit(constant(items)).unwrap();
        assert_eq!(set, set_type.fit(constant(ordered)).unwrap(), "{items}");

        let Value::List(_, elements) = set else { panic!("{items} is not a list") };
        assert_eq!(
            crate::semantic::types::Type::from(&Value::Tuple(elements)),
            (&constant(ordered)).into()
        );
    }
}

#[test]
fn duplicate_elements_of_large_sets_are_counted_once() {
    let set_type = SchemaType::Set(Box::new(SchemaType::String));
    let items = |count: usize| (0..count).map(|n| Value::String((n % 50).to_string()));
    for (count, distinct_count) in [(30, 30), (60, 50), (1_000, 50)] {
        match set_type.fit(Value::Tuple(items(count).collect())) {
            Ok(Value::List(_, items)) => assert_eq!(items.len(), distinct_count),
            other => panic!("{other:?}"),
        }
    }
}
