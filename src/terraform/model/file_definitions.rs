//! Reads the definitions and version requirements of one file.
//!
//! Nearly all of them can be read from the outline of the file (its block headers and attribute names), so
//! hardly any expression has to be parsed.

use super::definition::PassedProvider;
use super::{
    Argument, Call, Definition, Details, ModuleSource, PassedProviders, Place, ProviderBlock,
    Repetition, Resource, Role, Symbol, SymbolKind, Variable, VersionText,
};
use crate::db::{Derived, Files, ParsedFile};
use crate::span::{Name, Span};
use crate::syntax::comments::without_comments;
use crate::syntax::document::{Document, Node, ValueRef};
use crate::syntax::lexer::lex;
use crate::syntax::literal::{is_trivia, trimmed};
use crate::syntax::token::TokenKind;
use crate::types::{Type, convert, infer_constant};
use smallvec::SmallVec;
use std::path::Path;
use std::sync::Arc;

/// Names in a `module` block that do not set a variable, other than `source`, `version` and `providers`.
const META_ARGUMENTS: [&str; 6] =
    ["count", "depends_on", "for_each", "ignore_nested_deprecations", "lifecycle", "locals"];

/// The definitions and requirements in one file, before override files are applied.
#[derive(Default, Debug)]
pub(crate) struct FileDefinitions {
    pub(crate) role: Role,
    /// The name of the file, without extensions.
    pub(crate) stem: Box<str>,
    pub(crate) definitions: Vec<Arc<Definition>>,
    /// The variables that a `*.tfvars` file sets.
    pub(crate) values: Vec<Argument>,
    /// The texts in `deprecated` of variables and outputs, each after the header of its block.
    pub(crate) deprecations: Vec<(Span, Box<str>)>,
    pub(crate) required_providers: Vec<RequiredProvider>,
    pub(crate) required_versions: Vec<VersionText>,
    /// The headers of the `terraform` blocks.
    pub(crate) settings: Vec<Span>,
    /// The header of the first block that only a root module has: `backend` or `cloud`.
    pub(crate) backend: Option<Span>,
    /// The labels of the `check` blocks.
    pub(crate) checks: Vec<Place>,
    /// Whether it has a top-level block of another type, such as `moved` or `import`. Few files do.
    pub(crate) has_other_blocks: bool,
    /// Whether a variable has a type in quotes, as in `type = "string"`.
    pub(crate) has_quoted_type: bool,
    /// The text, if definitions may be missing because it cannot be read or has syntax errors.
    pub(crate) broken_text: Option<Arc<str>>,
}

/// An entry of `required_providers`.
#[derive(Debug)]
pub(crate) struct RequiredProvider {
    pub(crate) name: Place,
    pub(crate) source: ProviderSource,
    pub(crate) version: Option<VersionText>,
}

/// The `source` in an entry of `required_providers`.
#[derive(Default, PartialEq, Eq, Debug)]
pub(crate) enum ProviderSource {
    /// There is no `source`, so the local name implies it: `aws` means `hashicorp/aws`.
    Implied,
    Written(Box<str>),
    /// The entry or its `source` is not a constant.
    #[default]
    Unknown,
}

impl RequiredProvider {
    /// Creates an entry with an unknown source. With `has_version`, it has a version whose text is unknown.
    pub(crate) fn named(name: Place, has_version: bool) -> Self {
        Self {
            name,
            source: ProviderSource::Unknown,
            version: has_version.then(VersionText::default),
        }
    }

    pub(crate) fn lacks_source(&self) -> bool {
        self.source == ProviderSource::Implied
    }

    /// Checks whether it has a version, or is a part of Terraform and needs none.
    pub(crate) fn is_pinned(&self) -> bool {
        let is_built_in = match &self.source {
            ProviderSource::Written(source) => source.starts_with("terraform.io/builtin/"),
            ProviderSource::Implied | ProviderSource::Unknown => false,
        };
        self.version.is_some() || is_built_in
    }
}

impl Derived for FileDefinitions {
    const IS_SHARED: bool = true;

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::of_file(&files.get(path), path)
    }
}

impl FileDefinitions {
    pub(crate) fn of_file(file: &ParsedFile, path: &Path) -> Self {
        let broken_text = file.valid_document().is_none().then(|| Arc::clone(&file.text));
        Self { broken_text, ..Self::new(file.document(), path) }
    }

