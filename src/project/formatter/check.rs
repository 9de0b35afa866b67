//! The format check of `rf check`, which reports the files that `rf fmt` would change.

use super::file_formatter::FileFormatter;
use super::skip_cause::find_skip_cause;
use crate::config::FmtStyle;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, SkipCause};
use crate::fmt::{Formatted, Formatter};
use crate::report::unformatted::{self, RepeatedArguments};
use crate::source::file_types::FileType;
use std::cell::RefCell;
use std::path::Path;

/// Returns the diagnostic for a file that `rf fmt` would change, or could not format although it is valid. Its
/// help repeats the `flags`.
pub(crate) fn check_formatting(
    path: &Path,
    file: &ParsedFile,
    style: &FmtStyle,
    flags: &RepeatedArguments,
    omissions: &mut Omissions,
    files: Files<'_>,
) -> Option<Box<FullDiagnostic>> {
    thread_local! {
        static FORMATTER: RefCell<Formatter> = RefCell::default();
    }

    let file_type = FileType::of(path);
    let text = &*file.text;
    let result = FileFormatter { path, file_type, style, files }.format_with(|context| {
        FORMATTER.with_borrow_mut(|formatter| match &file.native {
            Some(native) if file.diagnostics.is_empty() => {
                formatter.format_with_reader(text, native, &context)
            }
            _ => formatter.format_in_context(text, &context),
        })
    });

    let diagnostic = match &result {
        Formatted::Unchanged | Formatted::Invalid(_) => return None,
        Formatted::Changed(formatted) => unformatted::changed(text, formatted, flags),
        Formatted::Rejected(reason) => unformatted::rejected(reason),
    };

    // A file that cannot be parsed is not reported as unformatted.
    if file_type != FileType::MARKDOWN && file.document().is_none() {
        return None;
    }

    // Nor is a file that `rf fmt` would skip.
    match find_skip_cause(path, file_type, text, &result, files) {
        None => Some(Box::new(diagnostic)),
        // The lints still check this file, so nothing else says that its format is not checked.
        Some(cause @ (SkipCause::Pinned | SkipCause::Placeholders)) => {
            omissions.add(OmissionKind::Format, OmissionReason::SkippedFile { cause }, None);
            None
        }
        Some(_) => None,
    }
}
