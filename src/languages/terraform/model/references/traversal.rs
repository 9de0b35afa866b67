//! The parts of a traversal. `module.app[0].id` has the root `module`, and the steps `.app`, `[0]` and `.id`.

use super::CallSelector;
use crate::languages::terraform::model::Place;
use crate::span::Span;

/// A name in an expression, without quotes.
#[derive(Clone, Copy)]
pub(super) struct NameRef<'a> {
    pub(super) text: &'a str,
    pub(super) span: Span,
}

impl NameRef<'_> {
    pub(super) fn place(self) -> Place {
        Place { name: self.text.into(), span: self.span }
    }
}

/// A step of a traversal.
#[derive(Clone, Copy)]
pub(super) enum TraversalStep<'a> {
    /// `.name`
    Attribute(NameRef<'a>),
    /// `["name"]`
    Key(NameRef<'a>),
    /// Any other index.
    Index,
    /// `[*]` or `.*`
    Splat,
}

impl<'a> TraversalStep<'a> {
    pub(super) fn attribute(self) -> Option<NameRef<'a>> {
        if let Self::Attribute(name) = self { Some(name) } else { None }
    }

    pub(super) fn selector(self) -> CallSelector {
        match self {
            Self::Attribute(name) | Self::Key(name) => CallSelector::Name(name.place()),
            Self::Index => CallSelector::Element,
            Self::Splat => CallSelector::Splat,
        }
    }
}

/// Checks whether the first name of a traversal is built in, like `path`, and so is not the type of a
/// resource. Some of these names, such as `run`, only exist in tests.
pub(super) fn is_built_in_root(root: &str) -> bool {
    matches!(
        root,
        "action"
            | "check"
            | "count"
            | "each"
            | "key_provider"
            | "list"
            | "method"
            | "output"
            | "path"
            | "run"
            | "self"
            | "state_store"
            | "symbols"
            | "template"
            | "terraform"
            | "tofu"
    )
}
