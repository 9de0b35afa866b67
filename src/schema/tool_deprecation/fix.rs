//! The fix that replaces a deprecated attribute with its equivalent.
//!
//! The attributes that become keys of one object move together, since a tool may reject a mix of both forms:
//!
//! ```hcl
//! role_arn                     = "arn:…" # before
//! assume_role_duration_seconds = 900
//!
//! assume_role = {                        # after
//!   role_arn = "arn:…"
//!   duration = "900s"
//! }
//! ```

use super::{DeprecatedItem, EquivalentAttribute, ValueConversion};
use crate::diagnostic::edit::{Edit, Fix, are_disjoint};
use crate::diagnostic::refusal::{OrRefusal, Refusal, refuse_if};
use crate::semantic::types::constant_bool;
use crate::syntax::document::Node;
use crate::syntax::edit::{Comments, block_around};

impl DeprecatedItem<'_> {
    /// Returns the fix that writes the `replacement` of the item, or the reason why there is none.
    pub(crate) fn fix(self, replacement: &EquivalentAttribute) -> OrRefusal<Fix> {
        let name = &replacement.name;
        if self.siblings.find(name).is_some() {
            return Err(Refusal::ReplacementIsSet { name: name.clone() });
        }

        if replacement.key.is_some() {
            Ok(Fix::unsafe_edits(format!("move it into `{name}`"), self.move_into_object(name)?))
        } else {
            Ok(Fix::unsafe_edits(
                format!("replace it with `{name}`"),
                rename(self.node, replacement)?,
            ))
        }
    }

    /// Returns the edits that move all attributes that belong in `object`. It takes the place of the first attribute.
    fn move_into_object(self, object: &str) -> OrRefusal<Vec<Edit>> {
        refuse_if(self.node.is_json(), Refusal::UnusualLayout)?;

        let mut attributes = Vec::new();
        let mut entries = Vec::new();
        for item in self.body.deprecated_items(self.siblings) {
            if let Some(replacement) = &item.deprecation.replacement
                && let Some(key) = &replacement.key
                && replacement.name == object
            {
                self.require_companion(replacement)?;
                attributes.push(item.node);
                entries.push(format!("{key} = {}", new_value(item.node, replacement)?));
            }
        }
        let (first, others) = attributes.split_first().ok_or(Refusal::NoKnownEdit)?;

        let code = block_around(&format!("{object} ="), &entries.join("\n"));
        let removals =
            first.document().remove_all(others.iter().map(|it| it.extent()), Comments::Refuse);
        let (replacement, mut edits) =
            first.edit().replace(code).zip(removals).ok_or(Refusal::UnusualLayout)?;
        edits.insert(0, replacement);
        refuse_if(!are_disjoint(&edits), Refusal::UnusualLayout)?;
        Ok(edits)
    }

    /// Refuses if the attribute in `moves_with` is missing. Its value may come from outside of the file.
    fn require_companion(self, replacement: &EquivalentAttribute) -> OrRefusal<()> {
        match &replacement.moves_with {
            Some(name) if self.siblings.attribute(name).is_none() => {
                Err(Refusal::CompanionIsElsewhere { name: name.clone() })
            }
            _ => Ok(()),
        }
    }
}

/// Returns the edits that give an attribute its new name and value.
fn rename(attribute: Node<'_>, replacement: &EquivalentAttribute) -> OrRefusal<Vec<Edit>> {
    let value = new_value(attribute, replacement)?;

    let mut edits = vec![Edit::replace(attribute.name_span(), &replacement.name)];
    if replacement.conversion.is_some() {
        edits.push(Edit::replace(attribute.value_span(), value));
    }
    Ok(edits)
}

/// Returns the source of the value that the `replacement` of an attribute needs.
fn new_value(attribute: Node<'_>, replacement: &EquivalentAttribute) -> OrRefusal<String> {
    // A change to one of two duplicates would hide the error.
    let is_duplicate = attribute.edit().is_set_again();
    refuse_if(is_duplicate || attribute.value().is_none(), Refusal::NoKnownEdit)?;

    let source = attribute.text(attribute.value_span());
    let Some(conversion) = replacement.conversion else { return Ok(source.to_owned()) };

    // No bracket can follow the end of a heredoc, and a value of several lines may contain comments.
    refuse_if(source.contains('\n'), Refusal::UnusualLayout)?;

    match conversion {
        ValueConversion::List => {
            // These values leave the attribute unset, but a list that contains them does not.
            refuse_if(matches!(attribute.word(), "" | "null"), Refusal::NoKnownEdit)?;
            Ok(format!("[{source}]"))
        }
        ValueConversion::Negation => {
            let value = constant_bool(attribute).ok_or(Refusal::NoKnownEdit)?;
            Ok((!value).to_string())
        }
        ValueConversion::Seconds => {
            let seconds: u32 = attribute.word().parse().map_err(|_| Refusal::NoKnownEdit)?;
            Ok(format!("\"{seconds}s\""))
        }
    }
}
