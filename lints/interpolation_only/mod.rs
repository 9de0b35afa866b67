//! `interpolation-only`: a quoted template that only consists of one interpolation.
//!
//! Such a template is called a wrapper: `"${var.name}"` wraps the expression `var.name`.

pub(crate) mod messages;

mod rootform;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::refusal::FixHazard;
use crate::fmt::{WrapperAnalysis, WrapperRules};
use crate::languages::rootform::passes::SourcePass;
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::source::file_types::{FileType, Language, Semantics};
use crate::syntax::document::Document;
use crate::syntax::literal::span_of;
use crate::syntax::precedence::needs_parentheses;
use crate::syntax::token::{Token, TokenKind as T};
use crate::syntax::unwrap::{
    RUNTIME_ROOTS, ValuePosition, Wrapper, WrapperRole, find_wrappers, has_waypoint_reference,
    parenthesize_key, remove_wrappers,
};
use std::cell::LazyCell;

declare_lint! {
    name: "interpolation-only",
    group: Style,
    summary: "unnecessary interpolation, as in `\"${x}\"`",
    languages: [All],
    fix: Either,
    no_fix: "the quotes contain a heredoc or a comment that could not stay in its place",
    traits: [RewritesExpressions, ReadsOnlyNames],
    passes: [SourcePass(rootform::check), FilePass(check)],
}

const MESSAGE: &str = "unnecessary interpolation around a single expression";

/// Checks HCL other than Rootform. The meaning of a template then depends on the program that reads the file.
fn check(context: &FileContext<'_>) {
    // `rootform::check` checks these files, since it knows which parts of them are expressions.
    if context.file_type().semantics() == Semantics::Rootform {
        return;
    }

    let Document::Native { text, tokens, outline } = context.document() else { return };
    let analysis =
        LazyCell::new(|| WrapperAnalysis::new(text, tokens, outline, context.wrapper_rules()));

    for wrapper in find_wrappers(text, tokens, context.document().words(T::OpenInterpolation)) {
        let role = analysis.role(&wrapper);
        if !analysis.rules.covers(role) {
            continue;
        }

        // In Terraform, such a name is an error with or without its wrapper.
        if analysis.rules == WrapperRules::Terraform && analysis.is_placeholder(&wrapper) {
            continue;
        }

        let hazard = analysis.hazard(&wrapper);
        if hazard == Some(FixHazard::NeedsQuotes) && is_placeholder(&wrapper, context.file_type()) {
            continue;
        }

        context.report_all(match role {
            WrapperRole::Value => {
                Some(diagnostic(text, wrapper.tokens, ValuePosition::Other, hazard))
            }
            WrapperRole::Key => object_key_diagnostic(wrapper.tokens, hazard),
            WrapperRole::Operand => Some(operand_diagnostic(&wrapper, context.document(), hazard)),
        });
    }
}

/// Checks whether another program most likely replaces the `${…}`, as Nomad does for `${attr.cpu.arch}`.
fn is_placeholder(wrapper: &Wrapper<'_>, file_type: FileType) -> bool {
    let text = wrapper.around.text;
    let starts_runtime_name = |tokens: &[Token]| {
        tokens[0].kind != T::Dot
            && RUNTIME_ROOTS.contains(&tokens[1].text(text))
            && matches!(tokens[2].kind, T::Dot | T::OpenBracket)
    };

    (file_type.kind.is_placeholder)(&text[span_of(wrapper.expression).range()])
        || (file_type.language() == Language::Hcl
            && (wrapper.tokens.windows(3).any(starts_runtime_name)
                || has_waypoint_reference(text, wrapper.tokens)))
}

/// Reports a wrapper whose expression may need parentheses.
fn operand_diagnostic(
    wrapper: &Wrapper<'_>,
    document: Document<'_>,
    hazard: Option<FixHazard>,
) -> Diagnostic {
    let around = wrapper.around;

    // The engine adds the parentheses that keys and keywords need, but only in a value that it can parse.
    let is_grouped = needs_parentheses(wrapper.expression, around)
        || document.tree_around(around.span).is_none();
    let position = if is_grouped { ValuePosition::Grouped } else { ValuePosition::Other };

    diagnostic(around.text, wrapper.tokens, position, hazard)
}

/// Reports the key in `{ "${var.key}" = 1 }`, which the fix turns into `{ (var.key) = 1 }`.
fn object_key_diagnostic(wrapper: &[Token], hazard: Option<FixHazard>) -> Option<Diagnostic> {
    let edits = Vec::from(parenthesize_key(wrapper)?);

    let message = "unnecessary interpolation in an object key";
    let fix = fix("write the expression in parentheses instead", edits, hazard);
    Some(Diagnostic::new(NAME, span_of(wrapper), message).quoting_no_secret().fix(fix))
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

    diagnostic.fix(fix("remove the quotes and `${…}`", edits, hazard))
}

fn fix(title: &str, edits: Vec<Edit>, hazard: Option<FixHazard>) -> Fix {
    match hazard {
        Some(hazard) => Fix::unsafe_edits(hazard.qualify(title, Safety::Unsafe), edits),
        None => Fix::safe(title, edits),
    }
}
