//! Reads the includes, the source and the generated files of a unit from its configurations.
//!
//! ```hcl
//! include "root" { path = find_in_parent_folders("root.hcl") }
//!
//! terraform { source = "../modules/vpc" }
//!
//! generate "provider" {
//!   path     = "provider.tf"
//!   contents = "provider \"aws\" {}"
//! }
//! ```

use super::hooks::may_copy_files;
use super::module_pattern::ModulePattern;
use super::source::{SourcePath, evaluate_source, is_remote_source};
use super::{TerragruntUnit, find_unit_file};
use crate::db::{Files, ParsedFile, parent};
use crate::span::Span;
use crate::syntax::document::{BodyItems, Document, Node};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::deployment::{Deployment, GeneratedSource, UNKNOWN_NAME};
use crate::terragrunt::STACK_FILE;
use crate::terragrunt::evaluation::{
    PossibleTexts, UNKNOWN, UnitConfig, UnitEvaluator, native_tree, texts_of_values,
};
use crate::terragrunt::objects::has_only_literal_keys;
use crate::terragrunt::stacks::{find_stack_file, instance_at};
use crate::terragrunt::unit::UnitPlace;
use crate::types::Type;
use std::path::Path;
use std::sync::Arc;

/// A [`TerragruntUnit`] whose configurations are being read. See that type for the fields.
pub(super) struct UnitReader<'a> {
    deployment: Deployment,
    possible_modules: Vec<ModulePattern>,
    has_unknown_include: bool,
    has_several_sources: bool,
    remote_source: Option<String>,
    files: Files<'a>,
}

