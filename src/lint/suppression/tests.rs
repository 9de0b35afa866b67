//! Tests of what suppressions cover, when they are unused, and how they are removed.

use super::*;
use crate::db::ParsedFile;
use crate::diagnostic::edit::apply;
use crate::lint::Levels;
use crate::lint::{Group, LintDeclaration, collect_directives};
use crate::source::file_types::FileType;

fn directives_of(text: &str, file_type: FileType) -> Directives {
    collect_directives(&ParsedFile::new(text.into(), file_type), &[])
}

/// Returns the `diagnostics` that are not suppressed, and those about unused suppressions.
fn suppress_with(
    directives: &Directives,
    diagnostics: Vec<Diagnostic>,
    has_run: impl Fn(&LintDeclaration) -> bool,
) -> (Vec<Diagnostic>, Vec<Diagnostic>) {
    let (kept, unused) = directives.suppress(diagnostics, &Levels::default(), |name| {
        LintDeclaration::named(name).is_some_and(&has_run)
    });
    (kept, unused.into_iter().map(|unused| unused.diagnostic).collect())
}

/// Reports a diagnostic of `duplicate-object-key` at every `!` of `text` and applies the
/// suppressions. Returns the line numbers of the remaining diagnostics and of unused suppressions.
fn lines_in(text: &str, file_type: FileType) -> (Vec<usize>, Vec<usize>) {
    let directives = directives_of(text, file_type);
    let diagnostics = text.match_indices('!').map(|(offset, _)| diagnostic_at(offset)).collect();
    let (kept, unused) = suppress_with(&directives, diagnostics, |_| true);

    let line =
        |diagnostic: &Diagnostic| text[..diagnostic.span.range().start].matches('\n').count() + 1;
    let mut unused: Vec<_> = unused.iter().map(line).collect();
    unused.sort_unstable();
    (kept.iter().map(line).collect(), unused)
}

fn diagnostic_at(offset: usize) -> Diagnostic {
    Diagnostic::new("duplicate-object-key", Span::new(offset, offset + 1), "x")
}

/// Returns the lines in which a `!` is not suppressed. `ALLOW` stands for a suppression.
fn kept(text: &str) -> Vec<usize> {
    lines_in(&text.replace("ALLOW", "rf-lint: allow(duplicate-object-key)"), FileType::HCL).0
}

#[test]
fn directive_on_its_own_line_applies_to_the_next_item() {
    assert_eq!(kept("a = \"!\"\n# ALLOW\nb = \"!\"\nc = \"!\"\n"), [1, 4]);
    assert_eq!(
        kept(
            "# ALLOW\n\n# Words.\nb \"!\" {\n  a = \"!\"\n  c {\n    d = \"!\"\n  }\n}\ne = \"!\"\n"
        ),
        [10]
    );
    assert_eq!(kept("b {\n  // ALLOW\n}\nc = \"!\"\n"), [4]);
    assert_eq!(kept("/* ALLOW */ b = [\n  \"!\",\n] # !\nc = \"!\"\n"), [4]);
}

#[test]
fn directive_in_the_middle_of_a_value_applies_to_its_line() {
    assert_eq!(kept("a = [\n  \"!\",\n  \"!\", f(\"!\"), # ALLOW\n  \"!\",\n]\n"), [2, 4]);
    assert_eq!(kept("a = {\r\n  b = \"!\" /* ALLOW */\r\n  c = \"!\"\r\n}\r\n"), [3]);
}

#[test]
fn directive_at_a_bracket_applies_to_the_nested_value() {
    let nested = |first: &str, last: &str| {
        kept(&format!(
            "a = {{\n  b = \"!\"\n  c = f([{first}\n    \"!\",\n  ]){last}\n  d = \"!\"\n}}\n"
        ))
    };
    assert_eq!(nested("", ""), [2, 4, 6]);
    assert_eq!(nested(" # ALLOW", ""), [2, 6]);
    assert_eq!(nested("", " # ALLOW"), [2, 6]);
}

