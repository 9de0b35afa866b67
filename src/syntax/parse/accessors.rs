//! Reads names and keys from the trees of hcl-edit, whatever parentheses and wrappers are around them.

use crate::span::Span;
use crate::syntax::reach::visit_parts;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, FuncCall, ObjectKey, TraversalOperator};
use hcl_edit::template::Element;

/// Returns the span of a node in the text that its tree was parsed from.
pub(crate) fn span_in_tree(node: &impl hcl_edit::Span) -> Span {
    node.span().map_or_default(Span::from)
}

/// Removes the parentheses and the wrappers `"${…}"` around a whole expression.
pub(crate) fn unwrapped(expr: &Expression) -> &Expression {
    match expr {
        Expression::Parenthesis(inner) => unwrapped(inner.inner()),
        Expression::StringTemplate(template) => match template.as_single_element() {
            Some(Element::Interpolation(part)) => unwrapped(&part.expr),
            _ => expr,
        },
        _ => expr,
    }
}

/// Removes the parentheses around a whole expression.
pub(crate) fn without_parentheses(expr: &Expression) -> &Expression {
    match expr {
        Expression::Parenthesis(inner) => without_parentheses(inner.inner()),
        _ => expr,
    }
}

/// Returns the name that `.name` or `["name"]` selects.
pub(crate) fn step_name(step: &TraversalOperator) -> Option<&str> {
    match step {
        TraversalOperator::GetAttr(name) => Some(name.as_str()),
        TraversalOperator::Index(key) => unwrapped(key).as_str(),
        _ => None,
    }
}

/// Returns the name in the key of an object, unless it is computed.
pub(crate) fn key_name(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(key) => unwrapped(key).as_str(),
    }
}

/// Returns the name of the called function with its namespaces, such as `provider::aws::arn_parse`.
pub(crate) fn qualified_function_name(call: &FuncCall) -> String {
    let segments = call.name.namespace.iter().chain([&call.name.name]);
    segments.map(|segment| segment.as_str()).collect::<Vec<_>>().join("::")
}

/// Returns the name of the built-in function that a call runs: `upper` for both `upper(…)` and `core::upper(…)`.
/// Returns `None` for a function of a provider or a library.
pub(crate) fn builtin_name(call: &FuncCall) -> Option<&str> {
    match &call.name.namespace[..] {
        [] => Some(call.name.name.as_str()),
        [namespace] if namespace.as_str() == "core" => Some(call.name.name.as_str()),
        _ => None,
    }
}

/// Checks whether a call runs one of the built-in functions with these `names`.
pub(crate) fn is_call_of(call: &FuncCall, names: &[&str]) -> bool {
    builtin_name(call).is_some_and(|name| names.contains(&name))
}

/// Returns the call if `expr` is a call of the built-in function `name`.
pub(crate) fn builtin_call<'e>(expr: &'e Expression, name: &str) -> Option<&'e FuncCall> {
    expr.as_func_call().filter(|call| builtin_name(call) == Some(name))
}

/// Returns the first argument if `expr` is a call of the built-in function `name`.
pub(crate) fn first_argument<'e>(expr: &'e Expression, name: &str) -> Option<&'e Expression> {
    builtin_call(expr, name)?.args.get(0)
}

/// Checks whether `expr` contains a call of a built-in function whose name `is_wanted`.
pub(crate) fn calls_any(expr: &Expression, is_wanted: &dyn Fn(&str) -> bool) -> bool {
    let mut has_call = false;
    visit_parts(expr, &mut |part, _| {
        has_call |= part.as_func_call().and_then(builtin_name).is_some_and(is_wanted);
    });
    has_call
}

/// An item of an object whose key is a name or a plain string.
pub(crate) struct LiteralKey<'e> {
    pub(crate) name: &'e str,
    /// The span of the key, inside of any quotes.
    pub(crate) span: Span,
    pub(crate) value: &'e Expression,
}

/// Returns the literal keys of an object. Any other expression has none.
pub(crate) fn keys(expr: &Expression) -> impl Iterator<Item = LiteralKey<'_>> {
    let items = unwrapped(expr).as_object().into_iter().flatten();
    items.filter_map(|(key, value)| {
        Some(LiteralKey { name: key_name(key)?, span: name_span(key)?, value: value.expr() })
    })
}

/// Returns the span of a literal key without its quotes.
#[inline]
fn name_span(key: &ObjectKey) -> Option<Span> {
    match key {
        ObjectKey::Ident(_) => key.span().map(Span::from),
        ObjectKey::Expression(string) => {
            let quoted = unwrapped(string).span()?;
            Some(Span::new(quoted.start + 1, quoted.end - 1))
        }
    }
}
