//! `moved`, `removed` and `import` blocks.

use super::{Checker, TopLevel, blocks, is_primary};
use crate::messages::{invalid_address as message, unknown_block};
use crate::span::Span;
use crate::terraform::address::Address;
use crate::terraform::{Callers, SymbolKind};
use foldhash::HashMap;

/// Maximum length of a cycle of moves that is found.
const MAX_CHAIN: usize = 32;

/// The other end and the place of the first move, by one end and whether it moves a single instance.
type Moves = HashMap<(Address, bool), (Address, (usize, Span))>;

impl TopLevel<'_> {
    fn address(&self, name: &str) -> Option<(Address, Span)> {
        let value = self.value(name)?;
        let address = Address::of(self.document.text(), value)?;
        address.kind().map(|_| (address, value.span()))
    }
}

impl Checker<'_> {
    pub(super) fn refactorings(&mut self) {
        self.moves();
        self.imports();
        for block in blocks(self.unit, "removed") {
            if let Some((from, span)) = block.address("from").filter(|(from, _)| !from.has_keys()) {
                self.must_be_gone(&block, &from, span);
            }
        }
    }

    fn must_be_gone(&mut self, block: &TopLevel<'_>, from: &Address, span: Span) {
        let Some(found) = from.symbol().and_then(|address| self.module.symbol(&address)) else {
            return;
        };
        if is_primary(self.unit, &self.unit.files[found.file]) {
            let definition = self.location(block.file, (found.file, found.first.header));
            let (address, verb) = (&found.first.symbol.address, &block.block.block_type.text);
            self.report(block.file, message::still_defined(span, address, verb, definition));
        }
    }

    fn moves(&mut self) {
        // With a key at either end, a move is about one instance, and independent of moves of all.
        let mut seen: [Moves; 2] = Default::default();
        for block in blocks(self.unit, "moved") {
            let (Some(from), Some(to)) = (block.address("from"), block.address("to")) else {
                continue;
            };
            let is_instance = from.0.is_instance() || to.0.is_instance();
            let next =
                |at: &&Address| seen[0].get(&((*at).clone(), is_instance)).map(|next| &next.0);
            if std::iter::successors(Some(&to.0), next).take(MAX_CHAIN).any(|at| *at == from.0) {
                self.report(block.file, message::cyclic_move(to.1));
                continue;
            }
            if !is_instance {
                self.must_be_gone(&block, &from.0, from.1);
            }
            for (seen, (name, (own, span), (other, _))) in
                seen.iter_mut().zip([("from", &from, &to), ("to", &to, &from)])
            {
                let first = seen
                    .entry((own.clone(), is_instance))
                    .or_insert((other.clone(), (block.file, *span)));
                if first.0 != *other {
                    self.report(
                        block.file,
                        message::repeated(*span, "moved", name, self.location(block.file, first.1)),
                    );
                }
            }
        }
    }

    fn imports(&mut self) {
        let mut seen = HashMap::default();
        for block in blocks(self.unit, "import") {
            let file = block.file;
            if !self.files.get::<Callers>(&self.unit.directory).0.is_empty() {
                self.report(file, unknown_block::import_in_called_module(block.block.header));
            }
            let Some((to, span)) =
                block.address("to").filter(|(to, _)| to.kind() == Some(SymbolKind::Resource))
            else {
                continue;
            };
            if let Some(address) =
                to.symbol().filter(|it| self.module.is_complete && self.module.symbol(it).is_none())
            {
                self.report(file, message::undefined_import(span, &address));
            }
            if to.is_constant()
                && block.value("for_each").is_none()
                && let Some(first) = seen.insert(to, (file, span))
            {
                self.report(
                    file,
                    message::repeated(span, "import", "to", self.location(file, first)),
                );
            }
        }
    }
}
