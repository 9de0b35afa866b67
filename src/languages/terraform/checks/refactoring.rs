//! Checks the addresses in `moved` and `removed` blocks against the modules and each other.

use super::{BuiltInChecks, ModuleSpan};
use crate::diagnostic::Location;
use crate::languages::terraform::constructs::address::{
    AddressStep, AddressedObject, ObjectAddress, lacks_key,
};
use crate::languages::terraform::model::{Declaration, Module};
use crate::messages::invalid_address;
use crate::semantic::types::Marks;
use crate::syntax::document::Node;
use foldhash::HashMap;
use std::iter::successors;
use std::sync::Arc;

/// Maximum length of a cycle of moves that is found.
const MAX_CYCLE_LENGTH: usize = 32;

/// The address in a `from` or `to` attribute.
pub(super) struct AddressArgument {
    /// The name of the attribute.
    name: &'static str,
    pub(super) address: ObjectAddress,
    pub(super) position: ModuleSpan,
}

impl AddressArgument {
    /// Reads the attribute `name` of a block, if it is the address of a resource or a module call.
    pub(super) fn of(block: Node<'_>, name: &'static str) -> Option<Self> {
        let value = block.attribute(name)?.value()?;
        let address = ObjectAddress::of(block.document().text(), value)?;
        let is_resource_or_call = address.kind().is_some();
        if !is_resource_or_call {
            return None;
        }
        Some(Self { name, address, position: ModuleSpan { file: block.file, span: value.span() } })
    }
}

/// A block that takes an address out of the configuration.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RefactoringBlock {
    Moved,
    Removed,
}

impl RefactoringBlock {
    const fn block_type(self) -> &'static str {
        match self {
            Self::Moved => "moved",
            Self::Removed => "removed",
        }
    }
}

/// One end of a move: its `from` or its `to`.
#[derive(PartialEq, Eq, Hash)]
struct MoveEnd {
    address: ObjectAddress,
    /// Whether either end of the move has an instance key. Such a move is independent of a move of the
    /// whole resource or call.
    is_instance: bool,
}

/// The first `moved` block that has a certain [`MoveEnd`].
struct FirstMove {
    /// The position of the [`MoveEnd`].
    position: ModuleSpan,
    /// The address at the opposite end of the move.
    other_end: ObjectAddress,
}

/// The moves so far, by their `from` or by their `to`.
type MovesByEnd = HashMap<MoveEnd, FirstMove>;

impl<'a> BuiltInChecks<'a> {
    pub(super) fn check_refactorings(&mut self) {
        self.check_moves();
        self.check_removals();
    }

