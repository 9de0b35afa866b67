//! The cached results of checking one file. [`super::check`] decides when they are computed.

pub(super) mod checked_file;
mod single_file;