    /// Reads a document. The name of the file at `path` says what it is for.
    pub(crate) fn new(document: Option<Document<'_>>, path: &Path) -> Self {
        let (role, stem) = Role::of(path);
        let mut file = Self { role, stem: stem.into(), ..Self::default() };

        for item in document.iter().flat_map(|document| document.top_level().iter()) {
            if role == Role::Values {
                file.values.push(read_argument(item));
                continue;
            }

            let block_type = item.name();
            for block in item.blocks(label_count(&block_type)) {
                file.add_block(&block_type, block);
            }
        }

        // They are kept for the whole run.
        file.definitions.shrink_to_fit();
        file.required_providers.shrink_to_fit();
        file.required_versions.shrink_to_fit();
        file
    }

    /// Checks whether definitions and references may be missing.
    pub(crate) fn is_broken(&self) -> bool {
        self.broken_text.is_some()
    }

    fn add_block(&mut self, block_type: &str, block: Node<'_>) {
        if matches!(block_type, "variable" | "output")
            && let Some(deprecated) = block.attribute("deprecated")
            && let Some(text) = infer_constant(deprecated).of.as_str()
        {
            self.deprecations.push((block.header(), text.into()));
        }

        match block_type {
            "variable" => self.add_variable(block),
            "output" => {
                let has_description = block.attribute("description").is_some_and(is_non_empty_text);
                self.define(SymbolKind::Output, block, Details::Output { has_description });
            }
            "locals" => self.definitions.extend(block.items().iter().map(read_local).map(Arc::new)),
            "module" => {
                let call = Box::new(read_module_call(block));
                self.define(SymbolKind::Module, block, Details::Call(call));
            }
            "resource" => self.add_resource(SymbolKind::Resource, block, None),
            "data" => self.add_resource(SymbolKind::Data, block, None),
            "ephemeral" => self.add_resource(SymbolKind::Ephemeral, block, None),
            "provider" => self.definitions.extend(read_provider_block(block).map(Arc::new)),
            "terraform" => self.add_terraform_block(block),
            "check" => self.add_check(block),
            _ => self.has_other_blocks = true,
        }
    }

    /// Adds a definition whose names are the labels of `block`.
    fn define(&mut self, kind: SymbolKind, block: Node<'_>, details: Details) {
        let labels = block.labels();
        let Some(last) = labels.last() else { return };
        let is_resource = matches!(details, Details::Resource(_));
        if is_resource && labels.len() != 2 {
            return;
        }

        let names: SmallVec<[&str; 2]> = labels.iter().map(|label| &*label.text).collect();
        let can_repeat = is_resource || kind == SymbolKind::Module;
        self.definitions.push(Arc::new(Definition {
            symbol: Symbol::new(kind, &names),
            name: block.document().without_quotes(last.span),
            header: block.header(),
            span: block.extent(),
            node: Some(block.id()),
            repetition: if can_repeat { read_repetition(block) } else { None },
            details,
        }));
    }

    fn add_variable(&mut self, block: Node<'_>) {
        let is_quoted = |attribute: Node<'_>| !attribute.is_json() && attribute.literal().is_some();
        self.has_quoted_type |= block.attribute("type").is_some_and(is_quoted);
        self.define(SymbolKind::Variable, block, Details::Variable(read_variable(block)));
    }

    /// Adds the label of a `check` block, and the data sources in it.
    fn add_check(&mut self, block: Node<'_>) {
        self.checks.extend(block.label().map(|label| place(block, &label)));
        for data in block.items().blocks("data", 2) {
            self.add_resource(SymbolKind::Data, data, Some(block.extent()));
        }
    }

    fn add_resource(&mut self, kind: SymbolKind, block: Node<'_>, check_block: Option<Span>) {
        let mut resource = Resource { provider: None, has_conditions: false, check_block };
        let is_condition = |item: Node<'_>| item.is("precondition") || item.is("postcondition");
        for item in block.items().iter() {
            if item.is("provider") && !item.is_block() {
                // The `aws` in `aws.west` or `aws.regions[each.key]`.
                resource.provider = Some(item.first_name().into());
            } else if item.is("lifecycle") {
                resource.has_conditions |= item.items().iter().any(is_condition);
            }
        }

        self.define(kind, block, Details::Resource(resource));
    }

