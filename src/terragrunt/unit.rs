//! Units, which are directories with a `terragrunt.hcl`: the files that each one includes and generates,
//! and the Terraform module that it runs.

use super::evaluation::{
    Config, Evaluator, Texts, UNKNOWN, texts_of_values, tree_of, unknown_texts,
};
use super::settings::may_copy_files;
use crate::db::{Derived, Files, Listing, ParsedFile};
use crate::source::absolute;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::document::{Document, Items, Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::deployment::{Deployment, Generated, UNKNOWN_NAME};
use crate::terraform::model::Module;
use crate::text::find_word;
use crate::types::Type;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A directory with a `terragrunt.hcl`. For any other directory, it has no configurations and no modules.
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

/// A pattern for the paths that have both a prefix and a suffix. Either can be empty.
#[derive(PartialEq, Eq)]
struct PathPattern {
    prefix: PathBuf,
    suffix: PathBuf,
}

impl PathPattern {
    /// Returns the pattern for a path with unknown parts, such as `../modules/${unknown}/vpc`, or `None` if
    /// the whole path is known.
    fn of_partly_unknown(base: &Path, path: &str) -> Option<Self> {
        let (before, _) = path.split_once(UNKNOWN)?;
        let (_, after) = path.rsplit_once(UNKNOWN)?;

        let prefix = match before.rsplit_once('/') {
            Some((known, _)) => absolute(base, known.as_ref()),
            None => PathBuf::new(),
        };

        // A `..` can remove the names before it, and the first name is only known in part.
        let known_end = after.rsplit("..").next().unwrap_or_default();
        let suffix =
            known_end.split('/').skip(1).filter(|name| !matches!(*name, "" | ".")).collect();

        Some(Self { prefix, suffix })
    }

    fn matches(&self, path: &Path) -> bool {
        path.starts_with(&self.prefix) && path.ends_with(&self.suffix)
    }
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
        if self.has_several_sources {
            return None;
        }
        self.modules.first().map(PathBuf::as_path)
    }

    /// Checks whether a module is one of its sources.
    pub(super) fn certainly_runs(&self, module: &Path) -> bool {
        self.modules.iter().any(|source| source == module)
    }

    /// Checks whether the file at `path` is its own configuration.
    pub(super) fn is_configured_by(&self, path: &Path) -> bool {
        self.configs.first().is_some_and(|config| config == path)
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

        let mut has_several_sources = false;
        if let Some(own_config) = config_in(directory, files) {
            reader.deployment.configs.push(own_config.clone());
            reader.add_includes(evaluator.config(&own_config, directory));

            if let Some(sources) = reader.read_all_configs(directory, &evaluator) {
                has_several_sources = sources.len() > 1;
                for source in &sources {
                    reader.add_source(source);
                }
            } else {
                // Without a `source`, the unit runs the Terraform files in its own directory.
                reader.deployment.modules.push(directory.to_owned());
            }
        }

        let UnitReader { mut deployment, possible_modules, has_unknown_include, .. } = reader;
        deployment.is_partial |= has_unknown_include;
        deployment.templates = evaluator.text_files();
        Self {
            deployment: Arc::new(deployment),
            possible_modules,
            has_unknown_include,
            has_several_sources,
        }
    }
}

/// The path in a `source`, such as `modules/vpc` in `git::https://example.com/infra.git//modules/vpc?ref=v1`.
pub(super) struct SourcePath<'a> {
    pub(super) is_remote: bool,
    /// The local path, or that in the remote repository.
    pub(super) path: &'a str,
}

impl<'a> SourcePath<'a> {
    /// Parses a `source`. Returns `None` for the root of a remote repository.
    pub(super) fn of(source: &'a str) -> Option<Self> {
        let without_query = source.split('?').next().unwrap_or(source);
        let source = without_query.trim_start_matches("git::").trim_start_matches("file://");

        // A remote address starts with a scheme or a host, such as `https:` or `github.com`.
        let first = source.split('/').next().unwrap_or_default();
        let is_remote =
            !Path::new(source).has_root() && !first.starts_with('.') && first.contains([':', '.']);
        if !is_remote {
            return Some(Self { is_remote, path: source });
        }

        // The path follows a `//` other than that of the scheme.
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
        let Some(document) = parsed.document() else { return };

        for block in document.top_level().blocks("include", 0) {
            match block.attribute("path").and_then(|path| config.file_of(path)) {
                Some(included) => self.deployment.configs.push(included),
                None => self.has_unknown_include = true,
            }
        }
    }

