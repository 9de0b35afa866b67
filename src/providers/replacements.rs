//! Replacements for deprecations that have none in their own schema. Older releases of providers only
//! say that something is deprecated.

use super::flag;
use super::member::{Body, Leaf, Member};
use std::sync::Arc;

fn lacks_replacement(member: &Member) -> bool {
    member.is(flag::DEPRECATED) && member.replacement.is_none()
}

/// Returns a definition with replacements for itself and its members. They come from the
/// `successor` of the definition in the next major version.
pub(super) fn completed(
    mut definition: Arc<Member>,
    successor: impl FnOnce() -> Option<Arc<Member>>,
) -> Arc<Member> {
    let members_lack_one = definition.members().iter().any(|member| lacks_replacement(member));
    if !members_lack_one && !lacks_replacement(&definition) {
        return definition;
    }

    let successor = successor();
    let complete = |member: &Arc<Member>| {
        let later = || successor.as_ref()?.get(&member.name)?.replacement.clone();
        let mut member = Arc::clone(member);
        if lacks_replacement(&member) {
            Arc::make_mut(&mut member).replacement = later();
        }
        member
    };
    let members = definition.members().iter().map(complete).collect();

    let completed = Arc::make_mut(&mut definition);
    completed.leaf = Leaf::Object(Arc::new(Body::new(members)));
    if lacks_replacement(completed) {
        completed.replacement = successor.and_then(|successor| successor.replacement.clone());
    }
    definition
}
