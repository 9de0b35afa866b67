//! Completion in IAM policies.

use crate::analysis::editor::Cursor;
use crate::terraform::policies::Service;

/// Returns the services, or the actions of the one that is written, if the cursor is in the string of
/// an action. Each is in quotes.
pub(super) fn actions(cursor: &Cursor<'_>, attribute: &str) -> Option<Vec<String>> {
    let text = cursor.files.text(&cursor.path)?;
    let (before, written) = text.get(..cursor.offset)?.rsplit_once('"')?;
    let is_in_document = matches!(attribute, "actions" | "not_actions")
        && cursor.blocks.first()?.labels.first()? == "aws_iam_policy_document";
    // In `jsonencode`, the last key before the cursor is that of the list around it.
    let key = before.rsplit_once('=').map(|(key, _)| key.trim_end_matches([' ', '"']));
    let is_word = written.bytes().all(|byte| byte.is_ascii_alphanumeric() || b":-".contains(&byte));
    if !is_word || !(is_in_document || key?.ends_with("Action")) {
        return None;
    }
    let mut all: Vec<String> = match written.split_once(':') {
        Some((prefix, _)) => Service::get(prefix)?
            .actions()
            .iter()
            .map(|action| format!("\"{}\"", action.name))
            .collect(),
        None => Service::prefixes().map(|prefix| format!("\"{prefix}:\"")).collect(),
    };
    all.sort();
    Some(all)
}
