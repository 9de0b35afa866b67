//! The canonical form of Terraform: what `terraform fmt` changes besides the layout.
//!
//! Labels are quoted, an interpolation that is the whole value of an attribute is unwrapped unless it's a placeholder,
//! and the types of variables are written as types. Sorting is a separate step, which is off by default.

use super::label;
use super::meaning::{Equivalence, ParsedValue};
use super::passes::remove_wrapper;
use super::suppressed::SuppressedValues;
use super::unneeded_wrappers::{WrapperAnalysis, WrapperRules};
use super::value::{AttributeValue, LineJoining, gets_parentheses_in_terraform, span_if_any};
use super::wrappers::wrappers_in;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::schema::Value;
use crate::syntax::lexer::lex;
use crate::syntax::literal::span_of;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::Span as _;
use std::cell::LazyCell;

/// Returns the edits that bring a file into the canonical form, except for its layout.
///
/// `terraform fmt` puts parentheses around every unwrapped value of several lines. With `is_canonical`, only the values
/// that need them get any, as in the fix of `interpolation-only`.
pub(in crate::fmt) fn edits(doc: &TokenDocument, is_canonical: bool) -> Vec<Edit> {
    let joining = if is_canonical { LineJoining::Minimal } else { LineJoining::LikeTerraform };
    let suppressed = LazyCell::new(|| SuppressedValues::find(doc));
    let wrappers = LazyCell::new(|| {
        WrapperAnalysis::new(doc.text, doc.tokens, doc.outline, WrapperRules::Terraform)
    });

    let mut edits = Vec::new();
    for top_level in doc.outline.body(None) {
        let variable_type = type_of_variable(doc, top_level);

        for item in doc.unskipped(top_level..doc.outline.after(top_level)) {
            if doc.is_block(item) {
                label::quote_and_decode(doc, doc.outline.item(item).labels(), &mut edits);
            } else if variable_type == Some(item) {
                edits.extend(modernize_type(doc, doc.value(item)));
            } else if may_be_wrapper(doc, item)
                && !is_placeholder(doc, item, &wrappers)
                && !suppressed.contains(doc, item)
            {
                let value = AttributeValue {
                    doc,
                    attribute: item,
                    equivalence: Equivalence::OfKind(&Value::Reference),
                    joining,
                };
                value.rewrite(remove_all_wrappers, &mut edits);
            }
        }
    }
    edits
}

/// Returns the item `type` in `block`, if that is a `variable` block.
fn type_of_variable(doc: &TokenDocument, block: usize) -> Option<usize> {
    if doc.name(block) != "variable" {
        return None;
    }
    doc.outline.body(Some(block)).find(|&item| doc.name(item) == "type")
}

/// Checks whether the value of an attribute may be a wrapper, `"${…}"`, that `terraform fmt` removes. This only
/// needs the tokens, so that most values are not parsed.
fn may_be_wrapper(doc: &TokenDocument, attribute: usize) -> bool {
    // The end is checked first, since the outline has it and the start of the value has to be searched.
    let [.., close, quote] = &doc.tokens[..doc.outline.item(attribute).end] else { return false };
    if close.kind != TokenKind::CloseSequence || quote.kind != TokenKind::CloseQuote {
        return false;
    }

    let [quote, open, inside @ .., _, _] = doc.value(attribute) else { return false };
    if quote.kind != TokenKind::OpenQuote || open.kind != TokenKind::OpenInterpolation {
        return false;
    }

    // `terraform fmt` keeps a wrapper that contains a heredoc with an interpolation, for example.
    !has_sequence_outside_of_quotes(inside)
}

/// Checks for a value like `"${PROJECT}"`. `terraform fmt` unwraps it, and then nothing fills it in.
fn is_placeholder(doc: &TokenDocument, attribute: usize, analysis: &WrapperAnalysis<'_>) -> bool {
    let value = span_of(doc.value(attribute));
    let mut wrappers = wrappers_in(doc, attribute);
    wrappers.next().is_some_and(|it| it.around.span == value && analysis.is_placeholder(&it))
}

/// Checks whether a `${` or `%{` in `tokens` is not in a quoted string.
fn has_sequence_outside_of_quotes(tokens: &[Token]) -> bool {
    let mut depth = 0_usize;
    for token in tokens {
        match token.kind {
            TokenKind::OpenQuote => depth += 1,
            TokenKind::CloseQuote => depth = depth.saturating_sub(1),
            TokenKind::OpenInterpolation | TokenKind::OpenDirective if depth == 0 => return true,
            _ => {}
        }
    }
    false
}

/// Turns `"${"${a}"}"` into `a`. Stops at a value that spans lines, since that value gets parentheses, and
/// `terraform fmt` keeps wrappers in parentheses.
fn remove_all_wrappers(value: &ParsedValue, edits: &mut Vec<Edit>) {
    let mut expr = &value.expr;
    while let Some(inner) = remove_wrapper(value, expr, edits) {
        let Some(span) = inner.span() else { return };
        if gets_parentheses_in_terraform(&lex(&value.text[span])) {
            return;
        }
        expr = inner;
    }
}

/// Replaces the type of a variable by the syntax of Terraform 0.12 and later.
fn modernize_type(doc: &TokenDocument, value: &[Token]) -> Option<Edit> {
    let span = span_if_any(value)?;
    let constraint = match &doc.text[span.range()] {
        "\"string\"" => "string",
        "\"list\"" => "list(string)",
        "\"map\"" => "map(string)",
        "list" => "list(any)",
        "map" => "map(any)",
        "set" => "set(any)",
        _ => return None,
    };
    Some(Edit::replace(span, constraint))
}

