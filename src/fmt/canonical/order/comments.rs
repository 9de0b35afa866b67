//! Decides which comments move with an item outside Rootform, and where its section ends.
//!
//! The gap between two items has up to three parts:
//!
//! ```hcl
//! ami = var.ami # The item above keeps a comment
//!               # that continues like this,
//! # monitoring = true
//!
//! # It also keeps a comment between two blank lines.
//!
//! # --- A heading or a marker stays where it is. ---
//!
//! # The remaining comments lead the item below.
//! count = 1
//! ```

use super::disabled_code::DisabledCode;
use super::heading::{ItemHeading, find_heading, is_plain_title, is_section_boundary};
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::fmt::markers::{has_lone_marker_beside, has_unbalanced_markers, is_lone_marker};
use crate::syntax::comments::comment_text;
use crate::syntax::directives::{
    applies_to_next_item, applies_to_next_line, belongs_to_item, covers_block,
};
use crate::syntax::token::TokenKind;
use std::iter::zip;
use std::ops::Range;

/// An item with the comments that move with it.
pub(super) struct CommentedItem {
    /// Its index in the outline.
    pub(super) index: usize,
    /// The number of items above it in its body.
    pub(super) position: usize,
    /// Its lines, including those comments.
    pub(super) tokens: Range<usize>,
    /// The number of blank lines above `tokens`, unless it starts a section.
    pub(super) blank_lines: usize,
    /// The number of items up to this one that have a blank line above them.
    pub(super) paragraph: usize,
    pub(super) starts_section: bool,
    /// Whether it has to stay directly below what is above it now, because a comment is about both.
    pub(super) is_tied: bool,
    /// Whether its last comment would be about the next item without a blank line below.
    pub(super) needs_blank_line: bool,
}

/// Returns the items of a body, in the order of the source.
pub(super) fn commented_items(doc: &TokenDocument, mut body: BodyItems) -> Vec<CommentedItem> {
    let mut items: Vec<CommentedItem> = Vec::new();
    let mut follows_pinned_item = false;
    let mut paragraph = 0;

    let body_items: Vec<BodyItem> = body.by_ref().collect();
    let titles = plain_titles(doc, &body_items);
    for (position, (BodyItem { index, gap, end }, title)) in zip(body_items, titles).enumerate() {
        let parts = GapParts::above_item(doc, &gap, index, title);
        if let Some(above) = items.last_mut() {
            above.take_trailing_comments(doc, parts.trailing_end);
        }

        let is_pinned = doc.is_skipped(index)
            || has_unbalanced_markers(doc, gap.lines_end(doc)..end)
            || has_lone_marker_beside(doc, gap.lines_end(doc), index)
            || is_pinned_by_header(doc, &gap, index);
        let starts_section = parts.starts_section || is_pinned || follows_pinned_item;
        follows_pinned_item = is_pinned;

        let blank_lines = if starts_section { 0 } else { parts.leading_start - parts.trailing_end };
        paragraph += usize::from(blank_lines > 0);
        items.push(CommentedItem {
            index,
            position,
            tokens: parts.leading_start..end,
            blank_lines,
            paragraph,
            starts_section,
            is_tied: parts.is_tied,
            needs_blank_line: false,
        });
    }

    if let Some(last) = items.last_mut() {
        let gap = body.last_gap();
        let mut lines = doc.comment_lines(gap.tokens.clone());
        let limit =
            lines.find(|line| is_boundary(doc, line)).map_or(gap.tokens.end, |line| line.start);
        last.take_trailing_comments(doc, trailing_end_of_section(doc, &gap, limit));
    }
    items
}

/// Returns the line of the plain title above each of the `items`, if such titles divide their body. It takes two of
/// them to be sure, and one that is directly above several items.
///
/// ```hcl
/// # Hardware
/// cpus = 2
/// disk {}
///
/// # Boot settings
/// boot_wait = "5s"
/// ```
fn plain_titles(doc: &TokenDocument, items: &[BodyItem]) -> Vec<Option<Range<usize>>> {
    let title_above = |BodyItem { index, gap, .. }: &BodyItem| {
        let line = gap.attached_start(doc)..gap.lines_end(doc);
        let [comment] = doc.comments(line.clone()).collect::<Vec<_>>()[..] else { return None };
        let starts_paragraph = gap.starts_body || gap.has_blank_line(doc);
        (starts_paragraph && is_plain_title(doc, comment, *index)).then_some(line)
    };
    let mut titles: Vec<_> = items.iter().map(title_above).collect();

    let is_above_several = zip(&titles, items.iter().skip(1))
        .any(|(title, next_item)| title.is_some() && !next_item.gap.has_blank_line(doc));
    if !is_above_several || titles.iter().flatten().count() < 2 {
        titles.fill(None);
    }
    titles
}

