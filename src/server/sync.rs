//! Notifications about documents, files and folders.

use super::positions::PositionIndex;
use super::session::{FolderKind, OpenDocument, Session, file_path};
use gen_lsp_types::{
    DidChangeTextDocumentParams, DidChangeWatchedFilesParams,
    DidChangeWatchedFilesRegistrationOptions, DidChangeWorkspaceFoldersParams,
    DidCloseTextDocumentParams, DidOpenTextDocumentParams, FileChangeType, FileSystemWatcher,
    GlobPattern, InitializedParams, Registration, RegistrationParams, RegistrationRequest,
    Request as _, TextDocumentContentChangeEvent, TextDocumentItem,
};
use lsp_server::{Message, Request};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// A search for changes that takes less than this time can be repeated at once.
const FREE_POLL_TIME: Duration = Duration::from_micros(500);

/// The ratio of the interval between two searches for changes to the time that a search takes.
const POLL_INTERVAL_FACTOR: u32 = 50;

/// Asks the client to report all changed files. Templates, scripts and exports can have any name.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "all parameters are passed like this")]
pub(super) fn watch_files(session: &mut Session, _: &InitializedParams) {
    if !session.client.watches_files {
        return;
    }

    let watcher =
        FileSystemWatcher { glob_pattern: GlobPattern::Pattern("**/*".to_owned()), kind: None };
    let options = DidChangeWatchedFilesRegistrationOptions { watchers: vec![watcher] };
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

    session.documents.insert(path.clone(), OpenDocument::new(uri, version, text));
    session.add_to_project(&path);
}

pub(super) fn change(session: &mut Session, params: &DidChangeTextDocumentParams) {
    let id = &params.text_document;
    let Some(path) = file_path(&id.text_document_identifier.uri) else { return };
    let encoding = session.client.encoding;
    let Some(document) = session.documents.get_mut(&path) else { return };

    session.hint_refresh.edited_document = Some(path.clone());
    document.version = id.version;

    for change in &params.content_changes {
        match change {
            TextDocumentContentChangeEvent::TextDocumentContentChangePartial(change) => {
                let span = PositionIndex::new(&document.text, encoding).span(change.range);
                document.text.replace_range(span.range(), &change.text);
            }
            TextDocumentContentChangeEvent::TextDocumentContentChangeWholeDocument(change) => {
                document.text.clone_from(&change.text);
            }
        }
    }
    session.sync_text(&path);
}

pub(super) fn close(session: &mut Session, params: &DidCloseTextDocumentParams) {
    let Some(path) = file_path(&params.text_document.uri) else { return };

    session.documents.remove(&path);
    session.folders.retain(|folder| folder.kind == FolderKind::Workspace || folder.path != path);
    session.sync_text(&path);

    // A file that was only checked because it was open is not part of the project any more.
    if let Some(index) = session.folder_index(&path) {
        session.folders[index].project.refresh(&[path]);
    }
    session.sync_documents();
}

pub(super) fn changed_on_disk(session: &mut Session, params: &DidChangeWatchedFilesParams) {
    let mut changed_paths = Vec::new();
    for event in &params.changes {
        if let Some(path) = file_path(&event.uri)
            && affects_any_project(session, &path, event.kind)
        {
            changed_paths.push(path);
        }
    }
    if changed_paths.is_empty() {
        return;
    }

    for folder in &mut session.folders {
        folder.project.refresh(&changed_paths);
    }
    session.sync_documents();
}

/// Checks whether a change of the file at `path` on the disk can change a result.
fn affects_any_project(session: &Session, path: &Path, change: FileChangeType) -> bool {
    let mut projects = session.folders.iter().map(|folder| &folder.project);
    let is_new_or_removed = change != FileChangeType::Changed;

    // The text of an open document replaces the text of its file. Custom lints only apply once they are saved.
    if !is_new_or_removed && session.documents.contains_key(path) {
        return projects.any(|project| project.is_configured_by(path));
    }
    projects.any(|project| {
        project.may_depend_on(path) || (is_new_or_removed && project.depends_on_listing(path))
    })
}

/// Searches the disk for changes, unless the last search was too recent.
///
/// Even a client that reports changes leaves out some of them, such as those outside of its folders.
pub(super) fn poll_if_due(session: &mut Session) {
    if Instant::now() >= session.next_poll {
        poll(session);
    }
}

/// Searches the disk for changes.
pub(super) fn poll(session: &mut Session) {
    let start = Instant::now();
    let changes_by_folder: Vec<_> =
        session.folders.iter().map(|folder| folder.project.poll_disk()).collect();

    let cost = start.elapsed().saturating_sub(FREE_POLL_TIME);
    session.next_poll = start + cost * POLL_INTERVAL_FACTOR;

    if changes_by_folder.iter().all(Vec::is_empty) {
        return;
    }
    for (folder, changed_paths) in session.folders.iter_mut().zip(changes_by_folder) {
        folder.project.refresh(&changed_paths);
    }
    session.sync_documents();
}

pub(super) fn change_folders(session: &mut Session, params: &DidChangeWorkspaceFoldersParams) {
    let removed: Vec<PathBuf> =
        params.event.removed.iter().filter_map(|folder| file_path(&folder.uri)).collect();
    session.folders.retain(|folder| !removed.contains(&folder.path));
    session.add_folders(&params.event.added);
    session.progress.are_open_documents_due = true;
}
