//! Checks the top-level blocks that have no value: `import`, `check`, `provider` and `action`.

use crate::syntax::document::Node;
use crate::terraform::providers;
use crate::terraform::typing::checker::Checker;
use crate::terraform::typing::context::{Context, Occasions, Section};

impl<'m> Checker<'m> {
    /// Checks the `import`, `check`, `provider` and `action` blocks of a file.
    pub(in crate::terraform::typing) fn check_other_blocks(&mut self, file: usize) {
        for item in self.sources.top_level(file) {
            match &*item.name() {
                "import" => self.check_each_block(item, 0, Self::check_import),
                "check" => self.check_each_block(item, 1, Self::check_assertions),
                "provider" => self.check_each_block(item, 1, Self::check_provider),
                "action" => self.check_each_block(item, 2, Self::check_action),
                _ => {}
            }
        }
    }

    /// Runs `check` in a new context for each block of a top-level item. In JSON, an item can have several.
    fn check_each_block(
        &mut self,
        item: Node<'m>,
        label_count: usize,
        check: fn(&mut Self, Node<'m>),
    ) {
        for block in item.blocks(label_count) {
            self.context = Context::default();
            check(self, block);
        }
    }

    fn check_assertions(&mut self, check: Node<'m>) {
        self.context.limit(Occasions::InSomePlans);
        for assertion in check.items().iter().filter(|item| item.is("assert")) {
            self.check_conditions(assertion, Section::Condition);
        }
    }

    fn check_provider(&mut self, block: Node<'m>) {
        let definitions = &self.module.files[block.file].definitions;
        let is_used = match definitions.iter().find(|other| other.node == Some(block.id())) {
            Some(definition) => providers::is_used(definition, self.module, self.files),
            None => false,
        };

        // Terraform may never look at the arguments of an unused provider.
        if !is_used {
            self.context.is_in_unused_provider = true;
            self.context.limit(Occasions::ForSomeInputs);
        }

        self.check_provider_or_action_body(block);
    }

    fn check_action(&mut self, block: Node<'m>) {
        self.context.is_in_action = true;
        self.check_provider_or_action_body(block);
    }

    /// Checks the body of a provider or an action.
    fn check_provider_or_action_body(&mut self, block: Node<'m>) {
        let items: Vec<_> = block.items().iter().collect();
        self.check_repetition(&items);
        self.check_items_except(
            items.into_iter(),
            &["count", "for_each", "alias", "version", "provider"],
        );
    }
}
