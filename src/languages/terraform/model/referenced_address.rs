//! What a reference names, and where its address ends.
//!
//! ```hcl
//! var.tags.team             # the variable `tags`, in one step after the root
//! aws_vpc.main.id           # the resource `aws_vpc.main`, in one step
//! data.aws_ami.linux[0].id  # the data source `aws_ami.linux`, in two steps
//! ```

use super::symbol::SymbolKind;
use hcl_edit::expr::{Traversal, TraversalOperator};

/// The way in which the address of a symbol is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AddressForm {
    /// `var.size`
    Prefixed,
    /// `aws_vpc.main`
    Resource,
    /// `data.aws_ami.main`, or `resource.aws_vpc.main`
    PrefixedResource,
}

impl AddressForm {
    /// Returns the number of steps that the address has after its root.
    pub(crate) const fn step_count(self) -> usize {
        match self {
            Self::Prefixed | Self::Resource => 1,
            Self::PrefixedResource => 2,
        }
    }
}

/// What the first name of a reference says about its address.
#[derive(Clone, Copy)]
pub(crate) struct ReferenceRoot {
    pub(crate) kind: SymbolKind,
    pub(crate) form: AddressForm,
}

impl ReferenceRoot {
    /// Classifies a root. Any name that is not a prefix counts as the type of a resource, even `each` or the
    /// iterator of a loop, since only the scope can tell those apart.
    pub(crate) fn of(root: &str) -> Self {
        let (kind, form) = match root {
            "var" => (SymbolKind::Variable, AddressForm::Prefixed),
            "local" => (SymbolKind::Local, AddressForm::Prefixed),
            "module" => (SymbolKind::Module, AddressForm::Prefixed),
            "data" => (SymbolKind::Data, AddressForm::PrefixedResource),
            "ephemeral" => (SymbolKind::Ephemeral, AddressForm::PrefixedResource),
            "resource" => (SymbolKind::Resource, AddressForm::PrefixedResource),
            _ => (SymbolKind::Resource, AddressForm::Resource),
        };
        Self { kind, form }
    }
}

/// The address at the start of a reference. The module may not define it.
#[derive(Clone, Copy)]
pub(crate) struct ReferencedAddress<'a> {
    pub(crate) kind: SymbolKind,
    /// The type of a resource, a data source or an ephemeral resource.
    pub(crate) type_name: Option<&'a str>,
    pub(crate) name: &'a str,
    /// The number of steps after the root that belong to the address.
    pub(crate) step_count: usize,
}

impl<'a> ReferencedAddress<'a> {
    /// Reads the address from a `root` and the names of the steps after it. Returns `None` if it is incomplete.
    pub(crate) fn read(
        root: &'a str,
        step_name: impl Fn(usize) -> Option<&'a str>,
    ) -> Option<Self> {
        let ReferenceRoot { kind, form } = ReferenceRoot::of(root);
        let (type_name, name) = match form {
            AddressForm::Prefixed => (None, step_name(0)?),
            AddressForm::Resource => (Some(root), step_name(0)?),
            AddressForm::PrefixedResource => (Some(step_name(0)?), step_name(1)?),
        };
        Some(Self { kind, type_name, name, step_count: form.step_count() })
    }

    /// Reads the address from names such as `["aws_vpc", "main", "id"]`. Returns it with the names after it.
    pub(crate) fn split<'n>(names: &'n [&'a str]) -> Option<(Self, &'n [&'a str])> {
        let (root, steps) = names.split_first()?;
        let address = Self::read(root, |step| steps.get(step).copied())?;
        Some((address, &steps[address.step_count..]))
    }

    /// Reads the address at the start of a traversal.
    pub(crate) fn of_traversal(traversal: &'a Traversal) -> Option<Self> {
        Self::read(traversal.expr.as_variable()?, |step| {
            match traversal.operators.get(step)?.value() {
                TraversalOperator::GetAttr(name) => Some(name.as_str()),
                _ => None,
            }
        })
    }

    /// Calls `read` with the names that follow the prefix of the kind: `["region"]` or `["aws_vpc", "main"]`.
    pub(crate) fn with_names<T>(self, read: impl FnOnce(&[&str]) -> T) -> T {
        match self.type_name {
            Some(type_name) => read(&[type_name, self.name]),
            None => read(&[self.name]),
        }
    }
}
