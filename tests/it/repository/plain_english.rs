//! Messages, pages, help and documents avoid phrases that readers of rustc and ruff would stumble over.

use crate::helpers::program::TestDir;
use regex::Regex;
use std::fs;
use std::path::{Path, PathBuf};

/// Phrases with an ordinary alternative: "is not", "report", "refer to", "contain", "fix".
const PHRASES: &str = r"(?i)\b((this|it|that) is no \w+|says? nothing|speaks? of|(is|are) told of|stands? in|mend(s|ed)?|what came of|so many|is for \w+ to say|loud|at a glance|hardly what|beyond doubt)\b";

/// Returns the documents and snapshots below `directory`.
fn texts(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).expect("a directory");
    let paths = entries.map(|entry| entry.expect("an entry").path());
    let skipped = ["target", ".git", "node_modules"];
    paths
        .filter(|path| !skipped.iter().any(|name| path.ends_with(name)))
        .flat_map(|path| if path.is_dir() { texts(&path) } else { vec![path] })
        .filter(|path| path.extension().is_some_and(|it| it == "md" || it == "snap"))
        .collect()
}

fn assert_plain(name: &str, text: &str) {
    let phrases = Regex::new(PHRASES).expect("a valid pattern");
    let found: Vec<_> = phrases.find_iter(text).map(|found| found.as_str()).collect();
    assert!(found.is_empty(), "{name} contains {found:?}");
}

#[test]
fn documents_and_messages_are_in_plain_english() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let texts = texts(package);
    assert!(texts.len() > 150, "found only {} texts", texts.len());
    for path in texts {
        assert_plain(&path.display().to_string(), &fs::read_to_string(&path).expect("a text"));
    }
}

#[test]
fn the_help_is_in_plain_english() {
    let dir = TestDir::new(&[]);
    for command in ["fmt", "lint", "explain", "lints", "schema", "init"] {
        assert_plain(command, &dir.rf(&["help", command]).status(0).out);
    }
}
