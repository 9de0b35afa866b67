//! Finds the *heading* among the comments that touch an item: the header of the file, the title or banner of a
//! section, or a [marker](crate::fmt::markers). A heading stays where it is when the item moves.
//!
//! ```hcl
//! # Copyright 2024 Acme
//! # All rights reserved.
//! # rf-lint: allow(unused-definition) This comment is not a part of the heading.
//! variable "zone" {}
//!
//! #######
//! # Network
//! #######
//! # Nor is this comment.
//! variable "subnet" {}
//! ```

use crate::fmt::document::TokenDocument;
use crate::fmt::gap::line_end;
use crate::fmt::markers::{MarkerKind, is_lone_marker, is_paired_marker, marker_kind};
use crate::syntax::comments::{
    FILE_HEADER_WORDS, has_only_signs, is_ruler, looks_like_code, strip_delimiters,
};
use crate::syntax::directives::{
    applies_to_file, applies_to_next_item, belongs_to_item, has_other_directive,
};
use crate::syntax::generated::has_mark_of_generator;
use crate::syntax::token::TokenKind;
use std::ops::Range;

/// Maximum number of words in a title that has no signs after it.
const MAX_WORDS_IN_TITLE: usize = 4;

/// The comments that touch a block, but are about its file or its section.
#[derive(Clone, Copy)]
pub(super) enum ItemHeading {
    /// The lines from this token on belong to the block.
    EndsBefore(usize),
    /// The block cannot move without the heading: they share a line, or a part of the heading may be about the block.
    Inseparable,
}

/// The part that a comment above a block plays.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CommentRole {
    /// A part of the heading that also takes in the text below it: `# Copyright 2024 Acme`.
    OpensHeading,
    /// A part of the heading that leaves the text below it to the block: `# rf-lint: allow-file(style)`.
    ClosesHeading,
    /// A heading in one line: `### Required`, or `#region Mail`.
    Title,
    /// `# {% endif %}`, or `# Do not edit below this line.`
    LoneMarker,
    /// `# trivy:ignore:AVD-AWS-0092`
    BlockDirective,
    /// `# tflint-ignore-file: a # rf-lint: allow(b)`
    MixedDirectives,
    /// A marker that may also be about the block: `# cspell:disable`, or `# begin required inputs`.
    AmbiguousMarker,
    Text,
}

/// Returns the heading among the tokens `above` a `block`, if there is one.
pub(super) fn find_heading(
    doc: &TokenDocument,
    above: Range<usize>,
    block: usize,
) -> Option<ItemHeading> {
    let first_comment = doc.comments(above.clone()).next()?;
    let only_comment =
        doc.comments(above.clone()).next_back().filter(|last| *last == first_comment);

    let mut last_comment = None;
    let mut is_open = false;
    let mut follows_directive = false;
    for comment in doc.comments(above) {
        let role = directive_role(doc, comment)
            .or_else(|| file_header_role(doc, comment, block))
            .or_else(|| banner_role(doc, comment, first_comment))
            .or_else(|| title_role(doc, comment))
            .unwrap_or(CommentRole::Text);

        match role {
            CommentRole::AmbiguousMarker if is_open => last_comment = Some(comment),
            CommentRole::MixedDirectives | CommentRole::AmbiguousMarker => {
                return Some(ItemHeading::Inseparable);
            }
            CommentRole::OpensHeading | CommentRole::ClosesHeading if follows_directive => {
                return Some(ItemHeading::Inseparable);
            }
            CommentRole::OpensHeading | CommentRole::ClosesHeading => {
                last_comment = Some(comment);
                is_open = role == CommentRole::OpensHeading;
            }
            CommentRole::BlockDirective => {
                follows_directive = true;
                is_open = false;
            }
            CommentRole::Text | CommentRole::LoneMarker
                if block > 0 && is_framed_sentence(doc, comment, first_comment) =>
            {
                return Some(ItemHeading::Inseparable);
            }
            CommentRole::Title | CommentRole::LoneMarker | CommentRole::Text if is_open => {
                last_comment = Some(comment);
            }
            CommentRole::Text | CommentRole::LoneMarker
                if Some(comment) == only_comment && may_be_title(doc, comment, block) =>
            {
                return Some(ItemHeading::Inseparable);
            }
            CommentRole::Title | CommentRole::LoneMarker => {
                // In the middle of a longer comment, the title may be a part of the text about the block.
                let follows_text = doc.comments(first_comment..comment).next_back() != last_comment;
                if follows_text || is_continued(doc, comment) {
                    return Some(ItemHeading::Inseparable);
                }
                last_comment = Some(comment);
            }
            CommentRole::Text => {}
        }
    }

    let end = line_end(doc, last_comment?);
    let ends_line = doc.tokens[end - 1].kind.ends_line();
    Some(if ends_line { ItemHeading::EndsBefore(end) } else { ItemHeading::Inseparable })
}

