//! State of the server: the workspace folders with their projects, and the open documents.

use super::diagnostics::Shown;
use super::options::{Client, InitializeParams};
use super::positions::Positions;
use crate::config::ConfigChoice;
use crate::project::{Overrides, Project};
use gen_lsp_types::{
    MessageType, Notification as _, ShowMessageNotification, ShowMessageParams,
    TextDocumentIdentifier, Uri, WorkspaceFolder,
};
use lsp_server::{Message, Notification};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Instant;

/// State of the server.
pub(super) struct Session {
    pub(super) client: Client,
    pub(super) folders: Vec<Folder>,
    /// The open documents by their paths.
    pub(super) documents: BTreeMap<PathBuf, Document>,
    /// What the client shows.
    pub(super) published: BTreeMap<PathBuf, Shown>,
    /// Whether something has changed since the diagnostics of the open documents were published.
    pub(super) is_changed: bool,
    /// The document whose edit is that change.
    pub(super) edited: Option<PathBuf>,
    /// The number of requests to refresh the hints, which is the id of the last.
    pub(super) hint_refreshes: i32,
    /// Whether those of the other files are still to come.
    pub(super) is_checking: bool,
    /// The checked files whose diagnostics may differ from the published ones.
    pub(super) unpublished: BTreeSet<PathBuf>,
    /// Whether files may have been removed from the projects since all diagnostics were published.
    pub(super) is_reloaded: bool,
    /// The earliest time at which the disk is searched for changes again.
    pub(super) next_poll: Instant,
    /// The problems that the user was told about.
    pub(super) warnings: BTreeSet<String>,
    /// Messages to send.
    pub(super) outbox: Vec<Message>,
    /// The last internal error that was shown.
    pub(super) last_error: Option<String>,
}

/// A workspace folder, or a file outside of them.
pub(super) struct Folder {
    pub(super) path: PathBuf,
    /// Whether the client has opened it as a folder.
    pub(super) is_workspace: bool,
    config: ConfigChoice,
    pub(super) project: Project,
}

/// An open document.
pub(super) struct Document {
    /// The URI as the client writes it.
    pub(super) uri: Uri,
    pub(super) version: i32,
    pub(super) text: String,
}

impl Folder {
    fn open(path: PathBuf, is_workspace: bool, config: ConfigChoice) -> Self {
        let project = Project::open_folder(
            &path,
            Overrides { config: config.clone(), ..Overrides::default() },
        );
        Self { path, is_workspace, config, project }
    }

    pub(super) fn reopen(&mut self) {
        *self = Self::open(self.path.clone(), self.is_workspace, self.config.clone());
    }
}

impl Session {
    pub(super) fn new(client: Client, params: &InitializeParams) -> Self {
        let mut session = Self {
            client,
            folders: Vec::new(),
            documents: BTreeMap::new(),
            published: BTreeMap::new(),
            is_changed: true,
            edited: None,
            hint_refreshes: 0,
            is_checking: false,
            unpublished: BTreeSet::new(),
            is_reloaded: false,
            next_poll: Instant::now(),
            warnings: BTreeSet::new(),
            outbox: Vec::new(),
            last_error: None,
        };

        if let Some(error) = &session.client.error {
            session.warn(format!("rf: invalid initialization options: {error}"));
        }

        let root = params.root_uri.clone().map(|uri| WorkspaceFolder { uri, name: String::new() });
        let folders = params.workspace_folders.as_deref().unwrap_or(root.as_slice());
        session.run_or_warn(|session| session.add_folders(folders));
        session
    }

    pub(super) fn add_folders(&mut self, folders: &[WorkspaceFolder]) {
        for path in folders.iter().filter_map(|folder| file_path(&folder.uri)) {
            if !self.folders.iter().any(|folder| folder.path == path) {
                let config = match &self.client.options.config {
                    Some(file) => ConfigChoice::File(path.join(file)),
                    None => ConfigChoice::Nearest,
                };
                self.folders.push(Folder::open(path, true, config));
            }
        }
        self.open_documents();
    }