    /// Returns the `moved`, `removed` or `import` blocks in the primary files of the module.
    pub(super) fn primary_blocks(&self, block_type: &str) -> Vec<Node<'a>> {
        self.sources.blocks(block_type, |file| file.has_other_blocks && file.is_primary())
    }

    /// Reports moves that form a cycle, contradict an earlier move, or start at a defined address.
    fn check_moves(&mut self) {
        let mut moves_by_from = MovesByEnd::default();
        let mut moves_by_to = MovesByEnd::default();

        for block in self.primary_blocks("moved") {
            let Some(from) = AddressArgument::of(block, "from") else { continue };
            let Some(to) = AddressArgument::of(block, "to") else { continue };

            if closes_cycle(&from, &to, &moves_by_from) {
                self.report(block.file, invalid_address::cyclic_move(to.position.span));
                continue;
            }

            // After the move of one instance, the resource or call can still have others.
            if !moves_instance(&from, &to) || self.certainly_has_instance(&from.address) {
                self.report_if_still_defined(&from, RefactoringBlock::Moved);
            }

            self.check_and_record_move(&mut moves_by_from, &from, &to);
            self.check_and_record_move(&mut moves_by_to, &to, &from);
        }
    }

    /// Reports `removed` blocks for addresses that are still defined.
    fn check_removals(&mut self) {
        for block in self.primary_blocks("removed") {
            // The grammar reports an address with keys.
            if let Some(from) = AddressArgument::of(block, "from")
                && !from.address.has_keys()
            {
                self.report_if_still_defined(&from, RefactoringBlock::Removed);
            }
        }
    }

    /// Reports the `from` of a block if the module, or a module that it calls, still defines it.
    ///
    /// ```hcl
    /// resource "aws_vpc" "old" {}
    ///
    /// moved {
    ///   from = aws_vpc.old # still defined
    ///   to   = aws_vpc.new
    /// }
    /// ```
    fn report_if_still_defined(&mut self, from: &AddressArgument, refactoring: RefactoringBlock) {
        let AddressArgument { address, position: ModuleSpan { file, span }, .. } = from;

        // The child module that the calls in the address have led to so far.
        let mut child: Option<Arc<Module>> = None;
        for object in address.objects() {
            let module = child.as_deref().unwrap_or(self.module);
            let Some(declaration) = module.symbol(&address.object_symbol(object)) else { return };
            let defining_file = &module.files[declaration.file];
            if !defining_file.is_primary() {
                return;
            }

            if address.ends_with(object) {
                let header = declaration.header;
                let definition = if child.is_some() {
                    Location { file: Some(self.files.get(&defining_file.path)), span: header }
                } else {
                    self.location(*file, ModuleSpan { file: declaration.file, span: header })
                };

                let name = instance_name(declaration, address, object);
                let verb = refactoring.block_type();
                self.report(*file, invalid_address::still_defined(*span, &name, verb, definition));
                return;
            }

            // A move starts in one instance of a call, which may be gone. A removal applies to all instances.
            let has_instances =
                declaration.repetition.is_some() || address.instance_key_of(object).is_some();
            if has_instances && refactoring == RefactoringBlock::Moved {
                return;
            }

            let Some(next_child) = module.child_module_of(declaration, self.files) else { return };
            child = Some(next_child);
        }
    }

    /// Checks whether this module has the instance at an address for all inputs.
    fn certainly_has_instance(&self, address: &ObjectAddress) -> bool {
        let Some(object) = address.first_object() else { return false };
        if !address.ends_with(object) {
            return false;
        }
        let Some(declaration) = self.module.symbol(&address.object_symbol(object)) else {
            return false;
        };

        // With `lifecycle { enabled = var.on }`, the block may have no instance.
        let items = self.sources.items(declaration);
        if items.iter().any(|item| item.is("lifecycle") && item.attribute("enabled").is_some()) {
            return false;
        }

        let may_have_other_definition = self.module.may_be_overridden()
            || !self.module.is_reliable(declaration)
            || !declaration.alternatives.is_empty();
        if may_have_other_definition {
            return false;
        }

        match (declaration.repetition, address.instance_key_of(object)) {
            (None, None) => true,
            (Some(repetition), Some(AddressStep::Key(key))) => {
                let argument = items.into_iter().find(|item| item.is(repetition.argument()));
                let Some(argument) = argument else { return false };

                let instances = self.queries.analysis().typing().value_of(argument);
                let has_key = lacks_key(&instances, repetition, key) == Some(false);
                has_key && !instances.marks().intersects(Marks::FROM_FILE)
            }
            _ => false,
        }
    }

    /// Records a move by its `end`. Reports the move if an earlier move has the same address at that end, and a
    /// different address at the other end: an object cannot move to two places, or come from two places.
    fn check_and_record_move(
        &mut self,
        moves: &mut MovesByEnd,
        end: &AddressArgument,
        other_end: &AddressArgument,
    ) {
        let key =
            MoveEnd { address: end.address.clone(), is_instance: moves_instance(end, other_end) };
        let first = moves.entry(key).or_insert_with(|| FirstMove {
            other_end: other_end.address.clone(),
            position: end.position,
        });

        if first.other_end != other_end.address {
            let ModuleSpan { file, span } = end.position;
            let first = self.location(file, first.position);
            self.report(file, invalid_address::repeated(span, "moved", end.name, first));
        }
    }
}

/// Checks whether either end of a move has an instance key, as `aws_vpc.main[0]` does.
fn moves_instance(end: &AddressArgument, other_end: &AddressArgument) -> bool {
    end.address.is_instance() || other_end.address.is_instance()
}

/// Checks whether the earlier moves lead from `to` back to `from`.
fn closes_cycle(from: &AddressArgument, to: &AddressArgument, moves_by_from: &MovesByEnd) -> bool {
    let is_instance = moves_instance(from, to);
    let destinations = successors(Some(&to.address), |&address| {
        let next_move = moves_by_from.get(&MoveEnd { address: address.clone(), is_instance })?;
        Some(&next_move.other_end)
    });
    destinations.take(MAX_CYCLE_LENGTH).any(|address| *address == from.address)
}

/// Returns the address of a declaration, with the key that `object` has in `address`: `aws_vpc.a[0]`.
fn instance_name(
    declaration: &Declaration,
    address: &ObjectAddress,
    object: AddressedObject,
) -> String {
    match address.instance_key_of(object) {
        Some(AddressStep::Key(key)) => format!("{}[{key}]", declaration.symbol.address),
        _ => declaration.symbol.address.to_string(),
    }
}
