//! Completion in IAM policies.

use crate::analysis::editor::EditorCursor;
use crate::terraform::policies::IamService;

/// Returns the completions, in quotes, if the cursor is in the string of an action. These are the prefixes
/// of the services, such as `"s3:"`, or after a prefix the actions of that service.
pub(super) fn actions(cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<String>> {
    let text = cursor.files.text(&cursor.path)?;
    let (before_quote, typed) = text.get(..cursor.offset)?.rsplit_once('"')?;
    let can_be_action =
        typed.bytes().all(|byte| byte.is_ascii_alphanumeric() || b":-".contains(&byte));
    if !can_be_action {
        return None;
    }

    // data "aws_iam_policy_document" "a" { statement { actions = ["s3:
    let is_in_document = matches!(attribute, "actions" | "not_actions")
        && cursor.blocks.first()?.labels.first()? == "aws_iam_policy_document";
    if !is_in_document && !follows_action_key(before_quote) {
        return None;
    }

    let mut completions: Vec<String> = match typed.split_once(':') {
        Some((prefix, _)) => {
            let actions = IamService::get(prefix)?.actions();
            actions.iter().map(|action| format!("\"{}\"", action.name)).collect()
        }
        None => IamService::prefixes().map(|prefix| format!("\"{prefix}:\"")).collect(),
    };
    completions.sort();
    Some(completions)
}

/// Checks whether the last key in the text `before` a string is `Action` or `NotAction`, as in
/// `jsonencode({ Statement = [{ Action = ["s3:`. The code is still being typed, so it may have no tree.
fn follows_action_key(before: &str) -> bool {
    let Some((up_to_key, _)) = before.rsplit_once('=') else { return false };
    up_to_key.trim_end_matches([' ', '"']).ends_with("Action")
}
