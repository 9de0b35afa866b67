//! References in the blocks that only test files have: `run`, `variables` and `override_module`.
//!
//! A test also names symbols without referring to them in its own module. For example, `variables { size = 1 }`
//! names `var.size`. Such a name is recorded as a [`SymbolMention`], so that an editor can find and rename it.

use super::FileReferences;
use super::collector::{ParentBlock, ReferenceCollector};
use super::uses::{RunWithModule, SymbolMention};
use crate::languages::terraform::model::{Symbol, SymbolKind};
use crate::syntax::document::Node;

impl<'t> ReferenceCollector<'t> {
    /// Visits a `run` block. With a `module` block, its expressions refer to that module.
    pub(super) fn visit_run(&mut self, block: Node<'t>) {
        let first_reference = self.collected.references.len();
        let first_mention = self.collected.mentions.len();
        let first_call_use = self.collected.call_uses.len();

        let mut source = None;
        for item in block.items().iter() {
            match &*item.name() {
                "module" if item.is_block() => source = Some(read_source(item)),
                "variables" | "override_module" if item.is_block() => {
                    for nested in item.blocks(0) {
                        self.visit_test_block(nested);
                    }
                }
                _ => self.visit_item(item, ParentBlock::Resource),
            }
        }

        // With a `module` block, the names that were found belong to the module at `source`, not to the
        // module under test. So they only count as mentions.
        let Some(source) = source else { return };
        self.collected.call_uses.truncate(first_call_use);
        self.convert_to_mentions(first_reference);
        for mention in &mut self.collected.mentions[first_mention..] {
            mention.source.get_or_insert_with(|| source.clone());
        }

        if let Some(label) = block.label() {
            self.collected.runs.push(RunWithModule { label: label.text.into(), source });
        }
    }

    /// Turns the references from the index `start` on into mentions, except for references to providers.
    fn convert_to_mentions(&mut self, start: usize) {
        let FileReferences { references, mentions, .. } = &mut self.collected;
        let foreign_references = references
            .extract_if(start.., |reference| reference.symbol.kind != SymbolKind::Provider);

        for reference in foreign_references {
            // `module.network.id` also mentions the output `id` of the call `network`.
            if let Some(output) = reference.output {
                let calls = vec![reference.symbol.name().into()];
                let symbol = Symbol::new(SymbolKind::Output, &[&output.name]);
                mentions.push(SymbolMention::new(calls, symbol, output.span));
            }
            mentions.push(SymbolMention::new(Vec::new(), reference.symbol, reference.name));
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
            self.collected.mentions.push(SymbolMention::new(
                Vec::new(),
                symbol,
                variable.name_span(),
            ));
            self.visit_ordinary_item(variable);
        }
    }

    /// Visits a block that sets the outputs of the module call in its `target`.
    ///
    /// ```hcl
    /// override_module {
    ///   target  = module.network
    ///   outputs = { id = "vpc-1" }
    /// }
    /// ```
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
                let name = self.document.without_quotes(key.span);
                self.collected.mentions.push(SymbolMention::new(calls.clone(), symbol, name));
            }
        }
    }

    /// Visits the `target` of a block, and returns the names of the calls in it.
    fn visit_target(&mut self, block: Node<'t>) -> Vec<Box<str>> {
        let first_reference = self.collected.references.len();
        let first_mention = self.collected.mentions.len();
        if let Some(target) = block.items().find("target") {
            self.visit_item(target, ParentBlock::Plain);
        }

        // In `module.a.module.b`, `a` is recorded as a reference and `b` as a mention.
        let FileReferences { references, mentions, .. } = &self.collected;
        let outermost_call =
            references[first_reference..].iter().map(|reference| &reference.symbol);
        let nested_calls = mentions[first_mention..].iter().map(|mention| &mention.symbol);
        outermost_call.chain(nested_calls).map(|call| call.name().into()).collect()
    }
}

/// Returns the `source` of the `module` block in a run, or the empty string if it is not a literal.
fn read_source(block: Node<'_>) -> Box<str> {
    match block.attribute("source").and_then(Node::literal) {
        Some(literal) => literal.text.into(),
        None => Box::default(),
    }
}
