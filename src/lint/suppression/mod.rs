//! Suppressions: comments that disable lints in a file, `# rf-lint: allow(NAME) reason`.
//!
//! They are collected when a file is read, and applied when all of its diagnostics are known, so
//! that unused ones can be reported. `parse` parses a suppression, `native` and `json` determine
//! what it covers and how it is removed, and `format` checks comments for the formatter.

mod cursor;
mod format;
mod insert;
mod json;
mod native;
mod parse;
mod spans;
#[cfg(test)]
mod tests;
mod tflint;

pub use insert::suppress;
pub(crate) use insert::suppress_any;
pub(crate) use tflint::TflintComments;

use super::Declaration;
use crate::diagnostic::Diagnostic;
use crate::edit::Edit;
use crate::fmt::skip::MARK;
use crate::messages::unknown_directive;
use crate::messages::unused_allow::{self, Reason};
use crate::span::Span;
use crate::syntax::json::Document;
use crate::syntax::outline::Outline;
use crate::syntax::token::Token;
use memchr::memmem::Finder;
use parse::{Target, ToSpan, Words};
use spans::{Around, Inside};
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

/// The suppressions in a text.
#[derive(Clone, Default, Debug)]
pub struct Directives {
    allows: Vec<Allow>,
    faults: Vec<Diagnostic>,
    /// The spans that comments for other linters cover, with the names of the lints.
    foreign: Vec<(&'static str, Span)>,
    /// The first suppression of each name, with its cover. The key is the end of the cover, whether
    /// it is an `allow-file`, and the name.
    said: HashMap<(u32, bool, &'static str), (Span, Span)>,
}

/// An `allow` in a text.
#[derive(Clone, Debug)]
struct Allow {
    /// The span from `rf-lint:` to the closing parenthesis.
    span: Span,
    /// The span that it covers, if there is any.
    cover: Option<Span>,
    names: Vec<Name>,
    /// The edit that removes the whole comment.
    removal: Edit,
}

/// A name in an `allow`.
#[derive(Clone, Debug)]
struct Name {
    span: Span,
    /// The lints that it refers to; `None` if it is invalid, which is reported separately.
    target: Option<Target>,
    /// An earlier suppression that covers the same code and has the same name, which makes this one
    /// redundant.
    first: Option<Span>,
}

impl Directives {
    /// Collects the suppressions in the comments of a `text` in native syntax.
    ///
    /// If the text has syntax errors, the outline is incomplete and only its items can be covered.
    pub fn native(text: &str, tokens: &[Token], outline: &Outline) -> Self {
        Self::native_with(text, tokens, outline, &[])
    }

    /// Like [`Self::native`], where custom lints with these names exist.
    pub(super) fn native_with(
        text: &str,
        tokens: &[Token],
        outline: &Outline,
        custom: &[&'static str],
    ) -> Self {
        if may_hold_some(text) {
            native::collect(text, tokens, outline, custom)
        } else {
            Self::default()
        }
    }

    /// Collects the suppressions in the `"//"` properties of a JSON `text`.
    pub fn json(text: &str, document: &Document) -> Self {
        Self::json_with(text, document, &[])
    }

    /// Like [`Self::json`], where custom lints with these names exist.
    pub(super) fn json_with(text: &str, document: &Document, custom: &[&'static str]) -> Self {
        if may_hold_some(text) {
            json::collect(text, &document.value, custom)
        } else {
            Self::default()
        }
    }

    /// Checks whether there are no suppressions, valid or invalid.
    pub fn is_empty(&self) -> bool {
        self.allows.is_empty() && self.faults.is_empty()
    }

    /// Prepares them to be kept. Most files have none, and share one value.
    pub(crate) fn shared(self) -> Arc<Self> {
        static NONE: LazyLock<Arc<Directives>> = LazyLock::new(Arc::default);
        if self.is_empty() && self.foreign.is_empty() { Arc::clone(&NONE) } else { Arc::new(self) }
    }

    /// Removes and returns the diagnostics of `unknown-directive`.
    pub fn take_faults(&mut self) -> Vec<Diagnostic> {
        std::mem::take(&mut self.faults)
    }

    /// Returns the `diagnostics` that are not suppressed, and a diagnostic of `unused-allow` for
    /// each suppression with unused names.
    ///
    /// `ran` returns whether the lint with a name was run on the text. Names of other lints are not reported as
    /// unused, and neither are any in a text with syntax errors.
    pub(crate) fn suppress(
        &self,
        diagnostics: Vec<Diagnostic>,
        ran: impl Fn(&str) -> bool,
    ) -> (Vec<Diagnostic>, Vec<Diagnostic>) {
        let (mut kept, unused) = self.apply_allows(diagnostics, ran);
        if !self.foreign.is_empty() {
            let covers = tflint::Covers::of(self);
            kept.retain(|found| !covers.suppress(found));
        }
        (kept, unused)
    }

    fn apply_allows(
        &self,
        diagnostics: Vec<Diagnostic>,
        ran: impl Fn(&str) -> bool,
    ) -> (Vec<Diagnostic>, Vec<Diagnostic>) {
        if self.allows.is_empty() {
            return (diagnostics, Vec::new());
        }
        let unread = diagnostics
            .iter()
            .any(|f| Declaration::named(f.lint).is_some_and(|lint| lint.fixed_level));
        let mut used: Vec<Vec<bool>> =
            self.allows.iter().map(|allow| vec![false; allow.names.len()]).collect();
        let kept = self.silence(diagnostics, &mut used);
        if unread {
            return (kept, Vec::new());
        }
        // A suppression can also apply to `unused-allow`, even to its own diagnostic. Those that do
        // are checked after all others and from last to first, because a suppression comes before
        // the ones that it covers.
        let late = |target: Target| target.covers(unused_allow::NAME);
        let allows = self.allows.iter().zip(&used);
        let early = allows.filter_map(|(allow, used)| allow.unused(used, &ran, |t| !late(t)));
        let early = early.collect();
        let mut unused = self.silence(early, &mut used);
        let around = Around::of(self.covers(late));
        // A cover never begins or ends within a suppression, so its span can represent all names
        // in it.
        let mut found = Inside::among(self.allows.iter().map(|allow| allow.span.start));
        for (at, (allow, used)) in self.allows.iter().zip(&mut used).enumerate().rev() {
            if allow.cover.is_some_and(|cover| found.any_in(cover)) {
                allow.mark(late, used);
            }
            if let Some(diagnostic) = allow.unused(used, &ran, late) {
                found.insert(allow.span);
                if !around.any(allow.span, Some(at)) {
                    unused.push(diagnostic);
                }
            }
        }
        (kept, unused)
    }

    /// Returns the `diagnostics` that are not suppressed, and marks the names that suppress one in
    /// `used`.
    fn silence(&self, mut diagnostics: Vec<Diagnostic>, used: &mut [Vec<bool>]) -> Vec<Diagnostic> {
        let mut places: HashMap<&'static str, Vec<Span>> = HashMap::new();
        for diagnostic in &diagnostics {
            places.entry(diagnostic.lint).or_default().push(diagnostic.span);
        }
        let mut silencing = HashMap::new();
        for (name, spans) in places {
            let named = |target: Target| target.covers(name);
            let found = Inside::of(&spans);
            for (allow, used) in self.allows.iter().zip(&mut *used) {
                if allow.cover.is_some_and(|cover| found.any_in(cover)) {
                    allow.mark(named, used);
                }
            }
            silencing.insert(name, Around::of(self.covers(named)));
        }
        diagnostics.retain(|diagnostic| {
            let around = silencing.get(diagnostic.lint);
            around.is_none_or(|around| !around.any(diagnostic.span, None))
        });
        diagnostics
    }

    /// Returns the covers of the suppressions with a target that `named` accepts, with their
    /// indices.
    fn covers(&self, named: impl Fn(Target) -> bool) -> impl Iterator<Item = (Span, usize)> {
        self.allows.iter().enumerate().filter_map(move |(at, allow)| {
            let targets = &mut allow.names.iter().filter_map(|name| name.target);
            targets.any(&named).then_some((allow.cover?, at))
        })
    }

    /// Adds a parsed suppression. `place` converts ranges in the comment to spans in the text.
    fn add(
        &mut self,
        words: Words,
        place: ToSpan<'_>,
        cover: impl FnOnce(bool) -> Cover,
        removal: impl FnOnce() -> Edit,
    ) {
        self.faults.extend(words.faults);
        if let Some(range) = words.schema {
            if matches!(cover(true), Cover::TooLate) {
                self.faults.push(unknown_directive::too_late(place(range), "schema"));
            }
            return;
        }
        let Some(allow) = words.allow else { return };
        let span = place(allow.range);
        let cover = match cover(allow.file) {
            Cover::Nothing => None,
            Cover::Span(span) => Some(span),
            Cover::TooLate => {
                self.faults.push(unknown_directive::too_late(span, "allow-file"));
                return;
            }
        };
        if !allow.valid {
            return;
        }
        let names = allow.names.into_iter().map(|name| {
            let span = place(name.range);
            let target = name.target;
            let first = cover.zip(target).and_then(|(cover, target)| {
                // The cover of a suppression above an item begins at the comment and ends with the
                // item.
                let said = self.said.entry((cover.end, allow.file, target.name()));
                let (first, all) = *said.or_insert((span, cover));
                (first != span && all.start <= cover.start).then_some(first)
            });
            Name { span, target, first }
        });
        let names = names.collect();
        self.allows.push(Allow { span, cover, names, removal: removal() });
    }
}

/// The code that a suppression covers.
enum Cover {
    /// There is no code after it that it could cover.
    Nothing,
    Span(Span),
    /// It is an `allow-file`, but not before the first item.
    TooLate,
}

/// Fast check for texts without suppressions. A JSON string with escapes in the prefix is not a
/// suppression.
fn may_hold_some(text: &str) -> bool {
    static MARKS: LazyLock<[Finder; 3]> =
        LazyLock::new(|| [parse::MARK, MARK, tflint::MARK].map(Finder::new));
    MARKS.iter().any(|mark| mark.find(text.as_bytes()).is_some())
}

impl Allow {
    /// Marks the names with a target that `named` accepts as used, except for redundant ones.
    fn mark(&self, named: impl Fn(Target) -> bool, used: &mut [bool]) {
        for (name, used) in self.names.iter().zip(used) {
            *used |= name.first.is_none() && name.target.is_some_and(&named);
        }
    }

    /// Returns a diagnostic if there are unused names among those with a target that `looked_at`
    /// accepts.
    fn unused(
        &self,
        used: &[bool],
        ran: impl Fn(&str) -> bool,
        looked_at: impl Fn(Target) -> bool,
    ) -> Option<Diagnostic> {
        let in_vain = |name: &Name, used: bool| {
            let target = name.target.filter(|target| !used && looked_at(*target));
            target.is_some_and(|target| target.lints().all(&ran))
        };
        let names = self.names.iter().zip(used);
        let vain: Vec<bool> = names.map(|(name, used)| in_vain(name, *used)).collect();
        vain.contains(&true).then(|| self.in_vain(&vain))
    }

    /// Returns the diagnostic about the unused names, of which there is at least one.
    fn in_vain(&self, vain: &[bool]) -> Diagnostic {
        let names: Vec<&Name> =
            self.names.iter().zip(vain).filter(|(_, vain)| **vain).map(|(name, _)| name).collect();
        let firsts: Option<Vec<Span>> = names.iter().map(|name| name.first).collect();
        let reason = match firsts {
            Some(mut firsts) => {
                firsts.dedup();
                Reason::Allowed(firsts)
            }
            None if self.cover.is_some() => Reason::NoDiagnostic,
            None => Reason::NoItem,
        };
        if names.len() == self.names.len() {
            return unused_allow::comment(self.span, self.removal.clone(), reason);
        }
        let targets = names.iter().filter_map(|name| name.target);
        let targets: Vec<&str> = targets.map(Target::name).collect();
        unused_allow::names(names[0].span, &targets, self.without(vain), reason)
    }

    /// Returns the edits that remove the unused names and their commas. At least one name is kept.
    fn without(&self, vain: &[bool]) -> Vec<Edit> {
        let kept = vain.iter().position(|vain| !vain).unwrap_or(0);
        let mut edits = Vec::new();
        for (at, _) in vain.iter().enumerate().filter(|(_, vain)| **vain) {
            let span = self.names[at].span;
            edits.push(Edit::delete(if at < kept {
                Span { start: span.start, end: self.names[at + 1].span.start }
            } else {
                Span { start: self.names[at - 1].span.end, end: span.end }
            }));
        }
        edits
    }
}
