//! Formats of files that are named like HCL.

use super::{hcl1, tags};
use crate::span::Span;
use std::fmt;

/// A format that is similar to HCL and has to be handled by another program first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OtherFormat {
    /// HCL 1, in which names can be quoted.
    Hcl1,
    /// A template that is not rendered yet, or another file that is not HCL as it is.
    Template,
}

impl OtherFormat {
    /// Returns the format that `text` has if that explains its syntax errors, whose spans are
    /// `errors`.
    #[deprecated(note = "use `Project::other_formats`, which also looks at the files around it")]
    pub fn detect(text: &str, errors: impl IntoIterator<Item = Span>) -> Option<Self> {
        let errors: Vec<Span> = errors.into_iter().collect();
        let has_tag = errors.iter().any(|error| tags::at_error(text, *error).is_some());
        if has_tag || tags::are_hcl_sequences(text, &errors) {
            return Some(Self::Template);
        }
        if hcl1::explains(text, &errors) {
            return Some(Self::Hcl1);
        }
        None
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
    #[expect(deprecated, reason = "it has to keep working")]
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
