//! Paths to values of the evidence, by position.

use super::operand::noun;
use super::punctuation::{Expected, as_json, plain_json_content};
use super::reference::{is_kind, starts_path};
use super::{Report, form, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::facts::{PathQuestion, RootQuestion};
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::value::{attribute_fault, attribute_path_fault};
use crate::messages::invalid_composition;
use crate::messages::invalid_reference::{self, CODE, mismatch, short_path};
use crate::semantic::condition::expr::{Kind, Step, StepKind, Traversal};
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::text::listed;

/// The names that a path can start with, in any position.
pub(crate) const PATH_ROOTS: [&str; 4] = ["source", "provider", "target", "member"];

/// The attributes of `match` that select resources, besides `where`.
pub(super) const MATCH_ATTRIBUTES: [&str; 2] = ["kind", "type"];

/// Position of a path.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PathPosition {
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
pub(crate) struct Path<'t> {
    /// Span of the path.
    pub(crate) span: Span,
    /// `source`, `provider`, `target` or `member`.
    pub(crate) root: Name<'t>,
    /// Name of the member, if the path starts with `member`.
    pub(crate) member: Option<Name<'t>>,
    /// Steps without whitespace and without the first dot.
    pub(crate) steps: String,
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
            // `source.id` would compile, but it's the resource's own ID.
            Self::Via { .. } | Self::Member if root == "target" => Some(
                "write `source.` followed by the attribute of this resource that holds the reference to the target",
            ),
            Self::Where => Some("`source` is the resource that is tested"),
            Self::By => Some("`target` is the resource to link to"),
            _ => None,
        }
    }

    /// Adds the fix for a string that only has the `name` of an attribute. `spell` writes code in the file's syntax.
    fn suggest_attribute(
        self,
        diagnostic: Diagnostic,
        name: &str,
        spell: fn(&str) -> String,
    ) -> Diagnostic {
        if attribute_fault(name).is_some() || PATH_ROOTS.contains(&name) {
            return diagnostic;
        }

        let span = diagnostic.span;
        let diagnostic = diagnostic.write(span, &spell(&format!("{}.{name}", self.roots()[0])));
        if self == Self::By {
            diagnostic.pending(RootQuestion::ComparedAttribute(name.to_owned()))
        } else {
            diagnostic
        }
    }
}

/// Returns the path in an expression, or reports why it is not valid.
pub(crate) fn path<'t>(
    parsed: &ParsedExpr<'t>,
    position: PathPosition,
    report: &mut Report,
) -> Option<Path<'t>> {
    limits::check_traversal_size(parsed, report)?;
    if let Some(error) = form::syntax_error(parsed, position.attribute()) {
        report.push(error.under(invalid_reference::NAME, CODE));
        return None;
    }

    let expr = parsed.expr.bare();
    let Kind::Traversal(traversal) = &expr.kind else {
        report.push(not_a_path(parsed, position, report));
        return None;
    };

    let PathParts { member, steps } = check_path(expr.span, traversal, position, report)?;
    let mut written_steps = String::with_capacity(expr.span.len());
    Step::write_all(steps, &mut written_steps);

    Some(Path {
        span: expr.span,
        root: traversal.root.clone(),
        member: member.cloned(),
        steps: written_steps,
    })
}

/// What follows the first name of a valid path.
pub(super) struct PathParts<'e, 't> {
    /// `proxy` in `member.proxy.id`.
    member: Option<&'e Name<'t>>,
    steps: &'e [Step<'t>],
}

