//! Finds the *heading* among the comments that touch a top-level block: the header of the file, or the banner of a
//! section. A heading stays where it is when the block moves.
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
use crate::syntax::comments::{FILE_HEADER_WORDS, has_only_signs, is_ruler};
use crate::syntax::directives::{applies_to_file, applies_to_next_item, has_other_directive};
use crate::syntax::token::TokenKind;
use std::ops::Range;

/// The comments that touch a block, but are about its file or its section.
#[derive(Clone, Copy)]
pub(super) enum BlockHeading {
    /// The lines from this token on belong to the block.
    EndsBefore(usize),
    /// The block cannot move without the heading: they share a line, or a directive for the block is in the heading.
    Inseparable,
}

/// The part that a comment above a block plays.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CommentRole {
    /// A part of the heading that also takes in the text below it: `# Copyright 2024 Acme`.
    OpensHeading,
    /// A part of the heading that leaves the text below it to the block: `# rf-lint: allow-file(style)`.
    ClosesHeading,
    /// `# trivy:ignore:AVD-AWS-0092`
    BlockDirective,
    /// `# tflint-ignore-file: a # rf-lint: allow(b)`
    MixedDirectives,
    Text,
}

/// Returns the heading among the tokens `above` a `block`, if there is one.
pub(super) fn find_heading(
    doc: &TokenDocument,
    above: Range<usize>,
    block: usize,
) -> Option<BlockHeading> {
    let first_comment = doc.comments(above.clone()).next()?;

    let mut last_comment = None;
    let mut is_open = false;
    let mut follows_directive = false;
    for comment in doc.comments(above) {
        let role = directive_role(doc.tokens[comment].text(doc.text))
            .or_else(|| file_header_role(doc, comment, block))
            .or_else(|| banner_role(doc, comment, first_comment))
            .unwrap_or(CommentRole::Text);

        match role {
            CommentRole::MixedDirectives => return Some(BlockHeading::Inseparable),
            CommentRole::OpensHeading | CommentRole::ClosesHeading if follows_directive => {
                return Some(BlockHeading::Inseparable);
            }
            CommentRole::OpensHeading | CommentRole::ClosesHeading => {
                last_comment = Some(comment);
                is_open = role == CommentRole::OpensHeading;
            }
            CommentRole::BlockDirective => {
                follows_directive = true;
                is_open = false;
            }
            CommentRole::Text if is_open => last_comment = Some(comment),
            CommentRole::Text => {}
        }
    }

    let end = line_end(doc, last_comment?);
    let ends_line = doc.tokens[end - 1].kind.ends_line();
    Some(if ends_line { BlockHeading::EndsBefore(end) } else { BlockHeading::Inseparable })
}

/// Returns the role of a comment that has a directive for `rf` or for another tool.
fn directive_role(comment: &str) -> Option<CommentRole> {
    let is_suppression = applies_to_next_item(comment);
    if applies_to_file(comment) {
        let role =
            if is_suppression { CommentRole::MixedDirectives } else { CommentRole::ClosesHeading };
        return Some(role);
    }
    if is_suppression || has_other_directive(comment) {
        return Some(CommentRole::BlockDirective);
    }
    None
}

/// Returns the role of a `comment` that is a licence, or the `/** … */` that terraform-docs reads.
fn file_header_role(doc: &TokenDocument, comment: usize, block: usize) -> Option<CommentRole> {
    let is_first_item = block == 0;
    if !is_first_item {
        return None;
    }

    let text = doc.tokens[comment].text(doc.text).to_lowercase();
    let names = doc.text[doc.outline.item(block).header(doc.tokens).range()].to_lowercase();

    // `# The license key.` is about a variable. In a header, no other word follows: `# MIT License`, `# License: MIT`.
    let text_of_header = text.replace("license ", "").replace("licence ", "");
    let is_about_file =
        FILE_HEADER_WORDS.iter().any(|word| text_of_header.contains(word) && !names.contains(word));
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
