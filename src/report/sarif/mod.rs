//! SARIF 2.1.0, the format of code scanning services. The lints are its `rules`, and the diagnostics its `results`.
//! Each rule and each result is on its own line.

mod objects;
mod results;
mod rules;

pub(super) use results::render;

use super::Root;
use super::list::{DiagnosticList, to_json};
use super::omissions::{self, OmissionNotice};
use crate::languages::lint_files::custom::CustomLint;
use objects::{
    ArtifactLocation, NotificationProperties, PhysicalLocation, SarifInvocation, SarifLocation,
    SarifMessage, SarifNotification,
};
use std::sync::Arc;

/// The base of relative URIs.
const URI_BASE: &str = "%SRCROOT%";

/// Returns the start of the report, with the rules.
pub(super) fn begin(custom: &[Arc<CustomLint>]) -> String {
    let rules = rules::serialize_all(custom).join(",\n");
    let version = env!("CARGO_PKG_VERSION");
    let about = env!("CARGO_PKG_DESCRIPTION");
    format!(
        "{{\"$schema\": \"https://json.schemastore.org/sarif-2.1.0.json\", \"version\": \
         \"2.1.0\", \"runs\": [{{\"columnKind\": \"unicodeCodePoints\", \"originalUriBaseIds\": \
         {{\"{URI_BASE}\": {{\"description\": {{\"text\": \"the root of the sources\"}}}}}}, \
         \"tool\": {{\"driver\": {{\"name\": \"rf\", \"version\": \"{version}\", \
         \"semanticVersion\": \"{version}\", \"shortDescription\": {{\"text\": \"{about}\"}}, \
         \"rules\": [\n{rules}\n]}}}}, \"results\": ["
    )
}

/// Returns the end of the report, with a notification for each of the `notices`.
pub(super) fn end(list: DiagnosticList, notices: &[OmissionNotice<'_>], root: &Root) -> String {
    let list_end = list.json_end();
    if notices.is_empty() {
        return format!("{list_end}}}]}}\n");
    }

    let invocation = SarifInvocation {
        // This also holds with `--deny-unchecked`. GitHub rejects the report of an unsuccessful execution.
        execution_successful: true,
        tool_execution_notifications: notices
            .iter()
            .map(|notice| notification(notice, root))
            .collect(),
    };
    format!("{list_end}, \"invocations\": [\n{}\n]}}]}}\n", to_json(&invocation))
}

fn notification(notice: &OmissionNotice<'_>, root: &Root) -> SarifNotification {
    let OmissionNotice { path, omission, level } = notice;

    // The root itself has an empty path.
    let mut artifact_location = artifact_location(root, path);
    if artifact_location.uri.is_empty() {
        artifact_location.uri.push('.');
    }
    let physical_location = PhysicalLocation { artifact_location, region: None };

    SarifNotification {
        level: level.word(),
        message: SarifMessage::new(&format!(
            "not checked: {}",
            omissions::describe_omission(omission)
        )),
        locations: [SarifLocation { id: None, message: None, physical_location }],
        properties: NotificationProperties { kind: omission.kind.name() },
    }
}

fn artifact_location(root: &Root, path: &str) -> ArtifactLocation {
    let uri = root.uri(path);
    let uri_base_id = if uri.is_relative { Some(URI_BASE) } else { None };
    ArtifactLocation { uri: uri.text, uri_base_id }
}
