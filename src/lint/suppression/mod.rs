//! Suppressions: comments that disable lints in a file, `# rf-lint: allow(NAME) reason`.
//!
//! They are collected when a file is read, and applied when all of its diagnostics are known, so
//! that unused ones can be reported. The span in which a suppression applies is called its cover.
//! For a comment above an item (an attribute or a block), the cover reaches from the comment to the end of
//! the item. A diagnostic is suppressed if it starts in the cover.
//!
//! `parse` parses a suppression, and `native`, `json` and `markdown` determine its cover. `apply` filters the
//! diagnostics, and `unused` reports the suppressions that have filtered none. `format` checks the comments
//! for the formatter, and `guessed` reports suppressions in the syntax of other tools. `forbidden` reports those
//! that the level forbid overrules.

mod apply;
mod cursor;
mod forbidden;
mod format;
mod guessed;
mod insert;
mod json;
mod markdown;
mod native;
mod parse;
mod removal;
mod spans;
mod target;
#[cfg(test)]
mod tests;
mod tflint;
mod unused;

pub(crate) use insert::suppress;
pub(crate) use native::comment_allows;
pub(crate) use tflint::TflintLookup;
pub(crate) use unused::UnusedSuppression;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety};
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::syntax::directives::{self, CommentDirective};
use crate::syntax::json::Document;
use crate::syntax::outline::Outline;
use crate::syntax::token::Token;
use memchr::memmem::Finder;
use parse::{AllowScope, DirectiveContent, ParsedAllow, ParsedDirective, ToSpan};
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};
use target::AllowTarget;
use tflint::LintCover;

/// The suppressions in a text.
#[derive(Clone, Default, Debug)]
pub(crate) struct Directives {
    allows: Vec<Suppression>,
    /// The diagnostics about invalid comments.
    errors: Vec<Diagnostic>,
    /// The same for the comments that address the formatter.
    format_errors: Vec<Diagnostic>,
    /// The covers of the comments for `tflint`.
    tflint_covers: Vec<LintCover>,
    /// The first occurrence of each name for each piece of covered code, for detecting duplicates.
    first_names: HashMap<NameKey, FirstName>,
}

/// An `allow(…)` or `allow-file(…)` in a text.
#[derive(Clone, Debug)]
struct Suppression {
    /// The span from `rf-lint:` to the closing parenthesis.
    span: Span,
    /// The span that it covers, if there is any.
    cover: Option<Span>,
    names: Vec<AllowedName>,
    /// The edit that removes it with its reason. The comment is removed too, if it contains nothing else.
    removal: Edit,
    /// Whether it is certain that `removal` only deletes a directive, and not a part of a sentence.
    removal_safety: Safety,
}

/// A name in an `allow`.
#[derive(Clone, Debug)]
struct AllowedName {
    span: Span,
    /// The lints that it refers to; `None` if it is invalid, which is reported separately.
    target: Option<AllowTarget>,
    /// The span of an earlier occurrence of this name that covers the same code, and makes it redundant.
    duplicate_of: Option<Span>,
}

/// The properties that a name shares with its duplicates.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct NameKey {
    name: &'static str,
    scope: AllowScope,
    /// The start is left out: the cover of a suppression above an item begins at its own comment.
    cover_end: u32,
}

/// The first name with a [`NameKey`].
#[derive(Clone, Copy, Debug)]
struct FirstName {
    span: Span,
    cover: Span,
}

/// The result of the search for the code that a suppression covers.
enum Cover {
    /// There is no code after it that it could cover.
    Nothing,
    Span(Span),
    /// The comment applies to the whole file, but is invalid because it comes after the first item starts.
    TooLate,
}

