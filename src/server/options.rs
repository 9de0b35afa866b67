//! What the client can do and wants: initialization options and capabilities.

use super::code_actions::FIX_ALL;
use super::markup::DocsFormat;
use super::positions::PositionEncoding;
use super::{pages, semantic_tokens};
use gen_lsp_types::{
    CodeActionKind, PositionEncodingKind, TextDocumentSyncKind, Uri, WorkspaceFolder,
};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::HashMap;
use std::path::PathBuf;

/// A group of requests that can be switched off.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub(super) enum ServerFeature {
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

/// The settings that the client sends with `initialize`.
#[derive(Clone, Default, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub(super) struct InitializationOptions {
    #[serde(default)]
    pub(super) diagnostic_mode: DiagnosticMode,
    /// The configuration of all files in workspace folders, instead of the nearest `rf-lint.toml`.
    /// A relative path begins in the folder.
    pub(super) config: Option<PathBuf>,
    /// The only environment whose values inlay hints show.
    pub(super) environment: Option<String>,
    #[serde(flatten)]
    features: HashMap<ServerFeature, bool>,
}

impl InitializationOptions {
    /// Returns the valid options, and the names of the options that are unknown or have a wrong value.
    fn read(json: &Value) -> (Self, Vec<String>) {
        let entries = match json {
            Value::Object(entries) => entries,
            // Lua sends an empty table as an empty list.
            Value::Array(elements) if elements.is_empty() => return Default::default(),
            Value::Null => return Default::default(),
            _ => return (Self::default(), vec![format!("`{json}`")]),
        };

        let mut valid_entries = Map::new();
        let mut invalid_names = Vec::new();
        for (name, value) in entries.iter().filter(|(_, value)| !value.is_null()) {
            match Self::deserialize(json!({ name: value })) {
                Ok(_) => valid_entries.extend([(name.clone(), value.clone())]),
                Err(_) => invalid_names.push(format!("`{name}`")),
            }
        }
        (Self::deserialize(valid_entries).unwrap_or_default(), invalid_names)
    }

    pub(super) fn is_enabled(&self, feature: ServerFeature) -> bool {
        match self.features.get(&feature) {
            Some(&is_enabled) => is_enabled,
            // A user who leaves completion to another server gets signatures from that server too.
            None if feature == ServerFeature::SignatureHelp => {
                self.is_enabled(ServerFeature::Completion)
            }
            None => true,
        }
    }
}

/// The parameters of `initialize` that the server reads. The complete type has a hundred nested types,
/// whose deserializers take long to compile.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct InitializeParams {
    capabilities: Value,
    #[serde(default)]
    initialization_options: Value,
    pub(super) workspace_folders: Option<Vec<WorkspaceFolder>>,
    /// Clients without workspace folders only send this.
    pub(super) root_uri: Option<Uri>,
}

/// Parts of the protocol that the client supports, and the initialization options.
#[derive(Default, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "clients support any combination")]
pub(super) struct ClientInfo {
    pub(super) options: InitializationOptions,
    /// The initialization options that are ignored, each in backticks.
    pub(super) invalid_options: Vec<String>,
    pub(super) encoding: PositionEncoding,
    pub(super) hover_format: DocsFormat,
    pub(super) completion_format: DocsFormat,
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
    /// Whether the server can ask for the inlay hints to be requested again.
    pub(super) refreshes_hints: bool,
}

impl ClientInfo {
    pub(super) fn new(params: &InitializeParams) -> Self {
        let (options, invalid_options) =
            InitializationOptions::read(&params.initialization_options);

        let capability = |path| params.capabilities.pointer(path).unwrap_or(&Value::Null);
        let supports = |path| capability(path) == true;
        let encodings =
            Vec::<PositionEncodingKind>::deserialize(capability("/general/positionEncodings"));
        let lazy_properties =
            capability("/textDocument/codeAction/resolveSupport/properties").as_array();

        Self {
            nests_symbols: supports(
                "/textDocument/documentSymbol/hierarchicalDocumentSymbolSupport",
            ),
            refreshes_hints: supports("/workspace/inlayHint/refreshSupport"),
            prepares_rename: supports("/textDocument/rename/prepareSupport"),
            encoding: PositionEncoding::choose(&encodings.unwrap_or_default()),
            hover_format: DocsFormat::choose(capability("/textDocument/hover/contentFormat")),
            completion_format: DocsFormat::choose(capability(
                "/textDocument/completion/completionItem/documentationFormat",
            )),
            resolves_edits: lazy_properties
                .is_some_and(|properties| properties.contains(&"edit".into())),
            has_snippets: supports("/textDocument/completion/completionItem/snippetSupport"),
            watches_files: supports("/workspace/didChangeWatchedFiles/dynamicRegistration"),
            shows_pages: capability("/workspace/textDocumentContent").is_object(),
            options,
            invalid_options,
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
        let actions = json!({
            "codeActionKinds": [CodeActionKind::QuickFix, FIX_ALL],
            "resolveProvider": true,
        });

        let providers = [
            (ServerFeature::Formatting, "documentFormattingProvider", json!(true)),
            (ServerFeature::Formatting, "documentRangeFormattingProvider", json!(true)),
            (ServerFeature::Formatting, "documentOnTypeFormattingProvider", on_type),
            (ServerFeature::Hover, "hoverProvider", json!(true)),
            (ServerFeature::Completion, "completionProvider", completion),
            (ServerFeature::SignatureHelp, "signatureHelpProvider", signatures),
            (ServerFeature::Definition, "definitionProvider", json!(true)),
            (ServerFeature::References, "referencesProvider", json!(true)),
            (ServerFeature::Highlight, "documentHighlightProvider", json!(true)),
            (ServerFeature::Rename, "renameProvider", rename),
            (ServerFeature::Symbols, "documentSymbolProvider", json!(true)),
            (ServerFeature::Symbols, "workspaceSymbolProvider", json!(true)),
            (ServerFeature::Folding, "foldingRangeProvider", json!(true)),
            (ServerFeature::SelectionRanges, "selectionRangeProvider", json!(true)),
            (ServerFeature::SemanticTokens, "semanticTokensProvider", tokens),
            (ServerFeature::InlayHints, "inlayHintProvider", json!(true)),
            (ServerFeature::Links, "documentLinkProvider", json!({})),
            (ServerFeature::CodeActions, "codeActionProvider", actions),
        ];
        for (feature, name, options) in providers {
            if self.options.is_enabled(feature) {
                capabilities[name] = options;
            }
        }
        capabilities
    }
}
