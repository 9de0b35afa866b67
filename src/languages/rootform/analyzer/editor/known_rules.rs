//! The rules that a file can refer to, whether their dialects are in the repository or built in.

use crate::languages::interface::editor::EditorCursor;
use crate::languages::rootform::analyzer::dialects::DialectSet;
use crate::languages::rootform::analyzer::roots::SourceRoot;
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins::OWNER;
use crate::languages::rootform::model::EmissionKind;
use crate::languages::rootform::root::{Key, Link, Root, RuleIndex};

/// A rule, with its references as a policy writes them.
pub(super) struct KnownRule {
    pub(super) dialect: String,
    /// The reference to the rule itself, such as `aws.rule.subnet`.
    pub(super) name: String,
    pub(super) concept: Option<String>,
    pub(super) links: Vec<KnownLink>,
}

pub(super) struct KnownLink {
    pub(super) kind: EmissionKind,
    /// The context or the relation. A contribution has none.
    pub(super) symbol: Option<String>,
    pub(super) to: String,
}

impl KnownRule {
    /// Returns the rules of all dialects that are available at the cursor. Those in the repository come first.
    pub(super) fn all(EditorCursor { path, files, .. }: &EditorCursor<'_>) -> Vec<Self> {
        let mut rules = Vec::new();
        let mut add_rules = |dialect: &str, root: &Root| {
            rules.extend(root.all_rules().filter_map(|(_, rule)| Self::of(rule, dialect)));
        };

        let dialects = DialectSet::available(path, *files);
        for (name, directory) in dialects.named_roots() {
            add_rules(name, &files.get::<SourceRoot>(directory).root);
        }

        // A copy of a dialect in the repository replaces the built-in dialect.
        for dialect in BUILT_IN_DIALECTS.iter().filter(|dialect| !dialects.contains(dialect.name)) {
            add_rules(dialect.name, dialect.root());
        }
        rules
    }

    pub(super) fn of(rule: &RuleIndex, dialect: &str) -> Option<Self> {
        let qualified = |key: &Key| {
            format!("{}.{}.{}", key.owner().unwrap_or(dialect), key.kind.word(), key.name.name)
        };
        let known_link = |link: &Link| {
            let label =
                link.label.as_ref().map(|label| format!("{dialect}.{}.{label}", link.kind.word()));
            let symbol = link.symbol.as_ref().map(qualified).or(label);
            Some(KnownLink { kind: link.kind, symbol, to: qualified(link.to.as_ref()?) })
        };

        Some(Self {
            dialect: dialect.to_owned(),
            name: format!("{dialect}.rule.{}", rule.name.as_ref()?.name),
            concept: rule.concept.as_ref().map(qualified),
            links: rule.links.iter().filter_map(known_link).collect(),
        })
    }

    /// Checks whether its resources probably contribute to those of another rule. A concept of `rf` is shared by
    /// all clouds, so it only counts within a dialect.
    pub(super) fn contributes_to(&self, other: &Self) -> bool {
        self.links.iter().filter(|link| link.kind == EmissionKind::Contribution).any(|link| {
            let is_shared = link.to.split('.').next() == Some(OWNER);
            other.selectors().any(|selector| *selector == link.to)
                && (!is_shared || self.dialect == other.dialect)
        })
    }

    /// Returns the references that select the resources of this rule: its name and its concept.
    pub(super) fn selectors(&self) -> impl Iterator<Item = &String> {
        self.concept.iter().chain([&self.name])
    }
}
