//! Comments for `tflint`: `# tflint-ignore: RULE`. They also suppress the lint that is like the
//! rule, and are never reported as unused.

use crate::lints::tflint::rules;

/// Prefix of the comments.
pub(super) const MARK: &str = "tflint-ignore";

/// Returns the lints that a comment with this text suppresses, and whether in the whole file.
pub(super) fn read(text: &str) -> Option<(bool, Vec<&'static str>)> {
    let (_, rest) = text.split_once(MARK)?;
    let (is_file, names) = match rest.strip_prefix("-file") {
        Some(rest) => (true, rest.strip_prefix(':')?),
        None => (false, rest.strip_prefix(':')?),
    };
    // The reason can follow in another comment.
    let names = names.split(['#', '/', '*']).next().unwrap_or_default();
    let names: Vec<&str> = names.split(',').map(str::trim).collect();
    let found = rules().filter(|(rule, _)| names.contains(rule) || names.contains(&"all"));
    Some((is_file, found.map(|(_, lint)| lint.name).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_name_rules() {
        for (text, expected) in [
            (" tflint-ignore: terraform_typed_variables", Some((false, vec!["untyped-variable"]))),
            (
                "tflint-ignore: aws_x, terraform_required_version # why",
                Some((false, vec!["missing-required-version"])),
            ),
            (
                "tflint-ignore-file: terraform_deprecated_lookup",
                Some((true, vec!["legacy-lookup"])),
            ),
            ("tflint-ignore", None),
            ("see tflint-ignore for all", None),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
        assert_eq!(read("tflint-ignore: all").unwrap().1.len(), rules().count());
    }
}
