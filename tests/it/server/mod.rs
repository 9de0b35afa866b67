//! Tests of the language server.

pub(crate) mod client;
mod completion;
mod declarations;
mod definition;
mod diagnostics;
mod fixes;
mod half_written;
mod navigation;
mod neovim;
mod properties;
mod protocol;
mod providers;
pub(crate) mod rename;
mod rootform;
mod structure;
mod types;
mod values;
mod workspace;
