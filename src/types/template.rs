//! Inference of templates. Nothing is known of their text if they have directives, strip markers
//! or unusual indentation.

use super::infer::{Inference, Reach};
use super::loops::LoopVariables;
use super::marks::Marks;
use super::operators::derived;
use super::partial::Concatenation;
use super::scope::Certainty;
use super::value::Type;
use hcl_edit::template::{Directive, Element, HeredocTemplate, Strip, Template};

/// Returns whether the tree of the heredoc with this `source` has the same text as HCL reads.
fn is_text_reliable(source: &str) -> bool {
    if source.contains('\r') {
        return false;
    }
    if !source.starts_with("<<-") {
        return true;
    }

    // The first and the last line are the delimiters.
    let mut lines = source.lines();
    lines.next_back();
    lines.skip(1).all(is_plainly_indented)
}

/// Returns whether a line of a `<<-` heredoc is empty, or has spaces and then literal text. hcl-edit
/// only removes the indentation as HCL does if all lines are like this.
fn is_plainly_indented(line: &str) -> bool {
    let starts_text = |c: char| !c.is_whitespace() && c != '$';
    line.is_empty()
        || (line.starts_with(' ') && line.trim_start_matches(' ').starts_with(starts_text))
}

impl<'a> Inference<'a> {
    /// Infers a quoted template. A single interpolation, as in `"${var.zones}"`, keeps its type.
    pub(super) fn quoted_template(&mut self, template: &'a Template) -> Type {
        match template.as_single_element() {
            Some(Element::Interpolation(part)) => self.expression(&part.expr),
            _ => self.template(template, Concatenation::new()),
        }
    }

    pub(super) fn heredoc(&mut self, heredoc: &'a HeredocTemplate) -> Type {
        let source = hcl_edit::Span::span(heredoc).and_then(|range| self.text.get(range));
        let text = match source {
            Some(source) if is_text_reliable(source) => Concatenation::new(),
            _ => Concatenation::unknown(),
        };
        self.template(&heredoc.template, text)
    }

    /// Checks the elements of a template, appends them to `text`, and returns the string.
    fn template(&mut self, template: &'a Template, mut text: Concatenation) -> Type {
        let mut marks = Marks::NONE;
        for element in template {
            match element {
                Element::Literal(literal) => text.push_str(literal.as_str()),
                Element::Interpolation(part) => {
                    let subject = &"an interpolation";
                    let value =
                        self.converted(&part.expr, &Type::STRING, subject, Certainty::Evaluated);
                    marks = marks | value.marks();

                    text.push(&value);
                    if part.strip != Strip::None {
                        text.make_unknown();
                    }
                }
                Element::Directive(directive) => {
                    marks = marks | self.directive(directive);
                    text.make_unknown();
                }
            }
        }

        derived(text.finish(), marks)
    }

    /// Checks a directive, and returns the marks of its text.
    fn directive(&mut self, directive: &'a Directive) -> Marks {
        match directive {
            Directive::If(directive) => {
                let condition = self.condition(&directive.if_expr.cond_expr);
                let mut check_branch = |body: &'a Template, when: bool| {
                    self.within(Reach::under(&condition, when), |this| this.directive_body(body))
                };

                let mut marks = condition.marks() | check_branch(&directive.if_expr.template, true);
                if let Some(branch) = &directive.else_expr {
                    marks = marks | check_branch(&branch.template, false);
                }
                marks
            }
            Directive::For(directive) => {
                let intro = &directive.for_expr;
                let variables = LoopVariables {
                    key: intro.key_var.as_ref().map(|name| name.as_str()),
                    value: intro.value_var.as_str(),
                };

                self.iterate(variables, &intro.collection_expr, |this| {
                    this.directive_body(&intro.template)
                });
                Marks::NONE
            }
        }
    }

    /// Checks the template inside of a directive, and returns the marks of its text.
    fn directive_body(&mut self, body: &'a Template) -> Marks {
        self.template(body, Concatenation::unknown()).marks()
    }
}
