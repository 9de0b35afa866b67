//! Union of two versions of a definition, which accepts what either of them accepts.

use super::flag;
use super::member::{Body, Leaf, Member};
use crate::sort;
use crate::types::Type;
use foldhash::HashMap;
use std::sync::Arc;

/// The flags that allow something or leave it open. The union has them if either version does. All others demand or report
/// something, such as `REQUIRED` and `READ_ONLY`, and so need both versions.
const PERMISSIONS: u32 =
    flag::ATTRIBUTE | flag::BLOCK | flag::WRITE_ONLY | flag::COMPUTED | flag::NEW | flag::INHERITED;

/// The flags that make a member necessary, which it is not if only one version has it.
const OBLIGATIONS: u32 = flag::REQUIRED | flag::FIELD | flag::BODY_RULES;

/// Returns the union. Within a major version, the deprecations of `new` apply.
pub(super) fn merge(old: &Arc<Member>, new: &Arc<Member>, is_same_major: bool) -> Arc<Member> {
    Merge { is_same_major, bodies: HashMap::default() }.member(old, new)
}

struct Merge {
    is_same_major: bool,
    /// Results by the addresses of the bodies, which can occur thousands of times in a definition.
    bodies: HashMap<[*const Body; 2], Arc<Body>>,
}

impl Merge {
    fn member(&mut self, old: &Arc<Member>, new: &Arc<Member>) -> Arc<Member> {
        if Arc::ptr_eq(old, new) {
            return Arc::clone(new);
        }

        // If the types differ, any value is accepted.
        let leaf = match (&old.leaf, &new.leaf) {
            _ if old.layers != new.layers => None,
            (Leaf::Object(old), Leaf::Object(new)) => Some(Leaf::Object(self.body(old, new))),
            (Leaf::Value(a), Leaf::Value(b)) if a == b => Some(new.leaf.clone()),
            _ => None,
        };
        let rules = old.rules.as_ref().zip(new.rules.as_ref()).map(|(old, new)| new.or_older(old));

        let may_be_stricter =
            !self.is_same_major && new.contains(flag::VALUE_RULES | flag::BODY_RULES);
        let newest = new.newest.clone().or_else(|| may_be_stricter.then(|| Arc::clone(new)));

        // A union of different types has no parts that could keep their own flags.
        let has_flag = if leaf.is_some() { Member::is } else { Member::contains };
        let is_secret = has_flag(old, flag::SECRET) || has_flag(new, flag::SECRET);

        Arc::new(Member {
            name: new.name.clone(),
            newest,
            flags: self.flags(old, new) | if is_secret { flag::SECRET_IN_SOME } else { 0 },
            layers: if leaf.is_some() { new.layers.clone() } else { Box::default() },
            leaf: leaf.unwrap_or(Leaf::Value(Type::UNKNOWN)),
            min: old.min.min(new.min),
            max: old.max.zip(new.max).map(|(old, new)| old.max(new)),
            replacement: new.replacement.clone(),
            rules,
        })
    }

    fn body(&mut self, old: &Arc<Body>, new: &Arc<Body>) -> Arc<Body> {
        let key = [old, new].map(Arc::as_ptr);
        if let Some(known) = self.bodies.get(&key).or(Arc::ptr_eq(old, new).then_some(new)) {
            return Arc::clone(known);
        }

        let removed = old.members.iter().filter(|member| new.get(&member.name).is_none());
        let mut members: Vec<_> = removed.map(|member| optional(member)).collect();
        for member in &new.members {
            members.push(match old.get(&member.name) {
                Some(former) => self.member(former, member),
                None => optional(member),
            });
        }

        sort::by(&mut members, |a, b| a.name.cmp(&b.name));
        Arc::clone(self.bodies.entry(key).or_insert(Arc::new(Body::new(members))))
    }

    fn flags(&self, old: &Member, new: &Member) -> u32 {
        let in_both = old.flags & new.flags;
        let permissions = (old.flags | new.flags) & PERMISSIONS;
        let deprecation = if self.is_same_major { new.flags & flag::DEPRECATED } else { 0 };
        in_both | permissions | deprecation
    }
}

/// Returns a member that only one of the versions has.
fn optional(member: &Member) -> Arc<Member> {
    Arc::new(Member { flags: member.flags & !OBLIGATIONS, min: 0, ..member.clone() })
}