    /// Reads the unit's own configuration and the included ones. Returns the possible values of the
    /// `source` that applies, if there is one.
    fn read_all_configs(&mut self, directory: &Path, evaluator: &Evaluator<'_>) -> Option<Texts> {
        let configs = self.deployment.configs.clone();
        let (own_config, included) = configs.split_first()?;

        let own_sources = self.read_config(evaluator.config(own_config, directory));
        let mut included_sources = None;
        for file in included {
            if let Some(sources) = self.read_config(evaluator.config(file, directory)) {
                included_sources = Some(sources);
            }
        }

        // The unit overrides what it includes, and a later include an earlier one.
        own_sources.or(included_sources)
    }

    /// Adds the files that a configuration generates. Returns the possible values of its `source`, if it
    /// has one.
    fn read_config(&mut self, config: Config<'_>) -> Option<Texts> {
        let parsed = self.files.get::<ParsedFile>(config.file);
        self.deployment.is_partial |= parsed.valid_document().is_none_or(Document::is_json);
        let items = parsed.document()?.top_level();

        let source = items.blocks("terraform", 0).find_map(|block| block.attribute("source"));
        let sources = source.map(|source| evaluate_source(source, config));

        self.add_generate_blocks(items, config);
        self.add_generate_attribute(items, config);
        self.deployment.is_partial |=
            items.blocks("terraform", 0).any(|block| may_copy_files(block, config));

        sources
    }

    /// Adds the module that one value of `source` names or may name.
    fn add_source(&mut self, source: &str) {
        let Some(SourcePath { is_remote, path }) = SourcePath::of(source) else { return };
        let directory = &self.deployment.directory;
        // A remote source may be a copy of this repository.
        let base = if is_remote { self.files.repository(directory) } else { directory.clone() };

        if let Some(pattern) = PathPattern::of_partly_unknown(&base, path) {
            self.possible_modules.push(pattern);
        } else if let Some(module) = self.files.directory(&base, path) {
            if is_remote {
                // With the whole path as both prefix and suffix, the pattern selects this module.
                self.possible_modules.push(PathPattern { prefix: module.clone(), suffix: module });
            } else if !self.deployment.modules.contains(&module) {
                self.deployment.modules.push(module);
            }
        }
    }

    fn add_generate_blocks(&mut self, items: Items<'_>, config: Config<'_>) {
        for block in items.blocks("generate", 1) {
            let disable = block.attribute("disable").map(|disable| config.value_of(disable));
            if disable.and_then(|disable| disable.as_bool()) == Some(true) {
                continue;
            }

            let texts = |name| match block.attribute(name) {
                Some(attribute) => config.texts_of(attribute),
                None => unknown_texts(),
            };
            self.add_generated_file(
                (config.file, block.header()),
                &texts("path"),
                &texts("contents"),
            );
        }
    }

    /// Adds the files of `generate = { … }`, which has an object in place of each block.
    fn add_generate_attribute(&mut self, items: Items<'_>, config: Config<'_>) {
        let Some(tree) = items.attribute("generate").and_then(tree_of) else { return };
        let object = unwrapped(tree.expression());
        self.deployment.is_partial |= !has_only_literal_keys(object);

        for key in keys(object) {
            let alternatives = config.alternatives(&tree, key.value);
            let texts = |name| {
                let values = alternatives.iter().map(|file| file.field(name).cloned());
                texts_of_values(values.map(|value| value.unwrap_or(Type::UNKNOWN)))
            };
            self.add_generated_file(
                (config.file, tree.place(key.span)),
                &texts("path"),
                &texts("contents"),
            );
        }
    }

    /// Adds a generated file with each of its possible `names` and `texts`, if it is a Terraform file.
    fn add_generated_file(
        &mut self,
        (origin, header): (&Path, Span),
        names: &[String],
        texts: &[String],
    ) {
        for name in names {
            // With an unknown extension, it may be a Terraform file.
            self.deployment.is_partial |= name.ends_with(UNKNOWN);

            if is_terraform_file(name) {
                self.deployment.generated.extend(texts.iter().map(|text| Generated {
                    origin: origin.to_owned(),
                    header,
                    name: name.into(),
                    text: text.replace(UNKNOWN, UNKNOWN_NAME).into(),
                }));
            }
        }
    }
}

