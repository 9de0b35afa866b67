//! Codes that Rootform reports when it runs, and that no lint predicts.

const NOTE: &str = "Only Rootform reports this, when it reads its inputs or runs policies.";

/// Returns the codes with their pages. A section of the file has a heading for each code that it explains.
pub(crate) fn pages() -> impl Iterator<Item = (&'static str, String)> {
    let mut pages = Vec::new();
    let mut codes = Vec::new();
    for section in include_str!("run_time_codes.md").split("# ").skip(1) {
        let (code, text) = section.split_once('\n').unwrap_or((section, ""));
        codes.push(code.trim_end());

        let text = text.trim();
        if !text.is_empty() {
            pages.extend(
                codes.drain(..).map(|code| (code, format!("# {code}\n\n{text}\n\n{NOTE}\n"))),
            );
        }
    }
    pages.into_iter()
}