/// A `generate` block, or an entry of the attribute `generate`.
struct FileGenerator {
    /// The header of the block, or the key of the entry.
    header: Span,
    paths: PossibleTexts,
    contents: PossibleTexts,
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
            possible_modules: Vec::new(),
            has_unknown_include: false,
            has_several_sources: false,
            remote_source: None,
            files,
        };

        if let Some(unit_file) = unit_file {
            let place = UnitPlace { directory, instance: instance.as_deref() };
            reader.read_configs(evaluator.config(&unit_file, place));
        }
        reader.deployment.templates = evaluator.text_files();

        TerragruntUnit {
            deployment: Arc::new(reader.deployment),
            stack_file,
            possible_modules: reader.possible_modules,
            has_unknown_include: reader.has_unknown_include,
            has_several_sources: reader.has_several_sources,
            remote_source: reader.remote_source,
        }
    }

    /// Reads the unit file and the files that it includes.
    fn read_configs(&mut self, unit_config: UnitConfig<'_>) {
        self.deployment.configs.push(unit_config.file.to_owned());
        self.add_includes(unit_config);

        let own_sources = self.read_config(unit_config);
        let included_files = self.deployment.configs[1..].to_vec();
        let mut included_sources = None;
        for file in &included_files {
            if let Some(sources) = self.read_config(UnitConfig { file, ..unit_config }) {
                included_sources = Some(sources);
            }
        }

        // The unit overrides what it includes, and a later include overrides an earlier include.
        let Some(sources) = own_sources.or(included_sources) else {
            // Without a `source`, the unit runs the Terraform files in its own directory.
            self.deployment.modules.push(parent(unit_config.file).to_owned());
            return;
        };

        self.has_several_sources = sources.len() > 1;
        for source in &sources {
            self.add_source(source);
        }

        // The version may be unknown, as in `?ref=${get_env("VERSION")}`. The source map ignores it anyway.
        let local_count = self.deployment.modules.len();
        if local_count <= 1 && sources.len() == local_count + 1 {
            self.remote_source = sources.into_iter().find(|source| is_remote_source(source));
        }
    }

    /// Adds the files that the unit file includes. Terragrunt allows only one level.
    fn add_includes(&mut self, config: UnitConfig<'_>) {
        let parsed = self.files.get::<ParsedFile>(config.file);
        let Some(document) = parsed.document() else { return };

        for block in document.top_level().blocks("include", 0) {
            if let Some(included) =
                block.attribute("path").and_then(|path| config.resolve_file(path))
            {
                self.deployment.configs.push(included);
            } else {
                self.has_unknown_include = true;
                self.deployment.may_generate_more = true;
            }
        }
    }

    /// Adds the files that a configuration generates. Returns the possible values of its `source`, if it
    /// has one.
    fn read_config(&mut self, config: UnitConfig<'_>) -> Option<PossibleTexts> {
        let parsed = self.files.get::<ParsedFile>(config.file);

        // A file in JSON or with syntax errors may generate files that are not seen here.
        self.deployment.may_generate_more |= parsed.valid_document().is_none_or(Document::is_json);
        let items = parsed.document()?.top_level();

        let source = items.blocks("terraform", 0).find_map(|block| block.attribute("source"));
        let sources = source.map(|source| evaluate_source(source, config));

        self.add_generate_blocks(items, config);
        self.add_generate_attribute(items, config);
        self.deployment.may_generate_more |=
            items.blocks("terraform", 0).any(|block| may_copy_files(block, config));

        for block in items.blocks("terraform", 0) {
            let rules = &mut self.deployment.copy_rules;
            rules.may_add_hidden_files |= block.attribute("include_in_copy").is_some();
            rules.may_skip_files |= block.attribute("exclude_from_copy").is_some();
        }

        sources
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
            self.possible_modules.push(pattern);
            return;
        }

        let Some(module) =
            UnitPlace::of(&self.deployment).directory_at(base.join(path), self.files)
        else {
            return;
        };
        if matches!(source_path, SourcePath::Remote(_)) {
            self.possible_modules.push(ModulePattern::exact(module));
        } else if !self.deployment.modules.contains(&module) {
            self.deployment.modules.push(module);
        }
    }

    fn add_generate_blocks(&mut self, items: BodyItems<'_>, config: UnitConfig<'_>) {
        for block in items.blocks("generate", 1) {
            if is_disabled(block, config) {
                continue;
            }

            let generator = FileGenerator {
                header: block.header(),
                paths: config.required_texts(block, "path"),
                contents: config.required_texts(block, "contents"),
            };
            self.add_generated_files(config.file, &generator);
        }
    }

    /// Adds the files of `generate = { provider = { path = …, contents = … } }`.
    fn add_generate_attribute(&mut self, items: BodyItems<'_>, config: UnitConfig<'_>) {
        let Some(tree) = items.attribute("generate").and_then(native_tree) else { return };
        let object = unwrapped(tree.expression());

        // An entry with a computed key is not read, and may generate any file.
        self.deployment.may_generate_more |= !has_only_literal_keys(object);

        for key in keys(object) {
            let alternatives = config.alternatives(&tree, key.value);
            let generator = FileGenerator {
                header: tree.span_in_file(key.span),
                paths: texts_of_field(&alternatives, "path"),
                contents: texts_of_field(&alternatives, "contents"),
            };
            self.add_generated_files(config.file, &generator);
        }
    }

    /// Adds a file for each combination of a path and its contents. Only Terraform files keep their contents.
    fn add_generated_files(&mut self, origin: &Path, generator: &FileGenerator) {
        for path in &generator.paths {
            // With an unknown extension, it may be a Terraform file.
            self.deployment.may_generate_more |= path.ends_with(UNKNOWN);
            if !is_terraform_file(path) {
                self.deployment.generated_data.push(path.trim_start_matches("./").into());
                continue;
            }

            for text in &generator.contents {
                self.deployment.generated.push(GeneratedSource {
                    origin: origin.to_owned(),
                    header: generator.header,
                    name: path.into(),
                    text: text.replace(UNKNOWN, UNKNOWN_NAME).into(),
                });
            }
        }
    }
}

/// Checks whether a `generate` block certainly has `disable = true`.
fn is_disabled(block: Node<'_>, config: UnitConfig<'_>) -> bool {
    let Some(disable) = block.attribute("disable") else { return false };
    config.evaluate_attribute(disable).as_bool() == Some(true)
}

/// Returns the texts that the attribute `name` has in the alternatives of an object.
fn texts_of_field(objects: &[Type], name: &str) -> PossibleTexts {
    texts_of_values(
        objects.iter().map(|object| object.field(name).cloned().unwrap_or(Type::UNKNOWN)),
    )
}

fn is_terraform_file(name: &str) -> bool {
    let native_name = name.trim_end_matches(".json");
    [".tf", ".tofu", ".tfvars"].iter().any(|extension| native_name.ends_with(extension))
}