    /// Passes the texts of all open documents to the projects, after a project was opened or
    /// reloaded.
    pub(super) fn open_documents(&mut self) {
        (self.is_changed, self.is_reloaded) = (true, true);
        for path in self.documents.keys().cloned().collect::<Vec<_>>() {
            self.open_document(&path);
        }
    }

    /// Adds an open document to the project of its folder, and its text to all projects.
    pub(super) fn open_document(&mut self, path: &Path) {
        let owner = self.owner(path).unwrap_or_else(|| {
            self.folders.push(Folder::open(path.to_owned(), false, ConfigChoice::Nearest));
            self.folders.len() - 1
        });
        self.folders[owner].project.open_file(path);
        self.set_text(path);
    }

    /// Passes the text of a document, or that it was closed, to all projects.
    pub(super) fn set_text(&mut self, path: &Path) {
        let text = self.documents.get(path).map(|document| document.text.as_str());
        for folder in &mut self.folders {
            folder.project.set_text(path, text);
        }
        self.is_changed = true;
    }

    /// Returns the index of the innermost folder that contains the file at `path`.
    pub(super) fn owner(&self, path: &Path) -> Option<usize> {
        let folders = self.folders.iter().enumerate();
        let folders = folders.filter(|(_, folder)| path.starts_with(&folder.path));
        folders.max_by_key(|(_, folder)| folder.path.as_os_str().len()).map(|(at, _)| at)
    }

    pub(super) fn view(&self) -> View<'_> {
        View { client: &self.client, documents: &self.documents }
    }

    /// Returns an open document with its project.
    pub(super) fn opened(&mut self, document: &TextDocumentIdentifier) -> Option<Opened<'_>> {
        let path = file_path(&document.uri)?;
        let owner = self.owner(&path)?;
        let project = &mut self.folders[owner].project;
        let view = View { client: &self.client, documents: &self.documents };
        let text = &self.documents.get(&path)?.text;
        Some(Opened { positions: view.positions(text), path, view, project, text })
    }

    /// Like [`Self::opened`], and checks the document if something has changed.
    pub(super) fn checked(&mut self, document: &TextDocumentIdentifier) -> Option<Opened<'_>> {
        let opened = self.opened(document)?;
        opened.project.check_file(&opened.path);
        Some(opened)
    }

    /// Shows a warning to the user.
    pub(super) fn warn(&mut self, message: String) {
        let params = ShowMessageParams { kind: MessageType::Warning, message };
        let method = ShowMessageNotification::METHOD.as_str().to_owned();
        self.outbox.push(Message::Notification(Notification::new(method, params)));
    }
}

/// The parts of the session that are needed to convert results.
#[derive(Clone, Copy)]
pub(super) struct View<'s> {
    pub(super) client: &'s Client,
    documents: &'s BTreeMap<PathBuf, Document>,
}

impl View<'_> {
    pub(super) fn positions<'t>(&self, text: &'t str) -> Positions<'t> {
        Positions::new(text, self.client.encoding)
    }

    /// Returns the URI of the file at `path`, as the client writes it if the file is open.
    pub(super) fn uri(&self, path: &Path) -> Option<Uri> {
        let path = std::path::absolute(path).ok()?;
        let open = self.documents.get(&path).map(|document| document.uri.clone());
        open.or_else(|| Uri::from_file_path(path).ok())
    }
}

/// An open document with its project.
pub(super) struct Opened<'s> {
    pub(super) path: PathBuf,
    pub(super) text: &'s str,
    pub(super) positions: Positions<'s>,
    pub(super) project: &'s mut Project,
    pub(super) view: View<'s>,
}

/// Returns the path of a file, without a trailing `/`; `None` for other URIs.
pub(super) fn file_path(uri: &Uri) -> Option<PathBuf> {
    // `to_file_path` ignores the scheme, but `git:/a.tf` is another document than `file:/a.tf`.
    if uri.scheme() != "file" {
        return None;
    }
    let path = uri.to_file_path().ok()?;
    Some(path.components().collect())
}
