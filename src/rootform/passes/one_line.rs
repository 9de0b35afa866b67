//! Fixes that remove line breaks from a block with its braces on one line.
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
        let joins = |edit: &&Edit| {
            let breaks = |text: &str| text.matches('\n').count();
            text.get(edit.span.range()).is_some_and(|old| breaks(old) > breaks(&edit.text))
        };
        let Some(edit) = fix.edits.iter().find(joins) else { continue };
        if in_one_line(tokens, outline, edit.span.start) {
            fix.safety = Safety::Unsafe;
        }
    }
}

/// Checks whether the attribute at the byte `at` is in a block and on the line of its opening
/// brace.
fn in_one_line(tokens: &[Token], outline: &Outline, at: u32) -> bool {
    let token = tokens.partition_point(|token| token.span.start <= at).checked_sub(1);
    let item = token.and_then(|token| outline.last_starting_by(token));
    // A block comes directly before its first item.
    let Some(block) = item.and_then(|item| item.checked_sub(1)) else { return false };
    let has_items = outline.after(block) > block + 1;
    let Some(brace) = outline.item(block).brace.filter(|_| has_items) else { return false };

    let first = tokens[brace + 1..].iter().find(|token| token.kind != TokenKind::BlockComment);
    first.is_some_and(|token| !token.kind.ends_line())
}

#[cfg(test)]
mod tests {
    #![expect(deprecated)]

    use crate::diagnostic::edit::Safety;
    use crate::languages::FileType;
    use crate::lint::Linter;

    #[test]
    fn joining_lines_of_a_one_line_block_is_unsafe() {
        let value = "(true ?\n  \"A.\" :\n  \"B.\")";
        for (text, safety) in [
            (format!("concept \"a\" {{ description = {value} }}\n"), Safety::Unsafe),
            (format!("concept \"a\" {{ /* c */ description = {value} }}\n"), Safety::Unsafe),
            (format!("concept \"a\" {{\n  description = {value}\n}}\n"), Safety::Safe),
            ("concept \"a\" { description = true ? \"A.\" : \"B.\" }\n".to_owned(), Safety::Safe),
        ] {
            let found = Linter::default().lint(&text, FileType::ROOTFORM).diagnostics;
            let diagnostic = found.iter().find(|f| f.lint == "constant-conditional").unwrap();
            assert_eq!(diagnostic.fix.as_ref().unwrap().safety, safety, "{text}");
        }
    }
}
