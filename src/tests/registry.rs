//! Tests that the list of lints and the folders in `lints/` match, and that each folder contains a page
//! in the common format and fixtures. `tests/cases/fixtures.rs` tests the fixtures themselves.

use crate::lint::{FixKind, LintDeclaration};
use crate::lints::CATALOG;
use crate::source::file_types::{FileType, Semantics};
use crate::tests::fuzz::comments::lasting_comments;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The sections of every page. "Fix safety" and "Options" follow them if the lint has any.
const HEADINGS: [&str; 4] = ["What it does", "Why", "Example", "What to write instead"];

fn folder(lint: &LintDeclaration) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lints").join(lint.name.replace('-', "_"))
}

/// Returns the names of the files in the folder of `lint`.
fn names(lint: &LintDeclaration) -> Vec<String> {
    let entries = fs::read_dir(folder(lint)).expect("a lint has a folder");
    let name = |entry: fs::DirEntry| entry.file_name().to_string_lossy().into_owned();
    entries.map(|entry| name(entry.expect("a folder can be read"))).collect()
}

#[test]
fn every_lint_has_a_folder() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lints");
    let folders: BTreeSet<PathBuf> = fs::read_dir(root)
        .expect("the folder can be read")
        .map(|entry| entry.expect("a folder can be read").path())
        .filter(|path| path.is_dir())
        .collect();
    let lints: BTreeSet<PathBuf> = CATALOG.iter().map(|lint| folder(lint)).collect();
    assert_eq!(folders, lints);
    assert_eq!(lints.len(), CATALOG.len(), "two lints have one name");
}

#[test]
fn lint_metadata_is_valid() {
    for lint in CATALOG {
        let name = lint.name;
        assert!(name.chars().all(|c| c.is_ascii_lowercase() || c == '-'), "{name}");
        assert!(!lint.summary.is_empty() && !lint.summary.ends_with('.'), "{name}: summary");
        assert!(lint.summary.len() <= 80, "{name}: the summary is long");
        for code in lint.codes {
            assert!(code.chars().all(|c| c.is_ascii_uppercase() || c == '_'), "{name}: {code}");
        }
    }
}

#[test]
fn lints_are_sorted_by_group() {
    for (earlier, later) in CATALOG.iter().zip(&CATALOG[1..]) {
        assert!(
            earlier.group <= later.group,
            "`{}` ({}) stands before `{}` ({}): move one of them below the comment with its group, in the catalog \
             in `lints/mod.rs`",
            earlier.name,
            earlier.group.name(),
            later.name,
            later.group.name(),
        );
    }
}

#[test]
fn pages_have_the_same_sections() {
    for lint in CATALOG {
        let name = lint.name;
        let mut lines = lint.page.lines();
        assert_eq!(lines.next(), Some(format!("# {name}").as_str()));
        let mut in_code = false;
        let mut headings = Vec::new();
        let mut sections: Vec<String> = Vec::new();
        for line in lines {
            assert!(line.chars().count() <= 80, "{name}: a long line: {line}");
            assert_eq!(line.trim_end(), line, "{name}: spaces at the end of a line: {line}");
            in_code ^= line.starts_with("```");
            match line.strip_prefix("## ").filter(|_| !in_code) {
                Some(heading) => {
                    headings.push(heading);
                    sections.push(String::new());
                }
                None => sections.last_mut().into_iter().for_each(|text| text.push_str(line)),
            }
        }
        assert!(!in_code, "{name}: a block of code is not closed");
        let headings = headings.trim_suffix(&["Options"]);
        let safety = (headings.last() == Some(&"Fix safety")).then(|| &*sections[HEADINGS.len()]);
        assert_eq!(headings.trim_suffix(&["Fix safety"]), HEADINGS, "{name}");
        assert!(sections.iter().all(|text| !text.is_empty()), "{name}: an empty section");
        let [_, _, example, instead, ..] = &sections[..] else { unreachable!() };
        let has_code = |text: &str| text.contains("```hcl") || text.contains("```json");
        assert!(has_code(example), "{name}: no example");
        assert!(has_code(instead), "{name}: nothing to write instead");
        let is_explained = match lint.fix {
            // The section can say why there is no fix.
            FixKind::None => safety.is_none_or(|text| text.starts_with("There is no fix")),
            FixKind::Safe => safety.is_some_and(|text| text.starts_with("Safe.")),
            FixKind::Unsafe => safety.is_some_and(|text| text.starts_with("Unsafe.")),
            FixKind::Either => safety.is_some(),
        };
        assert!(is_explained, "{name}: {safety:?}");
    }
}

/// `rf explain`, editors, and SARIF reports show a page where such a link leads nowhere.
#[test]
fn pages_have_no_relative_links() {
    for lint in CATALOG {
        let mut targets = lint.page.split("](").skip(1);
        assert!(targets.all(|target| target.starts_with("https://")), "{}", lint.name);
    }
}

#[test]
fn every_lint_has_fixtures() {
    for lint in CATALOG {
        let names = names(lint);
        for kind in ["bad", "good"] {
            let there = names.iter().any(|name| name.starts_with(kind));
            assert!(there, "{}: no {kind} fixture", lint.name);
        }
        for name in names {
            let known = ["bad", "good", "fixed"].iter().any(|kind| name.starts_with(kind));
            let is_code =
                Path::new(&name).extension().is_some_and(|e| e == "rs") || name == "messages";
            let known = known
                || is_code
                || ["page.md", "flags"].contains(&&*name)
                || FileType::of(Path::new(&name)).semantics() == Semantics::Schema;
            assert!(known, "{}: what is {name} for?", lint.name);
        }
    }
}

#[test]
fn only_errors_that_prevent_parsing_have_a_fixed_level() {
    let fixed: Vec<_> =
        CATALOG.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();
    assert_eq!(fixed, ["syntax-error", "nesting-too-deep"]);
    assert!(fixed.iter().all(|name| LintDeclaration::named(name).is_some()));
}

#[test]
fn the_documentation_lists_all_lints() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = fs::read_to_string(root.join("docs/lints.md")).expect("a page of lints");
    for lint in CATALOG {
        let link = format!("[`{}`](", lint.name);
        assert!(page.contains(&link), "docs/lints.md lacks `{}`: run `.ci/generate`", lint.name);
    }
}

/// `tests/cases/fixtures.rs` tests that the `fixed*` fixtures are the results of the fixes.
#[test]
fn fixes_keep_the_comments_of_fixtures() {
    for lint in CATALOG {
        for name in names(lint) {
            let ending = name.strip_prefix("fixed_unsafe").or(name.strip_prefix("fixed"));
            if let Some(ending) = ending {
                let bad = folder(lint).join(format!("bad{ending}"));
                assert_same_comments(&bad, &folder(lint).join(&name));
            }
        }
    }
}

/// Compares the comments of two files, or those of all files in two directories.
fn assert_same_comments(bad: &Path, fixed: &Path) {
    if fixed.is_dir() {
        for entry in fs::read_dir(fixed).unwrap() {
            let name = entry.unwrap().file_name();
            assert_same_comments(&bad.join(&name), &fixed.join(&name));
        }
        return;
    }

    let comments = |path| lasting_comments(&fs::read_to_string(path).unwrap(), FileType::of(bad));
    assert_eq!(
        comments(fixed),
        comments(bad),
        "the fix of `{}` must keep its comments",
        bad.display()
    );
}
