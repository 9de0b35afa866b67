//! Checks of the references in a dialect.

use super::{Key, Root, RootChecker};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::unknown_symbol::UndefinedSymbol;
use crate::messages::{invalid_reference, legacy_syntax};
use crate::rootform::builtins;
use crate::rootform::typing::SymbolKind;
use crate::source::text::{line_break, strip_bom};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::duplicates::for_each_twice;
use foldhash::{HashSet, HashSetExt};

impl RootChecker<'_> {
    /// Reports references to symbols that the dialect does not have, and references in a former syntax.
    pub(super) fn check_references(&mut self) {
        let root = self.root;
        let mut defined_by_fixes = HashSet::new();

        for (file, index) in root.files.iter().enumerate() {
            let mut undefined = index.references().filter(|key| {
                root.can_adopt(key)
                    && !root.names.may_define(key.kind, &key.name.name)
                    && defined_by_fixes.insert((key.kind, &key.name.name))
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

        // Without the name of this dialect, its symbols cannot be told from the symbols of others.
        let dialect = self.root.names.owner.as_ref()?;
        let kind = key.kind.word();
        let name = &key.name.name;

        if owner.name == *dialect {
            if !key.is_kind_first() {
                return self.check_defined(key);
            }

            // concept.cloud.queue
            let removal = Span { start: owner.span.start, end: key.name.span.start };
            return Some(legacy_syntax::own_kind_first(
                key.span,
                &format!("{kind}.{name}"),
                removal,
            ));
        }

        if key.is_formerly_built_in() {
            return Some(legacy_syntax::former_owner(owner.span, invalid_reference::CODE));
        }
        if self.root.can_adopt(key) {
            let definitions = self.insert_definitions(file, &take_undefined());
            return Some(legacy_syntax::formerly_shared(key.span, kind, name, definitions));
        }

        // The symbol of another dialect, which a dialect cannot refer to.
        let diagnostic = invalid_reference::other_dialect(&owner.as_name(), dialect, kind);
        if self.root.names.may_define(key.kind, name) {
            return Some(diagnostic);
        }
        Some(diagnostic.fix_if_any(key.to_built_in()))
    }

    /// Checks that a symbol of this dialect is defined.
    fn check_defined(&self, key: &Key) -> Option<Diagnostic> {
        if self.root.incomplete || self.root.names.may_define(key.kind, &key.name.name) {
            return None;
        }

        let unknown = UndefinedSymbol {
            span: key.span,
            kind: key.kind.word(),
            name: &key.name.as_name(),
            code: key.kind.unknown_code(),
        };
        Some(unknown.in_dialect(&self.root.names.of_kind(key.kind), key.to_built_in()))
    }

    /// Returns the edit that adds a definition such as `context "network" {}` for each of the `keys`.
    fn insert_definitions(&self, file: usize, keys: &[&Key]) -> Option<Edit> {
        if keys.is_empty() {
            return None;
        }

        let source = (self.texts)(file);
        let text = &source.text;
        let is_json = strip_bom(text).trim_start().starts_with(['{', '[']);
        let newline = line_break(text);

        let definition = |key: &&Key| {
            let kind = key.kind.word();
            let name = &key.name.name;
            if is_json {
                format!("\"{kind}\": {{ \"{name}\": {{}} }},")
            } else {
                format!("{newline}{kind} \"{name}\" {{}}{newline}")
            }
        };
        let definitions: String = keys.iter().map(definition).collect();

        // In JSON, the definitions precede the first property.
        let offset = if is_json { text.find('"')? } else { text.len() };
        Some(Edit::insert(offset, definitions))
    }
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
        Some(Fix::risky(format!("use the built-in `{built_in}.{kind}.{name}`"), [edit]))
    }
}

impl Root {
    /// Checks whether all rules and links of the dialect were read, and all references resolve.
    pub(super) fn is_resolved(&self) -> bool {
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
