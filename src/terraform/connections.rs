//! What a file says about other modules: how it calls them and which of their names it uses. Also
//! what lints need beyond the public [`FileIndex`].

use super::file_index::{FileIndex, Place, Symbol, Usage};
use crate::span::Span;

/// Everything that is kept of a file.
#[derive(Default, Debug)]
pub(crate) struct Index {
    pub(crate) names: FileIndex,
    pub(crate) connections: Connections,
}

/// The connections of a file to other modules.
#[derive(Default, Debug)]
pub(crate) struct Connections {
    /// The names of the module calls that have several instances.
    pub(crate) repeated: Vec<(Box<str>, Repetition)>,
    /// The uses of the values of module calls.
    pub(crate) uses: Vec<CallUse>,
    /// The names in addresses and tests that [`FileIndex::references`] does not contain.
    pub(crate) mentions: Vec<Mention>,
    /// The spans of the addresses in `moved` blocks.
    pub(crate) moved: Vec<Span>,
    /// The spans of the addresses in `removed` blocks.
    pub(crate) removed: Vec<Span>,
    /// The `run` blocks with a module of their own: the label and the source.
    pub(crate) runs: Vec<(Box<str>, Box<str>)>,
    /// The spans of the values whose references are unknown, because hcl-edit rejects them.
    pub(crate) unread: Vec<Span>,
    /// The headers of the `terraform` blocks.
    pub(crate) settings: Vec<Span>,
    /// The literal values of `required_version`.
    pub(crate) required_versions: Vec<Place>,
    /// The names of the required providers without a `source`.
    pub(crate) without_source: Vec<Place>,
    /// The literal versions of module calls, each after the name of the call.
    pub(crate) versions: Vec<(Box<str>, Place)>,
    /// The labels of the `check` blocks.
    pub(crate) checks: Vec<Place>,
}

/// The argument that gives a module call several instances.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Repetition {
    Count,
    ForEach,
}

/// A step after the address of a module call.
#[derive(Clone, Debug)]
pub(crate) enum Selector {
    /// `.name` or `["name"]`
    Name(Place),
    /// An element that is not known by name.
    Element,
    /// `[*]` or `.*`
    Splat,
}

/// A use of the value of a module call.
#[derive(Clone, Debug)]
pub(crate) struct CallUse {
    /// The name of the call.
    pub(crate) call: Place,
    pub(crate) selectors: Vec<Selector>,
    pub(crate) usage: Usage,
    /// Whether the selected value is passed on, so that any of its attributes may be used.
    pub(crate) escapes: bool,
    /// Whether it is written as `module.NAME`, and not reached through an iterator or a function.
    pub(crate) is_direct: bool,
    /// Whether it is in `depends_on`.
    pub(crate) is_dependency: bool,
}

impl CallUse {
    /// Returns the selector of the output, which follows the key of the instance.
    pub(crate) fn output(&self, repetition: Option<Repetition>) -> Option<&Selector> {
        let is_key = |at: usize| at == 0 && repetition == Some(Repetition::Count);
        // On anything but a list, a splat selects the value itself.
        let mut selectors = (self.selectors.iter().enumerate())
            .filter(|(at, selector)| is_key(*at) || !matches!(selector, Selector::Splat));
        selectors.nth(repetition.is_some().into()).map(|(_, selector)| selector)
    }
}

/// A name of a symbol that can belong to another module.
#[derive(Debug)]
pub(crate) struct Mention {
    /// The source of the module of the `run` block around it.
    pub(crate) source: Option<Box<str>>,
    /// The module calls that lead to the symbol.
    pub(crate) calls: Vec<Box<str>>,
    pub(crate) symbol: Symbol,
    pub(crate) name: Span,
}
