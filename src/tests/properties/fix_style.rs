//! Fixes of all style, pedantic and deprecated lints for any document: fixing ends, adds no errors,
//! keeps all comments, and produces text that `rf fmt` accepts. The result does not depend on
//! whether the document is formatted before or after.

use super::hcl_documents;
use super::rootform_documents::Maker;
use super::rootform_packs::Writer;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, Level};
use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::lint::{Group, LintOverrides};
use crate::properties::config;
use crate::source::file_types::FileType;
use crate::syntax::literal::span_of;
use crate::syntax::native::Reader;
use crate::syntax::parse::expression;
use crate::tests::fuzz::comments::lasting_comments;
use crate::tests::fuzz::fixing::{Fixed, fixed_with};
use crate::tests::helpers::memory::{ALL_LINTS, lint_with_config};
use proptest::prelude::*;
use std::collections::BTreeMap;

fn diagnostics(text: &str, file_type: FileType) -> Vec<(Level, Diagnostic)> {
    let found = lint_with_config(text, file_type, ALL_LINTS);
    let keep_own_fix = |(level, mut diagnostic): (Level, Diagnostic)| {
        let group = diagnostic.declaration().map(|lint| lint.group);
        let ours = matches!(group, Some(Group::Style | Group::Pedantic | Group::Deprecated));
        // These lints only depend on the text. `fix_hcl.rs` tests them more strictly.
        let of_text = matches!(diagnostic.lint, "mixed-line-endings" | "byte-order-mark");
        if !ours || of_text {
            diagnostic.replace_fix_with_help();
        }
        (level, diagnostic)
    };
    found.into_iter().map(keep_own_fix).collect()
}

/// Applies the fixes of these lints, except for line endings and byte order marks. `fix_hcl.rs`
/// tests those more strictly.
fn fixed(text: &str, file_type: FileType, allowed: Safety) -> Fixed {
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    let selected = names(&["style", "pedantic", "deprecated"]);
    let ignored = names(&["mixed-line-endings", "byte-order-mark"]);
    let lints = LintOverrides::new(Vec::new(), selected, ignored).expect("no levels are set");
    fixed_with(text, file_type, allowed, lints)
}

/// Returns the formatted text, or `None` if the formatter rejects it.
fn formatted(text: &str, file_type: FileType) -> Option<String> {
    match Formatter::default().format(text, file_type, Options::default()) {
        Formatted::Changed(text) => Some(text),
        Formatted::Unchanged => Some(text.to_owned()),
        Formatted::Invalid(_) | Formatted::Rejected(_) => None,
    }
}

/// Counts the errors by lint and message.
fn errors(diagnostics: &[(Level, Diagnostic)]) -> BTreeMap<(&str, &str), usize> {
    let mut out = BTreeMap::new();
    for (_, diagnostic) in diagnostics.iter().filter(|(level, _)| *level == Level::Deny) {
        *out.entry((diagnostic.lint, diagnostic.message.as_str())).or_default() += 1;
    }
    out
}

/// Returns the text without whitespace, which depends on the order in which items are removed or
/// moved.
fn packed(text: Option<String>) -> String {
    // The formatter escapes combining characters in strings that it has computed.
    let text = text.unwrap_or_default().replace("\\u0301", "\u{301}");
    text.split_whitespace().collect()
}

/// Checks whether `hcl-edit` cannot parse a value, such as two empty heredocs in one expression.
/// The formatter does not evaluate constants in such a value, but a fix can separate the heredocs.
fn has_misread(text: &str) -> bool {
    let mut reader = Reader::default();
    let valid = reader.read(text).is_empty();
    let Reader { tokens, outline } = &reader;
    let mut items = (0..outline.len()).map(|index| outline.item(index));
    let value = |tokens| &text[span_of(tokens).range()];
    valid && items.any(|i| !i.is_block() && expression(value(&tokens[i.inside(tokens)])).is_none())
}

fn check(text: &str, file_type: FileType) -> Result<(), TestCaseError> {
    let Some(tidy) = formatted(text, file_type) else { return Ok(()) };
    let before = diagnostics(text, file_type);
    for allowed in [Safety::Safe, Safety::Unsafe] {
        let done = fixed(text, file_type, allowed);
        prop_assert_eq!(&done.undone, &Vec::<&str>::new(), "{}", text);
        let was = errors(&before);
        for (error, count) in errors(&done.remaining) {
            let more = was.get(&error).is_none_or(|was| *was < count);
            prop_assert!(!more, "{error:?}\n{text}\n{}", done.text);
        }
        let kept = |text: &str| lasting_comments(text, FileType::HCL);
        prop_assert_eq!(kept(&done.text), kept(text), "{}", text);
        let applicable = |f: &Diagnostic| f.fix.as_ref().is_some_and(|fix| fix.safety <= allowed);
        let left = done.remaining.iter().filter(|(_, diagnostic)| applicable(diagnostic)).count();
        prop_assert_eq!(left, 0, "{}\n{}", text, done.text);
        let fixed_first = formatted(&done.text, file_type);
        prop_assert!(fixed_first.is_some(), "{text}\n{}", done.text);
        // The wrappers that only the formatter can remove depend on the fixes of their contents.
        let stuck = |f: &Diagnostic| f.lint == "interpolation-only" && f.fix.is_none();
        let stuck =
            before.iter().any(|(_, diagnostic)| stuck(diagnostic)) || has_misread(&done.text);
        if allowed == Safety::Safe && !stuck {
            let formatted_first = fixed(&tidy, file_type, allowed).text;
            let formatted_first = formatted(&formatted_first, file_type);
            prop_assert_eq!(packed(fixed_first), packed(formatted_first), "{}", text);
        }
    }
    Ok(())
}

fn choices() -> impl Strategy<Value = Vec<u32>> {
    prop::collection::vec(any::<u32>(), 0..200)
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn valid_sources(text in choices().prop_map(Writer::document)) {
        check(&text, FileType::ROOTFORM)?;
    }

    #[test]
    fn arbitrary_sources(text in choices().prop_map(|choices| Maker::document(choices, false))) {
        check(&text, FileType::ROOTFORM)?;
    }

    #[test]
    fn other_documents(text in hcl_documents::documents()) {
        check(&text, FileType::HCL)?;
    }
}

#[test]
fn generated_sources_are_mostly_valid_and_fixable() {
    use proptest::strategy::ValueTree;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let (mut valid, mut fixable) = (0, 0);
    for _ in 0..200 {
        let text = Writer::document(choices().new_tree(&mut runner).unwrap().current());
        let found = diagnostics(&text, FileType::ROOTFORM);
        // The syntax of early versions is an error, but it has a fix.
        let is_error = |(level, diagnostic): &(Level, Diagnostic)| {
            *level == Level::Deny && diagnostic.lint != "legacy-syntax"
        };
        valid += usize::from(!found.iter().any(is_error));
        fixable += found.iter().filter(|(_, diagnostic)| diagnostic.fix.is_some()).count();
    }
    assert!(valid > 120 && fixable > 600, "{valid} {fixable}");
}
