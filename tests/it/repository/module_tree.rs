//! Finds out what each module of the project refers to, and where that is defined.

use super::sources::{code, sources};
use regex::Regex;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

/// The names in the path of a module or an item. A path from the root of the crate has no leading `crate`.
pub(super) type ItemPath = Vec<String>;

/// The modules in `src` and `lints`, without their unit tests.
pub(super) static MODULES: LazyLock<ModuleTree> = LazyLock::new(|| {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = sources(&package.join("src")).into_iter().chain(sources(&package.join("lints")));

    ModuleTree::new(files.map(|file| {
        let relative = file.strip_prefix(package).unwrap().to_str().unwrap().replace('\\', "/");
        (relative, code(&file))
    }))
});

pub(super) struct ModuleTree {
    modules: BTreeMap<ItemPath, Module>,
}

/// The paths in the code of a module, as they are written.
#[derive(Default)]
struct Module {
    /// The paths in `use` declarations, by the name that they introduce.
    imports: BTreeMap<String, ItemPath>,
    /// The paths anywhere in the code, except in `pub use`, which only gives an item its released path.
    references: Vec<ItemPath>,
}

impl ModuleTree {
    /// Reads `files`, which are paths such as `src/cli/mod.rs` with their code.
    pub(super) fn new(files: impl Iterator<Item = (String, String)>) -> Self {
        let modules = files.map(|(file, code)| {
            let names = file.trim_end_matches(".rs").split('/');
            let path = names.filter(|name| !matches!(*name, "src" | "mod")).map(str::to_owned);
            (path.collect(), Module::read(&code))
        });
        Self { modules: modules.collect() }
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &ItemPath> {
        self.modules.keys()
    }

    /// Returns the items of the crate that `module` refers to, under the paths that it uses for them.
    pub(super) fn references(&self, module: &[String]) -> impl Iterator<Item = ItemPath> {
        self.modules[module].references.iter().filter_map(|path| self.absolute(module, path))
    }

    /// Follows all re-exports in `path`. Returns `None` if they lead to another crate.
    pub(super) fn definition(&self, path: &[String]) -> Option<ItemPath> {
        for length in 1..path.len() {
            let (parent, name) = (&path[..length], &path[length]);
            let Some(import) = self.modules.get(parent).and_then(|it| it.imports.get(name)) else {
                continue;
            };

            // A module can have the name of an imported function, as with `pub use discover::discover`.
            if !self.modules.contains_key(&path[..=length]) {
                let target = [import, &path[length + 1..]].concat();
                return self.definition(&self.absolute(parent, &target)?);
            }
        }
        Some(path.to_vec())
    }

    /// Makes a `path` in `module` start at the root of the crate. Returns `None` if it is not in the crate.
    fn absolute(&self, module: &[String], path: &[String]) -> Option<ItemPath> {
        let (first, rest) = path.split_first()?;
        let is_child = || self.modules.contains_key(&[module, &path[..1]].concat());

        match first.as_str() {
            "crate" => Some(rest.to_vec()),
            "self" => Some([module, rest].concat()),
            "super" => {
                let steps = path.iter().take_while(|name| *name == "super").count();
                Some([&module[..module.len().saturating_sub(steps)], &path[steps..]].concat())
            }
            _ if is_child() => Some([module, path].concat()),
            _ => {
                let import =
                    self.modules[module].imports.get(first).filter(|it| it[0] != *first)?;
                self.absolute(module, &[import, rest].concat())
            }
        }
    }
}

impl Module {
    fn read(code: &str) -> Self {
        static IGNORED: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"(?m)(^|\s)//.*|pub\(in [^)]*\)").unwrap());
        static PATHS: LazyLock<Regex> = LazyLock::new(|| {
            let declaration = r"^ *(pub\S* )?use (?<tree>[^;]*);";
            Regex::new(&format!(r"(?m){declaration}|[[:word:]]+(::[[:word:]]+)+")).unwrap()
        });

        let mut module = Self::default();
        for found in PATHS.captures_iter(&IGNORED.replace_all(code, "")) {
            let Some(tree) = found.name("tree") else {
                module.references.push(split_path(&found[0]));
                continue;
            };

            for import in flatten(tree.as_str()) {
                let (path, alias) = import.split_once(" as ").unwrap_or((&import, ""));
                let path = split_path(path.trim_end_matches("::self"));
                let name = if alias.is_empty() { path.last().unwrap() } else { alias };

                module.imports.insert(name.to_owned(), path.clone());
                module.references.push(path);
            }
        }
        module
    }
}

pub(super) fn split_path(path: &str) -> ItemPath {
    path.split("::").map(str::to_owned).collect()
}

/// Lists the imports of a `use` declaration: `a::{b, c::{d as e}}` has `a::b` and `a::c::d as e`.
fn flatten(tree: &str) -> Vec<String> {
    let mut imports = Vec::new();
    let mut open_groups = Vec::new();

    for part in tree.split_inclusive(['{', '}', ',']) {
        let text = part.trim_end_matches(['{', '}', ',']).trim();
        if part.ends_with('{') {
            open_groups.push(text);
        } else if !text.is_empty() {
            imports.push(open_groups.concat() + text);
        }
        if part.ends_with('}') {
            open_groups.pop();
        }
    }
    imports
}
