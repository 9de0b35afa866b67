//! The checks of definitions: duplicates, unused ones and cycles.

use super::names::Definition;
use super::{Checker, Item, Kind, Repeats};
use crate::analysis::cycles::find_cycles;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::{Location, RelatedFile};
use crate::id::FileId;
use crate::messages::{duplicate_definition, reference_cycle, unused_definition};
use foldhash::HashSet;

impl<'a> Checker<'a> {
    /// Returns the item of a definition.
    pub(crate) fn defining(&self, id: usize) -> Item<'a> {
        self.unit.item(self.names.definitions[id].item)
    }

    /// Returns the definition that a name has in `file`, if that is certain.
    pub(crate) fn definition(&self, kind: &Kind, name: &str, file: FileId) -> Option<usize> {
        match (self.names.find(kind, name), kind.repeats) {
            ([only], _) => Some(*only),
            // Files whose names clash can still be used on their own.
            (all, Repeats::Rejected) => {
                all.iter().copied().find(|id| self.defining(*id).file == file)
            }
            (_, Repeats::Allowed) => None,
        }
    }

    /// Reports repeated names. `across_files` says whether the files are certainly used together.
    pub(crate) fn check_duplicates(&mut self, across_files: bool) {
        for (id, Definition { mention, .. }) in self.names.definitions.iter().enumerate() {
            let mut all = self.names.find(mention.kind, &mention.name).iter().copied();
            let first = all
                .find(|other| across_files || self.defining(*other).file == mention.file)
                .unwrap_or(id);
            // The same attribute twice in a block is a mistake in any language.
            let is_same_block = self.defining(first).top().id == self.defining(id).top().id;
            if is_same_block || mention.kind.repeats == Repeats::Allowed {
                continue;
            }

            let first = &self.names.definitions[first].mention;
            let other_file = (first.file != mention.file)
                .then(|| self.files.get::<RelatedFile>(&self.unit.paths[first.file]));
            let first = Location { file: other_file, span: first.span };
            let diagnostic = duplicate_definition::duplicate(
                mention.span,
                mention.kind.noun,
                &mention.name,
                first,
            );
            self.found.push(UnitDiagnostic::new(mention.file, diagnostic));
        }
    }

    pub(super) fn check_unused(&mut self) {
        let mentions = self.names.uses.iter().chain(&self.intended);
        let used: HashSet<_> = mentions.map(|mention| (mention.kind.noun, &mention.name)).collect();
        let computed: HashSet<_> = self.names.computed.iter().map(|place| place.noun).collect();

        for (id, Definition { mention, .. }) in self.names.definitions.iter().enumerate() {
            let noun = mention.kind.noun;
            if mention.kind.is_value
                && !used.contains(&(noun, &mention.name))
                && !computed.contains(noun)
                && !self.tool.rules.is_used_elsewhere(self.defining(id), &mention.name, self.files)
            {
                let diagnostic = unused_definition::unused(mention.span, noun, &mention.name);
                self.found.push(UnitDiagnostic::new(mention.file, diagnostic));
            }
        }
    }

    pub(super) fn check_cycles(&mut self) {
        let all = 0..self.dependencies.len();
        for cycle in find_cycles(all, |id| self.dependencies[id].iter().copied()) {
            let mention = |id: &usize| &self.names.definitions[*id].mention;
            let addresses: Vec<_> = cycle.vertices.iter().map(|id| mention(id).address()).collect();
            let file = mention(&cycle.vertices[0]).file;
            self.report_in(file, [reference_cycle::cycle(cycle.edge, &addresses)]);
        }
    }
}
