//! Tests of the machine-readable formats: snapshots in `snapshots/`, and validation against the
//! official schemas.

use crate::diagnostic::Level;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, Related, RelatedFile};
use crate::lints::CATALOG;
use crate::report::{Counts, Format, ReportedFile, Reporter, Style};
use crate::span::Span;
use crate::tests::helpers::snapshot::assert_snapshot;
use indoc::indoc;
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::Arc;

const SERVICE: &str = "\
service \"web\" {
  port = 80
  host = \"wéb\"
  port = 8080
}
";

/// Returns the span of the occurrence `nth` of `needle` in `text`, starting at 0.
fn nth(text: &str, needle: &str, nth: usize) -> Span {
    let (at, _) = text.match_indices(needle).nth(nth).expect("the text holds the needle");
    Span::new(at, at + needle.len())
}

fn render(format: Format, files: &[ReportedFile<'_>]) -> String {
    let mut reporter = Reporter::new(format, Style::default());
    let mut out = reporter.begin().into_owned();
    let mut counts = Counts::default();
    for report in files {
        counts += report.counts();
        out += &reporter.file(report);
    }
    out + &reporter.end(&counts)
}

/// Returns files with various diagnostics: different levels, fixes, related locations in the same
/// and in another file, multi-line and empty spans, and text that needs escaping.
fn files() -> Vec<ReportedFile<'static>> {
    let duplicate = Diagnostic::new(
        "duplicate-attribute",
        nth(SERVICE, "port", 1),
        "attribute `port` is already set",
    )
    .code("HCL_PARSE")
    .label("second value")
    .related(nth(SERVICE, "port", 0), "first set here")
    .help("remove one of them");
    let host = nth(SERVICE, "\"wéb\"", 0);
    let quotes = [Edit::insert(host.end as usize, ")"), Edit::insert(host.start as usize, "a(")];
    let rename = Diagnostic::new("unknown-attribute", host, "100% of <\"wéb\"> & 'co', \u{1b}[31m")
        .code("UNKNOWN_ATTRIBUTE")
        .fix(Fix::unsafe_edits("write `a(\"wéb\")`", quotes));
    let block = Span::new(0, SERVICE.len() - 1);
    let block = Diagnostic::new("missing-description", block, "missing\ndescription");
    let end =
        Diagnostic::new("syntax-error", Span::at(SERVICE.len()), "unexpected end of the file");
    let mark = Diagnostic::new("byte-order-mark", Span::new(0, 3), "byte-order mark")
        .fix(Fix::safe("remove it", [Edit::delete(Span::new(0, 3))]));
    let mut elsewhere = Diagnostic::new(
        "duplicate-definition",
        nth(MARKED, "b", 0),
        "concept `b` is already defined",
    );
    elsewhere.related.push(Related {
        file: Some(Arc::new(RelatedFile::new("/etc/a b.hcl", SERVICE))),
        span: nth(SERVICE, "host", 0),
        message: "first defined here".into(),
    });
    vec![
        ReportedFile::new(
            "./stack/service, 50%: é.hcl",
            SERVICE,
            vec![
                (Level::Deny, duplicate.clone()),
                (Level::Deny, duplicate),
                (Level::Warn, rename),
                (Level::Warn, block),
                (Level::Deny, end),
            ],
        ),
        ReportedFile::new("none.hcl", "", vec![]),
        ReportedFile::new("b.hcl", MARKED, vec![(Level::Warn, mark), (Level::Deny, elsewhere)]),
    ]
}

const MARKED: &str = "\u{feff}a = 1\r\nb = 2\r\n";

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).expect("it is one JSON value")
}

/// Checks that `value` is valid according to the schema at `path`.
fn validate(path: &str, value: &Value) {
    let mut schemas = boon::Schemas::new();
    let schema = boon::Compiler::new().compile(path, &mut schemas).expect("the schema is one");
    if let Err(error) = schemas.validate(value, schema) {
        panic!("{error:#}");
    }
}

const SARIF: &str = "tests/data/sarif-2.1.0.schema.json";

#[test]
fn sarif_is_valid_against_its_schema() {
    for files in [files(), vec![]] {
        validate(SARIF, &parsed(&render(Format::Sarif, &files)));
    }
}

#[test]
#[should_panic(expected = "missing properties")]
fn sarif_schema_rejects_invalid_documents() {
    let mut log = parsed(&render(Format::Sarif, &files()));
    log["runs"][0]["results"][0]["message"] = serde_json::json!({"markdown": "no text"});
    log["runs"][0]["tool"] = serde_json::json!({});
    validate(SARIF, &log);
}

