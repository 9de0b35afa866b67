//! Tests of the lookup of configuration files, and of their effect on file discovery.

use crate::config::{ConfigChoice, ConfigFinder, ConfigFlags};
use crate::diagnostic::Level;
use crate::lint::settings::check_config;
use crate::project::discovery::discover::{LeavesOut, Options, SearchBounds, discover};
use crate::tests::helpers::disk::tree;
use indoc::indoc;
use std::path::Path;
use std::sync::Arc;
use tempfile::TempDir;

fn finder_for(choice: ConfigChoice) -> ConfigFinder {
    ConfigFinder::new(choice, Arc::default(), check_config, ConfigFlags::default())
}

fn nearest() -> ConfigFinder {
    finder_for(ConfigChoice::Nearest)
}

/// Returns the files that are found in `dir` as relative paths.
fn walk(dir: &TempDir, finder: &ConfigFinder) -> Vec<String> {
    walk_at(dir, &[""], false, finder)
}

fn walk_at(dir: &TempDir, at: &[&str], force: bool, finder: &ConfigFinder) -> Vec<String> {
    let options = Options {
        threads: 2,
        leaves_out: LeavesOut::IgnoredAndExcluded,
        force_exclude: force,
        finder,
    };
    let paths: Vec<_> = at.iter().map(|at| dir.path().join(at)).collect();
    let found = discover(&paths, &options, SearchBounds::WITHIN_ROOTS);
    assert!(found.problems.is_empty(), "{:?}", found.problems);
    let below =
        |path: &Path| path.strip_prefix(dir.path()).unwrap().to_string_lossy().replace('\\', "/");
    found.files.iter().map(|file| below(&file.path)).collect()
}

fn level(dir: &TempDir, file: &str, finder: &ConfigFinder) -> Option<Level> {
    let path = dir.path().join(file);
    finder.for_file(&path).lints_for(&path).filter_map(|setting| setting.level).last()
}

#[test]
fn only_the_nearest_configuration_applies() {
    let dir = tree(&[
        (".git/HEAD", ""),
        (
            "rf-lint.toml",
            indoc! {r#"
                [fmt]
                order = false
                [lints]
                pedantic = "deny""#},
        ),
        ("sub/rf-lint.toml", "[lints]\nnear-limit = \"warn\""),
        ("sub/deep/er/a.rf.hcl", ""),
    ]);
    let finder = nearest();
    assert_eq!(level(&dir, "a.rf.hcl", &finder), Some(Level::Deny));
    assert_eq!(level(&dir, "sub/deep/er/a.rf.hcl", &finder), Some(Level::Warn));
    let config = finder.for_file(&dir.path().join("sub/deep/er/a.rf.hcl"));
    assert!(config.style_for(dir.path()).order, "nothing is taken from further up");
}

#[test]
fn search_ends_at_the_repository_root() {
    let dir = tree(&[
        ("rf-lint.toml", "[lints]\npedantic = \"deny\""),
        ("repo/.git", "gitdir: elsewhere"),
        ("repo/sub/a.rf.hcl", ""),
        ("free/a.rf.hcl", ""),
    ]);
    let finder = nearest();
    assert_eq!(level(&dir, "repo/sub/a.rf.hcl", &finder), None);
    assert_eq!(level(&dir, "free/a.rf.hcl", &finder), Some(Level::Deny));
}

#[test]
fn one_configuration_or_none_can_be_selected() {
    let dir = tree(&[
        ("rf-lint.toml", "[lints]\npedantic = \"deny\""),
        ("other/my.toml", "[lints]\npedantic = \"allow\""),
    ]);
    let chosen = ConfigChoice::File(dir.path().join("other/my.toml"));
    let finder = finder_for(chosen);
    assert_eq!(level(&dir, "a.rf.hcl", &finder), Some(Level::Allow));
    let finder = finder_for(ConfigChoice::None);
    assert_eq!(level(&dir, "a.rf.hcl", &finder), None);
}

#[test]
fn missing_selected_configuration_is_an_error() {
    let dir = tree(&[]);
    let finder = finder_for(ConfigChoice::File(dir.path().join("x.toml")));
    let errors = finder.errors();
    assert_eq!(errors.len(), 1);
    assert!(errors[0].message.ends_with("x.toml`: the file does not exist"), "{}", errors[0]);
}

#[test]
fn errors_are_collected_once_and_in_order() {
    let dir = tree(&[
        ("a/rf-lint.toml", "[fmt]\nordr = true"),
        ("a/x.rf.hcl", ""),
        ("a/b/y.rf.hcl", ""),
        ("c/rf-lint.toml", "[lints]\npedantik = \"warn\""),
        ("c/x.rf.hcl", ""),
        ("d/rf-lint.toml/x.rf.hcl", ""),
    ]);
    let finder = nearest();
    assert_eq!(walk(&dir, &finder).len(), 4, "the walk goes on");
    let messages: Vec<_> = finder.errors().into_iter().map(|error| error.message).collect();
    assert_eq!(messages[0], "unknown key `ordr` in `[fmt]`");
    assert_eq!(messages[1], "unknown lint `pedantik`");
    assert!(messages[2].ends_with("rf-lint.toml`: it is a directory"), "{}", messages[2]);
    assert_eq!(messages.len(), 3);
}

#[test]
fn include_and_schemas_add_files_to_the_search() {
    let dir = tree(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [files]
                include = ["config/**/*.conf", "*.txt"]
                [[schema]]
                files = ["data/*.json"]
                path = "s.schema.hcl""#},
        ),
        ("config/a/b.conf", ""),
        ("config/.hidden.conf", ""),
        ("a.txt", ""),
        ("sub/a.txt", ""),
        ("data/x.json", ""),
        ("plain.hcl", ""),
    ]);
    let expected = ["a.txt", "config/a/b.conf", "data/x.json", "plain.hcl"];
    assert_eq!(walk(&dir, &nearest()), expected);
    let none = finder_for(ConfigChoice::None);
    assert_eq!(walk(&dir, &none), ["plain.hcl"]);
}

