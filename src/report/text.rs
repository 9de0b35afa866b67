//! Diagnostics in the format of rustc: the message, the source with a label, the help, and after the
//! first diagnostic of a lint, how to read more about it.

use super::related::RelatedLines;
use super::snippet::{
    HELP_PREFIX, LabeledSnippet, ShownFile, SnippetLabel, SnippetRenderer, last_line_of,
    snippet_level,
};
use super::{
    NotedLints, ReportedFile, Style, code_for_people, escape, suggestion, unformatted, with_code,
};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::{Diagnostic, Level, Related, RelatedFile};
use crate::source::text::LineIndex;
use crate::text::PathText;
use annotate_snippets::{AnnotationKind, Group, Level as SnippetLevel, Message};

/// Appends the diagnostics of `report`, each followed by an empty line.
pub(super) fn render(
    report: &ReportedFile<'_>,
    style: Style,
    noted_lints: &mut NotedLints,
    out: &mut String,
) {
    let index = LineIndex::new(report.text);
    let mut renderer = FileRenderer {
        file: ShownFile { path: report.path, index: &index, hidden: &report.hidden },
        related_lines: RelatedLines::new(report),
        style,
        noted_lints,
    };

    for (level, diagnostic) in report.diagnostics() {
        renderer.render(*level, diagnostic, out);
        out.push('\n');
    }
}

/// The renderer for the diagnostics of one file.
struct FileRenderer<'a> {
    file: ShownFile<'a>,
    related_lines: RelatedLines<'a>,
    style: Style,
    noted_lints: &'a mut NotedLints,
}

impl FileRenderer<'_> {
    fn render(&mut self, level: Level, diagnostic: &Diagnostic, out: &mut String) {
        let (renderer, snippets) = self.snippets(diagnostic);

        let title = snippet_level(level)
            .primary_title(title(diagnostic, self.file.path))
            .id(diagnostic.lint);
        let mut group = Group::with_title(title).elements(snippets);
        for line in diagnostic.message.lines().skip(1) {
            group = group.element(SnippetLevel::NOTE.no_name().message(escape::line(line)));
        }

        // If there is a preview, the help becomes its title.
        let preview = diagnostic.format_preview().filter(|preview| preview.has_lines());
        if let Some(text) = &diagnostic.help
            && preview.is_none()
        {
            group = group.element(help_line(text, &renderer));
        }

        let mut patch_group = None;
        if let Some(fix) = &diagnostic.fix {
            match self.show_fix(fix, &renderer) {
                ShownFix::Title(help) => group = group.element(help),
                ShownFix::Patch(patch) => patch_group = Some(patch),
            }
        }

        let is_new_fix_note = self.noted_lints.insert_fix_note(diagnostic);
        let fix_note = diagnostic.fix_note().filter(|_| is_new_fix_note);
        for note in diagnostic.note().into_iter().chain(fix_note) {
            let note = escape::wrapped(&note, renderer.prose_width());
            group = group.element(SnippetLevel::NOTE.message(note));
        }

        let is_first_of_lint = self.noted_lints.insert(diagnostic.lint);
        if is_first_of_lint {
            let note = format!("run `rf explain {}` for details", diagnostic.lint);
            group = group.element(SnippetLevel::NOTE.message(note));
        }

        match patch_group {
            Some(patch_group) => renderer.render(&[group, patch_group], out),
            None => renderer.render(&[group], out),
        }

        if let Some(preview) = preview
            && let Some(text) = &diagnostic.help
        {
            renderer.render(&[Group::with_title(SnippetLevel::HELP.secondary_title(text))], out);
            unformatted::render_preview(preview, self.style, out);
        }
    }

    fn show_fix(&self, fix: &Fix, renderer: &SnippetRenderer) -> ShownFix {
        let title = suggestion::title(fix);
        let Some(patch) = suggestion::patch(fix, self.file, renderer.source_width()) else {
            return ShownFix::Title(help_line(&title, renderer));
        };

        let title = escape::wrapped(&title, self.style.width.saturating_sub(HELP_PREFIX.len()));
        ShownFix::Patch(SnippetLevel::HELP.secondary_title(title).element(patch))
    }

    /// Returns the source at a diagnostic and at its related places, with the renderer that knows their origins.
    fn snippets(&self, diagnostic: &Diagnostic) -> (SnippetRenderer, Vec<LabeledSnippet>) {
        if let Some(preview) = diagnostic.format_preview() {
            let (text, span) = unformatted::excerpt_source(preview);
            let file = ShownFile { index: &LineIndex::new(&text), hidden: &[], ..self.file };
            let labels = [SnippetLabel { span, text: &diagnostic.label }];

            let mut renderer = SnippetRenderer::new(self.style, preview.first_line as u32);
            let snippets = renderer.snippets(file, &labels, AnnotationKind::Primary);
            return (renderer, snippets);
        }

        let mut labels = vec![SnippetLabel { span: diagnostic.span, text: &diagnostic.label }];
        let in_same_file = diagnostic.related.iter().filter(|related| related.file.is_none());
        labels.extend(in_same_file.map(label_of));
        let other_files = labels_in_other_files(&diagnostic.related);

        // The line numbers of all files have the same width.
        let mut last_line = last_line_of(&labels, self.file.index);
        for RelatedLabels { file, labels } in &other_files {
            last_line = last_line.max(last_line_of(labels, self.related_lines.index_of(file)));
        }
        let mut renderer = SnippetRenderer::new(self.style, last_line);

        let mut snippets = renderer.snippets(self.file, &labels, AnnotationKind::Primary);
        for RelatedLabels { file, labels } in &other_files {
            let file = ShownFile {
                path: &file.path.to_slash_lossy(),
                index: self.related_lines.index_of(file),
                hidden: file.hidden(),
            };
            snippets.extend(renderer.snippets(file, labels, AnnotationKind::Context));
        }
        (renderer, snippets)
    }
}

/// The form in which a fix is shown.
enum ShownFix {
    /// Only its title, as a help below the source.
    Title(Message<'static>),
    /// Its title and the changed lines, in a group of their own below the notes.
    Patch(Group<'static>),
}

/// Returns a help that is wrapped to fit below the snippets of `renderer`.
fn help_line(text: &str, renderer: &SnippetRenderer) -> Message<'static> {
    SnippetLevel::HELP.message(escape::wrapped(text, renderer.prose_width()))
}

/// Returns the first line of the message, with its code if that means something in the file at `path`.
fn title(diagnostic: &Diagnostic, path: &str) -> String {
    let message = escape::line(diagnostic.message.lines().next().unwrap_or_default());
    with_code(message, code_for_people(diagnostic, path))
}

/// The related places of a diagnostic in one other file.
struct RelatedLabels<'a> {
    file: &'a RelatedFile,
    labels: Vec<SnippetLabel<'a>>,
}

/// Groups the `places` in other files by file, in the order of their first occurrence.
fn labels_in_other_files(places: &[Related]) -> Vec<RelatedLabels<'_>> {
    let mut groups: Vec<RelatedLabels<'_>> = Vec::new();
    for related in places {
        let Some(file) = related.file.as_deref() else { continue };
        match groups.iter_mut().find(|group| std::ptr::eq(group.file, file)) {
            Some(group) => group.labels.push(label_of(related)),
            None => groups.push(RelatedLabels { file, labels: vec![label_of(related)] }),
        }
    }
    groups
}

fn label_of(related: &Related) -> SnippetLabel<'_> {
    SnippetLabel { span: related.span, text: &related.message }
}
