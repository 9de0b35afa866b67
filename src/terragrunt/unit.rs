//! Units: directories with a `terragrunt.hcl`.

use super::strings::{Scope, State, Texts, UNKNOWN, attribute, blocks};
use crate::db::{Derived, Files, Listing, ParsedFile};
use crate::source::absolute;
use crate::syntax::document::{Block, Document, Item};
use crate::syntax::parse::{expression, keys};
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The identifier that replaces unknown parts of generated files.
pub(crate) const UNKNOWN_NAME: &str = "__unknown__";

/// A unit, with what it includes.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Unit {
    pub(crate) directory: PathBuf,
    /// Its own configuration, followed by those that it includes.
    pub(crate) configs: Vec<PathBuf>,
    /// The directories of the local modules that it runs; several if that depends on a condition.
    pub(crate) modules: Vec<PathBuf>,
    /// Start and end of the paths of modules that it may run, if the source is partly unknown or
    /// may be a remote copy of this repository.
    possible_modules: Vec<(PathBuf, PathBuf)>,
    pub(crate) generated: Vec<Generated>,
    /// Whether it may generate further files.
    pub(crate) is_partial: bool,
    pub(crate) has_unknown_include: bool,
    /// Whether its source depends on a condition.
    has_several_sources: bool,
    /// The files whose text it reads.
    pub(crate) templates: Vec<PathBuf>,
}

/// A Terraform file that a unit generates.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Generated {
    /// The configuration with the `generate` block.
    pub(crate) origin: PathBuf,
    pub(crate) name: PathBuf,
    pub(crate) text: Arc<str>,
}

/// Returns the configuration of the unit in `directory`, if there is one.
pub(crate) fn config_in(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let mut paths =
        ["terragrunt.hcl", "terragrunt.hcl.json"].iter().map(|name| directory.join(name));
    paths.find(|path| listing.entry(path).is_some())
}

impl Derived for Unit {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut unit = Self { directory: directory.to_owned(), ..Self::default() };
        unit.configs.extend(config_in(directory, files));
        let (state, mut source, mut at) = (State::default(), None, 0);
        while let Some(file) = &unit.configs.get(at).cloned() {
            let scope = Scope { files, unit: directory, file, state: &state, depth: 0 };
            let parsed = files.get::<ParsedFile>(file);
            unit.is_partial |= parsed.valid_document().is_none_or(Document::is_json);
            if let Some(document) = parsed.document() {
                // Terragrunt allows one level of includes.
                for block in blocks(document, "include").filter(|_| at == 0) {
                    let path = attribute(document, Some(&block), "path");
                    let included = path.and_then(|(path, _)| scope.file_at(path));
                    unit.is_partial |= included.is_none();
                    unit.has_unknown_include |= included.is_none();
                    unit.configs.extend(included);
                }
                let own = blocks(document, "terraform")
                    .find_map(|block| source_of(document, &block, scope));
                // The unit overrides what it includes, and a later include an earlier one.
                if own.is_some() && source.as_ref().is_none_or(|(from, _)| *from != 0) {
                    source = own.map(|texts| (at, texts));
                }
                unit.add_generated(document, scope);
            }
            at += 1;
        }
        unit.has_several_sources = source.as_ref().is_some_and(|(_, texts)| texts.len() > 1);
        match source {
            Some((_, texts)) => texts.iter().for_each(|text| unit.add_source(text, files)),
            None if unit.configs.is_empty() => {}
            None => unit.modules.push(directory.to_owned()),
        }
        unit.templates = state.read.into_inner();
        unit
    }
}

fn source_of<'t>(document: Document<'t>, block: &Block<'t>, scope: Scope<'_>) -> Option<Texts> {
    let items = document.plain_items(block.body);
    let Item::Attribute(source) = items.iter().find(|item| item.name().text == "source")? else {
        return None;
    };
    // A JSON string without escapes is also a template in native syntax.
    let in_json = || expression(&document.text()[source.value.span().range()]);
    let texts = document.expression(source.value).map(|expr| scope.texts(expr));
    Some(texts.or_else(|| Some(scope.texts(&in_json()?))).unwrap_or(vec![UNKNOWN.to_owned()]))
}

/// Returns whether a source is remote, and its local path or its path in the remote repository.
pub(super) fn local_or_subdirectory(source: &str) -> Option<(bool, &str)> {
    let source = source.split('?').next().unwrap_or(source).trim_start_matches("git::");
    let source = source.trim_start_matches("file://");
    let first = source.split('/').next().unwrap_or_default();
    let is_remote =
        !Path::new(source).is_absolute() && !first.starts_with('.') && first.contains([':', '.']);
    if !is_remote {
        return Some((false, source));
    }
    let address = source.split_once("://").map_or(source, |(_, address)| address);
    Some((true, address.split_once("//")?.1))
}

