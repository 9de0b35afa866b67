//! Notifications about documents, files and folders.

use super::positions::Positions;
use super::session::{Document, Folder, Session, file_path};
use gen_lsp_types::{
    DidChangeTextDocumentParams, DidChangeWatchedFilesParams,
    DidChangeWatchedFilesRegistrationOptions, DidChangeWorkspaceFoldersParams,
    DidCloseTextDocumentParams, DidOpenTextDocumentParams, FileChangeType, FileSystemWatcher,
    GlobPattern, InitializedParams, Registration, RegistrationParams, RegistrationRequest,
    Request as _, TextDocumentContentChangeEvent, TextDocumentItem,
};
use lsp_server::{Message, Request};
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// A search for changes that takes less time can be repeated at once.
const FREE_POLL: Duration = Duration::from_micros(500);

/// Asks the client to report all changed files. Templates, scripts and exports can have any name.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "all parameters are passed like this")]
pub(super) fn watch(session: &mut Session, _: &InitializedParams) {
    if !session.client.watches_files {
        return;
    }

    let all =
        FileSystemWatcher { glob_pattern: GlobPattern::Pattern("**/*".to_owned()), kind: None };
    let options = DidChangeWatchedFilesRegistrationOptions { watchers: vec![all] };
    let registration = Registration {
        id: "files".to_owned(),
        method: "workspace/didChangeWatchedFiles".to_owned(),
        register_options: serde_json::to_value(options).ok(),
    };
    let params = RegistrationParams { registrations: vec![registration] };
    let method = RegistrationRequest::METHOD.as_str().to_owned();
    session.outbox.push(Message::Request(Request::new("files".to_owned().into(), method, params)));
}

pub(super) fn open(session: &mut Session, params: &DidOpenTextDocumentParams) {
    let TextDocumentItem { uri, version, text, .. } = params.text_document.clone();
    let Some(path) = file_path(&uri) else { return };
    session.documents.insert(path.clone(), Document { uri, version, text });
    session.open_document(&path);
}

pub(super) fn change(session: &mut Session, params: &DidChangeTextDocumentParams) {
    let id = &params.text_document;
    let Some(path) = file_path(&id.text_document_identifier.uri) else { return };
    let encoding = session.client.encoding;
    let Some(document) = session.documents.get_mut(&path) else { return };

    session.edited = Some(path.clone());
    document.version = id.version;
    for change in &params.content_changes {
        match change {
            TextDocumentContentChangeEvent::TextDocumentContentChangePartial(change) => {
                let span = Positions::new(&document.text, encoding).span(change.range);
                document.text.replace_range(span.range(), &change.text);
            }
            TextDocumentContentChangeEvent::TextDocumentContentChangeWholeDocument(change) => {
                document.text.clone_from(&change.text);
            }
        }
    }
    session.set_text(&path);
}

pub(super) fn close(session: &mut Session, params: &DidCloseTextDocumentParams) {
    let Some(path) = file_path(&params.text_document.uri) else { return };
    session.documents.remove(&path);
    session.folders.retain(|folder| folder.is_workspace || folder.path != path);
    session.set_text(&path);
    // A file that was only checked because it was open is not part of the project any more.
    if let Some(owner) = session.owner(&path) {
        session.folders[owner].project.refresh(&[path]);
    }
    session.open_documents();
}

pub(super) fn changed_on_disk(session: &mut Session, params: &DidChangeWatchedFilesParams) {
    let mut changed: Vec<PathBuf> = Vec::new();
    for event in &params.changes {
        let Some(path) = file_path(&event.uri) else { continue };
        let is_edited = event.kind == FileChangeType::Changed;
        let is_affected = |folder: &Folder| {
            // The text of an open document counts, and not that of its file. Custom lints apply once saved.
            if is_edited && session.documents.contains_key(&path) {
                return folder.project.is_configured_by(&path);
            }
            folder.project.may_depend_on(&path, !is_edited)
        };
        if session.folders.iter().any(is_affected) {
            changed.push(path);
        }
    }

    if changed.is_empty() {
        return;
    }
    for folder in &mut session.folders {
        folder.project.refresh(&changed);
    }
    session.open_documents();
}

/// Searches the disk for changes. Even a client that reports them leaves out some, such as those outside of
/// its folders. This gets at most a fiftieth of the time.
pub(super) fn poll_if_due(session: &mut Session) {
    if Instant::now() >= session.next_poll {
        poll(session);
    }
}

/// Searches the disk for changes.
pub(super) fn poll(session: &mut Session) {
    let start = Instant::now();
    let changed: Vec<_> = session.folders.iter().map(|folder| folder.project.poll_disk()).collect();
    session.next_poll = start + start.elapsed().saturating_sub(FREE_POLL) * 50;
    if changed.iter().any(|paths| !paths.is_empty()) {
        for (folder, paths) in session.folders.iter_mut().zip(changed) {
            folder.project.refresh(&paths);
        }
        session.open_documents();
    }
}

pub(super) fn change_folders(session: &mut Session, params: &DidChangeWorkspaceFoldersParams) {
    let removed: Vec<PathBuf> =
        params.event.removed.iter().filter_map(|folder| file_path(&folder.uri)).collect();
    session.folders.retain(|folder| !removed.contains(&folder.path));
    session.add_folders(&params.event.added);
    session.is_changed = true;
}
