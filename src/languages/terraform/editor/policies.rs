//! Completion in IAM policies.

use crate::languages::interface::editor::EditorCursor;
use crate::languages::terraform::pass::policies::IamService;

/// Returns the completions, in quotes, if the cursor is in the string of an action.
///
/// Before the colon, these are the prefixes of services, such as `"s3:"`. After it, they are the actions of the
/// service, such as `"s3:GetObject"`.
pub(super) fn complete_action(cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<String>> {
    let text = cursor.files.text(&cursor.path)?;
    let (before_quote, typed_text) = text.get(..cursor.offset)?.rsplit_once('"')?;
    let can_be_action =
        typed_text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b":-".contains(&byte));
    if !can_be_action {
        return None;
    }

    // data "aws_iam_policy_document" "a" { statement { actions = ["s3:
    let is_in_policy_document = matches!(attribute, "actions" | "not_actions")
        && cursor.blocks.first()?.labels.first()? == "aws_iam_policy_document";
    if !is_in_policy_document && !follows_action_key(before_quote) {
        return None;
    }

    let mut completions: Vec<String> = match typed_text.split_once(':') {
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
