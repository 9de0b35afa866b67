//! Finds the function for a message and converts its parameters and result.

use super::session::Session;
use super::{
    code_actions, completion, definition, formatting, hover, inlay_hints, links, navigation, pages,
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
use lsp_server::{ErrorCode, Notification, Request, RequestId, Response};
use serde::de::DeserializeOwned;

/// Answers a request.
pub(super) fn answer(session: &mut Session, request: Request) -> Response {
    RequestDispatcher { session, request, response: None }
        .on::<DocumentFormattingRequest>(formatting::format_document)
        .on::<DocumentRangeFormattingRequest>(formatting::format_range)
        .on::<DocumentOnTypeFormattingRequest>(formatting::format_on_type)
        .on::<CodeActionRequest>(code_actions::list)
        .on_fallible::<CodeActionResolveRequest>(code_actions::resolve)
        .on_fallible::<TextDocumentContentRequest>(pages::content)
        .on::<HoverRequest>(hover::hover)
        .on::<InlayHintRequest>(inlay_hints::hints)
        .on::<CompletionRequest>(completion::complete)
        .on::<SignatureHelpRequest>(signatures::help)
        .on::<DefinitionRequest>(definition::definition)
        .on::<ReferencesRequest>(navigation::references)
        .on::<DocumentHighlightRequest>(navigation::highlights)
        .on_fallible::<PrepareRenameRequest>(navigation::prepare_rename)
        .on_fallible::<RenameRequest>(navigation::rename)
        .on::<DocumentSymbolRequest>(symbols::outline)
        .on::<WorkspaceSymbolRequest>(symbols::workspace_symbols)
        .on::<FoldingRangeRequest>(structure::folding_ranges)
        .on::<SelectionRangeRequest>(structure::selection_ranges)
        .on::<SemanticTokensRequest>(semantic_tokens::tokens)
        .on::<DocumentLinkRequest>(links::links)
        .finish()
}

/// Handles a notification. Unknown and invalid notifications are ignored, since they cannot be answered.
pub(super) fn notify(session: &mut Session, notification: Notification) {
    NotificationDispatcher { session, notification: Some(notification) }
        .on::<InitializedNotification>(sync::watch_files)
        .on::<DidOpenTextDocumentNotification>(sync::open)
        .on::<DidChangeTextDocumentNotification>(sync::change)
        .on::<DidCloseTextDocumentNotification>(sync::close)
        .on::<DidChangeWatchedFilesNotification>(sync::changed_on_disk)
        .on::<DidChangeWorkspaceFoldersNotification>(sync::change_folders);
}

/// The reason why a request fails.
pub(super) struct RequestError {
    code: ErrorCode,
    message: String,
}

impl RequestError {
    pub(super) fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into() }
    }

    /// Creates the error for a valid request that cannot be carried out.
    pub(super) fn failed(message: impl Into<String>) -> Self {
        Self::new(ErrorCode::RequestFailed, message)
    }

    pub(super) fn into_response(self, id: RequestId) -> Response {
        Response::new_err(id, self.code as i32, self.message)
    }
}

/// Passes a request to the first handler for its method.
struct RequestDispatcher<'s> {
    session: &'s mut Session,
    request: Request,
    /// The response, once a handler has run.
    response: Option<Response>,
}

impl RequestDispatcher<'_> {
    /// Calls `handle` if the request is of the type `R`.
    fn on<R: gen_lsp_types::Request>(
        self,
        handle: fn(&mut Session, &R::Params) -> R::Result,
    ) -> Self {
        self.on_fallible::<R>(|session, params| Ok(handle(session, params)))
    }

    /// Calls `handle`, which can fail, if the request is of the type `R`.
    fn on_fallible<R: gen_lsp_types::Request>(
        mut self,
        handle: impl Fn(&mut Session, &R::Params) -> Result<R::Result, RequestError>,
    ) -> Self {
        if self.response.is_some() || self.request.method != R::METHOD.as_str() {
            return self;
        }

        let params = parse_params(self.request.params.take());
        let id = self.request.id.clone();
        self.response = Some(match params.and_then(|params| handle(self.session, &params)) {
            Ok(result) => Response::new_ok(id, result),
            Err(error) => error.into_response(id),
        });
        self
    }

    /// Returns the response of the handler, or an error if the method has no handler.
    fn finish(self) -> Response {
        self.response.unwrap_or_else(|| {
            let message = format!("unknown method `{}`", self.request.method);
            RequestError::new(ErrorCode::MethodNotFound, message).into_response(self.request.id)
        })
    }
}

/// Passes a notification to the first handler for its method.
struct NotificationDispatcher<'s> {
    session: &'s mut Session,
    /// The notification, until a handler takes it.
    notification: Option<Notification>,
}

impl NotificationDispatcher<'_> {
    /// Calls `handle` if the notification is of the type `N`.
    fn on<N: gen_lsp_types::Notification>(mut self, handle: fn(&mut Session, &N::Params)) -> Self {
        if let Some(notification) =
            self.notification.take_if(|notification| notification.method == N::METHOD.as_str())
            && let Ok(params) = parse_params(notification.params)
        {
            handle(self.session, &params);
        }
        self
    }
}

pub(super) fn parse_params<T: DeserializeOwned>(
    params: serde_json::Value,
) -> Result<T, RequestError> {
    serde_json::from_value(params)
        .map_err(|error| RequestError::new(ErrorCode::InvalidParams, error.to_string()))
}
