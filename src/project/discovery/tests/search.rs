//! Tests of finding, reading and replacing files: symlinks, ignore files, permissions and
//! concurrent changes.

use crate::config::{Config, ConfigChoice, ConfigError, ConfigFinder};
use crate::project::discovery::discover::{Discovered, LeavesOut, Options, SearchBounds, discover};
use crate::tests::helpers::rerun::{is_alone, is_unprivileged};
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use tempfile::TempDir;

/// Creates a directory with the given files and their parent directories. The content of each file
/// is its name.
fn tree(files: &[&str]) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    for file in files {
        write(&dir, file, file);
    }
    dir
}

fn write(dir: &TempDir, file: &str, content: &str) {
    let path = dir.path().join(file);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
}

fn link(dir: &TempDir, target: impl AsRef<Path>, name: &str) {
    let path = dir.path().join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    symlink(target, path).unwrap();
}

fn no_check(_: &Config) -> Vec<ConfigError> {
    Vec::new()
}

fn finder() -> ConfigFinder {
    ConfigFinder::new(ConfigChoice::Nearest, Arc::default(), no_check, <_>::default())
}

fn options(finder: &ConfigFinder) -> Options<'_> {
    Options { threads: 2, leaves_out: LeavesOut::IgnoredAndExcluded, force_exclude: false, finder }
}

/// Returns the files that are found for `paths` in `dir`, as relative paths.
fn find(dir: &TempDir, paths: &[&str]) -> Discovered {
    find_with(dir, paths, &options(&finder()))
}

fn find_with(dir: &TempDir, paths: &[&str], options: &Options<'_>) -> Discovered {
    let paths: Vec<PathBuf> = paths
        .iter()
        .map(|path| if path.is_empty() { dir.path().into() } else { dir.path().join(path) })
        .collect();
    discover(&paths, options, SearchBounds::WITHIN_ROOTS)
}

fn files(dir: &TempDir, found: &Discovered) -> Vec<String> {
    found.files.iter().map(|file| below(dir, &file.path)).collect()
}

fn problems(dir: &TempDir, found: &Discovered) -> Vec<(String, Option<&'static str>)> {
    found.problems.iter().map(|problem| (below(dir, &problem.path), problem.code())).collect()
}

fn below(dir: &TempDir, path: &Path) -> String {
    path.trim_prefix(dir.path()).to_string_lossy().into_owned()
}

fn assert_files(dir: &TempDir, found: &Discovered, expected: &[&str]) {
    assert_eq!(files(dir, found), expected);
    assert_eq!(problems(dir, found), [], "{:?}", found.problems);
}

fn git(dir: &TempDir) {
    fs::create_dir(dir.path().join(".git")).unwrap();
}

#[test]
fn files_are_found_in_a_fixed_order() {
    let dir = tree(&[
        "b/x.rf.json",
        "b.rf.hcl",
        "a-b/x.rf.hcl",
        "a/x.rf.hcl",
        "a/old.rf",
        "a/deep/er/x.rf.hcl",
        "a/main.tf",
        "a/plain.hcl",
        "a/data.json",
        "s.schema.hcl",
        "t.schema.hcl.json",
        ".hidden.rf.hcl",
        ".hidden/x.rf.hcl",
    ]);
    let found = find(&dir, &[""]);
    let expected = [
        ("a/deep/er/x.rf.hcl", "rootform"),
        ("a/main.tf", "terraform"),
        ("a/old.rf", "rootform"),
        ("a/plain.hcl", "hcl"),
        ("a/x.rf.hcl", "rootform"),
        ("a-b/x.rf.hcl", "rootform"),
        ("b/x.rf.json", "rootform"),
        ("b.rf.hcl", "rootform"),
        ("s.schema.hcl", "schema"),
        ("t.schema.hcl.json", "schema"),
    ];
    assert_files(&dir, &found, &expected.map(|(path, _)| path));
    for (file, (path, language)) in found.files.iter().zip(expected) {
        assert_eq!(file.file_type.language().name(), language, "{path}");
    }
    assert!(!found.files[0].named);
}

#[test]
fn named_file_is_selected_with_any_extension() {
    let dir = tree(&["main.tf", ".hidden.rf.hcl", "x.rf.hcl", ".gitignore"]);
    write(&dir, ".ignore", "x.rf.hcl");
    let found = find(&dir, &["x.rf.hcl", "main.tf", ".hidden.rf.hcl"]);
    assert_files(&dir, &found, &[".hidden.rf.hcl", "main.tf", "x.rf.hcl"]);
    assert_eq!(found.files[2].argument, 0);
    assert!(found.files.iter().all(|file| file.named));
}

#[test]
fn directory_with_a_source_extension_is_searched() {
    let dir = tree(&["x.rf.hcl/a.rf.hcl"]);
    assert_files(&dir, &find(&dir, &[""]), &["x.rf.hcl/a.rf.hcl"]);
}

