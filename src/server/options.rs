//! What the client can do and wants: initialization options and capabilities.

use super::positions::Encoding;
use super::{pages, semantic_tokens};
use gen_lsp_types::{
    CodeActionKind, PositionEncodingKind, TextDocumentSyncKind, Uri, WorkspaceFolder,
};
use serde::Deserialize;
use serde_json::{Value, json};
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

/// The parameters of `initialize` that the server reads. The complete type has a hundred nested ones, whose
/// deserializers take long to compile.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct InitializeParams {
    capabilities: Value,
    initialization_options: Option<Value>,
    pub(super) workspace_folders: Option<Vec<WorkspaceFolder>>,
    /// Clients without workspace folders only send this.
    pub(super) root_uri: Option<Uri>,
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
    pub(super) refreshes_hints: bool,
}

impl Client {
    /// Reads the parameters of `initialize`. If the initialization options are invalid, the defaults
    /// apply.
    pub(super) fn new(params: &InitializeParams) -> Self {
        let options = params.initialization_options.clone();
        let (options, error) = match options.map(serde_json::from_value) {
            None => (Options::default(), None),
            Some(Ok(options)) => (options, None),
            Some(Err(error)) => (Options::default(), Some(error.to_string())),
        };

        let capability = |path| params.capabilities.pointer(path).unwrap_or(&Value::Null);
        let has = |path| capability(path) == true;
        let encodings =
            Vec::<PositionEncodingKind>::deserialize(capability("/general/positionEncodings"));
        let resolved = capability("/textDocument/codeAction/resolveSupport/properties").as_array();

        Self {
            nests_symbols: has("/textDocument/documentSymbol/hierarchicalDocumentSymbolSupport"),
            refreshes_hints: has("/workspace/inlayHint/refreshSupport"),
            prepares_rename: has("/textDocument/rename/prepareSupport"),
            encoding: Encoding::choose(&encodings.unwrap_or_default()),
            resolves_edits: resolved.is_some_and(|properties| properties.contains(&"edit".into())),
            has_snippets: has("/textDocument/completion/completionItem/snippetSupport"),
            watches_files: has("/workspace/didChangeWatchedFiles/dynamicRegistration"),
            shows_pages: capability("/workspace/textDocumentContent").is_object(),
            options,
            error,
        }
    }

    /// Returns what the server offers to this client.
    pub(super) fn server_capabilities(&self) -> Value {
        let mut capabilities = json!({
            "positionEncoding": self.encoding.kind(),
            "textDocumentSync": { "openClose": true, "change": TextDocumentSyncKind::Incremental },
            "workspace": {
                "workspaceFolders": { "supported": true, "changeNotifications": true },
                "textDocumentContent": { "schemes": [pages::SCHEME] },
            },
        });

        let on_type = json!({ "firstTriggerCharacter": "}", "moreTriggerCharacter": ["\n"] });
        let completion = json!({ "triggerCharacters": [".", "\"", "(", "/"] });
        let signatures = json!({ "triggerCharacters": ["(", ","] });
        let rename =
            if self.prepares_rename { json!({ "prepareProvider": true }) } else { json!(true) };
        let tokens = json!({ "legend": semantic_tokens::legend(), "full": true });
        let actions = json!({ "codeActionKinds": [CodeActionKind::QuickFix, FIX_ALL], "resolveProvider": true });

        for (feature, name, options) in [
            (Feature::Formatting, "documentFormattingProvider", json!(true)),
            (Feature::Formatting, "documentRangeFormattingProvider", json!(true)),
            (Feature::Formatting, "documentOnTypeFormattingProvider", on_type),
            (Feature::Hover, "hoverProvider", json!(true)),
            (Feature::Completion, "completionProvider", completion),
            (Feature::SignatureHelp, "signatureHelpProvider", signatures),
            (Feature::Definition, "definitionProvider", json!(true)),
            (Feature::References, "referencesProvider", json!(true)),
            (Feature::Highlight, "documentHighlightProvider", json!(true)),
            (Feature::Rename, "renameProvider", rename),
            (Feature::Symbols, "documentSymbolProvider", json!(true)),
            (Feature::Symbols, "workspaceSymbolProvider", json!(true)),
            (Feature::Folding, "foldingRangeProvider", json!(true)),
            (Feature::SelectionRanges, "selectionRangeProvider", json!(true)),
            (Feature::SemanticTokens, "semanticTokensProvider", tokens),
            (Feature::InlayHints, "inlayHintProvider", json!(true)),
            (Feature::Links, "documentLinkProvider", json!({})),
            (Feature::CodeActions, "codeActionProvider", actions),
        ] {
            if self.options.has(feature) {
                capabilities[name] = options;
            }
        }
        capabilities
    }
}

/// The kind of the code action that applies all safe fixes.
pub(super) const FIX_ALL: CodeActionKind =
    CodeActionKind::Custom(Cow::Borrowed("source.fixAll.rf"));
