//! Visiting the expressions of a document in any language.

use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::document::PlainText;
use hcl_edit::expr::Expression;
use memchr::memmem;
use std::ops::Range;

/// Function that gets an expression, the text that it was parsed from, and a function that converts
/// a range in that text to a span in the file.
pub type Visitor<'v> = &'v mut dyn FnMut(&Expression, &str, &dyn Fn(Range<usize>) -> Span);

/// Visits the values of all attributes that contain `word`. In JSON, these are templates in strings.
pub fn visit_expressions(document: Document<'_>, word: &str, visit: Visitor<'_>) {
    let finder = memmem::Finder::new(word);
    let contains_word = |source: &str| finder.find(source.as_bytes()).is_some();
    document.expressions(PlainText::None).visit_trees(contains_word, |tree| {
        visit(tree.expression(), tree.source(), &|range| tree.span_in_file(range.into()));
    });
}
