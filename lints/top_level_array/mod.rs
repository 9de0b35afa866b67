//! `top-level-array`: Terraform JSON file that is an array.
//!
//! ```json
//! [{ "terraform": { "required_version": ">= 1.9" } }]
//! ```

use crate::diagnostic::Diagnostic;
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::Document;

declare_lint! {
    name: "top-level-array",
    group: Style,
    summary: "Terraform JSON file with a top-level array",
    languages: [Terraform],
    passes: [FilePass(check)],
}

fn check(context: &FileContext<'_>) {
    if let Document::Json { value, .. } = context.document()
        && context.file_type().semantics() == Semantics::Terraform
        && value.as_array().is_some()
    {
        let bracket = Span { end: value.span.start + 1, ..value.span };
        let message =
            "this file is an array of objects; Terraform accepts that, but one object is usual";
        let diagnostic = Diagnostic::new(NAME, bracket, message);
        context.report(diagnostic.help("merge the elements into one object"));
    }
}
