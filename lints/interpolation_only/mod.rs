//! `interpolation-only`: a quoted template that only consists of one interpolation.
//!
//! Such a template is called a wrapper: `"${var.name}"` wraps the expression `var.name`.

mod edits;

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::edit::{Fix, Safety};
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::schema::Value;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::literal::{elements, group, is_trivia, layers, span_of, wrapped};
use crate::syntax::token::{Token, TokenKind as T};
use crate::text::file_contains;
use edits::{Place, innermost, unwrapping};

declare_lint! {
    name: "interpolation-only",
    group: Style,
    summary: "quoted template with only an interpolation: `\"${x}\"`",
    languages: [All],
    fix: Either,
    passes: [SourcePass(in_rootform), DocumentPass(in_other)],
}

const MESSAGE: &str = "unnecessary interpolation around a single expression";

/// Checks a Rootform source, where a wrapper around a whole attribute value or list item has no
/// meaning. Templates elsewhere in an expression are reported as errors.
fn in_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let Document::Native { text, tokens: all, .. } = source.document else { return };
    if !source.document.may_hold("${") {
        return;
    }

    for body in source.bodies() {
        for (attribute, expected) in body.attributes() {
            let ValueRef::Native(tokens) = attribute.value else { continue };
            let next = all.partition_point(|token| token.span.start < attribute.span.end);
            let place = match all.get(next) {
                Some(token) if token.kind == T::Newline => Place::EndOfLine,
                _ => Place::Other,
            };
            check_rootform_value(text, expected, tokens, place, out);
        }
    }
}

/// Checks a value and, if the schema expects a list, its items.
fn check_rootform_value(
    text: &str,
    expected: &Value,
    tokens: &[Token],
    place: Place,
    out: &mut Vec<Diagnostic>,
) {
    // If the value is a list: the schema of its items, and their ranges in `tokens`.
    let list = match expected {
        Value::Any => return,
        Value::List(item) | Value::OneOrList(item) => match elements(text, tokens) {
            Some(ranges) => Some((item, ranges)),
            None if matches!(expected, Value::List(_)) => return,
            None => None,
        },
        _ => None,
    };

    // The wrapper can be inside of parentheses.
    let layers = layers(tokens);
    if let Some(depth) = layers.iter().position(|layer| layer.is_wrapper) {
        let wrapper = &tokens[layers[depth].tokens.clone()];
        // The formatter replaces a constant with its value, so it cannot keep a comment in parentheses there.
        let is_constant = matches!(expected, Value::Static | Value::Enum(_));
        let place = if is_constant && !is_string(innermost(wrapper)) {
            Place::Computed
        } else if depth > 0 {
            Place::Listed
        } else {
            place
        };
        out.push(around_whole_value(text, wrapper, place, Safety::Safe));
    }

    let Some((item, ranges)) = list else { return };
    for range in ranges {
        check_rootform_value(text, item, &tokens[range], Place::Listed, out);
    }
}

/// Checks other HCL, where the meaning of a template depends on the program that reads the file.
fn in_other(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // `in_rootform` checks these files, since it knows which parts of them are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    let Document::Native { text, tokens, .. } = document else { return };
    if !file_contains(text, "\"${") {
        return;
    }

    let mut next = 0;
    while next + 1 < tokens.len() {
        let start = next;
        next += 1;
        if tokens[start].kind != T::OpenQuote || tokens[next].kind != T::OpenInterpolation {
            continue;
        }

        let length = group(&tokens[start..]).unwrap_or(1);
        let (wrapper, after) = tokens[start..].split_at(length);
        if wrapped(wrapper).is_none() {
            continue;
        }
        if !is_whole_value(text, &tokens[..start], wrapper, after) {
            if language.semantics == Semantics::Terraform {
                out.push(in_key_or_operand(wrapper, after));
            }
            continue;
        }

        let expression = innermost(wrapper);
        // The quotes are needed if another program replaces the `${…}`, as Nomad does for `${attr.cpu.arch}`.
        if (language.is_placeholder)(&text[span_of(expression).range()]) {
            continue;
        }
        let safety = fix_safety(expression, after, language);
        out.push(around_whole_value(text, wrapper, Place::Other, safety));

        // The expression may contain other templates, but nested wrappers are part of this diagnostic.
        if let Some(first) = expression.first() {
            next = tokens.partition_point(|token| token.span.start < first.span.start);
        }
    }
}

