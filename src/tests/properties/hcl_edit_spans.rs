//! Spans of the syntax trees of `hcl-edit`: for any document, each span must contain the text of
//! its node, and no whitespace around it.

use super::rootform_documents::Maker;
use crate::properties::config;
use crate::syntax::literal::span_of;
use crate::syntax::native::Reader;
use crate::syntax::parse::expression;
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::Expression;
use indoc::formatdoc;
use proptest::prelude::*;
use std::mem::discriminant;

/// Visitor that collects the expressions with an incorrect span.
struct Spans<'a> {
    text: &'a str,
    wrong: Vec<String>,
}

impl Visit for Spans<'_> {
    fn visit_expr(&mut self, expr: &Expression) {
        let span = hcl_edit::Span::span(expr).unwrap_or_default();
        let text = &self.text[span];
        // Trees are only equal if their comments and line endings are.
        let exact = !self.text.replace("\r\n", "").contains('\r');
        // The parentheses allow line breaks, which may also be allowed in the original context.
        let right = match expression(&formatdoc! {"
            (
            {text}
            )"})
        {
            Some(Expression::Parenthesis(read)) if exact => read.inner() == expr,
            Some(Expression::Parenthesis(read)) => discriminant(read.inner()) == discriminant(expr),
            _ => false,
        };
        if !right || text != text.trim() {
            self.wrong.push(text.to_owned());
        }
        visit::visit_expr(self, expr);
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn spans_match_their_text(choices in prop::collection::vec(any::<u32>(), 0..400)) {
        let text = Maker::document(choices, false);
        let mut reader = Reader::default();
        prop_assert_eq!(reader.read(&text), []);
        let Reader { tokens, outline } = &reader;
        for item in (0..outline.len()).map(|index| outline.item(index)).filter(|i| !i.is_block()) {
            let value = &text[span_of(&tokens[item.inside(tokens)]).range()];
            if let Some(tree) = expression(value) {
                let mut spans = Spans { text: value, wrong: Vec::new() };
                spans.visit_expr(&tree);
                prop_assert_eq!(&spans.wrong, &Vec::<String>::new(), "{:?}", value);
            }
        }
    }
}
