//! The parts of a template, with its literals as HCL reads them: unescaped, stripped and unindented.
//!
//! Literals are read from the source text, because hcl-edit keeps the escapes in literals inside
//! directives, and does not remove the indentation of `<<-` heredocs as HCL does.

use super::literal::unescape;
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;
use hcl_edit::template::{
    Directive, Element, ForDirective, HeredocTemplate, IfDirective, Strip, Template,
};
use smallvec::{SmallVec, smallvec};
use std::borrow::Cow;
use std::mem;
use std::ops::Range;

/// Part of a template, with unescaped and stripped literals.
pub(crate) enum Part<'t> {
    Literal(Cow<'t, str>),
    Interpolation(&'t Expression),
    If { directive: &'t IfDirective, yes: Vec<Part<'t>>, no: Option<Vec<Part<'t>>> },
    For { directive: &'t ForDirective, body: Vec<Part<'t>> },
}

/// Source of the literals of a template.
#[derive(Clone, Copy)]
struct Literals<'s, 't> {
    /// Returns the source of the literal with a span.
    source: &'s dyn Fn(Range<usize>) -> &'t str,
    form: Form,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Quoted,
    /// A heredoc or a file.
    Heredoc,
    /// A `<<-` heredoc.
    Indented,
}

/// The strip markers (`~`) of the tags that open and close a template or an element.
#[derive(Clone, Copy)]
struct Markers {
    open: Strip,
    close: Strip,
}

impl Markers {
    const NONE: Self = Self { open: Strip::None, close: Strip::None };
}

/// Returns the parts of a template in quotes that was parsed from `text`.
pub(crate) fn quoted_parts<'t>(template: &'t Template, text: &'t str) -> Vec<Part<'t>> {
    let source = &|range| text.get(range).unwrap_or_default();
    parts(template, Literals { source, form: Form::Quoted }, Markers::NONE)
}

/// Returns the parts of a template file. `source` returns the source of the literal with a span.
pub(crate) fn file_parts<'t>(
    template: &'t Template,
    source: &dyn Fn(Range<usize>) -> &'t str,
) -> Vec<Part<'t>> {
    parts(template, Literals { source, form: Form::Heredoc }, Markers::NONE)
}

/// Returns the parts of a heredoc that was parsed from `text`.
pub(crate) fn heredoc_parts<'t>(heredoc: &'t HeredocTemplate, text: &'t str) -> Vec<Part<'t>> {
    let source = &|range| text.get(range).unwrap_or_default();
    if !source(heredoc.span().unwrap_or_default()).starts_with("<<-") {
        return file_parts(&heredoc.template, source);
    }

    let mut parts =
        parts(&heredoc.template, Literals { source, form: Form::Indented }, Markers::NONE);
    unindent(&mut parts);
    parts
}

/// Returns the parts of a template, which is between tags with the markers `outer`.
fn parts<'t>(template: &'t Template, literals: Literals<'_, 't>, outer: Markers) -> Vec<Part<'t>> {
    let elements: Vec<&Element> = template.iter().collect();
    let mut parts = Vec::with_capacity(elements.len());
    for (at, element) in elements.iter().enumerate() {
        match element {
            Element::Literal(literal) => {
                let before = at.checked_sub(1).and_then(|at| elements.get(at));
                let after = elements.get(at + 1);
                let start = before.map_or(outer.open, |element| markers(element).close).strip_end();
                let end = after.map_or(outer.close, |element| markers(element).open).strip_start();

                let raw = literal.span().map(literals.source).unwrap_or_default();
                let texts = stripped(unescaped(raw, literals.form, start || end), start, end);
                parts.extend(texts.into_iter().map(Part::Literal));
            }
            Element::Interpolation(interpolation) => {
                parts.push(Part::Interpolation(&interpolation.expr));
            }
            Element::Directive(directive) => parts.push(directive_part(directive, literals)),
        }
    }
    parts
}

fn directive_part<'t>(directive: &'t Directive, literals: Literals<'_, 't>) -> Part<'t> {
    match directive {
        Directive::If(directive) => {
            let open = &directive.if_expr;
            let end = &directive.endif_expr;
            let middle = directive.else_expr.as_ref();
            let next = middle.map_or(end.strip, |middle| middle.strip);
            let inner = Markers { open: open.strip, close: next };
            Part::If {
                directive,
                yes: parts(&open.template, literals, inner),
                no: middle.map(|middle| {
                    let inner = Markers { open: middle.strip, close: end.strip };
                    parts(&middle.template, literals, inner)
                }),
            }
        }
        Directive::For(directive) => {
            let open = &directive.for_expr;
            let end = &directive.endfor_expr;
            let inner = Markers { open: open.strip, close: end.strip };
            Part::For { directive, body: parts(&open.template, literals, inner) }
        }
    }
}

