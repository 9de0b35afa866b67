//! The checks of definitions: duplicates, unused definitions and cycles.

use super::{NameMention, RepeatPolicy, TableChecker, TableItem, ToolNameKind};
use crate::diagnostic::{Location, RelatedFile, UnitDiagnostic};
use crate::id::FileId;
use crate::messages::{duplicate_definition, reference_cycle, unused_definition};
use foldhash::HashSet;

/// The files in which a name must not be defined twice.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DuplicateScope {
    /// Each file can be used on its own.
    File,
    /// The files of the unit are certainly used together.
    Unit,
}

impl<'a> TableChecker<'a> {
    /// Returns the item of a definition.
    pub(crate) fn defining_item(&self, id: usize) -> TableItem<'a> {
        self.unit.item(self.names.definitions[id].item)
    }

    /// Returns the definition that a name has in `file`, if that is certain.
    pub(crate) fn definition(
        &self,
        kind: &ToolNameKind,
        name: &str,
        file: FileId,
    ) -> Option<usize> {
        let candidates = self.names.find(kind, name);
        if let [only] = candidates {
            return Some(*only);
        }

        match kind.repeats {
            // Files whose names clash can still be used on their own.
            RepeatPolicy::Rejected => {
                candidates.iter().copied().find(|id| self.defining_item(*id).file == file)
            }
            RepeatPolicy::Allowed => None,
        }
    }

    /// Reports each definition that repeats an earlier name.
    pub(crate) fn check_duplicates(&mut self, scope: DuplicateScope) {
        for (id, definition) in self.names.definitions.iter().enumerate() {
            let mention = &definition.mention;
            if mention.kind.repeats == RepeatPolicy::Allowed {
                continue;
            }

            // This also skips the first definition itself. The same attribute twice in one block is a
            // mistake in any language, and is not reported here.
            let first_id = self.first_definition(mention, scope).unwrap_or(id);
            if self.defining_item(first_id).top().id == self.defining_item(id).top().id {
                continue;
            }

            let first = &self.names.definitions[first_id].mention;
            let other_file = if first.file == mention.file {
                None
            } else {
                Some(self.files.get::<RelatedFile>(&self.unit.paths[first.file]))
            };
            let diagnostic = duplicate_definition::duplicate(
                mention.span,
                mention.kind.noun,
                &mention.name,
                Location { file: other_file, span: first.span },
            );
            self.diagnostics.push(UnitDiagnostic::new(mention.file, diagnostic));
        }
    }

    /// Returns the first definition of a name in the file of its mention, or in the whole unit.
    fn first_definition(&self, mention: &NameMention, scope: DuplicateScope) -> Option<usize> {
        let mut candidates = self.names.find(mention.kind, &mention.name).iter().copied();
        match scope {
            DuplicateScope::File => {
                candidates.find(|id| self.defining_item(*id).file == mention.file)
            }
            DuplicateScope::Unit => candidates.next(),
        }
    }

    /// Reports the values that nothing refers to.
    pub(super) fn check_unused(&mut self) {
        let mentions = self.names.uses.iter().chain(&self.intended_names);
        let used_names: HashSet<_> =
            mentions.map(|mention| (mention.kind.noun, &mention.name)).collect();
        let computed_kinds: HashSet<_> =
            self.names.computed.iter().map(|computed| computed.kind.noun).collect();

        for (id, definition) in self.names.definitions.iter().enumerate() {
            let NameMention { kind, name, file, span } = &definition.mention;
            if !kind.is_value {
                continue;
            }

            let may_be_used = used_names.contains(&(kind.noun, name))
                || computed_kinds.contains(kind.noun)
                || self.tool.rules.is_used_elsewhere(self.defining_item(id), name, self.files);
            if !may_be_used {
                let diagnostic = unused_definition::unused(*span, kind.noun, name);
                self.diagnostics.push(UnitDiagnostic::new(*file, diagnostic));
            }
        }
    }

    /// Reports the definitions that depend on themselves.
    pub(super) fn check_cycles(&mut self) {
        for cycle in self.dependencies.cycles() {
            let diagnostic =
                reference_cycle::cycle(cycle.edge, &self.names.addresses(&cycle.vertices));
            self.report(self.defining_item(cycle.vertices[0]), diagnostic);
        }
    }
}
