//! Small edits that turn one text into another, so that an editor can keep its cursor and marks.

use crate::diagnostic::edit::Edit;
use crate::source::diff;
use crate::span::Span;
use similar::DiffOp;
use std::time::{Duration, Instant};

/// Maximum time for finding a small difference between two texts.
const DIFF_TIME: Duration = Duration::from_millis(200);

/// Returns edits that turn `old` into `new`. They touch neither equal lines, nor the equal parts at the
/// start and the end of changed lines.
pub(super) fn small_edits(old: &str, new: &str) -> Vec<Edit> {
    let old_lines: Vec<&str> = old.split_inclusive('\n').collect();
    let new_lines: Vec<&str> = new.split_inclusive('\n').collect();
    let deadline = Instant::now() + DIFF_TIME;

    let mut edits = Vec::new();
    let mut old_start = 0;
    let mut new_start = 0;
    for operation in diff::operations(&old_lines, &new_lines, Some(deadline)) {
        let old_hunk = &old_lines[operation.old_range()];
        let new_hunk = &new_lines[operation.new_range()];
        let old_end = old_start + total_length(old_hunk);
        let new_end = new_start + total_length(new_hunk);

        match operation {
            DiffOp::Equal { .. } => {}
            _ if old_hunk.len() == new_hunk.len() => {
                let mut line_start = old_start;
                for (old_line, new_line) in old_hunk.iter().zip(new_hunk) {
                    edits.extend(trimmed_edit(line_start, old_line, new_line));
                    line_start += old_line.len();
                }
            }
            _ => {
                let replacement = &new[new_start..new_end];
                edits.extend(trimmed_edit(old_start, &old[old_start..old_end], replacement));
            }
        }

        old_start = old_end;
        new_start = new_end;
    }
    edits
}

fn total_length(lines: &[&str]) -> usize {
    lines.iter().map(|line| line.len()).sum()
}

/// Returns the edit that replaces `old`, which begins at the offset `start`, with `new`. The edit leaves out
/// the equal characters at the start and the end.
fn trimmed_edit(start: usize, old: &str, new: &str) -> Option<Edit> {
    if old == new {
        return None;
    }

    let mut prefix = common_length(old.chars(), new.chars());
    if splits_line_break(old, prefix) || splits_line_break(new, prefix) {
        prefix -= 1;
    }
    let old = &old[prefix..];
    let new = &new[prefix..];

    let mut suffix = common_length(old.chars().rev(), new.chars().rev());
    if splits_line_break(old, old.len() - suffix) || splits_line_break(new, new.len() - suffix) {
        suffix -= 1;
    }

    let span = Span::new(start + prefix, start + prefix + old.len() - suffix);
    Some(Edit::replace(span, &new[..new.len() - suffix]))
}

/// Returns the number of bytes of the characters that both sequences start with.
fn common_length(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    left.zip(right).take_while(|(a, b)| a == b).map(|(c, _)| c.len_utf8()).sum()
}

/// Checks whether `offset` is between `\r` and `\n`, where editors have no position.
fn splits_line_break(text: &str, offset: usize) -> bool {
    text[..offset].ends_with('\r') && text[offset..].starts_with('\n')
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;

    #[test]
    fn edits_are_small() {
        let old = "a = 1\nbb = 2\nc\n";
        let edits = small_edits(old, "a  = 1\nbb = 2\nc\nd\n");
        assert_eq!(edits, [Edit::insert(2, " "), Edit::insert(15, "d\n")]);
        assert_eq!(small_edits(old, old), []);
        assert_eq!(small_edits("a\r\n", "a\n"), [Edit::replace(Span::new(1, 3), "\n")]);
    }

    proptest::proptest! {
        #[test]
        fn edits_give_the_new_text(old in "[ab🦀é \r\n]{0,20}", new in "[ab🦀é \r\n]{0,20}") {
            assert_eq!(apply(&old, &small_edits(&old, &new)), Some(new));
        }
    }
}
