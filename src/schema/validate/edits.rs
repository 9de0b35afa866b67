//! Edits for fixes of schema diagnostics: insertion of attributes and removal of blocks.

use super::Walk;
use super::attribute::show;
use crate::diagnostic::edit::{Edit, Fix};
use crate::eval::Value as Constant;
use crate::messages::missing_attribute;
use crate::schema::Attribute as Declared;
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document};
use crate::syntax::json::{self, Kind, Property, Value};
use crate::syntax::token::TokenKind;

impl<'t> Walk<'t, '_> {
    /// Returns a fix that inserts a required attribute, if only one value is permitted.
    pub(super) fn insertion(
        &self,
        declared: &Declared,
        body: BodyRef<'t>,
        depth: usize,
    ) -> Option<Fix> {
        let rules = declared.rules.as_ref()?;
        let [only] = &rules.permitted.as_ref()?.value[..] else { return None };
        let value = literal(only).filter(|_| !rules.sensitive)?;
        let name = &declared.name;

        match self.document {
            Document::Native { .. } => {
                let attribute = format!("{name} = {value}");
                let edit = self.native_insertion(&attribute, body, depth)?;
                Some(missing_attribute::addition(&attribute, edit))
            }
            Document::Json { .. } => {
                let property = format!("\"{name}\": {}", json_literal(only)?);
                Some(missing_attribute::addition(&property, json_insertion(&property, body)?))
            }
        }
    }

    /// Returns the edit that adds `attribute` as the last line of a native body.
    fn native_insertion(&self, attribute: &str, body: BodyRef<'t>, depth: usize) -> Option<Edit> {
        let Document::Native { text, tokens, outline } = self.document else { return None };
        let BodyRef::Native(block) = body else { return None };
        let end = line_break(text);
        let Some(index) = block else {
            let gap = if text.is_empty() || text.ends_with('\n') { "" } else { end };
            return Some(Edit::insert(text.len(), format!("{gap}{attribute}{end}")));
        };

        let item = outline.item(index);
        let brace = tokens[item.brace?].span.end as usize;
        let close = tokens.get(item.end.checked_sub(1)?)?.span.start as usize;
        let inside = text.get(brace..close)?;

        let line = format!("{}{attribute}{end}", "  ".repeat(depth));
        match inside.rfind('\n') {
            // The closing brace is on its own line.
            Some(at) if inside[at..].trim().is_empty() => Some(Edit::insert(brace + at + 1, line)),
            _ if inside.trim().is_empty() => {
                let outer = "  ".repeat(depth.saturating_sub(1));
                Some(Edit::replace(Span::new(brace, close), format!("{end}{line}{outer}")))
            }
            _ => None,
        }
    }
}

/// Returns the edit that adds `property` at the end of a JSON body.
fn json_insertion(property: &str, body: BodyRef<'_>) -> Option<Edit> {
    let BodyRef::Json(object) = body else { return None };
    Some(match object.as_object()?.last() {
        Some(last) => Edit::insert(last.span().end as usize, format!(", {property}")),
        None => Edit::replace(object.span, format!("{{ {property} }}")),
    })
}

/// Formats a value as an HCL literal. Returns `None` for `null`, infinite numbers and strings that
/// need escapes.
fn literal(value: &Constant) -> Option<String> {
    match value {
        Constant::Number(number) if number.is_infinite() => None,
        Constant::Bool(_) | Constant::Number(_) => Some(show(value)),
        Constant::String(text) => {
            let plain = |c: char| !c.is_control() && !matches!(c, '"' | '\\' | '$' | '%');
            text.chars().all(plain).then(|| format!("\"{text}\""))
        }
        Constant::Tuple(items) | Constant::List(_, items) => {
            let items: Option<Vec<String>> = items.iter().map(literal).collect();
            Some(format!("[{}]", items?.join(", ")))
        }
        Constant::Object(items) | Constant::Map(_, items) => {
            let item = |(name, item): (&String, &Constant)| {
                Some(format!("{} = {}", literal(&Constant::String(name.clone()))?, literal(item)?))
            };
            let items: Option<Vec<String>> = items.iter().map(item).collect();
            Some(format!("{{ {} }}", items?.join(", ")))
        }
        Constant::Null(_) => None,
    }
}

