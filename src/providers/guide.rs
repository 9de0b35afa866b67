//! The schema of a major version that cannot be exported: that of the major before, with the changes that its upgrade
//! guide lists. `guides/README.md` describes their files.

use super::member::{Body, Leaf, Member};
use super::release::{Definitions, Release};
use super::{Kind, flag};
use crate::types::{Collection, Type};
use crate::version::Version;
use foldhash::HashMap;
use std::sync::{Arc, OnceLock};

/// The address of each such provider, its newest known release, and the changes up to that.
const GUIDES: [(&str, &str, &str); 1] =
    [("hashicorp/azurerm", "5.2.0", include_str!("guides/azurerm.txt"))];

/// The definitions of a release that follows an upgrade guide.
pub(super) struct Guide {
    /// The newest release of the major before.
    pub(super) base: Arc<Release>,
    text: &'static str,
    changes: OnceLock<HashMap<(Kind, &'static str), Vec<Change>>>,
}

/// A line of a guide.
struct Change {
    /// The names of the nested blocks, and then of the member. It is empty for the definition itself.
    path: Vec<&'static str>,
    /// The type and the properties that the member has now, or `None` if it is removed.
    description: Option<Vec<&'static str>>,
}

/// Returns the releases of all guides whose major version is not among the `stored` ones, which are sorted.
pub(super) fn releases(stored: &[Arc<Release>]) -> Vec<Arc<Release>> {
    let release = |&(address, version, text): &(&str, &str, &'static str)| {
        let version = Version::parse(version)?;
        let base = stored.iter().rfind(|release| release.address == address)?;
        (base.version.major < version.major).then(|| {
            let guide = Guide { base: Arc::clone(base), text, changes: OnceLock::new() };
            let definitions = Definitions::Guide(guide);
            Arc::new(Release { address: address.to_owned(), version, definitions })
        })
    };
    GUIDES.iter().filter_map(release).collect()
}

impl Guide {
    pub(super) fn names(&self, kind: Kind) -> Vec<&str> {
        let is_removed =
            |name| self.changes(kind, name).iter().any(|change| change.path.is_empty());
        self.base.names(kind).into_iter().filter(|name| !is_removed(name)).collect()
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        let mut definition = self.base.get(kind, name)?;
        for Change { path, description } in self.changes(kind, name) {
            if path.is_empty() {
                return None;
            }
            apply(Arc::make_mut(&mut definition), path, description.as_deref());
        }
        Some(definition)
    }

    fn changes<'a>(&'a self, kind: Kind, name: &'a str) -> &'a [Change] {
        let all: &HashMap<(Kind, &str), _> = self.changes.get_or_init(|| read(self.text));
        all.get(&(kind, name)).map_or(&[], Vec::as_slice)
    }
}

fn read(text: &'static str) -> HashMap<(Kind, &'static str), Vec<Change>> {
    let mut changes: HashMap<_, Vec<_>> = HashMap::default();
    let mut definition = (Kind::Configuration, "");

    for line in text.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (path, description) = match words[..] {
            [] | ["#", ..] => continue,
            ["-"] => (Vec::new(), None),
            ["-", path] => (path.split('.').collect(), None),
            ["+", path, ..] => (path.split('.').collect(), Some(words[2..].to_vec())),
            [block_type, ..] => {
                let kind = Kind::of_block(block_type).expect("the guides are valid");
                definition = (kind, words.get(1).copied().unwrap_or_default());
                continue;
            }
        };
        changes.entry(definition).or_default().push(Change { path, description });
    }
    changes
}

/// Adds, replaces or removes the member at a `path` below `parent`.
fn apply(parent: &mut Member, path: &[&str], description: Option<&[&str]>) {
    let mut members = parent.members().to_vec();
    let position = members.binary_search_by(|member| (*member.name).cmp(path[0]));

    match (position, description) {
        (Ok(at), _) if path.len() > 1 => {
            apply(Arc::make_mut(&mut members[at]), &path[1..], description);
        }
        (Ok(at), Some(words)) => members[at] = described(path[0], words, Some(&members[at])),
        (Err(at), Some(words)) => members.insert(at, described(path[0], words, None)),
        (Ok(at), None) => drop(members.remove(at)),
        (Err(_), None) => {}
    }

    // The rules on combinations of members were learned for those that the body had before.
    if let [name] = path {
        parent.flags &= !flag::BODY_RULES;
        let needs_it = |member: &&mut Arc<Member>| {
            member.is(flag::BODY_RULES)
                && member
                    .rules()
                    .is_some_and(|rules| rules.requires.iter().any(|other| other == name))
        };
        members
            .iter_mut()
            .filter(needs_it)
            .for_each(|member| Arc::make_mut(member).flags &= !flag::BODY_RULES);
    }
    parent.leaf = Leaf::Object(Arc::new(Body::new(members)));
}

/// Returns a member with the type and the properties in `words`. An object keeps the members that it had `before`.
fn described(name: &str, words: &[&str], before: Option<&Member>) -> Arc<Member> {
    let mut member = Member::unknown(name);
    let mut layers = Vec::new();
    let object = || match before.map(|before| &before.leaf) {
        Some(object @ Leaf::Object(_)) => object.clone(),
        _ => Leaf::Object(Arc::default()),
    };

    for word in words {
        match *word {
            "list" => layers.push(Collection::List),
            "set" => layers.push(Collection::Set),
            "map" => layers.push(Collection::Map),
            "string" => member.leaf = Leaf::Value(Type::STRING),
            "number" => member.leaf = Leaf::Value(Type::NUMBER),
            "bool" => member.leaf = Leaf::Value(Type::BOOL),
            "object" => member.leaf = object(),
            "min-1" => member.min = 1,
            "max-1" => member.max = Some(1),
            "attribute" => member.flags |= flag::ATTRIBUTE,
            "block" => member.flags |= flag::BLOCK,
            "required" => member.flags |= flag::REQUIRED,
            "field" => member.flags |= flag::FIELD,
            "computed" => member.flags |= flag::COMPUTED,
            "read-only" => member.flags |= flag::READ_ONLY,
            "sensitive" => member.flags |= flag::SENSITIVE,
            "write-only" => member.flags |= flag::WRITE_ONLY,
            "deprecated" => member.flags |= flag::DEPRECATED,
            _ => unreachable!("the guides are valid"),
        }
    }
    Arc::new(Member { layers: layers.into(), ..member })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::providers::builtin;

    #[test]
    fn each_line_of_a_guide_changes_the_schema() {
        for release in builtin::RELEASES.iter() {
            let Definitions::Guide(guide) = &release.definitions else { continue };
            for ((kind, name), changes) in read(guide.text) {
                assert!(guide.base.get(kind, name).is_some(), "{name}");
                for Change { path, description } in changes {
                    let path = [&[name], &path[..]].concat();
                    let [before, after] =
                        [&guide.base, release].map(|of| of.member_at(kind, &path).is_some());
                    assert!(after == description.is_some() && (before || after), "{path:?}");
                }
            }
        }
    }
}