fn markers(element: &Element) -> Markers {
    match element {
        Element::Literal(_) => Markers::NONE,
        Element::Interpolation(part) => Markers { open: part.strip, close: part.strip },
        Element::Directive(directive) => match &**directive {
            Directive::If(part) => {
                Markers { open: part.if_expr.strip, close: part.endif_expr.strip }
            }
            Directive::For(part) => {
                Markers { open: part.for_expr.strip, close: part.endfor_expr.strip }
            }
        },
    }
}

/// The texts of one literal.
type Texts<'t> = SmallVec<[Cow<'t, str>; 1]>;

/// Returns the texts of a literal. In a heredoc, each line is a text of its own, so that a strip marker removes
/// at most one line break. Lines are only split if that or their indentation matters.
fn unescaped(raw: &str, form: Form, is_stripped: bool) -> Texts<'_> {
    match form {
        Form::Quoted => smallvec![unescape(raw)],
        Form::Heredoc if !is_stripped => smallvec![unescape_heredoc(raw)],
        Form::Heredoc | Form::Indented => raw.split_inclusive('\n').map(unescape_heredoc).collect(),
    }
}

/// Removes whitespace from the start of the first text and the end of the last one.
fn stripped(mut texts: Texts<'_>, start: bool, end: bool) -> Texts<'_> {
    if start && let Some(first) = texts.first_mut() {
        narrow(first, str::trim_start);
    }
    if end && let Some(last) = texts.last_mut() {
        narrow(last, str::trim_end);
    }
    texts
}

/// Replaces a text with a part of it, without copying a borrowed one.
fn narrow(text: &mut Cow<'_, str>, part: impl Fn(&str) -> &str) {
    match text {
        Cow::Borrowed(borrowed) => *borrowed = part(borrowed),
        Cow::Owned(owned) => *owned = part(owned).to_owned(),
    }
}

/// Returns the text of a heredoc literal. Heredocs have no escapes except `$${` and `%%{`.
fn unescape_heredoc(raw: &str) -> Cow<'_, str> {
    let is_escape = |at: usize| raw[at..].starts_with("$${") || raw[at..].starts_with("%%{");
    if memchr::memchr2_iter(b'$', b'%', raw.as_bytes()).any(is_escape) {
        raw.replace("$${", "${").replace("%%{", "%{").into()
    } else {
        raw.into()
    }
}

/// Removes the common indentation, in characters, from the lines of a `<<-` heredoc. Blank lines are
/// ignored and not changed.
fn unindent(parts: &mut [Part<'_>]) {
    let mut lines = LineStarts { literals: Vec::new(), has_tag: false, is_next: true };
    lines.add(parts);
    // A line that starts with a tag has no indentation.
    if lines.has_tag {
        return;
    }

    let indentation = |text: &str| text.chars().take_while(|c| c.is_whitespace()).count();
    let least = lines.literals.iter().map(|text| indentation(text)).min().unwrap_or(0);
    for text in lines.literals {
        narrow(text, |line| without_first_chars(line, least));
    }
}

/// The parts that start the lines of a heredoc, except for blank lines.
struct LineStarts<'p, 't> {
    literals: Vec<&'p mut Cow<'t, str>>,
    /// Whether one of them is an interpolation or the tag of a directive.
    has_tag: bool,
    /// Whether the next part starts a line.
    is_next: bool,
}

impl<'p, 't> LineStarts<'p, 't> {
    fn add(&mut self, parts: &'p mut [Part<'t>]) {
        for part in parts {
            match part {
                Part::Literal(text) => {
                    let starts_line = mem::replace(&mut self.is_next, text.ends_with('\n'));
                    if starts_line && !is_blank_line(text) {
                        self.literals.push(text);
                    }
                }
                Part::Interpolation(_) => self.add_tag(),
                Part::If { yes, no, .. } => {
                    self.add_tag();
                    self.add(yes);
                    if let Some(no) = no {
                        self.add_tag();
                        self.add(no);
                    }
                    self.add_tag();
                }
                Part::For { body, .. } => {
                    self.add_tag();
                    self.add(body);
                    self.add_tag();
                }
            }
        }
    }

    fn add_tag(&mut self) {
        self.has_tag |= mem::take(&mut self.is_next);
    }
}

fn without_first_chars(text: &str, count: usize) -> &str {
    text.char_indices().nth(count).map_or("", |(start, _)| &text[start..])
}

fn is_blank_line(text: &str) -> bool {
    text.ends_with('\n') && text.trim().is_empty()
}
