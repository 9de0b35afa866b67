//! The canonical form of Terraform: what `terraform fmt` changes besides the layout.
//!
//! Labels are quoted, an interpolation that is the whole value of an attribute is unwrapped, and
//! the types of variables are written as types. Sorting is a separate step, which is off by default.

use super::meaning::Tree;
use super::order::{self, TerraformOrder};
use super::passes::unwrap;
use super::suppressed::Suppressed;
use super::value::{Field, spans_lines};
use super::{Document, Rejection, label};
use crate::diagnostic::edit::{Edit, apply};
use crate::fmt::read_result;
use crate::schema::Value;
use crate::syntax::lexer::lex;
use crate::syntax::native::Reader;
use crate::syntax::token::{Token, TokenKind as T};
use hcl_edit::Span as _;
use std::cell::LazyCell;

/// Brings `text` into the canonical form, except for its layout. Returns `None` if that changes
/// nothing.
///
/// `reader` must have read `text` last, without errors. Afterwards it has read the result.
pub(crate) fn format(text: &str, reader: &mut Reader) -> Result<Option<String>, Rejection> {
    let edits = edits(&Document::new(text, &reader.tokens, &reader.outline));
    let Some(out) = apply(text, &edits).filter(|_| !edits.is_empty()) else { return Ok(None) };
    read_result(reader, &out)?;
    let again = self::edits(&Document::new(&out, &reader.tokens, &reader.outline));
    if again.is_empty() { Ok(Some(out)) } else { Err(Rejection::Unstable) }
}

/// Like [`format`], for the order of the items in blocks.
pub(crate) fn sort(text: &str, reader: &mut Reader) -> Result<Option<String>, Rejection> {
    let sorted = |text: &str, reader: &Reader| {
        let doc = Document::new(text, &reader.tokens, &reader.outline);
        Some(order::sorted(&doc, TerraformOrder::TopLevel)).filter(|out| out != text)
    };
    let Some(out) = sorted(text, reader) else { return Ok(None) };
    let item_count = reader.outline.len();
    read_result(reader, &out)?;
    if reader.outline.len() != item_count || sorted_lines(&out) != sorted_lines(text) {
        return Err(Rejection::Meaning { item: String::new() });
    }
    if sorted(&out, reader).is_none() { Ok(Some(out)) } else { Err(Rejection::Unstable) }
}

/// Returns the lines that are not blank, which sorting only moves.
fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    lines.sort_unstable();
    lines
}

fn edits(doc: &Document) -> Vec<Edit> {
    let suppressed = LazyCell::new(|| Suppressed::of(doc));
    let mut out = Vec::new();
    for top in doc.outline.body(None) {
        let is_type = |&index: &usize| doc.name(index) == "type";
        let variable_type = match doc.name(top) {
            "variable" => doc.outline.body(Some(top)).find(is_type),
            _ => None,
        };
        for index in doc.unskipped(top..doc.outline.after(top)) {
            let item = doc.outline.item(index);
            if item.is_block() {
                label::decode(doc, item.labels(), &mut out);
            } else if variable_type == Some(index) {
                out.extend(type_constraint(doc, doc.value(index)));
            } else if is_wrapped(doc, index) && !suppressed.contains(doc, index) {
                let field = Field { doc, index, kind: &Value::Reference, as_terraform: true };
                field.rewrite(unwrap_all, &mut out);
            }
        }
    }
    out
}

/// Whether the value of an attribute may be a wrapper that `terraform fmt` removes. It keeps
/// wrappers that contain a template outside of quotes, such as a heredoc with an interpolation.
/// This only needs the tokens, so that most values are not parsed.
fn is_wrapped(doc: &Document, index: usize) -> bool {
    let [.., end, close] = &doc.tokens[..doc.outline.item(index).end] else { return false };
    if (end.kind, close.kind) != (T::CloseSequence, T::CloseQuote) {
        return false;
    }
    let [open, interpolation, inside @ .., _, _] = doc.value(index) else { return false };
    let mut quotes = 0_usize;
    let mut is_quoted = |token: &Token| {
        match token.kind {
            T::OpenQuote => quotes += 1,
            T::CloseQuote => quotes = quotes.saturating_sub(1),
            T::OpenInterpolation | T::OpenDirective => return quotes > 0,
            _ => {}
        }
        true
    };
    (open.kind, interpolation.kind) == (T::OpenQuote, T::OpenInterpolation)
        && inside.iter().all(&mut is_quoted)
}

/// Removes nested wrappers around a value. Stops at a value that spans lines, since that gets
/// parentheses, and `terraform fmt` keeps wrappers in parentheses.
fn unwrap_all(tree: &Tree, edits: &mut Vec<Edit>) {
    let mut expr = &tree.expr;
    while let Some(inner) = unwrap(tree, expr, edits) {
        expr = inner;
        if expr.span().is_none_or(|span| spans_lines(&lex(&tree.text[span]))) {
            return;
        }
    }
}

/// Replaces the type of a variable by the syntax of Terraform 0.12 and later.
fn type_constraint(doc: &Document, value: &[Token]) -> Option<Edit> {
    let (first, last) = value.first().zip(value.last())?;
    let span = first.span.to(last.span);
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
    use crate::languages::FileType;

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
            ("\"${x}\"", "x"),
            ("\"${~ x.*.id ~}\"", "x.*.id"),
            ("\"${\"${x}\"}\"", "x"),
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
        for (constraint, written) in [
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
            assert_eq!(formatted(&variable(constraint)), variable(written));
        }
        let elsewhere =
            "variable \"v\" {\n  validation {\n    type = \"list\"\n  }\n}\n\ntype = list\n";
        assert_eq!(formatted(elsewhere), elsewhere);
        let nested = "x {\n  variable \"v\" {\n    type = \"${list}\"\n  }\n}\n";
        assert_eq!(formatted(nested), nested.replace("\"${list}\"", "list"));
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
