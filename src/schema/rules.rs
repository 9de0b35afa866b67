//! Rules of schema documents for attributes, blocks and bodies, in addition to names and counts.
//! The Rootform grammar only uses their descriptions. They are checked by [`super::validate`].

use super::types::SchemaType;
use super::{BodyId, Name};
use crate::messages::out_of_bounds::BrokenLimit;
use crate::semantic::eval::{Number, Value};
use crate::span::Span;
use hcl_edit::expr::Expression;
use regex::Regex;
use std::fmt;

/// Location in one of the documents that a schema was loaded from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Origin {
    /// Index of the document in [`super::Schema::files`].
    pub(crate) file: usize,
    /// Span in the document.
    pub(crate) span: Span,
}

/// Value from a schema document, with its location. Values of languages defined in source code have
/// no location.
#[derive(Clone, Debug)]
pub(crate) struct Located<T> {
    /// The value.
    pub(crate) value: T,
    /// Location of the value.
    pub(crate) origin: Option<Origin>,
}

impl<T> Located<T> {
    /// Returns the span of the value, which is empty if it has no location.
    pub(super) fn span(&self) -> Span {
        self.origin.map_or_default(|origin| origin.span)
    }
}

/// Rules for an attribute.
#[derive(Clone, Debug, Default)]
pub(crate) struct AttributeRules {
    /// Location of the declaration.
    pub(crate) origin: Option<Origin>,
    /// Type of the value.
    pub(crate) of: SchemaType,
    /// Location of the type.
    pub(crate) type_origin: Option<Origin>,
    /// Default value, as written in the schema.
    pub(crate) default: Option<String>,
    /// Description of the attribute.
    pub(crate) description: Option<String>,
    /// Whether the value must never be shown.
    pub(crate) sensitive: bool,
    /// Whether the value must be constant, as in schema documents.
    pub(crate) constant: bool,
    /// Whether it's a key of schema documents that only the built-in ones use.
    pub(crate) is_internal: bool,
    /// Deprecation message.
    pub(crate) deprecated: Option<Located<String>>,
    pub(crate) replacement: Option<DeclaredReplacement>,
    /// The current name, if the attribute is an [alias](super::aliases).
    pub(crate) alias_of: Option<String>,
    /// The rules in the document, if these include inherited ones.
    pub(crate) written: Option<Box<Self>>,
    /// Permitted values.
    pub(crate) permitted: Option<Located<Vec<Value>>>,
    /// Pattern that strings must match.
    pub(crate) pattern: Option<Located<Pattern>>,
    /// Minimum number, length or element count.
    pub(crate) min: Option<Located<Number>>,
    /// Maximum number, length or element count.
    pub(crate) max: Option<Located<Number>>,
    /// Conditions that the value must satisfy.
    pub(crate) validations: Vec<Validation>,
    /// Siblings that must not be set together with the attribute.
    pub(crate) conflicts_with: Vec<Located<String>>,
    /// Siblings that must be set if the attribute is set.
    pub(crate) required_with: Vec<Located<String>>,
}

/// What `replaced_by` says about a deprecated attribute.
#[derive(Clone, Debug)]
pub(crate) struct DeclaredReplacement {
    pub(crate) name: String,
    /// The settings `converted_to` and `moves_with` with their values. A rename is only enough without them.
    pub(crate) further_changes: Vec<(&'static str, String)>,
}

impl AttributeRules {
    /// Returns the rules without those that an alias inherits.
    pub(super) fn as_written(&self) -> &Self {
        self.written.as_deref().unwrap_or(self)
    }

    /// Returns the limit that a number, a length, or a count breaks, with its location.
    pub(crate) fn broken_limit(&self, amount: &Number) -> Option<(BrokenLimit, Option<Origin>)> {
        let text = |limit: &Located<Number>| limit.value.text().unwrap_or_default();
        match (&self.min, &self.max) {
            (Some(min), _) if *amount < min.value => {
                Some((BrokenLimit::Min(text(min)), min.origin))
            }
            (_, Some(max)) if *amount > max.value => {
                Some((BrokenLimit::Max(text(max)), max.origin))
            }
            _ => None,
        }
    }

    /// Checks whether any rule depends on the value, so that it must be evaluated.
    pub(crate) fn constrains(&self) -> bool {
        self.of != SchemaType::Any || self.has_limits()
    }

    /// Checks whether a value of the right type can be invalid.
    pub(super) fn has_limits(&self) -> bool {
        self.permitted.is_some()
            || self.pattern.is_some()
            || self.min.is_some()
            || self.max.is_some()
            || !self.validations.is_empty()
    }

    /// Returns the permitted values that are strings.
    pub(super) fn permitted_strings(&self) -> Vec<&str> {
        let values = self.permitted.iter().flat_map(|permitted| &permitted.value);
        values
            .filter_map(|value| match value {
                Value::String(text) => Some(text.as_str()),
                _ => None,
            })
            .collect()
    }

