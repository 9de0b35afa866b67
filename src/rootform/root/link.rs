//! Checks of the references from policy packs to dialects.

use super::file_index::{Key, SpannedName, TargetNames};
use super::{Root, RootKind};
use crate::diagnostic::{Assumptions, Diagnostic, FileDiagnostic, Location};
use crate::messages::{contradictory_target, legacy_syntax, unlinked_reference};
use crate::rootform::builtins;
use crate::rootform::official_dialects::{is_official, official_rules};
use crate::rootform::typing::SymbolKind;
use crate::span::Span;
use crate::suggest::{are_siblings, similar_name};
use foldhash::{HashMap, HashMapExt};
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// Maximum number of rules for which a diagnostic gives a reason.
const MAX_REASONS: usize = 3;

/// Maximum number of dialects that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

/// Function that returns the location of the manifest of a dialect. Called at most once per dialect.
pub type Locate<'a> = &'a dyn Fn(&Root) -> Option<Location>;

/// Available dialects by owner.
pub struct Linked<'a> {
    /// Several dialects can have the same owner, such as a copy. Only what is wrong for all of them
    /// is reported.
    pub(super) dialects: HashMap<&'a str, Vec<Dialect<'a>>>,
    /// Whether all dialects are available, so that an unknown owner is an error.
    pub(super) complete: bool,
    /// Assumptions made when checking packs that do not hold.
    pub refuted: Assumptions,
    locate: Locate<'a>,
}

pub(super) struct Dialect<'a> {
    pub(super) root: &'a Root,
    /// Cached location of its manifest.
    manifest: OnceCell<Option<Location>>,
}

impl<'a> Linked<'a> {
    /// Creates an index of the dialects.
    ///
    /// If the owner of a dialect is unknown, it may be any, so the index is not `complete`.
    pub fn new(
        all: impl IntoIterator<Item = &'a Root>,
        complete: bool,
        locate: Locate<'a>,
    ) -> Self {
        let refuted = Assumptions::UNLINKED;
        let mut linked = Self { dialects: HashMap::new(), complete, refuted, locate };
        for root in all {
            if root.names.has_reserved_owner {
                linked.refuted = linked.refuted.and(Assumptions::BUILT_IN);
            }
            match root.names.owner.as_deref() {
                Some(owner) => {
                    let dialect = Dialect { root, manifest: OnceCell::new() };
                    linked.dialects.entry(owner).or_default().push(dialect);
                }
                None => linked.complete = false,
            }
        }
        linked
    }

    /// Reports references in `pack` to symbols that the dialects do not define, targets that
    /// cannot match any rule, and queries that are always unknown.
    pub fn check(&self, pack: &Root) -> Vec<FileDiagnostic> {
        let mut out = Vec::new();
        if pack.kind != RootKind::Pack {
            return out;
        }

        for (file, index) in pack.files.iter().enumerate() {
            for target in &index.targets {
                let before = out.len();
                let references = target.references().filter_map(|key| self.unlinked(key));
                let unlinked = references.chain(self.unknown_filters(target));
                out.extend(unlinked.map(|diagnostic| FileDiagnostic { file, diagnostic }));

                if out.len() == before {
                    let mistake = self.contradiction(target).or_else(|| self.empty_target(target));
                    let diagnostic = mistake.into_iter().chain(self.undecidable(target));
                    out.extend(diagnostic.map(|diagnostic| FileDiagnostic { file, diagnostic }));
                }
            }
        }
        out
    }

    /// Returns the diagnostic for a reference to an unknown dialect or symbol.
    fn unlinked(&self, key: &Key) -> Option<Diagnostic> {
        let owner = key.owner.as_ref().filter(|owner| &*owner.name != builtins::OWNER)?;
        if key.is_kind_first() && &*owner.name == legacy_syntax::FORMER_OWNER {
            return Some(self.moved(key));
        }

        let Some(dialects) = self.dialects.get(&*owner.name) else {
            return self.unknown_owner(key, owner);
        };

        let may_define = |Dialect { root, .. }: &Dialect<'_>| {
            root.incomplete || root.names.may_define(key.kind, &key.name.name)
        };
        if dialects.iter().any(may_define) {
            return None;
        }

        let symbol = (key.kind.word(), &key.name.as_name());
        let known = dialects.iter().flat_map(|dialect| dialect.root.names.of_kind(key.kind));
        let known = known.collect::<BTreeSet<_>>();
        let code = key.kind.unlinked_code();
        let known = Vec::from_iter(known);
        let diagnostic = unlinked_reference::unknown(key.span, symbol, &owner.name, &known, code)
            .fix_if_any(key.to_built_in());

