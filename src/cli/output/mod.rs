//! Output to standard output and standard error, with or without colors.
//!
//! If standard output is closed early, for example by `head`, the run ends without an error
//! message.

mod ci_log;
pub(super) mod diff;
pub(super) mod problems;
pub(super) mod progress;
pub(super) mod table;

use super::args::Color;
use super::status::Status;
use crate::diagnostic::Level;
use crate::report::{self, Style, logs};
use crate::source::describe_io_error;
use anstream::stream::RawStream;
use anstream::{AutoStream, ColorChoice};
use diff::{DiffStyle, listed_name};
use std::io::{self, ErrorKind, IsTerminal, Write};
use std::path::Path;
use unicode_width::UnicodeWidthStr;

/// The width of the output if there is no terminal to ask. The viewers of logs are wide.
const DEFAULT_WIDTH: usize = 140;

/// What the later lines of a wrapped sentence start with.
const HANGING_INDENT: &str = "  ";

/// Maximum number of paths in a list on a terminal.
pub(super) const MAX_LISTED_PATHS: usize = 10;

/// Standard output and standard error of one run.
pub(super) struct CommandOutput {
    stdout: io::BufWriter<io::Stdout>,
    /// The style of standard output.
    pub(super) style: Style,
    /// The style of standard error.
    error_style: Style,
    is_terminal: bool,
    /// The width of standard error, if that is a terminal.
    error_width: Option<usize>,
    /// The first error of writing to standard output.
    failure: Option<io::Error>,
}

impl CommandOutput {
    /// Creates the output. `color` determines whether it has colors.
    pub(super) fn new(color: Color) -> Self {
        let width = match terminal_size::terminal_size() {
            Some((width, _)) => usize::from(width.0),
            None => DEFAULT_WIDTH,
        };

        Self {
            stdout: io::BufWriter::new(io::stdout()),
            style: Style { color: uses_color(color, &io::stdout()), width },
            error_style: Style { color: uses_color(color, &io::stderr()), width },
            is_terminal: io::stdout().is_terminal(),
            error_width: io::stderr().is_terminal().then_some(width),
            failure: None,
        }
    }

    /// Writes to standard output.
    pub(super) fn print(&mut self, text: impl AsRef<[u8]>) {
        let result = self.stdout.write_all(text.as_ref());
        self.record_failure(result);
    }

    /// Writes one line to standard output, escaped so that no terminal or CI service acts on it.
    pub(super) fn print_line(&mut self, line: &str) {
        self.print(logs::line(line) + "\n");
    }

    /// Writes the path of a file to standard output, in a line of its own.
    pub(super) fn print_path(&mut self, path: &Path) {
        self.print(listed_name(path));
        self.print("\n");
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

    /// Writes a line of prose to standard error. On a terminal it wraps between words, with a hanging indent. A log
    /// gets it on one line, where it can be searched for.
    pub(super) fn print_sentence(&mut self, line: &str) {
        let text = match self.error_width {
            Some(width) if line.width() > width => {
                let lines = report::wrapped(line, width.saturating_sub(HANGING_INDENT.len()));
                // A word that now starts a line could look like a command.
                logs::without_commands(lines.replace('\n', &format!("\n{HANGING_INDENT}")))
            }
            _ => line.to_owned(),
        };
        self.print_error(&(text + "\n"));
    }

    /// Writes `error: SENTENCE` to standard error.
    pub(super) fn error(&mut self, sentence: &str) {
        self.print_error(&report::message(Level::Deny, sentence, self.error_style));
    }

    /// Writes one path in each line to standard error, below the message that introduces them.
    pub(super) fn list_paths(&mut self, paths: &[impl AsRef<str>]) {
        let limit = if self.is_terminal { MAX_LISTED_PATHS } else { paths.len() };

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
        self.print_sentence(&format!("note: {}", logs::line(sentence)));
    }

    /// Writes `help: SENTENCE` to standard error.
    pub(super) fn help(&mut self, sentence: &str) {
        self.print_sentence(&format!("help: {}", logs::line(sentence)));
    }

    /// Returns the style of standard error.
    pub(super) fn error_style(&self) -> Style {
        self.error_style
    }

    fn flush(&mut self) {
        let result = self.stdout.flush();
        self.record_failure(result);
    }

    fn record_failure(&mut self, result: io::Result<()>) {
        if let Err(error) = result {
            self.failure.get_or_insert(error);
        }
    }

    /// Flushes standard output. Returns `status`, unless standard output could not be written to.
    pub(super) fn finish(mut self, status: Status) -> Status {
        self.flush();
        match self.failure.take() {
            None => status,
            Some(error) => self.report_write_failure(status, &error),
        }
    }

    /// Reports that standard output could not be written to, unless its reader has closed it.
    /// Returns the new exit status of a run with this `status`.
    pub(super) fn report_write_failure(&mut self, status: Status, error: &io::Error) -> Status {
        if error.kind() == ErrorKind::BrokenPipe {
            return status.max(Status::Diagnostics);
        }
        self.error(&format!("cannot write to standard output: {}", describe_io_error(error)));
        Status::Io
    }
}

/// Checks whether to use colors for an output stream. Output doesn't pass through `anstream`, which would change the
/// escapes in a file or a patch.
fn uses_color(color: Color, stream: &impl RawStream) -> bool {
    let is_wanted = match color {
        Color::Always => true,
        Color::Never => false,
        Color::Auto => AutoStream::choice(stream) != ColorChoice::Never,
    };

    // The classic console of Windows prints the codes of colors, unless it is asked to act on them.
    #[cfg(windows)]
    if is_wanted
        && stream.is_terminal()
        && anstyle_query::windows::enable_ansi_colors() != Some(true)
        && std::env::var_os("TERM").is_none()
    {
        return matches!(color, Color::Always);
    }
    is_wanted
}
