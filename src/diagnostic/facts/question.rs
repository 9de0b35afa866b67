//! What the advice for an error in a Rootform file depends on outside of that file.

use crate::diagnostic::Diagnostic;
use std::sync::Arc;

use crate::span::Span;

/// A question that only the source root can answer.
#[derive(PartialEq, Eq, Debug)]
pub(crate) enum RootQuestion {
    /// What does the schema of the matched type say about a path?
    Path(PathQuestion),
    /// Is the word in `type = aws_subnet` a type of one of the dialect's providers?
    BareType(String),
    /// Is this attribute in the identity of the link's target, so that `by` can compare it?
    ComparedAttribute(String),
    /// Which dialect defines the symbol in a reference like `rule.subnet`?
    MissingOwner { kind: &'static str, name: String },
    /// Which rules match the resource type in `rules = ["aws_subnet"]`?
    TypeAsRule(String),
    /// Which rule of the dialect matches the resource type in `to = aws_subnet`?
    TypeAsTarget { type_name: String, value: Span, is_json: bool },
}

/// A question about a path that Rootform rejects. Its steps don't include `source`.
#[derive(PartialEq, Eq, Debug)]
pub(crate) enum PathQuestion {
    /// Does the type have the path in `via = vcn_id`?
    MissingRoot {
        steps: String,
        /// Whether a path in its place can also start with `provider`.
        may_read_provider: bool,
        /// Whether it may be meant as the `kind` or `type` of its `match` block.
        is_match_attribute: bool,
    },
    /// Is the last step of `source.display-name` a misspelled attribute, and not the key of a map?
    HyphenatedStep { parent: String, name: String },
    /// Is the last word in `source.mode == active` an attribute, and not a string?
    BareWord(String),
    /// Is the value in `where = source.public` a boolean?
    AsCondition { steps: String },
    /// Are the quotes in `"${source.size}"` meant to convert a number or a boolean?
    InTemplate { steps: String },
}

impl From<PathQuestion> for RootQuestion {
    fn from(question: PathQuestion) -> Self {
        Self::Path(question)
    }
}

impl Diagnostic {
    /// Makes it a draft, which isn't reported before the source root has had a chance to answer the `question`.
    #[must_use]
    pub(crate) fn pending(mut self, question: impl Into<RootQuestion>) -> Self {
        self.set_pending(question);
        self
    }

    /// Like [`Self::pending`], for a diagnostic that was reported before.
    pub(crate) fn set_pending(&mut self, question: impl Into<RootQuestion>) {
        self.facts.question = Some(Arc::new(question.into()));
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.facts.question.is_some()
    }

    pub(crate) fn take_question(&mut self) -> Option<Arc<RootQuestion>> {
        self.facts.question.take()
    }
}
