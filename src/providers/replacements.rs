//! Replacements for deprecations that have none in their own schema. Older releases of providers only
//! say that something is deprecated.

use super::Flags;
use super::member::{MemberBody, MemberLeaf, SchemaMember};
use std::sync::Arc;

/// Returns a definition with replacements for itself and its members. They come from the
/// `successor` of the definition in the next major version.
pub(super) fn add_missing(
    mut definition: Arc<SchemaMember>,
    successor: impl FnOnce() -> Option<Arc<SchemaMember>>,
) -> Arc<SchemaMember> {
    let is_incomplete = lacks_replacement(&definition)
        || definition.members().iter().any(|member| lacks_replacement(member));
    if !is_incomplete {
        return definition;
    }

    let Some(successor) = successor() else { return definition };

    let mut members = definition.members().to_vec();
    for member in &mut members {
        if lacks_replacement(member)
            && let Some(later_member) = successor.get(&member.name)
        {
            Arc::make_mut(member).replacement.clone_from(&later_member.replacement);
        }
    }

    let completed = Arc::make_mut(&mut definition);
    completed.leaf = MemberLeaf::Object(Arc::new(MemberBody::new(members)));
    if lacks_replacement(completed) {
        completed.replacement.clone_from(&successor.replacement);
    }
    definition
}

fn lacks_replacement(member: &SchemaMember) -> bool {
    member.is(Flags::DEPRECATED) && member.replacement.is_none()
}
