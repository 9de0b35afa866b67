//! Types of the values of a module, and the rules of the language that depend on values or scopes.
//!
//! As in `terraform validate`, a module is analyzed once, whoever calls it: its variables are
//! unknown values of their types. Callers only read its [`ModuleInterface`].
//!
//! [`super::evaluation`] later runs the same checks in two other ways:
//!
//! - A scenario evaluates the module with known inputs, as `terraform plan` does.
//! - A *question* computes a value that a user asks for, as with `rf eval`.
//!
//! # Map
//!
//! Operators, function calls, splats, and other expressions are typed in [`crate::semantic::types`], which all
//! languages share.
//!
//! | Directory | Job |
//! | --- | --- |
//! | `analysis/` | Walks the module and builds its [`Typing`] and [`ModuleInterface`] |
//! | `blocks/` | Checks each kind of block |
//! | `references/` | Resolves `var.name`, `aws_vpc.main.id`, and other references |
//! | `inputs/` | Checks a value against the variable that receives it |
//! | `provider_rules/` | Checks arguments against their provider's schema and rules |
//! | `file_access/` | Finds the files that functions read |
//! | `dependencies/` | Orders declarations and finds cycles |
//! | `secrets/` | Decides which values must be redacted |

pub(super) mod analysis;
pub(super) mod blocks;
pub(super) mod dependencies;
pub(super) mod file_access;
pub(crate) mod generated_code;
pub(crate) mod inputs;
pub(crate) mod provider_rules;
pub(super) mod references;
pub(crate) mod reporter;
pub(crate) mod secrets;
pub(crate) mod unit_inputs;

pub(crate) use analysis::functions::{FUNCTIONS, OLDER_FUNCTIONS};
pub(super) use analysis::inference::infer_for_run;
pub(crate) use analysis::interface::{ModuleInterface, PassedResource};
pub(crate) use analysis::query::{ModulePosition, type_at_position, type_of_source};
pub(crate) use blocks::bodies::provisioner_argument_type;
pub(crate) use inputs::ValueSite;
pub(crate) use provider_rules::value_rules::find_broken_rules;

use super::model::{Declaration, Module, ModuleFile, ModuleSources};
use super::providers::SchemaBindings;
use crate::db::{Derived, Files};
use crate::diagnostic::Severity;
use crate::diagnostic::omission::Omissions;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::providers::{BoundMember, SchemaFit};
use crate::messages::invalid_reference;
use crate::providers::SchemaMember;
use crate::semantic::types::{Type, TypeTable, infer_constant};
use crate::span::{Areas, Span};
use crate::syntax::document::Node;
use analysis::facts::ModuleFacts;
use analysis::validation::GivenValues;
use foldhash::{HashMap, HashSet};
use reporter::ValueFinding;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

/// The types of a module, and the mistakes in its values.
pub(crate) struct Typing {
    pub(crate) interface: Arc<ModuleInterface>,
    /// The type of each expression.
    pub(crate) types: TypeTable,
    /// For each file, the spans of the secret values.
    pub(crate) secrets: Vec<Vec<Span>>,
    /// The names of the attributes with secret values, even if the source shows nothing, as in `password = var.key`.
    secret_attributes: HashSet<(FileId, Span)>,
    /// The data files and templates that were read, each with the id of the declaration that reads it.
    pub(crate) read_files: Vec<(DeclarationId, PathBuf)>,
    pub(crate) omissions: Omissions,
    /// The mistakes that do not depend on the inputs of the module.
    pub(crate) findings: Vec<ValueFinding>,
    /// For each file, the values that Terraform may never look at. They are in `dynamic` blocks that may
    /// have no elements, or in unused providers.
    optional_values: Vec<Areas>,

    // The evaluation of scenarios starts from the following fields.
    /// For each declaration, what is known about its value for all inputs.
    pub(crate) declaration_values: Vec<Option<Type>>,
    /// The defaults, the arguments of calls, and the values in variable files.
    pub(crate) given_values: GivenValues,
    /// The declarations whose `count` or `for_each` is known without any input.
    pub(crate) known_instance_blocks: HashSet<DeclarationId>,
    /// For each declaration, the `for_each` values of its `dynamic` blocks that are the same for all inputs.
    pub(crate) known_elements: HashMap<DeclarationId, Vec<(FileId, Span)>>,
    /// The declarations that read a file which some Terragrunt units replace.
    pub(crate) overlay_readers: HashSet<DeclarationId>,
    /// See [`Self::reads_inputs`].
    input_readers: OnceLock<Vec<bool>>,
    /// The schemas of the resources and their arguments.
    schemas: SchemaBindings,
    /// For each file, whether all its values are secret.
    confidential_files: Vec<bool>,
    /// The part of the step budget that inference has not spent.
    pub(crate) steps_left: usize,
}

impl Derived for Typing {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        analysis::inference::infer_module(&files.get(directory), files)
    }
}

