//! Files that are part of several modules, through symlinks or because Terragrunt copies them.
//!
//! For example, `dev/variables.tf` and `prod/variables.tf` can both link to `common/variables.tf`. Each of the three
//! directories is checked by itself, and this file compares their diagnostics.

use super::CheckedModule;
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions};
use crate::diagnostic::refusal::Refusal;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{Module, ModuleFile, has_callers, module_directory};
use crate::messages::{
    duplicate_block, duplicate_definition, unknown_argument, unknown_symbol, unused_definition,
};
use crate::source::file_types::{FileType, Role, Semantics};
use crate::span::Span;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Removes the diagnostics and fixes of a file that do not hold in the other modules that contain it. For
/// example, a variable is only unused if none of them uses it.
pub(super) fn reconcile(
    checked: &CheckedModule,
    file: &ModuleFile,
    diagnostics: &mut Vec<Diagnostic>,
    omissions: &mut Omissions,
    files: Files<'_>,
) {
    // A directory can offer `generate` blocks a choice of files, which then never meet.
    if diagnostics.iter().any(repeats_other_file) && is_store_of_fragments(&checked.module, files) {
        diagnostics.retain(|diagnostic| !repeats_other_file(diagnostic));
    }

    // The real path comes first, followed by the symlinks to it.
    let aliases = files.aliases(&file.path);
    let is_copied = is_copied_by_unit(file, files);
    if aliases.len() == 1 && !is_copied {
        return;
    }

    // A directory such as `common/` can store files that other modules link to, without being run itself.
    let real_path = &aliases[0];
    let is_only_stored_here = *real_path == file.path && !is_run_itself(&checked.module, files);
    if is_copied && is_only_stored_here {
        add_unchecked_names(diagnostics, &file.text(files), omissions);
    }

    let shared = files.get::<SharedDiagnostics>(real_path);
    shared.withhold_differing_fixes(diagnostics);

    diagnostics.retain(|diagnostic| {
        let is_in_all_modules = shared.common.contains_key(&SharedDiagnosticKey::of(diagnostic));

        // A directory that is never run may lack definitions, so the modules that link the file must agree.
        if is_only_stored_here && !is_in_all_modules && checked.is_refutable(diagnostic) {
            return false;
        }

        match diagnostic.lint {
            // The modules that get a copy of the file are not compared, and may use the definition.
            unused_definition::NAME => !is_copied && shared.unused.contains(&diagnostic.span),
            // In a shared `*.tfvars` file, it is enough that one of the modules declares the variable.
            unknown_argument::NAME if file.role == Role::Values => is_in_all_modules,
            _ => true,
        }
    });
}

/// Checks whether a diagnostic is about a definition or a block that another file has too.
fn repeats_other_file(diagnostic: &Diagnostic) -> bool {
    matches!(diagnostic.lint, duplicate_definition::NAME | duplicate_block::NAME)
        && diagnostic.related.iter().any(|first| first.file.is_some())
}

/// Checks whether Terragrunt copies files out of a directory that nothing runs or calls.
fn is_store_of_fragments(module: &Module, files: Files<'_>) -> bool {
    module.files.iter().any(|file| is_copied_by_unit(file, files))
        && !module.is_deployed
        && !has_callers(&module.directory, files)
}

/// Checks whether a Terragrunt unit reads the text of a file.
fn is_copied_by_unit(file: &ModuleFile, files: Files<'_>) -> bool {
    orchestrator(files).is_template(&file.path, files)
}

/// Checks whether Terragrunt runs a module, or it has a backend in a file that is not shared.
fn is_run_itself(module: &Module, files: Files<'_>) -> bool {
    let has_own_backend = |file: &ModuleFile| {
        file.backend.is_some()
            && files.aliases(&file.path).len() == 1
            && !is_copied_by_unit(file, files)
    };
    module.is_deployed || module.files.iter().any(has_own_backend)
}

/// Lists the unknown names in a file that Terragrunt copies as not checked.
fn add_unchecked_names(diagnostics: &[Diagnostic], text: &str, omissions: &mut Omissions) {
    let unknown_names =
        diagnostics.iter().filter(|diagnostic| diagnostic.lint == unknown_symbol::NAME);
    let names: BTreeSet<_> =
        unknown_names.map(|diagnostic| text[diagnostic.span.range()].to_owned()).collect();
    if !names.is_empty() {
        omissions.add(OmissionKind::Names, OmissionReason::CopiedIntoOtherModules, names);
    }
}

/// The key by which the diagnostics of a file in different modules are compared.
#[derive(PartialEq, Eq, Hash)]
struct SharedDiagnosticKey {
    lint: &'static str,
    span: Span,
}

