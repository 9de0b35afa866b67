//! The installed modules that an upgrade breaks or silently changes. `rf` never edits them, so each is reported at its
//! call, or at the `source` of its Terragrunt unit.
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
use crate::diagnostic::omission::{OmissionKind, Omissions, UnknownTarget};
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::interface::Analyzer;
use crate::languages::terraform::analyzer::Terraform;
use crate::languages::terraform::deployment::{InputsObject, UnitModule, orchestrator};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::copies::ModuleLocation;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, SourceParts, SymbolKind, child_directories,
    reachable_directories,
};
use crate::languages::terraform::origins::{ValueOrigin, origins};
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::upgrade::is_about_upgrade;
use crate::lint::is_of_error_lint;
use crate::lints::changed_default;
use crate::messages::invalid_version;
use crate::semantic::types::{constant_bool, infer_constant};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::counted;
use foldhash::HashSet;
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

/// A call or a unit that runs a remote module, with the copy that `rf` has of it.
pub(super) struct InstalledModule<'m> {
    /// The `module` block. A unit has none.
    call: Option<&'m Declaration>,
    /// The module that has the call, or the files beside the unit.
    caller: &'m Module,
    directory: PathBuf,
    /// Whether the source map only gives a working copy, although the source names a release.
    is_other_release: bool,
    /// The file and the span at which it's reported.
    pub(super) path: PathBuf,
    span: Span,
}

impl<'m> InstalledModule<'m> {
    /// Returns the remote modules that the calls of `caller`, and the unit in its directory, run.
    pub(super) fn all_of(caller: &'m Module, files: Files<'_>) -> Vec<Self> {
        let has_ref = |source: &str| {
            SourceParts::split(source)
                .parameters()
                .any(|(name, _)| matches!(name, "ref" | "version"))
        };

        let mut modules = Vec::new();
        for call in caller.symbols(SymbolKind::Module) {
            if let Some(source) = call.source().filter(|source| source.local_path().is_none())
                && let Ok(ModuleLocation { directory, is_mapped }) = caller.locate_call(call, files)
            {
                let is_pinned =
                    has_ref(&source.text) || call.call().is_some_and(|it| it.version.is_some());
                let path = caller.files[call.file].path.clone();
                let is_other_release = is_mapped && is_pinned;
                modules.push(Self {
                    call: Some(call),
                    caller,
                    directory,
                    is_other_release,
                    path,
                    span: call.header,
                });
            }
        }

        let orchestrator = orchestrator(files);
        if let Some(UnitModule { location, source, span }) =
            orchestrator.remote_module_of(&caller.directory, files)
        {
            modules.push(Self {
                call: None,
                caller,
                directory: location.directory,
                is_other_release: location.is_mapped && has_ref(&source),
                path: orchestrator.deployment_in(&caller.directory, files).configs[0].clone(),
                span,
            });
        }
        modules
    }

    /// Returns its directory, followed by those of its child modules. There are none if `rf` lacks the code that will run.
    pub(super) fn directories(&self, files: Files<'_>) -> Vec<PathBuf> {
        if self.is_other_release {
            return Vec::new();
        }
        reachable_directories(&self.directory, |module| child_directories(module, files)).collect()
    }

    /// Returns the omissions for the code that will run, but that `rf` lacks although it has a copy of the module.
    pub(super) fn omissions(&self, files: Files<'_>) -> Omissions {
        let mut omissions = Omissions::default();
        let address = self.call.map(|call| call.symbol.address.to_string());
        let kind = if address.is_some() { OmissionKind::ModuleCall } else { OmissionKind::Unit };
        if self.is_other_release {
            omissions.add(kind, UnknownTarget::OnlyWorkingCopy, address.clone());
        }

        for directory in self.directories(files) {
            let module = files.get::<Module>(&directory);
            for call in module.symbols(SymbolKind::Module) {
                if let Err(reason) = module.call_directory(call, files) {
                    let nested = &call.symbol.address;
                    let name = match &address {
                        Some(address) => format!("{address}.{nested}"),
                        None => nested.to_string(),
                    };
                    omissions.add(OmissionKind::ModuleCall, reason, [name]);
                }
            }
        }
        omissions
    }

    /// Returns its directory, with the nullable variables that the call may set to `null`.
    pub(super) fn null_inputs(&self, files: Files<'_>) -> Option<(PathBuf, HashSet<String>)> {
        let module = files.get::<Module>(&self.directory);
        let module_sources = ModuleSources::new(&module, files);
        let caller_sources = ModuleSources::new(self.caller, files);

        let is_nullable = |name: &str| {
            let Some(variable) = module.find_by_names(SymbolKind::Variable, &[name]) else {
                return false;
            };
            module_sources.argument(variable, "nullable").and_then(constant_bool) != Some(false)
        };
        let may_be_null = |argument: Node<'_>| {
            let origins = origins(argument, &caller_sources, files);
            origins.iter().any(|origin| matches!(origin, ValueOrigin::Null))
        };

