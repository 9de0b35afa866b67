//! `interpolation-only`: a quoted template that only consists of one interpolation.
//!
//! Such a template is called a wrapper: `"${var.name}"` wraps the expression `var.name`.
//!
//! ```hcl
//! name = "${var.name}"        # a whole value
//! tags = { "${var.key}" = 1 } # an object key
//! size = "${var.size}" + 1    # an operand
//! ```

pub(crate) mod messages;

mod rootform;
mod safety;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::DocumentPass;
use crate::languages::rootform::passes::SourcePass;
use crate::lint::declare_lint;
use crate::source::file_types::{Language, Semantics};
use crate::syntax::document::Document;
use crate::syntax::literal::{group, is_trivia, span_of, wrapped};
use crate::syntax::precedence::{Surroundings, needs_parentheses};
use crate::syntax::token::{Token, TokenKind as T};
use crate::syntax::unwrap::{ValuePosition, innermost, remove_wrappers};
use safety::fix_safety;

declare_lint! {
    name: "interpolation-only",
    group: Style,
    summary: "unnecessary interpolation, as in `\"${x}\"`",
    languages: [All],
    fix: Either,
    no_fix: "the quotes contain a heredoc or a comment that could not stay in its place",
    rewrites_expressions: true,
    reads_only_names: true,
    passes: [SourcePass(rootform::check), DocumentPass(check)],
}

const MESSAGE: &str = "unnecessary interpolation around a single expression";

/// Checks HCL other than Rootform. The meaning of a template then depends on the program that reads the file.
fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // `rootform::check` checks these files, since it knows which parts of them are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    let Document::Native { text, tokens, .. } = document else { return };

    // The wrappers before this token are nested in a wrapper that has been reported.
    let mut first_unchecked = 0;

    for interpolation in document.words(T::OpenInterpolation) {
        if interpolation <= first_unchecked {
            continue;
        }

        // A wrapper starts with the quote directly before its `${`.
        let (before, rest) = tokens.split_at(interpolation - 1);
        let Some(wrapper) = leading_wrapper(rest) else { continue };
        let after = &rest[wrapper.len()..];

        if !is_whole_value(text, before, wrapper, after) {
            let around = Surroundings { text, span: span_of(wrapper), before, after };
            out.extend(check_key_or_operand(wrapper, around, document, language));
            continue;
        }

        let expression = innermost(wrapper);
        // The quotes are needed if another program replaces the `${…}`, as Nomad does for `${attr.cpu.arch}`.
        if (language.is_placeholder)(&text[span_of(expression).range()]) {
            continue;
        }

        let safety = fix_safety(expression, after, language);
        out.push(diagnostic(text, wrapper, ValuePosition::Other, safety));

        // The expression may contain other templates, but nested wrappers are part of this diagnostic.
        if let Some(first) = expression.first() {
            first_unchecked = tokens.partition_point(|token| token.span.start < first.span.start);
        }
    }
}

/// Returns the tokens of the wrapper that `tokens` start with, if there is one.
fn leading_wrapper(tokens: &[Token]) -> Option<&[Token]> {
    let [first, second, ..] = tokens else { return None };
    if first.kind != T::OpenQuote || second.kind != T::OpenInterpolation {
        return None;
    }

    let template = &tokens[..group(tokens)?];
    wrapped(template).is_some().then_some(template)
}

/// Checks whether the expression is a single quoted string or heredoc.
fn is_string(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|first| matches!(first.kind, T::OpenQuote | T::OpenHeredoc))
        && group(tokens) == Some(tokens.len())
}

/// Checks whether `wrapper` is the whole value of an attribute, argument or item, or the key of a `for` expression,
/// and not a key of an object or an operand. `before` and `after` are the tokens around it.
fn is_whole_value(text: &str, before: &[Token], wrapper: &[Token], after: &[Token]) -> bool {
    let Some(previous) = before.iter().rfind(|token| !is_trivia(token.kind)) else { return false };
    starts_value(text, previous.kind, wrapper) && ends_value(previous.kind, after)
}

/// Checks whether the expression in a `wrapper` can start a value after a token of the kind `previous`.
fn starts_value(text: &str, previous: T, wrapper: &[Token]) -> bool {
    match previous {
        // Without quotes, `for` as the first item would start a `for` expression.
        T::OpenBracket | T::OpenParen => {
            innermost(wrapper).first().is_none_or(|first| first.text(text) != "for")
        }
        T::Equal | T::Comma | T::Colon | T::FatArrow => true,
        _ => false,
    }
}

/// Checks whether the tokens `after` a wrapper end the value, which started after a token of the kind `previous`.
fn ends_value(previous: T, after: &[Token]) -> bool {
    let Some(next) = after.iter().find(|token| !is_trivia(token.kind)) else { return true };
    if matches!(next.kind, T::Comma | T::CloseBracket | T::CloseParen | T::CloseBrace | T::FatArrow)
    {
        return true;
    }

    // The value of an attribute ends with its line.
    let next_on_line = after.iter().find(|token| token.kind != T::BlockComment);
    previous == T::Equal && next_on_line.is_some_and(|token| token.kind.ends_line())
}

/// Checks a wrapper that is not a whole value, so that its expression may need parentheses.
fn check_key_or_operand(
    wrapper: &[Token],
    around: Surroundings<'_>,
    document: Document<'_>,
    language: &Language,
) -> Option<Diagnostic> {
    let is_before_equal = around.next().is_some_and(|token| token.kind == T::Equal);

    match language.semantics {
        Semantics::Terraform | Semantics::Terragrunt if is_before_equal => {
            object_key_diagnostic(wrapper)
        }
        Semantics::Terraform => {
            let expression = innermost(wrapper);

            // The engine adds the parentheses that keys and keywords need, but only in a value that it can parse.
            let is_grouped = needs_parentheses(expression, around)
                || document.tree_around(around.span).is_none();
            let position = if is_grouped { ValuePosition::Grouped } else { ValuePosition::Other };

            let safety = fix_safety(expression, around.after, language);
            Some(diagnostic(around.text, wrapper, position, safety))
        }
        _ => None,
    }
}

/// Reports the key in `{ "${var.key}" = 1 }`, which the fix turns into `{ (var.key) = 1 }`.
fn object_key_diagnostic(wrapper: &[Token]) -> Option<Diagnostic> {
    let [open_quote, opening, .., closing, close_quote] = wrapper else { return None };
    let edits = [
        Edit::replace(open_quote.span.to(opening.span), "("),
        Edit::replace(closing.span.to(close_quote.span), ")"),
    ];

    let message = "unnecessary interpolation in an object key";
    let diagnostic = Diagnostic::new(NAME, span_of(wrapper), message)
        .quoting_no_secret()
        .fix(Fix::safe("write the expression in parentheses instead", edits));
    Some(diagnostic)
}

/// Reports a wrapper, with the fix that removes it at this `position`.
fn diagnostic(
    text: &str,
    wrapper: &[Token],
    position: ValuePosition,
    safety: Safety,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span_of(wrapper), MESSAGE).quoting_no_secret();
    let Some(edits) = remove_wrappers(text, wrapper, position) else {
        return diagnostic
            .help("write the expression without quotes, in parentheses if it has several lines");
    };
    let message = FixHazard::NeedsString.qualify("remove the quotes and `${…}`", safety);
    diagnostic.fix(Fix { message, safety, edits })
}
