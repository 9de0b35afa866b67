//! Detects files that are named like HCL but are written in a similar format.

use crate::span::Span;
use std::fmt;

/// A format that is similar to HCL and has to be handled by another program first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OtherFormat {
    /// HCL 1, in which names can be quoted.
    Hcl1,
    /// A template that is not rendered yet.
    Template,
}

impl OtherFormat {
    /// Returns the format that `text` has if that explains all syntax errors, whose spans are
    /// `errors`.
    pub fn detect(text: &str, errors: impl IntoIterator<Item = Span>) -> Option<Self> {
        let mut formats = errors.into_iter().map(|error| Self::at(text, error));
        let first = formats.next()??;
        formats.all(|other| other == Some(first)).then_some(first)
    }

    /// Checks whether the first syntax error, at `error`, is in a statement of Jinja or ERB. No
    /// typing mistake in HCL looks like that.
    pub(crate) fn is_template_statement(text: &str, error: Span) -> bool {
        let start =
            text.get(..error.start as usize).and_then(|before| before.rfind('\n')).unwrap_or(0);
        let line = text[start..].trim_start().lines().next().unwrap_or_default();
        [("{%", "%}"), ("<%", "%>")]
            .iter()
            .any(|(open, close)| line.starts_with(open) && line.contains(close))
    }

    /// Returns the format in which the text at a syntax error is valid.
    fn at(text: &str, error: Span) -> Option<Self> {
        let (before, after) = text.split_at_checked(error.start as usize)?;
        // Vault reads policies as HCL 1, where a block can open on the next line.
        let is_policy = after.starts_with('{')
            && before.rsplit('\n').nth(1).is_some_and(|line| line.starts_with("path \""));
        let before = before.rsplit('\n').next().unwrap_or_default();
        let after = after.lines().next().unwrap_or_default();
        let is_in_line = |opening| before.contains(opening) || after.contains(opening);
        let is_hcl_template = after.starts_with("${") || after.starts_with("%{");
        if is_hcl_template || ["{{", "{%", "<%"].into_iter().any(is_in_line) {
            Some(Self::Template)
        } else if (after.starts_with('"') || is_policy) && before.trim().is_empty() {
            Some(Self::Hcl1)
        } else {
            None
        }
    }
}

impl fmt::Display for OtherFormat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Hcl1 => "HCL 1",
            Self::Template => "a template",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::native::Reader;

    #[test]
    fn all_errors_must_fit_the_format() {
        for (text, format) in [
            ("a {\n  \"b\" = 1\n}\n", Some(OtherFormat::Hcl1)),
            ("a = ${b}\n", Some(OtherFormat::Template)),
            ("a = 1\n%{ if b }\nc = 1\n%{ endif }\n", Some(OtherFormat::Template)),
            ("{{ with a }}\nb = 1\n{{ end }}\n", Some(OtherFormat::Template)),
            ("a = {{ .Values.b }}\n", Some(OtherFormat::Template)),
            ("a = \n\"b\" = 1\n", None),
            ("\"b\" = 1\na = \n", None),
            ("a = b \"c\"\n", None),
        ] {
            let errors = Reader::default().read(text);
            assert_eq!(
                OtherFormat::detect(text, errors.iter().map(|error| error.span)),
                format,
                "{text}"
            );
        }
    }
}
