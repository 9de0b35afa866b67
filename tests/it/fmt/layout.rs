//! Golden files for the layout rules: `tests/layout/NAME.in.hcl` is formatted as `NAME.hcl`, which
//! must be stable. `space_01` to `space_17` test the spacing rules in their order.
//!
//! The results are the same as those of `terraform fmt -`, except that it adds a missing line break
//! at the end of the file.

use rf_lint::fmt::canonical::Options;
use rf_lint::fmt::{Formatted, Formatter};
use rf_lint::languages::FileType;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/layout")
}

/// Returns the names of the golden files: of the inputs if `input` is true, otherwise of the
/// results.
fn names(input: bool) -> BTreeSet<String> {
    let entries = fs::read_dir(folder()).expect("there are golden files");
    entries
        .map(|entry| entry.expect("a folder can be read").file_name())
        .filter_map(|name| {
            let name = name.to_str()?.strip_suffix(".hcl")?;
            match name.strip_suffix(".in") {
                Some(name) => input.then(|| name.to_owned()),
                None => (!input).then(|| name.to_owned()),
            }
        })
        .collect()
}

fn read(name: &str) -> String {
    fs::read_to_string(folder().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

#[test]
fn golden_files_are_produced_and_stable() {
    let mut formatter = Formatter::default();
    let file_type = FileType::of(Path::new("a.hcl"));
    for name in names(true) {
        let (text, wanted) = (read(&format!("{name}.in.hcl")), read(&format!("{name}.hcl")));
        match formatter.format(&text, file_type, Options::default()) {
            Formatted::Unchanged => assert_eq!(text, wanted, "{name}: left as it is"),
            Formatted::Changed(out) => {
                assert_eq!(out, wanted, "{name}");
                assert_ne!(out, text, "{name}: said to be changed, and is not");
            }
            other => panic!("{name}: {other:#?}"),
        }
        let again = formatter.format(&wanted, file_type, Options::default());
        assert_eq!(again, Formatted::Unchanged, "{name}: not stable");
    }
}

#[test]
fn every_spacing_rule_is_covered_by_a_golden_file() {
    let names = names(true);
    for rule in 1..=17 {
        let start = format!("space_{rule:02}_");
        let name = names.iter().find(|name| name.starts_with(&start));
        let name = name.unwrap_or_else(|| panic!("nothing shows rule {rule}"));
        let (text, wanted) = (read(&format!("{name}.in.hcl")), read(&format!("{name}.hcl")));
        assert_ne!(text, wanted, "{name} has nothing to lay out");
    }
}

#[test]
fn every_golden_file_has_an_input() {
    assert_eq!(names(true), names(false));
}
