//! Recognizes misspellings of the names that providers define.

use super::{DefinitionKind, address, builtin};
use crate::suggest::similar_name;

/// Checks whether `name` is within two typos of the name `intended`.
pub(crate) fn is_misspelled(name: &str, intended: &str) -> bool {
    name.len().abs_diff(intended.len()) <= 2 && similar_name(name, &[intended]).is_some()
}

/// Returns the correct spelling of the first name in `path` that no built-in release has. The path starts with
/// a type such as `aws_instance`, and goes on with its members.
pub(crate) fn corrected_name(kind: DefinitionKind, path: &[&str]) -> Option<String> {
    let (provider_name, _) = path.first()?.split_once('_')?;
    let releases = builtin::releases(&address(provider_name));

    let exists =
        |prefix: &[&str]| releases.iter().any(|release| release.member_at(kind, prefix).is_some());
    let wrong_index = (0..path.len()).find(|&index| !exists(&path[..=index]))?;

    let newest = releases.iter().rfind(|release| !release.is_new_major())?;
    let parent = newest.member_at(kind, &path[..wrong_index]);
    let candidates = match &parent {
        Some(parent) => parent.members().iter().map(|member| &*member.name).collect(),
        None => newest.names(kind),
    };

    candidates
        .into_iter()
        .find(|candidate| is_misspelled(path[wrong_index], candidate))
        .map(str::to_owned)
}
