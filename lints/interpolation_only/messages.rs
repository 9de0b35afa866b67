//! The name of `interpolation-only`, for the formatter, which keeps the values in which it is suppressed.

pub(crate) use super::NAME;
