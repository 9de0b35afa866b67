//! `redundant-parentheses`: parentheses that do not change the meaning of an expression.

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::lint::declare_lint;
use crate::rootform::condition_syntax::{
    Parent, parentheses, spans_lines, walk, without_parentheses,
};
use crate::rootform::expression::{Expr, Kind, parse_json, parse_native};
use crate::rootform::passes::{Source, SourcePass};
use crate::rootform::typing::{Report, static_native};
use crate::schema::Value;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::literal::layers;
use crate::syntax::token::{Token, TokenKind};

declare_lint! {
    name: "redundant-parentheses",
    group: Style,
    summary: "unnecessary parentheses",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    if !source.document.may_hold("(") {
        return;
    }
    let text = source.document.text();
    for condition in source.conditions() {
        walk(&condition.parsed.expr, Parent::None, &mut |expr, parent| {
            if let Kind::Paren(_) = expr.kind {
                out.extend(in_expression(text, condition.parsed.json, expr, parent));
            }
        });
    }
    if !may_have_other_parentheses(source) {
        return;
    }
    for body in source.bodies() {
        for (attribute, takes) in body.attributes() {
            in_value(text, takes, attribute.value, out);
        }
    }
}

/// Checks quickly whether a value that is not a condition can contain parentheses.
fn may_have_other_parentheses(source: &Source<'_, '_>) -> bool {
    let Document::Native { text, tokens, outline } = source.document else { return true };
    let count = |text: &str| memchr::memchr_iter(b'(', text.as_bytes()).count();
    let in_conditions =
        source.conditions().iter().map(|condition| count(&text[condition.attribute.range()]));
    if count(text) == in_conditions.sum::<usize>() {
        return false;
    }
    (0..outline.len()).map(|at| outline.item(at)).any(|item| {
        !item.is_block()
            && tokens[item.tokens()].iter().any(|token| token.kind == TokenKind::OpenParen)
            && !matches!(tokens[item.name].text(text), "where" | "assert")
    })
}

/// Returns the diagnostic for `expr` if it is the outermost pair of nested parentheses and at least
/// one of the pairs is redundant.
fn in_expression(
    text: &str,
    json: bool,
    expr: &Expr<'_>,
    parent: Parent<'_, '_>,
) -> Option<Diagnostic> {
    // Parentheses that are separated by a comment are checked separately, since the formatter
    // cannot merge them.
    let parent = match parent {
        Parent::Parentheses(outer) if is_commented(text, outer, expr.span) => Parent::None,
        Parent::Parentheses(_) | Parent::Call => return None,
        parent => parent,
    };
    let (mut run, inner) = parentheses(expr);
    let parted = run.windows(2).position(|pair| is_commented(text, pair[0], pair[1]));
    let inner = match parted {
        Some(n) => {
            run.truncate(n + 1);
            None
        }
        None => Some(inner),
    };
    let outer = *run.first()?;
    let joins = !json && spans_lines(text, outer);
    let needless = !joins && is_needless(expr, inner, parent);
    let needless = if needless { &run[..] } else { &run[1..] };
    (!needless.is_empty()).then(|| diagnostic(text, outer, needless))
}

/// Checks whether there is a comment between `outer` and `inner`. Apart from whitespace, there can
/// be nothing else.
fn is_commented(text: &str, outer: Span, inner: Span) -> bool {
    let before = Span { start: outer.start, end: inner.start };
    let after = Span { start: inner.end, end: outer.end };
    [before, after].iter().any(|gap| text[gap.range()].contains(['#', '/']))
}

