//! The type that the code around a position asks for.

use super::cursor_context::{CursorContext, GroupKind, OpenGroup};
use crate::schema::Item;
use crate::schema::types::SchemaType;
use crate::syntax::literal::is_trivia;
use crate::syntax::parse::expression;
use crate::syntax::token::{Token, TokenKind};

/// Returns the type that the `var.NAME` before the cursor needs, if its use shows one.
pub(super) fn type_of_variable(context: &CursorContext<'_>) -> Option<SchemaType> {
    use TokenKind::{
        AndAnd, Bang, BangEqual, Dot, Ellipsis, EqualEqual, Greater, GreaterEqual, Less, LessEqual,
        Minus, OpenBracket, OrOr, Percent, Plus, Question, Slash, Star,
    };

    let syntax = context.syntax;
    let earlier_tokens = syntax.tokens_before(context.cursor.offset);
    let [before @ .., root, _dot, _name] = earlier_tokens else { return None };
    let (previous, next) =
        (last_code(before)?, first_code(&syntax.tokens()[earlier_tokens.len()..])?);

    // In `var.disk.size`, the code around it only shows the type of a part.
    if root.text(syntax.text) != "var" || matches!(next.kind, Dot | OpenBracket | Ellipsis) {
        return None;
    }

    // The operators are in the order of their precedence.
    let is_beside =
        |kinds: &[TokenKind]| kinds.contains(&previous.kind) || kinds.contains(&next.kind);
    if previous.kind == Bang {
        Some(SchemaType::Bool)
    } else if is_beside(&[
        Star,
        Slash,
        Percent,
        Plus,
        Minus,
        Less,
        LessEqual,
        Greater,
        GreaterEqual,
    ]) {
        Some(SchemaType::Number)
    } else if is_beside(&[EqualEqual, BangEqual]) {
        None
    } else if is_beside(&[AndAnd, OrOr])
        || next.kind == Question
        || previous.text(syntax.text) == "if"
    {
        Some(SchemaType::Bool)
    } else {
        match type_in_groups(context, &context.groups)? {
            SchemaType::Any => None,
            // A list is converted to a set here, and another use may need an index.
            SchemaType::Set(element) => Some(SchemaType::List(element)),
            expected => Some(expected),
        }
    }
}

/// Returns the type of a whole value in the innermost of the `groups`.
fn type_in_groups(context: &CursorContext<'_>, groups: &[OpenGroup<'_>]) -> Option<SchemaType> {
    let (group, outer_groups) = groups.split_last()?;
    if outer_groups.is_empty() {
        return type_of_attribute(context);
    }

    let (before, from_group) = context.syntax.tokens().split_at(group.start);
    let previous = last_code(before)?.kind;
    match group.kind {
        GroupKind::TemplateSequence => {
            // `"${var.zones}"` has the type of its value.
            let mut from_end =
                from_group.iter().skip_while(|token| token.kind != TokenKind::CloseSequence);
            if previous == TokenKind::OpenQuote && from_end.nth(1)?.kind == TokenKind::CloseQuote {
                type_in_groups(context, outer_groups.split_last()?.1)
            } else {
                Some(SchemaType::String)
            }
        }
        GroupKind::Parentheses => {
            let parameter = context.called_function(group.start)?.parameter(group.commas)?;
            SchemaType::read(&expression(&parameter.value_type.to_string())?).ok()
        }
        // An index can be a number or a key.
        GroupKind::Brackets if previous == TokenKind::Identifier || previous.closes() => None,
        _ => type_of_current_element(group, &type_in_groups(context, outer_groups)?).cloned(),
    }
}

fn type_of_attribute(context: &CursorContext<'_>) -> Option<SchemaType> {
    let name = context.attribute()?;
    let declared = context.declared_items().into_iter().find_map(|item| match item {
        Item::Attribute(attribute) if attribute.name == name => Some(attribute.rules?.of),
        _ => None,
    })?;

    // The grammar leaves the type of `count` to the checks of repetitions.
    Some(if name == "count" && declared == SchemaType::Any { SchemaType::Number } else { declared })
}

/// Returns the type of the element that is being written in a tuple or an object of the type `collection`.
pub(super) fn type_of_current_element<'t>(
    group: &OpenGroup<'_>,
    collection: &'t SchemaType,
) -> Option<&'t SchemaType> {
    match (group.kind, collection) {
        (GroupKind::Brackets, SchemaType::List(element) | SchemaType::Set(element))
        | (GroupKind::Braces, SchemaType::Map(element)) => Some(element),
        (GroupKind::Brackets, SchemaType::Tuple(elements)) => elements.get(group.commas),
        (GroupKind::Braces, SchemaType::Object(fields)) => {
            let field = fields.iter().find(|field| group.current_key == Some(&field.name))?;
            Some(&field.of)
        }
        _ => None,
    }
}

fn first_code(tokens: &[Token]) -> Option<&Token> {
    tokens.iter().find(|token| !is_trivia(token.kind))
}

fn last_code(tokens: &[Token]) -> Option<&Token> {
    tokens.iter().rfind(|token| !is_trivia(token.kind))
}
