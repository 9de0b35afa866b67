//! Completion in the value of an attribute: constants, references, keywords and functions.

use super::{Completion, Completions, TextFormat, fields};
use crate::languages::interface::editor::CursorArgument;
use crate::schema::bundle::literal;
use crate::schema::types::SchemaType;
use crate::schema::{Attribute, Item, Value};
use crate::semantic::types::FunctionSignature;
use crate::server::cursor_context::{CursorContext, GroupKind};
use crate::server::loops::LoopScopes;
use crate::server::signatures::innermost_call;
use crate::text::is_name_part;
use gen_lsp_types::CompletionItemKind;

/// Returns the completions in the value of `attribute`. `word_start` is the offset of the word before the cursor.
pub(super) fn complete(
    context: &CursorContext<'_>,
    attribute: &str,
    word_start: usize,
) -> Completions {
    if let Some(keys) = fields::index_keys(context) {
        return keys;
    }

    let declared = declaration(context, attribute);
    let constants = declared.as_ref().map_or_default(permitted_values);

    let innermost_group = context.groups.last().map(|group| group.kind);
    if matches!(innermost_group, Some(GroupKind::Quotes | GroupKind::Heredoc)) {
        let candidates = string_contents(context, attribute, constants);
        return Completions { start: word_start, candidates };
    }

    let expected_type = match context.editor.object_keys(&context.cursor, attribute) {
        Some(fields) => Some(SchemaType::Object(fields)),
        None => declared.and_then(|declared| Some(declared.rules?.of)),
    };
    if let Some(expected_type) = &expected_type
        && let Some(candidates) = fields::object_keys(context, expected_type)
    {
        return Completions { start: word_start, candidates };
    }

    complete_expression(context, attribute, word_start, constants)
}

/// Returns the declaration of an attribute in the body at the cursor.
fn declaration(context: &CursorContext<'_>, name: &str) -> Option<Attribute> {
    context.declared_items().into_iter().find_map(|item| match item {
        Item::Attribute(attribute) if attribute.name == name => Some(attribute),
        _ => None,
    })
}

/// Returns the code of the values that a schema allows, if there are few.
fn permitted_values(attribute: &Attribute) -> Vec<String> {
    if let Value::Enum(values) = &attribute.value {
        return values.iter().map(|value| format!("\"{value}\"")).collect();
    }

    let Some(rules) = &attribute.rules else { return Vec::new() };
    if let Some(permitted) = &rules.permitted {
        permitted.value.iter().map(literal).collect()
    } else if rules.of == SchemaType::Bool {
        vec!["true".to_owned(), "false".to_owned()]
    } else {
        Vec::new()
    }
}

/// Returns the strings that an attribute can have, without their quotes.
fn string_contents(
    context: &CursorContext<'_>,
    attribute: &str,
    mut values: Vec<String>,
) -> Vec<Completion> {
    values.extend(context.editor.values(&context.cursor, attribute).unwrap_or_default());

    values
        .iter()
        .filter_map(|value| value.strip_circumfix('"', '"'))
        .map(|content| Completion::plain(content, CompletionItemKind::EnumMember))
        .collect()
}

