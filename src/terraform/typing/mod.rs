//! Types of the values of a module, and the rules of the language that depend on values or scopes.
//!
//! As in `terraform validate`, a module is analyzed once, whoever calls it: its variables are
//! unknown values of their types. Callers only read its [`Interface`]. After that, it is evaluated
//! in its [`ScenarioResults`].

mod block_references;
mod bodies;
mod body_rules;
mod calls;
mod checker;
mod context;
mod custom;
mod cycles;
mod directories;
mod fileset;
mod ignored_changes;
mod input;
mod inputs;
mod interface;
mod legacy;
mod named_attributes;
mod problems;
mod provider_schemas;
mod query;
mod read_files;
mod references;
mod repetition;
mod resources;
mod scenarios;
mod secrets;
mod template_source;
mod test_files;
mod value_rules;
mod variables;

pub(crate) use crate::types::STANDARD_FUNCTIONS as FUNCTIONS;
pub(crate) use interface::Interface;
pub(crate) use query::{Position, type_at, type_of};
pub(crate) use scenarios::{
    CauseSearch, Evaluation, Plans, Purpose, ScenarioResults, evaluated_callers,
    failures_with_defaults, values_in_scenarios,
};

use super::model::{Declaration, Module, ModuleFile, Sources, callers};
use super::providers::Matches;
use crate::db::{Derived, Files};
use crate::diagnostic::{FileDiagnostic, Severity};
use crate::messages::invalid_reference;
use crate::omission::Omissions;
use crate::providers::Member;
use crate::span::{Areas, Span};
use crate::syntax::document::Node;
use crate::types::{Functions, STANDARD_TABLE, Type, TypeTable, infer_constant};
use checker::{Checker, Finding, GivenValues};
use foldhash::HashSet;
use std::cell::LazyCell;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

/// The [`FUNCTIONS`] with a `contains` that rejects `null`, as before Terraform 1.16 and OpenTofu 1.13.
pub(crate) static OLDER_FUNCTIONS: LazyLock<Functions> =
    LazyLock::new(|| Functions::new(&[STANDARD_TABLE, "contains(list: any, value: any) -> bool"]));

/// The [`FUNCTIONS`] with the one that an experiment added until Terraform 1.3.
static EXPERIMENTAL_FUNCTIONS: LazyLock<Functions> = LazyLock::new(|| {
    Functions::new(&[STANDARD_TABLE, "defaults(value: any?, defaults: any) -> any"])
});

/// The types of a module, and the mistakes in its values.
pub(crate) struct Typing {
    pub(crate) interface: Arc<Interface>,
    pub(crate) types: TypeTable,
    /// For each declaration, its schema if it is a resource of a known provider.
    pub(crate) schemas: Vec<Option<Arc<Member>>>,
    /// For each file, the spans of the secret values.
    pub(crate) secrets: Vec<Vec<Span>>,
    /// The data files and templates that were read, each with the id of the declaration that reads it.
    pub(crate) read_files: Vec<(usize, PathBuf)>,
    pub(crate) omissions: Omissions,
    findings: Vec<Finding>,
    /// For each file, the values that Terraform may never look at: those in `dynamic` blocks that may
    /// have no elements, and in unused providers.
    optional: Vec<Areas>,

    // The state of the checker from which scenarios start; see the fields of `Checker` with these names.
    declaration_values: Vec<Option<Type>>,
    given: GivenValues,
    with_known_instances: HashSet<usize>,
    matches: Matches,
    is_confidential: Vec<bool>,
    /// The part of the step budget that inference has not spent.
    steps_left: usize,
}

impl Derived for Typing {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(&files.get(directory), files)
    }
}

impl Typing {
    /// Checks whether the step budget was enough to infer all values.
    pub(crate) const fn is_complete(&self) -> bool {
        self.steps_left > 0
    }

    fn new(module: &Arc<Module>, files: Files<'_>) -> Self {
        let sources = Sources::new(module, files);
        let mut checker = Checker::new(&sources, files);
        checker.run();
        checker.finish(module)
    }