#[test]
fn directive_in_the_first_or_last_line_of_an_item_applies_to_the_item() {
    assert_eq!(kept("a = \"!\" # ALLOW\nb = \"!\"\n"), [2]);
    assert_eq!(kept("a = [\"!\", # ALLOW\n  \"!\",\n]\nb = \"!\"\n"), [4]);
    assert_eq!(kept("b { # ALLOW\n  a = \"!\"\n}\nc = \"!\"\n"), [4]);
    assert_eq!(kept("b {\n  a = \"!\"\n} # ALLOW\nc = \"!\"\n"), [4]);
    assert_eq!(kept("b {\n  a = \"!\" /* ALLOW */ // !\n  a = \"!\"\n}\n"), [3]);
    assert_eq!(kept("a = /* ALLOW */ \"!\"\nb = \"!\"\n"), [2]);
}

#[test]
fn directive_inside_a_value_applies_to_the_next_element() {
    assert_eq!(kept("a = [\n  # ALLOW\n  f(\"!\", \"!\"), # !\n  \"!\",\n]\n"), [4]);
    assert_eq!(kept("a = {\n  # ALLOW\n  b = { c = \"!\" }\n  d = \"!\"\n}\n"), [4]);
    assert_eq!(kept("a = [\n  # ALLOW\n  \"!\"\n  , \"!\"\n  # ALLOW\n]\nb = \"!\"\n"), [4, 7]);
}

#[test]
fn allow_file_applies_to_the_whole_file() {
    let file = |text: &str| {
        lines_in(&text.replace("FILE", "rf-lint: allow-file(suspicious)"), FileType::HCL).0
    };
    assert_eq!(file("\u{feff}\n# FILE\na = \"!\"\nb {\n  c = \"!\"\n}\n"), [0; 0]);
    assert_eq!(file("a = \"!\" # FILE\n"), [1]);
}

#[test]
fn json_directive_applies_to_its_object() {
    let text = "{\n\"a!\": {\n\"//\": \"rf-lint: allow(suspicious)\",\n\"b\": [\"!\"]},\n\"c\": [{\n\
                \"d\": \"!\"}, {\n\"//\": \"rf-lint: allow(suspicious)\"}]}";
    assert_eq!(lines_in(text, FileType::HCL_JSON), (vec![6], vec![7]));
    let text = "{\"//\": \"x\", \"//\": \"rf-lint: allow-file(suspicious)\",\n\"a\": \"!\"}";
    assert_eq!(lines_in(text, FileType::HCL_JSON), (vec![], vec![]));
}

#[test]
fn several_directives_can_apply_to_one_item() {
    let text = "# rf-lint: allow-file(suspicious)\n# rf-lint: allow(suspicious)\n\
                # rf-lint: allow(style)\na = \"!\"\n";
    assert_eq!(lines_in(text, FileType::HCL), (vec![], vec![3]));
}

#[test]
fn duplicate_allow_is_reported() {
    let twice = |text: &str, file_type: FileType| {
        let (kept, unused) =
            lines_in(&text.replace("AGAIN", "rf-lint: allow(suspicious)"), file_type);
        assert_eq!(kept, [0; 0], "{text}");
        unused
    };
    let native = |text| twice(text, FileType::HCL);
    assert_eq!(native("# AGAIN\n# AGAIN\na = \"!\"\n"), [2]);
    assert_eq!(native("# AGAIN\na = \"!\" # AGAIN\n"), [2]);
    assert_eq!(native("# AGAIN\n# AGAIN\n\n// AGAIN\na = [\n  \"!\",\n]\n"), [2, 4]);
    assert_eq!(native("# AGAIN\n# AGAIN\nb {\n  a = \"!\"\n}\n"), [2]);
    // The same lint may be allowed for a block and for an item in it.
    assert_eq!(native("# AGAIN\nb {\n  # AGAIN\n  a = \"!\"\n}\n"), [0; 0]);
    assert_eq!(native("# AGAIN\na = \"!\"\n# AGAIN\nb = \"!\"\n"), [0; 0]);
    let json = "{\"//\": \"AGAIN\",\n\"//\": \"AGAIN\",\n\"a\": \"!\"}";
    assert_eq!(twice(json, FileType::HCL_JSON), [2]);
}

