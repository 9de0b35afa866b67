//! What the client can do and wants: initialization options and capabilities.

use super::positions::Encoding;
use super::{pages, semantic_tokens};
use gen_lsp_types::{
    ChangeNotifications, ClientCapabilities, CodeActionKind, CodeActionOptions, CodeActionProvider,
    CompletionOptions, DefinitionProvider, DocumentFormattingProvider, DocumentHighlightProvider,
    DocumentLinkOptions, DocumentOnTypeFormattingOptions, DocumentRangeFormattingProvider,
    DocumentSymbolProvider, FoldingRangeProvider, Full, HoverProvider, InitializeParams,
    InlayHintProvider, ReferencesProvider, RenameOptions, RenameProvider, SelectionRangeProvider,
    SemanticTokensOptions, SemanticTokensProvider, ServerCapabilities, SignatureHelpOptions,
    TextDocumentContent, TextDocumentContentOptions, TextDocumentSync, TextDocumentSyncKind,
    TextDocumentSyncOptions, WorkspaceFoldersServerCapabilities, WorkspaceOptions,
    WorkspaceSymbolProvider,
};
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::HashMap;
use std::path::PathBuf;

/// A group of requests that can be switched off.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub(super) enum Feature {
    Diagnostics,
    Formatting,
    CodeActions,
    Hover,
    Completion,
    SignatureHelp,
    Definition,
    References,
    Rename,
    Highlight,
    Symbols,
    Folding,
    SelectionRanges,
    SemanticTokens,
    Links,
    InlayHints,
}

/// Files whose diagnostics are shown.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub(super) enum DiagnosticMode {
    #[default]
    OpenFilesOnly,
    Workspace,
}

/// The initialization options.
#[derive(Clone, Default, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub(super) struct Options {
    #[serde(default)]
    pub(super) diagnostic_mode: DiagnosticMode,
    /// The configuration of all files in workspace folders, instead of the nearest `rf-lint.toml`.
    /// A relative path begins in the folder.
    pub(super) config: Option<PathBuf>,
    /// The only environment whose values inlay hints show.
    pub(super) environment: Option<String>,
    #[serde(flatten)]
    features: HashMap<Feature, bool>,
}

impl Options {
    pub(super) fn has(&self, feature: Feature) -> bool {
        // Whoever leaves completion to another server gets signatures from it too.
        let default = feature != Feature::SignatureHelp || self.has(Feature::Completion);
        self.features.get(&feature).copied().unwrap_or(default)
    }
}

/// Parts of the protocol that the client supports, and the initialization options.
#[derive(Default, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "clients support any combination")]
pub(super) struct Client {
    pub(super) options: Options,
    /// The error in the initialization options.
    pub(super) error: Option<String>,
    pub(super) encoding: Encoding,
    /// Whether the edits of code actions can be requested later.
    pub(super) resolves_edits: bool,
    /// Whether the server can ask for notifications about changed files.
    pub(super) watches_files: bool,
    /// Whether inserted text can have places for the cursor.
    pub(super) has_snippets: bool,
    /// Whether documents with the pages of lints can be opened.
    pub(super) shows_pages: bool,
    /// Whether the symbols of a document can be a tree.
    pub(super) nests_symbols: bool,
    /// Whether `prepareRename` can be requested.
    prepares_rename: bool,
}

impl Client {
    /// Reads the parameters of `initialize`. If the initialization options are invalid, the defaults
    /// apply.
    pub(super) fn new(params: &InitializeParams) -> Self {
        let options = params.initialization_options.clone().filter(|value| !value.is_null());
        let (options, error) = match options.map(serde_json::from_value) {
            None => (Options::default(), None),
            Some(Ok(options)) => (options, None),
            Some(Err(error)) => (Options::default(), Some(error.to_string())),
        };

        let ClientCapabilities { general, workspace, text_document, .. } = &params.capabilities;
        let offered = general.as_ref().and_then(|general| general.position_encodings.as_deref());
        let resolves_edits = || {
            let actions = text_document.as_ref()?.code_action.as_ref()?;
            let properties = &actions.resolve_support.as_ref()?.properties;
            Some(properties.iter().any(|property| property == "edit"))
        };
        let has_snippets = || {
            let completion = text_document.as_ref()?.completion.as_ref()?;
            completion.completion_item.as_ref()?.snippet_support
        };
        let watches_files =
            || workspace.as_ref()?.did_change_watched_files.as_ref()?.dynamic_registration;
        let nests_symbols = || {
            text_document.as_ref()?.document_symbol.as_ref()?.hierarchical_document_symbol_support
        };
        let prepares_rename = || text_document.as_ref()?.rename.as_ref()?.prepare_support;

        Self {
            nests_symbols: nests_symbols().unwrap_or(false),
            prepares_rename: prepares_rename().unwrap_or(false),
            encoding: Encoding::choose(offered.unwrap_or_default()),
            resolves_edits: resolves_edits().unwrap_or(false),
            has_snippets: has_snippets().unwrap_or(false),
            watches_files: watches_files().unwrap_or(false),
            shows_pages: workspace.as_ref().is_some_and(|w| w.text_document_content.is_some()),
            options,
            error,
        }
    }