    fn add_terraform_block(&mut self, block: Node<'_>) {
        self.settings.push(block.header());
        for item in block.items().iter() {
            match &*item.name() {
                "required_version" => self.required_versions.push(read_version(item)),
                "required_providers" => {
                    for entry in item.items().iter() {
                        self.add_required_provider(entry);
                    }
                }
                name @ ("backend" | "cloud") => {
                    let label_count = usize::from(name == "backend");
                    let blocks = item.blocks(label_count);
                    self.backend = self.backend.or(blocks.first().map(|block| block.header()));
                }
                _ => {}
            }
        }
    }

    /// Adds an entry of `required_providers`, and a definition for each of its `configuration_aliases`.
    fn add_required_provider(&mut self, entry: Node<'_>) {
        let document = entry.document();
        let value = infer_constant(entry).of;
        let source = provider_source(&value);

        // The old form is only a version, as in `aws = "~> 2.0"`.
        let mut version = value.is_primitive().then(|| read_version(entry));
        for (key, written) in entry.entries().unwrap_or_default() {
            if key.text == "version" {
                let text = value.field("version").and_then(constant_text);
                version = Some(VersionText { text, span: document.without_quotes(written.span()) });
            } else if key.text == "configuration_aliases" {
                let aliases = written.elements(document.text()).into_iter().flatten();
                self.definitions.extend(
                    aliases
                        .filter_map(|alias| read_configuration_alias(document, alias))
                        .map(Arc::new),
                );
            }
        }

        self.required_providers.push(RequiredProvider {
            name: place(entry, &entry.key()),
            source,
            version,
        });
    }
}

/// Returns the `source` in the value of an entry of `required_providers`.
fn provider_source(entry: &Type) -> ProviderSource {
    match entry.field("source") {
        Some(source) => match source.as_str() {
            Some(text) => ProviderSource::Written(text.into()),
            None => ProviderSource::Unknown,
        },
        // An object without `source`, or the old form that is only a version, as in `aws = "~> 2.0"`.
        None if entry.fields().is_some() || entry.is_constant() => ProviderSource::Implied,
        None => ProviderSource::Unknown,
    }
}

/// Returns the number of labels of a top-level block. JSON needs it to tell labels from the block's body.
pub(crate) fn label_count(block_type: &str) -> usize {
    match block_type {
        "action" | "data" | "ephemeral" | "list" | "resource" => 2,
        "check" | "mock_provider" | "module" | "output" | "provider" | "run" | "variable" => 1,
        _ => 0,
    }
}

pub(super) fn place(item: Node<'_>, name: &Name<'_>) -> Place {
    Place { name: name.text.as_ref().into(), span: item.document().without_quotes(name.span) }
}

/// Reads an attribute that sets a variable, in a `module` block or a `*.tfvars` file.
fn read_argument(item: Node<'_>) -> Argument {
    Argument { name: place(item, &item.key()) }
}

/// Converts a constant to a string, such as `1` to `"1"`.
fn constant_text(value: &Type) -> Option<Box<str>> {
    Some(convert(value, &Type::STRING).ok()?.as_str()?.into())
}

/// Reads a version constraint, such as the value of `required_version`.
fn read_version(attribute: Node<'_>) -> VersionText {
    // `infer_constant` returns a JSON string such as `"${var.version}"` as text, but it is not a constraint.
    let text = constant_text(&infer_constant(attribute).of).filter(|text| !text.contains("${"));
    VersionText { text, span: attribute.document().without_quotes(attribute.value_span()) }
}

/// Returns `count` or `for_each`, whichever a block sets first.
fn read_repetition(block: Node<'_>) -> Option<Repetition> {
    block.items().iter().find_map(|item| {
        [Repetition::Count, Repetition::ForEach]
            .into_iter()
            .find(|repetition| item.is(repetition.argument()))
    })
}

/// Checks whether the value of a `description` is neither `""` nor a heredoc without lines.
fn is_non_empty_text(attribute: Node<'_>) -> bool {
    match attribute.value().map(ValueRef::without_parentheses) {
        // An empty string or heredoc consists of only its opening and its closing token.
        Some(ValueRef::Native(tokens)) => !matches!(
            trimmed(tokens),
            [_, last] if matches!(last.kind, TokenKind::CloseQuote | TokenKind::CloseHeredoc)
        ),
        Some(ValueRef::Json(_)) => !attribute.word().is_empty(),
        None => false,
    }
}