#[cfg(test)]
mod tests {
    use crate::fmt::canonical::{Options, Rejection};
    use crate::fmt::{Formatted, Formatter};
    use crate::source::file_types::FileType;

    /// Formats `text`, and checks that the result is stable.
    fn formatted(text: &str) -> String {
        let mut formatter = Formatter::default();
        let mut format =
            |text: &str| formatter.format(text, FileType::TERRAFORM, Options::default());
        match format(text) {
            Formatted::Changed(out) => {
                assert_eq!(format(&out), Formatted::Unchanged, "{out}");
                out
            }
            Formatted::Unchanged => text.to_owned(),
            other => panic!("{text}: {other:?}"),
        }
    }

    // The expected results are those of `terraform fmt`, unless a comment says otherwise.

    #[test]
    fn interpolation_of_a_whole_value_is_unwrapped() {
        for (value, unwrapped) in [
            ("\"${x.y}\"", "x.y"),
            ("\"${~ x.*.id ~}\"", "x.*.id"),
            ("\"${\"${x.y}\"}\"", "x.y"),
            ("/* c */ \"${x /* d */}\" # e", "/* c */ x /* d */ # e"),
            ("\"${\n  x\n\n}\"", "x"),
            ("\"${f(\n  x\n)}\"", "(f(\n  x\n))"),
            ("\"${(x\n+ y)}\"", "(x\n+ y)"),
            ("\"${x # c\n}\"", "x # c\n"),
            ("\"${[ # c\nx]}\"", "[ # c\nx]"),
            ("\"${<<E\n$${x}\nE\n}\"", "<<E\n$${x}\nE"),
            ("\"${\"${\nx\n}\"}\"", "(\"${\n  x\n}\")"),
        ] {
            assert_eq!(formatted(&format!("a = {value}\n")), format!("a = {unwrapped}\n"));
        }
    }

    #[test]
    fn other_interpolations_are_not_changed() {
        for value in [
            "(\"${x}\")",
            "[\"${x}\"]",
            "{ a = \"${x}\" }",
            "\"${x}${y}\"",
            "\"${x} \"",
            "\"${x}\" == \"${y}\"",
            "\"${f(<<E\n${x}\nE\n)}\"",
        ] {
            let text = format!("a = {value}\n");
            assert_eq!(formatted(&text), text);
        }
    }

    #[test]
    fn multiline_expression_stays_valid() {
        // `terraform fmt` writes invalid files here.
        for (value, joined) in [
            ("\"${(a) +\n(b)}\"", "((a) +\n(b))"),
            ("\"${ # c\nx}\"", "( # c\nx)"),
            ("\"${<<E\nx\nE\n}\" # c", "(<<E\nx\nE\n) # c"),
        ] {
            assert_eq!(formatted(&format!("a = {value}\n")), format!("a = {joined}\n"));
        }
        assert_eq!(formatted("b { a = \"${x # c\n}\" }\n"), "b { a = (x # c\n) }\n");
    }

    #[test]
    fn labels_are_quoted_and_their_escapes_decoded() {
        for (header, quoted) in [
            ("a b", "a \"b\""),
            ("a é \"c\" /* d */", "a \"é\" \"c\" /* d */"),
            (r#"a "b\u0041\"\\\n""#, r#"a "b\u0041\"\\\n""#),
            (r#"a "b\u0041\"\\""#, r#"a "bA\"\\""#),
            (r#"a "e\u0301""#, "a \"é\""),
            (r#"a "\u200b""#, r#"a "\u200b""#),
            // `terraform fmt` loses the comment, and the labels with a `$` or `%`.
            ("a /* c */ b", "a /* c */ b"),
            ("a \"$b\" \"c%\" d", "a \"$b\" \"c%\" \"d\""),
        ] {
            assert_eq!(formatted(&format!("{header} {{}}\n")), format!("{quoted} {{}}\n"));
            let nested = formatted(&format!("x {{\n  {header} {{}}\n}}\n"));
            assert_eq!(nested, format!("x {{\n  {quoted} {{}}\n}}\n"));
        }
    }

    #[test]
    fn quoted_types_of_variables_are_unquoted() {
        for (constraint, expected) in [
            ("\"string\"", "string"),
            ("/* c */ \"list\" # d", "/* c */ list(string) # d"),
            ("\"map\"", "map(string)"),
            ("list", "list(any)"),
            ("map", "map(any)"),
            ("set", "set(any)"),
            ("\"any\"", "\"any\""),
            ("(list)", "(list)"),
            ("list(list)", "list(list)"),
            ("\"${string}\"", "\"${string}\""),
        ] {
            let variable = |constraint| format!("variable \"v\" {{\n  type = {constraint}\n}}\n");
            assert_eq!(formatted(&variable(constraint)), variable(expected));
        }
        let elsewhere =
            "variable \"v\" {\n  validation {\n    type = \"list\"\n  }\n}\n\ntype = list\n";
        assert_eq!(formatted(elsewhere), elsewhere);
        let nested = "x {\n  variable \"v\" {\n    type = \"${a.b}\"\n  }\n}\n";
        assert_eq!(formatted(nested), nested.replace("\"${a.b}\"", "a.b"));
    }

    #[test]
    fn skipped_items_are_not_changed() {
        let text =
            "# rf-fmt: skip\na b {\n  c = \"${x}\"\n}\nb {\n  # rf-fmt: skip\n  c  = \"${x}\"\n}\n";
        assert_eq!(formatted(text), text);
    }

    #[test]
    fn tokens_joined_by_the_layout_are_reported() {
        let text = "a = \"${\nx\n}\"\nb = 1 .3\n";
        let formatted = Formatter::default().format(text, FileType::TERRAFORM, Options::default());
        assert_eq!(formatted, Formatted::Rejected(Rejection::Tokens { line: 4 }));
    }
}
