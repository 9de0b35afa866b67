//! Units: directories with a `terragrunt.hcl`.

use super::evaluation::{Config, Evaluator, Texts, UNKNOWN, texts_of_values, tree_of, unknown};
use super::settings::may_copy_files;
use crate::db::{Derived, Files, Listing, ParsedFile};
use crate::source::absolute;
use crate::syntax::document::{Document, Items, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::deployment::{Deployment, Generated, UNKNOWN_NAME};
use crate::types::Type;
use foldhash::{HashMap, HashSet};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A unit, with what it includes.
#[derive(PartialEq, Eq)]
pub(super) struct Unit {
    pub(super) deployment: Arc<Deployment>,
    /// The modules that it may run, if the source is partly unknown or may be a remote copy of this
    /// repository.
    possible_modules: Vec<PathPattern>,
    pub(super) has_unknown_include: bool,
    /// Whether its source depends on a condition.
    has_several_sources: bool,
}

/// The paths that start and end with these.
#[derive(PartialEq, Eq)]
struct PathPattern {
    start: PathBuf,
    end: PathBuf,
}

impl Deref for Unit {
    type Target = Deployment;

    fn deref(&self) -> &Deployment {
        &self.deployment
    }
}

impl Unit {
    /// Returns the directory of the local module that it certainly runs.
    pub(super) fn module(&self) -> Option<&Path> {
        self.modules.first().map(PathBuf::as_path).filter(|_| !self.has_several_sources)
    }

    /// Checks whether a module is one of its sources.
    pub(super) fn certainly_runs(&self, module: &Path) -> bool {
        self.modules.iter().any(|own| own == module)
    }

    /// Checks whether the file at `path` is its own configuration.
    pub(super) fn is_configured_by(&self, path: &Path) -> bool {
        self.configs.first().is_some_and(|own| own == path)
    }
}

/// Returns the configuration of the unit in `directory`, if there is one.
pub(super) fn config_in(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let mut paths =
        ["terragrunt.hcl", "terragrunt.hcl.json"].iter().map(|name| directory.join(name));
    paths.find(|path| listing.entry(path).is_some())
}

impl Derived for Unit {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let evaluator = Evaluator::new(files);
        let deployment = Deployment { directory: directory.to_owned(), ..Deployment::default() };
        let mut reader = UnitReader {
            deployment,
            possible_modules: Vec::new(),
            has_unknown_include: false,
            files,
        };
        let mut sources = None;
        if let Some(own) = config_in(directory, files) {
            reader.deployment.configs.push(own.clone());
            reader.add_includes(evaluator.config(&own, directory));
            let configs = reader.deployment.configs.clone();
            let mut written: Vec<_> =
                configs.iter().map(|file| reader.read(evaluator.config(file, directory))).collect();
            // The unit overrides what it includes, and a later include an earlier one.
            sources = written.remove(0).or_else(|| written.into_iter().flatten().last());
            match &sources {
                Some(texts) => texts.iter().for_each(|source| reader.add_source(source)),
                None => reader.deployment.modules.push(directory.to_owned()),
            }
        }
        let UnitReader { mut deployment, possible_modules, has_unknown_include, .. } = reader;
        deployment.is_partial |= has_unknown_include;
        deployment.templates = evaluator.text_files();
        let has_several_sources = sources.is_some_and(|texts| texts.len() > 1);
        Self {
            deployment: Arc::new(deployment),
            possible_modules,
            has_unknown_include,
            has_several_sources,
        }
    }
}

/// A `source` as a path.
pub(super) struct SourcePath<'a> {
    pub(super) is_remote: bool,
    /// The local path, or that in the remote repository.
    pub(super) path: &'a str,
}

impl<'a> SourcePath<'a> {
    /// Returns `None` for the root of a remote repository.
    pub(super) fn of(source: &'a str) -> Option<Self> {
        let source = source
            .split('?')
            .next()
            .unwrap_or(source)
            .trim_start_matches("git::")
            .trim_start_matches("file://");
        let first = source.split('/').next().unwrap_or_default();
        let is_remote =
            !Path::new(source).has_root() && !first.starts_with('.') && first.contains([':', '.']);
        if !is_remote {
            return Some(Self { is_remote, path: source });
        }
        let address = source.split_once("://").map_or(source, |(_, address)| address);
        let (_, path) = address.split_once("//")?;
        Some(Self { is_remote, path })
    }
}

/// A unit whose configurations are being read.
struct UnitReader<'a> {
    deployment: Deployment,
    possible_modules: Vec<PathPattern>,
    has_unknown_include: bool,
    files: Files<'a>,
}

