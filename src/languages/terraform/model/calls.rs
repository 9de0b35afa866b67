//! The `module` blocks of a module, and the directories that they run.

use super::copies::{ModuleLocation, RemoteUser, find_copy, has_source_map};
use super::{
    CallDetails, ConstantScope, Declaration, Module, ModuleSource, ModuleSources, SourceKind,
    SymbolKind, VersionText,
};
use crate::db::Files;
use crate::diagnostic::omission::UnknownTarget;
use crate::id::FileId;
use crate::semantic::types::partial::{MODULE_GAP, ROOT_GAP, UNKNOWN_GAP, UNKNOWN_TEXT};
use crate::version::VersionConstraint;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Module {
    /// Returns the `module` blocks in all files.
    pub(crate) fn call_blocks(&self) -> impl Iterator<Item = CallBlock<'_>> {
        self.definitions().filter_map(|(file, definition)| {
            let call = definition.call()?;
            let merged = self.symbol(&definition.symbol.address)?;
            Some(CallBlock { file, call, merged })
        })
    }

    /// Returns the source of a call that has to be evaluated, if all of it is known. Its span is the header of `block`.
    pub(crate) fn computed_source_of<'a>(&self, block: &CallBlock<'a>) -> Option<&'a ModuleSource> {
        let is_computed = self.computed_sources.contains_key(&*block.merged.symbol.address);
        block.merged.source().filter(|_| is_computed && block.file == block.merged.file)
    }

    /// Returns the directory of the module that a call runs, or why it is not known. The source map only counts if the
    /// module [uses it](Self::uses_source_map).
    pub(crate) fn call_directory(
        &self,
        call: &Declaration,
        files: Files<'_>,
    ) -> Result<PathBuf, UnknownTarget> {
        let ModuleLocation { directory, is_mapped } = self.locate_call(call, files)?;
        if is_mapped && !self.uses_source_map {
            return Err(UnknownTarget::NotInstalled);
        }
        Ok(directory)
    }

    /// Returns the module that a call runs, also if only the source map has it.
    pub(crate) fn locate_call(
        &self,
        call: &Declaration,
        files: Files<'_>,
    ) -> Result<ModuleLocation, UnknownTarget> {
        let source = call.source().ok_or(UnknownTarget::ComputedSource)?;
        if let Some(path) = source.local_path() {
            if files.is_in_missing_submodule(&self.directory, Path::new(&*path)) {
                return Err(UnknownTarget::MissingSubmodule);
            }
            let directory = files
                .directory(&self.directory, &*path)
                .ok_or_else(|| self.reason_for_missing_directory(&path))?;
            if self.changed_children.contains(&directory) {
                return Err(UnknownTarget::ChangedByUnit);
            }
            return Ok(ModuleLocation::exact(directory));
        }

        if source.kind == SourceKind::Invalid {
            return Err(UnknownTarget::InvalidSource);
        }

        let user =
            RemoteUser::Call { name: call.symbol.name(), source, version: required_version(call)? };
        find_copy(user, &self.directory, files)
    }

    /// Returns why there is no module at the local `path` in a `source`.
    fn reason_for_missing_directory(&self, path: &str) -> UnknownTarget {
        // `./.terraform/modules/lib/queue` appears once the call `lib` is installed. Another module fills any other
        // `.terraform` directory.
        if let Some((root, package_path)) = path.split_once("/.terraform/modules/") {
            let call_name = package_path.split(['/', '.']).next().unwrap_or_default();
            if root != "." || self.find_by_names(SymbolKind::Module, &[call_name]).is_some() {
                return UnknownTarget::NotInstalled;
            }
        }
        UnknownTarget::MissingDirectory { path: path.to_owned() }
    }

    /// Returns the directories that the source map gives to the calls of this module.
    pub(crate) fn mapped_directories(&self, files: Files<'_>) -> Vec<PathBuf> {
        if !has_source_map(&self.directory, files) {
            return Vec::new();
        }

        self.symbols(SymbolKind::Module)
            .filter_map(|call| self.locate_call(call, files).ok())
            .filter(|location| location.is_mapped)
            .map(|location| location.directory)
            .collect()
    }

    /// Returns the module that a call runs, if it is local or installed. A caller with `*.tofu` files is
    /// run with OpenTofu, so the result then omits each `*.tf` file that a `*.tofu` file replaces.
    pub(crate) fn child_module_of(
        &self,
        call: &Declaration,
        files: Files<'_>,
    ) -> Option<Arc<Self>> {
        let child = files.get::<Self>(&self.call_directory(call, files).ok()?);
        let has_replaced_files = child.files.iter().any(|file| file.is_replaced);
        if !has_replaced_files || !self.has_tofu_files() {
            return Some(child);
        }

        let kept_files = child.files.iter().filter(|file| !file.is_replaced).cloned().collect();
        Some(Arc::new(child.with_files(kept_files)))
    }

    /// Evaluates the sources that are not literals, for [`Self::computed_sources`].
    ///
    /// ```hcl
    /// source = "${path.module}/modules/${local.cloud}"
    /// ```
    pub(super) fn compute_sources(&self, files: Files<'_>) -> BTreeMap<String, String> {
        // Most modules have no computed source, and then need no parsed files.
        let parsed_files = LazyCell::new(|| ModuleSources::new(self, files));
        let mut scope = None;

        let mut computed_sources = BTreeMap::new();
        for CallBlock { call, merged, .. } in self.call_blocks() {
            let is_literal = call.source.is_some();
            if is_literal {
                continue;
            }
            // Several blocks have this name, and their sources may differ.
            if !merged.alternatives.is_empty() {
                continue;
            }
            let Some(attribute) = parsed_files.argument(merged, "source") else { continue };

            // A block in an override file need not repeat the source.
            if attribute.literal().is_some() {
                continue;
            }

            // In a text that is only partly known, a character such as `UNKNOWN_GAP` stands for each unknown part.
            // `MODULE_GAP` stands for `path.module`, to which a local source is relative anyway.
            let scope = scope.get_or_insert_with(|| ConstantScope::for_init(&parsed_files, files));
            let value = scope.value_of(attribute);
            let text = value.text().unwrap_or(UNKNOWN_TEXT).replace(MODULE_GAP, ".");

            let may_be_local = text.starts_with(['.', UNKNOWN_GAP, ROOT_GAP]);
            if may_be_local {
                computed_sources.insert(merged.symbol.address.to_string(), text);
            }
        }
        computed_sources
    }
}

