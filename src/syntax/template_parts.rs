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
use std::ops::Range;

/// Part of a template, with unescaped and stripped literals.
pub(crate) enum Part<'t> {
    Literal(String),
    Interpolation(&'t Expression),
    If { directive: &'t IfDirective, yes: Vec<Part<'t>>, no: Option<Vec<Part<'t>>> },
    For { directive: &'t ForDirective, body: Vec<Part<'t>> },
}

/// Source of the literals of a template.
#[derive(Clone, Copy)]
struct Literals<'s> {
    /// Returns the source of the literal with a span.
    source: &'s dyn Fn(Range<usize>) -> &'s str,
    in_heredoc: bool,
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
pub(crate) fn quoted_parts<'t>(template: &'t Template, text: &str) -> Vec<Part<'t>> {
    let source = &|range| text.get(range).unwrap_or_default();
    parts(template, Literals { source, in_heredoc: false }, Markers::NONE)
}

/// Returns the parts of a template file. `source` returns the source of the literal with a span.
pub(crate) fn file_parts<'t, 's>(
    template: &'t Template,
    source: &'s dyn Fn(Range<usize>) -> &'s str,
) -> Vec<Part<'t>> {
    parts(template, Literals { source, in_heredoc: true }, Markers::NONE)
}

/// Returns the parts of a heredoc that was parsed from `text`.
pub(crate) fn heredoc_parts<'t>(heredoc: &'t HeredocTemplate, text: &str) -> Vec<Part<'t>> {
    let mut parts = file_parts(&heredoc.template, &|range| text.get(range).unwrap_or_default());

    let source = heredoc.span().and_then(|range| text.get(range)).unwrap_or_default();
    if source.starts_with("<<-") {
        let mut found = Indent { line_start: true, least: None };
        found.measure(&parts);
        Indent { line_start: true, ..found }.remove(&mut parts);
    }
    parts
}

/// Returns the parts of a template, which is between tags with the markers `outer`.
fn parts<'t>(template: &'t Template, literals: Literals<'_>, outer: Markers) -> Vec<Part<'t>> {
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
                let texts = if literals.in_heredoc {
                    raw.split_inclusive('\n').map(unescape_heredoc).collect()
                } else {
                    vec![unescape(raw).into_owned()]
                };
                parts.extend(stripped(texts, start, end).into_iter().map(Part::Literal));
            }
            Element::Interpolation(interpolation) => {
                parts.push(Part::Interpolation(&interpolation.expr));
            }
            Element::Directive(directive) => parts.push(directive_part(directive, literals)),
        }
    }
    parts
}

fn directive_part<'t>(directive: &'t Directive, literals: Literals<'_>) -> Part<'t> {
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

/// Removes whitespace from the start of the first text and the end of the last one. In heredocs,
/// each line is a separate text, so a strip marker removes at most one line break.
fn stripped(mut texts: Vec<String>, start: bool, end: bool) -> Vec<String> {
    if start && let Some(first) = texts.first_mut() {
        *first = first.trim_start().to_owned();
    }
    if end && let Some(last) = texts.last_mut() {
        *last = last.trim_end().to_owned();
    }
    texts
}

/// Returns the text of a heredoc literal. Heredocs have no escapes except `$${` and `%%{`.
fn unescape_heredoc(raw: &str) -> String {
    let is_escape = |brace: usize| raw[..brace].ends_with("$$") || raw[..brace].ends_with("%%");
    if memchr::memchr_iter(b'{', raw.as_bytes()).any(is_escape) {
        raw.replace("$${", "${").replace("%%{", "%{")
    } else {
        raw.to_owned()
    }
}

/// Common indentation of the lines of a `<<-` heredoc, in characters. Blank lines are ignored and
/// not changed.
struct Indent {
    line_start: bool,
    least: Option<usize>,
}

impl Indent {
    fn measure(&mut self, parts: &[Part<'_>]) {
        for part in parts {
            match part {
                Part::Literal(text) => {
                    if self.line_start && !is_blank_line(text) {
                        let own = text.chars().take_while(|c| c.is_whitespace()).count();
                        self.least = Some(self.least.map_or(own, |least| least.min(own)));
                    }
                    self.line_start = text.ends_with('\n');
                }
                Part::Interpolation(_) => self.tag(),
                Part::If { yes, no, .. } => {
                    self.tag();
                    self.measure(yes);
                    if let Some(no) = no {
                        self.tag();
                        self.measure(no);
                    }
                    self.tag();
                }
                Part::For { body, .. } => {
                    self.tag();
                    self.measure(body);
                    self.tag();
                }
            }
        }
    }

    /// Handles an interpolation or the tag of a directive. At the start of a line, it means that
    /// the line has no indentation.
    fn tag(&mut self) {
        if self.line_start {
            self.least = Some(0);
        }
        self.line_start = false;
    }

    fn remove(&mut self, parts: &mut [Part<'_>]) {
        let least = self.least.unwrap_or(0);
        for part in parts {
            match part {
                Part::Literal(text) => {
                    let cut = self.line_start && !is_blank_line(text);
                    self.line_start = text.ends_with('\n');
                    if cut {
                        *text = text.chars().skip(least).collect();
                    }
                }
                Part::Interpolation(_) => self.line_start = false,
                Part::If { yes, no, .. } => {
                    self.line_start = false;
                    self.remove(yes);
                    if let Some(no) = no {
                        self.line_start = false;
                        self.remove(no);
                    }
                    self.line_start = false;
                }
                Part::For { body, .. } => {
                    self.line_start = false;
                    self.remove(body);
                    self.line_start = false;
                }
            }
        }
    }
}

fn is_blank_line(text: &str) -> bool {
    text.ends_with('\n') && text.trim().is_empty()
}