#[test]
fn missing_path_is_reported() {
    let dir = tree(&["a.rf.hcl"]);
    let found = find(&dir, &["a.rf.hcl", "b.rf.hcl"]);
    assert_eq!(files(&dir, &found), ["a.rf.hcl"]);
    let message = found.problems[0].to_string();
    assert!(message.ends_with("b.rf.hcl` does not exist"), "{message}");
}

#[test]
fn gitignore_applies_only_in_a_repository() {
    let dir = tree(&["a.rf.hcl", "b.rf.hcl", "sub/c.rf.hcl", "d.rf.hcl"]);
    // The user's git configuration can ignore files in all repositories.
    if !is_alone(dir.path()) {
        return;
    }
    write(&dir, ".gitignore", "b.rf.hcl\nsub/\n");
    write(&dir, ".ignore", "d.rf.hcl\n");
    assert_files(&dir, &find(&dir, &[""]), &["a.rf.hcl", "b.rf.hcl", "sub/c.rf.hcl"]);
    git(&dir);
    assert_files(&dir, &find(&dir, &[""]), &["a.rf.hcl"]);
    let finder = finder();
    let all = Options { leaves_out: LeavesOut::Excluded, ..options(&finder) };
    let found = find_with(&dir, &[""], &all);
    assert_files(&dir, &found, &["a.rf.hcl", "b.rf.hcl", "d.rf.hcl", "sub/c.rf.hcl"]);
}

#[test]
fn file_with_two_paths_is_listed_once() {
    let dir = tree(&["a/x.rf.hcl", "a/y.rf.hcl"]);
    link(&dir, "x.rf.hcl", "a/0-link.rf.hcl");
    link(&dir, "a", "z");
    let found = find(&dir, &["a", "", "a/x.rf.hcl", "./a/./x.rf.hcl", "z", "z/y.rf.hcl"]);
    assert_files(&dir, &found, &["a/x.rf.hcl", "a/y.rf.hcl"]);
    assert_eq!((found.files[0].argument, found.files[0].named), (0, true));
    assert_files(&dir, &find(&dir, &[""]), &["a/x.rf.hcl", "a/y.rf.hcl"]);
}

#[test]
fn symlink_cycles_end() {
    let dir = tree(&["a/x.rf.hcl", "b/y.rf.hcl"]);
    link(&dir, "..", "a/up");
    link(&dir, ".", "a/self");
    link(&dir, "../b", "a/b");
    link(&dir, "../a", "b/a");
    link(&dir, "round.rf.hcl", "round");
    link(&dir, "round", "round.rf.hcl");
    let found = find(&dir, &[""]);
    assert_eq!(files(&dir, &found), ["a/x.rf.hcl", "b/y.rf.hcl"]);
    let expected = [("round.rf.hcl".to_owned(), Some("FILE_UNREADABLE"))];
    assert_eq!(problems(&dir, &found), expected);
}

#[test]
fn symlink_to_a_hidden_directory_is_followed() {
    let dir = tree(&[".store/x.rf.hcl"]);
    link(&dir, ".store", "seen");
    let found = find(&dir, &[""]);
    assert_files(&dir, &found, &["seen/x.rf.hcl"]);
    let real = fs::canonicalize(dir.path().join(".store/x.rf.hcl")).unwrap();
    assert_eq!(found.files[0].target.as_ref(), Some(&real));
}

#[test]
fn symlink_to_the_outside_is_reported_unless_named() {
    let other = tree(&["x.rf.hcl", "y.rf.hcl"]);
    let dir = tree(&["in.rf.hcl"]);
    link(&dir, other.path().join("x.rf.hcl"), "out.rf.hcl");
    link(&dir, other.path().join("x.rf.hcl"), "out.txt");
    let found = find(&dir, &[""]);
    assert_eq!(files(&dir, &found), ["in.rf.hcl"]);
    assert_eq!(problems(&dir, &found), [("out.rf.hcl".to_owned(), Some("SYMLINK_OUTSIDE_ROOT"))]);
    assert_files(&dir, &find(&dir, &["out.rf.hcl"]), &["out.rf.hcl"]);
}

#[test]
fn symlinked_directory_with_sources_outside_is_reported_once() {
    let other = tree(&["s/x.rf.hcl", "s/deep/y.rf.hcl", "s/z.rf.hcl", "empty/readme"]);
    let dir = tree(&["in.rf.hcl"]);
    link(&dir, other.path().join("s"), "out");
    link(&dir, other.path().join("empty"), "nothing");
    let found = find(&dir, &[""]);
    assert_eq!(files(&dir, &found), ["in.rf.hcl"]);
    assert_eq!(problems(&dir, &found), [("out".to_owned(), Some("SYMLINK_OUTSIDE_ROOT"))]);
    let message = found.problems[0].to_string();
    let target = fs::canonicalize(other.path().join("s")).unwrap();
    assert!(message.contains(&format!("to `{}`", target.display())), "{message}");
    assert!(message.contains("out/deep/y.rf.hcl` and 2 more were skipped"), "{message}");
    // A symlink that is named explicitly is followed.
    let found = find(&dir, &["out"]);
    assert_files(&dir, &found, &["out/deep/y.rf.hcl", "out/x.rf.hcl", "out/z.rf.hcl"]);
}

