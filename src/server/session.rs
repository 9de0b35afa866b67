//! State of the server: the workspace folders with their projects, and the open documents.
//!
//! Each open document belongs to the project of the innermost folder around it. All projects get its
//! unsaved text, because a file in one folder can refer to a file in another folder.

use super::diagnostics::{CheckProgress, PublishedDiagnostics};
use super::inlay_hints::HintRefresh;
use super::last_valid::LastValid;
use super::options::{ClientInfo, InitializeParams};
use super::positions::PositionIndex;
use crate::config::ConfigChoice;
use crate::languages::interface::editor::EditorHint;
use crate::project::{Overrides, Project};
use crate::source::text::has_bom;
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
    pub(super) client: ClientInfo,
    pub(super) folders: Vec<ProjectFolder>,
    /// The open documents by their paths.
    pub(super) documents: BTreeMap<PathBuf, OpenDocument>,
    /// The messages to send.
    pub(super) outbox: Vec<Message>,

    pub(super) progress: CheckProgress,
    /// The diagnostics that the client shows, by the path of their file.
    pub(super) published: BTreeMap<PathBuf, PublishedDiagnostics>,
    pub(super) shown_warnings: ShownWarnings,
    pub(super) hint_refresh: HintRefresh,
    /// The earliest time at which the disk is searched for changes again.
    pub(super) next_poll: Instant,
}

/// The warnings that the user has already seen, and that are not repeated.
#[derive(Default)]
pub(super) struct ShownWarnings {
    /// The reasons why files are not checked, such as an invalid configuration.
    pub(super) skipped_files: BTreeSet<String>,
    /// The message of the last panic.
    pub(super) internal_error: Option<String>,
}

impl Session {
    pub(super) fn new(client: ClientInfo, params: &InitializeParams) -> Self {
        let mut session = Self {
            client,
            folders: Vec::new(),
            documents: BTreeMap::new(),
            outbox: Vec::new(),
            progress: CheckProgress { are_open_documents_due: true, ..CheckProgress::default() },
            published: BTreeMap::new(),
            shown_warnings: ShownWarnings::default(),
            hint_refresh: HintRefresh::default(),
            next_poll: Instant::now(),
        };

        if !session.client.invalid_options.is_empty() {
            let names = session.client.invalid_options.join(", ");
            session.warn(format!("rf: invalid initialization options are ignored: {names}; `rf lsp --help` lists the options"));
        }

        // A client without workspace folders only sends its root.
        let root = params.root_uri.clone().map(|uri| WorkspaceFolder { uri, name: String::new() });
        let folders = params.workspace_folders.as_deref().unwrap_or(root.as_slice());
        session.run_or_warn(|session| session.add_folders(folders));
        session
    }

    /// Opens a project for each workspace folder that is new.
    pub(super) fn add_folders(&mut self, folders: &[WorkspaceFolder]) {
        for path in folders.iter().filter_map(|folder| file_path(&folder.uri)) {
            // A missing folder would be taken for a file, and the directory around it would be searched.
            if !path.exists() || self.folders.iter().any(|folder| folder.path == path) {
                continue;
            }

            let config = match &self.client.options.config {
                Some(file) => ConfigChoice::File(path.join(file)),
                None => ConfigChoice::Nearest,
            };
            self.folders.push(ProjectFolder::open(path, FolderKind::Workspace, config));
        }
        self.sync_documents();
    }

    /// Passes the texts of all open documents to the projects, after a project was opened or
    /// reloaded.
    pub(super) fn sync_documents(&mut self) {
        self.progress.are_open_documents_due = true;
        self.progress.may_have_removed_files = true;

        let paths: Vec<PathBuf> = self.documents.keys().cloned().collect();
        for path in paths {
            self.add_to_project(&path);
        }
    }

    /// Adds an open document to the project of its folder, and its text to all projects. A document
    /// outside of all folders gets its own project.
    pub(super) fn add_to_project(&mut self, path: &Path) {
        let index = self.folder_index(path).unwrap_or_else(|| {
            let config = ConfigChoice::Nearest;
            self.folders.push(ProjectFolder::open(path.to_owned(), FolderKind::SingleFile, config));
            self.folders.len() - 1
        });

        // The text comes first, because it can show that the file has another format.
        self.sync_text(path);
        self.folders[index].project.open_file(path);
    }

    /// Passes the text of a document to all projects, or tells them that the document was closed.
    pub(super) fn sync_text(&mut self, path: &Path) {
        let text = self.documents.get(path).map(|document| document.text.as_str());
        for folder in &mut self.folders {
            folder.project.set_text(path, text);
        }
        self.progress.are_open_documents_due = true;
    }

