//! `legacy-index`: an index in the old syntax `.0` instead of `[0]`.

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::schema::Value;
use crate::span::{Areas, Span};
use crate::syntax::document::json::string_values;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::json;
use crate::syntax::literal::{is_trivia, span_of};
use crate::syntax::template::{JsonTemplate, is_template};
use crate::syntax::token::{Token, TokenKind as T};
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-index",
    group: Deprecated,
    summary: "index that is written with a dot: `a.0.b`",
    languages: [All],
    fix: Safe,
    no_fix: "brackets could change what the following steps apply to, or displace a comment",
    passes: [SourcePass(in_rootform), DocumentPass(in_other)],
}

/// Checks the constant strings of a Rootform source. In paths and references, such an index is
/// reported by `invalid-reference`.
fn in_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let Document::Native { text, tokens, .. } = source.document else { return };
    if !has_index(source.document, tokens) {
        return;
    }

    for body in source.bodies() {
        for (attribute, expected) in body.attributes() {
            let expected = if let Value::List(item) = expected { item } else { expected };
            if let ValueRef::Native(tokens) = attribute.value
                && matches!(expected, Value::Static | Value::Enum(_))
            {
                in_tokens(text, tokens, &|span| span, out);
            }
        }
    }
}

fn in_other(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // `in_rootform` checks these files, since it knows which parts of them are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    match document {
        Document::Native { text, tokens, .. } => {
            if has_index(document, tokens) {
                in_native(text, tokens, language, out);
            }
            if language.semantics == Semantics::Terraform {
                for star in document
                    .words(T::Star)
                    .filter(|star| tokens[..*star].last().is_some_and(|dot| dot.kind == T::Dot))
                {
                    out.extend(check_splat(span_of(&tokens[star - 1..=star]), &tokens[star + 1..]));
                }
            }
        }
        Document::Json { text, value } => in_json(text, value, out),
    }
}

fn in_native(text: &str, tokens: &[Token], language: &Language, out: &mut Vec<Diagnostic>) {
    let mut found = Vec::new();
    in_tokens(text, tokens, &|span| span, &mut found);

    // A placeholder is a `${…}` that another program replaces, such as Nomad's `${meta.rack.0}`. There, `.0`
    // is part of a name.
    let placeholders = LazyCell::new(|| placeholders(text, tokens, language));
    let is_in_placeholder = |span: Span| {
        placeholders.around(span).is_some()
            || traversal_up_to(text, tokens, span).is_some_and(language.is_placeholder)
    };
    out.extend(found.into_iter().filter(|diagnostic| !is_in_placeholder(diagnostic.span)));
}

/// Checks the splat operator `.*` at `span`. `after` starts with the token after the `*`.
fn check_splat(span: Span, after: &[Token]) -> Option<Diagnostic> {
    let diagnostic = Diagnostic::new(NAME, span, "legacy splat syntax `.*`").quoting_no_secret();

    // The two splats only differ if an index follows their attributes: `a.*.b[0]` indexes the resulting list,
    // but `a[*].b[0]` indexes each `b`.
    let mut kinds = after.iter().map(|token| token.kind).filter(|kind| !is_trivia(*kind));
    loop {
        match (kinds.next(), kinds.next()) {
            (Some(T::Dot), Some(T::Identifier)) => {}
            // An index such as `.0` has its own diagnostic.
            (Some(T::Dot), _) => return None,
            (Some(T::OpenBracket), _) => {
                return Some(
                    diagnostic.help("use `[*]`, and put the list in parentheses before the index"),
                );
            }
            _ => {
                let fix = Fix::safe("replace it with `[*]`", [Edit::replace(span, "[*]")]);
                return Some(diagnostic.fix(fix));
            }
        }
    }
}

/// Returns the traversal that ends with the index at `span`, such as `meta.rack.0`, if it starts with a name.
fn traversal_up_to<'t>(text: &'t str, tokens: &[Token], span: Span) -> Option<&'t str> {
    let mut dot = tokens.partition_point(|token| token.span.start < span.start);
    while dot >= 2 && tokens[dot - 2].kind == T::Dot {
        dot -= 2;
    }

    let root = tokens[..dot].last().filter(|token| token.kind == T::Identifier)?;
    Some(&text[root.span.to(span).range()])
}

/// Returns the contents of the `${…}` that another program replaces.
fn placeholders(text: &str, tokens: &[Token], language: &Language) -> Areas {
    let mut open = Vec::new();
    let mut found = Vec::new();
    for (at, token) in tokens.iter().enumerate() {
        match token.kind {
            T::OpenInterpolation | T::OpenDirective => open.push(at),
            T::CloseSequence => {
                if let Some(start) = open.pop()
                    && tokens[start].kind == T::OpenInterpolation
                {
                    found.push(span_of(&tokens[start + 1..at]));
                }
            }
            _ => {}
        }
    }

    found.retain(|content| (language.is_placeholder)(&text[content.range()]));
    Areas::of(found)
}

/// Checks the strings of a JSON file, which are templates.
fn in_json(text: &str, value: &json::Value, out: &mut Vec<Diagnostic>) {
    for string in string_values(text, value) {
        let decoded = string.decode(text);
        if is_template(&decoded.value) {
            let template = JsonTemplate::of(&decoded.value);
            let place = |span: Span| decoded.span(template.range(span));
            in_tokens(&template.text, &template.tokens, &place, out);
        }
    }
}

