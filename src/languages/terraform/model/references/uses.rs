//! Records of how a file uses other modules: through the values of calls, in addresses, and in tests.

use crate::languages::terraform::model::{Module, Place, Repetition, Symbol, SymbolKind, Usage};
use crate::span::Span;

/// A step after the address of a module call.
#[derive(Clone, Debug)]
pub(crate) enum CallSelector {
    /// `.name` or `["name"]`
    Name(Place),
    /// An element that is not known by name, as in `[0]`, `[each.key]` or a `for` expression.
    Element,
    /// `[*]` or `.*`
    Splat,
}

/// A use of the value of a module call. In `module.app[0].id`, the call is `app`, and the selectors are `[0]`
/// and `.id`.
#[derive(Clone, Debug)]
pub(crate) struct CallUse {
    /// The name of the call.
    pub(crate) call: Place,
    pub(crate) selectors: Vec<CallSelector>,
    pub(crate) usage: Usage,
    /// Whether the selected value is passed on, so that any of its attributes may be used.
    pub(crate) is_value_passed_on: bool,
    /// Whether it is written as `module.NAME`, and not reached through an iterator or a function.
    pub(crate) is_direct: bool,
    /// Whether it is in `depends_on`.
    pub(crate) is_dependency: bool,
}

impl CallUse {
    /// Creates a use that is written as `module.NAME` with these selectors.
    pub(crate) fn direct(call: Place, selectors: Vec<CallSelector>, usage: Usage) -> Self {
        Self {
            call,
            selectors,
            usage,
            is_value_passed_on: true,
            is_direct: true,
            is_dependency: false,
        }
    }

    /// Returns the selector of the output, which is `id` in both `module.a.id` and `module.a["x"].id`. If the
    /// call in `module` has several instances, the key of an instance comes first.
    pub(crate) fn output(&self, module: &Module) -> Option<&CallSelector> {
        let repetition = module
            .find_by_names(SymbolKind::Module, &[&self.call.name])
            .and_then(|call| call.repetition);
        let mut selectors = self.selectors.iter();

        // On anything but a list, a splat selects the value itself.
        let is_not_splat = |selector: &&CallSelector| !matches!(selector, CallSelector::Splat);
        match repetition {
            // The instances are a list, so the first step selects from them even if it is a splat.
            Some(Repetition::Count) => selectors.skip(1).find(is_not_splat),
            Some(Repetition::ForEach) => selectors.filter(is_not_splat).nth(1),
            None => selectors.find(is_not_splat),
        }
    }
}

/// An occurrence of the name of a symbol that is not a reference in this module, such as `aws_vpc.main` in
/// the address `module.network.aws_vpc.main`, or a variable that a test sets.
#[derive(Debug)]
pub(crate) struct SymbolMention {
    /// In a `run` block of a test, the source of the module that the block runs.
    pub(crate) source: Option<Box<str>>,
    /// The module calls that lead to the symbol.
    pub(crate) calls: Vec<Box<str>>,
    pub(crate) symbol: Symbol,
    /// The span of the name of the symbol.
    pub(crate) name: Span,
}

impl SymbolMention {
    /// Creates a mention of a symbol in the module that `calls` lead to.
    pub(super) fn new(calls: Vec<Box<str>>, symbol: Symbol, name: Span) -> Self {
        Self { source: None, calls, symbol, name }
    }
}

/// A `run` block of a test that has a module of its own.
#[derive(Debug)]
pub(crate) struct RunWithModule {
    pub(super) label: Box<str>,
    /// The `source` in its `module` block. It is empty if that is not a literal.
    pub(crate) source: Box<str>,
}
