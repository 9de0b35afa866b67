//! The values that custom lints see in Rootform files.
//!
//! References, paths, and conditions have no value before Rootform reads a plan, so they become strings with their
//! canonical text:
//!
//! ```hcl
//! as    = cloud.concept.queue # "concept.queue"
//! by    = target.id           # ["target.id"]
//! where = (source.port==443)  # "source.port == 443"
//! ```

use super::builtins;
use super::expression::{parse_json, parse_native};
use super::typing::SymbolKind;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::spelling;
use crate::semantic::types::Type;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::escape::in_quotes;

/// Returns the value of an attribute, unless it's an ordinary constant. An invalid expression is unknown.
pub(crate) fn symbolic_value(attribute: Node<'_>) -> Option<Type> {
    let value = attribute.value()?;
    let source = attribute.document().text();
    let string = |text: Option<String>| text.map_or(Type::UNKNOWN, |text| Type::string(&*text));
    let text_of = |value| canonical_text(value, source);

    Some(match &*attribute.name() {
        "as" | "to" => string(text_of(value).map(without_own_dialect)),
        "via" | "where" | "assert" | "concept" => string(text_of(value)),
        "by" | "rules" => {
            let elements = value.elements(source).unwrap_or_else(|| vec![value]);
            Type::tuple(elements.into_iter().map(|element| string(text_of(element))))
        }
        _ => return None,
    })
}

/// Returns `concept.queue` for `cloud.concept.queue`. In a rule, any owner other than `rf` must be its own dialect.
fn without_own_dialect(reference: String) -> String {
    match reference.split('.').collect::<Vec<_>>()[..] {
        [owner, kind, name]
            if owner != builtins::OWNER && SymbolKind::from_word(kind).is_some() =>
        {
            format!("{kind}.{name}")
        }
        _ => reference,
    }
}

/// Returns an expression on one line, without comments, wrappers, or parentheses around the whole.
fn canonical_text(value: ValueRef<'_>, source: &str) -> Option<String> {
    let parsed = match value {
        ValueRef::Native(tokens) => parse_native(source, tokens),
        ValueRef::Json(value) => parse_json(source, value),
    };

    match parsed.expr.bare() {
        // `as = "concept.queue"` must not look like the reference.
        Expr { kind: Kind::String(_), .. } => None,
        expr => print(expr),
    }
}

fn print(expr: &Expr) -> Option<String> {
    Some(match &expr.kind {
        Kind::String(text) => in_quotes(text),
        Kind::Bool(value) => value.to_string(),
        Kind::Integer(number) => number.to_string(),
        Kind::Traversal(_) => spelling(expr)?,
        Kind::Not(inner) => format!("!{}", print(inner)?),
        Kind::Binary(binary) => {
            format!(
                "{} {} {}",
                print(&binary.left)?,
                binary.operator.as_str(),
                print(&binary.right)?
            )
        }
        Kind::Call(call) if call.expanded.is_none() => {
            let arguments: Vec<String> = call.arguments.iter().map(print).collect::<Option<_>>()?;
            format!("{}({})", call.name.text, arguments.join(", "))
        }
        Kind::Paren(inner) | Kind::Wrapper(inner) => format!("({})", print(inner.bare())?),
        Kind::Call(_) | Kind::Rejected(_) => return None,
    })
}
