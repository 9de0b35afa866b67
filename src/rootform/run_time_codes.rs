//! Codes that Rootform reports when it reads a plan, and that no lint predicts.

/// Returns the codes with their pages.
pub(crate) fn pages() -> impl Iterator<Item = (&'static str, String)> {
    include_str!("run_time_codes.md").split("# ").filter_map(|page| {
        let note = "Only Rootform reports this, when it reads a plan or a state.";
        Some((page.lines().next()?, format!("# {}\n\n{note}\n", page.trim_end())))
    })
}
