//! A client of the language server that runs in the same process.

use crate::helpers::edits::replace_ranges;
use crate::helpers::program::TestDir;
use gen_lsp_types::Uri;
use lsp_server::{Connection, Message, Notification, Request, RequestId};
use rf_lint::server::serve;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Time after which a missing message is an error.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the URI of an absolute path, without a `/` at its end.
pub(crate) fn uri_of(path: &Path) -> String {
    let uri = Uri::from_file_path(path).expect("the path is absolute");
    uri.as_str().trim_end_matches('/').to_owned()
}

/// Client that keeps the texts of the open documents and the diagnostics of all files.
pub(crate) struct Client {
    connection: Connection,
    server: Option<JoinHandle<bool>>,
    pub(crate) dir: TestDir,
    pub(crate) capabilities: Value,
    encoding: String,
    pub(crate) texts: BTreeMap<String, String>,
    pub(crate) diagnostics: BTreeMap<String, Vec<Value>>,
    /// Requests and notifications of the server, except for diagnostics.
    pub(crate) received: Vec<Value>,
    last_id: i32,
    version: i32,
    /// The versions of the open documents.
    versions: BTreeMap<String, i32>,
    /// The versions that the last diagnostics were for.
    shown: BTreeMap<String, i32>,
    has_diagnostics: bool,
}

impl Client {
    /// Starts a server with these files as the only workspace folder.
    pub(crate) fn new(files: &[(&str, &str)]) -> Self {
        Self::with(files, &json!({}), &Value::Null)
    }

    /// Starts a server for a client with these capabilities and initialization options.
    pub(crate) fn with(files: &[(&str, &str)], capabilities: &Value, options: &Value) -> Self {
        Self::start(TestDir::new(files), capabilities, options)
    }

    /// Starts a server in a directory. It only sees later changes of the files if it is notified.
    pub(crate) fn start(dir: TestDir, capabilities: &Value, options: &Value) -> Self {
        let (connection, server) = Connection::memory();
        let mut client = Self {
            connection,
            server: Some(thread::spawn(move || serve(&server))),
            dir,
            capabilities: Value::Null,
            encoding: String::new(),
            texts: BTreeMap::new(),
            diagnostics: BTreeMap::new(),
            received: Vec::new(),
            last_id: 0,
            version: 0,
            versions: BTreeMap::new(),
            shown: BTreeMap::new(),
            has_diagnostics: options["diagnostics"] != false,
        };
        let folder = json!({"uri": client.uri(""), "name": "test"});
        let result = client.request(
            "initialize",
            json!({
                "processId": null, "rootUri": null, "workspaceFolders": [folder],
                "capabilities": capabilities, "initializationOptions": options,
            }),
        );
        client.capabilities = result["capabilities"].clone();
        let encoding = result["capabilities"]["positionEncoding"].as_str();
        encoding.unwrap().clone_into(&mut client.encoding);
        client.notify("initialized", json!({}));
        client
    }

    pub(crate) fn uri(&self, name: &str) -> String {
        uri_of(&self.dir.path(name))
    }

    pub(crate) fn name(&self, uri: &str) -> String {
        uri.trim_prefix(&format!("{}/", self.uri(""))).to_owned()
    }

    pub(crate) fn document(&self, name: &str) -> Value {
        json!({"uri": self.uri(name)})
    }

    pub(crate) fn notify(&self, method: &str, params: Value) {
        let notification = Notification { method: method.to_owned(), params };
        self.connection.sender.send(notification.into()).expect("the server runs");
    }

    /// Sends a request without waiting for its response.
    pub(crate) fn send(&mut self, method: &str, params: Value) -> i32 {
        self.last_id += 1;
        let id = RequestId::from(self.last_id);
        let request = Request { id, method: method.to_owned(), params };
        self.connection.sender.send(request.into()).expect("the server runs");
        self.last_id
    }

