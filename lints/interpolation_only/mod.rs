//! `interpolation-only`: a quoted template that only consists of one interpolation.

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix, Safety};
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::schema::Value;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::literal::{breaks_line, elements, group, is_trivia, layers, span_of, wrapped};
use crate::syntax::token::{Token, TokenKind as T};
use crate::text::file_contains;

declare_lint! {
    name: "interpolation-only",
    group: Style,
    summary: "quoted template with only an interpolation: `\"${x}\"`",
    languages: [All],
    fix: Either,
    passes: [SourcePass(in_rootform), DocumentPass(in_other)],
}

/// Checks a Rootform source, where a wrapper around a whole attribute value or list item has no
/// meaning. Templates elsewhere in an expression are reported as errors.
fn in_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    if !source.document.may_hold("${") {
        return;
    }
    for body in source.bodies() {
        for (attribute, takes) in body.attributes() {
            if let (Document::Native { text, tokens: all, .. }, ValueRef::Native(tokens)) =
                (source.document, attribute.value)
            {
                let end = attribute.span.end;
                let after = all.get(all.partition_point(|token| token.span.start < end));
                let ends = after.is_some_and(|token| token.kind == T::Newline);
                let place = if ends { Place::EndOfLine } else { Place::Other };
                field(text, takes, tokens, place, out);
            }
        }
    }
}

/// Position of a value, which determines how it can span lines.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// At the end of a line.
    EndOfLine,
    /// In a list or in parentheses, where line breaks are allowed.
    Listed,
    /// Anywhere else.
    Other,
    /// In a constant that the formatter replaces with a literal.
    Computed,
}

fn field(text: &str, takes: &Value, tokens: &[Token], place: Place, out: &mut Vec<Diagnostic>) {
    // Items of a list, which may be in parentheses.
    let list = match takes {
        Value::Any => return,
        Value::List(item) | Value::OneOrList(item) => match elements(text, tokens) {
            Some(ranges) => Some((item, ranges)),
            _ if matches!(takes, Value::List(_)) => return,
            _ => None,
        },
        _ => None,
    };
    let layers = layers(tokens);
    if let Some(at) = layers.iter().position(|layer| layer.is_wrapper) {
        let value = &tokens[layers[at].tokens.clone()];
        // The formatter evaluates a constant before it could move a comment into parentheses.
        let computed = matches!(takes, Value::Static | Value::Enum(_)) && !is_literal(value);
        let place = match (computed, at) {
            (true, _) => Place::Computed,
            (false, 0) => place,
            (false, _) => Place::Listed,
        };
        out.push(diagnostic(text, value, place, Safety::Safe));
    }
    let Some((item, ranges)) = list else { return };
    for range in ranges {
        field(text, item, &tokens[range], Place::Listed, out);
    }
}

/// Checks other HCL, where the meaning of a template depends on the program that reads the file.
fn in_other(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // The other pass knows which parts of a Rootform source are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    let Document::Native { text, tokens, .. } = document else { return };
    if !file_contains(text, "\"${") {
        return;
    }
    let mut at = 0;
    while at + 1 < tokens.len() {
        let opens = tokens[at].kind == T::OpenQuote && tokens[at + 1].kind == T::OpenInterpolation;
        if !opens {
            at += 1;
            continue;
        }
        let length = group(&tokens[at..]).unwrap_or(1);
        let value = &tokens[at..at + length];
        at += 1;
        let Some(mut inner) = wrapped(value) else { continue };
        if !is_whole_value(text, tokens, at - 1, length) {
            if language.semantics == Semantics::Terraform {
                let is_key = tokens.get(at - 1 + length).is_some_and(|next| next.kind == T::Equal);
                let (place, help) = if is_key {
                    ("in an object key", "write the expression in parentheses instead")
                } else {
                    (
                        "around a single expression",
                        "remove the quotes and `${…}`; a key or an operation needs parentheses",
                    )
                };
                let message = format!("unnecessary interpolation {place}");
                out.push(Diagnostic::new(NAME, span_of(value), message).help(help));
            }
            continue;
        }
        while let Some(next) = wrapped(inner) {
            inner = next;
        }
        if (language.is_placeholder)(&text[span_of(inner).range()]) {
            continue;
        }
        let is_reference = inner.get(1).is_some_and(|token| token.kind == T::Dot);
        let keeps_value = match language.name {
            // A bare name is unknown to Packer, so another program replaces it.
            "packer" => inner.len() > 1,
            "bake" => true,
            // `terraform fmt` removes these interpolations too.
            _ => language.semantics == Semantics::Terraform,
        };
        let is_safe = is_string(inner) || keeps_value;
        let is_safe = is_safe && (is_reference || !may_index_key(&tokens[at - 1 + length..]));
        let safety = if is_safe { Safety::Safe } else { Safety::Unsafe };
        out.push(diagnostic(text, value, Place::Other, safety));
        // The value may contain other templates, but its nested wrappers are part of this
        // diagnostic.
        if let Some(first) = inner.first() {
            at = tokens.partition_point(|token| token.span.start < first.span.start);
        }
    }
}

/// Checks whether the tokens `after` a value may be the rest of an object key in which it is an
/// index. `{ a["${0}"] = b }` is valid, but `{ a[0] = b }` is not.
fn may_index_key(after: &[Token]) -> bool {
    let mut kinds = after.iter().map(|token| token.kind).skip_while(|kind| is_trivia(*kind));
    let mut depth = 0;
    let ends_traversal = |kind: &T| {
        let continues = depth > 0
            || matches!(
                kind,
                T::Dot | T::Identifier | T::Number | T::OpenBracket | T::BlockComment
            );
        depth += kind.nesting();
        !continues
    };
    kinds.next() == Some(T::CloseBracket)
        && matches!(kinds.find(ends_traversal), Some(T::Equal | T::Colon))
}

