//! The parts of `constant-conditional` that the engine needs. The formatter keeps the values in which it is suppressed.

pub(crate) use super::NAME;
