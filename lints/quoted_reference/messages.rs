//! Messages of `quoted-reference`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::span::Name;

/// Reports quotes that Terraform still accepts, as in `depends_on = ["aws_vpc.main"]`.
pub(crate) fn quoted(name: &Name<'_>) -> Diagnostic {
    let message = format!("quotes around `{}` are deprecated", name.text);
    Diagnostic::new(NAME, name.span, message).fix(Fix::unquote(name.span, name.text.trim()))
}