    /// Returns the index of the innermost folder that contains the file at `path`.
    pub(super) fn folder_index(&self, path: &Path) -> Option<usize> {
        (0..self.folders.len())
            .filter(|&index| path.starts_with(&self.folders[index].path))
            .max_by_key(|&index| self.folders[index].path.as_os_str().len())
    }

    pub(super) fn view(&self) -> SessionView<'_> {
        SessionView { client: &self.client, documents: &self.documents }
    }

    /// Returns an open document with its project.
    pub(super) fn document(&mut self, id: &TextDocumentIdentifier) -> Option<DocumentContext<'_>> {
        let path = file_path(&id.uri)?;
        let text = &self.documents.get(&path)?.text;
        let index = self.folder_index(&path)?;

        let project = &mut self.folders[index].project;
        let view = SessionView { client: &self.client, documents: &self.documents };
        let positions = view.positions(&path, text);
        Some(DocumentContext { path, text, positions, project, view })
    }

    /// Like [`Self::document`], but also checks the document if something has changed.
    pub(super) fn checked_document(
        &mut self,
        id: &TextDocumentIdentifier,
    ) -> Option<DocumentContext<'_>> {
        let document = self.document(id)?;
        document.project.check_file(&document.path);
        Some(document)
    }

    /// Shows a warning to the user.
    pub(super) fn warn(&mut self, message: String) {
        let params = ShowMessageParams { kind: MessageType::Warning, message };
        let method = ShowMessageNotification::METHOD.as_str().to_owned();
        self.outbox.push(Message::Notification(Notification::new(method, params)));
    }
}

/// A workspace folder, or a file outside of all workspace folders, with its project.
pub(super) struct ProjectFolder {
    pub(super) path: PathBuf,
    pub(super) kind: FolderKind,
    config: ConfigChoice,
    pub(super) project: Project,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FolderKind {
    /// The client has opened it as a folder.
    Workspace,
    /// It is a single document, and is removed when the document is closed.
    SingleFile,
}

impl ProjectFolder {
    fn open(path: PathBuf, kind: FolderKind, config: ConfigChoice) -> Self {
        let overrides = Overrides { config: config.clone(), ..Overrides::default() };
        let project = Project::open_folder(&path, overrides);
        Self { path, kind, config, project }
    }

    /// Replaces the project with a new one, which does not have the texts of the open documents yet.
    pub(super) fn reopen(&mut self) {
        *self = Self::open(self.path.clone(), self.kind, self.config.clone());
    }
}

/// A document that the client has opened.
pub(super) struct OpenDocument {
    /// The URI as the client writes it.
    pub(super) uri: Uri,
    pub(super) version: i32,
    pub(super) text: String,
    pub(super) last_diagnostics: LastValid<gen_lsp_types::Diagnostic>,
    pub(super) last_hints: LastValid<EditorHint>,
}

impl OpenDocument {
    pub(super) const fn new(uri: Uri, version: i32, text: String) -> Self {
        Self {
            uri,
            version,
            text,
            last_diagnostics: LastValid::empty(),
            last_hints: LastValid::empty(),
        }
    }
}

/// The parts of the session that are needed to convert results.
#[derive(Clone, Copy)]
pub(super) struct SessionView<'s> {
    pub(super) client: &'s ClientInfo,
    documents: &'s BTreeMap<PathBuf, OpenDocument>,
}

impl SessionView<'_> {
    /// Indexes the `text` of the file at `path` the way the client sees it.
    pub(super) fn positions<'t>(&self, path: &Path, text: &'t str) -> PositionIndex<'t> {
        let positions = PositionIndex::new(text, self.client.encoding);

        // A byte-order mark only occupies a column if the client sent it as part of an open document.
        let is_sent = || self.open_document(path).is_some_and(|document| has_bom(&document.text));
        if has_bom(text) && !is_sent() { positions.skipping_bom() } else { positions }
    }

    /// Returns the URI of the file at `path`, as the client writes it if the file is open.
    pub(super) fn uri(&self, path: &Path) -> Option<Uri> {
        match self.open_document(path) {
            Some(document) => Some(document.uri.clone()),
            None => Uri::from_file_path(std::path::absolute(path).ok()?).ok(),
        }
    }

    fn open_document(&self, path: &Path) -> Option<&OpenDocument> {
        self.documents.get(&std::path::absolute(path).ok()?)
    }
}

/// The open document that a request is about, with its project.
pub(super) struct DocumentContext<'s> {
    pub(super) path: PathBuf,
    pub(super) text: &'s str,
    pub(super) positions: PositionIndex<'s>,
    pub(super) project: &'s mut Project,
    pub(super) view: SessionView<'s>,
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
