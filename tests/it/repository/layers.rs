//! Checks that a layer only imports the layers below it.
//!
//! `docs/dev/architecture.md` lists the layers of `src`. Some of them list their own layers in their `mod.rs`.

use super::module_tree::{ItemPath, MODULES, ModuleTree, split_path};
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The directories that the command line may import. `docs/dev/architecture.md` says what it needs them for.
const CLI_IMPORTS: [&str; 7] =
    ["config", "diagnostic", "lint", "project", "report", "server", "source"];

/// The directories whose children are layers of their own.
const GROUPS: [&str; 2] = ["languages", "semantic"];

/// The directories whose `mod.rs` has a table of layers.
const LAYERED_DIRECTORIES: [&str; 3] = ["languages/terraform", "languages/terragrunt", "project"];

/// The row of such a table for the items that `mod.rs` defines itself.
const OWN_ITEMS: &str = "mod.rs";

/// Returns the layer of a module or an item, from the names in its path.
fn layer_of(names: &[String]) -> String {
    match names {
        [group, child, ..] if GROUPS.contains(&group.as_str()) => format!("{group}/{child}"),
        [name, ..] => name.clone(),
        [] => String::new(),
    }
}

/// Returns the layers that each layer imports. Re-exports are not followed, since they are how `project` offers
/// types to the command line.
fn imports() -> BTreeMap<String, BTreeSet<String>> {
    let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for module in MODULES.paths() {
        let own_layer = layer_of(module);
        let used = MODULES.references(module).map(|path| layer_of(&path));
        let others: Vec<String> = used.filter(|layer| *layer != own_layer).collect();
        imports.entry(own_layer).or_default().extend(others);
    }
    imports
}

/// Returns the position of each layer in the tree of `docs/dev/architecture.md`, from the top.
fn layers() -> BTreeMap<String, usize> {
    let guide = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/dev/architecture.md");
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

    layers.insert("lints".to_owned(), layers["migration"]);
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
                Some(_) if module == "lint" && used == "lints" => true,
                // The single files are in the last line of the tree, and may use each other.
                Some(other) if other == layer => module == "lints" || is_single_file(&module),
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

/// Describes all that breaks the order of the `layers` in `directory`, which run from bottom to top.
///
/// The `mod.rs` of the directory ties the layers together, so it may import any of them.
fn violations(tree: &ModuleTree, directory: &str, layers: &[&str]) -> BTreeSet<String> {
    let root = split_path(&directory.replace('/', "::"));
    let modules: Vec<_> =
        tree.paths().filter(|path| path.starts_with(&root) && **path != root).collect();
    let children: BTreeSet<&str> = modules.iter().map(|path| &*path[root.len()]).collect();
    let position = |child: &str| layers.iter().position(|layer| *layer == child);

    let mut found = BTreeSet::new();
    for child in children.iter().filter(|child| position(child).is_none()) {
        found.insert(format!("`{child}` is not in the table"));
    }
    for layer in layers.iter().filter(|layer| **layer != OWN_ITEMS && !children.contains(*layer)) {
        found.insert(format!("`{layer}` does not exist"));
    }

    for module in modules {
        let Some(own_position) = position(&module[root.len()]) else { continue };

        // An item of a lower layer must not be imported through a higher one either.
        let names_child = |path: &ItemPath| {
            path.starts_with(&root)
                && path.get(root.len()).is_some_and(|it| children.contains(&**it))
        };
        let definitions = tree.references(module).filter_map(|path| tree.definition(&path));

        for item in definitions.chain(tree.references(module).filter(names_child)) {
            let Some([name, ..]) = item.strip_prefix(root.as_slice()) else { continue };
            let layer = if children.contains(name.as_str()) { name } else { OWN_ITEMS };

            if position(layer).is_some_and(|position| position > own_position) {
                found.insert(format!("`{}` imports `{}`", module.join("::"), item.join("::")));
            }
        }
    }
    found
}

#[test]
fn imports_follow_the_order_inside_the_large_directories() {
    let row = Regex::new(r"(?m)^//!? \| `([\w.]+)` \|").unwrap();

    for directory in LAYERED_DIRECTORIES {
        let file = format!("src/{directory}/mod.rs");
        let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(&file)).unwrap();
        let layers: Vec<&str> = row.captures_iter(&text).map(|it| it.extract::<1>().1[0]).collect();

        let found = violations(&MODULES, directory, &layers);
        assert!(found.is_empty(), "the code doesn't match the layers in {file}: {found:#?}");
    }
}

