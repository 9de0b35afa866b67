//! The definitions that the resources and `provider` blocks of a module are instances of.

use super::bodies::{BodyChecker, Merging};
use super::{Origin, Providers, is_used};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Severity};
use crate::messages::{unknown_block, unresolved_schema};
use crate::omission::{OmissionKind, Omissions};
use crate::providers::{Kind, Member};
use crate::span::Span;
use crate::suggest::{Budget, similar_name};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Definition, Module, Role, Sources};
use crate::types::{Certainty, Collection, Type};
use foldhash::HashMap;
use std::borrow::Cow;
use std::cell::LazyCell;
use std::sync::Arc;

/// The start of a name, without its quotes.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct NamePosition {
    file: u32,
    offset: u32,
}

impl NamePosition {
    pub(super) fn new(file: usize, name: Span) -> Self {
        Self { file: file as u32, offset: name.start }
    }
}

/// What a resource or an argument is an instance of.
#[derive(Clone)]
pub(super) struct Binding {
    pub(super) member: Arc<Member>,
    /// The index in [`Matches::origins`].
    pub(super) origin: usize,
}

/// A [`Binding`] with its origin.
#[derive(Clone, Copy)]
pub(crate) struct Bound<'a> {
    pub(crate) origin: &'a Origin,
    pub(crate) member: &'a Arc<Member>,
}

impl Bound<'_> {
    /// Returns the identity of the type of a resource, if it has one.
    pub(crate) fn identity(self) -> Option<Arc<Member>> {
        let is_managed = self.origin.kind == Kind::Resource;
        self.origin.provider.get(Kind::Identity, &self.member.name).filter(|_| is_managed)
    }
}

/// The similar name that the fix of an unknown argument suggests.
#[derive(Clone)]
pub(crate) struct Suggestion {
    pub(crate) member: Arc<Member>,
    /// The index in [`Bindings::found`].
    pub(crate) diagnostic: usize,
}

/// What the resources and arguments of a module are instances of. It does not borrow the syntax.
#[derive(Clone, Default)]
pub(crate) struct Matches {
    pub(super) names: HashMap<NamePosition, Binding>,
    origins: Vec<Origin>,
}

impl Matches {
    fn get(&self, file: usize, name: Span) -> Option<Bound<'_>> {
        let binding = self.names.get(&NamePosition::new(file, name))?;
        Some(Bound { origin: &self.origins[binding.origin], member: &binding.member })
    }

    pub(crate) fn of_resource(&self, resource: &Declaration) -> Option<Bound<'_>> {
        self.get(resource.file, resource.name).filter(|_| resource.resource().is_some())
    }

    pub(crate) fn of_argument(&self, argument: Node<'_>) -> Option<Bound<'_>> {
        self.get(argument.file, argument.name_span())
    }
}

/// The result of matching the blocks of a module with the schemas of its providers.
pub(crate) struct Bindings<'m> {
    pub(crate) providers: Providers<'m>,
    pub(crate) found: Vec<FileDiagnostic>,
    /// For each file, the values of unknown arguments whose names are similar to those of sensitive ones.
    pub(crate) misspelled_secrets: Vec<Vec<Span>>,
    /// Whether a reference was given a type that can differ in the version in use.
    pub(crate) has_guessed: bool,
    pub(crate) omissions: Omissions,
    pub(crate) matches: Cow<'m, Matches>,
    pub(super) suggestions: HashMap<NamePosition, Suggestion>,
    module: &'m Module,
    files: Files<'m>,
    searches: Budget,
}

impl<'m> Bindings<'m> {
    /// Returns bindings with the matches of an earlier check, without its diagnostics.
    pub(crate) fn with(matches: Cow<'m, Matches>, module: &'m Module, files: Files<'m>) -> Self {
        Self {
            providers: Providers::new(module, files),
            found: Vec::new(),
            misspelled_secrets: vec![Vec::new(); module.files.len()],
            has_guessed: false,
            omissions: Omissions::default(),
            matches,
            suggestions: HashMap::default(),
            module,
            files,
            searches: Budget::default(),
        }
    }

    pub(crate) fn new(sources: &'m Sources<'m>, files: Files<'m>) -> Self {
        let module = sources.module;
        let mut bindings = Self::with(Cow::default(), module, files);
        for (file, definition) in module.definitions() {
            if definition.provider_name().is_none() || !module.files[file].role.is_configuration() {
                continue;
            }
            if let Some(error) = &bindings.providers.catalog.error {
                bindings.report(file, unresolved_schema::unreadable(definition.header, error));
                break;
            }
            if let Some(block) = sources.node(file, definition.node) {
                bindings.bind(block, definition);
            }
        }
        for block in
            ["action", "list"].iter().flat_map(|block_type| sources.blocks(block_type, |_| true))
        {
            bindings.bind_config(block);
        }
        bindings
    }

    /// Returns the suggestion for an unknown argument.
    pub(crate) fn suggestion(&self, argument: Node<'_>) -> Option<Suggestion> {
        self.suggestions.get(&NamePosition::new(argument.file, argument.name_span())).cloned()
    }

    /// Returns the certainty of a mistake with the type of a value, which may be that of an attribute
    /// in another version of its provider.
    pub(crate) fn certainty(&self, value: &Type) -> Certainty {
        let is_guess = self.has_guessed
            && !value.is_present()
            && value.kind().is_none_or(Collection::is_exact);
        if is_guess { Certainty::of(value) } else { Certainty::Always }
    }

    pub(super) fn report(&mut self, file: usize, diagnostic: Diagnostic) {
        self.found.push(FileDiagnostic { file, diagnostic });
    }

