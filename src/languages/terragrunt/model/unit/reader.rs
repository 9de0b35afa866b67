//! Reads the includes, the source and the settings for the copy of a unit from its configurations.
//!
//! ```hcl
//! include "root" { path = find_in_parent_folders("root.hcl") }
//!
//! terraform { source = "../modules/vpc" }
//! ```

use super::generators::GeneratorReader;
use super::hooks::{may_copy_files, runs_script_first};
use super::module_pattern::ModulePattern;
use super::source::{SourcePath, evaluate_source, is_local_source, is_remote_source};
use super::{TerragruntUnit, UnitPlace, find_unit_file};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{BrokenFile, UnknownUnitFiles};
use crate::languages::terraform::deployment::{CopyGlob, Deployment};
use crate::languages::terraform::model::SourceParts;
use crate::languages::terragrunt::STACK_FILE;
use crate::languages::terragrunt::model::evaluation::{UnitConfig, UnitEvaluator};
use crate::languages::terragrunt::model::merge_strategy::{MergeStrategy, MergedFile};
use crate::languages::terragrunt::model::settings::{allowed_releases, may_be_true};
use crate::languages::terragrunt::model::stacks::{find_stack_file, instance_at};
use crate::semantic::types::Type;
use crate::syntax::document::Node;
use crate::version::MinorRelease;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The first release that also copies a unit without a `source`.
pub(crate) const COPY_OF_EVERY_UNIT: MinorRelease = MinorRelease::new(1, 0);

/// A [`TerragruntUnit`] whose configurations are being read.
pub(super) struct UnitReader<'a> {
    unit: TerragruntUnit,
    /// What becomes the `deployment` of the unit.
    deployment: Deployment,
    files: Files<'a>,
}

