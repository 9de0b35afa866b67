//! Checks that the `by` paths of an emission are identity attributes of the rules it refers to.
//!
//! ```hcl
//! rule "topic" {
//!   identity { attributes = ["arn"] }
//! }
//!
//! rule "subscription" {
//!   relation "reads" {
//!     to = rule.topic
//!     match { by = target.name } # `name` is not an identity attribute of `topic`
//!   }
//! }
//! ```
//!
//! A *link* is such an emission in the index of a rule. If its `to` is a built-in concept, the rules of other dialects
//! can be its targets too, which [`Root::check_built_in_identities`] takes into account.

use super::{Emitted, FileSpan, Key, Root, RootChecker, RuleIndex, SpannedName};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins;
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::{undeclared_identity, unmatched_identity};
use crate::source::text::line_break;
use crate::span::Span;
use foldhash::{HashMap, HashMapExt, HashSet};
use std::cell::LazyCell;
use std::sync::Arc;

/// Maximum number of rules that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

/// The rules that the `to` of an emission resolves to.
struct TargetRules<'a> {
    /// Each rule with the index of its file.
    rules: Vec<(usize, &'a RuleIndex)>,
    /// The identity attributes of all rules, sorted and without duplicates.
    attributes: Vec<&'a str>,
}

impl<'a> TargetRules<'a> {
    /// Returns the attribute that is `path` with a needless first name, such as `source.id` for `id`.
    fn item_with_root(&self, path: &str) -> Option<&'a str> {
        ["source", "target"].iter().find_map(|root| {
            let position = self.attributes.binary_search(&&*format!("{root}.{path}")).ok()?;
            Some(self.attributes[position])
        })
    }

    /// Returns the header of the first `identity` block that has this `item`.
    fn identity_with(&self, item: &str) -> Option<FileSpan> {
        self.rules.iter().find_map(|&(file, rule)| {
            let (span, attributes) = rule.identity.as_ref()?;
            attributes
                .as_ref()?
                .iter()
                .any(|path| **path == *item)
                .then_some(FileSpan { file, span: *span })
        })
    }
}

impl<'a> RootChecker<'a> {
    /// Reports the `by` paths that no target in this dialect declares as an identity attribute.
    pub(super) fn check_identities(&mut self) {
        let root = self.root;
        if root.incomplete {
            return;
        }

        // Many emissions can refer to the same concept.
        let mut targets_by_symbol = HashMap::new();
        let mut items_with_root = HashSet::default();

        for Emitted { file, link, to, .. } in root.emitted() {
            let Some(paths) = &link.by else { continue };
            if !root.names.is_own(to.owner()) {
                continue;
            }

            let targets = targets_by_symbol
                .entry((to.kind, &to.name.name))
                .or_insert_with(|| self.target_rules(to));
            let Some(targets) = targets else { continue };

            for path in paths {
                if targets.attributes.binary_search(&&*path.name).is_ok() {
                    continue;
                }

                // After `attributes = ["source.id"]`, the mistake is there, and not in each link.
                let Some(item) = targets.item_with_root(&path.name) else {
                    self.push(file, self.undeclared_identity(file, to, path, targets));
                    continue;
                };
                if let Some(FileSpan { file, span }) = targets.identity_with(item)
                    && items_with_root.insert((file, span, item))
                {
                    self.push(file, undeclared_identity::item_with_root(span, item, &path.name));
                }
            }
        }
    }

    /// Returns the rules that a symbol of this dialect resolves to, or `None` if there are none or
    /// they are not all known.
    fn target_rules(&self, to: &Key) -> Option<TargetRules<'a>> {
        let root = self.root;

        // A rule that could not be read may be a target too.
        if root.has_broken_rules || (to.kind == SymbolKind::Concept && root.names.unread_concept) {
            return None;
        }

        let rules = root.rules_of(to);
        if rules.is_empty() {
            return None;
        }
        Some(TargetRules { rules, attributes: root.identity_attributes(to)? })
    }

    /// Returns the diagnostic for a `path` in `file` that none of the `targets` declares.
    fn undeclared_identity(
        &self,
        file: usize,
        to: &Key,
        path: &SpannedName,
        targets: &TargetRules<'_>,
    ) -> Diagnostic {
        let description = match to.kind {
            SymbolKind::Rule => format!("rule `{}`", to.name.name),
            _ => format!("any rule with the concept `{}`", to.name.name),
        };
        let mut diagnostic = undeclared_identity::undeclared(
            path.span,
            &path.name,
            &description,
            &targets.attributes,
        );

        // The fix needs a single target, in the same file, that has no `identity` block yet.
        if let [(target_file, rule)] = targets.rules[..]
            && target_file == file
            && rule.identity.is_none()
        {
            let edit = insert_identity(&(self.texts)(file).text, rule.header, &path.name);
            diagnostic = diagnostic.fix_from_help(edit.map(|edit| [edit]));
        }

        for &(target_file, rule) in targets.rules.iter().take(MAX_SHOWN) {
            let location = |span| self.location(file, FileSpan { file: target_file, span });
            diagnostic = match &rule.identity {
                Some((header, _)) => {
                    undeclared_identity::with_identity(diagnostic, location(*header))
                }
                None => undeclared_identity::with_rule(diagnostic, location(rule.header)),
            };
        }

        diagnostic
    }
}

