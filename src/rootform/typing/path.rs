//! Paths to values of the evidence, by position.

use super::operand::noun;
use super::{Report, form, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::invalid_composition;
use crate::messages::invalid_reference::{self, CODE, mismatch, misspelled, short_path};
use crate::rootform::expression::{Expr, Form, Kind, Name, ParsedExpr, Step, StepKind, Traversal};
use crate::rootform::value::{attribute_fault, attribute_path_fault};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::text::listed;

/// Position of a path.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PathPosition {
    /// Operand in `where`.
    Where,
    /// `via` of an emission, with or without a `match` block.
    Via {
        /// Whether the emission has a `match` block.
        matched: bool,
    },
    /// `by` in the `match` block of an emission, or an element of it.
    By,
    /// `via` of a member.
    Member,
}

/// Valid path.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Path<'t> {
    /// Span of the path.
    pub span: Span,
    /// `source`, `provider`, `target` or `member`.
    pub root: Name<'t>,
    /// Name of the member, if the path starts with `member`.
    pub member: Option<Name<'t>>,
    /// Steps without whitespace and without the first dot.
    pub steps: String,
}

impl PathPosition {
    fn roots(self) -> &'static [&'static str] {
        match self {
            Self::Where | Self::Via { matched: true } => &["source"],
            Self::Via { matched: false } => &["source", "provider"],
            Self::By => &["target"],
            Self::Member => &["source", "member"],
        }
    }

    const fn attribute(self) -> &'static str {
        match self {
            Self::Where => "where",
            Self::Via { .. } | Self::Member => "via",
            Self::By => "by",
        }
    }

    /// Returns a description of a valid path, with examples.
    fn expected(self) -> String {
        let examples = self.roots().iter().map(|root| match *root {
            "member" => "`member.name.id`".to_owned(),
            root => format!("`{root}.name`"),
        });
        format!("a path such as {}", examples.collect::<Vec<_>>().join(" or "))
    }

    /// Returns a help for a path that starts with `root`, if the expected names are not clear
    /// enough.
    fn help(self, root: &str) -> Option<&'static str> {
        match self {
            Self::Via { matched: true } if root == "provider" => {
                Some("remove the `match` block or start with `source`")
            }
            Self::Where => Some("`source` is the resource that is tested"),
            Self::By => Some("`target` is the resource to link to"),
            _ => None,
        }
    }
}

/// Returns the path in an expression, or reports why it is not valid.
pub fn path<'t>(
    parsed: &ParsedExpr<'t>,
    position: PathPosition,
    report: &mut Report,
) -> Option<Path<'t>> {
    limits::within(parsed, CODE, report)?;
    if let Some(error) = form::syntax_error(parsed, position.attribute()) {
        report.push(error.under(invalid_reference::NAME, CODE));
        return None;
    }

    let expr = parsed.expr.bare();
    if let Kind::Traversal(Traversal { root, .. }) = &expr.kind {
        let (member, rest) = path_of(expr, position, report)?;
        let mut steps = String::with_capacity(expr.span.len());
        Step::write_all(rest, &mut steps);
        return Some(Path { span: expr.span, root: root.clone(), member: member.cloned(), steps });
    }

    report.push(not_a_path(expr, position, report));
    None
}

/// Returns the diagnostic for an expression that is not a traversal.
fn not_a_path(expr: &Expr, position: PathPosition, report: &Report) -> Diagnostic {
    let mut diagnostic = mismatch(expr.span, &position.expected(), &noun(expr));
    match &expr.kind {
        Kind::Rejected(form) => {
            if let Some(unreadable) = report.unreadable(*form, expr.span, position.attribute()) {
                diagnostic = unreadable.under(invalid_reference::NAME, CODE);
            } else if let Some(fix) = report.string_index(*form, expr.span) {
                diagnostic = report.replaced_index(expr.span, fix);
            } else if position == PathPosition::By && *form == Form::Tuple {
                diagnostic = diagnostic.help("write a JSON array with one path in each string");
            } else if form.is_in_path() {
                diagnostic = diagnostic.help(form::help(*form));
            }
        }
        Kind::String(text) if is_path(text, position) => {
            diagnostic = diagnostic.fix(Fix::unquote(expr.span, text));
        }
        Kind::String(text) if text.starts_with(position.roots()[0]) => {
            diagnostic = diagnostic.help("remove the quotes");
        }
        _ => {}
    }
    diagnostic
}

