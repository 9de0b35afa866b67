//! `top-level-array`: Terraform JSON file that is an array.

use crate::diagnostic::Diagnostic;
use crate::languages::{Language, Semantics};
use crate::lint::{Check, FixKind, Group, Lint, Scope};
use crate::span::Span;
use crate::syntax::document::Document;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "top-level-array",
    group: Group::Style,
    codes: &[],
    scope: Scope::All,
    summary: "Terraform JSON file that is an array",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Other(check)],
};

fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    if let Document::Json { value, .. } = document
        && language.semantics == Semantics::Terraform
        && value.as_array().is_some()
    {
        let bracket = Span { end: value.span.start + 1, ..value.span };
        let diagnostic = Diagnostic::new(LINT.name, bracket, "expected an object, found an array");
        out.push(diagnostic.help("merge the elements into one object"));
    }
}
