//! Reads the details of single blocks and attributes, such as the `source` of a `module` block.

use crate::languages::terraform::model::call_details::PassedProvider;
use crate::languages::terraform::model::generated_files::UNKNOWN_NAME;
use crate::languages::terraform::model::{
    CallDetails, DefinitionDetails, ModuleSource, PassedProviders, Place, ProviderBlock,
    Repetition, ResourceDetails, Symbol, SymbolKind, Variable, VariableArgument, VersionText,
    WrittenDefinition,
};
use crate::semantic::types::{Type, convert, infer_constant};
use crate::span::{Name, Span};
use crate::syntax::comments::without_comments;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::literal::trimmed;
use crate::syntax::token::TokenKind;

/// Names in a `module` block that do not set a variable, other than `source`, `version` and `providers`.
const META_ARGUMENTS: [&str; 6] =
    ["count", "depends_on", "for_each", "ignore_nested_deprecations", "lifecycle", "locals"];

/// Reads a `variable` block.
pub(super) fn read_variable(block: Node<'_>) -> Variable {
    // A syntax error may hide any setting, so none is treated as missing.
    if block.is_broken() {
        return Variable {
            has_type: true,
            collection: None,
            has_default: true,
            has_description: true,
        };
    }

    let mut variable = Variable::default();
    for item in block.items().iter() {
        match &*item.name() {
            "type" if item.value().is_some() => {
                variable.has_type = true;
                variable.collection = collection_keyword(item);
            }
            "default" => variable.has_default = true,
            "description" => variable.has_description = is_non_empty_text(item),
            _ => {}
        }
    }
    variable
}

/// Returns the keyword that a `type` starts with, if the type is a collection: `list` for `list(string)`, and
/// for the JSON string `"${list(string)}"`.
fn collection_keyword(attribute: Node<'_>) -> Option<&'static str> {
    let source = attribute.word().trim_start_matches(['$', '{', ' ']);
    let first_word = source.split(|c: char| !c.is_ascii_alphanumeric()).next()?;
    ["list", "set", "map"].into_iter().find(|keyword| *keyword == first_word)
}

/// Reads an attribute of a `locals` block.
pub(super) fn read_local(item: Node<'_>) -> WrittenDefinition {
    WrittenDefinition {
        symbol: Symbol::new(SymbolKind::Local, &[&item.name()]),
        name: item.name_span(),
        header: item.name_span(),
        span: item.extent(),
        node: Some(item.id()),
        repetition: None,
        details: DefinitionDetails::Local,
    }
}

/// Reads a `resource`, `data` or `ephemeral` block. `check_block` is the `check` block around it, if any.
pub(super) fn read_resource(block: Node<'_>, check_block: Option<Span>) -> ResourceDetails {
    let is_condition = |item: Node<'_>| item.is("precondition") || item.is("postcondition");

    let mut resource = ResourceDetails { provider: None, has_conditions: false, check_block };
    for item in block.items().iter() {
        if item.is("provider") && !item.is_block() {
            // The `aws` in `aws.west` or `aws.regions[each.key]`.
            resource.provider = Some(item.first_name().into());
        } else if item.is("lifecycle") {
            resource.has_conditions |= item.items().iter().any(is_condition);
        }
    }
    resource
}

/// Reads a `module` block.
pub(super) fn read_module_call(block: Node<'_>) -> CallDetails {
    let mut call = CallDetails { is_broken: block.is_broken(), ..CallDetails::default() };
    for item in block.items().iter() {
        match &*item.name() {
            "source" => call.source = read_literal_source(item),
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

/// Reads the `source` of a `module` block, unless it is computed.
fn read_literal_source(attribute: Node<'_>) -> Option<ModuleSource> {
    let source = attribute.literal()?;

    // In JSON, a template is a string too.
    if source.text.contains("${") {
        return None;
    }
    Some(ModuleSource::new(read_name(attribute, &source)))
}

/// Reads the `providers` of a `module` block, as in `providers = { aws.source = aws.west }`.
fn read_providers_argument(attribute: Node<'_>) -> PassedProviders {
    // There are also no entries for an object that the parser does not support.
    let entries = attribute.entries().unwrap_or_default();
    if entries.is_empty() {
        return PassedProviders::Unknown;
    }

    // The names come from the source text, which can have spaces (`aws . west`), comments and quotes.
    let normalize = |source: &str| without_comments(source).replace([' ', '\t', '"'], "");
    let providers = entries.into_iter().map(|(key, value)| PassedProvider {
        child_configuration: normalize(&key.text),
        caller_configuration: normalize(attribute.text(value.span())),
        span: value.span(),
    });
    PassedProviders::Listed(providers.collect())
}

/// Reads a `provider` block. Its name is `aws`, or `aws.west` if it has an alias.
pub(super) fn read_provider_block(block: Node<'_>) -> Option<WrittenDefinition> {
    let label = block.label()?;
    let alias = block.attribute("alias").and_then(|alias| {
        // In generated code, the unknown part can include the quotes.
        let unknown_alias = || Name { text: UNKNOWN_NAME.into(), span: alias.value_span() };
        alias.literal().or_else(|| alias.has_name_in_code(UNKNOWN_NAME).then(unknown_alias))
    });

    // The syntax error may hide an alias.
    if alias.is_none() && block.is_broken() {
        return None;
    }

    let symbol = match &alias {
        Some(alias) => Symbol::new(SymbolKind::Provider, &[&*label.text, &*alias.text]),
        None => Symbol::new(SymbolKind::Provider, &[&*label.text]),
    };

    Some(WrittenDefinition {
        symbol,
        name: block.document().without_quotes(alias.as_ref().unwrap_or(&label).span),
        header: block.header(),
        span: block.extent(),
        node: Some(block.id()),
        repetition: None,
        details: DefinitionDetails::Provider(ProviderBlock {
            version: block.attribute("version").map(read_version),
            is_passed_by_caller: false,
            has_settings: block.items().iter().any(|item| !item.is("alias") && !item.is("version")),
        }),
    })
}

/// Reads an attribute that sets a variable, in a `module` block or a variable file.
pub(super) fn read_argument(item: Node<'_>) -> VariableArgument {
    VariableArgument { name: read_name(item, &item.key()) }
}

/// Reads a version constraint, such as the value of `required_version`.
pub(super) fn read_version(attribute: Node<'_>) -> VersionText {
    // `infer_constant` returns a JSON string such as `"${var.version}"` as text, but it is not a constraint.
    let text = constant_text(&infer_constant(attribute).value).filter(|text| !text.contains("${"));
    VersionText { text, span: attribute.document().without_quotes(attribute.value_span()) }
}

/// Returns `count` or `for_each`, whichever a block sets first.
pub(super) fn read_repetition(block: Node<'_>) -> Option<Repetition> {
    for item in block.items().iter() {
        for repetition in [Repetition::Count, Repetition::ForEach] {
            if item.is(repetition.argument()) {
                return Some(repetition);
            }
        }
    }
    None
}

/// Checks whether the value of a `description` is neither `""` nor a heredoc without lines.
pub(super) fn is_non_empty_text(attribute: Node<'_>) -> bool {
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

/// Copies a name that is written in `item`, with its span inside the quotes.
pub(super) fn read_name(item: Node<'_>, name: &Name<'_>) -> Place {
    Place { name: name.text.as_ref().into(), span: item.document().without_quotes(name.span) }
}

/// Converts a constant to a string, such as `1` to `"1"`.
pub(super) fn constant_text(value: &Type) -> Option<Box<str>> {
    Some(convert(value, &Type::STRING).ok()?.as_str()?.into())
}
