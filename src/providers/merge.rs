//! Union of two versions of a definition, which accepts what either of them accepts.
//!
//! A *definition* is a top-level type such as `aws_instance`, and its *members* are its attributes and blocks. If
//! one version requires `name` and the other has `title` in its place, the union has both as optional members.

use super::Flags;
use super::member::{MemberBody, MemberLeaf, SchemaMember};
use crate::semantic::types::Type;
use foldhash::HashMap;
use std::sync::Arc;

/// The flags that allow something or leave it open. The union has them if either version has them. All other flags
/// demand or report something, such as `REQUIRED` and `READ_ONLY`, and so need both versions.
const PERMISSIONS: Flags = Flags::ATTRIBUTE
    .union(Flags::BLOCK)
    .union(Flags::WRITE_ONLY)
    .union(Flags::COMPUTED)
    .union(Flags::NEW)
    .union(Flags::INHERITED);

/// The flags that make a member necessary, which it is not if only one version has it.
const OBLIGATIONS: Flags = Flags::REQUIRED.union(Flags::FIELD).union(Flags::BODY_RULES);

/// How far two versions of a definition are apart.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VersionGap {
    SameMajor,
    DifferentMajors,
}

impl VersionGap {
    pub(super) fn between(old_major: u64, new_major: u64) -> Self {
        if old_major == new_major { Self::SameMajor } else { Self::DifferentMajors }
    }
}

/// Which deprecations a union of major versions has. Within a major version, those of the newer release always apply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Deprecations {
    /// Those of the newest release, which `terraform init` selects.
    OfNewest,
    /// Only those that all major versions agree on.
    Common,
}

/// Returns the union of two versions of a definition.
pub(super) fn merge(
    old: &Arc<SchemaMember>,
    new: &Arc<SchemaMember>,
    gap: VersionGap,
    deprecations: Deprecations,
) -> Arc<SchemaMember> {
    MemberMerger { gap, deprecations, merged_bodies: HashMap::default() }.merge_members(old, new)
}

/// Returns a member of a provider with the members that a variant adds to it, at any depth.
pub(super) fn with_additions(
    original: &Arc<SchemaMember>,
    additions: &SchemaMember,
) -> Arc<SchemaMember> {
    let Some(body) = original.body() else { return Arc::clone(original) };

    let added = additions.members().iter().filter(|member| body.get(&member.name).is_none());
    let mut members: Vec<_> = added.map(|member| as_optional(member)).collect();
    members.extend(body.members.iter().map(|member| match additions.get(&member.name) {
        Some(inner) => with_additions(member, inner),
        None => Arc::clone(member),
    }));
    members.sort_by(|a, b| a.name.cmp(&b.name));

    let leaf = MemberLeaf::Object(Arc::new(MemberBody::new(members)));
    Arc::new(SchemaMember { leaf, ..SchemaMember::clone(original) })
}

struct MemberMerger {
    gap: VersionGap,
    deprecations: Deprecations,
    /// The results by the addresses of both bodies. The same bodies can occur thousands of times in a definition.
    merged_bodies: HashMap<[*const MemberBody; 2], Arc<MemberBody>>,
}

impl MemberMerger {
    fn merge_members(
        &mut self,
        old: &Arc<SchemaMember>,
        new: &Arc<SchemaMember>,
    ) -> Arc<SchemaMember> {
        if Arc::ptr_eq(old, new) {
            return Arc::clone(new);
        }

        let mut flags = self.merge_flags(old, new);
        let (layers, leaf) = if let Some(leaf) = self.merge_leaves(old, new) {
            if old.is(Flags::SECRET) || new.is(Flags::SECRET) {
                flags |= Flags::SECRET_IN_SOME;
            }
            (new.layers.clone(), leaf)
        } else {
            // A union of different types accepts any value, and has no parts that could keep their own flags.
            if old.contains(Flags::SECRET) || new.contains(Flags::SECRET) {
                flags |= Flags::SECRET_IN_SOME;
            }
            (Box::default(), MemberLeaf::Value(Type::UNKNOWN))
        };

        // A maximum or rules that only one version has do not hold for the union.
        let max = match (old.max, new.max) {
            (Some(old), Some(new)) => Some(old.max(new)),
            _ => None,
        };
        let rules = match (&old.rules, &new.rules) {
            (Some(old), Some(new)) => Some(new.or_older(old)),
            _ => None,
        };

        Arc::new(SchemaMember {
            name: new.name.clone(),
            flags,
            layers,
            leaf,
            min: old.min.min(new.min),
            max,
            replacement: new.replacement.clone(),
            rules,
            newest: self.newest_with_rules(new),
        })
    }