impl SharedDiagnosticKey {
    fn of(diagnostic: &Diagnostic) -> Self {
        Self { lint: diagnostic.lint, span: diagnostic.span }
    }
}

type DiagnosticsByKey = HashMap<SharedDiagnosticKey, Diagnostic>;

/// The diagnostics on which all modules that contain a file agree.
#[derive(Default)]
struct SharedDiagnostics {
    /// The diagnostics that the file has in every module that links it.
    common: DiagnosticsByKey,
    /// The headers of the definitions that no module uses, including the module that stores the file.
    unused: HashSet<Span>,
}

impl SharedDiagnostics {
    /// Withholds each fix that the modules do not all offer, since a fix has to be right in all of them.
    fn withhold_differing_fixes(&self, diagnostics: &mut [Diagnostic]) {
        for diagnostic in diagnostics {
            let common = self.common.get(&SharedDiagnosticKey::of(diagnostic));
            if common.is_none_or(|common| !common.has_same_fix_as(diagnostic)) {
                diagnostic.withhold_fix(Refusal::WrongForSomeModules);
            }
        }
    }
}

impl Derived for SharedDiagnostics {
    fn derive(target: &Path, files: Files<'_>) -> Self {
        let is_terraform = |path: &PathBuf| FileType::of(path).semantics() == Semantics::Terraform;
        let aliases: Vec<CheckedAlias> = files
            .aliases(target)
            .into_iter()
            .filter(is_terraform)
            .map(|path| CheckedAlias { module: files.get(module_directory(&path, files)), path })
            .collect();

        // The directory that stores the file may never be run, so only the links have to agree.
        let links = aliases.iter().filter(|alias| alias.path != target);
        Self {
            common: find_common_diagnostics(links.map(CheckedAlias::diagnostics)),
            unused: find_unused_everywhere(aliases.iter().map(CheckedAlias::diagnostics)),
        }
    }
}

/// One path of a shared file, with the module that has the file under this path.
struct CheckedAlias {
    path: PathBuf,
    module: Arc<CheckedModule>,
}

impl CheckedAlias {
    /// Returns the diagnostics that the file has in this module.
    fn diagnostics(&self) -> &[Diagnostic] {
        let CheckedModule { module, members, .. } = &*self.module;
        match module.files.iter().position(|file| file.path == self.path) {
            Some(index) => &members[index].diagnostics,
            None => &[],
        }
    }
}

/// Returns the diagnostics that each of the modules has.
fn find_common_diagnostics<'a>(
    mut diagnostics_by_module: impl Iterator<Item = &'a [Diagnostic]>,
) -> DiagnosticsByKey {
    let first = diagnostics_by_module.next().unwrap_or_default();
    diagnostics_by_module.fold(index_by_key(first), intersect)
}

/// Returns the headers of the definitions that each of the modules reports as unused.
fn find_unused_everywhere<'a>(
    mut diagnostics_by_module: impl Iterator<Item = &'a [Diagnostic]>,
) -> HashSet<Span> {
    let first = diagnostics_by_module.next().unwrap_or_default();
    let mut unused: HashSet<Span> = unused_spans(first).collect();
    for diagnostics in diagnostics_by_module {
        unused = unused_spans(diagnostics).filter(|span| unused.contains(span)).collect();
    }
    unused
}

/// Returns the headers of the definitions that `diagnostics` report as unused.
fn unused_spans(diagnostics: &[Diagnostic]) -> impl Iterator<Item = Span> {
    diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.lint == unused_definition::NAME)
        .map(|diagnostic| diagnostic.span)
}

fn index_by_key(diagnostics: &[Diagnostic]) -> DiagnosticsByKey {
    diagnostics
        .iter()
        .map(|diagnostic| (SharedDiagnosticKey::of(diagnostic), diagnostic.clone()))
        .collect()
}

/// Returns the diagnostics of the earlier modules that the next module has too. A diagnostic only keeps its fix if the
/// next module offers the same fix.
fn intersect(
    mut earlier_diagnostics: DiagnosticsByKey,
    next_diagnostics: &[Diagnostic],
) -> DiagnosticsByKey {
    let mut common = HashMap::default();
    for diagnostic in next_diagnostics {
        let key = SharedDiagnosticKey::of(diagnostic);
        let Some(mut earlier) = earlier_diagnostics.remove(&key) else { continue };

        if !earlier.has_same_fix_as(diagnostic) {
            earlier.withhold_fix(Refusal::WrongForSomeModules);
        }
        common.insert(key, earlier);
    }
    common
}
