//! A module for each command. It calls [`crate::project`] and prints the result. `rf check` is a part of [`lint`].

pub(super) mod environments;
pub(super) mod eval;
pub(super) mod explain;
pub(super) mod fmt;
mod format_command;
mod formatted_files;
pub(super) mod graph;
pub(super) mod init;
pub(super) mod lint;
pub(super) mod lints;
pub(super) mod lsp;
pub(super) mod migrate;
pub(super) mod packaging;
pub(super) mod providers;
mod save_schemas;
pub(super) mod schema;
pub(super) mod upgrade;
