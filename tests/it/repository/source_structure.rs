//! Checks the structure of the sources: top-level modules only import from the layers below them, and
//! the messages of a lint stay in its directory.

use crate::helpers::program::TestDir;
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The directories that the command line may import. `docs/architecture.md` says what it needs them for.
const CLI_IMPORTS: [&str; 8] =
    ["config", "diagnostic", "languages", "lint", "project", "report", "server", "source"];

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

/// Returns the top-level module under which the module at a path counts.
fn layer_name(path: &str) -> String {
    let name = match path.split([':', '.']).next().unwrap_or_default() {
        "migration" => "lint",
        name => name,
    };
    name.to_owned()
}

/// Returns the top-level modules that each top-level module imports.
fn imports() -> BTreeMap<String, BTreeSet<String>> {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    // `pub use` and the macros of `compat` only give items their released paths.
    let comment = Regex::new(r"//.*|pub use [^;]*;|\$crate::compat").expect("a valid pattern");
    let import = Regex::new(r"crate::([\w:]+)").expect("a valid pattern");
    let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for path in sources(&package.join("src")).into_iter().chain(sources(&package.join("lints"))) {
        let below = path.strip_prefix(package).expect("a file of the package");
        let below = below.strip_prefix("src").unwrap_or(below);
        let module = layer_name(&below.to_string_lossy().replace(['/', '\\'], "::"));
        let code = code(&path);
        let code = comment.replace_all(&code, "");
        let used = imports.entry(module.clone()).or_default();
        used.extend(import.captures_iter(&code).map(|found| layer_name(&found[1])));
        used.remove(&module);
    }
    imports
}

/// Returns the position of each directory in the table of `docs/architecture.md`, from the top.
fn layers() -> BTreeMap<String, usize> {
    let guide = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/architecture.md");
    let guide = fs::read_to_string(guide).unwrap();
    let directory = Regex::new(r"`(?:src/)?(\w+)/`").unwrap();
    let rows = guide.lines().filter(|line| line.starts_with("| `src/"));
    let mut layers = BTreeMap::new();
    for (position, row) in rows.enumerate() {
        let first_cell = row.split('|').nth(1).unwrap();
        layers.extend(
            directory.captures_iter(first_cell).map(|found| (found[1].to_owned(), position)),
        );
    }
    layers
}

#[test]
fn imports_follow_the_order_of_the_layers() {
    let layers = layers();
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut wrong = Vec::new();
    for (module, used) in imports() {
        let Some(layer) = layers.get(&module) else {
            assert!(!source.join(&module).is_dir(), "`src/{module}/` is not in the table");
            // The single files in `src` are below all directories.
            let is_entry_point = module == "lib" || module == "main";
            let above = used.iter().filter(|used| layers.contains_key(*used) && !is_entry_point);
            wrong.extend(above.map(|used| format!("{module} imports {used}")));
            continue;
        };
        let is_allowed = |used: &String| {
            layers.get(used).is_none_or(|other| other > layer)
                || matches!((&*module, &**used), ("lint", "lints") | ("lints", "lint"))
        };
        let above = used.iter().filter(|used| !is_allowed(used));
        wrong.extend(above.map(|used| format!("{module} imports {used}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn command_line_leaves_the_work_to_the_engine() {
    let layers = layers();
    let imports = imports();

    // The single files in `src` are helpers for all layers. `messages` is a part of `lints`.
    let is_directory = |module: &str| layers.contains_key(module) || module == "messages";
    let forbidden: Vec<&str> = imports["cli"]
        .iter()
        .map(String::as_str)
        .filter(|module| is_directory(module) && !CLI_IMPORTS.contains(module))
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
        .filter(|path| literal.is_match(&code(path)))
        .map(|path| path.strip_prefix(package).unwrap().to_string_lossy().replace('\\', "/"))
        .collect();
    assert!(found.is_empty(), "use the constant `NAME` of `crate::messages` in {found:?}");
}

#[test]
fn messages_import_only_basic_modules() {
    let import = Regex::new(r"(?m)^use crate::(\w+)").unwrap();
    for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lints")) {
        if path.file_name().is_some_and(|name| name == "messages.rs") {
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
        let is_in_program = !path.components().any(|part| part.as_os_str() == "generator");
        let has_display = is_in_program && code(&path).contains(".display()");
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
        let dir = TestDir::new(&[("a.schema.hcl", &fs::read_to_string(&path).unwrap())]);
        let found = dir.rf(&["lint", "--select", "invalid-schema", "a.schema.hcl"]).out;
        assert_eq!(found, "", "{}", path.display());
    }
}
