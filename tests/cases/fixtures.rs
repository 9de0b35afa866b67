//! Tests a lint with its fixtures: it must report the errors in `bad*`, nothing in
//! `good*`, and its fixes must produce `fixed*`.
//!
//! `CONTRIBUTING.md` explains the names of fixtures. When snapshots are updated, the expected results are written too.

use crate::helpers::catalog::{Lint, is_schema};
use crate::helpers::program::{Run, run_with_summary, temporary_directory};
use crate::helpers::snapshot::{UPDATE, assert_snapshot, is_updating};
use serde_json::Value;
use similar::TextDiff;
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
        let folder = lint.folder();
        let entries = fs::read_dir(&folder).expect("a lint has a folder");
        let names = entries.map(|e| e.unwrap().file_name().into_string().expect("names are UTF-8"));
        let mut names: Vec<_> =
            names.filter(|name| name.starts_with(kind) && !name.ends_with(".expect")).collect();
        names.sort();
        names.into_iter().map(|name| Self { lint, folder: folder.clone(), name }).collect()
    }

    fn shown(&self) -> String {
        format!("lints/{}/{}", self.lint.name.replace('-', "_"), self.name)
    }

    /// Returns the fixture with the same name but `kind` instead of `bad`.
    fn sibling(&self, kind: &str) -> Self {
        Self {
            lint: self.lint,
            folder: self.folder.clone(),
            name: self.name.replacen("bad", kind, 1),
        }
    }

    fn exists(&self) -> bool {
        self.folder.join(&self.name).exists()
    }

    fn texts(&self) -> Texts {
        texts(&self.folder.join(&self.name))
    }

    /// Copies the fixture and the schemas next to it to a temporary directory.
    fn copy(&self) -> tempfile::TempDir {
        let dir = temporary_directory();
        write_texts(&dir.path().join(&self.name), &self.texts());
        for entry in fs::read_dir(&self.folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap();
            if is_schema(&path) && !dir.path().join(name).exists() {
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
        if self.lint.level == "allow" {
            args.extend(["-W", &self.lint.name]);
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

fn write_texts(fixture: &Path, texts: &Texts) {
    for (inside, text) in texts {
        let path = if inside.is_empty() { fixture.to_owned() } else { fixture.join(inside) };
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
}

/// Calls `visit` for each bad fixture of a lint, with its name, the directory of a copy, and a function that runs
/// `rf lint` there with further flags.
pub(crate) fn visit_bad(
    lint: &'static Lint,
    visit: &impl Fn(&str, &Path, &dyn Fn(&[&str]) -> Run),
) {
    for bad in Fixture::all(lint, "bad") {
        let dir = bad.copy();
        visit(&bad.shown(), dir.path(), &|flags| bad.run(dir.path(), flags));
    }
}

/// Checks all fixtures of a lint.
pub(crate) fn check(lint: &'static Lint) {
    let mut output = String::new();
    let mut codes = BTreeSet::new();
    for bad in Fixture::all(lint, "bad") {
        let (text, found) = bad.check();
        check_places(&bad, &found, &text);
        check_fixes(&bad, &found);

        output += &text;
        codes.extend(found.into_iter().filter_map(|found| found.code));
    }

    let declared: BTreeSet<_> = lint.codes.iter().cloned().collect();
    assert_eq!(
        codes, declared,
        "the bad fixtures must show exactly the `codes` of the declaration"
    );
    check_declared_safety(lint);

    Fixture::all(lint, "good").iter().for_each(check_good);
    Fixture::all(lint, "fixed").iter().for_each(check_has_bad_sibling);
    assert_snapshot(&format!("lints/{}", lint.name), &output);
}

/// Checks that only the tested lint is reported, at the places in the file `*.expect`.
fn check_places(bad: &Fixture, found: &[Found], output: &str) {
    let shown = bad.shown();
    assert!(
        !found.is_empty(),
        "`{shown}` has no diagnostic. The name of a file selects its language, and `bad.hcl` is plain HCL: for \
         Terraform, write `bad_module/main.tf`.\n{output}"
    );
    if let Some(other) = found.iter().find(|found| found.lint != bad.lint.name) {
        panic!("change `{shown}` so that `{}` does not report it too:\n{output}", other.lint);
    }

    let name = format!("{}.expect", bad.name.split('.').next().unwrap());
    let places: String = found.iter().flat_map(|found| [&found.place, "\n"]).collect();
    if is_updating() {
        fs::write(bad.folder.join(&name), &places).unwrap();
    }

    let expected = fs::read_to_string(bad.folder.join(&name)).unwrap_or_default();
    assert!(
        places == expected,
        "`{name}` lists other places than those in `{shown}`; {UPDATE}\n{}",
        diff(&expected, &places)
    );
}

/// Checks the results of the safe fixes and of all fixes.
fn check_fixes(bad: &Fixture, found: &[Found]) {
    let has_fix = found.iter().any(|found| found.has_fix);

    let mut previous = bad.texts();
    for (kind, flags) in [("fixed", &[][..]), ("fixed_unsafe", &["--unsafe-fixes"])] {
        let result = if has_fix { bad.fixed(flags) } else { bad.texts() };
        let fixed = bad.sibling(kind);

        // A fixture is only needed if these flags change something.
        if result != previous || fixed.exists() {
            check_fixed(&fixed, &result, flags);
        }
        previous = result;
    }
}

/// Checks that a fixture is the `result` of `--fix` with `flags`, and that a second run changes nothing.
fn check_fixed(fixed: &Fixture, result: &Texts, flags: &[&str]) {
    if is_updating() {
        write_texts(&fixed.folder.join(&fixed.name), result);
    }

    let shown = fixed.shown();
    assert!(fixed.exists(), "the lint has a fix, but `{shown}` is missing; {UPDATE}");

    let expected = fixed.texts();
    assert!(
        *result == expected,
        "`{shown}` is not the result of the fix; {UPDATE}\n{}",
        diff_all(&expected, result)
    );

    let again = fixed.fixed(flags);
    assert!(
        again == expected,
        "a second run changes `{shown}` again:\n{}",
        diff_all(&expected, &again)
    );
}

fn check_declared_safety(lint: &'static Lint) {
    let has_fixture = |kind| Fixture::all(lint, "bad").iter().any(|bad| bad.sibling(kind).exists());
    let shown = match (has_fixture("fixed"), has_fixture("fixed_unsafe")) {
        (false, false) => "",
        (true, false) => "safe",
        (false, true) => "unsafe",
        (true, true) => "safe or unsafe",
    };

    assert!(
        lint.fix == shown,
        "`{}` declares the fixes {:?}, but its fixtures show {shown:?}. Correct the declaration, or add a bad \
         fixture that gets the declared fix.",
        lint.name,
        lint.fix
    );
}

fn check_good(good: &Fixture) {
    let mut flags = vec!["-W", "pedantic"];
    // The modules of other lints are in as few files as possible.
    if good.lint.name != "nonstandard-layout" && !good.name.contains(".rf.") {
        flags.extend(["-A", "nonstandard-layout"]);
    }
    if good.lint.name != "unportable-schema" {
        flags.extend(["-A", "unportable-schema"]);
    }

    let run = good.run(good.copy().path(), &flags);
    let is_silent = run.out.is_empty() && run.err.ends_with(": no problems found\n");
    assert!(
        is_silent,
        "change `{}` so that no lint reports it:\n{}{}",
        good.shown(),
        run.out,
        run.err
    );
}

fn check_has_bad_sibling(fixed: &Fixture) {
    let names = ["fixed_unsafe", "fixed"].map(|kind| fixed.name.replacen(kind, "bad", 1));
    let has_sibling = names.iter().any(|name| fixed.folder.join(name).exists());
    assert!(has_sibling, "remove `{}`, since no bad fixture has its name", fixed.shown());
}

fn diff(expected: &str, found: &str) -> String {
    TextDiff::from_lines(expected, found).unified_diff().header("expected", "found").to_string()
}

fn diff_all(expected: &Texts, found: &Texts) -> String {
    let joined = |texts: &Texts| -> String {
        texts.iter().flat_map(|(path, text)| [path, "\n", text]).collect()
    };
    diff(&joined(expected), &joined(found))
}
