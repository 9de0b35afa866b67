//! Finds the places that read a name from an object, so that their [origins](super) can be followed.

use super::{
    EnteredModule, EnteredValue, ModuleCaller, OriginSearch, SelectedName, ValueOrigin, WantedPart,
};
use crate::db::Files;
use crate::languages::terraform::model::ModuleSources;
use crate::span::Span;
use crate::syntax::document::json::string_values;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::literal::is_trivia;
use crate::syntax::parse::{is_call_of, step_name};
use crate::syntax::reach::visit_parts;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::mem;

/// A name that is selected from an object. In `local.bucket.acl`, the object is the `start` `local` with the step
/// `.bucket`, and the name is `acl`.
pub(crate) struct NamedRead<'e> {
    /// The attribute whose value has the read.
    pub(crate) attribute: Node<'e>,
    tree: &'e ValueTree<'e>,
    start: &'e Expression,
    steps: &'e [Decorated<TraversalOperator>],
    pub(crate) name: &'e str,
    /// The span of the name, with any quotes and brackets around it.
    pub(crate) name_span: Span,
    /// The name in the following step, if there is such a step.
    pub(crate) next_name: Option<&'e str>,
}

impl NamedRead<'_> {
    /// Checks for a read like `self.id`.
    pub(crate) fn is_from_self(&self) -> bool {
        self.start.as_variable().is_some_and(|root| root.as_str() == "self")
    }

    pub(crate) fn object_span(&self) -> Span {
        let start = self.tree.span_of(self.start);
        self.steps.last().map_or(start, |last| start.to(self.tree.span_of(last)))
    }

    /// Returns the origins of the value that is read.
    pub(crate) fn origins(
        &self,
        callers: CallerSearch,
        sources: &ModuleSources<'_>,
        files: Files<'_>,
    ) -> Vec<ValueOrigin> {
        let caller = match callers {
            CallerSearch::All => ModuleCaller::Any,
            CallerSearch::Skipped => ModuleCaller::Ignored,
        };
        let value = EnteredValue {
            module: EnteredModule { sources, caller },
            attribute: self.attribute,
            tree: self.tree,
            may_be_in_loop: true,
        };
        let name = SelectedName {
            name: self.name.into(),
            file: value.file(),
            span: self.name_span,
            is_uneditable: false,
        };
        let wanted =
            WantedPart { path: vec![name], ..WantedPart::WHOLE }.with_steps(value, self.steps);

        let mut search = OriginSearch::new(files);
        search.follow(value, self.start, &wanted);
        search.origins
    }
}

/// Whether a search follows a variable into the callers of its module, which takes a search of the repository.
#[derive(Clone, Copy)]
pub(crate) enum CallerSearch {
    All,
    Skipped,
}

/// Visits each `.name`, `["name"]`, and `lookup(object, "name")` in the value of an attribute whose name `is_wanted`.
pub(crate) fn visit_named_reads(
    attribute: Node<'_>,
    is_wanted: &dyn Fn(&str) -> bool,
    visit: &mut dyn FnMut(&NamedRead<'_>),
) {
    match attribute.value() {
        Some(ValueRef::Native(tokens)) => {
            // Fast path: skip parsing a value without such a name.
            if selected_names(tokens).any(|name| is_wanted(attribute.text(name.span)))
                && let Some(tree) = attribute.tree()
            {
                visit_reads_in(attribute, &tree, is_wanted, visit);
            }
        }
        Some(ValueRef::Json(value)) => {
            let text = attribute.document().text();
            for tree in string_values(text, value).filter_map(|it| ValueTree::of_template(text, it))
            {
                visit_reads_in(attribute, &tree, is_wanted, visit);
            }
        }
        None => {}
    }
}

fn visit_reads_in(
    attribute: Node<'_>,
    tree: &ValueTree<'_>,
    is_wanted: &dyn Fn(&str) -> bool,
    visit: &mut dyn FnMut(&NamedRead<'_>),
) {
    visit_parts(tree.expression(), &mut |part, _| match part {
        Expression::Traversal(traversal) => {
            let (start, steps) = (&traversal.expr, &traversal.operators);
            for (position, step) in steps.iter().enumerate() {
                let Some(name) = step_name(step).filter(|name| is_wanted(name)) else { continue };
                let name_span = match step.value() {
                    TraversalOperator::GetAttr(identifier) => tree.span_of(identifier),
                    _ => tree.span_of(step),
                };
                let next_name = steps.get(position + 1).and_then(|next| step_name(next));
                visit(&NamedRead {
                    attribute,
                    tree,
                    start,
                    steps: &steps[..position],
                    name,
                    name_span,
                    next_name,
                });
            }
        }
        Expression::FuncCall(call) if is_call_of(call, &["lookup"]) => {
            if let (Some(start), Some(key)) = (call.args.get(0), call.args.get(1))
                && let Some(name) = key.as_str().filter(|name| is_wanted(name))
            {
                let name_span = tree.span_of(key);
                visit(&NamedRead {
                    attribute,
                    tree,
                    start,
                    steps: &[],
                    name,
                    name_span,
                    next_name: None,
                });
            }
        }
        _ => {}
    });
}

/// Returns the tokens that can be the name in `.name`, `["name"]` or `lookup(object, "name")`.
fn selected_names(tokens: &[Token]) -> impl Iterator<Item = &Token> {
    let mut previous = TokenKind::Newline;
    tokens.iter().filter(|token| !is_trivia(token.kind)).filter(move |token| {
        let follows_dot = mem::replace(&mut previous, token.kind) == TokenKind::Dot;
        follows_dot || token.kind == TokenKind::QuotedText
    })
}
