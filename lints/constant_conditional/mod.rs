//! `constant-conditional`: a conditional with a constant condition, in any HCL-based language.

pub(crate) mod messages;

mod found;

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::eval::{StaticFault, source_string};
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::rootform::bodies::SourceBody;
use crate::rootform::passes::{Source, SourcePass, quote, removal};
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef, ValueTree};
use crate::syntax::escape::in_quotes;
use crate::syntax::literal::{span_of, trimmed};
use crate::syntax::token::{Token, TokenKind};
use crate::text::shorten;
use found::{Conditional, Conditionals};
use std::ops::Range;

declare_lint! {
    name: "constant-conditional",
    group: Suspicious,
    summary: "conditional expression with a constant condition",
    languages: [All],
    fix: Either,
    no_fix: "the branch that is used cannot take the place of the whole",
    passes: [SourcePass(check_model), DocumentPass(check)],
}

/// Attributes of a Rootform source that take a condition.
const CONDITIONS: [&str; 2] = ["where", "assert"];

/// Attributes of a Rootform source that take references or paths.
const REFERENCES: [&str; 6] = ["as", "to", "via", "by", "concept", "rules"];

fn check_model(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let document = source.document;
    if !document.is_json() {
        let is_static = |name: &str| !CONDITIONS.contains(&name);
        return native(document, &|name| !REFERENCES.contains(&name), &is_static, out);
    }
    // Other strings in a JSON source are never evaluated.
    for (attribute, _) in source.bodies().iter().flat_map(SourceBody::attributes) {
        if CONDITIONS.contains(&&*attribute.name.text)
            && let ValueRef::Json(value) = attribute.value
            && let Some(string) = value.as_string()
            && string.value(document.text()).contains('?')
            && let Some(tree) = ValueTree::of_template(document.text(), string)
        {
            json(document, &tree, out);
        }
    }
}

fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // The other pass knows which parts of a Rootform source are expressions.
    if language.semantics == Semantics::Rootform {
        return;
    }

    match document {
        Document::Native { .. } => native(document, &|_| true, &|_| false, out),
        Document::Json { .. } => {
            document.visit_trees(
                |source| source.contains(['?', '%']),
                |tree| json(document, tree, out),
            );
        }
    }
}

/// Checks the attributes of a native document whose names are `wanted`. `is_static` accepts
/// those whose values are constant strings.
fn native(
    document: Document<'_>,
    wanted: &dyn Fn(&str) -> bool,
    is_static: &dyn Fn(&str) -> bool,
    out: &mut Vec<Diagnostic>,
) {
    let Document::Native { text, tokens, outline } = document else { return };
    let mut question = outline
        .words(tokens)
        .filter(|at| matches!(tokens[*at].kind, TokenKind::Question | TokenKind::OpenDirective));
    let mut next = question.next();
    for index in 0..outline.len() {
        let item = outline.item(index);
        while next.is_some_and(|at| at < item.name) {
            next = question.next();
        }
        let Some(at) = next else { return };
        let name = tokens[item.name].text(text);
        if item.is_block() || at >= item.end || !wanted(name) {
            continue;
        }
        let value = trimmed(&tokens[item.inside(tokens)]);
        let span = span_of(value);
        let source = &text[span.range()];
        let Some(expr) = outline.expression(index, text, tokens) else { continue };
        for conditional in Conditionals::in_expression(expr, source) {
            let place = |part: Range<usize>| Span::from(part).shifted(span.start);
            let mut diagnostic = diagnostic(document, &conditional, &place, value);
            if is_static(name)
                && let Some(branch) = conditional.branch
            {
                match literal(document, value, place(conditional.whole.clone())) {
                    Some(fix) => diagnostic.fix = Some(fix),
                    None if !stands_alone(text, place(branch)) => {
                        diagnostic.fix_in_words();
                    }
                    None => {}
                }
            }
            out.push(diagnostic);
        }
    }
}