/// The modules of the engine that name a language. A new one should ask an `Analyzer`, so this list only shrinks.
const MODULES_WITH_LANGUAGES: [&str; 19] = [
    // These connect the languages.
    "analyzers",
    "engine",
    // The graph crosses languages.
    "affected",
    "affected::change",
    "graph",
    "graph::dependents",
    // These have a few direct questions, and a method of `Analyzer` for a single caller would be harder to follow.
    "diagnostics",
    "diagnostics::coverage",
    "diagnostics::omissions",
    "diagnostics::unused_settings",
    "discovery::unrelated",
    "file::discovery",
    "fix",
    "formatter::skip_cause",
    "manual",
    "not_hcl",
    "results::checked_file",
    "results::single_file",
    "secrets",
];

#[test]
fn few_modules_of_the_engine_name_a_language() {
    let is_in_language = |item: Vec<String>| {
        let languages = ["terraform", "terragrunt", "rootform", "nomad", "packer", "bake"];
        matches!(&item[..], [top, name, ..] if top == "languages" && languages.contains(&&**name))
    };

    let mut found = BTreeSet::new();
    for module in MODULES.paths() {
        let [top, inner @ ..] = &module[..] else { continue };
        let is_command =
            inner.first().is_some_and(|name| name == "terraform" || name == "rootform");
        let mut items = MODULES.references(module).filter_map(|path| MODULES.definition(&path));

        if top == "project" && !is_command && items.any(is_in_language) {
            found.insert(inner.join("::"));
        }
    }
    assert_eq!(found, BTreeSet::from(MODULES_WITH_LANGUAGES.map(str::to_owned)));
}

#[test]
fn only_init_imports_the_commands_of_a_language() {
    let language = |path: &[String]| match path {
        [top, name, ..] if top == "project" && (name == "terraform" || name == "rootform") => {
            Some(name.clone())
        }
        _ => None,
    };

    for module in MODULES.paths() {
        if !matches!(&module[..], [top, child, ..] if top == "project" && child != "init") {
            continue;
        }

        for item in MODULES.references(module).filter_map(|path| MODULES.definition(&path)) {
            let is_allowed = language(&item).is_none() || language(&item) == language(module);
            assert!(is_allowed, "`{}` imports `{}`", module.join("::"), item.join("::"));
        }
    }
}

/// Returns the violations in a directory whose lowest layer has this `code`.
fn violations_of(code: &str, layers: &[&str]) -> Vec<String> {
    let files = [
        ("src/a/mod.rs", "pub(crate) use high::Item as Offered;\nuse high::Item;\nstruct Own;"),
        ("src/a/low/mod.rs", "pub(crate) struct Low;"),
        ("src/a/low/inner.rs", code),
        ("src/a/high.rs", "pub(crate) use super::low::Low;"),
        ("src/b.rs", "pub use crate::a::Offered;"),
    ];
    let files = files.into_iter().map(|(path, code)| (path.to_owned(), code.to_owned()));
    violations(&ModuleTree::new(files), "a", layers).into_iter().collect()
}

#[test]
fn an_upward_import_is_found_however_it_is_written() {
    for code in [
        "use crate::a::high::Item;",
        "use super::super::{\n    Own,\n    high::{Item as _},\n};",
        "fn f() -> crate::a::high::Item {}",
        "use crate::a::Item;",
        "use crate::a::Offered;",
        "use crate::b::Offered;",
        "use crate::a::{self as outer};\nfn f() -> outer::Offered {}",
    ] {
        let found = violations_of(code, &[OWN_ITEMS, "low", "high"]);
        assert_eq!(found, ["`a::low::inner` imports `a::high::Item`"], "{code}");
    }

    let found = violations_of("use crate::a::Own;", &["low", OWN_ITEMS, "high"]);
    assert_eq!(found, ["`a::low::inner` imports `a::Own`"]);
}

#[test]
fn an_import_through_a_higher_layer_is_found() {
    let found = violations_of("use crate::a::high::Low;", &[OWN_ITEMS, "low", "high"]);
    assert_eq!(found, ["`a::low::inner` imports `a::high::Low`"]);
}

#[test]
fn a_table_has_to_list_exactly_the_children() {
    let found = violations_of("", &["low", "middle"]);
    assert_eq!(found, ["`high` is not in the table", "`middle` does not exist"]);
}