        let mut names = HashSet::default();
        for argument in caller_sources.items(self.call?) {
            if is_nullable(&argument.name()) && may_be_null(argument) {
                names.insert(argument.name().into_owned());
            }
        }
        (!names.is_empty()).then(|| (self.directory.clone(), names))
    }

    /// Returns the diagnostics for the constraints, errors, and changed values in it and in its child modules.
    pub(super) fn check(&self, files: Files<'_>) -> Vec<Diagnostic> {
        let mut constraints = Vec::new();
        let mut errors = Vec::new();
        let mut changes_by_lint: BTreeMap<_, Vec<_>> = BTreeMap::new();

        for (position, directory) in self.directories(files).iter().enumerate() {
            let module = files.get::<Module>(directory);
            for (demand, _) in excluding_constraints(&module, files) {
                let path = demand.path.clone();
                constraints.push(BrokenPlace {
                    path,
                    lint: invalid_version::NAME,
                    span: demand.span,
                });
            }

            for (path, diagnostic) in diagnostics_about_upgrade(&module, files) {
                let Diagnostic { lint, span, .. } = diagnostic;
                if diagnostic.silent_change().is_some() {
                    let is_set = position == 0
                        && lint == changed_default::NAME
                        && passed_variable(&path, span, &module, files)
                            .is_some_and(|name| self.sets(&name, files));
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
            .filter_map(|(places, noun)| broken_places(self, &places, noun, files));
        let changed =
            changes_by_lint.values().filter_map(|changes| changed_values(self, changes, files));
        broken.chain(changed).collect()
    }

    /// Checks whether the call or the unit gives a variable a constant other than `null`. An installed module isn't
    /// evaluated with their inputs.
    fn sets(&self, variable: &str, files: Files<'_>) -> bool {
        let Some(call) = self.call else {
            let orchestrator = orchestrator(files);
            let unit = orchestrator.deployment_in(&self.caller.directory, files);
            let values = orchestrator.values_of(&unit, EvaluationPurpose::Proof, files).ok();
            let value =
                values.and_then(|values| InputsObject::last_value(&values.inputs, variable));
            return value.is_some_and(|value| value.is_never_null());
        };

        let sources = ModuleSources::new(self.caller, files);
        let argument = sources.items(call).into_iter().find(|item| item.is(variable));
        argument.is_some_and(|argument| infer_constant(argument).value.is_never_null())
    }

    fn description(&self) -> String {
        match self.call {
            Some(call) => format!("the installed module of `{}`", call.symbol.address),
            None => "the downloaded module of this unit".to_owned(),
        }
    }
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

/// Returns the name of the variable that the argument at `span` only passes on, as in `sku = var.sku`.
fn passed_variable(path: &Path, span: Span, module: &Module, files: Files<'_>) -> Option<String> {
    let interface = ModuleInterface::of(&module.directory, files);
    let mut references =
        module.declarations.iter().flat_map(|owner| interface.references_in(owner));
    let (variable, ..) = references.find(|(target, file, reference)| {
        target.symbol.kind == SymbolKind::Variable
            && module.files[*file].path == path
            && *reference == span
    })?;
    Some(variable.symbol.name().to_owned())
}

/// Returns one diagnostic for all `places` in an `installed` module. `noun` says what they are.
fn broken_places(
    installed: &InstalledModule<'_>,
    places: &[BrokenPlace],
    noun: &str,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let first = places.first()?;
    let message = format!(
        "{} has {} that the new version breaks",
        installed.description(),
        counted(places.len(), noun)
    );
    let location = Location { file: Some(files.get(&first.path)), span: first.span };
    let diagnostic =
        Diagnostic::new(first.lint, installed.span, message).related_at(location, "the first one");
    Some(match installed.call {
        Some(_) => diagnostic.help_with_command(USE_NEWER_RELEASE, "get"),
        None => diagnostic.help(format!("{USE_NEWER_RELEASE} `terragrunt init`")),
    })
}

/// Returns one diagnostic for the changed defaults, or the changed `id`s, in an `installed` module. They're
/// valid in both versions, so it holds the constraints like they would.
fn changed_values(
    installed: &InstalledModule<'_>,
    changes: &[(PathBuf, Diagnostic)],
    files: Files<'_>,
) -> Option<Diagnostic> {
    const MAX_SHOWN: usize = 10;

    let (_, first) = changes.first()?;
    let noun = if first.lint == changed_default::NAME { "default" } else { "attribute" };
    let message = format!(
        "{} relies on {} that the new version changes",
        installed.description(),
        counted(changes.len(), noun)
    );
    let help = format!(
        "use a release of the module that supports the new version; to accept the change, add `# rf-lint: allow({})` above the block",
        first.lint
    );

    let mut diagnostic = Diagnostic::new(first.lint, installed.span, message).help(help);
    for (path, change) in changes.iter().take(MAX_SHOWN) {
        let location = Location { file: Some(files.get(path)), span: change.span };
        diagnostic.add_related(location, &change.message);
    }
    diagnostic.set_provider(first.provider()?);
    diagnostic.set_silent_change(SilentChange::NeedsOldVersion);
    Some(diagnostic.quoting_no_secret())
}
