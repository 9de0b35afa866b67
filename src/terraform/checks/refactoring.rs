//! Checks the addresses in `moved` and `removed` blocks against the modules and each other.

use super::{Checker, Position};
use crate::diagnostic::Location;
use crate::messages::invalid_address;
use crate::syntax::document::Node;
use crate::terraform::address::{Address, Step, lacks_key};
use crate::terraform::model::Module;
use crate::types::Marks;
use foldhash::HashMap;
use std::iter::successors;
use std::sync::Arc;

/// Maximum length of a cycle of moves that is found.
const MAX_CHAIN: usize = 32;

/// The address in a `from` or `to` attribute.
pub(super) struct Endpoint {
    pub(super) address: Address,
    pub(super) position: Position,
}

impl Endpoint {
    /// Reads the attribute `name` of a block, if it is the address of a resource or a module call.
    pub(super) fn of(block: Node<'_>, name: &str) -> Option<Self> {
        let value = block.attribute(name)?.value()?;
        let address = Address::of(block.document().text(), value)
            .filter(|address| address.kind().is_some())?;
        Some(Self { address, position: Position { file: block.file, span: value.span() } })
    }
}

/// The key by which moves with the same `from`, or with the same `to`, are found.
#[derive(PartialEq, Eq, Hash)]
struct MoveKey {
    address: Address,
    /// Whether either end of the move has an instance key. Such a move is independent of a move of the
    /// whole resource or call.
    is_instance: bool,
}

/// The first `moved` block with some [`MoveKey`].
struct FirstMove {
    other_end: Address,
    /// The position of the end that is the key.
    position: Position,
}

type Moves = HashMap<MoveKey, FirstMove>;

impl<'a> Checker<'a> {
    pub(super) fn check_refactorings(&mut self) {
        self.check_moves();
        self.check_removals();
    }

    pub(super) fn primary_blocks(&self, block_type: &str) -> Vec<Node<'a>> {
        self.sources.blocks(block_type, |file| file.has_other_blocks && file.is_primary())
    }

    /// Reports the `from` of a block if the module, or a module that it calls, still defines it.
    fn check_is_undefined(&mut self, from: &Endpoint, block_type: &str) {
        let Position { file, span } = from.position;

        let mut called: Option<Arc<Module>> = None;
        for object in from.address.objects() {
            let module = called.as_deref().unwrap_or(self.module);
            let Some(declaration) = module.symbol(&from.address.symbol_of(object)) else { return };
            let source = &module.files[declaration.file];
            if !source.is_primary() {
                return;
            }

            if object.end == from.address.steps.len() {
                let definition = match &called {
                    Some(_) => Location {
                        file: Some(self.files.get(&source.path)),
                        span: declaration.header,
                    },
                    None => self.location(
                        file,
                        Position { file: declaration.file, span: declaration.header },
                    ),
                };
                let address = &match from.address.key_of(object) {
                    Some(Step::Key(key)) => format!("{}[{key}]", declaration.symbol.address),
                    _ => declaration.symbol.address.to_string(),
                };
                return self.report(
                    file,
                    invalid_address::still_defined(span, address, block_type, definition),
                );
            }

            // A move starts in one instance of a call, which may be gone. A removal applies to all instances.
            let has_instances =
                declaration.repetition.is_some() || from.address.key_of(object).is_some();
            if has_instances && block_type == "moved" {
                return;
            }
            let Some(next) = module.called(declaration, self.files) else { return };
            called = Some(next);
        }
    }

    /// Reports moves that form a cycle, contradict an earlier move, or start at a defined address.
    fn check_moves(&mut self) {
        let mut by_from = Moves::default();
        let mut by_to = Moves::default();

        for block in self.primary_blocks("moved") {
            let Some(from) = Endpoint::of(block, "from") else { continue };
            let Some(to) = Endpoint::of(block, "to") else { continue };
            let is_instance = from.address.is_instance() || to.address.is_instance();
            let key = |address: &Address| MoveKey { address: address.clone(), is_instance };

            // The block closes a cycle if the earlier moves lead from `to` back to `from`.
            let chain = successors(Some(&to.address), |address| {
                Some(&by_from.get(&key(address))?.other_end)
            });
            if chain.take(MAX_CHAIN).any(|address| *address == from.address) {
                self.report(block.file, invalid_address::cyclic_move(to.position.span));
                continue;
            }

            // After the move of one instance, the resource or call can still have others.
            if !is_instance || self.has_instance(&from.address) == Some(true) {
                self.check_is_undefined(&from, "moved");
            }

            self.record_move(&mut by_from, key(&from.address), "from", &from, &to);
            self.record_move(&mut by_to, key(&to.address), "to", &to, &from);
        }
    }

    /// Checks whether this module has the instance at an address, if that is the same for all inputs.
    fn has_instance(&self, address: &Address) -> Option<bool> {
        let object = address.first_object().filter(|object| object.end == address.steps.len())?;
        let block = self.module.symbol(&address.symbol_of(object))?;
        let items = self.sources.items(block);
        let can_be_disabled =
            items.iter().any(|item| item.is("lifecycle") && item.attribute("enabled").is_some());
        if can_be_disabled
            || self.module.may_be_overridden()
            || !self.module.is_reliable(block)
            || !block.alternatives.is_empty()
        {
            return None;
        }

        match (block.repetition, address.key_of(object)) {
            (None, None) => Some(true),
            (Some(repetition), Some(Step::Key(key))) => {
                let argument = items.into_iter().find(|item| item.is(repetition.argument()))?;
                let instances = self.queries.analysis().typing().value_of(argument);
                Some(
                    !lacks_key(&instances, repetition, key)?
                        && !instances.marks().has(Marks::FROM_FILE),
                )
            }
            _ => Some(false),
        }
    }

    /// Records a move by the `end` in its `attribute`. Reports it if an earlier move has the same
    /// address there, and a different one at the other end.
    fn record_move(
        &mut self,
        moves: &mut Moves,
        key: MoveKey,
        attribute: &str,
        end: &Endpoint,
        other_end: &Endpoint,
    ) {
        let first = moves.entry(key).or_insert_with(|| FirstMove {
            other_end: other_end.address.clone(),
            position: end.position,
        });

        if first.other_end != other_end.address {
            let Position { file, span } = end.position;
            let first = self.location(file, first.position);
            self.report(file, invalid_address::repeated(span, "moved", attribute, first));
        }
    }

    fn check_removals(&mut self) {
        for block in self.primary_blocks("removed") {
            // The grammar reports an address with keys.
            if let Some(from) = Endpoint::of(block, "from")
                && !from.address.has_keys()
            {
                self.check_is_undefined(&from, "removed");
            }
        }
    }
}
