//! The pages of lints, which clients can open as documents with the scheme `rf`.

use super::dispatch::RequestError;
use super::session::Session;
use crate::lint::LintDeclaration;
use gen_lsp_types::{CodeDescription, TextDocumentContentParams, TextDocumentContentResult, Uri};

/// The scheme of the URIs.
pub(super) const SCHEME: &str = "rf";

/// Returns the text of a page.
pub(super) fn content(
    _: &mut Session,
    params: &TextDocumentContentParams,
) -> Result<TextDocumentContentResult, RequestError> {
    match lint_name(&params.uri).and_then(LintDeclaration::named) {
        Some(lint) => Ok(TextDocumentContentResult { text: lint.page.to_owned() }),
        None => Err(RequestError::failed(format!("unknown page `{}`", params.uri))),
    }
}

/// Returns the link from a diagnostic to the page of its lint.
pub(super) fn link_to(lint: &str) -> Option<CodeDescription> {
    let href = Uri::parse(&format!("{SCHEME}:/lints/{lint}.md")).ok()?;
    Some(CodeDescription { href })
}

/// Returns the `NAME` in `rf:/lints/NAME.md`.
fn lint_name(uri: &Uri) -> Option<&str> {
    if uri.scheme() != SCHEME {
        return None;
    }
    uri.path().strip_circumfix("/lints/", ".md")
}