impl UnitReader<'_> {
    pub(super) fn read(directory: &Path, files: Files<'_>) -> TerragruntUnit {
        let instance = instance_at(directory, files);
        let (unit_file, stack_file) = match &instance {
            Some(instance) if instance.config.ends_with(STACK_FILE) => {
                (None, Some(instance.config.clone()))
            }
            Some(instance) => (Some(instance.config.clone()), None),
            None => (find_unit_file(directory, files), find_stack_file(directory, files)),
        };

        let evaluator = UnitEvaluator::new(files);
        let mut reader = UnitReader {
            deployment: Deployment {
                directory: directory.to_owned(),
                instance: instance.clone(),
                ..Deployment::default()
            },
            unit: TerragruntUnit { stack_file, ..TerragruntUnit::default() },
            files,
        };

        if let Some(unit_file) = unit_file {
            let place = UnitPlace { directory, instance: instance.as_deref() };
            reader.read_configs(evaluator.config(&unit_file, place));
        }
        reader.unit.own_templates = evaluator.text_files();

        TerragruntUnit { deployment: Arc::new(reader.deployment), ..reader.unit }
    }

    /// Reads the unit file and the files that it includes.
    fn read_configs(&mut self, unit_config: UnitConfig<'_>) {
        self.deployment.configs.push(unit_config.file.to_owned());
        self.unit.merged.push(MergedFile::unit_file(unit_config.file.to_owned()));
        self.add_includes(unit_config);

        let merged_files: Vec<PathBuf> =
            self.unit.merged.iter().map(|file| file.path.clone()).collect();
        let parsed_files: Vec<Arc<ParsedFile>> =
            merged_files.iter().map(|file| self.files.get(file)).collect();
        let mut configs = Vec::new();
        for (file, parsed) in merged_files.iter().zip(&parsed_files) {
            // A file in JSON or with syntax errors may generate files that are not seen here.
            if parsed.valid_document().is_none() {
                let broken_file = BrokenFile::new(file, parsed.unreadable_cause);
                self.deployment
                    .unknown_files
                    .get_or_insert(UnknownUnitFiles::BrokenFile(broken_file));
            } else if parsed.file_type.is_json {
                self.deployment.unknown_files.get_or_insert(UnknownUnitFiles::Json);
            }
            configs.extend(
                parsed
                    .document()
                    .map(|document| (document.top_level(), UnitConfig { file, ..unit_config })),
            );
        }

        let mut generators = GeneratorReader { unit: &mut self.deployment };
        generators.add_blocks(&configs);
        if let Some((block, config)) =
            configs.iter().find_map(|(items, config)| Some((items.find("remote_state")?, config)))
        {
            generators.add_backend(block, *config);
            self.unit.remote_state_file = Some(config.file.to_owned());
        }

        let blocks: Vec<_> = configs
            .iter()
            .filter_map(|(items, config)| Some((items.blocks("terraform", 0).next()?, *config)))
            .collect();
        for &(block, config) in &blocks {
            self.add_copy_settings(block, config, blocks.len() == 1);
        }
        self.add_modules(
            blocks.iter().find_map(|(block, config)| Some((block.attribute("source")?, *config))),
        );
    }

    /// Adds the modules that the `source` of the unit names.
    fn add_modules(&mut self, source: Option<(Node<'_>, UnitConfig<'_>)>) {
        let Some((source, config)) = source else {
            // Without a `source`, the unit runs the Terraform files in its own directory. Since 1.0, it copies them too.
            let home = self.deployment.home().to_owned();
            if self.copies_every_unit() && !self.deployment.copy.is_turned_off {
                self.deployment.copy.root = Some(home.clone());
            }
            self.deployment.modules.push(home);
            return;
        };

        let sources = evaluate_source(source, config);
        self.unit.source_location = Some((config.file.to_owned(), source.value_span()));

        self.unit.has_several_sources = sources.len() > 1;
        for source in &sources {
            self.add_source(source);
        }

        if let [source] = &sources[..] {
            self.deployment.copy.root = self.copied_root(source, config);

            // In older releases, the result of `get_path_to_repo_root` ends with a `/`, which can make a `//`.
            self.deployment.copy.may_copy_repository =
                config.evaluator.has_read_path_to_root.get() && !self.copies_every_unit();
        }

        // The version may be unknown, as in `?ref=${get_env("VERSION")}`. The source map ignores it anyway.
        let local_count = self.deployment.modules.len();
        if local_count <= 1 && sources.len() == local_count + 1 {
            self.unit.remote_source = sources.into_iter().find(|source| is_remote_source(source));
        }
    }

    /// Checks whether the unit certainly runs with [`COPY_OF_EVERY_UNIT`] or a later release.
    fn copies_every_unit(&self) -> bool {
        allowed_releases(&self.deployment.directory, &self.unit.merged, self.files)
            .is_at_least(COPY_OF_EVERY_UNIT)
    }

    /// Adds the files that the unit file includes. Terragrunt allows only one level.
    fn add_includes(&mut self, config: UnitConfig<'_>) {
        let parsed = self.files.get::<ParsedFile>(config.file);
        let Some(document) = parsed.document() else { return };

        for block in document.top_level().blocks("include", 0) {
            let strategy = MergeStrategy::of_include(block);
            self.unit.may_merge_deeply |= strategy.may_be_deep();

            let attribute = block.attribute("path");
            let Some(path) = attribute.and_then(|path| config.resolve_file(path)) else {
                self.unit.has_unknown_include = true;
                self.deployment.unknown_files.get_or_insert_with(|| {
                    match attribute.and_then(|path| config.name_of_missing_file(path)) {
                        Some(name) => UnknownUnitFiles::MissingInclude { name },
                        None => UnknownUnitFiles::UnresolvedInclude,
                    }
                });
                continue;
            };
            self.deployment.configs.push(path.clone());

            // A later include overrides an earlier one, so each goes right after the unit file.
            if strategy != MergeStrategy::NoMerge {
                let include = Some(block.header());
                let may_be_exposed = may_be_true(block, "expose");
                self.unit.merged.insert(1, MergedFile { path, strategy, include, may_be_exposed });
            }
        }
    }

    /// Adds the hooks and the globs in a `terraform` block. How the globs of several blocks are merged depends on the
    /// release, so they are only certain if this `is_only_block`.
    fn add_copy_settings(&mut self, block: Node<'_>, config: UnitConfig<'_>, is_only_block: bool) {
        if may_copy_files(block, config) {
            self.deployment.unknown_files.get_or_insert(UnknownUnitFiles::CopyingHook);
        }
        self.deployment.copy.runs_script |= runs_script_first(block, config);
        self.deployment.copy.is_turned_off |= may_be_true(block, "no_dot_terragrunt_cache");

        let globs = |name| {
            let Some(attribute) = block.attribute(name) else { return Vec::new() };
            let list = config.evaluate_attribute(attribute);
            if !list.is_constant() {
                return vec![CopyGlob { text: "**".to_owned(), is_certain: false }];
            }

            let texts = list
                .parts()
                .filter_map(Type::as_str)
                .map(|text| text.trim_start_matches("./").trim_matches('/'));
            texts
                .map(|text| CopyGlob { text: text.to_owned(), is_certain: is_only_block })
                .collect()
        };
        self.deployment.copy.included.extend(globs("include_in_copy"));
        self.deployment.copy.excluded.extend(globs("exclude_from_copy"));
    }

    /// Returns the directory that Terragrunt copies for a local `source`, which is its part before `//`.
    fn copied_root(&self, source: &str, config: UnitConfig<'_>) -> Option<PathBuf> {
        let module = self.deployment.modules.first().filter(|_| is_local_source(source))?;

        let root = config.place.directory_at(SourceParts::split(source).package, self.files)?;
        module.starts_with(&root).then_some(root)
    }

    /// Adds the module that one value of `source` names or may name.
    fn add_source(&mut self, source: &str) {
        let Some(source_path) = SourcePath::parse(source) else { return };

        let directory = &self.deployment.directory;
        let (base, path) = match source_path {
            SourcePath::Local(path) => (directory.clone(), path),
            // The remote repository may be a copy of this repository.
            SourcePath::Remote(path) => (self.files.repository(directory), path),
        };

        if let Some(pattern) = ModulePattern::partly_unknown(&base, path) {
            self.unit.possible_modules.push(pattern);
            return;
        }

        let Some(module) =
            UnitPlace::of(&self.deployment).directory_at(base.join(path), self.files)
        else {
            if let Some(module) = self.files.in_other_case(directory, &base.join(path)) {
                self.unit.possible_modules.push(ModulePattern::exact(module.clone()));
                self.unit.modules_in_other_case.push(module);
            }
            return;
        };
        if matches!(source_path, SourcePath::Remote(_)) {
            self.unit.possible_modules.push(ModulePattern::exact(module));
        } else if !self.deployment.modules.contains(&module) {
            self.deployment.modules.push(module);
        }
    }
}