/// Returns `Safe` if an expression means the same without its wrapper. The tokens `after` follow the wrapper.
fn fix_safety(expression: &[Token], after: &[Token], language: &Language) -> Safety {
    let keeps_value = match language.name {
        // Packer does not know a bare name as in `"${name}"`, so another program must be replacing it.
        "packer" => expression.len() > 1,
        "bake" => true,
        // `terraform fmt` removes these interpolations too.
        _ => language.semantics == Semantics::Terraform,
    };
    // Other programs may convert the value of a wrapper to a string, which only leaves strings unchanged.
    if !keeps_value && !is_string(expression) {
        return Safety::Unsafe;
    }

    // An index in an object key can make the key ambiguous, but not if it is a reference such as `var.name`.
    let is_reference = expression.get(1).is_some_and(|token| token.kind == T::Dot);
    if is_reference || !may_index_key(after) { Safety::Safe } else { Safety::Unsafe }
}

/// Checks whether the tokens `after` a value may be the rest of an object key in which it is an
/// index. `{ a["${0}"] = b }` is valid, but `{ a[0] = b }` is not.
fn may_index_key(after: &[Token]) -> bool {
    let mut kinds = after.iter().map(|token| token.kind).skip_while(|kind| is_trivia(*kind));
    if kinds.next() != Some(T::CloseBracket) {
        return false;
    }

    // Skip the rest of the traversal, and look at what follows it.
    let mut depth = 0;
    for kind in kinds {
        let is_step =
            matches!(kind, T::Dot | T::Identifier | T::Number | T::OpenBracket | T::BlockComment);
        if depth <= 0 && !is_step {
            return matches!(kind, T::Equal | T::Colon);
        }
        depth += kind.nesting();
    }
    false
}

/// Checks whether the expression is a single quoted string or heredoc.
fn is_string(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|t| matches!(t.kind, T::OpenQuote | T::OpenHeredoc))
        && group(tokens) == Some(tokens.len())
}

/// Checks whether `wrapper` is the whole value of an attribute, argument or item, and not a key of an
/// object or an operand. `before` and `after` are the tokens around it.
fn is_whole_value(text: &str, before: &[Token], wrapper: &[Token], after: &[Token]) -> bool {
    let Some(previous) = before.iter().rfind(|token| !is_trivia(token.kind)) else { return false };
    match previous.kind {
        T::OpenBracket | T::OpenParen => {
            // Without quotes, `for` as the first item would start a `for` expression.
            if wrapper.iter().any(|token| token.kind == T::Identifier && token.text(text) == "for")
            {
                return false;
            }
        }
        T::Equal | T::Comma | T::Colon | T::FatArrow => {}
        _ => return false,
    }

    let Some(next) = after.iter().find(|token| !is_trivia(token.kind)) else { return true };
    if matches!(next.kind, T::Comma | T::CloseBracket | T::CloseParen | T::CloseBrace) {
        return true;
    }

    // The value of an attribute ends with its line.
    let next_on_line = after.iter().find(|token| token.kind != T::BlockComment);
    previous.kind == T::Equal && next_on_line.is_some_and(|token| token.kind.ends_line())
}

/// Reports a wrapper that has no fix, because the expression may need parentheses in its place.
fn in_key_or_operand(wrapper: &[Token], after: &[Token]) -> Diagnostic {
    let span = span_of(wrapper);
    if after.first().is_some_and(|next| next.kind == T::Equal) {
        return Diagnostic::new(NAME, span, "unnecessary interpolation in an object key")
            .help("write the expression in parentheses instead");
    }
    Diagnostic::new(NAME, span, MESSAGE)
        .help("remove the quotes and `${…}`; a key or an operation needs parentheses")
}

fn around_whole_value(text: &str, wrapper: &[Token], place: Place, safety: Safety) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span_of(wrapper), MESSAGE);
    let Some(edits) = unwrapping(text, wrapper, place) else {
        return diagnostic
            .help("write the expression without quotes, in parentheses if it has several lines");
    };
    diagnostic.fix(Fix { message: "remove the quotes and `${…}`".to_owned(), safety, edits })
}
