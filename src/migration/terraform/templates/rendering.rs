//! Decides whether `templatefile` renders a template like the provider's last release, 2.2.0.

use crate::diagnostic::refusal::TemplateProblem;
use crate::languages::terraform::typing::FUNCTIONS;
use crate::semantic::types::{FunctionSignature, TemplateFile};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_name, unwrapped};
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use hcl_edit::template::{Directive, Element, Template};

/// The only runs of several signs before a `{` that the provider's old version of HCL reads as Terraform does.
const SAME_ESCAPES: [&str; 2] = ["$$", "%%"];

/// The functions whose results were compared with the provider's. Many others differ: `substr`, `slice`, and `flatten`
/// have changed, `list` is gone, and a data source fixes the result of `timestamp` at plan time.
#[rustfmt::skip]
const SAME_FUNCTIONS: &[&str] = &[
    "abs", "base64decode", "base64encode", "base64sha256", "basename", "chomp", "cidrhost", "cidrnetmask",
    "cidrsubnet", "coalesce", "compact", "concat", "contains", "dirname", "distinct", "element", "file", "filebase64",
    "format", "formatlist", "indent", "index", "join", "jsondecode", "jsonencode", "keys", "length", "lookup", "lower",
    "max", "md5", "merge", "min", "replace", "sha1", "sha256", "sha512", "sort", "split", "title", "tobool", "tonumber",
    "tostring", "trimspace", "upper", "urlencode", "values", "zipmap",
];

/// How a template uses its variables.
#[derive(Default)]
pub(super) struct VariableUses {
    pub(super) names: HashSet<String>,
    /// The variables that are more than interpolated, so that their types matter.
    pub(super) computed_with: HashSet<String>,
}

/// Returns how the `template` with this `text` uses its variables, if it renders the same for variables that are strings.
pub(super) fn check_template(
    template: &TemplateFile,
    text: &str,
) -> Result<VariableUses, TemplateProblem> {
    let tree = template.tree().ok_or(TemplateProblem::Unreadable)?;
    if text.starts_with('\u{feff}') {
        return Err(TemplateProblem::ByteOrderMark);
    }

    let mut difference = find_other_escape(text).map(str::to_owned);
    visit_parts(tree.expression(), &mut |part, _| {
        if let Some(call) = part.as_func_call()
            && builtin_name(call).is_none_or(|name| !SAME_FUNCTIONS.contains(&name))
        {
            difference.get_or_insert_with(|| call.name.name.to_string());
        }
    });
    if let Some(code) = difference {
        return Err(TemplateProblem::RenderedDifferently { code });
    }

    let mut interpolated = HashSet::default();
    match tree.expression() {
        Expression::HeredocTemplate(heredoc) if !template.is_one_interpolation() => {
            add_interpolated_names(&heredoc.template, &tree, &mut interpolated);
        }
        expression if is_string(expression) => {}
        _ => return Err(TemplateProblem::NotAString),
    }

    let mut uses = VariableUses::default();
    for name in selections(&tree).into_iter().filter_map(|chain| chain.root) {
        if !interpolated.contains(&name.span) {
            uses.computed_with.insert(name.text.to_string());
        }
        uses.names.insert(name.text.into_owned());
    }
    Ok(uses)
}

/// Adds the span of each name that is all of a `${…}` in the text of a `template`.
fn add_interpolated_names(template: &Template, tree: &ValueTree<'_>, spans: &mut HashSet<Span>) {
    for element in template {
        match element {
            Element::Interpolation(part) if part.expr.is_variable() => {
                spans.insert(tree.span_of(&part.expr));
            }
            Element::Literal(_) | Element::Interpolation(_) => {}
            Element::Directive(directive) => match &**directive {
                Directive::For(directive) => {
                    add_interpolated_names(&directive.for_expr.template, tree, spans);
                }
                Directive::If(directive) => {
                    add_interpolated_names(&directive.if_expr.template, tree, spans);
                    if let Some(otherwise) = &directive.else_expr {
                        add_interpolated_names(&otherwise.template, tree, spans);
                    }
                }
            },
        }
    }
}

/// Checks whether an `expression` is certainly a string if all its variables are.
fn is_string(expression: &Expression) -> bool {
    match unwrapped(expression) {
        Expression::Variable(_) | Expression::String(_) | Expression::StringTemplate(_) => true,
        Expression::FuncCall(call) => builtin_name(call)
            .and_then(|name| FUNCTIONS.get(name))
            .is_some_and(FunctionSignature::returns_string),
        _ => false,
    }
}

/// Returns the first sequence like `%${` or `$$${` in a template, which the provider renders differently.
fn find_other_escape(text: &str) -> Option<&str> {
    text.match_indices('{').find_map(|(brace, _)| {
        let start = text[..brace].trim_end_matches(['$', '%']).len();
        let signs = &text[start..brace];
        (signs.len() > 1 && !SAME_ESCAPES.contains(&signs)).then(|| &text[start..=brace])
    })
}
