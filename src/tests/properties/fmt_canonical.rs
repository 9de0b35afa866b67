//! Properties of the canonical form of any valid document. `PROPTEST_CASES` sets the number of
//! documents.

use super::rootform_documents::Maker;
use crate::diagnostic::edit::{Edit, apply};
use crate::fmt::canonical::Options;
use crate::fmt::layout::{Scratch, layout};
use crate::fmt::{Formatted, Formatter};
use crate::properties::config;
use crate::source::file_types::FileType;
use crate::syntax::native::Reader;
use crate::tests::fuzz::comments::comments;
use crate::tests::helpers::memory::canonical;
use proptest::prelude::*;

fn check_canonical_form(text: &str, options: Options, skips: bool) -> Result<(), TestCaseError> {
    let mut reader = Reader::default();
    let mut scratch = Scratch::default();
    prop_assert_eq!(reader.read(text), [], "the generator makes valid documents: {:?}", text);
    let out = match canonical(text, options) {
        Ok(out) => out.unwrap_or_else(|| text.to_owned()),
        Err(failure) => return Err(TestCaseError::fail(format!("{failure}\n{text:?}"))),
    };
    prop_assert_eq!(reader.read(&out), []);
    let kept = |text: &str| comments(text, FileType::ROOTFORM);
    prop_assert_eq!(kept(text), kept(&out), "{:?}\n{:?}", text, out);
    if !skips {
        let again = layout(&out, &reader.tokens, &mut scratch).unwrap();
        prop_assert_eq!(again, None, "layout changes it: {:?}", out);
    }
    let again = canonical(&out, options);
    prop_assert_eq!(again, Ok(None), "not stable: {:?}", out);
    prop_assert!(
        out.is_empty() || (out.ends_with('\n') && !(options.blank_lines && out.ends_with("\n\n")))
    );
    Ok(())
}

fn document(skips: bool) -> impl Strategy<Value = String> {
    let choices = prop::collection::vec(any::<u32>(), 0..400);
    choices.prop_map(move |choices| with_unique_attributes(&Maker::document(choices, skips)))
}

/// Renames each repeated attribute, because the formatter rejects those.
fn with_unique_attributes(text: &str) -> String {
    let mut reader = Reader::default();
    reader.read(text);

    let names = reader.duplicate_attributes(text).into_iter().map(|duplicate| duplicate.span);
    let mut edits: Vec<_> =
        names.map(|name| Edit::insert(name.end as usize, format!("_{}", name.start))).collect();
    edits.sort_by_key(|edit| edit.span);
    apply(text, &edits).expect("the names don't overlap")
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn canonical_form_is_stable_and_keeps_comments_and_meaning(
        text in document(false),
        order in any::<bool>(),
        literals in any::<bool>(),
        blank_lines in any::<bool>(),
    ) {
        check_canonical_form(&text, Options { order, literals, blank_lines, ..Options::default() }, false)?;
    }

    #[test]
    fn terraform_form_is_stable_and_keeps_comments(text in document(false)) {
        let mut formatter = Formatter::default();
        let mut format = |text: &str| {
            formatter.format(text, FileType::TERRAFORM, Options::default())
        };
        match format(&text) {
            Formatted::Changed(out) => {
                let kept = |text: &str| comments(text, FileType::TERRAFORM);
                prop_assert_eq!(kept(&text), kept(&out), "{:?}\n{:?}", text, out);
                prop_assert_eq!(format(&out), Formatted::Unchanged, "not stable: {:?}", out);
            }
            Formatted::Rejected(failure) => prop_assert!(false, "{}\n{:?}", failure, text),
            Formatted::Unchanged | Formatted::Invalid(_) => {}
        }
    }

    #[test]
    fn skipped_items_are_not_changed(text in document(true)) {
        check_canonical_form(&text, Options::default(), true)?;
    }
}
