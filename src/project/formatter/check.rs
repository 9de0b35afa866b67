//! The format check of `rf check`, which reports the files that `rf fmt` would change.

use super::file_formatter::FileFormatter;
use super::skip_cause::why_not_formatted;
use crate::config::FmtStyle;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions};
use crate::fmt::{FormatContext, Formatted, Formatter};
use crate::report::unformatted;
use crate::source::file_types::FileType;
use std::cell::RefCell;
use std::path::Path;

/// The option that says whether unformatted files are about to be formatted. Nobody sees their diagnostics until then, so
/// it's enough to know that they would change.
#[derive(PartialEq, Eq)]
pub(in crate::project) struct FormattingFollows(pub(in crate::project) bool);

/// Returns the diagnostic for a file that `rf fmt` would change, or could not format although it is valid.
pub(crate) fn check_formatting(
    path: &Path,
    file: &ParsedFile,
    style: &FmtStyle,
    omissions: &mut Omissions,
    files: Files<'_>,
) -> Option<Box<Diagnostic>> {
    thread_local! {
        static FORMATTER: RefCell<Formatter> = RefCell::default();
    }

    let file_type = FileType::of(path);
    let text = &*file.text;
    let format = |stops_at_first_change| {
        FileFormatter { path, file_type, style, files }.format_with(|context| {
            let context = FormatContext { stops_at_first_change, ..context };
            FORMATTER.with_borrow_mut(|formatter| match &file.native {
                Some(native) if file.diagnostics.is_empty() => {
                    formatter.format_with_reader(text, native, &context)
                }
                _ => formatter.format_in_context(text, &context),
            })
        })
    };

    // Only unformatted files read the option, so only they are checked again when it changes.
    let result = match format(true) {
        Formatted::Unchanged | Formatted::Invalid(_) => return None,
        _ if files.option() == Some(&FormattingFollows(true)) => {
            return Some(Box::new(unformatted::changed(text, "")));
        }
        _ => format(false),
    };

    let diagnostic = match &result {
        Formatted::Unchanged | Formatted::Invalid(_) => return None,
        Formatted::Changed(formatted) => unformatted::changed(text, formatted),
        Formatted::Rejected(reason) => unformatted::rejected(reason),
    };

    // A file that cannot be parsed is not reported as unformatted.
    if file_type != FileType::MARKDOWN && file.document().is_none() {
        return None;
    }

    // Nor is a file that `rf fmt` would skip. The lints may still check it, so nothing else might mention it.
    if let Some(cause) = why_not_formatted(path, file_type, text, &result, files) {
        omissions.add(OmissionKind::Format, OmissionReason::SkippedFile { cause }, None);
        return None;
    }
    Some(Box::new(diagnostic))
}
