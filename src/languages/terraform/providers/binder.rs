//! Binds the resources and `provider` blocks of a module to their definitions in provider schemas.
//!
//! A binding links a name in the source, such as a resource or its argument `ami`, to the [`SchemaMember`] of
//! the schema that defines it. Type inference looks the bindings up to check values and references.
//!
//! The *local name* of a provider is its name in the module, such as `aws`. A [`SchemaFit`] is the schema that is
//! selected for the provider, with how well it matches the version in use. A *fault* is an unknown, missing or
//! repeated item in a body.

use super::bodies::{BodyChecker, OverrideRole};
use super::bound_members::{MemberBinding, NamePosition, SchemaBindings};
use super::secret_definitions::BodyValidity;
use super::suggestions::SuggestedMember;
use super::unknown_names::SchemaVerdict;
use super::{
    ModuleProviders, PROVIDER_BLOCK, SchemaFit, SecretArgument, find_secret_arguments,
    is_provider_used,
};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit};
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::terraform::model::{Module, ModuleSources, WrittenDefinition};
use crate::messages::{unknown_block, unresolved_schema};
use crate::providers::{DefinitionKind, Flags, ProviderSchema, SchemaMember};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::suggest::{SuggestionBudget, similar_name};
use crate::syntax::document::Node;
use std::cell::LazyCell;
use std::sync::Arc;

/// The check of a module's blocks against the schemas of its providers, with its results.
pub(crate) struct SchemaBinder<'m> {
    pub(crate) providers: ModuleProviders<'m>,
    /// The diagnostics about the types and the structure of the blocks.
    pub(crate) diagnostics: Vec<UnitDiagnostic>,
    /// The arguments whose values no output may show.
    pub(crate) secrets: Vec<SecretArgument<'m>>,
    /// The resources, arguments and values that cannot be checked.
    pub(crate) omissions: Omissions,
    pub(crate) schema_bindings: SchemaBindings,
    /// The fixes of unknown arguments that [`Self::review_suggestions`] still has to check.
    pub(super) suggestions: Vec<SuggestedMember>,
    pub(super) module: &'m Module,
    files: Files<'m>,
    /// Limits the number of searches for similar names.
    suggestion_budget: SuggestionBudget,
}

impl<'m> SchemaBinder<'m> {
    /// Checks the blocks of a module against the schemas of its providers, and binds their names.
    pub(crate) fn new(
        sources: &'m ModuleSources<'m>,
        providers: ModuleProviders<'m>,
        files: Files<'m>,
    ) -> Self {
        let module = sources.module;
        let mut binder = Self {
            providers,
            diagnostics: Vec::new(),
            secrets: Vec::new(),
            omissions: Omissions::default(),
            schema_bindings: SchemaBindings::default(),
            suggestions: Vec::new(),
            module,
            files,
            suggestion_budget: SuggestionBudget::default(),
        };

        for (file, definition) in module.definitions() {
            // Only resources and `provider` blocks have a provider.
            if definition.provider_name().is_some()
                && module.files[file].role.is_configuration()
                && let Some(block) = sources.node(file, definition.node)
            {
                binder.check_definition(block, definition);
            }
        }

        for block_type in ["action", "list"] {
            for block in sources.blocks(block_type, |file| file.has_other_blocks) {
                binder.bind_action_or_list(block);
            }
        }
        binder
    }

    pub(super) fn report(&mut self, file: FileId, diagnostic: Diagnostic) {
        self.diagnostics.push(UnitDiagnostic { file, diagnostic });
    }

    /// Binds a resource or a `provider` block, and finds its secret arguments.
    fn check_definition(&mut self, block: Node<'m>, definition: &WrittenDefinition) {
        let validity = match &self.providers.catalog.error {
            None => self.bind_definition(block, definition),
            Some(error) => {
                // If an exported schema file cannot be read, no provider has a schema. So there are no other
                // diagnostics, and only the first block gets this diagnostic.
                if self.diagnostics.is_empty() {
                    let diagnostic = unresolved_schema::unreadable(definition.header, error);
                    self.report(block.file, diagnostic);
                }
                BodyValidity::NoFaults
            }
        };
        self.record_secrets(block, definition, validity);
    }

