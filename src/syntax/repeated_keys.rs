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

/// Parses an expression with repeated keys. Returns `None` for any other.
pub(super) fn parse(source: &str) -> Option<Expression> {
    let repeated = repeated_keys(source);
    if repeated.is_empty() || repeated.len() > MAX_REPETITIONS {
        return None;
    }

    let words: HashSet<&str> = source.split(|c: char| !c.is_ascii_alphabetic()).collect();
    let mut originals = OriginalKeys::default();
    let mut renamed = source.to_owned();
    for (count, RepeatedKey { name, is_computed, again: span, .. }) in
        repeated.into_iter().enumerate()
    {
        let candidates = ('a'..='z').chain('A'..='Z');
        let stand_in = candidates
            .map(|letter| letter.to_string().repeat(span.len()))
            .find(|word| !words.contains(&**word) && !originals.0.contains_key(word))?;
        renamed.replace_range(span.range(), &stand_in);

        // The spaces give the parts of a computed key their spans in the source.
        let key = if is_computed {
            parse::expression(&format!("({}{name})", " ".repeat(span.range().start - 1)))?
        } else {
            name.into()
        };
        // Keys in different numbers of parentheses are different for hcl-edit.
        let key = (0..=count).fold(key, |key, _| Parenthesis::new(key).into());
        originals.0.insert(stand_in, key);
    }

    let mut expression = parse::expression(&renamed)?;
    originals.visit_expr_mut(&mut expression);
    Some(expression)
}

/// The keys that take the place of each stand-in.
#[derive(Default)]
struct OriginalKeys(HashMap<String, Expression>);

impl VisitMut for OriginalKeys {
    fn visit_object_mut(&mut self, object: &mut Object) {
        let entries: Vec<_> = object.iter().map(|(key, _)| key.clone()).collect();
        for key in entries {
            let Some(value) = object.remove(&key) else { continue };
            let original = key.as_ident().and_then(|name| self.0.remove(name.as_str()));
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
