//! Tests of all lints with their fixtures: a lint must report the errors in `bad*`, nothing in
//! `good*`, and its fixes must produce `fixed*`.
//!
//! `CONTRIBUTING.md` explains the names of fixtures.

use crate::fuzz::comments::lasting_comments;
use crate::helpers::program::{Run, run_with_summary, temporary_directory};
use crate::helpers::snapshot::assert_snapshot;
use rf_lint::languages::{FileType, Semantics};
use rf_lint::lint::{FixKind, Level, Lint};
use rf_lint::lints;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Texts of a fixture by their relative paths. A fixture is a file or a directory.
type Texts = BTreeMap<String, String>;

/// Diagnostic in a fixture. `place` is `LINE:COLUMN`, or `PATH:LINE:COLUMN` in a directory.
#[derive(Debug)]
struct Found {
    place: String,
    lint: String,
    code: Option<String>,
    has_fix: bool,
}

struct Fixture {
    lint: &'static Lint,
    /// Folder of the lint.
    folder: PathBuf,
    /// Name in the folder, such as `bad_json.hcl.json`.
    name: String,
}

impl Fixture {
    /// Returns the fixtures of `lint` whose names start with `kind`.
    fn all(lint: &'static Lint, kind: &str) -> Vec<Self> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lints");
        let folder = root.join(lint.name.replace('-', "_"));
        let entries = fs::read_dir(&folder).expect("a lint has a folder");
        let names = entries.map(|e| e.unwrap().file_name().into_string().expect("names are UTF-8"));
        let mut names: Vec<_> =
            names.filter(|name| name.starts_with(kind) && !name.ends_with(".expect")).collect();
        names.sort();
        names.into_iter().map(|name| Self { lint, folder: folder.clone(), name }).collect()
    }

    fn shown(&self) -> String {
        format!("{}/{}", self.lint.name, self.name)
    }

    /// Returns the fixture with the same name but `kind` instead of `bad`, if it exists.
    fn sibling(&self, kind: &str) -> Option<Self> {
        let name = self.name.replacen("bad", kind, 1);
        let there = self.folder.join(&name).exists();
        there.then(|| Self { lint: self.lint, folder: self.folder.clone(), name })
    }

    fn texts(&self) -> Texts {
        texts(&self.folder.join(&self.name))
    }

