//! Properties of fixes for any text in any language: fixing ends, adds no errors, removes no
//! comments except suppressions, and produces text that `rf fmt` accepts. The result of safe fixes
//! does not depend on whether the text is formatted before or after them.

use super::comments::lasting_comments;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, Level};
use crate::fmt::canonical::{Options, Rejection};
use crate::fmt::{Formatted, Formatter};
use crate::lint::{LintOverrides, is_syntax_error};
use crate::project::Overrides;
use crate::source::file_types::FileType;
use crate::source::text::line_endings;
use crate::tests::helpers::memory::{lint_with_config, name_for, path_of, project};

pub(crate) fn diagnostics(text: &str, file_type: FileType) -> Vec<(Level, Diagnostic)> {
    lint_with_config(text, file_type, "")
}

/// Result of `rf lint --fix`.
pub(crate) struct Fixed {
    pub(crate) text: String,
    /// Lints whose fixes were reverted.
    pub(crate) undone: Vec<&'static str>,
    pub(crate) remaining: Vec<(Level, Diagnostic)>,
}

fn fixed(text: &str, file_type: FileType, allowed: Safety) -> Fixed {
    fixed_with(text, file_type, allowed, LintOverrides::default())
}

pub(crate) fn fixed_with(
    text: &str,
    file_type: FileType,
    allowed: Safety,
    lints: LintOverrides,
) -> Fixed {
    let name = name_for(file_type);
    let mut project = project([(&name, text)], "", Overrides { lints, ..Overrides::default() });
    let undone = project.fix(allowed).undone.into_values().flatten().collect();
    let text = project.text(&path_of(name)).expect("it is in memory").to_string();
    let remaining = project.diagnostics().flat_map(|file| file.diagnostics).collect();
    Fixed { text, undone, remaining }
}

/// Returns the formatted text, or the same text if the formatter rejects it.
fn formatted(text: &str, file_type: FileType) -> String {
    match Formatter::default().format(text, file_type, Options::default()) {
        Formatted::Changed(text) => text,
        Formatted::Unchanged
        | Formatted::Invalid(_)
        | Formatted::Rejected(Rejection::Tokens { .. }) => text.to_owned(),
        Formatted::Rejected(failure) => panic!("{failure}"),
    }
}

/// Checks whether the formatter accepts a text: it must be valid, and formatting must not join any
/// of its tokens.
fn accepts(text: &str, file_type: FileType) -> bool {
    matches!(
        Formatter::default().format(text, file_type, Options::default()),
        Formatted::Unchanged | Formatted::Changed(_)
    )
}

/// Returns the text without whitespace.
fn packed(text: &str) -> String {
    text.split_ascii_whitespace().collect()
}

fn count_errors(diagnostics: &[(Level, Diagnostic)]) -> usize {
    diagnostics.iter().filter(|(level, _)| *level == Level::Deny).count()
}

/// Checks that formatting does not change the errors of a text.
pub(crate) fn check_format(text: &str, file_type: FileType) {
    let codes = |text: &str| {
        let found = diagnostics(text, file_type).into_iter();
        let denied = found.filter(|(level, _)| *level == Level::Deny);
        let mut codes: Vec<_> = denied.map(|(_, f)| (f.lint, f.code)).collect();
        codes.sort_unstable();
        codes
    };
    let tidy = formatted(text, file_type);
    assert_eq!(codes(text), codes(&tidy), "{text}\n=>\n{tidy}");
}

/// Checks the properties that hold for every text, even if the fixes of its errors are guesses.
pub(crate) fn check_any(text: &str, file_type: FileType) {
    check_format(text, file_type);
    let before = diagnostics(text, file_type);
    for allowed in [Safety::Safe, Safety::Unsafe] {
        let done = fixed(text, file_type, allowed);
        if allowed == Safety::Safe {
            assert_eq!(done.undone, Vec::<&str>::new(), "{text}");
        }
        if allowed == Safety::Unsafe && is_broken(&before) && done.text != text {
            is_repaired(text, file_type, &done);
        } else {
            no_worse(text, file_type, &before, &done);
        }
        // Fixes keep formatted text formatted.
        if accepts(text, file_type) {
            let tidy = formatted(text, file_type);
            let fixed = fixed(&tidy, file_type, allowed).text;
            assert_eq!(formatted(&fixed, file_type), fixed, "no longer formatted");
        }
    }
}

