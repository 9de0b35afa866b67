//! Checks that a local `source`, such as `./network`, is the directory of another module.

use super::BuiltInChecks;
use crate::db::{EntryKind, Listing};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::terraform::deployment::overlay::{Replacements, may_exist_in_copy};
use crate::languages::terraform::model::{ModuleSource, Place, SourceKind, SymbolKind};
use crate::messages::invalid_source;
use crate::source::absolute;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use std::path::{Path, PathBuf};

impl BuiltInChecks<'_> {
    /// Reports local sources that are not the directory of another module.
    pub(super) fn check_local_sources(&mut self) {
        for block in self.module.call_blocks() {
            if let Some(source) = block.source()
                && let Some(diagnostic) = self.find_mistake_in_source(source)
            {
                self.report(block.file, diagnostic);
            }
        }
    }

    /// Checks the sources of the modules that tests run.
    pub(super) fn check_test_sources(&mut self) {
        // Tests in a directory of their own belong to a module that is not known.
        if !self.module.has_primary_file() {
            return;
        }

        let runs = self.sources.blocks("run", |file| file.role == Role::Test);
        for module_block in runs.into_iter().flat_map(|run| run.items().blocks("module", 0)) {
            let Some(literal) = module_block.attribute("source").and_then(Node::literal) else {
                continue;
            };
            // A test can run the module that it belongs to.
            if self.files.directory(&self.module.directory, &*literal.text).is_some() {
                continue;
            }

            let source = ModuleSource::new(Place { name: literal.text.into(), span: literal.span });
            if let Some(diagnostic) = self.find_mistake_in_source(&source) {
                self.report(module_block.file, diagnostic);
            }
        }
    }

    /// Resolves a path relative to the module: first from its directory with symlinks resolved, and
    /// then from its directory as it is written.
    fn locate(&self, path: &Path) -> Option<(PathBuf, EntryKind)> {
        let directory = &self.module.directory;
        self.files
            .locate(&self.files.real_path(directory), path)
            .or_else(|| self.files.locate(directory, path))
    }

    /// Returns a diagnostic if a local source is missing, a file, or the module itself.
    fn find_mistake_in_source(&self, source: &ModuleSource) -> Option<Diagnostic> {
        if source.kind != SourceKind::Local {
            return None;
        }

        let path = source.local_path()?;
        match self.locate(Path::new(&*path)) {
            Some((_, EntryKind::File)) => Some(invalid_source::not_a_directory(source.span, &path)),
            Some((directory, EntryKind::Directory))
                if directory == self.files.real_path(&self.module.directory) =>
            {
                Some(invalid_source::recursive(source.span))
            }
            Some(_) => None,
            None => self.diagnose_missing_source(&path, source.span),
        }
    }

    /// Returns the diagnostic for a source that does not exist, unless `init`, Git or a build creates it.
    fn diagnose_missing_source(&self, source: &str, span: Span) -> Option<Diagnostic> {
        let Self { module, files, .. } = *self;
        let path = Path::new(source);
        let directory = files.real_path(&module.directory);
        let is_created_later = match source.split_once(".terraform/modules/") {
            Some((root, package_path)) => self.may_be_installed(root, package_path),
            None => files.is_build_product(&directory, path),
        };
        if is_created_later || files.is_in_missing_submodule(&directory, path) {
            return None;
        }

        // The check of each Terragrunt unit reports the directory if its own copy lacks it.
        let is_added_by_unit = module.is_deployed
            && !files.get::<Replacements>(&absolute(&directory, path)).is_empty();
        if is_added_by_unit || may_exist_in_copy(&directory, path, files) {
            return None;
        }

        let (parent, missing_path) = self.find_first_missing_part(path)?;
        let listing = files.get::<Listing>(&parent);

        // The diagnostic is only a warning if the directory may exist when Terraform runs.
        let may_get_more_files = !module.is_complete || module.is_deployed;
        let is_managed_by_init = source.contains("/.terraform");
        let may_be_created = may_get_more_files
            || is_managed_by_init
            || files.is_ignored_or_excluded(&absolute(&directory, path));

        let suggestion = similar_directory(missing_path, &listing);
        let help = "check the path; it is relative to this file's directory";
        let diagnostic = invalid_source::missing(span, source, suggestion)
            .help_if_any((suggestion.is_none() && !may_be_created).then(|| help.to_owned()));
        Some(diagnostic.likely_mistake_if(may_be_created))
    }

    /// Returns the last directory on `path` that exists, and the path of the part that is missing in it.
    fn find_first_missing_part<'p>(&self, path: &'p Path) -> Option<(PathBuf, &'p Path)> {
        path.ancestors().find_map(|missing_path| {
            let (parent, _) = self.locate(missing_path.parent()?)?;
            Some((parent, missing_path))
        })
    }

    /// Checks whether `init` may create the source `{root}.terraform/modules/{package_path}`.
    fn may_be_installed(&self, root: &str, package_path: &str) -> bool {
        // The calls of a different module fill any other `.terraform` directory.
        if root != "./" {
            return true;
        }

        // A package is downloaded to a directory with the name of its call.
        let call_name = package_path.split(['/', '.']).next().unwrap_or_default();
        let may_have_unknown_calls = self.module.severity_if_missing(call_name)
            != Some(Severity::Error)
            || self.module.is_deployed;
        may_have_unknown_calls
            || self.module.find_by_names(SymbolKind::Module, &[call_name]).is_some()
    }
}

/// Returns the directory in `listing` whose name is similar to the last part of `missing_path`.
fn similar_directory<'a>(missing_path: &Path, listing: &'a Listing) -> Option<&'a str> {
    let directories = listing.entries.iter().filter(|entry| entry.kind == EntryKind::Directory);
    let names: Vec<&str> =
        directories.filter_map(|entry| entry.path.file_name()?.to_str()).collect();
    similar_name(missing_path.file_name()?.to_str()?, &names)
}