    /// Waits for the response to a request: the result, or the error.
    pub(crate) fn response(&mut self, id: i32) -> Result<Value, Value> {
        loop {
            match self.receive() {
                Message::Response(response) if response.id == RequestId::from(id) => {
                    let response = serde_json::to_value(response).unwrap();
                    return match response.get("error") {
                        Some(error) => Err(error.clone()),
                        None => Ok(response["result"].clone()),
                    };
                }
                message => self.handle(message),
            }
        }
    }

    /// Sends a request and returns its result.
    pub(crate) fn request(&mut self, method: &str, params: Value) -> Value {
        let id = self.send(method, params);
        self.response(id).unwrap_or_else(|error| panic!("{method} failed: {error}"))
    }

    fn receive(&self) -> Message {
        self.connection.receiver.recv_timeout(TIMEOUT).expect("the server answers")
    }

    fn handle(&mut self, message: Message) {
        match message {
            Message::Notification(message)
                if message.method == "textDocument/publishDiagnostics" =>
            {
                let name = self.name(message.params["uri"].as_str().unwrap());
                if let Some(version) = message.params["version"].as_i64() {
                    self.shown.insert(name.clone(), i32::try_from(version).unwrap());
                }
                let found = message.params["diagnostics"].as_array().unwrap().clone();
                self.diagnostics.insert(name, found);
            }
            message => self.received.push(serde_json::to_value(message).unwrap()),
        }
    }

    /// Waits until the server has sent the diagnostics for all messages before.
    pub(crate) fn settle(&mut self) {
        while self.has_diagnostics
            && self.versions.iter().any(|(n, v)| self.shown.get(n) != Some(v))
        {
            let message = self.receive();
            self.handle(message);
        }
        // Changes of other files have no version. The server checks them when no message is waiting,
        // which is so after the first response.
        for _ in 0..2 {
            let id = self.send("rf/unknown", json!({}));
            assert!(self.response(id).is_err());
        }
    }

    /// Opens a document with this text, which can differ from the file.
    pub(crate) fn open(&mut self, name: &str, text: &str) {
        self.texts.insert(name.to_owned(), text.to_owned());
        let version = self.next_version(name);
        let document = json!({
            "uri": self.uri(name), "languageId": "hcl", "version": version, "text": text,
        });
        self.notify("textDocument/didOpen", json!({"textDocument": document}));
    }

    /// Opens a document with the text of its file.
    pub(crate) fn open_file(&mut self, name: &str) {
        let text = std::fs::read_to_string(self.dir.path(name)).unwrap();
        self.open(name, &text);
    }

    pub(crate) fn close(&mut self, name: &str) {
        self.texts.remove(name);
        self.versions.remove(name);
        self.notify("textDocument/didClose", json!({"textDocument": self.document(name)}));
    }

    fn next_version(&mut self, name: &str) -> i32 {
        self.version += 1;
        self.versions.insert(name.to_owned(), self.version);
        self.version
    }

    /// Sends a change of an open document.
    pub(crate) fn change(&mut self, name: &str, change: &Value) {
        let version = self.next_version(name);
        let document = json!({"uri": self.uri(name), "version": version});
        let params = json!({"textDocument": document, "contentChanges": [change]});
        self.notify("textDocument/didChange", params);
    }

    /// Replaces a byte range of an open document.
    pub(crate) fn edit(&mut self, name: &str, range: std::ops::Range<usize>, new: &str) {
        let text = &self.texts[name];
        let (start, end) = (self.position(text, range.start), self.position(text, range.end));
        let change = json!({"range": {"start": start, "end": end}, "text": new});
        self.change(name, &change);
        self.texts.get_mut(name).unwrap().replace_range(range, new);
    }

    /// Returns the position of a byte, independently of the server's own conversion.
    pub(crate) fn position(&self, text: &str, offset: usize) -> Value {
        let before = text[..offset].replace("\r\n", "\n").replace('\r', "\n");
        let line = before.matches('\n').count();
        let last = before.rsplit('\n').next().unwrap();
        let character = match self.encoding.as_str() {
            "utf-8" => last.len(),
            "utf-16" => last.encode_utf16().count(),
            _ => last.chars().count(),
        };
        json!({"line": line, "character": character})
    }