#[test]
fn dangling_symlinks_are_only_reported_for_source_names() {
    let dir = tree(&["a.rf.hcl", "skipped/readme"]);
    link(&dir, "nowhere", "b.rf.hcl");
    link(&dir, "nowhere", "c.txt");
    link(&dir, "nowhere", "skipped/d.rf.hcl");
    write(&dir, "rf-lint.toml", "[files]\nexclude = [\"skipped\"]");
    let expected = [("b.rf.hcl".to_owned(), Some("FILE_UNREADABLE"))];
    assert_eq!(problems(&dir, &find(&dir, &[""])), expected);
    assert_eq!(problems(&dir, &find(&dir, &["b.rf.hcl"])), expected);
}

#[test]
fn named_pipe_is_reported_and_does_not_block() {
    let dir = tree(&["a.rf.hcl"]);
    for name in ["p.rf.hcl", "p.txt"] {
        let status = Command::new("mkfifo").arg(dir.path().join(name)).status();
        assert!(status.expect("POSIX requires `mkfifo`").success());
    }
    let found = find(&dir, &[""]);
    assert_eq!(files(&dir, &found), ["a.rf.hcl"]);
    assert_eq!(problems(&dir, &found), [("p.rf.hcl".to_owned(), Some("FILE_NOT_REGULAR"))]);
    let found = find(&dir, &["p.txt"]);
    assert_eq!(problems(&dir, &found), [("p.txt".to_owned(), Some("FILE_NOT_REGULAR"))]);
    let error = crate::source::Source::read(dir.path().join("p.txt")).unwrap_err();
    assert_eq!(error.code(), "FILE_NOT_REGULAR");
}

#[test]
fn unreadable_directory_is_reported() {
    use std::os::unix::fs::PermissionsExt;
    if !is_unprivileged() {
        return;
    }

    let dir = tree(&["a.rf.hcl", "shut/b.rf.hcl"]);
    let shut = dir.path().join("shut");
    fs::set_permissions(&shut, fs::Permissions::from_mode(0o000)).unwrap();
    let found = find(&dir, &[""]);
    let root = find(&dir, &["shut"]);
    fs::set_permissions(&shut, fs::Permissions::from_mode(0o755)).unwrap();
    assert_eq!(files(&dir, &found), ["a.rf.hcl"]);
    assert_eq!(problems(&dir, &found), [("shut".to_owned(), Some("FILE_UNREADABLE"))]);
    assert_eq!(problems(&dir, &root), [("shut".to_owned(), Some("ROOT_UNREADABLE"))]);
}

/// The file system of macOS only takes names in UTF-8.
#[test]
#[cfg(target_os = "linux")]
fn names_can_have_any_encoding() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;
    let dir = tree(&["rf-lint.toml"]);
    write(&dir, "rf-lint.toml", "[files]\ninclude = [\"*.conf\"]");
    for name in [b"\xff.rf.hcl".as_slice(), b"\xfe.conf"] {
        fs::write(dir.path().join(OsStr::from_bytes(name)), "").unwrap();
    }
    assert_eq!(find(&dir, &[""]).files.len(), 2);
}

#[test]
fn many_source_roots_are_separated() {
    let names: Vec<String> =
        (0..200).map(|n| format!("r{}/d{}/f{n:03}.rf.hcl", n % 7, n % 13)).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let dir = tree(&names);
    let found = find(&dir, &["r0", "r1", "r2", "r3", "r4", "r5", "r6"]);
    assert_eq!(found.files.len(), 200);
    for file in &found.files {
        assert!(below(&dir, &file.path).starts_with(&format!("r{}/", file.argument)));
    }
    assert!(found.files.is_sorted_by(|a, b| a.path < b.path));
}

#[test]
fn relative_paths_are_shown_as_given() {
    let dir = tree(&["a/b.rf.hcl", "-/c.rf.hcl", "d.rf.hcl"]);
    if !is_alone(dir.path()) {
        return;
    }
    let finder = finder();
    let shown = |paths: &[&str]| -> Vec<PathBuf> {
        let paths: Vec<PathBuf> = paths.iter().map(PathBuf::from).collect();
        discover(&paths, &options(&finder), SearchBounds::WITHIN_ROOTS)
            .files
            .into_iter()
            .map(|file| file.path)
            .collect()
    };
    let paths = |paths: &[&str]| paths.iter().map(PathBuf::from).collect::<Vec<_>>();
    assert_eq!(shown(&[]), paths(&["-/c.rf.hcl", "a/b.rf.hcl", "d.rf.hcl"]));
    assert_eq!(shown(&["."]), shown(&[]));
    assert_eq!(shown(&["./a/"]), paths(&["a/b.rf.hcl"]));
    assert_eq!(shown(&["./d.rf.hcl", "a/../d.rf.hcl"]), paths(&["d.rf.hcl"]));
    let here = std::env::current_dir().unwrap();
    assert_eq!(shown(&["./-"]), [here.join("-/c.rf.hcl")]);
}
