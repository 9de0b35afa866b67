//! Tests of all lints with their fixtures: a lint must report the errors in `bad*`, nothing in
//! `good*`, and its fixes must produce `fixed*`.
//!
//! `CONTRIBUTING.md` explains the names of fixtures.

use crate::fuzz::comments::lasting_comments;
use crate::helpers::program::{command, with_slashes};
use crate::helpers::snapshot::assert_snapshot;
use rf_lint::languages::{FileType, Semantics};
use rf_lint::lint::{FixKind, Level, Lint};
use rf_lint::lints;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};

/// Texts of a fixture by their relative paths. A fixture is a file or a directory.
type Texts = BTreeMap<String, String>;

/// Diagnostic in a fixture. `place` is `LINE:COLUMN`, or `PATH:LINE:COLUMN` in a directory.
#[derive(Debug)]
struct Found {
    place: String,
    lint: String,
    code: Option<String>,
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
        let dir = tempfile::tempdir().unwrap();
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
    fn run(&self, dir: &Path, flags: &[&str]) -> Output {
        let mut command = command(dir, &["lint", "--color=never"]);
        command.stdin(Stdio::null());
        let config = Path::new(&self.name).join("rf-lint.toml");
        if dir.join(&config).exists() {
            command.arg("--config").arg(config);
        } else {
            command.arg("--no-config");
        }
        if self.lint.group.default_level() == Level::Allow {
            command.args(["-W", self.lint.name]);
        }
        let mut out = command.args(flags).arg(&self.name).output().expect("the program runs");
        out.stdout = with_slashes(&out.stdout, dir).into();
        out.stderr = with_slashes(&out.stderr, dir).into();
        let said = String::from_utf8_lossy(&out.stderr);
        assert!(matches!(out.status.code(), Some(0 | 1)), "{said}");
        out
    }

    /// Returns the diagnostics with the tested lint enabled.
    fn diagnostics(&self) -> Vec<Found> {
        let format = ["--format", "json"];
        let out = self.run(self.copy().path(), &format);
        let out: Value = serde_json::from_slice(&out.stdout).expect("JSON");
        let diagnostics = out["diagnostics"].as_array().expect("a list");
        let place = |diagnostic: &Value| {
            let start = &diagnostic["span"]["start"];
            let place = format!("{}:{}", start["line"], start["column"]);
            let path = diagnostic["path"].as_str().unwrap();
            let path = path.strip_prefix(&self.name).unwrap().trim_start_matches('/');
            let place = if path.is_empty() { place } else { format!("{path}:{place}") };
            let text = |name: &str| diagnostic[name].as_str().map(str::to_owned);
            Found { place, lint: text("lint").unwrap(), code: text("code") }
        };
        diagnostics.iter().map(place).collect()
    }

    /// Returns the texts after `--fix` with these `flags`.
    fn fixed(&self, flags: &[&str]) -> Texts {
        let dir = self.copy();
        let out = self.run(dir.path(), &[&["--fix"], flags].concat());
        let said = String::from_utf8_lossy(&out.stderr);
        assert!(!said.contains("undone"), "{}: {said}", self.shown());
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
fn bad_fixtures_have_the_expected_diagnostics_and_all_codes_of_their_lint() {
    for lint in lints::ALL.iter().copied() {
        let mut codes = BTreeSet::new();
        for fixture in Fixture::all(lint, "bad") {
            let stem = fixture.name.split('.').next().unwrap();
            let expected = fixture.folder.join(format!("{stem}.expect"));
            let expected = fs::read_to_string(&expected).unwrap_or_default();
            let found = fixture.diagnostics();
            let places: Vec<&str> = found.iter().map(|found| found.place.as_str()).collect();
            let others: Vec<_> = found.iter().filter(|f| f.lint != lint.name).collect();
            let shown = fixture.shown();
            assert!(others.is_empty(), "{shown}: {others:?}");
            assert_eq!(
                places,
                expected.lines().collect::<Vec<_>>(),
                "{shown}: see `{stem}.expect`"
            );
            assert!(!places.is_empty(), "{shown}: nothing is found");
            codes.extend(found.into_iter().filter_map(|found| found.code));
        }
        let named: BTreeSet<_> = lint.codes.iter().map(|&code| code.to_owned()).collect();
        assert_eq!(codes, named, "{}", lint.name);
    }
}

#[test]
fn good_fixtures_have_no_diagnostics_with_all_lints() {
    for fixture in lints::ALL.iter().flat_map(|lint| Fixture::all(lint, "good")) {
        let mut out = fixture.run(fixture.copy().path(), &["-W", "pedantic"]);
        // The modules of other lints are in as few files as possible.
        let layout = "nonstandard-layout";
        if String::from_utf8_lossy(&out.stdout).contains(layout)
            && !fixture.shown().starts_with(layout)
        {
            out = fixture.run(fixture.copy().path(), &["-W", "pedantic", "-A", layout]);
        }
        let said = String::from_utf8_lossy(&out.stdout);
        assert!(
            said.is_empty() && out.stderr.ends_with(b": no problems found\n"),
            "{}:\n{said}",
            fixture.shown()
        );
    }
}

#[test]
fn fixes_produce_the_fixed_fixtures_with_the_declared_safety() {
    for lint in lints::ALL.iter().copied() {
        let (mut safe, mut unsafe_too) = (false, false);
        for bad in Fixture::all(lint, "bad") {
            let before = bad.texts();
            let fixed = bad.sibling("fixed").map(|fixture| fixture.texts());
            safe |= fixed.is_some();
            let fixed = fixed.unwrap_or_else(|| before.clone());
            check_fix(&bad, &[], &before, &fixed);
            let all = bad.sibling("fixed_unsafe").map(|fixture| fixture.texts());
            unsafe_too |= all.is_some();
            check_fix(&bad, &["--unsafe-fixes"], &before, &all.unwrap_or(fixed));
        }
        let kind = match (safe, unsafe_too) {
            (false, false) => FixKind::None,
            (true, false) => FixKind::Safe,
            (false, true) => FixKind::Unsafe,
            (true, true) => FixKind::Either,
        };
        assert_eq!(lint.fix, kind, "{}", lint.name);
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

#[test]
fn terminal_output_of_fixtures() {
    for lint in lints::ALL.iter().copied() {
        let mut shown = String::new();
        for fixture in Fixture::all(lint, "bad") {
            let out = fixture.run(fixture.copy().path(), &[]);
            shown += &String::from_utf8(out.stdout).unwrap();
            shown += &String::from_utf8(out.stderr).unwrap();
        }
        assert_snapshot(&format!("lints/{}", lint.name), &shown);
    }
}