    /// Returns the offset of a position in a text.
    pub(crate) fn offset(&self, text: &str, position: &Value) -> usize {
        let is_split = |at: usize| text[..at].ends_with('\r') && text[at..].starts_with('\n');
        let is_place = |at: &usize| text.is_char_boundary(*at) && !is_split(*at);
        let offsets: Vec<usize> = (0..=text.len()).filter(is_place).collect();

        let key = |position: &Value| (position["line"].as_u64(), position["character"].as_u64());
        let found =
            offsets.binary_search_by_key(&key(position), |at| key(&self.position(text, *at)));
        offsets[found.expect("a position in the text")]
    }

    /// Returns the text in a range of an open document.
    pub(crate) fn text_in(&self, name: &str, range: &Value) -> &str {
        let text = &self.texts[name];
        &text[self.offset(text, &range["start"])..self.offset(text, &range["end"])]
    }

    /// Returns the parameters of a request at the first occurrence of `before` followed by `after`.
    pub(crate) fn at(&self, name: &str, before: &str, after: &str) -> Value {
        let text = &self.texts[name];
        let at = text.find(&format!("{before}{after}")).expect("it is in the text") + before.len();
        json!({"textDocument": self.document(name), "position": self.position(text, at)})
    }

    /// Applies edits to an open document and tells the server.
    pub(crate) fn apply(&mut self, name: &str, edits: &Value) {
        let text = self.texts[name].clone();
        let edits = edits.as_array().unwrap().iter().map(|edit| {
            let (start, end) = (&edit["range"]["start"], &edit["range"]["end"]);
            (self.offset(&text, start)..self.offset(&text, end), edit["newText"].as_str().unwrap())
        });
        let new = replace_ranges(&text, edits.collect()).expect("the edits do not overlap");
        self.edit(name, 0..text.len(), &new);
    }

    /// Applies a workspace edit to open documents.
    pub(crate) fn apply_all(&mut self, edit: &Value) {
        for (uri, edits) in edit["changes"].as_object().unwrap() {
            self.apply(&self.name(uri), edits);
        }
    }

    /// Returns the code actions for a whole document.
    pub(crate) fn actions(&mut self, name: &str, only: Option<&str>) -> Vec<Value> {
        let text = &self.texts[name];
        let (start, end) = (self.position(text, 0), self.position(text, text.len()));
        let mut context = json!({"diagnostics": []});
        if let Some(only) = only {
            context["only"] = json!([only]);
        }
        let range = json!({"start": start, "end": end});
        let document = self.document(name);
        let params = json!({"textDocument": document, "range": range, "context": context});
        let actions = self.request("textDocument/codeAction", params);
        actions.as_array().cloned().unwrap_or_default()
    }

    /// Applies an action that [`Client::actions`] has returned, after requesting its edits.
    pub(crate) fn resolve(&mut self, action: &Value) {
        let action = self.request("codeAction/resolve", action.clone());
        self.apply_all(&action["edit"]);
    }

    /// Applies the action with this title.
    pub(crate) fn act(&mut self, name: &str, title: &str) {
        let actions = self.actions(name, None);
        let action = actions.iter().find(|action| action["title"] == title);
        let action = action.unwrap_or_else(|| panic!("{title:?} is not in {actions:#?}"));
        self.apply_all(&action["edit"].clone());
    }

    /// Returns the lints of the diagnostics that were sent for a file.
    pub(crate) fn lints(&mut self, name: &str) -> Vec<String> {
        self.settle();
        let found = self.diagnostics.get(name).into_iter().flatten();
        found.map(|found| found["code"].as_str().unwrap_or_default().to_owned()).collect()
    }

    /// Ends the server and returns whether it has ended as requested.
    pub(crate) fn exit(mut self) -> bool {
        self.request("shutdown", Value::Null);
        self.notify("exit", Value::Null);
        self.server.take().expect("it was started").join().expect("the server does not panic")
    }
}
