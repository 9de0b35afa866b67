//! Diagnostics in the format of rustc: the message, the source with a label, the help, and after the
//! first diagnostic of a lint, how to read more about it.

use super::related::RelatedLines;
use super::snippet::{Origins, ShownFile, Spot, last_line_of};
use super::{FileReport, NotedLints, Style, escape, suggestion, unformatted};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::{Diagnostic, Related, RelatedFile};
use crate::lint::Level;
use crate::source::text::LineIndex;
use annotate_snippets::{Annotation, AnnotationKind, Group, Level as Severity, Snippet};
use std::sync::Arc;

/// Appends the diagnostics of `report`, each followed by an empty line.
pub(super) fn render(
    report: &FileReport<'_>,
    style: Style,
    seen: &mut NotedLints,
    out: &mut String,
) {
    let renderer = FileRenderer {
        file: ShownFile {
            path: report.path,
            index: &LineIndex::new(report.text),
            hidden: &report.hidden,
        },
        related_lines: RelatedLines::new(report),
        style,
    };

    for (level, diagnostic) in report.full_diagnostics() {
        let note = seen
            .first(diagnostic.lint)
            .then(|| format!("run `rf explain {}` for details", diagnostic.lint));
        renderer.render(*level, diagnostic, note, out);
        out.push('\n');
    }
}

/// Renders the diagnostics of one file.
struct FileRenderer<'a> {
    file: ShownFile<'a>,
    related_lines: RelatedLines<'a>,
    style: Style,
}

impl FileRenderer<'_> {
    fn render(
        &self,
        level: Level,
        diagnostic: &FullDiagnostic,
        note: Option<String>,
        out: &mut String,
    ) {
        let (origins, snippets) = self.snippets(diagnostic);
        let severity = if level == Level::Deny { Severity::ERROR } else { Severity::WARNING };
        let title = severity.primary_title(title(diagnostic)).id(diagnostic.lint);
        let mut group = Group::with_title(title).elements(snippets);

        for line in diagnostic.message.lines().skip(1) {
            group = group.element(Severity::NOTE.no_name().message(escape::line(line)));
        }
        let preview = diagnostic.format_preview();
        if let Some(help) = &diagnostic.help
            && preview.is_none()
        {
            let words = escape::wrapped(help, origins.prose_width());
            group = group.element(Severity::HELP.message(words));
        }

        // A fix that can be shown as a patch gets a group of its own, below the notes.
        let mut patch_group = None;
        if let Some(fix) = &diagnostic.fix {
            let words = suggestion::title(fix);
            if let Some(patch) = suggestion::patch(fix, self.file, origins.source_width()) {
                let words =
                    escape::wrapped(&words, self.style.width.saturating_sub("help: ".len()));
                patch_group = Some(Severity::HELP.secondary_title(words).element(patch));
            } else {
                let words = escape::wrapped(&words, origins.prose_width());
                group = group.element(Severity::HELP.message(words));
            }
        }

        if let Some(note) = note {
            group = group.element(Severity::NOTE.message(note));
        }
        let groups: Vec<Group<'_>> = std::iter::once(group).chain(patch_group).collect();
        origins.render(&groups, out);

        if let (Some(preview), Some(help)) = (preview, &diagnostic.help) {
            origins.render(&[Group::with_title(Severity::HELP.secondary_title(help))], out);
            unformatted::render_preview(preview, self.style, out);
        }
    }

    /// Returns the source at a diagnostic, followed by that at its related places in other files.
    fn snippets(
        &self,
        diagnostic: &Diagnostic,
    ) -> (Origins, Vec<Snippet<'static, Annotation<'static>>>) {
        let mut spots = vec![Spot { span: diagnostic.span, label: &diagnostic.label }];
        let here = diagnostic.related.iter().filter(|related| related.file.is_none());
        spots.extend(here.map(|related| Spot { span: related.span, label: &related.message }));
        let elsewhere = by_file(&diagnostic.related);

        // The line numbers of all files have the same width.
        let mut last_line = last_line_of(&spots, self.file.index);
        for (related, spots) in &elsewhere {
            last_line = last_line.max(last_line_of(spots, self.related_lines.of(related)));
        }
        let mut origins = Origins::new(self.style, last_line);

        let mut snippets = origins.snippets(self.file, &spots, AnnotationKind::Primary);
        for (related, spots) in &elsewhere {
            let file = ShownFile {
                path: &related.path.to_string_lossy(),
                index: self.related_lines.of(related),
                hidden: related.hidden(),
            };
            snippets.extend(origins.snippets(file, spots, AnnotationKind::Context));
        }
        (origins, snippets)
    }
}

/// Returns the first line of the message, with its code.
fn title(diagnostic: &Diagnostic) -> String {
    let message = escape::line(diagnostic.message.lines().next().unwrap_or_default());
    match diagnostic.code {
        Some(code) => format!("{message} ({code})"),
        None => message,
    }
}

/// Groups places in other files by file, in the order of their first occurrence.
fn by_file(related: &[Related]) -> Vec<(&RelatedFile, Vec<Spot<'_>>)> {
    let mut files: Vec<(&RelatedFile, Vec<Spot<'_>>)> = Vec::new();
    for related in related {
        let Some(file) = related.file.as_ref().map(Arc::as_ref) else { continue };
        let spot = Spot { span: related.span, label: &related.message };
        match files.iter_mut().find(|(known, _)| std::ptr::eq(*known, file)) {
            Some((_, spots)) => spots.push(spot),
            None => files.push((file, vec![spot])),
        }
    }
    files
}
