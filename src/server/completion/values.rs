//! Completion in values: constants, keys and attributes of objects, references, and functions.

use super::{Choice, is_word};
use crate::analysis::editor::Header;
use crate::schema::bundle::literal;
use crate::schema::types::Type;
use crate::schema::{Attribute, Item, Value};
use crate::server::hover::abridged;
use crate::server::loops::Loops;
use crate::server::place::Place;
use crate::sort;
use crate::syntax::escape::in_quotes;
use crate::syntax::token::{Token, TokenKind as T};
use crate::types::{self, Signature};
use gen_lsp_types::CompletionItemKind as Kind;
use std::collections::BTreeSet;

/// Returns the offset from which the text is replaced, and what can replace it in the value of
/// `attribute`. `word` is the offset of the word before the cursor.
pub(super) fn choices(
    place: &Place<'_>,
    attribute: &str,
    word: usize,
    has_snippets: bool,
) -> (usize, Vec<Choice>) {
    let Place { opened, editor, cursor, .. } = place;
    let declared = place.declared().into_iter().find_map(|item| match item {
        Item::Attribute(declared) if declared.name == attribute => Some(declared),
        _ => None,
    });
    let constants = declared.iter().flat_map(constants);

    if let Some(choices) = index_keys(place) {
        return choices;
    }

    let opening = place.levels.last().map(|level| level.kind);
    if matches!(opening, Some(T::OpenQuote | T::OpenHeredoc)) {
        let inner = |value: String| {
            Some(Choice::plain(value.strip_prefix('"')?.strip_suffix('"')?, Kind::EnumMember))
        };
        let values = constants.chain(editor.values(cursor, attribute).unwrap_or_default());
        return (word, values.filter_map(inner).collect());
    }

    if let Some(keys) = declared.as_ref().and_then(|declared| keys(place, declared)) {
        return (word, keys);
    }

    // References are replaced as a whole.
    let start = opened.text[..word].trim_end_matches(|c| is_word(c) || c == '.').len();
    // A function only gets parentheses if none follow.
    let adds_parentheses = has_snippets && !opened.text[cursor.offset..].starts_with('(');
    if opened.text[..start].ends_with("::") {
        let start = opened.text[..start].trim_end_matches(|c| is_word(c) || c == ':').len();
        return (start, plugin_functions(place, adds_parentheses));
    }

    let mut choices: Vec<Choice> =
        constants.map(|value| Choice::plain(value, Kind::EnumMember)).collect();
    let reference = |name| Choice::plain(name, Kind::Reference);
    if let Some(values) = editor.values(cursor, attribute) {
        choices.extend(values.into_iter().map(reference));
        return (start, choices);
    }

    let loops = Loops::at(place.syntax, cursor.offset);
    if let Some(fields) = fields(place, &loops, word) {
        return (word, fields);
    }

    let is_first_name = start == word;
    if is_first_name {
        let variables = loops.names(cursor.offset).chain(iterators(place));
        choices.extend(variables.map(|name| Choice::plain(name, Kind::Variable)));
    }

    let block = cursor.blocks.last().map_or("", |block| &block.block_type);
    let references = opened.project.references_for(&opened.path, block, attribute);
    choices.extend(references.into_iter().map(reference));

    if is_first_name {
        add_keywords_and_functions(place, adds_parentheses, &mut choices);
    }
    (start, choices)
}

/// Adds what can start an expression, if the language allows expressions at the cursor.
fn add_keywords_and_functions(
    place: &Place<'_>,
    adds_parentheses: bool,
    choices: &mut Vec<Choice>,
) {
    let Place { editor, cursor, .. } = place;
    let Some(functions) = editor.functions(cursor) else { return };

    let mut keywords = editor.roots(cursor);
    keywords.extend(["false", "null", "true"]);
    keywords.retain(|keyword| choices.iter().all(|choice| choice.label != *keyword));
    choices.extend(keywords.into_iter().map(|keyword| Choice::plain(keyword, Kind::Keyword)));

    let mut signatures: Vec<&Signature> = functions.all().collect();
    sort::by_key(&mut signatures, |signature| signature.name);
    for signature in signatures {
        choices.push(function(signature.name, signature.label, adds_parentheses));
    }
    choices.extend(plugin_functions(place, adds_parentheses));
}

/// Returns the functions that plugins define, such as `provider::aws::arn_parse`.
fn plugin_functions(place: &Place<'_>, adds_parentheses: bool) -> Vec<Choice> {
    let functions = place.editor.plugin_functions(&place.cursor);
    functions.iter().map(|found| function(&found.name, &found.label, adds_parentheses)).collect()
}

/// Returns the iterators of the `dynamic` blocks whose `content` is around the cursor.
fn iterators<'a>(place: &'a Place<'_>) -> Vec<&'a str> {
    let Place { syntax, cursor, .. } = place;
    let indexes = syntax.blocks_around(cursor.offset);
    let iterator = |(index, pair): (usize, &'a [Header])| {
        if pair[0].block_type != "dynamic" || pair[1].block_type != "content" {
            return None;
        }
        let named = syntax.value(Some(index), "iterator").and_then(<[_]>::first);
        named
            .map(|name| name.text(syntax.text))
            .or_else(|| pair[0].labels.first().map(String::as_str))
    };
    indexes.into_iter().zip(cursor.blocks.windows(2)).filter_map(iterator).collect()
}

