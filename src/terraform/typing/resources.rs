//! Resources, data sources and ephemeral resources.

use super::checker::{Checker, Evaluation, Section};
use super::entry::Entry;
use crate::messages::exposed_value;
use crate::terraform::SymbolKind as Kind;
use crate::types::{Certainty, Collection, Marks, Type};

thread_local! {
    /// Object with unknown attributes. Threads do not share it, since each use counts a reference.
    static OBJECT: Type = Type::collection(Collection::Mapping, Type::UNKNOWN).unmarked(Marks::DEFERRED);
}

/// Returns the type of an object with unknown attributes.
pub(super) fn open_object() -> Type {
    OBJECT.with(Type::clone)
}

impl Checker<'_> {
    /// Checks an argument of a provisioner or of a provider without a schema, at any depth.
    pub(super) fn argument(&mut self, entry: Entry) {
        let Some(value) = self.computed_value(entry) else { return };
        let Some(owner) = self.context.owner.map(|id| &self.declarations.all[id]) else { return };
        let is_stored = self.context.section == Section::Arguments && owner.kind != Kind::Ephemeral;
        if !is_stored || !value.all_marks().has(Marks::EPHEMERAL) {
            return;
        }
        // Only the provider knows which arguments are write-only. By convention, their names say so.
        let name = self.entries.name(entry);
        let certainty = match owner.names(self.entries) {
            _ if owner.kind == Kind::Data => Certainty::of(&value),
            ("terraform_data", _) if self.context.depth == 0 => Certainty::of(&value),
            _ if name.contains("_wo") || self.context.depth > 0 => return,
            _ => Certainty::Possible,
        };
        let place = "an argument that is not write-only";
        self.fail(certainty, exposed_value::ephemeral(self.entries.span(entry), place));
    }

    pub(super) fn resource(&mut self, body: &[Entry]) {
        self.repetition(body);
        self.lifecycle(body);
        let (entries, mut connection, mut has_destroy) = (self.entries, None, false);
        for &entry in body {
            match self.entries.name(entry) {
                "count" | "for_each" | "provider" | "lifecycle" => {}
                "depends_on" => self.addresses(entry),
                "provisioner" => {
                    for (block, _) in entries.blocks(entry, 1) {
                        let when = entries.find(&entries.body(block), "when");
                        let is_destroy = when.is_some_and(|it| entries.word(it) == "destroy");
                        has_destroy |= is_destroy;
                        self.provisioner(block, is_destroy);
                    }
                }
                "connection" if entries.is_block(entry) => connection = Some(entry),
                _ => self.entry(entry),
            }
        }
        if let Some(block) = connection {
            self.provisioner(block, has_destroy);
        }
    }

    /// Checks the `lifecycle` block in a body.
    pub(super) fn lifecycle(&mut self, body: &[Entry]) {
        let Some(lifecycle) = self.entries.find(body, "lifecycle") else { return };
        for entry in self.entries.body(lifecycle) {
            match self.entries.name(entry) {
                "precondition" => self.conditions(entry, Section::Condition),
                "postcondition" => self.conditions(entry, Section::Postcondition),
                "ignore_changes" => self.ignored_changes(entry),
                "replace_triggered_by" => self.addresses(entry),
                "enabled" => {
                    let value = self.value(entry);
                    self.expect(entry, &value, &Type::BOOL);
                    self.context.limit(Evaluation::Tested);
                }
                _ => {}
            }
        }
    }

    /// Checks a `provisioner` or a `connection` block.
    fn provisioner(&mut self, block: Entry, is_destroy: bool) {
        let body = self.entries.body(block);
        self.nested(
            if is_destroy { Section::BeforeDestroy } else { Section::AfterApply },
            |this| {
                this.context.limit(Evaluation::Validated);
                this.entries_except(&body, &["when", "on_failure"]);
            },
        );
    }
}
