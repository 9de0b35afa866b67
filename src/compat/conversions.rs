//! Conversions between the model of a Terraform file and its public view.

use super::file_index::{Call, Definition, Details, EmptyComparison, FileIndex, Requirement};
use crate::db::ParsedFile;
use crate::lints::empty_collection_comparison::{OPERATORS, find_comparisons};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::terraform::model::{
    self, Argument, CallUse, FileDefinitions, FileReferences, ModuleFile, ModuleSource, Place,
    ProviderBlock, RequiredProvider, Resource, Selector, SymbolKind, VersionText,
};
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl FileIndex {
    /// Creates the index of the file at `path`. If `document` has syntax errors, definitions can be
    /// missing.
    pub fn of(document: Document<'_>, path: &Path, has_errors: bool) -> Self {
        let file = FileDefinitions::new(Some(document), path);
        let references = FileReferences::new(Some(document), path);
        let requirement = |provider: &RequiredProvider| Requirement {
            name: provider.name.clone(),
            has_version: provider.is_pinned(),
        };
        Self {
            role: file.role,
            definitions: file.definitions.iter().map(|definition| view(definition)).collect(),
            comparisons: comparisons(document, &references),
            values: file.values.iter().map(|value| value.name.clone()).collect(),
            requirements: file.required_providers.iter().map(requirement).collect(),
            has_required_version: !file.required_versions.is_empty(),
            backend: file.backend,
            incomplete: has_errors,
            has_unread_values: !references.unread.is_empty(),
            references: references.references,
            stem: file.stem,
        }
    }

    /// Creates the index of a configuration of Terragrunt, if it may add files to the module in its
    /// directory.
    pub fn of_terragrunt(document: Document<'_>) -> Option<Self> {
        document
            .top_level()
            .iter()
            .any(|item| item.is("generate") || item.is("include"))
            .then(Self::unread)
    }

    pub(super) fn of_file(file: &ParsedFile, path: &Path) -> Self {
        match file.document() {
            Some(document) => Self::of(document, path, file.errors().next().is_some()),
            None => Self { role: model::Role::of_file(path), ..Self::unread() },
        }
    }

    pub(super) fn to_file(&self) -> ModuleFile {
        let required = |requirement: &Requirement| {
            RequiredProvider::named(requirement.name.clone(), requirement.has_version)
        };
        let definitions = FileDefinitions {
            role: self.role,
            stem: self.stem.clone(),
            definitions: self.definitions.iter().map(to_model).map(Arc::new).collect(),
            values: self.values.iter().map(argument).collect(),
            required_providers: self.requirements.iter().map(required).collect(),
            required_versions: Vec::from_iter(self.has_required_version.then(VersionText::default)),
            backend: self.backend,
            broken_text: self.incomplete.then(Arc::default),
            ..FileDefinitions::default()
        };
        ModuleFile::own(PathBuf::new(), Arc::new(definitions))
    }

    pub(super) fn to_references(&self) -> FileReferences {
        let call_uses = self.references.iter().filter_map(|reference| {
            let call = Place { name: reference.symbol.name().into(), span: reference.name };
            Some(CallUse::direct(
                call,
                vec![Selector::Name(reference.output.clone()?)],
                reference.usage,
            ))
        });
        FileReferences {
            references: self.references.clone(),
            call_uses: call_uses.collect(),
            // The view does not say where they are, so they are outside of any text.
            unread: Vec::from_iter(self.has_unread_values.then(|| Span::at(u32::MAX as usize))),
            ..FileReferences::default()
        }
    }
}

fn comparisons(document: Document<'_>, references: &FileReferences) -> Vec<EmptyComparison> {
    let all = references.references.iter();
    let variables = all.filter(|reference| reference.symbol.kind == SymbolKind::Variable);
    let variables: HashMap<_, _> =
        variables.map(|reference| (reference.span, &reference.symbol.address)).collect();
    let mut found = Vec::new();
    document.visit_trees_with(OPERATORS, |tree| {
        find_comparisons(tree.expression(), |comparison| {
            let operand = tree.span_of(comparison.operand);
            let literal = tree.span_of(comparison.literal);
            if let Some(&variable) = variables.get(&operand) {
                found.push(EmptyComparison {
                    variable: variable.clone(),
                    span: operand.to(literal),
                    operand,
                    literal,
                });
            }
        });
    });
    found
}

fn view(definition: &model::Definition) -> Definition {
    let details = match &definition.details {
        model::Details::Local => Details::Local,
        model::Details::Variable(variable) => Details::Variable(*variable),
        model::Details::Output { has_description } => {
            Details::Output { has_description: *has_description }
        }
        model::Details::Resource(resource) => Details::Resource {
            provider: resource.provider.clone(),
            has_conditions: resource.has_conditions,
        },
        model::Details::Call(call) => Details::Call(Box::new(Call {
            source: call
                .source
                .as_ref()
                .map(|source| Place { name: source.text.clone(), span: source.span }),
            has_version: call.version.is_some(),
            arguments: call.arguments.iter().map(|argument| argument.name.clone()).collect(),
        })),
        model::Details::Provider(provider) => Details::Provider {
            has_version: provider.version.is_some(),
            is_passed: provider.is_passed,
        },
    };
    let model::Definition { name, header, span, .. } = *definition;
    let scope = definition.resource().and_then(|resource| resource.check_block);
    Definition { symbol: definition.symbol.clone(), name, header, span, scope, details }
}

fn argument(name: &Place) -> Argument {
    Argument { name: name.clone() }
}

fn to_model(definition: &Definition) -> model::Definition {
    let details = match &definition.details {
        Details::Local => model::Details::Local,
        Details::Variable(variable) => model::Details::Variable(*variable),
        Details::Output { has_description } => {
            model::Details::Output { has_description: *has_description }
        }
        Details::Resource { provider, has_conditions } => model::Details::Resource(Resource {
            provider: provider.clone(),
            has_conditions: *has_conditions,
            check_block: definition.scope,
        }),
        Details::Call(call) => model::Details::Call(Box::new(model::Call {
            source: call.source.clone().map(ModuleSource::new),
            version: call.has_version.then(VersionText::default),
            arguments: call.arguments.iter().map(argument).collect(),
            providers: None,
        })),
        Details::Provider { has_version, is_passed } => model::Details::Provider(ProviderBlock {
            version: has_version.then(VersionText::default),
            is_passed: *is_passed,
            has_settings: false,
        }),
    };
    let Definition { name, header, span, .. } = *definition;
    model::Definition {
        symbol: definition.symbol.clone(),
        name,
        header,
        span,
        node: None,
        repetition: None,
        details,
    }
}
