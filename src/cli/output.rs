//! Output to standard output and standard error, with or without colors.
//!
//! If standard output is closed early, for example by `head`, the run ends without an error
//! message.

use super::args::Color;
use super::diff::DiffStyle;
use super::status::Status;
use crate::lint::Level;
use crate::report::{self, Style, logs};
use crate::source::sentence;
use std::io::{self, ErrorKind, IsTerminal, Write};

/// Standard output and standard error of one run.
pub(super) struct Output {
    stdout: io::BufWriter<io::Stdout>,
    /// The style of standard output.
    pub(super) style: Style,
    /// The style of standard error.
    error_style: Style,
    is_terminal: bool,
    /// The first error of writing to standard output.
    failure: Option<io::Error>,
}

impl Output {
    /// Creates the output. `color` determines whether it has colors.
    pub(super) fn new(color: Color) -> Self {
        let width = terminal_size::terminal_size().map_or(80, |(width, _)| usize::from(width.0));
        let style = |is_terminal| Style { color: colored(color, is_terminal), width };
        Self {
            stdout: io::BufWriter::new(io::stdout()),
            style: style(io::stdout().is_terminal()),
            error_style: style(io::stderr().is_terminal()),
            is_terminal: io::stdout().is_terminal(),
            failure: None,
        }
    }

    /// Writes to standard output.
    pub(super) fn print(&mut self, text: impl AsRef<[u8]>) {
        let written = self.stdout.write_all(text.as_ref());
        self.note_failure(written);
    }

    /// Writes the content of a file to standard output: exactly, unless that is a terminal.
    pub(super) fn print_content(&mut self, content: &[u8]) {
        if self.is_terminal {
            self.print(logs::for_terminal(&String::from_utf8_lossy(content)).as_bytes());
        } else {
            self.print(content);
        }
    }

    pub(super) const fn is_terminal(&self) -> bool {
        self.is_terminal
    }

    /// Returns the width of standard output, if that is a terminal.
    pub(super) fn terminal_width(&self) -> Option<usize> {
        self.is_terminal.then_some(self.style.width)
    }

    /// Returns how diffs are written to standard output.
    pub(super) fn diff_style(&self) -> DiffStyle {
        DiffStyle { color: self.style.color, is_terminal: self.is_terminal }
    }

    /// Writes to standard error, after flushing standard output.
    pub(super) fn print_error(&mut self, text: &str) {
        self.flush();
        // If standard error cannot be written to, the error cannot be reported.
        let _ = io::stderr().write_all(text.as_bytes());
    }

    /// Writes `error: SENTENCE` to standard error.
    pub(super) fn error(&mut self, sentence: &str) {
        self.print_error(&report::message(Level::Deny, sentence, self.error_style));
    }

    /// Writes one path in each line to standard error, below the message that introduces them.
    pub(super) fn list_paths(&mut self, paths: &[impl AsRef<str>]) {
        // On a terminal, the diagnostics above the list have to stay within reach.
        const MAX_ON_TERMINAL: usize = 50;
        let limit = if self.is_terminal { MAX_ON_TERMINAL } else { paths.len() };

        for path in paths.iter().take(limit) {
            self.print_error(&logs::line(&format!("  {}", path.as_ref())));
            self.print_error("\n");
        }
        if paths.len() > limit {
            self.print_error(&format!("  and {} more\n", paths.len() - limit));
        }
    }

    /// Reports invalid arguments or configuration, and returns the exit status for that.
    pub(super) fn usage_error(&mut self, sentence: &str) -> Status {
        self.error(sentence);
        Status::Usage
    }

    /// Writes `warning: SENTENCE` to standard error.
    pub(super) fn warning(&mut self, sentence: &str) {
        self.print_error(&report::message(Level::Warn, sentence, self.error_style));
    }

    /// Writes `note: SENTENCE` to standard error.
    pub(super) fn note(&mut self, sentence: &str) {
        self.print_error(&format!("note: {}\n", logs::line(sentence)));
    }

    /// Returns the style of standard error.
    pub(super) fn error_style(&self) -> Style {
        self.error_style
    }

    fn flush(&mut self) {
        let flushed = self.stdout.flush();
        self.note_failure(flushed);
    }

    fn note_failure(&mut self, result: io::Result<()>) {
        if let Err(error) = result {
            self.failure.get_or_insert(error);
        }
    }

    /// Flushes standard output. Returns `status`, unless standard output could not be written to.
    pub(super) fn finish(mut self, status: Status) -> Status {
        self.flush();
        match self.failure.take() {
            None => status,
            Some(error) => self.unwritten(status, &error),
        }
    }

    /// Reports that standard output could not be written to, unless its reader has closed it.
    /// Returns the new exit status of a run with this `status`.
    pub(super) fn unwritten(&mut self, status: Status, error: &io::Error) -> Status {
        if error.kind() == ErrorKind::BrokenPipe {
            return status.max(Status::Diagnostics);
        }
        self.error(&format!("cannot write to standard output: {}", sentence(error)));
        Status::Io
    }
}

/// Checks whether to use colors for an output stream.
fn colored(color: Color, is_terminal: bool) -> bool {
    let set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    match color {
        Color::Always => true,
        Color::Never => false,
        Color::Auto => {
            is_terminal && !set("NO_COLOR") && std::env::var_os("TERM").is_none_or(|t| t != "dumb")
        }
    }
}
