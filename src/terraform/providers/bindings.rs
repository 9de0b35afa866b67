//! The definitions that the resources and `provider` blocks of a module are instances of.

use super::structure::Walk;
use super::versions::local_name;
use super::{Origin, Providers, blocks, is_used, unquoted};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::messages::{unknown_block, unresolved_schema};
use crate::omission::{OmissionKind, Omissions};
use crate::providers::{Kind, Member};
use crate::span::Span;
use crate::suggest::{Budget, similar_name};
use crate::syntax::document::{Block, Document};
use crate::terraform::{Definition, Details, ModuleFiles, Role};
use crate::types::{Certainty, Collection, Type};
use foldhash::HashMap;
use std::ops::Range;
use std::sync::Arc;

/// Index of a file, and the start of a name without its quotes.
type Position = (usize, u32);

/// What a resource or an argument is an instance of.
pub(in crate::terraform) struct Binding {
    pub(in crate::terraform) member: Arc<Member>,
    /// Index in [`Bindings::origins`].
    pub(super) origin: usize,
}

/// The similar name that the fix of an unknown argument suggests.
#[derive(Clone)]
pub(in crate::terraform) struct Suggestion {
    pub(in crate::terraform) member: Arc<Member>,
    /// Index in [`Bindings::diagnostics`].
    pub(in crate::terraform) diagnostic: usize,
}

/// The result of matching the blocks of a module with the schemas of its providers.
pub(in crate::terraform) struct Bindings<'m> {
    pub(in crate::terraform) providers: Providers<'m>,
    pub(in crate::terraform) diagnostics: Vec<FileDiagnostic>,
    /// The values of sensitive arguments, with their files.
    pub(in crate::terraform) sensitive: Vec<(usize, Span)>,
    /// Number of visited references whose type can differ in the version in use.
    pub(in crate::terraform) guesses: usize,
    pub(in crate::terraform) omissions: Omissions,
    pub(super) names: HashMap<Position, Binding>,
    pub(super) suggestions: HashMap<Position, Suggestion>,
    /// The diagnostics in `dynamic` blocks, by the positions of their labels.
    pub(super) in_dynamic: HashMap<Position, Range<usize>>,
    origins: Vec<Origin>,
    module: &'m ModuleFiles,
    files: Files<'m>,
    /// The providers that override files select, by the addresses of all resources in them.
    overrides: HashMap<&'m str, Option<&'m str>>,
    searches: Budget,
}

impl<'m> Bindings<'m> {
    pub(in crate::terraform) fn new(module: &'m ModuleFiles, files: Files<'m>) -> Self {
        let mut this = Self {
            providers: Providers::new(module, files),
            diagnostics: Vec::new(),
            sensitive: Vec::new(),
            guesses: 0,
            omissions: Omissions::default(),
            names: HashMap::default(),
            suggestions: HashMap::default(),
            in_dynamic: HashMap::default(),
            origins: Vec::new(),
            module,
            files,
            overrides: HashMap::default(),
            searches: Budget::default(),
        };
        this.find_overrides();
        for (at, file) in module.files.iter().enumerate() {
            let names = &file.index.names;
            let Some(document) = file.parsed.document().filter(|_| names.role.is_configuration())
            else {
                continue;
            };
            let wanted = names.definitions.iter().filter(|it| local_name(it).is_some());
            let wanted: HashMap<Span, &Definition> = wanted.map(|it| (it.span, it)).collect();
            let Some(first) = wanted.values().map(|it| it.header).min() else { continue };
            if let Some(error) = this.providers.catalog.error.clone() {
                this.report(at, unresolved_schema::unreadable(first, &error));
                break;
            }
            for block in blocks(document, document.root()) {
                let scoped =
                    (block.block_type.text == "check").then(|| blocks(document, block.body));
                for block in scoped.into_iter().flatten().chain([block]) {
                    if let Some(definition) = wanted.get(&block.span) {
                        this.block((at, document), &block, definition);
                    }
                }
            }
        }
        this
    }

    fn find_overrides(&mut self) {
        let definitions = |is_override| {
            let files = self.module.files.iter().map(|file| &file.index.names);
            files
                .filter(move |it| (it.role == Role::Override) == is_override)
                .flat_map(|it| &it.definitions)
        };
        self.overrides = definitions(true).map(|it| (&*it.symbol.address, None)).collect();
        for definition in definitions(false).chain(definitions(true)) {
            if let Details::Resource { provider: Some(name), .. } = &definition.details
                && let Some(selected) = self.overrides.get_mut(&*definition.symbol.address)
            {
                *selected = Some(name);
            }
        }
    }

