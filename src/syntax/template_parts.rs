//! The parts of a template, with its literals as HCL reads them: unescaped, stripped and unindented.
//!
//! Literals are read from the source text, because the literals in hcl-edit's trees still have the white space that
//! a strip marker (`~`) removes. That in turn decides how far a `<<-` heredoc is unindented.

use super::literal::unescape;
use super::token::{Token, TokenKind};
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;
use hcl_edit::template::{
    Directive, Element, ForDirective, HeredocTemplate, IfDirective, Strip, Template,
};
use smallvec::{SmallVec, smallvec};
use std::borrow::Cow;
use std::ops::Range;

/// Part of a template, with unescaped and stripped literals.
pub(crate) enum TemplatePart<'t> {
    /// Text between tags. One literal of a heredoc can be split into a part for each line.
    Literal(Cow<'t, str>),
    /// `${ expression }`
    Interpolation(&'t Expression),
    /// `%{ if condition }yes%{ else }no%{ endif }`
    If { directive: &'t IfDirective, yes: Vec<TemplatePart<'t>>, no: Option<Vec<TemplatePart<'t>>> },
    /// `%{ for item in list }body%{ endfor }`
    For { directive: &'t ForDirective, body: Vec<TemplatePart<'t>> },
}

/// Source of the literals of a template.
#[derive(Clone, Copy)]
struct LiteralSource<'s, 't> {
    /// Returns the source of the literal with a span.
    source: &'s dyn Fn(Range<usize>) -> &'t str,
    form: TemplateForm,
}

/// How a template is written, which determines its escapes and its indentation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TemplateForm {
    /// A template in quotes.
    Quoted,
    /// A heredoc or a file.
    Heredoc,
    /// A `<<-` heredoc.
    Indented,
}

/// The strip markers (`~`) of the tags that open and close a template or an element.
#[derive(Clone, Copy)]
struct StripMarkers {
    open: Strip,
    close: Strip,
}

impl StripMarkers {
    const NONE: Self = Self { open: Strip::None, close: Strip::None };

    /// Returns the markers of the first and the last tag of an element.
    fn of(element: &Element) -> Self {
        match element {
            Element::Literal(_) => Self::NONE,
            Element::Interpolation(tag) => Self { open: tag.strip, close: tag.strip },
            Element::Directive(directive) => match &**directive {
                Directive::If(tags) => {
                    Self { open: tags.if_expr.strip, close: tags.endif_expr.strip }
                }
                Directive::For(tags) => {
                    Self { open: tags.for_expr.strip, close: tags.endfor_expr.strip }
                }
            },
        }
    }
}

/// Returns the parts of a template in quotes that was parsed from `text`.
pub(crate) fn quoted_parts<'t>(template: &'t Template, text: &'t str) -> Vec<TemplatePart<'t>> {
    let source = &|range| text.get(range).unwrap_or_default();
    read_parts(template, LiteralSource { source, form: TemplateForm::Quoted }, StripMarkers::NONE)
}

/// Returns the parts of a template file. `source` returns the source of the literal with a span.
pub(crate) fn file_parts<'t>(
    template: &'t Template,
    source: &dyn Fn(Range<usize>) -> &'t str,
) -> Vec<TemplatePart<'t>> {
    read_parts(template, LiteralSource { source, form: TemplateForm::Heredoc }, StripMarkers::NONE)
}

/// Returns the parts of a heredoc that was parsed from `text`.
pub(crate) fn heredoc_parts<'t>(
    heredoc: &'t HeredocTemplate,
    text: &'t str,
) -> Vec<TemplatePart<'t>> {
    let source = &|range| text.get(range).unwrap_or_default();
    let is_indented = source(heredoc.span().unwrap_or_default()).starts_with("<<-");
    if !is_indented {
        return file_parts(&heredoc.template, source);
    }

    let literals = LiteralSource { source, form: TemplateForm::Indented };
    let mut parts = read_parts(&heredoc.template, literals, StripMarkers::NONE);
    unindent(&mut parts);
    parts
}