/// Checks whether a comment starts or ends a section wherever it is.
pub(super) fn is_section_boundary(doc: &TokenDocument, comment: usize) -> bool {
    is_ruler(doc.tokens[comment].text(doc.text)) || title_role(doc, comment).is_some()
}

/// Checks whether a `heading` only has titles and markers. They need no blank line, since no comment below them could
/// be taken for a part of them.
pub(super) fn ends_by_itself(doc: &TokenDocument, heading: Range<usize>) -> bool {
    doc.comments(heading).all(|comment| {
        title_role(doc, comment).is_some() && !is_ruler(doc.tokens[comment].text(doc.text))
    })
}

/// Returns the role of a comment that has a directive for `rf` or for another tool.
fn directive_role(doc: &TokenDocument, comment: usize) -> Option<CommentRole> {
    let text = doc.token_text(comment);
    let is_suppression = applies_to_next_item(text);
    if applies_to_file(text) {
        let role =
            if is_suppression { CommentRole::MixedDirectives } else { CommentRole::ClosesHeading };
        return Some(role);
    }
    if !is_suppression && !has_other_directive(text) {
        return None;
    }

    let is_marker = is_paired_marker(doc, comment);
    Some(if is_marker { CommentRole::AmbiguousMarker } else { CommentRole::BlockDirective })
}

/// Returns the role of a `comment` that is a license, the signature of a generator, or the
/// `/** … */` that terraform-docs reads.
fn file_header_role(doc: &TokenDocument, comment: usize, block: usize) -> Option<CommentRole> {
    let is_first_item = block == 0;
    if !is_first_item {
        return None;
    }

    let text = doc.tokens[comment].text(doc.text).to_lowercase();
    let names = doc.text[doc.outline.item(block).header(doc.tokens).range()].to_lowercase();

    // Terragrunt only overwrites a file whose first line has its signature.
    if text.contains("generated by terragrunt") {
        return Some(CommentRole::ClosesHeading);
    }

    // `# The license key.` is about a variable. In a header, no other word follows: `# MIT License`, `# License: MIT`.
    let text_of_header = text.replace("license ", "").replace("licence ", "");
    let is_about_file = has_mark_of_generator(&text)
        || FILE_HEADER_WORDS
            .iter()
            .any(|word| text_of_header.contains(word) && !names.contains(word));
    let is_documentation = comment == 0 && (text.starts_with("/**") || text.contains('\n'));

    match doc.tokens[comment].kind {
        TokenKind::BlockComment if is_about_file || is_documentation => {
            Some(CommentRole::ClosesHeading)
        }
        TokenKind::LineComment if is_about_file => Some(CommentRole::OpensHeading),
        _ => None,
    }
}

/// Returns the role of a `comment` that is a line of the frame of a banner.
fn banner_role(doc: &TokenDocument, comment: usize, first_comment: usize) -> Option<CommentRole> {
    let text = doc.tokens[comment].text(doc.text);
    let is_first = comment == first_comment;
    if is_first && has_only_signs(text) {
        return Some(CommentRole::OpensHeading);
    }

    // # ----- Network -----
    let is_title = is_first && is_ruler(text);
    // An empty `#` only ends a banner that has a top line. Otherwise it separates paragraphs.
    let has_top_line = has_only_signs(doc.tokens[first_comment].text(doc.text));
    let is_bottom_line = has_only_signs(text) && (has_top_line || is_ruler(text));

    if is_title || is_bottom_line { Some(CommentRole::ClosesHeading) } else { None }
}

/// Returns the role of a `comment` that is a title or a marker.
fn title_role(doc: &TokenDocument, comment: usize) -> Option<CommentRole> {
    if is_title(doc.token_text(comment)) {
        return Some(CommentRole::Title);
    }
    match marker_kind(doc, comment) {
        Some(MarkerKind::Conventional) => Some(CommentRole::Title),
        Some(MarkerKind::Informal) => Some(CommentRole::AmbiguousMarker),
        None => is_lone_marker(doc, comment).then_some(CommentRole::LoneMarker),
    }
}

/// Checks whether a `comment` that starts with `##` goes on in the next line, in the same style.
fn is_continued(doc: &TokenDocument, comment: usize) -> bool {
    let lines = [comment, comment + 1].map(|token| doc.tokens[token].text(doc.text));
    lines.iter().all(|line| line.starts_with("## "))
}