    /// Returns the types of a module, which are shared unless Terragrunt adds files to it.
    pub(crate) fn of(module: &Arc<Module>, files: Files<'_>) -> Arc<Self> {
        if module.files.iter().all(ModuleFile::is_own) {
            files.get(&module.directory)
        } else {
            Arc::new(Self::new(module, files))
        }
    }

    /// Returns what is known about the value of an attribute whatever the inputs of the module are.
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> Type {
        // Inference skips literals that are certainly valid.
        let inferred = self.types.get(attribute.file, attribute.value_span());
        inferred.unwrap_or_else(|| infer_constant(attribute).of)
    }

    /// Checks whether a mistake is reported at a place, whatever the inputs are.
    pub(crate) fn has_mistake_at(&self, file: usize, span: Span) -> bool {
        self.findings.iter().any(|finding| finding.overlaps(file, span))
    }

    /// Checks whether the module has a reference whose target is not clear.
    pub(crate) fn has_invalid_reference(&self) -> bool {
        self.findings.iter().any(|finding| finding.diagnostic.lint == invalid_reference::NAME)
    }

    /// Returns the default of a variable, if it has a valid one.
    pub(crate) fn default_of(&self, variable: &Declaration) -> Option<&Type> {
        Some(&self.given.defaults.get(&variable.id)?.value)
    }

    /// Checks whether a variable has a valid default that is `null`.
    pub(crate) fn is_null_by_default(&self, variable: &Declaration) -> bool {
        self.default_of(variable).is_some_and(Type::is_null)
    }

    /// Returns the definition of an argument by its provider, if that is known.
    pub(crate) fn argument(&self, argument: Node<'_>) -> Option<&Member> {
        Some(self.matches.of_argument(argument)?.member)
    }

    /// Returns the identity of the type of a resource, if its provider defines one.
    pub(crate) fn identity(&self, resource: &Declaration) -> Option<Arc<Member>> {
        self.matches.of_resource(resource)?.identity()
    }

    /// Returns the severity of an unknown name at a span. It is a warning in a value that Terraform may never
    /// look at, such as an argument of an unused provider.
    pub(crate) fn severity_at(&self, file: usize, span: Span) -> Severity {
        Severity::warning_if(self.optional[file].around(span).is_some())
    }

    /// Returns the diagnostics for the mistakes, also for those in scenarios. Their severities depend on
    /// how `module` is run.
    pub(crate) fn diagnostics(
        &self,
        scenarios: &ScenarioResults,
        module: &Module,
        files: Files<'_>,
    ) -> Vec<FileDiagnostic> {
        let is_root = module.has_backend() || module.is_deployed;
        // These search the repository, so they are only computed for a finding that needs them.
        let is_called = LazyCell::new(|| {
            (!is_root && is_library(module, files)) || !callers(&module.directory, files).is_empty()
        });
        let is_legacy = LazyCell::new(|| legacy::is_legacy(module, &self.findings, files));

        let mut diagnostics = Vec::new();
        for finding in self.findings.iter().chain(&scenarios.findings) {
            let file = &module.files[finding.file];
            if !file.is_own() || file.is_broken() || (finding.only_in_root && *is_called) {
                continue;
            }

            // A mistake that only a root module can make is a warning unless the module has a backend or
            // is deployed, since it may still be called from elsewhere. All mistakes in a legacy module
            // are warnings, since its version of Terraform has different rules.
            let is_error = finding.diagnostic.severity() == Severity::Error
                && (is_root || !finding.only_in_root)
                && !*is_legacy;
            let diagnostic = finding.diagnostic.clone().at_most(Severity::error_if(is_error));
            diagnostics.push(FileDiagnostic { file: finding.file, diagnostic });
        }
        diagnostics
    }
}

/// Checks whether a module is laid out for others to call: it is below `modules`, and configures no provider.
fn is_library(module: &Module, files: Files<'_>) -> bool {
    let configures_provider = module
        .declarations
        .iter()
        .filter_map(|declaration| declaration.provider())
        .any(|block| !block.is_passed);
    !configures_provider
        && files.ancestors(&module.directory).skip(1).any(|above| above.ends_with("modules"))
}