/// Returns the constraint in the `version` of a call, or `None` if the call accepts any version.
fn required_version(call: &Declaration) -> Result<Option<VersionConstraint>, UnknownTarget> {
    let Some(version) = call.call().and_then(|details| details.version.as_ref()) else {
        return Ok(None);
    };

    // version = ""
    if version.text.as_deref() == Some("") {
        return Ok(None);
    }

    let constraint = version.constraint().ok_or(UnknownTarget::ComputedSource)?;
    Ok(Some(constraint))
}

/// A `module` block as it is written.
pub(crate) struct CallBlock<'a> {
    pub(crate) file: FileId,
    pub(crate) call: &'a CallDetails,
    /// The call with all overrides.
    pub(crate) merged: &'a Declaration,
}

impl<'a> CallBlock<'a> {
    /// Returns the source in this block, unless an override file replaces it.
    pub(crate) fn source(&self) -> Option<&'a ModuleSource> {
        let source = self.call.source.as_ref()?;
        if !self.merged.overrides.is_empty()
            && let Some(final_source) = self.merged.source()
            && (final_source.span != source.span || final_source.text != source.text)
        {
            return None;
        }
        Some(source)
    }

    /// Returns the version in this block, unless an override file replaces it.
    pub(crate) fn version(&self) -> Option<&'a VersionText> {
        let version = self.call.version.as_ref()?;
        let merged_call = self.merged.call()?;
        if !self.merged.overrides.is_empty()
            && let Some(final_version) = &merged_call.version
            && (final_version.span != version.span || final_version.text != version.text)
        {
            return None;
        }
        Some(version)
    }
}
