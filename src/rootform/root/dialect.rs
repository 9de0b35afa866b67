//! Checks of the references in a dialect.

use super::file_index::Key;
use super::{Check, Root};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::unknown_symbol::Unknown;
use crate::messages::{invalid_reference, legacy_syntax};
use crate::rootform::builtins;
use crate::rootform::typing::SymbolKind;
use crate::source::text::{line_break, strip_bom};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::duplicates::for_each_twice;
use foldhash::{HashSet, HashSetExt};

impl Check<'_> {
    /// Reports references to symbols that the dialect does not have, and those in a former syntax.
    pub(super) fn references(&mut self) {
        let root = self.root;
        let mut added = HashSet::new();

        for (file, index) in root.files.iter().enumerate() {
            let mut undefined = index.references().filter(|key| {
                root.can_adopt(key)
                    && !root.names.may_define(key.kind, &key.name.name)
                    && added.insert((key.kind, &key.name.name))
            });
            // The first fix of a file takes all definitions, so that no edits overlap.
            let mut take_undefined = || undefined.by_ref().collect();

            for key in index.references() {
                if let Some(diagnostic) = self.check_reference(file, key, &mut take_undefined) {
                    self.push(file, diagnostic);
                }
            }
        }
    }

    /// Checks one reference. `take_undefined` returns the symbols that a fix has to define in `file`.
    fn check_reference<'k>(
        &self,
        file: usize,
        key: &Key,
        take_undefined: impl FnOnce() -> Vec<&'k Key>,
    ) -> Option<Diagnostic> {
        let Some(owner) = &key.owner else { return self.check_defined(key) };
        if &*owner.name == builtins::OWNER {
            return None;
        }

        // Without the name of this dialect, its symbols cannot be told from those of others.
        let own = self.root.names.owner.as_ref()?;
        let kind = key.kind.word();
        let name = &key.name.name;

        if owner.name == *own {
            if !key.is_kind_first() {
                return self.check_defined(key);
            }
            let removal = Span { start: owner.span.start, end: key.name.span.start };
            Some(legacy_syntax::own_kind_first(key.span, &format!("{kind}.{name}"), removal))
        } else if key.is_formerly_built_in() {
            Some(legacy_syntax::former_owner(owner.span, invalid_reference::CODE))
        } else if self.root.can_adopt(key) {
            let definitions = self.definitions(file, &take_undefined());
            Some(legacy_syntax::formerly_shared(key.span, kind, name, definitions))
        } else {
            let built_in =
                key.to_built_in().filter(|_| !self.root.names.may_define(key.kind, name));
            Some(invalid_reference::other_dialect(&owner.as_name(), own, kind).fix_if_any(built_in))
        }
    }

    /// Reports emissions of a rule that are duplicates once the dialect's own owner is ignored.
    /// Emissions that are written identically are already reported when the file is decoded.
    pub(super) fn emissions(&mut self) {
        let root = self.root;
        let Some(owner) = root.names.owner.as_deref() else { return };

        for (file, index) in root.files.iter().enumerate() {
            for rule in index.rules.iter().filter(|rule| !rule.emissions.is_empty()) {
                let mut written = HashSet::new();
                let emissions =
                    rule.emissions.iter().filter(|(identity, _)| written.insert(identity));
                let own = emissions.map(|(id, header)| (id.clone().in_dialect(owner), *header));
                for_each_twice(&own.collect::<Vec<_>>(), |identity, first, again| {
                    self.push(file, identity.twice(first, again));
                });
            }
        }
    }

    /// Returns the edit that defines these symbols in a file.
    fn definitions(&self, file: usize, keys: &[&Key]) -> Option<Edit> {
        keys.first()?;

        let text = &(self.texts)(file).text;
        let is_json = strip_bom(text).trim_start().starts_with(['{', '[']);
        let line = line_break(text);
        let definition = |key: &&Key| match (key.kind.word(), &key.name.name) {
            (kind, name) if is_json => format!("\"{kind}\": {{ \"{name}\": {{}} }},"),
            (kind, name) => format!("{line}{kind} \"{name}\" {{}}{line}"),
        };

        let at = if is_json { text.find('"')? } else { text.len() };
        Some(Edit::insert(at, keys.iter().map(definition).collect::<String>()))
    }

    /// Checks that a symbol of this dialect is defined.
    fn check_defined(&self, key: &Key) -> Option<Diagnostic> {
        if self.root.incomplete || self.root.names.may_define(key.kind, &key.name.name) {
            return None;
        }

        let kind = key.kind.word();
        let name = &key.name;
        let code = key.kind.unknown_code();
        let unknown = Unknown { span: key.span, kind, name: &name.as_name(), code };
        Some(unknown.in_dialect(&self.root.names.of_kind(key.kind), key.to_built_in()))
    }
}

impl Key {
    /// Returns the fix that refers to the built-in symbol with its name, if there is one.
    pub(super) fn to_built_in(&self) -> Option<Fix> {
        let (owner, kind, name) = (builtins::OWNER, self.kind.word(), &*self.name.name);
        let edit = match &self.owner {
            Some(written) => Edit::replace(written.span, owner),
            None => Edit::insert(self.span.start as usize, format!("{owner}.")),
        };
        let is_built_in = self.kind.built_in().contains(&name);
        is_built_in.then(|| Fix::risky(format!("use the built-in `{owner}.{kind}.{name}`"), [edit]))
    }
}

impl Root {
    /// Checks whether `key` is a symbol of the former built-in dialect that can become one of this
    /// dialect. A concept only can if the dialect defines or assigns it.
    fn can_adopt(&self, key: &Key) -> bool {
        let name = &*key.name.name;
        key.owner() == Some(legacy_syntax::FORMER_OWNER)
            && !self.incomplete
            && !self.names.is_own(key.owner())
            && similar_name(name, key.kind.built_in()).is_none()
            && match key.kind {
                SymbolKind::Context | SymbolKind::Relation => true,
                SymbolKind::Concept => {
                    self.names.may_define(key.kind, name)
                        || !self.names.establishing(name).is_empty()
                }
                SymbolKind::Rule => false,
            }
    }

    /// Checks whether all rules and links of the dialect were read, and all references resolve.
    pub(super) fn is_resolved(&self) -> bool {
        let resolves = |key: &Key| {
            key.owner() == Some(builtins::OWNER)
                || self.names.is_own(key.owner()) && self.names.may_define(key.kind, &key.name.name)
        };
        *self.is_resolved.get_or_init(|| {
            self.names_are_known()
                && self.files.iter().all(|file| file.unnamed.is_empty())
                && self.all_rules().flat_map(|(_, rule)| &rule.links).all(|link| link.to.is_some())
                && self.references().all(resolves)
        })
    }
}
