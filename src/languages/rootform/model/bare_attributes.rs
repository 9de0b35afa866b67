//! Decoding of attributes that lack the block around them, as in the examples of Rootform's reference.
//!
//! ```hcl
//! where = source.memory > 0.5
//! ```
//!
//! Such an attribute is unknown at the top level. Its value is still checked, since people paste an example to find out
//! whether it's valid.

use super::decoder::FileDecoder;
use super::fields::INVALID_VALUE;
use super::matching::UNKNOWN_MATCH_KIND;
use super::{ConditionKind, Field, File, Predicate};
use crate::languages::rootform::typing::{Assertion, SymbolKind, assertion};
use crate::schema::{self, Value};
use crate::syntax::document::Attribute;

impl<'t> FileDecoder<'_, 't> {
    /// Checks the value of a top-level `attribute`, and adds it to `file` if it's a condition.
    pub(super) fn add_bare_attribute(&mut self, attribute: &Attribute<'t>, file: &mut File<'t>) {
        let structure = self.structure;
        let top_level = structure.schema.body(structure.file);
        let Some(declared) = structure.attribute_for_value(top_level, &attribute.name.text) else {
            return;
        };

        match declared.value {
            Value::Predicate => {
                file.bare_conditions.push((ConditionKind::Where, self.decode_predicate(attribute)));
            }
            Value::Assertion => {
                let parsed = self.parse(attribute.value);
                let Assertion { size, fits, .. } = assertion(&parsed, &mut self.report());
                let field = Field::new(attribute, Predicate { parsed, size, fits });
                file.bare_conditions.push((ConditionKind::Assert, field));
            }
            _ => self.check_bare_string(declared, attribute),
        }
    }

    fn check_bare_string(&mut self, declared: &schema::Attribute, attribute: &Attribute<'t>) {
        let lint = if declared.name == "kind" { UNKNOWN_MATCH_KIND } else { INVALID_VALUE };
        let Some(field) = self.decode_string_attribute(declared, attribute, lint) else { return };

        match &*declared.name {
            "message" => self.check_message(&field.value),
            "description" => self.check_description_length(SymbolKind::Concept, &field.value),
            _ => {}
        }
    }
}
