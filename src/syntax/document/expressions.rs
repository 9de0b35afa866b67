//! Visits the expressions of a document, skipping the JSON strings that are [plain text](PlainText).

use super::json::string_values;
use super::{Document, PlainText, ValueTree};
use crate::syntax::json::JsonString;
use crate::syntax::template::is_template;
use crate::syntax::token::Token;
use crate::text::ByteSet;
use std::path::Path;

/// The values of a document that its tool evaluates.
#[derive(Clone, Copy)]
pub(crate) struct Expressions<'t> {
    pub(crate) document: Document<'t>,
    plain_text: PlainText,
}

impl<'t> Document<'t> {
    pub(crate) const fn expressions(self, plain_text: PlainText) -> Expressions<'t> {
        Expressions { document: self, plain_text }
    }

    /// Like [`Self::expressions`], for the file at `path`. Its name only matters in JSON.
    pub(crate) fn expressions_in_file(self, path: &Path) -> Expressions<'t> {
        self.expressions(if self.is_json() { PlainText::in_file(path) } else { PlainText::None })
    }
}

impl<'t> Expressions<'t> {
    /// Visits the trees of the values that call one of the functions or use one of the operators in `words`.
    /// In JSON, it also visits other templates that contain their text.
    pub(crate) fn visit_trees_with(self, words: &[&str], mut visit: impl FnMut(&ValueTree<'t>)) {
        let Document::Native { text, tokens, outline } = self.document else {
            // The search of the text only skips templates that cannot contain any of the words.
            self.visit_trees(|source| words.iter().any(|word| source.contains(word)), visit);
            return;
        };

        // The first byte rules out most words.
        let first_bytes: ByteSet = words.iter().filter_map(|word| word.bytes().next()).collect();
        let is_wanted = |token: Token| {
            first_bytes.contains(text.as_bytes()[token.span.start as usize])
                && words.contains(&token.text(text))
        };

        // A value with several of the words is visited once.
        let mut visited_end = 0;
        for word in outline.words(tokens) {
            if word < visited_end || !is_wanted(tokens[word]) {
                continue;
            }

            let Some(index) = outline.last_starting_by(word) else { continue };
            let item = outline.item(index);
            if item.is_block() {
                continue;
            }

            let cached = outline.expression(index, text, tokens);
            if let Some(tree) = ValueTree::native(text, item.value_span(tokens), cached) {
                visit(&tree);
            }
            visited_end = item.end;
        }
    }

    /// Visits the trees of all values whose source `is_wanted` accepts. In JSON, these are the templates
    /// in strings. Returns `false` if one of them cannot be parsed.
    pub(crate) fn visit_trees(
        self,
        is_wanted: impl Fn(&str) -> bool,
        mut visit: impl FnMut(&ValueTree<'t>),
    ) -> bool {
        let mut is_complete = true;
        let mut visit_if_parsed = |tree: Option<ValueTree<'t>>| match tree {
            Some(tree) => visit(&tree),
            None => is_complete = false,
        };

        match self.document {
            // One search of the whole file saves a search of each value.
            Document::Native { text, .. } if !is_wanted(text) => {}
            Document::Native { text, tokens, outline } => {
                let attributes =
                    (0..outline.len()).filter(|&index| !outline.item(index).is_block());
                for index in attributes {
                    let span = outline.item(index).value_span(tokens);
                    if is_wanted(&text[span.range()]) {
                        let cached = outline.expression(index, text, tokens);
                        visit_if_parsed(ValueTree::native(text, span, cached));
                    }
                }
            }
            Document::Json { text, .. } => {
                for string in self.json_templates() {
                    if is_wanted(&string.value(text)) {
                        visit_if_parsed(ValueTree::of_template(text, string));
                    }
                }
            }
        }
        is_complete
    }

    /// Returns the JSON strings that contain an interpolation or a directive.
    pub(crate) fn json_templates(self) -> Vec<&'t JsonString> {
        let Document::Json { text, value } = self.document else { return Vec::new() };
        let plain_text = self.plain_text.areas(text, value);

        string_values(text, value)
            .filter(|string| {
                is_template(&string.value(text)) && plain_text.around(string.span).is_none()
            })
            .collect()
    }
}
