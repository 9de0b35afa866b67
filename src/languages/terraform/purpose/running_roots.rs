//! The root modules that run a module.
//!
//! A module is a root if Terragrunt runs it, if it has a backend, or if no module calls it.

use super::is_root;
use crate::db::{Derived, Files};
use crate::languages::terraform::deployment::deployed::with_added_files;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{
    Module, ModuleDirectories, callers, reachable_directories,
};
use foldhash::HashMap;
use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The roots of one module. A shared module can have thousands, so they are only read as far as needed.
pub(crate) struct RootModules<'a> {
    directory: &'a Path,
    files: Files<'a>,
    /// The results of [`read_root`], by directory.
    cache: RefCell<HashMap<PathBuf, Option<Arc<Module>>>>,
}

impl<'a> RootModules<'a> {
    pub(crate) fn of(module: &'a Module, files: Files<'a>) -> Self {
        Self::in_directory(&module.directory, files)
    }

    pub(crate) fn in_directory(directory: &'a Path, files: Files<'a>) -> Self {
        Self { directory, files, cache: RefCell::default() }
    }

    /// Returns the roots. Each root is only read when the iterator gets to it.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Arc<Module>> {
        let module_and_callers =
            reachable_directories(self.directory, |child| callers(child, self.files));
        module_and_callers.filter_map(|directory| self.root_at(directory))
    }

    /// Checks whether there is at least one root, and the `predicate` holds for each root.
    pub(crate) fn holds_for_all(&self, predicate: &dyn Fn(&Module) -> bool) -> bool {
        let mut roots = self.iter().peekable();
        roots.peek().is_some() && roots.all(|root| predicate(&root))
    }

    /// Checks whether the `predicate` holds for at least one module on each chain of calls from a root to this module.
    ///
    /// For example, if `prod` calls `network`, which calls this module, it has to hold for one of these three.
    pub(crate) fn holds_on_all_chains(&self, predicate: &dyn Fn(&Module) -> bool) -> bool {
        let matches_predicate = |directory: &Path| match self.root_at(directory.to_owned()) {
            Some(root) => predicate(&root),
            None => predicate(&self.files.get(directory)),
        };

        // The search goes from a module to its callers, and stops at a module that matches. So if it reaches a root
        // that does not match, no module on the chain from that root matches.
        let callers_to_search = |child: &Path| {
            if matches_predicate(child) {
                ModuleDirectories::default()
            } else {
                callers(child, self.files)
            }
        };

        let mut has_matching_chain = false;
        for directory in reachable_directories(self.directory, callers_to_search) {
            // An excluded caller must not cause diagnostics.
            if directory != self.directory && self.files.is_excluded(&directory) {
                continue;
            }

            if matches_predicate(&directory) {
                has_matching_chain = true;
            } else if self.root_at(directory).is_some() {
                return false;
            }
        }
        has_matching_chain
    }

    /// Returns the module in a directory, if it is a root.
    pub(crate) fn root_at(&self, directory: PathBuf) -> Option<Arc<Module>> {
        let mut cache = self.cache.borrow_mut();
        let root = cache.entry(directory).or_insert_with_key(|path| read_root(path, self.files));
        root.clone()
    }
}

/// Returns the module in `directory` with the files that Terragrunt adds to it, if it is a root.
fn read_root(directory: &Path, files: Files<'_>) -> Option<Arc<Module>> {
    if !orchestrator(files).deployments_of(directory, files).is_empty()
        && let Some(extended) = &files.get::<DeployedModule>(directory).0
    {
        return Some(Arc::clone(extended));
    }

    let module = files.get::<Module>(directory);
    is_root(&module, files).then_some(module)
}

/// A module that units run, with the files of all of them. It's cached, since the check of each unit may need it.
struct DeployedModule(Option<Arc<Module>>);

impl Derived for DeployedModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let extended = with_added_files(&files.get::<Module>(directory), files);
        Self(extended.filter(|extended| extended.is_deployed).map(Arc::new))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::{Overrides, Project};

    /// A shared module is checked again at each keystroke in one of its callers, and can have thousands of them.
    #[test]
    fn roots_after_the_first_that_fails_are_not_read() {
        let repository = std::path::absolute("/memory").unwrap();
        let call = "module \"shared\" {\n  source = \"../shared\"\n}\n";
        let texts = [("a", call), ("b", call), ("c", call), ("shared", "")];
        let texts = texts.map(|(name, text)| (repository.join(name).join("main.tf"), text.into()));
        let project = Project::in_memory(texts, Overrides::default()).unwrap();

        let files = project.workspace().files();
        let module = files.get::<Module>(&repository.join("shared"));
        let roots = RootModules::of(&module, files);
        let is_read = |name| roots.cache.borrow().contains_key(&repository.join(name));

        assert!(!roots.holds_for_all(&|root| root.directory.ends_with("a")));
        assert_eq!(["a", "b", "c"].map(is_read), [true, true, false]);
    }
}
