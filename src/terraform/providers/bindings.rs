//! Binds the resources and `provider` blocks of a module to their definitions in provider schemas.
//!
//! A binding links a name in the source, such as a resource or its argument `ami`, to the [`Member`] of
//! the schema that defines it. Type inference looks the bindings up to check values and references.

use super::bodies::{BodyChecker, Merging};
use super::{Providers, SchemaFit, SecretArgument, is_used, secret_arguments};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit};
use crate::id::FileId;
use crate::messages::{unknown_block, unresolved_schema};
use crate::providers::{Kind, Member, flag};
use crate::span::Span;
use crate::suggest::{Budget, similar_name};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Definition, Module, Role, Sources};
use crate::types::{TypeTable, convert, infer_constant, is_known_to_fit};
use foldhash::HashMap;
use std::cell::LazyCell;
use std::sync::Arc;

/// The key of a binding: the start of a name, without its quotes.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct NamePosition {
    file: FileId,
    offset: u32,
}

impl NamePosition {
    pub(super) fn new(file: FileId, name: Span) -> Self {
        Self { file, offset: name.start }
    }
}

/// The definition of a resource or an argument in a schema.
#[derive(Clone)]
pub(super) struct Binding {
    pub(super) member: Arc<Member>,
    /// The index in [`Matches::schema_fits`].
    pub(super) schema_fit_index: usize,
}

/// A [`Binding`] with its [`SchemaFit`].
#[derive(Clone, Copy)]
pub(crate) struct Bound<'a> {
    pub(crate) schema_fit: &'a SchemaFit,
    pub(crate) member: &'a Arc<Member>,
}

impl Bound<'_> {
    /// Returns the schema of the identity of a managed resource, if its type has one.
    pub(crate) fn identity(self) -> Option<Arc<Member>> {
        if self.schema_fit.kind != Kind::Resource {
            return None;
        }
        self.schema_fit.provider.get(Kind::Identity, &self.member.name)
    }
}

/// The member that the fix of an unknown argument suggests, such as `ami` for `amii`.
#[derive(Clone)]
pub(super) struct Suggestion {
    /// The span of the value of the argument.
    pub(super) value: Span,
    pub(super) member: Arc<Member>,
    /// The index in [`Bindings::found`] of the diagnostic that has the fix.
    pub(super) found_index: usize,
}

/// The bindings of all resources and arguments of a module. They do not borrow the syntax.
#[derive(Clone, Default)]
pub(crate) struct Matches {
    pub(super) names: HashMap<NamePosition, Binding>,
    schema_fits: Vec<SchemaFit>,
    /// The schemas that lack the type of a resource, by the name of that.
    unknown_types: HashMap<NamePosition, SchemaFit>,
}

impl Matches {
    pub(super) fn get(&self, file: FileId, name: Span) -> Option<Bound<'_>> {
        let binding = self.names.get(&NamePosition::new(file, name))?;
        Some(Bound {
            schema_fit: &self.schema_fits[binding.schema_fit_index],
            member: &binding.member,
        })
    }

    /// Returns the definition of a resource or a `provider` block.
    pub(crate) fn of_declaration(&self, declaration: &Declaration) -> Option<Bound<'_>> {
        self.get(declaration.file, declaration.name)
    }

    /// Returns the schema that a declaration was checked against, even if it lacks the type.
    pub(crate) fn schema_fit(&self, declaration: &Declaration) -> Option<&SchemaFit> {
        match self.of_declaration(declaration) {
            Some(bound) => Some(bound.schema_fit),
            None => self.unknown_types.get(&NamePosition::new(declaration.file, declaration.name)),
        }
    }

    pub(crate) fn of_resource(&self, resource: &Declaration) -> Option<Bound<'_>> {
        let bound = self.of_declaration(resource)?;
        resource.resource().is_some().then_some(bound)
    }

    pub(crate) fn of_argument(&self, argument: Node<'_>) -> Option<Bound<'_>> {
        self.get(argument.file, argument.name_span())
    }
}

/// The result of matching the blocks of a module with the schemas of its providers.
pub(crate) struct Bindings<'m> {
    pub(crate) providers: Providers<'m>,
    pub(crate) found: Vec<UnitDiagnostic>,
    pub(crate) secrets: Vec<SecretArgument<'m>>,
    /// The number of bodies so far that do not fit their schemas.
    pub(super) faulty_bodies: usize,
    pub(crate) omissions: Omissions,
    pub(crate) matches: Matches,
    pub(super) suggestions: Vec<Suggestion>,
    pub(super) module: &'m Module,
    files: Files<'m>,
    /// Limits the number of searches for similar names.
    suggestion_budget: Budget,
}

