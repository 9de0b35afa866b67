//! Throughput of each part of the program in bytes of source per second. Run them with `cargo
//! bench`.
//!
//! `compare.sh` and `growth.py` measure the whole program. `instructions.py` detects regressions.

#![expect(deprecated, reason = "measures the released functions for single texts")]

mod inputs;

use divan::counter::BytesCount;
use divan::{Bencher, black_box};
use inputs::{Size, careless, json, plain, rootform, untidy};
use rf_lint::config::ConfigChoice;
use rf_lint::edit::Safety;
use rf_lint::fmt::canonical::Options;
use rf_lint::fmt::{Formatted, Formatter};
use rf_lint::languages::FileType;
use rf_lint::lint::{Level, Levels, Linter};
use rf_lint::project::{Overrides, Project};
use rf_lint::rootform::model::decode;
use rf_lint::syntax::document::Document;
use rf_lint::syntax::lexer::{lex, lex_into};
use rf_lint::syntax::literal::span_of;
use rf_lint::syntax::native::Reader;
use rf_lint::syntax::outline::{Outline, Outliner};
use rf_lint::syntax::validator::check;
use rf_lint::syntax::{json as json_syntax, parse};

/// Same allocator as in the program.
#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    divan::main();
}

/// Measures `run` with the input `text`.
fn measure<T>(bencher: Bencher<'_, '_>, text: &str, mut run: impl FnMut(&str) -> T) {
    bencher.counter(BytesCount::of_str(text)).bench_local(|| run(black_box(text)));
}

#[divan::bench(args = Size::ALL)]
fn lexing(bencher: Bencher<'_, '_>, size: Size) {
    let mut tokens = Vec::new();
    measure(bencher, &plain(size), |text| lex_into(text, &mut tokens));
}

#[divan::bench(args = Size::ALL)]
fn grammar_check(bencher: Bencher<'_, '_>, size: Size) {
    let text = plain(size);
    let tokens = lex(&text);
    let mut outline = Outline::default();
    measure(bencher, &text, |text| check(text, &tokens, &mut Outliner::new(&mut outline, &tokens)));
}

/// Parses each value with `hcl-edit`.
#[divan::bench(args = Size::ALL)]
fn trees(bencher: Bencher<'_, '_>, size: Size) {
    let text = plain(size);
    let mut reader = Reader::default();
    assert_eq!(reader.read(&text), []);
    measure(bencher, &text, |text| {
        let Reader { tokens, outline } = &reader;
        let items = (0..outline.len()).map(|index| outline.item(index));
        let values = items.filter(|item| !item.is_block()).map(|item| &tokens[item.inside(tokens)]);
        values.filter(|value| parse::expression(&text[span_of(value).range()]).is_some()).count()
    });
}

/// Creates the model of a Rootform source that has already been parsed.
#[divan::bench(args = Size::ALL)]
fn decoding(bencher: Bencher<'_, '_>, size: Size) {
    let text = rootform(size);
    let mut reader = Reader::default();
    assert_eq!(reader.read(&text), []);
    let Reader { tokens, outline } = &reader;
    measure(bencher, &text, |text| {
        let mut diagnostics = Vec::new();
        let file = decode(Document::Native { text, tokens, outline }, &[], &mut diagnostics);
        black_box(&file);
        diagnostics.len()
    });
}

/// Measures `rf fmt` without reading and writing files.
fn format(bencher: Bencher<'_, '_>, text: &str, language: FileType, unchanged: bool) {
    let mut formatter = Formatter::default();
    let mut run = |text: &str| formatter.format(text, language, Options::default());
    let right = match run(text) {
        Formatted::Unchanged => unchanged,
        Formatted::Changed(_) => !unchanged,
        Formatted::Invalid(_) | Formatted::Rejected(_) => false,
    };
    assert!(right, "the input is not what it is meant to be");
    measure(bencher, text, run);
}

#[divan::bench(args = Size::ALL)]
fn format_plain_in_order(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &plain(size), FileType::HCL, true);
}

#[divan::bench(args = Size::ALL)]
fn format_plain_untidy(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &untidy(&plain(size)), FileType::HCL, false);
}

#[divan::bench(args = Size::ALL)]
fn format_rootform_in_order(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &rootform(size), FileType::ROOTFORM, true);
}

#[divan::bench(args = Size::ALL)]
fn format_rootform_careless(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &untidy(&careless(size)), FileType::ROOTFORM, false);
}

#[divan::bench(args = Size::ALL)]
fn format_json_in_order(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &json(size), FileType::ROOTFORM_JSON, true);
}

#[divan::bench(args = Size::ALL)]
fn format_json_untidy(bencher: Bencher<'_, '_>, size: Size) {
    let text = json(size).replace("\n      ", " ");
    format(bencher, &text, FileType::ROOTFORM_JSON, false);
}

/// Measures all lints for a single file, including the information that is collected for its source
/// root.
fn lint(bencher: Bencher<'_, '_>, text: &str, language: FileType) {
    let mut linter = Linter::default();
    let levels = Levels::default();
    let mut run = |text: &str| {
        linter.lint(text, language).apply(|lint| levels.level(lint.name) != Level::Allow, false)
    };
    assert!(run(text).is_empty(), "the input is not what it is meant to be");
    measure(bencher, text, run);
}

#[divan::bench(args = Size::ALL)]
fn lint_plain_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &plain(size), FileType::HCL);
}

#[divan::bench(args = Size::ALL)]
fn lint_rootform_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &rootform(size), FileType::ROOTFORM);
}

#[divan::bench(args = Size::ALL)]
fn lint_json_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &json(size), FileType::ROOTFORM_JSON);
}

/// Parses JSON with spans.
#[divan::bench(args = Size::ALL)]
fn json_reading(bencher: Bencher<'_, '_>, size: Size) {
    measure(bencher, &json(size), json_syntax::parse);
}

/// Applies fixes to a file with a problem in every block.
#[divan::bench(args = Size::ALL)]
fn fixing(bencher: Bencher<'_, '_>, size: Size) {
    let text = careless(size);
    let fix = |text: &str| {
        let overrides = Overrides { config: ConfigChoice::None, ..Overrides::default() };
        let project = Project::in_memory([("a.rf.hcl".into(), text.to_owned())], overrides);
        let Ok(mut project) = project else { panic!("there is no configuration") };
        project.fix(Safety::Safe)
    };
    assert!(!fix(&text).changes.is_empty());
    measure(bencher, &text, fix);
}
