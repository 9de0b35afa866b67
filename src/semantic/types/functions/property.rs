//! The properties that a table can give a function.

/// A fact about a function that its parameters and its result type do not express.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FunctionProperty {
    /// Constant arguments give a constant, in all but unusual cases.
    Evaluated,
    /// It cannot fail if its arguments have the right types.
    Total,
    /// It can return one of its arguments unchanged.
    Passing,
    /// The result has elements of its arguments, unchanged.
    Collecting,
    /// The result comes from the elements of its first argument, or is the default in its third.
    Selecting,
    /// Each call has a different result.
    Impure,
    /// The result is never `null`.
    NotNull,
    /// The result is a whole document, which is taken not to be an empty string.
    NotEmpty,
    /// A secret argument does not certainly make the result secret.
    NotSecret,
    /// A secret element does not make the whole result secret.
    Shallow,
    /// Only the first argument is certainly used.
    Lazy,
    /// It reads each element, so an element that is unknown until the apply makes the result unknown.
    Deep,
    /// It tests each argument on its own.
    Independent,
    /// It reads the file in its first argument. A standard function fails without that file.
    Reading,
}

impl FunctionProperty {
    /// Returns the property with this name in a table.
    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "evaluated" => Self::Evaluated,
            "total" => Self::Total,
            "passing" => Self::Passing,
            "collecting" => Self::Collecting,
            "selecting" => Self::Selecting,
            "impure" => Self::Impure,
            "not-null" => Self::NotNull,
            "not-empty" => Self::NotEmpty,
            "not-secret" => Self::NotSecret,
            "shallow" => Self::Shallow,
            "lazy" => Self::Lazy,
            "deep" => Self::Deep,
            "independent" => Self::Independent,
            "reading" => Self::Reading,
            _ => return None,
        })
    }
}
