//! `interpolation-only`: a quoted template that only consists of one interpolation.
//!
//! Such a template is called a wrapper: `"${var.name}"` wraps the expression `var.name`.

pub(crate) mod messages;

mod rootform;
mod safety;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::DocumentPass;
use crate::languages::rootform::passes::SourcePass;
use crate::lint::declare_lint;
use crate::source::file_types::{FileType, Language, Semantics};
use crate::syntax::document::Document;
use crate::syntax::hcl1;
use crate::syntax::literal::{group, span_of};
use crate::syntax::precedence::needs_parentheses;
use crate::syntax::token::{Token, TokenKind as T};
use crate::syntax::unwrap::{
    ValuePosition, Wrapper, WrapperRole, find_wrappers, parenthesize_key, remove_wrappers,
};
use safety::{fix_hazard, has_runtime_name};
use std::cell::LazyCell;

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
    let is_for_hcl1 =
        LazyCell::new(|| hcl1::parse(text, &[]).is_some_and(|items| hcl1::has_signature(&items)));

    for wrapper in find_wrappers(text, tokens, document.words(T::OpenInterpolation)) {
        out.extend(match (wrapper.role, language.semantics) {
            (WrapperRole::Value, _) => check_value(&wrapper, language, || *is_for_hcl1),
            (WrapperRole::Key, Semantics::Terraform | Semantics::Terragrunt) => {
                object_key_diagnostic(wrapper.tokens)
            }
            (WrapperRole::Operand, Semantics::Terraform) => {
                Some(operand_diagnostic(&wrapper, document, language))
            }
            _ => None,
        });
    }
}

/// Reports a wrapper around a whole value. `is_for_hcl1` says whether the file's program reads HCL 1.
fn check_value(
    wrapper: &Wrapper<'_>,
    language: &Language,
    is_for_hcl1: impl Fn() -> bool,
) -> Option<Diagnostic> {
    let text = wrapper.around.text;

    // The quotes are needed if another program replaces the `${…}`, as Nomad does for `${attr.cpu.arch}`.
    if (language.is_placeholder)(&text[span_of(wrapper.expression).range()])
        || (language == FileType::HCL.language && has_runtime_name(wrapper))
    {
        return None;
    }

    let hazard = fix_hazard(wrapper, language, is_for_hcl1);
    Some(diagnostic(text, wrapper.tokens, ValuePosition::Other, hazard))
}

/// Checks whether the expression is a single quoted string or heredoc.
fn is_string(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|first| matches!(first.kind, T::OpenQuote | T::OpenHeredoc))
        && group(tokens) == Some(tokens.len())
}

/// Reports a wrapper whose expression may need parentheses.
fn operand_diagnostic(
    wrapper: &Wrapper<'_>,
    document: Document<'_>,
    language: &Language,
) -> Diagnostic {
    let around = wrapper.around;

    // The engine adds the parentheses that keys and keywords need, but only in a value that it can parse.
    let is_grouped = needs_parentheses(wrapper.expression, around)
        || document.tree_around(around.span).is_none();
    let position = if is_grouped { ValuePosition::Grouped } else { ValuePosition::Other };

    diagnostic(around.text, wrapper.tokens, position, fix_hazard(wrapper, language, || false))
}

/// Reports the key in `{ "${var.key}" = 1 }`, which the fix turns into `{ (var.key) = 1 }`.
fn object_key_diagnostic(wrapper: &[Token]) -> Option<Diagnostic> {
    let edits = parenthesize_key(wrapper)?;

    let message = "unnecessary interpolation in an object key";
    let diagnostic = Diagnostic::new(NAME, span_of(wrapper), message)
        .quoting_no_secret()
        .fix(Fix::safe("write the expression in parentheses instead", edits));
    Some(diagnostic)
}

/// Reports a wrapper, with the fix that removes it at this `position`. A `hazard` makes that fix unsafe.
fn diagnostic(
    text: &str,
    wrapper: &[Token],
    position: ValuePosition,
    hazard: Option<FixHazard>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span_of(wrapper), MESSAGE).quoting_no_secret();
    let Some(edits) = remove_wrappers(text, wrapper, position) else {
        return diagnostic
            .help("write the expression without quotes, in parentheses if it has several lines");
    };

    let title = "remove the quotes and `${…}`";
    diagnostic.fix(match hazard {
        Some(hazard) => Fix::risky(hazard.qualify(title, Safety::Unsafe), edits),
        None => Fix::safe(title, edits),
    })
}
