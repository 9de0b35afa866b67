//! Codes that Rootform reports when it runs, and that no lint predicts.

const NOTE: &str = "Only Rootform reports this, when it reads its inputs or runs policies.";

/// Returns the codes with their pages.
///
/// In `run_time_codes.md`, several headings in a row share the text that follows them.
pub(crate) fn pages() -> impl Iterator<Item = (&'static str, String)> {
    let mut pages = Vec::new();
    let mut pending_codes = Vec::new();

    for section in include_str!("run_time_codes.md").split("# ").skip(1) {
        let (heading, text) = section.split_once('\n').unwrap_or((section, ""));
        pending_codes.push(heading.trim_end());

        let text = text.trim();
        if text.is_empty() {
            continue;
        }
        for code in pending_codes.drain(..) {
            pages.push((code, format!("# {code}\n\n{text}\n\n{NOTE}\n")));
        }
    }
    pages.into_iter()
}