/// Like [`path`], for the traversal at `span`.
pub(super) fn check_path<'e, 't>(
    span: Span,
    traversal: &'e Traversal<'t>,
    position: PathPosition,
    report: &mut Report,
) -> Option<PathParts<'e, 't>> {
    let root = &traversal.root;
    if !position.roots().contains(&&*root.text) {
        // In `where`, the other operand decides whether a name is meant as a path.
        let mut diagnostic = if position != PathPosition::Where && lacks_root(traversal, position) {
            missing_root(traversal, position)
        } else {
            wrong_root(traversal, position)
        };
        if position == PathPosition::Member {
            diagnostic = diagnostic.under(invalid_composition::NAME, invalid_composition::CODE);
        }
        report.push(diagnostic);
        return None;
    }

    let mut parts = PathParts { member: None, steps: &traversal.steps };
    if root.text == "member" {
        let [Step { kind: StepKind::Attribute(name), .. }, steps @ ..] = parts.steps else {
            report.push(short_path(span, "member", "member name", "member.name.id"));
            return None;
        };
        parts = PathParts { member: Some(name), steps };
    }

    if parts.steps.is_empty() {
        let source = report.quote(span);
        report.push(short_path(span, &source, "attribute", &format!("{source}.name")));
        return None;
    }
    if let Some(mut diagnostic) = check_steps(parts.steps) {
        if root.text == "source"
            && let Some(question) = hyphenated_step(parts.steps, diagnostic.span)
        {
            diagnostic.set_pending(question);
        }
        report.push(diagnostic);
        return None;
    }

    Some(parts)
}

/// Returns the name that a path should start with, if its first name is misspelled and the rest is valid.
pub(super) fn corrected_root(
    traversal: &Traversal,
    position: PathPosition,
) -> Option<&'static str> {
    let root = similar_name(&traversal.root.text, position.roots())?;

    // `member` is followed by the name of a member.
    let min_steps = if root == "member" { 2 } else { 1 };
    if traversal.steps.len() < min_steps || check_steps(&traversal.steps).is_some() {
        return None;
    }
    Some(root)
}

/// Returns the diagnostic for an expression that is not a traversal.
fn not_a_path(parsed: &ParsedExpr, position: PathPosition, report: &Report) -> Diagnostic {
    let expr = parsed.expr.bare();
    let diagnostic = mismatch(expr.span, &position.expected(), &noun(expr));

    match &expr.kind {
        Kind::Rejected(form) => {
            if let Some(mut unreadable) = report.unreadable(*form, expr.span, position.attribute())
            {
                if let Some(content) = plain_json_content(parsed, report.text) {
                    unreadable = position.suggest_attribute(unreadable, &content, as_json);
                    Expected::Path(position).repair_json(parsed, report.text, &mut unreadable);
                }
                unreadable.under(invalid_reference::NAME, CODE)
            } else if let Some(index) = report.index_as_attribute(*form, expr.span) {
                index.diagnostic(report)
            } else if position == PathPosition::By && *form == UnsupportedForm::Tuple {
                // "by": "${[target.id, target.arn]}"
                diagnostic.help("write a JSON array with one path in each string")
            } else if matches!(
                form,
                UnsupportedForm::Splat | UnsupportedForm::For | UnsupportedForm::ComputedIndex
            ) && matches!(position, PathPosition::Via { .. })
            {
                several_elements_in_link(diagnostic, position, report)
            } else if form.is_in_path() {
                diagnostic.help(form::help(*form))
            } else {
                diagnostic
            }
        }
        // via = "source.id"
        Kind::String(text) if is_path(text, position) => {
            diagnostic.fix(Expected::Path(position).unquote(expr.span, text))
        }
        // by = "id"
        Kind::String(text) if attribute_fault(text).is_none() => {
            position.suggest_attribute(diagnostic, text, str::to_owned)
        }
        // via = "source.ids[0]"
        Kind::String(text) if text.starts_with(position.roots()[0]) => {
            let is_valid = Expected::Path(position).accepts_source(text);
            diagnostic
                .help("remove the quotes")
                .fix_from_help(is_valid.then(|| [Edit::replace(expr.span, &**text)]))
        }
        _ => diagnostic,
    }
}

