//! Catches the texts of a diagnostic that quote a secret beside the code that it marks.
//!
//! ```hcl
//! dsn = true ? "postgres://app:hunter2@db" : "none" # The help quotes the branch, but only the condition is marked.
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::redact::{SecretSource, message_about_secret, replace_title};
use crate::span::{Span, overlapping};
use crate::syntax::embedded_credentials::without_credentials;
use foldhash::HashSet;

/// Number of bytes before and after the marked and edited code in which a secret may be quoted.
const REACH: u32 = 256;

/// Number of bytes that a quotation has to share with the source. They include a part of the secret.
const FRAGMENT_LENGTH: usize = 8;

/// Withholds each text of a `diagnostic` whose code in backticks has a part of a secret near it.
pub(super) fn hide_quotations(diagnostic: &mut Diagnostic, source: SecretSource<'_>) {
    let edits = diagnostic.fix.iter().flat_map(|fix| &fix.edits).map(|edit| edit.span);
    let around =
        |span: Span| Span { start: span.start.saturating_sub(REACH), end: span.end + REACH };
    let mut nearby: Vec<Span> = Vec::new();
    for place in diagnostic.places().chain(edits) {
        nearby.extend(overlapping(source.secrets, around(place)));
    }
    nearby.sort_unstable();
    nearby.dedup();

    if diagnostic.fix.as_ref().is_some_and(|fix| quotes_any(&fix.message, &nearby, source.text)) {
        replace_title(diagnostic);
    }

    // A password like `postgres` can also be an ordinary word of the next line, which should keep its message.
    nearby
        .retain(|secret| diagnostic.places().any(|place| shares_line(*secret, place, source.text)));

    // The excerpt shows the marked code anyway, and a name often shares a word with its secret value.
    let is_visible = overlapping(source.secrets, diagnostic.span).is_empty();
    let marked = source.text.get(diagnostic.span.range()).filter(|_| is_visible);
    let quotes = |text: &str| {
        let rest =
            marked.filter(|code| code.len() >= FRAGMENT_LENGTH).map(|code| text.replace(code, "…"));
        quotes_any(rest.as_deref().unwrap_or(text), &nearby, source.text)
    };
    if quotes(&diagnostic.message) {
        diagnostic.message = message_about_secret(diagnostic.lint);
    }
    if quotes(&diagnostic.label) {
        diagnostic.label.clear();
    }
    diagnostic.help.take_if(|help| quotes(help));

    // A message can also have a string from another line, like the `alias` of a provider.
    if !source.secrets.is_empty() {
        diagnostic.message = without_credentials(&diagnostic.message);
    }
}

fn shares_line(a: Span, b: Span, text: &str) -> bool {
    let between = text.get(a.end.min(b.end) as usize..a.start.max(b.start) as usize);
    between.is_none_or(|between| !between.contains('\n'))
}

/// Checks whether the code in a `sentence` has a part of one of the `secrets` in `text`.
fn quotes_any(sentence: &str, secrets: &[Span], text: &str) -> bool {
    let (Some(first), Some(last)) = (sentence.find('`'), sentence.rfind('`')) else { return false };
    let code = &sentence[first..=last];
    let fragments: HashSet<&[u8]> = code.as_bytes().windows(FRAGMENT_LENGTH).collect();

    secrets.iter().any(|secret| {
        let Some(written) = text.get(secret.range()) else { return false };
        if written.starts_with('"') && code.contains(written) {
            return true;
        }

        // The code before a secret identifies it even if it's short, or if the quotation is cut off inside it.
        let start = secret.start as usize + usize::from(written.starts_with('"'));
        let with_lead =
            &text.as_bytes()[start.saturating_sub(FRAGMENT_LENGTH - 1)..secret.end as usize];
        with_lead.windows(FRAGMENT_LENGTH).any(|fragment| fragments.contains(fragment))
    })
}
