//! Resolution of shared bodies, which `ref` attributes refer to. References can be recursive, and
//! can point to later blocks or imported documents.

use super::{Loader, Pending};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_schema;
use crate::schema::{Body, BodyId, Item};
use std::collections::{HashMap, HashSet};

impl Loader<'_> {
    /// Replaces placeholders with the bodies that they refer to, after all documents have been
    /// read.
    pub(super) fn resolve_refs(&mut self) {
        let mut targets: HashMap<BodyId, BodyId> = HashMap::new();
        let pending = std::mem::take(&mut self.pending);
        for reference in &pending {
            match self.target(reference) {
                Ok(Some(target)) => {
                    targets.insert(reference.body, target);
                }
                // The failed import has already been reported.
                Ok(None) => {}
                Err(diagnostic) => self.fault(reference.document, *diagnostic),
            }
        }

        // A reference can point to another reference. Cache the end of each chain, so that long
        // chains are followed only once.
        let mut ends: HashMap<BodyId, BodyId> = HashMap::new();
        for reference in &pending {
            let mut chain = vec![reference.body];
            let mut in_chain = HashSet::from([reference.body]);
            let end = loop {
                let at = chain[chain.len() - 1];
                if let Some(end) = ends.get(&at) {
                    break *end;
                }
                let Some(next) = targets.get(&at) else { break at };
                if in_chain.insert(*next) {
                    chain.push(*next);
                    continue;
                }

                let cycle = chain.iter().position(|body| body == next).unwrap_or(0);
                let cycle: HashSet<BodyId> = chain[cycle..].iter().copied().collect();
                let first = pending.iter().find(|other| cycle.contains(&other.body));
                let broken = first.unwrap_or(reference);
                let diagnostic = invalid_schema::reference_cycle(broken.span, &broken.names);
                self.fault(broken.document, diagnostic);
                targets.remove(&broken.body);
                break broken.body;
            };
            ends.extend(chain.into_iter().map(|body| (body, end)));
        }

        let end = |id: BodyId| ends.get(&id).copied().unwrap_or(id);
        for body in self.schema.bodies_mut() {
            for item in &mut body.items {
                if let Item::Block(block) = item {
                    block.body = end(block.body);
                }
            }
        }
    }

    /// Returns the body that a block refers to, or `None` if it is in a document that could not be
    /// imported.
    fn target(&self, reference: &Pending) -> Result<Option<BodyId>, Box<Diagnostic>> {
        let Pending { document, names, span, .. } = reference;
        let document = *document;
        let span = *span;
        let unknown = |what: &str, name: &str, mut known: Vec<&str>| {
            known.sort_unstable();
            Box::new(invalid_schema::unknown_reference(span, what, name, &known))
        };

        // An import passes on its own imports, as in `library.network.block_header.server`.
        let (mut of, mut rest) = (document, names.as_str());
        let id = loop {
            let aliases = &self.documents[of].aliases;
            let Some((first, after)) =
                rest.split_once('.').filter(|_| rest.contains("block_header."))
            else {
                return Err(invalid_schema::not_a_reference(span).into());
            };
            if first == "block_header" {
                break after;
            }

            let after_alias = |(alias, imported): (&String, &Option<usize>)| {
                Some((*imported, rest.strip_prefix(alias)?.strip_prefix('.')?))
            };
            match aliases.iter().filter_map(after_alias).min_by_key(|(_, after)| after.len()) {
                Some((Some(imported), after)) => (of, rest) = (imported, after),
                Some((None, _)) => return Ok(None),
                None => {
                    return Err(unknown(
                        "import",
                        first,
                        aliases.keys().map(String::as_str).collect(),
                    ));
                }
            }
        };

        if let Some((body, _)) = self.documents[of].ids.get(id) {
            return Ok(Some(*body));
        }
        Err(unknown("ID", id, self.documents[of].ids.keys().map(String::as_str).collect()))
    }

    /// Clears all bodies that are not reachable from the document with the index `first`, so that
    /// they do not appear in messages.
    pub(super) fn drop_unused(&mut self, first: usize) {
        let Some(root) = self.documents[first].root else { return };
        let used: HashSet<BodyId> = self.schema.reachable_from(root).collect();

        for (id, body) in self.schema.bodies_mut().enumerate() {
            if !used.contains(&BodyId(id)) {
                *body = Body { origin: body.origin, ..Body::default() };
            }
        }
    }

    /// Adds an open body as a placeholder for a reference that is not resolved yet or is invalid.
    pub(super) fn placeholder(&mut self) -> BodyId {
        self.schema.add(Body { open: true, ..Body::default() })
    }
}
