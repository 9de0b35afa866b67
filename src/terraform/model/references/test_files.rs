//! The blocks of tests.

use super::collector::{Collector, Level};
use super::uses::{Mention, TestRun};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Symbol, SymbolKind};

impl<'t> Collector<'t> {
    /// Visits a `run` block. With a `module` block, its expressions refer to that module.
    pub(super) fn run(&mut self, block: Node<'t>) {
        let first_reference = self.found.references.len();
        let first_mention = self.found.mentions.len();
        let first_call_use = self.found.call_uses.len();
        let mut source: Option<Box<str>> = None;
        for item in block.items().iter() {
            match &*item.name() {
                "module" if item.is_block() => {
                    let literal = item.attribute("source").and_then(Node::literal);
                    source = Some(literal.map(|literal| literal.text.into()).unwrap_or_default());
                }
                "variables" | "override_module" if item.is_block() => {
                    item.blocks(0).into_iter().for_each(|block| self.test_block(block));
                }
                _ => self.item(item, Level::Resource),
            }
        }
        let Some(source) = source else { return };
        self.found.call_uses.truncate(first_call_use);
        self.references_to_mentions(first_reference);
        for mention in &mut self.found.mentions[first_mention..] {
            mention.source.get_or_insert_with(|| source.clone());
        }
        self.found
            .runs
            .extend(block.label().map(|label| TestRun { label: label.text.into(), source }));
    }

    /// Turns the references from `first` on into mentions, except for those to providers.
    fn references_to_mentions(&mut self, first: usize) {
        let foreign = self
            .found
            .references
            .extract_if(first.., |found| found.symbol.kind != SymbolKind::Provider);
        for reference in foreign {
            self.found.mentions.extend(reference.output.map(|output| Mention {
                source: None,
                calls: vec![reference.symbol.name().into()],
                symbol: Symbol::new(SymbolKind::Output, &[&output.name]),
                name: output.span,
            }));
            self.found.mentions.push(Mention {
                source: None,
                calls: Vec::new(),
                symbol: reference.symbol,
                name: reference.name,
            });
        }
    }

    /// Visits a block that sets variables, or the outputs of a module call.
    pub(super) fn test_block(&mut self, block: Node<'t>) {
        if block.is("variables") {
            for variable in block.items().iter() {
                self.mention(
                    &[],
                    Symbol::new(SymbolKind::Variable, &[&variable.name()]),
                    variable.name_span(),
                );
                self.content(variable);
            }
            return;
        }
        let calls = self.target_calls(block);
        for outputs in block.items().iter().filter(|item| !item.is("target")) {
            self.content(outputs);
            let in_object =
                outputs.entries().map(|entries| entries.into_iter().map(|(key, _)| key).collect());
            let keys: Vec<_> =
                in_object.unwrap_or_else(|| outputs.items().iter().map(Node::key).collect());
            for key in keys {
                self.mention(
                    &calls,
                    Symbol::new(SymbolKind::Output, &[&key.text]),
                    self.document.without_quotes(key.span),
                );
            }
        }
    }

    /// Visits the `target` of a block, and returns the names of the calls in it.
    fn target_calls(&mut self, block: Node<'t>) -> Vec<Box<str>> {
        let first_reference = self.found.references.len();
        let first_mention = self.found.mentions.len();
        if let Some(target) = block.items().find("target") {
            self.item(target, Level::Plain);
        }
        let outermost = self.found.references[first_reference..].iter().map(|found| &found.symbol);
        let nested = self.found.mentions[first_mention..].iter().map(|found| &found.symbol);
        outermost.chain(nested).map(|call| call.name().into()).collect()
    }

    fn mention(&mut self, calls: &[Box<str>], symbol: Symbol, name: Span) {
        self.found.mentions.push(Mention { source: None, calls: calls.to_vec(), symbol, name });
    }
}