/// Like [`heredoc_parts`], if the `tokens` in `text` are a heredoc without interpolations and directives.
pub(crate) fn plain_heredoc_parts<'t>(
    text: &'t str,
    tokens: &[Token],
) -> Option<Vec<TemplatePart<'t>>> {
    use TokenKind::{CloseHeredoc, HeredocText, OpenHeredoc};

    let [open, content, close] = tokens else { return None };
    if [open.kind, content.kind, close.kind] != [OpenHeredoc, HeredocText, CloseHeredoc] {
        return None;
    }

    let is_indented = open.text(text).starts_with("<<-");
    let form = if is_indented { TemplateForm::Indented } else { TemplateForm::Heredoc };
    let texts = literal_texts(content.text(text), form, StripMarkers::NONE);
    let mut parts: Vec<_> = texts.into_iter().map(TemplatePart::Literal).collect();
    if is_indented {
        unindent(&mut parts);
    }
    Some(parts)
}

/// Returns the parts of a template, which is between tags with the markers `outer`.
fn read_parts<'t>(
    template: &'t Template,
    literals: LiteralSource<'_, 't>,
    outer: StripMarkers,
) -> Vec<TemplatePart<'t>> {
    let elements: Vec<&Element> = template.iter().collect();
    let mut parts = Vec::with_capacity(elements.len());
    for (index, element) in elements.iter().enumerate() {
        match element {
            Element::Literal(literal) => {
                let raw = literal.span().map_or_default(literals.source);
                let markers = markers_around(&elements, index, outer);
                let texts = literal_texts(raw, literals.form, markers);
                parts.extend(texts.into_iter().map(TemplatePart::Literal));
            }
            Element::Interpolation(interpolation) => {
                parts.push(TemplatePart::Interpolation(&interpolation.expr));
            }
            Element::Directive(directive) => parts.push(match &**directive {
                Directive::If(directive) => read_if(directive, literals),
                Directive::For(directive) => read_for(directive, literals),
            }),
        }
    }
    parts
}

fn read_if<'t>(directive: &'t IfDirective, literals: LiteralSource<'_, 't>) -> TemplatePart<'t> {
    let IfDirective { if_expr, else_expr, endif_expr, .. } = directive;
    let read_branch =
        |template, open, close| read_parts(template, literals, StripMarkers { open, close });

    match else_expr {
        Some(else_expr) => TemplatePart::If {
            directive,
            yes: read_branch(&if_expr.template, if_expr.strip, else_expr.strip),
            no: Some(read_branch(&else_expr.template, else_expr.strip, endif_expr.strip)),
        },
        None => TemplatePart::If {
            directive,
            yes: read_branch(&if_expr.template, if_expr.strip, endif_expr.strip),
            no: None,
        },
    }
}

fn read_for<'t>(directive: &'t ForDirective, literals: LiteralSource<'_, 't>) -> TemplatePart<'t> {
    let markers =
        StripMarkers { open: directive.for_expr.strip, close: directive.endfor_expr.strip };
    TemplatePart::For {
        directive,
        body: read_parts(&directive.for_expr.template, literals, markers),
    }
}

/// Returns the markers of the tags right before and right after the element with this `index`. At the
/// ends of the template, these are its `outer` markers.
fn markers_around(elements: &[&Element], index: usize, outer: StripMarkers) -> StripMarkers {
    let mut markers = outer;
    if let Some(previous) = elements[..index].last() {
        markers.open = StripMarkers::of(previous).close;
    }
    if let Some(next) = elements.get(index + 1) {
        markers.close = StripMarkers::of(next).open;
    }
    markers
}

/// The texts of one literal.
type LiteralTexts<'t> = SmallVec<[Cow<'t, str>; 1]>;

