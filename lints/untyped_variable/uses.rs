//! What the uses of a variable say about its type.
//!
//! A type converts the inputs. So a use is against a type if it can tell `1` from `"1"`, or needs another type.

use super::collector::{UsagesByDeclaration, collect_usages};
use super::usage::{PrimitiveType, SimpleType, ValueUsage};
use crate::diagnostic::refusal::OrRefusal;
use crate::id::DeclarationId;
use crate::languages::terraform::pass::ModuleContext;
use foldhash::HashSet;

/// The usages of each local value of a module, and of each variable without a type.
pub(super) struct UsageIndex {
    direct_usages: UsagesByDeclaration,
}

/// Whether the uses of a variable support a type.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum UsageVerdict {
    /// Some use converts the value to the type or to text, and no use is against the type.
    For,
    /// No use shows which type is meant.
    Neutral,
    /// Some use needs another type, or may show the type in its result.
    Against,
}

/// A declaration that contains the value of a variable.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ValueHolder {
    /// The variable itself, or a local value such as `name = var.a`.
    Whole(DeclarationId),
    /// A local value such as `names = [var.a]`.
    InCollection(DeclarationId),
}

impl UsageIndex {
    /// Collects the usages in a module. Refuses if a use may be in code that cannot be parsed.
    pub(super) fn of(context: &ModuleContext<'_>) -> OrRefusal<Self> {
        Ok(Self { direct_usages: collect_usages(context)? })
    }

    /// Compares the type of a default with the uses of its variable.
    pub(super) fn verdict(&self, variable: DeclarationId, default: PrimitiveType) -> UsageVerdict {
        let mut verdict = UsageVerdict::Neutral;
        for usage in self.usages_of(variable) {
            let is_against = match usage {
                ValueUsage::Needs(expected) | ValueUsage::ComparedWith(expected) => {
                    expected != default
                }
                ValueUsage::ComparedWithWord => default != PrimitiveType::String,
                ValueUsage::Collection | ValueUsage::CollectionOf(..) | ValueUsage::Encoded => true,
                _ => false,
            };
            if is_against {
                return UsageVerdict::Against;
            }

            if matches!(usage, ValueUsage::Needs(_) | ValueUsage::Text | ValueUsage::Formatted) {
                verdict = UsageVerdict::For;
            }
        }
        verdict
    }

    /// Returns the type to which some uses convert a variable, if the other uses cannot tell the difference.
    pub(super) fn common_type(&self, variable: DeclarationId) -> Option<SimpleType> {
        let mut common = None;
        let mut is_converted = false;

        for usage in self.usages_of(variable) {
            let usage_type = match usage {
                ValueUsage::NullTest => continue,
                ValueUsage::Text | ValueUsage::Key | ValueUsage::ComparedWithWord => {
                    SimpleType::primitive(PrimitiveType::String)
                }
                ValueUsage::Needs(primitive) | ValueUsage::Element(primitive) => {
                    SimpleType::primitive(primitive)
                }
                ValueUsage::CollectionOf(collection, primitive) => {
                    SimpleType { collection: Some(collection), primitive }
                }
                _ => return None,
            };
            if common.is_some_and(|common| common != usage_type) {
                return None;
            }

            common = Some(usage_type);
            // An index and a comparison with a word work for a string, but do not show that the value has to be one.
            is_converted |= !matches!(usage, ValueUsage::Key | ValueUsage::ComparedWithWord);
        }

        if is_converted { common } else { None }
    }

    /// Returns the usages of a variable, including its usages through local values.
    fn usages_of(&self, variable: DeclarationId) -> Vec<ValueUsage> {
        let mut usages = Vec::new();
        let mut visited = HashSet::default();
        let mut pending = vec![ValueHolder::Whole(variable)];

        while let Some(holder) = pending.pop() {
            if !visited.insert(holder) {
                continue;
            }

            let (ValueHolder::Whole(declaration) | ValueHolder::InCollection(declaration)) = holder;
            for &usage_of_holder in self.direct_usages.get(&declaration).into_iter().flatten() {
                let usage = match holder {
                    ValueHolder::Whole(_) => usage_of_holder,
                    ValueHolder::InCollection(_) => usage_of_holder.usage_of_elements(),
                };
                match usage {
                    ValueUsage::Local(local) => pending.push(ValueHolder::Whole(local)),
                    ValueUsage::InLocal(local) => pending.push(ValueHolder::InCollection(local)),
                    _ => usages.push(usage),
                }
            }
        }
        usages
    }
}
