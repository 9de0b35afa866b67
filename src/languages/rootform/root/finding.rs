//! The errors of a file whose advice depends on its source root.
//!
//! The check of the file doesn't report them. Its index keeps them, and `analyzer/findings.rs` makes one diagnostic of
//! each.

use super::Key;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::RootQuestion;
use crate::languages::rootform::evidence::type_kind;
use crate::languages::rootform::model::{Emission, File, Match};
use crate::providers::DefinitionKind;
use crate::span::{Areas, Span};
use foldhash::HashMap;
use std::sync::Arc;

/// An error with an open question.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub(crate) question: Arc<RootQuestion>,
    /// What the file alone can say about it.
    pub(crate) draft: Diagnostic,
    /// The type that a path at its location starts at, if it's in a `where` or in the `via` of a link.
    pub(crate) source_type: Option<(DefinitionKind, Box<str>)>,
    /// The `to` of the link around it.
    pub(crate) target: Option<Key>,
}

impl Finding {
    /// Removes the [drafts](Diagnostic::pending) from the `diagnostics` of a `file`, and returns them as findings.
    pub(crate) fn take_all(diagnostics: &mut Vec<Diagnostic>, file: &File<'_>) -> Vec<Self> {
        let drafts: Vec<_> = diagnostics.extract_if(.., |it| it.is_pending()).collect();
        if drafts.is_empty() {
            return Vec::new();
        }

        let (matches, links) = (Enclosing::matches(file), Enclosing::links(file));
        let finding = |mut draft: Diagnostic| {
            Some(Self {
                question: draft.take_question()?,
                source_type: matches.around(draft.span).and_then(matched_type),
                target: links.around(draft.span).and_then(target_of),
                draft,
            })
        };
        drafts.into_iter().filter_map(finding).collect()
    }
}

fn matched_type(matching: &Match<'_>) -> Option<(DefinitionKind, Box<str>)> {
    let kind = type_kind(matching.kind.as_ref().map(|kind| &*kind.value.value))?;
    Some((kind, Box::from(&*matching.of_type.as_ref()?.value.value)))
}

fn target_of(link: &Emission<'_>) -> Option<Key> {
    Key::of_reference(&link.to.as_ref()?.value)
}

/// Parts of the model, by the spans in which they apply.
struct Enclosing<'m, T> {
    areas: Areas,
    by_span: HashMap<Span, &'m T>,
}

impl<'m, T> Enclosing<'m, T> {
    fn new(by_span: HashMap<Span, &'m T>) -> Self {
        Self { areas: Areas::of(by_span.keys().copied().collect()), by_span }
    }

    fn around(&self, span: Span) -> Option<&'m T> {
        Some(self.by_span[&self.areas.around(span)?])
    }
}

impl<'m, 't> Enclosing<'m, Match<'t>> {
    /// Returns the `match` blocks, each for its own `where`. That of a rule also applies in the `via` of its links.
    fn matches(file: &'m File<'t>) -> Self {
        let mut by_span = HashMap::default();
        for rule in &file.rules {
            let members = rule.composition.iter().flat_map(|composition| &composition.members);
            for matching in rule.matching.iter().chain(members.flat_map(|it| &it.matching)) {
                by_span.extend(matching.predicate.as_ref().map(|field| (field.span, matching)));
            }

            if let Some(matching) = &rule.matching {
                let paths = rule.emissions.iter().flat_map(|link| &link.via);
                by_span.extend(paths.map(|via| (via.span, matching)));
            }
        }
        Self::new(by_span)
    }
}

impl<'m, 't> Enclosing<'m, Emission<'t>> {
    fn links(file: &'m File<'t>) -> Self {
        let links = file.rules.iter().flat_map(|rule| &rule.emissions);
        Self::new(links.map(|link| (link.span, link)).collect())
    }
}