#[test]
fn duplicate_name_in_allow_is_removed_once() {
    let text = "# rf-lint: allow(suspicious, limits, suspicious)\na = \"!\"\n";
    let directives = directives_of(text, FileType::HCL);
    let diagnostic = diagnostic_at(text.find('!').unwrap());
    let (_, unused) =
        suppress_with(&directives, vec![diagnostic], |lint| lint.group != Group::Limits);
    assert_eq!(unused[0].message, "unused name `suspicious` in `allow` comment");
    assert_eq!(unused[0].related.len(), 1);
    let fixed = apply(text, &unused[0].fix.as_ref().unwrap().edits).unwrap();
    assert_eq!(fixed, "# rf-lint: allow(suspicious, limits)\na = \"!\"\n");
}

#[test]
fn unused_allow_can_be_allowed() {
    let text = "# rf-lint: allow-file(unused-allow)\n# rf-lint: allow(style)\na = 1\n";
    assert_eq!(lines_in(text, FileType::HCL).1, [0; 0]);
    assert_eq!(lines_in("# rf-lint: allow-file(unused-allow)\na = 1\n", FileType::HCL).1, [1]);
}

#[test]
fn allow_for_a_lint_that_did_not_run_is_not_reported() {
    let text = "# rf-lint: allow(suspicious, byte-order-mark)\na = 1\n";
    let directives = directives_of(text, FileType::HCL);
    let unused = |skipped: &str| {
        let unused = suppress_with(&directives, Vec::new(), |lint| lint.name != skipped).1;
        unused.into_iter().map(|diagnostic| diagnostic.message).collect::<Vec<_>>()
    };
    assert_eq!(unused("syntax-error"), ["unused `allow` comment"]);
    assert_eq!(unused("byte-order-mark"), ["unused name `suspicious` in `allow` comment"]);
    assert_eq!(
        unused("duplicate-object-key"),
        ["unused name `byte-order-mark` in `allow` comment"]
    );
}

#[test]
fn allow_does_not_apply_to_fixed_levels() {
    let text = "# rf-lint: allow-file(correctness)\na = 1\n";
    let directives = directives_of(text, FileType::HCL);
    let error = Diagnostic::new("syntax-error", Span::at(3), "x");
    assert_eq!(suppress_with(&directives, vec![error.clone()], |_| true), (vec![error], vec![]));
}

/// Returns `text` without its suppressions, all of which are unused.
fn removed(text: &str, file_type: FileType) -> String {
    let directives = directives_of(text, file_type);
    let unused = suppress_with(&directives, Vec::new(), |_| true).1;
    let edits: Vec<_> =
        unused.into_iter().flat_map(|diagnostic| diagnostic.fix.expect("a fix").edits).collect();
    apply(text, &edits).expect("the edits fit")
}

#[test]
fn removing_a_directive_removes_its_empty_line() {
    let native = |text: &str| {
        removed(&text.replace("ALLOW", "rf-lint: allow(suspicious) why"), FileType::HCL)
    };
    assert_eq!(native("\u{feff}# ALLOW\r\na = 1\r\n"), "\u{feff}a = 1\r\n");
    assert_eq!(native("b {\n  /* ALLOW */\n  a = 1 // ALLOW\n}\n// ALLOW"), "b {\n  a = 1\n}\n");
    assert_eq!(native("/* ALLOW */ a = 1\r\n"), "a = 1\r\n");
    assert_eq!(native("a = 1 /* ALLOW */\n"), "a = 1\n");
    assert_eq!(native("a = 1 # ALLOW\r\nb = 2\r\n"), "a = 1\r\nb = 2\r\n");
    assert_eq!(native("a = 1 # ALLOW\r"), "a = 1");
    assert_eq!(native("a/* ALLOW */b {}\n"), "a b {}\n");
    assert_eq!(native("a = [1, /* ALLOW */ 2]\n"), "a = [1, 2]\n");
    assert_eq!(native("/* Words. */ # ALLOW\na = 1\n"), "/* Words. */\na = 1\n");
}

