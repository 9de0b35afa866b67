//! Finds the code in a value that is written like an address.

use super::address::{Step, parse_steps};
use super::mention::MentionForm;
use crate::span::Span;
use crate::syntax::document::json::{NestedString, strings};
use crate::syntax::document::{Document, ValueRef, ValueTree};
use crate::syntax::json::JsonString;
use crate::syntax::selections::selections;
use crate::syntax::template::is_template;
use crate::syntax::visit::{Visit, visit_expr, visit_loop_body};
use crate::text::is_name_part;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::{Expression, ForExpr, ObjectKey};
use hcl_edit::template::ForDirective;
use hcl_edit::{Decorated, Ident, Span as _};
use std::iter;

/// Code that is written like an address.
pub(super) struct Candidate {
    pub(super) form: MentionForm,
    pub(super) steps: Vec<Step>,
    /// The span of each step.
    pub(super) spans: Vec<Span>,
    /// The variables of the loops around a reference.
    pub(super) loop_variables: Vec<String>,
}

impl Candidate {
    /// Creates a candidate whose steps are all at `span`.
    pub(super) fn new(form: MentionForm, steps: Vec<Step>, span: Span) -> Self {
        Self { form, spans: vec![span; steps.len()], steps, loop_variables: Vec::new() }
    }

    /// Reads a label or a key, which only counts if it has several steps.
    pub(super) fn of_key(text: &str, span: Span) -> Option<Self> {
        let steps = parse_steps(text).filter(|steps| steps.len() > 1)?;
        Some(Self::new(MentionForm::Dotted, steps, span))
    }

    /// Reads a string, which has the form `dotted` if it has several steps.
    fn of_string(text: &str, span: Span, dotted: MentionForm) -> Option<Self> {
        let steps = parse_steps(text)?;
        Some(Self::new(if steps.len() > 1 { dotted } else { MentionForm::Word }, steps, span))
    }
}

/// Returns the candidates in a `value`. `iterators` are the variables of the `dynamic` blocks around it.
pub(super) fn in_value(
    value: ValueRef<'_>,
    document: Document<'_>,
    iterators: &[String],
) -> Vec<Candidate> {
    let text = document.text();
    let ValueRef::Json(value) = value else {
        return match document.tree(value) {
            Some(tree) => in_tree(&tree, iterators),
            None => in_unparsed(text, value.span()),
        };
    };

    let mut candidates = Vec::new();
    for string in strings(text, value) {
        let (NestedString::Key(content) | NestedString::Value(content)) = string;
        let (source, span) = (content.value(text), content.span);
        if is_template(&source) {
            candidates.extend(in_template(content, text, iterators));
        } else if matches!(string, NestedString::Key(_)) {
            candidates.extend(Candidate::of_key(&source, span));
        } else {
            candidates.extend(Candidate::of_string(&source, span, MentionForm::JsonAddress));
        }
    }
    candidates
}

/// Returns the names at `span` that are next to a dot or before a bracket.
pub(super) fn in_unparsed(text: &str, span: Span) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut start = span.start as usize;
    for part in text[span.range()].split_inclusive(|c| !is_name_part(c)) {
        let name = part.trim_end_matches(|c| !is_name_part(c));
        if part.ends_with(['.', '[']) || text[..start].ends_with('.') {
            let span = Span::new(start, start + name.len());
            candidates.push(Candidate::new(MentionForm::Unparsed, vec![Some(name.into())], span));
        }
        start += part.len();
    }
    candidates
}

fn in_template(string: &JsonString, text: &str, iterators: &[String]) -> Vec<Candidate> {
    match ValueTree::of_template(text, string) {
        Some(tree) => in_tree(&tree, iterators),
        None => in_unparsed(text, string.span),
    }
}

fn in_tree(tree: &ValueTree<'_>, iterators: &[String]) -> Vec<Candidate> {
    let chains = selections(tree);
    let steps = chains.iter().flat_map(|chain| chain.steps.iter().flatten());
    let mut finder = StringFinder {
        tree,
        keys: steps.map(|step| step.span).collect(),
        variables: iterators.to_vec(),
        scopes: HashMap::default(),
        candidates: Vec::new(),
    };
    finder.visit_expr(tree.expression());

    let StringFinder { mut scopes, mut candidates, .. } = finder;
    for chain in chains {
        let root = chain.root.filter(|root| !iterators.iter().any(|name| *name == root.text));
        let loop_variables =
            root.as_ref().and_then(|it| scopes.remove(&it.span)).unwrap_or_default();
        let (steps, spans) = iter::once(root)
            .chain(chain.steps)
            .map(|name| name.map_or_default(|name| (Some(name.text.into_owned()), name.span)))
            .unzip();
        candidates.push(Candidate { form: MentionForm::Reference, steps, spans, loop_variables });
    }
    candidates
}

/// Finds the strings in a tree, and the loops around its references.
struct StringFinder<'a> {
    tree: &'a ValueTree<'a>,
    /// The spans of the steps in references, which include the `api` in `backend["api"]`.
    keys: HashSet<Span>,
    /// The variables of the loops around the current expression.
    variables: Vec<String>,
    /// Those variables for each reference in a loop, by the span of its root.
    scopes: HashMap<Span, Vec<String>>,
    candidates: Vec<Candidate>,
}

impl StringFinder<'_> {
    fn in_loop<'v>(
        &mut self,
        variables: impl Iterator<Item = &'v Decorated<Ident>>,
        visit_body: impl FnOnce(&mut Self),
    ) {
        let outer_count = self.variables.len();
        self.variables.extend(variables.map(|name| name.as_str().to_owned()));
        visit_body(self);
        self.variables.truncate(outer_count);
    }
}

impl Visit for StringFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        match node {
            Expression::Variable(name) if !self.variables.is_empty() => {
                self.scopes.insert(self.tree.span_of(name), self.variables.clone());
            }
            Expression::String(text) if let Some(quoted) = text.span() => {
                let span = self.tree.span_in_file(Span::new(quoted.start + 1, quoted.end - 1));
                self.candidates.extend(if self.keys.contains(&span) {
                    Candidate::of_key(text, span)
                } else {
                    Candidate::of_string(text, span, MentionForm::Dotted)
                });
            }
            _ => visit_expr(self, node),
        }
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        match node {
            ObjectKey::Ident(_) => {}
            ObjectKey::Expression(Expression::String(text)) => {
                self.candidates.extend(Candidate::of_key(text, self.tree.span_of(node)));
            }
            ObjectKey::Expression(key) => self.visit_expr(key),
        }
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        let intro = &node.intro;
        self.visit_expr(&intro.collection_expr);

        let variables = intro.key_var.iter().chain([&intro.value_var]);
        self.in_loop(variables, |finder| visit_loop_body(finder, node));
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        let header = &node.for_expr;
        self.visit_expr(&header.collection_expr);

        let variables = header.key_var.iter().chain([&header.value_var]);
        self.in_loop(variables, |finder| finder.visit_template(&header.template));
    }
}
