//! The edges of the dependency graph. An edge leads from a part of one declaration to a part of another.
//!
//! ```hcl
//! module "app" {
//!   url = module.db.url # from the argument `url` of `module.app` to the output `url` of `module.db`
//! }
//! ```

use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::walk::DeclarationUse;
use crate::span::Span;

/// A declaration, or a part of a module call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct PartVertex {
    pub(super) id: DeclarationId,
    pub(super) part: SelectedPart,
}

impl PartVertex {
    pub(super) const fn whole(id: DeclarationId) -> Self {
        Self { id, part: SelectedPart::Whole }
    }
}

/// The part of a declaration that a reference selects. Only module calls have several parts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum SelectedPart {
    Whole,
    /// The output with this id in the called module.
    Output(DeclarationId),
    /// The instances of the call, and outputs that are not known.
    Instances,
}

/// The part of a declaration that contains a reference, and so depends on its target.
#[derive(Clone, Copy, Default)]
pub(crate) enum ReferringPart {
    #[default]
    Whole,
    /// `count`, `for_each` or `enabled`.
    Repetition,
    /// A list such as `depends_on`, which uses no value.
    Addresses,
    /// An argument of a call, with the id of the variable in the called module if that is known.
    Argument { variable: Option<DeclarationId> },
}

/// A reference from one declaration to another declaration.
#[derive(Clone)]
pub(crate) struct DependencyEdge {
    pub(super) target: PartVertex,
    pub(super) referring_part: ReferringPart,
    pub(crate) file: FileId,
    pub(crate) span: Span,
}

impl DependencyEdge {
    pub(in crate::languages::terraform::typing) fn new(
        dependency: &DeclarationUse<'_>,
        facts: &ModuleFacts<'_>,
    ) -> Self {
        let DeclarationUse { target, referring_part, file, reference, address_steps, .. } =
            *dependency;
        let target = PartVertex { id: target.id, part: selected_part(dependency, facts) };
        Self { target, referring_part, file, span: reference.span_to(address_steps) }
    }

    /// Returns the id of the declaration that the reference names.
    pub(crate) const fn target(&self) -> DeclarationId {
        self.target.id
    }

    /// Checks whether the reference is in `count`, `for_each` or `enabled`.
    pub(crate) const fn is_in_repetition(&self) -> bool {
        matches!(self.referring_part, ReferringPart::Repetition)
    }

    /// Checks whether the reference is in an expression, and not in a list such as `depends_on`.
    pub(crate) const fn uses_value(&self) -> bool {
        !matches!(self.referring_part, ReferringPart::Addresses)
    }

    /// Returns the id of the output in the called module, if the reference selects one output.
    pub(crate) const fn output(&self) -> Option<DeclarationId> {
        if let SelectedPart::Output(output) = self.target.part { Some(output) } else { None }
    }
}

/// Returns the part of its target that a reference selects, such as the output `id` in `module.db.id`.
fn selected_part(dependency: &DeclarationUse<'_>, facts: &ModuleFacts<'_>) -> SelectedPart {
    let DeclarationUse { target, reference, address_steps, .. } = *dependency;
    if target.symbol.kind != SymbolKind::Module || reference.steps.len() <= address_steps {
        return SelectedPart::Whole;
    }

    // In a repeated call, the key of an instance comes first: `module.db[0].id`.
    let key_steps = usize::from(target.repetition.is_some());
    if let Some(name) = reference.name(address_steps + key_steps)
        && let Some(interface) = &facts.called_interfaces[target.id]
        && let Some(output) = interface.find_declaration(SymbolKind::Output, name)
    {
        SelectedPart::Output(output)
    } else {
        SelectedPart::Instances
    }
}
