//! Throughput of formatting, linting, and fixing in bytes of source per second. Run them with `cargo
//! bench`.
//!
//! `compare.sh` and `growth.py` measure the whole program. `instructions.py` detects regressions.

mod inputs;

use divan::counter::BytesCount;
use divan::{Bencher, black_box};
use inputs::{Size, careless, json, plain, rootform, untidy};
use rf_lint::edit::Safety;
use rf_lint::fmt::canonical::Options;
use rf_lint::fmt::{Formatted, Formatter};
use rf_lint::languages::FileType;
use rf_lint::project::{Overrides, Project};
use std::path::Path;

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

/// Measures `rf fmt` without reading and writing files.
fn format(bencher: Bencher<'_, '_>, text: &str, name: &str, unchanged: bool) {
    let mut formatter = Formatter::default();
    let file_type = FileType::of(Path::new(name));
    let mut run = |text: &str| formatter.format(text, file_type, Options::default());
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
    format(bencher, &plain(size), "a.hcl", true);
}

#[divan::bench(args = Size::ALL)]
fn format_plain_untidy(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &untidy(&plain(size)), "a.hcl", false);
}

#[divan::bench(args = Size::ALL)]
fn format_rootform_in_order(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &rootform(size), "a.rf.hcl", true);
}

#[divan::bench(args = Size::ALL)]
fn format_rootform_careless(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &untidy(&careless(size)), "a.rf.hcl", false);
}

#[divan::bench(args = Size::ALL)]
fn format_json_in_order(bencher: Bencher<'_, '_>, size: Size) {
    format(bencher, &json(size), "a.rf.json", true);
}

#[divan::bench(args = Size::ALL)]
fn format_json_untidy(bencher: Bencher<'_, '_>, size: Size) {
    let text = json(size).replace("\n      ", " ");
    format(bencher, &text, "a.rf.json", false);
}

/// Opens a project whose only file has this `name`.
fn project(name: &str, text: &str) -> Project {
    let file = (Path::new("/memory").join(name), text.to_owned());
    Project::in_memory([file], Overrides::default()).expect("there is no configuration")
}

/// Measures `rf lint` for a single file, without reading it.
fn lint(bencher: Bencher<'_, '_>, text: &str, name: &str) {
    let run = |text: &str| {
        let mut project = project(name, text);
        project.check();
        project.diagnostics().flat_map(|file| file.diagnostics).collect::<Vec<_>>()
    };
    assert!(run(text).is_empty(), "the input is not what it is meant to be");
    measure(bencher, text, run);
}

#[divan::bench(args = Size::ALL)]
fn lint_plain_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &plain(size), "a.hcl");
}

#[divan::bench(args = Size::ALL)]
fn lint_rootform_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &rootform(size), "a.rf.hcl");
}

#[divan::bench(args = Size::ALL)]
fn lint_json_files(bencher: Bencher<'_, '_>, size: Size) {
    lint(bencher, &json(size), "a.rf.json");
}

/// Applies fixes to a file with a problem in every block.
#[divan::bench(args = Size::ALL)]
fn fixing(bencher: Bencher<'_, '_>, size: Size) {
    let text = careless(size);
    let fix = |text: &str| project("a.rf.hcl", text).fix(Safety::Safe);
    assert!(!fix(&text).changes.is_empty());
    measure(bencher, &text, fix);
}
