//! Decides which diagnostics of the affected files a change may have caused.

use crate::db::{Files, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::model::{
    callers, changed_originals, module_directory, possible_originals, reachable_directories,
};
use crate::languages::terraform::typing::reporter::ENOUGH_RELATED;
use crate::lint::LintTrait;
use crate::project::file::ProjectFile;
use crate::project::graph::{may_be_read_as_data, with_removed_directories};
use crate::project::results::checked_file::CheckedFile;
use crate::project::{Project, analyzers};
use crate::source::file_types::{FileType, Role, Semantics};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The change that `--affected` is given. It is an option of the run.
pub(crate) struct RunChange {
    /// The absolute paths of the files and directories.
    paths: HashSet<PathBuf>,
    /// The directories of the Terraform modules whose configuration has changed, and of their direct and indirect
    /// callers.
    modules: HashSet<PathBuf>,
    /// The files that a script may copy into modules.
    possible_originals: Vec<PathBuf>,
}

impl RunChange {
    pub(crate) fn new(paths: HashSet<PathBuf>, files: Files<'_>) -> Self {
        let changed_modules: HashSet<PathBuf> = paths
            .iter()
            .filter(|path| changes_its_module(path))
            .filter_map(|path| nearest_module(path, files))
            .collect();

        let modules = changed_modules
            .iter()
            .flat_map(|module| reachable_directories(module, |called| callers(called, files)))
            .collect();

        let originals = possible_originals(paths.iter().map(PathBuf::as_path));
        let possible_originals = originals.into_iter().map(Path::to_owned).collect();
        Self { paths, modules, possible_originals }
    }

    /// Checks whether the values that are written in the file at `path` may be different after the change.
    pub(crate) fn affects_inputs_in(&self, path: &Path, files: Files<'_>) -> bool {
        if path.ancestors().any(|path| self.paths.contains(path)) {
            return true;
        }

        // A value in a module can come from any of its files, and from the outputs of the modules that it calls.
        let is_terraform = FileType::of(path).semantics() == Semantics::Terraform;
        if is_terraform && Role::of_file(path) != Role::Values {
            let directory = module_directory(path, files);
            let changed = self.possible_originals.iter().map(PathBuf::as_path);
            return self.modules.contains(directory)
                || !changed_originals(directory, changed, files).is_empty();
        }

        // The inputs of a Terragrunt unit can come from the files that it reads.
        let Some(analyzer) = analyzers::analyzer_for(path, files) else { return false };
        let Some(unit) = analyzer.unit_of(path, files) else { return false };
        analyzer.edges(&unit, files).iter().any(|edge| self.paths.contains(&edge.to))
    }
}

/// Checks whether a change of the file at `path` counts as a change of the module around it.
fn changes_its_module(path: &Path) -> bool {
    match Role::of_file(path) {
        // Without a variable file, the defaults apply, and no input is left that could point to the file.
        Role::Values => !path.exists(),
        role => role.is_configuration(),
    }
}

/// What each diagnostic of an affected file is compared with. It is valid until the next check.
pub(crate) struct ChangeIndex {
    changed_files: HashSet<PathBuf>,
    /// The directories of the requested files.
    requested_directories: HashSet<PathBuf>,
    /// The directories in which a file of Terraform configuration was changed or removed.
    changed_modules: HashSet<PathBuf>,
    /// The files whose checks have read a changed data file.
    data_readers: HashSet<PathBuf>,
}

impl ChangeIndex {
    fn of(project: &Project) -> &Self {
        project.change_index.get_or_init(|| {
            let files = project.workspace.files();
            let changed = project.scope.changed_files();
            let data = changed.iter().filter(|path| may_be_read_as_data(path, files));
            let data = with_removed_directories(data.map(PathBuf::as_path), files);
            let requested = project.files.requested();
            let code = changed.iter().filter(|path| Role::of_file(path).is_configuration());

            Self {
                changed_files: changed.iter().cloned().collect(),
                requested_directories: requested.map(|file| parent(&file.key).to_owned()).collect(),
                changed_modules: code.map(|path| parent(path).to_owned()).collect(),
                data_readers: files.readers::<CheckedFile>(&data),
            }
        })
    }
}

/// Checks whether a diagnostic in an affected file is caused by a changed or requested file.
pub(crate) fn is_due_to_change(
    diagnostic: &Diagnostic,
    file: &ProjectFile,
    project: &Project,
) -> bool {
    has_cause_in_change(diagnostic, project)
        || has_input_from_change(diagnostic, file, project)
        || is_about_changed_module(diagnostic, file, project)
        || is_about_changed_data(diagnostic, file, project)
        || is_about_changed_selection(diagnostic, file, project)
}

/// Checks whether a diagnostic refers to a changed or requested file, such as the input that it fails with.
fn has_cause_in_change(diagnostic: &Diagnostic, project: &Project) -> bool {
    let workspace = &project.workspace;

    diagnostic
        .related
        .iter()
        .filter_map(|related| related.file.as_ref())
        .flat_map(|file| workspace.files().aliases(&workspace.key(&file.path)))
        .any(|path| is_changed_or_requested(&path, project))
}

/// Checks whether the file at `path` is changed or requested.
fn is_changed_or_requested(path: &Path, project: &Project) -> bool {
    ChangeIndex::of(project).changed_files.contains(path)
        || project.position(path).is_some_and(|index| project.files[index].is_requested())
}

/// Checks whether a value that leads to a diagnostic may be computed in the changed code.
///
/// The related places of the diagnostic are not enough to decide that. They include the input of a call, but not the
/// definitions that the input refers to:
///
/// ```hcl
/// module "database" {
///   tier = local.tier # a related place, although `local.tier` may be defined in a changed file
/// }
/// ```
fn has_input_from_change(diagnostic: &Diagnostic, file: &ProjectFile, project: &Project) -> bool {
    let files = project.workspace.files();
    let has_changed_inputs = |path: &Path| files.engine().has_changed_inputs(path, files);

    if diagnostic.input_files().iter().any(|path| has_changed_inputs(path)) {
        return true;
    }

    // The remaining reasons are for a mistake that only occurs with some inputs.
    if diagnostic.severity == Severity::Error {
        return false;
    }

    // The number of related places is limited, so the places in the changed code may have been left out.
    if diagnostic.related.len() >= ENOUGH_RELATED {
        return true;
    }

    // The mistake also depends on the values in its own module.
    has_changed_inputs(&file.key)
}

/// Checks whether a diagnostic says that code does not fit the variables or outputs of a module, and `file` uses a
/// changed module. A removed variable has no place that the diagnostic could refer to.
fn is_about_changed_module(diagnostic: &Diagnostic, file: &ProjectFile, project: &Project) -> bool {
    let is_about_call = diagnostic.lint_has(LintTrait::ChecksModuleInterface)
        || file.entry.file_type == FileType::MARKDOWN;
    if !is_about_call {
        return false;
    }

    let files = project.workspace.files();
    let Some(unit) = file.unit() else { return false };
    let Some(analyzer) = analyzers::analyzer_for(&file.key, files) else { return false };

    // Variable files and tests also use the module in their own directory, to which there is no edge.
    let ChangeIndex { requested_directories, changed_modules, .. } = ChangeIndex::of(project);
    if changed_modules.contains(unit) && !Role::of_file(&file.key).is_configuration() {
        return true;
    }

    let is_changed =
        |path: &Path| requested_directories.contains(path) || changed_modules.contains(path);
    analyzer.edges(unit, files).iter().any(|edge| edge.to != unit && is_changed(&edge.to))
}

/// Checks whether a diagnostic compares two dialects that a changed lock may have just brought together.
fn is_about_changed_selection(
    diagnostic: &Diagnostic,
    file: &ProjectFile,
    project: &Project,
) -> bool {
    if !diagnostic.lint_has(LintTrait::ComparesSelectedDialects) {
        return false;
    }

    let files = project.workspace.files();
    let Some(unit) = file.unit() else { return false };
    let Some(analyzer) = analyzers::analyzer_for(&file.key, files) else { return false };
    analyzer.edges(unit, files).iter().any(|edge| is_changed_or_requested(&edge.to, project))
}

/// Checks whether a diagnostic is a mistake in a unit that reads a changed data file. It is only a warning because it
/// depends on the text of a file, and a value does not say from which file it comes.
fn is_about_changed_data(diagnostic: &Diagnostic, file: &ProjectFile, project: &Project) -> bool {
    diagnostic.severity != Severity::Error
        && ChangeIndex::of(project).data_readers.contains(&*file.key)
}