#[test]
fn exclude_does_not_apply_to_named_files() {
    let dir = tree(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [files]
                exclude = ["vendor", "**/gen/**", "x.rf.hcl"]"#},
        ),
        ("vendor/a.rf.hcl", ""),
        ("vendor/sub/rf-lint.toml", ""),
        ("vendor/sub/b.rf.hcl", ""),
        ("sub/gen/a.rf.hcl", ""),
        ("sub/x.rf.hcl", ""),
        ("x.rf.hcl", ""),
    ]);
    let finder = nearest();
    assert_eq!(walk(&dir, &finder), ["sub/x.rf.hcl"]);
    let named = ["x.rf.hcl", "vendor", "sub/gen/a.rf.hcl", "vendor/sub/b.rf.hcl"];
    let all = ["sub/gen/a.rf.hcl", "vendor/a.rf.hcl", "vendor/sub/b.rf.hcl", "x.rf.hcl"];
    assert_eq!(walk_at(&dir, &named, false, &finder), all);
    assert_eq!(walk_at(&dir, &named, true, &finder), [""; 0]);
}

#[test]
fn nested_configuration_applies_to_its_files() {
    let dir = tree(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [files]
                exclude = ["**/b.rf.hcl"]"#},
        ),
        ("a.rf.hcl", ""),
        ("b.rf.hcl", ""),
        ("sub/rf-lint.toml", "[files]\nexclude = [\"a.rf.hcl\"]"),
        ("sub/a.rf.hcl", ""),
        ("sub/b.rf.hcl", ""),
    ]);
    assert_eq!(walk(&dir, &nearest()), ["a.rf.hcl", "sub/b.rf.hcl"]);
}

#[test]
fn paths_are_made_absolute_without_resolving_symlinks() {
    let finder = nearest();
    let here = std::env::current_dir().unwrap();
    assert_eq!(finder.absolute(Path::new("./a/../b")), here.join("b"));
    assert_eq!(
        finder.absolute(Path::new("/a//./b/../../../c")),
        std::path::absolute("/c").unwrap()
    );
}