impl Directives {
    /// Collects the suppressions in the comments of a `text` in native syntax.
    ///
    /// If the text has syntax errors, the outline is incomplete and only its items can be covered.
    pub(super) fn native(
        text: &str,
        tokens: &[Token],
        outline: &Outline,
        custom_names: &[&'static str],
    ) -> Self {
        let mut directives = if may_contain_directives(text) {
            native::collect(text, tokens, outline, custom_names)
        } else {
            Self::default()
        };
        directives.errors.extend(guessed::check(text, tokens, custom_names));
        directives
    }

    /// Collects the suppressions in the `"//"` properties of a JSON `text`.
    pub(super) fn json(text: &str, document: &Document, custom_names: &[&'static str]) -> Self {
        if may_contain_directives(text) {
            json::collect(text, &document.value, custom_names)
        } else {
            Self::default()
        }
    }

    /// Checks whether there are no suppressions, valid or invalid.
    pub(crate) fn is_empty(&self) -> bool {
        self.allows.is_empty() && self.errors.is_empty() && self.format_errors.is_empty()
    }

    pub(crate) fn has_tflint_comments(&self) -> bool {
        !self.tflint_covers.is_empty()
    }

    /// Moves the suppressions into an `Arc`. Most files have none, and share one allocation.
    pub(crate) fn into_shared(self) -> Arc<Self> {
        static NONE: LazyLock<Arc<Directives>> = LazyLock::new(Arc::default);

        if self.is_empty() && self.tflint_covers.is_empty() {
            Arc::clone(&NONE)
        } else {
            Arc::new(self)
        }
    }

    /// Removes and returns the diagnostics of `unknown-directive`.
    pub(crate) fn take_faults(&mut self) -> Vec<Diagnostic> {
        let mut faults = std::mem::take(&mut self.errors);
        faults.append(&mut self.format_errors);
        faults
    }

    /// Returns the diagnostic for the first comment that the formatter ignores, although it's meant for it.
    pub(crate) fn first_format_error(&self) -> Option<&Diagnostic> {
        self.format_errors.first()
    }

    /// Adds the suppression and the errors of a directive. `find_cover` and `remove_comment` depend on
    /// the syntax around its comment, and are only called if they are needed.
    fn add(
        &mut self,
        directive: ParsedDirective,
        to_span: ToSpan<'_>,
        find_cover: impl FnOnce(AllowScope) -> Cover,
        remove_comment: impl FnOnce() -> Edit,
    ) {
        self.errors.extend(directive.errors);

        match directive.content {
            DirectiveContent::Allow(allow) => {
                let span = to_span(allow.range.clone());
                let cover = match find_cover(allow.scope) {
                    Cover::Nothing => None,
                    Cover::Span(cover) => Some(cover),
                    Cover::TooLate => {
                        self.report_too_late(span, "allow-file");
                        return;
                    }
                };

                let names = self.record_names(&allow, cover, to_span);
                let (removal, removal_safety) =
                    removal_of(directive.occurrence, to_span, remove_comment);
                self.allows.push(Suppression { span, cover, names, removal, removal_safety });
            }
            // The parser has reported the keyword, so only the place of the comment is left to check.
            DirectiveContent::MisspelledAllow(allow) => {
                if matches!(find_cover(allow.scope), Cover::TooLate) {
                    self.report_too_late(to_span(allow.range), "allow-file");
                }
            }
            // Like `allow-file`, `schema(…)` has to come before the first item.
            DirectiveContent::Schema(range) => {
                if matches!(find_cover(AllowScope::File), Cover::TooLate) {
                    self.report_too_late(to_span(range), "schema");
                }
            }
            DirectiveContent::Invalid => {}
        }
    }

    fn report_too_late(&mut self, span: Span, keyword: &'static str) {
        self.errors.push(unknown_directive::too_late(span, keyword));
    }

    /// Records the names of an `allow`, and returns them with their spans in the file.
    fn record_names(
        &mut self,
        allow: &ParsedAllow,
        cover: Option<Span>,
        to_span: ToSpan<'_>,
    ) -> Vec<AllowedName> {
        let mut names = Vec::with_capacity(allow.names.len());
        for name in &allow.names {
            let span = to_span(name.range.clone());
            let duplicate_of = match (name.target, cover) {
                (Some(target), Some(cover)) => self.record_name(target, allow.scope, span, cover),
                _ => None,
            };
            names.push(AllowedName { span, target: name.target, duplicate_of });
        }
        names
    }

    /// Records the name at `span`. Returns the span of the earlier name that it duplicates, if any.
    fn record_name(
        &mut self,
        target: AllowTarget,
        scope: AllowScope,
        span: Span,
        cover: Span,
    ) -> Option<Span> {
        let key = NameKey { name: target.name(), scope, cover_end: cover.end };
        let first = *self.first_names.entry(key).or_insert(FirstName { span, cover });

        let is_duplicate = first.span != span && first.cover.start <= cover.start;
        if is_duplicate { Some(first.span) } else { None }
    }
}

/// Returns the edit that removes a directive, and its safety. A comment that has no other part is removed whole.
fn removal_of(
    directive: CommentDirective,
    to_span: ToSpan<'_>,
    remove_comment: impl FnOnce() -> Edit,
) -> (Edit, Safety) {
    let edit = match directive.removal {
        Some(range) => Edit::delete(to_span(range)),
        None => remove_comment(),
    };
    let safety = if directive.is_in_sentence { Safety::Unsafe } else { Safety::Safe };
    (edit, safety)
}

/// Checks whether `text` contains the prefix of any directive, so that other texts can be skipped.
/// A JSON string with escapes in the prefix is not a directive.
fn may_contain_directives(text: &str) -> bool {
    static PREFIXES: LazyLock<[Finder; 3]> = LazyLock::new(|| {
        [directives::MARK, directives::FMT_NAME, directives::TFLINT_MARK].map(Finder::new)
    });

    PREFIXES.iter().any(|prefix| prefix.find(text.as_bytes()).is_some())
}
