//! Fixes that remove line breaks from a block with its braces on one line.
//!
//! ```hcl
//! concept "a" { description = (true ?
//!   "A." :
//!   "B.") }
//! ```
//!
//! Such a block only has several lines because its value does. The formatter puts blank lines
//! around blocks with several lines, so the result would depend on whether the fix or the formatter
//! is applied first. These fixes are therefore unsafe.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety};
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};

/// Marks fixes as unsafe if they remove line breaks from a one-line block of `text`.
pub(super) fn mark_unsafe_fixes(
    text: &str,
    tokens: &[Token],
    outline: &Outline,
    diagnostics: &mut [Diagnostic],
) {
    for fix in diagnostics.iter_mut().filter_map(|diagnostic| diagnostic.fix.as_mut()) {
        if let Some(edit) = fix.edits.iter().find(|edit| joins_lines(text, edit))
            && is_in_one_line_block(tokens, outline, edit.span.start)
        {
            fix.safety = Safety::Unsafe;
        }
    }
}

fn joins_lines(text: &str, edit: &Edit) -> bool {
    let Some(replaced) = text.get(edit.span.range()) else { return false };
    replaced.matches('\n').count() > edit.text.matches('\n').count()
}

/// Checks whether the attribute at `offset` is in a block and on the line of its opening brace.
fn is_in_one_line_block(tokens: &[Token], outline: &Outline, offset: u32) -> bool {
    let Some(brace) = brace_before_first_item(tokens, outline, offset) else { return false };
    let after_brace =
        tokens[brace + 1..].iter().find(|token| token.kind != TokenKind::BlockComment);
    after_brace.is_some_and(|token| !token.kind.ends_line())
}

/// Returns the position of the `{` of a block among the tokens, if its first item is at `offset`.
fn brace_before_first_item(tokens: &[Token], outline: &Outline, offset: u32) -> Option<usize> {
    let token = tokens.partition_point(|token| token.span.start <= offset).checked_sub(1)?;
    let item = outline.last_starting_by(token)?;

    // In the outline, a block comes directly before its first item.
    let block = item.checked_sub(1)?;
    let contains_item = outline.after(block) > item;
    if !contains_item {
        return None;
    }
    outline.item(block).brace
}

#[cfg(test)]
mod tests {
    use crate::diagnostic::edit::Safety;
    use crate::source::file_types::FileType;
    use crate::tests::helpers::memory::lint_text;

    #[test]
    fn joining_lines_of_a_one_line_block_is_unsafe() {
        let value = "(true ?\n  \"A.\" :\n  \"B.\")";
        for (text, safety) in [
            (format!("concept \"a\" {{ description = {value} }}\n"), Safety::Unsafe),
            (format!("concept \"a\" {{ /* c */ description = {value} }}\n"), Safety::Unsafe),
            (format!("concept \"a\" {{\n  description = {value}\n}}\n"), Safety::Safe),
            ("concept \"a\" { description = true ? \"A.\" : \"B.\" }\n".to_owned(), Safety::Safe),
        ] {
            let diagnostics = lint_text(&text, FileType::ROOTFORM);
            let diagnostic = diagnostics
                .iter()
                .find(|diagnostic| diagnostic.lint == "constant-conditional")
                .unwrap();
            assert_eq!(diagnostic.fix.as_ref().unwrap().safety, safety, "{text}");
        }
    }
}
