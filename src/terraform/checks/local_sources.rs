//! Checks that a local `source`, such as `./network`, is the directory of another module.

use super::BuiltInChecks;
use crate::db::{EntryKind, Listing};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::invalid_source;
use crate::source::absolute;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::terraform::model::{ModuleSource, Place, Role, SourceKind, SymbolKind};
use std::path::{Path, PathBuf};

impl BuiltInChecks<'_> {
    /// Reports local sources that are not the directory of another module.
    pub(super) fn check_sources(&mut self) {
        for block in self.module.call_blocks() {
            if let Some(source) = block.source()
                && let Some(diagnostic) = self.check_source(source)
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
        for module in runs.into_iter().flat_map(|run| run.items().blocks("module", 0)) {
            let Some(literal) = module.attribute("source").and_then(Node::literal) else {
                continue;
            };
            // A test can run the module that it belongs to.
            if self.files.directory(&self.module.directory, &*literal.text).is_some() {
                continue;
            }

            let source = ModuleSource::new(Place { name: literal.text.into(), span: literal.span });
            if let Some(diagnostic) = self.check_source(&source) {
                self.report(module.file, diagnostic);
            }
        }
    }

    /// Resolves a path relative to the module: first from its real directory, and then from its
    /// directory as it is named, which can contain symlinks.
    fn locate(&self, path: &Path) -> Option<(PathBuf, EntryKind)> {
        let directory = &self.module.directory;
        self.files
            .locate(&self.files.real_path(directory), path)
            .or_else(|| self.files.locate(directory, path))
    }

    /// Returns a diagnostic if a local source is missing, a file, or the module itself.
    fn check_source(&self, source: &ModuleSource) -> Option<Diagnostic> {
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
            None => self.missing_source(&path, source.span),
        }
    }

    /// Returns the diagnostic for a source that does not exist, unless `init`, Git or a build creates it.
    fn missing_source(&self, source: &str, span: Span) -> Option<Diagnostic> {
        let Self { module, files, .. } = *self;
        let path = Path::new(source);
        let directory = files.real_path(&module.directory);
        let is_created_later = match source.split_once(".terraform/modules/") {
            Some((above, below)) => self.may_be_installed(above, below),
            None => files.is_build_product(&directory, path),
        };
        if is_created_later || files.is_in_missing_submodule(&directory, path) {
            return None;
        }

        // Find the first part of the path that is missing, and the directory that should contain it.
        let (parent, missing) = path.ancestors().find_map(|missing| {
            let (parent, _) = self.locate(missing.parent()?)?;
            Some((parent, missing))
        })?;
        let listing = files.get::<Listing>(&parent);

        // The diagnostic is only a warning if the directory may exist when Terraform runs. A build or Terragrunt can
        // add files to the module, and the path can be in a directory that `init` manages or that `rf` skips.
        let may_be_created = !module.is_complete
            || module.is_deployed
            || source.contains("/.terraform")
            || files.is_skipped(&absolute(&directory, path));

        let suggestion = similar_directory(missing, &listing);
        let diagnostic = invalid_source::missing(span, source, suggestion);
        Some(diagnostic.at_most(Severity::warning_if(may_be_created)))
    }

    /// Checks whether `init` may create the source `{above}.terraform/modules/{below}`.
    fn may_be_installed(&self, above: &str, below: &str) -> bool {
        // A package is downloaded to a directory with the name of its call.
        let call = below.split(['/', '.']).next().unwrap_or_default();
        let may_have_unknown_calls =
            self.module.lacks(call) != Some(Severity::Error) || self.module.is_deployed;
        // Any other `.terraform` directory is filled by the calls of a different module.
        let is_in_this_module = above == "./";

        !is_in_this_module
            || may_have_unknown_calls
            || self.module.named(SymbolKind::Module, &[call]).is_some()
    }
}

/// Returns the directory in `listing` whose name is similar to the name of the `missing` directory.
fn similar_directory<'a>(missing: &Path, listing: &'a Listing) -> Option<&'a str> {
    let directories = listing.entries.iter().filter(|entry| entry.kind == EntryKind::Directory);
    let names: Vec<&str> =
        directories.filter_map(|entry| entry.path.file_name()?.to_str()).collect();
    similar_name(missing.file_name()?.to_str()?, &names)
}