/// Returns the possible values of a `source` attribute.
pub(super) fn evaluate_source(source: Node<'_>, config: Config<'_>) -> Texts {
    // A JSON string without escapes is also a template in native syntax.
    let tree = tree_of(source).or_else(|| ValueTree::of_text(source.text(source.value_span())));
    match tree {
        // With `null`, the unit runs its own files. If it has none, it does nothing.
        Some(tree) if !config.files.get::<Module>(config.unit).has_primary_file() => {
            config.texts_unless_null(&tree)
        }
        Some(tree) => config.texts(&tree, tree.expression()),
        None => unknown_texts(),
    }
}

/// Checks whether a generated file has the word `module` outside of its comments.
fn may_call_module(text: &str) -> bool {
    text.contains("module") && find_word(&without_comments(text), "module").is_some()
}

/// Checks whether a text contains the name of a directory.
pub(super) fn mentions_directory(text: &str, directory: &Path) -> bool {
    directory.file_name().is_some_and(|name| find_word(text, &name.to_string_lossy()).is_some())
}

fn is_terraform_file(name: &str) -> bool {
    let native_name = name.trim_end_matches(".json");
    [".tf", ".tofu", ".tfvars"].iter().any(|extension| native_name.ends_with(extension))
}

/// Returns the arguments of `merge` at any depth, or else the expression itself.
pub(super) fn merged_parts(expression: &Expression) -> Vec<&Expression> {
    match unwrapped(expression) {
        Expression::FuncCall(call)
            if call.name.name.as_str() == "merge" && !call.args.expand_final() =>
        {
            call.args.iter().flat_map(merged_parts).collect()
        }
        other => vec![other],
    }
}

/// Returns whether an expression is an object literal without computed keys.
pub(super) fn has_only_literal_keys(expression: &Expression) -> bool {
    expression.as_object().is_some_and(|object| object.len() == keys(expression).count())
}

/// The units of a repository.
#[derive(Default)]
pub(super) struct Units {
    pub(super) all: Vec<Arc<Unit>>,
    /// The units that have a local module as a source, by the directory of the module.
    by_module: HashMap<PathBuf, Vec<Arc<Unit>>>,
    /// The units with [`Unit::possible_modules`].
    with_possible_modules: Vec<Arc<Unit>>,
    /// The files whose text a unit reads.
    pub(super) templates: HashSet<PathBuf>,
    /// The generated files that may call a module.
    pub(super) generated_calls: HashSet<Arc<str>>,
}

impl Derived for Units {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(root);
        let directories = tree.directories.iter().map(|(directory, _)| directory);
        let unit_list = directories
            .filter(|directory| config_in(directory, files).is_some())
            .map(|directory| files.get(directory));
        let mut units = Self { all: unit_list.collect(), ..Self::default() };

        // A `terragrunt.hcl` that others include is not run itself.
        let included: HashSet<PathBuf> =
            units.all.iter().flat_map(|unit| unit.configs.iter().skip(1).cloned()).collect();
        units.all.retain(|unit| {
            unit.configs.first().is_some_and(|own_config| !included.contains(own_config))
        });

        for unit in &units.all {
            for module in &unit.modules {
                units.by_module.entry(module.clone()).or_default().push(Arc::clone(unit));
            }
            if !unit.possible_modules.is_empty() {
                units.with_possible_modules.push(Arc::clone(unit));
            }
            units.templates.extend(unit.templates.iter().cloned());

            let texts = unit.generated.iter().map(|file| &file.text);
            units.generated_calls.extend(texts.filter(|text| may_call_module(text)).cloned());
        }
        units
    }
}

impl Units {
    /// Returns the units of the repository that contains `directory`.
    pub(super) fn around(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(directory))
    }

    /// Returns the units that run or may run the module in `directory`.
    pub(super) fn running<'a>(
        &'a self,
        directory: &'a Path,
    ) -> impl Iterator<Item = &'a Arc<Unit>> {
        let possible = self.with_possible_modules.iter().filter(move |unit| {
            unit.possible_modules.iter().any(|pattern| pattern.matches(directory))
                && !unit.certainly_runs(directory)
        });
        self.by_module.get(directory).into_iter().flatten().chain(possible)
    }
}
