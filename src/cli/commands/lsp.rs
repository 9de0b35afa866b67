//! `rf lsp`: the language server.

use crate::cli::status::Status;
use crate::server::serve_stdio;

/// Runs the command. Fails if the client ends without asking for it.
pub(crate) fn run() -> Status {
    if serve_stdio() { Status::Success } else { Status::Diagnostics }
}
