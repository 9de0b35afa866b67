//! The place of a value in a module, which decides what it can refer to and when it is evaluated.

use crate::diagnostic::facts::{InstanceKey, InstancePath};
use crate::languages::terraform::model::Module;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::semantic::types::Type;
use std::rc::Rc;
use std::sync::Arc;

/// The surroundings of the value that is being checked.
#[derive(Clone, Default)]
pub(crate) struct ValueContext {
    /// The part of the declaration that contains the value, such as one argument of a call.
    pub(crate) referring_part: ReferringPart,
    pub(crate) section: BlockSection,
    pub(crate) occasions: Occasions,
    /// The type of `each`, if there is a `for_each`.
    pub(crate) each: Option<Type>,
    /// The value of `count.index`, if there is a `count`.
    pub(crate) count_index: Option<Type>,
    /// The position of the current instance, if the block is repeated and its instances are known.
    pub(crate) position: Option<usize>,
    /// Whether the value is in an action, which can refer to its `caller`.
    pub(crate) is_in_action: bool,
    /// In a test file, the module whose names the value refers to.
    pub(crate) tested_module: TestedModule,
    /// Whether the value is in a `provider` block that nothing uses.
    pub(crate) is_in_unused_provider: bool,
    /// The iterators of the `dynamic` blocks around the value.
    pub(crate) iterators: Vec<BlockIterator>,
    /// The number of nested blocks around the value.
    pub(crate) depth: usize,
}

impl ValueContext {
    /// Returns the keys of the current instance and of the elements of the `dynamic` blocks, as far as they are known.
    pub(crate) fn known_keys(&self) -> Vec<Type> {
        let iterators = self.iterators.iter().map(|iterator| &iterator.element);
        self.each
            .iter()
            .chain(iterators)
            .filter_map(key_of_element)
            .chain(self.count_index.clone())
            .filter(Type::is_constant)
            .collect()
    }

    /// Returns what identifies the current instance and the elements of the `dynamic` blocks in a baseline.
    pub(crate) fn instance_path(&self) -> InstancePath {
        let instance = self.position.map(|position| instance_key(self.each.as_ref(), position));
        instance.into_iter().chain(self.element_path()).collect()
    }

    /// Returns the part of [`Self::instance_path`] for the `dynamic` blocks.
    pub(crate) fn element_path(&self) -> InstancePath {
        let key_of = |it: &BlockIterator| Some(instance_key(Some(&it.element), it.position?));
        self.iterators.iter().filter_map(key_of).collect()
    }

    /// Records that Terraform evaluates the following values at most on these `occasions`. An earlier limit
    /// stays in effect if it is stricter.
    pub(crate) fn limit(&mut self, occasions: Occasions) {
        self.occasions = self.occasions.max(occasions);
    }
}

/// Returns the `key` of `each` or of an iterator, with the marks of the whole element.
fn key_of_element(element: &Type) -> Option<Type> {
    Some(element.field("key")?.clone().marked(element.marks()))
}

/// Returns the key of the instance at a `position`, which has an `element` unless it comes from `count`.
fn instance_key(element: Option<&Type>, position: usize) -> InstanceKey {
    element.and_then(key_of_element).unwrap_or(Type::UNKNOWN).as_key(position)
}

/// The module that a `run` block of a test runs.
#[derive(Clone, Default)]
pub(crate) enum TestedModule {
    /// There is no such block, or its module is remote.
    #[default]
    Unknown,
    /// The module that the test file belongs to.
    Own,
    /// The local module that a `module` block names.
    Other(Arc<Module>),
}

/// The name and the type of the element of a `dynamic` block, such as `ingress` in `dynamic "ingress"`.
#[derive(Clone)]
pub(crate) struct BlockIterator {
    pub(crate) name: Rc<str>,
    pub(crate) element: Type,
    /// The position of the element, unless it stands for all of them.
    pub(crate) position: Option<usize>,
}

/// Part of a block with its own rules for references.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum BlockSection {
    #[default]
    Arguments,
    /// A list of addresses, such as `depends_on`. They only add dependencies.
    Addresses,
    /// A precondition, a validation or an assertion.
    Condition,
    /// A postcondition, which can use `self`.
    Postcondition,
    /// A provisioner or a connection, which can use `self`.
    AfterApply,
    /// A provisioner with `when = destroy`.
    BeforeDestroy,
    /// A test file, whose names are not resolved.
    Test,
}

/// The occasions on which Terraform evaluates a value. A failure of the value is less certain if Terraform rarely
/// evaluates it.
///
/// A *guard* is a condition that calls a function such as `can` or `fileexists`, probably to avoid a failure:
///
/// ```hcl
/// count   = fileexists("key.pem") ? 1 : 0
/// content = file("key.pem")
/// ```
///
/// The variants are ordered from the most occasions to the fewest, which [`ValueContext::limit`] relies on.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Occasions {
    /// In `validate` and in every plan.
    #[default]
    Always,
    /// In `validate` and in some plans, as in a resource with `count = var.size`.
    InSomePlans,
    /// In `validate`, and in plans if a guard allows it.
    InGuardedPlans,
    /// Only for some inputs. `validate` may skip it too.
    ForSomeInputs,
    /// Never, or only if a guard allows it. Failures of the value are not reported.
    BehindGuard,
}

impl Occasions {
    /// Checks whether even `validate` may skip the value.
    pub(crate) const fn may_be_skipped(self) -> bool {
        matches!(self, Self::ForSomeInputs | Self::BehindGuard)
    }

    /// Checks whether `validate` evaluates the value, and no guard keeps a plan from evaluating it.
    pub(crate) const fn is_validated_without_guard(self) -> bool {
        matches!(self, Self::Always | Self::InSomePlans)
    }
}