    /// Copies the fixture and the schemas next to it to a temporary directory.
    fn copy(&self) -> tempfile::TempDir {
        let dir = temporary_directory();
        for (inside, text) in self.texts() {
            let mut path = dir.path().join(&self.name);
            if !inside.is_empty() {
                path.push(inside);
            }
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        for entry in fs::read_dir(&self.folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap();
            if FileType::of(&path).semantics() == Semantics::Schema
                && !dir.path().join(name).exists()
            {
                fs::copy(&path, dir.path().join(name)).unwrap();
            }
        }
        dir
    }

    /// Runs `rf lint` on the copy of the fixture in `dir`. The tested lint is enabled, and the
    /// others have their default levels. A directory can contain its own configuration.
    fn run(&self, dir: &Path, flags: &[&str]) -> Run {
        let mut args = vec!["lint", "--color=never", &self.name];
        let config = format!("{}/rf-lint.toml", self.name);
        if dir.join(&config).exists() {
            args.extend(["--config", &config]);
        } else {
            args.push("--no-config");
        }
        if self.lint.group.default_level() == Level::Allow {
            args.extend(["-W", self.lint.name]);
        }
        let of_lint = fs::read_to_string(self.folder.join("flags")).unwrap_or_default();
        args.extend(of_lint.split_whitespace());
        args.extend(flags);

        let run = run_with_summary(dir, &args);
        assert!(matches!(run.status, Some(0 | 1)), "{}", run.err);
        run
    }

    /// Returns the text that `rf lint` prints, and its diagnostics.
    fn check(&self) -> (String, Vec<Found>) {
        let dir = self.copy();
        let run = self.run(dir.path(), &["--report", "json=.report"]);

        let report = fs::read(dir.path().join(".report")).unwrap();
        let out: Value = serde_json::from_slice(&report).expect("JSON");
        let diagnostics = out["diagnostics"].as_array().expect("a list");
        let place = |diagnostic: &Value| {
            let start = &diagnostic["span"]["start"];
            let place = format!("{}:{}", start["line"], start["column"]);
            let path = diagnostic["path"].as_str().unwrap();
            let path = path.strip_prefix(&self.name).unwrap().trim_start_matches('/');
            let place = if path.is_empty() { place } else { format!("{path}:{place}") };
            let text = |name: &str| diagnostic[name].as_str().map(str::to_owned);
            let has_fix = !diagnostic["fix"].is_null();
            Found { place, lint: text("lint").unwrap(), code: text("code"), has_fix }
        };
        (run.out + &run.err, diagnostics.iter().map(place).collect())
    }

    /// Returns the texts after `--fix` with these `flags`.
    fn fixed(&self, flags: &[&str]) -> Texts {
        let dir = self.copy();
        let run = self.run(dir.path(), &[&["--fix"], flags].concat());
        assert!(!run.err.contains("reverted"), "{}: {}", self.shown(), run.err);
        texts(&dir.path().join(&self.name))
    }
}

/// Returns the texts at `path`. The text of a single file has an empty path.
fn texts(path: &Path) -> Texts {
    fn add(path: &Path, name: &str, out: &mut Texts) {
        if path.is_dir() {
            for entry in fs::read_dir(path).unwrap() {
                let entry = entry.unwrap().file_name().into_string().unwrap();
                let inside =
                    if name.is_empty() { entry.clone() } else { format!("{name}/{entry}") };
                add(&path.join(&entry), &inside, out);
            }
        } else {
            out.insert(name.to_owned(), fs::read_to_string(path).expect("fixtures are UTF-8"));
        }
    }
    let mut out = Texts::new();
    add(path, "", &mut out);
    out
}

#[test]
fn bad_fixtures_have_their_diagnostics_and_fixes() {
    for lint in lints::ALL.iter().copied() {
        let mut output = String::new();
        let mut codes = BTreeSet::new();
        for fixture in Fixture::all(lint, "bad") {
            let (text, found) = fixture.check();
            check_places(&fixture, &found);
            check_fixes(&fixture, &found);

            output += &text;
            codes.extend(found.into_iter().filter_map(|found| found.code));
        }

        let declared: BTreeSet<_> = lint.codes.iter().map(|&code| code.to_owned()).collect();
        assert_eq!(codes, declared, "{}", lint.name);
        assert_snapshot(&format!("lints/{}", lint.name), &output);
    }
}

#[test]
fn good_fixtures_have_no_diagnostics_with_all_lints() {
    for fixture in lints::ALL.iter().flat_map(|lint| Fixture::all(lint, "good")) {
        let mut flags = vec!["-W", "pedantic"];
        // The modules of other lints are in as few files as possible.
        if fixture.lint.name != "nonstandard-layout" && !fixture.name.contains(".rf.") {
            flags.extend(["-A", "nonstandard-layout"]);
        }

        if fixture.lint.name != "unportable-schema" {
            flags.extend(["-A", "unportable-schema"]);
        }

        let run = fixture.run(fixture.copy().path(), &flags);
        let is_silent = run.out.is_empty() && run.err.ends_with(": no problems found\n");
        assert!(is_silent, "{}:\n{}{}", fixture.shown(), run.out, run.err);
    }
}

#[test]
fn lints_declare_the_safety_of_their_fixed_fixtures() {
    for lint in lints::ALL.iter().copied() {
        let bad = Fixture::all(lint, "bad");
        let has_safe = bad.iter().any(|bad| bad.sibling("fixed").is_some());
        let has_unsafe = bad.iter().any(|bad| bad.sibling("fixed_unsafe").is_some());

        let kind = match (has_safe, has_unsafe) {
            (false, false) => FixKind::None,
            (true, false) => FixKind::Safe,
            (false, true) => FixKind::Unsafe,
            (true, true) => FixKind::Either,
        };
        assert_eq!(lint.fix, kind, "{}", lint.name);
    }
}

/// Checks that only the tested lint is reported, at the places in the file `*.expect`.
fn check_places(bad: &Fixture, found: &[Found]) {
    let shown = bad.shown();
    let others: Vec<_> = found.iter().filter(|found| found.lint != bad.lint.name).collect();
    assert!(others.is_empty(), "{shown}: {others:?}");
    assert!(!found.is_empty(), "{shown}: nothing is found");

    let stem = bad.name.split('.').next().unwrap();
    let expected =
        fs::read_to_string(bad.folder.join(format!("{stem}.expect"))).unwrap_or_default();
    let places: Vec<&str> = found.iter().map(|found| found.place.as_str()).collect();
    assert_eq!(places, expected.lines().collect::<Vec<_>>(), "{shown}: see `{stem}.expect`");
}

/// Checks the results of the safe fixes and of all fixes.
fn check_fixes(bad: &Fixture, found: &[Found]) {
    let before = bad.texts();
    let safe = bad.sibling("fixed").map_or_else(|| before.clone(), |fixed| fixed.texts());
    let all = bad.sibling("fixed_unsafe").map_or_else(|| safe.clone(), |fixed| fixed.texts());

    if found.iter().any(|found| found.has_fix) {
        check_fix(bad, &[], &before, &safe);
        check_fix(bad, &["--unsafe-fixes"], &before, &all);
    } else {
        assert_eq!(all, before, "{}: no fix is offered", bad.shown());
    }
}

/// Checks that `--fix` with `flags` produces `expected`, keeps all comments, and changes nothing if
/// it runs again.
fn check_fix(bad: &Fixture, flags: &[&str], before: &Texts, expected: &Texts) {
    let shown = format!("{} --fix {}", bad.shown(), flags.join(" "));
    let fixed = bad.fixed(flags);
    for (path, text) in expected {
        assert_eq!(fixed.get(path), Some(text), "{shown}: {path}");
        let name = if path.is_empty() { &bad.name } else { path };
        let kept = |text: &str| lasting_comments(text, FileType::of(Path::new(name)));
        assert_eq!(kept(text), kept(&before[path]), "{shown}: comments");
    }
    assert_eq!(fixed.len(), expected.len(), "{shown}");
    for kind in ["fixed", "fixed_unsafe"] {
        let Some(fixture) = bad.sibling(kind).filter(|f| f.texts() == *expected) else { continue };
        assert_eq!(fixture.fixed(flags), *expected, "{shown}: a second run changes more");
    }
}

#[test]
fn every_fixed_fixture_has_a_bad_one() {
    for fixture in lints::ALL.iter().flat_map(|lint| Fixture::all(lint, "fixed")) {
        let bads = ["fixed_unsafe", "fixed"].map(|kind| fixture.name.replacen(kind, "bad", 1));
        let there = bads.iter().any(|name| fixture.folder.join(name).exists());
        assert!(there, "{}", fixture.shown());
    }
}
