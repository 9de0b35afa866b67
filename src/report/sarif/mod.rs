//! SARIF 2.1.0, the format of code scanning services. The lints are its rules. Each rule and each
//! result is on its own line.

mod objects;

use super::fingerprint::Fingerprints;
use super::line_hash::LineHashes;
use super::omissions::{self, Notice};
use super::related::RelatedLines;
use super::{FileReport, Root, advice, masked, unchecked, unformatted};
use crate::diagnostic::Related;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::{Declaration, Level};
use crate::lint_files::custom::CustomLint;
use crate::lints;
use crate::sort;
use crate::source::text::{BOM, LineIndex, has_bom};
use crate::span::Span;
use objects::{
    ArtifactLocation, Bytes, Change, Configuration, FixProperties, Help, Invocation, Lines,
    Location, Message, Notification, NotificationProperties, PartialFingerprints, PhysicalLocation,
    Region, Replacement, ResultProperties, Rule, RuleProperties, SarifFix, SarifResult, Text,
};
use serde::Serialize;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the start of the report, with the rules.
pub(super) fn begin(custom: &[Arc<CustomLint>]) -> String {
    let mut rules: Vec<String> = lints::CATALOGUE.iter().map(|lint| written(&rule(lint))).collect();
    for (name, summary, page) in [
        (unchecked::NAME, "file that cannot be read", unchecked::PAGE),
        (unformatted::NAME, "file that is not formatted", unformatted::PAGE),
    ] {
        rules.push(written(&plain_rule(name, summary, page, Level::Deny)));
    }

    // Several configurations can define a name.
    let custom: BTreeMap<_, _> = custom.iter().map(|lint| (lint.name, lint)).collect();
    for (name, lint) in custom {
        rules.push(written(&plain_rule(name, &lint.message, &lint.page(), lint.level)));
    }

    let rules = rules.join(",\n");
    let version = env!("CARGO_PKG_VERSION");
    let about = env!("CARGO_PKG_DESCRIPTION");
    format!(
        "{{\"$schema\": \"https://json.schemastore.org/sarif-2.1.0.json\", \"version\": \
         \"2.1.0\", \"runs\": [{{\"columnKind\": \"unicodeCodePoints\", \"originalUriBaseIds\": \
         {{\"{BASE}\": {{\"description\": {{\"text\": \"the root of the sources\"}}}}}}, \
         \"tool\": {{\"driver\": {{\"name\": \"rf\", \"version\": \"{version}\", \
         \"semanticVersion\": \"{version}\", \"shortDescription\": {{\"text\": \"{about}\"}}, \
         \"rules\": [\n{rules}\n]}}}}, \"results\": ["
    )
}

/// Returns the end of the report. `any` is whether there were results.
pub(super) fn end(any: bool, notices: &[Notice<'_>], root: &Root) -> String {
    let end_of_results = if any { "\n]" } else { "]" };
    if notices.is_empty() {
        return format!("{end_of_results}}}]}}\n");
    }

    let invocation = Invocation {
        execution_successful: notices.iter().all(|notice| notice.level != Level::Deny),
        tool_execution_notifications: notices
            .iter()
            .map(|notice| notification(notice, root))
            .collect(),
    };
    format!("{end_of_results}, \"invocations\": [\n{}\n]}}]}}\n", written(&invocation))
}

fn notification(Notice { path, omission, level }: &Notice<'_>, root: &Root) -> Notification {
    let mut artifact_location = artifact(root, path);
    if artifact_location.uri.is_empty() {
        artifact_location.uri.push('.');
    }
    let place = PhysicalLocation { artifact_location, region: None };

    Notification {
        level: level.word(),
        message: Message::new(&format!("not checked: {}", omissions::description(omission))),
        locations: [Location { id: None, message: None, place }],
        properties: NotificationProperties { kind: omission.kind.name() },
    }
}

/// Appends the results of `report`. `first` is whether none were written before.
pub(super) fn render(report: &FileReport<'_>, root: &Root, first: bool, out: &mut String) {
    let index = LineIndex::new(report.text);
    let lines = RelatedLines::new(report);
    let mut fingerprints = Fingerprints::new((report.text, &report.hidden), &index);
    let hashes = LineHashes::new(&masked(report.text, &report.hidden));
    let file = File {
        text: report.text,
        index: &index,
        others: &lines,
        artifact: artifact(root, report.path),
    };

    for (at, (level, diagnostic)) in report.full_diagnostics().iter().enumerate() {
        out.push_str(if first && at == 0 { "\n" } else { ",\n" });
        let fingerprint = PartialFingerprints {
            line: fingerprints.next("", diagnostic),
            github: hashes
                .get(index.position(diagnostic.span.start).line)
                .filter(|_| report.is_checked),
        };
        out.push_str(&written(&result(&file, root, *level, diagnostic, fingerprint)));
    }
}

/// Serializes `value`. This cannot fail for strings and numbers.
fn written(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// The base of relative URIs.
const BASE: &str = "%SRCROOT%";

/// A file that results refer to.
struct File<'a> {
    text: &'a str,
    index: &'a LineIndex<'a>,
    others: &'a RelatedLines<'a>,
    artifact: ArtifactLocation,
}

/// Returns the first paragraph of the page of a lint, or its summary if that paragraph only
/// introduces a list.
fn description(lint: &Declaration) -> String {
    let lines = lint.page.lines().skip_while(|line| line.is_empty() || line.starts_with('#'));
    let text = lines.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join(" ");
    if text.ends_with('.') { text } else { lint.summary.to_owned() }
}

fn rule(lint: &Declaration) -> Rule<'static> {
    let tags = std::iter::once(lint.group.name()).chain(lint.codes.iter().copied()).collect();
    Rule {
        full_description: Text { text: description(lint) },
        properties: RuleProperties { tags },
        ..plain_rule(lint.name, lint.summary, lint.page, lint.group.default_level())
    }
}