        let places = dialects.iter().filter_map(|dialect| {
            dialect.manifest.get_or_init(|| (self.locate)(dialect.root)).clone()
        });
        Some(places.take(MAX_SHOWN).fold(diagnostic, unlinked_reference::with_dialect))
    }

    /// Returns the diagnostic for a reference whose `owner` is not among the available dialects.
    fn unknown_owner(&self, key: &Key, owner: &SpannedName) -> Option<Diagnostic> {
        if key.is_formerly_built_in() {
            Some(legacy_syntax::former_owner(owner.span, "POLICY_OWNER_UNKNOWN"))
        } else if is_official(&owner.name) {
            let Some(fix) = key.to_built_in() else {
                return misspelled_official_rule(key, &owner.name);
            };
            let (symbol, code) = ((key.kind.word(), &key.name.as_name()), key.kind.unlinked_code());
            Some(
                unlinked_reference::unknown(key.span, symbol, &owner.name, &[], code)
                    .fix(fix)
                    .warning(),
            )
        } else if self.complete {
            Some(self.unknown_dialect(owner, ""))
        } else {
            self.misspelled_owner(key)
        }
    }

    /// Reports a symbol that is no longer built in, with the dialects that define it.
    fn moved(&self, Key { span, kind, name, .. }: &Key) -> Diagnostic {
        let mut owners: Vec<&str> = self.dialects.keys().copied().collect();
        owners.retain(|owner| {
            self.copies(owner).any(|root| root.names.may_define(*kind, &name.name))
        });
        owners.sort_unstable();
        legacy_syntax::moved(*span, kind.word(), &name.name, &owners)
    }

    /// Returns a diagnostic if no rule of the target passes its other filters.
    fn contradiction(&self, target: &TargetNames) -> Option<Diagnostic> {
        let span = target.rules_span?;
        let filter = match (&target.concept, &target.dialects) {
            (Some(_), Some(_)) => "`concept` and `dialects`",
            (Some(_), None) => "`concept`",
            (None, Some(_)) => "`dialects`",
            (None, None) => return None,
        };

        let reasons =
            target.rules.iter().map(|rule| Some((rule.span, self.rejection(rule, target)?)));
        let mut reasons: Vec<(Span, String)> = reasons.collect::<Option<_>>()?;
        reasons.truncate(MAX_REASONS);
        Some(contradictory_target::contradictory(span, filter, reasons))
    }

    /// Returns why a rule cannot pass the other filters of its target, or `None` if it may pass
    /// them.
    fn rejection(&self, rule: &Key, target: &TargetNames) -> Option<String> {
        let owner = rule.owner()?;
        if !target.allows(owner) {
            return Some(contradictory_target::other_dialect());
        }

        let concept = target.concept.as_ref()?;
        let dialects = self.dialects.get(owner)?.iter();
        let reasons = dialects.map(|dialect| dialect.root.has_other_concept(rule, concept));
        reasons.collect::<Option<Vec<_>>>()?.pop()
    }
}

/// Reports a rule that is close to a known one of a built-in dialect. Any other may be from a later release.
fn misspelled_official_rule(key: &Key, owner: &str) -> Option<Diagnostic> {
    let (name, known) = (&key.name.as_name(), official_rules(owner));
    if key.kind != SymbolKind::Rule || known.contains(&&*name.text) {
        return None;
    }

    let similar =
        similar_name(&name.text, known).filter(|similar| !are_siblings(&name.text, similar))?;
    Some(
        unlinked_reference::unknown(
            key.span,
            ("rule", name),
            owner,
            &[similar],
            key.kind.unlinked_code(),
        )
        .warning(),
    )
}

impl Root {
    /// Returns the names of the dialects that the policies refer to.
    pub(crate) fn used_dialects(&self) -> BTreeSet<&str> {
        let targets = self.files.iter().flat_map(|index| &index.targets);
        let listed = targets.clone().flat_map(|target| target.dialects.iter().flatten());
        let keys = targets.flat_map(TargetNames::references);
        keys.filter_map(Key::owner)
            .chain(listed.map(|item| &*item.name))
            .filter(|owner| *owner != builtins::OWNER)
            .collect()
    }

    /// Returns the names of the dialects that [`Linked::check`] needs for this pack, or `None` if it
    /// needs all. Dialects without a valid name are always needed.
    pub(crate) fn needed_dialects(&self, complete: bool) -> Option<BTreeSet<&str>> {
        let used = self.used_dialects();
        let needs_all =
            complete || self.targets_any_dialect() || used.contains(legacy_syntax::FORMER_OWNER);
        (!needs_all).then_some(used)
    }

    /// Returns the reason if a rule of this dialect does not have `concept`.
    fn has_other_concept(&self, rule: &Key, concept: &Key) -> Option<String> {
        let owner = rule.owner()?;
        let id = self.names.rule(&rule.name.name)?;
        let rule = &self.files[id.file].rules[id.rule];
        let Some(given) = &rule.concept else {
            let no_concept = || contradictory_target::other_concept(None);
            return (!rule.has_concept).then(no_concept);
        };

        let given_owner = given.owner().unwrap_or(owner);
        let given = &given.name.name;
        let same = concept.owner() == Some(given_owner) && concept.name.name == *given;
        let given = format!("{given_owner}.concept.{given}");
        (!same).then(|| contradictory_target::other_concept(Some(&given)))
    }
}
