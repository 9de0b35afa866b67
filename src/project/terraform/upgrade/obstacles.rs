//! The code that stops an upgrade, but that `rf` cannot change: installed modules, files that Terragrunt generates, and
//! the providers of tests.

use super::installed::InstalledModule;
use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{GeneratedSource, Module, ModuleSources, VersionDemand};
use crate::languages::terraform::upgrade::{
    UpgradeRun, check_generated, excludes_new_version, upgrades,
};
use crate::messages::{invalid_version, syntax_error};
use crate::project::Project;
use crate::providers::ProviderUpgrade;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::{PathText, find_word};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Adds a diagnostic to the `module`, `generate` or `provider` block that is responsible for each obstacle.
pub(super) fn add_obstacles(project: &mut Project, run: &UpgradeRun) {
    let files = project.workspace.files();
    let directories: BTreeSet<&Path> = project.files.iter().map(|file| parent(&file.key)).collect();

    let mut search = ObstacleSearch {
        run,
        files,
        obstacles: Vec::new(),
        generated_obstacles: HashSet::default(),
    };
    for directory in directories {
        search.check_directory(directory);
    }

    for Obstacle { path, diagnostic } in search.obstacles {
        if let Some(index) = project.position(&path) {
            project.files[index].obstacles.push(diagnostic);
        }
    }
}

/// A diagnostic that a person has to resolve, with the path of its file.
struct Obstacle {
    path: PathBuf,
    diagnostic: Diagnostic,
}

/// Removes the obstacles again, since further fixes would move their spans.
pub(super) fn remove_obstacles(project: &mut Project) {
    for file in project.files.iter_mut() {
        file.obstacles.clear();
    }
}

/// An obstacle in a file that Terragrunt generates. Many units generate the same file, with different values in it.
#[derive(PartialEq, Eq, Hash)]
struct GeneratedObstacle {
    /// The file with the `generate` block.
    origin: PathBuf,
    header: Span,
    message: String,
}

/// The state of the search for obstacles in the directories of a project.
struct ObstacleSearch<'a> {
    run: &'a UpgradeRun,
    files: Files<'a>,
    obstacles: Vec<Obstacle>,
    /// The obstacles in generated files that were reported so far. Each is reported once.
    generated_obstacles: HashSet<GeneratedObstacle>,
}

impl ObstacleSearch<'_> {
    fn check_directory(&mut self, directory: &Path) {
        let files = self.files;
        let module = files.get::<Module>(directory);

        for installed in InstalledModule::all_of(&module, files) {
            for diagnostic in installed.check(files) {
                self.add_obstacle(&installed.path, diagnostic, UpgradeRefusal::InstalledModule);
            }
        }
        self.check_providers_of_tests(&module);
        for generated in &orchestrator(files).deployment_in(directory, files).generated(files) {
            self.check_generated_file(generated, directory);
        }
    }

    /// Checks the `provider` blocks in the tests of a module, which lints do not compare with schemas.
    fn check_providers_of_tests(&mut self, module: &Module) {
        let sources = ModuleSources::new(module, self.files);
        let test_files = module.file_ids().filter(|file| module.files[*file].role == Role::Test);

        for block in test_files.flat_map(|file| sources.top_level(file)) {
            if block.is("provider") && !block.is_json() {
                self.check_provider_of_test(block, module);
            }
        }
    }

    /// Checks a `provider` block as if it was a generated file of the module.
    fn check_provider_of_test(&mut self, block: Node<'_>, module: &Module) {
        let path = &module.files[block.file].path;
        let extent = block.extent();
        let copy = GeneratedSource {
            origin: path.clone(),
            header: block.header(),
            name: "provider.tf".into(),
            text: format!("{}\n", block.text(extent)).into(),
        };

        let (_, diagnostics) = check_generated(&copy, &module.directory, self.files);
        for diagnostic in diagnostics {
            // The span is relative to the copy, which starts with the block.
            let span = diagnostic.span.shifted(extent.start);
            let diagnostic = Diagnostic::new(diagnostic.lint, span, &diagnostic.message);
            self.add_obstacle(path, diagnostic, UpgradeRefusal::ProviderOfTest);
        }
    }

    /// Checks a file that the Terragrunt unit in a directory generates.
    ///
    /// ```hcl
    /// generate "provider" {
    ///   path     = "provider.tf"
    ///   contents = "provider \"aws\" { … }"
    /// }
    /// ```
    fn check_generated_file(&mut self, generated: &GeneratedSource, directory: &Path) {
        let GeneratedSource { origin, header, name, .. } = generated;

        for cause in self.diagnose_generated_file(generated, directory) {
            let message = format!("in the generated `{}`: {}", name.with_slashes(), cause.message);
            let diagnostic = Diagnostic::new(cause.lint, *header, message);

            let is_new = self.generated_obstacles.insert(GeneratedObstacle {
                origin: origin.clone(),
                header: *header,
                message: diagnostic.message.clone(),
            });
            if is_new {
                self.add_obstacle(origin, diagnostic, UpgradeRefusal::CodeInString);
            }
        }
    }

    /// Returns the diagnostics that the new versions cause in the text of a generated file.
    fn diagnose_generated_file(
        &self,
        generated: &GeneratedSource,
        directory: &Path,
    ) -> Vec<Diagnostic> {
        let (module, mut diagnostics) = check_generated(generated, directory, self.files);

        if self.run.raises_constraints {
            for (demand, upgrade) in excluding_constraints(&module, self.files) {
                let diagnostic = invalid_version::excludes_upgrade(
                    generated.header,
                    &demand.constraint,
                    &upgrade.address,
                    &upgrade.first,
                );
                diagnostics.push(diagnostic);
            }
        }

        // A text with unknown parts may have no tree, so it can only be searched for words.
        if module.files[0].is_broken()
            && let Some(name) = find_mentioned_provider(&generated.text, self.files)
        {
            let message = format!(
                "the text mentions `{name}`, but has parts that are not known; check it by hand"
            );
            diagnostics.push(Diagnostic::new(syntax_error::NAME, generated.header, message));
        }
        diagnostics
    }

    fn add_obstacle(&mut self, path: &Path, diagnostic: Diagnostic, refusal: UpgradeRefusal) {
        let mut diagnostic = diagnostic;
        diagnostic.refuse_fix(refusal);
        self.obstacles.push(Obstacle { path: path.to_owned(), diagnostic });
    }
}

/// Returns the constraints of a module that exclude a new version, each with the upgrade to that version.
pub(super) fn excluding_constraints<'a>(
    module: &'a Module,
    files: Files<'a>,
) -> impl Iterator<Item = (&'a VersionDemand, &'a ProviderUpgrade)> {
    module.requirements.demands.iter().filter_map(move |demand| {
        let upgrade = upgrades(files).iter().find(|upgrade| upgrade.address == demand.address)?;
        if excludes_new_version(&demand.constraint, upgrade) {
            Some((demand, upgrade))
        } else {
            None
        }
    })
}

/// Returns the name of an upgraded provider, such as `aws`, that is a word in `text`.
fn find_mentioned_provider<'a>(text: &str, files: Files<'a>) -> Option<&'a str> {
    upgrades(files)
        .iter()
        .filter_map(|upgrade| upgrade.address.rsplit('/').next())
        .find(|name| find_word(text, name).is_some())
}
