//! Visiting the expressions of a document in any language.

use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json::{Kind, Value};
use crate::syntax::literal::{span_of, trimmed};
use crate::syntax::parse;
use crate::syntax::template::JsonTemplate;
use hcl_edit::expr::Expression;
use memchr::memmem;
use std::ops::Range;

/// Function that gets an expression, the text that it was parsed from, and a function that converts
/// a range in that text to a span in the file.
pub type Visitor<'v> = &'v mut dyn FnMut(&Expression, &str, &dyn Fn(Range<usize>) -> Span);

/// Visits the values of all attributes that contain `word`. In JSON, these are templates in strings.
pub fn visit_expressions(document: Document<'_>, word: &str, visit: Visitor<'_>) {
    let finder = memmem::Finder::new(word);
    let contains = |text: &str| finder.find(text.as_bytes()).is_some();
    let (text, tokens, outline) = match document {
        Document::Native { text, tokens, outline } if contains(text) => (text, tokens, outline),
        Document::Native { .. } => return,
        Document::Json { text, value } => return visit_json(text, value, &contains, visit),
    };
    for index in 0..outline.len() {
        let item = outline.item(index);
        let span = span_of(trimmed(&tokens[item.inside(tokens)]));
        let source = &text[span.range()];
        if !item.is_block()
            && contains(source)
            && let Some(expr) = outline.expression(index, text, tokens)
        {
            visit(expr, source, &|range| Span::from(range).shifted(span.start));
        }
    }
}

fn visit_json(text: &str, value: &Value, contains: &dyn Fn(&str) -> bool, visit: Visitor<'_>) {
    let mut left = vec![value];
    while let Some(value) = left.pop() {
        match &value.kind {
            Kind::Object(properties) => {
                let meant = properties.iter().filter(|property| property.name.value(text) != "//");
                left.extend(meant.map(|property| &property.value).rev());
            }
            Kind::Array(elements) => left.extend(elements.iter().rev()),
            Kind::String(string) if contains(string.raw(text)) => {
                let decoded = string.decode(text);
                let template = JsonTemplate::of(&decoded.value);
                if let Some(expr) = parse::expression(&template.text) {
                    let place = |range: Range<usize>| decoded.span(template.range(range.into()));
                    visit(&expr, &template.text, &place);
                }
            }
            _ => {}
        }
    }
}
