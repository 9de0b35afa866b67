//! Conversions between the model of a Terraform file and its public view.

use super::file_index::{Call, Definition, Details, EmptyComparison, FileIndex, Requirement};
use crate::db::ParsedFile;
use crate::languages::terraform::model::{
    self, CallSelector, CallUse, FileDefinitions, FileReferences, ModuleFile, ModuleSource, Place,
    ProviderBlock, RequiredProvider, ResourceDetails, SymbolKind, VariableArgument, VersionText,
};
use crate::lints::empty_collection_comparison::{OPERATORS, find_comparisons};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::document::PlainText;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl FileIndex {
    /// Creates the index of the file at `path`. If `document` has syntax errors, definitions can be
    /// missing.
    pub fn of(document: Document<'_>, path: &Path, has_errors: bool) -> Self {
        let file = FileDefinitions::new(Some(document), path);
        let references = FileReferences::new(Some(document), path);
        let view_requirement = |provider: &RequiredProvider| Requirement {
            name: provider.name.clone(),
            has_version: provider.is_pinned(),
        };

        Self {
            role: file.role,
            definitions: file
                .definitions
                .iter()
                .map(|definition| definition_to_view(definition))
                .collect(),
            comparisons: empty_comparisons(document, &references),
            values: file.values.iter().map(|value| value.name.clone()).collect(),
            requirements: file.required_providers.iter().map(view_requirement).collect(),
            has_required_version: !file.required_versions.is_empty(),
            backend: file.backend,
            incomplete: has_errors,
            has_unread_values: !references.unparsed_values.is_empty(),
            references: references.references,
            stem: file.stem,
        }
    }

    /// Creates the index of a configuration of Terragrunt, if it may add files to the module in its
    /// directory.
    pub fn of_terragrunt(document: Document<'_>) -> Option<Self> {
        let may_add_files =
            document.top_level().iter().any(|item| item.is("generate") || item.is("include"));
        if may_add_files { Some(Self::unread()) } else { None }
    }

    /// Creates the index of a parsed file, which may be unreadable.
    pub(super) fn of_file(file: &ParsedFile, path: &Path) -> Self {
        match file.document() {
            Some(document) => Self::of(document, path, file.errors().next().is_some()),
            None => Self { role: model::Role::of_file(path), ..Self::unread() },
        }
    }

    /// Converts the definitions to the model. Where the view only knows that a text exists, the text is empty.
    pub(super) fn to_file(&self) -> ModuleFile {
        let to_provider = |requirement: &Requirement| {
            RequiredProvider::with_unknown_source(requirement.name.clone(), requirement.has_version)
        };

        let mut definitions = FileDefinitions {
            role: self.role,
            stem: self.stem.clone(),
            definitions: self.definitions.iter().map(definition_to_model).map(Arc::new).collect(),
            values: self.values.iter().map(argument_named).collect(),
            required_providers: self.requirements.iter().map(to_provider).collect(),
            backend: self.backend,
            ..FileDefinitions::default()
        };
        if self.has_required_version {
            definitions.required_versions.push(VersionText::default());
        }
        if self.incomplete {
            definitions.broken_text = Some(Arc::default());
        }

        ModuleFile::own(PathBuf::new(), Arc::new(definitions))
    }

    /// Converts the references to the model.
    pub(super) fn to_references(&self) -> FileReferences {
        let mut file =
            FileReferences { references: self.references.clone(), ..FileReferences::default() };

        // A reference such as `module.network.id` is also a use of the call `network`.
        for reference in &self.references {
            let Some(output) = &reference.output else { continue };
            let call = Place { name: reference.symbol.name().into(), span: reference.name };
            let selectors = vec![CallSelector::Name(output.clone())];
            file.call_uses.push(CallUse::direct(call, selectors, reference.usage));
        }

        // The view does not say where the unread values are, so their span is outside of any text.
        if self.has_unread_values {
            file.unparsed_values.push(Span::at(u32::MAX as usize));
        }
        file
    }
}

