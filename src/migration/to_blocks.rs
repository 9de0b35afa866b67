//! Rewrites an attribute as blocks: one for each of its elements, or one with its value.

use super::error::{Attempt, OrRefuse};
use super::in_place::check_not_set;
use super::rewriter::Rewriter;
use super::setting::{Setting, comments_in, extent_with_comments, removals, replacement};
use crate::diagnostic::edit::Edit;
use crate::lint_files::migrations::Change;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::types::Type;

impl Rewriter<'_> {
    /// Returns the edit that replaces an attribute with blocks of the type `name`.
    pub(super) fn to_blocks(
        &self,
        setting: &Setting<'_>,
        name: &str,
        change: &Change,
    ) -> Attempt<Vec<Edit>> {
        let attribute = setting.items[0];
        let tree = attribute
            .tree()
            .filter(|tree| !tree.expression().is_heredoc_template())
            .or_refuse(attribute)?;
        if let Some(need) = change.needs {
            self.check_need(attribute, need)?;
        }

        let content = change.content.join(self.line_break);
        let is_repeated = content.contains("each.");
        if is_repeated {
            check_not_set(setting.parent, name)?;
        }

        let blank_line = self.line_break.repeat(2);
        let code = if is_repeated
            && let Some(elements) = self.written_elements(attribute, &tree, &content)
        {
            let block = |(index, element): (usize, &String)| {
                self.block(
                    name,
                    &content.replace("each.key", &index.to_string()).replace("each.value", element),
                )
            };
            elements.iter().enumerate().map(block).collect::<Vec<_>>().join(&blank_line)
        } else if is_repeated {
            let for_each = self.collection(attribute, &tree, change)?;
            let content = self.block("content", &content.replace("each.", &format!("{name}.")));
            self.block(
                &format!("dynamic \"{name}\""),
                &format!("for_each = {for_each}{blank_line}{content}"),
            )
        } else {
            self.block(name, &content.replace("old", &self.source(attribute.value_span())?))
        };

        let code = self.with_outer_comments(attribute, &code);
        if code.is_empty() {
            return Ok(removals(&[attribute]));
        }
        Ok(vec![replacement(attribute, &code).or_refuse(attribute)?])
    }

    fn block(&self, header: &str, body: &str) -> String {
        format!("{header} {{{0}{body}{0}}}", self.line_break)
    }

    /// Returns the sources of the elements of a list, if each can be written into a block of its own.
    fn written_elements(
        &self,
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        content: &str,
    ) -> Option<Vec<String>> {
        let elements = unwrapped(tree.expression()).as_array()?;
        if content.contains("each.value.")
            || !comments_in(attribute, attribute.value_span()).is_empty()
        {
            return None;
        }
        elements.iter().map(|element| self.source(tree.span_of(element)).ok()).collect()
    }

    /// Returns the `for_each` for the value of an attribute. Unlike that, it must not be `null`.
    fn collection(
        &self,
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        change: &Change,
    ) -> Attempt<String> {
        let mut written = self.source(attribute.value_span())?;
        if !self.possible_values(attribute).iter().all(Type::is_never_null) {
            written = format!("coalesce({written}, [])");
        }

        match &change.value {
            Some(new) => {
                new.substitute(tree.expression(), &written, self.line_break).or_refuse(attribute)
            }
            None => Ok(written),
        }
    }

    /// Puts the comments around the value of an attribute above its new `code`.
    fn with_outer_comments(&self, attribute: Node<'_>, code: &str) -> String {
        let (whole, value) = (extent_with_comments(attribute), attribute.value_span());

        let mut lines = comments_in(attribute, Span { end: value.start, ..whole });
        lines.extend(comments_in(attribute, Span { start: value.end, ..whole }));
        lines.push(code);
        lines.join(self.line_break)
    }
}