impl CommentedItem {
    /// Adds the lines below it, up to the token `end`.
    fn take_trailing_comments(&mut self, doc: &TokenDocument, end: usize) {
        let ends_paragraph = doc.tokens.get(end).is_none_or(|next| next.kind == TokenKind::Newline);
        self.needs_blank_line =
            (end > self.tokens.end && ends_paragraph) || doc.follows_next_line_directive(end);
        self.tokens.end = end;
    }
}

/// The owners of the lines in a gap.
struct GapParts {
    /// The end of the lines that belong to the item above.
    trailing_end: usize,
    /// The start of the lines that belong to the item below.
    leading_start: usize,
    /// Whether the lines between these two stay where they are. Otherwise, they are all blank.
    starts_section: bool,
    /// See [`CommentedItem::is_tied`].
    is_tied: bool,
}

impl GapParts {
    fn above_item(
        doc: &TokenDocument,
        gap: &ItemGap,
        item: usize,
        plain_title: Option<Range<usize>>,
    ) -> Self {
        let start = gap.continuation_end(doc);
        let lines = start..gap.lines_end(doc);
        let code = DisabledCode::find(doc, lines.clone(), Some(doc.name(item)));

        // A lone marker that passes for a plain title, like `# <% if debug %>`, holds its item as any such title does.
        let is_title_a_marker =
            plain_title.as_ref().is_some_and(|line| is_lone_marker(doc, line.start));
        let boundary = SectionBoundary::find(doc, gap, lines.clone(), &code, item)
            .or(plain_title.map(|lines| SectionBoundary { lines, may_be_about_item: true }));
        let starts_section = gap.starts_body || boundary.is_some();

        let mut parts = if starts_section {
            let fixed = boundary.as_ref().map_or(start..start, |boundary| boundary.lines.clone());
            let leading_start = (gap.bound_start(doc).max(fixed.end))
                .max(code.unrelated_end(doc, gap).unwrap_or(start))
                .max(header_end(doc, gap));
            let touching_end = trailing_end_of_section(doc, gap, fixed.start);
            Self {
                trailing_end: loose_comments_end(doc, touching_end..fixed.start, &code),
                leading_start: skip_blank_lines(doc, leading_start),
                starts_section,
                is_tied: boundary.is_some_and(|boundary| boundary.may_be_about_item),
            }
        } else {
            let code_end = gap.trailing_end(doc).max(code.unrelated_end(doc, gap).unwrap_or(start));
            let trailing_end = loose_comments_end(doc, code_end..lines.end, &code);
            let leading_start = skip_blank_lines(doc, trailing_end);
            Self { trailing_end, leading_start, starts_section, is_tied: false }
        };

        // resource "aws_instance" "web" { # tflint-ignore: aws_instance_invalid_type
        //   instance_type = "t9.huge"
        let is_covered =
            doc.follows_next_line_directive(gap.tokens.start) && !gap.starts_with_blank_line(doc);
        parts.is_tied |= is_covered
            || is_title_a_marker
            || code.has_related_above_unrelated()
            || has_directive_for_item(doc, gap, start..parts.leading_start);

        if gap.starts_body {
            parts.leave_block_directives(doc, lines.end);
        }
        parts
    }

    /// Leaves the leading comments at the start of a body, up to the last directive for its whole block.
    ///
    /// ```hcl
    /// # checkov:skip=CKV_AWS_18: This stays, and so does a reason that
    /// # continues in lowercase.
    /// # This moves with the item.
    /// ```
    fn leave_block_directives(&mut self, doc: &TokenDocument, lines_end: usize) {
        let start = self.leading_start;
        for line in doc.comment_lines(start..lines_end) {
            let text = doc.token_text(line.start);
            let continues_reason = line.start == self.leading_start
                && line.start > start
                && !belongs_to_item(text)
                && comment_text(text).trim_start().starts_with(char::is_lowercase);
            if covers_block(text) || continues_reason {
                self.leading_start = line.end;
            }
        }

        let mut left_behind = doc.comments(start..self.leading_start).map(|it| doc.token_text(it));
        self.is_tied |= left_behind.any(|text| {
            applies_to_next_item(text)
                || applies_to_next_line(text)
                || (belongs_to_item(text) && !covers_block(text))
        });
        self.leading_start = skip_blank_lines(doc, self.leading_start);
    }
}

/// The lines of a gap from its first heading or marker to its last.
struct SectionBoundary {
    lines: Range<usize>,
    /// Whether the heading might only be a part of a comment about the next item.
    may_be_about_item: bool,
}

