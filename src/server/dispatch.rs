//! Finds the function for a message and converts its parameters and result.

use super::session::Session;
use super::{
    code_actions, completion, formatting, hover, inlay_hints, links, navigation, pages,
    semantic_tokens, signatures, structure, symbols, sync,
};
use gen_lsp_types::{
    CodeActionRequest, CodeActionResolveRequest, CompletionRequest, DefinitionRequest,
    DidChangeTextDocumentNotification, DidChangeWatchedFilesNotification,
    DidChangeWorkspaceFoldersNotification, DidCloseTextDocumentNotification,
    DidOpenTextDocumentNotification, DocumentFormattingRequest, DocumentHighlightRequest,
    DocumentLinkRequest, DocumentOnTypeFormattingRequest, DocumentRangeFormattingRequest,
    DocumentSymbolRequest, FoldingRangeRequest, HoverRequest, InitializedNotification,
    InlayHintRequest, PrepareRenameRequest, ReferencesRequest, RenameRequest,
    SelectionRangeRequest, SemanticTokensRequest, SignatureHelpRequest, TextDocumentContentRequest,
    WorkspaceSymbolRequest,
};
use lsp_server::{ErrorCode, Notification, Request, Response};
use serde::de::DeserializeOwned;

/// Reason why a request fails.
pub(super) struct Failure(pub(super) ErrorCode, pub(super) String);

impl Failure {
    pub(super) fn new(message: impl Into<String>) -> Self {
        Self(ErrorCode::RequestFailed, message.into())
    }
}

/// Answers a request.
pub(super) fn answer(session: &mut Session, request: Request) -> Response {
    Answer { session, request, response: None }
        .on::<DocumentFormattingRequest>(formatting::document)
        .on::<DocumentRangeFormattingRequest>(formatting::range)
        .on::<DocumentOnTypeFormattingRequest>(formatting::on_type)
        .on::<CodeActionRequest>(code_actions::list)
        .on_fallible::<CodeActionResolveRequest>(code_actions::resolve)
        .on_fallible::<TextDocumentContentRequest>(pages::content)
        .on::<HoverRequest>(hover::hover)
        .on::<InlayHintRequest>(inlay_hints::hints)
        .on::<CompletionRequest>(completion::complete)
        .on::<SignatureHelpRequest>(signatures::help)
        .on::<DefinitionRequest>(navigation::definition)
        .on::<ReferencesRequest>(navigation::references)
        .on::<DocumentHighlightRequest>(navigation::highlights)
        .on_fallible::<PrepareRenameRequest>(navigation::prepare_rename)
        .on_fallible::<RenameRequest>(navigation::rename)
        .on::<DocumentSymbolRequest>(symbols::outline)
        .on::<WorkspaceSymbolRequest>(symbols::workspace)
        .on::<FoldingRangeRequest>(structure::folding)
        .on::<SelectionRangeRequest>(structure::selection)
        .on::<SemanticTokensRequest>(semantic_tokens::tokens)
        .on::<DocumentLinkRequest>(links::links)
        .response()
}

/// Handles a notification. Unknown and invalid ones are ignored, since they cannot be answered.
pub(super) fn notify(session: &mut Session, notification: Notification) {
    Notice { session, notification: Some(notification) }
        .on::<InitializedNotification>(sync::watch)
        .on::<DidOpenTextDocumentNotification>(sync::open)
        .on::<DidChangeTextDocumentNotification>(sync::change)
        .on::<DidCloseTextDocumentNotification>(sync::close)
        .on::<DidChangeWatchedFilesNotification>(sync::changed_on_disk)
        .on::<DidChangeWorkspaceFoldersNotification>(sync::change_folders);
}

struct Answer<'s> {
    session: &'s mut Session,
    request: Request,
    response: Option<Response>,
}

impl Answer<'_> {
    /// Calls `handle` if the request is of this type.
    fn on<R: gen_lsp_types::Request>(
        self,
        handle: fn(&mut Session, &R::Params) -> R::Result,
    ) -> Self {
        self.on_fallible::<R>(|session, params| Ok(handle(session, params)))
    }

    /// Calls `handle`, which can fail, if the request is of this type.
    fn on_fallible<R: gen_lsp_types::Request>(
        mut self,
        handle: impl Fn(&mut Session, &R::Params) -> Result<R::Result, Failure>,
    ) -> Self {
        if self.response.is_none() && self.request.method == R::METHOD.as_str() {
            let id = self.request.id.clone();
            let result = parse(self.request.params.take())
                .map_err(|error| Failure(ErrorCode::InvalidParams, error))
                .and_then(|params| handle(self.session, &params));
            self.response = Some(match result {
                Ok(result) => Response::new_ok(id, result),
                Err(Failure(code, message)) => Response::new_err(id, code as i32, message),
            });
        }
        self
    }

    fn response(self) -> Response {
        self.response.unwrap_or_else(|| {
            let message = format!("unknown method `{}`", self.request.method);
            Response::new_err(self.request.id, ErrorCode::MethodNotFound as i32, message)
        })
    }
}

struct Notice<'s> {
    session: &'s mut Session,
    notification: Option<Notification>,
}

impl Notice<'_> {
    /// Calls `handle` if the notification is of this type.
    fn on<N: gen_lsp_types::Notification>(mut self, handle: fn(&mut Session, &N::Params)) -> Self {
        let is_this = |known: &mut Notification| known.method == N::METHOD.as_str();
        if let Some(notification) = self.notification.take_if(is_this)
            && let Ok(params) = parse(notification.params)
        {
            handle(self.session, &params);
        }
        self
    }
}

fn parse<T: DeserializeOwned>(params: serde_json::Value) -> Result<T, String> {
    serde_json::from_value(params).map_err(|error| error.to_string())
}
