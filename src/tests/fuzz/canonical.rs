//! Canonical forms of Rootform and Terraform sources: they are valid and stable, and keep all
//! comments.

use super::comments::comments;
use crate::fmt::canonical::{Options, Rejection};
use crate::fmt::{Formatted, Formatter};
use crate::source::file_types::FileType;
use std::cell::RefCell;

thread_local! {
    /// Reused for all texts, to detect state that is left over from the previous text.
    static FORMATTER: RefCell<Formatter> = RefCell::default();
}

/// Checks all of these properties for `text`.
pub(crate) fn assert_canonical_form_is_stable(text: &str) {
    FORMATTER.with_borrow_mut(|formatter| {
        for on in [true, false] {
            let options =
                Options { order: on, literals: on, blank_lines: on, ..Options::default() };
            assert_stable_with(text, FileType::ROOTFORM, options, formatter);
        }
        assert_stable_with(text, FileType::TERRAFORM, Options::default(), formatter);
    });
}

fn assert_stable_with(
    text: &str,
    file_type: FileType,
    options: Options,
    formatter: &mut Formatter,
) {
    let mut format = |text: &str| formatter.format(text, file_type, options);
    match format(text) {
        Formatted::Unchanged | Formatted::Invalid(_) => {}
        // The author has to change this line by hand.
        Formatted::Rejected(Rejection::Tokens { line }) => {
            assert!(0 < line && line <= text.split('\n').count());
        }
        Formatted::Rejected(failure) => panic!("{failure}"),
        Formatted::Changed(out) => {
            assert_ne!(out, text, "said to be changed");
            assert_eq!(format(&out), Formatted::Unchanged, "not stable: {out:?}");
            assert_eq!(comments(text, file_type), comments(&out, file_type), "{out:?}");
            let has_end = out.is_empty()
                || out.ends_with('\n') && !(options.blank_lines && out.ends_with("\n\n"));
            assert!(has_end || file_type == FileType::TERRAFORM, "{out:?}");
        }
    }
}