    /// Returns the union of the leaves of two members, unless their types differ.
    fn merge_leaves(&mut self, old: &SchemaMember, new: &SchemaMember) -> Option<MemberLeaf> {
        if old.layers != new.layers {
            return None;
        }

        match (&old.leaf, &new.leaf) {
            (MemberLeaf::Object(old), MemberLeaf::Object(new)) => {
                Some(MemberLeaf::Object(self.merge_bodies(old, new)))
            }
            (MemberLeaf::Value(old), MemberLeaf::Value(new)) if old == new => {
                Some(MemberLeaf::Value(new.clone()))
            }
            _ => None,
        }
    }

    fn merge_bodies(&mut self, old: &Arc<MemberBody>, new: &Arc<MemberBody>) -> Arc<MemberBody> {
        if Arc::ptr_eq(old, new) {
            return Arc::clone(new);
        }
        let key = [old, new].map(Arc::as_ptr);
        if let Some(merged) = self.merged_bodies.get(&key) {
            return Arc::clone(merged);
        }

        let removed = old.members.iter().filter(|member| new.get(&member.name).is_none());
        let mut members: Vec<_> = removed.map(|member| as_optional(member)).collect();
        for new_member in &new.members {
            members.push(match old.get(&new_member.name) {
                Some(old_member) => self.merge_members(old_member, new_member),
                None => as_optional(new_member),
            });
        }
        members.sort_by(|a, b| a.name.cmp(&b.name));

        let merged = Arc::new(MemberBody::new(members));
        self.merged_bodies.insert(key, Arc::clone(&merged));
        merged
    }

    fn merge_flags(&self, old: &SchemaMember, new: &SchemaMember) -> Flags {
        let in_both = old.flags & new.flags;
        let permissions = (old.flags | new.flags) & PERMISSIONS;
        let deprecation = match (self.gap, self.deprecations) {
            _ if !new.is(Flags::DEPRECATED) => Flags::empty(),
            (VersionGap::SameMajor, _) => new.flags & (Flags::DEPRECATED | Flags::NEWLY_DEPRECATED),
            (_, Deprecations::OfNewest)
                if !in_both.contains(Flags::DEPRECATED) || new.is(Flags::NEWLY_DEPRECATED) =>
            {
                Flags::DEPRECATED | Flags::NEWLY_DEPRECATED
            }
            _ => Flags::empty(),
        };
        in_both | permissions | deprecation
    }

    /// Returns the [`SchemaMember::newest`] of a union with the member `new`.
    fn newest_with_rules(&self, new: &Arc<SchemaMember>) -> Option<Arc<SchemaMember>> {
        if let Some(newest) = &new.newest {
            return Some(Arc::clone(newest));
        }

        let may_be_stricter = self.gap == VersionGap::DifferentMajors
            && new.contains(Flags::VALUE_RULES | Flags::BODY_RULES);
        may_be_stricter.then(|| Arc::clone(new))
    }
}

/// Returns the union for a member that only one of the versions has.
fn as_optional(member: &SchemaMember) -> Arc<SchemaMember> {
    Arc::new(SchemaMember { flags: member.flags & !OBLIGATIONS, min: 0, ..member.clone() })
}
