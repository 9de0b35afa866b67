//! Checks the addresses in `moved` and `removed` blocks against the modules and each other.

use super::{BuiltInChecks, ModuleSpan};
use crate::diagnostic::Location;
use crate::messages::invalid_address;
use crate::syntax::document::Node;
use crate::terraform::address::{AddressStep, AddressedObject, ObjectAddress, lacks_key};
use crate::terraform::model::{Declaration, Module};
use crate::types::Marks;
use foldhash::HashMap;
use std::iter::successors;
use std::sync::Arc;

/// Maximum length of a cycle of moves that is found.
const MAX_CHAIN: usize = 32;

/// The address in a `from` or `to` attribute.
pub(super) struct AddressArgument {
    pub(super) address: ObjectAddress,
    pub(super) position: ModuleSpan,
}

impl AddressArgument {
    /// Reads the attribute `name` of a block, if it is the address of a resource or a module call.
    pub(super) fn of(block: Node<'_>, name: &str) -> Option<Self> {
        let value = block.attribute(name)?.value()?;
        let address = ObjectAddress::of(block.document().text(), value)?;
        let position = ModuleSpan { file: block.file, span: value.span() };

        let is_object = address.kind().is_some();
        is_object.then_some(Self { address, position })
    }
}

/// A block that takes an address out of the configuration.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Refactoring {
    Moved,
    Removed,
}

impl Refactoring {
    const fn block_type(self) -> &'static str {
        match self {
            Self::Moved => "moved",
            Self::Removed => "removed",
        }
    }
}

/// The key by which moves with the same `from`, or with the same `to`, are found.
#[derive(PartialEq, Eq, Hash)]
struct MoveKey {
    address: ObjectAddress,
    /// Whether either end of the move has an instance key. Such a move is independent of a move of the
    /// whole resource or call.
    is_instance: bool,
}

/// The first `moved` block with some [`MoveKey`].
struct FirstMove {
    /// The address at the end of the move that is not the key.
    other_end: ObjectAddress,
    /// The position of the end that is the key.
    position: ModuleSpan,
}

/// The moves so far, by their `from` or by their `to`.
type MovesByEnd = HashMap<MoveKey, FirstMove>;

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
        let mut by_from = MovesByEnd::default();
        let mut by_to = MovesByEnd::default();

        for block in self.primary_blocks("moved") {
            let Some(from) = AddressArgument::of(block, "from") else { continue };
            let Some(to) = AddressArgument::of(block, "to") else { continue };
            let is_instance = from.address.is_instance() || to.address.is_instance();
            let key = |address: &ObjectAddress| MoveKey { address: address.clone(), is_instance };

            // The block closes a cycle if the earlier moves lead from `to` back to `from`.
            let chain = successors(Some(&to.address), |address| {
                Some(&by_from.get(&key(address))?.other_end)
            });
            if chain.take(MAX_CHAIN).any(|address| *address == from.address) {
                self.report(block.file, invalid_address::cyclic_move(to.position.span));
                continue;
            }

            // After the move of one instance, the resource or call can still have others.
            if !is_instance || self.certainly_has_instance(&from.address) {
                self.check_is_undefined(&from, Refactoring::Moved);
            }

            self.record_move(&mut by_from, key(&from.address), "from", &from, &to);
            self.record_move(&mut by_to, key(&to.address), "to", &to, &from);
        }
    }

    /// Reports `removed` blocks for addresses that are still defined.
    fn check_removals(&mut self) {
        for block in self.primary_blocks("removed") {
            // The grammar reports an address with keys.
            if let Some(from) = AddressArgument::of(block, "from")
                && !from.address.has_keys()
            {
                self.check_is_undefined(&from, Refactoring::Removed);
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
    fn check_is_undefined(&mut self, from: &AddressArgument, refactoring: Refactoring) {
        let AddressArgument { address, position: ModuleSpan { file, span } } = from;

        // The module that the calls in the address have led to so far.
        let mut called: Option<Arc<Module>> = None;
        for object in address.objects() {
            let module = called.as_deref().unwrap_or(self.module);
            let Some(declaration) = module.symbol(&address.symbol_of(object)) else { return };
            let defining_file = &module.files[declaration.file];
            if !defining_file.is_primary() {
                return;
            }

            if address.ends_with(object) {
                let header = declaration.header;
                let definition = if called.is_some() {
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
                declaration.repetition.is_some() || address.key_of(object).is_some();
            if has_instances && refactoring == Refactoring::Moved {
                return;
            }

            let Some(next) = module.called(declaration, self.files) else { return };
            called = Some(next);
        }
    }

    /// Checks whether this module has the instance at an address for all inputs.
    fn certainly_has_instance(&self, address: &ObjectAddress) -> bool {
        let Some(object) = address.first_object() else { return false };
        if !address.ends_with(object) {
            return false;
        }
        let Some(declaration) = self.module.symbol(&address.symbol_of(object)) else {
            return false;
        };

        // lifecycle { enabled = var.on }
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

        match (declaration.repetition, address.key_of(object)) {
            (None, None) => true,
            (Some(repetition), Some(AddressStep::Key(key))) => {
                let argument = items.into_iter().find(|item| item.is(repetition.argument()));
                let Some(argument) = argument else { return false };

                let instances = self.queries.analysis().typing().value_of(argument);
                lacks_key(&instances, repetition, key) == Some(false)
                    && !instances.marks().has(Marks::FROM_FILE)
            }
            _ => false,
        }
    }

    /// Records a move by the `end` in its `attribute`. Reports it if an earlier move has the same
    /// address there, and a different address at the other end.
    fn record_move(
        &mut self,
        moves: &mut MovesByEnd,
        key: MoveKey,
        attribute: &str,
        end: &AddressArgument,
        other_end: &AddressArgument,
    ) {
        let first = moves.entry(key).or_insert_with(|| FirstMove {
            other_end: other_end.address.clone(),
            position: end.position,
        });

        if first.other_end != other_end.address {
            let ModuleSpan { file, span } = end.position;
            let first = self.location(file, first.position);
            self.report(file, invalid_address::repeated(span, "moved", attribute, first));
        }
    }
}

/// Returns the address of a declaration, with the key that `object` has in `address`: `aws_vpc.a[0]`.
fn instance_name(
    declaration: &Declaration,
    address: &ObjectAddress,
    object: AddressedObject,
) -> String {
    match address.key_of(object) {
        Some(AddressStep::Key(key)) => format!("{}[{key}]", declaration.symbol.address),
        _ => declaration.symbol.address.to_string(),
    }
}
