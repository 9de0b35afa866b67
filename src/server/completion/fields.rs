//! Completion of the fields of objects and the keys of maps. In the examples, `|` is the cursor.

use super::{Completion, Completions};
use crate::schema::types::SchemaType;
use crate::semantic::types::Type;
use crate::server::cursor_context::{CursorContext, GroupKind, OpenGroup};
use crate::server::expected_type::type_of_current_element;
use crate::server::hover::abridged;
use crate::server::loops::LoopScopes;
use crate::server::syntax::DocumentSyntax;
use crate::syntax::escape::in_quotes;
use crate::syntax::token::TokenKind;
use crate::text::is_name_part;
use gen_lsp_types::CompletionItemKind;
use hcl_edit::Ident;
use std::collections::BTreeSet;

/// Returns the keys that the `expected_type` of an attribute allows in an object: `settings = { | }`.
pub(super) fn object_keys(
    context: &CursorContext<'_>,
    mut expected_type: &SchemaType,
) -> Option<Vec<Completion>> {
    let [_body, outer_groups @ .., object] = &context.groups[..] else { return None };
    if object.kind != GroupKind::Braces || object.current_key.is_some() {
        return None;
    }

    // Each argument of `merge` is a part of its result.
    let is_merge = |group: &&OpenGroup<'_>| {
        context.called_function(group.start).is_some_and(|function| function.name == "merge")
    };
    for group in outer_groups.iter().filter(|group| !is_merge(group)) {
        expected_type = type_of_current_element(group, expected_type)?;
    }
    let SchemaType::Object(fields) = expected_type else { return None };

    let mut missing_fields: Vec<_> =
        fields.iter().filter(|field| !object.finished_keys.contains(&&*field.name)).collect();
    missing_fields.sort_by_key(|field| field.optional);

    let completions = missing_fields.into_iter().map(|field| Completion {
        text: format!("{} = ", field.name),
        detail: Some(abridged(&field.of.to_string())),
        ..Completion::plain(&field.name, CompletionItemKind::Field)
    });
    Some(completions.collect())
}

/// Returns the attributes of the value before a dot: `var.settings.|`. The dot ends at `word_start`.
pub(super) fn attributes_after_dot(
    context: &CursorContext<'_>,
    loops: &LoopScopes<'_>,
    word_start: usize,
) -> Option<Vec<Completion>> {
    let syntax = context.syntax;
    let dot = syntax.tokens_before(word_start).len().checked_sub(1)?;
    if syntax.tokens()[dot].kind != TokenKind::Dot {
        return None;
    }

    // After a splat, the attributes are those of an element.
    let traversal = traversal_before(syntax, dot).replace("[*]", "[0]");
    let object = type_at_cursor(context, loops, &traversal)?;

    let completions =
        object.fields()?.iter().filter(|field| Ident::try_new(&*field.name).is_ok()).map(|field| {
            Completion {
                detail: Some(abridged(&field.value.to_string())),
                ..Completion::plain(&*field.name, CompletionItemKind::Field)
            }
        });
    Some(completions.collect())
}

/// Returns the keys of the value before a quoted index: `var.sizes["|`.
pub(super) fn index_keys(context: &CursorContext<'_>) -> Option<Completions> {
    let CursorContext { syntax, editor, cursor, .. } = context;
    let quote = context.open_quote()?;
    let bracket = quote.checked_sub(1)?;
    if syntax.tokens()[bracket].kind != TokenKind::OpenBracket {
        return None;
    }

    // Without a value before it, the bracket starts a tuple.
    let traversal = traversal_before(syntax, bracket);
    if traversal.is_empty() {
        return None;
    }

    let mut values = editor.values_of(cursor, traversal);
    values.extend(type_at_cursor(context, &LoopScopes::at(syntax, cursor.offset), traversal));

    let quoted_keys: BTreeSet<_> = values
        .iter()
        .filter(|value| value.mask().is_none())
        .filter_map(Type::fields)
        .flatten()
        .map(|field| in_quotes(&field.name))
        .collect();
    let candidates = quoted_keys
        .iter()
        .map(|key| Completion::plain(&key[1..key.len() - 1], CompletionItemKind::Field))
        .collect();

    Some(Completions { start: syntax.tokens()[quote].span.end as usize, candidates })
}

/// Returns the code of the traversal, such as `f(x).a[0]`, that ends right before the token with this index.
fn traversal_before<'t>(syntax: &DocumentSyntax<'t>, index: usize) -> &'t str {
    let end = syntax.tokens()[index].span.start;
    let mut start = end;
    let mut depth = 0;

    for token in syntax.tokens()[..index].iter().rev() {
        let can_be_in_traversal = matches!(
            token.kind,
            TokenKind::Identifier
                | TokenKind::Dot
                | TokenKind::Number
                | TokenKind::CloseBracket
                | TokenKind::CloseParen
        );
        let continues_traversal = can_be_in_traversal && token.span.end == start;
        if depth == 0 && !continues_traversal {
            break;
        }

        start = token.span.start;
        depth += token.kind.nesting();
    }

    &syntax.text[start as usize..end as usize]
}

/// Returns the type that an expression has at the cursor, where it can use the variables of loops.
fn type_at_cursor(
    context: &CursorContext<'_>,
    loops: &LoopScopes<'_>,
    expression: &str,
) -> Option<Type> {
    let CursorContext { editor, cursor, syntax, .. } = context;

    let is_loop_variable = |word: &str| loops.names_at(cursor.offset).any(|name| name == word);
    if !expression.split(|c| !is_name_part(c)).any(is_loop_variable) {
        return editor.type_of(cursor, expression);
    }

    // Wrap the expression in the loops that define its variables: `[for user in var.users : user]`.
    let mut wrapped = expression.to_owned();
    for for_loop in loops.around(cursor.offset).rev() {
        wrapped = format!("[{} : {wrapped}]", &syntax.text[for_loop.head.range()]);
    }

    // Each loop has added a list to the type.
    let mut result = editor.type_of(cursor, &wrapped)?;
    for _ in loops.around(cursor.offset) {
        let first_element = result.parts().next().cloned();
        result = first_element.unwrap_or_else(|| result.element());
    }
    Some(result)
}
