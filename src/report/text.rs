//! Diagnostics in the format of rustc: the message, the source with a label, the help, and after the
//! first diagnostic of a lint, how to read more about it.

use super::related::RelatedLines;
use super::snippet::{Origins, Spot};
use super::{FileReport, NotedLints, Style, escape, suggestion};
use crate::diagnostic::{Diagnostic, Related, RelatedFile};
use crate::lint::Level;
use crate::source::text::LineIndex;
use annotate_snippets::{Group, Level as Severity};
use std::sync::Arc;

/// Appends the diagnostics of `report`, each followed by an empty line.
pub(super) fn render(
    report: &FileReport<'_>,
    style: Style,
    seen: &mut NotedLints,
    out: &mut String,
) {
    let index = LineIndex::new(report.text);
    let lines = RelatedLines::new(report);
    for (level, diagnostic) in report.diagnostics() {
        let note = seen
            .first(diagnostic.lint)
            .then(|| format!("run `rf explain {}` for details", diagnostic.lint));
        render_one(report, (&index, &lines), *level, diagnostic, note, style, out);
        out.push('\n');
    }
}

fn render_one(
    report: &FileReport<'_>,
    (index, lines): (&LineIndex, &RelatedLines<'_>),
    level: Level,
    diagnostic: &Diagnostic,
    note: Option<String>,
    style: Style,
    out: &mut String,
) {
    let mut spots = vec![Spot { span: diagnostic.span, label: &diagnostic.label }];
    let here = diagnostic.related.iter().filter(|related| related.file.is_none());
    spots.extend(here.map(|related| Spot { span: related.span, label: &related.message }));
    let elsewhere = by_file(&diagnostic.related);
    let others: Vec<&LineIndex> = elsewhere.iter().map(|(file, _)| lines.of(file)).collect();

    let ends = spots.iter().map(|spot| index.position(spot.span.end).line);
    let other_ends = elsewhere.iter().zip(&others).flat_map(|((_, spots), index)| {
        spots.iter().map(|spot| index.position(spot.span.end).line)
    });
    let last_line = ends.chain(other_ends).max().unwrap_or(1);
    let mut origins = Origins::new(style, last_line);

    let severity = if level == Level::Deny { Severity::ERROR } else { Severity::WARNING };
    let mut snippets =
        origins.snippets(report.path, (report.text, &report.hidden), index, &spots, true);
    for ((file, spots), index) in elsewhere.iter().zip(&others) {
        let path = file.path.to_string_lossy();
        snippets.extend(origins.snippets(&path, (&file.text, file.hidden()), index, spots, false));
    }

    let mut group =
        Group::with_title(severity.primary_title(title(diagnostic)).id(diagnostic.lint))
            .elements(snippets);
    for line in diagnostic.message.lines().skip(1) {
        group = group.element(Severity::NOTE.no_name().message(escape::line(line)));
    }
    if let Some(help) = &diagnostic.help {
        let words = escape::wrapped(help, origins.prose_width());
        group = group.element(Severity::HELP.message(words));
    }

    let mut fixed = None;
    if let Some(fix) = &diagnostic.fix {
        let words = suggestion::title(fix);
        if let Some(patch) =
            suggestion::patch(fix, (report.text, &report.hidden), index, origins.source_width())
        {
            let words = escape::wrapped(&words, style.width.saturating_sub("help: ".len()));
            fixed = Some(Severity::HELP.secondary_title(words).element(patch));
        } else {
            let words = escape::wrapped(&words, origins.prose_width());
            group = group.element(Severity::HELP.message(words));
        }
    }

    if let Some(note) = note {
        group = group.element(Severity::NOTE.message(note));
    }
    let groups: Vec<Group<'_>> = std::iter::once(group).chain(fixed).collect();
    origins.render(&groups, out);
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