/// Returns a rule without tags, whose description is its summary.
fn plain_rule<'a>(id: &'static str, summary: &'a str, page: &'a str, level: Level) -> Rule<'a> {
    Rule {
        id,
        short_description: Text { text: summary },
        full_description: Text { text: summary.to_owned() },
        help: Help { text: page, markdown: page },
        default_configuration: Configuration {
            enabled: level != Level::Allow,
            level: level.word(),
        },
        properties: RuleProperties { tags: Vec::new() },
    }
}

fn result<'a>(
    file: &File<'_>,
    root: &Root,
    level: Level,
    diagnostic: &'a FullDiagnostic,
    fingerprint: PartialFingerprints,
) -> SarifResult<'a> {
    let mut text = super::headline(diagnostic);
    if let Some(help) = advice(diagnostic) {
        text = format!("{text}\nhelp: {help}");
    }

    let mut message = Message::new(&text);
    let mut related_locations = Vec::new();
    for (related, id) in diagnostic.related.iter().zip(1..) {
        let label = if related.message.is_empty() { "related code" } else { &related.message };
        message.add_link(label, id);
        related_locations.push(related_location(file, root, related, id));
    }

    SarifResult {
        rule_id: diagnostic.lint,
        rule_index: lints::CATALOGUE.iter().position(|lint| lint.name == diagnostic.lint),
        level: level.word(),
        message,
        locations: [location(file, diagnostic.span, &diagnostic.label, None)],
        related_locations,
        partial_fingerprints: fingerprint,
        fixes: diagnostic
            .fix
            .iter()
            .filter(|_| diagnostic.other_edits().is_empty())
            .map(|fix| sarif_fix(file, fix))
            .collect(),
        properties: diagnostic.code.map(|code| ResultProperties { code }),
    }
}

fn related_location(file: &File<'_>, root: &Root, related: &Related, id: usize) -> Location {
    let Some(other) = &related.file else {
        return location(file, related.span, &related.message, Some(id));
    };
    let artifact = artifact(root, &other.path.to_string_lossy());
    let file =
        File { text: &other.text, index: file.others.of(other), others: file.others, artifact };
    location(&file, related.span, &related.message, Some(id))
}

fn location(file: &File<'_>, span: Span, label: &str, id: Option<usize>) -> Location {
    Location {
        id,
        message: (!label.is_empty()).then(|| Message::new(label)),
        place: PhysicalLocation {
            artifact_location: file.artifact.clone(),
            region: Some(Region { lines: Some(lines(file.index, span)), bytes: None }),
        },
    }
}

fn artifact(root: &Root, path: &str) -> ArtifactLocation {
    let uri = root.uri(path);
    ArtifactLocation { uri: uri.text, uri_base_id: uri.relative.then_some(BASE) }
}

fn lines(index: &LineIndex<'_>, span: Span) -> Lines {
    let start = index.position(span.start);
    let end = index.position(span.end);
    Lines {
        start_line: start.line,
        start_column: start.column,
        end_line: end.line,
        end_column: end.column,
    }
}

fn sarif_fix<'a>(file: &File<'_>, fix: &'a Fix) -> SarifFix<'a> {
    // Edits at the same position keep their order.
    let mut edits: Vec<&Edit> = fix.edits.iter().collect();
    sort::by_key(&mut edits, |edit| (edit.span.start, edit.span.end));
    let replacements = edits.into_iter().map(|edit| Replacement {
        deleted_region: deleted(file, edit.span),
        inserted_content: Some(edit.text.as_str())
            .filter(|text| !text.is_empty())
            .map(|text| Text { text }),
    });
    let safety = match fix.safety {
        Safety::Safe => "safe",
        Safety::Unsafe => "unsafe",
    };

    SarifFix {
        description: Message::new(&fix.message),
        artifact_changes: [Change {
            artifact_location: file.artifact.clone(),
            replacements: replacements.collect(),
        }],
        properties: FixProperties { safety },
    }
}

/// Returns the region that an edit replaces: as bytes, which are exact, and as lines for tools that
/// work on text. A byte order mark does not belong to the text, so only its bytes are given.
fn deleted(file: &File<'_>, span: Span) -> Region {
    let [start, end] = [span.start, span.end].map(|offset| file.index.file_offset(offset));
    let in_mark = has_bom(file.text) && (span.start as usize) < BOM.len_utf8();
    Region {
        lines: (!in_mark).then(|| lines(file.index, span)),
        bytes: Some(Bytes { byte_offset: start, byte_length: (end - start) as usize }),
    }
}
