//! Snapshots of diagnostics in the text format, in `snapshots/`.

use crate::diagnostic::Level;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, Related, RelatedFile};
use crate::report::{self, Format, LabeledSpan, ReportedFile, Reporter, Style};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::tests::helpers::memory::lint_text;
use crate::tests::helpers::snapshot::assert_snapshot;
use indoc::indoc;
use std::sync::Arc;

const COLOR: Style = Style { color: true, width: 80 };

/// Returns the span of the occurrence `nth` of `needle` in `text`, starting at 0.
fn nth(text: &str, needle: &str, nth: usize) -> Span {
    let (at, _) = text.match_indices(needle).nth(nth).expect("the text holds the needle");
    Span::new(at, at + needle.len())
}

fn render(format: Format, style: Style, files: &[ReportedFile<'_>]) -> String {
    let mut reporter = Reporter::new(format, style);
    let mut out = reporter.begin().into_owned();
    let mut counts = report::Counts::default();
    for report in files {
        counts += report.counts();
        out += &reporter.file(report);
    }
    out + &reporter.end(&counts)
}

fn text(path: &str, source: &str, diagnostics: Vec<(Level, Diagnostic)>) -> String {
    render(Format::Text, Style::default(), &[ReportedFile::new(path, source, diagnostics)])
}

const SERVICE: &str = "\
service \"web\" {
  port = 80
  host = \"web.example.com\"
  port = 8080
}
";

fn duplicate() -> Diagnostic {
    Diagnostic::new(
        "duplicate-attribute",
        nth(SERVICE, "port", 1),
        "attribute `port` is already set",
    )
    .code("HCL_PARSE")
    .label("second value")
    .related(nth(SERVICE, "port", 0), "first set here")
    .help("remove one of them")
}

fn rename() -> Diagnostic {
    let span = nth(SERVICE, "host", 0);
    Diagnostic::new("unknown-attribute", span, "unknown attribute `host` in `service`")
        .code("UNKNOWN_ATTRIBUTE")
        .label("not defined in the schema")
        .fix(Fix::unsafe_edits("did you mean `hosts`?", [Edit::replace(span, "hosts")]))
}

/// Returns diagnostics of several levels and kinds for one file.
fn service() -> Vec<(Level, Diagnostic)> {
    vec![(Level::Deny, duplicate()), (Level::Warn, rename()), (Level::Deny, duplicate())]
}

#[test]
fn related_spans_help_and_patch() {
    assert_snapshot("text", &text("stack/service.hcl", SERVICE, service()));
}

#[test]
fn color() {
    let shown =
        render(Format::Text, COLOR, &[ReportedFile::new("stack/service.hcl", SERVICE, service())]);
    assert_snapshot("text_color", &shown);
}

#[test]
fn concise() {
    let files = [ReportedFile::new("stack/service.hcl", SERVICE, service())];
    assert_snapshot("concise", &render(Format::Concise, Style::default(), &files));
    assert_snapshot("concise_color", &render(Format::Concise, COLOR, &files));
}

#[test]
fn json() {
    let other = Diagnostic::new(
        "byte-order-mark",
        Span::new(0, 3),
        "the file starts with a byte-order mark",
    )
    .fix(Fix::safe("remove it", [Edit::delete(Span::new(0, 3))]));
    let files = [
        ReportedFile::new("stack/service.hcl", SERVICE, service()),
        ReportedFile::new("none.hcl", "", vec![]),
        ReportedFile::new(
            "b.hcl",
            "\u{feff}a = 1",
            vec![(Level::Warn, other), (Level::Deny, elsewhere())],
        ),
    ];
    let shown = render(Format::Json, Style::default(), &files);
    let value: serde_json::Value = serde_json::from_str(&shown).expect("it is one JSON value");
    assert_eq!(value["diagnostics"].as_array().map(Vec::len), Some(5));
    assert_snapshot("json", &shown);
    assert_snapshot("json_none", &render(Format::Json, Style::default(), &[]));
}

fn elsewhere() -> Diagnostic {
    let file = Arc::new(RelatedFile::new("stack/service.hcl", SERVICE));
    let mut diagnostic =
        Diagnostic::new("duplicate-definition", Span::new(3, 4), "concept `a` is already defined")
            .code("DUPLICATE_ID")
            .label("second definition");
    let span = nth(SERVICE, "host", 0);
    diagnostic.related.push(Related {
        file: Some(file),
        span,
        message: "first defined here".into(),
    });
    diagnostic
}

#[test]
fn span_in_another_file() {
    assert_snapshot(
        "text_other_file",
        &text("b.hcl", "\u{feff}a = 1\n", vec![(Level::Deny, elsewhere())]),
    );
}

#[test]
fn distant_span_has_its_own_snippet() {
    let source = format!("a = 1\n{}a = 2\n", "# and so on\n".repeat(1200));
    let diagnostic = Diagnostic::new(
        "duplicate-attribute",
        nth(&source, "a =", 1),
        "attribute `a` is already set",
    )
    .label("second value")
    .related(nth(&source, "a =", 0), "first set here");
    assert_snapshot("text_far", &text("long.hcl", &source, vec![(Level::Deny, diagnostic)]));
}