impl Typing {
    /// Checks whether the values in a declaration can differ between runs.
    pub(crate) fn reads_inputs(&self, declaration: DeclarationId) -> bool {
        let readers = self.input_readers.get_or_init(|| self.interface.input_readers());
        readers[declaration] || !self.overlay_readers.is_empty()
    }

    /// Checks whether the step budget was enough to infer all values.
    pub(crate) const fn is_complete(&self) -> bool {
        self.steps_left > 0
    }

    /// Returns the types of a module. They come from the cache, unless Terragrunt adds files to the module, or it
    /// uses the source map.
    pub(crate) fn of(module: &Arc<Module>, files: Files<'_>) -> Arc<Self> {
        let is_unchanged =
            module.files.iter().all(ModuleFile::is_own) && module.changed_children.is_empty();
        if is_unchanged && !module.uses_source_map {
            files.get(&module.directory)
        } else {
            Arc::new(analysis::inference::infer_module(module, files))
        }
    }

    /// Returns the facts that a further evaluation of the module needs.
    pub(crate) fn facts<'m>(
        &'m self,
        sources: &'m ModuleSources<'m>,
        files: Files<'m>,
    ) -> ModuleFacts<'m> {
        ModuleFacts {
            module: sources.module,
            sources,
            files,
            schemas: &self.schemas,
            called_interfaces: &self.interface.graph.called_interfaces,
            confidential_files: &self.confidential_files,
            secrets: &self.interface.secrets,
        }
    }

    /// Returns what is known about the value of an attribute whatever the inputs of the module are.
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> Type {
        // Inference skips literals that are certainly valid.
        let inferred = self.types.get(attribute.file, attribute.value_span());
        inferred.unwrap_or_else(|| infer_constant(attribute).value)
    }

    /// Returns the spans of the names of the attributes with secret values in a file.
    pub(crate) fn secret_names_in(&self, file: FileId) -> impl Iterator<Item = Span> {
        self.secret_attributes
            .iter()
            .filter(move |(owner, _)| *owner == file)
            .map(|(_, name)| *name)
    }

    /// Hides the `value` of an attribute if the attribute is secret.
    pub(crate) fn hide_if_secret(&self, attribute: Node<'_>, value: Type) -> Type {
        let is_secret = self.secret_attributes.contains(&(attribute.file, attribute.name_span()));
        if is_secret { value.hidden() } else { value }
    }

    /// Checks whether a span has a mistake that does not depend on the inputs of the module.
    pub(crate) fn has_mistake_at(&self, file: FileId, span: Span) -> bool {
        self.findings.iter().any(|finding| finding.overlaps(file, span))
    }

    /// Returns the first file with an invalid reference, such as `var` without a name.
    pub(crate) fn file_with_invalid_reference(&self) -> Option<FileId> {
        let mut findings = self.findings.iter();
        Some(findings.find(|finding| finding.diagnostic.lint == invalid_reference::NAME)?.file)
    }

    /// Returns the default of a variable, if the default is valid.
    pub(crate) fn default_of(&self, variable: &Declaration) -> Option<&Type> {
        Some(&self.given_values.defaults.get(&variable.id)?.value)
    }

    /// Checks whether a variable has a valid default that is `null`.
    pub(crate) fn is_null_by_default(&self, variable: &Declaration) -> bool {
        self.default_of(variable).is_some_and(Type::is_null)
    }

    /// Returns the definition of an argument in the schema of its provider, if the schema is known.
    pub(crate) fn argument_schema(&self, argument: Node<'_>) -> Option<&SchemaMember> {
        Some(self.schemas.argument_member(argument)?.member)
    }

    /// Checks whether the provider of a resource is known, but doesn't have its type.
    pub(crate) fn has_unknown_type(&self, resource: &Declaration) -> bool {
        self.schemas.schema_fit(resource).is_some()
            && self.schemas.declaration_member(resource).is_none()
    }

    /// Returns the schema of a resource, if its provider is known.
    pub(crate) fn resource_schema(&self, resource: &Declaration) -> Option<&SchemaMember> {
        Some(self.schemas.resource_member(resource)?.member)
    }

    /// Returns the definition of a resource or a `provider` block, with its schema.
    pub(crate) fn definition(&self, declaration: &Declaration) -> Option<BoundMember<'_>> {
        self.schemas.declaration_member(declaration)
    }

    /// Returns how well the schema for a declaration fits the version of the provider in use.
    pub(crate) fn schema_fit(&self, declaration: &Declaration) -> Option<&SchemaFit> {
        self.schemas.schema_fit(declaration)
    }

    /// Returns the identity of the type of a resource, if its provider defines one.
    pub(crate) fn identity(&self, resource: &Declaration) -> Option<Arc<SchemaMember>> {
        let definition = self.schemas.resource_member(resource)?;
        definition.schema_fit.provider.identity_in_any_version(&definition.member.name)
    }

    /// Returns the severity of an unknown name at a span. It is a warning in a value that Terraform may never
    /// look at, such as an argument of an unused provider.
    pub(crate) fn severity_at(&self, file: FileId, span: Span) -> Severity {
        Severity::likely_mistake_if(self.optional_values[file].around(span).is_some())
    }
}