impl Unit {
    /// Returns the directory of the local module that it certainly runs.
    pub(crate) fn module(&self) -> Option<&Path> {
        self.modules.first().map(PathBuf::as_path).filter(|_| !self.has_several_sources)
    }

    fn add_source(&mut self, source: &str, files: Files<'_>) {
        let Some((is_remote, path)) = local_or_subdirectory(source) else { return };
        let start =
            if is_remote { files.repository(&self.directory) } else { self.directory.clone() };
        if let Some(((before, _), (_, after))) =
            path.split_once(UNKNOWN).zip(path.rsplit_once(UNKNOWN))
        {
            let before = before.rsplit_once('/').map(|(known, _)| absolute(&start, known.as_ref()));
            let after = after.rsplit("..").next().unwrap_or_default().split('/').skip(1);
            let after = after.filter(|part| !matches!(*part, "" | ".")).collect();
            self.possible_modules.push((before.unwrap_or_default(), after));
        } else if let Some(module) = files.directory(&start, path) {
            if is_remote {
                self.possible_modules.push((module.clone(), module));
            } else if !self.modules.contains(&module) {
                self.modules.push(module);
            }
        }
    }

    fn add_generated(&mut self, document: Document<'_>, scope: Scope<'_>) {
        for block in blocks(document, "generate") {
            let value = |name| Some(attribute(document, Some(&block), name)?.0);
            if value("disable").and_then(Expression::as_bool) != Some(true) {
                let texts =
                    |name| value(name).map_or(vec![UNKNOWN.to_owned()], |expr| scope.texts(expr));
                self.add_file(scope.file, &texts("path"), &texts("contents"));
            }
        }
        if let Some((all, _)) = attribute(document, None, "generate") {
            self.is_partial |=
                all.as_object().is_none_or(|object| object.len() != keys(all).count());
            for (_, _, file) in keys(all) {
                self.add_file(
                    scope.file,
                    &scope.select(file, &["path"]),
                    &scope.select(file, &["contents"]),
                );
            }
        }
        // A hook can copy files into the module.
        self.is_partial |= blocks(document, "terraform").any(|block| {
            let text = &document.text()[block.span.range()];
            text.contains("_hook")
                && text.split(['"', ' ']).any(|word| matches!(word, "cp" | "ln" | "rsync"))
        });
    }

    fn add_file(&mut self, origin: &Path, names: &[String], texts: &[String]) {
        for name in names {
            self.is_partial |= name.ends_with(UNKNOWN);
            if [".tf", ".tofu", ".tfvars"]
                .iter()
                .any(|end| name.trim_end_matches(".json").ends_with(end))
            {
                self.generated.extend(texts.iter().map(|text| Generated {
                    origin: origin.to_owned(),
                    name: name.into(),
                    text: text.replace(UNKNOWN, UNKNOWN_NAME).into(),
                }));
            }
        }
    }
}

/// The units of a repository.
#[derive(Default)]
pub(crate) struct Units {
    pub(crate) all: Vec<Arc<Unit>>,
    by_module: HashMap<PathBuf, Vec<Arc<Unit>>>,
    /// The units with [`Unit::possible_modules`].
    uncertain: Vec<Arc<Unit>>,
    /// The files whose text a unit reads.
    pub(crate) templates: HashSet<PathBuf>,
}

impl Derived for Units {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut units = Self::default();
        let tree = files.tree(root);
        let directories =
            tree.directories.iter().filter(|(directory, _)| config_in(directory, files).is_some());
        units.all = directories.map(|(directory, _)| files.get(directory)).collect();
        // A `terragrunt.hcl` that others include is not run itself.
        let included: HashSet<PathBuf> =
            units.all.iter().flat_map(|unit| unit.configs.iter().skip(1).cloned()).collect();
        units.all.retain(|unit| unit.configs.first().is_some_and(|own| !included.contains(own)));
        for unit in &units.all {
            for module in &unit.modules {
                units.by_module.entry(module.clone()).or_default().push(Arc::clone(unit));
            }
            if !unit.possible_modules.is_empty() {
                units.uncertain.push(Arc::clone(unit));
            }
            units.templates.extend(unit.templates.iter().cloned());
        }
        units
    }
}

impl Units {
    /// Searches the repository that contains `directory`.
    pub(crate) fn around(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(directory))
    }

    /// Returns the units that run or may run the module in `directory`.
    pub(crate) fn running<'a>(
        &'a self,
        directory: &'a Path,
    ) -> impl Iterator<Item = &'a Arc<Unit>> {
        let matches = move |(start, end): &(PathBuf, PathBuf)| {
            directory.starts_with(start) && directory.ends_with(end)
        };
        let possible = self.uncertain.iter().filter(move |unit| {
            unit.possible_modules.iter().any(matches)
                && unit.modules.iter().all(|module| module != directory)
        });
        self.by_module.get(directory).into_iter().flatten().chain(possible)
    }
}
