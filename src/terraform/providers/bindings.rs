//! Binds the resources and `provider` blocks of a module to their definitions in provider schemas.
//!
//! A binding links a name in the source, such as a resource or its argument `ami`, to the [`SchemaMember`] of
//! the schema that defines it. Type inference looks the bindings up to check values and references.

use super::bodies::{BodyChecker, OverrideRole};
use super::matches::{MemberBinding, NamePosition, SchemaBindings};
use super::secret_arguments::BodyValidity;
use super::{ModuleProviders, SchemaFit, SecretArgument, is_used, secret_arguments};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit};
use crate::id::FileId;
use crate::messages::{unknown_block, unresolved_schema};
use crate::providers::{DefinitionKind, SchemaMember, flag};
use crate::span::Span;
use crate::suggest::{SuggestionBudget, similar_name};
use crate::syntax::document::Node;
use crate::terraform::model::{Module, ModuleSources, Role, WrittenDefinition};
use crate::types::{TypeTable, convert, infer_constant, is_known_to_fit};
use std::cell::LazyCell;
use std::sync::Arc;

/// The member that the fix of an unknown argument suggests, such as `ami` for `amii`.
#[derive(Clone)]
pub(super) struct SuggestedMember {
    /// The span of the value of the argument.
    pub(super) value: Span,
    pub(super) member: Arc<SchemaMember>,
    /// The index in [`SchemaBinder::found`] of the diagnostic that has the fix.
    pub(super) diagnostic_index: usize,
}

