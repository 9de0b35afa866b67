//! `moved`, `removed` and `import` blocks.

use super::{Checker, Position};
use crate::messages::{invalid_address, unknown_block};
use crate::syntax::document::Node;
use crate::terraform::address::Address;
use crate::terraform::model::{ModuleFile, SymbolKind, callers};
use foldhash::HashMap;
use std::iter::successors;

/// Maximum length of a cycle of moves that is found.
const MAX_CHAIN: usize = 32;

/// The value of `from` or `to`.
struct End {
    address: Address,
    position: Position,
}

impl End {
    fn of(block: Node<'_>, name: &str) -> Option<Self> {
        let value = block.attribute(name)?.value()?;
        let address = Address::of(block.document().text(), value)
            .filter(|address| address.kind().is_some())?;
        Some(Self { address, position: Position { file: block.file, span: value.span() } })
    }
}

/// What a move starts or ends at.
#[derive(PartialEq, Eq, Hash)]
struct Moved {
    address: Address,
    /// With a key at either end, a move is about one instance, and independent of moves of all.
    is_instance: bool,
}

/// The first move that starts or ends at something.
struct FirstMove {
    other_end: Address,
    position: Position,
}

impl<'a> Checker<'a> {
    pub(super) fn check_refactorings(&mut self) {
        self.check_moves();
        self.check_imports();
        for block in self.primary_blocks("removed") {
            if let Some(from) = End::of(block, "from").filter(|from| !from.address.has_keys()) {
                self.require_gone(&from, "removed");
            }
        }
    }

    fn primary_blocks(&self, block_type: &str) -> Vec<Node<'a>> {
        self.sources.blocks(block_type, ModuleFile::is_primary)
    }

    /// Reports the `from` of a block if the module still defines it.
    fn require_gone(&mut self, from: &End, block_type: &str) {
        let Some(found) = from.address.symbol().and_then(|address| self.module.symbol(&address))
        else {
            return;
        };
        if self.module.files[found.file].is_primary() {
            let Position { file, span } = from.position;
            let definition = self.location(file, Position { file: found.file, span: found.header });
            self.report(
                file,
                invalid_address::still_defined(span, &found.symbol.address, block_type, definition),
            );
        }
    }

    fn check_moves(&mut self) {
        let mut by_start: HashMap<Moved, FirstMove> = HashMap::default();
        let mut by_end = HashMap::default();
        for block in self.primary_blocks("moved") {
            let Some((from, to)) = End::of(block, "from").zip(End::of(block, "to")) else {
                continue;
            };
            let is_instance = from.address.is_instance() || to.address.is_instance();
            let moved = |address: &Address| Moved { address: address.clone(), is_instance };
            let chain = successors(Some(&to.address), |address| {
                Some(&by_start.get(&moved(address))?.other_end)
            });
            if chain.take(MAX_CHAIN).any(|address| *address == from.address) {
                self.report(block.file, invalid_address::cyclic_move(to.position.span));
                continue;
            }
            if !is_instance {
                self.require_gone(&from, "moved");
            }
            for (seen, name, own, other) in
                [(&mut by_start, "from", &from, &to), (&mut by_end, "to", &to, &from)]
            {
                let this_move =
                    || FirstMove { other_end: other.address.clone(), position: own.position };
                let first = seen.entry(moved(&own.address)).or_insert_with(this_move);
                if first.other_end != other.address {
                    let first = self.location(block.file, first.position);
                    self.report(
                        block.file,
                        invalid_address::repeated(own.position.span, "moved", name, first),
                    );
                }
            }
        }
    }

    fn check_imports(&mut self) {
        let mut seen = HashMap::default();
        for block in self.primary_blocks("import") {
            let file = block.file;
            if !callers(&self.module.directory, self.files).is_empty() {
                self.report(file, unknown_block::import_in_called_module(block.header()));
            }
            let Some(to) =
                End::of(block, "to").filter(|to| to.address.kind() == Some(SymbolKind::Resource))
            else {
                continue;
            };
            let span = to.position.span;
            if self.module.is_complete
                && let Some(address) = to.address.symbol()
                && self.module.symbol(&address).is_none()
            {
                self.report(file, invalid_address::undefined_import(span, &address));
            }
            if to.address.is_constant()
                && block.attribute("for_each").is_none()
                && let Some(first) = seen.insert(to.address, to.position)
            {
                self.report(
                    file,
                    invalid_address::repeated(span, "import", "to", self.location(file, first)),
                );
            }
        }
    }
}