/// Checks whether the parentheses `expr` around `inner` can be removed. `inner` is `None` if a
/// comment separates them from other parentheses.
fn is_needless(expr: &Expr<'_>, inner: Option<&Expr<'_>>, parent: Parent<'_, '_>) -> bool {
    let Some(inner) = inner else { return matches!(parent, Parent::None) };
    let single = matches!(
        inner.kind,
        Kind::String(_) | Kind::Bool(_) | Kind::Integer(_) | Kind::Traversal(_) | Kind::Call(_)
    );
    match (parent, &inner.kind) {
        (Parent::None, _) => true,
        (Parent::Operator(outer), Kind::Not(_)) => outer.operator.is_logical(),
        // On the right side, removing them would change the tree. If both sides have parentheses,
        // neither pair is reported.
        (Parent::Operator(outer), Kind::Binary(binary)) => {
            outer.operator.is_logical()
                && outer.operator == binary.operator
                && std::ptr::eq(&raw const outer.left, expr)
                && !matches!(outer.right.kind, Kind::Paren(_))
        }
        (Parent::Operator(_) | Parent::Not, _) => single,
        (Parent::Parentheses(_) | Parent::Call, _) => false,
    }
}

fn diagnostic(text: &str, outer: Span, needless: &[Span]) -> Diagnostic {
    let all = needless.first() == Some(&outer);
    let inner = if all { "" } else { "inner " };
    let edits: Vec<_> = needless.iter().flat_map(|span| without_parentheses(text, *span)).collect();
    Diagnostic::new(NAME, outer, format!("redundant {inner}parentheses"))
        .fix(Fix::safe(format!("remove the {inner}parentheses"), edits))
}

/// Checks the parentheses around a constant string, reference or path, or around the items of a
/// list.
fn in_value(text: &str, takes: &Value, value: ValueRef<'_>, out: &mut Vec<Diagnostic>) {
    match (takes, value) {
        (Value::Static | Value::Enum(_), ValueRef::Native(tokens)) => {
            let mut report = Report { text, diagnostics: &mut Vec::new() };
            if static_native(text, tokens, format_args!(""), &mut report).is_some() {
                out.extend(around(text, tokens));
            }
        }
        (Value::Reference | Value::Traversal, _) => around_name(text, value, out),
        (Value::List(item) | Value::OneOrList(item), _) => match value.elements(text) {
            Some(elements) => {
                if let ValueRef::Native(tokens) = value {
                    out.extend(around(text, tokens));
                }
                for element in elements {
                    in_value(text, item, element, out);
                }
            }
            None if matches!(takes, Value::OneOrList(_)) => in_value(text, item, value, out),
            None => {}
        },
        _ => {}
    }
}

/// Checks the parentheses around a reference or path.
fn around_name(text: &str, value: ValueRef<'_>, out: &mut Vec<Diagnostic>) {
    let parsed = match value {
        ValueRef::Native(tokens) => parse_native(text, tokens),
        ValueRef::Json(value) => parse_json(text, value),
    };
    if matches!(parsed.expr.bare().kind, Kind::Traversal(_)) {
        walk(&parsed.expr, Parent::None, &mut |expr, parent| {
            out.extend(in_expression(text, parsed.json, expr, parent));
        });
    }
}

/// Returns the diagnostic for the outermost parentheses around a constant string or a list, which
/// may be inside `"${…}"` wrappers.
fn around(text: &str, tokens: &[Token]) -> Option<Diagnostic> {
    let layers = layers(tokens);
    let parentheses = layers.iter().skip_while(|layer| layer.is_wrapper);
    let mut run = Vec::new();
    for layer in parentheses.take_while(|layer| !layer.is_wrapper) {
        let held = &tokens[layer.tokens.clone()];
        let inside = &tokens[layer.inside.clone()];
        run.push(held.first()?.span.to(held.last()?.span));
        let comments = |tokens: &[Token]| tokens.iter().filter(|t| t.kind.is_comment()).count();
        if comments(held) > comments(inside) {
            break;
        }
    }
    let outer = *run.first()?;
    let needless = if spans_lines(text, outer) { &run[1..] } else { &run[..] };
    (!needless.is_empty()).then(|| diagnostic(text, outer, needless))
}
