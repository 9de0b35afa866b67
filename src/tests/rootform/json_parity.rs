//! Tests that a source has the same diagnostics in native syntax and in JSON. The samples and the
//! fixtures of the lints are converted to the other syntax.

use crate::diagnostic::Diagnostic;
use crate::lint::LintDeclaration;
use crate::lints::CATALOG;
use crate::source::file_types::Family;
use crate::tests::helpers::memory::{Sources, lint_sources};
use crate::tests::helpers::to_json::to_json;
use std::fs;
use std::path::{Path, PathBuf};

/// Fixtures that only make sense in one syntax, and the reason.
const NATIVE_ONLY: &[(&str, &str)] = &[
    ("legacy_index/bad_constant.rf.hcl", "a constant string is plain in JSON"),
    ("legacy_index/fixed_constant.rf.hcl", "the same"),
    ("invalid_label/bad.rf.hcl", "a label too many is a name in the body"),
    ("invalid_label/fixed_unsafe.rf.hcl", "the same"),
    ("redundant_parentheses/bad.rf.hcl", "constants in parentheses are plain in JSON"),
    ("redundant_parentheses/fixed.rf.hcl", "the same"),
    ("unknown_attribute/bad.rf.hcl", "an object is a block"),
    ("unknown_attribute/fixed_unsafe.rf.hcl", "the same"),
    ("unknown_attribute/bad_equals_sign.rf.hcl", "the same"),
    ("unknown_block/bad.rf.hcl", "a block where an attribute belongs is a value"),
    ("unknown_block/fixed_unsafe.rf.hcl", "the same"),
];

/// Returns the sources at `path`, which is a file or a directory, by their relative paths.
fn sources(path: &Path) -> Sources {
    let mut out = Sources::new();
    let mut left = vec![path.to_owned()];
    while let Some(next) = left.pop() {
        if next.is_dir() {
            left.extend(fs::read_dir(&next).unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }
        let name = next.to_string_lossy();
        if name.ends_with(".rf.hcl") || name.ends_with(".rf.json") {
            let below = next.strip_prefix(path).unwrap();
            let below = if below.is_empty() { next.file_name().unwrap().as_ref() } else { below };
            out.insert(below.to_owned(), fs::read_to_string(&next).unwrap());
        }
    }
    out
}

/// Returns the path of the converted JSON file. The order of the paths must not change.
fn renamed(path: &Path) -> PathBuf {
    let name = path.to_string_lossy();
    if name.ends_with(".rf.hcl") { format!("{name}.rf.json").into() } else { path.to_owned() }
}

fn in_json(sources: &Sources) -> Sources {
    let json = |(path, text): (&PathBuf, &String)| {
        let native = renamed(path) != *path;
        (renamed(path), if native { to_json(text) } else { text.clone() })
    };
    sources.iter().map(json).collect()
}

/// Lints that depend on the native syntax or on the text of a file.
const SPELLING: &[&str] = &[
    "byte-order-mark",
    // A constant string in JSON is always a literal.
    "constant-conditional",
    "interpolation-only",
    // These files are always JSON.
    "invalid-lock",
    "invalid-presentation",
    // The old extension only exists for native syntax.
    "legacy-file-name",
    // Only native syntax has an escape, which shows that `${` is meant as text.
    "reference-in-string",
    // Only reported if `rf` searches directories.
    "missing-manifest",
    "mixed-line-endings",
    "slash-comment",
    "syntax-error",
    // The converted files only contain comments in objects.
    "undocumented-disclosure",
    "unexplained-external",
    "unknown-directive",
    "unused-allow",
];

/// Checks whether a diagnostic depends on the meaning of a source and not on its syntax.
fn is_compared(diagnostic: &Diagnostic) -> bool {
    !SPELLING.contains(&diagnostic.lint)
}

/// Comparable form of a diagnostic: lint, code, and the normalized text of its spans in order.
type Compared = (&'static str, Option<&'static str>, Vec<String>);

fn compared(sources: &Sources, path: &Path, diagnostics: &[Diagnostic]) -> Vec<Compared> {
    let text = &sources[path];
    let mut diagnostics: Vec<&Diagnostic> = diagnostics.iter().filter(|f| is_compared(f)).collect();
    diagnostics.sort_by_key(|f| (f.span.start, f.lint, f.code, f.span.end));
    let one = |diagnostic: &&Diagnostic| {
        let mut places = vec![said(&text[diagnostic.span.range()])];
        for related in &diagnostic.related {
            let text = related.file.as_ref().map_or(text, |file| &file.text);
            places.push(said(&text[related.span.range()]));
        }
        (diagnostic.lint, diagnostic.code, places)
    };
    diagnostics.iter().map(one).collect()
}

/// Normalizes the text of a span. For a block header, this is the last label, and for a string, its
/// value.
fn said(place: &str) -> String {
    let place = if is_header(place) { place.rsplit(' ').next().unwrap_or(place) } else { place };
    let text = match serde_json::from_str::<String>(place) {
        Ok(text) => text,
        // Part of a JSON string.
        Err(_) => {
            serde_json::from_str(&format!("\"{place}\"")).unwrap_or_else(|_| place.to_owned())
        }
    };
    // Attribute and value.
    let text = text.replacen("\": ", " = ", 1);
    let text = text.trim_matches('"');
    text.strip_circumfix("${", '}').unwrap_or(text).to_owned()
}

/// Checks whether the text of a span is the type of a native block with its labels.
fn is_header(place: &str) -> bool {
    let mut words = place.split(' ');
    let block_type = words.next().unwrap_or_default();
    block_type.bytes().all(|b| b.is_ascii_lowercase() || b == b'_')
        && words.all(|word| word.len() > 1 && word.starts_with('"') && word.ends_with('"'))
}

/// Checks whether a value, such as a list, heredoc or computed value, is written differently in
/// JSON.
fn is_respelled(native: &str, json: &str) -> bool {
    let has_parentheses = native.starts_with("(\"") || native.starts_with("(\n");
    native.contains(['[', '{', '?', '<']) || has_parentheses || json == "null"
}

/// Checks that `sources` have the same diagnostics after conversion to JSON. Returns the lints of
/// these diagnostics.
fn check(sources: &Sources, shown: &str) -> Vec<&'static str> {
    let native = lint_sources(sources);
    if native.values().flatten().any(|diagnostic| diagnostic.lint == "syntax-error") {
        return Vec::new();
    }
    let json = in_json(sources);
    let found = lint_sources(&json);
    let mut seen = Vec::new();
    for (path, diagnostics) in &native {
        let shown = format!("{shown}: {}", path.display());
        let other = renamed(path);
        let native = compared(sources, path, diagnostics);
        let json = compared(&json, &other, &found[&other]);
        let codes = |all: &[Compared]| all.iter().map(|f| (f.0, f.1)).collect::<Vec<_>>();
        assert_eq!(codes(&native), codes(&json), "{shown}");
        for (native, json) in native.iter().zip(&json) {
            for (place, other) in native.2.iter().zip(&json.2) {
                let same = place == other || is_respelled(place, other);
                assert!(same, "{shown}: {native:?}, {json:?}");
            }
            assert_eq!(native.2.len(), json.2.len(), "{shown}: {native:?}, {json:?}");
        }
        seen.extend(native.iter().map(|diagnostic| diagnostic.0));
    }
    seen
}

