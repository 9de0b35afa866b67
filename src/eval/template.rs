//! Evaluation of templates: literals with strip markers and heredoc indentation, interpolations,
//! and `if` and `for` directives.

use super::convert::string;
use super::evaluate::{Evaluated, Evaluator, span_of, text_of};
use super::value::{Type, Value};
use crate::span::Span;
use crate::syntax::template_parts::{Part, heredoc_parts, quoted_parts};
use hcl_edit::template::{HeredocTemplate, StringTemplate};

impl Evaluator<'_> {
    pub(super) fn quoted(&mut self, template: &StringTemplate, span: Option<Span>) -> Evaluated {
        self.template(&quoted_parts(template, self.text), span)
    }

    pub(super) fn heredoc(&mut self, heredoc: &HeredocTemplate) -> Evaluated {
        self.template(&heredoc_parts(heredoc, self.text), span_of(heredoc))
    }

    /// Evaluates a template. If it consists of a single interpolation, the result is the value
    /// inside, otherwise a string.
    fn template(&mut self, parts: &[Part<'_>], span: Option<Span>) -> Evaluated {
        match parts {
            [Part::Interpolation(expr)] => self.expression(expr),
            _ => self.join(parts, span),
        }
    }

    fn join(&mut self, parts: &[Part<'_>], span: Option<Span>) -> Evaluated {
        let mut joined = String::new();
        let mut first = None;
        for part in parts {
            match self.part(part, span) {
                Ok(text) => joined.push_str(&text_of(&text)),
                Err(broken) => first = first.or(Some(broken)),
            }
        }
        self.pay(joined.len(), span)?;
        match first {
            Some(broken) => Err(broken.typed(Type::String)),
            None => Ok(string(&joined)),
        }
    }

    fn part(&mut self, part: &Part<'_>, span: Option<Span>) -> Evaluated {
        match part {
            Part::Literal(text) => {
                self.pay(1 + text.len(), span)?;
                Ok(Value::String(text.to_string()))
            }
            Part::Interpolation(expr) => {
                let text = self.converted(expr, Value::to_string_value)?;
                self.pay(text.weight(), span_of(*expr))?;
                Ok(text)
            }
            Part::If { directive, yes, no } => {
                let condition = self.condition(&directive.if_expr.cond_expr);
                let yes = self.join(yes, span);
                let no = match no {
                    Some(no) => self.join(no, span),
                    None => Ok(Value::String(String::new())),
                };
                self.choose(condition, yes, no, span)
            }
            Part::For { directive, body } => {
                let intro = &directive.for_expr;
                let (items, broken) = self.collection(&intro.collection_expr)?;
                let key = intro.key_var.as_ref().map(|name| name.as_str());
                let mut joined = String::new();
                let mut first = broken;
                for item in items {
                    let names = (key, intro.value_var.as_str());
                    match self.with_item(names, item, |this| this.join(body, span)) {
                        Ok(text) => joined.push_str(&text_of(&text)),
                        Err(broken) => first = first.or(Some(broken)),
                    }
                    self.pay(1, span)?;
                }
                first.map_or(Ok(Value::String(joined)), Err)
            }
        }
    }
}
