//! The labels and values that the canonical form rewrites in every language other than Rootform.
//!
//! ```hcl
//! service web {                   # service "web" {
//!   kind = true ? "http" : "grpc" #   kind = "http"
//!   tags = ["${local.team}"]      #   tags = [local.team]
//!   port = (8080)                 #   port = 8080
//! }
//! ```

use super::label;
use super::literals::{
    fold_strings, may_have_parenthesized_literal, may_have_string_in_template, remove_parentheses,
};
use super::meaning::{Equivalence, ParsedValue};
use super::passes::{may_have_wrapper, write_as_literal};
use super::suppressed::SuppressedValues;
use super::unneeded_wrappers::WrapperRules;
use super::value::{AttributeValue, LineJoining};
use super::wrappers::WrapperRemover;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::schema::Value;
use crate::syntax::document::ValueTree;
use crate::syntax::literal::{bare, group};
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};

/// Returns the edits for all labels and values.
pub(in crate::fmt) fn edits(
    doc: &TokenDocument,
    rules: WrapperRules,
    writes_literals: bool,
) -> Vec<Edit> {
    let mut edits = Vec::new();
    label::quote_all(doc, &mut edits);

    let passes = ValuePasses {
        doc,
        writes_literals,
        wrappers: WrapperRemover::new(doc, rules),
        suppressed: SuppressedValues::find(doc),
    };
    for attribute in doc.unskipped(0..doc.outline.len()).filter(|&item| !doc.is_block(item)) {
        passes.edit_attribute(attribute, &mut edits);
    }
    edits
}

/// The passes over the values of one file.
struct ValuePasses<'a> {
    doc: &'a TokenDocument<'a>,
    writes_literals: bool,
    wrappers: WrapperRemover<'a>,
    suppressed: SuppressedValues,
}

impl ValuePasses<'_> {
    fn edit_attribute(&self, attribute: usize, edits: &mut Vec<Edit>) {
        let doc = self.doc;
        let tokens = doc.value(attribute);
        let tries_literal = self.writes_literals && may_become_literal(doc.text, tokens);
        let tries_wrappers = may_have_wrapper(tokens);
        let tries_parentheses = self.writes_literals && may_have_parenthesized_literal(tokens);
        let tries_folding = self.writes_literals && may_have_string_in_template(tokens);
        if !(tries_literal || tries_wrappers || tries_parentheses || tries_folding)
            || self.suppressed.contains(doc, attribute)
        {
            return;
        }

        let value = |equivalence| AttributeValue {
            doc,
            attribute,
            equivalence,
            joining: LineJoining::Minimal,
        };
        let earlier_edits = edits.len();

        // Only one pass edits the value in each step, so that their edits can't overlap.
        if tries_literal && !(tries_wrappers && self.wrappers.has_kept_wrapper(attribute)) {
            value(Equivalence::OfKind(&Value::Static)).rewrite(write_constant, edits);
        }
        if tries_wrappers && edits.len() == earlier_edits {
            let unwrap = |_: &ParsedValue, edits: &mut _| self.wrappers.run(attribute, edits);
            value(Equivalence::ApartFromWrappers).rewrite(unwrap, edits);
        }
        if tries_parentheses && edits.len() == earlier_edits {
            value(Equivalence::ApartFromWrappers).rewrite(remove_parentheses, edits);
        }
        if tries_folding && edits.len() == earlier_edits && !self.wrappers.is_for_hcl1() {
            value(Equivalence::ApartFromFolding).rewrite(fold_strings, edits);
        }
    }
}

/// Checks whether a value may be a constant string that isn't a literal yet. This only needs the tokens, so that most
/// values are not parsed.
fn may_become_literal(text: &str, value: &[Token]) -> bool {
    // Fast path: most values are a reference or a plain string.
    if starts_with_reference_or_call(text, value)
        || matches!(value, [_, _, _] if value[1].kind == TokenKind::QuotedText)
    {
        return false;
    }

    let inner = bare(value);
    let Some(first) = inner.first() else { return false };

    let may_be_string = match first.kind {
        // Any other name is a reference or a call.
        TokenKind::Identifier => {
            inner.len() > 1 && matches!(first.text(text), "true" | "false" | "null")
        }
        // `("a")` and `"${"a"}"` have something to remove, but `"a"` doesn't.
        TokenKind::OpenQuote if group(inner) == Some(inner.len()) => inner.len() < value.len(),
        // A number, list, object, or heredoc needs an operator or a step to become a quoted string.
        TokenKind::Number => inner.len() > 1,
        _ => group(inner) != Some(inner.len()),
    };

    // After `for`, a name may be a loop variable.
    let mut before_loops = (0..inner.len()).take_while(|&index| inner[index].text(text) != "for");
    may_be_string
        && !before_loops.any(|index| {
            let is_step = index > 0 && inner[index - 1].kind == TokenKind::Dot;
            !is_step && starts_with_reference_or_call(text, &inner[index..])
        })
}

/// Checks for `var.…` or `upper(…`, unlike the `if (…` of a template directive.
fn starts_with_reference_or_call(text: &str, tokens: &[Token]) -> bool {
    let [name, next, ..] = tokens else { return false };

    name.kind == TokenKind::Identifier
        && matches!(next.kind, TokenKind::Dot | TokenKind::OpenParen)
        && !matches!(name.text(text), "true" | "false" | "null" | "if")
}

/// Writes a constant string as a literal, unless it has a reference or call. Even in the branch that isn't taken, those
/// can matter: `true ? "a" : var.token` is sensitive in Terraform, and `"a"` is not.
fn write_constant(value: &ParsedValue, edits: &mut Vec<Edit>) {
    let mut has_call = false;
    visit_parts(&value.expr, &mut |part, _| has_call |= part.is_func_call());

    let chains = selections(&ValueTree::of_parsed(value.text, &value.expr));
    let has_reference = chains.iter().any(|chain| chain.root.is_some());

    if !has_call && !has_reference {
        write_as_literal(value, &value.expr, edits);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fmt::apply_if_any;
    use crate::fmt::canonical::tests::value_source;
    use crate::properties::config;
    use crate::syntax::lexer::lex;
    use proptest::prelude::*;

    proptest! {
        #![proptest_config(config())]

        #[test]
        fn token_check_never_misses_a_constant(source in value_source()) {
            let text = source.trim_end();
            let Some(value) = ParsedValue::parse(text) else { return Ok(()) };

            let mut edits = Vec::new();
            write_constant(&value, &mut edits);
            let literal = apply_if_any(text, &edits);
            prop_assert!(may_become_literal(text, &lex(text)) || literal.is_none(), "{text}");
        }
    }
}
