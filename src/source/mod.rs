//! One file: its path and its type, reading it ([`Source`]), positions in its text ([`text`]), and replacing it
//! atomically ([`atomic_write`]).

mod access;
pub(crate) mod atomic_write;
mod boundary;
mod decode;
pub(crate) mod diff;
mod documents;
pub(crate) mod file_types;
mod locked_file;
pub(crate) mod path;
pub(crate) mod raw_bytes;
mod read;
mod read_error;
mod signals;
pub(crate) mod spelling;
pub(crate) mod temp_file;
pub(crate) mod text;
pub(crate) mod tool_directories;

pub(crate) use boundary::{is_linked_worktree, is_outside, is_repository_root, repository_of};
pub(crate) use documents::Documents;
pub(crate) use path::{absolute, is_url};
pub(crate) use read::{DEFAULT_MAX_SIZE, MAX_FILE_SIZE, Source, check_size};
pub(crate) use read_error::describe_io_error;
pub(crate) use read_error::{ContentFault, ReadError, ReadErrorKind};