/// Checks whether the wrappers `value` contain a quoted string or heredoc.
fn is_literal(value: &[Token]) -> bool {
    let mut inner = value;
    while let Some(next) = wrapped(inner) {
        inner = next;
    }
    is_string(inner)
}

/// Checks whether the expression is a single quoted string or heredoc.
fn is_string(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|t| matches!(t.kind, T::OpenQuote | T::OpenHeredoc))
        && group(tokens) == Some(tokens.len())
}

/// Checks whether the `length` tokens from `start` are the whole value of an attribute, argument or
/// item, and not a key of an object.
fn is_whole_value(text: &str, tokens: &[Token], start: usize, length: usize) -> bool {
    let Some(before) = tokens[..start].iter().rfind(|token| !is_trivia(token.kind)) else {
        return false;
    };
    // Without quotes, `for` as the first item would start a `for` expression.
    let is_for = |token: &Token| token.kind == T::Identifier && token.text(text) == "for";
    let opens = matches!(before.kind, T::OpenBracket | T::OpenParen);
    if opens && tokens[start..start + length].iter().any(is_for) {
        return false;
    }
    if !opens && !matches!(before.kind, T::Equal | T::Comma | T::Colon | T::FatArrow) {
        return false;
    }
    let after = &tokens[start + length..];
    let ends = after.iter().find(|token| !is_trivia(token.kind)).is_none_or(|token| {
        matches!(token.kind, T::Comma | T::CloseBracket | T::CloseParen | T::CloseBrace)
    });
    let line_ends = after.iter().find(|token| token.kind != T::BlockComment);
    ends || (before.kind == T::Equal && line_ends.is_some_and(|token| token.kind.ends_line()))
}

fn diagnostic(text: &str, value: &[Token], place: Place, safety: Safety) -> Diagnostic {
    let span = value.first().zip(value.last()).map_or(Span::default(), |(a, b)| a.span.to(b.span));
    let message = "unnecessary interpolation around a single expression";
    let diagnostic = Diagnostic::new(NAME, span, message);
    let Some(edits) = unwrapping(text, value, place) else {
        return diagnostic
            .help("write the expression without quotes, in parentheses if it has several lines");
    };
    diagnostic.fix(Fix { message: "remove the quotes and `${…}`".to_owned(), safety, edits })
}

/// Returns the edits that remove the wrappers and keep their comments in place, as the formatter
/// does. Returns `None` if that needs more than parentheses.
fn unwrapping(text: &str, value: &[Token], place: Place) -> Option<Vec<Edit>> {
    let mut core = value;
    while let Some(inner) = wrapped(core) {
        core = inner;
    }
    let first = core.first()?;
    let last = core.last()?;
    if last.kind == T::CloseHeredoc {
        return None;
    }
    let outside =
        |token: &&Token| token.span.start < first.span.start || token.span.start >= last.span.end;
    let comments: Vec<&Token> =
        value.iter().filter(outside).filter(|token| token.kind.is_comment()).collect();
    let mut pieces = vec![first.span.to(last.span)];
    pieces.extend(comments.iter().map(|comment| comment.span));
    pieces.sort();
    let breaks = breaks_line(core);
    let lines: Vec<Span> =
        comments.iter().filter(|c| c.kind == T::LineComment).map(|c| c.span).collect();
    // A line comment can stay at the end of the line if the value is there too.
    let trails = !breaks && place == Place::EndOfLine && lines[..] == pieces[pieces.len() - 1..];
    if trails && let Some(comment) = pieces.last_mut() {
        let kept = text.get(comment.range())?.trim_end_matches(['\r', '\n']).len();
        *comment = Span::new(comment.start as usize, comment.start as usize + kept);
    }
    if place == Place::Computed && !lines.is_empty() {
        return None;
    }
    let grouped = place != Place::Listed && !trails && (breaks || !lines.is_empty());
    let start = value.first()?.span.start;
    let end = value.last()?.span.end;
    let head = *pieces.first()?;
    let tail = *pieces.last()?;
    let open = match grouped {
        true if head.start == first.span.start => "(",
        true => "( ",
        false => "",
    };
    let mut edits = vec![Edit::replace(Span { start, end: head.start }, open)];
    for pair in pieces.windows(2) {
        let gap = Span { start: pair[0].end, end: pair[1].start };
        let indent = indent(text, gap).unwrap_or(" ");
        edits.push(Edit::replace(gap, indent));
    }
    let rest = Span { start: tail.end, end };
    let close = if grouped { ")" } else { "" };
    let indent = indent(text, rest).filter(|_| grouped).unwrap_or("");
    edits.push(Edit::replace(rest, [indent, close].concat()));
    Some(edits)
}

/// Returns the indentation of the last line in `gap`, if `gap` follows a line comment.
fn indent(text: &str, gap: Span) -> Option<&str> {
    let begins_line = text.get(..gap.start as usize)?.ends_with('\n');
    let line = text.get(gap.range()).filter(|_| begins_line)?.rsplit('\n').next()?;
    Some(&line[..line.len() - line.trim_start_matches([' ', '\t']).len()])
}