    /// Binds a resource or a `provider` block to its schema, and checks its body. A body without a schema has no faults.
    fn bind_definition(&mut self, block: Node<'m>, definition: &WrittenDefinition) -> BodyValidity {
        let module = self.module;
        let files = self.files;

        // An override file can select another provider.
        let declaration = module.symbol(&definition.symbol.address);
        let merged_declaration =
            declaration.filter(|declaration| !declaration.overrides.is_empty());
        let local_name = match merged_declaration {
            Some(declaration) => declaration.provider_name(),
            None => definition.provider_name(),
        };
        let Some(local_name) = local_name else { return BodyValidity::NoFaults };
        let Some(schema_fit) = self.select_schema(block, definition, local_name) else {
            return BodyValidity::NoFaults;
        };

        let position = NamePosition::new(block.file, definition.name);
        let Some(member) = self.check_type_name(block, definition, &schema_fit) else {
            self.schema_bindings.unknown_types.insert(position, schema_fit);
            return BodyValidity::NoFaults;
        };

        let schema_fit_index = self.schema_bindings.add_schema_fit(&schema_fit);
        let binding = MemberBinding { member: Arc::clone(&member), schema_fit_index };
        self.schema_bindings.names.insert(position, binding);

        let override_role = if module.files[block.file].role == Role::Override {
            OverrideRole::Overrides
        } else if merged_declaration.is_some() {
            OverrideRole::IsOverridden
        } else {
            OverrideRole::Unaffected
        };

        // Terraform validates every resource, but a `provider` block only if it is used.
        let is_validated = LazyCell::new(|| {
            definition.provider().is_none() || is_provider_used(definition, module, files)
        });
        let name_in_messages = match definition.symbol.type_name() {
            Some(type_name) if definition.resource().is_some() => type_name,
            _ => local_name,
        };

        let is_deprecated = self.schema_bindings.deprecated_types.contains_key(&position);
        let mut checker = BodyChecker {
            override_role,
            is_validated: &|| *is_validated,
            deprecated_type: is_deprecated.then_some(&member),
            ..BodyChecker::new(
                self,
                block,
                &definition.symbol.address,
                &schema_fit,
                schema_fit_index,
            )
        };
        checker.check_body(&block.to_block(), name_in_messages, &member);
        checker.validity
    }

    /// Checks the `config` of an `action` or a `list` block against its schema, and binds its arguments.
    fn bind_action_or_list(&mut self, block: Node<'m>) {
        let Some(kind) = DefinitionKind::of_block(&block.name()) else { return };
        let Some(label) = block.label() else { return };

        // The local name is `aws` both for `provider = aws.west` and for the type `aws_instance`.
        let local_name = match block.attribute("provider") {
            Some(attribute) => Some(attribute.first_name()),
            None => label.text.split('_').next(),
        };
        let Some(local_name) = local_name else { return };
        let Ok(schema_fit) = self.providers.schema_fit(local_name, kind) else { return };

        let Some(member) = schema_fit.provider.get(kind, &label.text) else {
            // Schemas that older versions of Terraform export have no action or list types at all. If the
            // schema has none, the type may still exist, so it is not reported.
            let span = block.document().without_quotes(label.span);
            let verdict = if schema_fit.provider.names(kind).is_empty() {
                Verdict::Undecided(schema_fit.unknown_name_limit().into())
            } else {
                self.judge_unknown_type(&schema_fit, &label.text, span)
            };
            self.apply_verdict(block.file, &label.text, verdict);
            return;
        };

        let schema_fit_index = self.schema_bindings.add_schema_fit(&schema_fit);
        let override_role = if self.module.files[block.file].role == Role::Override {
            OverrideRole::Overrides
        } else {
            OverrideRole::Unaffected
        };
        let mut checker = BodyChecker {
            override_role,
            ..BodyChecker::new(self, block, &label.text, &schema_fit, schema_fit_index)
        };
        for config in block.items().blocks("config", 0) {
            checker.check_body(&config.to_block(), &label.text, &member);
            checker.binder.secrets.extend(find_secret_arguments(config, Some(&member)));
        }
    }

    /// Returns the schema of a provider. Records an omission if there is no schema, or if it has no rules for values.
    fn select_schema(
        &mut self,
        block: Node<'_>,
        definition: &WrittenDefinition,
        local_name: &str,
    ) -> Option<SchemaFit> {
        let kind = DefinitionKind::of_block(&block.name())?;
        let schema_fit = match self.providers.schema_fit(local_name, kind) {
            Ok(schema_fit) => schema_fit,
            Err(cause) => {
                let provider = self.module.requirements.shown_name(local_name);
                let reason = SchemaLimit::NoSchema { provider, cause };
                self.record_unchecked_resource(definition, reason);
                return None;
            }
        };

        self.record_missing_rules(&schema_fit.provider);
        Some(schema_fit)
    }