/// Returns the unescaped and stripped texts of a literal, which is between tags with these `markers`.
///
/// In a heredoc, each line is a text of its own, so that a strip marker removes at most one line break.
/// Lines are only split if a marker or their indentation requires it.
fn literal_texts(raw: &str, form: TemplateForm, markers: StripMarkers) -> LiteralTexts<'_> {
    // `${a ~} text ${~ b}`
    let strips_start = markers.open.strip_end();
    let strips_end = markers.close.strip_start();

    let mut texts: LiteralTexts = match form {
        TemplateForm::Quoted => smallvec![unescape(raw)],
        TemplateForm::Heredoc if !strips_start && !strips_end => smallvec![unescape_heredoc(raw)],
        TemplateForm::Heredoc | TemplateForm::Indented => {
            raw.split_inclusive('\n').map(unescape_heredoc).collect()
        }
    };

    if strips_start && let Some(first) = texts.first_mut() {
        narrow(first, str::trim_start);
    }
    if strips_end && let Some(last) = texts.last_mut() {
        narrow(last, str::trim_end);
    }
    texts
}

/// Replaces a text with a part of it, without copying the text if it is borrowed.
fn narrow(text: &mut Cow<'_, str>, part: impl Fn(&str) -> &str) {
    match text {
        Cow::Borrowed(borrowed) => *borrowed = part(borrowed),
        Cow::Owned(owned) => *owned = part(owned).to_owned(),
    }
}

/// Returns the text of a heredoc literal. Heredocs have no escapes except `$${` and `%%{`.
pub(super) fn unescape_heredoc(raw: &str) -> Cow<'_, str> {
    let is_escape =
        |offset: usize| raw[offset..].starts_with("$${") || raw[offset..].starts_with("%%{");
    if memchr::memchr2_iter(b'$', b'%', raw.as_bytes()).any(is_escape) {
        raw.replace("$${", "${").replace("%%{", "%{").into()
    } else {
        raw.into()
    }
}

/// Removes the common indentation, in characters, from the lines of a `<<-` heredoc. Blank lines are
/// ignored and not changed.
fn unindent(parts: &mut [TemplatePart<'_>]) {
    let mut lines = LineStarts { literals: Vec::new(), has_tag: false, is_at_line_start: true };
    lines.add(parts);
    // A line that starts with a tag has no indentation.
    if lines.has_tag {
        return;
    }

    let indentation = |text: &str| text.chars().take_while(|c| c.is_whitespace()).count();
    let common_indentation = lines.literals.iter().map(|text| indentation(text)).min().unwrap_or(0);
    for text in lines.literals {
        narrow(text, |line| without_first_chars(line, common_indentation));
    }
}

/// The parts that start the lines of a heredoc, except for blank lines.
struct LineStarts<'p, 't> {
    literals: Vec<&'p mut Cow<'t, str>>,
    /// Whether a line starts with an interpolation or the tag of a directive.
    has_tag: bool,
    /// Whether the next part starts a line.
    is_at_line_start: bool,
}

impl<'p, 't> LineStarts<'p, 't> {
    fn add(&mut self, parts: &'p mut [TemplatePart<'t>]) {
        for part in parts {
            match part {
                TemplatePart::Literal(text) => {
                    let starts_line = self.is_at_line_start;
                    self.is_at_line_start = text.ends_with('\n');
                    if starts_line && !is_blank_line(text) {
                        self.literals.push(text);
                    }
                }
                TemplatePart::Interpolation(_) => self.add_tag(),
                TemplatePart::If { yes, no, .. } => {
                    self.add_tag();
                    self.add(yes);
                    if let Some(no) = no {
                        self.add_tag();
                        self.add(no);
                    }
                    self.add_tag();
                }
                TemplatePart::For { body, .. } => {
                    self.add_tag();
                    self.add(body);
                    self.add_tag();
                }
            }
        }
    }

    fn add_tag(&mut self) {
        self.has_tag |= self.is_at_line_start;
        self.is_at_line_start = false;
    }
}

fn without_first_chars(text: &str, count: usize) -> &str {
    match text.char_indices().nth(count) {
        Some((start, _)) => &text[start..],
        None => "",
    }
}

fn is_blank_line(text: &str) -> bool {
    text.ends_with('\n') && text.trim().is_empty()
}
