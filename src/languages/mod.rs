//! HCL-based languages: the names of their files, and how these are formatted and checked.

pub(crate) mod bake;
pub(crate) mod interface;
pub(crate) mod lint_files;
pub(crate) mod nomad;
pub(crate) mod packer;
pub(crate) mod rootform;
pub(crate) mod table_checker;
pub(crate) mod terraform;
pub(crate) mod terragrunt;

pub use crate::source::file_types::FileType;