/// Checks whether the content of a string is a valid path.
fn is_path(text: &str, position: PathPosition) -> bool {
    let is_path_from = |(root, steps): (&str, &str)| {
        position.roots().contains(&root) && attribute_path_fault(steps).is_none()
    };
    text.split_once('.').is_some_and(is_path_from)
}

/// Like [`path`], for an expression that is a traversal. Returns its member and its other steps.
pub(super) fn path_of<'e, 't>(
    expr: &'e Expr<'t>,
    position: PathPosition,
    report: &mut Report,
) -> Option<(Option<&'e Name<'t>>, &'e [Step<'t>])> {
    let traversal = expr.as_traversal()?;
    let root = &traversal.root;
    if !position.roots().contains(&&*root.text) {
        let diagnostic = other_root(traversal, position, report);
        report.push(if position == PathPosition::Member {
            diagnostic.under(invalid_composition::NAME, invalid_composition::CODE)
        } else {
            diagnostic
        });
        return None;
    }

    let mut steps = traversal.steps.as_slice();
    let mut member = None;
    if root.text == "member" {
        let Some((Step { kind: StepKind::Attribute(name), .. }, rest)) = steps.split_first() else {
            let example = "member.name.id";
            report.push(short_path(expr.span, "member", "member name", example));
            return None;
        };
        member = Some(name);
        steps = rest;
    }

    if steps.is_empty() {
        let source = report.quote(expr.span);
        report.push(short_path(expr.span, &source, "attribute", &format!("{source}.name")));
        return None;
    }
    check_steps(steps, report)?;
    Some((member, steps))
}

/// Returns the diagnostic for a path with an invalid first name.
fn other_root(traversal: &Traversal, position: PathPosition, report: &Report) -> Diagnostic {
    let root = &traversal.root;
    if let Some(suggestion) = similar_name(&root.text, position.roots()) {
        // Only offer the fix if the rest of the path is valid.
        let mut others = Vec::new();
        let mut rest = Report { text: report.text, diagnostics: &mut others };
        let is_rest_valid = traversal.steps.len() > usize::from(suggestion == "member")
            && check_steps(&traversal.steps, &mut rest).is_some();
        return misspelled(root, position.roots(), suggestion, is_rest_valid);
    }

    let expected = listed(position.roots(), "or");
    let diagnostic = mismatch(root.span, &expected, &format!("`{}`", root.text));
    match position.help(&root.text) {
        Some(help) => diagnostic.help(help),
        None => diagnostic,
    }
}

/// Reports the first invalid step, and returns `None` if there is one.
fn check_steps(steps: &[Step], report: &mut Report) -> Option<()> {
    for step in steps {
        match &step.kind {
            StepKind::Attribute(name) => {
                if let Some(diagnostic) = attribute(name) {
                    report.push(diagnostic);
                    return None;
                }
            }
            StepKind::Index(_) => {}
            StepKind::LegacyIndex(_) => {
                legacy_indexes(steps, report);
                return None;
            }
        }
    }
    Some(())
}

fn attribute(name: &Name) -> Option<Diagnostic> {
    if let Some(diagnostic) = limits::name(name) {
        return Some(diagnostic);
    }
    let reason = attribute_fault(&name.text)?;
    let valid = name.text.replace('-', "_");
    let valid = attribute_fault(&valid).is_none().then_some(&*valid);
    Some(invalid_reference::attribute_name(name, reason, valid))
}

/// Reports all legacy indexes (`.0`) of a traversal in one diagnostic.
fn legacy_indexes(steps: &[Step], report: &mut Report) {
    let legacy = |step: &Step| match step.kind {
        StepKind::LegacyIndex(index) => Some((step.span, index)),
        _ => None,
    };
    let found: Vec<_> = steps.iter().filter_map(legacy).collect();
    let Some(&(span, index)) = found.first() else { return };

    let edit = |(span, index): &(Span, i64)| Edit::replace(*span, format!("[{index}]"));
    let edits = found.iter().map(edit).collect();
    let mut diagnostic = invalid_reference::legacy_index(span, index, edits);

    // Only offer the fix if the other steps are valid.
    let is_invalid =
        |step: &Step| matches!(&step.kind, StepKind::Attribute(name) if attribute(name).is_some());
    if steps.iter().any(is_invalid) {
        diagnostic.fix_in_words();
    }
    report.push(diagnostic);
}
