//! Reading files ([`Source`]), positions in their text ([`text`]), and replacing them atomically
//! ([`atomic_write`]) with temporary files (`temp_file`) that are removed on signals
//! (`signals`).

mod access;
pub mod atomic_write;
mod boundary;
mod decode;
mod documents;
mod locked_file;
pub(crate) mod raw_bytes;
mod read;
mod read_error;
mod signals;
pub(crate) mod spelling;
pub(crate) mod temp_file;
pub mod text;

pub use crate::path::{absolute, is_url};
pub(crate) use boundary::{is_outside, repository_of};
pub use documents::Documents;
pub use read::Source;
pub(crate) use read_error::describe_io_error;
pub use read_error::{ReadError, ReadErrorKind};
