//! The language server: [`serve`] answers the messages of one client until it exits.
//!
//! Messages are handled one after the other. Diagnostics are only computed when no message is
//! waiting, so that typing is never slower than the checks. The open documents come first, and the other
//! files follow in small steps, so that a request never waits for all of them.
//!
//! Each group of requests has its own file, with functions that take the `Session` and the parameters of
//! a request.

mod code_actions;
mod completion;
mod cursor_context;
mod declarations;
mod definition;
mod diagnostic_conversion;
mod diagnostics;
mod dispatch;
mod expected_type;
mod formatting;
mod hover;
mod inlay_hints;
mod last_valid;
mod links;
mod loops;
mod markup;
mod navigation;
mod options;
mod pages;
mod positions;
mod recovery;
mod required;
mod semantic_tokens;
mod session;
mod signatures;
mod structure;
mod symbols;
mod sync;
mod syntax;
mod text_edits;

use dispatch::RequestError;
use lsp_server::{Connection, ErrorCode, Message, Request, Response};
use options::{ClientInfo, InitializeParams};
use serde_json::json;
use session::Session;
use std::collections::VecDeque;
use std::thread;
use std::time::Duration;

/// Time without messages after which the disk is searched for changes.
const IDLE_TIME: Duration = Duration::from_secs(1);

/// Serves the client on standard input and output. Returns whether it has asked for the end.
pub(crate) fn serve_stdio() -> bool {
    let (Connection { sender, receiver }, io_threads) = Connection::stdio();

    // Messages are always read, so that a cancellation is seen while other messages are handled.
    let (forwarder, inbox) = Connection::memory();
    thread::spawn(move || receiver.iter().try_for_each(|message| forwarder.sender.send(message)));

    let connection = Connection { sender, receiver: inbox.receiver };
    let is_shut_down = serve(&connection);
    drop(connection);

    if is_shut_down {
        // Write the last messages. After `exit`, no thread waits for the client.
        let _ = io_threads.join();
    }
    is_shut_down
}

/// Answers the messages of a client until it exits or the connection ends. Returns whether the
/// client has requested `shutdown` before.
pub fn serve(connection: &Connection) -> bool {
    let mut server = Server { connection, queue: VecDeque::new(), is_shut_down: false };
    let Ok(mut session) = server.initialize() else { return false };

    while let Ok(message) = server.next_message(&mut session) {
        match message {
            Message::Notification(notification) if notification.method == "exit" => {
                return server.is_shut_down;
            }
            Message::Notification(notification) => {
                session.run_or_warn(|session| dispatch::notify(session, notification));
            }
            Message::Request(request) => {
                // The response is only sent after the waiting messages were taken. So a client that reacts
                // to each response with another request does not keep the diagnostics from being sent.
                let response = server.respond(&mut session, request);
                session.outbox.push(response.into());
            }
            Message::Response(_) => {}
        }
    }
    false
}

/// The connection to a client.
struct Server<'c> {
    connection: &'c Connection,
    /// The messages that were received and not handled yet.
    queue: VecDeque<Message>,
    /// Whether the client has requested `shutdown`.
    is_shut_down: bool,
}

/// The error when the client has exited or closed the connection.
struct Disconnected;

impl Server<'_> {
    /// Waits for a valid `initialize` request, and answers it. Earlier requests are refused.
    fn initialize(&self) -> Result<Session, Disconnected> {
        loop {
            let request = match self.connection.receiver.recv().map_err(|_| Disconnected)? {
                Message::Request(request) => request,
                Message::Notification(notification) if notification.method == "exit" => {
                    return Err(Disconnected);
                }
                _ => continue,
            };

            let params = match initialize_params(&request) {
                Ok(params) => params,
                Err(error) => {
                    self.send(error.into_response(request.id).into())?;
                    continue;
                }
            };

            let client = ClientInfo::new(&params);
            let result = json!({
                "capabilities": client.server_capabilities(),
                "serverInfo": { "name": "rf", "version": env!("CARGO_PKG_VERSION") },
            });
            self.send(Response::new_ok(request.id, result).into())?;
            return Ok(Session::new(client, &params));
        }
    }

    /// Returns the next message. If no message is waiting, the changed files are checked first.
    fn next_message(&mut self, session: &mut Session) -> Result<Message, Disconnected> {
        self.queue.extend(self.connection.receiver.try_iter());
        self.flush(session)?;

        loop {
            if let Some(message) = self.queue.pop_front() {
                return Ok(message);
            }

            session.run_or_warn(sync::poll_if_due);
            session.run_or_warn(Session::check_open_documents);
            self.flush(session)?;
            session.run_or_warn(Session::continue_check);
            self.flush(session)?;

            let timeout =
                if session.progress.are_closed_files_due { Duration::ZERO } else { IDLE_TIME };
            match self.connection.receiver.recv_timeout(timeout) {
                Ok(message) => self.queue.push_back(message),
                Err(error) if error.is_timeout() => {}
                Err(_) => return Err(Disconnected),
            }
            self.queue.extend(self.connection.receiver.try_iter());
        }
    }

    fn respond(&mut self, session: &mut Session, request: Request) -> Response {
        if self.is_shut_down {
            let error = RequestError::new(ErrorCode::InvalidRequest, "the server is shut down");
            return error.into_response(request.id);
        }
        if self.is_canceled(&request) {
            let error = RequestError::new(ErrorCode::RequestCanceled, "canceled");
            return error.into_response(request.id);
        }
        if request.method == "shutdown" {
            self.is_shut_down = true;
            return Response::new_ok(request.id, ());
        }

        session.answer_or_fail(request, dispatch::answer)
    }

    /// Checks whether a cancellation of `request` is waiting.
    fn is_canceled(&self, request: &Request) -> bool {
        let Ok(id) = serde_json::to_value(&request.id) else { return false };

        self.queue.iter().any(|message| {
            let Message::Notification(notification) = message else { return false };
            notification.method == "$/cancelRequest" && notification.params["id"] == id
        })
    }

    /// Sends the messages in the outbox of the session.
    fn flush(&self, session: &mut Session) -> Result<(), Disconnected> {
        session.outbox.drain(..).try_for_each(|message| self.send(message))
    }

    fn send(&self, message: Message) -> Result<(), Disconnected> {
        self.connection.sender.send(message).map_err(|_| Disconnected)
    }
}

/// Returns the parameters of the first request, which has to be `initialize`.
fn initialize_params(request: &Request) -> Result<InitializeParams, RequestError> {
    if request.method != "initialize" {
        return Err(RequestError::new(ErrorCode::ServerNotInitialized, "expected `initialize`"));
    }
    dispatch::parse_params(request.params.clone())
}
