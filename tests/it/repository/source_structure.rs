//! Checks the structure of the sources: a layer only imports the layers below it, and the
//! messages of a lint stay in its directory.

use crate::helpers::program::TestDir;
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The directories that the command line may import. `docs/architecture.md` says what it needs them for.
const CLI_IMPORTS: [&str; 7] =
    ["config", "diagnostic", "lint", "project", "report", "server", "source"];

/// The directories whose children are layers of their own.
const GROUPS: [&str; 2] = ["languages", "semantic"];

/// Returns the source files below `directory`, without those of unit tests.
fn sources(directory: &Path) -> Vec<PathBuf> {
    files_with_suffix(directory, ".rs")
}

fn files_with_suffix(directory: &Path, suffix: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if path.is_dir() {
            found.extend(files_with_suffix(&path, suffix));
        } else if path.to_string_lossy().ends_with(suffix) {
            found.push(path);
        }
    }
    found
}

/// Returns the code of a file, without its unit tests.
fn code(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap();
    text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned()
}

/// Returns the layer of a module or an item, from the names in its path.
fn layer_of(names: &[&str]) -> String {
    match names {
        [group, child, ..] if GROUPS.contains(group) => format!("{group}/{child}"),
        [name, ..] => (*name).to_owned(),
        [] => String::new(),
    }
}

/// Returns the layers that each layer imports.
fn imports() -> BTreeMap<String, BTreeSet<String>> {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    // `pub use` and the macros of `compat` only give items their released paths.
    let no_import = Regex::new(r"//.*|pub use [^;]*;|\$crate::compat|pub\(in [^)]*\)").unwrap();
    let import = Regex::new(r"\b(crate::|(?:super::)+)([\w:]*)").unwrap();

    let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for path in sources(&package.join("src")).into_iter().chain(sources(&package.join("lints"))) {
        let below = path.strip_prefix(package).expect("a file of the package").with_extension("");
        let names = below.iter().map(|name| name.to_str().unwrap());
        let module: Vec<&str> = names.filter(|name| !matches!(*name, "src" | "mod")).collect();

        let used = imports.entry(layer_of(&module)).or_default();
        for found in import.captures_iter(&no_import.replace_all(&code(&path), "")) {
            let start = match found[1].matches("super").count() {
                0 => 0,
                steps => module.len().saturating_sub(steps),
            };
            let names: Vec<&str> =
                module[..start].iter().copied().chain(found[2].split("::")).collect();
            used.insert(layer_of(&names));
        }

        // A path without a name is completed by a macro.
        used.retain(|layer| !layer.is_empty() && *layer != layer_of(&module));
    }
    imports
}

/// Returns the position of each layer in the tree of `docs/architecture.md`, from the top.
fn layers() -> BTreeMap<String, usize> {
    let guide = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/architecture.md");
    let guide = fs::read_to_string(guide).unwrap();
    let (_, section) = guide.split_once("## Layers").expect("the guide describes the layers");
    let tree = section.split("```").nth(1).expect("the section starts with the tree");

    let mut layers = BTreeMap::new();
    let mut parent = "";
    for (position, line) in tree.lines().enumerate() {
        let entries = line
            .split_whitespace()
            .map_while(|word| word.strip_suffix('/').or(word.strip_suffix(".rs")));
        for name in entries {
            if line.starts_with(' ') {
                layers.insert(format!("{parent}/{name}"), position);
            } else {
                layers.insert(name.to_owned(), position);
                parent = name;
            }
        }
    }

    layers.insert("lints".to_owned(), layers["lint"]);
    // Any layer may use the messages of a lint.
    layers.insert("messages".to_owned(), usize::MAX);
    layers
}

#[test]
fn imports_follow_the_order_of_the_layers() {
    let layers = layers();
    let mut wrong = Vec::new();
    for (module, used) in imports() {
        let layer = layers
            .get(&module)
            .unwrap_or_else(|| panic!("add `{module}` to the tree of the guide"));

        for used in used {
            let is_allowed = match layers.get(&used) {
                None => {
                    wrong.push(format!(
                        "{module} imports {used}, which is no layer; use the path of its definition"
                    ));
                    continue;
                }
                // The single files are in the last line of the tree, and may use each other.
                Some(other) if other == layer => {
                    matches!(&*module, "lint" | "lints") || is_single_file(&module)
                }
                Some(other) => other > layer,
            };
            if !is_allowed {
                wrong.push(format!("{module} imports {used}, which is not below it"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn is_single_file(layer: &str) -> bool {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("src/{layer}.rs")).exists()
}

#[test]
fn command_line_leaves_the_work_to_the_engine() {
    let imports = imports();
    let forbidden: Vec<&str> = imports["cli"]
        .iter()
        .map(String::as_str)
        .filter(|layer| !is_single_file(layer) && !CLI_IMPORTS.contains(layer))
        .collect();
    assert!(forbidden.is_empty(), "move the code that needs {forbidden:?} to `src/project`");
}

#[test]
fn there_are_no_import_cycles() {
    let mut imports = imports();
    assert!(imports["cli"].contains("project") && imports["lint"].contains("lints"));
    // `lint` lists all lints, which use its types. This cycle is allowed.
    imports.get_mut("lint").expect("a module").remove("lints");
    imports.insert("messages".to_owned(), BTreeSet::new());
    while let Some(module) = imports.iter().find(|(_, used)| used.is_empty()) {
        let module = module.0.clone();
        imports.remove(&module);
        for used in imports.values_mut() {
            used.remove(&module);
        }
    }
    assert!(imports.is_empty(), "import cycle among {imports:#?}");
}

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
fn a_lint_without_passes_lists_the_modules_that_report_it() {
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
        if !text.contains("declare_lint! {") || text.contains("passes:") {
            continue;
        }

        let lint = path.parent().unwrap().file_name().unwrap().to_str().unwrap();
        let entries = text.lines().filter_map(|line| line.strip_prefix("//! - `"));
        let listed: Vec<&str> = entries.map(|entry| entry.trim_end_matches('`')).collect();

        for reporter in &users[lint] {
            let is_listed = listed.iter().any(|entry| reporter.starts_with(entry));
            assert!(is_listed, "add `{}` to the list in {}", reporter.display(), path.display());
        }
        for entry in listed {
            let is_used = users[lint].iter().any(|reporter| reporter.starts_with(entry));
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
                    "diagnostic" | "messages" | "sort" | "span" | "suggest" | "text"
                );
                assert!(is_basic, "{} imports `{}`", path.display(), &found[1]);
            }
        }
    }
}

#[test]
fn closures_do_not_compile_the_sort_again() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    for path in sources(&package.join("src")).into_iter().chain(sources(&package.join("lints"))) {
        let code = code(&path);
        let has_own_sort = code.contains(".sort_by") || code.contains(".sort_unstable_by");
        assert!(
            !has_own_sort || path.ends_with("src/sort.rs"),
            "use `crate::sort` in {}",
            path.display()
        );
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
