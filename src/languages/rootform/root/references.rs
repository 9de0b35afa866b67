//! Checks of the references in a dialect.
//!
//! A reference is stored as a [`Key`]. Its *owner* is the dialect that it names, if any. In the dialect `cloud`:
//!
//! ```hcl
//! to = concept.queue        # an own symbol, which must be defined
//! to = cloud.concept.queue  # the same symbol
//! to = rf.concept.subnet    # a built-in symbol
//! to = aws.concept.queue    # an error: a dialect cannot refer to another dialect
//! as = core.context.zone    # a symbol of the former built-in dialect
//! ```
//!
//! The dialect can *adopt* the last symbol by defining it. The pass of `legacy-syntax` reports those references.

use super::{Key, Root, RootChecker, SpannedName};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::id::{FileId, Id};
use crate::languages::rootform::builtins;
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::unknown_symbol::UndefinedSymbol;
use crate::messages::{invalid_reference, legacy_syntax};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::duplicates::for_each_twice;
use foldhash::{HashMap, HashSet, HashSetExt};
use std::cell::LazyCell;

/// What a reference in a dialect refers to.
enum ReferenceTarget<'a> {
    /// `concept.queue` or `cloud.concept.queue`, in the dialect `cloud`.
    Own,
    /// `concept.cloud.queue`: an own symbol, in the former order.
    OwnKindFirst { owner: &'a SpannedName },
    /// `rf.concept.subnet`, which is checked when the file is decoded.
    BuiltIn,
    /// `core.concept.subnet`: a built-in symbol with its former owner.
    BuiltInWithFormerOwner { owner: &'a SpannedName },
    /// `core.context.zone`: a symbol that is no longer built in, and that this dialect can adopt.
    Adoptable,
    /// `aws.concept.queue`, in a `dialect` with another name.
    Foreign { owner: &'a SpannedName, dialect: &'a str },
    /// Without the name of this dialect, its symbols cannot be told from the symbols of others.
    Unknown,
}

impl<'a> RootChecker<'a> {
    /// Reports references to symbols that the dialect does not have, and references in a former syntax.
    pub(super) fn check_references(&mut self) {
        let root = self.root;
        let unused = LazyCell::new(|| root.only_unused_definitions());

        for (file, index) in FileId::enumerate(&root.files) {
            for key in index.references() {
                let diagnostic = match root.classify_reference(key) {
                    ReferenceTarget::BuiltIn
                    | ReferenceTarget::Adoptable
                    | ReferenceTarget::Unknown => None,
                    ReferenceTarget::Own => {
                        self.check_defined(key, || unused.get(&key.kind).copied().flatten())
                    }
                    ReferenceTarget::OwnKindFirst { owner } => Some(own_kind_first(key, owner)),
                    ReferenceTarget::BuiltInWithFormerOwner { owner } => {
                        Some(legacy_syntax::former_owner(owner.span, invalid_reference::CODE))
                    }
                    ReferenceTarget::Foreign { owner, dialect } => {
                        Some(self.foreign_symbol(key, owner, dialect))
                    }
                };

                if let Some(diagnostic) = diagnostic {
                    self.push(file, diagnostic);
                }
            }
        }
    }

    /// Reports emissions of a rule that are duplicates once the dialect's own name is ignored, such
    /// as those to `concept.queue` and to `cloud.concept.queue` in the dialect `cloud`.
    ///
    /// Emissions that are written identically are already reported when the file is decoded.
    pub(super) fn check_unique_emissions(&mut self) {
        let root = self.root;
        let Some(dialect) = root.names.owner.as_deref() else { return };

        for (file, rule) in root.all_rules() {
            if rule.emissions.is_empty() {
                continue;
            }

            let mut spellings = HashSet::new();
            let mut identities = Vec::new();
            for (identity, header) in &rule.emissions {
                if spellings.insert(identity) {
                    identities.push((identity.clone().in_dialect(dialect), *header));
                }
            }

            for_each_twice(&identities, |identity, first, again| {
                self.push(file, identity.twice(first, again));
            });
        }
    }

    /// Returns the diagnostic for a reference from `dialect` to a symbol of the other dialect `owner`.
    fn foreign_symbol(&self, key: &Key, owner: &SpannedName, dialect: &str) -> Diagnostic {
        let diagnostic =
            invalid_reference::other_dialect(&owner.as_name(), dialect, key.kind.word());

        // If the dialect has a symbol with this name, the built-in symbol may not be the intended one.
        if self.root.names.may_define(key.kind, &key.name.name) {
            return diagnostic;
        }
        diagnostic.fix_if_any(key.to_built_in())
    }

    /// Checks that a symbol of this dialect is defined. `unused` returns the only unused definition of its kind.
    fn check_defined(
        &self,
        key: &Key,
        unused: impl FnOnce() -> Option<&'a str>,
    ) -> Option<Diagnostic> {
        if self.root.incomplete || self.root.names.may_define(key.kind, &key.name.name) {
            return None;
        }

        let unknown = UndefinedSymbol {
            span: key.span,
            kind: key.kind.word(),
            name: &key.name.as_name(),
            code: key.kind.unknown_code(),
        };
        Some(unknown.in_dialect(&self.root.names.candidates(key.kind), key.to_built_in(), unused()))
    }
}

/// Returns the diagnostic for `concept.cloud.queue` in the dialect `cloud`. The fix removes the `owner`.
fn own_kind_first(key: &Key, owner: &SpannedName) -> Diagnostic {
    let corrected = format!("{}.{}", key.kind.word(), key.name.name);
    let removal = Span { start: owner.span.start, end: key.name.span.start };
    legacy_syntax::own_kind_first(key.span, &corrected, removal)
}

impl Key {
    /// Returns the fix that refers to the built-in symbol with this name, if there is one.
    pub(super) fn to_built_in(&self) -> Option<Fix> {
        let name = &*self.name.name;
        if !self.kind.built_in().contains(&name) {
            return None;
        }

        let built_in = builtins::OWNER;
        let edit = match &self.owner {
            Some(owner) => Edit::replace(owner.span, built_in),
            None => Edit::insert(self.span.start as usize, format!("{built_in}.")),
        };
        let kind = self.kind.word();
        Some(Fix::unsafe_edits(format!("use the built-in `{built_in}.{kind}.{name}`"), [edit]))
    }
}

impl Root {
    /// Returns the references in a `file` to symbols of the former built-in dialect that this dialect can adopt.
    pub(crate) fn adoptable_references(&self, file: FileId) -> impl Iterator<Item = &Key> {
        let references = self.files[file].references();
        references.filter(|key| matches!(self.classify_reference(key), ReferenceTarget::Adoptable))
    }

    /// Returns the descriptions of the definitions, by their kinds and names.
    pub(crate) fn descriptions(&self) -> HashMap<(SymbolKind, &str), &str> {
        let definitions = self.files.iter().flat_map(|file| &file.definitions);
        definitions
            .filter_map(|definition| {
                let name = &*definition.name.as_ref()?.name;
                Some(((definition.kind, name), definition.description.as_deref()?))
            })
            .collect()
    }

    fn classify_reference<'a>(&'a self, key: &'a Key) -> ReferenceTarget<'a> {
        let Some(owner) = &key.owner else { return ReferenceTarget::Own };
        if &*owner.name == builtins::OWNER {
            return ReferenceTarget::BuiltIn;
        }
        let Some(dialect) = self.names.owner.as_deref() else { return ReferenceTarget::Unknown };

        if &*owner.name == dialect {
            if key.is_kind_first() {
                ReferenceTarget::OwnKindFirst { owner }
            } else {
                ReferenceTarget::Own
            }
        } else if key.is_formerly_built_in() {
            ReferenceTarget::BuiltInWithFormerOwner { owner }
        } else if self.can_adopt(key) {
            ReferenceTarget::Adoptable
        } else {
            ReferenceTarget::Foreign { owner, dialect }
        }
    }

    /// Returns the name of the definition of each kind that nothing uses, or `None` if there are several. Rules do not
    /// count, since they have an effect without being used.
    fn only_unused_definitions(&self) -> HashMap<SymbolKind, Option<&str>> {
        let referenced = self.references().filter(|key| self.names.is_own(key.owner()));
        let labels = self.files.iter().flat_map(|file| &file.introduced);
        let used: HashSet<(SymbolKind, &str)> = referenced
            .map(|key| (key.kind, &*key.name.name))
            .chain(labels.map(|(kind, name)| (*kind, &**name)))
            .collect();

        let mut unused = HashMap::default();
        for definition in self.files.iter().flat_map(|file| &file.definitions) {
            if let Some(SpannedName { name, .. }) = &definition.name
                && !used.contains(&(definition.kind, &**name))
            {
                unused
                    .entry(definition.kind)
                    .and_modify(|only| *only = None)
                    .or_insert(Some(&**name));
            }
        }
        unused
    }

    /// Checks whether all rules and links of the dialect were read, and all references resolve.
    pub(crate) fn is_resolved(&self) -> bool {
        *self.is_resolved.get_or_init(|| {
            self.names_are_known()
                && self.files.iter().all(|file| file.unnamed.is_empty())
                && self.all_rules().flat_map(|(_, rule)| &rule.links).all(|link| link.to.is_some())
                && self.references().all(|key| self.resolves(key))
        })
    }

    fn resolves(&self, key: &Key) -> bool {
        if key.owner() == Some(builtins::OWNER) {
            return true;
        }
        self.names.is_own(key.owner()) && self.names.may_define(key.kind, &key.name.name)
    }

    /// Checks whether `key` is a symbol of the former built-in dialect that can become a symbol of
    /// this dialect.
    fn can_adopt(&self, key: &Key) -> bool {
        if key.owner() != Some(legacy_syntax::FORMER_OWNER) {
            return false;
        }
        if self.incomplete || self.names.is_own(key.owner()) {
            return false;
        }

        // The symbol may still be built in, with a typo in the reference.
        let name = &*key.name.name;
        if similar_name(name, key.kind.built_in()).is_some() {
            return false;
        }

        match key.kind {
            SymbolKind::Context | SymbolKind::Relation => true,
            // A concept that the dialect neither defines nor assigns belongs to another dialect.
            SymbolKind::Concept => {
                self.names.may_define(key.kind, name) || !self.names.establishing(name).is_empty()
            }
            SymbolKind::Rule => false,
        }
    }
}