impl SectionBoundary {
    /// Searches the `lines` of the `gap` above `item`, which contain this disabled `code`.
    fn find(
        doc: &TokenDocument,
        gap: &ItemGap,
        lines: Range<usize>,
        code: &DisabledCode,
        item: usize,
    ) -> Option<Self> {
        let mut found: Option<Range<usize>> = code.fragments.clone();
        let mut include = |more: Range<usize>| {
            found = Some(match found.take() {
                Some(found) => found.start.min(more.start)..found.end.max(more.end),
                None => more,
            });
        };

        let mut may_be_about_item = false;
        for paragraph in paragraphs(doc, lines) {
            let mut has_boundary = false;
            for line in doc.comment_lines(paragraph.clone()).filter(|line| is_boundary(doc, line)) {
                has_boundary = true;
                include(line);
            }

            // A banner also has lines that are no boundary by themselves.
            match find_heading(doc, paragraph.clone(), item) {
                Some(ItemHeading::EndsBefore(end)) => include(paragraph.start..end),
                Some(ItemHeading::Inseparable) => {
                    may_be_about_item |= has_boundary && paragraph.end == gap.lines_end(doc);
                }
                None => {}
            }
        }
        Some(Self { lines: found?, may_be_about_item })
    }
}

/// Returns the runs of comment lines among `lines`, which blank lines separate.
fn paragraphs(doc: &TokenDocument, lines: Range<usize>) -> Vec<Range<usize>> {
    let mut paragraphs: Vec<Range<usize>> = Vec::new();
    for line in doc.comment_lines(lines) {
        match paragraphs.last_mut() {
            Some(last) if last.end == line.start => last.end = line.end,
            _ => paragraphs.push(line),
        }
    }
    paragraphs
}

fn is_boundary(doc: &TokenDocument, line: &Range<usize>) -> bool {
    doc.comments(line.clone()).any(|comment| is_section_boundary(doc, comment))
}

/// Returns the end of the lines in `gap` that belong to the last item of a section, which ends at the token `limit`.
/// They are the comments that would belong to any item above them, and disabled code that touches it.
fn trailing_end_of_section(doc: &TokenDocument, gap: &ItemGap, limit: usize) -> usize {
    let start = gap.continuation_end(doc);
    let paragraph_end = gap.blank_lines(doc).next().unwrap_or(gap.lines_end(doc));
    let touching = start..paragraph_end.min(limit).max(start);

    if gap.trailing_end(doc) == touching.end {
        return touching.end;
    }
    if doc.comments(touching.clone()).any(|comment| belongs_to_item(doc.token_text(comment))) {
        return start;
    }
    DisabledCode::find(doc, touching, None).last_unrelated_end().unwrap_or(start)
}

/// Returns the end of the paragraphs at the start of some `lines` that have a blank line below them, and so belong to the
/// item above. A directive or related `code` is about the item below, and so is everything after it.
fn loose_comments_end(doc: &TokenDocument, lines: Range<usize>, code: &DisabledCode) -> usize {
    let is_loose = |paragraph: &Range<usize>| {
        paragraph.end < lines.end
            && doc.tokens[paragraph.end].kind == TokenKind::Newline
            && !code.has_related_before(paragraph.end)
            && !doc
                .comments(paragraph.clone())
                .any(|comment| belongs_to_item(doc.token_text(comment)))
    };

    let loose = paragraphs(doc, lines.clone()).into_iter().take_while(is_loose);
    loose.last().map_or(lines.start, |paragraph| paragraph.end)
}

/// Checks whether the `lines` of a gap have a directive that covers the item below the gap.
fn has_directive_for_item(doc: &TokenDocument, gap: &ItemGap, lines: Range<usize>) -> bool {
    let attached_start = gap.attached_start(doc);
    doc.comments(lines).any(|comment| {
        let text = doc.token_text(comment);
        if comment < attached_start { applies_to_next_item(text) } else { belongs_to_item(text) }
    })
}

/// Returns the end of the comments that start on the file's first line, or zero if `gap` doesn't have them.
fn header_end(doc: &TokenDocument, gap: &ItemGap) -> usize {
    if gap.tokens.start > 0 {
        return 0;
    }
    gap.blank_lines(doc).next().unwrap_or(gap.lines_end(doc))
}

/// Checks whether `item` is the first in its file, and can't be separated from the comments at the top.
fn is_pinned_by_header(doc: &TokenDocument, gap: &ItemGap, item: usize) -> bool {
    if item > 0 {
        return false;
    }

    // /* Settings */ zone = "b"
    let shares_first_line = gap.lines_end(doc) == 0 && gap.has_comment(doc);
    let heading = find_heading(doc, gap.bound_start(doc)..gap.tokens.end, item);

    shares_first_line
        || matches!(heading, Some(ItemHeading::Inseparable))
        || has_directive_for_item(doc, gap, 0..header_end(doc, gap))
}

/// Returns the first token from `line_start` on that isn't a blank line.
fn skip_blank_lines(doc: &TokenDocument, line_start: usize) -> usize {
    let blank_lines = doc.tokens[line_start..].iter();
    line_start + blank_lines.take_while(|token| token.kind == TokenKind::Newline).count()
}