fn json_literal(value: &Constant) -> Option<serde_json::Value> {
    match value {
        Constant::Bool(value) => Some(serde_json::Value::Bool(*value)),
        Constant::String(text) => Some(serde_json::Value::String(text.clone())),
        Constant::Number(number) => serde_json::from_str(&number.text()?).ok(),
        Constant::Tuple(items) | Constant::List(_, items) => {
            items.iter().map(json_literal).collect::<Option<_>>().map(serde_json::Value::Array)
        }
        Constant::Object(items) | Constant::Map(_, items) => {
            let item =
                |(name, item): (&String, &Constant)| Some((name.clone(), json_literal(item)?));
            items.iter().map(item).collect::<Option<_>>().map(serde_json::Value::Object)
        }
        Constant::Null(_) => None,
    }
}

/// Checks whether two blocks have the same tokens and the second one has no comments.
pub(super) fn same_tokens(document: Document<'_>, first: usize, second: usize) -> bool {
    let Document::Native { text, tokens, outline } = document else { return false };
    let words = |index: usize| {
        let tokens = tokens[outline.item(index).tokens()].iter();
        tokens.filter(|t| t.kind != TokenKind::Newline).map(|t| (t.kind, t.text(text)))
    };
    let comment = |index: usize| {
        tokens[outline.item(index).tokens()].iter().any(|token| token.kind.is_comment())
    };
    !comment(second) && words(first).eq(words(second))
}

/// Checks whether two JSON values in `text` are the same except for whitespace.
pub(super) fn same_json(text: &str, first: &Value, second: &Value) -> bool {
    let mut pending = vec![(first, second)];
    while let Some((one, two)) = pending.pop() {
        let same = match (&one.kind, &two.kind) {
            (Kind::Object(one), Kind::Object(two)) => {
                pending.extend(one.iter().zip(two).map(|(one, two)| (&one.value, &two.value)));
                let name = |property: &Property| property.name.raw(text);
                one.iter().map(name).eq(two.iter().map(name))
            }
            (Kind::Array(one), Kind::Array(two)) => {
                pending.extend(one.iter().zip(two));
                one.len() == two.len()
            }
            _ => one.spelling(text) == two.spelling(text),
        };
        if !same {
            return false;
        }
    }
    true
}

/// Returns the edit that removes a block. Native blocks are removed with their lines and only if
/// they do not share them with other code. In JSON, enclosing objects that only contain this block
/// are removed too.
pub(super) fn removal(document: Document<'_>, block: &Block<'_>) -> Option<Edit> {
    let text = match document {
        Document::Native { text, .. } => text,
        Document::Json { text, value } => {
            return Some(json::removal(text, whole_json(value, block)?));
        }
    };

    let start = block.span.start as usize;
    let end = block.span.end as usize;
    let line = text[..start].rfind('\n').map_or(0, |at| at + 1);
    let rest = text[end..].find('\n').map_or(text.len(), |at| end + at + 1);
    if !text[line..start].trim().is_empty() || !text[end..rest].trim().is_empty() {
        return None;
    }

    // Keep only one of the blank lines around the block.
    let before = text[..line].strip_suffix('\n').filter(|text| text.ends_with('\n'));
    let line = before.map_or(line, str::len);
    Some(Edit::delete(Span::new(line, rest)))
}

/// Returns the span of the largest part of a JSON document that contains only `block`: its property
/// or array element, or an enclosing one.
fn whole_json(root: &Value, block: &Block<'_>) -> Option<Span> {
    let holds = |span: Span| span.covers(block.span);
    let mut value = root;
    // Outermost part that contains only this block, within the property of its type.
    let mut alone: Option<Span> = None;
    let mut in_type = false;
    while value.span != block.span {
        let (part, next, many) = if let Some(properties) = value.as_object() {
            let property = properties.iter().find(|property| holds(property.span()))?;
            let of_type = property.name.span == block.block_type.span;
            // The enclosing body can contain other items.
            let many = properties.len() > 1 || of_type;
            in_type |= of_type;
            if of_type {
                alone = None;
            }
            (property.span(), &property.value, many)
        } else {
            let elements = value.as_array()?;
            let element = elements.iter().find(|element| holds(element.span))?;
            (element.span, element, elements.len() > 1)
        };

        if in_type && (many || alone.is_none()) {
            alone = Some(part);
        }
        if part == block.span {
            break;
        }
        value = next;
    }
    alone
}
