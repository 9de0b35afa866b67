//! Indexing of the blocks of tests.

use super::{Indexer, name_of};
use crate::span::Span;
use crate::syntax::document::{Block, Item};
use crate::syntax::parse::keys;
use crate::terraform::connections::Mention;
use crate::terraform::{Symbol, SymbolKind};

impl<'t> Indexer<'t> {
    /// Indexes a `run` block. With a `module` block, its expressions refer to that module.
    pub(super) fn run(&mut self, block: &Block<'t>) {
        let (references, mentions) = (self.index.references.len(), self.connections.mentions.len());
        let uses = self.connections.uses.len();
        let mut source = None;
        for item in self.items(block.body, false) {
            match (name_of(&item), &item) {
                ("module", Item::Block(module)) => {
                    source = Some(self.source(module).unwrap_or_default());
                }
                ("variables" | "override_module", Item::Block(block)) => self.test_block(block),
                _ => self.item(&item, 1),
            }
        }
        let Some(source) = source else { return };
        let connections = &mut self.connections;
        connections.uses.truncate(uses);
        let foreign = self
            .index
            .references
            .extract_if(references.., |found| found.symbol.kind != SymbolKind::Provider);
        for found in foreign {
            connections.mentions.extend(found.output.map(|output| Mention {
                source: None,
                calls: vec![found.symbol.name().into()],
                symbol: Symbol::new(SymbolKind::Output, &[&output.name]),
                name: output.span,
            }));
            connections.mentions.push(Mention {
                source: None,
                calls: Vec::new(),
                symbol: found.symbol,
                name: found.name,
            });
        }
        for mention in &mut connections.mentions[mentions..] {
            mention.source.get_or_insert_with(|| source.clone());
        }
        connections
            .runs
            .extend(block.labels.first().map(|label| (label.text.as_ref().into(), source)));
    }

    fn source(&self, module: &Block<'t>) -> Option<Box<str>> {
        self.items(module.body, false).into_iter().find_map(|item| match item {
            Item::Attribute(source) if source.name.text == "source" => {
                Some(self.string(source.value)?.name)
            }
            _ => None,
        })
    }

    /// Indexes a block that sets variables, or the outputs of a module call.
    pub(super) fn test_block(&mut self, block: &Block<'t>) {
        let items = self.items(block.body, false);
        if block.block_type.text == "variables" {
            for item in &items {
                self.mention(&[], SymbolKind::Variable, &item.name().text, item.name().span);
                self.content(item);
            }
            return;
        }
        let (references, mentions) = (self.index.references.len(), self.connections.mentions.len());
        let (targets, others): (Vec<_>, Vec<_>) =
            items.iter().partition(|item| name_of(item) == "target");
        for target in targets {
            self.item(target, 0);
        }
        let first = self.index.references[references..].iter().map(|found| &found.symbol);
        let rest = self.connections.mentions[mentions..].iter().map(|found| &found.symbol);
        let calls: Vec<Box<str>> = first.chain(rest).map(|call| call.name().into()).collect();
        for item in others {
            self.content(item);
            match item {
                Item::Attribute(outputs) => {
                    let start = outputs.value.span().start;
                    for (name, span, _) in
                        self.document.expression(outputs.value).into_iter().flat_map(keys)
                    {
                        self.mention(&calls, SymbolKind::Output, name, span.shifted(start));
                    }
                }
                Item::Block(outputs) => {
                    for item in self.items(outputs.body, false) {
                        self.mention(
                            &calls,
                            SymbolKind::Output,
                            &item.name().text,
                            item.name().span,
                        );
                    }
                }
            }
        }
    }

    fn mention(&mut self, calls: &[Box<str>], kind: SymbolKind, name: &str, span: Span) {
        let (symbol, name) = (Symbol::new(kind, &[name]), self.without_quotes(span));
        self.connections.mentions.push(Mention {
            source: None,
            calls: calls.to_vec(),
            symbol,
            name,
        });
    }
}
