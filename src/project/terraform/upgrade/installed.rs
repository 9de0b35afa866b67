//! The installed modules that an upgrade breaks or silently changes. `rf` never edits them, so each is reported at its call.
//!
//! ```hcl
//! module "network" {
//!   source  = "terraform-aws-modules/vpc/aws"
//!   version = "3.0.0"
//! }
//! ```

use super::obstacles::excluding_constraints;
use crate::db::Files;
use crate::diagnostic::facts::SilentChange;
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::interface::Analyzer;
use crate::languages::terraform::analyzer::Terraform;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, SymbolKind, child_directories, reachable_directories,
};
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::upgrade::is_about_upgrade;
use crate::lint::is_of_error_lint;
use crate::lints::changed_default;
use crate::messages::invalid_version;
use crate::semantic::types::infer_constant;
use crate::span::Span;
use crate::text::counted;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

const USE_NEWER_RELEASE: &str =
    "use a release of the module that supports the new version, and run";

/// A place in an installed module that the new version breaks.
struct BrokenPlace {
    path: PathBuf,
    lint: &'static str,
    span: Span,
}

/// Returns the directory of the installed module of a `call`, followed by those of its child modules.
pub(super) fn installed_directories(
    call: &Declaration,
    caller: &Module,
    files: Files<'_>,
) -> Vec<PathBuf> {
    let is_remote = call.source().is_some_and(|source| source.local_path().is_none());
    match caller.call_directory(call, files) {
        Ok(directory) if is_remote => {
            reachable_directories(&directory, |module| child_directories(module, files)).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the diagnostics at a `call` for the constraints, errors, and changed values in its installed modules.
pub(super) fn check_installed_module(
    call: &Declaration,
    caller: &Module,
    files: Files<'_>,
) -> Vec<Diagnostic> {
    let mut constraints = Vec::new();
    let mut errors = Vec::new();
    let mut changes_by_lint: BTreeMap<_, Vec<_>> = BTreeMap::new();

    for (position, directory) in installed_directories(call, caller, files).iter().enumerate() {
        let module = files.get::<Module>(directory);
        for (demand, _) in excluding_constraints(&module, files) {
            let path = demand.path.clone();
            constraints.push(BrokenPlace { path, lint: invalid_version::NAME, span: demand.span });
        }

        for (path, diagnostic) in diagnostics_about_upgrade(&module, files) {
            let Diagnostic { lint, span, .. } = diagnostic;
            if diagnostic.silent_change().is_some() {
                let is_set = position == 0
                    && lint == changed_default::NAME
                    && is_set_by_call(&path, span, &module, (call, caller), files);
                if !is_set {
                    changes_by_lint.entry(lint).or_default().push((path, diagnostic));
                }
            } else if is_of_error_lint(&diagnostic) && lint != invalid_version::NAME {
                errors.push(BrokenPlace { path, lint, span });
            }
        }
    }

    let broken = [(constraints, "version constraint"), (errors, "place")]
        .into_iter()
        .filter_map(|(places, noun)| broken_places(call, &places, noun, files));
    let changed =
        changes_by_lint.values().filter_map(|changes| changed_values(call, changes, files));
    broken.chain(changed).collect()
}

/// Returns the diagnostics that a module has due to the upgrade, each with the path of its file.
fn diagnostics_about_upgrade(module: &Module, files: Files<'_>) -> Vec<(PathBuf, Diagnostic)> {
    let report = Terraform.report(&module.directory, files);

    let mut diagnostics = Vec::new();
    for (_, file) in module.configuration_files() {
        let Some(member) = report.member(&file.path) else { continue };
        let found = member.diagnostics.iter().filter(|found| is_about_upgrade(found, files));
        diagnostics.extend(found.map(|found| (file.path.clone(), found.clone())));
    }
    diagnostics
}

/// Checks whether the argument at `span` only passes on a variable, as in `sku = var.sku`, and the call gives that variable
/// a constant other than `null`. An installed module isn't evaluated with the inputs of its calls.
fn is_set_by_call(
    path: &Path,
    span: Span,
    module: &Module,
    (call, caller): (&Declaration, &Module),
    files: Files<'_>,
) -> bool {
    let interface = ModuleInterface::of(&module.directory, files);
    let mut references =
        module.declarations.iter().flat_map(|owner| interface.references_in(owner));
    let Some((variable, ..)) = references.find(|(target, file, reference)| {
        target.symbol.kind == SymbolKind::Variable
            && module.files[*file].path == path
            && *reference == span
    }) else {
        return false;
    };

    let sources = ModuleSources::new(caller, files);
    let argument = sources.items(call).into_iter().find(|item| item.is(variable.symbol.name()));
    argument.is_some_and(|argument| infer_constant(argument).value.is_never_null())
}

/// Returns one diagnostic for all `places` in the installed module of a `call`. `noun` says what they are.
fn broken_places(
    call: &Declaration,
    places: &[BrokenPlace],
    noun: &str,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let first = places.first()?;
    let message = format!(
        "the installed module of `{}` has {} that the new version breaks",
        call.symbol.address,
        counted(places.len(), noun)
    );
    let location = Location { file: Some(files.get(&first.path)), span: first.span };
    let diagnostic = Diagnostic::new(first.lint, call.header, message)
        .related_at(location, "the first one")
        .help_with_command(USE_NEWER_RELEASE, "get");
    Some(diagnostic)
}

/// Returns one diagnostic for the changed defaults, or the changed `id`s, in the installed module of a `call`. They're
/// valid in both versions, so it holds the constraints like they would.
fn changed_values(
    call: &Declaration,
    changes: &[(PathBuf, Diagnostic)],
    files: Files<'_>,
) -> Option<Diagnostic> {
    const MAX_SHOWN: usize = 10;

    let (_, first) = changes.first()?;
    let noun = if first.lint == changed_default::NAME { "default" } else { "attribute" };
    let message = format!(
        "the installed module of `{}` relies on {} that the new version changes",
        call.symbol.address,
        counted(changes.len(), noun)
    );
    let help = format!(
        "use a release of the module that supports the new version; to accept the change, add `# rf-lint: allow({})` above the block",
        first.lint
    );

    let mut diagnostic = Diagnostic::new(first.lint, call.header, message).help(help);
    for (path, change) in changes.iter().take(MAX_SHOWN) {
        let location = Location { file: Some(files.get(path)), span: change.span };
        diagnostic.add_related(location, &change.message);
    }
    diagnostic.set_provider(first.provider()?);
    diagnostic.set_silent_change(SilentChange::NeedsOldVersion);
    Some(diagnostic.quoting_no_secret())
}