/// Checks for a title with signs around it, such as `### Required` or `# --- AWS ---`.
fn is_title(comment: &str) -> bool {
    let comment = comment.trim_end();
    if comment.contains('\n')
        || !comment.contains(char::is_alphanumeric)
        || looks_like_code(comment)
    {
        return false;
    }

    let is_sign = |c: char| "#-=*~+/─━═—".contains(c);
    let content = strip_delimiters(comment).1.trim();
    let signs_before = content.chars().take_while(|c| is_sign(*c)).count();
    let signs_after = content.chars().rev().take_while(|c| is_sign(*c)).count();

    // Some authors start the description of each block with `##` or `# --`.
    let has_hash_signs = comment.starts_with("##")
        && words_of_title(comment)
            .is_some_and(|words| comment.starts_with("###") || starts_with_capital(&words));

    // ## Inputs that every caller has to set ##
    let is_long_and_framed = comment.starts_with("##")
        && comment.ends_with("##")
        && words_of(comment).count() > MAX_WORDS_IN_TITLE;
    has_hash_signs
        || is_long_and_framed
        || signs_before >= 3
        || (signs_before >= 2 && signs_after >= 2)
}

/// Checks for a `comment` such as `# NETWORK` or `# Optional inputs`, which may be about a section or about one `item`.
fn may_be_title(doc: &TokenDocument, comment: usize, item: usize) -> bool {
    const LAST_WORDS: [&str; 8] = [
        "inputs",
        "optional",
        "outputs",
        "parameters",
        "required",
        "settings",
        "variables",
        "vars",
    ];

    let text = doc.tokens[comment].text(doc.text);
    let Some(words) = words_of_title(text) else { return text.starts_with("###") };
    let is_in_capitals = text.contains(char::is_uppercase) && !text.contains(char::is_lowercase);
    let names_a_group =
        words.last().is_some_and(|last| LAST_WORDS.contains(&&*last.to_lowercase()));
    if text.starts_with("##") || is_in_capitals || names_a_group {
        return true;
    }

    doc.is_block(item) && starts_with_capital(&words) && names_another_topic(doc, &words, item)
}

/// Checks for a `comment` such as `# Boot settings` or `# storage`, which is a heading if its body has more like it.
pub(super) fn is_plain_title(doc: &TokenDocument, comment: usize, item: usize) -> bool {
    let text = doc.token_text(comment);
    let names_topic = |words: Vec<&str>| {
        // `# size = 2` and `# nosemgrep` are as short as a title.
        let is_prose =
            starts_with_capital(&words) || !(looks_like_code(text) || belongs_to_item(text));
        is_prose && names_another_topic(doc, &words, item)
    };
    may_be_title(doc, comment, item) || words_of_title(text).is_some_and(names_topic)
}

/// Checks for one or two `words` that the `item` doesn't have, like `# Network` above `variable "cidr"`.
fn names_another_topic(doc: &TokenDocument, words: &[&str], item: usize) -> bool {
    let header = &doc.text[doc.outline.item(item).header(doc.tokens).range()];
    words.len() <= 2 && words.iter().all(|word| !header.contains(&word.to_lowercase()))
}

/// Returns the words of a comment that is short enough for a title, and is neither a sentence nor a note.
fn words_of_title(comment: &str) -> Option<Vec<&str>> {
    const NOTES: [&str; 7] = ["DEPRECATED", "FIXME", "HACK", "NOTE", "TODO", "WARNING", "XXX"];

    let words: Vec<&str> = words_of(comment).collect();
    let is_note = NOTES.contains(&&*words.first()?.to_uppercase());
    (words.len() <= MAX_WORDS_IN_TITLE && !is_note && !is_sentence(comment)).then_some(words)
}

fn words_of(comment: &str) -> impl Iterator<Item = &str> {
    comment.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn starts_with_capital(words: &[&str]) -> bool {
    words.first().is_some_and(|first| first.starts_with(char::is_uppercase))
}

fn is_sentence(comment: &str) -> bool {
    comment.trim_end().ends_with('.')
}

/// Checks for a sentence below an empty `#`. Some authors frame the description of one block in that way.
fn is_framed_sentence(doc: &TokenDocument, comment: usize, first_comment: usize) -> bool {
    let [frame, text] = [first_comment, comment].map(|token| doc.tokens[token].text(doc.text));
    comment == first_comment + 1 && frame.trim_end() == "#" && is_sentence(text)
}