/// Checks `tokens`, the tokens of `text`, for indexes such as `.0`. `place` converts a span in
/// `text` to one in the file.
fn in_tokens(
    text: &str,
    tokens: &[Token],
    place: &impl Fn(Span) -> Span,
    out: &mut Vec<Diagnostic>,
) {
    let mut at = 0;
    while let Some(skipped) = tokens[at..].iter().position(|token| token.kind == T::Dot) {
        let start = at + skipped;
        let Some(Indexes { written, in_brackets, has_comment, end }) =
            Indexes::at(text, tokens, start)
        else {
            at = start + 1;
            continue;
        };
        at = end;

        let span = place(tokens[start].span.to(tokens[end - 1].span));
        let message = format!("legacy index syntax `{written}`");
        let diagnostic = Diagnostic::new(NAME, span, message);
        out.push(if follows_splat(tokens, start) {
            let help = "write the index in brackets and replace `.*` with `[*]`";
            let edit = as_full_splat(text, tokens, start)
                .map(|edit| Edit { span: place(edit.span), ..edit });
            diagnostic.help(help).fix_if_any(edit.map(|edit| Fix::safe(help, [edit])))
        } else if has_comment {
            diagnostic.help("write the index in brackets and move the comment")
        } else {
            let title = format!("replace it with `{in_brackets}`");
            let edit = Edit::replace(place(with_leading_spaces(tokens, start, end)), in_brackets);
            diagnostic.fix(Fix::safe(title, [edit]))
        });
    }
}

/// Adjacent indexes in the old syntax, which get one diagnostic.
struct Indexes {
    /// The indexes without spaces and comments, such as `.0`.
    written: String,
    /// The replacement, such as `[0]`.
    in_brackets: String,
    /// Whether there is a comment between a dot and its number.
    has_comment: bool,
    /// The position of the token after the last index.
    end: usize,
}

impl Indexes {
    /// Reads the indexes that start with the token at `start`, if there are any.
    fn at(text: &str, tokens: &[Token], start: usize) -> Option<Self> {
        let mut written = String::new();
        let mut in_brackets = String::new();
        let mut has_comment = false;
        let mut end = start;

        while let Some((number, is_commented)) = number_after_dot(tokens, end) {
            // `.0.1` is lexed as a dot and the number `0.1`, which is a different error.
            let digits = number.text(text);
            if !digits.bytes().all(|b| b.is_ascii_digit()) {
                break;
            }

            written.extend([".", digits]);
            in_brackets.extend(["[", digits, "]"]);
            has_comment |= is_commented;
            end = tokens.partition_point(|token| token.span.end <= number.span.end);
        }

        if written.is_empty() {
            return None;
        }
        Some(Self { written, in_brackets, has_comment, end })
    }
}

/// Checks whether any number follows a dot. This is a fast path, as most files have no such index.
fn has_index(document: Document<'_>, tokens: &[Token]) -> bool {
    document.words(T::Number).any(|number| {
        let before = tokens[..number].iter().rfind(|token| !is_trivia(token.kind));
        before.is_some_and(|token| token.kind == T::Dot)
    })
}

/// Returns the number after the dot at `at`, and whether there is a comment between them.
fn number_after_dot(tokens: &[Token], at: usize) -> Option<(Token, bool)> {
    if tokens.get(at)?.kind != T::Dot {
        return None;
    }

    let rest = &tokens[at + 1..];
    let between = rest.iter().take_while(|token| is_trivia(token.kind)).count();
    let number = rest.get(between).filter(|token| token.kind == T::Number)?;
    Some((*number, rest[..between].iter().any(|token| token.kind.is_comment())))
}

/// Returns the span of the tokens `start..end` with the whitespace before them.
fn with_leading_spaces(tokens: &[Token], start: usize, end: usize) -> Span {
    let from = match tokens[..start].last() {
        Some(previous) if !is_trivia(previous.kind) => previous.span.end,
        _ => tokens[start].span.start,
    };
    Span { start: from, end: tokens[end - 1].span.end }
}

/// Checks whether the dot at `dot` follows a `.*` in the same expression. There, `.0` applies to
/// each element, but `[0]` to the resulting list.
fn follows_splat(tokens: &[Token], dot: usize) -> bool {
    let mut depth = 0_usize;
    let mut has_seen_star = false;

    // Walk back through the traversal, and skip what is in brackets.
    for token in tokens[..dot].iter().rev().filter(|token| !is_trivia(token.kind)) {
        if token.kind.closes() {
            depth += 1;
        } else if token.kind.opens() {
            let Some(outer) = depth.checked_sub(1) else { return false };
            depth = outer;
        } else if depth == 0 {
            match token.kind {
                T::Dot if has_seen_star => return true,
                T::Dot | T::Identifier | T::Number => has_seen_star = false,
                T::Star => has_seen_star = true,
                _ => return false,
            }
        }
    }
    false
}

/// Returns the edit that turns `.*.a.0.b` into `[*].a[0].b`, for the index at `dot`. There is none if another
/// kind of step follows, which would then apply to each element.
fn as_full_splat(text: &str, tokens: &[Token], dot: usize) -> Option<Edit> {
    let star = tokens[..dot].iter().rposition(|token| token.kind == T::Star)?;
    let first = tokens[..star].last().filter(|token| token.kind == T::Dot)?;

    let mut edit = Edit::replace(first.span, "[*]");
    let mut rest = &tokens[star + 1..];
    while let [Token { kind: T::Dot, .. }, step, following @ ..] = rest {
        match (step.kind, step.text(text)) {
            (T::Identifier, name) => edit.text.extend([".", name]),
            (T::Number, index) if index.parse::<u64>().is_ok() => {
                edit.text.extend(["[", index, "]"]);
            }
            _ => return None,
        }
        edit.span = edit.span.to(step.span);
        rest = following;
    }

    let next = rest.iter().find(|token| !is_trivia(token.kind));
    let goes_on = next.is_some_and(|token| matches!(token.kind, T::Dot | T::OpenBracket));
    (edit.span.covers(tokens[dot].span) && !goes_on).then_some(edit)
}