    /// Matches a resource or a `provider` block with its schema.
    fn bind(&mut self, block: Node<'m>, definition: &Definition) {
        let module = self.module;
        let merged =
            module.symbol(&definition.symbol.address).filter(|merged| !merged.overrides.is_empty());
        let Some(provider) = merged.map_or(definition, |merged| merged).provider_name() else {
            return;
        };
        let Some(origin) = self.origin(block, definition, provider) else { return };
        let Some(member) = self.member(block, definition, &origin) else { return };
        let matches = self.matches.to_mut();
        let index = matches.origins.len();
        matches.origins.push(origin.clone());
        matches.names.insert(
            NamePosition::new(block.file, definition.name),
            Binding { member: Arc::clone(&member), origin: index },
        );
        let merging = match merged {
            _ if module.files[block.file].role == Role::Override => Merging::Overrides,
            Some(_) => Merging::IsOverridden,
            None => Merging::None,
        };
        let files = self.files;
        // Terraform only checks the configurations that it uses.
        let is_checked =
            LazyCell::new(|| definition.provider().is_none() || is_used(definition, module, files));
        let label = definition
            .symbol
            .type_name()
            .filter(|_| definition.resource().is_some())
            .unwrap_or(provider);
        let mut checker = BodyChecker {
            bindings: self,
            file: block.file,
            document: block.document(),
            origin: &origin,
            origin_index: index,
            address: &definition.symbol.address,
            merging,
            is_checked: &|| *is_checked,
            path: Vec::new(),
            severity: Severity::Error,
        };
        checker.check_body(&block.to_block(), label, &member);
    }

    /// Matches the `config` of an `action` or a `list` block with its schema.
    fn bind_config(&mut self, block: Node<'m>) -> Option<()> {
        let kind = Kind::of_block(&block.name())?;
        let label = block.label()?;
        let chosen = block.attribute("provider").map(Node::word);
        let name =
            chosen.map_or(label.text.split('_').next(), |provider| provider.split('.').next())?;
        let origin = Origin {
            provider: self.providers.get(name)?,
            kind,
            oldest: self.providers.oldest(name),
        };
        let Some(member) = origin.provider.get(kind, &label.text) else {
            // Exports of older versions of Terraform do not have these types at all.
            let span = block.document().without_quotes(label.span);
            let unknown = self
                .unknown_type(&origin, &label.text, span)
                .filter(|_| !origin.provider.names(kind).is_empty());
            self.report(block.file, unknown?);
            return None;
        };
        let origin_index = self.matches.origins.len();
        self.matches.to_mut().origins.push(origin.clone());
        let mut checker = BodyChecker {
            bindings: self,
            file: block.file,
            document: block.document(),
            origin: &origin,
            origin_index,
            address: &label.text,
            merging: Merging::None,
            is_checked: &|| true,
            path: Vec::new(),
            severity: Severity::Error,
        };
        block
            .items()
            .blocks("config", 0)
            .for_each(|config| checker.check_body(&config.to_block(), &label.text, &member));
        Some(())
    }

    /// Returns the schema of the provider with a local name, or records that there is none.
    fn origin(&mut self, block: Node<'_>, definition: &Definition, name: &str) -> Option<Origin> {
        let kind = Kind::of_block(&block.name())?;
        match self.providers.schema(name) {
            Ok(provider) => {
                if provider.lacks_rules() {
                    let reason = format!(
                        "{}: unlike the built-in schema, an export has no rules for values",
                        provider.address()
                    );
                    self.omissions.add(OmissionKind::Values, &reason, None);
                }
                Some(Origin { provider, kind, oldest: self.providers.oldest(name) })
            }
            Err(reason) => {
                let address = self.module.requirements.address(name);
                let shown = if address.is_empty() { name } else { &address };
                self.omit(definition, &format!("{shown}: {reason}"));
                None
            }
        }
    }

    /// Returns the definition of the type of a block, and reports a type that is unknown or deprecated.
    fn member(
        &mut self,
        block: Node<'_>,
        definition: &Definition,
        origin: &Origin,
    ) -> Option<Arc<Member>> {
        if origin.kind == Kind::Configuration {
            return origin.provider.get(origin.kind, "");
        }
        let type_name = definition.symbol.type_name()?;
        let span = || {
            block
                .label()
                .map_or(definition.header, |label| block.document().without_quotes(label.span))
        };
        let Some(member) = origin.provider.get(origin.kind, type_name) else {
            match self.unknown_type(origin, type_name, span()) {
                Some(diagnostic) => self.report(block.file, diagnostic),
                None => self.omit(definition, &origin.may_be_newer()),
            }
            return None;
        };
        if let Some(diagnostic) = origin.deprecated_type(span, &member) {
            self.report(block.file, diagnostic);
        }
        Some(member)
    }

    /// Records that a resource is not checked.
    fn omit(&mut self, definition: &Definition, reason: &str) {
        if definition.resource().is_some() {
            self.omissions.add(
                OmissionKind::Resources,
                reason,
                [definition.symbol.address.to_string()],
            );
        }
    }

    fn unknown_type(&mut self, origin: &Origin, name: &str, span: Span) -> Option<Diagnostic> {
        let Origin { provider, kind, .. } = origin;
        let similar =
            if self.searches.spend() { provider.similar(*kind, name) } else { Vec::new() };
        let has_type = |block_type: &&str| {
            Kind::of_block(block_type).and_then(|kind| provider.get(kind, name)).is_some()
        };
        let other_block = ["resource", "data", "ephemeral"].into_iter().find(has_type);
        let diagnostic = unknown_block::of_provider(
            span,
            kind.noun(),
            name,
            similar_name(name, &similar),
            other_block,
        );
        origin.unknown(diagnostic, &[name], &similar)
    }
}