/// Returns the values that a schema allows, if there are few.
fn constants(declared: &Attribute) -> Vec<String> {
    match (&declared.value, declared.rules.as_ref().map(|rules| (&rules.permitted, &rules.of))) {
        (Value::Enum(values), _) => values.iter().map(|value| format!("\"{value}\"")).collect(),
        (_, Some((Some(permitted), _))) => permitted.value.iter().map(literal).collect(),
        (_, Some((_, Type::Bool))) => vec!["true".to_owned(), "false".to_owned()],
        _ => Vec::new(),
    }
}

/// Returns the keys that the type of an attribute allows, if one is being written.
fn keys(place: &Place<'_>, declared: &Attribute) -> Option<Vec<Choice>> {
    let (object, outer) = place.levels[1..]
        .split_last()
        .filter(|(level, _)| level.kind == T::OpenBrace && level.key.is_none())?;

    let mut of = &declared.rules.as_ref()?.of;
    for level in outer {
        of = match (level.kind, of) {
            (T::OpenBracket, Type::List(of) | Type::Set(of)) | (T::OpenBrace, Type::Map(of)) => of,
            (T::OpenBracket, Type::Tuple(items)) => items.get(level.commas)?,
            (T::OpenBrace, Type::Object(fields)) => {
                &fields.iter().find(|field| level.key == Some(&field.name))?.of
            }
            _ => return None,
        };
    }
    let Type::Object(fields) = of else { return None };

    let mut fields: Vec<_> =
        fields.iter().filter(|field| !object.earlier.contains(&&*field.name)).collect();
    sort::by_key(&mut fields, |field| field.optional);
    let choices = fields.into_iter().map(|field| Choice {
        text: format!("{} = ", field.name),
        detail: Some(abridged(&field.of.to_string())),
        ..Choice::plain(&field.name, Kind::Field)
    });
    Some(choices.collect())
}

/// Returns the attributes of the value before the dot that ends at `word`.
fn fields(place: &Place<'_>, loops: &Loops<'_>, word: usize) -> Option<Vec<Choice>> {
    let (dot, before) =
        place.syntax.before(word).split_last().filter(|(token, _)| token.kind == T::Dot)?;
    let start = traversal_start(before, dot.span.start);
    // After a splat, attributes are those of an element.
    let source = place.syntax.text[start as usize..dot.span.start as usize].replace("[*]", "[0]");
    let of = type_of(place, loops, source)?;

    let fields = of.fields()?.iter().filter(|field| hcl_edit::Ident::try_new(&*field.name).is_ok());
    let choices = fields.map(|field| Choice {
        detail: Some(abridged(&field.of.to_string())),
        ..Choice::plain(&*field.name, Kind::Field)
    });
    Some(choices.collect())
}

/// Returns the keys of the value before `["`, with the offset of the key that is being written.
fn index_keys(place: &Place<'_>) -> Option<(usize, Vec<Choice>)> {
    let Place { syntax, editor, cursor, .. } = place;
    let quote = place.levels.last().filter(|level| level.kind == T::OpenQuote)?.start;
    let (bracket, before) =
        syntax.tokens()[..quote].split_last().filter(|(token, _)| token.kind == T::OpenBracket)?;
    let source = &syntax.text
        [traversal_start(before, bracket.span.start) as usize..bracket.span.start as usize];
    if source.is_empty() {
        return None;
    }

    let mut values = editor.values_of(cursor, source);
    values.extend(type_of(place, &Loops::at(syntax, cursor.offset), source.to_owned()));
    let visible = values.iter().filter(|value| value.mask().is_none());
    let fields = visible.filter_map(types::Type::fields).flatten();
    let keys: BTreeSet<_> = fields.map(|field| in_quotes(&field.name)).collect();

    let choices =
        keys.iter().map(|quoted| Choice::plain(&quoted[1..quoted.len() - 1], Kind::Field));
    Some((syntax.tokens()[quote].span.end as usize, choices.collect()))
}

/// Returns the offset of the traversal, such as `f(x).a[0]`, with which `tokens` end at `end`.
fn traversal_start(tokens: &[Token], end: u32) -> u32 {
    let mut start = end;
    let mut depth = 0;
    for token in tokens.iter().rev() {
        let is_part = matches!(
            token.kind,
            T::Identifier | T::Dot | T::Number | T::CloseBracket | T::CloseParen
        );
        if depth == 0 && !(is_part && token.span.end == start) {
            break;
        }
        (start, depth) = (token.span.start, depth + token.kind.nesting());
    }
    start
}

/// Returns the type that the expression `source` has at the cursor, where it can use the variables of loops.
fn type_of(place: &Place<'_>, loops: &Loops<'_>, mut source: String) -> Option<types::Type> {
    let Place { editor, cursor, syntax, .. } = place;
    let mut words = source.split(|c| !is_word(c));
    if !words.any(|word| loops.names(cursor.offset).any(|name| name == word)) {
        return editor.type_of(cursor, &source);
    }

    // The expression is wrapped in the loops that define its variables. Each adds a list to its type.
    for outer in loops.around(cursor.offset).rev() {
        source = format!("[{} : {source}]", &syntax.text[outer.head.range()]);
    }
    let first = |list: types::Type| list.parts().next().cloned().unwrap_or_else(|| list.element());
    Some(loops.around(cursor.offset).fold(editor.type_of(cursor, &source)?, |list, _| first(list)))
}

fn function(name: &str, label: &str, is_snippet: bool) -> Choice {
    Choice {
        text: [name, if is_snippet { "($0)" } else { "" }].concat(),
        is_snippet,
        detail: Some(label.to_owned()),
        ..Choice::plain(name, Kind::Function)
    }
}
