//! The pass that removes the [unneeded wrappers](super::unneeded_wrappers) for the setting `canonical`.

use super::suppressed::IgnoredWrappers;
use super::unneeded_wrappers::{WrapperAnalysis, WrapperRules};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::span::Span;
use crate::syntax::literal::span_of;
use crate::syntax::precedence::needs_parentheses;
use crate::syntax::token::TokenKind;
use crate::syntax::unwrap::{
    ValuePosition, Wrapper, WrapperRole, find_wrappers, parenthesize_key, remove_wrappers,
};
use std::cell::OnceCell;

/// Removes the wrappers of one file.
pub(super) struct WrapperRemover<'a> {
    doc: &'a TokenDocument<'a>,
    analysis: WrapperAnalysis<'a>,
    ignored: OnceCell<IgnoredWrappers>,
}

impl<'a> WrapperRemover<'a> {
    pub(super) fn new(doc: &'a TokenDocument<'a>, rules: WrapperRules) -> Self {
        let analysis = WrapperAnalysis::new(doc.text, doc.tokens, doc.outline, rules);
        Self { doc, analysis, ignored: OnceCell::new() }
    }

    /// Checks whether a wrapper in the value of an `attribute` has to stay even if that value is a constant.
    pub(super) fn has_kept_wrapper(&self, attribute: usize) -> bool {
        wrappers_in(self.doc, attribute)
            .any(|wrapper| self.is_ignored(&wrapper) || self.analysis.is_for_hcl1())
    }

    pub(super) fn is_for_hcl1(&self) -> bool {
        self.analysis.is_for_hcl1()
    }

    fn is_ignored(&self, wrapper: &Wrapper<'_>) -> bool {
        self.ignored.get_or_init(|| IgnoredWrappers::find(self.doc)).contains(wrapper)
    }

    /// Adds the edits for the value of an `attribute`, with offsets from the start of that value.
    pub(super) fn run(&self, attribute: usize, edits: &mut Vec<Edit>) {
        let value_start = span_of(self.doc.value(attribute)).start;
        let in_value =
            |span: Span| Span { start: span.start - value_start, end: span.end - value_start };

        for wrapper in wrappers_in(self.doc, attribute) {
            let role = self.analysis.role(&wrapper);
            if self.analysis.rules.covers(role)
                && self.analysis.hazard(&wrapper).is_none()
                && !self.is_ignored(&wrapper)
            {
                let removal = removal(&wrapper, role).into_iter().flatten();
                edits.extend(removal.map(|edit| Edit::replace(in_value(edit.span), edit.text)));
            }
        }
    }
}

pub(super) fn wrappers_in<'a>(
    doc: &TokenDocument<'a>,
    attribute: usize,
) -> impl Iterator<Item = Wrapper<'a>> {
    let tokens = &doc.tokens[doc.outline.item(attribute).tokens()];
    let interpolations =
        (0..tokens.len()).filter(|&index| tokens[index].kind == TokenKind::OpenInterpolation);
    find_wrappers(doc.text, tokens, interpolations)
}

/// Returns the edits that remove a wrapper in this `role`, unless it has to stay because it contains a heredoc.
fn removal(wrapper: &Wrapper<'_>, role: WrapperRole) -> Option<Vec<Edit>> {
    let position = match role {
        WrapperRole::Key => return parenthesize_key(wrapper.tokens).map(Vec::from),
        WrapperRole::Operand if needs_parentheses(wrapper.expression, wrapper.around) => {
            ValuePosition::Grouped
        }
        WrapperRole::Value | WrapperRole::Operand => ValuePosition::Other,
    };
    remove_wrappers(wrapper.around.text, wrapper.tokens, position)
}