/// The result of matching the blocks of a module with the schemas of its providers.
pub(crate) struct SchemaBinder<'m> {
    pub(crate) providers: ModuleProviders<'m>,
    /// The diagnostics about the types and the structure of the blocks.
    pub(crate) diagnostics: Vec<UnitDiagnostic>,
    /// The arguments whose values no output may show.
    pub(crate) secrets: Vec<SecretArgument<'m>>,
    /// The number of bodies so far that do not fit their schemas.
    pub(super) faulty_bodies: usize,
    pub(crate) omissions: Omissions,
    pub(crate) matches: SchemaBindings,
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
        let mut bindings = Self {
            providers,
            diagnostics: Vec::new(),
            secrets: Vec::new(),
            faulty_bodies: 0,
            omissions: Omissions::default(),
            matches: SchemaBindings::default(),
            suggestions: Vec::new(),
            module,
            files,
            suggestion_budget: SuggestionBudget::default(),
        };

        for (file, definition) in module.definitions() {
            if definition.provider_name().is_none() || !module.files[file].role.is_configuration() {
                continue;
            }
            if let Some(block) = sources.node(file, definition.node) {
                bindings.check_definition(block, definition);
            }
        }

        for block_type in ["action", "list"] {
            for block in sources.blocks(block_type, |file| file.has_other_blocks) {
                bindings.bind_action_or_list(block);
            }
        }
        bindings
    }

    /// Withdraws or confirms the fix of each unknown argument, by whether its value fits the suggested name.
    pub(crate) fn review_suggestions(&mut self, sources: &ModuleSources<'_>, types: &TypeTable) {
        for SuggestedMember { value, member, diagnostic_index } in &self.suggestions {
            let UnitDiagnostic { file, diagnostic } = &mut self.diagnostics[*diagnostic_index];
            let Some(document) = sources.valid_document(*file) else { continue };
            let infer_literal = || Some(infer_constant(document.attribute_at(*value)?).value);
            let Some(value) = types.get(*file, *value).or_else(infer_literal) else { continue };

            let target = member.constraint();
            if convert(&value, &target).is_err() {
                diagnostic.text_mut().fix_in_words();
            } else if is_known_to_fit(&value, &target) {
                let unknown_name = document.text()[diagnostic.span.range()].trim_matches('"');
                diagnostic.text_mut().confirm_suggestion(unknown_name, &member.name);
            }
        }
    }

    pub(super) fn report(&mut self, file: FileId, diagnostic: FullDiagnostic) {
        self.diagnostics.push(UnitDiagnostic { file, diagnostic });
    }

    /// Binds a resource or a `provider` block, and finds its secret arguments.
    fn check_definition(&mut self, block: Node<'m>, definition: &WrittenDefinition) {
        let faulty_before = self.faulty_bodies;

        // If an exported schema file cannot be read, no provider has a schema. Report that only once.
        match &self.providers.catalog.error {
            None => self.bind_definition(block, definition),
            Some(error) if self.diagnostics.is_empty() => {
                let diagnostic = unresolved_schema::unreadable(definition.header, error);
                self.report(block.file, diagnostic.into());
            }
            Some(_) => {}
        }

        let validity = if self.faulty_bodies > faulty_before {
            BodyValidity::HasFaults
        } else {
            BodyValidity::NoFaults
        };
        self.find_secrets(block, definition, validity);
    }

    /// Matches a resource or a `provider` block with its schema.
    fn bind_definition(&mut self, block: Node<'m>, definition: &WrittenDefinition) {
        let module = self.module;
        let files = self.files;

        // An override file can select another provider.
        let declaration = module.symbol(&definition.symbol.address);
        let overridden = declaration.filter(|declaration| !declaration.overrides.is_empty());
        let local_name = match overridden {
            Some(declaration) => declaration.provider_name(),
            None => definition.provider_name(),
        };
        let Some(local_name) = local_name else { return };

        let Some(schema_fit) = self.find_schema_fit(block, definition, local_name) else { return };
        let position = NamePosition::new(block.file, definition.name);
        let Some(member) = self.resolve_type(block, definition, &schema_fit) else {
            self.matches.unknown_types.insert(position, schema_fit);
            return;
        };

        let schema_fit_index = self.matches.add_schema_fit(&schema_fit);
        let binding = MemberBinding { member: Arc::clone(&member), schema_fit_index };
        self.matches.names.insert(position, binding);

        let override_role = if module.files[block.file].role == Role::Override {
            OverrideRole::Overrides
        } else if overridden.is_some() {
            OverrideRole::IsOverridden
        } else {
            OverrideRole::None
        };

        // Terraform checks every resource, but a `provider` block only if it is used.
        let is_checked =
            LazyCell::new(|| definition.provider().is_none() || is_used(definition, module, files));
        let name_in_messages = match definition.symbol.type_name() {
            Some(type_name) if definition.resource().is_some() => type_name,
            _ => local_name,
        };

        let mut checker = BodyChecker {
            bindings: self,
            file: block.file,
            header: block.header(),
            document: block.document(),
            schema_fit: &schema_fit,
            schema_fit_index,
            address: &definition.symbol.address,
            override_role,
            is_checked: &|| *is_checked,
            path: Vec::new(),
            severity: Severity::Error,
        };
        checker.check_body(&block.to_block(), name_in_messages, &member);
    }

    /// Matches the `config` of an `action` or a `list` block with its schema.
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
            if let Some(diagnostic) = self.diagnose_unknown_type(&schema_fit, &label.text, span)
                && !schema_fit.provider.names(kind).is_empty()
            {
                self.report(block.file, diagnostic);
            }
            return;
        };

        let schema_fit_index = self.matches.add_schema_fit(&schema_fit);
        let mut checker = BodyChecker {
            bindings: self,
            file: block.file,
            header: block.header(),
            document: block.document(),
            schema_fit: &schema_fit,
            schema_fit_index,
            address: &label.text,
            override_role: OverrideRole::None,
            is_checked: &|| true,
            path: Vec::new(),
            severity: Severity::Error,
        };
        for config in block.items().blocks("config", 0) {
            checker.check_body(&config.to_block(), &label.text, &member);
            checker.bindings.secrets.extend(secret_arguments(config, Some(&member)));
        }
    }

    /// Returns the schema of the provider with the local `name`. Records an omission if there is no schema,
    /// or if it has no rules for values.
    fn find_schema_fit(
        &mut self,
        block: Node<'_>,
        definition: &WrittenDefinition,
        name: &str,
    ) -> Option<SchemaFit> {
        let kind = DefinitionKind::of_block(&block.name())?;
        let schema_fit = match self.providers.schema_fit(name, kind) {
            Ok(schema_fit) => schema_fit,
            Err(cause) => {
                let address = self.module.requirements.address(name);
                let provider = if address.is_empty() { name.to_owned() } else { address };
                let reason = SchemaLimit::NoSchema { provider, cause };
                self.record_unchecked_resource(definition, reason);
                return None;
            }
        };

        let provider = &schema_fit.provider;
        if provider.lacks_rules() {
            let reason =
                SchemaLimit::ExportWithoutRules { provider: provider.address().to_owned() };
            self.omissions.add(OmissionKind::Values, reason, None);
        } else if provider.is_outdated() {
            let reason = SchemaLimit::MajorWithoutRules { schema: provider.label.clone() };
            self.omissions.add(OmissionKind::Values, reason, None);
        }
        Some(schema_fit)
    }

    /// Returns the definition of the type of a block, and reports a type that is unknown or deprecated.
    fn resolve_type(
        &mut self,
        block: Node<'_>,
        definition: &WrittenDefinition,
        schema_fit: &SchemaFit,
    ) -> Option<Arc<SchemaMember>> {
        // A `provider` block has no type. Its schema is stored under the empty name.
        if schema_fit.kind == DefinitionKind::Configuration {
            return schema_fit.provider.get(schema_fit.kind, "");
        }

        let type_name = definition.symbol.type_name()?;
        let span = || match block.label() {
            Some(label) => block.document().without_quotes(label.span),
            None => definition.header,
        };
        let about_type = |diagnostic: FullDiagnostic| {
            diagnostic.with_subject((block.file, definition.header), &[] as &[&str])
        };

        let Some(member) = schema_fit.provider.get(schema_fit.kind, type_name) else {
            match self.diagnose_unknown_type(schema_fit, type_name, span()) {
                Some(diagnostic) => self.report(block.file, about_type(diagnostic)),
                None => self.record_unchecked_resource(definition, schema_fit.unchecked_reason()),
            }
            return None;
        };

        if member.body().is_none() {
            let reason = SchemaLimit::Damaged { schema: schema_fit.provider.label.clone() };
            self.record_unchecked_resource(definition, reason);
            return None;
        }

        if let Some(diagnostic) = schema_fit.deprecated_type(span, &member) {
            self.report(block.file, about_type(diagnostic));
        } else if member.is(flag::DEPRECATED) {
            self.record_unchecked_resource(definition, schema_fit.unchecked_deprecation_reason());
        }
        Some(member)
    }

    /// Records that a resource is not checked.
    fn record_unchecked_resource(&mut self, definition: &WrittenDefinition, reason: SchemaLimit) {
        if definition.resource().is_some() {
            let address = definition.symbol.address.to_string();
            self.omissions.add(OmissionKind::Resources, reason, [address]);
        }
    }

    /// Returns the diagnostic for a type that the provider lacks, unless a newer version may have it.
    fn diagnose_unknown_type(
        &mut self,
        schema_fit: &SchemaFit,
        name: &str,
        span: Span,
    ) -> Option<FullDiagnostic> {
        let SchemaFit { provider, kind, .. } = schema_fit;
        let similar = if self.suggestion_budget.spend() {
            provider.similar_names(*kind, name)
        } else {
            Vec::new()
        };

        // The type may exist for another kind of block, such as `data` in place of `resource`.
        let has_type = |block_type: &&str| {
            DefinitionKind::of_block(block_type).and_then(|kind| provider.get(kind, name)).is_some()
        };
        let other_block_type = ["resource", "data", "ephemeral"].into_iter().find(has_type);

        let diagnostic = unknown_block::of_provider(
            span,
            kind.noun(),
            name,
            similar_name(name, &similar),
            other_block_type,
        );
        schema_fit.adjust_unknown_name(diagnostic, &[name], &similar)
    }
}
