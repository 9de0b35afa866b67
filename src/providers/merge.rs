//! Union of two versions of a definition, which accepts what either of them accepts.

use super::flag;
use super::member::{Body, Leaf, Member};
use crate::types::Type;
use foldhash::HashMap;
use std::sync::Arc;

/// Flags that hold if they hold in one version.
const PERMISSIONS: u32 = flag::ATTRIBUTE | flag::BLOCK | flag::WRITE_ONLY | flag::COMPUTED;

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
        let leaf = match (&old.leaf, &new.leaf) {
            _ if old.layers != new.layers => None,
            (Leaf::Object(old), Leaf::Object(new)) => Some(Leaf::Object(self.body(old, new))),
            (Leaf::Value(a), Leaf::Value(b)) if a == b => Some(new.leaf.clone()),
            _ => None,
        };
        let rules = old.rules.as_ref().zip(new.rules.as_ref()).map(|(old, new)| new.or_older(old));
        let kept = if self.is_same_major { flag::DEPRECATED } else { 0 };
        Arc::new(Member {
            name: Arc::clone(&new.name),
            flags: (new.flags & (old.flags | kept)) | ((old.flags | new.flags) & PERMISSIONS),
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
        let optional = |member: &Arc<Member>| {
            let flags = member.flags & !(flag::REQUIRED | flag::FIELD | flag::BODY_RULES);
            Arc::new(Member { flags, min: 0, ..Member::clone(member) })
        };
        let removed = old.members.iter().filter(|member| new.get(&member.name).is_none());
        let mut members: Vec<_> = removed.map(optional).collect();
        for member in &new.members {
            let former = old.get(&member.name);
            let merged =
                former.map_or_else(|| optional(member), |former| self.member(former, member));
            members.push(merged);
        }
        members.sort_by(|a, b| a.name.cmp(&b.name));
        Arc::clone(self.bodies.entry(key).or_insert(Arc::new(Body::new(members))))
    }
}
