//! Evaluation of constants: any expression has a value or an error, and a string value that is
//! written as a literal evaluates to the same string.

use crate::schema::bundle::literal;
use crate::semantic::eval::{Constant, StaticFault, Value, evaluate, source_string};
use crate::syntax::escape::in_quotes;
use crate::syntax::native::Reader;
use crate::syntax::parse::expression;

/// Checks all of these properties for `text`.
pub(crate) fn assert_constants_evaluate(text: &str) {
    let attribute = format!("x = {text}\n");
    let mut reader = Reader::default();
    if !reader.read(&attribute).is_empty() || reader.outline.len() != 1 {
        return;
    }
    match source_string(text) {
        Ok(value) => {
            let again = source_string(&in_quotes(&value));
            assert_eq!(again.as_ref(), Ok(&value), "written as {}", in_quotes(&value));
        }
        Err(fault) => {
            if let StaticFault::Error(error) = &fault {
                let reason = &error.reason;
                assert!(!reason.contains('\n') && !reason.ends_with('.'), "{reason}");
            }
            let whole = |span: crate::span::Span| text.get(span.range()).is_some();
            assert!(fault.span().is_none_or(whole), "{fault:?}");
            let known = !matches!(fault, StaticFault::Error(_));
            assert!(!known || fault.span().is_some(), "{fault:?}");
        }
    }
    let Some(expr) = expression(text) else { return };
    let value = match evaluate(&expr, text) {
        Constant::Known(value) => value,
        Constant::NotConstant(reason) => {
            assert!(reason.span.is_none_or(|span| text.get(span.range()).is_some()));
            return;
        }
        Constant::Error(error) => {
            assert!(error.span.is_none_or(|span| text.get(span.range()).is_some()), "{error:?}");
            return;
        }
    };
    assert!(value.equals(&value.clone()));
    if !has_spelling(&value) {
        return;
    }
    let written = literal(&value);
    let again = expression(&written).map(|expr| evaluate(&expr, &written));
    assert!(matches!(again, Some(Constant::Known(_))), "{written}: {again:?}");
}

/// Checks whether all numbers in a value can be written with a reasonable number of digits.
fn has_spelling(value: &Value) -> bool {
    match value {
        Value::Number(number) => number.text().is_some(),
        Value::Tuple(items) | Value::List(_, items) => items.iter().all(has_spelling),
        Value::Object(items) | Value::Map(_, items) => items.values().all(has_spelling),
        Value::Null(_) | Value::Bool(_) | Value::String(_) => true,
    }
}
