//! Reads tflint's directives, which the linter and the formatter both respect.
//!
//! ```hcl
//! # tflint-ignore: terraform_typed_variables, terraform_deprecated_index # why
//! ```

/// Prefix of the comments.
pub(crate) const TFLINT_MARK: &str = "tflint-ignore";

/// A `tflint-ignore:` or `tflint-ignore-file:` comment.
pub(crate) struct TflintIgnore<'a> {
    /// Whether it covers the whole file, and not only its own line and the next.
    pub(crate) is_for_file: bool,
    rules: Vec<&'a str>,
}

impl<'a> TflintIgnore<'a> {
    /// Parses the text of a comment, in which the prefix can be at any position.
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        let (is_for_file, rest) = text.match_indices(TFLINT_MARK).find_map(|(start, _)| {
            let after_mark = &text[start + TFLINT_MARK.len()..];
            let for_file = after_mark.strip_prefix("-file: ").map(|rest| (true, rest));
            for_file.or_else(|| Some((false, after_mark.strip_prefix(": ")?)))
        })?;

        // The list ends where a reason begins, as in `# tflint-ignore: RULE # reason`.
        let list = rest.split(['#', '/', '*']).next().unwrap_or_default();
        Some(Self { is_for_file, rules: list.split([',', '\n']).map(str::trim).collect() })
    }

    pub(crate) fn ignores(&self, rule: &str) -> bool {
        self.rules.contains(&"all") || self.rules.contains(&rule)
    }
}