/// Completes the `diagnostic` for a splat, a loop, or a computed index in the `via` of a link. A constant index would
/// silently drop all other links.
fn several_elements_in_link(
    diagnostic: Diagnostic,
    position: PathPosition,
    report: &Report,
) -> Diagnostic {
    let span = diagnostic.span;
    let source = report.source(span);

    let list = ["[*]", ".*"].iter().find_map(|splat| source.strip_suffix(splat));
    let Some(list) = list.filter(|list| !list.contains('*')) else {
        return diagnostic.help(
            "write the path of an attribute that lists all targets, since a link leads to every element; without one, write a link for each index",
        );
    };

    let splat = Span { start: span.start + list.len() as u32, ..span };
    let is_rest_valid = Expected::Path(position).accepts_source(list);
    diagnostic
        .help(format!(
            "remove `{}`: a link already leads to every element of a list",
            &source[list.len()..]
        ))
        .fix_from_help(is_rest_valid.then(|| [Edit::delete(splat)]))
}

/// Checks whether the content of a string is a valid path.
fn is_path(text: &str, position: PathPosition) -> bool {
    let Some((root, steps)) = text.split_once('.') else { return false };
    position.roots().contains(&root) && attribute_path_fault(steps).is_none()
}

/// Checks for a traversal such as `subnet_id`, which would be a valid path after `source.` or `target.`.
pub(super) fn lacks_root(traversal: &Traversal, position: PathPosition) -> bool {
    let root = &traversal.root;
    let is_other_reference =
        starts_path(&root.text) || root.text == builtins::OWNER || is_kind(root);

    !is_other_reference
        && !is_upper_case_word(traversal)
        && similar_name(&root.text, position.roots()).is_none()
        && check_attribute_name(root).is_none()
        && check_steps(&traversal.steps).is_none()
}

/// Checks for a word like `INGRESS`. Attributes are in lowercase, so it is meant as a value.
fn is_upper_case_word(traversal: &Traversal) -> bool {
    let word = &traversal.root.text;
    traversal.steps.is_empty()
        && word.contains(char::is_uppercase)
        && !word.contains(char::is_lowercase)
}

/// Checks for `kind` in `where = kind == "data"`, which is probably meant as the attribute of the `match` block. With
/// `source.` before it, the rule would compile and never match.
fn is_match_attribute(traversal: &Traversal, position: PathPosition) -> bool {
    position == PathPosition::Where
        && traversal.steps.is_empty()
        && MATCH_ATTRIBUTES.contains(&&*traversal.root.text)
}

/// Returns the diagnostic for a path that [lacks its first name](lacks_root). The schema of the provider can confirm
/// or refute its fix later.
pub(super) fn missing_root(traversal: &Traversal, position: PathPosition) -> Diagnostic {
    let is_match_attribute = is_match_attribute(traversal, position);
    let diagnostic = wrong_root(traversal, position).pending(PathQuestion::MissingRoot {
        steps: format!("{}.{}", traversal.root.text, written(&traversal.steps)),
        may_read_provider: position == PathPosition::Via { matched: false },
        is_match_attribute,
    });
    if is_match_attribute {
        return diagnostic;
    }

    let fix = invalid_reference::add_root(traversal.root.span, position.roots()[0]);

    // `network.id` may be meant as a reference to another resource, or to a member.
    let is_dotted =
        matches!(traversal.steps.first(), Some(Step { kind: StepKind::Attribute(_), .. }));
    if is_dotted && position != PathPosition::Where {
        return diagnostic;
    }

    let safety =
        if position.roots().len() == 1 && !is_dotted { Safety::Safe } else { Safety::Unsafe };
    diagnostic.fix(Fix { safety, ..fix })
}