    /// Records an omission if the schema of a provider has no rules for values.
    fn record_missing_rules(&mut self, provider: &ProviderSchema) {
        if provider.lacks_rules() {
            let reason =
                SchemaLimit::ExportWithoutRules { provider: provider.address().to_owned() };
            self.omissions.add(OmissionKind::Values, reason, None);
        } else if provider.is_outdated()
            && let Some(first_major) = provider.first_major_with_rules()
        {
            let provider = provider.address().to_owned();
            let reason = SchemaLimit::MajorWithoutRules { provider, first_major };
            self.omissions.add(OmissionKind::Values, reason, None);
        }
    }

    /// Returns the definition of the type of a block, and reports a type that is unknown or deprecated.
    fn check_type_name(
        &mut self,
        block: Node<'_>,
        definition: &WrittenDefinition,
        schema_fit: &SchemaFit,
    ) -> Option<Arc<SchemaMember>> {
        if schema_fit.kind == DefinitionKind::Configuration {
            return schema_fit.provider.get(schema_fit.kind, PROVIDER_BLOCK);
        }

        let type_name = definition.symbol.type_name()?;
        let span = || match block.label() {
            Some(label) => block.document().without_quotes(label.span),
            None => definition.header,
        };
        let with_block_as_subject = |diagnostic: Diagnostic| {
            let path_in_block: &[&str] = &[];
            diagnostic.about_part((block.file, definition.header), path_in_block)
        };

        let address = &definition.symbol.address;
        let Some(member) = schema_fit.provider.get(schema_fit.kind, type_name) else {
            let verdict = self.judge_unknown_type(schema_fit, type_name, span());
            self.apply_verdict(block.file, address, verdict.map(with_block_as_subject));
            return None;
        };

        let age = schema_fit.judge_known_name(&[type_name], unknown_block::NAME, span);
        self.apply_verdict(block.file, address, age);

        if member.body().is_none() {
            let reason = SchemaLimit::Damaged { schema: schema_fit.provider.label.clone() };
            self.record_unchecked_resource(definition, reason);
            return None;
        }

        if let Some(diagnostic) = schema_fit.diagnose_deprecated_type(span, &member) {
            let position = NamePosition::new(block.file, definition.name);
            self.schema_bindings.deprecated_types.insert(position, Box::new(diagnostic.clone()));
            self.report(block.file, with_block_as_subject(diagnostic));
        } else if member.is(Flags::DEPRECATED) {
            self.record_unchecked_resource(definition, schema_fit.uncertain_deprecation_limit());
        }
        Some(member)
    }

    /// Reports the `verdict` on the type of the block with this `address`.
    fn apply_verdict(&mut self, file: FileId, address: &str, verdict: SchemaVerdict) {
        match verdict {
            Verdict::Passed => {}
            Verdict::Failed(diagnostic) => self.report(file, diagnostic),
            Verdict::Undecided(name) => {
                self.omissions.add(OmissionKind::Resources, name.limit, [address.to_owned()]);
                if let Some(warning) = name.warning {
                    self.report(file, warning);
                }
            }
        }
    }

    /// Records that a resource is not checked.
    fn record_unchecked_resource(&mut self, definition: &WrittenDefinition, reason: SchemaLimit) {
        if definition.resource().is_some() {
            let address = definition.symbol.address.to_string();
            self.omissions.add(OmissionKind::Resources, reason, [address]);
        }
    }

    /// Returns the verdict on a type that the provider lacks. A newer version may have it.
    fn judge_unknown_type(
        &mut self,
        schema_fit: &SchemaFit,
        name: &str,
        span: Span,
    ) -> SchemaVerdict {
        let SchemaFit { provider, kind, .. } = schema_fit;
        let similar_names = if self.suggestion_budget.spend() {
            provider.similar_names(*kind, name)
        } else {
            Vec::new()
        };

        // The type may exist for another kind of block, such as `data` in place of `resource`.
        let has_type = |block_type: &&str| {
            DefinitionKind::of_block(block_type).and_then(|kind| provider.get(kind, name)).is_some()
        };
        let other_block_type = ["resource", "data", "ephemeral"].into_iter().find(has_type);

        let diagnostic = unknown_block::unknown_provider_type(
            span,
            kind.noun(),
            name,
            similar_name(name, &similar_names),
            other_block_type,
        );
        schema_fit.adjust_unknown_name(diagnostic, &[name], &similar_names)
    }
}