impl UnitReader<'_> {
    /// Adds the files that the unit's own configuration includes. Terragrunt allows only one level.
    fn add_includes(&mut self, config: Config<'_>) {
        let parsed = self.files.get::<ParsedFile>(config.file);
        for block in
            parsed.document().iter().flat_map(|document| document.top_level().blocks("include", 0))
        {
            match block.attribute("path").and_then(|path| config.file_of(path)) {
                Some(included) => self.deployment.configs.push(included),
                None => self.has_unknown_include = true,
            }
        }
    }

    /// Adds what a configuration generates, and returns its sources if it has any.
    fn read(&mut self, config: Config<'_>) -> Option<Texts> {
        let parsed = self.files.get::<ParsedFile>(config.file);
        self.deployment.is_partial |= parsed.valid_document().is_none_or(Document::is_json);
        let items = parsed.document()?.top_level();
        let source = items.blocks("terraform", 0).find_map(|block| block.attribute("source"));
        let sources = source.map(|source| {
            // A JSON string without escapes is also a template in native syntax.
            let tree =
                tree_of(source).or_else(|| ValueTree::of_text(source.text(source.value_span())));
            tree.map_or_else(unknown, |tree| config.texts(&tree, tree.expression()))
        });
        self.add_generated(items, config);
        self.deployment.is_partial |=
            items.blocks("terraform", 0).any(|block| may_copy_files(block, config));
        sources
    }

    fn add_source(&mut self, source: &str) {
        let Some(SourcePath { is_remote, path }) = SourcePath::of(source) else { return };
        let directory = &self.deployment.directory;
        let base = if is_remote { self.files.repository(directory) } else { directory.clone() };
        if let Some((before, _)) = path.split_once(UNKNOWN)
            && let Some((_, after)) = path.rsplit_once(UNKNOWN)
        {
            let start = before.rsplit_once('/').map(|(known, _)| absolute(&base, known.as_ref()));
            let names = after.rsplit("..").next().unwrap_or_default().split('/').skip(1);
            let end = names.filter(|name| !matches!(*name, "" | ".")).collect();
            self.possible_modules.push(PathPattern { start: start.unwrap_or_default(), end });
        } else if let Some(module) = self.files.directory(&base, path) {
            if is_remote {
                self.possible_modules.push(PathPattern { start: module.clone(), end: module });
            } else if !self.deployment.modules.contains(&module) {
                self.deployment.modules.push(module);
            }
        }
    }

    fn add_generated(&mut self, items: Items<'_>, config: Config<'_>) {
        for block in items.blocks("generate", 1) {
            let disable = block.attribute("disable").map(|disable| config.value_of(disable));
            if disable.and_then(|disable| disable.as_bool()) == Some(true) {
                continue;
            }

            let texts = |name| match block.attribute(name) {
                Some(attribute) => config.texts_of(attribute),
                None => unknown(),
            };
            self.add_file(config.file, &texts("path"), &texts("contents"));
        }

        // The same can be written as an attribute, with an object for each file.
        let Some(tree) = items.attribute("generate").and_then(tree_of) else { return };
        let all = unwrapped(tree.expression());
        self.deployment.is_partial |=
            all.as_object().is_none_or(|object| object.len() != keys(all).count());
        for key in keys(all) {
            let files = config.alternatives(&tree, key.value);
            let texts = |name| {
                texts_of_values(
                    files.iter().map(|file| file.field(name).cloned().unwrap_or(Type::UNKNOWN)),
                )
            };
            self.add_file(config.file, &texts("path"), &texts("contents"));
        }
    }

    fn add_file(&mut self, origin: &Path, names: &[String], texts: &[String]) {
        for name in names {
            self.deployment.is_partial |= name.ends_with(UNKNOWN);
            let native_name = name.trim_end_matches(".json");
            if [".tf", ".tofu", ".tfvars"].iter().any(|extension| native_name.ends_with(extension))
            {
                self.deployment.generated.extend(texts.iter().map(|text| Generated {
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
pub(super) struct Units {
    pub(super) all: Vec<Arc<Unit>>,
    by_module: HashMap<PathBuf, Vec<Arc<Unit>>>,
    /// The units with [`Unit::possible_modules`].
    uncertain: Vec<Arc<Unit>>,
    /// The files whose text a unit reads.
    pub(super) templates: HashSet<PathBuf>,
    /// The generated files that may call a module.
    pub(super) generated_calls: HashSet<Arc<str>>,
}

impl Derived for Units {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(root);
        let directories = tree.directories.iter().map(|(directory, _)| directory);
        let all = directories
            .filter(|directory| config_in(directory, files).is_some())
            .map(|directory| files.get(directory));
        let mut units = Self { all: all.collect(), ..Self::default() };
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
            let texts = unit.generated.iter().map(|file| &file.text);
            units.generated_calls.extend(texts.filter(|text| text.contains("module ")).cloned());
        }
        units
    }
}

impl Units {
    /// Searches the repository that contains `directory`.
    pub(super) fn around(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(directory))
    }

    /// Returns the units that run or may run the module in `directory`.
    pub(super) fn running<'a>(
        &'a self,
        directory: &'a Path,
    ) -> impl Iterator<Item = &'a Arc<Unit>> {
        let matches = |PathPattern { start, end }: &PathPattern| {
            directory.starts_with(start) && directory.ends_with(end)
        };
        let possible = self.uncertain.iter().filter(move |unit| {
            unit.possible_modules.iter().any(matches) && !unit.certainly_runs(directory)
        });
        self.by_module.get(directory).into_iter().flatten().chain(possible)
    }
}