fn below(path: &Path) -> Vec<PathBuf> {
    let mut entries: Vec<_> =
        fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()).collect();
    entries.sort();
    entries
}

#[test]
fn samples_have_the_same_diagnostics_in_json() {
    let samples = Path::new(env!("CARGO_MANIFEST_DIR")).join("samples");
    let mut sources = sources(&samples);
    // Its constant in parentheses is plain in JSON.
    sources.remove(Path::new("untidy/network/rules.rf.hcl"));
    assert!(sources.len() > 20);
    check(&sources, "samples");
}

#[test]
fn fixtures_have_the_same_diagnostics_in_json() {
    let mut seen = Vec::new();
    let lints = Path::new(env!("CARGO_MANIFEST_DIR")).join("lints");
    for folder in below(&lints) {
        if !folder.is_dir() {
            continue;
        }
        for fixture in below(&folder) {
            let shown = fixture.strip_prefix(&lints).unwrap().display().to_string();
            if NATIVE_ONLY.iter().all(|(name, _)| Path::new(name) != Path::new(&shown)) {
                seen.extend(check(&sources(&fixture), &shown));
            }
        }
    }
    assert!(seen.len() > 500, "{}", seen.len());
    let of_language = |lint: &&LintDeclaration| lint.languages.contains(&Family::Rootform);
    let unseen = CATALOG.iter().copied().filter(of_language).map(|lint| lint.name);
    let unseen: Vec<_> =
        unseen.filter(|name| !SPELLING.contains(name) && !seen.contains(name)).collect();
    assert_eq!(unseen, [""; 0], "no fixture shows these in both syntaxes");
}