fn is_broken(diagnostics: &[(Level, Diagnostic)]) -> bool {
    diagnostics.iter().any(|(_, diagnostic)| is_syntax_error(diagnostic))
}

/// Checks that a broken text that has changed now parses, and has no new comments. It can have more errors, which the
/// syntax errors hid, and fewer comments, since `'#fff'` reads as one.
fn is_repaired(text: &str, file_type: FileType, done: &Fixed) {
    assert!(!is_broken(&done.remaining), "{text}\n=>\n{}", done.text);
    for comment in lasting_comments(&done.text, file_type) {
        assert!(packed(text).contains(&packed(&comment)), "{text}\n=>\n{}", done.text);
    }
}

/// Checks that the fixed text has no new errors, contains all comments, and is still valid if it
/// was before.
fn no_worse(text: &str, file_type: FileType, before: &[(Level, Diagnostic)], done: &Fixed) {
    let after = diagnostics(&done.text, file_type);
    assert!(count_errors(&after) <= count_errors(before), "{text}\n=>\n{}", done.text);
    assert_eq!(
        lasting_comments(&done.text, file_type),
        lasting_comments(text, file_type),
        "{text}"
    );
    assert!(!accepts(text, file_type) || accepts(&done.text, file_type), "{}", done.text);
}

/// Checks the properties of texts whose errors, if any, have only one possible fix.
pub(crate) fn check(text: &str, file_type: FileType) {
    let before = diagnostics(text, file_type);
    for allowed in [Safety::Safe, Safety::Unsafe] {
        let done = fixed(text, file_type, allowed);
        assert_eq!(done.undone, Vec::<&str>::new(), "{text}");
        no_worse(text, file_type, &before, &done);
        let again = fixed(&done.text, file_type, allowed);
        assert_eq!(&again.text, &done.text, "a second run finds more to do");
        let applicable = |f: &Diagnostic| f.fix.as_ref().is_some_and(|fix| fix.safety <= allowed);
        let left = &done.remaining;
        assert!(!left.iter().any(|(_, f)| applicable(f)), "{left:?}");
        let tidy = formatted(text, file_type);
        let tidy_fixed = fixed(&tidy, file_type, allowed).text;
        let tidy_after = formatted(&tidy_fixed, file_type);
        if accepts(text, file_type) {
            assert_eq!(&tidy_after, &tidy_fixed, "no longer formatted");
        }
        // `rf fmt` removes byte order marks, and mixed line endings in JSON, even if their lints
        // are allowed. The `allow` comments are unused afterwards. With unsafe fixes, a corrected
        // suppression can also hide a diagnostic that would be fixed in the next round.
        let mended =
            text.starts_with('\u{feff}') || (file_type.is_json && line_endings(text).mixed());
        let in_vain_later = mended && text.contains("rf-lint: allow");
        if accepts(text, file_type) && allowed == Safety::Safe && !in_vain_later {
            let mut fixed_first = formatted(&done.text, file_type);
            // The fix of a conditional is unsafe if it moves a comment. The formatter folds such a
            // conditional anyway, and its parentheses can then become redundant.
            if left.iter().any(|(_, diagnostic)| diagnostic.lint == "constant-conditional") {
                fixed_first = formatted(&fixed(&fixed_first, file_type, allowed).text, file_type);
            }
            // Skipped items keep the spaces that the fixes leave. Line breaks next to comments in
            // an interpolation depend on whether the formatter or a fix has removed it.
            if text.contains("rf-fmt: skip") || text.contains("${") {
                assert_eq!(packed(&fixed_first), packed(&tidy_after), "{text}");
            } else {
                assert_eq!(fixed_first, tidy_after, "{}\n=>\n{}", text, done.text);
            }
        }
    }
}
