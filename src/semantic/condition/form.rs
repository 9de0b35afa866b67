//! HCL expression forms that Rootform does not support. [`crate::languages::rootform::typing`] reports them.

use crate::syntax::template::WrapperFault;

/// Unsupported form of an expression.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum UnsupportedForm {
    /// `+`, `-`, `*`, `/` or `%` between two operands.
    Arithmetic,
    /// `-x`
    Minus,
    /// `a ? b : c`
    Conditional,
    /// Quoted template or heredoc with interpolations or directives.
    Template,
    /// `[a, b]`
    Tuple,
    /// `{ a = b }`
    Object,
    /// `[for …]` or `{for …}`
    For,
    /// `x[*]` or `x.*`
    Splat,
    /// `x["key"]`
    StringIndex,
    /// `x[y]`
    ComputedIndex,
    /// Invalid index, such as `x[-1]` or `x[1.5]`, with a description of the index.
    NoIndex(&'static str),
    /// `(x).y` or `f().y`: steps after an expression that is not a name.
    RelativeTraversal,
    /// `null`
    Null,
    /// Number that is not an integer.
    Fraction,
    /// Integer that does not fit in 64 bits.
    OutOfRange,
    /// Too many nested brackets.
    TooDeep,
    /// Source that exceeds the maximum length and was not parsed.
    TooLong,
    /// JSON string that does not consist of one `${…}`.
    NotWrapped(WrapperFault),
    /// JSON string with a syntax error, or source that hcl-edit does not support.
    Malformed,
}

impl UnsupportedForm {
    /// Checks whether this is a traversal with one unsupported part.
    pub(crate) const fn is_in_path(self) -> bool {
        matches!(
            self,
            Self::For
                | Self::Splat
                | Self::StringIndex
                | Self::ComputedIndex
                | Self::NoIndex(_)
                | Self::RelativeTraversal
        )
    }
}