/// Returns the diagnostic for a path with an invalid first name.
fn wrong_root(traversal: &Traversal, position: PathPosition) -> Diagnostic {
    let root = &traversal.root;
    let roots = position.roots();

    if let Some(correction) = corrected_root(traversal, position) {
        return invalid_reference::misspelled(root, roots, correction);
    }
    if let Some(suggestion) = similar_name(&root.text, roots) {
        return invalid_reference::misspelled_and_invalid(root, roots, suggestion);
    }

    let diagnostic = mismatch(root.span, &listed(roots, "or"), &format!("`{}`", root.text));

    // Terraform calls the resource at hand `self`. In `by`, that's not the resource to compare.
    if root.text == "self" && roots[0] == "source" && !traversal.steps.is_empty() {
        let diagnostic = diagnostic.help("write `source` instead");
        let is_rest_valid = check_steps(&traversal.steps).is_none();
        return diagnostic
            .fix_from_help(is_rest_valid.then(|| [Edit::replace(root.span, "source")]));
    }

    // by = source.id
    if root.text == "source"
        && position == PathPosition::By
        && let [Step { kind: StepKind::Attribute(name), span }] = &traversal.steps[..]
        && check_attribute_name(name).is_none()
    {
        let title = format!("write `target.{}`; `target` is the resource to link to", name.text);
        let edit = Edit::replace(root.span.to(*span), format!("target.{}", name.text));
        let question = RootQuestion::ComparedAttribute(name.text.to_string());
        return diagnostic.fix(Fix::unsafe_edits(title, [edit])).pending(question);
    }

    if is_match_attribute(traversal, position) {
        return diagnostic.help(invalid_reference::match_attribute_help(&root.text));
    }

    if is_upper_case_word(traversal) {
        return diagnostic.help(match position {
            PathPosition::Where => {
                "write a number or a quoted string, since Rootform has no named constants"
                    .to_owned()
            }
            _ => format!("write {}", position.expected()),
        });
    }

    // `subnet_id` probably means `source.subnet_id`.
    if traversal.steps.is_empty() && !starts_path(&root.text) {
        return diagnostic.help(format!("write `{}.{}`", roots[0], root.text));
    }
    match position.help(&root.text) {
        Some(help) => diagnostic.help(help),
        None => diagnostic,
    }
}

/// Reports the first invalid step.
fn check_steps(steps: &[Step]) -> Option<Diagnostic> {
    steps.iter().find_map(|step| match &step.kind {
        StepKind::Attribute(name) => check_attribute_name(name),
        StepKind::Index(_) => None,
        StepKind::LegacyIndex(index) => Some(legacy_index(step.span, *index, steps)),
    })
}

fn check_attribute_name(name: &Name) -> Option<Diagnostic> {
    if let Some(diagnostic) = limits::name_length_error(name) {
        return Some(diagnostic);
    }
    Some(invalid_reference::attribute_name(name, attribute_fault(&name.text)?))
}

/// Returns the question about the step at `span`, if it's a name like `cost-center`.
fn hyphenated_step(steps: &[Step], span: Span) -> Option<PathQuestion> {
    steps.iter().enumerate().find_map(|(position, step)| match &step.kind {
        StepKind::Attribute(name) if name.span == span && name.text.contains('-') => {
            let parent = written(&steps[..position]);
            Some(PathQuestion::HyphenatedStep { parent, name: name.text.to_string() })
        }
        _ => None,
    })
}

/// Returns the `steps` of a path as in `a[0].b`.
pub(super) fn written(steps: &[Step]) -> String {
    let mut text = String::new();
    Step::write_all(steps, &mut text);
    text
}

/// Reports the first index such as `.0` among the `steps` of a path. The fix replaces all of them.
fn legacy_index(span: Span, index: i64, steps: &[Step]) -> Diagnostic {
    let mut edits = Vec::new();
    let mut has_invalid_name = false;

    for step in steps {
        match &step.kind {
            StepKind::LegacyIndex(index) => {
                edits.push(Edit::replace(step.span, format!("[{index}]")));
            }
            StepKind::Attribute(name) => has_invalid_name |= check_attribute_name(name).is_some(),
            StepKind::Index(_) => {}
        }
    }

    let mut diagnostic = invalid_reference::legacy_index(span, index, edits);
    if has_invalid_name {
        diagnostic.replace_fix_with_help();
    }
    diagnostic
}