#[test]
fn sarif_contains_all_lints_and_diagnostics() {
    let mut log = parsed(&render(Format::Sarif, &files()));
    let rules = log["runs"][0]["tool"]["driver"]["rules"].take();
    let ids: Vec<_> = CATALOG
        .iter()
        .map(|lint| lint.name)
        .chain(["unchecked-file", "unformatted-file"])
        .collect();
    let rules = rules.as_array().expect("rules are an array");
    assert_eq!(rules.iter().map(|rule| rule["id"].as_str().unwrap()).collect::<Vec<_>>(), ids);
    for (rule, lint) in rules.iter().zip(CATALOG) {
        assert_eq!(rule["help"]["markdown"], lint.page);
    }
    for result in log["runs"][0]["results"].as_array_mut().expect("results are an array") {
        if let Some(index) = result["ruleIndex"].as_u64() {
            assert_eq!(result["ruleId"], ids[usize::try_from(index).unwrap()]);
        }
        result.as_object_mut().expect("a result is an object").remove("ruleIndex");
    }
    // Remove the version and the list of lints, which change independently of the format.
    log["runs"][0]["tool"].take();
    assert_snapshot("sarif", &format!("{log:#}"));
}

#[test]
fn fingerprints_are_unique_and_independent_of_the_line() {
    let at = |text: &'static str| {
        let diagnostic = |n| {
            let diagnostic = Diagnostic::new("unknown-attribute", nth(text, "host", n), "who");
            (Level::Deny, diagnostic)
        };
        vec![ReportedFile::new("a.hcl", text, vec![diagnostic(0), diagnostic(1)])]
    };
    let sarif = |files: &[ReportedFile<'_>]| -> Vec<String> {
        let log = parsed(&render(Format::Sarif, files));
        let results = log["runs"][0]["results"].as_array().unwrap().clone();
        let prints =
            results.iter().map(|result| result["partialFingerprints"]["rfLint/v1"].to_string());
        prints.collect()
    };
    let gitlab = |files: &[ReportedFile<'_>]| -> Vec<String> {
        let report = parsed(&render(Format::Gitlab, files));
        let entries = report.as_array().unwrap().iter();
        entries.map(|entry| entry["fingerprint"].as_str().unwrap().to_owned()).collect()
    };
    let (before, after) = (
        at("host = 1\nhost = 1\n"),
        at(indoc! {"
            # new

              host  = 1
            x = 2
            host = 1"}),
    );
    assert_eq!(sarif(&before), sarif(&after));
    assert_eq!(gitlab(&before), gitlab(&after));
    for prints in [sarif(&before), gitlab(&files())] {
        assert_eq!(prints.iter().collect::<BTreeSet<_>>().len(), prints.len());
    }
}

#[test]
fn github_commands() {
    let shown = render(Format::Github, &files());
    assert_eq!(shown.lines().count(), 7, "a line each: {shown}");
    assert!(!shown.contains('\u{1b}'));
    assert_snapshot("github", &shown);
    assert_eq!(render(Format::Github, &[]), "");
}

#[test]
fn gitlab_code_quality() {
    let shown = render(Format::Gitlab, &files());
    let report = parsed(&shown);
    for entry in report.as_array().expect("it is an array") {
        for field in ["description", "check_name", "fingerprint", "severity"] {
            assert!(entry[field].is_string(), "{field}: {entry}");
        }
        assert!(entry["location"]["path"].is_string());
        assert!(entry["location"]["lines"]["begin"].is_u64());
    }
    assert_snapshot("gitlab", &shown);
    assert_eq!(render(Format::Gitlab, &[]), "[]\n");
}

#[test]
fn junit_xml() {
    let shown = render(Format::Junit, &files());
    assert_snapshot("junit", &shown);
    assert_snapshot("junit_none", &render(Format::Junit, &[]));
    for shown in [shown, render(Format::Junit, &[])] {
        let tree = roxmltree::Document::parse(&shown).expect("it is well-formed");
        let count = |name: &str| tree.descendants().filter(|n| n.has_tag_name(name)).count();
        let told: usize = tree
            .descendants()
            .filter_map(|node| node.attribute("tests"))
            .map(|tests| tests.parse::<usize>().expect("it is a number"))
            .sum();
        assert_eq!(count("testcase"), told);
    }
}

#[test]
fn reports_of_a_very_long_line_are_short() {
    let source = format!("a = \"{}\"", "x".repeat(1_000_000));
    let found = |distance: usize| {
        (0..50).map(move |n| {
            let at = n * distance;
            (Level::Deny, Diagnostic::new("x", Span::new(at, at + 1), "y"))
        })
    };
    let short = [ReportedFile::new("a.hcl", &source[..1000], found(1).collect())];
    let long = [ReportedFile::new("a.hcl", &source, found(10_000).collect())];
    for format in [Format::Sarif, Format::Github, Format::Gitlab, Format::Junit] {
        let (short, long) = (render(format, &short).len(), render(format, &long).len());
        assert!(long < 2 * short + 50_000, "{format:?}: {long} bytes, not some {short}");
    }
}