impl<'m> Bindings<'m> {
    /// Checks the blocks of a module against the schemas of its providers, and binds their names.
    pub(crate) fn new(
        sources: &'m Sources<'m>,
        providers: Providers<'m>,
        files: Files<'m>,
    ) -> Self {
        let module = sources.module;
        let mut bindings = Self {
            providers,
            found: Vec::new(),
            secrets: Vec::new(),
            faulty_bodies: 0,
            omissions: Omissions::default(),
            matches: Matches::default(),
            suggestions: Vec::new(),
            module,
            files,
            suggestion_budget: Budget::default(),
        };

        for (file, definition) in module.definitions() {
            if definition.provider_name().is_none() || !module.files[file].role.is_configuration() {
                continue;
            }
            let Some(block) = sources.node(file, definition.node) else { continue };
            let faulty_before = bindings.faulty_bodies;

            // If an exported schema file cannot be read, no provider has a schema. Report that only once.
            if let Some(error) = &bindings.providers.catalog.error {
                if bindings.found.is_empty() {
                    bindings.report(
                        file,
                        unresolved_schema::unreadable(definition.header, error).into(),
                    );
                }
            } else {
                bindings.bind_definition(block, definition);
            }
            bindings.find_secrets(block, definition, bindings.faulty_bodies > faulty_before);
        }

        for block_type in ["action", "list"] {
            for block in sources.blocks(block_type, |file| file.has_other_blocks) {
                bindings.bind_action_or_list(block);
            }
        }
        bindings
    }

    /// Withdraws or confirms the fix of each unknown argument, by whether its value fits the suggested name.
    pub(crate) fn review_suggestions(&mut self, sources: &Sources<'_>, types: &TypeTable) {
        for Suggestion { value, member, found_index } in &self.suggestions {
            let UnitDiagnostic { file, diagnostic } = &mut self.found[*found_index];
            let Some(document) = sources.valid_document(*file) else { continue };
            let literal = || Some(infer_constant(document.attribute_at(*value)?).of);
            let Some(value) = types.get(*file, *value).or_else(literal) else { continue };

            let target = member.constraint();
            if convert(&value, &target).is_err() {
                diagnostic.text_mut().fix_in_words();
            } else if is_known_to_fit(&value, &target) {
                let written = document.text()[diagnostic.span.range()].trim_matches('"');
                diagnostic.text_mut().confirm_suggestion(written, &member.name);
            }
        }
    }

    pub(super) fn report(&mut self, file: FileId, diagnostic: FullDiagnostic) {
        self.found.push(UnitDiagnostic { file, diagnostic });
    }

    /// Matches a resource or a `provider` block with its schema.
    fn bind_definition(&mut self, block: Node<'m>, definition: &Definition) {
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

        let schema_fit_index = self.add_schema_fit(&schema_fit);
        self.matches
            .names
            .insert(position, Binding { member: Arc::clone(&member), schema_fit_index });

        let merging = if module.files[block.file].role == Role::Override {
            Merging::Overrides
        } else if overridden.is_some() {
            Merging::IsOverridden
        } else {
            Merging::None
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
            merging,
            is_checked: &|| *is_checked,
            path: Vec::new(),
            severity: Severity::Error,
        };
        checker.check_body(&block.to_block(), name_in_messages, &member);
    }

    /// Matches the `config` of an `action` or a `list` block with its schema.
    fn bind_action_or_list(&mut self, block: Node<'m>) {
        let Some(kind) = Kind::of_block(&block.name()) else { return };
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

        let schema_fit_index = self.add_schema_fit(&schema_fit);
        let mut checker = BodyChecker {
            bindings: self,
            file: block.file,
            header: block.header(),
            document: block.document(),
            schema_fit: &schema_fit,
            schema_fit_index,
            address: &label.text,
            merging: Merging::None,
            is_checked: &|| true,
            path: Vec::new(),
            severity: Severity::Error,
        };
        for config in block.items().blocks("config", 0) {
            checker.check_body(&config.to_block(), &label.text, &member);
            checker.bindings.secrets.extend(secret_arguments(config, Some(&member)));
        }
    }

    /// Stores a [`SchemaFit`], and returns its index for [`Binding::schema_fit_index`].
    fn add_schema_fit(&mut self, schema_fit: &SchemaFit) -> usize {
        let schema_fits = &mut self.matches.schema_fits;
        schema_fits.push(schema_fit.clone());
        schema_fits.len() - 1
    }

    /// Returns the schema of the provider with the local `name`. Records an omission if there is no schema,
    /// or if it has no rules for values.
    fn find_schema_fit(
        &mut self,
        block: Node<'_>,
        definition: &Definition,
        name: &str,
    ) -> Option<SchemaFit> {
        let kind = Kind::of_block(&block.name())?;
        match self.providers.schema_fit(name, kind) {
            Ok(schema_fit) => {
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
            Err(cause) => {
                let address = self.module.requirements.address(name);
                let provider = if address.is_empty() { name.to_owned() } else { address };
                let reason = SchemaLimit::NoSchema { provider, cause };
                self.record_unchecked_resource(definition, reason);
                None
            }
        }
    }

    /// Returns the definition of the type of a block, and reports a type that is unknown or deprecated.
    fn resolve_type(
        &mut self,
        block: Node<'_>,
        definition: &Definition,
        schema_fit: &SchemaFit,
    ) -> Option<Arc<Member>> {
        // A `provider` block has no type. Its schema is stored under the empty name.
        if schema_fit.kind == Kind::Configuration {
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
    fn record_unchecked_resource(&mut self, definition: &Definition, reason: SchemaLimit) {
        if definition.resource().is_some() {
            self.omissions.add(
                OmissionKind::Resources,
                reason,
                [definition.symbol.address.to_string()],
            );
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
        let similar =
            if self.suggestion_budget.spend() { provider.similar(*kind, name) } else { Vec::new() };

        // The type may exist for another kind of block, such as `data` in place of `resource`.
        let has_type = |block_type: &&str| {
            Kind::of_block(block_type).and_then(|kind| provider.get(kind, name)).is_some()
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
