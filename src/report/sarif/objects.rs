//! The objects of SARIF 2.1.0 that a report contains.

use serde::Serialize;

/// A rule: the documentation and the default level of a lint.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ReportingDescriptor<'a> {
    pub(super) id: &'static str,
    pub(super) short_description: SarifText<&'a str>,
    pub(super) full_description: SarifText<String>,
    pub(super) help: MultiformatMessage<'a>,
    pub(super) default_configuration: ReportingConfiguration,
    pub(super) properties: RuleProperties,
}

/// An object with only a `text`, which is not escaped.
#[derive(Serialize)]
pub(super) struct SarifText<T> {
    pub(super) text: T,
}

/// A text in which SARIF gives braces and links a meaning.
#[derive(Serialize)]
pub(super) struct SarifMessage {
    text: String,
}

impl SarifMessage {
    /// Creates a message that shows `text` literally.
    pub(super) fn new(text: &str) -> Self {
        // Brackets only form a link in `[text](target)`. Elsewhere, some viewers would show their backslashes.
        let text = if text.contains("](") { &escape_brackets(text) } else { text };
        Self { text: escape_braces(text) }
    }

    /// Adds a line with a link to the related location `id`. GitHub only shows the locations that have a link.
    pub(super) fn add_link(&mut self, label: &str, id: usize) {
        self.text += &escape_braces(&format!("\n[{}]({id})", escape_brackets(label)));
    }
}

/// Doubles each brace, because `{0}` is a placeholder (SARIF 2.1.0, section 3.11.5).
fn escape_braces(text: &str) -> String {
    text.replace('{', "{{").replace('}', "}}")
}

/// Escapes the characters that delimit a link (SARIF 2.1.0, section 3.11.6).
fn escape_brackets(text: &str) -> String {
    text.replace('\\', "\\\\").replace('[', "\\[").replace(']', "\\]")
}

#[derive(Serialize)]
pub(super) struct MultiformatMessage<'a> {
    pub(super) text: &'a str,
    pub(super) markdown: &'a str,
}

#[derive(Serialize)]
pub(super) struct ReportingConfiguration {
    pub(super) enabled: bool,
    pub(super) level: &'static str,
}

#[derive(Serialize)]
pub(super) struct RuleProperties {
    pub(super) tags: Vec<&'static str>,
}

/// A diagnostic.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifResult<'a> {
    pub(super) rule_id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) rule_index: Option<usize>,
    pub(super) level: &'static str,
    pub(super) message: SarifMessage,
    pub(super) locations: [SarifLocation; 1],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) related_locations: Vec<SarifLocation>,
    pub(super) partial_fingerprints: PartialFingerprints,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) fixes: Vec<SarifFix>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) properties: Option<ResultProperties<'a>>,
}

/// The values by which a service recognizes a result in later runs.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct PartialFingerprints {
    #[serde(rename = "rfLint/v1")]
    pub(super) rf_lint: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) primary_location_line_hash: Option<String>,
}

#[derive(Serialize)]
pub(super) struct ResultProperties<'a> {
    pub(super) code: &'a str,
}

/// A place in a file. A related location has an `id`, to which a message can link.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifLocation {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) id: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) message: Option<SarifMessage>,
    pub(super) physical_location: PhysicalLocation,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct PhysicalLocation {
    pub(super) artifact_location: ArtifactLocation,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) region: Option<SarifRegion>,
}

/// A file or a directory.
#[derive(Serialize, Clone)]
#[serde(rename_all = "camelCase")]
pub(super) struct ArtifactLocation {
    pub(super) uri: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) uri_base_id: Option<&'static str>,
}

/// A region of a file, with lines and columns, a range of bytes, or both.
#[derive(Serialize)]
pub(super) struct SarifRegion {
    #[serde(flatten)]
    pub(super) lines: Option<TextRegion>,
    #[serde(flatten)]
    pub(super) bytes: Option<BinaryRegion>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TextRegion {
    pub(super) start_line: u32,
    pub(super) start_column: u32,
    pub(super) end_line: u32,
    pub(super) end_column: u32,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct BinaryRegion {
    pub(super) byte_offset: u32,
    pub(super) byte_length: usize,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifFix {
    pub(super) description: SarifMessage,
    pub(super) artifact_changes: [ArtifactChange; 1],
    pub(super) properties: FixProperties,
}

#[derive(Serialize)]
pub(super) struct FixProperties {
    pub(super) safety: &'static str,
}

/// The edits of a fix in one file.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ArtifactChange {
    pub(super) artifact_location: ArtifactLocation,
    pub(super) replacements: [SarifReplacement; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifReplacement {
    pub(super) deleted_region: SarifRegion,
    /// Empty for a deletion. SARIF allows omitting it, but reviewdog doesn't.
    pub(super) inserted_content: SarifText<String>,
}

/// The run of the program, with what it has not checked.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifInvocation {
    pub(super) execution_successful: bool,
    pub(super) tool_execution_notifications: Vec<SarifNotification>,
}

/// Something that the run has not checked.
#[derive(Serialize)]
pub(super) struct SarifNotification {
    pub(super) level: &'static str,
    pub(super) message: SarifMessage,
    pub(super) locations: [SarifLocation; 1],
    pub(super) properties: NotificationProperties,
}

#[derive(Serialize)]
pub(super) struct NotificationProperties {
    pub(super) kind: &'static str,
}
