//! The edits that turn `lookup(map, key)` into `map[key]` or `map.key`.

use super::LookupCall;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::lexer::lex;
use hcl_edit::Ident;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::ops::Range;

/// A call of `lookup`, with the ranges of its parts in the source of the value.
pub(super) struct LookupSource<'a> {
    lookup: &'a LookupCall<'a>,
    tree: &'a ValueTree<'a>,
    call: Range<usize>,
    map: Range<usize>,
    key: Range<usize>,
}

impl<'a> LookupSource<'a> {
    /// Locates a call in its `tree`.
    pub(super) fn new(lookup: &'a LookupCall<'a>, tree: &'a ValueTree<'a>) -> Option<Self> {
        let call = trimmed_range(lookup.call, tree)?;
        let map = trimmed_range(lookup.map, tree)?;
        let key = trimmed_range(lookup.key, tree)?;
        Some(Self { lookup, tree, call, map, key })
    }

    /// Returns the span of the call in its file.
    pub(super) fn span(&self) -> Span {
        self.tree.span_in_file(self.call.clone().into())
    }

    /// Returns the edits that turn `lookup(map, key)` into `map[key]`, or `None` if they would remove a comment.
    pub(super) fn rewrite_as_index(&self) -> Option<Vec<Edit>> {
        let Self { call, map, key, .. } = self;

        // The text around the arguments: `lookup(`, `, ` and `)`.
        let delimiters = [call.start..map.start, map.end..key.start, key.end..call.end];
        if delimiters.iter().any(|delimiter| has_comment(self.text(delimiter))) {
            return None;
        }

        let replacements = if !can_be_indexed(self.lookup.map) || self.text(map).contains('\n') {
            ["(", ")[", "]"] // (map)[key]
        } else {
            ["", "[", "]"] // map[key]
        };

        let mut edits = Vec::new();
        for (delimiter, replacement) in delimiters.into_iter().zip(replacements) {
            edits.push(Edit::replace(self.tree.span_in_file(delimiter.into()), replacement));
        }
        Some(edits)
    }

    /// Returns the edits that turn `lookup(resource, "name")` into `resource.name`.
    pub(super) fn rewrite_as_attribute(&self) -> Option<[Edit; 2]> {
        let Self { call, map, .. } = self;
        if has_comment(self.text(call)) {
            return None;
        }
        let name = self.lookup.key.as_str().filter(|name| Ident::try_new(*name).is_ok())?;

        let before_resource = self.tree.span_in_file((call.start..map.start).into());
        let after_resource = self.tree.span_in_file((map.end..call.end).into());
        Some([Edit::delete(before_resource), Edit::replace(after_resource, format!(".{name}"))])
    }

    fn text(&self, range: &Range<usize>) -> &str {
        &self.tree.source()[range.clone()]
    }
}

/// Returns the range of a node in the source of its `tree`, without surrounding whitespace.
fn trimmed_range(node: &impl hcl_edit::Span, tree: &ValueTree<'_>) -> Option<Range<usize>> {
    let range = node.span()?;
    let text = tree.source().get(range.clone())?;

    let start = range.start + (text.len() - text.trim_start().len());
    Some(start..start + text.trim().len())
}

fn has_comment(source: &str) -> bool {
    lex(source).iter().any(|token| token.kind.is_comment())
}

/// Returns whether an index after the expression applies to its value. After a splat, it would apply
/// to each element.
fn can_be_indexed(expr: &Expression) -> bool {
    match expr {
        Expression::Variable(_) | Expression::FuncCall(_) | Expression::Parenthesis(_) => true,
        Expression::Traversal(traversal) => traversal.operators.iter().all(|operator| {
            matches!(operator.value(), TraversalOperator::GetAttr(_) | TraversalOperator::Index(_))
        }),
        _ => false,
    }
}
