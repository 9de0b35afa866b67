//! The body of a resource as the rules of its provider see it: which of its members are set.
//!
//! A *member* is an argument, or a type of nested blocks, in the schema of the provider.

use crate::id::FileId;
use crate::languages::terraform::providers::{SchemaFit, meta_arguments};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::providers::{DefinitionKind, Flags, SchemaMember};
use crate::semantic::types::{Certainty, Type, infer_constant};
use crate::span::Span;
use crate::syntax::document::{DynamicNode, Node};

/// The body of a resource or of a nested block, with its schema.
pub(super) struct ProviderBody<'a, 'm> {
    pub(crate) items: &'a [Node<'m>],
    /// The `dynamic` blocks among the items.
    pub(crate) dynamic_blocks: &'a [DynamicNode<'m>],
    pub(crate) schema: &'a SchemaMember,
    pub(crate) schema_fit: &'a SchemaFit,
    pub(crate) file: FileId,
    pub(crate) header: Span,
    /// Whether the body is in a `dynamic` block. The iterator of the block is not in scope for this check.
    pub(crate) is_generated: bool,
}

impl<'m> ProviderBody<'_, 'm> {
    pub(crate) fn item(&self, name: &str) -> Option<Node<'m>> {
        self.items.iter().copied().find(|item| item.is(name))
    }

    /// Checks whether a `dynamic` block generates blocks called `name`.
    pub(super) fn has_dynamic(&self, name: &str) -> bool {
        self.dynamic_blocks.iter().any(|dynamic| dynamic.label.text == name)
    }

    /// Checks whether the body sets a member, or a `dynamic` block may generate it.
    pub(super) fn may_have(&self, name: &str) -> bool {
        self.item(name).is_some() || self.has_dynamic(name)
    }

    /// Returns the nested blocks with a name, without the blocks that `dynamic` blocks generate.
    pub(super) fn static_blocks(&self, name: &str) -> impl Iterator<Item = Node<'m>> {
        self.items
            .iter()
            .filter(move |item| item.is(name) && item.is_block())
            .flat_map(|item| item.blocks(0))
    }

    /// Checks whether the rules of the member `name` list `other` as a conflict.
    pub(super) fn lists_conflict(&self, name: &str, other: &str) -> bool {
        let Some(member) = self.schema.get(name) else { return false };
        let Some(rules) = member.rules() else { return false };
        rules.conflicts.iter().any(|conflict| conflict == other)
    }

    /// Checks whether the body has a name that the rules do not cover, since the schema lacks it or it is
    /// [new](Flags::NEW). Such a name can be a typo for a member that seems to be missing. It can also be an
    /// alternative that a later version of the provider added.
    pub(super) fn has_unknown_item(&self) -> bool {
        let static_names =
            self.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name());
        let generated_names = self.dynamic_blocks.iter().map(|dynamic| dynamic.label.text.clone());

        static_names.chain(generated_names).any(|name| {
            self.schema.get(&name).is_none_or(|member| member.is(Flags::NEW))
                && !meta_arguments(DefinitionKind::Resource).contains(&&*name)
        })
    }
}

/// The state of an argument or a nested block in a body.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MemberPresence {
    /// The body lacks the member, or sets it to `null`.
    Absent,
    /// The value is not known, and can be `null`.
    Unknown,
    /// A `dynamic` block decides whether the member is set.
    Dynamic,
    /// The member is set. A mistake that follows from this has the given certainty.
    Set(Certainty),
}

/// Finds out whether the member `name` is set in a body. An argument that is `null` does not count as set.
pub(super) fn infer_presence(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    name: &str,
) -> MemberPresence {
    let Some(item) = body.item(name) else {
        return if body.has_dynamic(name) {
            MemberPresence::Dynamic
        } else {
            MemberPresence::Absent
        };
    };

    let is_block =
        body.schema.get(name).is_some_and(|member| member.is(Flags::BLOCK)) && item.is_block();
    if is_block && !item.blocks(0).is_empty() {
        return MemberPresence::Set(Certainty::Always);
    }

    // In a generated body, only constants are inferred, and a template in JSON would be taken for plain text.
    if body.is_generated && item.is_json() {
        return MemberPresence::Dynamic;
    }

    let value = if body.is_generated {
        infer_constant(item).value
    } else {
        evaluator.infer_without_reporting(item)
    };

    presence_of_value(evaluator, &value)
}

/// Returns whether an argument with this value is set.
fn presence_of_value(evaluator: &BlockEvaluator<'_>, value: &Type) -> MemberPresence {
    if value.is_null() {
        return MemberPresence::Absent;
    }

    if !value.is_present() {
        return if value.is_never_null() {
            MemberPresence::Set(Certainty::Possible)
        } else {
            MemberPresence::Unknown
        };
    }

    // `terraform validate` assumes that a string whose text is unknown may be `null`.
    if !value.is_constant() && !evaluator.walk.has_inputs() {
        return MemberPresence::Set(Certainty::Possible);
    }
    MemberPresence::Set(Certainty::of(value))
}