/// Reads a `variable` block.
fn read_variable(block: Node<'_>) -> Variable {
    let mut variable = Variable::default();
    for item in block.items().iter() {
        match &*item.name() {
            "type" if item.value().is_some() => {
                // The first word, such as `list` in `list(string)` or in the JSON string `"${list(string)}"`.
                let written = item.word().trim_start_matches(['$', '{', ' ']);
                let word = written.split(|c: char| !c.is_ascii_alphanumeric()).next();
                variable.has_type = true;
                variable.collection =
                    ["list", "set", "map"].into_iter().find(|known| word == Some(known));
            }
            "default" => variable.has_default = true,
            "description" => variable.has_description = is_non_empty_text(item),
            _ => {}
        }
    }
    variable
}

/// Reads an attribute of a `locals` block.
fn read_local(item: Node<'_>) -> Definition {
    Definition {
        symbol: Symbol::new(SymbolKind::Local, &[&item.name()]),
        name: item.name_span(),
        header: item.name_span(),
        span: item.extent(),
        node: Some(item.id()),
        repetition: None,
        details: Details::Local,
    }
}

/// Reads a `module` block.
fn read_module_call(block: Node<'_>) -> Call {
    let mut call = Call::default();
    for item in block.items().iter() {
        match &*item.name() {
            "source" => {
                // In JSON, a template is a string too.
                let literal = item.literal().filter(|source| !source.text.contains("${"));
                call.source = literal.map(|source| ModuleSource::new(place(item, &source)));
            }
            "version" => call.version = Some(read_version(item)),
            "providers" => call.providers = Some(read_providers_argument(item)),
            // The escaping block `_` sets variables that have the name of a meta-argument.
            "_" if item.is_block() => call.arguments.extend(item.items().iter().map(read_argument)),
            name if META_ARGUMENTS.contains(&name) || item.value().is_none() => {}
            _ => call.arguments.push(read_argument(item)),
        }
    }
    call
}

/// Reads the `providers` of a `module` block.
fn read_providers_argument(attribute: Node<'_>) -> PassedProviders {
    // `entries` is also empty for an object that the parser does not support.
    let Some(entries) = attribute.entries().filter(|entries| !entries.is_empty()) else {
        return PassedProviders::Unknown;
    };

    // The names come from the source text, which can have spaces (`aws . west`), comments and quotes.
    let compact = |source: &str| without_comments(source).replace([' ', '\t', '"'], "");
    let passed = entries.into_iter().map(|(key, value)| PassedProvider {
        in_module: compact(&key.text),
        in_caller: compact(attribute.text(value.span())),
        span: value.span(),
    });
    PassedProviders::Listed(passed.collect())
}

/// Reads a `provider` block. Its name is `aws`, or `aws.west` if it has an alias.
fn read_provider_block(block: Node<'_>) -> Option<Definition> {
    let label = block.label()?;
    let alias = block.attribute("alias").and_then(Node::literal);
    let symbol = match &alias {
        Some(alias) => Symbol::new(SymbolKind::Provider, &[&*label.text, &*alias.text]),
        None => Symbol::new(SymbolKind::Provider, &[&*label.text]),
    };

    Some(Definition {
        symbol,
        name: block.document().without_quotes(alias.as_ref().unwrap_or(&label).span),
        header: block.header(),
        span: block.extent(),
        node: Some(block.id()),
        repetition: None,
        details: Details::Provider(ProviderBlock {
            version: block.attribute("version").map(read_version),
            is_passed: false,
            has_settings: block.items().iter().any(|item| !item.is("alias") && !item.is("version")),
        }),
    })
}

/// Reads an entry of `configuration_aliases`, such as `aws.west`.
fn read_configuration_alias(document: Document<'_>, entry: ValueRef<'_>) -> Option<Definition> {
    let span = document.without_quotes(entry.span());
    let source = &document.text()[span.range()];
    let mut tokens = lex(source);
    tokens.retain(|token| !is_trivia(token.kind));
    let [provider, _dot, alias] = tokens[..] else { return None };

    Some(Definition {
        symbol: Symbol::new(SymbolKind::Provider, &[provider.text(source), alias.text(source)]),
        name: alias.span.shifted(span.start),
        header: span,
        span,
        node: None,
        repetition: None,
        details: Details::Provider(ProviderBlock { is_passed: true, ..ProviderBlock::default() }),
    })
}
