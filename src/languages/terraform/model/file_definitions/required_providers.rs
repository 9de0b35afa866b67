//! Reads the entries of `required_providers`.
//!
//! ```hcl
//! aws = {
//!   source                = "hashicorp/aws"
//!   version               = "~> 5.0"
//!   configuration_aliases = [aws.west]
//! }
//!
//! google = "~> 2.0" # the old form, which is only a version
//! ```

use super::FileDefinitions;
use super::blocks::{constant_text, read_name, read_version};
use crate::languages::terraform::model::{
    DefinitionDetails, Place, ProviderBlock, Symbol, SymbolKind, VersionText, WrittenDefinition,
};
use crate::semantic::types::{Type, infer_constant};
use crate::syntax::document::{Document, Node, ValueRef};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use std::sync::Arc;

/// An entry of `required_providers`.
#[derive(Debug)]
pub(crate) struct RequiredProvider {
    /// The local name.
    pub(crate) name: Place,
    pub(crate) source: ProviderSource,
    pub(crate) version: Option<VersionText>,
}

impl RequiredProvider {
    pub(crate) fn lacks_source(&self) -> bool {
        self.source == ProviderSource::Implied
    }

    /// Checks whether the provider has a version, or is a part of Terraform and needs none.
    pub(crate) fn is_pinned(&self) -> bool {
        let is_built_in = match &self.source {
            ProviderSource::Explicit(source) => source.starts_with("terraform.io/builtin/"),
            ProviderSource::Implied | ProviderSource::Unknown => false,
        };
        self.version.is_some() || is_built_in
    }
}

/// The `source` in an entry of `required_providers`.
#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) enum ProviderSource {
    /// There is no `source`, so the local name implies it: `aws` means `hashicorp/aws`.
    Implied,
    /// The text of `source`, such as `hashicorp/aws`.
    Explicit(Box<str>),
    /// The entry or its `source` is not a constant.
    #[default]
    Unknown,
}

impl ProviderSource {
    /// Returns the source in the value of an entry.
    fn from_entry(entry: &Type) -> Self {
        match entry.field("source") {
            Some(source) => match source.as_str() {
                Some(text) => Self::Explicit(text.into()),
                None => Self::Unknown,
            },
            // An object without `source`, or the old form.
            None if entry.fields().is_some() || entry.is_constant() => Self::Implied,
            None => Self::Unknown,
        }
    }
}

impl FileDefinitions {
    /// Adds an entry of `required_providers`, and a definition for each of its `configuration_aliases`.
    pub(super) fn add_required_provider(&mut self, entry: Node<'_>) {
        let document = entry.document();
        let value = infer_constant(entry).value;

        // aws = "~> 2.0"
        let mut version = if value.is_primitive() { Some(read_version(entry)) } else { None };

        // An entry without a tree may have any version.
        if !entry.is_json() && entry.value().is_some() && entry.tree().is_none() {
            version = Some(VersionText { text: None, span: entry.value_span() });
        }

        for (key, value_syntax) in entry.entries().unwrap_or_default() {
            if key.text == "version" {
                let text = value.field("version").and_then(constant_text);
                version =
                    Some(VersionText { text, span: document.without_quotes(value_syntax.span()) });
            } else if key.text == "configuration_aliases" {
                for alias in value_syntax.elements(document.text()).unwrap_or_default() {
                    self.definitions
                        .extend(read_configuration_alias(document, alias).map(Arc::new));
                }
            }
        }

        self.required_providers.push(RequiredProvider {
            name: read_name(entry, &entry.key()),
            source: ProviderSource::from_entry(&value),
            version,
        });
    }
}

/// Reads an entry of `configuration_aliases`, such as `aws.west`.
fn read_configuration_alias(
    document: Document<'_>,
    entry: ValueRef<'_>,
) -> Option<WrittenDefinition> {
    let span = document.without_quotes(entry.span());
    let source = &document.text()[span.range()];

    let mut tokens = lex(source);
    tokens.retain(|token| !is_trivia(token.kind));
    let [provider, _dot, alias] = tokens[..] else { return None };

    Some(WrittenDefinition {
        symbol: Symbol::new(SymbolKind::Provider, &[provider.text(source), alias.text(source)]),
        name: alias.span.shifted(span.start),
        header: span,
        span,
        node: None,
        repetition: None,
        details: DefinitionDetails::Provider(ProviderBlock {
            is_passed_by_caller: true,
            ..ProviderBlock::default()
        }),
    })
}