/// Returns the edit that adds an `identity` block with one `path` to the rule with this `header`.
fn insert_identity(text: &str, header: Span, path: &str) -> Option<Edit> {
    // There is no room for a block in JSON, or in `rule "a" { as = concept.a }`.
    let rest_of_line = text[header.end as usize..].split_inclusive('\n').next()?;
    if rest_of_line.trim() != "{" {
        return None;
    }

    let block = format!("  identity {{\n    attributes = [\"{path}\"]\n  }}\n\n");
    let next_line = header.end as usize + rest_of_line.len();
    Some(Edit::insert(next_line, block.replace('\n', line_break(text))))
}

impl Root {
    /// Reports links to built-in concepts that compare no identity: neither in this dialect, nor in the `others`,
    /// nor in the dialects that are built into Rootform.
    pub(crate) fn check_built_in_identities(
        &self,
        others: impl FnOnce() -> Vec<Arc<Self>>,
        out: &mut Vec<UnitDiagnostic>,
    ) {
        let others = LazyCell::new(others);
        let mut attributes_by_concept = HashMap::new();

        for Emitted { file, link, to, .. } in self.emitted() {
            if to.owner() != Some(builtins::OWNER) {
                continue;
            }
            let Some(paths @ [first_path, ..]) = link.by.as_deref() else { continue };

            let own_attributes = attributes_by_concept
                .entry(&to.name.name)
                .or_insert_with(|| self.identity_attributes(to));
            // An identity that could not be read may have any attribute.
            let Some(own_attributes) = own_attributes else { continue };

            // Without an identity of its own, the link is meant for a dialect that may not be known.
            if own_attributes.is_empty() {
                continue;
            }
            if compares_any(paths, own_attributes) {
                continue;
            }
            // A mistake in the dialect may hide the rule that the link is meant for.
            if !self.is_resolved() {
                continue;
            }
            if compares_any(paths, &self.attributes_in_built_in_dialects(to)) {
                continue;
            }
            // This comes last, because it reads the other dialects.
            if self.may_match_in_other_dialect(&others, to, paths) {
                continue;
            }

            let diagnostic = unmatched_identity::unmatched(
                first_path.span,
                &first_path.name,
                &to.name.name,
                own_attributes,
            );
            out.push(UnitDiagnostic { file: FileId::new(file), diagnostic });
        }
    }

    /// Checks whether one of the `others` may have a rule for `concept` whose identity has one of the `paths`.
    fn may_match_in_other_dialect(
        &self,
        others: &[Arc<Self>],
        concept: &Key,
        paths: &[SpannedName],
    ) -> bool {
        // `others` can have this dialect itself, and copies of it.
        let mut dialects = others.iter().filter(|other| other.names.owner != self.names.owner);
        dialects.any(|other| match other.identity_attributes(concept) {
            Some(attributes) => compares_any(paths, &attributes),
            None => true,
        })
    }

    /// Returns the sorted identity attributes of the rules for `to`, unless some could not be read.
    fn identity_attributes(&self, to: &Key) -> Option<Vec<&str>> {
        let mut paths = Vec::new();
        for (_, rule) in self.rules_of(to) {
            if let Some((_, attributes)) = &rule.identity {
                paths.extend(attributes.as_ref()?.iter().map(|path| &**path));
            }
        }

        paths.sort_unstable();
        paths.dedup();
        Some(paths)
    }

    /// Returns the identity attributes in the built-in dialects that a link from this dialect to `concept` can compare.
    fn attributes_in_built_in_dialects(&self, concept: &Key) -> Vec<&'static str> {
        let mut attributes = Vec::new();
        for dialect in &BUILT_IN_DIALECTS {
            // A dialect replaces the built-in one with its name.
            if self.names.owner.as_deref() != Some(dialect.name) {
                attributes.extend(dialect.comparable_attributes(&concept.name.name, self));
            }
        }
        attributes
    }
}

/// Checks whether one of the `paths` in `by` is among the identity `attributes`.
fn compares_any(paths: &[SpannedName], attributes: &[&str]) -> bool {
    paths.iter().any(|path| attributes.contains(&&*path.name))
}