/// Finds the comparisons of a variable with an empty collection, such as `var.zones == []`.
fn empty_comparisons(document: Document<'_>, references: &FileReferences) -> Vec<EmptyComparison> {
    let variables_by_span: HashMap<_, _> = references
        .references
        .iter()
        .filter(|reference| reference.symbol.kind == SymbolKind::Variable)
        .map(|reference| (reference.span, &reference.symbol.address))
        .collect();

    let mut comparisons = Vec::new();
    document.expressions(PlainText::None).visit_trees_with(OPERATORS, |tree| {
        find_comparisons(tree.expression(), |comparison| {
            let operand = tree.span_of(comparison.operand);
            let literal = tree.span_of(comparison.literal);
            let Some(&variable) = variables_by_span.get(&operand) else { return };

            let span = operand.to(literal);
            comparisons.push(EmptyComparison {
                variable: variable.clone(),
                span,
                operand,
                literal,
            });
        });
    });
    comparisons
}

fn definition_to_view(definition: &model::WrittenDefinition) -> Definition {
    let details = match &definition.details {
        model::DefinitionDetails::Local => Details::Local,
        model::DefinitionDetails::Variable(variable) => Details::Variable(*variable),
        model::DefinitionDetails::Output { has_description } => {
            Details::Output { has_description: *has_description }
        }
        model::DefinitionDetails::Resource(resource) => Details::Resource {
            provider: resource.provider.clone(),
            has_conditions: resource.has_conditions,
        },
        model::DefinitionDetails::Call(call) => Details::Call(Box::new(call_to_view(call))),
        model::DefinitionDetails::Provider(provider) => Details::Provider {
            has_version: provider.version.is_some(),
            is_passed: provider.is_passed_by_caller,
        },
    };

    let model::WrittenDefinition { name, header, span, .. } = *definition;
    let scope = definition.resource().and_then(|resource| resource.check_block);
    Definition { symbol: definition.symbol.clone(), name, header, span, scope, details }
}

fn call_to_view(call: &model::CallDetails) -> Call {
    let source =
        call.source.as_ref().map(|source| Place { name: source.text.clone(), span: source.span });
    Call {
        source,
        has_version: call.version.is_some(),
        arguments: call.arguments.iter().map(|argument| argument.name.clone()).collect(),
    }
}

fn definition_to_model(definition: &Definition) -> model::WrittenDefinition {
    let details = match &definition.details {
        Details::Local => model::DefinitionDetails::Local,
        Details::Variable(variable) => model::DefinitionDetails::Variable(*variable),
        Details::Output { has_description } => {
            model::DefinitionDetails::Output { has_description: *has_description }
        }
        Details::Resource { provider, has_conditions } => {
            model::DefinitionDetails::Resource(ResourceDetails {
                provider: provider.clone(),
                has_conditions: *has_conditions,
                check_block: definition.scope,
            })
        }
        Details::Call(call) => model::DefinitionDetails::Call(Box::new(model::CallDetails {
            is_broken: false,
            source: call.source.clone().map(ModuleSource::new),
            version: call.has_version.then(VersionText::default),
            arguments: call.arguments.iter().map(argument_named).collect(),
            providers: None,
        })),
        Details::Provider { has_version, is_passed } => {
            model::DefinitionDetails::Provider(ProviderBlock {
                version: has_version.then(VersionText::default),
                is_passed_by_caller: *is_passed,
                has_settings: false,
            })
        }
    };

    let Definition { name, header, span, .. } = *definition;
    model::WrittenDefinition {
        symbol: definition.symbol.clone(),
        name,
        header,
        span,
        node: None,
        repetition: None,
        details,
    }
}

fn argument_named(name: &Place) -> VariableArgument {
    VariableArgument { name: name.clone() }
}
