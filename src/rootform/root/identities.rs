//! Checks that the `by` paths of an emission are identity attributes of the rules it refers to.

use super::file_index::{Key, SpannedName};
use super::{Check, Emitted, Root, RuleIndex};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::messages::{undeclared_identity, unmatched_identity};
use crate::rootform::builtins;
use crate::rootform::official_dialects::OFFICIAL_DIALECTS;
use crate::rootform::typing::SymbolKind;
use crate::source::text::line_break;
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use std::cell::LazyCell;
use std::sync::Arc;

/// Maximum number of rules that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

/// Rules that a symbol resolves to, and the identity attributes that they declare.
struct Targets<'a> {
    rules: Vec<(usize, &'a RuleIndex)>,
    /// Sorted, without duplicates.
    declared: Vec<&'a str>,
}

impl<'a> Check<'a> {
    pub(super) fn identities(&mut self) {
        if self.root.incomplete {
            return;
        }

        let root = self.root;
        // Cached, because many emissions can refer to the same concept.
        let mut known = HashMap::new();
        for (file, index) in root.files.iter().enumerate() {
            for link in index.rules.iter().flat_map(|rule| &rule.links) {
                let (Some(to), Some(by)) = (&link.to, &link.by) else { continue };
                if !root.names.is_own(to.owner()) {
                    continue;
                }

                let targets = known.entry((to.kind, &to.name.name));
                let Some(targets) = targets.or_insert_with(|| self.targets(to)) else { continue };
                let is_declared = |name: &str| targets.declared.binary_search(&name).is_ok();
                for path in by.iter().filter(|path| !is_declared(&path.name)) {
                    let diagnostic = self.undeclared(file, to, path, targets);
                    self.push(file, diagnostic);
                }
            }
        }
    }

    /// Returns the rules that a symbol of this dialect resolves to, or `None` if there are none or
    /// they are not all known.
    fn targets(&self, to: &Key) -> Option<Targets<'a>> {
        let root = self.root;
        // A rule that could not be read may be one of them.
        if root.broken_rules || (to.kind == SymbolKind::Concept && root.names.unread_concept) {
            return None;
        }

        let rules = root.rules_of(to);
        let declared = root.identities(to)?;
        (!rules.is_empty()).then_some(Targets { rules, declared })
    }

    fn undeclared(
        &self,
        file: usize,
        to: &Key,
        path: &SpannedName,
        targets: &Targets<'_>,
    ) -> Diagnostic {
        let target = match to.kind {
            SymbolKind::Rule => format!("rule `{}`", to.name.name),
            _ => format!("any rule with the concept `{}`", to.name.name),
        };
        let mut diagnostic =
            undeclared_identity::undeclared(path.span, &path.name, &target, &targets.declared);

        if let [(target, rule)] = targets.rules[..]
            && target == file
            && rule.identity.is_none()
        {
            let edit = addition(&(self.texts)(file).text, rule.header, &path.name);
            diagnostic = diagnostic.fix_from_help(edit.map(|edit| [edit]));
        }

        for (target, rule) in targets.rules.iter().take(MAX_SHOWN) {
            let identity = rule.identity.as_ref().map(|(header, _)| *header);
            let place = self.location(file, (*target, identity.unwrap_or(rule.header)));
            diagnostic = undeclared_identity::with_rule(diagnostic, place, identity.is_some());
        }
        diagnostic
    }
}

/// Returns the edit that adds an `identity` with one `path` to the rule with this `header`, if that is
/// in native syntax and its brace ends the line.
fn addition(text: &str, header: Span, path: &str) -> Option<Edit> {
    let rest_of_line = text[header.end as usize..].split_inclusive('\n').next()?;
    let block = format!("  identity {{\n    attributes = [\"{path}\"]\n  }}\n\n");
    (rest_of_line.trim() == "{").then(|| {
        let next_line = header.end as usize + rest_of_line.len();
        Edit::insert(next_line, block.replace('\n', line_break(text)))
    })
}

impl Root {
    /// Returns the sorted identity attributes of the rules for `to`, unless some could not be read.
    fn identities(&self, to: &Key) -> Option<Vec<&str>> {
        let mut paths = Vec::new();
        for (_, attributes) in
            self.rules_of(to).iter().filter_map(|(_, rule)| rule.identity.as_ref())
        {
            paths.extend(attributes.as_ref()?.iter().map(|path| &**path));
        }
        paths.sort_unstable();
        paths.dedup();
        Some(paths)
    }

    /// Reports links to built-in concepts that compare no identity: neither in this dialect, nor in the `others`,
    /// nor in those that are built into Rootform.
    pub(crate) fn check_built_in_identities(
        &self,
        others: impl FnOnce() -> Vec<Arc<Self>>,
        out: &mut Vec<FileDiagnostic>,
    ) {
        let others = LazyCell::new(others);
        let mut own_by_concept = HashMap::new();
        for Emitted { file, link, to, .. } in self.emitted() {
            let (Some(builtins::OWNER), Some(by @ [first, ..])) = (to.owner(), link.by.as_deref())
            else {
                continue;
            };
            let compares_any =
                |attributes: &[&str]| by.iter().any(|path| attributes.contains(&&*path.name));

            // Without an identity of its own, the link is meant for a dialect that may not be known.
            let own = own_by_concept.entry(&to.name.name).or_insert_with(|| self.identities(to));
            let Some(own) = own.as_ref().filter(|own| !own.is_empty()) else { continue };
            if compares_any(own)
                || !self.is_resolved()
                || compares_any(&self.official_identities(to))
            {
                continue;
            }

            let mut other_dialects =
                others.iter().filter(|other| other.names.owner != self.names.owner);
            if other_dialects
                .all(|other| other.identities(to).is_some_and(|theirs| !compares_any(&theirs)))
            {
                let diagnostic =
                    unmatched_identity::unmatched(first.span, &first.name, &to.name.name, own);
                out.push(FileDiagnostic { file, diagnostic });
            }
        }
    }

    /// Returns the attributes of the dialects in Rootform that a link from this one to `concept` can compare.
    fn official_identities(&self, concept: &Key) -> Vec<&'static str> {
        let is_bound =
            |address: &str| self.bindings().iter().any(|binding| binding.address == address);

        let mut attributes = Vec::new();
        for dialect in &OFFICIAL_DIALECTS {
            // A dialect replaces the built-in one with its name.
            if self.names.owner.as_deref() != Some(dialect.name) {
                attributes.extend(dialect.comparable_attributes(&concept.name.name, is_bound));
            }
        }
        attributes
    }
}
