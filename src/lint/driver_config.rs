//! Withholds the fixes that would change what Nomad sends to a task's driver.
//!
//! In a `config` block, Nomad reads an object literal as a block, and so as a list with one object. Any other expression
//! keeps its value:
//!
//! ```hcl
//! config {
//!   labels = merge({ team = "web" }) # The driver gets an object,
//!   labels = { team = "web" }        # and here a list.
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::refusal::Refusal;
use crate::span::{Span, overlapping};
use crate::syntax::document::{BodyItems, Document, Node};
use crate::syntax::lexer::lex;
use crate::syntax::literal::{group, is_trivia};
use crate::syntax::token::TokenKind;

/// The check for the fixes of one Nomad file.
pub(crate) struct DriverConfigCheck<'t> {
    document: Document<'t>,
    /// The extents of the `config` blocks, in order.
    configs: Vec<Span>,
}

impl<'t> DriverConfigCheck<'t> {
    pub(crate) fn new(document: Document<'t>) -> Self {
        let mut configs = Vec::new();
        if !document.is_json() {
            find_configs(document.top_level(), false, &mut configs);
        }
        Self { document, configs }
    }

    /// Withholds the fix of a diagnostic if it turns the value of an attribute in a `config` into an object literal.
    pub(crate) fn run(&self, diagnostic: &mut Diagnostic) {
        let Some(fix) = &diagnostic.fix else { return };

        let in_config =
            fix.edits.iter().filter(|edit| !overlapping(&self.configs, edit.span).is_empty());
        let mut attributes: Vec<Node<'_>> =
            in_config.filter_map(|edit| self.document.attribute_at(edit.span)).collect();
        attributes.dedup_by_key(|attribute| attribute.extent());

        if attributes.into_iter().any(|attribute| becomes_object(attribute, &fix.edits)) {
            // Otherwise, its title would remain as the help.
            diagnostic.fix = None;
            diagnostic.refuse_fix(Refusal::ObjectInDriverConfig);
        }
    }
}

fn find_configs(items: BodyItems<'_>, is_in_task: bool, configs: &mut Vec<Span>) {
    for block in items.iter().filter(|item| item.is_block()) {
        let has_type = |name: &str| {
            block.is(name)
                || (block.is("dynamic") && block.label().is_some_and(|label| label.text == name))
        };

        if is_in_task && has_type("config") {
            configs.push(block.extent());
        } else {
            let is_task = has_type("task") || has_type("sidecar_task");
            find_configs(block.items(), is_in_task || is_task, configs);
        }
    }
}

fn becomes_object(attribute: Node<'_>, edits: &[Edit]) -> bool {
    let span = attribute.value_span();
    let old = attribute.text(span);

    // Fast path: a large value can have thousands of fixes, and few of them change one of its ends.
    let changes_end = |edit: &Edit| edit.span.start <= span.start || edit.span.end >= span.end;
    edits.iter().any(changes_end)
        && apply_within(old, span, edits).is_some_and(|new| is_object_literal(&new))
        && !is_object_literal(old)
}

/// Checks for `{ … }`, unless it's a `for` expression.
fn is_object_literal(code: &str) -> bool {
    let mut tokens = lex(code);
    tokens.retain(|token| !is_trivia(token.kind));

    let [open, first, ..] = tokens[..] else { return false };
    open.kind == TokenKind::OpenBrace
        && first.text(code) != "for"
        && group(&tokens) == Some(tokens.len())
}