/// Returns the completions where an expression can start or go on.
fn complete_expression(
    context: &CursorContext<'_>,
    attribute: &str,
    word_start: usize,
    constants: Vec<String>,
) -> Completions {
    let CursorContext { document, editor, cursor, .. } = context;

    // A reference such as `var.na` is replaced as a whole.
    let before_reference =
        document.text[..word_start].trim_end_matches(|c| is_name_part(c) || c == '.');
    let start = before_reference.len();

    // provider::aws::arn
    if before_reference.ends_with("::") {
        let start = before_reference.trim_end_matches(|c| is_name_part(c) || c == ':').len();
        return Completions { start, candidates: plugin_functions(context) };
    }

    let mut candidates: Vec<_> = plain(constants, CompletionItemKind::EnumMember).collect();
    if let Some(values) = editor.values(cursor, attribute) {
        candidates.extend(plain(values, CompletionItemKind::Reference));
        return Completions { start, candidates };
    }

    let loops = LoopScopes::at(context.syntax, cursor.offset);
    if let Some(candidates) = fields::attributes_after_dot(context, &loops, word_start) {
        return Completions { start: word_start, candidates };
    }

    let is_first_name = start == word_start;
    if is_first_name {
        let iterators = context.iterators().into_iter().map(|name| name.text(document.text));
        let variables = loops.names_at(cursor.offset).chain(iterators);
        candidates.extend(plain(variables, CompletionItemKind::Variable));
    }

    let block_type = cursor.blocks.last().map_or("", |block| &block.block_type);
    let references = document.project.references_for(&document.path, block_type, attribute);
    candidates.extend(plain(references, CompletionItemKind::Reference));

    if is_first_name {
        add_keywords_and_functions(context, &mut candidates);
    }

    let argument = argument_at_cursor(context);
    candidates.retain(|candidate| editor.fits_position(&candidate.label, attribute, argument));
    let likely = editor.likely_references(cursor, attribute, argument);
    if !likely.is_empty() {
        candidates.sort_by_key(|candidate| !likely.contains(&candidate.label));
    }
    Completions { start, candidates }
}

/// Returns the place of the cursor in the innermost call.
fn argument_at_cursor<'a>(context: &CursorContext<'a>) -> Option<CursorArgument<'a>> {
    let call = innermost_call(context)?;
    let (text, tokens) = (context.syntax.text, context.syntax.tokens());

    let arguments = text.get(tokens[call.start].span.end as usize..context.cursor.offset)?;
    let first = arguments.split(',').next()?.trim();
    Some(CursorArgument { function: tokens[call.start - 1].text(text), index: call.commas, first })
}

/// Returns a completion for each name, which inserts only the name.
fn plain(
    names: impl IntoIterator<Item: Into<String>>,
    kind: CompletionItemKind,
) -> impl Iterator<Item = Completion> {
    names.into_iter().map(move |name| Completion::plain(name, kind))
}

/// Adds what can start an expression, if the language allows expressions at the cursor.
fn add_keywords_and_functions(context: &CursorContext<'_>, candidates: &mut Vec<Completion>) {
    let CursorContext { editor, cursor, .. } = context;
    let Some(functions) = editor.functions(cursor) else { return };

    let mut keywords = editor.roots(cursor);
    keywords.extend(["false", "null", "true"]);
    keywords.retain(|keyword| candidates.iter().all(|candidate| candidate.label != *keyword));
    candidates.extend(plain(keywords, CompletionItemKind::Keyword));

    let mut signatures: Vec<&FunctionSignature> = functions.signatures().collect();
    signatures.sort_by_key(|signature| signature.name);
    for signature in signatures {
        let completion = function_completion(context, signature.name, signature.label);
        candidates
            .push(Completion { docs: signature.description.map(str::to_owned), ..completion });
    }

    candidates.extend(plugin_functions(context));
}

/// Returns the functions that plugins define, such as `provider::aws::arn_parse`.
fn plugin_functions(context: &CursorContext<'_>) -> Vec<Completion> {
    let functions = context.editor.plugin_functions(&context.cursor);
    functions
        .iter()
        .map(|function| function_completion(context, &function.name, &function.label))
        .collect()
}

/// Returns the completion for a function. It only adds parentheses if none follow the cursor.
fn function_completion(context: &CursorContext<'_>, name: &str, signature: &str) -> Completion {
    let mut completion = Completion::plain(name, CompletionItemKind::Function);
    completion.detail = Some(signature.to_owned());

    let has_parentheses = context.document.text[context.cursor.offset..].starts_with('(');
    if !has_parentheses && TextFormat::of_client(context) == TextFormat::Snippet {
        completion.text.push_str("($0)");
        completion.format = TextFormat::Snippet;
    }
    completion
}