    /// Returns a text representation of the rules for the value. It is the same for attributes with
    /// the same rules.
    pub(crate) fn asked(&self) -> String {
        let permitted = self.permitted.as_ref().map(|permitted| &permitted.value);
        let pattern = self.pattern.as_ref().map(|pattern| &pattern.value.source);
        let min = self.min.as_ref().map(|min| min.value.text());
        let max = self.max.as_ref().map(|max| max.value.text());
        let conditions: Vec<&str> =
            self.validations.iter().map(|validation| validation.source.as_str()).collect();

        format!("{} {permitted:?} {pattern:?} {min:?} {max:?} {conditions:?}", self.of)
    }
}

/// Regular expression.
#[derive(Clone, Debug)]
pub(crate) struct Pattern {
    /// Compiled expression.
    pub(crate) regex: Regex,
    /// Pattern as written in the schema.
    pub(crate) source: String,
}

impl Pattern {
    /// Checks whether the pattern matches anywhere in `text`.
    pub(crate) fn is_match(&self, text: &str) -> bool {
        self.regex.is_match(text)
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.source)
    }
}

/// Condition on a value, which it refers to as `self`.
#[derive(Clone, Debug)]
pub(crate) struct Validation {
    /// Parsed condition.
    pub(crate) condition: Expression,
    /// Text that the condition was parsed from.
    pub(crate) source: String,
    /// Message that is reported if the condition is false.
    pub(crate) message: String,
    /// Location of the condition.
    pub(crate) origin: Option<Origin>,
}

/// Rules for blocks of one type.
#[derive(Clone, Debug, Default)]
pub(crate) struct BlockRules {
    /// Location of the declaration.
    pub(crate) origin: Option<Origin>,
    /// ID that other blocks use to share the body.
    pub(crate) id: Option<String>,
    /// Rules for the labels, if they have names.
    pub(crate) labels: Vec<LabelRule>,
    /// Whether the labels of sibling blocks must be unique.
    pub(crate) unique_labels: Option<Located<()>>,
    /// Deprecation message.
    pub(crate) deprecated: Option<Located<String>>,
    /// What `replaced_by` says about the deprecated type.
    pub(crate) replacement: Option<Located<String>>,
    /// The current type, if this one is an [alias](super::aliases).
    pub(crate) alias_of: Option<String>,
    pub(crate) body_source: BodySource,
    /// Description of the blocks.
    pub(crate) description: Option<String>,
    /// Location of the minimum count.
    pub(crate) min_origin: Option<Origin>,
    /// Location of the maximum count.
    pub(crate) max_origin: Option<Origin>,
}

/// Where the body of a block type comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum BodySource {
    /// The declaration has `body`, `ref`, or `open`.
    #[default]
    Declared,
    /// It has none of these, so the draft decides.
    Omitted,
    /// It has none of these, and is an alias that uses the body of its replacement.
    Inherited,
}

impl BlockRules {
    /// Returns the label names, each in quotes and preceded by a space.
    pub(crate) fn label_names(&self) -> String {
        let mut out = String::new();
        for label in &self.labels {
            out.extend([" \"", &label.name, "\""]);
        }
        out
    }
}

/// Rules for a label.
#[derive(Clone, Debug)]
pub(crate) struct LabelRule {
    /// Name of the label.
    pub(crate) name: String,
    /// Pattern that the label must match.
    pub(crate) pattern: Option<Located<Pattern>>,
    /// Permitted labels.
    pub(crate) permitted: Option<Located<Vec<String>>>,
    /// Description of the label.
    pub(crate) description: Option<String>,
}

impl LabelRule {
    /// Returns the rule for a label that can have any value.
    pub(super) const fn unconstrained(name: String) -> Self {
        Self { name, pattern: None, permitted: None, description: None }
    }
}

/// Group of siblings of which at least one must be set.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    /// Names of the siblings, in written order.
    pub(crate) names: Vec<String>,
    /// Whether exactly one of them must be set.
    pub(crate) exactly_one: bool,
    /// Location of the first declaration of the group.
    pub(crate) origin: Option<Origin>,
}

impl Group {
    /// Checks whether the group is a setting of this attribute, which is then its first name.
    pub(super) fn is_declared_by(&self, attribute: &str) -> bool {
        self.names.first().is_some_and(|name| name == attribute)
    }

    /// Checks whether two groups have the same rule and the same names, in any order.
    pub(super) fn is_equivalent_to(&self, other: &Self) -> bool {
        self.exactly_one == other.exactly_one
            && self.names.len() == other.names.len()
            && self.names.iter().all(|name| other.names.contains(name))
    }
}

/// Variant of a body.
#[derive(Clone, Debug)]
pub(crate) struct Variant {
    /// Name of the variant.
    pub(crate) name: Name,
    /// Description of the variant.
    pub(crate) description: Option<String>,
    /// Enclosing body merged with the declarations of the variant.
    pub(crate) body: BodyId,
    /// Location of the declaration.
    pub(crate) origin: Option<Origin>,
}
