//! Quoted templates and heredocs: text, interpolations, directives, escapes.

use super::{Checker, Events, Frame, LineBreaks, State, Step, messages};
use crate::span::Span;
use crate::syntax::byte_scan::has_escape_or_line_break;
use crate::syntax::token::{Token, TokenKind as T};

impl<E: Events> Checker<'_, E> {
    /// Checks a part of a template, or its end.
    pub(super) fn template_text(&mut self) -> Step {
        let Some(open) = self.stack.last().copied() else { return Ok(State::Item) };
        match self.peek_raw() {
            Some(T::QuotedText) => {
                self.quoted_text();
                Ok(State::Text)
            }
            Some(T::HeredocText) => {
                self.stray_carriage_returns(self.here());
                self.at += 1;
                Ok(State::Text)
            }
            Some(T::OpenInterpolation) => {
                self.push(Frame::Interpolation, self.at, LineBreaks::Ignored);
                self.at += 1;
                Ok(State::Operand)
            }
            Some(T::OpenDirective) => self.directive(),
            Some(close @ (T::CloseQuote | T::CloseHeredoc)) => {
                if open.frame == Frame::UnknownDirective {
                    self.pop();
                    return Ok(State::Text);
                }
                if matches!(open.frame, Frame::If | Frame::Else | Frame::For) {
                    let diagnostic = self.unclosed_directive(open);
                    self.errors.push(*diagnostic);
                    self.pop();
                    return Ok(State::Text);
                }

                if close == T::CloseHeredoc {
                    self.stray_carriage_returns(self.here());
                }
                self.at += 1;
                self.pop();
                Ok(State::After)
            }
            _ => {
                self.close_unclosed_template(open.token);
                Ok(State::After)
            }
        }
    }

    /// Reports the innermost template as unclosed, and closes it. `token` starts the innermost frame.
    fn close_unclosed_template(&mut self, token: usize) {
        let template =
            self.stack.iter().rposition(|o| matches!(o.frame, Frame::Quoted | Frame::Heredoc));
        let diagnostic = match template.map(|n| self.stack[n]) {
            Some(open) if open.frame == Frame::Heredoc => self.unclosed_heredoc(open.token),
            Some(open) => self.unclosed_string(open.token),
            None => self.unclosed_string(token),
        };
        self.errors.push(*diagnostic);

        while self.stack.len() > template.unwrap_or(0) {
            self.pop();
        }
    }

    /// Consumes the text and the end of a quoted template without sequences. This is a fast path
    /// for most strings.
    pub(super) fn plain_string(&mut self) -> bool {
        let plain = matches!(
            self.tokens.get(self.at..self.at + 2),
            Some([Token { kind: T::QuotedText, .. }, Token { kind: T::CloseQuote, .. }])
        );
        if plain {
            self.quoted_text();
            self.at += 1;
        }
        plain
    }

    /// Checks the text of a quoted template for line breaks and invalid escapes.
    pub(super) fn quoted_text(&mut self) {
        let span = self.here();
        self.at += 1;
        if has_escape_or_line_break(self.text.as_bytes(), span.range()) {
            self.line_break_in_text(span);
            self.escapes(span);
        }
    }

    #[cold]
    fn line_break_in_text(&mut self, span: Span) {
        let text = &self.text[span.range()];
        if let Some(n) = text.find(['\n', '\r']) {
            let at = span.start as usize + n;
            self.errors.push(messages::line_break_in_string(Span::new(at, at + 1), &text[n..]));
        }
    }

    #[cold]
    fn escapes(&mut self, span: Span) {
        let text = &self.text[span.range()];
        let mut rest = 0;
        while let Some(n) = text[rest..].find('\\') {
            let start = rest + n;
            let escape = &text[start..];
            let (length, is_valid) = escape_at(escape);
            if !is_valid {
                let at = span.start as usize + start;
                let span = Span::new(at, at + length);
                self.errors.push(messages::bad_escape(span, &escape[..length]));
            }
            rest = start + length;
        }
    }

    /// Reports a carriage return without a line feed, which is not allowed in a heredoc.
    fn stray_carriage_returns(&mut self, span: Span) {
        let text = &self.text[span.range()];
        let stray = memchr::memchr_iter(b'\r', text.as_bytes())
            .map(|n| span.start as usize + n)
            .find(|&at| self.text.as_bytes().get(at + 1) != Some(&b'\n'));
        if let Some(at) = stray {
            self.errors.push(messages::carriage_return(Span::new(at, at + 1)));
        }
    }

    /// Checks a directive from its `%{` to its expression, or to its end if it has none.
    fn directive(&mut self) -> Step {
        let open = self.at;
        self.at += 1;
        let outer = std::mem::replace(&mut self.line_breaks, LineBreaks::Ignored);
        let word = self.peek_word().map(str::to_owned);
        let inside = self.stack.last().map(|o| o.frame);

        let step = match (word.as_deref(), inside) {
            (Some("if"), _) => {
                self.at += 1;
                self.line_breaks = outer;
                self.push(Frame::DirectiveIf, open, LineBreaks::Ignored);
                return Ok(State::Operand);
            }
            (Some("for"), _) => {
                self.at += 1;
                self.line_breaks = outer;
                self.push(Frame::DirectiveFor, open, LineBreaks::Ignored);
                self.for_names()?;
                return Ok(State::Operand);
            }
            (Some("else"), Some(Frame::If)) => {
                self.at += 1;
                self.turn_into(Frame::Else);
                Ok(State::Text)
            }
            (Some("else"), Some(Frame::UnknownDirective)) => {
                self.at += 1;
                Ok(State::Text)
            }
            (Some("endif"), Some(Frame::If | Frame::Else | Frame::UnknownDirective))
            | (Some("endfor"), Some(Frame::For | Frame::UnknownDirective)) => {
                self.at += 1;
                self.stack.pop();
                Ok(State::Text)
            }
            (Some(word @ ("else" | "endif" | "endfor")), _) => {
                let diagnostic = self.stray_directive(word, inside);
                self.errors.push(*diagnostic);
                self.at += 1;
                Ok(State::Text)
            }
            _ => Err(self.unknown_directive()),
        };

        let step = match step {
            Ok(state) if self.eat(T::CloseSequence) => Ok(state),
            Ok(_) => Err(self.more_in_directive(word.as_deref().unwrap_or_default())),
            Err(diagnostic) => Err(diagnostic),
        };
        self.line_breaks = outer;
        if let Err(diagnostic) = step {
            self.errors.push(*diagnostic);
            self.skip_sequence();
            if !matches!(word.as_deref(), None | Some("else" | "endif" | "endfor")) {
                self.push(Frame::UnknownDirective, open, outer);
            }
        }
        Ok(State::Text)
    }

    /// Checks the end of an interpolation, or of an `if` or `for` directive, after its expression.
    pub(super) fn end_of_sequence(&mut self, frame: Frame) -> Step {
        if !self.eat(T::CloseSequence) {
            return Err(self.more_in_sequence());
        }

        let token = self.pop().map_or(0, |open| open.token);
        match frame {
            Frame::DirectiveIf => self.push(Frame::If, token, self.line_breaks),
            Frame::DirectiveFor => self.push(Frame::For, token, self.line_breaks),
            _ => {}
        }
        Ok(State::Text)
    }
}

/// Returns the length in bytes of the escape at the start of `text`, and whether it is valid.
fn escape_at(text: &str) -> (usize, bool) {
    // A line break in a string is reported separately.
    let Some(c) = text[1..].chars().next().filter(|c| !matches!(c, '\n' | '\r')) else {
        return (1, false);
    };
    let digits = match c {
        'n' | 'r' | 't' | '"' | '\\' => return (2, true),
        'u' => 4,
        'U' => 8,
        _ => return (1 + c.len_utf8(), false),
    };

    let found = text[2..].bytes().take(digits).take_while(u8::is_ascii_hexdigit).count();
    let length = 2 + found;
    if found < digits {
        return (length, false);
    }
    let value = u32::from_str_radix(&text[2..length], 16).ok().and_then(char::from_u32);
    (length, value.is_some())
}
