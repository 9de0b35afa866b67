//! Turns the correction of a slip into edits.

use super::holes::HOLE_NAMES;
use super::matcher::{FilledHole, SlipMatch, SlipMatcher};
use super::table::RepairMark;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::validator::repair::RepairContext;
use crate::text::is_name_part;

impl SlipMatch<'_> {
    /// Returns the edits that make the correction, if it is a repair.
    pub(super) fn repair(
        &self,
        matcher: &SlipMatcher<'_>,
        context: &dyn RepairContext,
    ) -> Option<Vec<Edit>> {
        let Some(RepairMark::Fixes(conditions)) = &self.row.mark else { return None };
        if !conditions.iter().all(|condition| condition.holds(self, matcher, context)) {
            return None;
        }

        if self.row.correction.is_some_and(has_call) && !context.has_functions() {
            return None;
        }

        let edits = self.edits_around_holes()?;
        let is_replaced =
            |filled: &&FilledHole<'_>| edits.iter().any(|edit| edit.span.overlaps(filled.span()));
        let mut moved_code = self.holes.iter().filter(is_replaced).filter(|it| !it.hole.is_text());
        if moved_code.any(|filled| lex(filled.source).iter().any(|token| token.kind.is_comment())) {
            return None;
        }

        // The author's layout stays, unless it is the slip.
        let edits = edits.into_iter().map(|edit| keeping_open_brace(edit, matcher.text));
        let (of_layout, of_code): (Vec<Edit>, Vec<Edit>) = edits.partition(|edit| {
            without_whitespace(&edit.text).eq(without_whitespace(&matcher.text[edit.span.range()]))
        });
        Some(if of_code.is_empty() { of_layout } else { of_code })
    }

    /// Returns the edits between the holes that can stay in place. They repeat as little of the user's code as they can,
    /// since it may have comments or secrets.
    fn edits_around_holes(&self) -> Option<Vec<Edit>> {
        let template = self.row.correction?.replace('⏎', "\n");

        let mut edits = Vec::new();
        let mut replaced_from = self.span.start;
        let mut new_text = String::new();
        let mut template_offset = 0;
        for name in HOLE_NAMES.find_iter(&template) {
            new_text.push_str(&template[template_offset..name.start()]);
            template_offset = name.end();

            let filled = self.holes.iter().find(|filled| filled.name == name.as_str())?;
            let code = filled.hole.rewrite(filled.source);
            if code == filled.source && filled.span().start >= replaced_from {
                let gap = Span { start: replaced_from, end: filled.span().start };
                edits.push(Edit::replace(gap, std::mem::take(&mut new_text)));
                replaced_from = filled.span().end;
            } else {
                new_text.push_str(&code);
            }
        }

        let rest = Span { start: replaced_from, ..self.span };
        edits.push(Edit::replace(rest, new_text + &template[template_offset..]));
        edits.retain(|edit| !(edit.span.is_empty() && edit.text.is_empty()));
        Some(edits)
    }
}

/// Ends an edit before a `{` that it would only write again. A block needs the line break that follows it in `text`.
fn keeping_open_brace(edit: Edit, text: &str) -> Edit {
    let old_text = &text[edit.span.range()];
    match (old_text.trim_end().strip_suffix('{'), edit.text.trim_end().strip_suffix('{')) {
        (Some(old), Some(new)) if old_text[old.len()..].contains('\n') => {
            Edit::replace(Span { end: edit.span.start + old.len() as u32, ..edit.span }, new)
        }
        _ => edit,
    }
}

/// Checks whether the correction of a row calls a function.
fn has_call(correction: &str) -> bool {
    correction.match_indices('(').any(|(offset, _)| correction[..offset].ends_with(is_name_part))
}

fn without_whitespace(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|character| !character.is_whitespace())
}
