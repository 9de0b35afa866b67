//! Trees of objects with a repeated key. HCL uses the last value, but hcl-edit rejects them.
//!
//! Each repetition is replaced with an unused name of the same length, which keeps all spans. In the
//! tree, that name then becomes the original key in parentheses: `{ a = 1, ("a") = 2 }`.

use super::duplicates::{RepeatedKey, repeated_keys};
use super::parse;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::{Expression, Object, ObjectKey, Parenthesis};
use hcl_edit::visit_mut::{VisitMut, visit_object_mut};

/// Maximum number of repetitions in a value.
const MAX_REPETITIONS: usize = 32;

/// Parses an expression with repeated keys. Returns `None` for any other expression.
pub(super) fn parse(source: &str) -> Option<Expression> {
    let repetitions = repeated_keys(source);
    if repetitions.is_empty() || repetitions.len() > MAX_REPETITIONS {
        return None;
    }

    let used_words: HashSet<&str> = source.split(|c: char| !c.is_ascii_alphabetic()).collect();
    let mut originals = OriginalKeys::default();
    let mut renamed = source.to_owned();
    for (index, repetition) in repetitions.into_iter().enumerate() {
        let placeholder = originals.new_placeholder(repetition.span.len(), &used_words)?;
        renamed.replace_range(repetition.span.range(), &placeholder);

        // Keys in different numbers of parentheses are different for hcl-edit.
        let mut key = key_expression(repetition)?;
        for _ in 0..=index {
            key = Parenthesis::new(key).into();
        }
        originals.by_placeholder.insert(placeholder, key);
    }

    let mut expression = parse::expression(&renamed)?;
    originals.visit_expr_mut(&mut expression);
    Some(expression)
}

fn key_expression(key: RepeatedKey) -> Option<Expression> {
    if !key.is_computed {
        return Some(key.name.into());
    }

    // The spaces give the parts of a computed key their spans in the source.
    let spaces = " ".repeat(key.span.range().start - 1);
    parse::expression(&format!("({spaces}{})", key.name))
}

/// The repeated keys, which replace their placeholders when a tree is visited.
#[derive(Default)]
struct OriginalKeys {
    by_placeholder: HashMap<String, Expression>,
}

impl OriginalKeys {
    /// Returns a name such as `aaa` with `length` letters, which is not in use yet.
    fn new_placeholder(&self, length: usize, used_words: &HashSet<&str>) -> Option<String> {
        let letters = ('a'..='z').chain('A'..='Z');
        letters.map(|letter| letter.to_string().repeat(length)).find(|name| {
            !used_words.contains(name.as_str()) && !self.by_placeholder.contains_key(name)
        })
    }
}

impl VisitMut for OriginalKeys {
    fn visit_object_mut(&mut self, object: &mut Object) {
        // All items are inserted again, so that they keep their order.
        let keys: Vec<_> = object.iter().map(|(key, _)| key.clone()).collect();
        for key in keys {
            let Some(value) = object.remove(&key) else { continue };
            let original =
                key.as_ident().and_then(|name| self.by_placeholder.remove(name.as_str()));
            object.insert(original.map_or(key, ObjectKey::Expression), value);
        }
        visit_object_mut(self, object);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use hcl_edit::Span;

    #[test]
    fn all_values_are_kept_in_order_with_their_spans() {
        let source = "[{ a = 1, b = { \"c\" = 2, \"c\" = 3 }, a = 4, a = 5 }]";
        let tree = parse(source).unwrap();
        let object = tree.as_array().unwrap().get(0).unwrap().as_object().unwrap();
        let values: Vec<_> =
            object.iter().map(|(_, value)| &source[value.expr().span().unwrap()]).collect();
        assert_eq!(values, ["1", "{ \"c\" = 2, \"c\" = 3 }", "4", "5"]);
        assert!(parse("{ a = 1, b = 2 }").is_none());
    }
}