#[test]
fn multiline_and_empty_spans() {
    let block = Span::new(0, SERVICE.len());
    let end = Span::at(SERVICE.len());
    let diagnostics = vec![
        (
            Level::Warn,
            Diagnostic::new("missing-description", block, "missing description")
                .label("no description"),
        ),
        (
            Level::Deny,
            Diagnostic::new("syntax-error", end, "unexpected end of the file")
                .label("expected `}`"),
        ),
        (
            Level::Deny,
            Diagnostic::new("syntax-error", Span::new(5, 5), "missing space")
                .label("expected here"),
        ),
    ];
    assert_snapshot("text_spans", &text("a.hcl", SERVICE, diagnostics));
}

#[test]
fn wide_and_invisible_characters() {
    let source = "\ta\t= \"漢字\" + x\r\nb = \"e\u{301}👩\u{200d}💻\" + y\r\nc = \"\u{1b}[31m\u{202e}\" + z\r\n";
    let diagnostic = |name| {
        Diagnostic::new("unknown-symbol", nth(source, name, 0), "unknown symbol")
            .label("not defined")
    };
    let diagnostics = ["x", "y", "z"].map(|name| (Level::Warn, diagnostic(name))).to_vec();
    assert_snapshot("text_characters", &text("\u{1b}[2J.hcl", source, diagnostics));
}

#[test]
fn long_lines_are_truncated() {
    let long = "value, ".repeat(40);
    let source = format!("list = [{long}wrong, {long}]\n");
    let span = nth(&source, "wrong", 0);
    let diagnostic = Diagnostic::new("invalid-value", span, "invalid value `wrong`")
        .label("expected `right` or `left`")
        .related(nth(&source, "list", 0), "in this list")
        .help("this help text is so long that it does not fit on one line of the terminal and must be wrapped")
        .fix(Fix::safe("did you mean `right`?", [Edit::replace(span, "right")]));
    assert_snapshot("text_long_line", &text("a.hcl", &source, vec![(Level::Deny, diagnostic)]));
}

#[test]
fn patches() {
    let fix = |message: &str, edits| Fix::safe(message, edits);
    let line = nth(SERVICE, "  port = 80\n", 0);
    let a = Diagnostic::new(
        "redundant-default",
        nth(SERVICE, "port = 80", 0),
        "`port = 80` is the default",
    )
    .fix(fix("remove the line", vec![Edit::delete(line)]));
    let insert = Edit::insert(line.start as usize, "  name = \"web\"\n  size = 1\n");
    let b = Diagnostic::new(
        "missing-attribute",
        nth(SERVICE, "service", 0),
        "missing required attribute `name` in `service`",
    )
    .fix(fix("add `name` and `size`", vec![insert]));
    let c = Diagnostic::new("slash-comment", nth(SERVICE, "port", 1), "two edits").fix(fix(
        "add quotes",
        vec![
            Edit::replace(nth(SERVICE, "8080", 0), "\"8080\""),
            Edit::replace(nth(SERVICE, "80", 0), "\"80\""),
        ],
    ));
    let d = Diagnostic::new(
        "interpolation-only",
        nth(SERVICE, "\"web.example.com\"", 0),
        "unnecessary quotes",
    )
    .fix(fix(
        "remove the quotes",
        vec![Edit::delete(nth(SERVICE, "\"", 2)), Edit::delete(nth(SERVICE, "\"", 3))],
    ));
    let diagnostics = [a, b, c, d].map(|diagnostic| (Level::Warn, diagnostic)).to_vec();
    assert_snapshot("text_patches", &text("a.hcl", SERVICE, diagnostics));
}

#[test]
fn diagnostics_of_line_endings_and_byte_order_marks() {
    let mut shown = String::new();
    for (name, source) in [
        ("mixed.hcl", "name = \"web\"\nport = 80\r\nhost = \"a\"\n"),
        ("bom.hcl", "\u{feff}name = \"web\"\n"),
    ] {
        let found = lint_text(source, FileType::HCL);
        shown += &text(name, source, found.into_iter().map(|f| (Level::Warn, f)).collect());
    }
    assert_snapshot("text_lints", &shown);
}

#[test]
fn messages_without_a_lint() {
    let toml = indoc! {r#"
        [lints]
        byte-order-marks = "allow"
    "#};
    let place = LabeledSpan {
        path: "rf-lint.toml",
        text: toml,
        span: nth(toml, "byte-order-marks", 0),
        label: "not a lint",
    };
    let sentence = "unknown lint or group `byte-order-marks`";
    let help = Some("did you mean `byte-order-mark`?");
    let mut shown = report::message_at(Level::Deny, sentence, &place, help, Style::default());
    shown += "\n";
    shown += &report::message(Level::Deny, "`a.hcl`: permission denied", Style::default());
    shown += &report::message(Level::Warn, "no HCL files found", COLOR);
    assert_snapshot("messages", &shown);
}

#[test]
fn output_for_a_very_long_line_is_short() {
    let half = "x".repeat(5_000_000);
    let source = format!("a = \"{half}\u{1b}{half}\"");
    let at = 5_000_005;
    let fix = Fix::safe("remove it", [Edit::delete(Span::new(at, at + 1))]);
    let mut diagnostics =
        vec![(Level::Deny, Diagnostic::new("x", Span::new(at, at + 1), "y").fix(fix))];
    let all = Span::new(0, source.len());
    diagnostics
        .push((Level::Deny, Diagnostic::new("x", all, source.as_str()).label(source.as_str())));
    let shown = text("a.hcl", &source, diagnostics);
    assert!(shown.len() < 8_000, "{} bytes", shown.len());
    assert!(shown.contains("a.hcl:1:5000006\n"), "{shown}");
    assert!(!shown.contains('\u{1b}'));
}
