//! The results of a SARIF report, one for each diagnostic.

use super::artifact_location;
use super::objects::{
    ArtifactChange, ArtifactLocation, BinaryRegion, FixProperties, PartialFingerprints,
    PhysicalLocation, ResultProperties, SarifFix, SarifLocation, SarifMessage, SarifRegion,
    SarifReplacement, SarifResult, SarifText, TextRegion,
};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, Level, Related};
use crate::lints;
use crate::report::fingerprint::Fingerprinter;
use crate::report::line_hash::LineHashes;
use crate::report::list::DiagnosticList;
use crate::report::related::RelatedLines;
use crate::report::{ReportedFile, Root, further_lines, headline, masked, safety_name};
use crate::source::text::{BOM, LineIndex, has_bom, strip_bom};
use crate::span::Span;
use crate::text::PathText;

/// Appends the results of `report`.
pub(in crate::report) fn render(
    report: &ReportedFile<'_>,
    root: &Root,
    list: &mut DiagnosticList,
    out: &mut String,
) {
    let index = LineIndex::new(report.text);
    let mut fingerprinter = Fingerprinter::new(&index, &report.hidden);
    let line_hashes = LineHashes::new(&masked(report.text, &report.hidden));
    let builder = ResultBuilder {
        file: SarifFile { index: &index, location: artifact_location(root, report.path) },
        related_lines: RelatedLines::new(report),
        hidden: &report.hidden,
        root,
    };

    for (level, diagnostic) in report.diagnostics() {
        // A file that was not checked has no text to hash.
        let line = index.position(diagnostic.span.start).line;
        let line_hash = if report.is_checked { line_hashes.get(line) } else { None };

        let fingerprints = PartialFingerprints {
            rf_lint: fingerprinter.fingerprint("", diagnostic),
            primary_location_line_hash: line_hash,
        };
        list.push_json(&builder.result(*level, diagnostic, fingerprints), out);
    }
}

/// The context for the results of one file.
struct ResultBuilder<'a> {
    file: SarifFile<'a>,
    related_lines: RelatedLines<'a>,
    /// The spans of the secrets in the file, in order.
    hidden: &'a [Span],
    root: &'a Root,
}

impl ResultBuilder<'_> {
    fn result<'d>(
        &self,
        level: Level,
        diagnostic: &'d Diagnostic,
        partial_fingerprints: PartialFingerprints,
    ) -> SarifResult<'d> {
        let mut text = headline(diagnostic);
        for line in further_lines(diagnostic) {
            text = format!("{text}\n{line}");
        }

        let mut message = SarifMessage::new(&text);
        let mut related_locations = Vec::new();
        for (related, id) in diagnostic.related.iter().zip(1..) {
            let label = if related.message.is_empty() { "related code" } else { &related.message };
            message.add_link(label, id);
            related_locations
                .push(SarifLocation { id: Some(id), ..self.related_location(related) });
        }

        // A fix is left out if it also edits other files.
        let fix = diagnostic.fix.as_ref().filter(|fix| fix.other_files.is_empty());
        let fixes = Vec::from_iter(fix.and_then(|fix| self.file.fix(fix, self.hidden)));

        SarifResult {
            rule_id: diagnostic.lint,
            rule_index: lints::CATALOG.iter().position(|lint| lint.name == diagnostic.lint),
            level: level.word(),
            message,
            locations: [self.file.location_of(diagnostic.span, &diagnostic.label)],
            related_locations,
            partial_fingerprints,
            fixes,
            properties: diagnostic.code.map(|code| ResultProperties { code }),
        }
    }

    fn related_location(&self, related: &Related) -> SarifLocation {
        let Some(file) = &related.file else {
            return self.file.location_of(related.span, &related.message);
        };

        let other_file = SarifFile {
            index: self.related_lines.index_of(file),
            location: artifact_location(self.root, &file.path.to_slash_lossy()),
        };
        other_file.location_of(related.span, &related.message)
    }
}

/// A file that results refer to.
struct SarifFile<'a> {
    index: &'a LineIndex<'a>,
    location: ArtifactLocation,
}

impl SarifFile<'_> {
    fn location_of(&self, span: Span, label: &str) -> SarifLocation {
        SarifLocation {
            id: None,
            message: if label.is_empty() { None } else { Some(SarifMessage::new(label)) },
            physical_location: PhysicalLocation {
                artifact_location: self.location.clone(),
                region: Some(SarifRegion { lines: Some(self.text_region(span)), bytes: None }),
            },
        }
    }

    /// Returns a fix as one replacement, because reviewdog offers each replacement separately. Returns `None` if that
    /// would copy one of the `hidden` spans.
    fn fix(&self, fix: &Fix, hidden: &[Span]) -> Option<SarifFix> {
        // Edits at the same position keep their order.
        let mut edits: Vec<&Edit> = fix.edits.iter().collect();
        edits.sort_by_key(|edit| (edit.span.start, edit.span.end));
        let span = edits.first()?.span.to(edits.last()?.span);

        let next_hidden = hidden.get(hidden.partition_point(|secret| secret.end <= span.start));
        if edits.len() > 1 && next_hidden.is_some_and(|secret| secret.start < span.end) {
            return None;
        }

        let mut text = edits[0].text.clone();
        for [previous, edit] in edits.array_windows() {
            let between = Span { start: previous.span.end, end: edit.span.start };
            text.extend([self.index.text().get(between.range())?, &edit.text]);
        }

        let replacement = SarifReplacement {
            deleted_region: self.deleted_region(span),
            inserted_content: SarifText { text },
        };
        Some(SarifFix {
            description: SarifMessage::new(&fix.message),
            artifact_changes: [ArtifactChange {
                artifact_location: self.location.clone(),
                replacements: [replacement],
            }],
            properties: FixProperties { safety: safety_name(fix.safety) },
        })
    }

    /// Returns the region that an edit replaces: as bytes, which are exact, and as lines for tools that work on text.
    fn deleted_region(&self, span: Span) -> SarifRegion {
        let start = self.index.file_offset(span.start);
        let end = self.index.file_offset(span.end);
        let bytes = BinaryRegion { byte_offset: start, byte_length: (end - start) as usize };

        // A byte order mark does not belong to the text, so only its bytes are given.
        let starts_in_mark = has_bom(self.index.text()) && (span.start as usize) < BOM.len_utf8();

        // reviewdog takes columns for bytes, and would cut the line at the wrong place.
        let follows_ascii = |offset: u32| {
            let line_start = self.index.line_around(offset as usize).start;
            strip_bom(&self.index.text()[line_start..offset as usize]).is_ascii()
        };

        let has_columns = !starts_in_mark && follows_ascii(span.start) && follows_ascii(span.end);
        let lines = has_columns.then(|| self.text_region(span));
        SarifRegion { lines, bytes: Some(bytes) }
    }

    fn text_region(&self, span: Span) -> TextRegion {
        let start = self.index.position(span.start);
        let end = self.index.position(span.end);
        TextRegion {
            start_line: start.line,
            start_column: start.column,
            end_line: end.line,
            end_column: end.column,
        }
    }
}