/// Checks a template in a string of a JSON document.
fn json(document: Document<'_>, tree: &ValueTree<'_>, out: &mut Vec<Diagnostic>) {
    for conditional in Conditionals::in_expression(tree.expression(), tree.source()) {
        out.push(diagnostic(document, &conditional, &|part| tree.span_in_file(part.into()), &[]));
    }
}

fn diagnostic(
    document: Document<'_>,
    conditional: &Conditional,
    place: &dyn Fn(Range<usize>) -> Span,
    value: &[Token],
) -> Diagnostic {
    let source = |span: Span| quote(document, span);
    let condition = place(conditional.condition.clone());
    let message = format!("this condition is always {}", conditional.value);
    let diagnostic = Diagnostic::new(NAME, condition, message);
    let Some(branch) = conditional.branch.clone() else {
        return diagnostic.help("replace the directive with the text that it produces");
    };
    let whole = place(conditional.whole.clone());
    let branch = place(branch);
    let order = replacement(&source(branch));
    match taken(document, whole, branch, value) {
        Some((edits, comments)) => {
            let safe = !comments && conditional.is_equivalent;
            let safety = if safe { Safety::Safe } else { Safety::Unsafe };
            diagnostic.fix(Fix { message: order, safety, edits })
        }
        None => diagnostic.help(order),
    }
}

/// Returns the edits that replace `whole` with its `branch`, and whether they move comments.
/// `value` contains the tokens of the attribute.
fn taken(
    document: Document<'_>,
    whole: Span,
    branch: Span,
    value: &[Token],
) -> Option<(Vec<Edit>, bool)> {
    let before = Span { start: whole.start, end: branch.start };
    let after = Span { start: branch.end, end: whole.end };
    // A heredoc must be followed by a line break.
    let [first, end] =
        [branch.start, branch.end].map(|at| value.partition_point(|token| token.span.start < at));
    let heredoc = value[first..end].iter().any(|t| t.kind == TokenKind::OpenHeredoc);
    if heredoc && !document.text()[whole.end as usize..].starts_with(['\n', '\r']) {
        return None;
    }
    let (first, some) = removal::keeping_comments(document, before, "")?;
    let (second, more) = removal::keeping_comments(document, after, "")?;
    let edits = [first, second].into_iter().filter(|edit| !edit.span.is_empty());
    Some((edits.collect(), some || more))
}

/// Checks whether the branch at `span` is a valid value without the conditional.
fn stands_alone(text: &str, span: Span) -> bool {
    let string = text.get(span.range()).map(source_string);
    matches!(string, Some(Ok(_) | Err(StaticFault::NotString { .. })))
}

/// Returns the fix that replaces `value` with a string literal. This needs a value without comments
/// that consists of `conditional`, parentheses and `"${…}"` wrappers.
fn literal(document: Document<'_>, value: &[Token], conditional: Span) -> Option<Fix> {
    let text = document.text();
    let span = value.first()?.span.to(value.last()?.span);
    let around =
        |token: &&Token| token.span.end <= conditional.start || token.span.start >= conditional.end;
    let wrapping = |token: &Token| {
        use TokenKind as T;
        let kinds = [T::OpenParen, T::CloseParen, T::OpenQuote, T::CloseQuote];
        kinds.contains(&token.kind)
            || matches!(token.kind, T::OpenInterpolation | T::CloseSequence | T::Newline)
    };
    if !value.iter().filter(around).all(wrapping) || value.iter().any(|t| t.kind.is_comment()) {
        return None;
    }
    let string = source_string(text.get(span.range())?).ok()?;
    if string.contains(['\n', '\r']) {
        return None;
    }
    let literal = in_quotes(&string);
    Some(Fix::safe(replacement(&shorten(&literal)), [Edit::replace(span, literal)]))
}

fn replacement(branch: &str) -> String {
    format!("replace the conditional with `{branch}`")
}
