//! Resolution of shared bodies, which `ref` attributes refer to. References can be recursive, and
//! can point to later blocks or imported documents.
//!
//! ```hcl
//! ref = block_header.server                 # the block with `id = "server"`
//! ref = network.block_header.server         # that block in the import `network`
//! ref = library.network.block_header.server # that block in an import of the import `library`
//! ```

use super::SchemaLoader;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_schema;
use crate::schema::{Body, BodyId, Item};
use crate::span::Span;
use indexmap::IndexSet;
use std::collections::{HashMap, HashSet};
use std::mem;

/// The part of a reference between the aliases of imports and the ID.
pub(super) const ID_PREFIX: &str = "block_header.";

/// A `ref` that is resolved after all documents have been read.
pub(super) struct PendingRef {
    /// The body that the block has until then.
    pub(super) placeholder: BodyId,
    pub(super) file: usize,
    /// Reference as written, such as `block_header.node`.
    pub(super) path: String,
    pub(super) span: Span,
}

impl SchemaLoader<'_> {
    /// Adds an open body as a placeholder for a reference that is not resolved yet or is invalid.
    pub(super) fn add_placeholder(&mut self) -> BodyId {
        self.schema.add(Body { open: true, ..Body::default() })
    }

    /// Replaces placeholders with the bodies that they refer to.
    pub(super) fn resolve_refs(&mut self) {
        let references = mem::take(&mut self.pending_refs);
        let direct_targets = self.direct_targets(&references);
        let final_targets = self.final_targets(&references, &direct_targets);

        for item in self.schema.bodies_mut().flat_map(|body| &mut body.items) {
            if let Item::Block(block) = item
                && let Some(&target) = final_targets.get(&block.body)
            {
                block.body = target;
            }
        }
    }

    /// Clears all bodies that are not reachable from `root`, so that they do not appear in messages.
    pub(super) fn clear_unreachable_bodies(&mut self, root: BodyId) {
        let reachable: HashSet<BodyId> = self.schema.reachable_from(root).collect();

        for (index, body) in self.schema.bodies_mut().enumerate() {
            if !reachable.contains(&BodyId(index)) {
                *body = Body { origin: body.origin, ..Body::default() };
            }
        }
    }

    /// Returns the body that each placeholder refers to, which can be another placeholder.
    fn direct_targets(&mut self, references: &[PendingRef]) -> HashMap<BodyId, BodyId> {
        let mut targets = HashMap::new();
        for reference in references {
            match self.look_up(reference) {
                Ok(Some(target)) => {
                    targets.insert(reference.placeholder, target);
                }
                // The failed import has already been reported.
                Ok(None) => {}
                Err(diagnostic) => self.report(reference.file, *diagnostic),
            }
        }
        targets
    }

    /// Returns the body at the end of the chain of references that starts at each placeholder.
    fn final_targets(
        &mut self,
        references: &[PendingRef],
        direct_targets: &HashMap<BodyId, BodyId>,
    ) -> HashMap<BodyId, BodyId> {
        let mut final_targets = HashMap::new();

        for reference in references {
            let mut chain = IndexSet::new();
            let mut current = reference.placeholder;

            let end = loop {
                // Reuse earlier results, so that a long chain is followed only once.
                if let Some(&end) = final_targets.get(&current) {
                    break end;
                }

                let (position, is_new) = chain.insert_full(current);
                if !is_new {
                    let cycle: HashSet<BodyId> = chain[position..].iter().copied().collect();
                    break self.report_cycle(&cycle, references);
                }

                match direct_targets.get(&current) {
                    Some(&next) => current = next,
                    None => break current,
                }
            };

            final_targets.extend(chain.into_iter().map(|body| (body, end)));
        }
        final_targets
    }

    /// Reports a `cycle` of placeholders at its first reference. Returns the placeholder of that
    /// reference, which becomes the body of all blocks in the cycle.
    fn report_cycle(&mut self, cycle: &HashSet<BodyId>, references: &[PendingRef]) -> BodyId {
        let first = references
            .iter()
            .find(|reference| cycle.contains(&reference.placeholder))
            .expect("only the placeholder of a reference has a target");

        self.report(first.file, invalid_schema::reference_cycle(first.span, &first.path));
        first.placeholder
    }

    /// Returns the body that a reference names, or `None` if it is in a document that could not be
    /// imported.
    fn look_up(&self, reference: &PendingRef) -> Result<Option<BodyId>, Box<Diagnostic>> {
        let mut document = &self.documents[reference.file];
        let mut path = reference.path.as_str();

        loop {
            if !path.contains(ID_PREFIX) {
                return Err(invalid_schema::not_a_reference(reference.span).into());
            }

            if let Some(id) = path.strip_prefix(ID_PREFIX) {
                let Some(shared) = document.shared_bodies.get(id) else {
                    return Err(unknown_name(reference, "ID", id, document.shared_bodies.keys()));
                };
                return Ok(Some(shared.body));
            }

            let Some((alias, rest)) = split_alias(path, document.aliases.keys()) else {
                let alias = path.split('.').next().unwrap_or_default();
                return Err(unknown_name(reference, "import", alias, document.aliases.keys()));
            };
            let Some(imported) = document.aliases[alias] else { return Ok(None) };

            document = &self.documents[imported];
            path = rest;
        }
    }
}

/// Splits `alias.rest` into its parts. An alias can contain dots, so the longest match wins.
fn split_alias<'p, 'a>(
    path: &'p str,
    aliases: impl Iterator<Item = &'a String>,
) -> Option<(&'a str, &'p str)> {
    aliases
        .filter_map(|alias| Some((alias.as_str(), path.strip_prefix(alias)?.strip_prefix('.')?)))
        .max_by_key(|(alias, _)| alias.len())
}

/// Reports a `name` in a reference that is none of the `candidates`. `noun` says what they are.
fn unknown_name<'a>(
    reference: &PendingRef,
    noun: &str,
    name: &str,
    candidates: impl Iterator<Item = &'a String>,
) -> Box<Diagnostic> {
    let mut candidates: Vec<&str> = candidates.map(String::as_str).collect();
    candidates.sort_unstable();
    Box::new(invalid_schema::unknown_reference(reference.span, noun, name, &candidates))
}
