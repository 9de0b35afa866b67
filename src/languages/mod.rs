//! HCL-based languages: the names of their files, and how these are formatted and checked.

// The released paths of the types of files.
pub use crate::source::file_types::{ALL, FileType, Form, Language, Semantics, names};