    /// Returns the definition of the resource or argument with this name.
    pub(in crate::terraform) fn get(
        &self,
        file: usize,
        name: Span,
    ) -> Option<(&Origin, &Arc<Member>)> {
        let binding = self.names.get(&(file, name.start))?;
        Some((&self.origins[binding.origin], &binding.member))
    }

    /// Returns the suggestion for the unknown argument with this name.
    pub(in crate::terraform) fn suggestion(&self, file: usize, name: Span) -> Option<Suggestion> {
        self.suggestions.get(&(file, name.start)).cloned()
    }

    /// Returns the certainty of a mistake with the type of a value, which may be that of an attribute
    /// in another version of its provider.
    pub(in crate::terraform) fn certainty(&self, value: &Type) -> Certainty {
        let is_guess = self.guesses > 0
            && !value.is_present()
            && value.kind().is_none_or(Collection::is_exact);
        if is_guess { Certainty::of(value) } else { Certainty::Always }
    }

    /// Records that the `dynamic` block with this label may never produce a block.
    pub(in crate::terraform) fn excuse(&mut self, file: usize, label: Span) {
        let range = self.in_dynamic.remove(&(file, label.start));
        self.soften(range.unwrap_or_default());
    }

    pub(super) fn soften(&mut self, range: Range<usize>) {
        self.diagnostics[range].iter_mut().for_each(|found| found.diagnostic.mild = true);
    }

    pub(super) fn report(&mut self, file: usize, diagnostic: Diagnostic) {
        self.diagnostics.push(FileDiagnostic { file, diagnostic });
    }

    fn block(
        &mut self,
        (file, document): (usize, Document<'m>),
        block: &Block<'m>,
        definition: &Definition,
    ) -> Option<()> {
        let kind = Kind::of_block(&block.block_type.text)?;
        let overridden = self.overrides.get(&*definition.symbol.address).copied();
        let local = overridden.flatten().or(local_name(definition))?;
        let provider = match self.providers.schema(local) {
            Ok(provider) => provider,
            Err(reason) => {
                let address = self.providers.requirements.address(local);
                let name = if address.is_empty() { local } else { &address };
                self.omit(definition, &format!("{name}: {reason}"));
                return None;
            }
        };
        let origin = Origin { provider, kind, oldest: self.providers.oldest(local) };
        let label = block.labels.first()?;
        let (name, span) = (&*label.text, unquoted(document.text(), label));
        let key = if kind == Kind::Configuration { "" } else { name };
        let Some(member) = origin.provider.get(kind, key) else {
            match self.unknown_type(&origin, key, span) {
                Some(diagnostic) => self.report(file, diagnostic),
                None => self.omit(definition, &origin.may_be_newer()),
            }
            return None;
        };
        if let Some(diagnostic) = origin.deprecated_type(span, &member) {
            self.report(file, diagnostic);
        }
        let (index, first) = (self.origins.len(), self.diagnostics.len());
        self.origins.push(origin.clone());
        self.names.insert(
            (file, definition.name.start),
            Binding { member: Arc::clone(&member), origin: index },
        );
        let is_override = self.module.files[file].index.names.role == Role::Override;
        let mut walk = Walk {
            bindings: self,
            file,
            document,
            origin: (&origin, index),
            path: Vec::new(),
            address: &definition.symbol.address,
            is_override,
            is_merged: overridden.is_some(),
        };
        walk.body(block, name, &member);
        // Terraform only checks the configurations that it uses.
        if kind == Kind::Configuration
            && self.diagnostics.len() > first
            && !is_used(definition, self.module, self.files)
        {
            self.soften(first..self.diagnostics.len());
        }
        Some(())
    }

    /// Records that a resource is not checked.
    fn omit(&mut self, definition: &Definition, reason: &str) {
        if matches!(definition.details, Details::Resource { .. }) {
            self.omissions.add(
                OmissionKind::Resources,
                reason,
                [definition.symbol.address.to_string()],
            );
        }
    }

    fn unknown_type(&mut self, origin: &Origin, name: &str, span: Span) -> Option<Diagnostic> {
        let Origin { provider, kind, .. } = origin;
        if *kind == Kind::Configuration {
            return None;
        }
        let similar =
            if self.searches.spend() { provider.similar(*kind, name) } else { Vec::new() };
        let has =
            |block: &&str| Kind::of_block(block).and_then(|it| provider.get(it, name)).is_some();
        let other = ["resource", "data", "ephemeral"].into_iter().find(has);
        let diagnostic = unknown_block::of_provider(
            span,
            kind.noun(),
            name,
            similar_name(name, &similar),
            other,
        );
        origin.unknown(diagnostic, &[name], &similar)
    }
}