#[test]
fn removes_a_json_directive_with_its_comma() {
    let json = |text: &str| {
        removed(&text.replace("ALLOW", "\"//\": \"rf-lint: allow(style)\""), FileType::HCL_JSON)
    };
    assert_eq!(json("{\n  ALLOW,\n  \"a\": 1\n}"), "{\n  \"a\": 1\n}");
    assert_eq!(json("{\n  \"a\": 1,\n  ALLOW\n}"), "{\n  \"a\": 1\n}");
    assert_eq!(json("{\n  \"a\": {\n    ALLOW\n  }\n}"), "{\n  \"a\": {\n  }\n}");
    assert_eq!(json("{ALLOW}"), "{}");
    assert_eq!(json("{ \"a\": 1, ALLOW }"), "{ \"a\": 1 }");
    assert_eq!(json("{ ALLOW, \"a\": 1 }"), "{ \"a\": 1 }");
    // The first line break determines the line ending of a text, so it must be kept.
    assert_eq!(json("{ ALLOW,\r\n\"a\": 1}"), "{ \r\n\"a\": 1}");
    assert_eq!(json("{\"a\": 1,\r\n ALLOW}"), "{\"a\": 1\r\n}");
    assert_eq!(json("{\"a\": 1,\r\n ALLOW\n }"), "{\"a\": 1\r\n }");
    assert_eq!(json("{\r\n\n ALLOW}"), "{\r\n}");
}

#[test]
fn removes_a_name_with_one_comma() {
    let text = "# rf-lint: allow(deprecated , duplicate-object-key,limits, schema)\na = \"!\"\n";
    let directives = directives_of(text, FileType::HCL);
    let diagnostic = diagnostic_at(text.find('!').unwrap());
    let (_, unused) = suppress_with(&directives, vec![diagnostic], |_| true);
    assert_eq!(
        unused[0].message,
        "unused names `deprecated`, `limits` and `schema` in `allow` comment"
    );
    let fixed = apply(text, &unused[0].fix.as_ref().unwrap().edits).unwrap();
    assert_eq!(fixed, "# rf-lint: allow(duplicate-object-key)\na = \"!\"\n");
}

#[test]
fn inserted_directive_keeps_other_directives_at_their_lines() {
    let inserted = |text: &str| {
        let span = text.find('!').map_or(Span::at(0), Span::at);
        let edit = suppress(text, FileType::HCL, "style", span).expect("an edit");
        apply(text, &[edit]).expect("the edit fits").replace("rf-lint: allow(style)", "ALLOW")
    };

    for (text, expected) in [
        ("# Words.\na = \"!\"\n", "# Words.\n# ALLOW\na = \"!\"\n"),
        (
            "b {\n  # Words.\n  #trivy:ignore:A\n  # tflint-ignore: all\n  a = \"!\"\n}\n",
            "b {\n  # Words.\n  # ALLOW\n  #trivy:ignore:A\n  # tflint-ignore: all\n  a = \"!\"\n}\n",
        ),
        (
            "b { # tflint-ignore: all\n  a = \"!\"\n}\n",
            "b { # tflint-ignore: all\n  /* ALLOW */ a = \"!\"\n}\n",
        ),
        (
            "# tflint-ignore-file: all\na = \"!\"\n",
            "# tflint-ignore-file: all\n# ALLOW\na = \"!\"\n",
        ),
        (
            "# tflint-ignore-file: all\na = 1\n",
            "# tflint-ignore-file: all\n# rf-lint: allow-file(style)\na = 1\n",
        ),
    ] {
        assert_eq!(inserted(text), expected);
    }
}
