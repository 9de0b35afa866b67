//! Checks the conventions of the sources, such as that the messages of a lint stay in its directory.

use super::sources::{code, files_with_suffix, sources};
use crate::helpers::program::TestDir;
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn names_of_lints_are_only_in_their_folders() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let names: Vec<String> = fs::read_dir(package.join("lints"))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir())
        .map(|path| path.file_name().unwrap().to_string_lossy().replace('_', "-"))
        .collect();
    let literal = Regex::new(&format!("\"({})\"", names.join("|"))).unwrap();
    let found: Vec<String> = sources(&package.join("src"))
        .into_iter()
        // Most of the lints that it names have no messages. Resolving an alias checks its name.
        .filter(|path| !path.ends_with("lint_aliases.rs"))
        .filter(|path| literal.is_match(&code(path)))
        .map(|path| path.strip_prefix(package).unwrap().to_string_lossy().replace('\\', "/"))
        .collect();
    assert!(found.is_empty(), "use the constant `NAME` of `crate::messages` in {found:?}");
}

#[test]
fn trees_are_walked_with_our_visitor() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let found: Vec<PathBuf> = ["src", "lints"]
        .into_iter()
        .flat_map(|directory| sources(&package.join(directory)))
        .filter(|path| code(path).contains("hcl_edit::visit::"))
        .collect();
    assert!(found.is_empty(), "use `crate::syntax::visit` in {found:?}");
}

#[test]
fn a_lint_lists_the_other_modules_that_report_it() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let call = Regex::new(r"\w+::new\(\s*(\w+)::NAME|\b(\w+)::([a-z{]\w*)").unwrap();

    // Functions like `is_legacy` and `keys_of` only inspect a diagnostic.
    let inspects = |function: &str| function.starts_with("is_") || function.ends_with("_of");
    let mut users: BTreeMap<String, BTreeSet<PathBuf>> = BTreeMap::new();
    for path in sources(&package.join("src")) {
        for found in
            call.captures_iter(&code(&path).replace("crate::", "").replace("messages::", ""))
        {
            if found.get(3).is_none_or(|function| !inspects(function.as_str())) {
                let module = found.get(1).or(found.get(2)).unwrap().as_str();
                let path = path.strip_prefix(package).unwrap();
                users.entry(module.to_owned()).or_default().insert(path.to_owned());
            }
        }
    }

    for path in sources(&package.join("lints")) {
        let text = code(&path);
        if !text.contains("declare_lint! {") {
            continue;
        }

        let lint = path.parent().unwrap().file_name().unwrap().to_str().unwrap();
        let entries = text.lines().filter_map(|line| line.strip_prefix("//! - `"));
        let listed: Vec<&str> = entries.map(|entry| entry.trim_end_matches('`')).collect();

        let reporters = users.remove(lint).unwrap_or_default();
        for reporter in &reporters {
            let is_listed = listed.iter().any(|entry| reporter.starts_with(entry));
            assert!(is_listed, "add `{}` to the list in {}", reporter.display(), path.display());
        }
        for entry in listed {
            let is_used = reporters.iter().any(|reporter| reporter.starts_with(entry));
            assert!(is_used, "remove `{entry}` from the list in {}", path.display());
        }
    }
}

#[test]
fn messages_import_only_basic_modules() {
    let import = Regex::new(r"(?m)^use crate::(\w+)").unwrap();
    for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lints")) {
        if path.iter().any(|name| name == "messages.rs" || name == "messages") {
            for found in import.captures_iter(&code(&path)) {
                let is_basic = matches!(
                    &found[1],
                    "diagnostic" | "messages" | "quoting" | "span" | "suggest" | "text"
                );
                assert!(is_basic, "{} imports `{}`", path.display(), &found[1]);
            }
        }
    }
}

/// On Windows, `Path::display` would put `\` next to the `/` of other paths.
#[test]
fn paths_are_shown_with_slashes() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    for path in sources(&package.join("src")).into_iter().chain(sources(&package.join("lints"))) {
        let has_display = code(&path).contains(".display()");
        assert!(!has_display, "use `PathText::with_slashes` in {}", path.display());
    }
}

/// The program loads them without checking them against the schema language.
#[test]
fn built_in_schemas_are_valid() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let schemas = files_with_suffix(&source, ".schema.hcl");
    assert!(schemas.len() >= 10, "{schemas:?}");

    for path in schemas {
        // Only built-in schemas have this setting, and loading one checks its value.
        let text = fs::read_to_string(&path).unwrap().replace("tolerates =", "# tolerates =");
        let dir = TestDir::new(&[("a.schema.hcl", &text)]);
        let found = dir.rf(&["lint", "--select", "invalid-schema", "a.schema.hcl"]).out;
        assert_eq!(found, "", "{}", path.display());
    }
}
