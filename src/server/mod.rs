//! The language server: [`serve`] answers the messages of one client until it exits.
//!
//! Messages are handled one after the other. Diagnostics are only computed when no message is
//! waiting, so that typing is never slower than the checks. The open documents come first, and the other
//! files follow in small steps, so that a request never waits for all of them. Each group of requests has a file of its
//! own with functions that take the [`Session`] and the parameters of a request.

mod code_actions;
mod completion;
mod diagnostics;
mod dispatch;
mod formatting;
mod hover;
mod inlay_hints;
mod links;
mod loops;
mod navigation;
mod options;
mod pages;
mod place;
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

use lsp_server::{Connection, ErrorCode, Message, Request, Response};
use options::{Client, InitializeParams};
use serde_json::json;
use session::Session;
use std::collections::VecDeque;
use std::thread;
use std::time::Duration;

/// Serves the client on standard input and output. Returns whether it has asked for the end.
pub fn serve_stdio() -> bool {
    let (Connection { sender, receiver }, threads) = Connection::stdio();
    // Messages are always read, so that a cancellation is seen while others are handled.
    let (waiting, inbox) = Connection::memory();
    thread::spawn(move || receiver.iter().try_for_each(|message| waiting.sender.send(message)));
    let connection = Connection { sender, receiver: inbox.receiver };
    let is_requested = serve(&connection);
    drop(connection);
    if is_requested {
        // Write the last messages. After `exit`, no thread waits for the client.
        let _ = threads.join();
    }
    is_requested
}

/// Answers the messages of a client until it exits or the connection ends. Returns whether the
/// client has requested `shutdown` before.
pub fn serve(connection: &Connection) -> bool {
    let mut server = Server { connection, queue: VecDeque::new() };
    let Some(mut session) = server.initialize() else { return false };

    let mut is_shut_down = false;
    while let Some(message) = server.next(&mut session) {
        match message {
            Message::Notification(notification) if notification.method == "exit" => {
                return is_shut_down;
            }
            Message::Notification(notification) => {
                session.run_or_warn(|session| dispatch::notify(session, notification));
            }
            Message::Request(request) => {
                let response = if is_shut_down {
                    refuse(&request, ErrorCode::InvalidRequest, "the server is shut down")
                } else if server.is_cancelled(&request) {
                    refuse(&request, ErrorCode::RequestCanceled, "cancelled")
                } else if request.method == "shutdown" {
                    is_shut_down = true;
                    Response::new_ok(request.id, ())
                } else {
                    session.answer_or_fail(request, dispatch::answer)
                };
                // It is sent after the waiting messages were taken. So a client that reacts to each
                // response with another request does not keep the diagnostics from being sent.
                session.outbox.push(response.into());
            }
            Message::Response(_) => {}
        }
    }
    false
}

fn refuse(request: &Request, code: ErrorCode, message: &str) -> Response {
    Response::new_err(request.id.clone(), code as i32, message.to_owned())
}

/// Returns the response to the first request, and what the client has sent if it is `initialize`.
fn start(request: &Request) -> (Response, Option<(Client, InitializeParams)>) {
    if request.method != "initialize" {
        let response = refuse(request, ErrorCode::ServerNotInitialized, "expected `initialize`");
        return (response, None);
    }
    let params = match serde_json::from_value::<InitializeParams>(request.params.clone()) {
        Ok(params) => params,
        Err(error) => {
            return (refuse(request, ErrorCode::InvalidParams, &error.to_string()), None);
        }
    };

    let client = Client::new(&params);
    let result = json!({
        "capabilities": client.server_capabilities(),
        "serverInfo": { "name": "rf", "version": env!("CARGO_PKG_VERSION") },
    });
    (Response::new_ok(request.id.clone(), result), Some((client, params)))
}

/// Time without messages after which the disk is searched for changes.
const IDLE: Duration = Duration::from_secs(1);

/// The connection with the messages that were received and not handled yet.
struct Server<'c> {
    connection: &'c Connection,
    queue: VecDeque<Message>,
}

impl Server<'_> {
    /// Answers the request `initialize`. Returns `None` if the client exits before.
    fn initialize(&mut self) -> Option<Session> {
        loop {
            let request = match self.connection.receiver.recv().ok()? {
                Message::Request(request) => request,
                Message::Notification(notification) if notification.method == "exit" => {
                    return None;
                }
                _ => continue,
            };
            let (response, session) = start(&request);
            self.connection.sender.send(response.into()).ok()?;
            if let Some((client, params)) = session {
                return Some(Session::new(client, &params));
            }
        }
    }

    /// Returns the next message. If none is waiting, the changed files are checked first. Returns
    /// `None` when the client has ended.
    fn next(&mut self, session: &mut Session) -> Option<Message> {
        self.queue.extend(self.connection.receiver.try_iter());
        self.send(session)?;
        while self.queue.is_empty() {
            session.run_or_warn(sync::poll_if_due);
            session.run_or_warn(Session::check_open_documents);
            self.send(session)?;
            session.run_or_warn(Session::continue_check);
            self.send(session)?;

            let timeout = if session.is_checking { Duration::ZERO } else { IDLE };
            match self.connection.receiver.recv_timeout(timeout) {
                Err(error) if error.is_timeout() => {}
                received => self.queue.push_back(received.ok()?),
            }
            self.queue.extend(self.connection.receiver.try_iter());
        }
        self.queue.pop_front()
    }

    /// Sends the messages that the session has written.
    fn send(&self, session: &mut Session) -> Option<()> {
        session.outbox.drain(..).try_for_each(|message| self.connection.sender.send(message)).ok()
    }

    /// Checks whether a cancellation of `request` is waiting.
    fn is_cancelled(&self, request: &Request) -> bool {
        let Ok(id) = serde_json::to_value(&request.id) else { return false };
        self.queue.iter().any(|message| {
            matches!(message, Message::Notification(later)
                if later.method == "$/cancelRequest" && later.params["id"] == id)
        })
    }
}
