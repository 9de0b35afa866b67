//! Formats one text with the settings of its file. [`super::format`] does that for all files of a run.

pub(super) mod canonical;
pub(super) mod check;
pub(super) mod file_formatter;
pub(super) mod skip_cause;
