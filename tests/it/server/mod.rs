//! Tests of the language server.

mod byte_order_marks;
mod checked_names;
pub(crate) mod client;
mod completion;
mod declarations;
mod definition;
mod diagnostics;
mod file_operations;
mod fixes;
mod half_written;
mod includes;
mod navigation;
mod neovim;
mod properties;
mod protocol;
mod providers;
pub(crate) mod rename;
mod rootform;
mod structure;
mod types;
mod typing;
mod values;
mod workspace;
