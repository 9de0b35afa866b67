//! References in the blocks that only test files have: `run`, `variables` and `override_module`.

use super::collector::{Collector, Level};
use super::uses::{Mention, TestRun};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Symbol, SymbolKind};

impl<'t> Collector<'t> {
    /// Visits a `run` block. With a `module` block, its expressions refer to that module.
    pub(super) fn visit_run(&mut self, block: Node<'t>) {
        let first_reference = self.found.references.len();
        let first_mention = self.found.mentions.len();
        let first_call_use = self.found.call_uses.len();

        let mut source: Option<Box<str>> = None;
        for item in block.items().iter() {
            match &*item.name() {
                "module" if item.is_block() => {
                    let literal = item.attribute("source").and_then(Node::literal);
                    // A source that is not a literal becomes the empty string.
                    source = Some(literal.map(|literal| literal.text.into()).unwrap_or_default());
                }
                "variables" | "override_module" if item.is_block() => {
                    for nested in item.blocks(0) {
                        self.visit_test_block(nested);
                    }
                }
                _ => self.visit_item(item, Level::Resource),
            }
        }

        // With a `module` block, the names that were found belong to the module at `source`, not to the
        // module under test. So they only count as mentions.
        let Some(source) = source else { return };
        self.found.call_uses.truncate(first_call_use);
        self.references_to_mentions(first_reference);
        for mention in &mut self.found.mentions[first_mention..] {
            mention.source.get_or_insert_with(|| source.clone());
        }

        if let Some(label) = block.label() {
            self.found.runs.push(TestRun { label: label.text.into(), source });
        }
    }

    /// Turns the references from `first` on into mentions, except for those to providers.
    fn references_to_mentions(&mut self, first: usize) {
        let foreign = self
            .found
            .references
            .extract_if(first.., |found| found.symbol.kind != SymbolKind::Provider);

        for reference in foreign {
            if let Some(output) = reference.output {
                self.found.mentions.push(Mention {
                    source: None,
                    calls: vec![reference.symbol.name().into()],
                    symbol: Symbol::new(SymbolKind::Output, &[&output.name]),
                    name: output.span,
                });
            }
            self.found.mentions.push(Mention {
                source: None,
                calls: Vec::new(),
                symbol: reference.symbol,
                name: reference.name,
            });
        }
    }

    /// Visits a `variables` or `override_module` block.
    pub(super) fn visit_test_block(&mut self, block: Node<'t>) {
        if block.is("variables") {
            self.visit_variables(block);
        } else {
            self.visit_override_module(block);
        }
    }

    fn visit_variables(&mut self, block: Node<'t>) {
        for variable in block.items().iter() {
            let symbol = Symbol::new(SymbolKind::Variable, &[&variable.name()]);
            self.add_mention(&[], symbol, variable.name_span());
            self.visit_ordinary_item(variable);
        }
    }

    /// Visits a block that sets the outputs of the module call in its `target`.
    fn visit_override_module(&mut self, block: Node<'t>) {
        let calls = self.visit_target(block);
        for outputs in block.items().iter().filter(|item| !item.is("target")) {
            self.visit_ordinary_item(outputs);

            // The outputs are an object or a block.
            let keys: Vec<_> = match outputs.entries() {
                Some(entries) => entries.into_iter().map(|(key, _)| key).collect(),
                None => outputs.items().iter().map(Node::key).collect(),
            };
            for key in keys {
                let symbol = Symbol::new(SymbolKind::Output, &[&key.text]);
                self.add_mention(&calls, symbol, self.document.without_quotes(key.span));
            }
        }
    }

    /// Visits the `target` of a block, and returns the names of the calls in it.
    fn visit_target(&mut self, block: Node<'t>) -> Vec<Box<str>> {
        let first_reference = self.found.references.len();
        let first_mention = self.found.mentions.len();
        if let Some(target) = block.items().find("target") {
            self.visit_item(target, Level::Plain);
        }

        // In `module.a.module.b`, `a` is recorded as a reference and `b` as a mention.
        let outermost = self.found.references[first_reference..].iter().map(|found| &found.symbol);
        let nested = self.found.mentions[first_mention..].iter().map(|found| &found.symbol);
        outermost.chain(nested).map(|call| call.name().into()).collect()
    }

    fn add_mention(&mut self, calls: &[Box<str>], symbol: Symbol, name: Span) {
        self.found.mentions.push(Mention { source: None, calls: calls.to_vec(), symbol, name });
    }
}
