//! Checks the properties of the fuzz targets for their corpus, without a fuzzer.

use crate::tests::fuzz::PROPERTIES;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn fuzz(below: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fuzz").join(below)
}

/// Returns the files of a folder in sorted order.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries =
        fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<_> =
        entries.map(|entry| entry.expect("the folder can be read").path()).collect();
    files.sort();
    files
}

#[test]
fn every_property_has_a_fuzz_target_and_a_corpus() {
    let stems = |folder: &str| -> BTreeSet<String> {
        let stem =
            |path: &PathBuf| path.file_stem().map(|stem| stem.to_string_lossy().into_owned());
        files(&fuzz(folder)).iter().filter_map(stem).collect()
    };
    let properties: BTreeSet<String> = PROPERTIES.iter().map(|(name, _)| (*name).into()).collect();
    assert_eq!(stems("targets"), properties);
    assert_eq!(stems("corpus"), properties);
}

#[test]
#[ignore = "slow: the whole corpus of the fuzzer"]
fn every_property_holds_for_its_corpus() {
    for (name, assert_property) in PROPERTIES {
        let corpus = fs::read_to_string(fuzz(&format!("corpus/{name}.jsonl"))).unwrap();
        assert!(!corpus.is_empty(), "{name}");
        for line in corpus.lines() {
            // The test harness only shows this if the test fails.
            eprintln!("{name}: {line}");
            let input: serde_json::Value = serde_json::from_str(line).unwrap();
            assert_property(input["text"].as_str().unwrap());
        }
    }
}