    /// Returns what the server offers to this client.
    pub(super) fn server_capabilities(&self) -> ServerCapabilities {
        let has = |feature| self.options.has(feature);
        ServerCapabilities {
            position_encoding: Some(self.encoding.kind()),
            text_document_sync: Some(TextDocumentSync::Options(TextDocumentSyncOptions {
                open_close: Some(true),
                change: Some(TextDocumentSyncKind::Incremental),
                ..TextDocumentSyncOptions::default()
            })),
            workspace: Some(WorkspaceOptions {
                workspace_folders: Some(WorkspaceFoldersServerCapabilities {
                    supported: Some(true),
                    change_notifications: Some(ChangeNotifications::Bool(true)),
                }),
                text_document_content: Some(TextDocumentContent::Options(
                    TextDocumentContentOptions { schemes: vec![pages::SCHEME.to_owned()] },
                )),
                ..WorkspaceOptions::default()
            }),
            document_formatting_provider: has(Feature::Formatting)
                .then_some(DocumentFormattingProvider::Bool(true)),
            document_range_formatting_provider: has(Feature::Formatting)
                .then_some(DocumentRangeFormattingProvider::Bool(true)),
            document_on_type_formatting_provider: has(Feature::Formatting).then(|| {
                DocumentOnTypeFormattingOptions {
                    first_trigger_character: "}".to_owned(),
                    more_trigger_character: Some(vec!["\n".to_owned()]),
                }
            }),
            hover_provider: has(Feature::Hover).then_some(HoverProvider::Bool(true)),
            completion_provider: has(Feature::Completion).then(|| CompletionOptions {
                trigger_characters: Some([".", "\"", "(", "/"].map(str::to_owned).to_vec()),
                ..CompletionOptions::default()
            }),
            signature_help_provider: has(Feature::SignatureHelp).then(|| SignatureHelpOptions {
                trigger_characters: Some(["(", ","].map(str::to_owned).to_vec()),
                ..SignatureHelpOptions::default()
            }),
            definition_provider: has(Feature::Definition).then_some(DefinitionProvider::Bool(true)),
            references_provider: has(Feature::References).then_some(ReferencesProvider::Bool(true)),
            document_highlight_provider: has(Feature::Highlight)
                .then_some(DocumentHighlightProvider::Bool(true)),
            rename_provider: has(Feature::Rename).then(|| {
                if !self.prepares_rename {
                    return RenameProvider::Bool(true);
                }
                RenameProvider::RenameOptions(RenameOptions {
                    prepare_provider: Some(true),
                    ..RenameOptions::default()
                })
            }),
            document_symbol_provider: has(Feature::Symbols)
                .then_some(DocumentSymbolProvider::Bool(true)),
            workspace_symbol_provider: has(Feature::Symbols)
                .then_some(WorkspaceSymbolProvider::Bool(true)),
            folding_range_provider: has(Feature::Folding)
                .then_some(FoldingRangeProvider::Bool(true)),
            selection_range_provider: has(Feature::SelectionRanges)
                .then_some(SelectionRangeProvider::Bool(true)),
            semantic_tokens_provider: has(Feature::SemanticTokens).then(|| {
                SemanticTokensProvider::SemanticTokensOptions(SemanticTokensOptions {
                    legend: semantic_tokens::legend(),
                    full: Some(Full::Bool(true)),
                    ..SemanticTokensOptions::default()
                })
            }),
            inlay_hint_provider: has(Feature::InlayHints).then_some(InlayHintProvider::Bool(true)),
            document_link_provider: has(Feature::Links).then(DocumentLinkOptions::default),
            code_action_provider: has(Feature::CodeActions).then(|| {
                CodeActionProvider::CodeActionOptions(CodeActionOptions {
                    code_action_kinds: Some(vec![CodeActionKind::QuickFix, FIX_ALL]),
                    resolve_provider: Some(true),
                    ..CodeActionOptions::default()
                })
            }),
            ..ServerCapabilities::default()
        }
    }
}

/// The kind of the code action that applies all safe fixes.
pub(super) const FIX_ALL: CodeActionKind =
    CodeActionKind::Custom(Cow::Borrowed("source.fixAll.rf"));
