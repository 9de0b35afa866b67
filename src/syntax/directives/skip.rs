//! The syntax of the directives for the formatter.

/// The prefix of all directives for the formatter.
pub(crate) const FMT_MARK: &str = "rf-fmt:";

/// The code that a directive keeps unchanged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SkipScope {
    /// `rf-fmt: skip`
    Item,
    /// `rf-fmt: skip-file`
    File,
}

/// Parses the `content` of a comment, without its delimiters. A reason can follow the directive.
pub(crate) fn parse_skip(content: &str) -> Option<SkipScope> {
    let keyword = content.trim_start().strip_prefix(FMT_MARK)?.split_whitespace().next()?;
    match keyword {
        "skip" => Some(SkipScope::Item),
        "skip-file" => Some(SkipScope::File),
        _ => None,
    }
}
