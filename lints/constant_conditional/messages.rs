//! The name of `constant-conditional`, for the formatter, which keeps the values in which it is suppressed.

pub(crate) use super::NAME;
