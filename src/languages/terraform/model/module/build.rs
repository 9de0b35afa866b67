//! Builds a [`Module`] from its files: declares their definitions, and then applies the override files.

use super::declaration::OverrideDefinition;
use super::{AddressKey, Declaration, Module};
use crate::db::{Derived, Files, Listing, Storage};
use crate::diagnostic::omission::GapReason;
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::terraform::model::missing_files::find_missing_files;
use crate::languages::terraform::model::{
    DefinitionDetails, ModuleFile, ModuleGap, ModuleRequirements, ModuleSource, Place,
    WrittenDefinition, module_paths,
};
use crate::semantic::types::is_gap;
use crate::source::file_types::Role;
use foldhash::{HashMap, HashMapExt};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Derived for Module {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_excerpt = files.storage() == Storage::Excerpt;
        let gaps = if is_excerpt {
            vec![ModuleGap::unknown(GapReason::StandardInput)]
        } else if files.get::<Listing>(directory).is_unreadable {
            vec![ModuleGap::unknown(GapReason::UnreadableDirectory)]
        } else {
            find_missing_files(directory, files)
        };

        let read_file = |path: PathBuf| {
            let definitions = files.get(&path);
            ModuleFile::own(path, definitions)
        };
        let own_files = module_paths(directory, files).into_iter().map(read_file).collect();
        let mut module = Self { is_excerpt, ..Self::new(directory.to_owned(), own_files, gaps) };
        module.compute_versions(files);

        let computed_sources = module.compute_sources(files);
        module.with_computed_sources(computed_sources)
    }
}

impl Module {
    /// Combines `files` into a module. `gaps` stand for its missing files. The gaps for broken files are added.
    pub(crate) fn new(
        directory: PathBuf,
        mut files: Vec<ModuleFile>,
        gaps: Vec<ModuleGap>,
    ) -> Self {
        ModuleFile::mark_replaced(files.iter_mut().collect());

        let definition_count = files.iter().map(|file| file.definitions.len()).sum();
        let has_base_file =
            files.iter().any(|file| matches!(file.role, Role::Terraform | Role::OpenTofu));
        let has_broken_override =
            files.iter().any(|file| file.role == Role::Override && file.is_broken());

        let mut module = Self {
            directory,
            files: Vec::new(),
            declarations: Vec::with_capacity(definition_count),
            requirements: Arc::new(ModuleRequirements::new(&files)),
            gaps: Vec::new(),
            missing_files: gaps.clone(),
            // If there are only overrides, variable files or tests, the definitions must be somewhere else.
            is_complete: has_base_file,
            is_excerpt: false,
            is_deployed: false,
            changed_children: Vec::new(),
            uses_source_map: false,
            has_broken_override,
            computed_sources: BTreeMap::new(),
            ids: HashMap::with_capacity(definition_count),
        };

        for gap in gaps.into_iter().chain(files.iter().filter_map(ModuleFile::gap)) {
            module.add_gap(gap);
        }

        module.add_declarations(&files);
        module.files = files;
        module
    }

    /// Returns a module with the same directory and missing files that consists of `files`.
    pub(crate) fn with_files(&self, files: Vec<ModuleFile>) -> Self {
        self.with_generated_files(files, |_| false)
    }

    /// Like [`Self::with_files`], without the missing files that are among `files`, as `is_filled` tells.
    pub(crate) fn with_generated_files(
        &self,
        files: Vec<ModuleFile>,
        is_filled: impl Fn(&ModuleGap) -> bool,
    ) -> Self {
        let gaps = self.missing_files.iter().filter(|gap| !is_filled(gap)).cloned().collect();
        let mut module = Self::new(self.directory.clone(), files, gaps);
        module.is_excerpt = self.is_excerpt;
        module.with_computed_sources(self.computed_sources.clone())
    }

    /// Adds the gap for a file that is missing.
    pub(crate) fn add_missing_file(&mut self, gap: ModuleGap) {
        self.missing_files.push(gap.clone());
        self.add_gap(gap);
    }

    /// Adds a gap. The module becomes incomplete, unless the file of the gap probably does not exist.
    fn add_gap(&mut self, gap: ModuleGap) {
        self.is_complete &= gap.is_doubtful();
        self.gaps.push(gap);
    }

    /// Stores the computed sources. A source that is wholly known also becomes the source of its call.
    fn with_computed_sources(mut self, computed_sources: BTreeMap<String, String>) -> Self {
        for (address, text) in &computed_sources {
            let has_unknown_parts = text.contains(is_gap);
            if has_unknown_parts {
                continue;
            }
            let Some(id) = self.ids.get(address.as_bytes()) else { continue };

            let definition = Arc::make_mut(&mut self.declarations[*id].definition);
            if let DefinitionDetails::Call(call) = &mut definition.details {
                let source = Place { name: text.as_str().into(), span: definition.header };
                call.source = Some(ModuleSource::new(source));
            }
        }

        Self { computed_sources, ..self }
    }

    fn add_declarations(&mut self, files: &[ModuleFile]) {
        for (file_id, file) in FileId::enumerate(files) {
            if matches!(file.role, Role::Terraform | Role::OpenTofu) {
                for definition in &file.definitions {
                    self.declare(file_id, definition);
                }
            }
        }

        // An override can change a declaration in any other file, so overrides are applied last.
        for (file_id, file) in FileId::enumerate(files) {
            if file.role == Role::Override {
                for definition in &file.definitions {
                    self.apply_override(file_id, definition);
                }
            }
        }
    }

    /// Adds a declaration. If its address is already declared, it becomes an alternative of the first declaration.
    fn declare(&mut self, file: FileId, definition: &Arc<WrittenDefinition>) {
        let id = DeclarationId::new(self.declarations.len());
        let first_id =
            *self.ids.entry(AddressKey { definition: Arc::clone(definition) }).or_insert(id);
        self.declarations.push(Declaration {
            id,
            file,
            definition: Arc::clone(definition),
            overrides: Vec::new(),
            first_of_address: first_id,
            alternatives: Vec::new(),
        });

        // Lookups return the first declaration, so it must only require what all alternatives require.
        if first_id != id {
            let first = &mut self.declarations[first_id];
            first.alternatives.push(id);
            Arc::make_mut(&mut first.definition).merge_alternative(definition);
        }
    }

    /// Merges a definition from an override file into its declaration, or declares it if there is none.
    fn apply_override(&mut self, file: FileId, definition: &Arc<WrittenDefinition>) {
        let Some(first) = self.symbol(&definition.symbol.address) else {
            self.declare(file, definition);
            return;
        };

        // A valid module has at most two declarations of an address: one for Terraform and one for OpenTofu.
        let ids = [Some(first.id), first.alternatives.first().copied()];
        for id in ids.into_iter().flatten() {
            let declaration = &mut self.declarations[id];
            Arc::make_mut(&mut declaration.definition).apply_override(definition);
            declaration.overrides.push(OverrideDefinition {
                file,
                node: definition.node,
                span: definition.span,
            });
        }
    }
}
